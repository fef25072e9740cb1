/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the work and warnings that a change of policy weakens, each with a short history. */
#include "safeguard-lost-work-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/concern/safeguard-kind-concern-private.h"
#include "safeguard-list-private.h"
#include "safeguard-replay-private.h"

/* Shortening a history means playing it many times, so only the most serious losses get that. */
#define MAX_SHORTENED 5

typedef enum
{
  RANK_ADVICE,
  RANK_TASK,
  RANK_TODAY,
  RANK_NOW,
  RANK_WARNING,
} Rank;

typedef enum
{
  CHANGE_LOST,
  CHANGE_LESS_URGENT,
  CHANGE_LATER,
  CHANGE_NONE,
} Change;

static const struct
{
  const char *id, *label;
} changes[] = {{"lost", "Lost"}, {"less-urgent", "Less urgent"}, {"later", "Due later"}};

typedef struct
{
  char *id, *name;
  Change change;
  Rank rank;
  GPtrArray *moves; /* the strings are borrowed */
} Loss;

typedef struct
{
  SafeguardCatalogue *catalogue;
  SafeguardPolicy *policies[2];
  GPtrArray *losses;
  GPtrArray *moves; /* of the history being played, so far */
} Search;

static void
free_loss (gpointer data)
{
  Loss *loss = data;

  g_free (loss->id);
  g_free (loss->name);
  g_ptr_array_unref (loss->moves);
  g_free (loss);
}

static Loss *
find_loss (Search *self, const char *id, Change change)
{
  Loss *loss;

  for (guint i = 0; i < self->losses->len; i++)
    {
      loss = self->losses->pdata[i];
      if (loss->change == change && g_str_equal (loss->id, id))
        return loss;
    }
  loss = g_new (Loss, 1);
  *loss = (Loss){.id = g_strdup (id), .change = change, .moves = g_ptr_array_new ()};
  g_ptr_array_add (self->losses, loss);
  return loss;
}

static void
add_loss (Search *self, const char *id, const char *name, Change change, Rank rank)
{
  Loss *loss = find_loss (self, id, change);

  if (loss->name != NULL && loss->moves->len <= self->moves->len)
    return;
  g_free (loss->name);
  loss->name = g_strdup (name);
  loss->rank = rank;
  g_ptr_array_set_size (loss->moves, 0);
  g_ptr_array_extend (loss->moves, self->moves, NULL, NULL);
}

/* --- comparing two results */

static Rank
rank_item (const SafeguardItemParts *item)
{
  if (item->state == SAFEGUARD_ITEM_STATE_ADVICE)
    return RANK_ADVICE;
  if (item->urgency == SAFEGUARD_URGENCY_NOW)
    return RANK_NOW;
  return item->urgency == SAFEGUARD_URGENCY_TODAY || item->state == SAFEGUARD_ITEM_STATE_OVERDUE
             ? RANK_TODAY
             : RANK_TASK;
}

/* The SafeguardItemParts of its open tasks and advice. (transfer container) */
static GPtrArray *
list_work (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (result));
  GPtrArray *work = g_ptr_array_new ();

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (safeguard_item_parts_is_open (item) || item->state == SAFEGUARD_ITEM_STATE_ADVICE)
        g_ptr_array_add (work, (gpointer)item);
    }
  return work;
}

static gboolean
has_id (gconstpointer item, gconstpointer id)
{
  return g_str_equal (((const SafeguardItemParts *)item)->id, id);
}

static Change
compare_items (const SafeguardItemParts *old, const SafeguardItemParts *item)
{
  if (old->due != 0 && (item->due == 0 || item->due > old->due))
    return CHANGE_LATER;
  return rank_item (item) < rank_item (old) ? CHANGE_LESS_URGENT : CHANGE_NONE;
}

/* Another entry may have started the same step, which then has another id. */
static Change
find_change (const SafeguardItemParts *old, const char *step, GPtrArray *before, GPtrArray *after)
{
  Change change = CHANGE_LOST;

  for (guint i = 0; i < after->len; i++)
    {
      const SafeguardItemParts *item = after->pdata[i];

      if (has_id (item, old->id)
          || (safeguard_case_tick_is_for (item->id, step)
              && !g_ptr_array_find_with_equal_func (before, item->id, has_id, NULL)))
        change = MAX (change, compare_items (old, item));
    }
  return change;
}

/* A manager reviews a delay only if the work cannot be overdue. So a local timescale replaces that
 * review. */
static gboolean
is_replaced_review (SafeguardResult *first, const char *step, const GPtrArray *after)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (first)->casework;
  const SafeguardCaseTask *delayed = safeguard_casework_find_drifting (casework);
  gboolean is_review = FALSE;

  for (guint i = 0; delayed != NULL && i < casework->tasks->len; i++)
    {
      const SafeguardCaseTask *task = casework->tasks->pdata[i];

      is_review |= task->entry->delayed != NULL && g_str_equal (task->queue->item, step);
    }
  for (guint i = 0; is_review && i < after->len; i++)
    {
      const SafeguardItemParts *item = after->pdata[i];

      if (item->state == SAFEGUARD_ITEM_STATE_OVERDUE
          && g_strcmp0 (item->group, delayed->queue->item) == 0)
        return TRUE;
    }
  return FALSE;
}

/* A part of a task, such as seeing the child again, gives way to other work for today that the same
 * event ends. */
static gboolean
is_covered (const SafeguardItemParts *old, const GPtrArray *after)
{
  for (guint i = 0; old->task != NULL && old->act != NULL && i < after->len; i++)
    {
      const SafeguardItemParts *item = after->pdata[i];

      if (rank_item (old) != RANK_ADVICE && rank_item (item) != RANK_ADVICE
          && item->urgency >= SAFEGUARD_URGENCY_TODAY && g_strcmp0 (item->act, old->act) == 0)
        return TRUE;
    }
  return FALSE;
}

/* Advice goes with its task, so it is compared only if no task is lost. */
static void
compare_work (Search *self, SafeguardResult *const results[2])
{
  g_autoptr (GPtrArray) before = list_work (results[0]), after = list_work (results[1]);
  gboolean has_loss = FALSE;

  for (int is_advice = FALSE; is_advice <= TRUE && !has_loss; is_advice++)
    for (guint i = 0; i < before->len; i++)
      {
        const SafeguardItemParts *old = before->pdata[i];

        if ((rank_item (old) == RANK_ADVICE) != is_advice)
          continue;

        g_autofree char *step = safeguard_case_tick_dup_step (old->id);
        Change change = find_change (old, step, before, after);

        if (change == CHANGE_NONE || is_replaced_review (results[0], step, after)
            || is_covered (old, after))
          continue;
        add_loss (self, step, old->name, change, rank_item (old));
        has_loss |= change == CHANGE_LOST;
      }
}

static void
compare_warnings (Search *self, SafeguardResult *const results[2])
{
  g_autoptr (SafeguardSummary) before
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (results[0]));
  SafeguardTellFamily family = safeguard_summary_get_tell_family (before);

  if (family <= SAFEGUARD_TELL_FAMILY_YES && !safeguard_summary_is_danger (before))
    return;

  g_autoptr (SafeguardSummary) after = safeguard_ruling_get_summary (SAFEGUARD_RULING (results[1]));

  if (safeguard_summary_is_danger (before) && !safeguard_summary_is_danger (after))
    add_loss (self, "danger", "The warning of immediate danger", CHANGE_LOST, RANK_WARNING);
  if (family > MAX (safeguard_summary_get_tell_family (after), SAFEGUARD_TELL_FAMILY_YES))
    add_loss (self, "tell-family", "The warning about telling the family", CHANGE_LOST,
              RANK_WARNING);
}

/* --- the search */

/* Returns whether every move could be played. */
static gboolean
play (Search *self, const GPtrArray *moves)
{
  g_auto (SafeguardReplay) replay = {0};

  safeguard_replay_init (&replay, self->catalogue, self->policies);
  g_ptr_array_set_size (self->moves, 0);
  for (guint i = 0; i < moves->len; i++)
    {
      if (!safeguard_replay_move (&replay, moves->pdata[i]))
        return FALSE;
      g_ptr_array_add (self->moves, moves->pdata[i]);
      compare_work (self, replay.results);
      compare_warnings (self, replay.results);
    }
  return TRUE;
}

/* Tries the history without each move. If the loss remains, add_loss() keeps the shorter one. */
static void
shorten (Search *self, const Loss *loss)
{
  for (guint n = loss->moves->len - 1; n > 0; n = MIN (n, loss->moves->len) - 1)
    {
      g_autoptr (GPtrArray) moves = g_ptr_array_copy (loss->moves, NULL, NULL);

      g_ptr_array_remove_index (moves, n - 1);
      play (self, moves);
    }
}

static int
compare_losses (gconstpointer a, gconstpointer b)
{
  const Loss *one = *(Loss *const *)a, *other = *(Loss *const *)b;

  return one->rank != other->rank ? (int)other->rank - (int)one->rank
                                  : (int)one->moves->len - (int)other->moves->len;
}

static void
write_move (gpointer move, SafeguardJson *json)
{
  g_autofree char *text = g_strdup (move);

  safeguard_json_put_text (json, g_strdelimit (text, "_", ' '));
}

static void
write_loss (gpointer data, SafeguardJson *json)
{
  const Loss *loss = data;
  g_autofree char *message = g_strconcat (changes[loss->change].label, ": ", loss->name, NULL);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", loss->id);
  safeguard_json_add_text (json, "change", changes[loss->change].id);
  safeguard_json_add_text (json, "message", message);
  safeguard_json_add_items (json, "history", loss->moves, write_move);
  safeguard_json_end_object (json);
}

guint
safeguard_lost_work_write (SafeguardCatalogue *catalogue,
                           SafeguardPolicy *first,
                           SafeguardPolicy *second,
                           SafeguardJson *json)
{
  g_autoptr (GPtrArray) histories = safeguard_replay_load_histories ();
  g_autoptr (GPtrArray) losses = g_ptr_array_new_with_free_func (free_loss);
  g_autoptr (GPtrArray) moves = g_ptr_array_new ();
  Search self = {catalogue, {first, second}, losses, moves};
  guint n_unfinished = 0;

  for (guint i = 0; i < histories->len; i++)
    n_unfinished += !play (&self, histories->pdata[i]);
  g_ptr_array_sort (losses, compare_losses);
  for (guint i = 0; i < MIN (losses->len, MAX_SHORTENED); i++)
    shorten (&self, losses->pdata[i]);
  g_ptr_array_sort (losses, compare_losses);

  safeguard_json_set_name (json, "histories");
  safeguard_json_begin_object (json);
  safeguard_json_add_integer (json, "number", histories->len);
  safeguard_json_add_integer (json, "unfinished", n_unfinished);
  safeguard_json_add_items (json, "losses", losses, write_loss);
  safeguard_json_end_object (json);
  return losses->len;
}
