/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Scores the open risks against their group's limit, for the table, JSON and summary. */
#include "safeguard-year-guesses-private.h"
#include "safeguard-year-overview-private.h"
#include "safeguard-year-rules-private.h"

#include <string.h>

#include "safeguard-json-strings-private.h"

int
safeguard_year_find_limit (const SafeguardYearAsked *asked,
                           const char *group,
                           const char **passes_to)
{
  const GArray *groups = asked->records->groups;

  *passes_to = NULL;
  for (guint i = 0; group != NULL && i < groups->len; i++)
    {
      const SafeguardYearGroup *listed = &g_array_index (groups, SafeguardYearGroup, i);

      if (g_strcmp0 (listed->name, group) == 0 && listed->limit != SAFEGUARD_NOT_COUNTED)
        {
          *passes_to = listed->passes_to;
          return listed->limit;
        }
    }

  return safeguard_year_find_area_limit (asked, group, passes_to);
}

static const char *
get_name (const SafeguardYearScored *scored)
{
  return safeguard_year_name (scored->risk->ref, scored->risk->title);
}

static int
compare_scores (gconstpointer a, gconstpointer b)
{
  const SafeguardYearScored *one = a, *other = b;

  if (one->score != other->score)
    return one->score > other->score ? -1 : 1;

  return strcmp (get_name (one), get_name (other));
}

static gboolean
is_asked_for (const SafeguardYearAsked *asked, const SafeguardYearRisk *risk)
{
  return safeguard_year_asks_group (asked, risk->group)
         && safeguard_year_keeps (risk->record != NULL
                                      ? safeguard_year_match_owners (asked, risk->placed)
                                      : safeguard_year_match_name (asked, risk->owner));
}

gboolean
safeguard_year_has_undated_closure (const SafeguardYearAsked *asked)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearRisk, risk, asked->records->risks)
    {
      const char *passes_to;

      if (risk->opened > asked->on
          || !safeguard_year_may_have_been_open (risk->closed, asked->on, asked->today)
          || !is_asked_for (asked, risk))
        continue;

      int score = safeguard_year_risk_get_score (risk);

      if (score < 0 || score > safeguard_year_find_limit (asked, risk->group, &passes_to))
        return TRUE;
    }

  return FALSE;
}

GArray *
safeguard_year_score_risks (const SafeguardYearAsked *asked)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardYearScored));
  /* From a group to the position of one of its risks, from 1, so that each limit is looked up
   * once. */
  g_autoptr (GHashTable) known = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearRisk, risk, asked->records->risks)
    {
      const char *group = risk->group != NULL ? risk->group : "";
      guint before = GPOINTER_TO_UINT (g_hash_table_lookup (known, group));
      SafeguardYearScored scored = {NULL};

      if (!safeguard_year_risk_is_open (risk, asked->on) || !is_asked_for (asked, risk))
        continue;
      if (risk->record != NULL)
        scored = (SafeguardYearScored){.limit = risk->limit, .passes_to = risk->goes_to};
      else if (before > 0)
        scored = g_array_index (all, SafeguardYearScored, before - 1);
      else
        scored.limit = safeguard_year_find_limit (asked, risk->group, &scored.passes_to);
      scored.risk = risk;
      scored.score = safeguard_year_risk_get_score (risk);
      scored.is_above = scored.limit >= 0 && scored.score > scored.limit;
      g_array_append_val (all, scored);
      if (risk->record == NULL)
        g_hash_table_insert (known, (char *)group, GUINT_TO_POINTER (all->len));
    }
  g_array_sort (all, compare_scores);

  return all;
}

/* Includes the risks that only a guessed column closes. (transfer full) */
GArray *
safeguard_year_score_listed_risks (const SafeguardYearAsked *asked)
{
  SafeguardYearAsked cautious = *asked;

  cautious.records = safeguard_year_get_cautious_records (asked->records);

  return safeguard_year_score_risks (&cautious);
}

/* @risk is from safeguard_year_score_listed_risks(). */
static gboolean
is_closed_by_guess (const SafeguardYearAsked *asked, const SafeguardYearRisk *risk)
{
  const GArray *cautious = safeguard_year_get_cautious_records (asked->records)->risks;
  gsize position = (gsize)(risk - &g_array_index (cautious, SafeguardYearRisk, 0));

  return !safeguard_year_risk_is_open (
      &g_array_index (asked->records->risks, SafeguardYearRisk, position), asked->on);
}

static gboolean
is_judged (const SafeguardYearScored *scored)
{
  return scored->score >= 0 && scored->limit >= 0;
}

static gboolean
is_mistyped (const SafeguardYearScored *scored)
{
  return scored->risk->typed_score >= 0 && scored->risk->typed_score != scored->score;
}

/* (transfer full) */
static char *
describe_state (const SafeguardYearScored *scored)
{
  if (!is_judged (scored))
    return g_strdup (scored->score < 0 ? "no score" : "no limit known");
  if (scored->is_above && scored->passes_to != NULL)
    return g_strconcat ("above: goes to ", scored->passes_to,
                        scored->risk->is_limit_suggested ? " (suggested)" : "", NULL);
  if (scored->is_above)
    return g_strdup ("above");

  return g_strdup (scored->score == scored->limit ? "at the limit" : "within");
}

SafeguardListing *
safeguard_year_list_risks (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref"},
      {"risk", "Risk"},
      {"group", "Group"},
      {"owner", "Owner"},
      {"likelihood", "Likelihood", SAFEGUARD_COLUMN_COUNT},
      {"impact", "Impact", SAFEGUARD_COLUMN_COUNT},
      {"score", "Score", SAFEGUARD_COLUMN_COUNT},
      {"limit", "Limit", SAFEGUARD_COLUMN_COUNT},
      {"state", "Status"},
      {"typed_score", "Score entered, if different", SAFEGUARD_COLUMN_COUNT},
      {"score_before", "Previous score", SAFEGUARD_COLUMN_COUNT},
      {"mitigation", "Mitigation"},
      {"reviewed", "Last reviewed", SAFEGUARD_COLUMN_DAY},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("risks", "Open risks", columns);
  g_autoptr (GArray) all = safeguard_year_score_listed_risks (asked);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearScored, scored, all)
    {
      const SafeguardYearRisk *risk = scored->risk;
      g_autofree char *state = describe_state (scored);

      safeguard_listing_put_text (listing, risk->ref);
      safeguard_listing_put_text (listing, risk->title);
      safeguard_listing_put_text (listing, risk->group);
      safeguard_listing_put_text (listing, risk->owner);
      safeguard_listing_put_count (listing, risk->likelihood);
      safeguard_listing_put_count (listing, risk->impact);
      safeguard_listing_put_count (listing, scored->score);
      safeguard_listing_put_count (listing, scored->limit);
      safeguard_listing_put_text (listing, state);
      safeguard_listing_put_number (listing, is_mistyped (scored), risk->typed_score);
      safeguard_listing_put_count (listing, risk->score_before);
      safeguard_listing_put_text (listing, risk->mitigation);
      safeguard_year_put_past_day (listing, risk->reviewed, asked->on);
      if (is_closed_by_guess (asked, risk))
        safeguard_year_set_row_doubt (listing, "may be open");
      safeguard_year_put_place (listing, &risk->at);
    }

  return listing;
}

static void
write_numbers (SafeguardJson *builder,
               const SafeguardYearScored *scored,
               const char *one,
               int first,
               const char *other,
               int second)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "ref", get_name (scored));
  safeguard_json_add_integer (builder, one, first);
  safeguard_json_add_integer (builder, other, second);
  safeguard_json_end_object (builder);
}

/* Each group has a list, which may be empty. */
static void
write_above (const SafeguardYearAsked *asked, const GArray *all, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) groups = safeguard_year_find_groups (asked->records);
  g_autoptr (GHashTable) above
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);

  for (guint i = 0; i < groups->len; i++)
    g_hash_table_insert (above, groups->pdata[i], g_ptr_array_new ());
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearScored, scored, all)
    if (scored->is_above && scored->risk->group != NULL)
      g_ptr_array_add (g_hash_table_lookup (above, scored->risk->group), scored);
  safeguard_json_set_name (builder, "above_the_limit");
  safeguard_json_begin_object (builder);
  for (guint i = 0; i < groups->len; i++)
    {
      const GPtrArray *its = g_hash_table_lookup (above, groups->pdata[i]);

      if (!safeguard_year_asks_group (asked, groups->pdata[i]))
        continue;
      safeguard_json_begin_list (builder, groups->pdata[i]);
      for (guint j = 0; j < its->len; j++)
        {
          const SafeguardYearScored *scored = its->pdata[j];

          write_numbers (builder, scored, "score", scored->score, "limit", scored->limit);
        }
      safeguard_json_end_array (builder);
    }
  safeguard_json_end_object (builder);
}

static int
compare_places (gconstpointer a, gconstpointer b)
{
  const SafeguardYearScored *one = a, *other = b;

  return (one->risk > other->risk) - (one->risk < other->risk);
}

void
safeguard_year_write_risks (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_autoptr (GArray) all = safeguard_year_score_risks (asked);
  g_autoptr (GPtrArray) at_limit = g_ptr_array_new ();
  g_autoptr (GPtrArray) unjudged = g_ptr_array_new ();

  safeguard_json_set_name (builder, "risks");
  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "open", all->len);
  write_above (asked, all, builder);
  g_array_sort (all, compare_places);
  safeguard_json_begin_list (builder, "typed_score_differs");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearScored, scored, all)
    {
      if (is_mistyped (scored))
        write_numbers (builder, scored, "typed", scored->risk->typed_score, "worked_out",
                       scored->score);
      if (!is_judged (scored) || scored->score == scored->limit)
        g_ptr_array_add (is_judged (scored) ? at_limit : unjudged, (char *)get_name (scored));
    }
  safeguard_json_end_array (builder);
  safeguard_year_sort_refs (at_limit);
  safeguard_year_sort_refs (unjudged);
  safeguard_json_add_strings (builder, "exactly_at_the_limit", at_limit);
  safeguard_json_add_strings (builder, "without_a_score_or_limit", unjudged);
  safeguard_json_end_object (builder);
}

void
safeguard_year_report_risks (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GArray) all = safeguard_year_score_listed_risks (asked);
  g_autoptr (GPtrArray) above = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) unjudged = g_ptr_array_new ();
  g_autoptr (GPtrArray) unlimited = g_ptr_array_new_with_free_func (g_free);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearScored, scored, all)
    {
      if (scored->is_above)
        g_ptr_array_add (above,
                         g_strdup_printf ("%s (%d, %slimit %d)", get_name (scored), scored->score,
                                          scored->risk->is_limit_suggested ? "suggested " : "",
                                          scored->limit));
      else if (scored->risk->record != NULL && scored->score >= 0 && scored->limit < 0)
        g_ptr_array_add (unlimited,
                         g_strdup_printf ("%s (score %d)", get_name (scored), scored->score));
      else if (!is_judged (scored))
        g_ptr_array_add (unjudged, (char *)get_name (scored));
    }
  safeguard_year_report_some (lines, "Risks above their group's limit", above);
  safeguard_year_report_some (lines, "Risks with no local limit (see each record for advice)",
                              unlimited);
  safeguard_year_report_some (lines, "Risks not checked because they have no score or limit",
                              unjudged);
  if (above->len == 0 && safeguard_year_has_undated_closure (asked))
    g_ptr_array_add (
        lines, g_strdup ("A risk closed on an unknown date, so it may have been above its limit."));
  else if (all->len > 0 && above->len + unlimited->len + unjudged->len == 0)
    g_ptr_array_add (lines, g_strdup (asked->group != NULL || asked->owner != NULL
                                          ? "None of its risks is above the limit."
                                          : "No risk is above its group's limit."));
}
