/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-files-private.h"

#include "safeguard-door-place-private.h"
#include "safeguard-office-inputs-private.h"
#include "safeguard-year-subjects-private.h"

/* A partnership's year through the door. */

typedef struct
{
  SafeguardYearAsked year;
  SafeguardYearRecords *records; /* NULL for the empty workbook */
  const char *csv;               /* the name of a table */
  gboolean html, workbook;
  gboolean is_new; /* the empty workbook is wanted, and nothing is read */
} Asked;

static void
asked_free (gpointer data)
{
  Asked *self = data;

  g_clear_pointer (&self->records, safeguard_year_records_free);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Asked, asked_free)

static void
read_asked (Asked *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  safeguard_node_as_day (safeguard_node_require (root, "on", log), log, &self->year.on);
  self->year.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  self->year.owner = safeguard_node_as_text (safeguard_node_get (root, "owner"), log);
  self->year.group = safeguard_node_as_text (safeguard_node_get (root, "group"), log);
  self->csv = safeguard_node_as_text (safeguard_node_get (root, "csv"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "html"), log, &self->html);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &self->workbook);
  safeguard_node_as_boolean (safeguard_node_get (root, "new"), log, &self->is_new);
}

typedef struct
{
  const SafeguardYearAsked *asked;
  const SafeguardYearSubject *next;
} Sheets;

static SafeguardListing *
next_sheet (gpointer data)
{
  Sheets *self = data;

  return self->next->name != NULL ? self->next++->list (self->asked) : NULL;
}

static GBytes *
make_workbook (const SafeguardYearAsked *asked, GError **error)
{
  return safeguard_listings_make_workbook (next_sheet,
                                           &(Sheets){asked, safeguard_year_get_subjects ()}, error);
}

/* That of the year from April in which @day lies. */
static GBytes *
make_new_workbook (SafeguardDayNumber day, GError **error)
{
  g_autoptr (GDate) date = safeguard_day_number_to_date (day);

  return safeguard_year_write_new_workbook (
      (guint)g_date_get_year (date) - (g_date_get_month (date) < G_DATE_APRIL), error);
}

static gboolean
add_csv (const Asked *asked, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardListing) listing = safeguard_year_list (&asked->year, asked->csv, error);

  if (listing == NULL)
    return FALSE;

  g_autofree char *text = safeguard_listing_to_csv (listing);

  safeguard_json_add_text (builder, "csv", text);

  return TRUE;
}

/* Takes @names. */
static void
add_names (SafeguardJson *builder, const char *member, GPtrArray *names)
{
  g_ptr_array_add (names, NULL);
  safeguard_json_add_texts (builder, member, (const char *const *)names->pdata);
  g_ptr_array_unref (names);
}

/* What a form offers to narrow by. */
static void
add_choices (const SafeguardYearRecords *records, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "choices");
  safeguard_json_begin_object (builder);
  add_names (builder, "owners", safeguard_year_find_owners (records));
  add_names (builder, "groups", safeguard_year_find_groups (records));
  safeguard_json_end_object (builder);
}

static gboolean
write_year (const Asked *asked, SafeguardJson *builder, GError **error)
{
  safeguard_year_write (&asked->year, builder);
  add_choices (asked->records, builder);
  if (asked->html)
    {
      g_autofree char *page = safeguard_year_write_page (&asked->year);

      safeguard_json_add_text (builder, "html", page);
    }

  return (asked->csv == NULL || add_csv (asked, builder, error))
         && (!asked->workbook
             || safeguard_door_add_workbook (make_workbook (&asked->year, error), builder));
}

static gboolean
write_json (gpointer content, SafeguardJson *builder, GError **error)
{
  const Asked *asked = content;

  safeguard_json_begin_object (builder);
  if (asked->is_new
          ? !safeguard_door_add_workbook (make_new_workbook (asked->year.on, error), builder)
          : !write_year (asked, builder, error))
    return FALSE;
  safeguard_json_end_object (builder);
  safeguard_door_add_place (asked->year.catalogue, asked->year.area, builder);
  safeguard_door_add_version (asked->year.catalogue, builder);

  return TRUE;
}

static SafeguardSummary *
make_summary (gpointer content)
{
  const Asked *asked = content;
  g_autoptr (GPtrArray) lines = asked->is_new ? NULL : safeguard_year_summarise (&asked->year);

  return lines != NULL ? safeguard_response_summarise_lines (lines) : NULL;
}

static void
list_parts (gpointer content, SafeguardResponse *response)
{
  const Asked *asked = content;

  safeguard_response_add_document (response, "year.xlsx", SAFEGUARD_DOCUMENT_PRIVATE);
  if (asked->is_new)
    return;
  safeguard_response_add_document (response, "year.html", SAFEGUARD_DOCUMENT_PRIVATE);
  for (const char *const *name = safeguard_year_get_table_names (); *name != NULL; name++)
    safeguard_response_add_table (response, *name);
}

static SafeguardListing *
make_table (gpointer content, const char *id, GError **error)
{
  const Asked *asked = content;
  const SafeguardYearSubject *subject = safeguard_year_get_subjects ();

  while (!g_str_equal (subject->name, id))
    subject++;

  SafeguardListing *listing = subject->list (&asked->year);
  g_auto (GStrv) details = g_strsplit (subject->details != NULL ? subject->details : "", " ", -1);

  for (guint i = 0; i < listing->columns->len; i++)
    {
      SafeguardListingColumn *column = &g_array_index (listing->columns, SafeguardListingColumn, i);

      column->is_detail = g_str_equal (column->id, "place")
                          || g_strv_contains ((const char *const *)details, column->id);
    }

  return listing;
}

static GBytes *
make_document (gpointer content, const char *name, GError **error)
{
  const Asked *asked = content;

  if (g_str_equal (name, "year.html"))
    return safeguard_response_take_text (safeguard_year_write_page (&asked->year));

  return asked->is_new ? make_new_workbook (asked->year.on, error)
                       : make_workbook (&asked->year, error);
}

static gboolean
read_records (Asked *self, const SafeguardFileRequest *request, GError **error)
{
  if (!safeguard_file_request_require_input (request, error))
    return FALSE;
  self->records = safeguard_year_records_read_inputs (request->inputs, request->paths != NULL,
                                                      request->monitor, error);
  self->year.records = self->records;

  return self->records != NULL && safeguard_year_asked_settle (&self->year, error);
}

SafeguardResponse *
safeguard_door_answer_year (const SafeguardFileRequest *request, GError **error)
{
  static const SafeguardResponseFuncs funcs = {.write_json = write_json,
                                               .make_summary = make_summary,
                                               .list_parts = list_parts,
                                               .make_table = make_table,
                                               .make_document = make_document,
                                               .free = asked_free};
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (Asked) asked = g_new0 (Asked, 1);

  asked->year.catalogue = request->catalogue;
  read_asked (asked, request->root, log);
  if (asked->is_new && request->n_inputs > 0)
    safeguard_node_complain (safeguard_node_get (request->root, "new"), log,
                             SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "the empty workbook is made of no files: leave them out");
  if (!safeguard_issue_log_check (log, error)
      || (!asked->is_new && !read_records (asked, request, error)))
    return NULL;

  return safeguard_response_new (&funcs, g_steal_pointer (&asked));
}
