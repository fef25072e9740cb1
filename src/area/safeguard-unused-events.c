/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notices about events that were accepted, but have no effect. */
#include "safeguard-unused-events-private.h"

#include <string.h>

#include "safeguard-kind-fund-private.h"
#include "safeguard-kind-meeting-private.h"
#include "safeguard-words-private.h"

static void
add_notice (SafeguardResult *result,
            const char *type,
            const SafeguardMoment *at,
            const char *reason)
{
  g_autofree char *date = safeguard_moment_to_text (at);

  safeguard_result_take_warning (
      result,
      g_strdup_printf ("The event '%s' on %s has no effect, because %s.", type, date, reason));
}

void
safeguard_unused_events_add (SafeguardResult *result, SafeguardEvent *event, const char *reason)
{
  add_notice (result, safeguard_event_get_event_type (event), safeguard_event_peek_moment (event),
              reason);
}

void
safeguard_unused_events_check_text (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = 0; safeguard_kind_is_about_child (result->kind) && i < events->len; i++)
    SAFEGUARD_NODE_FOREACH (field, safeguard_event_peek_payload (events->pdata[i], NULL))
      if (field->kind == SAFEGUARD_NODE_SCALAR && strlen (field->text) > SAFEGUARD_WORDS_MAX_LENGTH
          && !g_str_has_prefix (field->key, "x-"))
        {
          g_autofree char *date
              = safeguard_moment_to_text (safeguard_event_peek_moment (events->pdata[i]));

          safeguard_result_take_warning (
              result,
              g_strdup_printf ("The text in the event '%s' on %s is too long, so it was not read. "
                               "Read it yourself, and call 999 if a child is in danger.",
                               safeguard_event_get_event_type (events->pdata[i]), date));
          break;
        }
}

/* --- meetings */

static void
check_movements (SafeguardResult *result, const GPtrArray *events, SafeguardEvent *opened)
{
  const SafeguardMoment *start = safeguard_event_peek_moment (opened);
  g_autoptr (GHashTable) last = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean lacks_time = FALSE;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *type = safeguard_event_get_event_type (event);
      const char *person = safeguard_event_get_by (event);

      if (!safeguard_meeting_event_is_movement (event) || person == NULL)
        continue;
      if (g_strcmp0 (g_hash_table_lookup (last, person), type) == 0)
        safeguard_unused_events_add (result, event,
                                     safeguard_meeting_event_get_type_of (event)
                                             == SAFEGUARD_MEETING_LEFT
                                         ? "the person had already left"
                                         : "the person had already arrived");
      g_hash_table_insert (last, (gpointer)person, (gpointer)type);
      lacks_time |= safeguard_event_peek_moment (event)->day == start->day
                    && (!start->has_time || !safeguard_event_peek_moment (event)->has_time);
    }
  if (lacks_time)
    safeguard_result_take_warning (
        result, g_strdup ("The quorum may be wrong, because a time is missing. Add the time when "
                          "the meeting started, and when each person arrived or left."));
}

void
safeguard_unused_events_check_meeting (SafeguardResult *result)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  SafeguardEvent *opened = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED);

  if (opened != NULL)
    check_movements (result, events, opened);
  else if (safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED) != NULL
           || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ITEM) != NULL)
    safeguard_result_take_warning (
        result,
        g_strdup ("Attendance and agenda items are not counted until you record which group met."));
}

/* --- funds */

static gint
get_year (const SafeguardFundAct *act)
{
  return act->year != 0 ? act->year : safeguard_day_number_get_financial_year (act->moment.day);
}

/* What @act sets, or NULL if repeating it has an effect. (transfer full) */
static char *
make_subject (const SafeguardFundAct *act)
{
  switch (act->type)
    {
    case SAFEGUARD_FUND_REVIEW_STARTED:
    case SAFEGUARD_FUND_REVIEW_ENDED:
      return g_strconcat ("review ", act->review, NULL);
    case SAFEGUARD_FUND_PERIOD_LOCKED:
      return g_strdup_printf ("period %u %u", act->first_quarter, act->n_quarters);
    case SAFEGUARD_FUND_BUDGETED:
    case SAFEGUARD_FUND_CUT_NOTIFIED:
    case SAFEGUARD_FUND_PRICE_INDEX:
      return g_strdup_printf ("%d %d %d %d", (int)act->type, get_year (act), act->contributor,
                              act->heading);
    case SAFEGUARD_FUND_BUDGET_PROPOSED:
    case SAFEGUARD_FUND_UPLIFT_AGREED:
    case SAFEGUARD_FUND_CONTRIBUTIONS_AGREED:
      return g_strdup_printf ("shares %d", get_year (act));
    default:
      return NULL;
    }
}

/* @latest has the last act about each subject. */
static gboolean
is_repeat (GHashTable *latest, const SafeguardFundAct *act)
{
  char *subject = make_subject (act);
  const SafeguardFundAct *last = subject != NULL ? g_hash_table_lookup (latest, subject) : NULL;

  if (subject != NULL)
    g_hash_table_insert (latest, subject, (gpointer)act);
  else if (act->type == SAFEGUARD_FUND_CORRECTED)
    g_hash_table_remove_all (latest);

  return last != NULL && last->type == act->type && last->pence == act->pence
         && last->index == act->index && last->moment.day <= act->moment.day;
}

/* A fund lasts for years, so only this financial year's events get a notice. */
void
safeguard_unused_events_check_fund (SafeguardResult *result, const SafeguardFund *fund)
{
  gint year = safeguard_day_number_get_financial_year (result->context.at.day);
  g_autoptr (GHashTable) latest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) promised = g_hash_table_new (NULL, NULL);
  gboolean has_shares = FALSE;

  for (guint i = 0; i < fund->acts->len; i++)
    {
      const SafeguardFundAct *act = fund->acts->pdata[i];

      has_shares |= act->type == SAFEGUARD_FUND_CONTRIBUTIONS_AGREED
                    || act->type == SAFEGUARD_FUND_UPLIFT_AGREED;
      if (act->type == SAFEGUARD_FUND_PLEDGED || act->type == SAFEGUARD_FUND_UNDERTAKEN
          || (act->type == SAFEGUARD_FUND_DUE && act->pence > 0))
        g_hash_table_add (promised, GINT_TO_POINTER (act->contributor));
    }
  for (guint i = 0; i < fund->acts->len; i++)
    {
      const SafeguardFundAct *act = fund->acts->pdata[i];
      const char *reason = NULL;

      if (act->type != SAFEGUARD_FUND_DUE
          && safeguard_moment_compare (&act->moment, &result->context.at) > 0)
        continue;
      if (is_repeat (latest, act))
        reason = "it repeats an earlier entry";
      else if ((act->type == SAFEGUARD_FUND_DUE
                || (act->type == SAFEGUARD_FUND_CONTRIBUTION_REQUESTED && !has_shares))
               && !g_hash_table_contains (promised, GINT_TO_POINTER (act->contributor)))
        reason = "the record has no promise from that contributor";
      if (reason != NULL && safeguard_day_number_get_financial_year (act->moment.day) == year)
        add_notice (result, safeguard_fund_type_text (act->type), &act->moment, reason);
    }
}
