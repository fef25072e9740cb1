/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Acts that other acts imply. For example, notifying the panel also informs the partners, and
 * commissioning a review implies deciding on it. */
#include "safeguard-procedure-inside-private.h"
#include "safeguard-ids-private.h"
#include "safeguard-progress-private.h"

/* An implied act can start a timescale. It cannot meet one, because its real date would matter. */
static gboolean
only_starts_clocks (const SafeguardProcedure *self, const char *act)
{
  gboolean starts = FALSE;

  for (guint i = 0; i < safeguard_timescales_get_n (self->timescales); i++)
    {
      const SafeguardTimescaleRule *rule = safeguard_timescales_peek_nth (self->timescales, i);

      if (rule->national != NULL)
        rule = rule->national;
      /* A step must not stop the stage's own timescale from starting. */
      if (safeguard_ids_contain ((const char *const *)rule->met_by, act)
          && safeguard_timescale_rule_find_told (rule, "stage") == NULL)
        return FALSE;
      starts = starts
               || (rule->start.kind != SAFEGUARD_START_DUE_OF && rule->start.events != NULL
                   && safeguard_ids_contain ((const char *const *)rule->start.events, act));
    }

  return starts;
}

/* Keeps the earliest time at which each act is implied. A time with no day means that it is not. */
static void
note_implied (const SafeguardProcedure *self,
              const SafeguardActRule *act,
              const SafeguardMoment *when,
              SafeguardMoment *implied)
{
  for (guint i = 0; i < act->implies->len; i++)
    {
      guint other = g_array_index (act->implies, guint, i);

      if (implied[other].day != 0 && safeguard_moment_compare (&implied[other], when) <= 0)
        continue;
      implied[other] = *when;
      note_implied (self, safeguard_procedure_get_act (self, other), when, implied);
    }
}

void
safeguard_procedure_append_implied (const SafeguardProcedure *self,
                                    SafeguardRecord *record,
                                    SafeguardRecord *chronology,
                                    gint64 until)
{
  guint n = self->acts->len;
  g_autofree SafeguardMoment *implied = g_new0 (SafeguardMoment, MAX (n, 1));
  g_autofree gboolean *recorded = g_new0 (gboolean, MAX (n, 1));

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, i);
      const SafeguardMoment *when = safeguard_event_peek_moment (event);
      int act
          = safeguard_procedure_understand_act (self, safeguard_event_get_event_type (event), NULL);

      if (act == SAFEGUARD_NO_ACT)
        continue;
      recorded[act] = TRUE;
      if (safeguard_progress_has_happened (when, until))
        note_implied (self, safeguard_procedure_get_act (self, (guint)act), when, implied);
    }
  for (guint i = 0; i < n; i++)
    {
      const char *id = safeguard_procedure_get_act (self, i)->id;

      if (recorded[i] || implied[i].day == 0)
        continue;
      /* 0 means that this has not been worked out yet. */
      if (g_atomic_int_get (&self->only_starts[i]) == 0)
        g_atomic_int_set (&self->only_starts[i], only_starts_clocks (self, id) ? 1 : -1);
      if (g_atomic_int_get (&self->only_starts[i]) > 0)
        safeguard_record_append_at (chronology, id, &implied[i], NULL);
    }
}
