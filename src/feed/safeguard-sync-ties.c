/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tries each row as late as its date allows, and keeps the order that gives the safer answer. */
#include "safeguard-feed-internal.h"

#include <string.h>

#include "safeguard-area-import-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-list-private.h"
#include "safeguard-plan-private.h"

/* Each tied row costs an evaluation of all the rows. Beyond either limit, the usual order stays. */
#define MAX_TIED_ROWS 1000
#define MAX_ROWS_EVALUATED 2000000

/* A guess does not reopen a case over a row from this long before `live-from`. */
#define DAYS_TO_SETTLE 92

typedef enum
{
  DANGER,
  OPEN,
  URGENCY,
  FAMILY_WARNING,
  TASKS,
  N_MEASURES,
} Measure;

/* The answer for one order. */
typedef struct
{
  SafeguardResult *result;    /* NULL if the rules reject the order */
  guint measures[N_MEASURES]; /* higher is safer, and the first matters most */
  char *outline;              /* the tasks and outcomes, to compare with another order's */
} Answer;

typedef struct
{
  SafeguardSync *sync;
  SafeguardSyncRow **rows;
  guint n_rows;
  GHashTable *by_id;
  SafeguardMoment at;
  Answer best;
} Search;

static void
clear_answer (Answer *self)
{
  g_clear_object (&self->result);
  g_clear_pointer (&self->outline, g_free);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Answer, clear_answer)

/* --- weighing an order */

static int
compare_strings (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *)a, *(char *const *)b);
}

/* Leaves out the row that started each task, because either of two tied rows may have. */
static void
outline_answer (Answer *self)
{
  const SafeguardPlan *plan = safeguard_result_peek_plan (self->result);
  GListModel *votes = safeguard_result_get_votes (self->result);
  SafeguardDisputeRuling *dispute = safeguard_result_get_dispute (self->result);
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (safeguard_item_parts_is_open (item))
        g_ptr_array_add (lines, g_strdup_printf ("%.*s %s", (int)strcspn (item->id, "@"), item->id,
                                                 item->act != NULL ? item->act : ""));
    }
  self->measures[TASKS] = lines->len;
  for (guint i = 0; i < g_list_model_get_n_items (votes); i++)
    {
      g_autoptr (SafeguardVoteRuling) vote = g_list_model_get_item (votes, i);

      g_ptr_array_add (lines,
                       g_strdup_printf ("vote %u", safeguard_vote_ruling_get_outcome (vote)));
    }
  g_ptr_array_add (lines, g_strdup_printf ("status %u", plan->status));
  if (dispute != NULL)
    g_ptr_array_add (
        lines,
        g_strconcat ("stage ", safeguard_proceeding_ruling_get_stage ((gpointer)dispute), NULL));
  g_ptr_array_sort (lines, compare_strings);
  g_ptr_array_add (lines, NULL);
  self->outline = g_strjoinv ("\n", (char **)lines->pdata);
}

static Answer
weigh (const Search *self)
{
  const SafeguardAreaRecord *own = self->sync->record;
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_record_new (own->area, own->kind, own->id);

  for (guint i = 0; i < self->n_rows; i++)
    g_ptr_array_add (SAFEGUARD_RECORD (record)->events, g_object_ref (self->rows[i]->event));

  Answer answer
      = {.result = safeguard_area_record_evaluate_at (record, self->at, G_MAXINT64, NULL)};

  if (answer.result == NULL)
    return answer;

  g_autoptr (SafeguardSummary) summary
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (answer.result));
  SafeguardTellFamily family = safeguard_summary_get_tell_family (summary);

  answer.measures[DANGER] = safeguard_summary_is_danger (summary) != FALSE;
  answer.measures[OPEN]
      = safeguard_result_get_status (answer.result) != SAFEGUARD_RECORD_STATUS_CLOSED;
  answer.measures[URGENCY] = safeguard_summary_get_urgency (summary);
  answer.measures[FAMILY_WARNING]
      = family == SAFEGUARD_TELL_FAMILY_NOT_FIRST ? 2 : family == SAFEGUARD_TELL_FAMILY_VICTIM_ONLY;
  outline_answer (&answer);

  return answer;
}

static int
compare_safety (const Answer *one, const Answer *other)
{
  for (guint i = 0; i < N_MEASURES; i++)
    if (one->measures[i] != other->measures[i])
      return one->measures[i] > other->measures[i] ? 1 : -1;

  return 0;
}

/* --- answers that need the row */

/* What the tasks that one row ended were about. */
typedef struct
{
  gboolean has_any;
  gboolean has_moved; /* the row that is being moved */
  gboolean has_rival; /* an earlier row, or one of the same sort as the row that is being moved */
} Subjects;

static Subjects
find_subjects (const Search *self,
               const Answer *answer,
               const SafeguardSyncRow *ender,
               const SafeguardSyncRow *moved)
{
  const GPtrArray *items = safeguard_result_peek_plan (answer->result)->items;
  Subjects found = {FALSE};

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (g_strcmp0 (item->ended_by, ender->id) != 0)
        continue;

      const SafeguardSyncRow *start
          = item->started_by != NULL ? g_hash_table_lookup (self->by_id, item->started_by) : NULL;

      found.has_any = TRUE;
      found.has_moved |= start == moved;
      found.has_rival
          |= start != NULL && start != moved
             && (start->row.at.day < moved->row.at.day || start->row.place == moved->row.place);
    }

  return found;
}

/* Whether @later must follow @moved, because it would otherwise have nothing to answer. */
static gboolean
needs (const Search *self,
       const SafeguardSyncRow *later,
       const SafeguardSyncRow *moved,
       const Answer *if_moved)
{
  /* A closure can be about the earlier days' work. */
  if (later->row.is_closure && self->rows[0]->row.at.day < moved->row.at.day)
    return FALSE;

  Subjects before = find_subjects (self, &self->best, later, moved);
  Subjects after = find_subjects (self, if_moved, later, moved);

  return before.has_moved ? !after.has_rival : before.has_any && !after.has_any;
}

/* --- moving rows */

static gboolean
may_follow (const SafeguardSyncRow *row, const SafeguardSyncRow *next)
{
  return row->row.at.day == next->row.at.day && !safeguard_row_must_precede (&row->row, &next->row);
}

static void
move (Search *self, guint from, guint to)
{
  SafeguardSyncRow *row = self->rows[from];

  if (from < to)
    memmove (self->rows + from, self->rows + from + 1, (to - from) * sizeof row);
  else
    memmove (self->rows + to + 1, self->rows + to, (from - to) * sizeof row);
  self->rows[to] = row;
}

/* The row at @to has just been moved from @from. Returns whether it should stay there. */
static gboolean
judge_move (Search *self, guint from, guint to)
{
  SafeguardSyncRow *row = self->rows[to];
  g_auto (Answer) other = weigh (self);

  if (other.result == NULL)
    return FALSE;

  int safety = compare_safety (&other, &self->best);

  if (safety == 0 && g_str_equal (other.outline, self->best.outline))
    return FALSE;
  for (guint i = from; i < to; i++)
    if (needs (self, self->rows[i], row, &other))
      return FALSE;

  g_autoptr (GPtrArray) events = safeguard_sync_try_order (self->sync, self->sync->ordered);
  gboolean reopens_history = other.measures[OPEN] > self->best.measures[OPEN]
                             && row->row.at.day + DAYS_TO_SETTLE < self->sync->times.live_from;

  row->is_order_assumed = events != NULL;
  if (events == NULL || safety <= 0 || reopens_history)
    return FALSE;
  for (guint i = 0; i < self->n_rows; i++)
    g_set_object (&self->rows[i]->event, events->pdata[i]);
  clear_answer (&self->best);
  self->best = other;
  other = (Answer){NULL};

  return TRUE;
}

/* Rows only move later, so those that have not been tried stay in their order. */
static void
try_each_row (Search *self)
{
  g_autofree SafeguardSyncRow **untried = g_memdup2 (self->rows, self->n_rows * sizeof (gpointer));
  guint from = 0;

  for (guint i = 0; i < self->n_rows; i++)
    {
      while (self->rows[from] != untried[i])
        from++;

      guint to = from;

      while (to + 1 < self->n_rows && may_follow (self->rows[from], self->rows[to + 1]))
        to++;
      if (to == from)
        continue;
      move (self, from, to);
      if (!judge_move (self, from, to))
        move (self, to, from);
    }
}

/* Counts the rows that are tied with a neighbour, and marks them if @is_assumed. */
static guint
count_tied (const Search *self, gboolean is_assumed)
{
  guint n = 0;

  for (guint i = 0; i < self->n_rows; i++)
    if ((i > 0 && may_follow (self->rows[i - 1], self->rows[i]))
        || (i + 1 < self->n_rows && may_follow (self->rows[i], self->rows[i + 1])))
      {
        self->rows[i]->is_order_assumed = is_assumed;
        n++;
      }

  return n;
}

void
safeguard_sync_settle_ties (SafeguardSync *sync)
{
  Search self = {.sync = sync,
                 .rows = (SafeguardSyncRow **)sync->ordered->pdata,
                 .n_rows = sync->ordered->len};
  /* A fund's totals do not depend on the order within a day. */
  guint n_tied = sync->record->kind->planned_type == NULL ? count_tied (&self, FALSE) : 0;

  if (n_tied > MAX_TIED_ROWS || (guint64)n_tied * self.n_rows > MAX_ROWS_EVALUATED)
    {
      count_tied (&self, TRUE);
      return;
    }
  if (n_tied == 0)
    return;

  g_autoptr (GHashTable) by_id = self.by_id = g_hash_table_new (g_str_hash, g_str_equal);
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < self.n_rows; i++)
    {
      g_hash_table_insert (by_id, (gpointer)self.rows[i]->id, self.rows[i]);
      last = MAX (last, self.rows[i]->row.at.day);
    }
  /* The choice must not depend on how long ago the last row was. */
  self.at = safeguard_moment_from_instant (
      safeguard_day_number_get_last_second (MIN (last, sync->now.day)));
  self.best = weigh (&self);
  if (self.best.result != NULL)
    try_each_row (&self);
  clear_answer (&self.best);
}
