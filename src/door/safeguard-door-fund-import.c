/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request fund-import, which turns an extract into events and can add them to a stored fund. */
#include "safeguard-fund-read-private.h"

#include "area/safeguard-kind-private.h"
#include "kinds/fund/safeguard-kind-fund-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-list-private.h"
#include "safeguard-mapped-private.h"
#include "safeguard-stored-input-private.h"

#include <string.h>

/* What is imported, as bytes that nobody has looked at yet. (transfer full) */
static GBytes *
read_extract (SafeguardRequest *request, const char **name, GError **error)
{
  const SafeguardNode *node = safeguard_node_get (request->root, "input-text");
  const char *text = safeguard_node_as_text (node, request->log);

  if (request->n_beside > 0)
    {
      *name = request->beside->name;
      request->n_beside--;
      return g_bytes_ref ((request->beside++)->bytes);
    }
  if (text == NULL)
    safeguard_node_require (request->root, "input-text", request->log);
  *name = safeguard_node_as_text (safeguard_node_get (request->root, "input-name"), request->log);
  *name = *name != NULL ? *name : "input";

  return safeguard_request_check (request, error) ? g_bytes_new (text, strlen (text)) : NULL;
}

static void
write_summary (const SafeguardRequest *request,
               guint n_events,
               guint n_issues,
               GListModel *warnings,
               SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  g_autofree char *found = safeguard_headline_count (n_events, "new entry", "new entries");
  g_autofree char *problems = safeguard_headline_count (n_issues, "problem", "problems");

  parts.headline = g_strdup_printf ("The extract has %s for the fund, and %s.", found, problems);
  for (guint i = 0; i < g_list_model_get_n_items (warnings); i++)
    safeguard_summary_add_notice (
        &parts, safeguard_finding_get_message (safeguard_list_peek (warnings, i)));
  safeguard_answer_summary_write (request, &parts, builder);
}

/* A record would not show that a row is missing, so it takes the whole extract or none of it. */
static void
write_record (SafeguardAreaRecord *record, gboolean is_changed, SafeguardJson *builder)
{
  g_autofree char *text = is_changed ? safeguard_area_record_to_json (record) : NULL;

  safeguard_json_add_text (builder, "record_text", text);
  if (is_changed)
    safeguard_json_add_integer (builder, "revision", safeguard_area_record_get_revision (record));
}

/* @record is NULL unless the answer should have it. */
static void
write_import (const SafeguardRequest *request,
              SafeguardFundImport *import,
              SafeguardAreaRecord *record,
              SafeguardJson *builder)
{
  g_autoptr (GListModel) events = safeguard_fund_import_get_events (import);
  g_autoptr (GListModel) issues = safeguard_fund_import_get_issues (import);
  GListModel *warnings = safeguard_fund_import_get_warnings (import);
  guint n_events = g_list_model_get_n_items (events), n_issues = g_list_model_get_n_items (issues);

  safeguard_door_begin_answer (builder);
  safeguard_json_add_list (builder, "events", events, safeguard_record_write_event);
  safeguard_json_add_list (builder, "issues", issues, safeguard_door_write_issue);
  safeguard_json_add_list (builder, "warnings", warnings, safeguard_finding_write);
  safeguard_json_add_integer (builder, "repeated", safeguard_fund_import_get_n_repeated (import));
  safeguard_json_add_integer (builder, "left_out", safeguard_fund_import_get_n_left_out (import));
  if (record != NULL)
    write_record (record, n_events > 0 && n_issues == 0, builder);
  write_summary (request, n_events, n_issues, warnings, builder);
  safeguard_json_end_object (builder);
}

static gboolean
lacks_rules (SafeguardDayNumber day, gpointer request)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_request_get_policy (request, NULL, day, &error);

  return g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION);
}

/* Keeps any fraction of a second, which orders entries. It has no day if it is not given. */
static SafeguardMoment
read_now (SafeguardRequest *request)
{
  const SafeguardNode *node = safeguard_node_get (request->root, "now");
  const char *text = safeguard_node_as_text (node, request->log);
  SafeguardMoment moment;
  gint64 instant;

  if (text != NULL && safeguard_instant_parse (text, &instant, NULL))
    return safeguard_moment_from_instant (instant);

  return safeguard_node_as_moment (node, request->log, &moment)
             ? safeguard_moment_from_instant (safeguard_moment_end (&moment))
             : (SafeguardMoment){0};
}

/* Sets @changed if the fund is a stored record and the request has "now". */
static SafeguardFundImport *
import (SafeguardRequest *request,
        SafeguardMappedExtract *extract,
        SafeguardAreaRecord **changed,
        GError **error)
{
  SafeguardMoment now = read_now (request);

  if (!safeguard_request_check (request, error))
    return NULL;
  /* The record's area takes its current time from this. */
  if (request->at.day == 0 && request->n_beside > 0 && safeguard_request_has_stored_input (request))
    request->at = now;

  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = NULL;
  g_autoptr (GDateTime) recorded = safeguard_moment_to_date_time (&request->at);
  g_autoptr (SafeguardFundEntries) entries = safeguard_fund_read_record (request, error);

  if (entries == NULL)
    return NULL;

  SafeguardAreaRecord *record = safeguard_fund_entries_peek_record (entries);
  SafeguardDayNumber day = safeguard_fund_extract_find_first_day (
      extract, safeguard_fund_entries_get_first_day (entries, request), lacks_rules, request);

  if (record != NULL)
    {
      *changed = now.day != 0 ? g_object_ref (record) : NULL;
      return safeguard_fund_record_take_extract (record, extract, recorded, error);
    }
  /* Where no row has a day, nothing is judged, and what the rows lack is all there is to say. */
  if (day == 0)
    return safeguard_fund_take_extract (NULL, NULL, extract, recorded, error);
  fund = safeguard_fund_read_entries (request, entries, day, &policy, error);
  if (fund == NULL && safeguard_fund_entries_is_empty (entries))
    safeguard_mapped_extract_add_row_to_error (extract, day, error);

  return fund != NULL ? safeguard_fund_take_extract (fund, NULL, extract, recorded, error) : NULL;
}

gboolean
safeguard_door_fund_import (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *root = safeguard_request_take_first (request, "mapping", error);
  g_autoptr (SafeguardFundMapping) mapping
      = root != NULL
            ? safeguard_fund_mapping_compile ((SafeguardDocument *)root->document, root, error)
            : NULL;
  const char *name = NULL;
  g_autoptr (GBytes) bytes = mapping != NULL ? read_extract (request, &name, error) : NULL;
  g_autoptr (SafeguardMappedExtract) extract
      = bytes != NULL ? safeguard_fund_mapping_read (mapping, name, bytes, error) : NULL;
  g_autoptr (SafeguardAreaRecord) record = NULL;
  g_autoptr (SafeguardFundImport) imported
      = extract != NULL ? import (request, extract, &record, error) : NULL;

  if (imported == NULL)
    return FALSE;
  /* The answer to a large extract needs the memory. */
  g_clear_pointer (&extract, safeguard_mapped_extract_free);
  write_import (request, imported, record, builder);

  return TRUE;
}
