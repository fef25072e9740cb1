/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-returns-private.h"

#include <string.h>

/* The entry after @entry in `agencies`, which is a list or a single name. */
static const SafeguardNode *
next_agency (const SafeguardNode *agencies, const SafeguardNode *entry)
{
  if (agencies == NULL || safeguard_node_is_nothing (agencies))
    return NULL;
  if (agencies->kind != SAFEGUARD_NODE_LIST)
    return entry == NULL ? agencies : NULL;

  return entry == NULL ? agencies->first : entry->next;
}

gboolean
safeguard_returns_check_request (const SafeguardProcedure *procedure,
                                 const SafeguardNode *payload,
                                 GError **error)
{
  const SafeguardNode *agencies = safeguard_node_get (payload, "agencies");

  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      if (one->kind != SAFEGUARD_NODE_SCALAR)
        {
          safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_TYPE, NULL, NULL,
                               "'agencies' must be a list of agencies, such as [\"school\"]");
          return FALSE;
        }
      if (safeguard_actors_understand (safeguard_procedure_peek_actors (procedure), one->text,
                                       error)
          == NULL)
        return FALSE;
    }

  return TRUE;
}

static void
add_once (GPtrArray *ids, const char *id)
{
  if (id != NULL && !g_ptr_array_find_with_equal_func (ids, id, g_str_equal, NULL))
    g_ptr_array_add (ids, (char *)id);
}

static void
add_request (SafeguardReturns *self,
             const SafeguardActors *actors,
             SafeguardEvent *event,
             GHashTable *received)
{
  const SafeguardNode *agencies
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), "agencies");

  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      const char *id = safeguard_actors_understand (actors, one->text, NULL);

      add_once (self->asked, id);
      if (id != NULL && !g_hash_table_contains (received, id))
        add_once (self->missing, id);
    }
}

static void
add_return (SafeguardReturns *self,
            const SafeguardActors *actors,
            SafeguardEvent *event,
            GHashTable *received)
{
  const char *by = safeguard_event_get_by (event);
  const char *id = by != NULL ? safeguard_actors_understand (actors, by, NULL) : NULL;
  guint position;

  if (id == NULL)
    return;
  g_hash_table_add (received, (char *)id);
  if (g_ptr_array_find_with_equal_func (self->missing, id, g_str_equal, &position))
    g_ptr_array_remove_index (self->missing, position);
}

SafeguardReturns *
safeguard_returns_new (const SafeguardProcedure *procedure, SafeguardRecord *record, gint64 at)
{
  SafeguardReturns *self = g_new0 (SafeguardReturns, 1);
  int requested
      = safeguard_procedure_find_act (procedure, SAFEGUARD_EVENT_INFORMATION_REQUESTED, NULL);

  self->asked = g_ptr_array_new ();
  self->missing = g_ptr_array_new ();
  if (requested == SAFEGUARD_NO_ACT)
    return self;

  const SafeguardActors *actors = safeguard_procedure_peek_actors (procedure);
  g_autoptr (GHashTable) received = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree guint *order = safeguard_record_order (record);

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);
      const SafeguardMoment *when = safeguard_event_peek_moment (event);
      int act = safeguard_procedure_understand_act (procedure,
                                                    safeguard_event_get_event_type (event), NULL);

      if (act == SAFEGUARD_NO_ACT || !safeguard_progress_has_happened (when, at))
        continue;

      const char *id = safeguard_procedure_get_act (procedure, (guint)act)->id;

      if (act == requested)
        add_request (self, actors, event, received);
      else if (strcmp (id, SAFEGUARD_EVENT_INFORMATION_RECEIVED) == 0)
        add_return (self, actors, event, received);
      else if (strcmp (id, SAFEGUARD_EVENT_RETURNS_COMPLETE) == 0)
        g_ptr_array_set_size (self->missing, 0);
      if (self->missing->len > 0)
        self->complete.day = 0;
      else if (self->asked->len > 0 && self->complete.day == 0)
        self->complete = *when;
    }

  return self;
}

void
safeguard_returns_free (SafeguardReturns *self)
{
  g_ptr_array_unref (self->asked);
  g_ptr_array_unref (self->missing);
  g_free (self);
}
