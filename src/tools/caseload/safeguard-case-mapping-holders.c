/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides which teams' lists have a child. */
#include "safeguard-case-mapping-private.h"

#define FOREACH_ALLOCATION(name)                                                                   \
  SAFEGUARD_FOREACH_EPISODE (name, self, SAFEGUARD_EPISODE_ALLOCATION)

/* Adds nothing if @teams already has @team. */
static void
add_team (SafeguardJson *json, GHashTable *teams, const char *team, const char *worker)
{
  if (team == NULL || !g_hash_table_add (teams, (gpointer)team))
    return;
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "team", team);
  safeguard_json_add_text (json, "worker", worker);
  safeguard_json_end_object (json);
}

/* If the child has no known worker, anyone whose role is not known may
 * be the worker. Returns NULL if there is no team but @own. (transfer full) */
static char *
list_other_teams (const SafeguardCaseMapping *self,
                  const char *own,
                  gboolean has_worker,
                  const char *last_team)
{
  g_autoptr (GHashTable) teams = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  g_hash_table_add (teams, (gpointer)(own != NULL ? own : ""));
  safeguard_json_begin_array (json);
  FOREACH_ALLOCATION (allocation)
  if (allocation->to == 0 && !(has_worker && allocation->is_unknown))
    add_team (json, teams, allocation->team, allocation->is_unknown ? NULL : allocation->worker);
  add_team (json, teams, last_team, NULL);
  safeguard_json_end_array (json);

  return g_hash_table_size (teams) > 1 ? safeguard_json_to_text (json) : NULL;
}

void
safeguard_case_mapping_set_holders (const SafeguardCaseMapping *self, SafeguardSourceRecord *record)
{
  const SafeguardEpisode *open = NULL, *latest = NULL, *possible = NULL;

  /* A new contact is not the old team's work. */
  if (self->has_waiting_contact && !self->has_open_work)
    {
      record->team_from = G_MAXUINT32;
      return;
    }
  if (self->cases->len > 0)
    {
      latest = g_array_index (self->cases, SafeguardSpan, self->cases->len - 1).first;
      record->team_from = latest->from;
    }
  FOREACH_ALLOCATION (allocation)
  {
    if (allocation->to == 0)
      *(allocation->is_unknown ? &possible : &open) = allocation;
    if (!allocation->is_unknown && allocation->team != NULL
        && (latest == NULL || allocation->from >= latest->from))
      latest = allocation;
  }

  const char *last_team = latest != NULL ? latest->team : NULL;
  const SafeguardEpisode *holder = open;

  /* The team that only took the referral is less likely to have the case. */
  if (open == NULL && (latest == NULL || latest->kind != SAFEGUARD_EPISODE_ALLOCATION))
    holder = possible;
  record->worker = g_strdup (holder != NULL ? holder->worker : NULL);
  record->team = g_strdup (holder != NULL && holder->team != NULL ? holder->team : last_team);
  record->also_with
      = list_other_teams (self, record->team, open != NULL, open != NULL ? NULL : last_team);
}
