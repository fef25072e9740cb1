/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Unknown facts that could raise the action, or make it unsafe to tell the family. They are found
 * from the conditions in the packs, so that a new rule brings its own questions. */
#include "safeguard-level-ruling-private.h"

#include <string.h>

#include "safeguard-duty-list-private.h"
#include "safeguard-question-private.h"

static gboolean
has_duty (SafeguardLevelRuling *self, const char *id)
{
  return self->duty != NULL && strcmp (safeguard_duty_get_id (self->duty), id) == 0;
}

static gboolean
suspects_harm (SafeguardLevelRuling *self)
{
  return has_duty (self, SAFEGUARD_DUTY_ENQUIRIES) || has_duty (self, SAFEGUARD_DUTY_SUSPECTED_HARM)
         || has_duty (self, SAFEGUARD_DUTY_POSSIBLE_HARM);
}

/* The index in `in_law` of the policy's @fact, or SAFEGUARD_NO_FACT. */
static int
find_in_law (SafeguardLevelRuling *self, guint fact)
{
  return safeguard_vocabulary_find (
      safeguard_facts_get_vocabulary (self->in_law),
      safeguard_vocabulary_get_ids (self->thresholds->vocabulary)[fact]);
}

/* --- trying an answer */

typedef struct
{
  SafeguardFacts *facts;    /* as in `in_law`, but unknown flags are absent */
  GPtrArray *rules;         /* the conditions of advice that is more cautious than the current */
  SafeguardTellFamily tell; /* the current advice about the family */
} Trial;

static Trial
trial_new (SafeguardLevelRuling *self, SafeguardTellFamily least)
{
  Trial trial = {safeguard_facts_copy (self->in_law), g_ptr_array_new (), least};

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
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Trial, trial_clear)

static void
set_flag (SafeguardFacts *facts, guint fact, gboolean present)
{
  safeguard_facts_clear (facts, fact);
  safeguard_facts_set_flag (facts, fact, present, NULL);
}

/* The first row of @table that an answer about the unknown @fact could meet, or SAFEGUARD_NO_ROW.
 */
static gint32
try_answer (const Trial *trial, const SafeguardDecisionTable *table, guint fact)
{
  if (table == NULL || !safeguard_table_uses (table, fact))
    return SAFEGUARD_NO_ROW;

  g_autofree SafeguardMatch *match = g_malloc (safeguard_table_get_match_size (table));

  safeguard_table_match (table, trial->facts, match);
  /* Only a number or a choice is still unknown, and can leave a row open. */
  if (!safeguard_facts_is_known (trial->facts, fact))
    return match->possible != match->winner ? match->possible : SAFEGUARD_NO_ROW;

  gint32 possible = match->possible, winner = match->winner;

  set_flag (trial->facts, fact, TRUE);
  safeguard_table_match (table, trial->facts, match);
  set_flag (trial->facts, fact, FALSE);
  if (match->possible != possible)
    return match->possible;

  return match->winner != winner ? match->winner : SAFEGUARD_NO_ROW;
}

static gboolean
could_meet_rule (const Trial *trial, int fact)
{
  for (guint i = 0; fact != SAFEGUARD_NO_FACT && i < trial->rules->len; i++)
    if (try_answer (trial, trial->rules->pdata[i], (guint)fact) != SAFEGUARD_NO_ROW)
      return TRUE;

  return FALSE;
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

  if ((suspects_harm (self) && !names_a_sign (self, signs))
      || (self->has_unexplained_report && self->action >= SAFEGUARD_ACTION_REFER_TODAY))
    return TRUE;
  if (!self->harm.stands)
    return FALSE;

  /* An unexplained injury may turn out to be one that someone caused. */
  g_autoptr (GArray) kinds = g_array_new (FALSE, FALSE, sizeof (guint));
  g_auto (Trial) trial = trial_new (self, SAFEGUARD_TELL_FAMILY_YES);

  safeguard_signs_add_next (signs, self->facts, kinds);
  for (guint i = 0; i < kinds->len; i++)
    {
      guint fact = g_array_index (kinds, guint, i);

      if (!safeguard_facts_is_known (self->facts, fact)
          && could_meet_rule (&trial, find_in_law (self, fact)))
        return TRUE;
    }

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

static gboolean
could_raise_duty (SafeguardLevelRuling *self, const Trial *trial, int fact)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  const SafeguardDecisionTable *table = safeguard_duties_peek_table (duties);
  gint32 row
      = fact != SAFEGUARD_NO_FACT ? try_answer (trial, table, (guint)fact) : SAFEGUARD_NO_ROW;

  if (row == SAFEGUARD_NO_ROW)
    return FALSE;

  const char *id = safeguard_table_get_row (table, (guint)row)->id;
  SafeguardAction action
      = strcmp (id, SAFEGUARD_DUTY_PROTECTION) == 0
            ? SAFEGUARD_ACTION_EMERGENCY
            : safeguard_duties_get_action (duties, safeguard_duties_find (duties, id));

  return action > MAX (self->action, SAFEGUARD_ACTION_RECORD);
}

static gboolean
is_worth_asking (SafeguardLevelRuling *self, const Trial *trial, guint fact)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  const SafeguardSigns *signs = safeguard_duties_peek_signs (duties);
  gboolean is_sign = safeguard_signs_has (signs, fact);

  /* One question covers all the signs, until there is one. */
  if (safeguard_facts_is_known (self->facts, fact) || (is_sign && !self->harm.sign))
    return FALSE;
  if (is_sign && self->action < SAFEGUARD_ACTION_REFER_TODAY
      && safeguard_signs_is_standing (signs, fact))
    return TRUE;

  int in_law = find_in_law (self, fact);

  /* The questions about significant harm come before those about an enquiry. */
  return (could_meet_rule (trial, in_law) || could_raise_duty (self, trial, in_law))
         && (is_sign || self->harm.answer == SAFEGUARD_ANSWER_YES
             || has_duty (self, SAFEGUARD_DUTY_ENQUIRIES)
             || !safeguard_duties_is_told (
                 duties, safeguard_vocabulary_get_ids (self->thresholds->vocabulary)[fact]));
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
  guint n_earlier = out->len;

  add_cases (self, &trial);
  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (vocabulary); i++)
    {
      const SafeguardFactDeclaration *fact = safeguard_vocabulary_get_fact (vocabulary, i);

      if (!is_worth_asking (self, &trial, i)
          || safeguard_level_ruling_is_asked (out, out->len, fact->id))
        continue;

      SafeguardQuestion *question = safeguard_question_new (fact->id, fact->ask, from, to, TRUE);

      if (safeguard_signs_has (signs, i) && first != SAFEGUARD_NO_FACT && first != (int)i)
        safeguard_question_set_narrows (question, safeguard_vocabulary_get_ids (vocabulary)[first]);
      /* The age is about something that is already known, so it goes before the rest. */
      g_ptr_array_insert (out, fact->type == SAFEGUARD_FACT_FLAG ? -1 : (int)n_earlier, question);
    }
}
