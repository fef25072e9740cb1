/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist items and the table of a local review and its actions. */
#include "safeguard-local-events-private.h"

#include "safeguard-checklist-item-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-incident-review-private.h"
#include "safeguard-listing-private.h"

#define COMMISSIONED "local-review-commissioned"
#define REPORT_SENT SAFEGUARD_EVENT_REPORT_SENT
#define PUBLISHED "local-review-published"
#define ACTIONS "Actions"

/* The item @id, or NULL. @position gets its position, or otherwise the length of @items. */
static const SafeguardItemParts *
find_item (const GPtrArray *items, const char *id, guint *position)
{
  for (*position = 0; *position < items->len; ++*position)
    if (g_str_equal (safeguard_checklist_item_peek_parts (items->pdata[*position])->id, id))
      return safeguard_checklist_item_peek_parts (items->pdata[*position]);

  return NULL;
}

static void
remove_item (GPtrArray *items, const char *id)
{
  guint position;

  if (find_item (items, id, &position) != NULL)
    g_ptr_array_remove_index (items, position);
}

/* Puts an item made from @parts, which may belong to the old item, in place of that at @position.
 */
static void
replace_item (GPtrArray *items, guint position, const SafeguardItemParts *parts)
{
  gpointer old = items->pdata[position];

  items->pdata[position] = safeguard_checklist_item_new (parts);
  g_object_unref (old);
}

/* Moves the item @id to just before the item @next, and into its section, if both are listed. */
static void
move_item (GPtrArray *items, const char *id, const char *next)
{
  guint from, to;
  const SafeguardItemParts *old = find_item (items, id, &from);
  const SafeguardItemParts *neighbour = find_item (items, next, &to);

  if (old == NULL || neighbour == NULL)
    return;

  SafeguardItemParts parts = *old;

  parts.section = neighbour->section;
  replace_item (items, from, &parts);
  g_ptr_array_insert (items, (int)(from < to ? to - 1 : to), g_ptr_array_steal_index (items, from));
}

/* --- the local review */

/* The packs list acts by layer. The checklist has them in the order of the timetable. */
static void
order_timetable (GPtrArray *out)
{
  move_item (out, COMMISSIONED, "family-engaged");
  move_item (out, SAFEGUARD_EVENT_REVIEWER_APPOINTED, COMMISSIONED);
  move_item (out, "local-review-signed-off", REPORT_SENT);
  move_item (out, "report-shared-with-family", REPORT_SENT);
}

/* The state of a step with no event, which can be done until the report is published. */
static SafeguardItemState
find_open_state (SafeguardReviewRuling *review)
{
  return safeguard_review_ruling_awaits_publication (review)
                 && SAFEGUARD_PROCEEDING_RULING (review)->progress->outcome == NULL
             ? SAFEGUARD_ITEM_STATE_DUE
             : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
}

/* The check belongs with appointing the reviewer, so it has the same section and owner. */
static void
add_reviewer (SafeguardReviewRuling *review, GPtrArray *out)
{
  SafeguardAnswer independent = safeguard_local_review_is_independent (review->local);
  guint position;
  const SafeguardItemParts *beside = find_item (out, SAFEGUARD_EVENT_REVIEWER_APPOINTED, &position);
  SafeguardItemParts parts
      = {.id = SAFEGUARD_EVENT_REVIEWER_CHECKED,
         .name = independent == SAFEGUARD_ANSWER_NO
                     ? "The reviewer, who is not independent, is replaced"
                     : "The reviewer is confirmed to be independent",
         .state = find_open_state (review),
         .act = independent == SAFEGUARD_ANSWER_NO ? SAFEGUARD_EVENT_REVIEWER_APPOINTED
                                                   : SAFEGUARD_EVENT_REVIEWER_CHECKED};

  if (beside == NULL)
    beside = find_item (out, COMMISSIONED, &position);
  if (beside != NULL)
    {
      parts.section = beside->section;
      parts.who = beside->who;
      position++;
    }
  if (independent == SAFEGUARD_ANSWER_YES)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DONE;
      parts.done = review->local->checked;
    }
  g_ptr_array_insert (out, (int)position, safeguard_checklist_item_new (&parts));
}

/* Sending the report later delays publication, but is not itself a breach. So the item is never
 * overdue, unless it already has a binding date of its own. */
static void
date_sending (SafeguardReviewRuling *review, GPtrArray *out)
{
  g_autoptr (SafeguardClock) clock = safeguard_review_ruling_count_back (review);
  guint position;
  const SafeguardItemParts *old = find_item (out, REPORT_SENT, &position);

  if (clock == NULL || old == NULL || (old->due != 0 && !old->suggested))
    return;

  SafeguardItemParts parts = *old;

  parts.due = clock->dates.due.day;
  parts.suggested = FALSE;
  replace_item (out, position, &parts);
}

static void
add_unpublished_report (GPtrArray *out)
{
  static const SafeguardItemParts parts
      = {.id = REPORT_SENT,
         .name = "The unpublished report goes to the Panel and the Secretary of State",
         .state = SAFEGUARD_ITEM_STATE_DUE,
         .who = "the safeguarding partners",
         .act = REPORT_SENT};

  remove_item (out, REPORT_SENT);
  g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
  move_item (out, REPORT_SENT, "publication-withheld");
}

static void
add_planned_date (SafeguardReviewRuling *review, GPtrArray *out)
{
  guint position;
  const SafeguardItemParts *published = find_item (out, PUBLISHED, &position);

  if (published == NULL || find_open_state (review) != SAFEGUARD_ITEM_STATE_DUE)
    return;

  SafeguardItemParts parts = {.id = SAFEGUARD_EVENT_PUBLICATION_PLANNED,
                              .name = "The local review is published on the planned date",
                              .section = published->section,
                              .state = safeguard_review_ruling_count (review, REPORT_SENT) > 0
                                           ? SAFEGUARD_ITEM_STATE_DUE
                                           : SAFEGUARD_ITEM_STATE_LATER,
                              .who = published->who,
                              .due = review->local->planned,
                              .act = PUBLISHED};

  g_ptr_array_insert (out, (int)position, safeguard_checklist_item_new (&parts));
}

/* --- actions */

/* The state of the step that takes @action to @status. */
static SafeguardItemState
find_action_state (const SafeguardPlanAction *action,
                   SafeguardPlanStatus status,
                   const SafeguardItemParts *parts,
                   SafeguardDayNumber today)
{
  if (parts->done != 0 || action->status + 1 == status)
    return safeguard_item_parts_find_state (parts, today);
  if (action->status == SAFEGUARD_PLAN_DROPPED)
    return SAFEGUARD_ITEM_STATE_NOT_NEEDED;

  return action->status < status ? SAFEGUARD_ITEM_STATE_LATER : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
}

static void
add_action (const SafeguardPlanAction *action,
            const char *moderator,
            const char *signer,
            SafeguardDayNumber today,
            GPtrArray *out)
{
  /* In the order of SafeguardPlanStatus. */
  const SafeguardItemParts steps[] = {
      {.name = "Complete",
       .act = SAFEGUARD_PLAN_EVENT_COMPLETED,
       .who = action->owner,
       .due = action->due,
       .done = action->completed},
      {.name = "Moderate",
       .act = SAFEGUARD_PLAN_EVENT_MODERATED,
       .who = moderator,
       .done = action->moderated},
      {.name = "Sign off",
       .act = SAFEGUARD_PLAN_EVENT_SIGNED_OFF,
       .who = signer,
       .done = action->signed_off},
  };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      SafeguardItemParts parts = steps[i];
      g_autofree char *id = g_strconcat (parts.act, "/", action->reference, NULL);
      g_autofree char *name
          = g_strconcat (parts.name, " action ", action->reference,
                         i == 0 && action->what != NULL ? ": " : NULL, action->what, NULL);

      parts.id = id;
      parts.name = name;
      parts.section = ACTIONS;
      parts.subject = action->reference;
      parts.subject_field = "action";
      parts.state = find_action_state (action, SAFEGUARD_PLAN_COMPLETED + i, &parts, today);
      g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
    }
}

/* The items for each action replace those for the whole plan, unless they are recorded. */
static void
add_actions (const SafeguardActionPlan *plan, SafeguardDayNumber today, GPtrArray *out)
{
  static const char *const whole_plan[] = {"action-plan-agreed", "actions-completed",
                                           "action-plan-moderated", "action-plan-signed-off"};
  g_auto (SafeguardPlanBody) moderator
      = safeguard_action_plan_find_body (plan, SAFEGUARD_PLAN_MODERATED, today);
  g_auto (SafeguardPlanBody) signer
      = safeguard_action_plan_find_body (plan, SAFEGUARD_PLAN_SIGNED_OFF, today);

  remove_item (out, SAFEGUARD_PLAN_EVENT_COMPLETED);
  remove_item (out, SAFEGUARD_ACTION_TIMESCALE);
  for (guint i = 0, position; i < G_N_ELEMENTS (whole_plan); i++)
    {
      const SafeguardItemParts *item = find_item (out, whole_plan[i], &position);

      if (item != NULL && item->done == 0 && item->due == 0)
        g_ptr_array_remove_index (out, position);
    }
  for (guint i = 0; i < plan->actions->len; i++)
    add_action (plan->actions->pdata[i], moderator.name, signer.name, today, out);
}

/* A review that was closed too early is not shown as closed. */
static void
postpone_closing (GPtrArray *out)
{
  guint position;
  const SafeguardItemParts *old = find_item (out, "review-closed", &position);

  if (old == NULL)
    return;

  SafeguardItemParts parts = *old;

  parts.state = SAFEGUARD_ITEM_STATE_LATER;
  parts.done = 0;
  replace_item (out, position, &parts);
}

void
safeguard_local_review_extend_checklist (SafeguardResult *result, GPtrArray *out)
{
  SafeguardReviewRuling *review = safeguard_result_get_review (result);

  if (review == NULL)
    return;
  if (safeguard_review_ruling_count (review, "local-review-decided") > 0)
    {
      remove_item (out, SAFEGUARD_EVENT_REVIEWER_CHECKED);
      remove_item (out, SAFEGUARD_EVENT_PUBLICATION_PLANNED);
      order_timetable (out);
      add_reviewer (review, out);
      date_sending (review, out);
    }
  if (safeguard_review_ruling_must_send_report (review))
    add_unpublished_report (out);
  if (review->local != NULL && review->local->planned != 0)
    add_planned_date (review, out);
  if (review->local != NULL && review->local->closed_early != 0)
    postpone_closing (out);
  if (review->local != NULL && review->local->plan->actions->len > 0)
    add_actions (review->local->plan, result->context.at.day, out);
}

/* --- the table */

static const char *
name_status (const SafeguardPlanAction *action, SafeguardDayNumber today)
{
  static const char *const names[] = {
      [SAFEGUARD_PLAN_OPEN] = "Open",
      [SAFEGUARD_PLAN_COMPLETED] = "Waiting for moderation",
      [SAFEGUARD_PLAN_MODERATED] = "Waiting for sign-off",
      [SAFEGUARD_PLAN_SIGNED_OFF] = "Signed off",
      [SAFEGUARD_PLAN_DROPPED] = "Dropped",
  };

  return safeguard_plan_action_is_overdue (action, today) ? "Overdue"
         : action->is_returned                            ? "Returned"
                                                          : names[action->status];
}

/* Calendar days, or -1 if the record does not show. */
static gint64
count_days_late (const SafeguardPlanAction *action, SafeguardDayNumber today)
{
  SafeguardDayNumber end = action->status == SAFEGUARD_PLAN_OPEN ? today : action->completed;

  return action->due == 0 || end == 0 ? -1 : MAX ((gint64)end - action->due, 0);
}

void
safeguard_local_review_add_tables (SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"action", "Reference", SAFEGUARD_COLUMN_TEXT},
      {"what", "Action", SAFEGUARD_COLUMN_TEXT},
      {"owner", "Owner", SAFEGUARD_COLUMN_TEXT},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT},
      {"days_late", "Days late", SAFEGUARD_COLUMN_COUNT},
      {"agreed", "Agreed", SAFEGUARD_COLUMN_DAY, TRUE},
      {"first_due", "Original due date", SAFEGUARD_COLUMN_DAY, TRUE},
      {"completed", "Completed", SAFEGUARD_COLUMN_DAY, TRUE},
      {"moderated", "Moderated", SAFEGUARD_COLUMN_DAY, TRUE},
      {"signed_off", "Signed off", SAFEGUARD_COLUMN_DAY, TRUE},
      {"evidence", "Evidence", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"reason", "Why returned or dropped", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardReviewRuling *review = safeguard_result_get_review (result);
  SafeguardDayNumber today = result->context.at.day;

  if (review == NULL || review->local == NULL || review->local->plan->actions->len == 0)
    return;

  const GPtrArray *actions = review->local->plan->actions;
  SafeguardListing *table = safeguard_listing_new ("actions", ACTIONS, columns);

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardPlanAction *action = actions->pdata[i];

      safeguard_listing_put_text (table, action->reference);
      safeguard_listing_put_text (table, action->what);
      safeguard_listing_put_text (table, action->owner);
      safeguard_listing_put_day (table, action->due);
      safeguard_listing_put_text (table, name_status (action, today));
      safeguard_listing_put_count (table, count_days_late (action, today));
      safeguard_listing_put_day (table, action->agreed);
      safeguard_listing_put_day (table, action->first_due);
      safeguard_listing_put_day (table, action->completed);
      safeguard_listing_put_day (table, action->moderated);
      safeguard_listing_put_day (table, action->signed_off);
      safeguard_listing_put_text (table, action->evidence);
      safeguard_listing_put_text (table, action->reason);
    }
  g_ptr_array_add (out, table);
}
