/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields that packs add to built-in events, with `adds-to`. */
#include "safeguard-area-internal.h"

#include "safeguard-ids-private.h"
#include "safeguard-pack-fields-private.h"
#include "safeguard-policy-private.h"

SAFEGUARD_DEFINE_QUARK (additions_quark, "safeguard-added-fields")

/* The SafeguardTypedEvents with `adds-to`, which @policy keeps. Returns NULL if there can be none.
 */
static const GPtrArray *
peek_additions (const SafeguardKind *kind, SafeguardPolicy *policy)
{
  /* Concerns and incidents get their fields from other sections. */
  if (kind->is_case)
    return NULL;
  if (g_object_get_qdata (G_OBJECT (policy), additions_quark ()) == NULL)
    {
      /* Any error was reported when the policy was compiled. */
      g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
      GPtrArray *all
          = safeguard_typed_events_read_partnership (safeguard_policy_peek_layers (policy), log);

      for (guint i = all->len; i-- > 0;)
        if (((const SafeguardTypedEvent *)all->pdata[i])->adds_to == NULL)
          g_ptr_array_remove_index (all, i);
      /* Another thread may have been quicker. */
      if (!g_object_replace_qdata (G_OBJECT (policy), additions_quark (), NULL, all,
                                   (GDestroyNotify)g_ptr_array_unref, NULL))
        g_ptr_array_unref (all);
    }

  return g_object_get_qdata (G_OBJECT (policy), additions_quark ());
}

SafeguardFields *
safeguard_added_fields_describe (const SafeguardKind *kind,
                                 SafeguardPolicy *policy,
                                 SafeguardFields *fields)
{
  const GPtrArray *additions = fields != NULL ? peek_additions (kind, policy) : NULL;
  SafeguardFields *all = NULL;

  for (guint i = 0; additions != NULL && i < additions->len; i++)
    {
      const SafeguardTypedEvent *type = additions->pdata[i];

      if (!g_str_equal (type->kind, kind->name) || !g_str_equal (type->adds_to, fields->type))
        continue;
      if (all == NULL)
        all = safeguard_fields_extend (fields);
      safeguard_fields_add_typed (all, type);
    }
  if (all == NULL)
    return fields;

  SafeguardField *names = safeguard_fields_add (
      all, SAFEGUARD_FIELD_PACK_FIELDS, "The fields that a pack added", SAFEGUARD_FIELD_ANY);

  names->is_derived = TRUE;
  for (guint i = fields->fields->len; i < all->fields->len; i++)
    safeguard_field_add_choice (names, ((SafeguardField *)all->fields->pdata[i])->name, NULL);
  safeguard_fields_unref (fields);

  return all;
}

void
safeguard_added_fields_write_names (const SafeguardFields *fields,
                                    const SafeguardNode *given,
                                    SafeguardEvent *replaced,
                                    SafeguardJson *json)
{
  const SafeguardField *names = g_hash_table_lookup (fields->names, SAFEGUARD_FIELD_PACK_FIELDS);
  guint n = 0;

  if (names == NULL || !names->is_derived)
    return;
  SAFEGUARD_NODE_FOREACH (value, given)
    if (g_ptr_array_find_with_equal_func (names->choices, value->key, g_str_equal, NULL)
        || (replaced != NULL
            && safeguard_is_pack_field (safeguard_event_peek_payload (replaced, NULL), value->key)))
      {
        if (n++ == 0)
          safeguard_json_begin_list (json, SAFEGUARD_FIELD_PACK_FIELDS);
        safeguard_json_put_text (json, value->key);
      }
  if (n > 0)
    safeguard_json_end_array (json);
}

/* A fund's history has its later events too. */
static gboolean
has_happened (const SafeguardResult *result, SafeguardEvent *event)
{
  return safeguard_moment_compare (safeguard_event_peek_moment (event), &result->context.at) <= 0;
}

void
safeguard_added_fields_read (SafeguardResult *result)
{
  const SafeguardContext *context = &result->context;
  const GPtrArray *additions = peek_additions (result->kind, context->policy);
  g_autoptr (GPtrArray) all = NULL;

  for (guint i = 0; additions != NULL && i < additions->len; i++)
    {
      const SafeguardTypedEvent *type = additions->pdata[i];

      if (!g_str_equal (type->kind, result->kind->name))
        continue;
      if (all == NULL)
        all = safeguard_history_sort_events (context->history);

      GPtrArray *events = g_ptr_array_new_with_free_func (g_object_unref);

      for (guint j = 0; j < all->len; j++)
        if (g_str_equal (safeguard_event_get_event_type (all->pdata[j]), type->adds_to)
            && has_happened (result, all->pdata[j]))
          g_ptr_array_add (events, g_object_ref (all->pdata[j]));
      safeguard_typed_entries_read (result, type, events);
    }
}
