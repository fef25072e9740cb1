/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns about danger that is described in the free text of an event. */
#include "safeguard-text-danger-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-case-events-private.h"
#include "safeguard-concern-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-words-private.h"

gboolean
safeguard_text_describes_danger (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      if (one->said == SAFEGUARD_SAID_PRESENT
          && one->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER)
        return TRUE;
    }

  return FALSE;
}

/* The name of the first field of @event that describes danger, or NULL. */
static const char *
find_field (SafeguardEvent *event)
{
  static const char *const fields[] = {"challenge", "wanted", "response", "outcome", "summary",
                                       "comment",   "about",  "reason",   "what",    "action"};

  /* This event confirms the danger, and a later one ends it. */
  if (g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_IMMEDIATE_RISK))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      const char *text = safeguard_event_peek_particular (event, fields[i]);

      if (text != NULL && safeguard_text_describes_danger (text))
        return fields[i];
    }

  return NULL;
}

void
safeguard_text_danger_add_notice (const SafeguardContext *context, SafeguardSummaryParts *parts)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);

  if (parts->danger && !parts->provisional)
    return;
  for (guint i = events->len; i-- > 0;)
    {
      const char *field = find_field (events->pdata[i]);

      if (field == NULL)
        continue;

      g_autofree char *day
          = safeguard_day_number_to_text (safeguard_event_peek_moment (events->pdata[i])->day);

      g_ptr_array_insert (
          parts->notices, 0,
          g_strdup_printf ("An entry dated %s may describe immediate danger, in its '%s' field. "
                           "If a child is in danger now, call 999.",
                           day, field));
      return;
    }
}

static gboolean
rules_out_danger (SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);

  if (!g_str_equal (type, SAFEGUARD_EVENT_FACTS))
    return g_str_equal (type, "immediate-risk-ended");

  const char *answer = safeguard_event_peek_particular (event, SAFEGUARD_FACT_DANGER);

  return answer != NULL && safeguard_word_to_answer (answer) == 0;
}

/* An answer does not cover words that were added by a later correction, or are about a later time.
 */
static gboolean
covers (SafeguardEvent *answer, SafeguardEvent *entry)
{
  const SafeguardMoment *answered = safeguard_event_peek_moment (answer);
  const SafeguardMoment *happened = safeguard_event_peek_moment (entry);

  return safeguard_event_peek_recorded (answer) >= safeguard_event_peek_recorded (entry)
         && (answered->has_time && happened->has_time ? answered->instant >= happened->instant
                                                      : answered->day >= happened->day);
}

gboolean
safeguard_text_danger_is_unchecked (const SafeguardContext *context)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  for (guint i = events->len; i-- > 0;)
    {
      SafeguardEvent *event = events->pdata[i];
      gboolean is_covered = rules_out_danger (event);

      if (is_covered)
        g_ptr_array_add (answers, event);
      for (guint j = 0; !is_covered && j < answers->len; j++)
        is_covered = covers (answers->pdata[j], event);
      if (!is_covered && find_field (event) != NULL)
        return TRUE;
    }

  return FALSE;
}

/* A reason or an agency's return often describes what has already happened. So the summary asks for
 * a check, and does not state that there is an emergency. */
void
safeguard_text_danger_summarise (const SafeguardContext *context, SafeguardSummaryParts *parts)
{
  guint n_notices = parts->notices->len;

  safeguard_text_danger_add_notice (context, parts);
  if (parts->danger || parts->notices->len == n_notices
      || !safeguard_text_danger_is_unchecked (context))
    return;

  g_autofree char *headline = g_steal_pointer (&parts->headline);

  parts->headline = g_strconcat ("Check now whether a child is in danger, and call 999 if so. ",
                                 headline, NULL);
  g_free (parts->brief);
  parts->brief = g_strdup ("Now: check whether a child is in danger");
  parts->urgency = SAFEGUARD_URGENCY_NOW;
  parts->conditional = FALSE;
  g_ptr_array_insert (
      parts->steps, 0,
      safeguard_summary_step_new ("Call 999 if a child is in danger now. If not, record that there "
                                  "is no immediate danger, or correct the entry.",
                                  NULL, safeguard_phrase ("summary-now"), 0, NULL));
}
