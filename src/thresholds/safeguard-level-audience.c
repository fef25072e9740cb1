/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of a concern's summary that depend on who asks. */
#include "safeguard-level-ruling-private.h"

#include "safeguard-concern-steps-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-own-steps-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-safety-notice-private.h"

#define AT_END G_MAXUINT
#define TELL_LEAD "tell-lead"

SafeguardSummaryStep *
safeguard_own_step_insert (SafeguardSummaryParts *out,
                           const SafeguardLayers *layers,
                           guint place,
                           const char *id,
                           const char *contact)
{
  const char *by = safeguard_concern_step_get (layers, id, "by");
  gboolean is_now = by == NULL && out->action >= SAFEGUARD_ACTION_REFER_NOW;
  SafeguardSummaryStep *step = safeguard_summary_step_new (
      safeguard_concern_step_get (layers, id, "do"), safeguard_concern_step_get (layers, id, "who"),
      by != NULL ? by : safeguard_phrase (is_now ? "summary-now" : "summary-today"), 0, contact);
  SafeguardStepSource *source = &step->source;

  step->rule = g_strdup (id);
  step->urgency = is_now ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_TODAY;
  source->done = g_strdup (safeguard_concern_step_get (layers, id, "done"));
  source->calls_social_care = contact != NULL && !g_str_equal (id, "helpline");
  g_ptr_array_insert (out->steps, (int)MIN (place, out->steps->len), step);

  return step;
}

static void
add_helpline (SafeguardSummaryParts *out, const SafeguardLayers *layers, guint place)
{
  safeguard_own_step_insert (out, layers, place, "helpline", safeguard_phrase ("ring-helpline"));
}

/* The place after the first step that contacts children's social care; 0 if no step does. */
static guint
find_after_contact (const SafeguardSummaryParts *out)
{
  for (guint i = 0; i < out->steps->len; i++)
    if (SAFEGUARD_SUMMARY_STEP (out->steps->pdata[i])->source.calls_social_care)
      return i + 1;

  return 0;
}

static int
get_order (const SafeguardLayers *layers, const SafeguardSummaryStep *step)
{
  const char *order = safeguard_concern_step_get (layers, step->rule, "order");

  return order != NULL ? (int)g_ascii_strtoll (order, NULL, 10) : 0;
}

static int
compare_order (gconstpointer a, gconstpointer b, gpointer layers)
{
  return get_order (layers, *(gpointer const *)a) - get_order (layers, *(gpointer const *)b);
}

void
safeguard_summary_advise_record (SafeguardSummaryParts *out,
                                 const SafeguardLayers *layers,
                                 const char *contact,
                                 gboolean is_left_out,
                                 gboolean has_no_lead)
{
  out->urgency = is_left_out ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_NEXT;
  if (out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    {
      safeguard_summary_set_headline (out, "summary-decide-headline", NULL);
      safeguard_own_step_insert (out, layers, AT_END, "check-history", NULL);
      safeguard_own_step_insert (out, layers, AT_END, "decide-response", NULL);
      g_ptr_array_sort_with_data (out->steps, compare_order, (gpointer)layers);
      return;
    }

  safeguard_summary_set_headline (out, has_no_lead ? "summary-record-public" : "summary-record",
                                  NULL);
  safeguard_own_step_insert (out, layers, AT_END, "write-down", NULL);
  if (!has_no_lead)
    {
      safeguard_own_step_insert (out, layers, AT_END, TELL_LEAD, NULL);
      safeguard_own_step_insert (out, layers, AT_END, "check-history", NULL);
    }
  safeguard_own_step_insert (out, layers, AT_END, "call-if-worried", contact);
  if (has_no_lead)
    add_helpline (out, layers, AT_END);
  g_ptr_array_sort_with_data (out->steps, compare_order, (gpointer)layers);
}

void
safeguard_summary_start_with_lead (SafeguardSummaryParts *out, const SafeguardLayers *layers)
{
  const SafeguardSummaryStep *later = safeguard_summary_find_step (out, TELL_LEAD);

  if (later != NULL)
    g_ptr_array_remove (out->steps, (gpointer)later);
  safeguard_own_step_insert (out, layers, 0, TELL_LEAD, NULL);
  safeguard_own_step_insert (out, layers, AT_END, "write-down", NULL);
}

void
safeguard_summary_advise_second_opinion (SafeguardSummaryParts *out, gboolean has_no_lead)
{
  const char *headline = has_no_lead ? "summary-talk-to-helpline"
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
address_public (SafeguardSummaryParts *out,
                const SafeguardLayers *layers,
                const char *duty,
                const char *contact)
{
  if (g_strcmp0 (duty, SAFEGUARD_DUTY_POSSIBLE_HARM) == 0
      && out->action == SAFEGUARD_ACTION_REFER_TODAY)
    safeguard_summary_set_headline (out, "summary-public-refer", "summary-public-refer-short");
  if (out->action == SAFEGUARD_ACTION_EARLY_HELP && duty != NULL)
    {
      safeguard_summary_set_headline (out, "summary-public-early-help", NULL);
      safeguard_own_step_insert (out, layers, 0, "ask-about-help", NULL);
    }
  if (find_after_contact (out) == 0)
    safeguard_own_step_insert (out, layers, 1,
                               out->action >= SAFEGUARD_ACTION_CHILD_IN_NEED ? "call-social-care"
                                                                             : "call-if-worried",
                               contact);
  /* In an emergency a third number would only get in the way. */
  if (!out->danger)
    add_helpline (out, layers, find_after_contact (out));
}

void
safeguard_summary_address_audience (SafeguardSummaryParts *out,
                                    const SafeguardLayers *layers,
                                    const char *duty,
                                    const char *contact)
{
  if (out->audience == SAFEGUARD_AUDIENCE_PUBLIC)
    address_public (out, layers, duty, contact);
  else if (out->audience == SAFEGUARD_AUDIENCE_STAFF && out->action > SAFEGUARD_ACTION_NONE)
    {
      SafeguardSummaryStep *step = safeguard_own_step_insert (out, layers, 1, TELL_LEAD, NULL);

      g_free (step->act);
      step->act = g_strdup (safeguard_concern_step_get (layers, step->rule, "do-too"));
    }
  else if (out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER
           && out->action <= SAFEGUARD_ACTION_EARLY_HELP)
    safeguard_own_step_insert (out, layers, 0, "decide-response", NULL);
}
