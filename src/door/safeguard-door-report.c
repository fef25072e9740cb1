/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-files-private.h"

#include "safeguard-report-private.h"

/* A partnership's yearly report through the door. */

static void
add_csv (const SafeguardReport *report, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) listings = safeguard_report_list_public (report);

  safeguard_json_begin_list (builder, "csv");
  for (guint i = 0; i < listings->len; i++)
    {
      const SafeguardListing *listing = g_ptr_array_index (listings, i);
      g_autofree char *text = safeguard_listing_to_csv (listing);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", listing->id);
      safeguard_json_add_text (builder, "title", listing->title);
      safeguard_json_add_text (builder, "text", text);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

char *
safeguard_door_answer_report (SafeguardDoor *door,
                              const SafeguardNode *root,
                              const SafeguardCaseFiles *files,
                              GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autofree const char **names = safeguard_case_files_read_names (files, root, log);
  SafeguardReportAsked asked = {.catalogue = safeguard_door_peek_catalogue (door)};
  gboolean csv = FALSE, html = FALSE, workbook = FALSE;

  safeguard_node_as_day (safeguard_node_require (root, "on", log), log, &asked.today);
  asked.year = safeguard_node_as_text (safeguard_node_get (root, "year"), log);
  asked.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "csv"), log, &csv);
  safeguard_node_as_boolean (safeguard_node_get (root, "html"), log, &html);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &workbook);
  if (!safeguard_issue_log_check (log, error) || !safeguard_case_files_require (files, error)
      || !safeguard_case_files_tell_watcher (files, error))
    return NULL;

  g_autoptr (SafeguardReport) report = safeguard_report_read (files->bytes, names, &asked, error);
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  if (report == NULL)
    return NULL;
  safeguard_json_begin_object (builder);
  safeguard_report_write (report, builder);
  if (html)
    {
      g_autofree char *page = safeguard_report_write_page (report);

      safeguard_json_add_text (builder, "html", page);
    }
  if (csv)
    add_csv (report, builder);
  if (workbook
      && !safeguard_door_add_workbook (safeguard_report_write_workbook (report, error), builder))
    return NULL;
  safeguard_json_end_object (builder);
  safeguard_door_add_version (builder);

  return safeguard_json_to_text (builder);
}
