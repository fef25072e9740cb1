/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Unknown facts that could raise the action, or make it unsafe to tell the family. They are found
 * from the conditions in the packs, so that a new rule brings its own questions. */
#include "safeguard-level-ruling-private.h"

#include <string.h>

#include "safeguard-duty-list-private.h"
#include "safeguard-question-private.h"
#include "safeguard-harm-duties-private.h"
#include "safeguard-table-used-private.h"

static gboolean
suspects_harm (SafeguardLevelRuling *self)
{
  for (const char *const *id = safeguard_harm_duties; *id != NULL; id++)
    if (safeguard_level_ruling_has_duty (self, *id))
      return TRUE;

  return FALSE;
}

/* The index in `in_law` of the policy's @fact, or SAFEGUARD_NO_FACT. */
static int
find_in_law (SafeguardLevelRuling *self, guint fact)
{
  return safeguard_duties_peek_in_law (self->thresholds->duties)[fact];
}

/* --- trying an answer */

typedef enum
{
  FACT_SKIPPED,
  FACT_TO_TRY,
  FACT_MATTERS,
} FactState;

typedef struct
{
  SafeguardFacts *facts;    /* as in `in_law`, but unknown flags are absent */
  GPtrArray *rules;         /* the conditions of advice that is more cautious than the current */
  SafeguardTellFamily tell; /* the current advice about the family */
  guint8 *states;           /* a FactState for each fact of `in_law` */
} Trial;

static Trial
trial_new (SafeguardLevelRuling *self, SafeguardTellFamily least)
{
  Trial trial = {safeguard_facts_copy (self->in_law), g_ptr_array_new (), least};

  trial.states = g_malloc0 (
      safeguard_vocabulary_get_n_facts (safeguard_facts_get_vocabulary (self->in_law)));
  if (self->duty != NULL)
    trial.tell = MAX (least, safeguard_duty_peek_texts (self->duty)->tell_family);
  safeguard_facts_close (trial.facts);
  safeguard_sign_advice_list_more_cautious (safeguard_duties_peek_advice (self->thresholds->duties),
                                            trial.facts, &trial.tell, trial.rules);

  return trial;
}

static void
trial_clear (Trial *trial)
{
  safeguard_facts_free (trial->facts);
  g_ptr_array_unref (trial->rules);
  g_free (trial->states);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Trial, trial_clear)

static void
set_flag (SafeguardFacts *facts, guint fact, gboolean present)
{
  safeguard_facts_clear (facts, fact);
  safeguard_facts_set_flag (facts, fact, present, NULL);
}

/* The first row of @table that an answer about the unknown @fact could meet, or SAFEGUARD_NO_ROW.
 * @before is the match without that answer. */
static gint32
try_answer (const Trial *trial,
            const SafeguardDecisionTable *table,
            const SafeguardMatch *before,
            guint fact)
{
  /* Only a number or a choice is still unknown, and can leave a row open. */
  if (!safeguard_facts_is_known (trial->facts, fact))
    return before->possible != before->winner ? before->possible : SAFEGUARD_NO_ROW;

  SafeguardMatch *match = g_alloca (safeguard_table_get_match_size (table));

  set_flag (trial->facts, fact, TRUE);
  safeguard_table_match (table, trial->facts, match);
  set_flag (trial->facts, fact, FALSE);
  if (match->possible != before->possible)
    return match->possible;

  return match->winner != before->winner ? match->winner : SAFEGUARD_NO_ROW;
}

static gboolean
raises_action (SafeguardLevelRuling *self, const char *duty)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  SafeguardAction action
      = strcmp (duty, SAFEGUARD_DUTY_PROTECTION) == 0
            ? SAFEGUARD_ACTION_EMERGENCY
            : safeguard_duties_get_action (duties, safeguard_duties_find (duties, duty));

  return action > MAX (self->action, SAFEGUARD_ACTION_RECORD);
}

static void
add_fact (SafeguardLevelRuling *self, Trial *trial, guint fact)
{
  int in_law = find_in_law (self, fact);

  if (in_law != SAFEGUARD_NO_FACT)
    trial->states[in_law] = FACT_TO_TRY;
}

/* Marks the facts that could meet a rule, or a higher duty if @table has the duties. Returns
 * whether it marked any. */
static gboolean
try_facts (SafeguardLevelRuling *self, Trial *trial, const SafeguardDecisionTable *table)
{
  g_autofree SafeguardMatch *before = NULL;
  gboolean found = FALSE;

  for (guint fact = 0; (fact = safeguard_table_find_used (table, fact)) != G_MAXUINT; fact++)
    {
      if (trial->states[fact] != FACT_TO_TRY)
        continue;
      if (before == NULL)
        {
          before = g_malloc (safeguard_table_get_match_size (table));
          safeguard_table_match (table, trial->facts, before);
        }

      gint32 row = try_answer (trial, table, before, fact);

      if (row == SAFEGUARD_NO_ROW
          || (table == safeguard_duties_peek_table (self->thresholds->duties)
              && !raises_action (self, safeguard_table_get_row (table, (guint)row)->id)))
        continue;
      trial->states[fact] = FACT_MATTERS;
      found = TRUE;
    }

  return found;
}

/* --- whether the kind of harm is known */

/* A sign that an earlier decision dealt with does not explain a new concern. */
static gboolean
names_a_sign (SafeguardLevelRuling *self, const SafeguardSigns *signs)
{
  g_auto (GStrv) known = safeguard_signs_list (signs, self->facts);

  for (guint i = 0; known[i] != NULL; i++)
    {
      int fact = safeguard_vocabulary_find (self->thresholds->vocabulary, known[i]);

      if (fact != safeguard_signs_get_first (signs)
          && (!safeguard_level_ruling_is_decided (self, (guint)fact)
              || (self->judged.leads && !self->judged.has_later_report)))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_level_ruling_lacks_kind_of_harm (SafeguardLevelRuling *self)
{
  const SafeguardSigns *signs = safeguard_duties_peek_signs (self->thresholds->duties);

  if (suspects_harm (self) && !names_a_sign (self, signs))
    return TRUE;
  if (!self->harm.stands)
    return FALSE;

  /* An unexplained injury may turn out to be one that someone caused. */
  g_autoptr (GArray) kinds = g_array_new (FALSE, FALSE, sizeof (guint));
  g_auto (Trial) trial = trial_new (self, SAFEGUARD_TELL_FAMILY_YES);

  safeguard_signs_add_next (signs, self->facts, kinds);
  for (guint i = 0; i < kinds->len; i++)
    if (!safeguard_facts_is_known (self->facts, g_array_index (kinds, guint, i)))
      add_fact (self, &trial, g_array_index (kinds, guint, i));
  for (guint i = 0; i < trial.rules->len; i++)
    if (try_facts (self, &trial, trial.rules->pdata[i]))
      return TRUE;

  return FALSE;
}

/* --- the questions */

/* Adds the conditions under which a duty is more urgent or more cautious than usual. */
static void
add_cases (SafeguardLevelRuling *self, Trial *trial)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  const GPtrArray *all = safeguard_duties_peek_all (duties);

  for (guint i = 0; i < all->len; i++)
    {
      SafeguardDuty *duty = all->pdata[i], *told;
      SafeguardAction action = MAX (self->action, safeguard_duties_get_action (duties, duty));
      SafeguardTellFamily tell = MAX (trial->tell, safeguard_duty_peek_texts (duty)->tell_family);
      SafeguardDecisionTable *when;

      for (guint j = 0; (told = safeguard_duty_peek_case (duty, j, &when)) != NULL; j++)
        if (safeguard_duty_peek_texts (told)->tell_family > tell
            || (safeguard_duty_peek_urgency (told) > safeguard_duty_peek_urgency (duty)
                && safeguard_duties_get_action (duties, told) > action))
          g_ptr_array_add (trial->rules, when);
    }
}

/* One question covers all the signs, until there is one. */
static gboolean
can_ask (SafeguardLevelRuling *self, guint fact)
{
  return !safeguard_facts_is_known (self->facts, fact)
         && (self->harm.sign
             || !safeguard_signs_has (safeguard_duties_peek_signs (self->thresholds->duties),
                                      fact));
}

static gboolean
is_worth_asking (SafeguardLevelRuling *self, const Trial *trial, guint fact)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  const SafeguardSigns *signs = safeguard_duties_peek_signs (duties);
  gboolean is_sign = safeguard_signs_has (signs, fact);

  if (is_sign && self->action < SAFEGUARD_ACTION_REFER_TODAY
      && safeguard_signs_is_standing (signs, fact))
    return can_ask (self, fact);

  int in_law = find_in_law (self, fact);

  if (in_law == SAFEGUARD_NO_FACT || trial->states[in_law] != FACT_MATTERS)
    return FALSE;
  if (is_sign)
    return TRUE;
  if (self->harm.answer == SAFEGUARD_ANSWER_YES
      || safeguard_level_ruling_has_duty (self, SAFEGUARD_DUTY_ENQUIRIES))
    return TRUE;

  /* The questions about significant harm come before those about an enquiry. */
  gboolean is_only_follow_up = safeguard_duties_is_told (
      duties, safeguard_vocabulary_get_ids (self->thresholds->vocabulary)[fact]);

  return !is_only_follow_up;
}

void
safeguard_level_ruling_ask_what_could_raise (SafeguardLevelRuling *self,
                                             const char *from,
                                             GPtrArray *out)
{
  static const char *const to[] = {NULL};
  const SafeguardVocabulary *vocabulary = self->thresholds->vocabulary;
  const SafeguardSigns *signs = safeguard_duties_peek_signs (self->thresholds->duties);
  int first = safeguard_signs_get_first (signs);

  /* A form starts with danger and harm, because those answers decide what else matters. */
  if (self->in_law == NULL || (self->duty == NULL && safeguard_level_ruling_is_open (self)))
    return;

  g_auto (Trial) trial = trial_new (self, safeguard_level_ruling_lacks_kind_of_harm (self)
                                              ? SAFEGUARD_TELL_FAMILY_NOT_FIRST
                                              : SAFEGUARD_TELL_FAMILY_YES);
  guint n_earlier = out->len, n_facts = safeguard_vocabulary_get_n_facts (vocabulary);

  add_cases (self, &trial);
  for (guint i = 0; i < n_facts; i++)
    if (can_ask (self, i))
      add_fact (self, &trial, i);
  for (guint i = 0; i < trial.rules->len; i++)
    try_facts (self, &trial, trial.rules->pdata[i]);
  if (self->action < SAFEGUARD_ACTION_EMERGENCY)
    try_facts (self, &trial, safeguard_duties_peek_table (self->thresholds->duties));
  for (guint i = 0; i < n_facts; i++)
    {
      const SafeguardFactDeclaration *fact = safeguard_vocabulary_get_fact (vocabulary, i);

      if (!is_worth_asking (self, &trial, i)
          || safeguard_questions_include (out, n_earlier, fact->id))
        continue;

      SafeguardQuestion *question = safeguard_question_new (fact->id, fact->ask, from, to, TRUE);

      if (safeguard_signs_has (signs, i) && first != SAFEGUARD_NO_FACT && first != (int)i)
        safeguard_question_set_narrows (question, safeguard_vocabulary_get_ids (vocabulary)[first]);
      /* The age is about something that is already known, so it goes before the rest. */
      g_ptr_array_insert (out, fact->type == SAFEGUARD_FACT_FLAG ? -1 : (int)n_earlier, question);
    }
}
