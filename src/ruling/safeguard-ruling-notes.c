/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What every result does when its record has a note: it lists the suggestions, asks for them to be
 * confirmed, and says that its advice is provisional. */
#include "safeguard-ruling-private.h"

#include "safeguard-finding-equal-private.h"
#include "safeguard-list-private.h"
#include "safeguard-note-hint-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-question-private.h"
#include "safeguard-safety-notice-private.h"
#include "safeguard-summary-step-private.h"

/**
 * safeguard_ruling_get_suggestions:
 * @self: a ruling
 *
 * Gets the facts that the record's notes suggest, including those that a person
 * has already confirmed or rejected. See [method@Case.add_note].
 *
 * Returns: (transfer full): a list of [class@Suggestion]; empty if there is no
 *   note, or if its words suggest no fact
 *
 * Since: 1.3
 */
GListModel *
safeguard_ruling_get_suggestions (SafeguardRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RULING (self) && self->layers != NULL, NULL);

  if (self->lead != NULL)
    return safeguard_ruling_get_suggestions (self->lead);

  return self->notes == NULL
             ? safeguard_list_new_empty (SAFEGUARD_TYPE_SUGGESTION)
             : safeguard_list_new_take (
                   SAFEGUARD_TYPE_SUGGESTION,
                   g_ptr_array_copy (self->notes->suggestions, safeguard_list_copy_object, NULL));
}

void
safeguard_ruling_write_suggestions (SafeguardRuling *self, SafeguardJson *builder)
{
  if (self->lead != NULL)
    safeguard_ruling_write_suggestions (self->lead, builder);
  else if (self->notes != NULL)
    {
      const char *words = safeguard_notes_get_hint_words (self->notes);

      safeguard_json_add_items (builder, "suggested", self->notes->suggestions,
                                safeguard_suggestion_write);
      safeguard_json_add_optional_text (builder, "hint_words", words);
    }
}

/* Returns whether the fact had to be assumed. */
static gboolean
assume (SafeguardFacts *facts, const SafeguardNotes *notes, const char *id)
{
  int fact = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), id);

  if (fact == SAFEGUARD_NO_FACT || safeguard_notes_is_rejected (notes, id)
      || safeguard_facts_get_flag (facts, (guint)fact) == SAFEGUARD_TRUTH_PRESENT)
    return FALSE;
  safeguard_facts_clear (facts, (guint)fact);

  return safeguard_facts_set_flag (facts, (guint)fact, TRUE, NULL);
}

void
safeguard_ruling_assume_notes (SafeguardRuling *self, SafeguardCase *record, SafeguardFacts *facts)
{
  SafeguardNotes *notes = self->notes = safeguard_notes_settle (record->notes, facts);
  int danger
      = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), SAFEGUARD_FACT_DANGER);

  if (notes == NULL)
    return;
  self->confirmed = safeguard_facts_copy (facts);
  if (danger != SAFEGUARD_NO_FACT
      && safeguard_facts_get_flag (facts, (guint)danger) == SAFEGUARD_TRUTH_PRESENT)
    notes->traits.is_plain_danger = TRUE;
  self->assumes = safeguard_notes_assume (notes, facts);
  if (notes->hints_at_abuse && assume (facts, notes, "abuse"))
    self->assumes = TRUE;
  if (notes->hint == SAFEGUARD_LEADS_TO_DANGER && assume (facts, notes, SAFEGUARD_FACT_DANGER))
    self->assumes = TRUE;
}

void
safeguard_ruling_ask_to_confirm (SafeguardRuling *self, GPtrArray *out)
{
  static const char *const to[] = {NULL};

  for (guint i = 0; self->notes != NULL && i < self->notes->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = g_ptr_array_index (self->notes->suggestions, i);
      g_autoptr (SafeguardQuestion) question
          = safeguard_suggestion_is_pending (one) && !one->is_contradicted
                ? safeguard_question_new (one->fact, one->ask, NULL, to, TRUE)
                : NULL;

      if (question != NULL && !safeguard_question_is_among (out, question))
        g_ptr_array_add (out, g_steal_pointer (&question));
    }
}

/* @findings may be NULL. */
static gboolean
has_finding (const GPtrArray *findings, SafeguardFinding *finding)
{
  for (guint i = 0; findings != NULL && i < findings->len; i++)
    if (safeguard_finding_equal (findings->pdata[i], finding))
      return TRUE;

  return FALSE;
}

void
safeguard_findings_mark_unconfirmed (GPtrArray *findings, const GPtrArray *confirmed)
{
  g_autoptr (GPtrArray) hidden = g_ptr_array_new ();

  /* Advice to find something out is overtaken by the note. */
  for (guint i = 0; confirmed != NULL && i < confirmed->len; i++)
    {
      SafeguardFinding *finding = g_ptr_array_index (confirmed, i);

      if (safeguard_finding_get_severity (finding) >= SAFEGUARD_FINDING_SEVERITY_BREACH
          && !has_finding (findings, finding))
        g_ptr_array_add (hidden, g_object_ref (finding));
    }
  for (guint i = 0; i < findings->len; i++)
    if (!has_finding (confirmed, g_ptr_array_index (findings, i)))
      safeguard_finding_make_provisional (g_ptr_array_index (findings, i));
  g_ptr_array_extend (findings, hidden, NULL, NULL);
}

void
safeguard_summary_word_emergency (SafeguardSummaryParts *self,
                                  const SafeguardNotes *notes,
                                  gboolean is_certain)
{
  static const char *const services[] = {
      [SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE] = "summary-service-ambulance",
      [SAFEGUARD_EMERGENCY_SERVICE_POLICE] = "summary-service-police",
      [SAFEGUARD_EMERGENCY_SERVICE_FIRE] = "summary-service-fire",
  };
  gboolean is_worded = self->service != SAFEGUARD_EMERGENCY_SERVICE_NONE;

  if (is_worded && is_certain)
    return;
  if (!is_worded)
    self->service = notes->traits.service;
  self->conditional = !is_certain;

  const char *call = is_certain ? "summary-call-emergency" : "summary-call-emergency-if";

  safeguard_summary_set_headline (self, call, call);
  if (self->service != SAFEGUARD_EMERGENCY_SERVICE_NONE)
    {
      g_free (self->headline);
      self->headline = safeguard_phrase_fill (
          is_certain ? "summary-call-emergency-for" : "summary-call-emergency-if-for", "service",
          safeguard_phrase (services[self->service]), (char *)NULL);
    }
  if (!is_certain)
    safeguard_summary_put_safety_notice_first (
        self, safeguard_phrase (self->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER
                                    ? "summary-if-not-now-decide"
                                    : "summary-if-not-now"));
}

/* Makes a headline into the end of a sentence. (transfer full) */
static char *
continue_sentence (const char *headline)
{
  char *text = g_strconcat (headline, g_str_has_suffix (headline, ".") ? "" : ".", NULL);

  if (!g_ascii_isupper (text[1]))
    text[0] = g_ascii_tolower (text[0]);

  return text;
}

void
safeguard_summary_depend_on_notes (SafeguardSummaryParts *self,
                                   const SafeguardNotes *notes,
                                   const char *advice)
{
  g_autofree char *what = safeguard_notes_describe (notes);

  self->provisional = TRUE;
  if (self->danger)
    {
      safeguard_summary_word_emergency (self, notes, notes->traits.is_plain_danger);
      return;
    }
  if (what == NULL)
    return;

  g_autofree char *headline = g_steal_pointer (&self->headline);
  g_autofree char *own = continue_sentence (headline);

  self->conditional = TRUE;
  self->headline = safeguard_phrase_fill ("note-suggests", "what", what, "advice",
                                          advice != NULL ? advice : own, (char *)NULL);
  if (self->brief == NULL)
    self->brief = safeguard_summary_shorten (headline);
}

void
safeguard_summary_add_in_any_case (SafeguardSummaryParts *self,
                                   const char *headline,
                                   SafeguardUrgency urgency)
{
  g_autofree char *notice
      = safeguard_phrase_fill ("note-in-any-case", "headline", headline, (char *)NULL);

  if (urgency >= SAFEGUARD_URGENCY_BY)
    safeguard_summary_add_safety_notice (self, notice);
}

/* Whether the confirmed facts alone call for every step of @out, and as urgently. */
static gboolean
is_same_advice (SafeguardSummary *confirmed, const SafeguardSummaryParts *out)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (confirmed));

  if (safeguard_summary_get_urgency (confirmed) != out->urgency || steps->len != out->steps->len)
    return FALSE;
  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardSummaryStep *one = steps->pdata[i], *other = out->steps->pdata[i];

      if (g_strcmp0 (one->rule, other->rule) != 0 || one->due != other->due)
        return FALSE;
    }

  return TRUE;
}

/* Whether the confirmed facts alone call for the first step of @out today. */
static gboolean
has_same_first_step (SafeguardSummary *confirmed, const SafeguardSummaryParts *out)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (confirmed));

  return out->urgency >= SAFEGUARD_URGENCY_TODAY
         && safeguard_summary_get_urgency (confirmed) == out->urgency && steps->len > 0
         && out->steps->len > 0
         && g_strcmp0 (SAFEGUARD_SUMMARY_STEP (steps->pdata[0])->rule,
                       SAFEGUARD_SUMMARY_STEP (out->steps->pdata[0])->rule)
                == 0;
}

/* What the confirmed facts call for is never made conditional. */
void
safeguard_ruling_summarise_assumed (SafeguardRuling *self, SafeguardSummaryParts *out)
{
  g_autoptr (SafeguardSummary) confirmed
      = self->baseline != NULL ? safeguard_ruling_get_summary (self->baseline) : NULL;
  const char *headline = confirmed != NULL ? safeguard_summary_get_headline (confirmed) : NULL;

  out->provisional |= self->assumes;
  /* A note that only repeats known facts can still name a service, or implicate the family. */
  if (self->assumes && !out->danger && confirmed != NULL && self->keeps_confirmed_headline
      && has_same_first_step (confirmed, out))
    {
      g_free (out->headline);
      out->headline = g_strdup (headline);
    }
  else if (self->assumes && (out->danger || confirmed == NULL || !is_same_advice (confirmed, out)))
    safeguard_summary_depend_on_notes (out, self->notes, NULL);
  else if (out->danger && self->notes->traits.service != SAFEGUARD_EMERGENCY_SERVICE_NONE)
    safeguard_summary_word_emergency (out, self->notes, TRUE);
  if (out->conditional && confirmed != NULL)
    safeguard_summary_add_in_any_case (out, headline, safeguard_summary_get_urgency (confirmed));
  if (safeguard_notes_implicate_family (self->notes)
      && out->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
    safeguard_summary_set_family (out, safeguard_phrase ("note-family-agree"),
                                  SAFEGUARD_TELL_FAMILY_NOT_FIRST);
}
