/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws the stages of a review or a dispute. */
#include "safeguard-picture-private.h"

#include "safeguard-list-private.h"
#include "safeguard-proceeding-private.h"

/* --- the stages so far, as a timeline */

/* "since Fri 11 Oct 2019", "Mon 7 Oct 2019 to Fri 11 Oct 2019" */
static char *
say_visit (const SafeguardVisit *visit, gboolean closed)
{
  g_autofree char *entered = safeguard_moment_to_text (&visit->entered);
  g_autofree char *left = visit->left.day != 0 ? safeguard_moment_to_text (&visit->left) : NULL;

  if (left != NULL)
    return g_strdup_printf ("%s to %s", entered, left);

  return g_strdup_printf (closed ? "from %s" : "CURRENT STAGE, since %s", entered);
}

static char *
name_holder (SafeguardProceedingRuling *self, guint stage, SafeguardDayNumber day)
{
  char *name
      = safeguard_stage_rule_name_holders (safeguard_procedure_get_stage (self->procedure, stage),
                                           safeguard_procedure_peek_actors (self->procedure), day);

  if (name != NULL && *name == '\0')
    g_clear_pointer (&name, g_free);

  return name;
}

void
safeguard_timeline_add_visits (SafeguardTimeline *timeline, SafeguardProceedingRuling *self)
{
  const SafeguardProgress *progress = self->progress;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardVisit, visit, progress->visits)
    {
      SafeguardSpan span = {
          .strand = "Chronology",
          .name = g_strdup (safeguard_procedure_get_stage (self->procedure, visit->stage)->name),
          .says = say_visit (visit, progress->outcome != NULL),
          .more = name_holder (self, visit->stage, visit->entered.day),
          .from = visit->entered.day,
          .until = visit->left.day != 0 ? visit->left.day : progress->closed.day,
          .stays = TRUE,
          .runs = visit->left.day == 0 && progress->outcome == NULL,
      };

      safeguard_timeline_add (timeline, &span);
    }
}

/* --- an escalation process */

/* The last stay in each stage, or NULL; (transfer container). */
static const SafeguardVisit **
find_last_visits (const SafeguardProceedingRuling *self)
{
  const SafeguardVisit **last
      = g_new0 (const SafeguardVisit *, safeguard_procedure_get_n_stages (self->procedure) + 1);
  const GArray *visits = self->progress->visits;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardVisit, visit, visits)
    last[visit->stage] = visit;

  return last;
}

static gboolean
may_come_next (const SafeguardProceedingRuling *self, guint stage)
{
  int here = self->progress->stage;

  return here != SAFEGUARD_NO_STAGE && self->progress->outcome == NULL && here != (int)stage
         && safeguard_stage_rule_leads_to (
             safeguard_procedure_get_stage (self->procedure, (guint)here), stage);
}

/* Each stage starts where the last one ends, and the current one is marked. */
void
safeguard_picture_add_ladder (SafeguardSvg *svg, SafeguardRuling *ruling)
{
  static const char *const words[SAFEGUARD_N_MARKS] = {
      [SAFEGUARD_MARK_FULL] = "reached",
      [SAFEGUARD_MARK_OPEN] = "not reached",
      [SAFEGUARD_MARK_TO_COME] = "may come next",
      [SAFEGUARD_MARK_EVENT] = "current stage",
  };
  SafeguardProceedingRuling *self = SAFEGUARD_PROCEEDING_RULING (ruling);
  guint n = safeguard_procedure_get_n_stages (self->procedure);
  g_autofree const SafeguardVisit **last = find_last_visits (self);
  SafeguardDayNumber day = safeguard_proceeding_ruling_get_day (self);

  if (n == 0)
    return;
  safeguard_svg_begin_rows (svg, "Escalation process");
  for (guint i = 0; i < n; i++)
    {
      gboolean next = may_come_next (self, i);
      gboolean here = self->progress->stage == (int)i && self->progress->outcome == NULL;
      g_autofree char *name = g_strdup_printf (
          "%u. %s", i + 1, safeguard_procedure_get_stage (self->procedure, i)->name);
      g_autofree char *holder = name_holder (self, i, last[i] != NULL ? last[i]->entered.day : day);
      g_autofree char *says = last[i] != NULL ? say_visit (last[i], self->progress->outcome != NULL)
                              : next          ? g_strdup ("may come next")
                                              : g_strdup ("not reached");
      SafeguardSvgRow row
          = {.name = name, .says = says, .more = holder, .alarm = FALSE, .n_lines = 1};
      int from = safeguard_svg_scale (i, 0, n), to = safeguard_svg_scale (i + 1, 0, n);

      safeguard_svg_begin_row (svg, &row);
      safeguard_svg_draw (svg,
                          last[i] != NULL ? SAFEGUARD_MARK_FULL
                          : next          ? SAFEGUARD_MARK_TO_COME
                                          : SAFEGUARD_MARK_OPEN,
                          from, to, 0);
      if (here)
        safeguard_svg_draw (svg, SAFEGUARD_MARK_EVENT, 0, (from + to) / 2, 0);
      safeguard_svg_end_row (svg);
    }
  safeguard_svg_end_rows (svg);
  safeguard_svg_add_key (svg, words);
}
