/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a partnership's planned meetings and the start of its year, and dates duties by them. */
#include "safeguard-planner-private.h"

#include "safeguard-compare-private.h"

SafeguardPlanner *
safeguard_planner_new (void)
{
  SafeguardPlanner *self = g_new0 (SafeguardPlanner, 1);

  self->meetings
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_array_unref);

  return self;
}

SafeguardPlanner *
safeguard_planner_dup (const SafeguardPlanner *other)
{
  SafeguardPlanner *self = safeguard_planner_new ();
  GHashTableIter iter;
  gpointer id, days;

  self->month = other->month;
  self->day = other->day;
  g_hash_table_iter_init (&iter, other->meetings);
  while (g_hash_table_iter_next (&iter, &id, &days))
    g_hash_table_insert (self->meetings, g_strdup (id), g_array_ref (days));

  return self;
}

void
safeguard_planner_free (SafeguardPlanner *self)
{
  g_hash_table_unref (self->meetings);
  g_free (self);
}

/* One day, or a list of them in any order. */
static GArray *
read_days (const SafeguardNode *node, SafeguardIssueLog *log)
{
  GArray *days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  SafeguardDayNumber day;

  if (node->kind != SAFEGUARD_NODE_LIST)
    {
      if (safeguard_node_as_day (node, log, &day))
        g_array_append_val (days, day);
      return days;
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    if (safeguard_node_as_day (child, log, &day))
      g_array_append_val (days, day);
  g_array_sort (days, safeguard_compare_days);

  return days;
}

/* Finds a timescale by id or everyday name. One that is switched off needs no dates. */
static const char *
find_timescale (SafeguardTimescales *timescales, const SafeguardNode *node, SafeguardIssueLog *log)
{
  g_autoptr (GError) error = NULL;
  const SafeguardTimescaleRule *rule
      = safeguard_timescales_understand (timescales, node->key, &error);
  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  if (issue != NULL
      && !g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TIMESCALE_SWITCHED_OFF))
    safeguard_node_complain (node, log, (SafeguardError)error->code,
                             safeguard_issue_get_nearest (issue), "%s",
                             safeguard_issue_get_message (issue));

  return rule != NULL ? rule->id : NULL;
}

void
safeguard_planner_read (SafeguardPlanner *self,
                        const SafeguardNode *map,
                        SafeguardTimescales *timescales,
                        SafeguardIssueLog *log)
{
  const SafeguardNode *begins = safeguard_node_get (map, "year-begins");
  const SafeguardNode *meetings = safeguard_node_get (map, "meetings");

  if (begins != NULL)
    safeguard_node_as_day_of_year (begins, log, &self->month, &self->day);
  if (meetings == NULL || !safeguard_node_is_map (meetings, log))
    return;
  SAFEGUARD_NODE_FOREACH (child, meetings)
    {
      const char *id = find_timescale (timescales, child, log);

      if (id != NULL)
        g_hash_table_insert (self->meetings, g_strdup (id), read_days (child, log));
    }
}

void
safeguard_planner_apply (const SafeguardPlanner *self, SafeguardTimescaleRule *rule)
{
  GArray *days = g_hash_table_lookup (self->meetings, rule->id);

  if (days != NULL)
    {
      g_clear_pointer (&rule->planned, g_array_unref);
      rule->planned = g_array_ref (days);
    }
  /* School terms do not depend on the partnership's year. */
  if (self->month == 0 || rule->repeats.kind != SAFEGUARD_REPEATS_TIMES_PER
      || g_str_equal (rule->repeats.period, "term"))
    return;
  rule->repeats.begins_month = self->month;
  rule->repeats.begins_day = self->day;
  /* The periods now follow the partnership's own year, so their start is no longer assumed. */
  if (rule->repeats.every.unit != SAFEGUARD_UNIT_WEEKS)
    rule->assumed = FALSE;
  safeguard_timescale_rule_retell (rule);
}
