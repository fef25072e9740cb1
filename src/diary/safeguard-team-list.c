/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Groups the pressing rows of a list by team and by child, and keeps their order. */
#include "safeguard-team-list-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-list-private.h"
#include "safeguard-task-private.h"

typedef struct
{
  SafeguardTeamList *list;
  SafeguardTeamCases *cases;
  GHashTable *teams;   /* from a name, or "" */
  GHashTable *entries; /* from a case's SafeguardAllocation, or a SafeguardUnreadable */
  GHashTable *unread;  /* from the source of a row to its SafeguardUnreadable */
  GHashTable *stalls;  /* the sources of the rows about stalled records */
} Grouping;

static void
free_entry (gpointer data)
{
  SafeguardTeamEntry *self = data;

  g_array_unref (self->tasks);
  g_free (self);
}

static void
free_team (gpointer data)
{
  SafeguardTeam *self = data;

  g_ptr_array_unref (self->entries);
  g_array_unref (self->gone);
  g_array_unref (self->deadlines);
  g_array_unref (self->doubts);
  g_ptr_array_unref (self->unchecked);
  g_free (self);
}

void
safeguard_team_list_free (SafeguardTeamList *self)
{
  g_ptr_array_unref (self->teams);
  g_ptr_array_unref (self->stale);
  g_free (self);
}

static SafeguardTeam *
ensure_team (const Grouping *self, const char *name)
{
  const char *key = name != NULL ? name : "";
  SafeguardTeam *team = g_hash_table_lookup (self->teams, key);

  if (team != NULL)
    return team;
  team = g_new (SafeguardTeam, 1);
  *team = (SafeguardTeam){name,
                          g_ptr_array_new_with_free_func (free_entry),
                          g_array_new (FALSE, FALSE, sizeof (SafeguardTeamGone)),
                          g_array_new (FALSE, FALSE, sizeof (SafeguardTeamMention)),
                          .doubts = safeguard_team_doubts_new (),
                          .unchecked = g_ptr_array_new ()};
  g_hash_table_insert (self->teams, (gpointer)key, team);
  g_ptr_array_add (self->list->teams, team);

  return team;
}

/* (transfer container) */
static GHashTable *
index_unread (const SafeguardDueRecords *gathered)
{
  GHashTable *unread = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < gathered->unused.unreadable->len; i++)
    g_hash_table_add (unread, gathered->unused.unreadable->pdata[i]);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardAlarm, alarm, gathered->alarms)
    if (alarm->unreadable != NULL)
      g_hash_table_insert (unread, (gpointer)alarm, (gpointer)alarm->unreadable);

  return unread;
}

/* (transfer container) */
static GHashTable *
index_stalls (const SafeguardDueRecords *gathered)
{
  GHashTable *stalls = g_hash_table_new (NULL, NULL);
  GHashTableIter each;
  gpointer record;

  for (g_hash_table_iter_init (&each, gathered->records);
       g_hash_table_iter_next (&each, NULL, &record);)
    if (((const SafeguardKeptRecord *)record)->stall != NULL)
      g_hash_table_add (stalls, ((const SafeguardKeptRecord *)record)->stall);

  return stalls;
}

static gboolean
is_warning (const SafeguardDueRow *row)
{
  return row->state == SAFEGUARD_DUE_STATE_DANGER || row->state == SAFEGUARD_DUE_STATE_URGENT;
}

static gboolean
is_pressing (const SafeguardDueRow *row)
{
  return row->state <= SAFEGUARD_DUE_STATE_TODAY || row->is_protective;
}

/* @ids may be NULL. */
static gboolean
has_task (GHashTable *ids, const SafeguardDueRow *row)
{
  return ids != NULL && row->checklist_id != NULL && g_hash_table_contains (ids, row->checklist_id);
}

static SafeguardAllocation
find_unread_allocation (const Grouping *self, const SafeguardUnreadable *unread)
{
  return safeguard_team_cases_keep_allocation (self->cases,
                                               (SafeguardAllocation){unread->team, unread->worker});
}

/* @holder is one of the allocations of @one, or NULL for the team that @unread gives. @one and
 * @unread may be NULL. A stored record stays with its team until a sync is accepted. */
static SafeguardTeamEntry *
ensure_entry (const Grouping *self,
              const SafeguardDueRow *row,
              const SafeguardTeamCase *one,
              const SafeguardAllocation *holder,
              const SafeguardUnreadable *unread)
{
  gconstpointer key = holder != NULL   ? (gconstpointer)holder
                      : unread != NULL ? (gconstpointer)unread
                                       : row->record.id;
  SafeguardTeamEntry *entry = g_hash_table_lookup (self->entries, key);

  if (entry != NULL)
    return entry;

  SafeguardAllocation allocation = holder != NULL ? *holder : (SafeguardAllocation){};

  if (allocation.team == NULL && unread != NULL && unread->team != NULL)
    allocation = find_unread_allocation (self, unread);

  SafeguardTeam *team = ensure_team (self, allocation.team);

  entry = g_new (SafeguardTeamEntry, 1);
  *entry = (SafeguardTeamEntry){row->record, one, team->name, allocation.worker,
                                .tasks = g_array_new (FALSE, FALSE, sizeof (SafeguardTeamTask))};
  g_hash_table_insert (self->entries, (gpointer)key, entry);
  g_ptr_array_add (team->entries, entry);
  team->has_other_kinds |= one != NULL ? !one->is_child : unread == NULL || !unread->is_unstored;
  self->list->has_unplaced_danger |= team->name == NULL && unread != NULL && unread->has_danger;

  return entry;
}

static SafeguardTeamChange
find_change (const Grouping *self,
             const SafeguardDueRow *row,
             const SafeguardTeamCase *one,
             const SafeguardUnreadable *unread)
{
  if (unread != NULL)
    return unread->is_unstored && is_warning (row) ? SAFEGUARD_TEAM_CHANGE_NEW
                                                   : SAFEGUARD_TEAM_CHANGE_NONE;
  if (one == NULL || !safeguard_team_cases_can_compare (self->cases, one))
    return SAFEGUARD_TEAM_CHANGE_NONE;
  if (has_task (one->new_tasks, row))
    return SAFEGUARD_TEAM_CHANGE_NEW;

  return one->has_moved ? SAFEGUARD_TEAM_CHANGE_MOVED : SAFEGUARD_TEAM_CHANGE_NONE;
}

/* The source of a warning's row is its alarm. */
static gboolean
adds_to_task (const SafeguardDueRow *warning, const SafeguardDueRow *task)
{
  const SafeguardAlarm *alarm = warning->source;
  gsize length = strlen (warning->name) - (g_str_has_suffix (warning->name, ".") ? 1 : 0);

  return !alarm->repeats_task && strncmp (warning->name, task->name, length) != 0;
}

/* An urgent warning and its task are one line. Danger keeps its own, which says to call 999.
 * Warnings come first in a list. */
static gboolean
join_warning (SafeguardTeamEntry *entry, const SafeguardDueRow *row)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardTeamTask, task, entry->tasks)
    {
      if (!is_warning (task->row))
        break;
      if (row->is_task && task->row->state == SAFEGUARD_DUE_STATE_URGENT
          && task->details == task->row && row->checklist_id != NULL
          && g_strcmp0 (task->row->checklist_id, row->checklist_id) == 0)
        {
          task->details = row;
          task->has_own_words = adds_to_task (task->row, row);
          return TRUE;
        }
    }

  return FALSE;
}

/* Whether @row is for whoever runs the feed. @one may be NULL. */
static gboolean
is_query (const Grouping *self, const SafeguardDueRow *row, const SafeguardTeamCase *one)
{
  if (one == NULL)
    return FALSE;
  if (row->state == SAFEGUARD_DUE_STATE_CHECK)
    return one->is_fed && !g_hash_table_contains (self->stalls, row->source);

  return row->is_task && has_task (one->queries, row);
}

static void
add_task (SafeguardTeamEntry *entry, SafeguardTeamTask task)
{
  entry->change = MAX (entry->change, task.change);
  if (!join_warning (entry, task.row))
    g_array_append_val (entry->tasks, task);
}

/* Every team that has the child gets the task. If rows that were not stored move the child, the new
 * team is warned too. */
static void
add_pressing_row (const Grouping *self,
                  const SafeguardDueRow *row,
                  const SafeguardTeamCase *one,
                  const SafeguardUnreadable *unread)
{
  SafeguardTeamTask task = {row, row, find_change (self, row, one, unread)};
  const char *new_team
      = unread != NULL && is_warning (row) ? find_unread_allocation (self, unread).team : NULL;

  for (guint i = 0; one != NULL && i < safeguard_team_case_count_holders (one); i++)
    {
      SafeguardTeamEntry *entry
          = ensure_entry (self, row, one, safeguard_team_case_get_holder (one, i), unread);

      add_task (entry, task);
      if (entry->team == new_team)
        new_team = NULL;
    }
  if (one == NULL || new_team != NULL)
    add_task (ensure_entry (self, row, one, NULL, unread), task);
}

static gboolean
is_due_this_week (const SafeguardDueRow *row, const SafeguardTeamCase *one)
{
  return row->state == SAFEGUARD_DUE_STATE_DUE && !row->is_suggested && row->due <= one->week_end;
}

static void
add_deadline (const Grouping *self, const SafeguardDueRow *row, const SafeguardTeamCase *one)
{
  for (guint i = 0; i < safeguard_team_case_count_holders (one); i++)
    {
      const SafeguardAllocation *holder = safeguard_team_case_get_holder (one, i);
      SafeguardTeam *team = ensure_team (self, holder->team);

      g_array_append_val (team->deadlines, ((SafeguardTeamMention){one, holder->worker, row}));
      team->week_end = MAX (team->week_end, one->week_end);
    }
}

/* @row may be NULL. */
static void
add_doubt (const Grouping *self,
           const SafeguardDoubt *doubt,
           const SafeguardDueRow *row,
           const SafeguardTeamCase *one)
{
  for (guint i = 0; i < safeguard_team_case_count_holders (one); i++)
    {
      const SafeguardAllocation *holder = safeguard_team_case_get_holder (one, i);

      safeguard_team_doubts_add (ensure_team (self, holder->team)->doubts, doubt,
                                 (SafeguardTeamMention){one, holder->worker, row});
    }
}

static void
count_query (const Grouping *self, const SafeguardTeamCase *one)
{
  self->list->n_queries++;
  for (guint i = 0; one->is_open && i < safeguard_team_case_count_holders (one); i++)
    ensure_team (self, safeguard_team_case_get_holder (one, i)->team)->n_queries++;
}

static void
add_row (const Grouping *self, const SafeguardDueRow *row)
{
  const SafeguardUnreadable *unread = g_hash_table_lookup (self->unread, row->source);

  if (unread != NULL && unread->is_out_of_date)
    {
      g_ptr_array_add (self->list->stale, (gpointer)row);
      return;
    }
  /* Its warning already says that the rows have not been stored. */
  if (unread != NULL && unread->is_unstored && !is_warning (row)
      && (unread->has_danger || unread->urgent_task != NULL))
    return;

  const SafeguardTeamCase *one = unread != NULL && unread->fed != NULL
                                     ? safeguard_team_cases_find_fed (self->cases, unread->fed)
                                     : safeguard_team_cases_find (self->cases, &row->record);
  const SafeguardDoubt *doubt = one != NULL ? safeguard_doubts_find (one->doubts, row) : NULL;

  if (is_query (self, row, one))
    count_query (self, one);
  else if (doubt != NULL && (is_pressing (row) || is_due_this_week (row, one)))
    add_doubt (self, doubt, row, one);
  else if (is_pressing (row) || row->state == SAFEGUARD_DUE_STATE_CHECK)
    add_pressing_row (self, row, one, unread);
  else if (one != NULL && is_due_this_week (row, one))
    add_deadline (self, row, one);
}

/* One phrase is always the same string. */
static void
add_unchecked (SafeguardTeam *team, const SafeguardTeamCase *one)
{
  team->n_unchecked_tasks += one->n_unchecked_tasks;
  for (guint i = 0; one->unchecked != NULL && i < one->unchecked->len; i++)
    if (!g_ptr_array_find (team->unchecked, one->unchecked->pdata[i], NULL))
      g_ptr_array_add (team->unchecked, one->unchecked->pdata[i]);
}

/* A team with open cases has a list even if nothing is pressing, so that it knows why. */
static void
add_case (const Grouping *self, const SafeguardTeamCase *one)
{
  if (one->is_open || one->n_unchecked_tasks > 0)
    for (guint i = 0; i < safeguard_team_case_count_holders (one); i++)
      add_unchecked (ensure_team (self, safeguard_team_case_get_holder (one, i)->team), one);
  if (one->is_open && one->doubts != NULL)
    SAFEGUARD_ARRAY_FOREACH (const SafeguardDoubt, doubt, one->doubts)
      if (doubt->is_always)
        add_doubt (self, doubt, NULL, one);
  for (guint i = 0; one->gone != NULL && i < one->gone->len; i++)
    {
      SafeguardTeamGone gone = {one, &g_array_index (one->gone, SafeguardGoneWork, i)};

      g_array_append_val (ensure_team (self, gone.work->allocation.team)->gone, gone);
    }
}

static int
compare_gone (gconstpointer a, gconstpointer b)
{
  const SafeguardGoneWork *one = ((const SafeguardTeamGone *)a)->work;
  const SafeguardGoneWork *other = ((const SafeguardTeamGone *)b)->work;

  return (other->is_danger - other->is_kept) - (one->is_danger - one->is_kept);
}

static int
compare_teams (gconstpointer a, gconstpointer b)
{
  const char *one = (*(SafeguardTeam *const *)a)->name, *other = (*(SafeguardTeam *const *)b)->name;

  if (one == NULL || other == NULL)
    return (one == NULL) - (other == NULL);

  int order = g_ascii_strcasecmp (one, other);

  return order != 0 ? order : g_strcmp0 (one, other);
}

SafeguardTeamList *
safeguard_team_list_new (SafeguardDueList *list, const SafeguardDueRecords *gathered)
{
  const GPtrArray *rows = safeguard_list_peek_all (safeguard_due_list_get_rows (list));
  SafeguardTeamList *self = g_new (SafeguardTeamList, 1);
  g_autoptr (GHashTable) teams = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) entries = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) unread = index_unread (gathered);
  g_autoptr (GHashTable) stalls = index_stalls (gathered);
  const Grouping grouping = {self, gathered->team_cases, teams, entries, unread, stalls};

  *self = (SafeguardTeamList){gathered, g_ptr_array_new_with_free_func (free_team),
                              g_ptr_array_new ()};
  safeguard_gone_work_add_omitted (gathered->team_cases, gathered->unused.kept);
  for (guint i = 0; i < rows->len; i++)
    add_row (&grouping, rows->pdata[i]);
  for (guint i = 0; i < grouping.cases->all->len; i++)
    add_case (&grouping, grouping.cases->all->pdata[i]);
  if (self->teams->len == 0)
    ensure_team (&grouping, NULL);
  for (guint i = 0; i < self->teams->len; i++)
    {
      const SafeguardTeam *team = self->teams->pdata[i];

      g_array_sort (team->gone, compare_gone);
      safeguard_team_doubts_sort (team->doubts);
    }
  g_ptr_array_sort (self->teams, compare_teams);

  return self;
}
