/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A review's summary: what its stage requires, who must do it and by when. */
#include "safeguard-incident-review-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-local-review-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-review-checklist-private.h"
#include "safeguard-summary-step-private.h"

#include <string.h>

#define RAPID_REVIEW "rapid-review"

/* Whether the rapid review has been held, but not sent to the national panel. */
static gboolean
is_left_to_send (SafeguardProceedingRuling *self)
{
  int held = safeguard_procedure_find_act (self->procedure, "review-undertaken", NULL);

  return held != SAFEGUARD_NO_ACT && self->progress->counts[held] > 0
         && self->progress->stage
                == safeguard_procedure_find_stage (self->procedure, RAPID_REVIEW, NULL);
}

/* Replaces the advice to hold a review that has been held. An earlier due date keeps the
 * headline. */
static void
advise_sending (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardClock *clock = safeguard_proceeding_ruling_find_soonest (self);
  const char *act = safeguard_phrase ("summary-send-review");

  if (clock != NULL && strcmp (safeguard_clock_get_id (clock), RAPID_REVIEW) != 0)
    return;

  g_autofree char *by = clock != NULL ? safeguard_summary_say_by (clock) : NULL;

  g_free (out->headline);
  g_clear_pointer (&out->brief, g_free);
  out->headline = by != NULL
                      ? safeguard_phrase_fill ("summary-act", "act", act, "by", by, (char *)NULL)
                      : g_strdup (act);
}

/* Up to the rapid review, a stage's task is the duty that its timescale is for. */
static void
identify_stage_step (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardClock *clock = safeguard_proceeding_ruling_find_stage_clock (self);

  for (guint i = 0; clock != NULL && i < out->steps->len; i++)
    {
      SafeguardSummaryStep *step = out->steps->pdata[i];

      if (step->due == 0 || (step->clock != NULL && step->clock != clock))
        continue;
      g_set_object (&step->clock, clock);
      g_clear_pointer (&step->rule, g_free);
      if (self->progress->stage
          <= safeguard_procedure_find_stage (self->procedure, RAPID_REVIEW, NULL))
        step->rule = g_strdup (clock->rule->id);
    }
}

/* Replaces the stage's advice, which is to share and publish the report. Other duties stay. */
static void
advise_hold (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  GHashTable *changes = safeguard_review_steps_peek (SAFEGUARD_RULING (self)->layers);

  for (guint i = out->steps->len; i-- > 0;)
    {
      const SafeguardClock *clock = SAFEGUARD_SUMMARY_STEP (out->steps->pdata[i])->clock;

      if (clock == NULL || clock->rule->met_by[0] == NULL
          || g_strcmp0 (safeguard_review_step_say (changes, clock->rule->met_by[0], "on-hold"),
                        "waits")
                 == 0)
        g_object_unref (g_ptr_array_steal_index (out->steps, i));
    }
  if (out->steps->len == 0)
    {
      g_clear_pointer (&out->brief, g_free);
      g_free (out->headline);
      out->headline = g_strdup (safeguard_review_step_say (changes, "hold-for-other", "why"));
    }
  g_ptr_array_add (out->steps, safeguard_summary_step_new (
                                   safeguard_review_step_say (changes, "hold-explained", "do"),
                                   safeguard_review_step_say (changes, "hold-explained", "who"),
                                   NULL, 0, NULL));
  safeguard_summary_set_family (out, safeguard_review_step_say (changes, "hold-for-other", "do"),
                                SAFEGUARD_TELL_FAMILY_NOT_FIRST);
}

/* A duty that is left over from an earlier stage has its own source, and not this stage's. */
static void
cite_earlier_duty (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardClock *clock = safeguard_proceeding_ruling_find_soonest (self);

  for (int i = 0; clock != NULL && i < self->progress->stage; i++)
    {
      const GArray *ids = safeguard_procedure_get_stage (self->procedure, (guint)i)->clocks;

      for (guint j = 0; j < ids->len; j++)
        if (g_str_equal (g_array_index (ids, const char *, j), clock->rule->id))
          {
            safeguard_summary_set_why (out, clock->rule->name, clock->rule->citations);
            return;
          }
    }
}

static void
summarise_stage (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardProceedingRuling *self = SAFEGUARD_PROCEEDING_RULING (ruling);
  const SafeguardScreenSubject subject
      = {.ruling = self,
         .layers = ruling->layers,
         .timescales = safeguard_procedure_peek_timescales (self->procedure),
         .at = &ruling->at,
         .clocks = self->clocks.clocks};

  if (self->progress->risk)
    {
      safeguard_screen_show_danger (&subject, out);
      return;
    }
  if (self->progress->outcome != NULL || self->progress->stage == SAFEGUARD_NO_STAGE)
    return;

  safeguard_proceeding_ruling_tell_stage (self, NULL, out);
  identify_stage_step (self, out);

  gboolean is_past_rapid_review = self->progress->stage > safeguard_procedure_find_stage (
                                      self->procedure, RAPID_REVIEW, NULL);

  if (self->progress->holds.open->len > 0 && is_past_rapid_review
      && safeguard_review_ruling_is_under_way (SAFEGUARD_REVIEW_RULING (self)))
    {
      advise_hold (self, out);
      return;
    }
  if (is_past_rapid_review)
    cite_earlier_duty (self, out);
  if (is_left_to_send (self))
    advise_sending (self, out);

  g_autoptr (SafeguardClock) earlier = safeguard_review_tell_counted_back (self, out);
  SafeguardClock *asked
      = earlier != NULL ? earlier : safeguard_proceeding_ruling_find_soonest (self);

  for (guint i = 0; asked != NULL && i < out->steps->len; i++)
    if (SAFEGUARD_SUMMARY_STEP (out->steps->pdata[i])->clock == asked)
      SAFEGUARD_SUMMARY_STEP (out->steps->pdata[i])->urgency = out->urgency;
  safeguard_review_tell_steps (self, asked, out);
}

/* The duty has no due date of its own, and closing the review does not end it. */
static void
add_unpublished_report (SafeguardSummaryParts *out)
{
  gboolean leads = out->urgency <= SAFEGUARD_URGENCY_NEXT;
  SafeguardSummaryStep *step = safeguard_summary_step_new (
      "Send the full report to the national panel and the Secretary of State, with your "
      "reasons for not publishing it. Include any improvements that you will publish.",
      "the safeguarding partners", "as soon as possible", 0, NULL);

  step->rule = g_strdup (SAFEGUARD_EVENT_REPORT_SENT);
  step->urgency = SAFEGUARD_URGENCY_NEXT;
  g_ptr_array_insert (out->steps, leads ? 0 : -1, step);
  if (!leads)
    return;
  g_free (out->headline);
  g_free (out->brief);
  safeguard_summary_clear_rule (out);
  out->urgency = SAFEGUARD_URGENCY_NEXT;
  out->basis = SAFEGUARD_BASIS_LAW;
  out->headline
      = g_strdup ("Send the unpublished report to the national panel and the Secretary of State.");
  out->brief = g_strdup ("Send the unpublished report");
  safeguard_summary_set_why (out, "They must have the report even if it is not published.", NULL);
  out->rule = g_strdup ("Law: Children Act 2004, section 16F(3)(c).");
}

void
safeguard_review_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  summarise_stage (ruling, out);
  if (!out->danger && safeguard_review_ruling_must_send_report (SAFEGUARD_REVIEW_RULING (ruling)))
    add_unpublished_report (out);
}
