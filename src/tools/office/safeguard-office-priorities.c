/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Links the year's actions to the priorities in the partnership's record. */
#include "safeguard-office-typed-private.h"

#include "safeguard-name-key-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-office-stored-private.h"

GArray *
safeguard_year_records_list_priorities (const SafeguardYearRecords *self, SafeguardDayNumber from)
{
  GArray *priorities = g_array_new (FALSE, FALSE, sizeof (SafeguardYearPriority));
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->counted)
    {
      SafeguardTable *table = stored->result != NULL
                                  ? safeguard_result_find_table (stored->result, "priorities")
                                  : NULL;

      for (guint row = 0; row < safeguard_stored_count_rows (table); row++)
        {
          SafeguardDayNumber until = safeguard_stored_get_day (table, row, "until");
          SafeguardYearPriority one
              = {stored->at, safeguard_stored_get_text (table, row, "priority"),
                 safeguard_stored_get_text (table, row, "aim"),
                 safeguard_stored_get_text (table, row, "lead")};

          if (one.name != NULL && (until == 0 || until >= from)
              && g_hash_table_add (seen, (gpointer)one.name))
            g_array_append_val (priorities, one);
        }
    }

  return priorities;
}

/* The action keeps its own words, because the nearest priority is only a guess. */
static void
report_unknown (SafeguardYearRecords *self,
                const SafeguardYearAction *action,
                const GArray *priorities)
{
  g_autoptr (GString) text = g_string_new (NULL);

  g_string_printf (text,
                   "%s%s names a priority that is not in the partnership's record. Correct the "
                   "action, or record the priority",
                   action->ref != NULL ? "action " : "an action",
                   action->ref != NULL ? action->ref : "");
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearPriority, priority, priorities)
    if (safeguard_nearly_spelt (action->priority, priority->name))
      {
        g_string_append_printf (text, ". The nearest is '%s'", priority->name);
        break;
      }

  SafeguardYearRemark remark
      = {action->at, SAFEGUARD_YEAR_REMARK_FAULT, g_string_chunk_insert (self->texts, text->str)};

  g_array_append_val (self->remarks, remark);
}

void
safeguard_year_records_match_priorities (SafeguardYearRecords *self)
{
  g_autoptr (GArray) priorities = safeguard_year_records_list_priorities (self, 0);
  g_autoptr (GHashTable) names = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearPriority, priority, priorities)
    g_hash_table_add (names, (gpointer)priority->name);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearAction, action, self->actions)
    if (priorities->len > 0 && action->priority != NULL
        && !g_hash_table_contains (names, action->priority))
      report_unknown (self, action, priorities);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearAction, action, self->actions)
    {
      if (action->priority == NULL)
        continue;
      if (!g_hash_table_contains (names, action->priority))
        g_hash_table_add (names, (gpointer)action->priority);
      action->priority = g_hash_table_lookup (names, action->priority);
    }
}
