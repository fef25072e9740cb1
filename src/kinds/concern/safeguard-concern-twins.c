/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Joins the two entries of a report that was entered both as a fact and as its event. */
#include "safeguard-concern-internal.h"

/* A form that reports anything else as well needs its own response. */
static gboolean
reports_only (const SafeguardConcernFile *file, const SafeguardConcernEntry *entry, int fact)
{
  if (entry->facts == NULL || entry->seen != NULL || entry->not_understood != NULL
      || safeguard_concern_get_truth (entry->facts, fact) != SAFEGUARD_TRUTH_PRESENT)
    return FALSE;

  g_autoptr (SafeguardFacts) signs = safeguard_facts_new (file->thresholds->vocabulary);

  safeguard_concern_add_signs (file, signs, entry->facts);
  return safeguard_facts_get_n_known (signs) == 1;
}

static gboolean
share_day (const SafeguardCaseEntry *one, const SafeguardCaseEntry *other)
{
  if (one->at.day == other->at.day)
    return TRUE;

  /* A whole history can be loaded on one day. */
  return !one->is_late && !other->is_late && one->recorded != G_MININT64
         && other->recorded != G_MININT64
         && safeguard_moment_from_instant (one->recorded).day
                == safeguard_moment_from_instant (other->recorded).day;
}

/* Two events, or two forms, are two reports. So each entry is joined to at most one other. */
static gboolean
join_pairs (SafeguardConcernFile *file, const char *event, int fact)
{
  SafeguardCaseEntry *last_event = NULL, *last_form = NULL;
  gboolean has_joined = FALSE;

  for (guint i = 0; i < file->n_entries; i++)
    {
      SafeguardCaseEntry *entry = &file->entries[i].entry;

      if (entry->rule == NULL || !reports_only (file, &file->entries[i], fact))
        continue;

      gboolean is_event = g_str_equal (entry->rule->rule.id, event);

      if (!is_event && !g_str_equal (entry->type, SAFEGUARD_EVENT_FACTS))
        continue;

      SafeguardCaseEntry **own = is_event ? &last_event : &last_form;
      SafeguardCaseEntry *other = is_event ? last_form : last_event;

      *own = entry;
      if (other == NULL || !share_day (entry, other))
        continue;
      entry->note = other->note = other;
      last_event = last_form = NULL;
      has_joined = TRUE;
    }
  return has_joined;
}

/* A tick that names either entry is about both. */
static void
join_ticks (SafeguardConcernFile *file)
{
  for (guint i = 0; i < file->n_entries; i++)
    {
      SafeguardCaseEntry *entry = &file->entries[i].entry;
      const char *start = entry->tick != NULL ? safeguard_case_tick_get_start (entry->tick) : NULL;
      const SafeguardConcernEntry *named
          = start != NULL ? g_hash_table_lookup (file->by_id, start) : NULL;

      if (named != NULL && entry->note == NULL)
        entry->note = named->entry.note;
    }
}

void
safeguard_concern_join_twins (SafeguardConcernFile *file)
{
  SAFEGUARD_NODE_FOREACH (fact, safeguard_casework_rules_get_default (file->rules, "also-facts"))
    {
      int number = safeguard_vocabulary_find (file->thresholds->vocabulary, fact->text);

      if (number != SAFEGUARD_NO_FACT && join_pairs (file, fact->key, number))
        join_ticks (file);
    }
}
