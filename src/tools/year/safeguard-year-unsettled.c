/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-unsettled-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-vote-private.h"

static void
clear_unsettled (gpointer data)
{
  SafeguardYearUnsettled *self = data;

  g_free (self->vote);
  g_strfreev (self->against);
}

/* Whether the packs list the group @body under @step. */
static gboolean
is_listed (const SafeguardLayers *layers, const char *step, const char *body)
{
  g_auto (GStrv) groups
      = g_strsplit (safeguard_step_wording_peek (layers, "meeting", step, "groups"), " ", -1);

  return g_strv_contains ((const char *const *)groups, body);
}

static SafeguardUnsettledAbout
classify_group (const SafeguardLayers *layers, const char *body)
{
  if (body == NULL)
    return SAFEGUARD_ABOUT_PARTNERSHIP;
  if (is_listed (layers, "rapid-review-panels", body))
    return SAFEGUARD_ABOUT_RAPID_REVIEW;

  return safeguard_group_is_about_child (layers, body)
                 || is_listed (layers, "child-death-panels", body)
             ? SAFEGUARD_ABOUT_CHILD
             : SAFEGUARD_ABOUT_PARTNERSHIP;
}

static const char *
get_body (SafeguardResult *result)
{
  return safeguard_meeting_read_schedule (result).body;
}

SafeguardUnsettledAbout
safeguard_year_classify_meeting (SafeguardResult *result)
{
  return classify_group (SAFEGUARD_RULING (result)->layers, get_body (result));
}

/* --- one meeting's result */

/* The ids of the events that started an open step. (transfer full) */
static GHashTable *
list_open_starts (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->ranked;
  GHashTable *ids = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (safeguard_item_parts_is_open (item) && item->started_by != NULL)
        g_hash_table_add (ids, (gpointer)item->started_by);
    }

  return ids;
}

/* A lost vote is settled, unless it leaves a step such as starting a dispute. */
static gboolean
is_unsettled (const SafeguardMeetingDecision *decision, GHashTable *open_starts)
{
  const SafeguardVoteRuling *vote = decision->vote;

  if (decision->settled != 0 || (vote != NULL && (vote->vote->is_replaced || vote->is_followed_up)))
    return FALSE;
  if (decision->is_agreed || vote == NULL)
    return decision->is_in_doubt && decision->confirmed == 0;

  return vote->outcome != SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED
         || g_hash_table_contains (open_starts, safeguard_event_get_id (decision->event));
}

/* Returns NULL if nobody voted against. (transfer full) */
static char **
name_opponents (SafeguardVoteRuling *ruling)
{
  g_auto (GStrv) ids = safeguard_vote_ruling_list_voters (ruling, SAFEGUARD_BALLOT_NO);
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  for (char **id = ids; *id != NULL; id++)
    g_strv_builder_add (names, safeguard_actors_name (ruling->vote->governance->actors, *id));

  return ids[0] != NULL ? g_strv_builder_end (names) : NULL;
}

static void
describe_vote (const SafeguardMeetingDecision *decision, SafeguardYearUnsettled *out)
{
  const SafeguardVote *vote = decision->vote->vote;

  if (out->about == SAFEGUARD_ABOUT_PARTNERSHIP
      && safeguard_vote_may_be_about_child (vote, decision->event))
    out->about = SAFEGUARD_ABOUT_CASE;
  if (decision->is_agreed)
    return;
  out->against = name_opponents (decision->vote);
  out->reason = out->against != NULL ? SAFEGUARD_UNSETTLED_SPLIT : SAFEGUARD_UNSETTLED_NO_OUTCOME;
  if (vote->naming == SAFEGUARD_NAMING_LISTED
      && safeguard_vote_get_subject (vote, decision->event) == NULL)
    out->vote = g_strdup (decision->what);
}

/* @meeting has what the decisions in @result share. */
static void
add_decisions (GArray *all, SafeguardResult *result, SafeguardYearUnsettled meeting)
{
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (result);
  g_autoptr (GHashTable) open_starts = decisions->len > 0 ? list_open_starts (result) : NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardMeetingDecision, decision, decisions)
    {
      SafeguardYearUnsettled one = meeting;

      if (!is_unsettled (decision, open_starts))
        continue;
      one.day = safeguard_event_peek_moment (decision->event)->day;
      one.lacks_quorum = decision->lacks_quorum;
      if (decision->vote != NULL)
        describe_vote (decision, &one);
      g_array_append_val (all, one);
    }
}

static void
add_stored (const SafeguardYearAsked *asked, const SafeguardYearStored *stored, GArray *all)
{
  if (stored->result == NULL || !stored->result->kind->has_agenda
      || !safeguard_year_asks_group (asked, stored->group)
      || safeguard_group_is_conference (get_body (stored->result)))
    return;
  add_decisions (all, stored->result,
                 (SafeguardYearUnsettled){.about = safeguard_year_classify_meeting (stored->result),
                                          .ref = stored->result->context.id,
                                          .group = stored->group});
}

/* --- a sheet's votes */

/* From each title in lower case to the last row with that title by the date. (transfer full) */
static GHashTable *
index_latest (const SafeguardYearAsked *asked)
{
  GHashTable *latest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDecision, one, asked->records->decisions)
    {
      if (one->title == NULL || one->day > asked->on || one->is_not_taken)
        continue;

      char *key = g_utf8_casefold (one->title, -1);
      const SafeguardYearDecision *other = g_hash_table_lookup (latest, key);

      g_hash_table_replace (latest, key,
                            other != NULL && other->day > one->day ? (gpointer)other : one);
    }

  return latest;
}

/* Returns NULL unless the area's rules give the outcome. (transfer full) */
static SafeguardResult *
judge_row (const SafeguardYearAsked *asked, const SafeguardYearDecision *row)
{
  if (row->title == NULL || row->day <= SAFEGUARD_SOME_DAY)
    return NULL;

  const SafeguardYearAsked own = safeguard_year_ask_about_meetings (asked);
  /* A row that the rules reject is reported as one that is not judged. */
  g_autoptr (SafeguardResult) result
      = safeguard_year_evaluate_vote (&own, row, row->title, NULL, NULL);
  GListModel *votes = result != NULL ? safeguard_result_get_votes (result) : NULL;

  return votes != NULL && g_list_model_get_n_items (votes) > 0
                 && safeguard_vote_ruling_get_outcome (safeguard_list_peek (votes, 0))
                        != SAFEGUARD_VOTE_OUTCOME_UNDETERMINED
             ? g_steal_pointer (&result)
             : NULL;
}

static void
add_row (const SafeguardYearAsked *asked, const SafeguardYearDecision *row, GArray *all)
{
  g_autoptr (SafeguardResult) result = judge_row (asked, row);
  SafeguardGovernance *governance
      = result != NULL ? safeguard_policy_get_governance (result->context.policy, NULL) : NULL;
  SafeguardYearUnsettled one = {.ref = row->ref, .group = row->group, .day = row->day};

  if (governance == NULL)
    {
      one.reason = SAFEGUARD_UNSETTLED_NOT_JUDGED;
      one.about = SAFEGUARD_ABOUT_CASE;
      g_array_append_val (all, one);
      return;
    }

  g_autofree char *body = safeguard_year_find_body (governance, row->group, NULL);

  one.about = classify_group (governance->layers, body);
  add_decisions (all, result, one);
}

/* A sheet has no steps, so only a later row with the same title settles a vote. */
static void
add_rows (const SafeguardYearAsked *asked, GArray *all)
{
  g_autoptr (GHashTable) latest = NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDecision, row, asked->records->decisions)
    {
      if (row->record != NULL || row->against == NULL || row->against[0] == NULL
          || row->day > asked->on || !safeguard_year_asks_group (asked, row->group))
        continue;
      latest = latest != NULL ? latest : index_latest (asked);

      g_autofree char *key = row->title != NULL ? g_utf8_casefold (row->title, -1) : NULL;

      if (key == NULL || g_hash_table_lookup (latest, key) == row)
        add_row (asked, row, all);
    }
}

static int
compare_dates (gconstpointer a, gconstpointer b)
{
  return safeguard_compare_days (&((const SafeguardYearUnsettled *)a)->day,
                                 &((const SafeguardYearUnsettled *)b)->day);
}

GArray *
safeguard_year_find_unsettled (const SafeguardYearAsked *asked)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardYearUnsettled));

  g_array_set_clear_func (all, clear_unsettled);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    add_stored (asked, stored, all);
  add_rows (asked, all);
  g_array_sort (all, compare_dates);

  return all;
}
