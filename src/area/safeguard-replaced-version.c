/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Erases the text that a correction replaced. The old version keeps its dates, amounts and choices,
 * because the rules need to know which of them an earlier decision could have considered. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include "safeguard-event-fields-private.h"
#include "safeguard-pack-fields-private.h"

/* A note's reading and suggestions quote its text in `words`. */
static void
write_without_quotes (const SafeguardNode *map, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, map)
    if (g_str_equal (value->key, "words"))
      safeguard_json_add_text (json, value->key, SAFEGUARD_ERASED_TEXT);
    else
      safeguard_field_write_member (value, json);
  safeguard_json_end_object (json);
}

/* The text of an item in a list, or the fact that it suggests. */
static const char *
name_item (const SafeguardNode *item)
{
  return item->kind == SAFEGUARD_NODE_SCALAR ? item->text : safeguard_node_say (item, "fact");
}

/* @list may be NULL. (transfer container) */
static GHashTable *
index_items (const SafeguardNode *list)
{
  GHashTable *names = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_NODE_FOREACH (item, list)
    if (name_item (item) != NULL)
      g_hash_table_add (names, (gpointer)name_item (item));

  return names;
}

/* Keeps the items that are also in @kept. Other text leaves a placeholder, and other suggestions
 * are left out. */
static void
write_list (const SafeguardNode *list, const SafeguardNode *kept, SafeguardJson *json)
{
  g_autoptr (GHashTable) names = index_items (kept);
  guint count = 0;

  safeguard_json_begin_array (json);
  SAFEGUARD_NODE_FOREACH (item, list)
    {
      gboolean is_kept
          = name_item (item) != NULL && g_hash_table_contains (names, name_item (item));
      g_autofree char *placeholder = g_strdup_printf (SAFEGUARD_ERASED_TEXT " %u", ++count);

      if (item->kind == SAFEGUARD_NODE_SCALAR)
        safeguard_json_put_text (json, is_kept ? item->text : placeholder);
      else if (is_kept)
        write_without_quotes (item, json);
    }
  safeguard_json_end_array (json);
}

/* @field is NULL for a correction's reason and for an application's own fields. */
static gboolean
may_have_text (const char *name, const SafeguardField *field)
{
  if (g_str_equal (name, SAFEGUARD_FIELD_CORRECTS) || safeguard_is_library_field (name)
      || g_str_equal (name, SAFEGUARD_FIELD_RECORDED_BY))
    return FALSE;

  return field == NULL || field->type == SAFEGUARD_FIELD_TEXT
         || field->type == SAFEGUARD_FIELD_TEXTS || field->type == SAFEGUARD_FIELD_ANY;
}

void
safeguard_replaced_version_write (SafeguardEvent *version,
                                  SafeguardEvent *current,
                                  const SafeguardFields *fields,
                                  SafeguardJson *json)
{
  gboolean is_reason_erased
      = !safeguard_node_equal (safeguard_event_peek_field (version, "reason"),
                               safeguard_event_peek_field (current, "reason"));

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (version, NULL))
    {
      const SafeguardField *field = safeguard_fields_find (fields, value->key);
      const SafeguardNode *kept = safeguard_event_peek_field (current, value->key);
      gboolean is_derived = field != NULL && field->is_derived;

      if (!may_have_text (value->key, field) || safeguard_node_equal (value, kept))
        {
          safeguard_text_reading_write_member (value, is_reason_erased, json);
          continue;
        }
      safeguard_json_set_name (json, value->key);
      if (is_derived && value->kind == SAFEGUARD_NODE_MAP)
        write_without_quotes (value, json);
      else if (field != NULL && value->kind == SAFEGUARD_NODE_LIST)
        write_list (value, kept, json);
      else
        safeguard_json_put_text (json, SAFEGUARD_ERASED_TEXT);
    }
  safeguard_json_end_object (json);
}

void
safeguard_replaced_version_write_review (SafeguardEvent *review,
                                         SafeguardEvent *note,
                                         SafeguardJson *json)
{
  g_autofree char *checksum = safeguard_note_get_checksum (note);

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
    if (g_str_equal (value->key, SAFEGUARD_FIELD_NOTE_CHECKSUM)
        && value->kind == SAFEGUARD_NODE_SCALAR && !g_str_equal (checksum, value->text))
      safeguard_json_add_text (json, value->key, SAFEGUARD_ERASED_TEXT);
    else
      safeguard_field_write_member (value, json);
  safeguard_json_end_object (json);
}
