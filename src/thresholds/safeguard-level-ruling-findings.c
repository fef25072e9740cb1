/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-level-ruling-private.h"

#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-table-private.h"

static void
add (GPtrArray *out, SafeguardFinding *finding)
{
  g_ptr_array_add (out, finding);
}

/* The facts behind the state of a row; (transfer full), ends in NULL. */
static char **
facts_of (SafeguardLevelRuling *self, const SafeguardDecisionTable *table, guint position)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  g_autoptr (SafeguardTableTrace) trace = safeguard_table_trace_row (table, self->facts, position);

  for (guint i = 0; i < trace->needs->len; i++)
    {
      guint fact = g_array_index (trace->needs, SafeguardTableNeed, i).fact;

      g_strv_builder_add (ids,
                          safeguard_vocabulary_get_fact (self->thresholds->vocabulary, fact)->id);
    }

  return g_strv_builder_end (ids);
}

static void
add_danger (SafeguardLevelRuling *self, GPtrArray *out)
{
  const SafeguardRoute *route = &self->thresholds->emergency;

  /* A note can suggest danger under a policy that has no rule for it. */
  if (self->harm.danger == SAFEGUARD_ANSWER_UNDECIDED
      || (self->thresholds->danger == NULL && self->duty == NULL))
    {
      add (out, safeguard_finding_new ("no-emergency-route", NULL, NULL, NULL));
      return;
    }
  if (self->harm.danger == SAFEGUARD_ANSWER_NO)
    return;

  SafeguardDuty *duty = self->harm.danger == SAFEGUARD_ANSWER_YES ? self->duty : NULL;
  const char *act = duty != NULL ? safeguard_duty_get_act (duty) : route->name;
  g_auto (GStrv) facts
      = duty != NULL ? safeguard_duties_list_reasons (self->thresholds->duties, self->in_law, duty)
                     : facts_of (self, self->thresholds->danger, 0);
  add (out, safeguard_finding_new (
                self->harm.danger == SAFEGUARD_ANSWER_YES ? "immediate-danger"
                                                          : "immediate-danger-unknown",
                route->citations, (const char *const *)facts, "route", act, NULL));
}

/* A finding about the signs of harm that are known. */
static SafeguardFinding *
find_of_signs (SafeguardLevelRuling *self, const char *code)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  g_auto (GStrv) signs = safeguard_signs_list (safeguard_duties_peek_signs (duties), self->facts);
  /* A note can hint at harm without naming a sign. */
  g_autofree char *words = signs[0] != NULL ? safeguard_vocabulary_name_facts (self->thresholds->vocabulary, (const char *const *)signs) : g_strdup (safeguard_phrase ("note-possible-harm"));
  SafeguardDuty *enquiries = safeguard_duties_find (duties, SAFEGUARD_DUTY_ENQUIRIES);

  return safeguard_finding_new (code,
                                enquiries != NULL ? safeguard_duty_get_citations (enquiries) : NULL,
                                (const char *const *)signs, "signs", words, NULL);
}

static void
add_duty (SafeguardLevelRuling *self, SafeguardDuty *duty, GPtrArray *out)
{
  if (duty == NULL || safeguard_duty_get_act (duty) == NULL
      || safeguard_duty_get_who (duty) == NULL)
    return;

  g_auto (GStrv) reasons
      = safeguard_duties_list_reasons (self->thresholds->duties, self->in_law, duty);

  add (out, safeguard_finding_new (
                "duty-owed", safeguard_duty_get_citations (duty), (const char *const *)reasons,
                "name", safeguard_duty_get_name (duty), "act", safeguard_duty_get_act (duty), "who",
                safeguard_duty_get_who (duty), NULL));
}

/* What holds in any area, and the question that comes before it. */
static void
add_owed (SafeguardLevelRuling *self, GPtrArray *out)
{
  for (guint i = 0; self->not_understood[i] != NULL; i++)
    add (out, safeguard_finding_new ("not-understood", NULL, NULL, "told", self->not_understood[i],
                                     NULL));
  if (safeguard_level_ruling_asks_harm_first (self))
    add (out, find_of_signs (self, "harm-comes-first"));
  if (self->harm.stands && self->harm.answer != SAFEGUARD_ANSWER_YES)
    add (out, find_of_signs (self, "sign-stands"));
  if (self->harm.sign && self->harm.answer == SAFEGUARD_ANSWER_NO && !self->harm.stands
      && self->judgements == NULL)
    add (out, safeguard_finding_new ("harm-ruled-out", NULL, NULL, NULL));
  add_duty (self, self->duty, out);
  for (guint i = 0; i < g_list_model_get_n_items (self->also_owed); i++)
    add_duty (self, safeguard_list_peek (self->also_owed, i), out);
}

/* Danger and duties come from the cautious result. A finding is verified only if the confirmed
 * facts give it too. These are the first findings, so @out is empty. */
static void
add_advice (SafeguardLevelRuling *self, GPtrArray *out)
{
  add_danger (safeguard_level_ruling_peek_advice (self), out);
  add_owed (safeguard_level_ruling_peek_advice (self), out);
  if (self->cautious == NULL)
    return;

  g_autoptr (GPtrArray) confirmed = g_ptr_array_new_with_free_func (g_object_unref);

  add_danger (self, confirmed);
  add_owed (self, confirmed);
  safeguard_findings_mark_unconfirmed (out, confirmed);
}

/* What the level rests on; where harm that is likely raised it, that. */
static char **
reasons_of_level (SafeguardLevelRuling *self)
{
  guint position = (guint)self->match->winner;
  SafeguardDuty *duty = self->duty;

  return safeguard_match_get_state (self->match, position) == SAFEGUARD_ROW_STATE_YES
                 || duty == NULL
             ? facts_of (self, self->thresholds->table, position)
             : safeguard_duties_list_reasons (self->thresholds->duties, self->in_law, duty);
}

static void
add_duties (SafeguardLevelRuling *self,
            const SafeguardLevelRow *row,
            const char *const *facts,
            GPtrArray *out)
{
  SafeguardThresholds *thresholds = self->thresholds;

  if (row->statute != NULL)
    add (out, safeguard_finding_new ("statute-applies", row->citations, facts, "statute",
                                     safeguard_thresholds_name (thresholds, row->statute), NULL));
  if (row->assessment != NULL && row->coordinator != NULL)
    add (out, safeguard_finding_new (
                  "assessment-required", row->citations, facts, "assessment",
                  safeguard_thresholds_name (thresholds, row->assessment), "coordinator",
                  safeguard_thresholds_name (thresholds, row->coordinator), NULL));
  else if (row->assessment != NULL)
    add (out, safeguard_finding_new (
                  "assessment-required-no-coordinator", row->citations, facts, "assessment",
                  safeguard_thresholds_name (thresholds, row->assessment), NULL));
}

/* What facts that are not known could still bring: a higher level, or further duties at this one. A
 * reading that is disputed is not a fact, and said elsewhere. */
static void
add_open_rows (SafeguardLevelRuling *self, const SafeguardLevelRow *winner, GPtrArray *out)
{
  int highest = MAX (safeguard_level_get_number (winner->level),
                     safeguard_level_ruling_get_highest_possible (self));

  for (gint32 i = 0; i < self->match->winner; i++)
    {
      guint index = safeguard_table_get_row (self->thresholds->table, (guint)i)->index;
      const SafeguardLevelRow *row = g_ptr_array_index (self->thresholds->rows, index);

      if (safeguard_match_get_state (self->match, (guint)i) != SAFEGUARD_ROW_STATE_OPEN)
        continue;
      if (row->level == winner->level)
        add (out, safeguard_finding_new ("further-duties-possible", row->citations, NULL, "row",
                                         row->id, NULL));
      highest = MAX (highest, safeguard_level_get_number (row->level));
    }

  g_autofree char *level = g_strdup_printf ("%d", highest);
  if (highest > safeguard_level_get_number (winner->level))
    add (out, safeguard_finding_new ("level-may-be-higher", NULL, NULL, "level", level, NULL));
}

const char *
safeguard_level_ruling_peek_level_code (SafeguardLevelRuling *self)
{
  if (safeguard_level_ruling_peek_row (self) == NULL)
    return NULL;
  if (self->match->outcome != SAFEGUARD_OUTCOME_DISPUTED)
    return "level-decided";

  return self->thresholds->in_part ? "level-so-far" : "level-at-least";
}

/* The rule that prevails, and the duties of every rule of that level that is met. */
static void
add_decided (SafeguardLevelRuling *self, const SafeguardLevelRow *winner, GPtrArray *out)
{
  g_autofree char *level = g_strdup_printf ("%d", safeguard_level_get_number (winner->level));
  g_auto (GStrv) facts = reasons_of_level (self);
  gint32 last_rank = 0;

  add (out,
       safeguard_finding_new (safeguard_level_ruling_peek_level_code (self), winner->citations,
                              (const char *const *)facts, "level", level, "name",
                              safeguard_level_get_name (winner->level), "row", winner->id, NULL));
  for (guint i = 0; i < safeguard_decision_table_get_n_rows (self->thresholds->table); i++)
    {
      const SafeguardLevelRow *row = safeguard_level_ruling_peek_met (self, i);
      gint32 rank = safeguard_table_get_row (self->thresholds->table, i)->rank;

      if (row == NULL || rank == last_rank)
        continue;

      g_auto (GStrv) used = facts_of (self, self->thresholds->table, i);
      add_duties (self, row, (const char *const *)used, out);
      last_rank = rank;
    }
  add_open_rows (self, winner, out);
}

static void
add_level (SafeguardLevelRuling *self, GPtrArray *out)
{
  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);

  if (row != NULL)
    add_decided (self, row, out);
  else if (self->match->possible == SAFEGUARD_NO_ROW)
    add (out, safeguard_finding_new ("level-undecided", NULL, NULL, NULL));
  else if (self->match->outcome != SAFEGUARD_OUTCOME_DISPUTED)
    add (out, safeguard_finding_new ("level-undetermined", NULL, NULL, NULL));
}

static void
add_disputes (SafeguardLevelRuling *self, GPtrArray *out)
{
  guint n = self->match->winner != SAFEGUARD_NO_ROW
                ? (guint)self->match->winner
                : safeguard_decision_table_get_n_rows (self->thresholds->table);

  for (guint i = 0; i < n; i++)
    {
      const SafeguardTableRow *row = safeguard_table_get_row (self->thresholds->table, i);
      const SafeguardLevelRow *level_row = g_ptr_array_index (self->thresholds->rows, row->index);

      if (safeguard_match_get_state (self->match, i) == SAFEGUARD_ROW_STATE_DISPUTED)
        add (out, safeguard_finding_new ("reading-disputed", level_row->citations, NULL, "row",
                                         row->id, NULL));
    }
}

static void
add_route (SafeguardLevelRuling *self, GPtrArray *out)
{
  const SafeguardRoute *route = safeguard_level_ruling_peek_route (self);

  if (route != NULL && !safeguard_level_ruling_is_emergency (self))
    add (out, safeguard_finding_new ("route", route->citations, NULL, "route", route->name, NULL));
}

/* Whether there is a level to hold a judgement against: one that is settled, or the least that an
 * area's document, read in part, says that it is. */
static gboolean
is_ruled (SafeguardLevelRuling *self)
{
  return safeguard_level_ruling_peek_row (self) != NULL
         && (self->match->outcome == SAFEGUARD_OUTCOME_DECIDED || self->thresholds->in_part);
}

/* Which finding a judgement is. Where the rules do not decide, it can only lie below what is open.
 */
static const char *
judgement_code (SafeguardLevelRuling *self, int decided)
{
  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);
  int ruled = row != NULL ? safeguard_level_get_number (row->level) : 0;

  if (!is_ruled (self))
    return decided < safeguard_level_ruling_get_highest_possible (self) ? "judgement-below-possible"
                                                                        : "judgement-differs";

  return decided == ruled  ? "judgement-agrees"
         : decided < ruled ? "judgement-lower"
                           : "judgement-differs";
}

/* What was decided after signs of harm were weighed, and whether that ends their question. */
static void
add_decision (SafeguardLevelRuling *self, SafeguardJudgement *judgement, GPtrArray *out)
{
  SafeguardDuty *duty = safeguard_judgement_find_duty (judgement, self->thresholds);
  const char *level = safeguard_judgement_get_level_name (judgement);
  const char *const *signs = safeguard_judgement_get_signs (judgement);
  g_autofree char *words = safeguard_vocabulary_name_facts (self->thresholds->vocabulary, signs);

  add (out, safeguard_finding_new (
                signs[0] == NULL                                    ? "decision-without-sign"
                : safeguard_level_ruling_is_ended (self, judgement) ? "decision-on-signs"
                                                                    : "decision-leaves-signs",
                NULL, signs, "by", safeguard_judgement_get_by (judgement), "duty",
                level != NULL ? level : safeguard_duty_get_name (duty), "when",
                safeguard_judgement_get_when_text (judgement), "signs", words, NULL));
}

static void
add_judgement (SafeguardLevelRuling *self, SafeguardJudgement *judgement, GPtrArray *out)
{
  if (safeguard_judgement_get_level (judgement) == 0)
    {
      add_decision (self, judgement, out);
      return;
    }

  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);
  gboolean lower
      = is_ruled (self)
        && safeguard_judgement_get_level (judgement) < safeguard_level_get_number (row->level);
  const char *least = self->match->outcome == SAFEGUARD_OUTCOME_DECIDED || lower ? "" : "at least ";
  g_autofree char *level = g_strdup_printf ("%d", safeguard_judgement_get_level (judgement));
  g_autofree char *possible
      = g_strdup_printf ("level %d", safeguard_level_ruling_get_highest_possible (self));
  g_autofree char *ruled
      = is_ruled (self)
            ? g_strdup_printf ("%slevel %d", least, safeguard_level_get_number (row->level))
            : g_strdup ("no definite level");

  add (out,
       safeguard_finding_new (judgement_code (self, safeguard_judgement_get_level (judgement)),
                              NULL, NULL, "by", safeguard_judgement_get_by (judgement), "level",
                              level, "when", safeguard_judgement_get_when_text (judgement), "ruled",
                              ruled, "possible", possible, NULL));
}

static void
add_sources (SafeguardLevelRuling *self, GPtrArray *out)
{
  SafeguardThresholds *thresholds = self->thresholds;
  guint n = thresholds->summary_citations != NULL
                ? g_list_model_get_n_items (thresholds->summary_citations)
                : 0;

  if (thresholds->sharing != NULL)
    add (out, safeguard_finding_new ("sharing", thresholds->sharing_citations, NULL, "sharing",
                                     thresholds->sharing, NULL));
  if (thresholds->consent != NULL)
    add (out, safeguard_finding_new ("consent", thresholds->consent_citations, NULL, "consent",
                                     thresholds->consent, NULL));
  else
    add (out, safeguard_finding_new ("no-consent-rule", NULL, NULL, NULL));
  if (n > 0)
    add (out, safeguard_finding_new ("summary-of-longer-document", thresholds->summary_citations,
                                     NULL, "document",
                                     safeguard_citation_get_document (
                                         safeguard_list_peek (thresholds->summary_citations, 0)),
                                     NULL));
}

void
safeguard_level_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardLevelRuling *self = SAFEGUARD_LEVEL_RULING (ruling);
  guint n_judgements = self->judgements != NULL ? g_list_model_get_n_items (self->judgements) : 0;

  add_advice (self, out);
  add_level (self, out);
  safeguard_started_clocks_add_failures (&safeguard_level_ruling_peek_advice (self)->clocks, out);
  add_disputes (self, out);
  add_route (self, out);
  for (guint i = 0; i < n_judgements; i++)
    add_judgement (self, safeguard_list_peek (self->judgements, i), out);
  add_sources (self, out);
}
