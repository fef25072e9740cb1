/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-level-ruling-private.h"

#include "safeguard-duty-step-private.h"
#include "safeguard-own-steps-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-safety-notice-private.h"

/* The parts of a concern's summary that depend on who asks. */

#define AT_END G_MAXUINT

/* @act, @who and @by are phrases. Without @by, the step is as urgent as the response. */
static const struct
{
  const char *id, *act, *done, *who, *by;
} own_steps[] = {
    [SAFEGUARD_OWN_STEP_RULE_OUT_HARM]
    = {"rule-out-harm", "summary-not-ruled-out", "Risk of harm considered", "summary-whoever-knows",
       "summary-today"},
    [SAFEGUARD_OWN_STEP_WATCH] = {"watch", "summary-new-sign", "Agreed who will report new signs",
                                  "summary-whoever-sees", "summary-same-day"},
    [SAFEGUARD_OWN_STEP_HELPLINE]
    = {"helpline", "summary-call-helpline", "Helpline called, if needed", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_CHECK_HISTORY]
    = {"check-history", "summary-record-earlier", "Earlier entries checked", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_DECIDE_RESPONSE]
    = {"decide-response", "summary-decide-response", "Response decided", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_WRITE_DOWN]
    = {"write-down", "summary-record-step", "Concern written down", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_TELL_LEAD]
    = {"tell-lead", "summary-record-lead", "Safeguarding lead told", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_TELL_LEAD_TOO]
    = {"tell-lead", "summary-tell-lead", "Safeguarding lead told", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_CALL_IF_WORRIED]
    = {"call-if-worried", "summary-still-worried", "Children's social care called, if needed",
       "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_ASK_ABOUT_HELP] = {"ask-about-help", "summary-public-early-help-step",
                                           "Asked about early help", "summary-you", NULL},
    [SAFEGUARD_OWN_STEP_CALL_SOCIAL_CARE] = {"call-social-care", "summary-call-social-care",
                                             "Children's social care called", "summary-you", NULL},
};

void
safeguard_own_step_insert (SafeguardSummaryParts *out,
                           guint place,
                           SafeguardOwnStep which,
                           const char *contact)
{
  const char *by = own_steps[which].by;
  gboolean is_now = by == NULL && out->action >= SAFEGUARD_ACTION_REFER_NOW;

  if (by == NULL)
    by = is_now ? "summary-now" : "summary-today";

  SafeguardSummaryStep *step = safeguard_summary_step_new (safeguard_phrase (own_steps[which].act),
                                                           safeguard_phrase (own_steps[which].who),
                                                           safeguard_phrase (by), 0, contact);
  SafeguardStepSource *source = safeguard_summary_step_get_source (step);

  step->rule = g_strdup (own_steps[which].id);
  step->urgency = is_now ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_TODAY;
  source->done = own_steps[which].done;
  source->calls_social_care = contact != NULL && which != SAFEGUARD_OWN_STEP_HELPLINE;
  g_ptr_array_insert (out->steps, (int)MIN (place, out->steps->len), step);
}

static void
add_helpline (SafeguardSummaryParts *out, guint place)
{
  safeguard_own_step_insert (out, place, SAFEGUARD_OWN_STEP_HELPLINE,
                             safeguard_phrase ("ring-helpline"));
}

/* The place after the first step that contacts children's social care; 0 if no step does. */
static guint
find_after_contact (const SafeguardSummaryParts *out)
{
  for (guint i = 0; i < out->steps->len; i++)
    if (safeguard_summary_step_get_source (out->steps->pdata[i])->calls_social_care)
      return i + 1;

  return 0;
}

void
safeguard_summary_advise_record (SafeguardSummaryParts *out,
                                 const char *contact,
                                 gboolean is_left_out)
{
  out->urgency = is_left_out ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_NEXT;
  if (out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    {
      safeguard_summary_set_headline (out, "summary-decide-headline", NULL);
      safeguard_own_step_insert (out, AT_END, SAFEGUARD_OWN_STEP_CHECK_HISTORY, NULL);
      safeguard_own_step_insert (out, AT_END, SAFEGUARD_OWN_STEP_DECIDE_RESPONSE, NULL);
      return;
    }

  gboolean is_public = out->audience == SAFEGUARD_AUDIENCE_PUBLIC;

  safeguard_summary_set_headline (out, is_public ? "summary-record-public" : "summary-record",
                                  NULL);
  safeguard_own_step_insert (out, AT_END, SAFEGUARD_OWN_STEP_WRITE_DOWN, NULL);
  if (!is_public)
    {
      safeguard_own_step_insert (out, AT_END, SAFEGUARD_OWN_STEP_TELL_LEAD, NULL);
      safeguard_own_step_insert (out, AT_END, SAFEGUARD_OWN_STEP_CHECK_HISTORY, NULL);
    }
  safeguard_own_step_insert (out, AT_END, SAFEGUARD_OWN_STEP_CALL_IF_WORRIED, contact);
  if (is_public)
    add_helpline (out, AT_END);
}

void
safeguard_summary_advise_second_opinion (SafeguardSummaryParts *out)
{
  const char *headline = out->audience == SAFEGUARD_AUDIENCE_PUBLIC ? "summary-talk-to-helpline"
                         : out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER
                             ? "summary-decide-today"
                             : "summary-talk-to-lead";

  out->urgency = MAX (out->urgency, SAFEGUARD_URGENCY_TODAY);
  /* A child in need keeps their own headline, such as finding a bed for tonight. */
  if (out->action == SAFEGUARD_ACTION_CHILD_IN_NEED)
    g_ptr_array_insert (out->notices, 0, g_strconcat (safeguard_phrase (headline), ".", NULL));
  else
    {
      safeguard_summary_set_headline (out, headline, NULL);
      out->conditional = FALSE;
    }
  safeguard_summary_put_safety_notice_first (out, safeguard_phrase ("summary-set-aside"));
}

/* The public are not asked to weigh harm or to lead an assessment. They are given someone to call.
 */
static void
address_public (SafeguardSummaryParts *out, const char *duty, const char *contact)
{
  if (g_strcmp0 (duty, SAFEGUARD_DUTY_POSSIBLE_HARM) == 0
      && out->action == SAFEGUARD_ACTION_REFER_TODAY)
    safeguard_summary_set_headline (out, "summary-public-refer", "summary-public-refer-short");
  if (out->action == SAFEGUARD_ACTION_EARLY_HELP && duty != NULL)
    {
      safeguard_summary_set_headline (out, "summary-public-early-help", NULL);
      safeguard_own_step_insert (out, 0, SAFEGUARD_OWN_STEP_ASK_ABOUT_HELP, NULL);
    }
  if (find_after_contact (out) == 0)
    safeguard_own_step_insert (out, 1,
                               out->action >= SAFEGUARD_ACTION_CHILD_IN_NEED
                                   ? SAFEGUARD_OWN_STEP_CALL_SOCIAL_CARE
                                   : SAFEGUARD_OWN_STEP_CALL_IF_WORRIED,
                               contact);
  /* In an emergency a third number would only get in the way. */
  if (!out->danger)
    add_helpline (out, find_after_contact (out));
}

void
safeguard_summary_address_audience (SafeguardSummaryParts *out,
                                    const char *duty,
                                    const char *contact)
{
  if (out->audience == SAFEGUARD_AUDIENCE_PUBLIC)
    address_public (out, duty, contact);
  else if (out->audience == SAFEGUARD_AUDIENCE_STAFF && out->action > SAFEGUARD_ACTION_NONE)
    safeguard_own_step_insert (out, 1, SAFEGUARD_OWN_STEP_TELL_LEAD_TOO, NULL);
  else if (out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER
           && out->action <= SAFEGUARD_ACTION_EARLY_HELP)
    safeguard_own_step_insert (out, 0, SAFEGUARD_OWN_STEP_DECIDE_RESPONSE, NULL);
}
