/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the notes that were retracted from a record, and the entries that were erased. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-record-private.h"

guint
safeguard_withdrawal_find_position (SafeguardHistory *history, SafeguardEvent *event)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);
  guint i = 0;

  while (i < versions->len
         && g_strcmp0 (safeguard_event_get_id (versions->pdata[i]), safeguard_event_get_id (event))
                != 0)
    i++;

  return i;
}

const char *
safeguard_withdrawal_find_reason (SafeguardResult *result, SafeguardEvent *note)
{
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_add (ids, (gpointer)safeguard_event_get_id (note));
  for (guint i = 0; i < result->log->len; i++)
    {
      SafeguardEvent *event = result->log->pdata[i];
      const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);

      if (corrects == NULL || !g_hash_table_contains (ids, corrects))
        continue;
      g_hash_table_add (ids, (gpointer)safeguard_event_get_id (event));
      if (safeguard_event_is_of_type (event, SAFEGUARD_EVENT_RETRACTED))
        return safeguard_event_peek_particular (event, SAFEGUARD_FIELD_REASON);
    }

  return NULL;
}

/* Adds each entry that was erased whole. An erasure of some fields leaves no marker. */
static void
add_erased (GArray *withdrawals, const GPtrArray *log)
{
  g_autoptr (GHashTable) markers = NULL; /* from an id to its position in @log, plus 1 */
  g_autofree guint *n_before = NULL;
  guint n_versions = 0;

  for (guint i = 0; i < log->len; i++)
    {
      SafeguardEvent *event = log->pdata[i];

      if (!safeguard_event_is_erasure (event))
        {
          n_versions += !safeguard_event_is_of_type (event, SAFEGUARD_EVENT_RETRACTED)
                        && !safeguard_event_is_of_type (event, SAFEGUARD_EVENT_ROW_REJECTED);
          continue;
        }
      if (markers == NULL)
        {
          markers = g_hash_table_new (g_str_hash, g_str_equal);
          n_before = g_new (guint, log->len);
        }
      n_before[i] = n_versions;

      const char *target = safeguard_erasure_get_target (event);
      guint place = target != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (markers, target)) : 0;

      if (target == NULL)
        g_hash_table_insert (markers, (gpointer)safeguard_event_get_id (event),
                             GUINT_TO_POINTER (i + 1));
      else if (place != 0)
        {
          SafeguardWithdrawal one
              = {log->pdata[place - 1], 0, n_before[place - 1], n_versions,
                 safeguard_event_peek_particular (event, SAFEGUARD_FIELD_REASON)};

          g_array_append_val (withdrawals, one);
        }
    }
}

static int
compare_withdrawals (gconstpointer a, gconstpointer b)
{
  return (int)((const SafeguardWithdrawal *)a)->n_versions
         - (int)((const SafeguardWithdrawal *)b)->n_versions;
}

GArray *
safeguard_withdrawals_list (SafeguardResult *result)
{
  SafeguardHistory *history = result->context.history;
  GArray *withdrawals = g_array_new (FALSE, FALSE, sizeof (SafeguardWithdrawal));
  const SafeguardRetraction *note;

  for (guint i = 0; (note = safeguard_history_get_retraction (history, i)) != NULL; i++)
    if (safeguard_event_is_note (note->event))
      {
        SafeguardWithdrawal one
            = {note->event, safeguard_event_get_day_number (note->event),
               safeguard_withdrawal_find_position (history, note->event), note->n_versions,
               safeguard_withdrawal_find_reason (result, note->event)};

        g_array_append_val (withdrawals, one);
      }
  add_erased (withdrawals, result->log);
  g_array_sort (withdrawals, compare_withdrawals);

  return withdrawals;
}
