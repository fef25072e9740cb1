/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Functions for building a report's sections. */
#include "safeguard-report-sections-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-year-rules-private.h"

static SafeguardReportSection *
get_last_section (SafeguardYearlyReport *self)
{
  return &g_array_index (self->sections, SafeguardReportSection, self->sections->len - 1);
}

static void
clear_table (gpointer table)
{
  safeguard_listing_free (((SafeguardReportTable *)table)->listing);
  g_clear_pointer (&((SafeguardReportTable *)table)->safe_rows, g_hash_table_unref);
}

SafeguardReportSection *
safeguard_report_begin_section (SafeguardYearlyReport *self, const char *id, const char *title)
{
  SafeguardReportSection section
      = {.id = id,
         .title = title,
         .topics = g_ptr_array_new_with_free_func (g_object_unref),
         .tables = g_array_new (FALSE, FALSE, sizeof (SafeguardReportTable))};

  g_array_set_clear_func (section.tables, clear_table);
  g_array_append_val (self->sections, section);

  return get_last_section (self);
}

void
safeguard_report_miss (SafeguardYearlyReport *self, const char *what, const char *owed_by)
{
  SafeguardReportSection *section = get_last_section (self);

  if (section->missing != NULL)
    return;
  section->missing = what;
  section->owed_by = owed_by;
}

SafeguardListing *
safeguard_report_begin_table (SafeguardYearlyReport *self,
                              const char *id,
                              const char *title,
                              const SafeguardListingColumn *columns,
                              SafeguardReportTableFlags flags)
{
  SafeguardReportTable table = {.listing = safeguard_listing_new (id, title, columns),
                                .is_internal = (flags & SAFEGUARD_REPORT_INTERNAL) != 0,
                                .counts_children = (flags & SAFEGUARD_REPORT_CHILDREN) != 0,
                                .has_no_summary = (flags & SAFEGUARD_REPORT_NO_SUMMARY) != 0};

  g_array_append_val (get_last_section (self)->tables, table);

  return table.listing;
}

void
safeguard_report_classify_row (SafeguardYearlyReport *self, const char *label, gboolean is_safe)
{
  SafeguardReportTable *table
      = &g_array_index (get_last_section (self)->tables, SafeguardReportTable, 0);

  if (table->safe_rows == NULL)
    table->safe_rows = g_hash_table_new (g_str_hash, g_str_equal);
  if (!is_safe || !g_hash_table_contains (table->safe_rows, label))
    g_hash_table_insert (table->safe_rows, (char *)label, GINT_TO_POINTER (is_safe));
}

void
safeguard_report_add_total (SafeguardYearlyReport *self)
{
  GArray *tables = get_last_section (self)->tables;
  SafeguardReportTable *table = &g_array_index (tables, SafeguardReportTable, tables->len - 1);
  SafeguardListing *listing = table->listing;
  guint n_rows = safeguard_listing_get_n_rows (listing);

  if (n_rows == 0)
    return;
  table->ends_in_total = TRUE;
  safeguard_listing_put_text (listing, SAFEGUARD_REPORT_TOTAL);
  for (guint i = 1; i < listing->columns->len; i++)
    {
      SafeguardColumnType type = g_array_index (listing->columns, SafeguardListingColumn, i).type;
      gboolean is_known = FALSE, has_gaps = FALSE;
      double sum = 0;

      for (guint row = 0; row < n_rows; row++)
        {
          const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);

          is_known |= cell->has_number;
          has_gaps |= !cell->has_number;
          sum += cell->has_number ? cell->number : 0;
        }
      safeguard_listing_put_number (
          listing,
          is_known && (sum != 0 || !has_gaps)
              && (type == SAFEGUARD_COLUMN_COUNT || type == SAFEGUARD_COLUMN_PENCE),
          sum);
    }
}

const SafeguardReportTable *
safeguard_report_find_table (const SafeguardYearlyReport *self, const char *id)
{
  for (guint i = 0; i < self->sections->len; i++)
    {
      const GArray *tables = g_array_index (self->sections, SafeguardReportSection, i).tables;

      for (guint j = 0; j < tables->len; j++)
        if (strcmp (g_array_index (tables, SafeguardReportTable, j).listing->id, id) == 0)
          return &g_array_index (tables, SafeguardReportTable, j);
    }

  return NULL;
}

void
safeguard_report_put_found (SafeguardListing *listing, guint count, gboolean has_gaps)
{
  safeguard_listing_put_number (listing, count > 0 || !has_gaps, count);
}

void
safeguard_report_put_yes (SafeguardListing *listing, gboolean is_so)
{
  safeguard_listing_put_text (listing, is_so ? SAFEGUARD_REPORT_YES : SAFEGUARD_REPORT_NO);
}

gboolean
safeguard_report_is_in_year (const SafeguardReportMaking *self, SafeguardDayNumber day)
{
  return day >= self->first && day <= self->last;
}

#define COUNT_YEARS(Type, array, member)                                                           \
  for (guint i = 0; i < (array)->len; i++)                                                         \
  count_year (self, g_array_index (array, Type, i).member, &n_own, &n_usual)

static void
count_year (const SafeguardYearlyReport *self, SafeguardDayNumber day, guint *n_own, guint *n_usual)
{
  guint year = day > SAFEGUARD_SOME_DAY ? (guint)safeguard_day_number_get_financial_year (day) : 0;

  *n_own += year == self->year;
  *n_usual += year == self->records->year;
}

/* A log that runs on may have most of its dates in an earlier year, and still cover this one. */
gboolean
safeguard_report_has_other_records (const SafeguardYearlyReport *self)
{
  guint n_own = 0, n_usual = 0;

  if (self->records->year == 0 || self->records->year == self->year)
    return FALSE;
  /* Stored records run on from year to year. */
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->records->counted)
    if (self->records->columns->len == 0
        && stored->first <= safeguard_financial_year_end ((gint)self->year)
        && stored->last >= safeguard_financial_year_begin ((gint)self->year))
      return FALSE;
  COUNT_YEARS (SafeguardYearAction, self->records->actions, raised);
  COUNT_YEARS (SafeguardYearMeeting, self->records->meetings, day);
  COUNT_YEARS (SafeguardYearEntry, self->records->entries, day);
  COUNT_YEARS (SafeguardYearCourse, self->records->courses, day);
  COUNT_YEARS (SafeguardYearIncident, self->records->incidents, notified);

  return 4 * n_own <= n_usual;
}

SafeguardReportSection *
safeguard_report_find_section (SafeguardYearlyReport *self, const char *id)
{
  for (guint i = 0; i < self->sections->len; i++)
    if (strcmp (g_array_index (self->sections, SafeguardReportSection, i).id, id) == 0)
      return &g_array_index (self->sections, SafeguardReportSection, i);

  return NULL;
}

gboolean
safeguard_report_section_has_rows (const SafeguardReportSection *self)
{
  for (guint i = 0; i < self->tables->len; i++)
    if (safeguard_listing_get_n_rows (g_array_index (self->tables, SafeguardReportTable, i).listing)
        > 0)
      return TRUE;

  return FALSE;
}

const char *
safeguard_report_explain_error (SafeguardYearlyReport *self, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  const char *remedy = issue != NULL ? safeguard_issue_peek_own_remedy (issue) : NULL;

  if (remedy == NULL)
    return safeguard_year_say_why (error);

  int length = (int)strlen (remedy) - (g_str_has_suffix (remedy, ".") ? 1 : 0);

  return safeguard_report_print (self, "%s. %.*s", safeguard_year_say_why (error), length, remedy);
}

void
safeguard_report_note (SafeguardYearlyReport *self, const char *file, const char *why)
{
  /* The same text has the same address. Many subfolders may have a police.txt. */
  const char *note = safeguard_report_print (self, "%s is not included: %s.", file, why);

  if (!g_ptr_array_find (self->notes, note, NULL))
    g_ptr_array_add (self->notes, (char *)note);
}
