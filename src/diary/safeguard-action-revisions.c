/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-action-revisions-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-agreed-date-private.h"
#include "safeguard-diary-entry-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-incident-review-private.h"
#include "safeguard-local-review-private.h"

/* @plan may be NULL. */
static const SafeguardPlanAction *
find_action (const SafeguardActionPlan *plan, const char *reference)
{
  return plan != NULL ? g_hash_table_lookup (plan->by_reference, reference) : NULL;
}

static const SafeguardActionPlan *
peek_review_plan (SafeguardResult *result)
{
  SafeguardReviewRuling *review = safeguard_result_get_review (result);

  return review != NULL && review->local != NULL ? review->local->plan : NULL;
}

/* A calendar event is named after its action's reference, exactly as that was typed. */
static gboolean
has_dated_action (const SafeguardActionPlan *plan, const char *reference)
{
  const SafeguardPlanAction *action = find_action (plan, reference);

  return action != NULL && action->due != 0 && g_str_equal (action->reference, reference);
}

/* In a review, an action's clock has an event too. It is lost if the action ends uncompleted. */
static gboolean
loses_clock (const SafeguardPlanAction *action)
{
  return action != NULL && action->status != SAFEGUARD_PLAN_OPEN && action->completed == 0;
}

static gboolean
has_due (SafeguardEvent *event)
{
  return safeguard_event_peek_particular (event, "due") != NULL;
}

static int
compare_times (SafeguardEvent *a, SafeguardEvent *b)
{
  return safeguard_moment_compare (safeguard_event_peek_moment (a),
                                   safeguard_event_peek_moment (b));
}

/* A clock's event is named after its place among the actions that have a due date. Returns whether
 * any entry may have moved an action to another place. */
static gboolean
may_move_places (const GPtrArray *log)
{
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) undated
      = g_hash_table_new (safeguard_action_reference_hash, safeguard_action_reference_equal);
  SafeguardEvent *latest = NULL;

  for (guint i = 0; i < log->len; i++)
    {
      SafeguardEvent *event = log->pdata[i];
      const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);
      const char *reference = safeguard_event_peek_particular (event, "action");
      SafeguardEvent *old = corrects != NULL ? g_hash_table_lookup (by_id, corrects) : NULL;
      gboolean is_agreed = safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_AGREED);

      if (old != NULL
          && (!is_agreed || has_due (old) != has_due (event) || compare_times (old, event) != 0))
        return TRUE;
      if (reference != NULL && has_due (event) && g_hash_table_contains (undated, reference))
        return TRUE;
      if (!is_agreed || reference == NULL)
        continue;
      if (old == NULL && latest != NULL && compare_times (event, latest) < 0)
        return TRUE;
      if (old == NULL)
        latest = event;
      if (!has_due (event))
        g_hash_table_add (undated, (gpointer)reference);
      g_hash_table_insert (by_id, (gpointer)safeguard_event_get_id (event), event);
    }

  return FALSE;
}

/* The actions that lost their clock, and still have the place, date and owner that they had. Their
 * events can be cancelled without evaluating an earlier revision. (transfer container) */
static GHashTable *
find_unchanged (const GPtrArray *log, const SafeguardActionPlan *review_plan)
{
  GHashTable *ended = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) changed = g_ptr_array_new ();
  g_autoptr (GHashTable) by_event = g_hash_table_new (g_str_hash, g_str_equal);

  if (review_plan == NULL || may_move_places (log))
    return ended;
  for (guint i = 0; i < log->len; i++)
    {
      SafeguardEvent *event = log->pdata[i];
      const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);
      const char *reference = safeguard_event_peek_particular (event, "action");
      gpointer action = reference != NULL ? (gpointer)find_action (review_plan, reference) : NULL;
      gboolean sets_details
          = has_due (event) || safeguard_event_peek_particular (event, "owner") != NULL;

      if (corrects != NULL)
        g_ptr_array_add (changed, g_hash_table_lookup (by_event, corrects));
      if (!loses_clock (action))
        continue;
      g_hash_table_insert (by_event, (gpointer)safeguard_event_get_id (event), action);
      if (corrects != NULL || (sets_details && g_hash_table_contains (ended, action)))
        g_ptr_array_add (changed, action);
      else if (!sets_details && !safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_AGREED))
        g_hash_table_add (ended, action);
    }
  for (guint i = 0; i < changed->len; i++)
    g_hash_table_remove (ended, changed->pdata[i]);

  return ended;
}

void
safeguard_action_revisions_list_lapsed (char *record, SafeguardResult *result, GPtrArray *out)
{
  const SafeguardActionPlan *plan = peek_review_plan (result);

  if (plan == NULL || result->stored == NULL)
    return;

  g_autoptr (GHashTable) unchanged = find_unchanged (result->log, plan);

  for (guint i = 0, place = 0; i < plan->actions->len; i++)
    {
      const SafeguardPlanAction *action = plan->actions->pdata[i];

      if (action->due == 0)
        continue;
      place++;

      g_autoptr (SafeguardClock) clock
          = g_hash_table_contains (unchanged, action)
                ? safeguard_agreed_date_restart_clock (plan->clocks->pdata[place - 1])
                : NULL;

      if (clock != NULL)
        g_ptr_array_add (out, safeguard_diary_entry_new (record, clock, place));
    }
}

/* Flags each entry of the log that is about an action, and leaves it with any calendar event that
 * it had. An action keeps that event when its date moves or it ends. Only a correction or a
 * retraction can take away its date or its reference. (transfer full) */
static gboolean *
find_harmless (SafeguardResult *result)
{
  const GPtrArray *log = result->log;
  const SafeguardActionPlan *review_plan = peek_review_plan (result);
  g_autoptr (GHashTable) unchanged = find_unchanged (log, review_plan);
  gboolean *is_harmless = g_new0 (gboolean, log->len);
  /* The action that each event names now, by the position of its first version. */
  g_autofree const char **references = g_new0 (const char *, log->len);
  /* From the id of each version to its place in @references. */
  g_autoptr (GHashTable) places = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < log->len; i++)
    {
      SafeguardEvent *event = log->pdata[i];
      const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);
      const char **reference
          = corrects != NULL ? g_hash_table_lookup (places, corrects) : &references[i];

      if (reference == NULL)
        continue;
      /* A source can change the type of a row. */
      if (safeguard_actions_get_title (safeguard_event_get_event_type (event)) == NULL
          && !safeguard_event_is_of_type (event, SAFEGUARD_EVENT_RETRACTED))
        {
          *reference = NULL;
          continue;
        }

      gboolean keeps_event = corrects == NULL
                             || (*reference != NULL
                                 && (has_dated_action (result->actions, *reference)
                                     || has_dated_action (review_plan, *reference)));

      if (safeguard_event_names_action (event))
        *reference = safeguard_event_peek_particular (event, "action");
      if (keeps_event && *reference != NULL)
        {
          const SafeguardPlanAction *action = find_action (review_plan, *reference);

          is_harmless[i] = !loses_clock (action) || g_hash_table_contains (unchanged, action);
        }
      g_hash_table_insert (places, (gpointer)safeguard_event_get_id (event), reference);
    }

  return is_harmless;
}

static gboolean
is_new_note (SafeguardEvent *event)
{
  return safeguard_event_is_of_type (event, SAFEGUARD_EVENT_NOTE)
         && safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS) == NULL;
}

void
safeguard_action_revisions_remove_repeats (SafeguardResult *result, GArray *lengths)
{
  if (lengths->len == 0)
    return;

  g_autofree gboolean *is_harmless = find_harmless (result);
  /* These list the tasks that have ended. In another kind, any entry may replace a dated step. */
  gboolean lists_ended
      = result->kind == &safeguard_kind_concern || result->kind == &safeguard_kind_meeting;
  guint *all = &g_array_index (lengths, guint, 0), first_kept = lengths->len;
  guint position = result->log->len;

  for (guint i = lengths->len; i-- > 0;)
    {
      gboolean has_same_steps = TRUE;

      while (position > all[i])
        {
          position--;
          has_same_steps &= is_harmless[position] || is_new_note (result->log->pdata[position]);
        }
      if (!is_harmless[position] || !(has_same_steps || lists_ended))
        all[--first_kept] = position;
    }
  g_array_remove_range (lengths, 0, first_kept);
}
