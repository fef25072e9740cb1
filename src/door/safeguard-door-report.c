/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-files-private.h"

#include <string.h>

#include "safeguard-door-place-private.h"
#include "safeguard-office-beside-private.h"
#include "safeguard-report-private.h"
#include "safeguard-json-large-private.h"

/* A partnership's yearly report through the door. */

typedef enum
{
  ROLE_RECORDS,
  ROLE_RETURNS,
  ROLE_BESIDE,
} Role;

/* Some of the files, borrowed. The first two end in NULL. */
typedef struct
{
  GPtrArray *bytes, *names, *folders;
} Part;

static void
part_clear (Part *self)
{
  g_ptr_array_unref (self->bytes);
  g_ptr_array_unref (self->names);
  g_ptr_array_unref (self->folders);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Part, part_clear)

/* Each name under @node gives @role to the last file of that name which has no other yet: two
 * exports may be called alike. */
static void
read_role (
    const SafeguardNode *node, const char **names, Role role, Role *roles, SafeguardIssueLog *log)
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

/* Adds the files that have @role, and says how many. */
static guint
add_files (Part *self,
           const SafeguardCaseFiles *files,
           const char **names,
           const char *const *folders,
           const Role *roles,
           Role role)
{
  guint before = self->bytes->len;

  for (guint i = 0; i < files->n; i++)
    {
      const char *name = names != NULL ? names[i] : "";

      if ((is_census (name) ? ROLE_RETURNS : roles[i]) != role
          || (role == ROLE_BESIDE && !safeguard_office_is_report (name)
              && !safeguard_office_is_writing (name, files->bytes[i])))
        continue;
      g_ptr_array_add (self->bytes, files->bytes[i]);
      g_ptr_array_add (self->names, (char *)name);
      g_ptr_array_add (self->folders, (char *)(folders != NULL       ? folders[i]
                                               : role == ROLE_BESIDE ? "."
                                                                     : ""));
    }

  return self->bytes->len - before;
}

static void
end_part (Part *self)
{
  g_ptr_array_add (self->bytes, NULL);
  g_ptr_array_add (self->names, NULL);
}

/* (transfer full) */
static SafeguardReport *
read_report (const SafeguardCaseFiles *files,
             const char **names,
             const Role *roles,
             SafeguardReportAsked asked,
             GError **error)
{
  g_auto (Part) office = {g_ptr_array_new (), g_ptr_array_new (), g_ptr_array_new ()};
  g_auto (Part) returns = {g_ptr_array_new (), g_ptr_array_new (), g_ptr_array_new ()};

  asked.n_beside = add_files (&office, files, names, asked.folders, roles, ROLE_BESIDE);
  add_files (&office, files, names, asked.folders, roles, ROLE_RECORDS);
  add_files (&returns, files, names, asked.folders, roles, ROLE_RETURNS);
  end_part (&office);
  end_part (&returns);

  const SafeguardCaseFiles own = {(GBytes *const *)office.bytes->pdata, office.bytes->len - 1,
                                  files->watch, files->watch_data};

  asked.folders = (const char *const *)office.folders->pdata;
  asked.returns = (const char *const *)returns.names->pdata;
  asked.returns_bytes = (GBytes *const *)returns.bytes->pdata;
  asked.watch = files->watch;
  asked.watch_data = files->watch_data;
  if (!safeguard_case_files_tell_watcher (&own, error))
    return NULL;

  return safeguard_report_read (
      own.bytes, names != NULL ? (const char *const *)office.names->pdata : NULL, &asked, error);
}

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
  g_autofree Role *roles = g_new0 (Role, files->n + 1);
  g_autofree const char **folders
      = read_folders (safeguard_node_get (root, "folders"), files->n, log);
  gboolean csv = FALSE, html = FALSE, workbook = FALSE;

  asked.folders = folders;
  safeguard_node_as_day (safeguard_node_require (root, "on", log), log, &asked.today);
  asked.year = safeguard_node_as_text (safeguard_node_get (root, "year"), log);
  asked.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "csv"), log, &csv);
  safeguard_node_as_boolean (safeguard_node_get (root, "html"), log, &html);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &workbook);
  if (names == NULL || g_strv_length ((char **)names) == files->n)
    {
      read_role (safeguard_node_get (root, "returns"), names, ROLE_RETURNS, roles, log);
      read_role (safeguard_node_get (root, "beside"), names, ROLE_BESIDE, roles, log);
    }
  if (!safeguard_issue_log_check (log, error) || !safeguard_case_files_require (files, error))
    return NULL;

  g_autoptr (SafeguardReport) report = read_report (files, names, roles, asked, error);
  g_autoptr (SafeguardJson) builder = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);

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
  safeguard_door_add_place (asked.catalogue, asked.area, builder);
  safeguard_door_add_version (asked.catalogue, builder);

  return safeguard_json_end_limited (builder, error);
}
