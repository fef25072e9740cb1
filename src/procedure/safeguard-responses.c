/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides which responses count towards a dispute's timescales. */
#include "safeguard-responses-private.h"

#include "safeguard-outsiders-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-short-mark-private.h"

#define RESPONDED "responded"

static gboolean
has_time_to_respond (SafeguardProcedure *procedure)
{
  for (guint i = 0; i < safeguard_procedure_get_n_stages (procedure); i++)
    {
      const GArray *clocks = safeguard_procedure_get_stage (procedure, i)->clocks;

      for (guint j = 0; j < clocks->len; j++)
        {
          const SafeguardTimescaleRule *rule
              = safeguard_timescales_find (safeguard_procedure_peek_timescales (procedure),
                                           g_array_index (clocks, const char *, j), NULL);

          if (rule != NULL
              && g_strcmp0 (safeguard_node_say (rule->node, SAFEGUARD_SHORT_MARK), "stage") == 0
              && g_strv_contains ((const char *const *)rule->met_by, RESPONDED))
            return TRUE;
        }
    }

  return FALSE;
}

/* Two kinds do not meet a stage's "respond within". One is from whoever raised the disagreement.
 * The other is followed by an escalation on the same date, and would otherwise meet the next
 * stage's timescale too. Leaving a stage meets that stage's own. */
static void
leave_out_for_stages (SafeguardProcedure *procedure,
                      SafeguardRecord *record,
                      const guint *order,
                      GHashTable *left_out)
{
  g_autoptr (GPtrArray) responses = g_ptr_array_new (); /* at the current stage */
  const char *challenger = NULL;

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);
      const SafeguardActRule *act
          = safeguard_procedure_peek_meant_act (procedure, safeguard_event_get_event_type (event));
      const char *by = safeguard_event_get_by (event);

      if (act == NULL)
        continue;
      if (act->role == SAFEGUARD_ACT_BEGINS && challenger == NULL)
        challenger = by;
      else if (g_str_equal (act->id, RESPONDED) && by != NULL && g_strcmp0 (by, challenger) == 0)
        g_hash_table_add (left_out, event);
      else if (g_str_equal (act->id, RESPONDED))
        g_ptr_array_add (responses, event);
      while (act->role == SAFEGUARD_ACT_ESCALATES && responses->len > 0)
        {
          SafeguardEvent *response = g_ptr_array_remove_index (responses, responses->len - 1);

          if (safeguard_event_peek_moment (response)->day
              == safeguard_event_peek_moment (event)->day)
            g_hash_table_add (left_out, response);
        }
    }
}

static void
leave_out_outsiders (SafeguardProcedure *procedure,
                     const SafeguardParties *parties,
                     SafeguardRecord *record,
                     const guint *order,
                     GHashTable *left_out)
{
  g_autoptr (SafeguardOutsiders) outsiders = safeguard_outsiders_new (procedure, parties);

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);
      const SafeguardActRule *act
          = safeguard_procedure_peek_meant_act (procedure, safeguard_event_get_event_type (event));

      if (act == NULL)
        continue;
      if (act->role == SAFEGUARD_ACT_BEGINS)
        safeguard_outsiders_read_raising (outsiders, event);
      else if (g_str_equal (act->id, RESPONDED) && safeguard_outsiders_sent (outsiders, event))
        g_hash_table_add (left_out, event);
    }
}

SafeguardRecord *
safeguard_responses_filter (SafeguardProcedure *procedure,
                            const SafeguardParties *parties,
                            SafeguardRecord *record)
{
  if (safeguard_procedure_find_act (procedure, RESPONDED, NULL) == SAFEGUARD_NO_ACT)
    return g_object_ref (record);

  g_autofree guint *order = safeguard_record_order (record);
  g_autoptr (GHashTable) left_out = g_hash_table_new (NULL, NULL);

  leave_out_outsiders (procedure, parties, record, order, left_out);
  if (has_time_to_respond (procedure))
    leave_out_for_stages (procedure, record, order, left_out);
  if (g_hash_table_size (left_out) == 0)
    return g_object_ref (record);

  SafeguardRecord *counted = SAFEGUARD_RECORD (safeguard_chronology_new ());

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    if (!g_hash_table_contains (left_out, safeguard_record_peek_event (record, i)))
      safeguard_record_store (counted, safeguard_record_peek_event (record, i));

  return counted;
}
