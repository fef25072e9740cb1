/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The date that people have agreed for sending the rapid review. */
#include "safeguard-incident-plan-private.h"

#include "safeguard-organisation-private.h"
#include "safeguard-review-checklist-private.h"
#include "safeguard-review-terms-private.h"

#define PARTS(item) safeguard_checklist_item_peek_parts (item)

static const SafeguardMovableStep sending = {SAFEGUARD_STEP_SENT};

void
safeguard_incident_describe_new_date (SafeguardFields *fields)
{
  if (!g_str_equal (fields->type, SAFEGUARD_EVENT_REDATED))
    return;

  SafeguardField *step = safeguard_new_date_add_fields (fields, FALSE);

  step->type = SAFEGUARD_FIELD_CHOICE;
  safeguard_field_add_choice (step, sending.id, "Sending the rapid review");
}

static gboolean
has_open_risk (const SafeguardIncidentPlan *self)
{
  for (guint i = 0; i < self->plan->items->len; i++)
    {
      const SafeguardItemParts *item = PARTS (self->plan->items->pdata[i]);

      if (safeguard_incident_item_is_pending (item)
          && safeguard_review_group_has ("open-risk", safeguard_incident_parts_get_rule (item)))
        return TRUE;
    }

  return self->process->progress->risk || safeguard_incident_history_is_new (self->result, NULL)
         || safeguard_incident_ruling_get_danger (self->incident) == SAFEGUARD_TRUTH_PRESENT;
}

SafeguardNewDate *
safeguard_incident_find_new_date (const SafeguardIncidentPlan *self)
{
  SafeguardChecklistItem *item = safeguard_incident_find_item (self, sending.id);

  return item != NULL && safeguard_item_parts_is_open (PARTS (item))
             ? safeguard_new_date_find (self->result, &sending, PARTS (item), has_open_risk (self))
             : NULL;
}

gboolean
safeguard_incident_has_extension (const SafeguardIncidentPlan *self, const SafeguardItemParts *item)
{
  const SafeguardNewDate *date = self->new_date;
  const char *by = date != NULL ? safeguard_event_get_by (date->event) : NULL;

  if (by == NULL || g_strcmp0 (item->act, sending.id) != 0 || date->obstacle != NULL
      || date->agreed <= self->result->context.at.day)
    return FALSE;

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (
      safeguard_procedure_peek_actors (self->process->procedure), by);

  /* A partnership's own panel can have the same name, after that of its area. */
  return who->role != NULL && !who->has_place && !who->has_our_place
         && safeguard_review_group_has ("grants-time", who->role);
}

/* The timescale's own headline would ask for the review today. */
static void
word_extension (const SafeguardIncidentPlan *self, SafeguardChecklistItem *item)
{
  SafeguardItemParts parts = *PARTS (item);
  g_autofree char *day = safeguard_day_number_to_text (self->new_date->agreed);
  const char *values[] = {"{day}", day, NULL};
  g_autofree char *headline
      = safeguard_review_step_fill (self->changes, "extended-review", "headline", values);
  g_autofree char *brief
      = safeguard_review_step_fill (self->changes, "extended-review", "short", values);
  g_autofree char *by = g_strconcat ("by ", day, NULL);

  parts.headline = parts.overdue_headline = headline;
  parts.brief = brief;
  parts.by = by;
  safeguard_checklist_item_set_parts (item, &parts);
}

void
safeguard_incident_summarise_new_date (const SafeguardIncidentPlan *self)
{
  SafeguardChecklistItem *item = safeguard_incident_find_item (self, sending.id);
  SafeguardMovableStep step = sending;

  step.ended = item != NULL ? PARTS (item)->done : 0;
  if (item != NULL && PARTS (item)->is_postponed
      && safeguard_incident_has_extension (self, PARTS (item)))
    word_extension (self, item);
  safeguard_new_date_summarise (self->new_date, self->plan, item);
  safeguard_new_dates_warn (self->plan, &step, self->new_date != NULL || step.ended != 0 ? 1 : 0);
}
