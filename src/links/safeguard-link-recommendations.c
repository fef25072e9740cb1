/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Passes an action to the record that has the recommendation that it is for. */
#include "safeguard-links-internal.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"

/* The reference of the target's recommendation that @event agrees an action for, or NULL.
 * (transfer full) */
static char *
find_recommendation (SafeguardLink *self, SafeguardEvent *event)
{
  const char *named = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_FOR_RECOMMENDATION);

  if (named == NULL || !safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_AGREED)
      || !safeguard_event_names_action (event))
    return NULL;
  /* An id or a reference can have a slash of its own. */
  for (const char *slash = strchr (named, '/'); slash != NULL; slash = strchr (slash + 1, '/'))
    {
      g_autofree char *id = g_strstrip (g_strndup (named, (gsize)(slash - named)));

      if (safeguard_action_reference_equal (id, self->target->record->id))
        return g_strstrip (g_strdup (slash + 1));
    }

  return NULL;
}

void
safeguard_link_offer_action (SafeguardLink *self,
                             const SafeguardLinkedEntry *entry,
                             GPtrArray *offers)
{
  SafeguardEvent *event = safeguard_linked_record_get_current (self->source, entry);
  g_autofree char *recommendation = find_recommendation (self, event);

  if (recommendation == NULL)
    return;

  SafeguardOffer *offer
      = safeguard_link_offer (self, entry, SAFEGUARD_EVENT_RECOMMENDATION_ANSWERED, offers);
  g_autofree char *action = g_strjoin ("/", self->source->record->id,
                                       safeguard_event_peek_particular (event, "action"), NULL);
  g_autofree char *response = g_strconcat ("See action ", action, NULL);

  safeguard_json_add_text (offer->json, "recommendation", recommendation);
  safeguard_json_add_text (offer->json, "response", response);
  safeguard_json_add_text (offer->json, SAFEGUARD_FIELD_LINKED_ACTION, action);
  if (!safeguard_linked_record_is_private (self->source))
    safeguard_json_add_text (offer->json, "what", safeguard_event_peek_particular (event, "what"));
}

/* @value may be NULL. */
static void
update_field (SafeguardLink *self,
              const SafeguardLinkedEntry *entry,
              const SafeguardLinkedEntry *copy,
              const char *field,
              const char *value)
{
  SafeguardEvent *event = safeguard_linked_record_get_current (self->target, copy);

  if (g_strcmp0 (safeguard_event_peek_particular (event, field), value) == 0)
    return;

  gboolean is_stored = safeguard_link_fill (self, event, field, value != NULL ? value : "") != NULL;

  safeguard_link_add_row (
      self, is_stored ? (SafeguardLinkRow){SAFEGUARD_LINK_CHANGED, "filled", entry->id, copy->id}
                      : (SafeguardLinkRow){.outcome = SAFEGUARD_LINK_TO_DECIDE,
                                           .why = "not-understood",
                                           .source_event = entry->id,
                                           .event = copy->id,
                                           .problem = "the action's progress is not counted in"});
}

static void
update_date (SafeguardLink *self,
             const SafeguardLinkedEntry *entry,
             const SafeguardLinkedEntry *copy,
             const char *field,
             SafeguardDayNumber day)
{
  g_autofree char *date = day != 0 ? safeguard_day_number_to_iso (day) : NULL;

  update_field (self, entry, copy, field, date);
}

void
safeguard_link_follow_action (SafeguardLink *self, const SafeguardLinkedEntry *entry)
{
  SafeguardEvent *event = safeguard_linked_record_get_current (self->source, entry);
  g_autofree char *recommendation = event != NULL ? find_recommendation (self, event) : NULL;

  if (recommendation == NULL || safeguard_linked_record_evaluate (self->source) == NULL)
    return;

  const SafeguardPlanAction *action = safeguard_result_find_action (self->source->result, event);
  g_autoptr (GPtrArray) copies = safeguard_linked_record_list_copies (self->target, entry);

  for (guint i = 0; action != NULL && i < copies->len; i++)
    {
      const SafeguardLinkedEntry *copy = copies->pdata[i];
      gboolean is_dropped = action->status == SAFEGUARD_PLAN_DROPPED;

      if (copy->is_erased || !safeguard_linked_entry_shares_origin (entry, copy)
          || safeguard_linked_record_get_current (self->target, copy) == NULL)
        continue;
      update_date (self, entry, copy, "completed-on",
                   is_dropped ? 0 : safeguard_plan_action_get_end (action));
      update_date (self, entry, copy, "dropped-on", is_dropped ? action->dropped : 0);
      if (!safeguard_linked_record_is_private (self->source))
        update_field (self, entry, copy, "evidence", action->evidence);
    }
}
