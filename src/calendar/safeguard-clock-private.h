/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pauses-private.h"
#include "safeguard-timescales-private.h"

/* A clock's inputs. They are kept so that it can be worked out later under another reading or
 * calendar. Immutable and reference counted. */
typedef struct
{
  gatomicrefcount ref_count;
  SafeguardTimescales *set;
  GPtrArray *events;             /* SafeguardEvent: the record as it was */
  SafeguardTimescaleRule *given; /* the rule whose start was given, or NULL */
  SafeguardMoment start;         /* the start that was given */
  gint64 at;                     /* G_MININT64: no state is asked for */
} SafeguardCircumstances;

SafeguardCircumstances *safeguard_circumstances_new (SafeguardTimescales *set,
                                                     SafeguardRecord *record,
                                                     SafeguardTimescaleRule *given,
                                                     const SafeguardMoment *start,
                                                     gint64 at);
SafeguardCircumstances *safeguard_circumstances_with_set (const SafeguardCircumstances *self,
                                                          SafeguardTimescales *set);
SafeguardCircumstances *safeguard_circumstances_ref (SafeguardCircumstances *self);
void safeguard_circumstances_unref (SafeguardCircumstances *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCircumstances, safeguard_circumstances_unref)

gboolean safeguard_circumstances_had_happened (const SafeguardCircumstances *self,
                                               const SafeguardMoment *moment);
/* An event's first occurrence, or its latest up to the time of the result. */
gboolean safeguard_circumstances_find_recorded (const SafeguardCircumstances *self,
                                                const char *type,
                                                gboolean latest,
                                                SafeguardMoment *out);
/* Finds when @rule's clock starts, or returns FALSE if it has not. With @assumed, a missing event
 * is taken to happen on the due date of the clock that it meets, and its borrowed id is added.
 * @began gets the earliest time at which an event can meet the clock, or no day for any time.
 * @n_steps, which may be NULL, gets the number of clocks that were worked out. */
gboolean safeguard_circumstances_find_start (const SafeguardCircumstances *self,
                                             const SafeguardTimescaleRule *rule,
                                             GPtrArray *assumed,
                                             SafeguardMoment *out,
                                             SafeguardMoment *began,
                                             guint *n_steps);
/* Counts the events that met the clock between @began and `at`, and finds the first and last. */
guint safeguard_circumstances_find_met (const SafeguardCircumstances *self,
                                        const SafeguardTimescaleRule *rule,
                                        const SafeguardMoment *began,
                                        SafeguardMoment *first,
                                        SafeguardMoment *last);

/* The dates that follow from a clock's start. */
typedef struct
{
  SafeguardMoment met;
  SafeguardDue due;
  SafeguardDue opens; /* the first day of its window; no day: it has none */
  GArray *pauses;     /* SafeguardPause, in order; NULL if it cannot be paused */
  gboolean at_latest; /* the second limit ends sooner, and so applies */
} SafeguardDates;

/* The rule with the limit that counts, which is borrowed from it. */
SafeguardTimescaleRule safeguard_dates_pick_limit (const SafeguardDates *self,
                                                   const SafeguardTimescaleRule *rule);
void safeguard_dates_clear (SafeguardDates *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardDates, safeguard_dates_clear)
/* The start of a second limit that has its own starting event. Returns FALSE if there is none, or
 * it has not started. */
gboolean safeguard_circumstances_find_second_start (const SafeguardCircumstances *self,
                                                    const SafeguardTimescaleRule *rule,
                                                    SafeguardMoment *out);
/* If there are two limits, @start and @began are set for the one that applies. @start may have no
 * day if only the second has started. Fails like safeguard_reckon_due(). Clear @out even then. */
gboolean safeguard_circumstances_find_dates (const SafeguardCircumstances *self,
                                             const SafeguardTimescaleRule *rule,
                                             SafeguardMoment *start,
                                             SafeguardMoment *began,
                                             SafeguardDates *out,
                                             GError **error);
/* When the clock was paused since @start, until it was met. (transfer full): of SafeguardPause. */
GArray *safeguard_circumstances_find_pauses (const SafeguardCircumstances *self,
                                             const SafeguardTimescaleRule *rule,
                                             const SafeguardMoment *start,
                                             const SafeguardMoment *met);
/* How often something that meets the clock happened between two days. */
guint safeguard_circumstances_count_met (const SafeguardCircumstances *self,
                                         const SafeguardTimescaleRule *rule,
                                         SafeguardDayNumber from,
                                         SafeguardDayNumber to);

struct _SafeguardClock
{
  GObject parent_instance;

  SafeguardCircumstances *circumstances;
  SafeguardTimescaleRule *rule;
  SafeguardTimescaleRule *source; /* the timescale itself. For a reading, @rule differs */
  SafeguardTimescaleRule *local;  /* the overlay's timescale, if the national one counts; or NULL */
  gboolean binding;
  char *name;          /* of this clock among others of its rule, or NULL */
  gboolean unreckoned; /* its dates could not be worked out */
  char *holder;        /* who is responsible if the rule does not say, or NULL */
  SafeguardMoment started;
  SafeguardMoment began; /* the earliest time that can meet it. No day means any */
  SafeguardDates dates;
  SafeguardClockState state;
  char **assumed;
  /* These are made on first use. */
  char *started_text, *due_text, *opens_text, *met_text, *holder_name;
  char *left;
  char *checklist_id; /* set once, if a result lists it as due */
  int slack;
  const char *slack_unit;
};

/* Works out a clock, with the national rule instead of @rule if that one counts. NULL with the
 * errors of safeguard_reckon_due(). */
SafeguardClock *safeguard_clock_new (SafeguardCircumstances *circumstances,
                                     SafeguardTimescaleRule *rule,
                                     SafeguardTimescaleRule *source,
                                     GError **error);
/* Takes an overlay's clock and the national clock for the same duty. Returns the one that counts.
 */
SafeguardClock *safeguard_clock_pick (SafeguardClock *local, SafeguardClock *national);
/* A clock without its dates, undecided: what has to be done is not lost from sight because nobody
 * can say by when. */
SafeguardClock *safeguard_clock_new_unreckoned (SafeguardCircumstances *circumstances,
                                                SafeguardTimescaleRule *rule,
                                                SafeguardTimescaleRule *source);
SafeguardClock *safeguard_clock_new_not_applicable (SafeguardCircumstances *circumstances,
                                                    SafeguardTimescaleRule *rule);
/* When the clock was met (for a recurring one, last met), cancelled or paused. Returns FALSE if
 * none of these applies now. */
gboolean safeguard_clock_find_last_change (const SafeguardClock *self, gint64 *out);
/* The clock as it stood before that instant; NULL if it could not be worked out then. (transfer
 * full) */
SafeguardClock *safeguard_clock_as_before (const SafeguardClock *self, gint64 change);
/* The first due day on or after @from, among the first @most of safeguard_clock_get_occurrences();
 * 0 if there is none. */
SafeguardDayNumber
safeguard_clock_find_occurrence (const SafeguardClock *self, SafeguardDayNumber from, guint most);
/* Whether the due date @day depends on an assumed start. */
gboolean safeguard_clock_is_assumed (const SafeguardClock *self, SafeguardDayNumber day);
/* Whether the due date @day can be missed. An assumed or proposed date cannot. */
gboolean safeguard_clock_binds_by (const SafeguardClock *self, SafeguardDayNumber day);
/* Whether @day is only a suggestion of the model arrangements. */
gboolean safeguard_clock_suggests (const SafeguardClock *self, SafeguardDayNumber day);
/* Whether it has a suggested date and has not been done yet. */
gboolean safeguard_clock_is_open_suggestion (const SafeguardClock *self);
/* Sets the state, slack and remaining time, once the start, due date and completion are known. */
void safeguard_clock_judge (SafeguardClock *self);
/* Writes an entry of a result's due dates. */
void safeguard_clock_write_due (gpointer clock, SafeguardJson *builder);

/* Sorts an array of clocks by their due dates. */
static inline int
safeguard_clock_compare_due (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = (*(SafeguardClock *const *)a)->dates.due.day;
  SafeguardDayNumber other = (*(SafeguardClock *const *)b)->dates.due.day;

  return one < other ? -1 : one > other;
}
