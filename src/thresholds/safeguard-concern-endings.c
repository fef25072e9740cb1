/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-concern-endings-private.h"

#include "safeguard-issue-remedy-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-thresholds-private.h"

#define STEP_DONE "step-done"

const SafeguardNode *
safeguard_handle_defaults_get (const char *section)
{
  static SafeguardDocument *defaults;

  return safeguard_node_get (
      safeguard_step_defaults_load ("/org/safeguard/defaults/subject-handles.yaml", &defaults),
      section);
}

static gboolean
is_listed (const char *section, const char *id)
{
  SAFEGUARD_NODE_FOREACH (item, safeguard_handle_defaults_get (section))
    if (g_strcmp0 (item->text, id) == 0)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_concern_is_ending (SafeguardEvent *event)
{
  return is_listed ("endings", safeguard_event_get_event_type (event));
}

gboolean
safeguard_concern_is_closure (SafeguardEvent *event)
{
  return is_listed ("closures", safeguard_event_get_event_type (event));
}

gboolean
safeguard_concern_check_ending (SafeguardEvent *event, GError **error)
{
  if (!safeguard_event_is_of_type (event, STEP_DONE)
      || is_listed ("steps", safeguard_event_peek_particular (event, "step")))
    return TRUE;
  safeguard_error_set_with_remedy (
      error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL, "To tick any other step, use a record.",
      "a subject handle accepts '" STEP_DONE "' only if its 'step' is '%s'",
      safeguard_handle_defaults_get ("steps")->first->text);

  return FALSE;
}

gboolean
safeguard_concern_is_hospital_visit (SafeguardEvent *event)
{
  return safeguard_event_is_of_type (
      event, safeguard_node_say (safeguard_handle_defaults_get ("treatment"), "by"));
}

SafeguardEvent *
safeguard_concern_find_treatment (SafeguardConcern *self, const SafeguardMoment *at)
{
  const SafeguardFacts *facts = SAFEGUARD_CASE (self)->facts;
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);
  const GPtrArray *events = SAFEGUARD_RECORD (self)->events;
  int overdose = safeguard_vocabulary_find (
      vocabulary, safeguard_node_say (safeguard_handle_defaults_get ("treatment"), "of"));

  if (overdose == SAFEGUARD_NO_FACT
      || safeguard_facts_get_flag (facts, (guint)overdose) == SAFEGUARD_TRUTH_PRESENT)
    return NULL;

  g_autofree guint *order = safeguard_events_order (events);
  SafeguardEvent *visit = NULL;

  for (guint i = events->len; i-- > 0;)
    {
      SafeguardEvent *event = events->pdata[order[i]];
      const char *type = safeguard_event_get_event_type (event);
      gboolean has_happened
          = at->day == 0 || safeguard_moment_compare (safeguard_event_peek_moment (event), at) <= 0;

      if (safeguard_concern_is_hospital_visit (event) && has_happened)
        visit = event;
      else if (safeguard_vocabulary_understand (vocabulary, type) == overdose)
        return visit;
    }

  return NULL;
}
