/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-level-ruling-private.h"

#include "safeguard-counts-as-private.h"
#include "safeguard-list-private.h"
#include "safeguard-table-private.h"
#include "safeguard-level-fallback-private.h"
#include "safeguard-level-outside-england-private.h"
#include "safeguard-question-private.h"

/**
 * SafeguardLevelRuling:
 *
 * Which level of need the recorded facts amount to under an area's published
 * arrangements, and what follows: statute, assessment, coordinator, route.
 *
 * The level is the highest whose rule is met for certain. Facts that are not
 * known never lower it; [method@LevelRuling.get_highest_possible] says what they
 * could still make it. Immutable; may be shared between threads.
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardLevelRuling, safeguard_level_ruling, SAFEGUARD_TYPE_RULING)

static void
safeguard_level_ruling_finalize (GObject *object)
{
  SafeguardLevelRuling *self = SAFEGUARD_LEVEL_RULING (object);

  g_clear_object (&self->thresholds);
  g_clear_pointer (&self->facts, safeguard_facts_free);
  g_clear_pointer (&self->in_law, safeguard_facts_free);
  g_clear_pointer (&self->match, g_free);
  g_clear_object (&self->judgements);
  g_free (self->decided);
  g_clear_object (&self->duty);
  g_clear_object (&self->also_owed);
  g_slist_free_full (self->ended, g_object_unref);
  g_clear_pointer (&self->not_understood, g_strfreev);
  g_clear_object (&self->cautious);
  g_clear_object (&self->suggested_level);
  safeguard_started_clocks_clear (&self->clocks);

  G_OBJECT_CLASS (safeguard_level_ruling_parent_class)->finalize (object);
}

#define LEVEL_FACTS_KEY "safeguard-level-facts"

static char *
level_answer (gint32 rank, gconstpointer rules)
{
  int level = safeguard_rank_to_level (rank);

  return level >= 0 && level <= 9 ? g_strnfill (1, (char)('0' + level))
                                  : g_strdup_printf ("%d", level);
}

SafeguardExplained
safeguard_level_ruling_explain (SafeguardLevelRuling *self)
{
  SafeguardFacts *general = g_object_get_data (G_OBJECT (self), LEVEL_FACTS_KEY);

  return (SafeguardExplained){self->thresholds->table, general != NULL ? general : self->facts,
                              level_answer, self->thresholds, TRUE};
}

static void
safeguard_level_ruling_add_clocks (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardLevelRuling *self = SAFEGUARD_LEVEL_RULING (ruling);

  safeguard_started_clocks_add_clocks (&safeguard_level_ruling_peek_advice (self)->clocks, out);
}

/* Once a referral is advised, a question that leads only to a lower duty makes the form longer.
 * It stays if the council has put it in its order of questions. */
static void
add_duty_questions (SafeguardLevelRuling *self, GPtrArray *out)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  const SafeguardVocabulary *vocabulary = self->thresholds->vocabulary;

  safeguard_duties_add_questions (duties, self->in_law, out);
  for (guint i = out->len; self->action >= SAFEGUARD_ACTION_REFER_TODAY && i > 0; i--)
    {
      const char *const *to = safeguard_question_get_to (out->pdata[i - 1]);
      int fact
          = safeguard_vocabulary_find (vocabulary, safeguard_question_get_fact (out->pdata[i - 1]));

      while (*to != NULL
             && safeguard_duties_find_place (duties, safeguard_duties_find (duties, *to))
                    >= safeguard_duties_find_place (duties, self->duty))
        to++;
      if (*to == NULL
          && (fact == SAFEGUARD_NO_FACT
              || safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->rank == 0))
        g_ptr_array_remove_index (out, i - 1);
    }
}

/* Whether a more general question covers @question, and the area does not ask it separately. */
static gboolean
is_covered (const SafeguardThresholds *thresholds, SafeguardQuestion *question)
{
  int fact
      = safeguard_vocabulary_find (thresholds->vocabulary, safeguard_question_get_fact (question));
  const SafeguardSigns *signs = safeguard_duties_peek_signs (thresholds->duties);

  return fact != SAFEGUARD_NO_FACT && safeguard_signs_is_particular (signs, (guint)fact)
         && !safeguard_duties_is_about_harm (thresholds->duties, (guint)fact)
         && !safeguard_table_uses (thresholds->table, (guint)fact)
         && safeguard_vocabulary_get_fact (thresholds->vocabulary, (guint)fact)->rank == 0;
}

static void
add_own_questions (SafeguardLevelRuling *self, GPtrArray *out)
{
  SafeguardExplained explained = safeguard_level_ruling_explain (self);
  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);
  g_autoptr (GPtrArray) others = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree char *from
      = row != NULL ? g_strdup_printf ("%d", safeguard_level_get_number (row->level)) : NULL;

  safeguard_level_ruling_ask_of_safety (self, from, out);
  if (safeguard_decision_table_get_n_rows (self->thresholds->table) > 0
      && !self->thresholds->suggested)
    safeguard_explained_add_questions (&explained, from, others);
  else
    add_duty_questions (self, others);

  guint first = out->len;
  for (guint i = 0; i < others->len; i++)
    {
      SafeguardQuestion *question = g_ptr_array_index (others, i);

      /* Police protection, say, is known or it is not; nobody is asked about it out of the blue. */
      if (!safeguard_questions_include (out, first, safeguard_question_get_fact (question))
          && !safeguard_duties_is_told (self->thresholds->duties,
                                        safeguard_question_get_fact (question)))
        g_ptr_array_add (out, g_object_ref (question));
    }
  safeguard_level_ruling_ask_what_could_raise (self, from, out);
  for (guint i = out->len; i-- > first;)
    if (is_covered (self->thresholds, out->pdata[i]))
      g_ptr_array_remove_index (out, i);
}

static void
safeguard_level_ruling_add_questions (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardLevelRuling *self = SAFEGUARD_LEVEL_RULING (ruling);

  add_own_questions (safeguard_level_ruling_peek_advice (self), out);
  if (self->cautious != NULL)
    safeguard_level_ruling_ask_about_notes (self, out);
}

/* Whether the document leaves open a row that could still prevail: how one below it reads leads
 * nobody to act otherwise. */
static gboolean
matters (SafeguardLevelRuling *self, const char *gap)
{
  gint32 end = self->match->winner != SAFEGUARD_NO_ROW
                   ? self->match->winner
                   : (gint32)safeguard_decision_table_get_n_rows (self->thresholds->table);

  for (gint32 i = 0; i < end; i++)
    if (g_strcmp0 (safeguard_table_get_row (self->thresholds->table, (guint)i)->gap, gap) == 0)
      return TRUE;

  return FALSE;
}

static void
safeguard_level_ruling_add_undecided (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardLevelRuling *self = SAFEGUARD_LEVEL_RULING (ruling);
  SafeguardExplained explained = safeguard_level_ruling_explain (self);
  g_autoptr (GPtrArray) gaps = g_ptr_array_new_with_free_func (g_object_unref);

  safeguard_explained_add_undecided (&explained, self->thresholds->gaps, gaps);
  for (guint i = 0; i < gaps->len; i++)
    if (matters (self, safeguard_gap_get_id (g_ptr_array_index (gaps, i))))
      g_ptr_array_add (out, g_object_ref (g_ptr_array_index (gaps, i)));
  if (self->match->outcome == SAFEGUARD_OUTCOME_UNDECIDED)
    safeguard_silences_add (self->thresholds->silences, self->facts, self->thresholds->gaps, out);
}

static gboolean
safeguard_level_ruling_write_summary (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardLevelRuling *self = SAFEGUARD_LEVEL_RULING (ruling);

  return self->write_summary != NULL && self->write_summary (self, out);
}

static void
safeguard_level_ruling_class_init (SafeguardLevelRulingClass *klass)
{
  static const char *const sections[] = {"thresholds", NULL};
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_level_ruling_finalize;
  ruling_class->add_findings = safeguard_level_ruling_add_findings;
  ruling_class->add_clocks = safeguard_level_ruling_add_clocks;
  ruling_class->add_questions = safeguard_level_ruling_add_questions;
  ruling_class->add_undecided = safeguard_level_ruling_add_undecided;
  ruling_class->summarise = safeguard_level_ruling_summarise;
  ruling_class->write_summary = safeguard_level_ruling_write_summary;
  ruling_class->has_own_summary = TRUE;
  ruling_class->write_result = safeguard_level_ruling_write_result;
  ruling_class->sections = sections;
  ruling_class->kind = "level";
  ruling_class->take_stance = safeguard_level_ruling_take_stance;
}

static void
safeguard_level_ruling_init (SafeguardLevelRuling *self)
{
  safeguard_started_clocks_init (&self->clocks);
}

static void
start_begun (SafeguardLevelRuling *self, SafeguardRecord *record, const char *id)
{
  SafeguardTimescales *timescales = self->thresholds->timescales;

  if (g_strv_contains (safeguard_timescales_get_ids (timescales), id))
    safeguard_started_clocks_start_begun (&self->clocks, timescales, id, record,
                                          &SAFEGUARD_RULING (self)->at);
}

/* What else is owed has a day once it began: a child came back, or is in police protection. */
static void
start_clocks_beside (SafeguardLevelRuling *self, SafeguardRecord *record)
{
  g_autoptr (GPtrArray) beside
      = safeguard_duties_list_clocks_beside (self->thresholds->duties, self->in_law);

  for (guint i = 0; i < g_list_model_get_n_items (self->also_owed); i++)
    {
      const char *const *ids
          = safeguard_duty_peek_clocks (safeguard_list_peek (self->also_owed, i));

      for (guint j = 0; ids != NULL && ids[j] != NULL; j++)
        start_begun (self, record, ids[j]);
    }
  for (guint i = 0; i < beside->len; i++)
    start_begun (self, record, g_ptr_array_index (beside, i));
}

/* The clocks of every rule of the level that is met: where duties differ within a level, none hides
 * another. Without an event that could start one there is nothing to time. */
static void
start_clocks (SafeguardLevelRuling *self, SafeguardRecord *record)
{
  if (safeguard_record_get_n_events (record) == 0)
    return;

  for (guint i = 0; i < safeguard_decision_table_get_n_rows (self->thresholds->table); i++)
    {
      const SafeguardLevelRow *row = safeguard_level_ruling_peek_met (self, i);

      if (row != NULL && !self->thresholds->suggested)
        safeguard_started_clocks_start (&self->clocks, self->thresholds->timescales,
                                        (const char *const *)row->clocks, record,
                                        &SAFEGUARD_RULING (self)->at);
    }
  /* What the law starts runs beside the clocks that the area's own rule starts. */
  if (self->duty != NULL)
    safeguard_started_clocks_start (&self->clocks, self->thresholds->timescales,
                                    safeguard_duty_peek_clocks (self->duty), record,
                                    &SAFEGUARD_RULING (self)->at);
  start_clocks_beside (self, record);
}

/* Takes @facts. */
static SafeguardLevelRuling *
begin (SafeguardThresholds *thresholds,
       SafeguardConcern *concern,
       SafeguardFacts *facts,
       SafeguardMoment at)
{
  SafeguardLevelRuling *self = g_object_new (SAFEGUARD_TYPE_LEVEL_RULING, NULL);

  safeguard_ruling_set_up (SAFEGUARD_RULING (self), thresholds->layers, at);
  self->thresholds = g_object_ref (thresholds);
  self->facts = facts;
  self->reporter = concern->reporter;
  if (concern->history != NULL)
    {
      g_set_object (&self->suggested_level, concern->history->suggested_level);
      self->nothing_fits = concern->history->nothing_fits;
      self->of_signs = concern->history->of_signs;
      self->of_notes = concern->history->of_notes;
    }
  self->reported = concern->history != NULL ? concern->history->reported : 0;
  self->match = g_malloc (safeguard_table_get_match_size (thresholds->table));
  safeguard_level_ruling_add_dated_signs (self, concern);

  return self;
}

/* The general facts go in a copy, so that they are never shown as somebody's answers. */
static void
match_levels (SafeguardLevelRuling *self)
{
  const SafeguardSigns *signs = safeguard_duties_peek_signs (self->thresholds->duties);
  SafeguardFacts *facts = self->facts;

  if (safeguard_signs_have_particular (signs, safeguard_facts_peek_words (facts)))
    {
      facts = safeguard_facts_copy (facts);
      safeguard_signs_add_general (signs, (guint64 *)safeguard_facts_peek_words (facts));
      g_object_set_data_full (G_OBJECT (self), LEVEL_FACTS_KEY, facts,
                              (GDestroyNotify)safeguard_facts_free);
    }
  safeguard_table_match (self->thresholds->table, facts, self->match);
}

static void
evaluate (SafeguardLevelRuling *self, SafeguardConcern *concern)
{
  self->in_law = safeguard_duties_project (self->thresholds->duties, self->facts);
  match_levels (self);
  safeguard_level_ruling_judge_safety (self, concern);
  if (concern->judgements->len > 0)
    self->judgements = safeguard_concern_get_judgements (concern);
  start_clocks (self, SAFEGUARD_RECORD (concern));
}

/* The result that assumes @notes, which must outlive it, as well as the facts of @self. */
static SafeguardLevelRuling *
assume_notes (SafeguardLevelRuling *self, SafeguardConcern *concern, const SafeguardNotes *notes)
{
  SafeguardFacts *facts = safeguard_facts_copy (self->facts);

  safeguard_notes_assume (notes, facts);

  SafeguardLevelRuling *cautious
      = begin (self->thresholds, concern, facts, SAFEGUARD_RULING (self)->at);

  cautious->assumed = notes;
  evaluate (cautious, concern);

  return cautious;
}

/* Whether the notes would call for a referral if nothing had been rejected. */
static gboolean
reads_as_serious (SafeguardLevelRuling *self, SafeguardConcern *concern)
{
  g_autoptr (SafeguardNotes) unchecked = safeguard_notes_copy (SAFEGUARD_CASE (concern)->notes);

  g_ptr_array_set_size (unchecked->rejected, 0);

  g_autoptr (SafeguardNotes) settled = safeguard_notes_settle (unchecked, self->facts);
  g_autoptr (SafeguardLevelRuling) cautious = assume_notes (self, concern, settled);

  return cautious->action >= SAFEGUARD_ACTION_REFER_TODAY;
}

SafeguardLevelRuling *
safeguard_level_ruling_new (SafeguardThresholds *thresholds,
                            SafeguardConcern *concern,
                            SafeguardFacts *facts,
                            SafeguardMoment at)
{
  SafeguardLevelRuling *self = begin (thresholds, concern, facts, at);
  SafeguardNotes *notes = safeguard_notes_settle (SAFEGUARD_CASE (concern)->notes, facts);

  if (notes != NULL)
    {
      SAFEGUARD_RULING (self)->notes = notes;
      /* The policy may refer on a fact that the reader does not rank as harm. */
      if (notes->rejected->len > 0 && !notes->is_set_aside)
        notes->is_set_aside = reads_as_serious (self, concern);
      self->cautious = assume_notes (self, concern, notes);
    }
  evaluate (self, concern);

  return self;
}

SafeguardLevelRuling *
safeguard_level_ruling_peek_advice (SafeguardLevelRuling *self)
{
  return self->cautious != NULL ? self->cautious : self;
}

const SafeguardLevelRow *
safeguard_level_ruling_peek_met (SafeguardLevelRuling *self, guint position)
{
  const SafeguardLevelRow *winner = safeguard_level_ruling_peek_row (self);
  guint index = safeguard_table_get_row (self->thresholds->table, position)->index;
  const SafeguardLevelRow *row = g_ptr_array_index (self->thresholds->rows, index);

  return winner != NULL && row->level == winner->level
                 && (row == winner
                     || safeguard_match_get_state (self->match, position)
                            == SAFEGUARD_ROW_STATE_YES)
             ? row
             : NULL;
}

const SafeguardLevelRow *
safeguard_level_ruling_peek_row (SafeguardLevelRuling *self)
{
  if (self->match->winner == SAFEGUARD_NO_ROW)
    return NULL;

  guint index
      = safeguard_table_get_row (self->thresholds->table, (guint)self->match->winner)->index;

  return g_ptr_array_index (self->thresholds->rows, index);
}

/* Who reports the concern, as the fact has it; NULL if that is not known. */
static const char *
find_reporter (SafeguardLevelRuling *self)
{
  SafeguardThresholds *thresholds = self->thresholds;
  const SafeguardFactDeclaration *fact
      = thresholds->reporter >= 0
            ? safeguard_vocabulary_get_fact (thresholds->vocabulary, (guint)thresholds->reporter)
            : NULL;
  gint64 value;

  return fact != NULL && fact->type == SAFEGUARD_FACT_CHOICE
                 && safeguard_facts_get_value (self->facts, (guint)thresholds->reporter, &value)
             ? fact->values[value]
             : self->reporter;
}

SafeguardAudience
safeguard_level_ruling_get_audience (SafeguardLevelRuling *self)
{
  const char *reporter = find_reporter (self);

  return reporter == NULL && self->judged.is_with_social_care
             ? SAFEGUARD_AUDIENCE_SOCIAL_WORKER
             : safeguard_reporter_get_audience (reporter);
}

gboolean
safeguard_level_ruling_has_no_lead (SafeguardLevelRuling *self)
{
  return safeguard_level_ruling_get_audience (self) == SAFEGUARD_AUDIENCE_PUBLIC
         || safeguard_reporter_is_own_lead (find_reporter (self));
}

SafeguardWhomToRing *
safeguard_level_ruling_find_ring (SafeguardLevelRuling *self)
{
  return safeguard_whom_to_ring_for (
      self->thresholds->layers, safeguard_timescales_peek_calendar (self->thresholds->timescales),
      &SAFEGUARD_RULING (self)->at, find_reporter (self));
}

const SafeguardRoute *
safeguard_level_ruling_peek_front_door (SafeguardLevelRuling *self)
{
  SafeguardThresholds *thresholds = self->thresholds;

  if (safeguard_level_ruling_is_emergency (self))
    return &thresholds->emergency;
  if (thresholds->public_route.id != NULL
      && safeguard_level_ruling_get_audience (self) == SAFEGUARD_AUDIENCE_PUBLIC)
    return &thresholds->public_route;

  return thresholds->professional.id != NULL ? &thresholds->professional : NULL;
}

const SafeguardRoute *
safeguard_level_ruling_peek_route (SafeguardLevelRuling *self)
{
  const SafeguardRoute *own = safeguard_level_ruling_peek_level_route (self);

  return own != NULL && !safeguard_level_ruling_is_open (safeguard_level_ruling_peek_advice (self))
             ? own
             : safeguard_level_ruling_peek_front_door (self);
}

/**
 * safeguard_level_ruling_get_outcome:
 * @self: a ruling
 *
 * Gets how far the rules decide the level.
 *
 * Returns: the outcome
 *
 * Since: 1.0
 */
SafeguardOutcome
safeguard_level_ruling_get_outcome (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL,
                        SAFEGUARD_OUTCOME_UNDETERMINED);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return SAFEGUARD_OUTCOME_UNDECIDED;

  return self->match->outcome;
}

/**
 * safeguard_level_ruling_get_level:
 * @self: a ruling
 *
 * Gets the highest level whose rule is met.
 *
 * Returns: (transfer none) (nullable): the level, or %NULL if no rule is met
 *   for certain
 *
 * Since: 1.0
 */
SafeguardLevel *
safeguard_level_ruling_get_level (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);

  return row != NULL ? row->level : NULL;
}

/**
 * safeguard_level_ruling_get_highest_possible:
 * @self: a ruling
 *
 * Gets the highest level that the facts not yet known could make it.
 *
 * Returns: the number of the level, or 0 if no level can be reached
 *
 * Since: 1.0
 */
int
safeguard_level_ruling_get_highest_possible (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, 0);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return 0;

  gint32 possible
      = safeguard_thresholds_reach (self->thresholds, self->harm, self->match->possible);

  return possible != SAFEGUARD_NO_ROW ? safeguard_rank_to_level (
             safeguard_table_get_row (self->thresholds->table, (guint)possible)->rank)
                                      : 0;
}

/**
 * safeguard_level_ruling_get_statute:
 * @self: a ruling
 *
 * Gets the section of the Children Act 1989 that applies.
 *
 * Returns: (transfer none) (nullable): "section-47", "section-17", or %NULL if
 *   neither does
 *
 * Since: 1.0
 */
const char *
safeguard_level_ruling_get_statute (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);

  return row != NULL ? row->statute : NULL;
}

/**
 * safeguard_level_ruling_get_assessment:
 * @self: a ruling
 *
 * Gets the assessment that the level calls for.
 *
 * Returns: (transfer none) (nullable): an id, such as "early-help-assessment",
 *   or %NULL if the level calls for none
 *
 * Since: 1.0
 */
const char *
safeguard_level_ruling_get_assessment (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);

  return row != NULL ? row->assessment : NULL;
}

/**
 * safeguard_level_ruling_get_coordinator:
 * @self: a ruling
 *
 * Gets who coordinates the assessment.
 *
 * Returns: (transfer none) (nullable): a role, such as "social-worker", or
 *   %NULL if the source names none
 *
 * Since: 1.0
 */
const char *
safeguard_level_ruling_get_coordinator (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);

  return row != NULL ? row->coordinator : NULL;
}

/**
 * safeguard_level_ruling_get_route:
 * @self: a ruling
 *
 * Gets where to turn next. Immediate danger always gives the emergency route.
 *
 * Returns: (transfer none) (nullable): an id, such as "massh-form", or %NULL if
 *   the arrangements name no route
 *
 * Since: 1.0
 */
const char *
safeguard_level_ruling_get_route (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL
      && !safeguard_level_ruling_is_emergency (self))
    return NULL;

  const SafeguardRoute *route = safeguard_level_ruling_peek_front_door (self);

  return route != NULL ? route->id : NULL;
}

/**
 * safeguard_level_ruling_get_consent:
 * @self: a ruling
 *
 * Gets what the arrangements say of consent to a referral.
 *
 * Returns: (transfer none) (nullable): the rule in a sentence, or %NULL if no
 *   document held here has one
 *
 * Since: 1.0
 */
const char *
safeguard_level_ruling_get_consent (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  return self->thresholds->consent;
}

/**
 * safeguard_level_ruling_is_emergency:
 * @self: a ruling
 *
 * Tells whether immediate danger is recorded, or suggested by a note. Then the emergency route
 * comes before everything else in the ruling.
 *
 * Returns: %TRUE if it is
 *
 * Since: 1.0
 */
gboolean
safeguard_level_ruling_is_emergency (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, FALSE);

  return safeguard_level_ruling_get_danger (self) == SAFEGUARD_ANSWER_YES;
}

/**
 * safeguard_level_ruling_get_danger:
 * @self: a ruling
 *
 * Gets whether the child is in immediate danger, as far as it is recorded.
 *
 * Returns: %SAFEGUARD_ANSWER_UNDETERMINED if that is not recorded,
 *   %SAFEGUARD_ANSWER_UNDECIDED if the documents have no rule for it
 *
 * Since: 1.0
 */
SafeguardAnswer
safeguard_level_ruling_get_danger (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL,
                        SAFEGUARD_ANSWER_UNDETERMINED);

  return safeguard_level_ruling_peek_advice (self)->harm.danger;
}

/**
 * safeguard_level_ruling_get_harm:
 * @self: a ruling
 *
 * Gets whether the child suffers or is likely to suffer significant harm, as far
 * as it is recorded. A note never makes this "yes". That no harm was suffered does not answer
 * whether it is likely.
 *
 * Returns: %SAFEGUARD_ANSWER_UNDETERMINED if that is not recorded,
 *   %SAFEGUARD_ANSWER_UNDECIDED if no document held here asks it
 *
 * Since: 1.1
 */
SafeguardAnswer
safeguard_level_ruling_get_harm (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL,
                        SAFEGUARD_ANSWER_UNDETERMINED);

  return self->harm.answer;
}

/**
 * safeguard_level_ruling_get_duty:
 * @self: a ruling
 *
 * Gets what is owed to the child whatever the area's own levels are: the most
 * serious duty that the known facts or a professional's judgement bring. If the concern has a note,
 * this is the cautious duty, which assumes the facts that the note suggests.
 *
 * Returns: (transfer none) (nullable): the duty, or %NULL if none is certain; a
 *   low one is not told before a known sign of harm has been looked into
 *
 * Since: 1.1
 */
SafeguardDuty *
safeguard_level_ruling_get_duty (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  return safeguard_level_ruling_peek_advice (self)->duty;
}

/**
 * safeguard_level_ruling_get_also_owed:
 * @self: a ruling
 *
 * Gets what is owed beside [method@LevelRuling.get_duty], whatever is answered of
 * harm: a Prevent referral, say, or the interview of a child who went missing.
 *
 * Returns: (transfer none): a list of [class@Duty]
 *
 * Since: 1.2
 */
GListModel *
safeguard_level_ruling_get_also_owed (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  GListModel *none = safeguard_level_ruling_peek_no_duties (self);

  return none != NULL ? none : safeguard_level_ruling_peek_advice (self)->also_owed;
}

/**
 * safeguard_level_ruling_get_points_to:
 * @self: a ruling
 *
 * Gets the level to which the known facts point as practitioners read the
 * document, decided or not.
 *
 * Returns: (transfer none) (nullable): the level, or %NULL if they point to none
 *
 * Since: 1.1
 */
SafeguardLevel *
safeguard_level_ruling_get_points_to (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  return self->points_to;
}

/**
 * safeguard_level_ruling_get_sharing:
 * @self: a ruling
 *
 * Gets what the law says of sharing a concern, which never waits for the
 * family's agreement.
 *
 * Returns: (transfer none) (nullable): a sentence, or %NULL if no document held
 *   here says anything of it
 *
 * Since: 1.1
 */
const char *
safeguard_level_ruling_get_sharing (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  return self->thresholds->sharing;
}

/**
 * safeguard_level_ruling_get_trace:
 * @self: a ruling
 *
 * Gets what became of every rule, the one that prevails over all others first.
 *
 * Returns: (transfer full): a list of [class@Trace]
 *
 * Since: 1.0
 */
GListModel *
safeguard_level_ruling_get_trace (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  if (safeguard_level_ruling_peek_no_duties (self) != NULL)
    return safeguard_list_new_empty (SAFEGUARD_TYPE_TRACE);

  SafeguardExplained explained = safeguard_level_ruling_explain (self);

  return safeguard_explained_trace (&explained);
}

/**
 * safeguard_level_ruling_why_not:
 * @self: a ruling
 * @level: the number of a level
 * @error: return location for an error
 *
 * Gets why the level was not reached: its rules that are not met, each with the
 * facts that its nearest alternative still needs.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_LEVEL.
 *
 * Returns: (transfer full): a list of [class@Trace]; empty if a rule of the level
 *   is met
 *
 * Since: 1.0
 */
GListModel *
safeguard_level_ruling_why_not (SafeguardLevelRuling *self, int level, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardExplained explained = safeguard_level_ruling_explain (self);

  if (!safeguard_thresholds_require_level (self->thresholds, level, error))
    return NULL;

  return safeguard_explained_why_not (&explained, SAFEGUARD_LEAST_RANK (level),
                                      SAFEGUARD_MOST_RANK (level));
}

/**
 * safeguard_level_ruling_smallest_changes:
 * @self: a ruling
 * @level: the number of a level
 * @error: return location for an error
 *
 * Gets the smallest changes of the facts that would make it that level: no
 * change of fewer facts would. An exact search, not a guess.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_LEVEL; %SAFEGUARD_ERROR_CONDITION_TOO_LARGE if
 * the table is too large to search to the end.
 *
 * Returns: (transfer full): a list of [class@Change]; empty if no change of
 *   facts leads there
 *
 * Since: 1.0
 */
GListModel *
safeguard_level_ruling_smallest_changes (SafeguardLevelRuling *self, int level, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardExplained explained = safeguard_level_ruling_explain (self);

  if (!safeguard_thresholds_require_level (self->thresholds, level, error))
    return NULL;

  g_autoptr (GArray) first = safeguard_table_steps_new ();
  g_autoptr (SafeguardFacts) safe = safeguard_level_ruling_make_safe (self, level, first);
  explained.facts = safe;

  return safeguard_explained_changes (&explained, first, SAFEGUARD_LEAST_RANK (level),
                                      SAFEGUARD_MOST_RANK (level), error);
}

/**
 * safeguard_level_ruling_get_judgements:
 * @self: a ruling
 *
 * Gets what professionals decided, the first recorded first. It stands beside
 * the ruling, whether it agrees with it or not.
 *
 * Returns: (transfer full): a list of [class@Judgement]; empty if none is recorded
 *
 * Since: 1.0
 */
GListModel *
safeguard_level_ruling_get_judgements (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self) && self->match != NULL, NULL);

  return self->judgements != NULL ? g_object_ref (self->judgements)
                                  : safeguard_list_new_empty (SAFEGUARD_TYPE_JUDGEMENT);
}

/**
 * safeguard_level_ruling_get_suggested_level:
 * @self: a result
 *
 * Gets the level that a stored record's indicators and patterns suggest.
 * If libsafeguard does not include the area's criteria for the recorded facts, it is the level that
 * the model suggests for them. The advice can call for more than this level does.
 *
 * Returns: (transfer none) (nullable): the level, or %NULL if nothing suggests one
 *
 * Since: 1.4
 */
SafeguardLevel *
safeguard_level_ruling_get_suggested_level (SafeguardLevelRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_LEVEL_RULING (self), NULL);

  if (self->match != NULL && safeguard_level_ruling_peek_no_duties (self) != NULL)
    return NULL;

  SafeguardLevel *fallback = self->match != NULL ? safeguard_level_fallback_find (self) : NULL;

  return fallback != NULL ? fallback : self->suggested_level;
}
