/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The registers that packs keep in a partnership's record, such as its pool of trainers. */
#include "safeguard-partnership-internal.h"

#include "safeguard-name-key-private.h"

/* The latest event of @type for each name that is still on its register, in date order. @unused
 * gets the endings that match no name, and may be NULL. (transfer container) */
static GPtrArray *
list_current (SafeguardResult *result, const SafeguardTypedEvent *type, GPtrArray *unused)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  g_autoptr (GHashTable) latest = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  const char *ending = safeguard_node_say (type->node, "ended-by");
  GPtrArray *current = g_ptr_array_new ();

  for (guint i = 0; i < events->len; i++)
    {
      const char *id = safeguard_event_get_event_type (events->pdata[i]);
      const char *name = safeguard_event_peek_particular (events->pdata[i], type->fields[0].id);

      if (name != NULL && g_str_equal (id, type->id))
        g_hash_table_insert (latest, (gpointer)name, events->pdata[i]);
      else if (g_strcmp0 (id, ending) == 0 && (name == NULL || !g_hash_table_remove (latest, name))
               && unused != NULL)
        g_ptr_array_add (unused, events->pdata[i]);
    }
  for (guint i = 0; i < events->len; i++)
    {
      const char *name = safeguard_event_peek_particular (events->pdata[i], type->fields[0].id);

      if (name != NULL && g_hash_table_lookup (latest, name) == events->pdata[i])
        g_ptr_array_add (current, events->pdata[i]);
    }

  return current;
}

void
safeguard_registers_check (SafeguardResult *result)
{
  g_autoptr (GPtrArray) unused = g_ptr_array_new ();
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    if (safeguard_node_say (entries->type->node, "register") != NULL)
      g_ptr_array_unref (list_current (result, entries->type, unused));
  for (guint i = 0; i < unused->len; i++)
    {
      g_autofree char *date
          = safeguard_moment_to_text (safeguard_event_peek_moment (unused->pdata[i]));

      safeguard_result_take_warning (
          result, g_strdup_printf ("The event '%s' on %s names someone who was not on the "
                                   "register. Check the name and the date.",
                                   safeguard_event_get_event_type (unused->pdata[i]), date));
    }
}

void
safeguard_registers_add_tables (SafeguardResult *result, GPtrArray *out)
{
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    {
      const char *id = safeguard_node_say (entries->type->node, "register");

      if (id == NULL || entries->events->len == 0)
        continue;

      g_autoptr (GPtrArray) current = list_current (result, entries->type, NULL);
      g_autofree char *title = g_strdelimit (safeguard_summary_make_sentence (id), "-", ' ');

      g_ptr_array_add (out, safeguard_typed_entries_make_table (entries->type, id, title, current));
    }
}
