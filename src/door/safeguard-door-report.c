/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "report". */
#include "safeguard-door-files-private.h"

#include <string.h>

#include "safeguard-door-place-private.h"
#include "safeguard-door-office-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-report-sections-private.h"
#include "safeguard-report-proof-private.h"
#include "safeguard-summary-lines-private.h"

/* What the id of a table for the public starts with. */
#define PUBLIC "public/"

typedef enum
{
  ROLE_RECORDS,
  ROLE_RETURNS,
  ROLE_BESIDE,
} Role;

typedef struct
{
  SafeguardYearlyReport *report;
  SafeguardCatalogue *catalogue;
  const char *area;
  char *mapping; /* its path; NULL if no input has a path */
  gboolean csv, html, docx, workbook;
  GPtrArray *public_tables; /* NULL until one is needed */
} Content;

static void
content_free (gpointer data)
{
  Content *self = data;

  g_clear_pointer (&self->public_tables, g_ptr_array_unref);
  g_clear_pointer (&self->report, safeguard_yearly_report_free);
  g_free (self->mapping);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Content, content_free)

/* Each name under @node gives @role to the last file with that name and no role yet, because two
 * exports may share a name. */
static void
read_role (const SafeguardNode *node,
           const char *const *names,
           Role role,
           Role *roles,
           SafeguardIssueLog *log)
{
  g_autofree const char **listed = safeguard_node_as_texts (node, log);
  guint n = names != NULL ? g_strv_length ((char **)names) : 0;

  for (guint i = 0; listed != NULL && listed[i] != NULL; i++)
    {
      guint behind = n;

      while (behind > 0
             && (roles[behind - 1] != ROLE_RECORDS || strcmp (names[behind - 1], listed[i]) != 0))
        behind--;
      if (behind == 0)
        {
          safeguard_node_complain (
              node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
              "name %u is not listed under \"files\", or appears more often than it does there",
              i + 1);
          return;
        }
      roles[behind - 1] = role;
    }
}

/* NULL if the request has none. (transfer container) */
static const char **
read_folders (const SafeguardNode *node, guint n_files, SafeguardIssueLog *log)
{
  g_autofree const char **folders = g_new0 (const char *, n_files + 1);
  guint n = 0;

  if (node == NULL)
    return NULL;
  if (node->kind == SAFEGUARD_NODE_LIST && node->n_children == n_files)
    SAFEGUARD_NODE_FOREACH (one, node)
      if (one->kind == SAFEGUARD_NODE_SCALAR)
        folders[n++] = one->text;
  if (n == n_files)
    return g_steal_pointer (&folders);
  safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                           "expected a list with one string for each of the %u files", n_files);

  return NULL;
}

/* "2025" could mean either of two years, so the error suggests both. */
static gboolean
check_year (const char *text, GError **error)
{
  g_autoptr (GError) cause = NULL;
  gint year;

  if (text == NULL || safeguard_financial_year_parse (text, &year, &cause))
    return TRUE;

  gint64 typed = g_ascii_strtoll (text, NULL, 10);
  int first = typed > 1978 && typed < 2099 ? (int)typed : 2025;
  g_autofree char *before = safeguard_financial_year_to_text (first - 1);
  g_autofree char *own = safeguard_financial_year_to_text (first);
  g_autofree char *remedy
      = g_strdup_printf ("Write %s for the year from April %d, or %s for the year to March %d.",
                         own, first, before, first);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      cause->code, NULL, safeguard_issue_get_message (safeguard_error_peek_issue (cause)), remedy);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

/* The inputs that are returns, or those that are not, and then NULL. (transfer container) */
static SafeguardInput **
select_inputs (const SafeguardFileRequest *request, const Role *roles, gboolean are_returns)
{
  SafeguardInput **inputs = g_new0 (SafeguardInput *, request->n_inputs + 1);

  for (guint i = 0, n = 0; i < request->n_inputs; i++)
    if ((roles[i] == ROLE_RETURNS) == are_returns)
      inputs[n++] = request->inputs[i];

  return inputs;
}

/* All files but the returns. @folders may be NULL. (transfer full) */
static GPtrArray *
load_office (const SafeguardFileRequest *request,
             const Role *roles,
             const char *const *folders,
             char **mapping,
             GArray **nights,
             GError **error)
{
  g_autofree SafeguardInput **inputs = select_inputs (request, roles, FALSE);
  g_autoptr (GPtrArray) given = safeguard_office_files_new_for_inputs (inputs, error);

  if (given == NULL)
    return NULL;
  for (guint i = 0, n = 0; i < request->n_inputs; i++)
    {
      if (roles[i] == ROLE_RETURNS)
        continue;

      SafeguardOfficeFile *file = given->pdata[n++];

      if (roles[i] == ROLE_BESIDE)
        file->role = SAFEGUARD_OFFICE_FILE_BESIDE;
      g_free (file->folder);
      file->folder = g_strdup (folders != NULL ? folders[i] : roles[i] == ROLE_BESIDE ? "." : "");
    }
  *mapping = safeguard_office_files_find_mapping (given);

  return safeguard_door_load_office (request, given, TRUE, nights, error);
}

/* (transfer full) */
static SafeguardYearlyReport *
read_report (const SafeguardFileRequest *request,
             Role *roles,
             const char *const *folders,
             SafeguardReportAsked asked,
             char **mapping,
             GError **error)
{
  for (guint i = 0; i < request->n_inputs; i++)
    if (safeguard_office_is_census (safeguard_input_get_name (request->inputs[i])))
      roles[i] = ROLE_RETURNS;

  g_autofree SafeguardInput **returns = select_inputs (request, roles, TRUE);
  g_autoptr (GArray) nights = NULL;
  g_autoptr (GPtrArray) files = load_office (request, roles, folders, mapping, &nights, error);

  asked.returns = returns;
  asked.nights = nights;
  asked.sync_day = safeguard_door_find_sync_day (request, asked.today);

  return files != NULL ? safeguard_yearly_report_read (files, &asked, error) : NULL;
}

static void
add_csv (const SafeguardYearlyReport *report, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) listings = safeguard_report_list_public (report);

  safeguard_json_begin_list (builder, "csv");
  for (guint i = 0; i < listings->len; i++)
    {
      SafeguardListing *listing = g_ptr_array_index (listings, i);

      if (safeguard_report_empty_if_suppressed (listing))
        continue;

      g_autofree char *text = safeguard_listing_to_csv (listing);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", listing->id);
      safeguard_json_add_text (builder, "title", listing->title);
      safeguard_json_add_text (builder, "text", text);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static gboolean
write_json (gpointer content, SafeguardJson *builder, GError **error)
{
  const Content *self = content;

  safeguard_json_begin_object (builder);
  safeguard_report_write (self->report, builder);
  if (self->html)
    {
      g_autofree char *page = safeguard_report_write_page (self->report);

      safeguard_json_add_text (builder, "html", page);
    }
  if (self->docx
      && !safeguard_door_add_file ("docx", safeguard_report_write_docx (self->report, error),
                                   builder))
    return FALSE;
  if (self->csv)
    add_csv (self->report, builder);
  if (self->workbook
      && !safeguard_door_add_file ("workbook",
                                   safeguard_report_write_workbook (self->report, error), builder))
    return FALSE;
  safeguard_json_end_object (builder);
  safeguard_door_add_place (self->catalogue, self->area, builder);
  safeguard_door_add_version (self->catalogue, builder);

  return TRUE;
}

static SafeguardSummary *
make_summary (gpointer content)
{
  const Content *self = content;

  return safeguard_report_summarise (self->report);
}

/* Every table that is not internal has a public form, even if it has no rows. */
static void
list_public_tables (const SafeguardYearlyReport *report, SafeguardResponse *response)
{
  for (guint i = 0; i < report->sections->len; i++)
    {
      const GArray *tables = g_array_index (report->sections, SafeguardReportSection, i).tables;

      SAFEGUARD_ARRAY_FOREACH (const SafeguardReportTable, table, tables)
        {
          g_autofree char *id = g_strconcat (PUBLIC, table->listing->id, NULL);

          if (!table->is_internal)
            safeguard_response_add_table (response, id);
        }
    }
}

static void
list_parts (gpointer content, SafeguardResponse *response)
{
  const Content *self = content;
  g_autoptr (GPtrArray) listings = safeguard_report_select_tables (self->report, TRUE);
  gboolean is_public = !safeguard_report_is_board_paper (self->report);

  for (guint i = 0; i < listings->len; i++)
    safeguard_response_add_table (response, ((const SafeguardListing *)listings->pdata[i])->id);
  safeguard_response_add_table (response, "about");
  safeguard_response_add_table (response, "contents");
  safeguard_response_add_table (response, "published");
  safeguard_response_add_table (response, "withheld");
  safeguard_response_add_table (response, "questions");
  safeguard_response_add_table (response, "wanted_totals");
  safeguard_response_add_table (response, "ignored_lines");
  if (is_public)
    list_public_tables (self->report, response);
  safeguard_response_add_document (
      response, "report.html", is_public ? SAFEGUARD_DOCUMENT_PUBLIC : SAFEGUARD_DOCUMENT_PRIVATE);
  safeguard_response_add_document (response, "report.xlsx", SAFEGUARD_DOCUMENT_PRIVATE);
  safeguard_response_add_document (response, "report.json", SAFEGUARD_DOCUMENT_PRIVATE);
  safeguard_response_add_document (
      response, "report.docx", is_public ? SAFEGUARD_DOCUMENT_PUBLIC : SAFEGUARD_DOCUMENT_PRIVATE);
}

static SafeguardListing *
list_about (const SafeguardYearlyReport *report, const char *mapping)
{
  static const SafeguardListingColumn columns[]
      = {{"year", "Year"}, {"due", "Due", SAFEGUARD_COLUMN_DAY}, {"mapping", "Mapping"}, {NULL}};
  SafeguardListing *listing = safeguard_listing_new ("about", "About this report", columns);
  g_autofree char *year = safeguard_financial_year_to_text ((gint)report->year);

  safeguard_listing_put_text (listing, year);
  safeguard_listing_put_day (listing, report->due);
  safeguard_listing_put_text (listing, mapping);

  return listing;
}

/* One of @listings has @id. (transfer full) */
static SafeguardListing *
copy_table (const GPtrArray *listings, const char *id)
{
  guint i = 0;

  while (!g_str_equal (((const SafeguardListing *)listings->pdata[i])->id, id))
    i++;

  return safeguard_listing_copy (listings->pdata[i]);
}

static SafeguardListing *
make_table (gpointer content, const char *id, GError **error)
{
  Content *self = content;

  if (g_str_equal (id, "about"))
    return list_about (self->report, self->mapping);
  if (g_str_equal (id, "contents"))
    return safeguard_report_list_contents (self->report);
  if (g_str_equal (id, "published"))
    return safeguard_report_proof_list_published (self->report->proof);
  if (g_str_equal (id, "questions"))
    return safeguard_report_list_questions (self->report);
  if (g_str_equal (id, "wanted_totals"))
    return safeguard_report_list_wanted_totals (self->report);
  if (g_str_equal (id, "ignored_lines"))
    return safeguard_report_list_ignored_lines (self->report);
  if (g_str_equal (id, "withheld"))
    return safeguard_report_proof_list_withheld (self->report->proof);
  if (g_str_has_prefix (id, PUBLIC))
    {
      /* Small numbers are suppressed across all tables together. */
      if (self->public_tables == NULL)
        self->public_tables = safeguard_report_list_public (self->report);

      SafeguardListing *table = copy_table (self->public_tables, id + strlen (PUBLIC));

      safeguard_report_empty_if_suppressed (table);
      table->id = g_string_chunk_insert (table->texts, id);

      return table;
    }

  g_autoptr (GPtrArray) listings = safeguard_report_select_tables (self->report, TRUE);

  return copy_table (listings, id);
}

/* The answer as a file, which next year's report reads. */
static GBytes *
make_json_file (Content *self, GError **error)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  if (!write_json (self, builder, error))
    return NULL;

  char *text = safeguard_json_to_text (builder);
  gsize length = strlen (text);

  /* The text may be too long to copy. */
  text = g_realloc (text, length + sizeof "\n");
  memcpy (text + length, "\n", sizeof "\n");

  return safeguard_response_take_text (text);
}

static GBytes *
make_document (gpointer content, const char *name, GError **error)
{
  Content *self = content;

  if (g_str_equal (name, "report.html"))
    return safeguard_response_take_text (safeguard_report_write_page (self->report));
  if (g_str_equal (name, "report.docx"))
    return safeguard_report_write_docx (self->report, error);

  return g_str_equal (name, "report.json") ? make_json_file (self, error)
                                           : safeguard_report_write_workbook (self->report, error);
}

SafeguardResponse *
safeguard_door_answer_report (const SafeguardFileRequest *request, GError **error)
{
  static const SafeguardResponseFuncs funcs = {.write_json = write_json,
                                               .make_summary = make_summary,
                                               .list_parts = list_parts,
                                               .make_table = make_table,
                                               .make_document = make_document,
                                               .free = content_free};
  const SafeguardNode *root = request->root;
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (Content) self = g_new0 (Content, 1);
  g_autofree Role *roles = g_new0 (Role, request->n_inputs + 1);
  g_autofree const char **folders
      = read_folders (safeguard_node_get (root, "folders"), request->n_inputs, log);
  SafeguardReportAsked asked = {.catalogue = request->catalogue, .monitor = request->monitor};

  safeguard_node_as_day (safeguard_node_require (root, "on", log), log, &asked.today);
  asked.year = safeguard_node_as_text (safeguard_node_get (root, "year"), log);
  asked.period = safeguard_node_as_text (safeguard_node_get (root, "period"), log);
  asked.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "csv"), log, &self->csv);
  safeguard_node_as_boolean (safeguard_node_get (root, "html"), log, &self->html);
  safeguard_node_as_boolean (safeguard_node_get (root, "docx"), log, &self->docx);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &self->workbook);
  read_role (safeguard_node_get (root, "returns"), request->names, ROLE_RETURNS, roles, log);
  read_role (safeguard_node_get (root, "beside"), request->names, ROLE_BESIDE, roles, log);
  if (asked.period != NULL && asked.year != NULL)
    safeguard_node_complain (
        safeguard_node_get (root, "period"), log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
        "give a period for a board paper or a year for the yearly report, but not both");
  if (asked.period != NULL && self->csv)
    safeguard_node_complain (safeguard_node_get (root, "csv"), log, SAFEGUARD_ERROR_WRONG_VALUE,
                             NULL,
                             "a board paper is not for publication, so it has no CSV files. Ask "
                             "for its workbook instead");
  if (!safeguard_issue_log_check (log, error) || !check_year (asked.year, error)
      || !safeguard_file_request_require_records (request, error))
    return NULL;
  self->catalogue = asked.catalogue;
  self->area = asked.area;
  self->report = read_report (request, roles, folders, asked, &self->mapping, error);

  return self->report != NULL ? safeguard_response_new (&funcs, g_steal_pointer (&self)) : NULL;
}
