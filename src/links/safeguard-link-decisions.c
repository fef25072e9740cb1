/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Passes the outcome of a vote or decision to the earlier meeting that left the matter open. */
#include "safeguard-links-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-list-private.h"
#include "safeguard-vote-steps-private.h"

static void
free_settlement (gpointer data)
{
  g_free (((SafeguardSettlement *)data)->step);
  g_free (data);
}

static gboolean
has_event (SafeguardLinkedRecord *record, SafeguardMeetingEventType type)
{
  return record->record->kind == &safeguard_kind_meeting
         && safeguard_meeting_events_find (safeguard_linked_record_get_events (record), type)
                != NULL;
}

/* Whether the step would change the earlier meeting's result. */
static gboolean
is_needed (const SafeguardMatter *matter)
{
  SafeguardMeetingDecision changed = matter->decision;

  if (g_str_equal (matter->step, SAFEGUARD_VOTE_STEP_REFER))
    return !changed.is_referred && changed.settled == 0;
  safeguard_meeting_decision_settle (&changed,
                                     safeguard_event_peek_moment (matter->settled_by)->day, TRUE);

  return changed.settled != matter->decision.settled;
}

static void
add_settlement (SafeguardLinkedRecord *source,
                SafeguardLinkedRecord *target,
                const SafeguardMatter *matter)
{
  const char *id = safeguard_event_get_id (matter->settled_by);
  SafeguardSettlement one = {
      target,
      safeguard_item_make_id (matter->step, safeguard_event_get_id (matter->decision.event), NULL),
      is_needed (matter), matter->is_inferred};

  if (source->settles == NULL)
    source->settles = g_hash_table_new_full (g_str_hash, g_str_equal, g_free,
                                             (GDestroyNotify)g_ptr_array_unref);
  if (!g_hash_table_contains (source->settles, id))
    g_hash_table_insert (source->settles, g_strdup (id),
                         g_ptr_array_new_with_free_func (free_settlement));
  g_ptr_array_add (g_hash_table_lookup (source->settles, id), g_memdup2 (&one, sizeof one));
}

void
safeguard_linked_records_find_settlements (const GPtrArray *records)
{
  g_autoptr (GPtrArray) meetings = g_ptr_array_new ();
  g_autoptr (GPtrArray) results = g_ptr_array_new ();
  gboolean has_vote = FALSE;

  for (guint i = 0; i < records->len; i++)
    {
      SafeguardLinkedRecord *record = records->pdata[i];

      g_clear_pointer (&record->settles, g_hash_table_unref);
      has_vote |= has_event (record, SAFEGUARD_MEETING_VOTE);
      if (has_event (record, SAFEGUARD_MEETING_VOTE)
          || has_event (record, SAFEGUARD_MEETING_DECISION))
        g_ptr_array_add (meetings, record);
    }
  if (!has_vote || meetings->len < 2)
    return;
  /* A record that cannot be evaluated keeps its error, which the caller reports. */
  while (results->len < meetings->len)
    if (safeguard_linked_record_evaluate (meetings->pdata[results->len]) != NULL)
      g_ptr_array_add (results, ((SafeguardLinkedRecord *)meetings->pdata[results->len])->result);
    else
      g_ptr_array_remove_index (meetings, results->len);

  g_autoptr (GArray) settled = safeguard_meetings_list_settled (results);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMatter, one, settled)
    {
      /* A decision to notify does not show that anyone has notified. */
      if (one->decision.vote == NULL
          || !safeguard_vote_rule_is_to_notify (one->decision.vote->vote->rule))
        add_settlement (meetings->pdata[one->settled_in], meetings->pdata[one->position], one);
    }
}

const GPtrArray *
safeguard_linked_record_get_settlements (SafeguardLinkedRecord *self, const char *id)
{
  return self->settles != NULL ? g_hash_table_lookup (self->settles, id) : NULL;
}

void
safeguard_link_offer_settlements (SafeguardLink *self,
                                  const SafeguardLinkedEntry *entry,
                                  GPtrArray *offers)
{
  const GPtrArray *all = safeguard_linked_record_get_settlements (self->source, entry->id);

  for (guint i = 0; all != NULL && i < all->len; i++)
    {
      const SafeguardSettlement *one = all->pdata[i];

      if (one->target != self->target)
        continue;

      SafeguardOffer *offer = safeguard_link_offer (self, entry, SAFEGUARD_EVENT_STEP_DONE, offers);

      safeguard_json_add_text (offer->json, SAFEGUARD_FIELD_STEP, one->step);
      offer->is_redundant = !one->is_needed;
      /* Two records cannot show that no other meeting referred a similar matter. */
      if (one->is_inferred && !self->is_automatic)
        {
          offer->doubt = "differs";
          offer->problem = "the decision may answer a referral in";
        }
    }
}
