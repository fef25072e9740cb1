/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares two results for one record. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-list-private.h"

/**
 * SafeguardResultChange:
 *
 * One difference between two results for a record. See [method@Result.changes_since].
 *
 * Since: 1.4
 */
struct _SafeguardResultChange
{
  GObject parent_instance;

  const char *kind;
  char *checklist_id, *before, *after, *text;
  const SafeguardBriefItem *item; /* only until clarify_names() */
};

G_DEFINE_FINAL_TYPE (SafeguardResultChange, safeguard_result_change, G_TYPE_OBJECT)

static void
safeguard_result_change_finalize (GObject *object)
{
  SafeguardResultChange *self = SAFEGUARD_RESULT_CHANGE (object);

  g_free (self->checklist_id);
  g_free (self->before);
  g_free (self->after);
  g_free (self->text);

  G_OBJECT_CLASS (safeguard_result_change_parent_class)->finalize (object);
}

static void
safeguard_result_change_class_init (SafeguardResultChangeClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_result_change_finalize;
}

static void
safeguard_result_change_init (SafeguardResultChange *self)
{
}

/* Adds a change if the values differ. @item is NULL for the record as a whole. */
static void
add (GPtrArray *out,
     const char *kind,
     const SafeguardBriefItem *item,
     const char *before,
     const char *after,
     const char *label,
     const char *detail)
{
  if (g_strcmp0 (before, after) == 0)
    return;

  SafeguardResultChange *self = g_object_new (SAFEGUARD_TYPE_RESULT_CHANGE, NULL);

  self->kind = kind;
  self->item = item;
  self->checklist_id = item != NULL ? g_strdup (item->id) : NULL;
  self->before = g_strdup (before);
  self->after = g_strdup (after);
  self->text = g_strconcat (label, ": ", item != NULL ? item->name : detail, NULL);
  g_ptr_array_add (out, self);
}

/* The items that have one name, or one name and section. */
typedef struct
{
  const SafeguardBriefItem *first;
  gboolean has_other_id, has_other_section, has_other_subject;
} Namesakes;

static Namesakes *
peek_namesakes (GHashTable *table, const SafeguardBriefItem *item, gboolean by_section)
{
  char *key
      = by_section ? g_strconcat (item->name, "\n", item->section, NULL) : g_strdup (item->name);
  Namesakes *found = g_hash_table_lookup (table, key);

  if (found != NULL)
    {
      g_free (key);
      return found;
    }
  found = g_new0 (Namesakes, 1);
  found->first = item;
  g_hash_table_insert (table, key, found);

  return found;
}

static void
add_namesakes (GHashTable *table, const GArray *items)
{
  for (guint i = 0; i < items->len; i++)
    for (int by_section = FALSE; by_section <= TRUE; by_section++)
      {
        const SafeguardBriefItem *item = &g_array_index (items, SafeguardBriefItem, i);
        Namesakes *set = peek_namesakes (table, item, by_section);

        set->has_other_id |= !g_str_equal (item->id, set->first->id);
        set->has_other_section |= g_strcmp0 (item->section, set->first->section) != 0;
        set->has_other_subject |= g_strcmp0 (item->subject, set->first->subject) != 0;
      }
}

static void
add_detail (SafeguardResultChange *self, const char *detail)
{
  if (detail == NULL)
    return;

  g_autofree char *text = self->text;

  self->text = g_strdup_printf ("%s (%s)", text, detail);
}

/* If an item in either checklist has the same name, the text also gives the section. If that is the
 * same too, it gives the subject. */
static void
clarify_names (GPtrArray *changes, const GArray *earlier, const GArray *later)
{
  if (changes->len == 0)
    return;

  g_autoptr (GHashTable) table = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  add_namesakes (table, earlier);
  add_namesakes (table, later);
  for (guint i = 0; i < changes->len; i++)
    {
      SafeguardResultChange *change = changes->pdata[i];
      const SafeguardBriefItem *item = g_steal_pointer (&change->item);

      if (item == NULL)
        continue;

      const Namesakes *anywhere = peek_namesakes (table, item, FALSE);
      const Namesakes *in_section = peek_namesakes (table, item, TRUE);

      if (anywhere->has_other_id && anywhere->has_other_section)
        add_detail (change, item->section);
      if (in_section->has_other_id && in_section->has_other_subject)
        add_detail (change, item->subject);
    }
}

static const char *
get_label (const char *value)
{
  static const char *const labels[][2] = {{"done", "Done"},
                                          {"due", "To do"},
                                          {"overdue", "Overdue"},
                                          {"later", "To do later"},
                                          {"advice", "Advice"},
                                          {"not-needed", "Not needed"},
                                          {"not-recorded", "Not recorded"},
                                          {"now", "Act now"},
                                          {"today", "Act today"},
                                          {"by", "Act by the due date"},
                                          {"next", "Do next"},
                                          {"open", "Open"},
                                          {"on-hold", "On hold"},
                                          {"closed", "Closed"}};

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (g_str_equal (value, labels[i][0]))
      return labels[i][1];

  return "Not known";
}

static void
compare_due (const SafeguardBriefItem *old, const SafeguardBriefItem *item, GPtrArray *out)
{
  if (old->due.has_time == item->due.has_time
      && safeguard_moment_compare (&old->due, &item->due) == 0)
    return;

  g_autofree char *before = old->due.day != 0 ? safeguard_moment_to_iso (&old->due) : NULL;
  g_autofree char *after = item->due.day != 0 ? safeguard_moment_to_iso (&item->due) : NULL;
  g_autofree char *date = after != NULL ? safeguard_moment_to_text (&item->due) : NULL;
  const char *start = item->suggested ? "Suggested date is now " : "Due date is now ";
  g_autofree char *label = g_strconcat (date != NULL ? start : "Date removed", date, NULL);

  add (out, "moved", item, before, after, label, NULL);
}

static gboolean
is_open (const SafeguardBriefItem *item)
{
  return g_str_equal (item->state, "due") || g_str_equal (item->state, "overdue");
}

static void
compare_owner (const SafeguardBriefItem *old, const SafeguardBriefItem *item, GPtrArray *out)
{
  if (!is_open (old) || !is_open (item) || g_strcmp0 (old->who, item->who) == 0)
    return;

  g_autofree char *label
      = g_strconcat (item->who != NULL ? "Owner is now " : "Owner removed", item->who, NULL);

  add (out, "owner", item, old->who, item->who, label, NULL);
}

/* @old is NULL if the earlier result did not have the item. */
static void
compare_item (const SafeguardBriefItem *old, const SafeguardBriefItem *item, GPtrArray *out)
{
  gboolean is_done = g_str_equal (item->state, "done");
  gboolean is_gone = g_str_equal (item->state, "not-needed");
  const char *kind = old == NULL ? "new" : is_gone ? "gone" : "state";

  if (old == NULL && is_gone)
    return;
  if (is_done || g_str_equal (item->state, "overdue"))
    kind = is_done ? "done" : "overdue";
  add (out, kind, item, old != NULL ? old->state : NULL, item->state, get_label (item->state),
       NULL);
  if (old == NULL || is_done || is_gone)
    return;
  if (g_str_equal (old->state, item->state))
    add (out, "urgency", item, old->urgency, item->urgency, get_label (item->urgency), NULL);
  if (!old->ignores_due)
    compare_due (old, item, out);
}

/* Items that share an id are matched in order, so that a result never differs from itself. */
static void
compare_items (GArray *earlier, GArray *later, gboolean with_owners, GPtrArray *out)
{
  const SafeguardBriefItem *olds = (gconstpointer)earlier->data;
  g_autoptr (GHashTable) unmatched = g_hash_table_new (g_str_hash, g_str_equal); /* the first */
  g_autofree gpointer *next = g_new (gpointer, earlier->len); /* with the same id */
  g_autofree gboolean *is_matched = g_new0 (gboolean, earlier->len);

  for (guint i = earlier->len; i-- > 0;)
    {
      next[i] = g_hash_table_lookup (unmatched, olds[i].id);
      g_hash_table_insert (unmatched, (gpointer)olds[i].id, (gpointer)&olds[i]);
    }
  for (guint i = 0; i < later->len; i++)
    {
      const SafeguardBriefItem *item = &g_array_index (later, SafeguardBriefItem, i);
      const SafeguardBriefItem *old = g_hash_table_lookup (unmatched, item->id);

      compare_item (old, item, out);
      if (old == NULL)
        continue;
      if (with_owners)
        compare_owner (old, item, out);
      is_matched[old - olds] = TRUE;
      g_hash_table_insert (unmatched, (gpointer)old->id, next[old - olds]);
    }
  for (guint i = 0; i < earlier->len; i++)
    if (!is_matched[i] && !g_str_equal (olds[i].state, "not-needed"))
      add (out, "gone", &olds[i], olds[i].state, NULL, "No longer listed", NULL);
}

/* Where there is no level, the suggested one takes its place. */
static void
compare_level (const SafeguardBrief *earlier, const SafeguardBrief *now, GPtrArray *out)
{
  const char *before = earlier->level != NULL ? earlier->level : earlier->suggested_level;

  if (now->level != NULL)
    add (out, "level", NULL, before, now->level, "Level", now->level_name);
  else if (now->suggested_level != NULL)
    add (out, "level", NULL, before, now->suggested_level, "Suggested level",
         now->suggested_level_name);
  else
    add (out, "level", NULL, before, NULL, "Level", "Not known");
}

GListModel *
safeguard_result_compare (SafeguardResult *self, const SafeguardBrief *earlier, GError **error)
{
  g_auto (SafeguardBrief) now = {NULL};

  safeguard_brief_init (&now, self);
  if (g_strcmp0 (earlier->id, now.id) != 0 || g_strcmp0 (earlier->kind, now.kind) != 0)
    {
      safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, "earlier",
                                         "Give a result with the same id and kind.",
                                         "the earlier result is for a different record");
      return NULL;
    }

  GPtrArray *out = g_ptr_array_new ();
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (self));
  const char *family = safeguard_summary_get_family (summary);

  add (out, "danger", NULL, earlier->danger ? "yes" : "no", now.danger ? "yes" : "no", "Danger",
       now.danger ? safeguard_summary_get_headline (summary) : "No longer reported");
  add (out, "family", NULL, earlier->tell_family, now.tell_family, "Telling the family",
       family != NULL ? family : "No advice is given now");
  add (out, "urgency", NULL, earlier->urgency, now.urgency, "Urgency", get_label (now.urgency));
  compare_level (earlier, &now, out);
  add (out, "duty", NULL, earlier->duty, now.duty, "Duty",
       now.duty != NULL ? now.duty_name : "Not known");
  add (out, "status", NULL, earlier->status, now.status, "Status", get_label (now.status));
  /* An owner has no id, and another version may word the same one differently. */
  compare_items (earlier->items, now.items,
                 g_strcmp0 (earlier->library_version, now.library_version) == 0, out);
  clarify_names (out, earlier->items, now.items);

  return safeguard_list_new_take (SAFEGUARD_TYPE_RESULT_CHANGE, out);
}

/**
 * safeguard_result_changes_since:
 * @self: a result
 * @earlier: a result for the same record, from any time, revision or version of the rules
 * @error: return location for an error
 *
 * Lists any change of danger, whether to tell the family, urgency, level, duty or status, and then
 * the changes to the checklist. Wording is not compared. A result for another record gives
 * %SAFEGUARD_ERROR_WRONG_VALUE.
 *
 * Returns: (transfer full): a list of [class@ResultChange], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_result_changes_since (SafeguardResult *self, SafeguardResult *earlier, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (self) && self->kind != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (earlier) && earlier->kind != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_auto (SafeguardBrief) brief = {NULL};

  safeguard_brief_init (&brief, earlier);

  return safeguard_result_compare (self, &brief, error);
}

/**
 * safeguard_result_changes_since_json:
 * @self: a result
 * @earlier: up to 8 MiB from [method@Result.to_brief_json]
 * @error: return location for an error
 *
 * Does the same as [method@Result.changes_since] for a stored result. Any other JSON is an error.
 * Owners are compared only if the same version of the library wrote it.
 *
 * Returns: (transfer full): a list of [class@ResultChange], which may be empty
 *
 * Since: 1.4
 */
GListModel *
safeguard_result_changes_since_json (SafeguardResult *self, const char *earlier, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (self) && self->kind != NULL, NULL);
  g_return_val_if_fail (earlier != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record ("earlier", earlier, strlen (earlier), error);
  g_auto (SafeguardBrief) brief = {NULL};

  if (document == NULL
      || !safeguard_brief_read (&brief, safeguard_document_get_root (document), error))
    return NULL;

  return safeguard_result_compare (self, &brief, error);
}

/**
 * safeguard_result_change_get_kind:
 * @self: a change
 *
 * Gets what changed. For the record, it is "danger", "family", "urgency", "level", "duty" or
 * "status". For an item, it is "new", "done", "overdue", "gone", "state", "urgency", "moved" or
 * "owner". Later versions may add more.
 *
 * Returns: (transfer none): the kind of change
 *
 * Since: 1.4
 */
const char *
safeguard_result_change_get_kind (SafeguardResultChange *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT_CHANGE (self), NULL);

  return self->kind;
}

/**
 * safeguard_result_change_get_checklist_id:
 * @self: a change
 *
 * Gets the id of the checklist item that changed.
 *
 * Returns: (transfer none) (nullable): the id, or %NULL for a change to the whole record
 *
 * Since: 1.4
 */
const char *
safeguard_result_change_get_checklist_id (SafeguardResultChange *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT_CHANGE (self), NULL);

  return self->checklist_id;
}

/**
 * safeguard_result_change_get_before:
 * @self: a change
 *
 * Gets the earlier value: an id such as "due", the name of an owner, or an ISO 8601 date or time
 * if the item moved.
 *
 * Returns: (transfer none) (nullable): the value, or %NULL if there was none
 *
 * Since: 1.4
 */
const char *
safeguard_result_change_get_before (SafeguardResultChange *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT_CHANGE (self), NULL);

  return self->before;
}

/**
 * safeguard_result_change_get_after:
 * @self: a change
 *
 * Gets the new value, in the same form as [method@ResultChange.get_before].
 *
 * Returns: (transfer none) (nullable): the value, or %NULL if there is none
 *
 * Since: 1.4
 */
const char *
safeguard_result_change_get_after (SafeguardResultChange *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT_CHANGE (self), NULL);

  return self->after;
}

/**
 * safeguard_result_change_get_text:
 * @self: a change
 *
 * Describes the change for people, such as "Overdue: Notify the national panel". If several
 * items have the same name, it adds the item's section or subject in brackets.
 *
 * Returns: (transfer none): the description
 *
 * Since: 1.4
 */
const char *
safeguard_result_change_get_text (SafeguardResultChange *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT_CHANGE (self), NULL);

  return self->text;
}
