/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The numbers of a report for programs, read from the cells of its tables. */
#include "safeguard-report-sections-private.h"

#include <string.h>

#include "safeguard-report-rows-private.h"
#include "safeguard-year-subjects-private.h"

typedef struct
{
  const SafeguardYearlyReport *report;
  SafeguardJson *json;
  GPtrArray *names; /* for each object that is open, the set of its names */
  /* The table that is being read, and its rows without the total. */
  const SafeguardListing *listing;
  guint n_rows;
} Writer;

static guint
find_column (const SafeguardListing *listing, const char *id)
{
  for (guint i = 0; i < listing->columns->len; i++)
    if (strcmp (g_array_index (listing->columns, SafeguardListingColumn, i).id, id) == 0)
      return i;
  g_assert_not_reached ();
}

static gboolean
says (const SafeguardListing *listing, guint row, const char *column, const char *text)
{
  return g_strcmp0 (safeguard_listing_get_cell (listing, row, find_column (listing, column))->text,
                    text)
         == 0;
}

guint
safeguard_report_count_rows (const SafeguardYearlyReport *self, const char *id, const char *column)
{
  const SafeguardReportTable *table = safeguard_report_find_table (self, id);
  guint n = 0;

  for (guint row = table->ends_in_total; row < safeguard_listing_get_n_rows (table->listing); row++)
    n += column == NULL
         || says (table->listing, row - table->ends_in_total, column, SAFEGUARD_REPORT_YES);

  return n;
}

static void
use (Writer *self, const char *id)
{
  self->listing = safeguard_report_find_table (self->report, id)->listing;
  self->n_rows = safeguard_report_count_rows (self->report, id, NULL);
}

static const SafeguardListingCell *
get_cell (const Writer *self, guint row, const char *column)
{
  return safeguard_listing_get_cell (self->listing, row, find_column (self->listing, column));
}

static const char *
get_key (const Writer *self, guint row)
{
  return safeguard_year_name (safeguard_listing_get_cell (self->listing, row, 0)->text, NULL);
}

/* Two records may go by one name: the second is "NAME (2)". */
static void
set_name (Writer *self, const char *name)
{
  GHashTable *taken = self->names->pdata[self->names->len - 1];
  guint n = MAX (GPOINTER_TO_UINT (g_hash_table_lookup (taken, name)), 1);
  char *own = g_strdup (name);

  while (g_hash_table_contains (taken, own))
    {
      g_free (own);
      own = g_strdup_printf ("%s (%u)", name, ++n);
    }
  safeguard_json_set_name (self->json, own);
  g_hash_table_insert (taken, own, GUINT_TO_POINTER (1));
  g_hash_table_insert (taken, g_strdup (name), GUINT_TO_POINTER (n));
}

static void
push_names (Writer *self)
{
  g_ptr_array_add (self->names, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL));
}

static void
begin (Writer *self, const char *name)
{
  if (name != NULL)
    set_name (self, name);
  safeguard_json_begin_object (self->json);
  push_names (self);
}

static void
end (Writer *self)
{
  g_ptr_array_set_size (self->names, (int)self->names->len - 1);
  safeguard_json_end_object (self->json);
}

/* Amounts are in pounds. A missing row gives null. */
static void
add_cell (Writer *self, const char *name, guint row, const char *column)
{
  static const SafeguardListingCell empty;
  const SafeguardListingCell *cell
      = row < safeguard_listing_get_n_rows (self->listing) ? get_cell (self, row, column) : &empty;
  SafeguardColumnType type = g_array_index (self->listing->columns, SafeguardListingColumn,
                                            find_column (self->listing, column))
                                 .type;

  if (type == SAFEGUARD_COLUMN_DAY)
    {
      safeguard_json_add_day (self->json, name,
                              cell->has_number ? (SafeguardDayNumber)cell->number : 0);
      return;
    }
  set_name (self, name);
  if (!cell->has_number)
    safeguard_json_put_text (self->json, cell->text);
  else if (type == SAFEGUARD_COLUMN_COUNT || type == SAFEGUARD_COLUMN_PERCENT)
    safeguard_json_put_integer (self->json, (gint64)cell->number);
  else
    safeguard_json_put_number (self->json,
                               cell->number / (type == SAFEGUARD_COLUMN_PENCE ? 100 : 1));
}

/* @columns has their ids, with blanks between. */
static void
add_cells (Writer *self, guint row, const char *columns)
{
  g_auto (GStrv) ids = g_strsplit (columns, " ", -1);

  for (guint i = 0; ids[i] != NULL; i++)
    add_cell (self, ids[i], row, ids[i]);
}

static void
add_row (Writer *self, const char *name, guint row, const char *columns)
{
  begin (self, name);
  add_cells (self, row, columns);
  end (self);
}

static void
add_rows (Writer *self, const char *name, const char *table, const char *columns)
{
  use (self, table);
  begin (self, name);
  for (guint row = 0; row < self->n_rows; row++)
    add_row (self, get_key (self, row), row, columns);
  end (self);
}

static void
add_column (Writer *self, const char *name, const char *table, const char *column)
{
  use (self, table);
  begin (self, name);
  for (guint row = 0; row < self->n_rows; row++)
    if (get_cell (self, row, column)->has_number)
      add_cell (self, get_key (self, row), row, column);
  end (self);
}

/* The rows that have @text in @column, by their names. */
static void
add_keys (Writer *self, const char *name, const char *column, const char *text)
{
  safeguard_json_begin_list (self->json, name);
  for (guint row = 0; row < self->n_rows; row++)
    if (says (self->listing, row, column, text))
      safeguard_json_put_text (self->json, get_key (self, row));
  safeguard_json_end_array (self->json);
}

static void
add_count (Writer *self, const char *name, const char *table, const char *column)
{
  use (self, table);
  if (safeguard_report_lacks_rows (self->report, table))
    safeguard_json_add_text (self->json, name, NULL);
  else
    safeguard_json_add_integer (self->json, name,
                                safeguard_report_count_rows (self->report, table, column));
}

static void
write_attendance (Writer *self)
{
  use (self, "attendance_rows");
  begin (self, "attendance");
  for (guint row = 0; row < self->n_rows; row++)
    {
      const char *group = get_cell (self, row, "group")->text;

      /* An agency's last row is its total. */
      if (row == 0 || says (self->listing, row - 1, "group", NULL))
        begin (self, safeguard_year_key_or_total (get_cell (self, row, "agency")->text));
      add_row (self, safeguard_year_key_or_total (group), row, "present expected percent");
      if (group == NULL)
        end (self);
    }
  end (self);
}

/* Adds every column but the first, which has the row's label. */
static void
add_whole_row (Writer *self, const char *name, guint row)
{
  begin (self, name);
  for (guint i = 1; i < self->listing->columns->len; i++)
    {
      const char *id = g_array_index (self->listing->columns, SafeguardListingColumn, i).id;

      add_cell (self, id, row, id);
    }
  end (self);
}

static void
write_actions (Writer *self)
{
  use (self, "actions_by_source");
  begin (self, "actions_by_source");
  for (guint row = 0; row <= self->n_rows; row++)
    add_whole_row (
        self, safeguard_year_key_or_total (row < self->n_rows ? get_key (self, row) : NULL), row);
  end (self);
  use (self, "actions_by_priority");
  begin (self, "actions_by_priority");
  for (guint row = 0; row < self->n_rows; row++)
    add_whole_row (self,
                   says (self->listing, row, "priority", SAFEGUARD_REPORT_NO_PRIORITY)
                       ? "no priority"
                       : get_key (self, row),
                   row);
  end (self);
}

static void
write_risks (Writer *self)
{
  g_autoptr (GPtrArray) groups = safeguard_year_find_groups (self->report->records);

  begin (self, "risks");
  add_count (self, "open_at_the_end", "risk_rows", "open_at_the_end");
  add_count (self, "opened", "risk_rows", "opened");
  add_count (self, "closed", "risk_rows", "closed");
  use (self, "risks_above");
  begin (self, "above_the_limit");
  for (guint row = 0; row < self->n_rows; row++)
    if (!g_ptr_array_find_with_equal_func (groups, get_cell (self, row, "group")->text, g_str_equal,
                                           NULL))
      g_ptr_array_add (groups, (char *)get_cell (self, row, "group")->text);
  for (guint i = 0; i < groups->len; i++)
    {
      safeguard_json_begin_list (self->json, groups->pdata[i]);
      for (guint row = 0; row < self->n_rows; row++)
        if (says (self->listing, row, "group", groups->pdata[i]))
          add_row (self, NULL, row, "ref score limit");
      safeguard_json_end_array (self->json);
    }
  end (self);
  end (self);
}

static void
write_audits (Writer *self)
{
  begin (self, "audits");
  add_count (self, "planned", "audit_rows", NULL);
  add_keys (self, "done", "done", SAFEGUARD_REPORT_YES);
  add_keys (self, "reported", "reported", SAFEGUARD_REPORT_YES);
  add_keys (self, "not_done", "done_by_the_end", SAFEGUARD_REPORT_NO);
  begin (self, "answers");
  for (guint row = 0; row < self->n_rows; row++)
    if (says (self->listing, row, "done_by_the_end", SAFEGUARD_REPORT_YES))
      add_row (self, get_key (self, row), row, "asked received good_or_better");
  end (self);
  end (self);
}

static void
write_training (Writer *self)
{
  begin (self, "training");
  add_count (self, "courses_held", "training", NULL);
  if (safeguard_report_lacks_rows (self->report, "training"))
    safeguard_json_add_text (self->json, "cancelled", NULL);
  else
    safeguard_json_add_integer (
        self->json, "cancelled",
        safeguard_report_count_rows (self->report, "course_rows", "cancelled"));
  add_cells (self, self->n_rows, "places booked came stayed_away");
  add_column (self, "by_agency", "training_by_agency", "came");
  begin (self, "three_months_later");
  add_count (self, "courses_asked", "training_later", NULL);
  add_cells (self, self->n_rows, "asked answered changed_how_they_work");
  end (self);
  end (self);
}

static void
add_yes (Writer *self, guint row, const char *column)
{
  safeguard_json_set_name (self->json, column);
  if (says (self->listing, row, column, NULL))
    safeguard_json_put_null (self->json);
  else
    safeguard_json_put_boolean (self->json,
                                says (self->listing, row, column, SAFEGUARD_REPORT_YES));
}

static void
write_cases (Writer *self)
{
  begin (self, "disputes");
  add_count (self, "raised", "dispute_rows", "raised");
  add_count (self, "settled", "dispute_rows", "settled");
  add_column (self, "working_days_to_settle", "dispute_rows", "working_days");
  add_keys (self, "open_at_the_end", "settled", SAFEGUARD_REPORT_NO);
  end (self);
  use (self, "incidents");
  begin (self, "incidents");
  for (guint row = 0; row < self->n_rows; row++)
    {
      begin (self, get_key (self, row));
      add_cells (self, row, "what working_days_known_to_notified");
      add_yes (self, row, "notified_in_five");
      add_cells (self, row, "working_days_notified_to_rapid_review");
      add_yes (self, row, "rapid_review_in_fifteen");
      add_cells (self, row, "decision published");
      end (self);
    }
  end (self);
}

/* Adds the amount in each of the rows that have @ids. */
static void
add_amounts (Writer *self, const char *const *ids)
{
  for (; *ids != NULL; ids++)
    add_cell (self, *ids,
              safeguard_report_find_row (safeguard_report_peek_row_ids (self->listing), *ids),
              "amount");
}

static void
write_reserve (Writer *self)
{
  static const char *const ids[]
      = {"opening", "from_balance", "new_money", "drawn", "closing", NULL};

  if (safeguard_report_find_table (self->report, "reserve") == NULL)
    return;
  use (self, "reserve");
  begin (self, "reserve");
  add_amounts (self, ids);
  end (self);
}

static void
write_check (Writer *self)
{
  static const char *const ids[] = {[SAFEGUARD_PART_SPENT] = "spending",
                                    [SAFEGUARD_PART_RECEIVED] = "income",
                                    [SAFEGUARD_PART_BROUGHT_FORWARD] = "brought_forward"};
  const SafeguardYearlyReport *report = self->report;

  if (report->has_money || !report->is_money_checked)
    safeguard_json_add_boolean (self->json, "checked", report->is_money_checked);
  else
    safeguard_json_add_text (self->json, "checked", NULL);
  safeguard_json_begin_list (self->json, "given_by_finance");
  for (guint part = 0; part < SAFEGUARD_N_FUND_PARTS; part++)
    if ((report->given & 1u << part) != 0)
      safeguard_json_put_text (self->json, ids[part]);
  safeguard_json_end_array (self->json);
  if ((report->given & SAFEGUARD_PARTS_RECEIVED) != 0)
    add_amounts (self, (const char *const[]){"income", NULL});
}

static void
write_fund (Writer *self)
{
  static const char *const ids[] = {"brought_forward", "contributions_paid", "other_income",
                                    "spending",        "carried_forward",    NULL};

  begin (self, "fund");
  use (self, "statement");
  add_amounts (self, ids);
  write_check (self);
  add_column (self, "spending_by_purpose", "spending", "spent");
  add_rows (self, "contributions", "contributions", "last_year agreed paid");

  const GPtrArray *short_payers = self->listing->data;

  safeguard_json_begin_list (self->json, "paid_less_than_agreed");
  for (guint i = 0; i < short_payers->len; i++)
    safeguard_json_put_text (self->json, short_payers->pdata[i]);
  safeguard_json_end_array (self->json);
  write_reserve (self);
  end (self);
}

void
safeguard_report_write_numbers (const SafeguardYearlyReport *report, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func ((GDestroyNotify)g_hash_table_unref);
  Writer writer = {report, builder, names}, *self = &writer;

  push_names (self);
  add_rows (self, "meetings", "meetings", "planned held cancelled");
  write_attendance (self);
  add_count (self, "decisions", "decision_rows", NULL);
  write_actions (self);
  write_risks (self);
  add_rows (self, "figures", "figures", "indicator agency last_year this_year quarters_missing");
  write_audits (self);
  write_training (self);
  write_cases (self);
  write_fund (self);
  use (self, "policy_rows");
  begin (self, "policies");
  add_keys (self, "reviewed", "reviewed", SAFEGUARD_REPORT_YES);
  add_keys (self, "overdue_at_the_end", "overdue", SAFEGUARD_REPORT_YES);
  end (self);
  begin (self, "feedback");
  add_count (self, "times", "feedback_rows", NULL);
  add_keys (self, "nothing_recorded_as_changed", "changed", SAFEGUARD_REPORT_NO);
  end (self);
}
