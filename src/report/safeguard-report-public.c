/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables as the public gets them. */
#include <string.h>

#include "safeguard-report-public-private.h"

/* In the place of every text that names an incident. */
#define SOME_REVIEW "A single review, or several"

/* --- what is worked out from counts */

static gboolean
hides_count (const SafeguardListing *listing, guint row)
{
  for (guint column = 0; column < listing->columns->len; column++)
    if (safeguard_report_holds_counts (safeguard_report_get_column (listing, column))
        && g_strcmp0 (safeguard_listing_get_cell (listing, row, column)->text,
                      SAFEGUARD_REPORT_SUPPRESSED)
               == 0)
      return TRUE;

  return FALSE;
}

/* A change is of its own row. A share or a rate may be of any count of the table, and one of a
 * count that is shown tells the total. @labels: of the rows, in any table, that hide a count.
 * @hides_any: a count of the activity is hidden, in whatever table. A small rate is of few children
 * for who knows the population. */
static void
hide_derived (const SafeguardListing *listing, GHashTable *labels, gboolean hides_any)
{
  guint height = safeguard_listing_get_n_rows (listing);

  for (guint row = 0; row < height; row++)
    hides_any |= hides_count (listing, row);
  for (guint row = 0; row < height; row++)
    {
      const char *label = safeguard_listing_get_cell (listing, row, 0)->text;
      gboolean hides_own
          = hides_count (listing, row) || (label != NULL && g_hash_table_contains (labels, label));

      for (guint i = 0; i < listing->columns->len; i++)
        {
          const SafeguardListingColumn *column = safeguard_report_get_column (listing, i);
          SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);

          if (cell->has_number && !safeguard_report_is_change (column)
              && (hides_any || hides_own
                  || (column->type != SAFEGUARD_COLUMN_PERCENT
                      && safeguard_report_is_small (cell->number)))
              && (column->type == SAFEGUARD_COLUMN_PERCENT || cell->number != floor (cell->number)))
            {
              safeguard_report_hide (cell);
              hides_own = TRUE;
            }
        }
      for (guint i = 0; hides_own && i < listing->columns->len; i++)
        {
          SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);

          if (safeguard_report_is_change (safeguard_report_get_column (listing, i))
              && (cell->has_number || cell->text != NULL))
            safeguard_report_hide (cell);
        }
    }
}

/* --- single incidents */

static gboolean
row_names_incident (const SafeguardListing *listing,
                    guint row,
                    const SafeguardIncidentNames *incidents)
{
  for (guint i = 0; i < listing->columns->len; i++)
    if (safeguard_incident_names_are_in (incidents,
                                         safeguard_listing_get_cell (listing, row, i)->text))
      return TRUE;

  return FALSE;
}

/* Counts and amounts are added up; other cells stay where the two agree. */
static void
merge_last_row (SafeguardListing *listing, guint into)
{
  guint last = safeguard_listing_get_n_rows (listing) - 1;

  for (guint i = 1; i < listing->columns->len; i++)
    {
      SafeguardColumnType type = safeguard_report_get_column (listing, i)->type;
      SafeguardListingCell *kept = safeguard_listing_get_cell (listing, into, i);
      const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, last, i);

      if (type == SAFEGUARD_COLUMN_COUNT || type == SAFEGUARD_COLUMN_PENCE)
        *kept = (SafeguardListingCell){NULL, kept->has_number || cell->has_number,
                                       (kept->has_number ? kept->number : 0)
                                           + (cell->has_number ? cell->number : 0)};
      else if (g_strcmp0 (kept->text, cell->text) != 0 || kept->number != cell->number)
        *kept = (SafeguardListingCell){NULL};
    }
  g_array_set_size (listing->cells, last * listing->columns->len);
}

/* Rows that are named after incidents become one, or they would count them. Those of indicators
 * and of percentages cannot be added up. A row of words alone may be those of one family, and goes.
 */
static SafeguardListing *
copy_listing (const SafeguardListing *listing, const SafeguardIncidentNames *incidents)
{
  g_autofree SafeguardListingColumn *columns
      = g_new0 (SafeguardListingColumn, listing->columns->len + 1);
  gboolean adds_up = FALSE, has_others = FALSE;
  int merged = -1;

  for (guint i = 0; i < listing->columns->len; i++)
    {
      columns[i] = *safeguard_report_get_column (listing, i);
      adds_up
          |= columns[i].type == SAFEGUARD_COLUMN_COUNT || columns[i].type == SAFEGUARD_COLUMN_PENCE;
      has_others |= columns[i].type == SAFEGUARD_COLUMN_NUMBER
                    || columns[i].type == SAFEGUARD_COLUMN_PERCENT;
    }

  SafeguardListing *copy = safeguard_listing_new (listing->id, listing->title, columns);

  for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
    {
      if (!adds_up && !has_others && row_names_incident (listing, row, incidents))
        continue;
      for (guint i = 0; i < listing->columns->len; i++)
        {
          const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);

          if (cell->has_number)
            safeguard_listing_put_number (copy, TRUE, cell->number);
          else
            safeguard_listing_put_text (
                copy,
                safeguard_incident_names_are_in (incidents, cell->text) ? SOME_REVIEW : cell->text);
        }
      if (!adds_up || has_others
          || !safeguard_incident_names_are_in (incidents,
                                               safeguard_listing_get_cell (listing, row, 0)->text))
        continue;
      if (merged < 0)
        merged = (int)row;
      else
        merge_last_row (copy, (guint)merged);
    }

  return copy;
}

GPtrArray *
safeguard_report_list_public (const SafeguardReport *self)
{
  GPtrArray *listings = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_listing_free);
  g_autoptr (GPtrArray) internal = g_ptr_array_new ();
  g_autoptr (GArray) of_children = g_array_new (FALSE, FALSE, sizeof (SafeguardReportTable));
  g_autoptr (GHashTable) labels = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (SafeguardIncidentNames) incidents = safeguard_incident_names_new (self->records);
  SafeguardListing *shares = NULL;

  for (guint i = 0; i < self->sections->len; i++)
    {
      const GArray *tables = g_array_index (self->sections, SafeguardReportSection, i).tables;

      for (guint j = 0; tables != NULL && j < tables->len; j++)
        {
          SafeguardReportTable table = g_array_index (tables, SafeguardReportTable, j);

          if (table.is_internal)
            {
              g_ptr_array_add (internal, table.listing);
              continue;
            }
          table.listing = copy_listing (table.listing, incidents);
          g_ptr_array_add (listings, table.listing);
          if (table.counts_children)
            g_array_append_val (of_children, table);
          if (g_str_equal (table.listing->id, "activity_by_quarter"))
            shares = table.listing;
        }
    }

  g_autoptr (GArray) counts
      = safeguard_report_suppress_counts (self, of_children, internal, labels);

  for (guint i = 0; i < of_children->len; i++)
    hide_derived (g_array_index (of_children, SafeguardReportTable, i).listing, labels,
                  safeguard_report_hides_activity (counts));
  if (shares != NULL)
    safeguard_report_suppress_shares (self, shares, counts);

  return listings;
}
