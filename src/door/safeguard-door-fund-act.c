/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-fund-read-private.h"

#include "safeguard-answer-summary-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-fund-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-record-kinds-private.h"

#include <string.h>

/* Checks a decision or a commitment before it is made. The answer has the event to append. */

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
                                   (gsize)strlen (text), SAFEGUARD_DOCUMENT_MAX_BYTES);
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
