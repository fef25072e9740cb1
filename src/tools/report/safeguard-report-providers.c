/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says whose figure an indicator is, if councils share the report or agencies share the measure. */
#include "safeguard-report-providers-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-partner-ids-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-report-labels-private.h"

static gboolean
has_several_councils (const SafeguardYearRecords *records)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    if (stored->result != NULL
        && safeguard_partners_get_councils (
               safeguard_policy_peek_layers (stored->result->context.policy))
               != NULL)
      return TRUE;

  return FALSE;
}

/* The titles that more than one agency reports. (transfer container) */
static GHashTable *
find_shared_titles (const GArray *indicators)
{
  g_autoptr (GHashTable) firsts = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  GHashTable *shared = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIndicator, one, indicators)
    {
      if (one->title == NULL)
        continue;

      const SafeguardYearIndicator *first = g_hash_table_lookup (firsts, one->title);

      if (first == NULL)
        g_hash_table_insert (firsts, (char *)one->title, one);
      else if (g_strcmp0 (first->agency, one->agency) != 0)
        g_hash_table_add (shared, (char *)one->title);
    }

  return shared;
}

GPtrArray *
safeguard_report_list_providers (const SafeguardYearlyReport *self, const SafeguardListing *listing)
{
  GPtrArray *agencies = g_ptr_array_new ();
  gboolean has_percentages = g_str_equal (listing->id, "activity_by_quarter");

  if (self->records == NULL || (!has_percentages && !g_str_equal (listing->id, "activity")))
    return agencies;

  g_autoptr (GHashTable) shared = find_shared_titles (self->records->indicators);
  gboolean is_joint = has_several_councils (self->records);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIndicator, one, self->records->indicators)
    {
      gboolean is_needed
          = is_joint || (one->title != NULL && g_hash_table_contains (shared, one->title));

      if ((one->kind == SAFEGUARD_INDICATOR_PERCENT) == has_percentages)
        g_ptr_array_add (agencies, is_needed ? (char *)one->agency : NULL);
    }

  return agencies;
}

void
safeguard_report_name_providers (const SafeguardYearlyReport *self, SafeguardListing *listing)
{
  g_autoptr (GPtrArray) agencies = safeguard_report_list_providers (self, listing);

  for (guint row = 0; row < agencies->len; row++)
    {
      if (agencies->pdata[row] == NULL)
        continue;

      SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, 0);
      const char *name
          = safeguard_report_decide_label (self, SAFEGUARD_LABEL_AGENCY, agencies->pdata[row]).text;
      g_autofree char *label = cell->text != NULL && name != NULL
                                   ? g_strdup_printf ("%s (%s)", cell->text, name)
                                   : NULL;

      if (label != NULL)
        cell->text = g_string_chunk_insert (listing->texts, label);
    }
}
