/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The headline of a team's list, and the words for its tasks. */
#include "safeguard-team-list-private.h"

#include <string.h>

#include "safeguard-headline-private.h"
#include "safeguard-list-private.h"
#include "safeguard-task-private.h"

char *
safeguard_team_task_make_name (const SafeguardTeamTask *self)
{
  const char *warning = self->row->name;

  if (!self->has_own_words)
    return g_strdup (self->details->name);
  if (((const SafeguardAlarm *)self->row->source)->quotes_task)
    return g_strndup (warning, strlen (warning) - (g_str_has_suffix (warning, ".") ? 1 : 0));

  return g_strconcat (warning, g_str_has_suffix (warning, ".") ? " " : ". ", self->details->name,
                      NULL);
}

char *
safeguard_team_task_describe (const SafeguardTeamTask *self)
{
  const SafeguardDueRow *details = self->details;
  g_autofree char *name = safeguard_team_task_make_name (self);

  if (details->days_late > 0)
    return g_strdup_printf ("%s (%d %s late)", name, details->days_late,
                            details->days_late == 1 ? "day" : "days");
  if (details->days_late == 0 && details->time != NULL)
    return g_strdup_printf ("%s (was due at %s today)", name, details->time);
  if (details->days_late == 0)
    return g_strconcat (name, " (overdue)", NULL);

  if (details->state != SAFEGUARD_DUE_STATE_TODAY)
    return g_strdup (name);

  return g_strconcat (name, details->is_for_now ? " (now)" : " (today)", NULL);
}

char *
safeguard_team_deadline_describe (const SafeguardTeamMention *self)
{
  g_autofree char *date = safeguard_day_number_to_text (self->row->due);

  return g_strdup_printf ("%s (%s)", self->row->name, date);
}

/* Such as "2 children need action, 1 new". (transfer full) */
static char *
count_entries (const SafeguardTeam *team)
{
  guint n = team->entries->len, n_new = 0;

  for (guint i = 0; i < n; i++)
    n_new += ((SafeguardTeamEntry *)team->entries->pdata[i])->change == SAFEGUARD_TEAM_CHANGE_NEW;

  g_autofree char *records = team->has_other_kinds
                                 ? safeguard_headline_count (n, "record needs", "records need")
                                 : safeguard_headline_count (n, "child needs", "children need");

  return n_new > 0 ? g_strdup_printf ("%s action, %u new", records, n_new)
                   : g_strconcat (records, " action", NULL);
}

/* Returns NULL if no work has gone. (transfer full) */
static char *
count_gone (const SafeguardTeam *team)
{
  g_autoptr (GHashTable) cases = g_hash_table_new (NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardTeamGone, gone, team->gone)
    if (!gone->work->is_kept)
      g_hash_table_add (cases, (gpointer)gone->from);
  if (g_hash_table_size (cases) == 0)
    return NULL;

  g_autofree char *records
      = safeguard_headline_count (g_hash_table_size (cases), "record has", "records have");

  return g_strconcat (records, " work that has gone, but was not done", NULL);
}

/* Why @team may have overdue work that is not listed, or NULL. (transfer full) */
static char *
describe_unknown_work (const SafeguardTeam *team)
{
  if (team->n_unchecked_tasks > 0)
    return safeguard_due_describe_unchecked_tasks (team->n_unchecked_tasks);
  if (team->n_queries == 0)
    return team->doubts->len > 0 ? g_strdup ("more may be due, because a code is not known.")
                                 : NULL;

  g_autofree char *queries
      = safeguard_headline_count (team->n_queries, "data query is", "data queries are");

  return g_strdup_printf ("%s open, so more may be due. Ask whoever runs the feed.", queries);
}

/* (transfer full) */
static char *
describe_pressing (const SafeguardTeam *team, gboolean is_incomplete)
{
  g_autofree char *entries = team->entries->len > 0 ? count_entries (team) : NULL;
  g_autofree char *gone = count_gone (team);
  g_autofree char *unknown = is_incomplete ? NULL : describe_unknown_work (team);

  if (entries != NULL && gone != NULL)
    return g_strdup_printf ("%s, and %s.", entries, gone);
  if (entries != NULL)
    return g_strconcat (entries, ".", NULL);
  if (gone != NULL)
    return g_strconcat (gone, is_incomplete ? ". More may be due." : ".", NULL);
  if (unknown != NULL)
    return g_strconcat ("no overdue or urgent work was found, but ", unknown, NULL);

  return g_strdup (is_incomplete ? "no overdue or urgent work was found, but more may be due."
                                 : "nothing is overdue or for today.");
}

/* It leaves out the children who already need action. Returns NULL if there are no others.
 * (transfer full) */
static char *
count_deadlines (const SafeguardTeam *team)
{
  g_autoptr (GHashTable) cases = g_hash_table_new (NULL, NULL);
  gboolean has_other_kinds = FALSE;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardTeamMention, deadline, team->deadlines)
    {
      g_hash_table_add (cases, (gpointer)deadline->from);
      has_other_kinds |= !deadline->from->is_child;
    }
  for (guint i = 0; i < team->entries->len; i++)
    g_hash_table_remove (cases, ((const SafeguardTeamEntry *)team->entries->pdata[i])->from);

  guint n = g_hash_table_size (cases);

  if (n == 0)
    return NULL;

  g_autofree char *records
      = team->entries->len > 0 ? safeguard_headline_count (n, "more has", "more have")
        : has_other_kinds      ? safeguard_headline_count (n, "record has", "records have")
                               : safeguard_headline_count (n, "child has", "children have");

  return g_strconcat (records, " work due this week.", NULL);
}

char *
safeguard_team_make_headline (const SafeguardTeam *self, gboolean is_incomplete)
{
  g_autofree char *pressing = describe_pressing (self, is_incomplete);
  g_autofree char *deadlines = count_deadlines (self);

  return g_strconcat (self->name != NULL ? self->name : SAFEGUARD_NO_TEAM, ": ", pressing,
                      deadlines != NULL ? " " : NULL, deadlines, NULL);
}

char *
safeguard_team_describe_unchecked (const SafeguardTeam *self)
{
  if (self->unchecked->len == 0)
    return NULL;

  GString *text = g_string_new ("Not checked for this team: ");

  for (guint i = 0; i < self->unchecked->len; i++)
    g_string_append_printf (text, "%s%s", (const char *)self->unchecked->pdata[i],
                            i + 1 < self->unchecked->len ? ", " : ".");

  return g_string_free (text, FALSE);
}
