/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

#include <string.h>

/* From a figure to its children: those that a measure counts. */

/* "assessments" is enough, as no other id has that word. */
SafeguardMeasureKind
safeguard_cli_caseload_find_measure (SafeguardCommand *command, const char *name)
{
  g_autofree char *said = g_strdelimit (g_ascii_strdown (name, -1), " _", '-');
  g_autoptr (GString) ids = g_string_new (NULL);
  SafeguardMeasureKind found = safeguard_measure_find (said);
  guint n = 0;

  if (found != SAFEGUARD_MEASURE_N)
    return found;
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    {
      const SafeguardMeasureEntry *entry = &safeguard_measure_entries[i];

      if (entry->is_reading)
        continue;
      g_string_append_printf (ids, "\n  %s", entry->id);
      if (strstr (entry->id, said) != NULL)
        {
          found = (SafeguardMeasureKind)i;
          n++;
        }
    }
  if (n == 1)
    return found;
  safeguard_command_misuse (command, "--list takes one of these measures:");
  fprintf (stderr, "%s\n", ids->str + 1);

  return SAFEGUARD_MEASURE_N;
}

static void
set_day (JsonObject *row, const char *name, SafeguardDayNumber day)
{
  g_autofree char *text = day != 0 ? safeguard_day_number_to_text (day) : NULL;

  json_object_set_string_member (row, name, text);
}

void
safeguard_cli_caseload_print_counted (SafeguardPage *page,
                                      SafeguardCaseload *caseload,
                                      SafeguardMeasureKind kind)
{
  const SafeguardColumn columns[] = {{"Child", "child", NULL, TRUE},
                                     {safeguard_measure_name_hit (kind), "hit", NULL},
                                     {"From", "from", NULL},
                                     {"Due", "due", NULL},
                                     {"Done", "done", NULL},
                                     {"Days late", "late", NULL},
                                     {"Team", "team", NULL},
                                     {"Worker", "worker", NULL},
                                     {NULL, NULL, NULL}};
  const SafeguardTally *all = &g_array_index (caseload->tallies, SafeguardTally, 0);
  g_autoptr (GArray) counted = safeguard_caseload_find_counted (caseload, kind);
  g_autoptr (GPtrArray) rows = g_ptr_array_new_with_free_func ((GDestroyNotify)json_object_unref);
  g_autofree char *heading = g_strdup_printf ("%s: %u of %u", safeguard_measure_entries[kind].name,
                                              all->numerators[kind], all->denominators[kind]);

  for (guint i = 0; i < counted->len; i++)
    {
      const SafeguardCaseCounted *one = &g_array_index (counted, SafeguardCaseCounted, i);
      SafeguardListedChild child = safeguard_caseload_get_listed (caseload, one);
      g_autofree char *late = child.days_late > 0 ? g_strdup_printf ("%u", child.days_late) : NULL;
      JsonObject *row = json_object_new ();

      json_object_set_string_member (row, "child", child.id);
      json_object_set_string_member (row, "hit", one->hit ? "yes" : "no");
      set_day (row, "from", one->from);
      set_day (row, "due", one->due);
      set_day (row, "done", one->done);
      json_object_set_string_member (row, "late", late);
      json_object_set_string_member (row, "team", child.team);
      json_object_set_string_member (row, "worker", child.worker);
      g_ptr_array_add (rows, row);
    }
  if (rows->len > 0)
    safeguard_page_table (page, heading, columns, rows);
  else
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "",
                              "The files have nobody whom this measure counts.");
}
