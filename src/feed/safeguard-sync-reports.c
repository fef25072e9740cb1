/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps a stored report that protects a child, if its row now has a blank or another type. */
#include "safeguard-feed-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-event-fields-private.h"

/* The stored version that has what @row reported, or NULL. */
static SafeguardEvent *
find_report (const SafeguardSync *self, const SafeguardSyncRow *row)
{
  SafeguardEvent *blanked = safeguard_sync_find_blanked_facts (self, row);

  return blanked != NULL ? blanked : row->logged->accepted;
}

/* Whether @row amends a child's stored report, and nobody has accepted that yet. Tables have none,
 * because the mapping chooses their rows' types and values. */
static gboolean
amends_report (const SafeguardSync *self, const SafeguardSyncRow *row)
{
  if (!self->record->kind->is_about_child || self->trusts_endings || self->accepts_all
      || row->given == NULL || row->rejection != NULL || row->logged == NULL
      || find_report (self, row) == NULL || g_hash_table_contains (self->accepted, row->id))
    return FALSE;

  const SafeguardFeedMark *mark = safeguard_sync_row_peek_mark (row);
  const char *type = safeguard_event_get_event_type (find_report (self, row));

  return (!row->is_unchanged || mark->rejected != NULL || mark->is_missing)
         && (g_str_equal (type, SAFEGUARD_EVENT_FACTS)
             || safeguard_row_types_find (&self->types, type)->role == SAFEGUARD_ROLE_REPORT);
}

static gboolean
keeps_type (const SafeguardSync *self, const SafeguardSyncRow *row)
{
  return safeguard_event_is_of_type (row->event,
                                     safeguard_event_get_event_type (find_report (self, row)));
}

const char *
safeguard_sync_get_death_field (const SafeguardSync *self)
{
  return safeguard_node_say (safeguard_node_get (safeguard_row_rules_get ("rejected"), "death"),
                             self->record->kind->name);
}

/* An answer that can hide work, such as a death, goes at once. */
static gboolean
is_lost_answer (const SafeguardSync *self, const SafeguardSyncRow *row, const SafeguardNode *old)
{
  const SafeguardNode *rules = safeguard_row_rules_get ("rejected");

  return old->kind == SAFEGUARD_NODE_SCALAR && g_str_equal (old->text, "yes")
         && !g_str_has_prefix (old->key, "x-")
         && g_strcmp0 (old->key, safeguard_sync_get_death_field (self)) != 0
         && !safeguard_node_list_has (safeguard_node_get (rules, "may-end-work"), old->key)
         && safeguard_event_peek_field (row->event, old->key) == NULL
         && !safeguard_sync_row_is_erased (row, old->key);
}

/* Makes the @n @answers, which it takes, follow the row's own values in place of any others. */
static void
set_kept_answers (const SafeguardSync *self, SafeguardSyncRow *row, SafeguardNode *answers, guint n)
{
  SafeguardNode *last = (SafeguardNode *)row->fields->first;

  while (last->next != NULL && last->next != row->kept_answers)
    last = (SafeguardNode *)last->next;
  last->next = answers;
  for (guint part = 0; part < 2; part++)
    row->nodes[part].n_children = (guint)(last + 1 - row->nodes[part].first) + n;
  g_free (row->kept_answers);
  row->kept_answers = answers;
  row->is_final = FALSE;
  safeguard_row_set_role (&row->row, &self->types, row->row.type);
}

/* Returns FALSE if the row has lost none. */
static gboolean
add_lost_answers (const SafeguardSync *self, SafeguardSyncRow *row)
{
  SafeguardEvent *report = find_report (self, row);
  const SafeguardNode *stored = safeguard_event_peek_payload (report, NULL);
  g_autofree SafeguardNode *answers
      = g_new (SafeguardNode, stored != NULL ? stored->n_children : 0);
  guint n = 0;

  SAFEGUARD_NODE_FOREACH (old, stored)
    if (is_lost_answer (self, row, old)
        && (report == row->logged->accepted || safeguard_sync_is_blanked_fact (self, row, old)))
      {
        answers[n] = *old;
        answers[n].next = answers + n + 1;
        n++;
      }
  if (n == 0)
    return FALSE;
  answers[n - 1].next = NULL;
  set_kept_answers (self, row, g_steal_pointer (&answers), n);

  return TRUE;
}

/* A blank is not an answer. The rest of the row applies, but its "yes" stays while it protects. */
static void
keep_blanked (SafeguardSync *self)
{
  g_autoptr (GPtrArray) blanked = g_ptr_array_new ();

  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (amends_report (self, row) && keeps_type (self, row) && add_lost_answers (self, row))
      g_ptr_array_add (blanked, row);
  if (blanked->len == 0)
    return;

  g_autoptr (SafeguardResult) without = safeguard_sync_evaluate_listed (self, self->ordered);

  safeguard_sync_settle (self, self->rows);

  g_autoptr (SafeguardResult) with = safeguard_sync_evaluate_listed (self, self->ordered);
  gboolean protects = safeguard_sync_loses (self, with, without, SAFEGUARD_WORK_PROTECTION);

  SAFEGUARD_SYNC_FOREACH (row, blanked)
    if (!protects || row->rejection != NULL)
      {
        safeguard_sync_row_drop_stand_in (row);
        set_kept_answers (self, row, NULL, 0);
      }
  safeguard_sync_settle (self, self->rows);
}

/* Whether @to has danger or a task for today that @from lacks. */
static gboolean
starts_protection (const SafeguardSync *self, SafeguardResult *from, SafeguardResult *to)
{
  if (to == NULL)
    return FALSE;

  g_auto (SafeguardLostProtection) gained
      = safeguard_lost_protection_find_with (&self->types, to, from);

  for (guint i = 0; i < gained.tasks->len; i++)
    if (((const SafeguardItemParts *)gained.tasks->pdata[i])->urgency >= SAFEGUARD_URGENCY_TODAY)
      return TRUE;

  return gained.has_danger;
}

/* A row has only one event, so it cannot have a new type and keep its report. The new type applies,
 * unless it ends protection and starts none. Then the row is rejected, and the report counts. */
static void
keep_retyped (SafeguardSync *self)
{
  g_autoptr (GPtrArray) retyped = g_ptr_array_new ();

  SAFEGUARD_SYNC_FOREACH (row, self->ordered)
    if (amends_report (self, row) && !keeps_type (self, row))
      g_ptr_array_add (retyped, row);
  if (retyped->len == 0)
    return;

  g_autoptr (SafeguardResult) without = safeguard_sync_evaluate_listed (self, self->ordered);

  SAFEGUARD_SYNC_FOREACH (row, retyped)
    {
      row->is_final = FALSE;
      g_clear_object (&row->event);
      if (find_report (self, row) == row->logged->accepted)
        safeguard_field_error_with_remedy (
            &row->row.error, SAFEGUARD_ERROR_WRONG_VALUE, "type",
            "Send the row as it was. If the change is right, accept it.",
            "the report has another type, which would end protection");
      else
        safeguard_field_error_with_remedy (
            &row->row.error, SAFEGUARD_ERROR_WRONG_VALUE, "type",
            "Send that answer in a row of the type 'facts'. If the change is right, accept it.",
            "the row no longer has its \"yes\", which would end protection");
    }
  safeguard_sync_settle (self, self->rows);

  g_autoptr (SafeguardResult) with = safeguard_sync_evaluate_listed (self, self->ordered);

  if (safeguard_sync_loses (self, with, without, SAFEGUARD_WORK_PROTECTION)
      && !starts_protection (self, with, without))
    return;
  SAFEGUARD_SYNC_FOREACH (row, retyped)
    {
      safeguard_sync_row_drop_stand_in (row);
      g_clear_error (&row->row.error);
    }
  safeguard_sync_settle (self, self->rows);
}

void
safeguard_sync_keep_reports (SafeguardSync *self)
{
  keep_blanked (self);
  keep_retyped (self);
}
