/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How a note changes the answer to a concern. It can raise the advice, but it cannot decide a level
 * or establish harm. */
#include "safeguard-level-ruling-private.h"

#include <string.h>

#include "safeguard-duty-step-private.h"
#include "safeguard-level-prompts-private.h"
#include "safeguard-list-private.h"
#include "safeguard-own-steps-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-question-private.h"

/* A suggested fact brings its own duty. Harm whose fact brings none, such as a child's death,
 * counts as a hint, whether or not it is confirmed. */
static SafeguardLeadsTo
find_hint (SafeguardLevelRuling *self)
{
  const SafeguardNotes *notes = self->assumed;
  SafeguardLeadsTo hint = notes->hint;

  for (guint i = 0; i < notes->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = g_ptr_array_index (notes->suggestions, i);
      int fact = safeguard_vocabulary_find (self->thresholds->vocabulary, one->fact);

      if (one->said == SAFEGUARD_MENTION_STATED && one->leads_to == SAFEGUARD_LEADS_TO_SIGN
          && one->state != SAFEGUARD_SUGGESTION_STATE_REJECTED
          && (fact == SAFEGUARD_NO_FACT
              || !safeguard_duties_is_grave (self->thresholds->duties, (guint)fact)))
        hint = MAX (hint, SAFEGUARD_LEADS_TO_SIGN);
    }

  return hint;
}

static gboolean
states_a_sign (SafeguardLevelRuling *self)
{
  const SafeguardSigns *signs = safeguard_duties_peek_signs (self->thresholds->duties);

  for (guint i = 0; self->assumed != NULL && i < self->assumed->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = g_ptr_array_index (self->assumed->suggestions, i);
      int fact = safeguard_vocabulary_find (self->thresholds->vocabulary, one->fact);

      if (one->said == SAFEGUARD_MENTION_STATED && one->state != SAFEGUARD_SUGGESTION_STATE_REJECTED
          && fact != SAFEGUARD_NO_FACT && safeguard_signs_has (signs, (guint)fact))
        return TRUE;
    }

  return FALSE;
}

SafeguardDuty *
safeguard_level_ruling_take_hint (SafeguardLevelRuling *self)
{
  static const char *const duties[] = {
      [SAFEGUARD_LEADS_TO_HELP] = SAFEGUARD_DUTY_EARLY_HELP,
      [SAFEGUARD_LEADS_TO_NEED] = SAFEGUARD_DUTY_CHILD_IN_NEED,
      [SAFEGUARD_LEADS_TO_SIGN] = SAFEGUARD_DUTY_POSSIBLE_HARM,
      [SAFEGUARD_LEADS_TO_ENQUIRIES] = SAFEGUARD_DUTY_ENQUIRIES,
      [SAFEGUARD_LEADS_TO_DANGER] = SAFEGUARD_DUTY_PROTECTION,
  };
  SafeguardLeadsTo hint = self->assumed != NULL ? find_hint (self) : SAFEGUARD_LEADS_TO_NONE;

  if (hint == SAFEGUARD_LEADS_TO_DANGER)
    self->harm.danger = SAFEGUARD_ANSWER_YES;
  if (hint >= SAFEGUARD_LEADS_TO_SIGN)
    {
      self->harm.sign = TRUE;
      self->harm.weighed = FALSE;
    }
  /* A "no" to harm may be older than the note. A recorded decision has a date, and so still counts.
   */
  if (self->harm.answer == SAFEGUARD_ANSWER_NO && self->harm.sign
      && (hint >= SAFEGUARD_LEADS_TO_SIGN || states_a_sign (self)))
    self->harm.answer = SAFEGUARD_ANSWER_UNDETERMINED;

  return safeguard_duties_find (self->thresholds->duties, duties[hint]);
}

gboolean
safeguard_level_ruling_has_doubts (SafeguardLevelRuling *self)
{
  const SafeguardNotes *notes
      = self->assumed != NULL ? self->assumed : SAFEGUARD_RULING (self)->notes;

  if (notes == NULL)
    return FALSE;
  for (guint i = 0; i < notes->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = g_ptr_array_index (notes->suggestions, i);

      if (safeguard_suggestion_is_pending (one) && one->leads_to != SAFEGUARD_LEADS_TO_NONE)
        return TRUE;
    }

  return notes->doubts_harm || notes->is_set_aside || notes->hint != SAFEGUARD_LEADS_TO_NONE;
}

/* --- questions */

/* A note that denies something has answered it. Danger is always asked about. */
static gboolean
is_answered (const SafeguardNotes *notes, const char *fact)
{
  const SafeguardSuggestion *one = safeguard_notes_find (notes, fact);

  return one != NULL && one->said == SAFEGUARD_MENTION_DENIED
         && strcmp (fact, SAFEGUARD_FACT_DANGER) != 0;
}

/* If a note hints at harm but no sign is named, asks whether there is any sign of harm. */
static void
ask_about_hint (SafeguardLevelRuling *self, GPtrArray *out)
{
  static const char *const to[] = {NULL};
  const SafeguardNotes *notes = SAFEGUARD_RULING (self)->notes;
  int fact = safeguard_vocabulary_find (self->thresholds->vocabulary, SAFEGUARD_FACT_ANY_SIGN);
  g_auto (GStrv) signs = safeguard_signs_list (
      safeguard_duties_peek_signs (self->thresholds->duties), self->cautious->facts);
  gboolean hints_at_harm = notes->doubts_harm || notes->hint >= SAFEGUARD_LEADS_TO_SIGN;
  gboolean has_named_sign = signs[0] != NULL;

  if (!hints_at_harm || has_named_sign)
    return;
  if (fact == SAFEGUARD_NO_FACT || safeguard_facts_is_known (self->facts, (guint)fact))
    return;
  if (!safeguard_questions_include (out, out->len, SAFEGUARD_FACT_ANY_SIGN))
    g_ptr_array_add (
        out, safeguard_question_new (
                 SAFEGUARD_FACT_ANY_SIGN,
                 safeguard_vocabulary_get_fact (self->thresholds->vocabulary, (guint)fact)->ask,
                 NULL, to, TRUE));
}

/* Danger comes first, then the suggestions, then the rest of the cautious result's questions. */
void
safeguard_level_ruling_ask_about_notes (SafeguardLevelRuling *self, GPtrArray *out)
{
  g_autoptr (GPtrArray) rest = g_ptr_array_new_with_free_func (g_object_unref);
  guint n_first
      = safeguard_questions_include (out, MIN (out->len, 1), SAFEGUARD_FACT_DANGER) ? 1 : 0;

  for (guint i = n_first; i < out->len; i++)
    g_ptr_array_add (rest, g_object_ref (g_ptr_array_index (out, i)));
  g_ptr_array_set_size (out, (int)n_first);
  safeguard_ruling_ask_to_confirm (SAFEGUARD_RULING (self), out);
  ask_about_hint (self, out);

  guint n_own = out->len;

  for (guint i = 0; i < rest->len; i++)
    {
      SafeguardQuestion *question = g_ptr_array_index (rest, i);
      const char *fact = safeguard_question_get_fact (question);

      if (!safeguard_questions_include (out, n_own, fact)
          && !is_answered (SAFEGUARD_RULING (self)->notes, fact))
        g_ptr_array_add (out, g_object_ref (question));
    }
}

/* --- the summary */

/* Whether the note makes the advice stronger than the confirmed facts alone would. */
static gboolean
is_raised (SafeguardLevelRuling *self)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  SafeguardLevelRuling *cautious = self->cautious;

  return cautious->action > self->action
         || (cautious->duty != NULL
             && safeguard_duties_find_place (duties, cautious->duty)
                    < safeguard_duties_find_place (duties, self->duty));
}

/* Once children's social care has the referral, the steps are for its own staff. */
static gboolean
asks_for_referral (const SafeguardSummaryParts *out)
{
  const char *referral = "referral-received";

  for (guint i = 0; i < out->steps->len; i++)
    {
      const SafeguardDutyStep *step = SAFEGUARD_SUMMARY_STEP (out->steps->pdata[i])->source.step;

      if (step != NULL
          && (g_strcmp0 (step->done_by, referral) == 0
              || (step->ended_by != NULL
                  && g_strv_contains ((const char *const *)step->ended_by, referral))))
        return TRUE;
    }

  return FALSE;
}

/* The words that follow "If so,". Returns NULL where the duty's own headline says it better. */
static const char *
word_referral (SafeguardLevelRuling *cautious, const SafeguardSummaryParts *out)
{
  static const char *const of_harm[] = {SAFEGUARD_DUTY_ENQUIRIES, SAFEGUARD_DUTY_SUSPECTED_HARM,
                                        SAFEGUARD_DUTY_POSSIBLE_HARM, NULL};

  if (out->action < SAFEGUARD_ACTION_REFER_TODAY
      || out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    return NULL;
  if (cautious->duty != NULL)
    {
      gboolean is_referral_for_harm
          = asks_for_referral (out)
            && g_strv_contains (of_harm, safeguard_duty_get_id (cautious->duty));

      if (!is_referral_for_harm)
        return NULL;
    }
  for (guint i = 0; i < g_list_model_get_n_items (cautious->also_owed); i++)
    if (safeguard_duty_peek_urgency (safeguard_list_peek (cautious->also_owed, i))
        == SAFEGUARD_URGENCY_NOW)
      return safeguard_phrase ("note-stay-and-refer");

  return safeguard_phrase (out->action == SAFEGUARD_ACTION_REFER_NOW ? "note-refer-now"
                                                                     : "note-refer-today");
}

static void
set_reason (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardNotes *notes = SAFEGUARD_RULING (self)->notes;
  SafeguardDuty *duty = self->cautious->duty;

  if (self->cautious->action == SAFEGUARD_ACTION_RECORD)
    {
      const char *phrase = notes->is_set_aside    ? "summary-set-aside-why"
                           : notes->is_understood ? "summary-record-why"
                                                  : "summary-record-unread";

      safeguard_summary_set_why (out, safeguard_phrase (phrase), NULL);
      return;
    }

  g_autofree char *known = safeguard_level_ruling_name_known (self);
  g_autofree char *named = safeguard_notes_describe (notes);
  g_autofree char *when = safeguard_report_dates_to_text (self->of_notes);
  g_autofree char *text = safeguard_phrase_fill (
      known != NULL ? "note-why-known" : "note-why", "s",
      self->of_notes.first != self->of_notes.last ? "s" : "", "when", when, "known",
      known != NULL ? known : "", "what",
      named != NULL ? named : safeguard_phrase ("note-possible-harm"), (char *)NULL);

  safeguard_summary_set_why (out, text, duty != NULL ? safeguard_duty_get_citations (duty) : NULL);
}

/* Whether a fact replaced the duty's advice about the family. */
static gboolean
has_own_family_advice (SafeguardLevelRuling *self, const SafeguardSummaryParts *out)
{
  g_auto (SafeguardSummaryParts) trial = {0};

  safeguard_summary_parts_init (&trial);
  trial.danger = out->danger;
  trial.tell_family = safeguard_duty_peek_texts (self->duty)->tell_family;
  safeguard_duties_advise (self->thresholds->duties, self->in_law, NULL, NULL, NULL, FALSE, &trial);

  return trial.family != NULL || trial.tell_family != out->tell_family;
}

static void
advise_on_family (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardNotes *notes = SAFEGUARD_RULING (self)->notes;

  if (safeguard_notes_implicate_family (notes))
    {
      if (out->danger || out->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
        safeguard_summary_set_family (out,
                                      safeguard_phrase (out->action >= SAFEGUARD_ACTION_REFER_TODAY
                                                            ? "note-family"
                                                            : "note-family-wait"),
                                      SAFEGUARD_TELL_FAMILY_NOT_FIRST);
    }
  else if (out->service == SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE)
    {
      g_auto (GStrv) signs = safeguard_signs_list (
          safeguard_duties_peek_signs (self->thresholds->duties), self->cautious->facts);

      SafeguardDuty *duty = self->cautious->duty;

      /* The general advice for danger is too cautious for an illness or an accident. */
      if (signs[0] == NULL && duty != NULL && !has_own_family_advice (self->cautious, out))
        safeguard_summary_set_family (out, safeguard_phrase ("note-family-medical"),
                                      SAFEGUARD_TELL_FAMILY_YES);
    }
}

static gboolean
is_led_by_sign (SafeguardLevelRuling *self, const SafeguardSummaryParts *out)
{
  const SafeguardSignPrompt *prompt
      = safeguard_duties_find_prompt (self->thresholds->duties, self->in_law, TRUE);

  return prompt != NULL && out->steps->len > 0
         && g_strcmp0 (SAFEGUARD_SUMMARY_STEP (out->steps->pdata[0])->rule, prompt->step) == 0;
}

/* A note that seems mild must not get less than one that was not understood. */
static gboolean
needs_lead_first (SafeguardLevelRuling *self, const SafeguardSummaryParts *out)
{
  gboolean is_mild
      = out->action < SAFEGUARD_ACTION_REFER_TODAY && out->urgency < SAFEGUARD_URGENCY_TODAY;
  gboolean has_lead = out->audience != SAFEGUARD_AUDIENCE_SOCIAL_WORKER
                      && !safeguard_level_ruling_has_no_lead (self);

  return is_mild && has_lead && !self->cautious->is_referred;
}

static void
put_lead_first (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  g_autofree char *headline = g_steal_pointer (&out->headline);

  safeguard_summary_start_with_lead (out, self->thresholds->layers);
  out->headline = safeguard_phrase_fill ("note-lead-first", "headline", headline, (char *)NULL);
  g_free (out->brief);
  out->brief = g_strdup (safeguard_phrase ("note-lead-first-brief"));
}

/* A referral that the confirmed facts already call for is never made conditional. */
static void
word_raised (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  if (self->action >= SAFEGUARD_ACTION_REFER_TODAY || out->action <= SAFEGUARD_ACTION_RECORD)
    return;

  /* The reader can take an indirect disclosure for a lesser need. */
  gboolean offers_help
      = out->action == SAFEGUARD_ACTION_EARLY_HELP && !is_led_by_sign (self->cautious, out);

  if (offers_help)
    {
      g_free (out->brief);
      out->brief = g_strdup (safeguard_phrase ("note-offer-help-brief"));
    }
  safeguard_summary_depend_on_notes (out, SAFEGUARD_RULING (self)->notes,
                                     offers_help ? safeguard_phrase ("note-offer-help")
                                                 : word_referral (self->cautious, out));
  if (needs_lead_first (self, out))
    put_lead_first (self, out);
  if (out->action < SAFEGUARD_ACTION_REFER_TODAY && out->tell_family == SAFEGUARD_TELL_FAMILY_YES)
    safeguard_summary_set_family (out, safeguard_phrase ("note-family-check"),
                                  SAFEGUARD_TELL_FAMILY_YES);

  const char *headline = self->action == SAFEGUARD_ACTION_CHILD_IN_NEED && self->duty != NULL
                             ? safeguard_duty_peek_texts (self->duty)->headline
                             : NULL;

  if (headline != NULL)
    safeguard_summary_add_in_any_case (out, headline, safeguard_duty_peek_urgency (self->duty));
}

/* The ambulance for an overdose does not deal with an attack or a fire. */
static void
add_second_service (SafeguardEmergencyService service, SafeguardSummaryParts *out)
{
  if (!out->danger || service <= SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE || service == out->service)
    return;

  g_autofree char *first = g_steal_pointer (&out->headline);

  out->headline = safeguard_phrase_fill (
      "summary-second-service", "first", first, "service",
      safeguard_phrase (service == SAFEGUARD_EMERGENCY_SERVICE_POLICE ? "summary-service-police"
                                                                      : "summary-service-fire"),
      (char *)NULL);
}

void
safeguard_level_ruling_summarise_notes (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardNotes *notes = SAFEGUARD_RULING (self)->notes;
  gboolean raised = is_raised (self);

  out->provisional = raised || self->duty == NULL || !notes->is_understood;
  if (raised || out->action == SAFEGUARD_ACTION_RECORD)
    set_reason (self, out);
  if (!notes->is_understood && out->action > SAFEGUARD_ACTION_RECORD && !out->danger)
    safeguard_summary_add_safety_notice (out, safeguard_phrase ("summary-record-unread"));
  if (out->danger)
    safeguard_summary_word_emergency (out, notes, !raised || notes->traits.is_plain_danger);
  else if (raised)
    word_raised (self, out);
  add_second_service (notes->traits.service, out);
  if (notes->is_set_aside && out->action < SAFEGUARD_ACTION_REFER_TODAY)
    safeguard_summary_advise_second_opinion (out, safeguard_level_ruling_has_no_lead (self));
  advise_on_family (self, out);
}
