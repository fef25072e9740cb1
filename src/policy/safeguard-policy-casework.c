/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compiles a policy's rules for a child's case. */
#include "safeguard-policy-casework-private.h"
#include "safeguard-patterns-private.h"
#include "safeguard-stage-event-private.h"

#define DEFAULTS "/org/safeguard/defaults/england-casework.yaml"
#define SECTION "casework"
#define KEY "safeguard-casework"

gboolean
safeguard_event_type_belongs_elsewhere (const char *type)
{
  static const char *const types[] = {"raised",
                                      "at-risk",
                                      "arrangements-in-force",
                                      "contribution-due",
                                      "training-held",
                                      "annual-report-published",
                                      NULL};

  return g_strv_contains (types, type) || safeguard_stage_event_parse (type).stage != NULL;
}

/* Adds the timescales for a child that @known, which may be NULL, does not have. */
static void
add_timescales (GPtrArray *out, SafeguardTimescales *timescales, SafeguardTimescales *known)
{
  for (guint i = 0; i < safeguard_timescales_get_n (timescales); i++)
    {
      const SafeguardTimescaleRule *rule = safeguard_timescales_peek_nth (timescales, i);
      char **type = rule->start.events;

      while (*type != NULL && !safeguard_event_type_belongs_elsewhere (*type))
        type++;
      if (*type == NULL
          && (known == NULL || safeguard_timescales_find (known, rule->id, NULL) == NULL))
        g_ptr_array_add (out, (gpointer)rule);
    }
}

static SafeguardCaseworkRules *
compile (SafeguardThresholds *thresholds, GPtrArray *timescales, SafeguardIssueLog *log)
{
  static SafeguardPack *defaults;

  add_timescales (timescales, thresholds->timescales, NULL);
  return safeguard_casework_rules_compile (safeguard_casework_load_defaults (DEFAULTS, &defaults),
                                           thresholds->layers, SECTION, thresholds->vocabulary,
                                           timescales, log);
}

/* Threads that ask at once each compile the rules, and the first are kept. */
static const SafeguardCaseworkRules *
compile_and_keep (SafeguardThresholds *thresholds, SafeguardIssueLog *log)
{
  g_autoptr (GPtrArray) timescales = g_ptr_array_new ();
  SafeguardCaseworkRules *rules = compile (thresholds, timescales, log);

  if (!g_object_replace_data (G_OBJECT (thresholds), KEY, NULL, rules,
                              (GDestroyNotify)safeguard_casework_rules_free, NULL))
    safeguard_casework_rules_free (rules);
  return g_object_get_data (G_OBJECT (thresholds), KEY);
}

const SafeguardCaseworkRules *
safeguard_thresholds_peek_casework (SafeguardThresholds *thresholds)
{
  SafeguardThresholds *owner = thresholds->whole != NULL ? thresholds->whole : thresholds;
  const SafeguardCaseworkRules *rules = g_object_get_data (G_OBJECT (owner), KEY);

  if (rules != NULL)
    return rules;

  /* Only the defaults are left until now, and the tests check those. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  return compile_and_keep (owner, log);
}

gboolean
safeguard_thresholds_check_casework (SafeguardThresholds *thresholds, SafeguardIssueLog *log)
{
  guint errors = safeguard_issue_log_get_n_errors (log);
  gboolean has_own = thresholds->patterns->len > 0
                     && !((SafeguardHistoryPattern *)thresholds->patterns->pdata[0])->is_model;

  for (guint i = 0; i < safeguard_layers_get_n_packs (thresholds->layers); i++)
    has_own
        |= safeguard_pack_find (safeguard_layers_get_pack (thresholds->layers, i), SECTION) != NULL;
  if (!has_own)
    return TRUE;

  const SafeguardCaseworkRules *rules = compile_and_keep (thresholds, log);
  g_autofree gpointer *events
      = g_hash_table_get_keys_as_array (rules->by_id[SAFEGUARD_CASEWORK_EVENTS], NULL);

  safeguard_patterns_check_names (thresholds, (const char *const *)events, log);
  return errors == safeguard_issue_log_get_n_errors (log);
}

SafeguardCaseworkRules *
safeguard_thresholds_extend_casework (SafeguardThresholds *thresholds, const GPtrArray *earlier)
{
  g_autoptr (GPtrArray) timescales = g_ptr_array_new ();
  /* Any error was reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  for (guint i = 0; i < earlier->len; i++)
    add_timescales (timescales, ((SafeguardThresholds *)earlier->pdata[i])->timescales,
                    thresholds->timescales);
  return timescales->len > 0 ? compile (thresholds, timescales, log) : NULL;
}
