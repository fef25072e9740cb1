/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Passes the stored records from the loader to the caseload. */
#include "safeguard-case-concerns-private.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-out-of-date-private.h"

static gboolean
begin (SafeguardCaseRows *rows, const char *name, GError **error)
{
  SafeguardCatalogue *catalogue = rows->catalogue != NULL ? g_object_ref (rows->catalogue)
                                                          : safeguard_catalogue_new (NULL, error);
  SafeguardMoment today = safeguard_moment_from_day (rows->today);

  if (catalogue == NULL)
    return FALSE;
  rows->concerns = safeguard_case_concerns_new (catalogue, name);
  rows->concerns->loader = safeguard_loader_new (&(SafeguardLoaderOptions){
      catalogue,
      today.day != 0 ? safeguard_moment_from_instant (safeguard_moment_end (&today)) : today});

  return TRUE;
}

gboolean
safeguard_case_rows_add_record_file (
    SafeguardCaseRows *rows, const char *name, GBytes *bytes, gboolean is_misnamed, GError **error)
{
  if (g_bytes_get_size (bytes) > SAFEGUARD_EXTRACT_MAX_BYTES)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_TOO_LARGE, NULL, "Divide the records between several files.",
          "%s is larger than %d MiB", name, SAFEGUARD_EXTRACT_MAX_BYTES >> 20);
      return FALSE;
    }
  if (rows->concerns == NULL && !begin (rows, name, error))
    return FALSE;
  rows->concerns->n_files++;
  safeguard_loader_add_file (rows->concerns->loader, name, bytes, is_misnamed);
  /* Progress is reported as the records are evaluated. */
  rows->concerns->n_bytes += rows->untold;
  rows->untold = 0;

  return TRUE;
}

void
safeguard_case_rows_find_nights (SafeguardCaseRows *rows, const char *path)
{
  if (rows->concerns != NULL && path != NULL)
    safeguard_walk_report_add_nights (&rows->concerns->nights, path);
}

/* A caller that reads the files itself says what it found beside them. */
static void
check_nights (SafeguardCaseRows *rows)
{
  SafeguardCaseConcerns *self = rows->concerns;
  g_auto (SafeguardUnsynced) unsynced = safeguard_unsynced_find (
      rows->found->nights != NULL ? rows->found->nights : self->nights.nights, self->as_at);

  self->unsynced = safeguard_unsynced_describe (&unsynced);
  self->n_in_danger += unsynced.n_in_danger;
  self->n_to_protect += unsynced.n_urgent;
}

static void
leave_out (SafeguardCaseRows *rows, const SafeguardLoaded *loaded, const GError *error)
{
  rows->concerns->omissions.n_unreadable++;
  rows->concerns->n_in_danger
      += safeguard_loader_finds_danger (rows->concerns->loader, loaded) ? 1 : 0;
  /* The error from a record could quote it. */
  safeguard_case_rows_report (
      rows, &rows->spot, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_ROW,
      (SafeguardError)error->code,
      loaded->is_about_file
          ? safeguard_issue_get_message (safeguard_error_peek_issue (error))
          : "a stored record cannot be read, so it is left out. Open it by itself to see why");
}

static gboolean
take_loaded (const SafeguardLoaded *loaded, gpointer data, GError **error)
{
  SafeguardCaseRows *rows = data;
  g_autoptr (GError) failure = NULL;
  g_autofree char *problem = safeguard_loaded_describe_problem (loaded);

  rows->spot = (SafeguardCaseSpot){loaded->file, loaded->line, 0};
  if (problem != NULL)
    safeguard_case_rows_report (rows, &rows->spot, SAFEGUARD_CASE_N_FIELDS,
                                SAFEGUARD_CASE_COSTS_NOTHING, SAFEGUARD_ERROR_DUPLICATE_ID,
                                problem);
  if (loaded->error != NULL)
    leave_out (rows, loaded, loaded->error);
  else if (loaded->state == SAFEGUARD_LOADED_COPY)
    g_ptr_array_add (rows->concerns->copies, g_strdup (loaded->source));
  else if (loaded->record->kind != &safeguard_kind_concern)
    safeguard_case_rows_report (rows, &rows->spot, SAFEGUARD_CASE_N_FIELDS,
                                SAFEGUARD_CASE_COSTS_ROW, SAFEGUARD_ERROR_UNKNOWN_KIND,
                                "a stored record is not a concern, so it is left out");
  else if (!safeguard_case_rows_keep_concern (rows, loaded, &failure))
    leave_out (rows, loaded, failure);

  return safeguard_case_rows_report_progress (
      rows, loaded->text != NULL ? g_bytes_get_size (loaded->text) : 0, error);
}

gboolean
safeguard_case_rows_load_concerns (SafeguardCaseRows *rows, GError **error)
{
  if (rows->concerns == NULL)
    return TRUE;
  memset (rows->called, 0, sizeof rows->called);
  rows->reading = 0;
  rows->untold = rows->concerns->n_bytes;
  if (!safeguard_loader_run (rows->concerns->loader, take_loaded, rows, error))
    return FALSE;
  g_clear_pointer (&rows->concerns->loader, safeguard_loader_free);
  check_nights (rows);
  rows->spot = (SafeguardCaseSpot){rows->concerns->name, 0, 0};

  return safeguard_case_rows_report_progress (rows, rows->untold, error);
}
