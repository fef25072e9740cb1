/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds each record's team, its last visit, and what has changed since the last working day. */
#include "safeguard-team-list-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/concern/safeguard-kind-concern-private.h"
#include "safeguard-calendar-private.h"
#include "safeguard-list-private.h"
#include "safeguard-task-private.h"

/* A team's week is today and this many more working days. */
static constexpr int WEEK_DAYS = 4;

static void
free_case (gpointer data)
{
  SafeguardTeamCase *self = data;

  g_clear_pointer (&self->new_tasks, g_hash_table_unref);
  g_clear_pointer (&self->queries, g_hash_table_unref);
  g_clear_pointer (&self->gone, g_array_unref);
  g_clear_pointer (&self->others, g_array_unref);
  g_clear_pointer (&self->doubts, g_array_unref);
  g_clear_pointer (&self->unchecked, g_ptr_array_unref);
  g_free (self);
}

static guint
hash_name (gconstpointer record)
{
  return g_str_hash (((const SafeguardDueRecord *)record)->id);
}

static gboolean
are_same_record (gconstpointer a, gconstpointer b)
{
  const SafeguardDueRecord *one = a, *other = b;

  return g_str_equal (one->id, other->id) && g_strcmp0 (one->kind, other->kind) == 0
         && g_strcmp0 (one->area, other->area) == 0;
}

SafeguardTeamCases *
safeguard_team_cases_new (void)
{
  SafeguardTeamCases self
      = {.texts = g_string_chunk_new (1024),
         .all = g_ptr_array_new_with_free_func (free_case),
         .by_name = g_hash_table_new (hash_name, are_same_record),
         .fed_by_id = g_hash_table_new (g_str_hash, g_str_equal),
         .team_names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL)};

  return g_memdup2 (&self, sizeof self);
}

void
safeguard_team_cases_free (SafeguardTeamCases *self)
{
  g_hash_table_unref (self->by_name);
  g_hash_table_unref (self->fed_by_id);
  g_hash_table_unref (self->team_names);
  g_ptr_array_unref (self->all);
  g_string_chunk_free (self->texts);
  g_free (self);
}

const SafeguardTeamCase *
safeguard_team_cases_find (const SafeguardTeamCases *self, const SafeguardDueRecord *record)
{
  return record->kind != NULL ? g_hash_table_lookup (self->by_name, record) : NULL;
}

SafeguardTeamCase *
safeguard_team_cases_find_fed (SafeguardTeamCases *self, const SafeguardFedName *name)
{
  SafeguardDueRecord record = {name->id, name->kind, name->area};

  return name->kind != NULL ? g_hash_table_lookup (self->by_name, &record)
                            : g_hash_table_lookup (self->fed_by_id, name->id);
}

gboolean
safeguard_team_cases_can_compare (const SafeguardTeamCases *self, const SafeguardTeamCase *one)
{
  return one->is_fed ? self->had_fed : self->had_typed;
}

const char *
safeguard_team_cases_keep (SafeguardTeamCases *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert_const (self->texts, text) : NULL;
}

/* A database may pad a name with spaces. */
static const char *
keep_name (SafeguardTeamCases *self, const char *text)
{
  g_autofree char *name = g_strstrip (g_strdup (text != NULL ? text : ""));

  return *name != '\0' ? safeguard_team_cases_keep (self, name) : NULL;
}

static const char *
keep_team (SafeguardTeamCases *self, const char *text)
{
  const char *name = keep_name (self, text);

  if (name == NULL)
    return NULL;

  g_autofree char *key = safeguard_allocation_make_team_key (name);
  const char *first = g_hash_table_lookup (self->team_names, key);

  if (first != NULL)
    return first;
  g_hash_table_insert (self->team_names, g_steal_pointer (&key), (gpointer)name);

  return name;
}

SafeguardAllocation
safeguard_team_cases_keep_allocation (SafeguardTeamCases *self, SafeguardAllocation allocation)
{
  return (SafeguardAllocation){keep_team (self, allocation.team),
                               keep_name (self, allocation.worker)};
}

gboolean
safeguard_item_needs_action (const SafeguardItemParts *item)
{
  return safeguard_item_parts_is_open (item)
         && (item->state == SAFEGUARD_ITEM_STATE_OVERDUE
             || item->urgency >= SAFEGUARD_URGENCY_TODAY);
}

/* If the calendar lacks that year, every day counts. */
static SafeguardDayNumber
add_working_days (SafeguardResult *result, int n)
{
  SafeguardDayNumber today = result->context.at.day;
  SafeguardCalendar *calendar = safeguard_policy_get_calendar (result->context.policy, NULL);
  SafeguardDayNumber day
      = calendar != NULL
            ? safeguard_working_days_add (safeguard_calendar_peek_working_days (calendar), today, n)
            : 0;

  return day != 0 ? day : (SafeguardDayNumber)((int)today + n);
}

/* The time of @result, on the working day before it. */
static SafeguardMoment
find_last_working_day (SafeguardResult *result)
{
  const SafeguardMoment *at = &result->context.at;
  SafeguardDayNumber day = add_working_days (result, -1);

  return safeguard_moment_from_instant (MIN (safeguard_day_number_to_instant (day) + at->instant
                                                 - safeguard_day_number_to_instant (at->day),
                                             safeguard_day_number_to_instant (day + 1) - 1));
}

/* From the id that a list gives each item that needs action, to that item. (transfer container) */
static GHashTable *
index_pressing (SafeguardResult *result)
{
  const GPtrArray *ranked = safeguard_result_peek_plan (result)->ranked;
  GHashTable *items = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (ranked->pdata[i]);

      if (safeguard_item_needs_action (item))
        g_hash_table_insert (items, (gpointer)safeguard_task_hide_name (result, item)->id,
                             (gpointer)item);
    }

  return items;
}

static void
add_id (SafeguardTeamCases *self, GHashTable **set, const char *id)
{
  if (*set == NULL)
    *set = g_hash_table_new (g_str_hash, g_str_equal);
  g_hash_table_add (*set, (gpointer)safeguard_team_cases_keep (self, id));
}

/* @old is NULL if the task did not need action then. */
static gboolean
is_news (const SafeguardItemParts *item, const SafeguardItemParts *old)
{
  return old == NULL || (item->state == SAFEGUARD_ITEM_STATE_OVERDUE && old->state != item->state)
         || (item->urgency == SAFEGUARD_URGENCY_NOW && old->urgency != item->urgency);
}

static gboolean
has_other_team (SafeguardTeamCases *self, SafeguardAllocation earlier, const SafeguardTeamCase *one)
{
  return earlier.team != NULL && keep_team (self, earlier.team) != one->allocation.team;
}

/* Only a record that is on a list is evaluated again. If it could not be evaluated on that date,
 * its tasks were on no list then, so they are all new. */
static void
compare_with_earlier (SafeguardTeamCases *self,
                      SafeguardTeamCase *one,
                      const SafeguardKeptRecord *record,
                      SafeguardMoment since)
{
  g_autoptr (GHashTable) tasks = index_pressing (SAFEGUARD_RESULT (record->ruling));

  if (g_hash_table_size (tasks) == 0)
    return;

  g_autoptr (SafeguardResult) earlier
      = safeguard_area_record_evaluate_at (record->stored, since, since.instant, NULL);
  gboolean existed = earlier != NULL && earlier->revision > 0;

  if (existed)
    earlier->needs_only_open_work = TRUE;

  g_autoptr (GHashTable) old_tasks = existed ? index_pressing (earlier) : NULL;
  GHashTableIter each;
  gpointer id, item;

  for (g_hash_table_iter_init (&each, tasks); g_hash_table_iter_next (&each, &id, &item);)
    {
      if (is_news (item, existed ? g_hash_table_lookup (old_tasks, id) : NULL))
        add_id (self, &one->new_tasks, id);
      if (safeguard_feed_notices_is_query (item))
        add_id (self, &one->queries, id);
    }
  one->has_moved
      = safeguard_allocation_changed_since (record->stored, since.instant + 1)
        || (existed
            && has_other_team (self, safeguard_allocation_find (record->stored, earlier), one));
}

static gboolean
is_with_team (const SafeguardTeamCase *one, const char *team)
{
  for (guint i = 0; i < safeguard_team_case_count_holders (one); i++)
    if (safeguard_team_case_get_holder (one, i)->team == team)
      return TRUE;

  return FALSE;
}

static void
add_other_teams (SafeguardTeamCases *self, SafeguardTeamCase *one, SafeguardAreaRecord *record)
{
  g_autoptr (GArray) others = safeguard_allocation_list_others (record);

  if (others == NULL)
    return;
  one->others = g_array_new (FALSE, FALSE, sizeof (SafeguardAllocation));
  SAFEGUARD_ARRAY_FOREACH (const SafeguardAllocation, given, others)
    {
      SafeguardAllocation other = safeguard_team_cases_keep_allocation (self, *given);

      if (!is_with_team (one, other.team))
        g_array_append_val (one->others, other);
    }
}

static void
add_unchecked (SafeguardTeamCases *self, SafeguardTeamCase *one, SafeguardResult *result)
{
  g_auto (GStrv) phrases = safeguard_concern_list_unchecked_duties (result);

  if (phrases != NULL && one->unchecked == NULL)
    one->unchecked = g_ptr_array_new ();
  for (char **phrase = phrases; phrase != NULL && *phrase != NULL; phrase++)
    g_ptr_array_add (one->unchecked, (gpointer)safeguard_team_cases_keep (self, *phrase));
}

/* A source can give the date of a visit that counts for no task. Returns 0 if there is none yet. */
static SafeguardDayNumber
find_other_visit (const SafeguardAreaRecord *record, const SafeguardResult *result)
{
  const char *text = safeguard_record_say_member (record, "x-last-seen");
  SafeguardMoment seen;

  return text != NULL && safeguard_moment_parse (text, NULL, &seen, NULL)
                 && seen.day <= result->context.at.day
             ? seen.day
             : 0;
}

void
safeguard_team_cases_add (SafeguardTeamCases *self, const SafeguardKeptRecord *record)
{
  SafeguardResult *result = SAFEGUARD_RESULT (record->ruling);
  SafeguardDueRecord name = safeguard_kept_record_get_names (record);
  SafeguardTeamCase *one = g_hash_table_lookup (self->by_name, &name);
  SafeguardMoment since = find_last_working_day (result);
  guint n_unchecked = safeguard_concern_count_unchecked_tasks (result);

  /* Diverged copies are one child. */
  if (one == NULL)
    {
      one = g_new (SafeguardTeamCase, 1);
      *one = (SafeguardTeamCase){
          .record
          = {safeguard_team_cases_keep (self, name.id), name.kind, name.area, {name.origin.input}},
          .allocation = safeguard_team_cases_keep_allocation (
              self, safeguard_allocation_find (record->stored, result)),
          .shown_id = keep_name (self, safeguard_record_say_member (record->stored, "x-shown-id")),
          .last_seen = find_other_visit (record->stored, result),
          .week_end = add_working_days (result, WEEK_DAYS),
          .is_fed = safeguard_events_are_fed (result->log),
          .is_child = result->kind == &safeguard_kind_concern};
      if (one->shown_id == NULL)
        one->shown_id = one->record.id;
      add_other_teams (self, one, record->stored);
      one->doubts = safeguard_doubts_read (self, record->stored);
      one->gone = one->is_fed ? safeguard_gone_work_list (self, record->stored, result) : NULL;
      g_ptr_array_add (self->all, one);
      g_hash_table_insert (self->by_name, &one->record, one);
      if (one->is_fed)
        g_hash_table_insert (self->fed_by_id, (gpointer)one->record.id,
                             g_hash_table_contains (self->fed_by_id, one->record.id) ? NULL : one);
    }
  one->is_open |= safeguard_result_get_status (result) != SAFEGUARD_RECORD_STATUS_CLOSED;
  one->n_unchecked_tasks = MAX (one->n_unchecked_tasks, n_unchecked);
  if (one->is_open || n_unchecked > 0)
    add_unchecked (self, one, result);

  SafeguardDayNumber last_visit = one->is_child ? safeguard_concern_find_last_visit (result) : 0;

  one->last_seen = MAX (one->last_seen, last_visit);
  if (result->log->len > 0
      && safeguard_event_peek_recorded (result->log->pdata[0]) <= since.instant)
    *(one->is_fed ? &self->had_fed : &self->had_typed) = TRUE;
  compare_with_earlier (self, one, record, since);
}
