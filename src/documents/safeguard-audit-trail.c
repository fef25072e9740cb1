/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Who made each entry, and what has been done to it since. It is read from the stored events. */
#include "safeguard-documents-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-journey-steps-private.h"
#include "safeguard-level-ruling-private.h"

static void
add_entry (SafeguardAuditTrail *self, SafeguardEvent *event)
{
  SafeguardEntryVersions *entry = g_new (SafeguardEntryVersions, 1);

  *entry = (SafeguardEntryVersions){event, event, NULL};
  g_ptr_array_add (self->entries, entry);
  g_hash_table_insert (self->by_id, (gpointer)safeguard_event_get_id (event), entry);
}

static void
add_amendment (SafeguardAuditTrail *self,
               SafeguardAmendmentType type,
               SafeguardEvent *event,
               const SafeguardEntryVersions *entry)
{
  g_array_append_vals (self->amendments, &(SafeguardAmendment){type, event, entry}, 1);
}

/* An erasure can itself be erased, so it is an entry too. */
static void
read_erasure (SafeguardAuditTrail *self, SafeguardEvent *event)
{
  const char *id = safeguard_event_peek_particular (event, "erases");
  const SafeguardEntryVersions *entry = id != NULL ? g_hash_table_lookup (self->by_id, id) : NULL;

  add_entry (self, event);
  if (entry != NULL)
    add_amendment (self,
                   safeguard_event_peek_particular (entry->first, "erasure") != NULL
                       ? SAFEGUARD_AMENDMENT_ERASED
                       : SAFEGUARD_AMENDMENT_PARTLY_ERASED,
                   event, entry);
}

static void
read_correction (SafeguardAuditTrail *self, SafeguardEvent *event, const char *corrects)
{
  SafeguardEntryVersions *entry = g_hash_table_lookup (self->by_id, corrects);
  gboolean is_retraction = safeguard_event_is_of_type (event, SAFEGUARD_EVENT_RETRACTED);

  if (entry == NULL)
    return;
  g_hash_table_insert (self->by_id, (gpointer)safeguard_event_get_id (event), entry);
  if (!is_retraction)
    entry->latest = entry->last_correction = event;
  add_amendment (self,
                 is_retraction ? SAFEGUARD_AMENDMENT_WITHDRAWN : SAFEGUARD_AMENDMENT_CORRECTED,
                 event, entry);
}

SafeguardAuditTrail *
safeguard_audit_trail_new (SafeguardResult *result)
{
  SafeguardAuditTrail *self = g_new (SafeguardAuditTrail, 1);

  self->amendments = g_array_new (FALSE, FALSE, sizeof (SafeguardAmendment));
  self->entries = g_ptr_array_new_with_free_func (g_free);
  self->by_id = g_hash_table_new (g_str_hash, g_str_equal);
  for (guint i = 0; i < result->log->len; i++)
    {
      SafeguardEvent *event = result->log->pdata[i];
      const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);

      if (safeguard_event_is_erasure (event))
        read_erasure (self, event);
      else if (corrects != NULL)
        read_correction (self, event, corrects);
      else
        add_entry (self, event);
    }

  return self;
}

void
safeguard_audit_trail_free (SafeguardAuditTrail *self)
{
  g_array_unref (self->amendments);
  g_ptr_array_unref (self->entries);
  g_hash_table_unref (self->by_id);
  g_free (self);
}

const SafeguardEntryVersions *
safeguard_audit_trail_find (const SafeguardAuditTrail *self, const char *id)
{
  return g_hash_table_lookup (self->by_id, id);
}

gboolean
safeguard_entry_is_named_after_sign (SafeguardResult *result, SafeguardEvent *entry)
{
  const char *type = safeguard_event_get_event_type (entry);
  SafeguardLevelRuling *concern = safeguard_result_get_concern (result);

  return concern != NULL
         && (safeguard_step_is_harm (safeguard_step_find (type))
             || safeguard_vocabulary_find (concern->thresholds->vocabulary, type)
                    != SAFEGUARD_NO_FACT);
}
