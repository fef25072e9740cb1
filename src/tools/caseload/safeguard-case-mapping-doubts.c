/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the work that may be due, because it depends on a value that is not known. If the work
 * would be late whatever the value means, it is not in doubt. */
#include "safeguard-case-mapping-private.h"

#define KIND(name) SAFEGUARD_EPISODE_##name
#define FOREACH_EPISODE(episode, name) SAFEGUARD_FOREACH_EPISODE (episode, self, KIND (name))

/* The usual intervals, after which the next one is late in any case. */
static constexpr guint VISIT_DAYS = 42;
static constexpr guint LASTING_VISIT_MONTHS = 3;
static constexpr guint SHORT_BREAK_VISIT_MONTHS = 6;
static constexpr guint REVIEW_MONTHS = 6;
static constexpr guint UNDER_FIVE_HEALTH_MONTHS = 6;
static constexpr guint HEALTH_MONTHS = 12;

/* The date of the latest episode of @kind that counts, or 0. */
static SafeguardDayNumber
find_latest (const SafeguardCaseMapping *self, SafeguardEpisodeKind kind)
{
  SafeguardDayNumber latest = 0;

  SAFEGUARD_FOREACH_EPISODE (episode, self, kind)
    if (!episode->is_unseen)
      latest = MAX (latest, episode->from);

  return latest;
}

/* The date of a later one that may count, or 0. */
static SafeguardDayNumber
find_possible (const SafeguardCaseMapping *self, SafeguardEpisodeKind kind)
{
  SafeguardDayNumber latest = 0;

  SAFEGUARD_FOREACH_EPISODE (episode, self, kind)
    if (episode->is_unknown)
      latest = MAX (latest, episode->from);
  FOREACH_EPISODE (episode, DOUBT)
    if (episode->code == kind)
      latest = MAX (latest, episode->from);

  return latest > find_latest (self, kind) ? latest : 0;
}

static gboolean
is_within_months (const SafeguardCaseMapping *self, SafeguardDayNumber day, guint months)
{
  return day != 0 && safeguard_case_add_months (day, months) >= self->all->today;
}

static gboolean
may_be_visited (const SafeguardCaseMapping *self, SafeguardEpisodeKind kind)
{
  SafeguardDayNumber day = find_possible (self, kind);

  return day != 0 && day + VISIT_DAYS >= self->all->today;
}

static gboolean
has_unknown_status (const SafeguardCaseMapping *self)
{
  FOREACH_EPISODE (status, LEGAL_STATUS)
    if (status->is_unknown && safeguard_case_mapping_find_status_end (self, status) == 0)
      return TRUE;

  return FALSE;
}

static gboolean
has_known_status (const SafeguardCaseMapping *self)
{
  FOREACH_EPISODE (status, LEGAL_STATUS)
    if (!status->is_unknown && safeguard_case_mapping_find_status_end (self, status) == 0)
      return TRUE;

  return FALSE;
}

/* Returns the last episode of @kind if its value is not known, and otherwise NULL. */
static const SafeguardEpisode *
find_unknown_last (const SafeguardCaseMapping *self, SafeguardEpisodeKind kind)
{
  const SafeguardEpisodes *all = &self->episodes[kind];

  return all->first != all->end && all->end[-1].is_unknown ? &all->end[-1] : NULL;
}

static void
note_care (SafeguardCaseMapping *self)
{
  const SafeguardEpisode *placement = find_unknown_last (self, KIND (PLACEMENT));
  SafeguardDayNumber visited = find_latest (self, KIND (CARE_VISIT));
  gboolean is_under_five = self->birth != 0 && is_within_months (self, self->birth, 5 * 12);
  gboolean may_be_breaks = has_unknown_status (self) && !has_known_status (self);

  /* Short breaks need no health assessment. */
  if (may_be_breaks
      || is_within_months (self, find_possible (self, KIND (HEALTH)),
                           is_under_five ? UNDER_FIVE_HEALTH_MONTHS : HEALTH_MONTHS))
    safeguard_case_mapping_doubt (self, "health");
  if (is_within_months (self, find_possible (self, KIND (CARE_REVIEW)), REVIEW_MONTHS))
    safeguard_case_mapping_doubt (self, "care-review");
  if (placement != NULL)
    safeguard_case_mapping_doubt (self, "placement");
  if (may_be_visited (self, KIND (CARE_VISIT))
      || (placement != NULL && !is_within_months (self, placement->from, 12)
          && is_within_months (self, visited, LASTING_VISIT_MONTHS))
      || (may_be_breaks && is_within_months (self, visited, SHORT_BREAK_VISIT_MONTHS)))
    safeguard_case_mapping_doubt (self, "care-visit");
}

static void
note_referral (SafeguardCaseMapping *self)
{
  const SafeguardEpisode *referral = find_unknown_last (self, KIND (REFERRAL));

  /* A conference or a plan settles whether the child transferred in. */
  if (referral == NULL || referral->to != 0 || referral->is_refused
      || MAX (find_latest (self, KIND (CONFERENCE)), find_latest (self, KIND (PLAN)))
             >= referral->from)
    return;
  safeguard_case_mapping_doubt (self, "referral");
  safeguard_case_mapping_doubt (self, "transfer");
  if (find_latest (self, KIND (ASSESSMENT)) < referral->from)
    safeguard_case_mapping_doubt (self, "assessment");
}

static void
note_open_work (SafeguardCaseMapping *self)
{
  note_referral (self);
  if (has_unknown_status (self))
    safeguard_case_mapping_doubt (self, "legal-status");
  if (self->in_care_since != 0)
    note_care (self);
  if (may_be_visited (self, KIND (PLAN_VISIT)))
    safeguard_case_mapping_doubt (self, "plan-visit");
  if (may_be_visited (self, KIND (NEED_VISIT)))
    safeguard_case_mapping_doubt (self, "need-visit");
}

void
safeguard_case_mapping_doubt (SafeguardCaseMapping *self, const char *name)
{
  g_hash_table_add (self->doubts, (gpointer)name);
}

void
safeguard_case_mapping_rule_out_doubt (SafeguardCaseMapping *self, const char *name)
{
  g_hash_table_add (self->certainties, (gpointer)name);
}

char *
safeguard_case_mapping_list_doubts (SafeguardCaseMapping *self)
{
  if (self->has_open_work)
    note_open_work (self);
  if (g_hash_table_size (self->doubts) == 0)
    return NULL;

  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  gboolean is_found = FALSE;

  safeguard_json_begin_array (json);
  SAFEGUARD_NODE_FOREACH (doubt, safeguard_case_mapping_get_rule ("may-be-due"))
    if (g_hash_table_contains (self->doubts, doubt->key)
        && !g_hash_table_contains (self->certainties, doubt->key))
      {
        safeguard_node_append_json (doubt, json);
        is_found = TRUE;
      }
  safeguard_json_end_array (json);

  return is_found ? safeguard_json_to_text (json) : NULL;
}
