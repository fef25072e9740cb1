/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Defines lost protection, by comparing two results of one record. */
#include "safeguard-area-record-private.h"

#include <string.h>

#include "safeguard-event-fields-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-result-private.h"

/* --- tasks */

/* The earliest due date of the open tasks under each name. G_MAXUINT means that none has a date. */
typedef struct
{
  GHashTable *by_step;
  GHashTable *by_event;
  GHashTable *ended; /* the set of steps that have a task that is not open */
} Tasks;

static void
clear_tasks (Tasks *self)
{
  g_hash_table_unref (self->by_step);
  g_hash_table_unref (self->by_event);
  g_hash_table_unref (self->ended);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Tasks, clear_tasks)

char *
safeguard_item_name_step (const SafeguardItemParts *item)
{
  return g_strndup (item->id, strcspn (item->id, "@"));
}

/* The id of the event that ends @item, whichever name it uses, and what that event is about. NULL
 * for a tick, or if it has no date. (transfer full) */
static char *
name_event (const SafeguardRowTypes *types, const SafeguardItemParts *item)
{
  if (item->due == 0 || item->act == NULL || g_str_equal (item->act, SAFEGUARD_EVENT_STEP_DONE))
    return NULL;

  return safeguard_item_make_id (safeguard_row_types_find (types, item->act)->id, item->subject,
                                 item->detail);
}

static guint
get_due (const SafeguardItemParts *item)
{
  return item->due != 0 ? item->due : G_MAXUINT;
}

static gboolean
has_task_by (GHashTable *tasks, const char *name, guint due)
{
  guint earliest = name != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (tasks, name)) : 0;

  return earliest != 0 && earliest <= due;
}

static void
add_task (GHashTable *tasks, const char *name, guint due)
{
  if (name != NULL && !has_task_by (tasks, name, due))
    g_hash_table_insert (tasks, g_strdup (name), GUINT_TO_POINTER (due));
}

static Tasks
list_tasks (const SafeguardRowTypes *types, const SafeguardPlan *plan, SafeguardWork work)
{
  Tasks self = {g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL)};

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (!safeguard_item_parts_is_open (item))
        {
          if (work == SAFEGUARD_WORK_ENDED)
            g_hash_table_add (self.ended, safeguard_item_name_step (item));
          continue;
        }

      g_autofree char *step = safeguard_item_name_step (item);
      g_autofree char *event = work != SAFEGUARD_WORK_ANY ? name_event (types, item) : NULL;

      add_task (self.by_step, step, get_due (item));
      add_task (self.by_event, event, item->due);
    }

  return self;
}

static gboolean
protects (const SafeguardItemParts *item)
{
  return safeguard_item_parts_is_open (item) && !safeguard_feed_notices_is_query (item)
         && (item->urgency >= SAFEGUARD_URGENCY_TODAY || (item->due != 0 && !item->suggested));
}

/* A later date does not keep protection. But an earlier task for the same event does, such as a
 * first review in place of a second. */
static gboolean
is_lost (const SafeguardRowTypes *types,
         const SafeguardItemParts *item,
         const Tasks *left,
         SafeguardWork work)
{
  g_autofree char *step = safeguard_item_name_step (item);

  if (work == SAFEGUARD_WORK_ANY)
    return !g_hash_table_contains (left->by_step, step);
  if (work == SAFEGUARD_WORK_ENDED && !g_hash_table_contains (left->ended, step))
    return FALSE;

  g_autofree char *event = name_event (types, item);

  return protects (item) && !has_task_by (left->by_step, step, get_due (item))
         && !has_task_by (left->by_event, event, item->due);
}

/* --- stages */

/* The columns of a kind's table of stages. */
enum
{
  STAGE_NAME,
  STAGE_BEGAN,
  STAGE_ID,
};

static gboolean
has_stage (const SafeguardListing *stages, const char *id)
{
  for (guint i = 0; i < safeguard_listing_get_n_rows (stages); i++)
    if (g_str_equal (safeguard_listing_read_cell (stages, i, STAGE_ID).text, id))
      return TRUE;

  return FALSE;
}

static gboolean
has_entry (const SafeguardResult *result, SafeguardEvent *entry)
{
  for (guint i = 0; i < result->entries->len; i++)
    if (g_strcmp0 (safeguard_event_get_id (result->entries->pdata[i]),
                   safeguard_event_get_id (entry))
        == 0)
      return safeguard_event_is_of_type (result->entries->pdata[i],
                                         safeguard_event_get_event_type (entry));

  return FALSE;
}

/* @settled lists the ids of rows that have been dealt with, and so are not lost. It may be NULL. */
static gboolean
loses_row_on (const SafeguardResult *from,
              const SafeguardResult *to,
              const SafeguardNode *settled,
              double day)
{
  for (guint i = 0; i < from->entries->len; i++)
    if (safeguard_event_get_day_number (from->entries->pdata[i]) == (SafeguardDayNumber)day
        && !has_entry (to, from->entries->pdata[i])
        && !safeguard_node_list_has (settled, safeguard_event_get_id (from->entries->pdata[i])))
      return TRUE;

  return FALSE;
}

/* A stage that a row ends is not lost. */
static void
find_lost_stages (GPtrArray *names,
                  SafeguardResult *from,
                  SafeguardResult *to,
                  const SafeguardNode *settled)
{
  g_autoptr (SafeguardListing) before = from->kind->make_stages (from);
  g_autoptr (SafeguardListing) after = to->kind->make_stages (to);

  for (guint i = 0; i < safeguard_listing_get_n_rows (before); i++)
    if (!has_stage (after, safeguard_listing_read_cell (before, i, STAGE_ID).text)
        && loses_row_on (from, to, settled,
                         safeguard_listing_read_cell (before, i, STAGE_BEGAN).number))
      g_ptr_array_add (names, g_strdup (safeguard_listing_read_cell (before, i, STAGE_NAME).text));
}

/* --- losses */

static SafeguardLostProtection
compare_answers (const SafeguardPlan *before, const SafeguardPlan *after)
{
  return (SafeguardLostProtection){
      before->answer.danger && !after->answer.danger,
      before->answer.tell_family > MAX (after->answer.tell_family, SAFEGUARD_TELL_FAMILY_YES)};
}

static SafeguardLostProtection
find_lost (const SafeguardRowTypes *types,
           SafeguardResult *from,
           SafeguardResult *to,
           const SafeguardNode *settled)
{
  const SafeguardPlan *before = safeguard_result_peek_plan (from);
  const SafeguardPlan *after = safeguard_result_peek_plan (to);
  g_auto (Tasks) left = list_tasks (types, after, SAFEGUARD_WORK_PROTECTION);
  SafeguardLostProtection lost = compare_answers (before, after);

  lost.tasks = g_ptr_array_new ();
  lost.parts = g_ptr_array_new ();
  lost.stages = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < before->ranked->len; i++)
    {
      const SafeguardItemParts *item
          = safeguard_checklist_item_peek_parts (before->ranked->pdata[i]);

      if (is_lost (types, item, &left, SAFEGUARD_WORK_PROTECTION))
        g_ptr_array_add (item->task == NULL ? lost.tasks : lost.parts, (gpointer)item);
    }
  if (from->kind->make_stages != NULL)
    find_lost_stages (lost.stages, from, to, settled);

  return lost;
}

SafeguardLostProtection
safeguard_lost_protection_find_with (const SafeguardRowTypes *types,
                                     SafeguardResult *from,
                                     SafeguardResult *to)
{
  return find_lost (types, from, to, NULL);
}

SafeguardLostProtection
safeguard_lost_protection_find (const SafeguardAreaRecord *record,
                                SafeguardResult *from,
                                SafeguardResult *to)
{
  g_auto (SafeguardRowTypes) types = {};
  const SafeguardNode *settled
      = record->extras != NULL
            ? safeguard_node_get (safeguard_document_get_root (record->extras), "x-settled")
            : NULL;

  safeguard_row_types_init (&types, record);

  return find_lost (&types, from, to, settled);
}

gboolean
safeguard_lost_protection_has_any (const SafeguardLostProtection *self)
{
  return self->has_danger || self->has_warning || self->tasks->len > 0 || self->stages->len > 0;
}

void
safeguard_lost_protection_clear (SafeguardLostProtection *self)
{
  g_clear_pointer (&self->tasks, g_ptr_array_unref);
  g_clear_pointer (&self->parts, g_ptr_array_unref);
  g_clear_pointer (&self->stages, g_ptr_array_unref);
}

gboolean
safeguard_work_is_lost (const SafeguardRowTypes *types,
                        SafeguardResult *from,
                        SafeguardResult *to,
                        SafeguardWork work)
{
  if (work == SAFEGUARD_WORK_PROTECTION)
    {
      g_auto (SafeguardLostProtection) lost = safeguard_lost_protection_find_with (types, from, to);

      return safeguard_lost_protection_has_any (&lost);
    }

  const SafeguardPlan *before = safeguard_result_peek_plan (from);
  const SafeguardPlan *after = safeguard_result_peek_plan (to);
  SafeguardLostProtection answers = compare_answers (before, after);

  if (answers.has_danger || answers.has_warning
      || (work == SAFEGUARD_WORK_ANY && before->status != SAFEGUARD_RECORD_STATUS_CLOSED
          && after->status == SAFEGUARD_RECORD_STATUS_CLOSED))
    return TRUE;

  g_auto (Tasks) left = list_tasks (types, after, work);

  for (guint i = 0; i < before->items->len; i++)
    {
      const SafeguardItemParts *item
          = safeguard_checklist_item_peek_parts (before->items->pdata[i]);

      if (safeguard_item_parts_is_open (item) && item->task == NULL
          && is_lost (types, item, &left, work))
        return TRUE;
    }

  return FALSE;
}

GStrv
safeguard_protection_list_rows (SafeguardResult *result)
{
  const GPtrArray *ranked = safeguard_result_peek_plan (result)->ranked;
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GStrvBuilder) rows = g_strv_builder_new ();

  for (guint i = 0; i < ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (ranked->pdata[i]);

      if (item->started_by != NULL && item->task == NULL && protects (item)
          && g_hash_table_add (seen, (gpointer)item->started_by))
        g_strv_builder_add (rows, item->started_by);
    }

  return g_strv_builder_end (rows);
}
