/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "year". */
#include "safeguard-door-files-private.h"

#include "safeguard-door-place-private.h"
#include "safeguard-door-office-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-summary-lines-private.h"
#include "safeguard-year-rules-private.h"
#include "safeguard-year-subjects-private.h"

typedef struct
{
  SafeguardYearAsked year;
  SafeguardYearRecords *records; /* NULL for the empty workbook */
  char *mapping;                 /* its path; NULL if no input has a path */
  const char *csv;               /* the name of a table */
  GPtrArray *sheets;             /* of SafeguardYearSubject; empty if none is named */
  GHashTable *pages;             /* the name of a document -> its group */
  gboolean html, docx, fund_events, workbook;
  gboolean is_new; /* the empty workbook is wanted, and nothing is read */
} Asked;

static void
asked_free (gpointer data)
{
  Asked *self = data;

  g_clear_pointer (&self->records, safeguard_year_records_free);
  g_clear_pointer (&self->sheets, g_ptr_array_unref);
  g_clear_pointer (&self->pages, g_hash_table_unref);
  g_free (self->mapping);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Asked, asked_free)

static void
read_asked (Asked *self, const SafeguardNode *root, SafeguardIssueLog *log)
{
  SafeguardMoment today;

  if (safeguard_node_as_moment (safeguard_node_get (root, "today"), log, &today))
    self->year.today = today.day;
  safeguard_node_as_day (safeguard_node_require (root, "on", log), log, &self->year.on);
  self->year.area = safeguard_node_as_text (safeguard_node_get (root, "policy"), log);
  self->year.owner = safeguard_node_as_text (safeguard_node_get (root, "owner"), log);
  self->year.group = safeguard_node_as_text (safeguard_node_get (root, "group"), log);
  self->csv = safeguard_node_as_text (safeguard_node_get (root, "csv"), log);
  safeguard_node_as_boolean (safeguard_node_get (root, "html"), log, &self->html);
  safeguard_node_as_boolean (safeguard_node_get (root, "docx"), log, &self->docx);
  safeguard_node_as_boolean (safeguard_node_get (root, "workbook"), log, &self->workbook);
  safeguard_node_as_boolean (safeguard_node_get (root, "fund-events"), log, &self->fund_events);
  safeguard_node_as_boolean (safeguard_node_get (root, "new"), log, &self->is_new);
}

/* Checks the names of the tables before any file is read. */
static gboolean
find_tables (Asked *self, const char *const *sheets, GError **error)
{
  self->sheets = g_ptr_array_new ();
  for (; sheets != NULL && *sheets != NULL; sheets++)
    {
      const SafeguardYearSubject *subject = safeguard_year_find_subject (*sheets, error);

      if (subject == NULL)
        return FALSE;
      g_ptr_array_add (self->sheets, (gpointer)subject);
    }

  return self->csv == NULL || safeguard_year_find_subject (self->csv, error) != NULL;
}

typedef struct
{
  const Asked *asked;
  gboolean with_empty;
  const SafeguardYearSubject *next;
} Sheets;

/* The tables that are named. If none is, the first table and all others that have rows. */
static SafeguardListing *
next_sheet (gpointer data)
{
  Sheets *self = data;
  gboolean are_named = self->asked->sheets->len > 0;

  while (self->next->name != NULL)
    {
      const SafeguardYearSubject *subject = self->next++;

      if (are_named && !g_ptr_array_find (self->asked->sheets, subject, NULL))
        continue;

      g_autoptr (SafeguardListing) listing
          = safeguard_year_make_table (&self->asked->year, subject);

      if (are_named || self->with_empty || subject == safeguard_year_get_subjects ()
          || safeguard_listing_get_n_rows (listing) > 0)
        return g_steal_pointer (&listing);
    }

  return NULL;
}

static GBytes *
make_workbook (const Asked *asked, gboolean with_empty, GError **error)
{
  if (asked->is_new)
    return safeguard_year_write_new_workbook (
        (guint)safeguard_day_number_get_financial_year (asked->year.on), error);

  return safeguard_listings_make_workbook (
      next_sheet, &(Sheets){asked, with_empty, safeguard_year_get_subjects ()}, error);
}

/* (transfer full) */
static GPtrArray *
summarise_new (const Asked *asked)
{
  g_autofree char *year
      = safeguard_financial_year_to_text (safeguard_day_number_get_financial_year (asked->year.on));
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (lines, g_strdup_printf ("This is an empty workbook for %s.", year));
  g_ptr_array_add (lines, g_strdup ("Add your own records. The example rows are not counted."));

  return lines;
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

/* Adds the values that a form can filter by. */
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
add_agenda (const Asked *asked, SafeguardJson *builder, GError **error)
{
  return safeguard_door_add_file ("docx", safeguard_year_write_agenda_docx (&asked->year, error),
                                  builder);
}

static gboolean
write_year (const Asked *asked, SafeguardJson *builder, GError **error)
{
  safeguard_year_write (&asked->year, builder);
  add_choices (asked->records, builder);
  if (asked->fund_events)
    safeguard_year_write_fund_events (&asked->year, builder);
  if (asked->html)
    {
      g_autofree char *page = safeguard_year_write_page (&asked->year);

      safeguard_json_add_text (builder, "html", page);
    }
  if (asked->docx && !add_agenda (asked, builder, error))
    return FALSE;

  return asked->csv == NULL || add_csv (asked, builder, error);
}

static gboolean
write_json (gpointer content, SafeguardJson *builder, GError **error)
{
  const Asked *asked = content;

  safeguard_json_begin_object (builder);
  if (asked->is_new)
    {
      g_autoptr (GPtrArray) lines = summarise_new (asked);

      safeguard_summary_add_lines_to_json (lines, builder);
    }
  else if (!write_year (asked, builder, error))
    return FALSE;
  if ((asked->is_new || asked->workbook)
      && !safeguard_door_add_file ("workbook", make_workbook (asked, TRUE, error), builder))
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

  if (!asked->is_new)
    return safeguard_year_make_summary (&asked->year);

  g_autoptr (GPtrArray) lines = summarise_new (asked);

  return safeguard_summary_new_for_lines (lines);
}

static void
list_pages (Asked *self, SafeguardResponse *response)
{
  g_autoptr (GPtrArray) groups = safeguard_year_find_groups (self->records);
  g_autoptr (GPtrArray) names = safeguard_year_name_pages (groups);

  self->pages = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < groups->len; i++)
    if (safeguard_year_asks_group (&self->year, groups->pdata[i]))
      {
        char *name = g_strconcat ("groups/", names->pdata[i], NULL);

        g_hash_table_insert (self->pages, name, groups->pdata[i]);
        safeguard_response_add_document (response, name, SAFEGUARD_DOCUMENT_PRIVATE);
      }
}

static void
list_parts (gpointer content, SafeguardResponse *response)
{
  Asked *asked = content;

  safeguard_response_add_document (response, "year.xlsx",
                                   asked->is_new ? SAFEGUARD_DOCUMENT_PUBLIC
                                                 : SAFEGUARD_DOCUMENT_PRIVATE);
  if (asked->is_new)
    return;
  safeguard_response_add_document (response, "year.html", SAFEGUARD_DOCUMENT_PRIVATE);
  safeguard_response_add_document (response, "agenda.docx", SAFEGUARD_DOCUMENT_PRIVATE);
  list_pages (asked, response);
  for (const char *const *name = safeguard_year_get_table_names (); *name != NULL; name++)
    safeguard_response_add_table (response, *name);
  safeguard_response_add_table (response, "about");
  safeguard_response_add_table (response, "sources");
  safeguard_response_add_table (response, "questions");
}

static SafeguardListing *
make_table (gpointer content, const char *id, GError **error)
{
  const Asked *asked = content;

  if (g_str_equal (id, "about"))
    return safeguard_year_list_about (&asked->year, asked->mapping);
  if (g_str_equal (id, "sources"))
    return safeguard_year_list_sources (asked->records);
  if (g_str_equal (id, "questions"))
    return safeguard_year_list_questions (asked->records);

  const SafeguardYearSubject *subject = safeguard_year_find_subject (id, NULL);
  SafeguardListing *listing = safeguard_year_make_table (&asked->year, subject);

  SAFEGUARD_ARRAY_FOREACH (SafeguardListingColumn, column, listing->columns)
    column->is_detail = safeguard_year_is_detail (subject, column->id);

  return listing;
}

static GBytes *
make_document (gpointer content, const char *name, GError **error)
{
  const Asked *asked = content;

  if (g_str_equal (name, "year.xlsx"))
    return make_workbook (asked, FALSE, error);
  if (g_str_equal (name, "agenda.docx"))
    return safeguard_year_write_agenda_docx (&asked->year, error);

  SafeguardYearAsked page = asked->year;

  if (!g_str_equal (name, "year.html"))
    page.group = g_hash_table_lookup (asked->pages, name);

  return safeguard_response_take_text (safeguard_year_write_page (&page));
}

static gboolean
read_records (Asked *self, const SafeguardFileRequest *request, GError **error)
{
  if (!safeguard_file_request_require_records (request, error))
    return FALSE;

  g_autoptr (GPtrArray) given = safeguard_office_files_new_for_inputs (request->inputs, error);
  g_autoptr (GArray) nights = NULL;
  g_autoptr (GPtrArray) files
      = given != NULL ? safeguard_door_load_office (request, given, FALSE, &nights, error) : NULL;

  if (files == NULL)
    return FALSE;
  self->mapping = safeguard_office_files_find_mapping (given);
  self->records = safeguard_office_files_read_records (files, FALSE, request->catalogue, error);
  if (self->records == NULL)
    return FALSE;
  safeguard_year_records_mark_unsynced (self->records, nights,
                                        safeguard_door_find_sync_day (request, self->year.on));

  return safeguard_year_ask_records (&self->year, self->records, error);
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
  g_autofree const char **sheets
      = safeguard_node_as_texts (safeguard_node_get (request->root, "sheets"), log);

  asked->year.catalogue = request->catalogue;
  read_asked (asked, request->root, log);
  if (asked->is_new && request->n_inputs > 0)
    safeguard_node_complain_with_remedy (safeguard_node_get (request->root, "new"), log,
                                         SAFEGUARD_ERROR_WRONG_VALUE, "Leave out the files.",
                                         "files cannot be given when creating an empty workbook");
  if (!safeguard_issue_log_check (log, error) || !find_tables (asked, sheets, error)
      || (!asked->is_new && !read_records (asked, request, error)))
    return NULL;

  return safeguard_response_new (&funcs, g_steal_pointer (&asked));
}
