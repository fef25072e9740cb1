/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Retracts the rows that a source no longer has, unless that would end protection. */
#include "safeguard-feed-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-event-fields-private.h"

static gboolean
is_report (const SafeguardSyncRow *row)
{
  return row != NULL && row->event != NULL && row->row.role == SAFEGUARD_ROLE_REPORT
         && !safeguard_event_is_of_type (row->event, SAFEGUARD_EVENT_NOTE);
}

/* Several reports can share one task, so losing one of them ends nothing that shows. This looks for
 * a deleted report that came after another whose work is still for today. */
static gboolean
deletes_open_report (const SafeguardSync *self, SafeguardResult *with)
{
  if (with == NULL || !self->record->kind->is_about_child)
    return FALSE;

  const GPtrArray *items = safeguard_result_peek_plan (with)->items;
  g_autoptr (GHashTable) by_id = safeguard_sync_index_rows (self->ordered);
  SafeguardDayNumber latest = 0;

  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (row->is_deleted && is_report (row))
      latest = MAX (latest, row->row.at.day);
  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
      const SafeguardSyncRow *start
          = item->started_by != NULL ? g_hash_table_lookup (by_id, item->started_by) : NULL;

      if (item->urgency >= SAFEGUARD_URGENCY_TODAY && is_report (start)
          && start->row.at.day <= latest)
        return TRUE;
    }

  return FALSE;
}

/* Frees the rows that are in @set. */
static void
retract (SafeguardSync *self, GHashTable *set)
{
  gsize n = 0;
  g_autofree SafeguardSyncRow **all = (SafeguardSyncRow **)g_ptr_array_steal (self->rows, &n);

  for (gsize i = 0; i < n; i++)
    if (g_hash_table_contains (set, all[i]))
      {
        g_ptr_array_add (self->retracted, (gpointer)all[i]->logged);
        safeguard_sync_row_free (all[i]);
      }
    else
      g_ptr_array_add (self->rows, all[i]);
}

/* A row that comes back with another id, or a corrected date, is amended and not lost. */
static void
retract_replaced (SafeguardSync *self)
{
  g_autoptr (GPtrArray) added = g_ptr_array_new ();
  g_autoptr (GHashTable) replaced = g_hash_table_new (NULL, NULL);

  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (row->rejection == NULL && (row->logged == NULL || !row->logged->is_current))
      g_ptr_array_add (added, row);
  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    for (guint i = 0; row->may_be_replaced && i < added->len; i++)
      if (safeguard_row_replaces (((SafeguardSyncRow *)added->pdata[i])->event, row->event))
        {
          g_hash_table_insert (replaced, row, added->pdata[i]);
          g_ptr_array_remove_index (added, i);
          break;
        }
  if (g_hash_table_size (replaced) == 0)
    return;

  g_autoptr (GPtrArray) rest = g_ptr_array_new ();

  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (!g_hash_table_contains (replaced, row))
      g_ptr_array_add (rest, row);

  g_autoptr (SafeguardResult) with = safeguard_sync_evaluate_listed (self, self->ordered);
  g_autoptr (SafeguardResult) without = safeguard_sync_evaluate_listed (self, rest);

  if (with != NULL && without != NULL)
    {
      g_auto (SafeguardLostProtection) lost
          = safeguard_lost_protection_find_with (&self->types, with, without);

      if (lost.has_danger)
        return;
      for (guint i = 0; i < lost.tasks->len; i++)
        if (((const SafeguardItemParts *)lost.tasks->pdata[i])->urgency > SAFEGUARD_URGENCY_TODAY)
          return;
    }
  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    {
      SafeguardSyncRow *successor = g_hash_table_lookup (replaced, row);

      if (successor == NULL)
        continue;
      successor->replaced = row->logged;
      successor->is_final = FALSE;
    }
  retract (self, replaced);
  safeguard_sync_settle (self, self->rows);
}

static gboolean
has_only_identity (const GPtrArray *rows)
{
  SAFEGUARD_SYNC_FOREACH (row, rows)
    if (row->row.role != SAFEGUARD_ROLE_IDENTITY)
      return FALSE;

  return TRUE;
}

static void
retract_deleted (SafeguardSync *self)
{
  g_autoptr (GPtrArray) rest = g_ptr_array_sized_new (self->rows->len);
  g_autoptr (GHashTable) deleted = g_hash_table_new (NULL, NULL);

  SAFEGUARD_SYNC_FOREACH (row, self->rows)
    if (row->is_deleted)
      g_hash_table_add (deleted, row);
    else
      g_ptr_array_add (rest, row);
  if (rest->len == self->rows->len)
    return;

  /* A fed record has no tasks until it says more than who the child is. */
  g_autoptr (SafeguardResult) with = self->trusts_endings && has_only_identity (self->ordered)
                                         ? NULL
                                         : safeguard_sync_evaluate_listed (self, self->ordered);

  if (deletes_open_report (self, with))
    return;
  safeguard_sync_settle (self, rest);

  g_autoptr (SafeguardResult) without = safeguard_sync_evaluate_listed (self, self->ordered);

  if (safeguard_sync_loses (self, with, without, SAFEGUARD_WORK_PROTECTION))
    safeguard_sync_settle (self, self->rows);
  else
    retract (self, deleted);
}

static gboolean
is_urgent_ending (const SafeguardSyncRow *row)
{
  return safeguard_node_list_has (safeguard_row_rules_get ("urgent-endings"), row->row.type);
}

static gboolean
is_ending (const SafeguardSyncRow *row)
{
  return row->row.role == SAFEGUARD_ROLE_CLOSURE || is_urgent_ending (row)
         || safeguard_node_list_has (safeguard_row_rules_get ("endings"), row->row.type);
}

/* In tables, a death that has been cleared is an ending too. */
static gboolean
ends_work (const SafeguardSync *self, const SafeguardSyncRow *row)
{
  return is_ending (row)
         || (self->trusts_endings && row->event != NULL
             && safeguard_event_peek_field (row->event, safeguard_sync_get_death_field (self))
                    != NULL);
}

/* Whether any of @hidden would return if the missing rows of @row's type went. A task that only an
 * emptied record has would not, because the other missing rows end it too. */
static gboolean
would_return (const SafeguardSync *self, const SafeguardSyncRow *row, const GPtrArray *hidden)
{
  g_autoptr (GPtrArray) rest = g_ptr_array_new ();

  SAFEGUARD_SYNC_FOREACH (other, self->ordered)
    if (other->given != NULL || g_strcmp0 (other->row.type, row->row.type) != 0)
      g_ptr_array_add (rest, other);

  g_autoptr (SafeguardResult) after = safeguard_sync_evaluate (self, rest, self->now.day);
  const GPtrArray *items = after != NULL ? safeguard_result_peek_plan (after)->items : NULL;

  for (guint i = 0; items != NULL && i < items->len; i++)
    for (guint j = 0; j < hidden->len; j++)
      {
        const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

        if (safeguard_item_parts_is_open (item)
            && g_str_equal (item->id, ((const SafeguardItemParts *)hidden->pdata[j])->id))
          return TRUE;
      }

  return FALSE;
}

/* @with is @without and @row. Any row but an ending must also protect nothing itself. Otherwise a
 * plan and its conference would both go, because each seems to be covered by the other. */
static gboolean
hides_work (const SafeguardSync *self,
            const SafeguardSyncRow *row,
            SafeguardResult *with,
            SafeguardResult *without)
{
  gboolean hides_protection = safeguard_sync_loses (self, without, with, SAFEGUARD_WORK_PROTECTION);

  if (ends_work (self, row))
    return hides_protection || safeguard_sync_loses (self, without, with, SAFEGUARD_WORK_ANY);

  if (!hides_protection || with == NULL
      || safeguard_sync_loses (self, with, without, SAFEGUARD_WORK_PROTECTION))
    return FALSE;

  g_auto (SafeguardLostProtection) hidden
      = safeguard_lost_protection_find_with (&self->types, without, with);

  return hidden.has_danger || hidden.has_warning || would_return (self, row, hidden.tasks);
}

/* An ending can also start work. After a closure, for example, a report needs a new referral. */
static gboolean
must_wait (const SafeguardSync *self, SafeguardSyncRow *ending, SafeguardResult *before)
{
  if ((self->trusts_endings && ends_work (self, ending)) || is_urgent_ending (ending))
    return FALSE;

  g_autoptr (GPtrArray) rest = g_ptr_array_new ();

  g_ptr_array_extend (rest, self->ordered, NULL, NULL);
  g_ptr_array_remove (rest, ending);

  g_autoptr (SafeguardResult) after = safeguard_sync_evaluate (self, rest, self->now.day);

  return safeguard_sync_loses (self, before, after, SAFEGUARD_WORK_PROTECTION);
}

/* Whether the start of @closure's case is missing too, so that their line could not be read.
 * Another table can imply a referral, so the source's own rows cannot show this. */
static gboolean
is_missing_with_its_case (const SafeguardSync *self, const SafeguardSyncRow *closure)
{
  const SafeguardNode *starts = safeguard_row_rules_get ("begin-cases");
  gboolean lacks_start = FALSE;

  if (!self->trusts_endings || closure->row.role != SAFEGUARD_ROLE_CLOSURE)
    return FALSE;
  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (row == closure)
      return lacks_start;
    else if (g_strcmp0 (row->row.type, closure->row.type) == 0)
      lacks_start = FALSE;
    else if (row->given == NULL && row->row.type != NULL
             && safeguard_node_list_has (starts, row->row.type))
      lacks_start = TRUE;

  return FALSE;
}

/* Whether the tables lost the whole line of @ending. If only the ending went while its start was
 * kept, finished work would be shown as late. */
static gboolean
is_missing_with_its_start (const SafeguardSync *self, const SafeguardSyncRow *ending)
{
  if (!self->trusts_endings || ending->row.role == SAFEGUARD_ROLE_CLOSURE
      || is_urgent_ending (ending))
    return FALSE;
  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    {
      g_autofree char *end_id
          = row->given == NULL ? safeguard_mapped_id_make_ending (row->id) : NULL;

      if (g_strcmp0 (end_id, ending->id) == 0)
        return TRUE;
    }

  return FALSE;
}

/* Each missing ending is tried with only the source's own rows. So it stays if the row that began
 * its work is missing too, because that work would otherwise reopen for no reason. */
static void
retract_endings (SafeguardSync *self)
{
  g_autoptr (GPtrArray) given = g_ptr_array_new (), endings = g_ptr_array_new ();

  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (row->given != NULL)
      g_ptr_array_add (given, row);
    else if (row->may_reopen && (is_ending (row) || row->is_deleted))
      g_ptr_array_add (endings, row);
  if (given->len == 0 || endings->len == 0)
    return;

  g_autoptr (SafeguardResult) without = safeguard_sync_evaluate_sorted (self, given, self->now.day);
  g_autoptr (SafeguardResult) before = safeguard_sync_evaluate (self, self->ordered, self->now.day);
  g_autoptr (GHashTable) hiding = g_hash_table_new (NULL, NULL);

  for (guint i = endings->len - MIN (endings->len, SAFEGUARD_SYNC_MAX_TRIALS); i < endings->len;
       i++)
    {
      g_ptr_array_add (given, endings->pdata[i]);

      g_autoptr (SafeguardResult) with
          = safeguard_sync_evaluate_sorted (self, given, self->now.day);

      g_ptr_array_remove_index (given, given->len - 1);
      if (hides_work (self, endings->pdata[i], with, without)
          && !must_wait (self, endings->pdata[i], before)
          && !is_missing_with_its_case (self, endings->pdata[i])
          && !is_missing_with_its_start (self, endings->pdata[i]))
        g_hash_table_add (hiding, endings->pdata[i]);
    }
  if (g_hash_table_size (hiding) == 0)
    return;
  self->first_loss = self->retracted->len;
  retract (self, hiding);
  safeguard_sync_settle (self, self->rows);

  g_autoptr (SafeguardResult) after = safeguard_sync_evaluate (self, self->ordered, self->now.day);

  /* A return takes its interview with it. */
  if (safeguard_sync_loses (self, before, after, SAFEGUARD_WORK_PROTECTION))
    self->end_of_losses = self->retracted->len;
  /* The others may have stayed only because of those endings. */
  retract_deleted (self);
}

void
safeguard_sync_weigh_deletions (SafeguardSync *self)
{
  safeguard_sync_settle (self, self->rows);
  safeguard_sync_weigh_gaps (self);
  retract_replaced (self);
  safeguard_sync_keep_reports (self);
  retract_deleted (self);
  retract_endings (self);
}
