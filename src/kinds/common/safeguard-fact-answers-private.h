/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-entry-order-private.h"
#include "safeguard-thresholds-private.h"

/* What the entries of an incident say about its yes-or-no facts. The latest answer counts, and
 * reassurance covers only the reports that came before it. */
typedef struct _SafeguardStatements SafeguardStatements;

/* The statements of one entry are read in this order. */
typedef enum
{
  SAFEGUARD_SAYS_YES,
  SAFEGUARD_SAYS_CONFIRMED, /* "yes" to a note, which was itself the report */
  SAFEGUARD_SAYS_SUGGESTED, /* a note states it */
  SAFEGUARD_SAYS_DOUBTED,   /* a note may mean it */
  SAFEGUARD_SAYS_WITHDRAWN, /* a person rejected it, or said that it had not happened again */
  SAFEGUARD_SAYS_NO,
  SAFEGUARD_SAYS_UNKNOWN,

  /* The answers to "Has it happened again?", which have no fact. */
  SAFEGUARD_SAYS_AGAIN,
  SAFEGUARD_SAYS_NOT_AGAIN,
} SafeguardSays;

typedef struct
{
  SafeguardEntry entry;
  SafeguardSays says;
  int fact;
  gboolean is_repeat; /* of a known sign, and nobody has said whether it happened again */
  gboolean is_again;  /* someone has said that it did */
  gboolean is_first;  /* for its child. Only safeguard_statements_join() sets this */
} SafeguardFactEntry;

/* Whether it says that the fact may be true, and has not been withdrawn. */
static inline gboolean
safeguard_fact_entry_is_report (const SafeguardFactEntry *self)
{
  return self->says < SAFEGUARD_SAYS_WITHDRAWN;
}

/* @result is borrowed. It gets a warning about any answer that cannot count. */
SafeguardStatements *safeguard_statements_new (SafeguardResult *result);
void safeguard_statements_free (SafeguardStatements *self);
/* Adds what @event says in @field. The order of the calls does not matter. */
void safeguard_statements_add (SafeguardStatements *self,
                               SafeguardEvent *event,
                               const char *field,
                               SafeguardSays says,
                               int fact);
/* Puts the answers that count into @facts. Call it once, before any function below. */
void safeguard_statements_resolve (SafeguardStatements *self, SafeguardFacts *facts);
/* The statements of all the @children, for listing. A "no" is left out if another child has the
 * fact. (transfer full) */
SafeguardStatements *safeguard_statements_join (SafeguardResult *result, const GPtrArray *children);
/* The statements about facts, in the order of entry. (transfer container) */
GPtrArray *safeguard_statements_list (const SafeguardStatements *self);
/* The repeats in the last entry that has any. (transfer container) */
GPtrArray *safeguard_statements_list_repeats (const SafeguardStatements *self);
/* The event with the latest answer about @fact, or NULL. */
SafeguardEvent *safeguard_statements_find_answer (const SafeguardStatements *self, guint fact);
/* Whether the latest answer about @fact covers @event. */
gboolean
safeguard_statements_is_answered (const SafeguardStatements *self, SafeguardEvent *event, int fact);
/* Whether the answer @says would be out of date, if @event had given it. */
gboolean safeguard_statements_would_expire (const SafeguardStatements *self,
                                            SafeguardEvent *event,
                                            SafeguardSays says,
                                            guint fact);
/* Whether @event only repeats signs that have not happened again. */
gboolean safeguard_statements_is_resent (const SafeguardStatements *self, SafeguardEvent *event);
