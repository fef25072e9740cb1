/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Limits the entries that switch an answer from "no" to "unknown". Each switch can end and start a
 * task for every open report, so no evaluation can keep its time in proportion to their number. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-record-private.h"

#define MAX_SWITCHES 1000

typedef struct
{
  GHashTable *denied; /* the fields whose last answer was "no" */
  guint n_read, n_switches;
} Switches;

void
safeguard_concern_free_switches (gpointer state)
{
  g_hash_table_unref (((Switches *)state)->denied);
  g_free (state);
}

static gboolean
is_switch (const Switches *self, SafeguardEvent *event)
{
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    if (value->kind == SAFEGUARD_NODE_SCALAR && g_str_equal (value->text, "unknown")
        && g_hash_table_contains (self->denied, value->key))
      return TRUE;
  return FALSE;
}

static void
read_event (Switches *self, SafeguardEvent *event)
{
  self->n_switches += (guint)is_switch (self, event);
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    if (value->kind != SAFEGUARD_NODE_SCALAR || safeguard_word_to_answer (value->text) != 0)
      g_hash_table_remove (self->denied, value->key);
    else if (!g_hash_table_contains (self->denied, value->key))
      g_hash_table_add (self->denied, g_strdup (value->key));
}

static gboolean
reports_emergency (const SafeguardContext *context, SafeguardEvent *event)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, NULL);
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (thresholds->vocabulary);

  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (event, NULL))
    if (value->kind == SAFEGUARD_NODE_SCALAR && safeguard_word_to_answer (value->text) == 1)
      safeguard_concern_set_truth (facts,
                                   safeguard_vocabulary_find (thresholds->vocabulary, value->key),
                                   SAFEGUARD_TRUTH_PRESENT);

  g_autoptr (SafeguardFirstAnswer) answer = safeguard_thresholds_answer_report (
      thresholds, &(SafeguardReportDetails){.facts = facts, .age = -1});

  return answer->action == SAFEGUARD_ACTION_EMERGENCY;
}

gboolean
safeguard_concern_check_switches (const SafeguardContext *context,
                                  SafeguardEvent *event,
                                  GError **error)
{
  if (context->is_imported || !safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS)
      || context->stored == NULL || context->stored->len <= MAX_SWITCHES)
    return TRUE;

  Switches *self = *context->state;

  if (self == NULL)
    {
      *context->state = self = g_new0 (Switches, 1);
      self->denied = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
    }
  while (self->n_read < context->stored->len)
    read_event (self, context->stored->pdata[self->n_read++]);
  if (self->n_switches < MAX_SWITCHES || !is_switch (self, event)
      || reports_emergency (context, event))
    return TRUE;

  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_TOO_LARGE, NULL,
      "this record already has 1,000 entries that change an answer from 'no' to 'unknown', which "
      "is the limit",
      "Enter it again, and leave out the questions whose answers are not known.");

  safeguard_error_set_issue (error, issue);
  return FALSE;
}
