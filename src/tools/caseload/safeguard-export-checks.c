/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-export-checks-private.h"

#include "safeguard-case-dataset-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"

#define BIT(name) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##name)

/* Without one of these, a child would seem to have no work, no age or no team. */
static const SafeguardDatasetKind needed_tables[] = {
    SAFEGUARD_DATASET_PERSON,          SAFEGUARD_DATASET_CIN_EPISODES,
    SAFEGUARD_DATASET_CIN_ASSESSMENTS, SAFEGUARD_DATASET_CIN_PLANS,
    SAFEGUARD_DATASET_ENQUIRIES,       SAFEGUARD_DATASET_CONFERENCES,
    SAFEGUARD_DATASET_CP_PLANS,        SAFEGUARD_DATASET_CLA_EPISODES,
    SAFEGUARD_DATASET_LEGAL_STATUS,    SAFEGUARD_DATASET_INVOLVEMENTS,
};

/* If the second table of a pair has rows, the first should have some too. So should a table's
 * parent. */
static const SafeguardDatasetKind implied_tables[][2] = {
    {SAFEGUARD_DATASET_PERSON, SAFEGUARD_DATASET_CIN_EPISODES},
    {SAFEGUARD_DATASET_CIN_ASSESSMENTS, SAFEGUARD_DATASET_CIN_EPISODES},
    {SAFEGUARD_DATASET_INVOLVEMENTS, SAFEGUARD_DATASET_CIN_EPISODES},
    {SAFEGUARD_DATASET_ENQUIRIES, SAFEGUARD_DATASET_CONFERENCES},
    {SAFEGUARD_DATASET_CP_PLANS, SAFEGUARD_DATASET_CONFERENCES},
    {SAFEGUARD_DATASET_CONFERENCES, SAFEGUARD_DATASET_CP_PLANS},
    {SAFEGUARD_DATASET_LEGAL_STATUS, SAFEGUARD_DATASET_CLA_EPISODES},
    {SAFEGUARD_DATASET_CLA_EPISODES, SAFEGUARD_DATASET_LEGAL_STATUS},
};

/* With more open cases than this, every needed table should have rows. */
static constexpr guint MANY_CASES = 100;

/* --- which files there are */

static gboolean
reject (const char *name, const char *problem, const char *remedy, GError **error)
{
  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, &(SafeguardPlace){name},
                                   remedy, "%s", problem);

  return FALSE;
}

/* Such as an Annex A list, which has only each child's latest dates. */
static gboolean
is_other_list (const SafeguardCaseFile *file)
{
  gboolean has_events = FALSE;

  if (file->source == SAFEGUARD_CASE_SOURCE_SSD || file->is_return || file->is_unsupported)
    return FALSE;
  /* Every table of SSDA903 has this heading. */
  for (guint i = 0; i < file->understood->len; i += 2)
    if (g_ascii_strcasecmp (file->understood->pdata[i], "CHILD") == 0)
      return (file->fields & (BIT (REFERRAL) | BIT (PLAN) | BIT (CARE))) != 0;
  for (guint i = 0; i < SAFEGUARD_CASE_N_FIELDS; i++)
    has_events |= (file->fields & SAFEGUARD_CASE_BIT (i)) != 0 && safeguard_case_field_is_event (i);

  return has_events;
}

/* Work that was open in an earlier year's return would stay open for good. */
static gboolean
is_earlier_return (const SafeguardCaseRows *rows, const SafeguardCaseFile *file)
{
  return file->is_return && file->year != 0
         && (((file->fields & BIT (REFERRAL)) != 0 && file->year < rows->need_year)
             || ((file->fields & BIT (CARE_EPISODE)) != 0 && file->year < rows->care_year));
}

static gboolean
check_file (const SafeguardCaseRows *rows, const SafeguardCaseFile *file, GError **error)
{
  if (file->not_read != NULL && !file->is_unsupported)
    {
      g_autofree char *problem = g_strconcat ("the table ", file->not_read, NULL);

      return reject (file->name, problem, "Export both tables with their IDs.", error);
    }
  if (is_other_list (file))
    return reject (file->name,
                   "the table is not part of the " SAFEGUARD_DATASET_NAME " or of SSDA903",
                   "Move it out of the folder. 'safeguard caseload' can read it.", error);

  return !is_earlier_return (rows, file)
         || reject (file->name, "the return is for an earlier year than another in the folder",
                    "Give only the latest year's returns.", error);
}

gboolean
safeguard_export_check_files (const SafeguardCaseRows *rows,
                              const char *folder,
                              gboolean *is_dataset,
                              GError **error)
{
  const SafeguardCaseFile *one_return = NULL;

  *is_dataset = FALSE;
  for (guint i = 0; i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];

      if (!check_file (rows, file, error))
        return FALSE;
      *is_dataset |= file->source == SAFEGUARD_CASE_SOURCE_SSD;
      if (file->is_return)
        one_return = file;
    }
  if (*is_dataset && one_return != NULL)
    return reject (one_return->name,
                   "the folder has both this return and the " SAFEGUARD_DATASET_NAME,
                   "Move the returns out of the folder.", error);
  if (rows->concerns != NULL)
    return reject (folder, "the folder has stored records", "Keep the tables in their own folder.",
                   error);
  if (rows->mixed)
    return reject (folder, "the files are from more than one local authority",
                   "Give each authority's files their own folder.", error);

  return *is_dataset || one_return != NULL
         || reject (folder, "the folder has no tables that can be synced",
                    "Give it the tables of the " SAFEGUARD_DATASET_NAME
                    ", or a children in need census and its SSDA903 files.",
                    error);
}

/* --- the tables */

static gboolean
has_heading (const SafeguardHistoryTable *table, const char *heading)
{
  for (guint i = 0; i < table->headings->len; i++)
    if (g_strcmp0 (table->headings->pdata[i], heading) == 0)
      return TRUE;

  return FALSE;
}

static void
check_column (const SafeguardHistoryTable *table, const char *heading, SafeguardSource *source)
{
  if (!has_heading (table, heading))
    safeguard_source_reject (source, "column-gone", "%s has no column '%s'", table->file, heading);
}

static gboolean
is_needed (SafeguardDatasetKind kind)
{
  for (guint i = 0; i < G_N_ELEMENTS (needed_tables); i++)
    if (needed_tables[i] == kind)
      return TRUE;

  return FALSE;
}

static void
check_dataset_table (const SafeguardCaseHistory *history,
                     SafeguardDatasetKind kind,
                     SafeguardSource *source)
{
  const SafeguardDatasetSchema *schema = safeguard_dataset_get_schema (kind);
  gboolean is_found = FALSE;

  for (guint i = 0; i < history->tables->len; i++)
    {
      const SafeguardHistoryTable *table = history->tables->pdata[i];

      if (g_strcmp0 (table->name, schema->name) != 0)
        continue;
      if (is_found)
        safeguard_source_reject (source, "table-repeated", "%s is a second copy of %s", table->file,
                                 schema->name);
      is_found = TRUE;
      for (const SafeguardDatasetColumn *column = schema->columns; column->name != NULL; column++)
        {
          g_autofree char *heading = g_strjoin ("_", schema->prefix, column->name, NULL);

          if (column->is_needed)
            check_column (table, heading, source);
        }
      if (table->n_outside == table->n_rows
          && safeguard_rows_are_many (table->n_outside, table->n_rows))
        safeguard_source_reject (source, "unlinked",
                                 "none of the %u rows of %s has a person ID or a referral",
                                 table->n_rows, table->file);
      /* The old rows of many tables have lost their parent, but most rows have not. */
      if (kind > SAFEGUARD_DATASET_PROFESSIONALS && kind != SAFEGUARD_DATASET_PERSON
          && table->n_unlinked > (table->n_rows - table->n_outside) / 2
          && safeguard_rows_are_many (table->n_unlinked, table->n_rows))
        safeguard_source_reject (source, "unlinked", "%u of the %u rows of %s lead to no child",
                                 table->n_unlinked, table->n_rows, table->file);
    }
  if (!is_found && is_needed (kind))
    safeguard_source_reject (source, "table-gone", "the folder has no table %s", schema->name);
}

static gboolean
has_rows (SafeguardSource *source, SafeguardDatasetKind kind)
{
  const char *name = safeguard_dataset_get_schema (kind)->name;

  for (guint i = 0; i < source->tables->len; i++)
    {
      const SafeguardSourceTable *table = source->tables->pdata[i];

      if (g_str_equal (table->name, name))
        return table->n_rows > 0;
    }

  return FALSE;
}

static gboolean
is_implied (SafeguardSource *source, SafeguardDatasetKind kind)
{
  for (SafeguardDatasetKind other = 0; other < SAFEGUARD_DATASET_N_TABLES; other++)
    if (safeguard_dataset_get_schema (other)->parent == kind && has_rows (source, other))
      return TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (implied_tables); i++)
    if (implied_tables[i][0] == kind && has_rows (source, implied_tables[i][1]))
      return TRUE;

  return FALSE;
}

static void
mark_expected_rows (const SafeguardCaseHistory *history, SafeguardSource *source)
{
  guint n_open = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardEpisode, episode, history->episodes)
    n_open
        += episode->kind == SAFEGUARD_EPISODE_REFERRAL && episode->to == 0 && !episode->is_refused;
  for (guint i = 0; i < source->tables->len; i++)
    for (guint j = 0; j < G_N_ELEMENTS (needed_tables); j++)
      {
        SafeguardSourceTable *table = source->tables->pdata[i];

        if (g_str_equal (table->name, safeguard_dataset_get_schema (needed_tables[j])->name))
          table->expects_rows = n_open > MANY_CASES || is_implied (source, needed_tables[j]);
      }
}

/* @problem is static. */
static void
add_strays (const SafeguardHistoryTable *table,
            const GArray *lines,
            const char *problem,
            SafeguardSource *source)
{
  SAFEGUARD_ARRAY_FOREACH (const guint, line, lines)
    {
      SafeguardStrayLine stray = {.place = g_strdup_printf ("%s, line %u", table->file, *line),
                                  .problem = problem,
                                  .may_be_row = TRUE};

      g_array_append_val (source->strays, stray);
    }
}

static void
check_lines (const SafeguardHistoryTable *table, SafeguardSource *source)
{
  const GArray *lines = table->broken_lines;

  if (safeguard_rows_are_many (lines->len, table->n_rows))
    {
      safeguard_source_reject (source, "unread",
                               "%u lines of %s do not fit its headings, starting at line %u. Check "
                               "that text is in quotation marks",
                               lines->len, table->file, g_array_index (lines, guint, 0));
      return;
    }
  if (table->is_cut)
    safeguard_source_reject (source, "cut", "%s ends in the middle of line %u", table->file,
                             g_array_index (lines, guint, lines->len - 1));
  if (safeguard_rows_are_many (table->n_unread_dates, table->n_rows))
    safeguard_source_reject (source, "unread", "%u dates in %s cannot be read",
                             table->n_unread_dates, table->file);
  add_strays (table, lines, "it does not fit the headings", source);
  add_strays (table, table->childless_lines, "it has open work, but leads to no child", source);
}

static void
add_table (const SafeguardHistoryTable *table, SafeguardSource *source)
{
  SafeguardSourceTable *counts = safeguard_source_add_table (source, table->name);

  counts->n_rows += table->n_rows;
  for (guint i = 0; i < table->headings->len; i++)
    {
      const char *heading = table->headings->pdata[i];
      guint n
          = heading != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (counts->columns, heading)) : 0;

      if (heading != NULL)
        g_hash_table_insert (counts->columns, g_strdup (heading),
                             GUINT_TO_POINTER (n + table->n_values[i]));
    }
}

static void
add_queries (const SafeguardCaseRows *rows, SafeguardSource *source)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseFault, fault, rows->faults)
    {
      g_autofree char *place
          = g_strdup_printf ("%s, line %u", safeguard_issue_get_source (fault->issue),
                             safeguard_issue_get_line (fault->issue));

      safeguard_source_add_query (source, NULL, place, safeguard_issue_get_message (fault->issue));
    }
}

void
safeguard_export_check_tables (const SafeguardCaseRows *rows,
                               gboolean is_dataset,
                               SafeguardSource *source)
{
  for (guint i = 0; i < rows->history->tables->len; i++)
    {
      const SafeguardHistoryTable *table = rows->history->tables->pdata[i];

      if (table->name == NULL)
        continue;
      add_table (table, source);
      check_lines (table, source);
      if (has_heading (table, "DECOM"))
        check_column (table, "DEC", source);
    }
  for (SafeguardDatasetKind kind = 0; is_dataset && kind < SAFEGUARD_DATASET_N_TABLES; kind++)
    check_dataset_table (rows->history, kind, source);
  mark_expected_rows (rows->history, source);
  if (rows->has_mixed_dates)
    safeguard_source_reject (source, "dates-changed",
                             "some tables have the day first, and others have the month first");
  if (rows->lost_zeros != NULL)
    safeguard_hold_reasons_add (source->faults, "ids-changed", "%.*s",
                                (int)strlen (rows->lost_zeros) - 1, rows->lost_zeros);
  add_queries (rows, source);
}
