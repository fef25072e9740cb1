/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a caseload's totals, or one child's duties, as JSON. */
#include "safeguard-caseload-comparisons-private.h"
#include "safeguard-caseload-care-private.h"
#include "safeguard-caseload-private.h"

#include "safeguard-case-activity-private.h"
#include "safeguard-case-concerns-private.h"
#include "safeguard-caseload-scopes-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-json-private.h"
#include "safeguard-json-strings-private.h"
#include "safeguard-list-private.h"

static void
write_figures (SafeguardMeasure *measure, SafeguardJson *builder)
{
  safeguard_json_add_integer (builder, "numerator", safeguard_measure_get_numerator (measure));
  safeguard_json_add_integer (builder, "denominator", safeguard_measure_get_denominator (measure));
}

static void
write_published (gpointer item, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "of", safeguard_measure_get_group (item));
  safeguard_json_add_text (builder, "year", safeguard_measure_get_year (item));
  write_figures (item, builder);
  safeguard_json_end_object (builder);
}

static void
write_left_out (SafeguardMeasure *measure, SafeguardJson *builder)
{
  if (safeguard_measure_get_left_out (measure) == 0)
    return;
  safeguard_json_set_name (builder, "left_out");
  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "number", safeguard_measure_get_left_out (measure));
  safeguard_json_add_text (builder, "reason", safeguard_measure_get_left_out_reason (measure));
  safeguard_json_end_object (builder);
}

static void
write_measure (const SafeguardCaseload *self, SafeguardMeasure *item, SafeguardJson *builder)
{
  SafeguardMeasureKind kind = safeguard_measure_find (safeguard_measure_get_id (item));
  GListModel *readings = safeguard_measure_get_readings (item);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", safeguard_measure_get_id (item));
  safeguard_json_add_text (builder, "name", safeguard_measure_get_name (item));
  safeguard_json_add_optional_text (builder, "group", safeguard_measure_get_group (item));
  write_figures (item, builder);
  safeguard_json_add_text (builder, "counted", safeguard_measure_get_counted (item));
  if (safeguard_measure_get_group (item) == NULL && safeguard_care_is_measure (kind))
    safeguard_json_add_text (builder, "definition",
                             safeguard_care_get_definition (safeguard_measure_get_id (item)));
  if (kind == SAFEGUARD_MEASURE_HEALTH_ASSESSED
      && safeguard_caseload_describe_health (self) != NULL)
    safeguard_json_add_text (builder, "note", safeguard_caseload_describe_health (self));
  safeguard_scope_write (safeguard_measure_peek_scope (item), builder);
  write_left_out (item, builder);
  safeguard_json_add_boolean (builder, "published", safeguard_measure_is_published (item));
  safeguard_json_set_name (builder, "other_readings");
  safeguard_json_begin_object (builder);
  for (guint i = 0; i < g_list_model_get_n_items (readings); i++)
    {
      SafeguardMeasure *reading = safeguard_list_peek (readings, i);

      safeguard_json_set_name (builder, safeguard_measure_get_id (reading));
      safeguard_json_begin_object (builder);
      write_figures (reading, builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_object (builder);
  safeguard_json_add_list (builder, "published_figures",
                           safeguard_measure_get_published_figures (item), write_published);
  if (safeguard_measure_get_group (item) == NULL)
    safeguard_published_add_region_figure (
        safeguard_caseload_find_comparison (self, SAFEGUARD_COMPARED_REGION, kind), kind, builder);
  safeguard_json_end_object (builder);
}

static void
write_file (gpointer item, SafeguardJson *builder)
{
  const SafeguardCaseFile *file = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "name", file->name);
  safeguard_json_add_text (builder, "kind", file->kind);
  safeguard_json_add_integer (builder, "children", file->n_children);
  safeguard_json_add_optional_text (builder, "not_read", file->not_read);
  if (file->ignored != NULL)
    safeguard_json_add_texts (builder, "ignored", (const char *const *)file->ignored);
  safeguard_json_set_name (builder, "columns");
  safeguard_json_begin_object (builder);
  for (guint i = 0; i < file->understood->len; i += 2)
    safeguard_json_add_text (builder, g_ptr_array_index (file->understood, i),
                             g_ptr_array_index (file->understood, i + 1));
  safeguard_json_end_object (builder);
  safeguard_json_end_object (builder);
}

static void
write_broken (gpointer item, SafeguardJson *builder)
{
  const SafeguardCaseBroken *broken = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "rule", broken->rule);
  safeguard_json_add_integer (builder, "children", g_hash_table_size (broken->children));
  safeguard_json_add_text (builder, "message", broken->message);
  safeguard_json_end_object (builder);
}

/* Writes the data errors that were kept. */
static void
write_faults (const SafeguardCaseRows *rows, SafeguardJson *builder)
{
  static const char *const costs[] = {
      [SAFEGUARD_CASE_COSTS_NOTHING] = NULL,
      [SAFEGUARD_CASE_COSTS_VALUE] = "value",
      [SAFEGUARD_CASE_COSTS_ROW] = "row",
  };

  safeguard_json_add_integer (builder, "faults", (gint64)rows->n_told);
  safeguard_json_add_integer (builder, "rows_left_out", (gint64)rows->n_left_out);
  safeguard_json_add_items (builder, "fault_rules", rows->broken, write_broken);
  safeguard_json_begin_list (builder, "fault_list");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseFault, fault, rows->faults)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "file", safeguard_issue_get_source (fault->issue));
      if (fault->row != 0)
        safeguard_json_add_integer (builder, "row", fault->row);
      else
        safeguard_json_add_integer (builder, "line", safeguard_issue_get_line (fault->issue));
      safeguard_json_add_optional_text (builder, "column", safeguard_issue_get_path (fault->issue));
      safeguard_json_add_text (builder, "message", safeguard_issue_get_message (fault->issue));
      safeguard_json_add_optional_text (builder, "left_out", costs[fault->cost]);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
write_states (SafeguardCaseload *self, SafeguardJson *builder)
{
  guint numbers[SAFEGUARD_CASE_DUTY_N][SAFEGUARD_CASE_STATE_N] = {{0}};
  guint n_kinds = SAFEGUARD_CASE_DUTY_PLAN_VISIT; /* local duties appear only where they apply */

  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseDuty, duty, self->duties)
    {
      numbers[duty->kind][duty->state]++;
      n_kinds = MAX (n_kinds, duty->kind + 1u);
    }
  safeguard_json_set_name (builder, "duties");
  safeguard_json_begin_object (builder);
  for (guint i = 0; i < n_kinds; i++)
    {
      safeguard_json_set_name (builder, safeguard_case_duty_get_id (i));
      safeguard_json_begin_object (builder);
      for (guint j = 0; j < SAFEGUARD_CASE_STATE_N; j++)
        if (numbers[i][j] > 0)
          safeguard_json_add_integer (builder, safeguard_case_state_get_id (j), numbers[i][j]);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_object (builder);
}

static void
write_unknown (const SafeguardCaseload *self, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) unknown = safeguard_caseload_list_unknown (self);
  g_autoptr (GPtrArray) unchecked = safeguard_caseload_list_unchecked (self);
  const SafeguardCaseConcerns *concerns = self->rows->concerns;

  if (concerns != NULL && concerns->unsynced != NULL)
    g_ptr_array_add (unknown, g_strdup ("the work in rows that have not been synced"));
  if (concerns != NULL && concerns->omissions.n_unreadable > 0)
    g_ptr_array_add (unknown, g_strdup ("the work in stored records that could not be read"));
  if (concerns != NULL && concerns->omissions.n_without_overlays > 0)
    g_ptr_array_add (unknown, g_strdup ("work under local rules that are not loaded"));
  safeguard_json_add_strings (builder, "unknown", unknown);
  if (unchecked->len > 0)
    safeguard_json_add_strings (builder, "work_not_checked", unchecked);
  if (safeguard_caseload_count_unknown_work (self) == 0)
    return;
  safeguard_json_set_name (builder, "work_not_known");
  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "count", safeguard_caseload_count_unknown_work (self));
  safeguard_json_add_boolean (builder, "needs_export_date",
                              safeguard_caseload_needs_export_date (self));
  safeguard_json_end_object (builder);
}

void
safeguard_caseload_write_totals (SafeguardCaseload *self, SafeguardJson *builder)
{
  g_autoptr (GListModel) measures = safeguard_caseload_get_measures (self);
  g_autoptr (GArray) activity = safeguard_caseload_list_activity (self, 1);

  safeguard_json_add_integer (builder, "safeguard-caseload", 1);
  safeguard_json_add_day (builder, "from", self->year.from);
  safeguard_json_add_day (builder, "to", self->year.to);
  if (self->year_is_guessed)
    safeguard_json_add_day (builder, "last_day_in_files", self->last_told);
  safeguard_json_add_text (builder, "edition", self->edition);
  safeguard_json_add_integer (builder, "children", self->rows->ids->len);
  safeguard_json_add_items (builder, "files", self->rows->files, write_file);
  write_faults (self->rows, builder);
  write_unknown (self, builder);
  write_states (self, builder);
  safeguard_json_begin_list (builder, "measures");
  for (guint i = 0; i < g_list_model_get_n_items (measures); i++)
    write_measure (self, safeguard_list_peek (measures, i), builder);
  safeguard_json_end_array (builder);
  safeguard_caseload_write_not_known (self, builder);
  if (self->published->len > 0)
    safeguard_json_add_text (builder, "published_by", SAFEGUARD_PUBLISHED_CREDIT);
  safeguard_caseload_write_activity (self, activity, builder);
}

/**
 * safeguard_caseload_to_json:
 * @self: a caseload
 *
 * Serialises the caseload's totals as JSON: the period, the files, the data that is missing and so
 * was not checked, the duties by state, the measures and the activity. The output does not identify
 * any child.
 *
 * Returns: (transfer full): the JSON
 *
 * Since: 1.1
 */
char *
safeguard_caseload_to_json (SafeguardCaseload *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);

  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_json_begin_object (builder);
  safeguard_caseload_write_totals (self, builder);
  safeguard_json_end_object (builder);

  return safeguard_json_to_text (builder);
}

/* --- one child */

static void
write_duty (const SafeguardCaseDuty *duty, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "duty", safeguard_case_duty_get_id (duty->kind));
  safeguard_json_add_text (builder, "state", safeguard_case_state_get_id (duty->state));
  if (duty->episode != 0)
    safeguard_json_add_integer (builder, "referral", duty->episode);
  safeguard_json_add_day (builder, "from", duty->from);
  if (duty->begun != 0)
    safeguard_json_add_day (builder, "begun", duty->begun);
  safeguard_json_add_day (builder, "due", duty->due);
  safeguard_json_add_day (builder, "done", duty->done);
  if (duty->working_days >= 0)
    safeguard_json_add_integer (builder, "working_days", duty->working_days);
  if (duty->otherwise != duty->state)
    safeguard_json_add_text (builder, "state_if_counted_from_next_working_day",
                             safeguard_case_state_get_id (duty->otherwise));
  safeguard_json_end_object (builder);
}

/* The index of the child's first duty, or of the next child's if there is none. */
static guint
find_first (const SafeguardCaseload *self, guint32 child)
{
  guint from = 0, to = self->duties->len;

  while (from < to)
    {
      guint middle = from + (to - from) / 2;

      if (g_array_index (self->duties, SafeguardCaseDuty, middle).child < child)
        from = middle + 1;
      else
        to = middle;
    }

  return from;
}

/**
 * safeguard_caseload_child_to_json:
 * @self: a caseload
 * @child: a child ID
 * @error: return location for an error
 *
 * Serialises the duties towards one child, and the state of each, as a single line of JSON.
 *
 * Returns: (transfer full): the JSON, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_PERSON
 *
 * Since: 1.1
 */
char *
safeguard_caseload_child_to_json (SafeguardCaseload *self, const char *child, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (child != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  guint place = GPOINTER_TO_UINT (g_hash_table_lookup (self->rows->places, child));
  g_autoptr (SafeguardJson) builder = safeguard_json_new_line ();

  if (place == 0)
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_UNKNOWN_PERSON, NULL, "no child in the files has that ID",
          "Check that the ID is exactly as it appears in the files.");

      safeguard_error_set_issue (error, issue);
      return NULL;
    }
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "child", child);
  safeguard_json_begin_list (builder, "duties");
  for (guint i = find_first (self, place - 1);
       i < self->duties->len
       && g_array_index (self->duties, SafeguardCaseDuty, i).child == place - 1;
       i++)
    write_duty (&g_array_index (self->duties, SafeguardCaseDuty, i), builder);
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);

  return safeguard_json_to_text (builder);
}
