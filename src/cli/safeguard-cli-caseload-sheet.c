/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

#include "safeguard-cli-page-private.h"
#include "safeguard-csv-writer-private.h"
#include "safeguard-moment-private.h"

/* A caseload as CSV, for a spreadsheet. */

/* What no file tells is an empty cell. */
static const char *
say (const char *text)
{
  return text != NULL ? text : "";
}

SafeguardDeadline *
safeguard_cli_caseload_get_deadline (const SafeguardCaseload *caseload,
                                     const SafeguardCaseDuty *duty)
{
  const char *child = g_ptr_array_index (caseload->rows->ids, duty->child);

  return safeguard_deadline_new (child, safeguard_case_rows_get_holder (caseload->rows, child),
                                 duty);
}

static void
add_deadlines (GString *sheet, const SafeguardCaseload *caseload, const GPtrArray *duties)
{
  for (guint i = 0; i < duties->len; i++)
    {
      g_autoptr (SafeguardDeadline) deadline
          = safeguard_cli_caseload_get_deadline (caseload, duties->pdata[i]);
      g_autoptr (GDate) from = safeguard_deadline_get_started_day (deadline);
      g_autoptr (GDate) due = safeguard_deadline_get_due_day (deadline);
      char days[2][16];

      g_date_strftime (days[0], sizeof days[0], "%Y-%m-%d", from);
      g_date_strftime (days[1], sizeof days[1], "%Y-%m-%d", due);
      safeguard_csv_add_cell (sheet, safeguard_deadline_get_child (deadline));
      safeguard_csv_add_cell (sheet, safeguard_deadline_get_name (deadline));
      safeguard_csv_add_cell (sheet, safeguard_deadline_get_state (deadline));
      safeguard_csv_add_cell (sheet, days[0]);
      safeguard_csv_add_cell (sheet, days[1]);
      safeguard_csv_add_cell (sheet, safeguard_deadline_get_team (deadline));
      safeguard_csv_add_cell (sheet, safeguard_deadline_get_worker (deadline));
      g_string_append (sheet, "\r\n");
    }
}

char *
safeguard_cli_caseload_deadlines_to_csv (SafeguardCaseload *caseload, guint working_days)
{
  g_autoptr (GPtrArray) overdue = safeguard_caseload_find_overdue (caseload);
  g_autoptr (GPtrArray) soon = safeguard_caseload_find_due_within (caseload, working_days);
  GString *sheet
      = g_string_new ("\"child\",\"what\",\"state\",\"from\",\"due\",\"team\",\"worker\"\r\n");

  add_deadlines (sheet, caseload, overdue);
  add_deadlines (sheet, caseload, soon);

  return g_string_free (sheet, FALSE);
}

static void
add_day (GString *sheet, SafeguardDayNumber day)
{
  g_autofree char *text = day != 0 ? safeguard_day_number_to_iso (day) : NULL;

  safeguard_csv_add_cell (sheet, text);
}

char *
safeguard_cli_caseload_counted_to_csv (SafeguardCaseload *caseload, SafeguardMeasureKind kind)
{
  g_autoptr (GArray) counted = safeguard_caseload_find_counted (caseload, kind);
  GString *sheet = g_string_new (
      "\"child\",\"in_numerator\",\"from\",\"due\",\"done\",\"days_late\",\"team\",\"worker\"\r\n");

  for (guint i = 0; i < counted->len; i++)
    {
      const SafeguardCaseCounted *one = &g_array_index (counted, SafeguardCaseCounted, i);
      SafeguardListedChild child = safeguard_caseload_get_listed (caseload, one);

      safeguard_csv_add_cell (sheet, child.id);
      safeguard_csv_add_cell (sheet, one->hit ? "yes" : "no");
      add_day (sheet, one->from);
      add_day (sheet, one->due);
      add_day (sheet, one->done);
      g_string_append_c (sheet, ',');
      if (one->due != 0)
        g_string_append_printf (sheet, "%u", child.days_late);
      safeguard_csv_add_cell (sheet, child.team);
      safeguard_csv_add_cell (sheet, child.worker);
      g_string_append (sheet, "\r\n");
    }

  return g_string_free (sheet, FALSE);
}

/* A count that is suppressed is a star, as in the field's own tables. */
static void
add_count (GString *sheet, JsonObject *measure, const char *member)
{
  g_autofree char *number = safeguard_json_number (measure, member);

  g_string_append_printf (sheet, ",%s", number != NULL ? number : "*");
}

char *
safeguard_cli_caseload_measures_to_csv (JsonObject *answer)
{
  JsonArray *measures = json_object_get_array_member (answer, "measures");
  GString *sheet = g_string_new ("\"id\",\"measure\",\"group\",\"numerator\",\"denominator\"\r\n");

  for (guint i = 0; i < json_array_get_length (measures); i++)
    {
      JsonObject *measure = json_array_get_object_element (measures, i);

      safeguard_csv_add_cell (sheet, json_object_get_string_member (measure, "id"));
      safeguard_csv_add_cell (sheet, json_object_get_string_member (measure, "name"));
      safeguard_csv_add_cell (sheet,
                              json_object_get_string_member_with_default (measure, "group", ""));
      add_count (sheet, measure, "numerator");
      add_count (sheet, measure, "denominator");
      g_string_append (sheet, "\r\n");
    }

  return g_string_free (sheet, FALSE);
}

char *
safeguard_cli_caseload_activity_to_csv (const GArray *activity)
{
  GString *sheet = g_string_new ("\"id\",\"name\",\"by\",\"group\",\"number\",\"last_year\","
                                 "\"change\",\"rate\",\"in_part\"\r\n");

  for (guint i = 0; i < activity->len; i++)
    {
      const SafeguardActivityRow *row = &g_array_index (activity, SafeguardActivityRow, i);
      SafeguardActivityCells cells = safeguard_cli_activity_cells_new (row);

      safeguard_csv_add_cell (sheet, row->id);
      safeguard_csv_add_cell (sheet, row->name);
      safeguard_csv_add_cell (sheet, row->by);
      safeguard_csv_add_cell (sheet, row->group);
      g_string_append_printf (sheet, ",%s,%s,%s,%s", cells.number, say (cells.last_year),
                              say (cells.change), say (cells.rate));
      safeguard_csv_add_cell (sheet, row->in_part ? "yes" : "no");
      g_string_append (sheet, "\r\n");
      safeguard_cli_activity_cells_clear (&cells);
    }

  return g_string_free (sheet, FALSE);
}
