/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-action-revisions-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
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
  return action->status != SAFEGUARD_PLAN_OPEN && action->completed == 0;
}

void
safeguard_action_revisions_list_lapsed (char *record, SafeguardResult *result, GPtrArray *out)
{
  const SafeguardActionPlan *plan = peek_review_plan (result);

  if (plan == NULL || result->stored == NULL)
    return;

  for (guint i = 0, place = 0; i < plan->actions->len; i++)
    {
      const SafeguardPlanAction *action = plan->actions->pdata[i];

      if (action->due == 0)
        continue;
      place++;

      g_autoptr (SafeguardClock) clock
          = loses_clock (action)
                ? safeguard_agreed_date_restart_clock (plan->clocks->pdata[place - 1])
                : NULL;

      if (clock != NULL)
        g_ptr_array_add (out, safeguard_diary_entry_new (record, clock, place));
    }
}

/* An action keeps its calendar event when its date moves or it ends. Only a correction or a
 * retraction can take away its date or its reference. */
gboolean *
safeguard_action_revisions_find_harmless (SafeguardResult *result)
{
  const GPtrArray *log = result->log;
  const SafeguardActionPlan *review_plan = peek_review_plan (result);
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
      is_harmless[i] = keeps_event && *reference != NULL;
      g_hash_table_insert (places, (gpointer)safeguard_event_get_id (event), reference);
    }

  return is_harmless;
}
