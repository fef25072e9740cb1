/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a step of the advice about a child, and turns it into a step of a summary. */
#include "safeguard-duty-step-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-pack-private.h"
#include "safeguard-whom-to-ring-private.h"

static void
clear_step (gpointer data)
{
  SafeguardDutyStep *self = data;

  g_free (self->id);
  g_free (self->act);
  g_free (self->after_headline);
  g_free (self->done);
  g_free (self->who);
  g_free (self->by);
  g_free (self->clock);
  g_free (self->counts_from);
  g_free (self->done_by);
  g_strfreev (self->ended_by);
  g_clear_object (&self->citations);
}

void
safeguard_duty_step_unref (gpointer self)
{
  g_atomic_rc_box_release_full (self, clear_step);
}

static SafeguardUrgency
read_urgency (const SafeguardDutyStep *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  static const char *const names[] = {"next", "by", "today", "now", NULL};

  if (node != NULL)
    return (SafeguardUrgency)(safeguard_node_as_choice (node, names, log) + 1);
  if (self->by == NULL || self->clock != NULL)
    return SAFEGUARD_URGENCY_NEXT;

  return g_str_equal (self->by, "now") ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_TODAY;
}

/* Packs from before 1.4 have none of the keys that put a step on a checklist. */
static void
add_defaults (SafeguardDutyStep *self)
{
  static const struct
  {
    const char *clock, *fact;
  } starts[] = {
      {"fgm-report", "fgm-found"},
      {"lado-informed", "allegation-against-staff"},
      {"return-home-interview", "child-back"},
  };

  self->has_default_id = self->id == NULL;
  self->outlasts_closure
      = self->has_default_id && self->urgency == SAFEGUARD_URGENCY_NOW && !self->contacts;
  if (self->id == NULL)
    self->id = g_strdup_printf ("step-%08x", g_str_hash (self->act));
  if (self->done_by == NULL && g_str_equal (self->id, "strategy-discussion"))
    self->done_by = g_strdup (self->id);
  for (guint i = 0; self->counts_from == NULL && i < G_N_ELEMENTS (starts); i++)
    if (g_strcmp0 (self->clock, starts[i].clock) == 0)
      self->counts_from = g_strdup (starts[i].fact);
}

static char *
dup_text (const SafeguardNode *node, const char *key, SafeguardIssueLog *log)
{
  return g_strdup (safeguard_node_as_text (safeguard_node_get (node, key), log));
}

static char *
dup_id (const SafeguardNode *node, const char *key, SafeguardIssueLog *log)
{
  return g_strdup (safeguard_node_as_id (safeguard_node_get (node, key), log));
}

static SafeguardDutyStep *
read_step (SafeguardPack *pack, const SafeguardNode *node, const char *id, SafeguardIssueLog *log)
{
  if (!safeguard_node_check_keys (node, safeguard_pack_duty_step_keys, log)
      || safeguard_node_require_text (node, "do", log) == NULL)
    return NULL;

  SafeguardDutyStep *self = g_atomic_rc_box_new0 (SafeguardDutyStep);
  g_autofree const char **ended_by
      = safeguard_node_as_texts (safeguard_node_get (node, "ended-by"), log);

  self->id = id != NULL ? g_strdup (id) : dup_id (node, "id", log);
  self->act = dup_text (node, "do", log);
  self->after_headline = dup_text (node, "after-headline", log);
  self->done = dup_text (node, "done", log);
  self->who = dup_text (node, "who", log);
  self->by = dup_text (node, "by", log);
  self->clock = dup_id (node, "clock", log);
  self->counts_from = dup_id (node, "counts-from", log);
  self->done_by = dup_id (node, "done-by", log);
  self->ended_by = g_strdupv ((char **)ended_by);
  self->urgency = read_urgency (self, safeguard_node_get (node, "urgency"), log);
  self->anywhere = safeguard_step_read_anywhere (node, log);
  self->not_for = safeguard_step_read_not_for (node, log);
  self->to_officer = g_strcmp0 (safeguard_node_say (node, "contact"), SAFEGUARD_ALLEGATIONS) == 0;
  if (!self->to_officer)
    safeguard_node_as_boolean (safeguard_node_get (node, "contact"), log, &self->contacts);
  safeguard_node_as_boolean (safeguard_node_get (node, "office-hours"), log,
                             &self->in_office_hours);
  if (pack != NULL && safeguard_node_get (node, "cite") != NULL)
    self->citations = safeguard_pack_read_citations (pack, node, log);
  add_defaults (self);
  safeguard_node_as_boolean (safeguard_node_get (node, "outlasts-closure"), log,
                             &self->outlasts_closure);

  return self;
}

SafeguardDutyStep *
safeguard_duty_step_read (SafeguardPack *pack,
                          const SafeguardNode *node,
                          const GArray *common,
                          SafeguardIssueLog *log)
{
  if (node->kind != SAFEGUARD_NODE_SCALAR)
    return read_step (pack, node, NULL, log);
  for (guint i = 0; i < common->len; i++)
    if (g_strcmp0 (g_array_index (common, SafeguardRule, i).id, node->text) == 0)
      return read_step (g_array_index (common, SafeguardRule, i).pack,
                        g_array_index (common, SafeguardRule, i).node, node->text, log);
  safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                           "there is no step called '%.60s' under thresholds.steps", node->text);

  return NULL;
}

SafeguardSummaryStep *
safeguard_duty_step_show (const SafeguardDutyStep *self,
                          gboolean is_past,
                          const char *by,
                          SafeguardClock *clock,
                          const char *contact)
{
  const char *when = self->by != NULL ? self->by : by;
  g_autofree char *past_act = is_past ? safeguard_advice_word_as_past (self->act) : NULL;
  g_autofree char *past_when = is_past ? safeguard_advice_word_as_past (when) : NULL;
  SafeguardSummaryStep *step = safeguard_summary_step_new_timed (
      is_past ? past_act : self->act, self->who, is_past ? past_when : when, clock, contact);
  SafeguardStepSource *source = &step->source;

  step->anywhere = self->anywhere;
  step->rule = g_strdup (self->id);
  step->event = g_strdup (self->done_by);
  step->urgency = self->urgency;
  g_set_object (&step->citations, self->citations);
  source->step = g_atomic_rc_box_acquire ((gpointer)self);
  source->done = g_strdup (self->done);
  source->calls_social_care = self->contacts && contact != NULL;

  return step;
}

SafeguardSummaryStep *
safeguard_summary_find_step (const SafeguardSummaryParts *parts, const char *rule)
{
  for (guint i = 0; i < parts->steps->len; i++)
    if (g_strcmp0 (((SafeguardSummaryStep *)parts->steps->pdata[i])->rule, rule) == 0)
      return parts->steps->pdata[i];

  return NULL;
}
