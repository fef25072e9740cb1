/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary of a meeting's record: the quorum, and then every vote. */
#include "safeguard-kind-meeting-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-vote-private.h"

static void
replace (char **text, const char *with)
{
  g_free (*text);
  *text = g_strdup (with);
}

/* An empty list of attendees means that nobody has entered it yet. */
static void
ask_for_attendance (SafeguardSummaryParts *parts)
{
  replace (&parts->headline, "Record who attended, to find out whether the meeting was quorate.");
  replace (&parts->brief, "Record who attended");
  safeguard_summary_keep_steps (parts, 0);
}

static gboolean
is_same_step (gconstpointer a, gconstpointer b)
{
  SafeguardSummaryStep *one = (gpointer)a, *other = (gpointer)b;

  return strcmp (safeguard_summary_step_get_act (one), safeguard_summary_step_get_act (other)) == 0
         && g_strcmp0 (safeguard_summary_step_get_by (one), safeguard_summary_step_get_by (other))
                == 0;
}

/* Whether the only step for @vote is to confirm it, which the meeting's own step already says. */
static gboolean
is_covered (SafeguardVoteRuling *vote, SafeguardMeetingRuling *meeting)
{
  return meeting != NULL && safeguard_meeting_ruling_get_quorate (meeting) == SAFEGUARD_QUORATE_NO
         && vote->vote->quorate == SAFEGUARD_QUORATE_NO && vote->outcome != vote->counted
         && vote->vote->rule->duty == NULL && !safeguard_vote_rule_is_to_notify (vote->vote->rule);
}

static void
add_steps (SafeguardSummaryParts *parts, SafeguardSummary *vote, gboolean comes_first)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (vote));
  int position = 0;

  for (guint i = 0; i < steps->len; i++)
    if (!g_ptr_array_find_with_equal_func (parts->steps, steps->pdata[i], is_same_step, NULL))
      g_ptr_array_insert (parts->steps, comes_first ? position++ : -1,
                          g_object_ref (steps->pdata[i]));
}

static void
add_advice (SafeguardSummaryParts *parts, SafeguardSummary *vote)
{
  const char *rule = safeguard_summary_get_rule (vote);

  for (const char *const *notice = safeguard_summary_get_notices (vote); *notice != NULL; notice++)
    if (!g_ptr_array_find_with_equal_func (parts->notices, *notice, g_str_equal, NULL))
      safeguard_summary_add_notice (parts, *notice);
  if (rule != NULL && parts->rule != NULL && strstr (parts->rule, rule) == NULL)
    safeguard_summary_add_to_rule (parts, rule);
  parts->urgency = MAX (parts->urgency, safeguard_summary_get_urgency (vote));
}

static void
add_row (SafeguardSummaryParts *parts, SafeguardSummary *vote, guint number, gboolean is_headline)
{
  g_autofree char *name = number > 0 ? g_strdup_printf ("vote %u", number) : g_strdup ("vote");
  g_autoptr (GString) text = g_string_new (NULL);
  const char *const *rows = safeguard_summary_get_row_names (vote);

  if (!is_headline || rows == NULL || rows[0] == NULL)
    g_string_append (text, safeguard_summary_get_headline (vote));
  for (guint i = 0; rows != NULL && rows[i] != NULL; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "",
                            safeguard_summary_get_row (vote, rows[i]));
  safeguard_summary_add_row (parts, name, text->str);
}

/* The first vote on whether to notify a serious incident, or NULL. */
static SafeguardVoteRuling *
find_urgent (const GPtrArray *votes)
{
  for (guint i = 0; i < votes->len; i++)
    if (safeguard_vote_rule_is_to_notify (SAFEGUARD_VOTE_RULING (votes->pdata[i])->vote->rule))
      return votes->pdata[i];

  return NULL;
}

static void
add_votes (SafeguardSummaryParts *parts, const GPtrArray *votes, SafeguardMeetingRuling *meeting)
{
  SafeguardVoteRuling *urgent = find_urgent (votes);

  if (meeting == NULL)
    safeguard_summary_remove_rows (parts);
  else if (urgent != NULL)
    safeguard_summary_add_row (parts, "quorum", parts->headline);
  for (guint i = 0; i < votes->len; i++)
    {
      g_autoptr (SafeguardSummary) vote = safeguard_ruling_get_summary (votes->pdata[i]);
      gboolean is_urgent = votes->pdata[i] == urgent;

      if (is_urgent)
        {
          replace (&parts->headline, safeguard_summary_get_headline (vote));
          replace (&parts->brief, safeguard_summary_get_short (vote));
          replace (&parts->why, safeguard_summary_get_why (vote));
        }
      if (!is_covered (votes->pdata[i], meeting))
        add_steps (parts, vote, is_urgent);
      add_advice (parts, vote);
      add_row (parts, vote, votes->len > 1 ? i + 1 : 0, is_urgent);
    }
}

void
safeguard_meeting_summarise (const SafeguardContext *context,
                             SafeguardResult *result,
                             SafeguardSummaryParts *parts)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));
  gboolean has_meeting = safeguard_result_get_meeting (result) != NULL;

  if (!has_meeting && votes->len == 0)
    {
      replace (&parts->headline, "Record which group met and who attended, or record a vote.");
      replace (&parts->brief, "Record which group met");
      parts->urgency = SAFEGUARD_URGENCY_NEXT;
    }
  if (has_meeting && safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED) == NULL)
    ask_for_attendance (parts);
  /* A single vote outside a meeting already has the whole summary. */
  if (has_meeting || votes->len > 1)
    add_votes (parts, votes, safeguard_result_get_meeting (result));
}
