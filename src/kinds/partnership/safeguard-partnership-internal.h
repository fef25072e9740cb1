/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-case-events-private.h"
#include "safeguard-kind-partnership-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-team-duty-private.h"

/* --- safeguard-kind-partnership.c */

/* What the evaluation of a partnership's record works out. The result owns it. */
typedef struct
{
  SafeguardCommonState common;
  SafeguardListing *priorities; /* their table, or NULL if there are none */
} SafeguardPartnershipState;

static inline SafeguardPartnershipState *
safeguard_partnership_state (const SafeguardResult *result)
{
  g_assert (result->kind == &safeguard_kind_partnership);

  return result->state;
}

/* @events are about duties, and in order. Duties are counted from @since. */
gboolean safeguard_duties_evaluate (SafeguardResult *result,
                                    const GPtrArray *events,
                                    SafeguardDayNumber since,
                                    GError **error);
gboolean
safeguard_duties_check (const SafeguardContext *context, SafeguardEvent *event, GError **error);
void safeguard_duties_propose (SafeguardPlan *plan);
/* The fields of `redated`. (transfer full) */
SafeguardFields *safeguard_duties_describe_new_date (const SafeguardContext *context,
                                                     GError **error);
/* Call this once the duties are on the checklist. */
void safeguard_duties_use_new_dates (SafeguardPlan *plan);
SafeguardListing *safeguard_duties_make_table (SafeguardResult *result);

/* --- the events under `governance.events` */

/* Returns NULL if the packs have no such event. (transfer full) */
SafeguardFields *safeguard_pack_events_describe (const SafeguardContext *context, const char *type);
void safeguard_pack_events_add_types (const SafeguardContext *context, GStrvBuilder *out);
gboolean
safeguard_pack_events_evaluate (SafeguardResult *result, const GPtrArray *events, GError **error);
/* Whether @event is one of them. If so, @duty gets the duty that one of its choices completes, or
 * NULL. */
gboolean
safeguard_pack_events_include (SafeguardResult *result, SafeguardEvent *event, const char **duty);
/* Adds a notice for each subgroup whose latest answer is that its work plan is not on track. */
void safeguard_pack_events_check_work_plans (SafeguardPlan *plan);

/* --- priorities */

#define SAFEGUARD_EVENT_PRIORITY_SET "priority-set"
#define SAFEGUARD_EVENT_PRIORITY_ENDED "priority-ended"

void safeguard_priorities_add_fields (SafeguardFields *fields);
/* @events are about priorities, and in order. */
void safeguard_priorities_evaluate (SafeguardResult *result, const GPtrArray *events);
void safeguard_priorities_add_table (SafeguardResult *result, GPtrArray *out);

/* --- the requirements for a post, from the checklist with its id */

void safeguard_post_tests_add_fields (SafeguardFields *fields, SafeguardGovernance *governance);
void safeguard_post_tests_propose (SafeguardPlan *plan, SafeguardPartnership *partnership);
void safeguard_post_tests_add_table (SafeguardResult *result,
                                     SafeguardPartnership *partnership,
                                     GPtrArray *out);
/* A post is a seat, or a role that the packs name without one. Returns NULL for anything else. */
const char *safeguard_post_get_name (SafeguardGovernance *governance, const char *id);

/* Asks for the published arrangements to be updated after each change of lead partner on or after
 * @since. */
void safeguard_new_leads_propose (SafeguardPlan *plan,
                                  SafeguardPartnership *partnership,
                                  SafeguardDayNumber since);

/* --- the multi-agency child protection team */

SafeguardChecklistItem *safeguard_team_propose (SafeguardPlan *plan,
                                                const SafeguardTimescaleRule *duty);

/* --- the registers that packs keep */

/* Warns about each ending that matches nobody. */
void safeguard_registers_check (SafeguardResult *result);
void safeguard_registers_add_tables (SafeguardResult *result, GPtrArray *out);

/* Adds a notice for each post or delegate that is recorded for all the partners but one. */
void safeguard_third_partner_describe (SafeguardPlan *plan, SafeguardPartnership *partnership);
/* A partnership that never took up a frequent suggestion would always seem to be behind. So that
 * duty has no date until it is first recorded, or a date is agreed. It stays open, for lists. */
void safeguard_duties_undate_suggestions (SafeguardPlan *plan);

/* --- safeguard-held-meetings.c */

/* The meetings that other records have shown as held, in a partnership's record. (transfer full) */
GHashTable *safeguard_held_meetings_new (const SafeguardContext *context);
/* The date of the meeting in @self that @event records, or otherwise the event's own date. */
SafeguardDayNumber safeguard_held_meetings_find_day (GHashTable *self, SafeguardEvent *event);
/* The set of days on which a date was agreed for @duty. Sets @last to the latest of them, or 0.
 * (transfer full) */
GHashTable *safeguard_held_meetings_list_agreements (const SafeguardContext *context,
                                                     const char *duty,
                                                     SafeguardDayNumber *last);
