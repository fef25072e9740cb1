/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-fund-read-private.h"

#include "safeguard-answer-summary-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-fund-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-mapped-private.h"
#include "safeguard-record-kinds-private.h"

#include <string.h>

/* The verbs that add to a fund: an extract that is imported, a decision and a commitment that are
 * asked about before the act. The answer is what to append; nothing is kept here. */

/* --- an extract */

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
write_import (const SafeguardRequest *request, SafeguardFundImport *import, SafeguardJson *builder)
{
  g_autoptr (GListModel) events = safeguard_fund_import_get_events (import);
  g_autoptr (GListModel) issues = safeguard_fund_import_get_issues (import);

  safeguard_door_begin_answer (builder);
  safeguard_json_add_list (builder, "events", events, safeguard_record_write_event);
  safeguard_json_add_list (builder, "issues", issues, safeguard_door_write_issue);
  safeguard_json_add_integer (builder, "repeated", safeguard_fund_import_get_n_repeated (import));
  safeguard_json_add_integer (builder, "left_out", safeguard_fund_import_get_n_left_out (import));

  g_autofree char *found
      = safeguard_headline_count (g_list_model_get_n_items (events), "new entry", "new entries");
  g_autofree char *problems
      = safeguard_headline_count (g_list_model_get_n_items (issues), "problem", "problems");

  safeguard_answer_summary_printf (request, builder, "The extract has %s for the fund, and %s.",
                                   found, problems);
  safeguard_json_end_object (builder);
}

/* The first day of the extract by whose rules it can be judged. A row of an earlier one, such as a
 * slip of the year, is refused by itself; where there is no such day, the extract is as a whole. */
static SafeguardDayNumber
find_first_day (SafeguardRequest *request,
                const SafeguardFundEntries *entries,
                SafeguardMappedExtract *extract)
{
  SafeguardDayNumber day = safeguard_mapped_extract_get_first_day (extract, 0), last = day;
  SafeguardDayNumber begun = safeguard_fund_entries_get_first_day (entries, request);

  while (day != 0 && (begun == 0 || day < begun))
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardPolicy) policy
          = safeguard_request_get_policy (request, NULL, day, &error);

      if (!g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION))
        break;
      last = day;
      day = safeguard_mapped_extract_get_first_day (extract, day + 1);
    }
  if (day == 0 && begun == 0)
    return last;
  safeguard_mapped_extract_refuse_before (extract, day != 0 ? day : begun);

  return day != 0 ? day : last;
}

static SafeguardFundImport *
import (SafeguardRequest *request, SafeguardMappedExtract *extract, GError **error)
{
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = NULL;
  g_autoptr (GDateTime) recorded = safeguard_moment_to_date_time (&request->at);
  g_autoptr (SafeguardFundEntries) entries = safeguard_fund_read_record (request, error);
  SafeguardDayNumber day;

  if (entries == NULL)
    return NULL;
  day = find_first_day (request, entries, extract);
  /* Where no row has a day, nothing is judged, and what the rows lack is all there is to say. */
  if (day == 0)
    return safeguard_fund_take_extract (NULL, extract, recorded, error);
  fund = safeguard_fund_read_entries (request, entries, day, &policy, error);
  if (fund == NULL && safeguard_fund_entries_is_empty (entries))
    safeguard_mapped_extract_place_error (extract, day, error);

  return fund != NULL ? safeguard_fund_take_extract (fund, extract, recorded, error) : NULL;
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
  g_autoptr (SafeguardFundImport) imported
      = extract != NULL ? import (request, extract, error) : NULL;

  if (imported == NULL)
    return FALSE;
  /* The answer to a large extract needs the memory. */
  g_clear_pointer (&extract, safeguard_mapped_extract_free);
  write_import (request, imported, builder);

  return TRUE;
}

/* --- before the act */

typedef SafeguardEvent *(*Act) (SafeguardFund *, SafeguardEvent *, SafeguardRuling *, GError **);

/* The ruling on the meeting that decided, or on its vote; NULL without an error: there is none.
 * (transfer full) */
static SafeguardRuling *
read_ruling (SafeguardRequest *request, GError **error)
{
  const SafeguardNode *meeting = safeguard_node_get (request->root, "meeting");
  const SafeguardNode *vote = safeguard_node_get (request->root, "vote");

  if (request->n_beside > 0)
    {
      const SafeguardNode *node = safeguard_request_take_first (request, "meeting", error);

      if (node == NULL)
        return NULL;
      meeting = safeguard_node_get (node, "decision") == NULL ? node : NULL;
      vote = meeting == NULL ? node : NULL;
    }
  if (meeting == NULL && vote == NULL)
    return NULL;

  g_autoptr (GDateTime) at = safeguard_moment_to_date_time (&request->at);
  SafeguardSubject subject = {request, meeting != NULL ? meeting : vote, request->root, NULL, at};
  const char *kind = meeting != NULL ? "meeting" : "vote";
  SafeguardRuling *ruling
      = safeguard_subject_judge (&subject, safeguard_record_kind_get (kind), error);

  g_clear_object (&subject.policy);

  return ruling;
}

static SafeguardFund *
read_fund (SafeguardRequest *request,
           SafeguardEvent *event,
           SafeguardPolicy **policy,
           GError **error)
{
  g_autoptr (SafeguardFundEntries) entries = safeguard_fund_read_record (request, error);
  GDate *day = safeguard_event_get_day (event);
  SafeguardDayNumber number = safeguard_day_number_from_date (day);

  g_date_free (day);
  if (entries == NULL)
    return NULL;
  if (request->n_beside > 0)
    {
      request->beside++;
      request->n_beside--;
    }

  return safeguard_fund_read_entries (request, entries, number, policy, error);
}

/* What cannot be read again would be missing from the fund. Some letters are longer in JSON than as
 * they were given. */
static gboolean
check_length (SafeguardEvent *event, const SafeguardNode *node, GError **error)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  g_autofree char *text = NULL;

  safeguard_record_write_event (event, json);
  text = safeguard_json_to_text (json);
  if (strlen (text) <= SAFEGUARD_DOCUMENT_MAX_BYTES)
    return TRUE;
  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, "Shorten the event.",
                                   "the event has %" G_GSIZE_FORMAT " bytes, but the limit is %d",
                                   strlen (text), SAFEGUARD_DOCUMENT_MAX_BYTES);
  safeguard_request_locate (node, error);

  return FALSE;
}

static void
write_act_summary (const SafeguardRequest *request,
                   const char *what,
                   GListModel *warnings,
                   SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  guint n = g_list_model_get_n_items (warnings);
  g_autofree char *count = safeguard_headline_count (n, "warning", "warnings");

  parts.headline
      = g_strdup_printf ("The %s can be added to the fund's record, with %s.", what, count);
  for (guint i = 0; i < n; i++)
    safeguard_summary_add_notice (
        &parts, safeguard_finding_get_message (safeguard_list_peek (warnings, i)));
  safeguard_answer_summary_write (request, &parts, builder);
}

static gboolean
act (SafeguardRequest *request, SafeguardJson *builder, Act ask, const char *what, GError **error)
{
  const SafeguardNode *node = safeguard_request_take_first (request, "event", error);
  g_autoptr (SafeguardEvent) event
      = node != NULL ? safeguard_record_read_event (request, node, error) : NULL;
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund
      = event != NULL ? read_fund (request, event, &policy, error) : NULL;
  g_autoptr (SafeguardRuling) ruling = NULL;
  g_autoptr (SafeguardEvent) done = NULL;
  GError *failure = NULL;

  if (fund == NULL)
    return FALSE;
  ruling = read_ruling (request, &failure);
  if (failure != NULL)
    {
      g_propagate_error (error, failure);
      return FALSE;
    }
  done = ask (fund, event, ruling, &failure);
  if (done == NULL)
    {
      safeguard_record_place_error (node, failure, error);
      return FALSE;
    }
  if (!check_length (done, node, error))
    return FALSE;

  g_autoptr (GListModel) doubts = safeguard_fund_list_doubts (fund, done);

  safeguard_door_begin_answer (builder);
  safeguard_json_set_name (builder, "event");
  safeguard_record_write_event (done, builder);
  /* Told to whoever approves; they bar nothing. */
  safeguard_json_add_list (builder, "warnings", doubts, safeguard_finding_write);
  safeguard_json_add_integer (builder, "held", safeguard_fund_get_held (fund));
  safeguard_json_add_integer (builder, "uncommitted", safeguard_fund_get_uncommitted (fund));
  write_act_summary (request, what, doubts, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}

gboolean
safeguard_door_fund_approve (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  return act (request, builder, safeguard_fund_approve, "decision", error);
}

gboolean
safeguard_door_fund_commit (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  return act (request, builder, safeguard_fund_commit, "commitment", error);
}
