/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-record-private.h"
#include "safeguard-timescale-rule-private.h"

/* The usual names of the events that pause a clock, where its source lets them, and resume it. */
#define SAFEGUARD_EVENT_PAUSED "paused"
#define SAFEGUARD_EVENT_RESUMED "resumed"

/* The timescales of one policy, with the calendar that they count on. Immutable, refcounted. */
typedef struct _SafeguardTimescales SafeguardTimescales;

/* A partnership's own calendar. */
typedef struct _SafeguardPlanner SafeguardPlanner;
void safeguard_planner_free (SafeguardPlanner *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPlanner, safeguard_planner_free)

/* Compiles the section `timescales`, leaving out invalid ones. Never returns NULL. If @calendar is
 * NULL, no clock can be started. */
SafeguardTimescales *safeguard_timescales_compile (SafeguardLayers *layers,
                                                   SafeguardCalendar *calendar,
                                                   SafeguardIssueLog *log);
SafeguardTimescales *safeguard_timescales_ref (SafeguardTimescales *self);
void safeguard_timescales_unref (SafeguardTimescales *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardTimescales, safeguard_timescales_unref)

/* The same timescales on another calendar. (transfer full) */
SafeguardTimescales *safeguard_timescales_with_calendar (SafeguardTimescales *self,
                                                         SafeguardCalendar *calendar);
/* The same with other rules, which are taken. (transfer full) */
SafeguardTimescales *safeguard_timescales_with_rules (SafeguardTimescales *self, GPtrArray *rules);
/* Reads the partnership's calendar from the layers. `year-begins` and `meetings` in @said, which
 * may be NULL, override them. (transfer full) */
SafeguardPlanner *safeguard_timescales_read_planner (SafeguardTimescales *self,
                                                     const SafeguardNode *said,
                                                     SafeguardIssueLog *log);
/* The timescales for a partnership's own duties, starting at @event. They are dated by @planner, or
 * by the layers if it is NULL. @assumed means that the event's date is unknown, so dates that
 * depend on it are never late. If one event meets two sources' rules, one is marked as covered. So
 * are those in @ended. (transfer full) */
SafeguardTimescales *safeguard_timescales_of_partnership (SafeguardTimescales *self,
                                                          const SafeguardPlanner *planner,
                                                          const char *event,
                                                          gboolean assumed,
                                                          const char *const *ended);
SafeguardCalendar *safeguard_timescales_peek_calendar (SafeguardTimescales *self);
guint safeguard_timescales_get_n (SafeguardTimescales *self);
const SafeguardTimescaleRule *safeguard_timescales_peek_nth (SafeguardTimescales *self, guint n);
/* Borrowed; NULL with UNKNOWN_TIMESCALE and the nearest name, or TIMESCALE_SWITCHED_OFF. */
SafeguardTimescaleRule *
safeguard_timescales_find (SafeguardTimescales *self, const char *id, GError **error);
/* Like find, but also accepts names such as "ICPC". An id always means itself. For an ambiguous
 * word, the error lists the choices. */
SafeguardTimescaleRule *
safeguard_timescales_understand (SafeguardTimescales *self, const char *word, GError **error);
/* The ids; borrowed, ends in NULL. */
const char *const *safeguard_timescales_get_ids (SafeguardTimescales *self);
/* FALSE with UNKNOWN_EVENT and the nearest name, if no timescale or reading starts from the event
 * or is met by it. @place may be NULL. */
gboolean safeguard_timescales_check_event (SafeguardTimescales *self,
                                           const char *event,
                                           const SafeguardPlace *place,
                                           GError **error);

/* Warns of limits that are, or may be, later than that of a lower layer for the same duty, which
 * has it under another id. */
void safeguard_timescales_check_looser (SafeguardTimescales *self,
                                        SafeguardLayers *layers,
                                        SafeguardIssueLog *log);

SafeguardTimescale *
safeguard_timescales_get (SafeguardTimescales *self, const char *id, GError **error);
/* (transfer full): a list of SafeguardTimescale, in the order of the packs. */
GListModel *safeguard_timescales_list (SafeguardTimescales *self);

/* Starts a clock from what is on the record. @at is in microseconds since 1970; G_MININT64 asks for
 * no state. */
SafeguardClock *safeguard_timescales_start (
    SafeguardTimescales *self, const char *id, SafeguardRecord *record, gint64 at, GError **error);
/* Starts a clock at @start, whatever events its rule starts from. @others, which may be NULL, has
 * any other events. If a reading needs one of the starting events and the record lacks it, it is
 * assumed to be at @start. */
SafeguardClock *safeguard_timescales_start_from (SafeguardTimescales *self,
                                                 const char *id,
                                                 const SafeguardMoment *start,
                                                 SafeguardRecord *others,
                                                 gint64 at,
                                                 GError **error);
/* Makes an undecided clock with no due date, for when its dates cannot be worked out. Returns NULL
 * if there is no such timescale. */
SafeguardClock *safeguard_timescales_start_unreckoned (SafeguardTimescales *self,
                                                       const char *id,
                                                       SafeguardRecord *record,
                                                       gint64 at);

/* Reads one timescale id or a list, ending in NULL. It reports unknown ids, and drops those that
 * are switched off. Returns NULL if @node is NULL. Call it only while compiling. (transfer full) */
char **safeguard_timescales_read_ids (SafeguardTimescales *self,
                                      const SafeguardNode *node,
                                      SafeguardIssueLog *log);
/* Warns about timescales that are switched off but still named. Call it after reading all ids. */
void safeguard_timescales_tell_switched_off (SafeguardTimescales *self, SafeguardIssueLog *log);
/* Whether its starting event has happened by the time of the result. A milestone begins with the
 * clock that it counts from. A clock that counts back from a future date is running, but has not
 * begun. */
gboolean safeguard_clock_has_begun (SafeguardClock *self);
/* The event that cancelled the duty, unless it was done first or has been restored. Borrowed, or
 * NULL. */
SafeguardEvent *safeguard_clock_find_fallen (const SafeguardClock *self);
/* The event that restored a cancelled duty that is still open. @fallen gets the event that
 * cancelled it. Both are borrowed, or NULL. */
SafeguardEvent *safeguard_clock_find_standing_again (const SafeguardClock *self,
                                                     SafeguardEvent **fallen);
/* Whether it is due before its starting event. */
gboolean safeguard_clock_counts_back (SafeguardClock *self);
/* Sets who is responsible if the rule names nobody. Call it before the clock is shared. */
void safeguard_clock_give_holder (SafeguardClock *self, const char *holder);
/* Names one of several clocks for a timescale. Call it before the clock is shared. */
void safeguard_clock_give_name (SafeguardClock *self, const char *name);
/* Calendar days from its due day until it was done, or until the moment that is asked for; -1
 * unless it is late. */
int safeguard_clock_count_days_late (const SafeguardClock *self);
/* Whether it is due again after it was met. */
gboolean safeguard_clock_repeats (SafeguardClock *self);
/* Whether its source gives a limit. */
gboolean safeguard_clock_has_limit (const SafeguardClock *self);
/* Whether the duty has only an assumed or proposed date, or a part of the year, so that it cannot
 * be overdue. */
gboolean safeguard_clock_is_on_no_set_day (const SafeguardClock *self);
/* What else the source says of the timescale; borrowed, may be NULL. */
const char *safeguard_clock_peek_note (SafeguardClock *self);
/* The immediate action for a child's safety, whatever the limit. @by gets who does it. Both are
 * borrowed, and may be NULL. They fall back to the overridden rule's. */
const char *safeguard_clock_peek_at_once (SafeguardClock *self, const char **by);
/* Writes the member "at_once", if there is such an action. */
void safeguard_clock_write_at_once (SafeguardClock *self, SafeguardJson *builder);
/* An event that would meet the clock but is dated before its start, or NULL. Borrowed. If there is
 * one, @began is set to that start. */
SafeguardEvent *safeguard_clock_find_early (SafeguardClock *self, SafeguardMoment *began);
/* Whether the clock was running when that pause was recorded. The pause then either stopped it, or
 * is reported as not allowed. */
gboolean safeguard_clock_ran_at (const SafeguardClock *self, const SafeguardMoment *moment);
/* The first pause that is recorded while the clock runs though its source allows none. */
gboolean safeguard_clock_find_vain_pause (SafeguardClock *self, SafeguardMoment *out);
/* Done in time, and before the window opened in which it is meant to be done. */
gboolean safeguard_clock_is_before_window (SafeguardClock *self);
/* Since when the clock is paused; FALSE unless that is its state. */
gboolean safeguard_clock_get_paused_since (SafeguardClock *self, SafeguardMoment *out);
/* The relaxation that covers the due date of a duty that is still open or was done late. Borrowed,
 * or NULL. */
const SafeguardRelaxation *safeguard_clock_find_relaxation (SafeguardClock *self);
/* Writes the clock as one JSON object; @with_days adds the explanation of its due day. */
void safeguard_clock_write (SafeguardClock *clock, SafeguardJson *builder, gboolean with_days);
/* Writes a JSON list of SafeguardClock. */
void safeguard_clocks_write (GListModel *clocks, SafeguardJson *builder, gboolean with_days);
