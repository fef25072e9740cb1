/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-level-ruling-private.h"

#include "safeguard-phrase-private.h"

/* The parts of a concern's summary that depend on who asks. */

#define AT_END G_MAXUINT

/* @act and @by are phrases. */
static void
insert_step (
    SafeguardSummaryParts *out, guint place, const char *act, const char *by, const char *contact)
{
  g_ptr_array_insert (out->steps, (int)MIN (place, out->steps->len),
                      safeguard_summary_step_new (safeguard_phrase (act),
                                                  safeguard_phrase ("summary-you"),
                                                  safeguard_phrase (by), 0, contact));
}

static const char *
how_soon (const SafeguardSummaryParts *out)
{
  return out->action >= SAFEGUARD_ACTION_REFER_NOW ? "summary-now" : "summary-today";
}

static void
add_helpline (SafeguardSummaryParts *out, guint place)
{
  insert_step (out, place, "summary-call-helpline", how_soon (out),
               safeguard_phrase ("ring-helpline"));
}

/* The place after the first step that contacts children's social care; 0 if no step does. */
static guint
find_after_contact (const SafeguardSummaryParts *out, const char *contact)
{
  for (guint i = 0; i < out->steps->len; i++)
    if (g_strcmp0 (safeguard_summary_step_get_contact (g_ptr_array_index (out->steps, i)), contact)
        == 0)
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
      insert_step (out, AT_END, "summary-record-earlier", "summary-today", NULL);
      insert_step (out, AT_END, "summary-decide-response", "summary-today", NULL);
      return;
    }

  gboolean is_public = out->audience == SAFEGUARD_AUDIENCE_PUBLIC;

  safeguard_summary_set_headline (out, is_public ? "summary-record-public" : "summary-record",
                                  NULL);
  insert_step (out, AT_END, "summary-record-step", "summary-today", NULL);
  if (!is_public)
    {
      insert_step (out, AT_END, "summary-record-lead", "summary-today", NULL);
      insert_step (out, AT_END, "summary-record-earlier", "summary-today", NULL);
    }
  insert_step (out, AT_END, "summary-still-worried", "summary-today", contact);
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
  g_ptr_array_insert (out->notices, 0, g_strdup (safeguard_phrase ("summary-set-aside")));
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
      insert_step (out, 0, "summary-public-early-help-step", "summary-today", NULL);
    }
  if (find_after_contact (out, contact) == 0)
    insert_step (out, 1,
                 out->action >= SAFEGUARD_ACTION_CHILD_IN_NEED ? "summary-call-social-care"
                                                               : "summary-still-worried",
                 how_soon (out), contact);
  /* In an emergency a third number would only get in the way. */
  if (!out->danger)
    add_helpline (out, find_after_contact (out, contact));
}

void
safeguard_summary_address_audience (SafeguardSummaryParts *out,
                                    const char *duty,
                                    const char *contact)
{
  if (out->audience == SAFEGUARD_AUDIENCE_PUBLIC)
    address_public (out, duty, contact);
  else if (out->audience == SAFEGUARD_AUDIENCE_STAFF && out->action > SAFEGUARD_ACTION_NONE)
    insert_step (out, 1, "summary-tell-lead", how_soon (out), NULL);
  else if (out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER
           && out->action <= SAFEGUARD_ACTION_EARLY_HELP)
    insert_step (out, 0, "summary-decide-response", "summary-today", NULL);
}
