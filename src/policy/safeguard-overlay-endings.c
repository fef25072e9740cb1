/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reports which national tasks in a child's case each of an overlay's own events can end. */
#include "safeguard-overlay-check-private.h"

#include "safeguard-national-rules-private.h"
#include "safeguard-overlay-risks-private.h"

/* More than this are only counted, if a national event ends them too. */
#define MAX_LISTED 12

static gboolean
is_national_step (const SafeguardCaseworkRules *rules, const SafeguardCaseworkStep *step)
{
  const SafeguardTimescaleRule *timescale = step->timescale;

  if (step->rule.is_off)
    return FALSE;
  if (step->rule.nodes->len > 0 && !step->rule.is_local)
    return TRUE;

  if (timescale == NULL
      || (timescale->national == NULL && !safeguard_pack_is_national (timescale->pack)))
    return FALSE;
  for (char **event = timescale->start.events; *event != NULL; event++)
    if (safeguard_casework_rules_has_case_event (rules, *event))
      return TRUE;

  return FALSE;
}

static void
append_id (GString *list, const char *id)
{
  g_string_append_printf (list, "%s'%s'", list->len > 0 ? ", " : "", id);
}

/* The default events that an entry with @effects can count as. (transfer full) */
static GString *
list_national_events (const SafeguardCaseworkRules *rules, const SafeguardEventEffects *effects)
{
  const GPtrArray *events = safeguard_casework_rules_list (rules, SAFEGUARD_CASEWORK_EVENTS);
  GString *list = g_string_new (NULL);

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardCaseworkEvent *event = events->pdata[i];

      if (!event->rule.is_local && event->rule.nodes->len > 0
          && safeguard_event_effects_can_count_as (effects, event))
        append_id (list, event->rule.id);
    }

  return list;
}

static void
check_event (const SafeguardCaseworkRules *rules,
             const SafeguardCaseworkEvent *event,
             const SafeguardNode *written,
             SafeguardIssueLog *log)
{
  const GPtrArray *steps = safeguard_casework_rules_list (rules, SAFEGUARD_CASEWORK_STEPS);
  g_autoptr (GString) responses = g_string_new (NULL), others = g_string_new (NULL);
  g_autofree SafeguardEventEffects *effects = safeguard_event_effects_new (rules, event);
  guint n_others = 0;

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardCaseworkStep *step = steps->pdata[i];

      if (is_national_step (rules, step) && safeguard_event_effects_can_end (effects, step))
        {
          append_id (step->is_response ? responses : others, step->rule.id);
          n_others += !step->is_response;
        }
    }
  if (responses->len == 0 && others->len == 0)
    return;

  g_autoptr (GString) counts_as = list_national_events (rules, effects);
  g_autofree char *name = g_strconcat ("events.", event->rule.id, NULL);
  g_autoptr (GString) message = g_string_new (NULL), remedy = g_string_new (NULL);
  /* A national event brings its own safeguards, such as a manager's review of a closure. */
  gboolean is_unguarded = responses->len > 0 && counts_as->len == 0;

  g_string_printf (message, "'%.60s' ", event->rule.id);
  if (counts_as->len > 0)
    g_string_append_printf (message, "counts as %s, so it ", counts_as->str);
  g_string_append_printf (message, "can complete or end these national %s: %s",
                          responses->len > 0 ? "responses to a report" : "tasks",
                          responses->len > 0 ? responses->str : others->str);
  if (responses->len > 0 && counts_as->len > 0 && n_others > MAX_LISTED)
    g_string_printf (
        remedy, "It can also end %u other tasks, such as those for a particular risk. ", n_others);
  else if (responses->len > 0 && others->len > 0)
    g_string_printf (remedy, "It can also end %s. ", others->str);
  g_string_append (
      remedy, is_unguarded
                  ? "Add it to a national event's 'when' instead, so that it "
                    "gets the same safeguards."
                  : "Some end only with a manager's approval, or if the entry names the report.");
  safeguard_overlay_report (
      &(SafeguardOverlayNote){.node = written,
                              .name = name,
                              .code = SAFEGUARD_ERROR_EVENT_ENDS_TASKS,
                              .severity = is_unguarded ? SAFEGUARD_ISSUE_SEVERITY_WARNING
                                                       : SAFEGUARD_ISSUE_SEVERITY_INFORMATION,
                              .message = message->str,
                              .remedy = remedy->str},
      log);
}

static const SafeguardNode *
find_mention (const SafeguardNode *node, const char *id)
{
  if (node == NULL || g_strcmp0 (node->text, id) == 0)
    return node;
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      const SafeguardNode *found = find_mention (child, id);

      if (found != NULL)
        return found;
    }

  return NULL;
}

static gboolean
is_used_nationally (const SafeguardLayers *layers, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (safeguard_pack_is_national (pack)
          && find_mention (safeguard_pack_find (pack, "timescales"), id) != NULL)
        return TRUE;
    }

  return FALSE;
}

/* Where @overlay introduces @event, which may be only in a timescale. NULL if it is not its own. */
static const SafeguardNode *
find_own_event (const SafeguardPack *overlay,
                const SafeguardCaseworkRules *rules,
                const SafeguardCaseworkEvent *event)
{
  const char *id = event->rule.id;
  const SafeguardNode *written
      = safeguard_node_get (safeguard_pack_find (overlay, "casework.events"), id);

  if (event->rule.nodes->len > 0 && !event->rule.is_local)
    return NULL;
  if (written == NULL)
    written = find_mention (safeguard_pack_find (overlay, "timescales"), id);

  return written != NULL && !is_used_nationally (safeguard_casework_rules_get_layers (rules), id)
             ? written
             : NULL;
}

void
safeguard_overlay_check_endings (const SafeguardPack *overlay,
                                 SafeguardThresholds *thresholds,
                                 SafeguardIssueLog *log)
{
  /* This saves compiling the rules. */
  if (safeguard_pack_find (overlay, "casework") == NULL
      && safeguard_pack_find (overlay, "timescales") == NULL)
    return;

  const SafeguardCaseworkRules *rules = safeguard_thresholds_peek_casework (thresholds);
  const GPtrArray *events = safeguard_casework_rules_list (rules, SAFEGUARD_CASEWORK_EVENTS);

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardNode *written = find_own_event (overlay, rules, events->pdata[i]);

      if (written != NULL)
        check_event (rules, events->pdata[i], written, log);
    }
}
