/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the cancelled calendar events whose task is still open. */
#include "safeguard-diary-checklist-private.h"

#include "safeguard-timescales-private.h"

/* The open entries of one record. The tables borrow their keys and values. */
typedef struct
{
  GHashTable *items;      /* a set of checklist ids */
  GHashTable *timescales; /* a set of clocks, in which those for the same task are equal */
  GHashTable *events;     /* a set of the types of event that complete them */
  GHashTable *tasks;      /* from each task to one of its entries */
} OpenTasks;

void
safeguard_diary_entry_identify_task (SafeguardDiaryEntry *self, const SafeguardItemParts *item)
{
  if (item->act != NULL)
    self->task = g_strjoin ("\n", item->act, item->subject != NULL ? item->subject : "",
                            item->detail, NULL);
}

static guint
hash_clock (gconstpointer data)
{
  const SafeguardClock *clock = data;

  return g_str_hash (clock->rule->id) ^ (clock->name != NULL ? g_str_hash (clock->name) : 0);
}

/* A timescale can have a clock for each partner, and then each clock has its own name. */
static gboolean
is_same_task (gconstpointer a, gconstpointer b)
{
  const SafeguardClock *one = a, *other = b;

  return g_str_equal (one->rule->id, other->rule->id) && g_strcmp0 (one->name, other->name) == 0;
}

static void
add_task (const OpenTasks *self, SafeguardDiaryEntry *entry)
{
  const char *item = safeguard_clock_get_checklist_id (entry->clock);
  const char *event = entry->clock->rule->met_by[0];

  if (item != NULL)
    g_hash_table_add (self->items, (gpointer)item);
  if (event != NULL && entry->clock->name == NULL)
    g_hash_table_add (self->events, (gpointer)event);
  if (entry->task != NULL)
    g_hash_table_insert (self->tasks, entry->task, entry);
  g_hash_table_add (self->timescales, entry->clock);
}

static guint
count_done (const SafeguardClock *clock)
{
  return safeguard_circumstances_count_met (clock->circumstances, clock->rule, 0, G_MAXUINT32);
}

/* A recurring duty is always open. Its old date is for the open round only if it has been moved. */
static gboolean
is_open_round (const OpenTasks *self, const SafeguardDiaryEntry *entry)
{
  const SafeguardClock *open = g_hash_table_lookup (self->timescales, entry->clock);

  return open != NULL && count_done (open) == count_done (entry->clock);
}

/* A step can have both a national and a local timescale, or be given a date of its own. */
static gboolean
has_other_timescale (const OpenTasks *self, const SafeguardDiaryEntry *entry)
{
  const SafeguardClock *clock = entry->clock;
  const char *event = clock->rule->met_by[0];
  /* Many tasks that have no timescale in the packs share one event, such as all agreed actions. */
  gboolean is_from_pack
      = safeguard_timescales_find (clock->circumstances->set, clock->rule->id, NULL) != NULL;
  gboolean is_for_one_partner = clock->name != NULL;

  if (!is_from_pack || is_for_one_partner)
    return FALSE;

  return event != NULL && g_hash_table_contains (self->events, event);
}

static gboolean
is_open (const OpenTasks *self, const SafeguardDiaryEntry *entry, gboolean is_current)
{
  if (!safeguard_diary_entry_is_duty (entry))
    return FALSE;
  if (safeguard_diary_entry_repeats (entry))
    return is_open_round (self, entry);
  if (g_hash_table_contains (self->items, safeguard_diary_entry_get_key (entry)))
    return TRUE;
  if (entry->done.day != 0)
    return FALSE;

  gboolean has_same_timescale = g_hash_table_contains (self->timescales, entry->clock);

  if (entry->task == NULL)
    return has_same_timescale || (is_current && has_other_timescale (self, entry));

  const SafeguardDiaryEntry *open = g_hash_table_lookup (self->tasks, entry->task);

  if (open == NULL)
    return FALSE;

  /* An earlier revision may have been at another stage, which the same event would complete. */
  gboolean has_changed_timescale
      = !has_same_timescale && !entry->has_no_timescale && !open->has_no_timescale;

  return is_current || !has_changed_timescale;
}

static void
mark (const GPtrArray *open, GPtrArray *cancelled, guint start, gboolean is_current)
{
  if (start == cancelled->len)
    return;

  g_autoptr (GHashTable) items = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) timescales = g_hash_table_new (hash_clock, is_same_task);
  g_autoptr (GHashTable) events = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) tasks = g_hash_table_new (g_str_hash, g_str_equal);
  const OpenTasks self = {items, timescales, events, tasks};

  for (guint i = 0; i < open->len; i++)
    add_task (&self, open->pdata[i]);
  for (guint i = start; i < cancelled->len; i++)
    {
      SafeguardDiaryEntry *entry = cancelled->pdata[i];

      entry->is_still_open = is_open (&self, entry, is_current) != FALSE;
    }
}

void
safeguard_diary_mark_open_tasks (const GPtrArray *open, GPtrArray *ended)
{
  mark (open, ended, 0, TRUE);
}

void
safeguard_diary_mark_revised_tasks (const GPtrArray *open, GPtrArray *revised, guint start)
{
  mark (open, revised, start, FALSE);
}
