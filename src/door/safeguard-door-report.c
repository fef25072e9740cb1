/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-files-private.h"

#include <string.h>

#include "safeguard-door-place-private.h"
#include "safeguard-office-beside-private.h"
#include "safeguard-office-private.h"
#include "safeguard-report-making-private.h"

/* A partnership's yearly report through the door. */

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
  gboolean csv, html, workbook;
} Content;

static void
content_free (gpointer data)
{
  Content *self = data;

  g_clear_pointer (&self->report, safeguard_yearly_report_free);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Content, content_free)

/* Each name under @node gives @role to the last file of that name which has no other yet: two
 * exports may be called alike. */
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
              "name %u is not among those under \"files\", or is given more often than there",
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

static gboolean
is_census (const char *name)
{
  const char *ending = strrchr (name, '.');

  return ending != NULL && g_ascii_strcasecmp (ending, ".xml") == 0;
}

/* The inputs that have @role, and then NULL. (transfer container) */
static SafeguardInput **
select_inputs (const SafeguardFileRequest *request, const Role *roles, Role role)
{
  SafeguardInput **inputs = g_new0 (SafeguardInput *, request->n_inputs + 1);

  for (guint i = 0, n = 0; i < request->n_inputs; i++)
    if (roles[i] == role)
      inputs[n++] = request->inputs[i];

  return inputs;
}

/* The business unit's files, in memory. */
typedef struct
{
  GPtrArray *bytes, *names, *folders;
} Files;

static void
files_clear (Files *self)
{
  g_ptr_array_unref (self->bytes);
  g_ptr_array_unref (self->names);
  g_ptr_array_unref (self->folders);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Files, files_clear)

static gboolean
add_files (Files *self,
           const SafeguardFileRequest *request,
           const char *const *folders,
           const Role *roles,
           Role role,
           GError **error)
{
  g_autofree SafeguardInput **inputs = select_inputs (request, roles, role);
  g_autoptr (GPtrArray) loaded = safeguard_inputs_load (inputs, SAFEGUARD_OFFICE_MAX_BYTES, error);

  for (guint i = 0, n = 0; loaded != NULL && i < request->n_inputs; i++)
    {
      const char *name = safeguard_input_get_name (request->inputs[i]);
      GBytes *bytes = roles[i] == role ? loaded->pdata[n++] : NULL;

      if (bytes == NULL
          || (role == ROLE_BESIDE && !safeguard_office_is_report (name)
              && !safeguard_office_is_writing (name, bytes)))
        continue;
      if (!safeguard_monitor_add (request->monitor, g_bytes_get_size (bytes), error))
        return FALSE;
      g_ptr_array_add (self->bytes, g_bytes_ref (bytes));
      g_ptr_array_add (self->names, (char *)name);
      g_ptr_array_add (self->folders, (char *)(folders != NULL       ? folders[i]
                                               : role == ROLE_BESIDE ? "."
                                                                     : ""));
    }

  return loaded != NULL;
}

static SafeguardYearlyReport *
read_from_memory (const SafeguardFileRequest *request,
                  const Role *roles,
                  SafeguardReportAsked asked,
                  GError **error)
{
  g_auto (Files) files = {g_ptr_array_new_with_free_func ((GDestroyNotify)g_bytes_unref),
                          g_ptr_array_new (), g_ptr_array_new ()};

  if (!add_files (&files, request, asked.folders, roles, ROLE_BESIDE, error))
    return NULL;
  asked.n_beside = files.bytes->len;
  if (!add_files (&files, request, asked.folders, roles, ROLE_RECORDS, error))
    return NULL;
  g_ptr_array_add (files.bytes, NULL);
  g_ptr_array_add (files.names, NULL);
  asked.folders = (const char *const *)files.folders->pdata;

  return safeguard_yearly_report_read (
      (GBytes *const *)files.bytes->pdata,
      request->names != NULL ? (const char *const *)files.names->pdata : NULL, &asked, error);
}

/* With paths, the library finds what is beside the records, unless the request says that itself.
 * (transfer full) */
static SafeguardYearlyReport *
read_report (const SafeguardFileRequest *request,
             Role *roles,
             SafeguardReportAsked asked,
             GError **error)
{
  for (guint i = 0; i < request->n_inputs; i++)
    if (is_census (safeguard_input_get_name (request->inputs[i])))
      roles[i] = ROLE_RETURNS;

  g_autofree SafeguardInput **returns = select_inputs (request, roles, ROLE_RETURNS);

  asked.return_inputs = returns;
  asked.watch = safeguard_monitor_advance;
  asked.watch_data = request->monitor;
  if (request->paths == NULL || asked.folders != NULL
      || safeguard_node_get (request->root, "beside") != NULL)
    return read_from_memory (request, roles, asked, error);

  g_autofree SafeguardInput **records = select_inputs (request, roles, ROLE_RECORDS);
  g_autofree const char **paths = safeguard_inputs_list_paths (records);

  return safeguard_monitor_add_inputs (request->monitor, records, error)
             ? safeguard_yearly_report_read_paths (paths, &asked, error)
             : NULL;
}

static void
add_csv (const SafeguardYearlyReport *report, SafeguardJson *builder)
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
  if (self->csv)
    add_csv (self->report, builder);
  if (self->workbook
      && !safeguard_door_add_workbook (safeguard_report_write_workbook (self->report, error),
                                       builder))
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
  g_autoptr (GPtrArray) lines = safeguard_report_summarise (self->report);

  return safeguard_response_summarise_lines (lines);
}

static void
list_parts (gpointer content, SafeguardResponse *response)
{
  const Content *self = content;
  g_autoptr (GPtrArray) listings = safeguard_report_select_tables (self->report, TRUE);

  for (guint i = 0; i < listings->len; i++)
    safeguard_response_add_table (response, ((const SafeguardListing *)listings->pdata[i])->id);
  safeguard_response_add_document (response, "report.html", SAFEGUARD_DOCUMENT_PUBLIC);
  safeguard_response_add_document (response, "report.xlsx", SAFEGUARD_DOCUMENT_PRIVATE);
}

static SafeguardListing *
make_table (gpointer content, const char *id, GError **error)
{
  const Content *self = content;
  g_autoptr (GPtrArray) listings = safeguard_report_select_tables (self->report, TRUE);
  guint i = 0;

  while (!g_str_equal (((const SafeguardListing *)listings->pdata[i])->id, id))
    i++;

  return safeguard_listing_copy (listings->pdata[i]);
}

static GBytes *
make_document (gpointer content, const char *name, GError **error)
{
  const Content *self = content;

  return g_str_equal (name, "report.html")
             ? safeguard_response_take_text (safeguard_report_write_page (self->report))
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
  SafeguardReportAsked asked = {.catalogue = request->catalogue, .folders = folders};

  safeguard_node_as_day (safeguard_node_require (root, "on", log), log, &asked.today);
  asked.year = safeguard_node_as_text (safeguard_node_get (root, "year"), log);
  asked.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "csv"), log, &self->csv);
  safeguard_node_as_boolean (safeguard_node_get (root, "html"), log, &self->html);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &self->workbook);
  read_role (safeguard_node_get (root, "returns"), request->names, ROLE_RETURNS, roles, log);
  read_role (safeguard_node_get (root, "beside"), request->names, ROLE_BESIDE, roles, log);
  if (!safeguard_issue_log_check (log, error)
      || !safeguard_file_request_require_input (request, error))
    return NULL;
  self->catalogue = asked.catalogue;
  self->area = asked.area;
  self->report = read_report (request, roles, asked, error);

  return self->report != NULL ? safeguard_response_new (&funcs, g_steal_pointer (&self)) : NULL;
}
