/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-list-private.h"
#include "safeguard-day-private.h"

#include "safeguard-json-private.h"
#include "safeguard-holiday-note-private.h"

/* Enough for any limit, and few enough that the answer stays a page. */
#define MAX_DAYS 20000

/* Only a count forwards is told day by day: the list begins with day 0. */
static void
write_days (SafeguardCalendar *calendar, const GDate *from, const GDate *to, SafeguardJson *builder)
{
  g_autoptr (GListModel) days = safeguard_calendar_explain (calendar, from, to, NULL);

  if (days != NULL && g_list_model_get_n_items (days) > 0)
    safeguard_json_add_list (builder, "days", days, safeguard_day_write);
}

static void
write_summary (const SafeguardRequest *request,
               SafeguardDayNumber from,
               gint64 n,
               const char *result,
               const char *holidays,
               SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  g_autofree char *start = safeguard_day_number_to_text (from);

  parts.headline = g_strdup_printf ("%s is %d working day%s %s %s.", result, (int)ABS (n),
                                    ABS (n) == 1 ? "" : "s", n < 0 ? "before" : "after", start);
  parts.brief = g_strdup (result);
  safeguard_summary_add_notice (&parts, holidays);
  safeguard_answer_summary_write (request, &parts, builder);
}

gboolean
safeguard_door_working_days (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *root = request->root;
  SafeguardDayNumber day = 0;
  gint64 n = 0;

  safeguard_node_as_day (safeguard_node_require (root, "date", request->log), request->log, &day);
  safeguard_node_as_integer (safeguard_node_require (root, "days", request->log), -MAX_DAYS,
                             MAX_DAYS, request->log, &n);
  if (!safeguard_request_check (request, error))
    return FALSE;

  g_autoptr (SafeguardPolicy) policy
      = safeguard_request_get_policy (request, "england-and-wales", day, error);
  SafeguardCalendar *calendar
      = policy != NULL ? safeguard_policy_get_calendar (policy, error) : NULL;
  if (calendar == NULL)
    return FALSE;

  g_autoptr (GDate) date = safeguard_day_number_to_date (day);
  g_autoptr (GDate) result = safeguard_calendar_add (calendar, date, (int)n, error);
  if (result == NULL)
    {
      safeguard_request_place (request, "date", error);
      return FALSE;
    }

  g_autoptr (GDate) horizon = safeguard_calendar_get_horizon (calendar);
  SafeguardDayNumber number = safeguard_day_number_from_date (result);
  g_autofree char *iso = safeguard_day_number_to_iso (number);
  g_autofree char *text = safeguard_day_number_to_text (number);
  gboolean is_predicted = horizon != NULL && g_date_compare (result, horizon) > 0;
  g_autofree char *holidays = is_predicted ? safeguard_calendar_describe_horizon (calendar) : NULL;

  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "date", iso);
  safeguard_json_add_text (builder, "text", text);
  safeguard_json_add_boolean (builder, "rests_on_rules_alone", is_predicted);
  if (request->explain)
    write_days (calendar, date, result, builder);
  write_summary (request, day, n, text, holidays, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
