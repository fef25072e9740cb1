/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a note such as "referral 1 Dec, strat held yesterday" into the events of a record. */
#pragma once

#include "safeguard-moment-private.h"
#include "safeguard-words-private.h"

/* Each part is compared with the names of all steps, allowing for typos. */
#define SAFEGUARD_NOTE_MAX_PARTS 300

/* A clause of a note. */
typedef struct
{
  char *typed;
  char **words;           /* in lower case, without punctuation or the date */
  SafeguardMoment moment; /* its day is 0 if there is no valid date */
  gboolean is_dated;
  gboolean is_future;
} SafeguardNotePart;

typedef struct
{
  char *type;
  SafeguardMoment at; /* its day is 0 if the event has no date */
  char *suggested_by; /* the words, if the event is a guess; otherwise NULL */
  char *words;        /* what the answer quotes; NULL if it does not list the event */
  char *meaning;      /* what those words were taken for */
} SafeguardNoteEvent;

typedef struct
{
  char *text;
  GPtrArray *parts; /* of SafeguardNotePart; empty if @has_too_many_parts */
  gboolean has_too_many_parts;
  SafeguardMoment now;      /* the time that the answer is for */
  SafeguardDayNumber today; /* relative dates are counted from this */
  SafeguardMoment last;     /* when the last event happened */
  GPtrArray *events;        /* of SafeguardNoteEvent */
  GHashTable *readings;     /* see safeguard_note_read_words() */
  GPtrArray *left_out;      /* of SafeguardIssue */
} SafeguardNote;

/* Divides @text into parts. Relative dates are counted from @today, or from @now if that is earlier
 * or @today is 0. */
SafeguardNote *
safeguard_note_new (const char *text, const SafeguardMoment *now, SafeguardDayNumber today);
void safeguard_note_free (SafeguardNote *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNote, safeguard_note_free)

/* Adds the events of a child's journey, and one for each fact in @confirmed, which may be NULL. */
void safeguard_note_read_journey (SafeguardNote *self, const char *const *confirmed);
/* Adds the events of a disagreement, apart from risk and danger. */
void safeguard_note_read_dispute (SafeguardNote *self);
/* Returns what @text, a note about a disagreement, says about the child's safety. The result has an
 * "immediate-risk" or an "at-risk" event, or none, and a warning in `left_out` about other harm.
 * @harm gets the words that suggest harm, as an array of SafeguardTaken. */
SafeguardNote *
safeguard_note_find_risk (const char *text, const SafeguardMoment *now, GPtrArray **harm);

/* --- for those readers */

/* Whether the words deny, plan or ask for something: "no strat yet", "ICPC booked". */
gboolean safeguard_note_part_is_open (const SafeguardNotePart *part);
gboolean safeguard_note_word_is_open (char *const *words, guint at);
/* As safeguard_words_read(), which is slow, but each text is read only once. Borrowed. */
const GPtrArray *safeguard_note_read_words (const SafeguardNote *self, const char *text);
/* The most serious thing that @text states or doubts. */
SafeguardLeadsTo safeguard_note_get_severity (const SafeguardNote *self, const char *text);

/* The result is borrowed. @suggested_by is NULL unless the event is a guess. */
SafeguardNoteEvent *safeguard_note_add_event (SafeguardNote *self,
                                              const char *type,
                                              const SafeguardMoment *at,
                                              const char *suggested_by);
/* Adds the event @type, called @name, for a part. A part without a date gets that of the previous
 * event, or otherwise today's, so that a due date is too early rather than too late. Returns NULL,
 * and leaves the part out, if its date is impossible or in the future. */
SafeguardNoteEvent *
safeguard_note_add_part_event (SafeguardNote *self, guint part, const char *type, const char *name);
void safeguard_note_leave_out (SafeguardNote *self, guint part, const char *why);
