/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include "safeguard-phrase-private.h"
#include "safeguard-question-private.h"
#include "safeguard-ruling-findings-private.h"

/* How a journey's result shows that it depends on words which nobody has confirmed. */

void
safeguard_journey_ruling_ask_about_notes (SafeguardRuling *ruling, GPtrArray *out)
{
  static const char *const to[] = {NULL};
  SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);

  safeguard_ruling_ask_to_confirm (ruling, out);
  if (!self->harm.assumes || safeguard_notes_has_pending (self->harm.unanswered)
      || self->confirmed->way->harm.day != 0)
    return;

  /* The words only hint at harm. */
  const SafeguardVocabulary *vocabulary = safeguard_journeys_peek_vocabulary (self->journeys);
  int fact = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_ANY_SIGN);

  if (fact != SAFEGUARD_NO_FACT)
    g_ptr_array_add (
        out, safeguard_question_new (SAFEGUARD_FACT_ANY_SIGN,
                                     safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->ask,
                                     NULL, to, TRUE));
}

/* The unanswered notes, in which a doubt counts as a hint of harm. (transfer full) */
static SafeguardNotes *
copy_assumed (const SafeguardJourneyRuling *self)
{
  SafeguardNotes *notes = safeguard_notes_copy (self->harm.unanswered);
  g_autofree char *what = safeguard_notes_describe (notes);

  if (what == NULL)
    {
      notes->hint = SAFEGUARD_LEADS_TO_SIGN;
      g_free (notes->hint_name);
      notes->hint_name = g_strdup (safeguard_phrase ("note-possible-harm"));
    }

  return notes;
}

char *
safeguard_journey_ruling_name_assumed (const SafeguardJourneyRuling *self)
{
  g_autoptr (SafeguardNotes) notes = copy_assumed (self);
  g_autofree char *what = safeguard_notes_describe (notes);
  const SafeguardHarmSign *sign = safeguard_journey_ruling_find_standing (self->confirmed);
  const char *name = sign != NULL ? sign->name : self->confirmed->way->harm_name;
  g_autofree char *known = name != NULL ? safeguard_phrase_fill ("summary-known", "when", "",
                                                                 "facts", name, (char *)NULL)
                                        : NULL;

  return safeguard_phrase_fill (known != NULL ? "note-why-known" : "note-why", "s", "", "when", "",
                                "known", known != NULL ? known : "", "what", what, (char *)NULL);
}

static void
replace (char **text, const char *by)
{
  g_free (*text);
  *text = g_strdup (by);
}

/* What the recorded events call for is never made conditional. */
static void
word_headline (const SafeguardJourneyRuling *self, SafeguardSummaryParts *out)
{
  g_autoptr (SafeguardSummary) confirmed
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (self->confirmed));
  g_autoptr (SafeguardNotes) notes = copy_assumed (self);
  SafeguardAction action = safeguard_summary_get_action (confirmed);

  out->urgency = MAX (out->urgency, safeguard_summary_get_urgency (confirmed));
  if (safeguard_summary_is_danger (confirmed))
    safeguard_summary_word_emergency (out, notes, TRUE);
  else if (out->danger)
    {
      out->why = safeguard_journey_ruling_name_assumed (self);
      safeguard_summary_depend_on_notes (out, notes, NULL);
    }
  else if (out->action > action)
    {
      safeguard_summary_depend_on_notes (out, notes, NULL);
      safeguard_summary_add_in_any_case (out, safeguard_summary_get_headline (confirmed),
                                         safeguard_summary_get_urgency (confirmed));
    }
  else
    {
      replace (&out->headline, safeguard_summary_get_headline (confirmed));
      replace (&out->brief, safeguard_summary_get_short (confirmed));
    }
}

static void
advise_on_family (const SafeguardJourneyRuling *self, SafeguardSummaryParts *out)
{
  if (safeguard_notes_implicate_family (self->harm.unanswered))
    {
      if (out->danger || out->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
        safeguard_summary_set_family (out, safeguard_phrase ("note-family"),
                                      SAFEGUARD_TELL_FAMILY_NOT_FIRST);
    }
  else if (out->service == SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE && self->way->signs->len == 0)
    safeguard_summary_set_family (out, safeguard_phrase ("note-family-medical"),
                                  SAFEGUARD_TELL_FAMILY_YES);
}

static void
advise_second_opinion (SafeguardSummaryParts *out)
{
  out->action = SAFEGUARD_ACTION_RECORD;
  if (out->urgency < SAFEGUARD_URGENCY_TODAY)
    {
      out->urgency = SAFEGUARD_URGENCY_TODAY;
      safeguard_summary_set_headline (out, "summary-talk-to-lead", NULL);
    }
  safeguard_summary_add_notice (out, safeguard_phrase ("summary-set-aside"));
}

void
safeguard_journey_ruling_summarise_notes (const SafeguardJourneyRuling *self,
                                          SafeguardSummaryParts *out)
{
  if (self->harm.is_set_aside && !out->danger && out->action < SAFEGUARD_ACTION_REFER_TODAY)
    advise_second_opinion (out);
  if (self->harm.unanswered == NULL)
    return;
  if (self->harm.assumes)
    word_headline (self, out);
  else if (out->danger)
    safeguard_summary_word_emergency (out, self->harm.unanswered, TRUE);
  advise_on_family (self, out);
}
