/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Passes progress between a partnership's own records. A copy follows its source. */
#include "safeguard-links-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"

static gboolean
is_restarted (SafeguardLinkedRecord *incident, SafeguardEvent *end)
{
  const GPtrArray *events = safeguard_linked_record_get_events (incident);
  gboolean is_entered_later = FALSE;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if ((safeguard_event_get_day_number (event) > safeguard_event_get_day_number (end)
           || (safeguard_event_get_day_number (event) == safeguard_event_get_day_number (end)
               && is_entered_later))
          && safeguard_link_rules_have ("review", "restarts",
                                        safeguard_event_get_event_type (event)))
        return TRUE;
      is_entered_later |= event == end;
    }

  return FALSE;
}

/* Whether @end finishes a learning review that a local review had replaced by then. */
static gboolean
is_left_over (SafeguardLinkedRecord *incident, SafeguardEvent *end)
{
  const GPtrArray *events = safeguard_linked_record_get_events (incident);
  SafeguardDayNumber learning = 0, local = 0;

  if (!safeguard_link_rules_have ("review", "ends-learning", safeguard_event_get_event_type (end)))
    return FALSE;
  for (guint i = 0; i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);
      SafeguardDayNumber day = safeguard_event_get_day_number (events->pdata[i]);

      if (day > safeguard_event_get_day_number (end))
        continue;
      if (safeguard_link_rules_have ("review", "starts-learning", type))
        learning = MAX (learning, day);
      else if (safeguard_link_rules_have ("review", "starts-local", type))
        local = MAX (local, day);
    }

  return learning != 0 && local > learning;
}

static void
offer_end_of_review (SafeguardLink *self,
                     const SafeguardLinkedEntry *entry,
                     SafeguardEvent *event,
                     GPtrArray *offers)
{
  if (!safeguard_link_rules_have ("review", "ends", safeguard_event_get_event_type (event)))
    return;

  const char *id = self->source->record->id;
  g_autoptr (GPtrArray) starts
      = safeguard_linked_record_list_about (self->target, SAFEGUARD_EVENT_REVIEW_STARTED, id);
  g_autoptr (GPtrArray) ends
      = safeguard_linked_record_list_about (self->target, "review-ended", id);
  g_autoptr (GPtrArray) copies = safeguard_linked_record_list_copies (self->target, entry);

  if (starts->len == 0 || (ends->len > 0 && copies->len == 0) || is_restarted (self->source, event)
      || is_left_over (self->source, event))
    return;

  SafeguardOffer *offer = safeguard_link_offer (self, entry, "review-ended", offers);

  safeguard_json_add_text (offer->json, "review",
                           safeguard_event_peek_particular (starts->pdata[0], "review"));
  offer->is_redundant = ends->len > 0;
  for (guint i = 0; i < starts->len; i++)
    offer->is_redundant |= safeguard_event_get_day_number (starts->pdata[i]) > offer->at.day;
}

/* Returns a problem, or NULL. */
static const char *
make_offers (SafeguardLink *self, const SafeguardLinkedEntry *entry, GPtrArray *offers)
{
  const SafeguardKind *from = self->source->record->kind, *to = self->target->record->kind;
  SafeguardEvent *event = safeguard_linked_record_get_current (self->source, entry);

  if (event == NULL)
    return NULL;
  if (to == &safeguard_kind_partnership)
    safeguard_link_offer_duty (self, entry, offers);
  else if (from == &safeguard_kind_incident && to == &safeguard_kind_fund)
    offer_end_of_review (self, entry, event, offers);
  safeguard_link_offer_action (self, entry, offers);
  safeguard_link_offer_settlements (self, entry, offers);

  return from == &safeguard_kind_meeting ? safeguard_link_offer_matter (self, entry, offers) : NULL;
}

/* Whether the target has seen a later version of @entry. */
static gboolean
is_out_of_date (SafeguardLink *self, const SafeguardLinkedEntry *entry, const GPtrArray *copies)
{
  for (guint i = 0; i < copies->len; i++)
    {
      const SafeguardLinkedEntry *copy = copies->pdata[i];

      if (safeguard_linked_entry_shares_origin (entry, copy)
          && (copy->is_withdrawn ? copy->version : copy->first_version) > entry->version)
        return safeguard_linked_record_get_current (self->source, entry) != NULL;
    }

  return FALSE;
}

/* One entry gives at most one event of each type, apart from the steps that it marks as done. */
static const char *
get_key (const char *type, const SafeguardNode *fields)
{
  const char *step = safeguard_node_say (fields, SAFEGUARD_FIELD_STEP);

  return step != NULL ? step : type;
}

/* Maps each of @copies to the offer that it arrived as, if that is still made. (transfer full) */
static GHashTable *
match_copies (const GPtrArray *copies, const GPtrArray *offers)
{
  g_autoptr (GHashTable) by_key = g_hash_table_new (g_str_hash, g_str_equal);
  GHashTable *matches = g_hash_table_new (NULL, NULL);

  for (guint i = 0; copies->len > 0 && i < offers->len; i++)
    {
      SafeguardOffer *offer = offers->pdata[i];

      g_hash_table_insert (
          by_key, (gpointer)get_key (offer->type, safeguard_offer_get_fields (offer)), offer);
    }
  for (guint i = 0; i < copies->len; i++)
    {
      const SafeguardLinkedEntry *copy = copies->pdata[i];
      SafeguardEvent *first = copy->forms->pdata[0];
      SafeguardOffer *offer
          = g_hash_table_lookup (by_key, get_key (safeguard_event_get_event_type (first),
                                                  safeguard_event_peek_payload (first, NULL)));

      if (offer != NULL && !copy->is_withdrawn
          && (copy->is_erased || safeguard_offer_is_in (offer, first)))
        g_hash_table_insert (matches, (gpointer)copy, offer);
    }

  return matches;
}

void
safeguard_link_follow_changes (SafeguardLink *self, const SafeguardLinkedEntry *entry)
{
  g_autoptr (GPtrArray) copies = safeguard_linked_record_list_copies (self->target, entry);
  g_autoptr (GPtrArray) offers = safeguard_offers_new ();

  if (copies->len == 0 || entry->is_copy || is_out_of_date (self, entry, copies))
    return;
  make_offers (self, entry, offers);

  g_autoptr (GHashTable) matches = match_copies (copies, offers);
  gboolean is_gone = safeguard_linked_record_get_current (self->source, entry) == NULL;

  for (guint i = 0; i < copies->len; i++)
    {
      const SafeguardLinkedEntry *copy = copies->pdata[i];
      SafeguardLinkRow row = {.outcome = SAFEGUARD_LINK_TO_DECIDE,
                              .why = "differs",
                              .source_event = entry->id,
                              .event = copy->id,
                              .problem = "the entry no longer agrees with its copy in"};

      if (!copy->is_copy || g_hash_table_contains (matches, copy)
          || safeguard_linked_record_get_current (self->target, copy) == NULL)
        continue;
      /* A copy with another origin could be from a different record with the same id. */
      if (safeguard_linked_entry_shares_origin (entry, copy)
          && (is_gone || entry->version > copy->first_version))
        {
          row.why = safeguard_link_name_change (self, entry);
          if (safeguard_link_withdraw (self, copy, entry) != NULL)
            row.outcome = SAFEGUARD_LINK_CHANGED;
        }
      safeguard_link_add_row (self, row);
    }
}

static void
add_offer (SafeguardLink *self, SafeguardOffer *offer)
{
  gboolean is_accepted = safeguard_link_is_accepted (self, offer->entry);

  if (offer->problem != NULL && !is_accepted)
    safeguard_link_ask (self, offer->entry, offer->doubt, offer->problem);
  if (offer->doubt != NULL && !is_accepted)
    return;

  SafeguardEvent *event = safeguard_link_store (self, offer);

  if (event != NULL)
    safeguard_link_add_row (self, (SafeguardLinkRow){SAFEGUARD_LINK_ADDED, NULL, offer->entry->id,
                                                     safeguard_event_get_id (event)});
  else
    safeguard_link_ask (self, offer->entry, "not-understood",
                        "the entry could not be counted, so record it in");
}

void
safeguard_link_add_progress (SafeguardLink *self, const SafeguardLinkedEntry *entry)
{
  g_autoptr (GPtrArray) copies = safeguard_linked_record_list_copies (self->target, entry);
  g_autoptr (GPtrArray) offers = safeguard_offers_new ();

  if (entry->is_copy || is_out_of_date (self, entry, copies))
    return;

  const char *problem = make_offers (self, entry, offers);
  g_autoptr (GHashTable) matches = match_copies (copies, offers);

  g_hash_table_add (self->target->applied, entry->origin);
  if (problem != NULL)
    safeguard_link_ask (self, entry, "differs", problem);
  for (guint i = 0; i < copies->len && offers->len > 0; i++)
    {
      const SafeguardLinkedEntry *copy = copies->pdata[i];
      SafeguardOffer *offer = g_hash_table_lookup (matches, copy);
      gboolean is_gone = safeguard_linked_record_get_current (self->target, copy) == NULL;

      if (copy->is_erased && safeguard_link_is_other_entry (self, entry, copy))
        continue;
      if (copy->is_erased && is_gone)
        {
          safeguard_link_ask (self, entry, "erased-here", "the entry's copy was erased from");
          return;
        }
      if (offer == NULL)
        continue;
      g_hash_table_add (self->target->applied, copy->origin);
      /* Only a person can bring back what a person retracted. */
      if (is_gone && !offer->is_redundant)
        {
          offer->doubt = "differs";
          offer->problem = "the entry's copy was retracted in";
        }
      offer->is_redundant |= !is_gone;
    }
  for (guint i = 0; i < offers->len; i++)
    if (!((SafeguardOffer *)offers->pdata[i])->is_redundant)
      add_offer (self, offers->pdata[i]);
}
