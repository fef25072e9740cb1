/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The steps of a process, as a record's events and as items on its checklist. */
#pragma once

#include "area/safeguard-plan-private.h"

/* --- safeguard-acts.c */

#define SAFEGUARD_FIELD_SUGGESTED_BY "suggested-by"

/* The act with the id or listed name @type, or NULL. A near name would be a guess. */
const SafeguardActRule *safeguard_acts_find (const SafeguardProcedure *procedure, const char *type);
/* Adds the id of every act. @procedure may be NULL. */
void safeguard_acts_add_types (const SafeguardProcedure *procedure, GStrvBuilder *out);
/* Sets the error for a @type that is not an act. */
void safeguard_acts_reject (const SafeguardProcedure *procedure, const char *type, GError **error);
/* A new table of the fields of @act, which the caller can add to. (transfer full) */
SafeguardFields *safeguard_acts_describe (const SafeguardProcedure *procedure,
                                          const SafeguardActRule *act);
/* Adds the actors @ids to the choices of @field, or every actor if @ids is NULL. */
void safeguard_field_add_actors (SafeguardField *field,
                                 const SafeguardProcedure *procedure,
                                 const char *const *ids);
/* The earliest date of @events, or @latest if that is earlier. */
SafeguardDayNumber safeguard_events_find_first_day (const GPtrArray *events,
                                                    SafeguardDayNumber latest);
/* The same without notes, for a kind whose notes must not change which rules apply. */
SafeguardDayNumber safeguard_events_find_first_step_day (const GPtrArray *events,
                                                         SafeguardDayNumber latest);
/* The field `parties` of @event, or NULL if it has none. (transfer container) */
const char **safeguard_event_list_parties (SafeguardEvent *event);

/* Appends @event to @proceeding, with the checks that the rules make. */
gboolean safeguard_acts_append (gpointer proceeding, SafeguardEvent *event, GError **error);
/* The same for a new event, which must not have a typo for a role. */
gboolean safeguard_acts_check (gpointer proceeding, SafeguardEvent *event, GError **error);
/* The same in an evaluation, where an event that the rules reject becomes a warning. */
void safeguard_acts_count (SafeguardResult *result, gpointer proceeding, SafeguardEvent *event);

/* Adds a step that records @type, unless @out has one or the kind has no such event. @step is the
 * step that the rules give, or NULL. */
void safeguard_acts_add_step (SafeguardResult *result,
                              GPtrArray *out,
                              const char *type,
                              SafeguardNextStep *step);

/* --- acts form */

/* The act whose form @type gets, or NULL. Unlike safeguard_acts_find(), it also finds the act that
 * @type is only a plan for, so that the error for a new entry can name it. @procedure may be NULL.
 */
const SafeguardActRule *safeguard_acts_find_for_form (const SafeguardProcedure *procedure,
                                                      const char *type);

/* --- safeguard-imported.c */

/* The event "imported". */

/* If @procedure is NULL, the stages are those of a concern. (transfer full) */
SafeguardFields *safeguard_imported_describe (const SafeguardProcedure *procedure);
/* Replaces each "imported" in the result's history with the event that begins its stage. */
void safeguard_imported_read (SafeguardResult *result, const SafeguardProcedure *procedure);
/* The event that began the latest imported stage, or NULL. */
SafeguardEvent *safeguard_imported_find (SafeguardResult *result);
/* Whether the latest import is at a later stage than the one with the id @stage. */
gboolean safeguard_imported_is_after (SafeguardResult *result,
                                      const SafeguardProcedure *procedure,
                                      const char *stage);
/* Whether the import was recorded by the end of @due, so that it does not show a duty was done. */
gboolean safeguard_imported_is_before_due (SafeguardEvent *start, SafeguardDayNumber due);
/* Marks the items of earlier stages as not recorded. @part is the procedure's ruling, or NULL. */
void safeguard_imported_end_stages (SafeguardPlan *plan, gconstpointer part);
/* Removes the overdue clocks of those items from the result's parts. Call it last in evaluate(). */
void safeguard_imported_remove_breaches (SafeguardResult *result);

/* --- safeguard-unused-acts.c */

/* Adds a notice for each reason why events of an incident or a dispute had no effect. @used has the
 * ids of the acts that the caller counts even if they are repeated or follow closure. It ends in
 * NULL. */
void safeguard_unused_acts_summarise (SafeguardResult *result,
                                      const char *const *used,
                                      SafeguardSummaryParts *parts);

/* --- safeguard-new-date.c */

#define SAFEGUARD_EVENT_REDATED "redated"

/* A step that can be given a date, or that could while it was open. Everything is borrowed. */
typedef struct
{
  const char *id;
  /* Another name for whichever stage or round is current, or NULL. "" is an entry with no step. */
  const char *alias;
  SafeguardEvent *began_by;        /* or NULL */
  SafeguardDayNumber began, ended; /* each may be 0 */
} SafeguardMovableStep;

typedef struct
{
  SafeguardEvent *event;
  const char *who, *reason;            /* @who is NULL if the entry does not say */
  SafeguardDayNumber agreed, original; /* @original is 0 if the step had no date */
  SafeguardDayNumber national;         /* a national due date that applies instead, or 0 */
  gboolean was_suggested;
  const char *obstacle;  /* why the entry has no effect, or NULL */
  SafeguardClock *clock; /* for the new due date. NULL if the due date does not change */
} SafeguardNewDate;

/* Adds `step` and `due` if they are missing, and returns the first. */
SafeguardField *safeguard_new_date_add_fields (SafeguardFields *fields, gboolean are_hidden);
/* Fails if @event is a `redated` that gives a date, but cannot count. */
gboolean safeguard_new_date_check (SafeguardEvent *event, GError **error);

/* The latest date that was agreed for @step, or NULL. @item has the step's own date. @has_risk is
 * for a risk that only the kind of record knows of. (transfer full) */
SafeguardNewDate *safeguard_new_date_find (SafeguardResult *result,
                                           const SafeguardMovableStep *step,
                                           const SafeguardItemParts *item,
                                           gboolean has_risk);
/* Whether @self was agreed after @other, which may be NULL. */
gboolean safeguard_new_date_is_later (const SafeguardNewDate *self,
                                      const SafeguardNewDate *other,
                                      SafeguardResult *result);
void safeguard_new_date_free (SafeguardNewDate *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNewDate, safeguard_new_date_free)

/* Gives @parts the new due date, and returns whether there is one. @self may be NULL. */
gboolean safeguard_new_date_apply (const SafeguardNewDate *self, SafeguardItemParts *parts);
/* Gives the summary both dates, who moved the date and why, or says why the entry has no effect. If
 * a national date stays, @item gets the planned date beside it. @self may be NULL. */
void safeguard_new_date_summarise (const SafeguardNewDate *self,
                                   SafeguardPlan *plan,
                                   SafeguardChecklistItem *item);
/* Adds a notice for the last `redated` that is incomplete, or is for none of the @steps. */
void
safeguard_new_dates_warn (SafeguardPlan *plan, const SafeguardMovableStep *steps, guint n_steps);

/* --- safeguard-replaced-items.c */

/* An event that is entered out of order can change which stage or event an open item belonged to.
 * This lists each such item as not needed, so that nobody's task disappears without a reason. Call
 * it at the end of propose(). */
void safeguard_replaced_items_propose (SafeguardPlan *plan);

/* --- safeguard-worded-item.c */

/* (transfer full) (nullable) */
char *safeguard_plan_word_step (const SafeguardPlan *plan,
                                const char *step,
                                const char *key,
                                const char *const *values);
/* The wording for a due date that is today. */
const char *safeguard_plan_peek_due_today (const SafeguardPlan *plan);
/* Adds an item for @step. The packs give the labels that @parts lacks, and its owner. */
SafeguardChecklistItem *safeguard_plan_add_worded (SafeguardPlan *plan,
                                                   const char *step,
                                                   const char *const *values,
                                                   SafeguardItemParts parts);
/* Puts the items from position @first in the `order` of their steps. Equal ones stay as they are.
 */
void safeguard_plan_sort_worded (SafeguardPlan *plan, guint first);
/* The source of the advice to call 999. (transfer full) (nullable) */
GListModel *safeguard_plan_cite_emergency (const SafeguardPlan *plan);
