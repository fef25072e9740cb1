/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Groups the worries that every later answer treats alike, so that a form is applied once
 * to each group, however many reports are open.
 *
 * A group's first worry is its leader, and takes the answers for all. The members share one set of
 * facts, and get the rest from the leader when they leave. So a worry must leave its group before
 * anything happens to it alone. Every member is steady: see safeguard_casework_is_steady(). */
#include "safeguard-concern-internal.h"

/* Grouping starts once answers have visited worries MIN_VISITS times, plus VISITS_PER_WORRY for
 * each worry. */
#define MIN_VISITS 150
#define VISITS_PER_WORRY 4
/* Reading a longer pool counts towards those. */
#define MAX_SHORT_POOL 8

struct _SafeguardWorryGroups
{
  GHashTable *by_key;
  GPtrArray *seekers; /* the worries that may now be able to join a group */
  /* For each position in the order of reading: when the first of the entries still to be read was
   * entered. */
  guint *first_entered;
  SafeguardDayNumber day; /* of the last update */
  GPtrArray *of_day;      /* the worries of that day that have joined a group */
};

/* --- leaving */

void
safeguard_worry_seek_group (SafeguardConcernFile *file, SafeguardWorry *worry)
{
  if (file->groups == NULL || worry->seeks_group)
    return;
  worry->seeks_group = TRUE;
  g_ptr_array_add (file->groups->seekers, worry);
}

static void
remove_key (SafeguardConcernFile *file, SafeguardWorryGroup *group)
{
  if (group->key != NULL)
    g_hash_table_remove (file->groups->by_key, g_steal_pointer (&group->key));
}

static void
free_group (SafeguardConcernFile *file, SafeguardWorryGroup *group)
{
  remove_key (file, group);
  g_sequence_free (group->members);
  g_free (group);
}

static SafeguardWorry *
get_first (const SafeguardWorryGroup *group)
{
  return g_sequence_get (g_sequence_get_begin_iter (group->members));
}

static SafeguardWorry *
get_last (const SafeguardWorryGroup *group)
{
  return g_sequence_get (g_sequence_iter_prev (g_sequence_get_end_iter (group->members)));
}

/* Gives a follower what its leader has taken for it, so that it can take answers itself. */
static void
catch_up (SafeguardConcernFile *file, SafeguardWorry *follower, const SafeguardWorry *leader)
{
  g_clear_pointer (&follower->unused, safeguard_facts_free);
  if (leader->unused != NULL)
    follower->unused = safeguard_facts_copy (leader->unused);
  follower->report.meaning.answer = leader->report.meaning.answer;
  if (leader->is_changed)
    safeguard_worry_mark_changed (file, follower, leader->first_change);
  safeguard_concern_retest_worry (file, follower);
  safeguard_worry_seek_group (file, follower);
}

static void
return_to_pool (SafeguardConcernFile *file, SafeguardWorry *worry)
{
  if (worry->is_parked)
    g_ptr_array_add (file->pool, worry);
  worry->is_parked = FALSE;
}

void
safeguard_worry_leave_group (SafeguardConcernFile *file, SafeguardWorry *worry)
{
  SafeguardWorryGroup *group = g_steal_pointer (&worry->group);

  if (group == NULL)
    return;
  g_sequence_remove (g_steal_pointer (&worry->place));
  safeguard_concern_retest_worry (file, worry);
  safeguard_worry_seek_group (file, worry);
  return_to_pool (file, worry);
  if (g_sequence_is_empty (group->members))
    {
      free_group (file, group);
      return;
    }
  return_to_pool (file, get_last (group));
  worry->details.facts = safeguard_facts_copy (worry->details.facts);
  if (worry != group->leader)
    catch_up (file, worry, group->leader);
  else
    {
      group->leader = get_first (group);
      catch_up (file, group->leader, worry);
    }
}

void
safeguard_worry_split_group (SafeguardConcernFile *file,
                             const SafeguardWorry *worry,
                             guint position,
                             SafeguardDayNumber day)
{
  SafeguardWorry *last;

  while (worry->group != NULL && (last = get_last (worry->group)) != worry
         && (last->position >= position || last->entry->entry.at.day >= day))
    safeguard_worry_leave_group (file, last);
}

void
safeguard_worry_break_up_group (SafeguardConcernFile *file, SafeguardWorry *worry)
{
  SafeguardWorry *leader = worry->group != NULL ? worry->group->leader : worry;

  safeguard_worry_split_group (file, leader, 0, 0);
  safeguard_worry_leave_group (file, leader);
}

/* --- joining */

/* The answer that @worry would get if it were read again, or NULL if its meaning would be new. */
static SafeguardFirstAnswer *
find_same_answer (SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  SafeguardReportMeaning meaning = safeguard_worry_read_again (file, worry);

  return safeguard_case_report_means (&worry->report, meaning) ? meaning.answer : NULL;
}

gboolean
safeguard_worry_refresh_group (SafeguardConcernFile *file, SafeguardWorry *leader)
{
  SafeguardFirstAnswer *answer = find_same_answer (file, leader);

  if (answer == NULL)
    return FALSE;
  leader->report.meaning.answer = answer;
  remove_key (file, leader->group);
  safeguard_worry_seek_group (file, leader);
  return TRUE;
}

/* When the first of @actions on @worry was entered, or 0 if that was before every entry to come. */
static guint
find_action (const SafeguardConcernFile *file,
             const SafeguardWorry *worry,
             const GPtrArray *actions)
{
  guint entered = safeguard_worry_find_action (file, worry, actions, G_MAXUINT);

  return entered < file->groups->first_entered[file->casework->entry->position] ? 0 : entered;
}

/* Everything about @worry that a later answer, or reading it again, depends on. Only reports
 * with the same details share an @answer. (transfer full) */
static GBytes *
make_key (const SafeguardConcernFile *file,
          const SafeguardWorry *worry,
          const SafeguardFirstAnswer *answer)
{
  const SafeguardCaseReport *report = &worry->report;
  const SafeguardMoment *at = &report->entry->at;
  const char *role
      = safeguard_concern_read_role (file, worry->entry->entry.event, SAFEGUARD_FACT_REPORTER);
  const gsize values[] = {(gsize)answer,
                          report->meaning.severity,
                          report->meaning.flags,
                          safeguard_worry_rate_signs (worry),
                          (gsize)safeguard_case_report_is_history (report),
                          safeguard_case_report_find_response (report) != NULL,
                          find_action (file, worry, file->actions),
                          find_action (file, worry, file->acceptances),
                          (gsize)safeguard_concern_entry_is_by_outsider (file, worry->entry),
                          (gsize)worry->is_reviewed,
                          (gsize)worry->is_pooled,
                          (gsize)worry->has_implied_sign,
                          (gsize)worry->details.had_danger,
                          (gsize)worry->keeps_implied_sign};
  GString *key = g_string_new_len ((const char *)values, sizeof values);

  /* An answer on the report's own day has other rules, and may be timed before it. */
  if (at->day == file->groups->day)
    g_string_append_printf (key, "%" G_GINT64_FORMAT, at->has_time ? at->instant : 0);
  g_string_append_c (key, '\0');
  g_string_append (key, role != NULL ? role : "");
  g_string_append_c (key, '\0');
  if (worry->unused != NULL)
    g_string_append_len (key, (const char *)safeguard_facts_peek_words (worry->unused),
                         safeguard_vocabulary_get_n_words (file->thresholds->vocabulary)
                             * sizeof (guint64));
  return g_string_free_to_bytes (key);
}

static int
compare_positions (gconstpointer a, gconstpointer b, gpointer data)
{
  guint one = ((const SafeguardWorry *)a)->position, other = ((const SafeguardWorry *)b)->position;

  return (one > other) - (one < other);
}

static void
add_member (SafeguardWorryGroup *group, SafeguardWorry *worry)
{
  worry->group = group;
  worry->place = g_sequence_insert_sorted (group->members, worry, compare_positions, NULL);
  worry->details.facts = group->leader->details.facts;
  if (worry->position < group->leader->position)
    group->leader = worry;
}

/* Moves the smaller group into the larger, and returns that. */
static SafeguardWorryGroup *
merge (SafeguardConcernFile *file, SafeguardWorryGroup *one, SafeguardWorryGroup *other)
{
  if (g_sequence_get_length (one->members) < g_sequence_get_length (other->members))
    return merge (file, other, one);
  safeguard_facts_free (other->leader->details.facts);
  for (GSequenceIter *place = g_sequence_get_begin_iter (other->members);
       !g_sequence_iter_is_end (place); place = g_sequence_iter_next (place))
    add_member (one, g_sequence_get (place));
  free_group (file, other);
  return one;
}

/* Takes @key. */
static void
join (SafeguardConcernFile *file, SafeguardWorry *worry, GBytes *key)
{
  SafeguardWorryGroup *group = worry->group;
  SafeguardWorryGroup *alike = g_hash_table_lookup (file->groups->by_key, key);

  if (group == NULL && alike != NULL)
    {
      safeguard_facts_free (worry->details.facts);
      add_member (group = alike, worry);
    }
  else if (group == NULL)
    {
      group = g_new0 (SafeguardWorryGroup, 1);
      *group = (SafeguardWorryGroup){worry, g_sequence_new (NULL)};
      add_member (group, worry);
    }
  else if (alike != NULL)
    group = merge (file, group, alike);
  if (group->key == NULL)
    g_hash_table_insert (file->groups->by_key, group->key = key, group);
  else
    g_bytes_unref (key);
}

/* An answer can change the duty in a judgement, which the members would not share. Nor would they
 * share the answers that came before each was reopened. */
static gboolean
can_join (SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  return worry->details.facts != NULL && !safeguard_worry_is_broad_judgement (worry)
         && (worry->report.reopened_at == 0 || safeguard_case_report_is_history (&worry->report)
             || safeguard_case_report_find_response (&worry->report) != NULL)
         && g_strcmp0 (worry->details.duty, SAFEGUARD_DUTY_PROTECTION) != 0
         && safeguard_casework_is_steady (file->casework, &worry->report);
}

static void
place_worry (SafeguardConcernFile *file, SafeguardWorry *worry)
{
  if (worry->group != NULL ? worry->group->key != NULL || worry->group->leader != worry
                           : !can_join (file, worry))
    return;

  const SafeguardFirstAnswer *answer
      = worry->group != NULL ? worry->report.meaning.answer : find_same_answer (file, worry);

  if (answer == NULL)
    return;
  if (worry->group == NULL && worry->entry->entry.at.day == file->groups->day)
    g_ptr_array_add (file->groups->of_day, worry);
  join (file, worry, make_key (file, worry, answer));
}

/* Whether every entry from the current one on was entered after @worry. */
static gboolean
is_past (const SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  return worry->report.entered < file->groups->first_entered[file->casework->entry->position];
}

/* (transfer full) */
static guint *
list_first_entered (const GPtrArray *entries)
{
  SafeguardCaseEntry **all = (SafeguardCaseEntry **)entries->pdata;
  guint *first = g_new (guint, entries->len), lowest = G_MAXUINT, waiting = G_MAXUINT;

  for (guint i = entries->len; i-- > 0;)
    first[i] = lowest = MIN (lowest, all[i]->entered);
  /* The engine can still move an entry that waits for another, as far as the end of its day. */
  for (guint i = 0; i < entries->len; i++)
    {
      if (i > 0 && all[i]->at.day != all[i - 1]->at.day)
        waiting = G_MAXUINT;
      if (all[i]->rule != NULL && all[i]->rule->waits_for != NULL)
        waiting = MIN (waiting, all[i]->entered);
      first[i] = MIN (first[i], waiting);
    }
  return first;
}

/* Lets the last day's groups merge with older ones. */
static void
start_day (SafeguardConcernFile *file)
{
  GPtrArray *worries = file->groups->of_day;

  for (guint i = 0; i < worries->len; i++)
    {
      SafeguardWorryGroup *group = ((SafeguardWorry *)worries->pdata[i])->group;

      if (group == NULL)
        continue;
      remove_key (file, group);
      safeguard_worry_seek_group (file, group->leader);
    }
  g_ptr_array_set_size (worries, 0);
  file->groups->day = file->casework->entry->at.day;
}

static void
start_grouping (SafeguardConcernFile *file)
{
  file->groups = g_new (SafeguardWorryGroups, 1);
  *file->groups = (SafeguardWorryGroups){
      g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, NULL),
      g_ptr_array_new (), list_first_entered (file->casework->entries),
      .of_day = g_ptr_array_new ()};
  file->casework->progressed = g_ptr_array_new ();
  for (guint i = 0; i < file->worries->len; i++)
    safeguard_worry_seek_group (file, file->worries->pdata[i]);
}

static void
remove_progressed (SafeguardConcernFile *file)
{
  GPtrArray *progressed = file->casework->progressed;

  for (guint i = 0; i < progressed->len; i++)
    {
      safeguard_worry_leave_group (file, progressed->pdata[i]);
      safeguard_worry_seek_group (file, progressed->pdata[i]);
    }
  g_ptr_array_set_size (progressed, 0);
}

void
safeguard_concern_update_groups (SafeguardConcernFile *file)
{
  if (file->groups == NULL && file->n_visits < MIN_VISITS + VISITS_PER_WORRY * file->worries->len)
    return;
  if (file->groups == NULL)
    start_grouping (file);
  remove_progressed (file);
  if (file->casework->entry->at.day != file->groups->day)
    start_day (file);

  GPtrArray *seekers = file->groups->seekers;
  guint n_waiting = 0;

  for (guint i = 0; i < seekers->len; i++)
    {
      SafeguardWorry *worry = seekers->pdata[i];

      worry->seeks_group = !is_past (file, worry);
      if (worry->seeks_group)
        seekers->pdata[n_waiting++] = worry;
      else
        place_worry (file, worry);
    }
  g_ptr_array_set_size (seekers, (int)n_waiting);
}

static int
compare_pooled (gconstpointer a, gconstpointer b)
{
  return compare_positions (*(gpointer const *)a, *(gpointer const *)b, NULL);
}

void
safeguard_concern_shorten_pool (SafeguardConcernFile *file)
{
  GPtrArray *pool = file->pool;
  guint n = 0;

  file->n_visits += pool->len > MAX_SHORT_POOL ? pool->len : 0;
  if (file->groups == NULL)
    return;
  remove_progressed (file);
  for (guint i = 0; i < pool->len; i++)
    {
      SafeguardWorry *worry = pool->pdata[i];

      worry->is_parked = worry->group != NULL && get_last (worry->group) != worry
                         && !safeguard_case_report_is_history (&worry->report);
      if (!worry->is_parked)
        pool->pdata[n++] = worry;
    }
  g_ptr_array_set_size (pool, (int)n);
  g_ptr_array_sort (pool, compare_pooled);
}

void
safeguard_concern_clear_groups (SafeguardConcernFile *file)
{
  if (file->groups == NULL)
    return;
  for (guint i = 0; i < file->worries->len; i++)
    safeguard_worry_break_up_group (file, file->worries->pdata[i]);
  g_hash_table_unref (file->groups->by_key);
  g_ptr_array_unref (file->groups->seekers);
  g_ptr_array_unref (file->groups->of_day);
  g_free (file->groups->first_entered);
  g_clear_pointer (&file->groups, g_free);
  g_clear_pointer (&file->casework->progressed, g_ptr_array_unref);
}
