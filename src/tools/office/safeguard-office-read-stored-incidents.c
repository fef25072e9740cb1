/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds stored incident records to the incidents from a business unit's tables. */
#include "safeguard-office-private.h"

#include "safeguard-office-stored-private.h"

GHashTable *
safeguard_office_index_incidents (SafeguardOffice *self)
{
  GHashTable *positions = g_hash_table_new (NULL, NULL);
  guint position = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, incident, self->records->incidents)
    {
      position++;
      if (incident->ref != NULL)
        g_hash_table_insert (positions, (gpointer)safeguard_office_key (self, incident->ref),
                             GUINT_TO_POINTER (position));
    }

  return positions;
}

/* A reference may be used again in another year or another area. */
static gboolean
is_same (const SafeguardYearIncident *incident, const SafeguardYearIncident *other)
{
  if (other->record != NULL)
    return FALSE;

  return other->known == incident->known || other->known == 0 || incident->known == 0
         || (other->notified == incident->notified && other->notified != 0);
}

gboolean
safeguard_office_add_stored_incident (SafeguardOffice *self,
                                      const char *file,
                                      SafeguardAreaRecord *record,
                                      GHashTable *positions,
                                      GError **error)
{
  GArray *incidents = self->records->incidents;
  SafeguardYearIncident incident
      = {.at = {file},
         .ref = safeguard_office_keep (self, safeguard_area_record_get_id (record)),
         .record = record};
  const char *key = safeguard_office_key (self, incident.ref);
  guint position = GPOINTER_TO_UINT (g_hash_table_lookup (positions, key));
  SafeguardYearIncident *other
      = position != 0 ? &g_array_index (incidents, SafeguardYearIncident, position - 1) : NULL;

  if (!safeguard_office_describe_incident (&incident, error))
    return FALSE;
  g_ptr_array_add (self->records->stored, g_object_ref (record));
  if (other == NULL || !is_same (&incident, other))
    {
      g_array_append_val (incidents, incident);
      g_hash_table_insert (positions, (gpointer)key, GUINT_TO_POINTER (incidents->len));
    }
  else
    {
      safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS, other->at,
                               "%s also has a stored record, which is used instead of this row",
                               incident.ref);
      *other = incident;
    }

  return TRUE;
}
