/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes offers, and stores them in a link's target. */
#include "safeguard-links-internal.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "safeguard-document-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-event-time-private.h"
#include "safeguard-step-wording-private.h"

const SafeguardNode *
safeguard_link_rules_get (const char *section, const char *key)
{
  static SafeguardDocument *defaults;
  const SafeguardNode *root
      = safeguard_step_defaults_load ("/org/safeguard/defaults/record-links.yaml", &defaults);

  return safeguard_node_get (safeguard_node_get (root, section), key);
}

gboolean
safeguard_link_rules_have (const char *section, const char *key, const char *id)
{
  if (id != NULL)
    SAFEGUARD_NODE_FOREACH (item, safeguard_link_rules_get (section, key))
      if (strchr (item->text, '*') != NULL ? g_pattern_match_simple (item->text, id)
                                           : g_str_equal (item->text, id))
        return TRUE;

  return FALSE;
}

/* --- offers */

static void
free_offer (gpointer data)
{
  SafeguardOffer *self = data;

  g_clear_pointer (&self->json, safeguard_json_free);
  g_clear_pointer (&self->fields, safeguard_document_unref);
  g_free (self);
}

GPtrArray *
safeguard_offers_new (void)
{
  return g_ptr_array_new_with_free_func (free_offer);
}

SafeguardOffer *
safeguard_link_offer (SafeguardLink *self,
                      const SafeguardLinkedEntry *entry,
                      const char *type,
                      GPtrArray *offers)
{
  SafeguardOffer *offer = g_new0 (SafeguardOffer, 1);

  offer->entry = entry;
  offer->type = type;
  offer->at = safeguard_moment_for_event (
      *safeguard_event_peek_moment (safeguard_linked_record_get_current (self->source, entry)));
  offer->json = safeguard_json_new_line ();
  safeguard_json_begin_object (offer->json);
  g_ptr_array_add (offers, offer);

  return offer;
}

const SafeguardNode *
safeguard_offer_get_fields (SafeguardOffer *self)
{
  if (self->json != NULL)
    {
      g_autoptr (SafeguardJson) json = g_steal_pointer (&self->json);

      safeguard_json_end_object (json);

      g_autofree char *text = safeguard_json_to_text (json);

      self->fields = safeguard_document_read ("fields", text, strlen (text), NULL);
    }

  return self->fields != NULL ? safeguard_document_get_root (self->fields) : NULL;
}

/* Compares to the second. A date with no time matches any time on that date. */
static gboolean
is_same_time (const SafeguardMoment *one, const SafeguardMoment *other)
{
  if (one->day != other->day)
    return FALSE;
  if (!one->has_time || !other->has_time)
    return TRUE;

  return one->instant / G_USEC_PER_SEC == other->instant / G_USEC_PER_SEC;
}

gboolean
safeguard_offer_is_in (SafeguardOffer *self, SafeguardEvent *event)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (event);
  /* The target may store a name or a value in another spelling. */
  const SafeguardNode *fields = self->event != NULL
                                    ? safeguard_event_peek_payload (self->event, NULL)
                                    : safeguard_offer_get_fields (self);

  if (fields == NULL || !safeguard_event_is_of_type (event, self->type)
      || !is_same_time (at, &self->at))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (value, fields)
    if (!g_str_equal (value->key, SAFEGUARD_FIELD_RECORDED_BY)
        && !safeguard_node_equal (value, safeguard_event_peek_field (event, value->key)))
      return FALSE;

  return TRUE;
}

/* --- rows */

void
safeguard_link_add_row (SafeguardLink *self, SafeguardLinkRow row)
{
  g_array_append_val (self->rows, row);
}

void
safeguard_link_ask (SafeguardLink *self,
                    const SafeguardLinkedEntry *entry,
                    const char *why,
                    const char *problem)
{
  safeguard_link_add_row (self, (SafeguardLinkRow){.outcome = SAFEGUARD_LINK_TO_DECIDE,
                                                   .why = why,
                                                   .source_event = entry != NULL ? entry->id : NULL,
                                                   .event = NULL,
                                                   .problem = problem});
}

gboolean
safeguard_link_is_accepted (SafeguardLink *self, const SafeguardLinkedEntry *entry)
{
  return self->accepted != NULL && g_hash_table_contains (self->accepted, entry);
}

gboolean
safeguard_link_is_other_entry (SafeguardLink *self,
                               const SafeguardLinkedEntry *entry,
                               const SafeguardLinkedEntry *copy)
{
  return !safeguard_linked_entry_shares_origin (entry, copy)
         && safeguard_link_is_accepted (self, entry);
}

const char *
safeguard_link_name_change (SafeguardLink *self, const SafeguardLinkedEntry *entry)
{
  if (entry->is_erased)
    return "erased";

  return safeguard_linked_record_get_current (self->source, entry) != NULL
             ? "corrected"
             : SAFEGUARD_EVENT_RETRACTED;
}

/* --- changing the target */

typedef struct
{
  const char *name, *value;
  SafeguardOffer *offer; /* or NULL */
  const char *recorded_by;
} Fields;

static void
write_fields (gpointer fields, SafeguardJson *json)
{
  const Fields *self = fields;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, self->name, self->value);
  if (self->offer != NULL)
    {
      safeguard_json_add_moment (json, "at", &self->offer->at);
      SAFEGUARD_NODE_FOREACH (value, safeguard_offer_get_fields (self->offer))
        {
          safeguard_json_set_name (json, value->key);
          safeguard_field_write_value (value, json);
        }
    }
  if (self->recorded_by != NULL)
    safeguard_json_add_text (json, SAFEGUARD_FIELD_RECORDED_BY, self->recorded_by);
  safeguard_json_end_object (json);
}

/* An automatic change takes its times from @cause, so that no list depends on the clock. */
static SafeguardEvent *
change_target (SafeguardLink *self,
               SafeguardEventChange change,
               Fields fields,
               SafeguardEvent *cause)
{
  if (self->error != NULL || !safeguard_area_record_check_room (self->target->record, &self->error))
    return NULL;
  fields.recorded_by = self->recorded_by;

  g_autoptr (SafeguardDocument) document
      = safeguard_document_write ("fields", write_fields, &fields, &self->error);

  if (document == NULL)
    return NULL;
  change.fields = safeguard_document_get_root (document);
  change.now = self->now;
  if (self->is_automatic)
    {
      change.now = safeguard_moment_from_instant (
          safeguard_moment_end (safeguard_event_peek_moment (cause)));
      change.recorded = safeguard_event_get_recorded (cause);
    }

  /* The caller lists a rejected change for a person to decide. */
  return safeguard_area_record_change (self->target->record, &change, NULL);
}

SafeguardEvent *
safeguard_link_store (SafeguardLink *self, SafeguardOffer *offer)
{
  g_autofree char *id = safeguard_linked_record_make_id (self->target, offer->entry);

  if (safeguard_offer_get_fields (offer) == NULL)
    return NULL;

  return change_target (self, (SafeguardEventChange){.type = offer->type},
                        (Fields){"id", id, offer},
                        safeguard_linked_record_get_current (self->source, offer->entry));
}

SafeguardEvent *
safeguard_link_withdraw (SafeguardLink *self,
                         const SafeguardLinkedEntry *copy,
                         const SafeguardLinkedEntry *entry)
{
  g_autofree char *id = safeguard_linked_record_make_id (self->target, entry);
  g_autofree char *reason = g_strdup_printf (
      "It was %s in %s", safeguard_link_name_change (self, entry), self->source->record->id);

  return change_target (self, (SafeguardEventChange){SAFEGUARD_EVENT_RETRACTED, copy->id, reason},
                        (Fields){"id", id}, copy->forms->pdata[0]);
}

SafeguardEvent *
safeguard_link_fill (SafeguardLink *self,
                     SafeguardEvent *event,
                     const char *field,
                     const char *value)
{
  g_autofree char *reason = g_strconcat ("From ", self->source->record->id, NULL);

  return change_target (self, (SafeguardEventChange){NULL, safeguard_event_get_id (event), reason},
                        (Fields){field, value}, event);
}
