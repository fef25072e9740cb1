/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-entry-order-private.h"
#include "safeguard-thresholds-private.h"

/* Works out which of an incident's yes-or-no answers still count. Each report of harm or danger
 * starts an episode, and a reassuring answer from an earlier episode expires. */
typedef struct _SafeguardEpisodes SafeguardEpisodes;

typedef enum
{
  /* The statements of one entry are read in this order. */
  SAFEGUARD_SAYS_AGAIN,
  SAFEGUARD_SAYS_NOT_AGAIN,

  SAFEGUARD_SAYS_YES,
  SAFEGUARD_SAYS_OCCURRED,  /* an event that is named after the fact, so never a resent answer */
  SAFEGUARD_SAYS_CONFIRMED, /* "yes" to a note, which was itself the report */
  SAFEGUARD_SAYS_NO,
  SAFEGUARD_SAYS_UNKNOWN,

  /* These give the fact no value. */
  SAFEGUARD_SAYS_SUGGESTED, /* a note states it */
  SAFEGUARD_SAYS_DOUBTED,   /* a note or an unreadable value may mean it */
  SAFEGUARD_SAYS_REJECTED,  /* a note suggested it, until a person rejected that */
} SafeguardSays;

typedef struct
{
  SafeguardEntry entry;
  SafeguardSays says;
  int fact; /* or SAFEGUARD_NO_FACT */
} SafeguardFactEntry;

/* @thresholds is NULL if the policy has none. The arguments are borrowed. */
SafeguardEpisodes *safeguard_episodes_new (SafeguardThresholds *thresholds,
                                           SafeguardCase *record,
                                           const SafeguardEntryOrder *order);
void safeguard_episodes_free (SafeguardEpisodes *self);
const SafeguardEntryOrder *safeguard_episodes_peek_order (const SafeguardEpisodes *self);
/* Adds what @event says in @field, which may be NULL. The order of the calls does not matter. */
void safeguard_episodes_add (SafeguardEpisodes *self,
                             SafeguardEvent *event,
                             const char *field,
                             SafeguardSays says,
                             int fact);

/* Why a statement does not count. */
typedef enum
{
  SAFEGUARD_IGNORED_ORDER_UNKNOWN, /* it contradicts a "yes" of the same date */
  SAFEGUARD_IGNORED_TOO_EARLY,     /* it is the last entry, but the record has later news */
  SAFEGUARD_IGNORED_NO_REPEAT,     /* it answers "Has it happened again?", which was not asked */
} SafeguardIgnored;

typedef void (*SafeguardIgnoredFunc) (const SafeguardFactEntry *statement,
                                      SafeguardIgnored why,
                                      gpointer data);

/* Puts the answers that count into @facts. Call it once, before any function below. */
void safeguard_episodes_resolve (SafeguardEpisodes *self,
                                 SafeguardFacts *facts,
                                 SafeguardIgnoredFunc ignored,
                                 gpointer data);
/* Everything that was said about a fact, in the order of entry, apart from resent reports.
 * (transfer container) (element-type SafeguardFactEntry) */
GPtrArray *safeguard_episodes_list_entries (const SafeguardEpisodes *self);
/* The same with the rejected suggestions, which explain why an item was once listed. */
GPtrArray *safeguard_episodes_list_with_rejected (const SafeguardEpisodes *self);
/* The entry that first added @event, which is in the history. */
SafeguardEntry safeguard_episodes_find_entry (const SafeguardEpisodes *self, SafeguardEvent *event);
/* Whether the answer @says about @fact would have expired, if @event had given it. */
gboolean safeguard_episodes_would_expire (const SafeguardEpisodes *self,
                                          SafeguardEvent *event,
                                          SafeguardSays says,
                                          guint fact);
/* Whether the last answer about @fact covers @event. */
gboolean
safeguard_episodes_is_answered (const SafeguardEpisodes *self, SafeguardEvent *event, int fact);
/* Whether the note in @event only repeats signs that have not happened again. */
gboolean safeguard_episodes_is_resent_note (const SafeguardEpisodes *self, SafeguardEvent *event);
/* Whether a separate emergency has been reported since the note in @event. @last_note is the last
 * note that calls for an emergency service. */
gboolean safeguard_episodes_is_earlier_emergency (const SafeguardEpisodes *self,
                                                  SafeguardEvent *event,
                                                  SafeguardEvent *last_note);
/* The repeated reports that "Has it happened again?" is about. They are all from one entry.
 * (transfer container) (element-type SafeguardFactEntry) */
GPtrArray *safeguard_episodes_list_repeats (const SafeguardEpisodes *self);
