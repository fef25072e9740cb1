/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives an incident's summary its main answer: whether to notify the national panel. */
#include "safeguard-incident-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-review-checklist-private.h"
#include "safeguard-review-terms-private.h"
#include "safeguard-summary-rows-private.h"

#define ROW "notify-row"

static gboolean
meets_criteria (const SafeguardIncidentPlan *self)
{
  const GPtrArray *criteria = self->incident->reviews->criteria;

  for (guint i = 0; i < criteria->len; i++)
    if (((const SafeguardCriterion *)criteria->pdata[i])->rapid_review
        && self->incident->states[i] == SAFEGUARD_ROW_STATE_YES)
      return TRUE;

  return FALSE;
}

static gboolean
has_decision (const SafeguardIncidentPlan *self, const char *group)
{
  return safeguard_incident_has_listed_act (self, safeguard_review_group (group), FALSE);
}

/* An import shows that the panel was notified, but not when. */
static gboolean
is_imported (const SafeguardIncidentPlan *self, const SafeguardItemParts *item)
{
  SafeguardEvent *event
      = item->ended_by != NULL
            ? safeguard_history_find (self->result->context.history, item->ended_by)
            : NULL;
  SafeguardEvent *source = event != NULL ? safeguard_event_peek_source (event) : NULL;

  return source != NULL && safeguard_event_is_of_type (source, SAFEGUARD_EVENT_IMPORTED);
}

/* The key of the answer's wording. It says "no" only if the checklist has no such task, and the
 * facts or a decision rule it out. */
static const char *
choose_answer (const SafeguardIncidentPlan *self, const SafeguardItemParts *item)
{
  if (item->state == SAFEGUARD_ITEM_STATE_DONE)
    return item->done == 0 || is_imported (self, item) ? "says-done-undated" : "says-done";
  if (safeguard_incident_ruling_find_notifier (self->incident) != NULL)
    return "says-elsewhere";
  if (item->state == SAFEGUARD_ITEM_STATE_NOT_RECORDED)
    return "says-unrecorded";
  if (meets_criteria (self))
    return "says-yes";
  if (safeguard_incident_item_is_pending (item))
    return has_decision (self, "accepts-criteria") ? "says-agreed" : "says-open";
  /* A rejected row may have the fact that calls for it. */
  if (safeguard_feed_notices_count_rejected (self->result) > 0)
    return "says-unrecorded";
  if (safeguard_review_ruling_is_not_needed (self->review, self->incident))
    return safeguard_incident_ruling_get_notifiable (self->incident)
                   == SAFEGUARD_ANSWER_UNDETERMINED
               ? "says-no-so-far"
               : "says-no";

  return has_decision (self, "rejects-criteria") ? "says-decided-no" : "says-unrecorded";
}

static gboolean
has_open_step (const SafeguardIncidentPlan *self, const char *group)
{
  for (guint i = 0; i < self->plan->items->len; i++)
    {
      const SafeguardItemParts *item
          = safeguard_checklist_item_peek_parts (self->plan->items->pdata[i]);

      if (safeguard_item_parts_is_open (item) && item->act != NULL
          && safeguard_review_group_has (group, item->act))
        return TRUE;
    }

  return FALSE;
}

static gboolean
has_open_item (const SafeguardIncidentPlan *self, const char *group)
{
  for (const char *const *id = safeguard_review_group (group); *id != NULL; id++)
    {
      SafeguardChecklistItem *item = safeguard_incident_find_item (self, *id);

      if (item != NULL && safeguard_item_parts_is_open (safeguard_checklist_item_peek_parts (item)))
        return TRUE;
    }

  return FALSE;
}

void
safeguard_incident_describe_notifying (const SafeguardIncidentPlan *self)
{
  SafeguardChecklistItem *found
      = safeguard_incident_find_item (self, *safeguard_review_group ("notifies-panel"));

  if (found == NULL || safeguard_layers_are_outside_england (self->layers))
    return;

  const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (found);
  gboolean is_step = has_open_step (self, "notifies-panel");

  /* Another notification is still to be sent. */
  if (is_step && !safeguard_item_parts_is_open (item))
    return;

  g_autofree char *day = item->done != 0 ? safeguard_day_number_to_text (item->done) : NULL;
  g_autofree char *panel
      = safeguard_review_step_fill (self->changes, ROW, choose_answer (self, item),
                                    (const char *[]){"{day}", day != NULL ? day : "", NULL});
  /* A "no" for the panel must not seem to cover Ofsted. */
  g_autofree char *text
      = item->done == 0 && has_open_step (self, "reports-death")
            ? g_strjoin (" ", safeguard_review_step_say (self->changes, ROW, "says-ofsted"), panel,
                         NULL)
            : g_strdup (panel);

  if (is_step || has_open_item (self, "asks-to-notify"))
    safeguard_summary_add_row (&self->plan->answer, SAFEGUARD_HIDDEN_ROW ("notify"), text);
  else
    safeguard_summary_add_main_row (&self->plan->answer, "notify", text);
}
