/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the figures that a feed's rejected rows could change, so that those are withheld. */
#include "safeguard-report-rejected-rows-private.h"

#include "area/safeguard-result-private.h"
#include "kinds/process/safeguard-kind-process-private.h"
#include "safeguard-office-stored-private.h"

/* The tables that each kind of record adds to. A rejected row may have the wrong type or date, so
 * it could belong in any of them, and in any year. */
static const struct
{
  const char *record;
  const char *tables[4];
} tables_by_record[] = {
    {"fund", {"fund"}},          {"meeting", {"meetings", "attendance", "decisions"}},
    {"incident", {"incidents"}}, {"dispute", {"disputes"}},
    {"risk", {"risks"}},         {"audit", {"audits"}},
    {"partnership", {"groups"}},
};

/* The table that a pack's field adds to, or NULL. Each table has one field that it needs. */
static const char *const tables_by_use[SAFEGUARD_N_USES] = {
    [SAFEGUARD_USE_COURSE_ATTENDED] = "training",
    [SAFEGUARD_USE_FEEDBACK_SAID] = "feedback",
    [SAFEGUARD_USE_FIGURE_NAME] = "figures",
    [SAFEGUARD_USE_AUDIT_CASES] = "audits",
};

static void
list_typed_tables (SafeguardResult *result, GPtrArray *tables)
{
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint field = 0; field < entries->type->n_fields; field++)
      {
        const char *table = tables_by_use[entries->type->fields[field].use];

        if (table != NULL)
          safeguard_texts_add_once (tables, table);
      }
}

/* (transfer container) */
static GPtrArray *
list_tables (SafeguardAreaRecord *record)
{
  GPtrArray *tables = g_ptr_array_new ();
  /* The reading of the files has already reported a record that cannot be evaluated. */
  g_autoptr (SafeguardResult) result = safeguard_office_evaluate_stored (record, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (tables_by_record); i++)
    if (g_str_equal (tables_by_record[i].record, safeguard_area_record_get_kind (record)))
      for (const char *const *table = tables_by_record[i].tables; *table != NULL; table++)
        g_ptr_array_add (tables, (char *)*table);
  if (result == NULL)
    return tables;
  list_typed_tables (result, tables);
  if (safeguard_stored_process_is_about (result, "child"))
    return tables;
  /* A process with no typed fields may be an audit of cases. */
  if (tables->len == 0)
    g_ptr_array_add (tables, (char *)"audits");
  /* The rejected row may be the record's only action. */
  g_ptr_array_add (tables, (char *)"actions");

  return tables;
}

void
safeguard_report_mark_rejected_rows (SafeguardYearRecords *records)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    {
      if (!safeguard_stored_has_rejected_rows (stored->record))
        continue;

      g_autoptr (GPtrArray) tables = list_tables (stored->record);

      /* The whole record is treated as one column of each table. */
      for (guint i = 0; i < tables->len; i++)
        {
          SafeguardYearColumn column = {.at = stored->at,
                                        .kind = tables->pdata[i],
                                        .error = {stored->at, SAFEGUARD_YEAR_REMARK_FAULT,
                                                  "a row from the record's source was rejected"}};

          g_array_append_val (records->columns, column);
          /* The count of new actions depends only on this field. */
          column.field = "raised";
          if (g_str_equal (column.kind, "actions"))
            g_array_append_val (records->columns, column);
        }
    }
}
