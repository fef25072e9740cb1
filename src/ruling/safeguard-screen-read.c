/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the wording of summaries from `first-screens` and `steps` in the packs. */
#include "safeguard-screen-private.h"

#include "safeguard-keys-private.h"

#include <string.h>

/* The duty that gives the wording for danger in every kind of result. */
#define PROTECTION "immediate-protection"

/* Reads a module's `first-screens` and `steps`. */

typedef struct
{
  GArray *steps;                   /* of SafeguardRule: the steps that screens share */
  SafeguardTimescales *timescales; /* NULL: no step has a clock */
  SafeguardIssueLog *log;
  gboolean shared; /* by all editions, which each set their own limits */
} Reader;

static void
step_free (SafeguardScreenStep *self)
{
  g_strfreev (self->fits);
  g_free (self->clock);
  g_free (self);
}

void
safeguard_screen_free (SafeguardScreen *self)
{
  g_strfreev (self->fits);
  g_free (self->clock);
  g_ptr_array_unref (self->steps);
  g_clear_object (&self->citations);
  g_free (self);
}

/* The ids of the module's rules, or NULL if none are named. */
static char **
read_fits (const Reader *self, const SafeguardNode *node)
{
  g_autofree const char **ids = node != NULL ? safeguard_node_as_texts (node, self->log) : NULL;

  return g_strdupv ((char **)ids);
}

/* Reports an unknown timescale, and returns NULL. One that a layer switches off never runs. */
static char *
read_clock (const Reader *self, const SafeguardNode *node)
{
  const SafeguardNode *clock = safeguard_node_get (node, "clock");
  g_auto (GStrv) ids = NULL;

  if (self->timescales == NULL || clock == NULL)
    return NULL;
  /* Shared wording names every edition's timescales. One that this edition lacks never runs. */
  if (self->shared)
    return g_strdup (safeguard_node_as_id (clock, self->log));
  ids = safeguard_timescales_read_ids (self->timescales, clock, self->log);

  return ids != NULL ? g_strdup (ids[0]) : NULL;
}

static void
check_wordings (const Reader *self, const SafeguardNode *wordings)
{
  if (safeguard_node_is_list (wordings, self->log))
    SAFEGUARD_NODE_FOREACH (wording, wordings)
      if (safeguard_node_check_keys (wording, safeguard_pack_known_wording_keys, self->log))
        {
          safeguard_node_require_text (wording, "do", self->log);
          g_strfreev (read_fits (self, safeguard_node_require (wording, "facts", self->log)));
        }
}

static void
read_step (const Reader *self, const SafeguardNode *node, SafeguardScreenStep *out)
{
  static const char *const texts[] = {"who", "by", "provided", NULL};

  out->said = node;
  if (!safeguard_node_check_keys (node, safeguard_pack_screen_step_keys, self->log))
    return;
  safeguard_node_require_text (node, "do", self->log);
  safeguard_node_check_texts (node, texts, self->log);
  out->fits = read_fits (self, safeguard_node_get (node, "fits"));
  out->clock = read_clock (self, node);
  check_wordings (self, safeguard_node_get (node, "if-known"));
  safeguard_node_as_boolean (safeguard_node_get (node, "if-open"), self->log, &out->if_open);
  safeguard_node_as_boolean (safeguard_node_get (node, "contact"), self->log, &out->contacts);
}

/* An entry is a step, the id of a shared step, or one of the module's rules. */
static SafeguardScreenStep *
read_entry (const Reader *self, const SafeguardNode *node)
{
  SafeguardScreenStep *step = g_new0 (SafeguardScreenStep, 1);

  if (node->kind != SAFEGUARD_NODE_SCALAR)
    {
      read_step (self, node, step);
      return step;
    }
  for (guint i = 0; i < self->steps->len; i++)
    {
      const SafeguardRule *common = &g_array_index (self->steps, SafeguardRule, i);

      if (strcmp (common->id, node->text) != 0)
        continue;
      read_step (self, common->node, step);
      return step;
    }
  step->said = node;
  safeguard_node_as_id (node, self->log);

  return step;
}

static void
read_words (const Reader *self, const SafeguardNode *node, SafeguardScreen *out)
{
  static const char *const urgencies[] = {"next", "by", "today", "now", NULL};
  static const char *const texts[] = {"short", "family", "why", NULL};
  const SafeguardNode *urgency = safeguard_node_get (node, "urgency");
  const SafeguardNode *steps = safeguard_node_get (node, "steps");

  out->urgency
      = (SafeguardUrgency)(urgency != NULL
                               ? safeguard_node_as_choice (urgency, urgencies, self->log) + 1
                               : 0);
  out->said = node;
  safeguard_node_require_text (node, "headline", self->log);
  safeguard_node_check_texts (node, texts, self->log);
  out->steps = g_ptr_array_new_with_free_func ((GDestroyNotify)step_free);
  if (steps == NULL || !safeguard_node_is_list (steps, self->log))
    return;
  SAFEGUARD_NODE_FOREACH (child, steps)
    g_ptr_array_add (out->steps, read_entry (self, child));
}

static SafeguardScreen *
read_screen (const Reader *self, const SafeguardRule *rule)
{
  SafeguardScreen *screen = g_new0 (SafeguardScreen, 1);

  safeguard_node_check_keys (rule->node, safeguard_pack_first_screen_keys, self->log);
  screen->fits = read_fits (self, safeguard_node_require (rule->node, "fits", self->log));
  screen->clock = read_clock (self, rule->node);
  safeguard_node_as_boolean (safeguard_node_get (rule->node, "late"), self->log, &screen->late);
  safeguard_node_as_boolean (safeguard_node_get (rule->node, "recent"), self->log, &screen->recent);
  safeguard_node_as_text (safeguard_node_get (rule->node, "recorded"), self->log);
  read_words (self, rule->node, screen);
  screen->citations = safeguard_pack_read_citations (rule->pack, rule->node, self->log);

  return screen;
}

GPtrArray *
safeguard_screens_compile (SafeguardLayers *layers,
                           const char *room,
                           SafeguardTimescales *timescales,
                           SafeguardIssueLog *log)
{
  GPtrArray *screens = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_screen_free);
  g_autofree char *section = g_strconcat (room, ".first-screens", NULL);
  g_autofree char *common = g_strconcat (room, ".steps", NULL);
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, section, log);
  g_autoptr (GArray) steps = safeguard_layers_collect (layers, common, log);

  for (guint layer = safeguard_layers_get_n_packs (layers); layer > 0; layer--)
    for (guint i = 0; i < rules->len; i++)
      {
        const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);
        const Reader reader
            = {steps, timescales, log, safeguard_pack_find (rule->pack, "timescales") == NULL};

        if (rule->layer == layer - 1)
          g_ptr_array_add (screens, read_screen (&reader, rule));
      }

  return screens;
}

/* The protection duty from the highest layer that gives it a headline, or NULL if none does. */
static const SafeguardRule *
find_danger (const GArray *duties)
{
  for (guint i = 0; i < duties->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (duties, SafeguardRule, i);

      if (strcmp (rule->id, PROTECTION) != 0)
        continue;
      while (rule != NULL && safeguard_node_get (rule->node, "headline") == NULL)
        rule = rule->below;
      return rule;
    }

  return NULL;
}

SafeguardScreen *
safeguard_screen_read_danger (const SafeguardLayers *layers)
{
  /* Any errors were reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) duties = safeguard_layers_collect (layers, "thresholds.duties", log);
  g_autoptr (GArray) steps = safeguard_layers_collect (layers, "thresholds.steps", log);
  const SafeguardRule *rule = find_danger (duties);
  const Reader reader = {steps, NULL, log, TRUE};

  if (rule == NULL)
    return NULL;

  SafeguardScreen *screen = g_new0 (SafeguardScreen, 1);

  read_words (&reader, rule->node, screen);
  screen->citations = safeguard_pack_read_citations (rule->pack, rule->node, log);

  return screen;
}
