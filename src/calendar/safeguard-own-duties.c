/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's own duties from all layers, dated by its calendar, without duplicates. */
#include "safeguard-list-private.h"
#include "safeguard-planner-private.h"
#include "safeguard-national-rules-private.h"

static gboolean
starts_with (const SafeguardTimescaleRule *rule, const char *event)
{
  return rule->start.kind != SAFEGUARD_START_DUE_OF
         && g_strv_contains ((const char *const *)rule->start.events, event);
}

/* If the source gives no start, the planned dates are used. */
static void
start_planned (SafeguardTimescaleRule *rule, const char *event)
{
  const char *events[] = {event, NULL};

  if (rule->planned == NULL || rule->start.kind != SAFEGUARD_START_NOT_STATED)
    return;
  rule->start.kind = SAFEGUARD_START_EVENT;
  g_strfreev (rule->start.events);
  rule->start.events = g_strdupv ((char **)events);
}

static SafeguardTimescaleRule *
date_rule (const SafeguardTimescaleRule *other,
           const SafeguardPlanner *planner,
           const char *event,
           gboolean assumed)
{
  SafeguardTimescaleRule *rule = safeguard_timescale_rule_dup (other);

  rule->assumed = assumed && starts_with (rule, event);
  rule->since = rule->edition_from;
  if (planner != NULL)
    safeguard_planner_apply (planner, rule);
  start_planned (rule, event);
  safeguard_timescale_rule_retell (rule);
  /* A partnership's own calendar cannot delay a national due date. */
  g_clear_pointer (&rule->national, safeguard_timescale_rule_unref);
  if (other->national != NULL)
    rule->national = date_rule (other->national, NULL, event, assumed);
  else if (planner != NULL && rule->planned != NULL && safeguard_pack_is_national (rule->pack))
    rule->national = date_rule (other, NULL, event, assumed);

  return rule;
}

/* --- one duty in two places */

/* Ranks how a rule is dated, firmest first: planned dates, a date in the source, a known start, the
 * last completion, or nothing. */
static guint
find_firmness (const SafeguardTimescaleRule *rule)
{
  if (rule->planned != NULL)
    return 4;
  if (rule->repeats.kind == SAFEGUARD_REPEATS_YEARLY || rule->limit.unit == SAFEGUARD_UNIT_DAY)
    return 3;
  if (!rule->assumed)
    return 2;

  return rule->repeats.kind == SAFEGUARD_REPEATS_EVERY ? 1 : 0;
}

static gboolean
comes_back (const SafeguardTimescaleRule *rule)
{
  return rule->repeats.kind != SAFEGUARD_REPEATS_NEVER;
}

static gboolean
is_same_duty (const SafeguardTimescaleRule *a, const SafeguardTimescaleRule *b, const char *event)
{
  gboolean shared = FALSE;

  if (a->covered || b->covered || a->kind != SAFEGUARD_TIMESCALE_KIND_DUTY || b->kind != a->kind
      || !starts_with (a, event) || !starts_with (b, event))
    return FALSE;
  for (guint i = 0; a->met_by[i] != NULL; i++)
    shared = shared || g_strv_contains ((const char *const *)b->met_by, a->met_by[i]);

  return shared && comes_back (a) == comes_back (b);
}

static void
take_terms (SafeguardTimescaleRule *rule, const SafeguardTimescaleRule *other)
{
  rule->repeats = other->repeats;
  rule->stated = other->stated;
  rule->limit = other->limit;
  rule->part = other->part;
  rule->proposed = other->proposed;
  rule->assumed = other->assumed;
  rule->since = other->since;
  g_clear_pointer (&rule->planned, g_array_unref);
  rule->planned = other->planned != NULL ? g_array_ref (other->planned) : NULL;
  g_ptr_array_unref (rule->readings);
  rule->readings = g_ptr_array_ref (other->readings);
  g_free (rule->note);
  rule->note = g_strdup (other->note);
  safeguard_timescale_rule_retell (rule);
}

static void
take_sources (SafeguardTimescaleRule *rule, const SafeguardTimescaleRule *other)
{
  GListModel *lists[] = {rule->citations, other->citations};
  GPtrArray *all = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    for (guint j = 0; j < g_list_model_get_n_items (lists[i]); j++)
      g_ptr_array_add (all, g_list_model_get_item (lists[i], j));
  g_object_unref (rule->citations);
  rule->citations = safeguard_list_new_take (SAFEGUARD_TYPE_CITATION, all);
  rule->verified = safeguard_timescale_rule_all_verified (rule->citations);
}

/* Merges two rules for one duty. The name comes from the higher layer, and the date from the firmer
 * source. */
static void
join (SafeguardTimescaleRule *first, SafeguardTimescaleRule *second)
{
  gboolean second_stays = second->layer > first->layer;
  SafeguardTimescaleRule *stays = second_stays ? second : first;
  SafeguardTimescaleRule *goes = second_stays ? first : second;

  if (find_firmness (goes) > find_firmness (stays))
    take_terms (stays, goes);
  take_sources (stays, goes);
  if (stays->overridden == NULL && goes->layer < stays->layer)
    stays->overridden = safeguard_timescale_rule_ref (goes);
  if (stays->national == NULL && goes->national != NULL)
    stays->national = safeguard_timescale_rule_ref (goes->national);
  else if (stays->national == NULL && safeguard_pack_is_national (goes->pack)
           && (safeguard_pack_is_overlay (stays->pack) || stays->planned != NULL))
    stays->national = safeguard_timescale_rule_ref (goes);
  goes->covered = TRUE;
}

SafeguardTimescales *
safeguard_timescales_of_partnership (SafeguardTimescales *self,
                                     const SafeguardPlanner *planner,
                                     const char *event,
                                     gboolean assumed,
                                     const char *const *ended)
{
  g_autoptr (SafeguardPlanner) own
      = planner == NULL ? safeguard_timescales_read_planner (self, NULL, NULL) : NULL;
  guint n = safeguard_timescales_get_n (self);
  GPtrArray *rules = g_ptr_array_new_full (n, (GDestroyNotify)safeguard_timescale_rule_unref);

  for (guint i = 0; i < n; i++)
    {
      SafeguardTimescaleRule *rule = date_rule (safeguard_timescales_peek_nth (self, i),
                                                planner != NULL ? planner : own, event, assumed);

      rule->covered = g_strv_contains (ended, rule->id);
      for (guint j = 0; j < i; j++)
        if (is_same_duty (g_ptr_array_index (rules, j), rule, event))
          join (g_ptr_array_index (rules, j), rule);
      g_ptr_array_add (rules, rule);
    }

  return safeguard_timescales_with_rules (self, rules);
}
