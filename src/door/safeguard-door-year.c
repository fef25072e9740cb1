/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-files-private.h"

#include "safeguard-door-place-private.h"
#include "safeguard-year-subjects-private.h"
#include "safeguard-json-large-private.h"

/* A partnership's year through the door. */

typedef struct
{
  SafeguardYearAsked year;
  const char *csv; /* the name of a table */
  gboolean html, workbook;
  gboolean is_new; /* the empty workbook is wanted, and nothing is read */
} Asked;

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
write_year (Asked *asked,
            const char *const *names,
            const SafeguardCaseFiles *files,
            SafeguardJson *builder,
            GError **error)
{
  if (!safeguard_case_files_require (files, error)
      || !safeguard_case_files_tell_watcher (files, error))
    return FALSE;

  g_autoptr (SafeguardYearRecords) records
      = safeguard_year_records_read_named (files->bytes, names, error);

  asked->year.records = records;
  if (records == NULL || !safeguard_year_asked_settle (&asked->year, error))
    return FALSE;
  safeguard_year_write (&asked->year, builder);
  add_choices (records, builder);
  if (asked->html)
    {
      g_autofree char *page = safeguard_year_write_page (&asked->year);

      safeguard_json_add_text (builder, "html", page);
    }

  return (asked->csv == NULL || add_csv (asked, builder, error))
         && (!asked->workbook
             || safeguard_door_add_workbook (make_workbook (&asked->year, error), builder));
}

char *
safeguard_door_answer_year (SafeguardDoor *door,
                            const SafeguardNode *root,
                            const SafeguardCaseFiles *files,
                            GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardJson) builder = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);
  g_autofree const char **names = safeguard_case_files_read_names (files, root, log);
  Asked asked = {.year = {.catalogue = safeguard_door_peek_catalogue (door)}};

  read_asked (&asked, root, log);
  if (asked.is_new && files->n > 0)
    safeguard_node_complain (safeguard_node_get (root, "new"), log, SAFEGUARD_ERROR_WRONG_VALUE,
                             NULL, "the empty workbook is made of no files: leave them out");
  if (!safeguard_issue_log_check (log, error))
    return NULL;
  safeguard_json_begin_object (builder);
  if (asked.is_new
          ? !safeguard_door_add_workbook (make_new_workbook (asked.year.on, error), builder)
          : !write_year (&asked, names, files, builder, error))
    return NULL;
  safeguard_json_end_object (builder);
  safeguard_door_add_place (asked.year.catalogue, asked.year.area, builder);
  safeguard_door_add_version (safeguard_door_peek_catalogue (door), builder);

  return safeguard_json_end_limited (builder, error);
}
