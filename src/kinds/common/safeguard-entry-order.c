/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out the order in which a record's events, and each of their fields, were entered. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-ids-private.h"

struct _SafeguardEntryOrder
{
  const GPtrArray *versions;
  GHashTable *latest; /* from an event's id to the number of its last version */
  guint *previous;    /* for each number, that of the version before it, or 0 */
  guint *first;       /* for each number, that of the event's first version */
};

SafeguardEntryOrder *
safeguard_entry_order_new (SafeguardHistory *history)
{
  SafeguardEntryOrder *self = g_new (SafeguardEntryOrder, 1);

  self->versions = safeguard_history_get_versions (history);
  self->latest = g_hash_table_new (safeguard_id_hash, g_str_equal);
  self->previous = g_new (guint, self->versions->len + 1);
  self->first = g_new (guint, self->versions->len + 1);
  for (guint number = 1; number <= self->versions->len; number++)
    {
      const char *id = safeguard_event_get_id (self->versions->pdata[number - 1]);

      self->previous[number] = GPOINTER_TO_UINT (g_hash_table_lookup (self->latest, id));
      self->first[number]
          = self->previous[number] != 0 ? self->first[self->previous[number]] : number;
      g_hash_table_insert (self->latest, (gpointer)id, GUINT_TO_POINTER (number));
    }

  return self;
}

void
safeguard_entry_order_free (SafeguardEntryOrder *self)
{
  g_hash_table_unref (self->latest);
  g_free (self->previous);
  g_free (self->first);
  g_free (self);
}

const SafeguardEntryOrder *
safeguard_entry_order_peek (SafeguardResult *result)
{
  SafeguardEntryOrder **place = &safeguard_common_state (result)->entry_order;

  if (g_atomic_pointer_get (place) == NULL)
    {
      SafeguardEntryOrder *order = safeguard_entry_order_new (result->context.history);

      /* Another thread may have been quicker. */
      if (!g_atomic_pointer_compare_and_exchange (place, NULL, order))
        safeguard_entry_order_free (order);
    }

  return g_atomic_pointer_get (place);
}

static gboolean
has_same_value (SafeguardEvent *one, SafeguardEvent *other, const char *field)
{
  const SafeguardNode *value = safeguard_event_peek_field (one, field);

  if (value != NULL && value->kind == SAFEGUARD_NODE_LIST)
    return safeguard_node_equal (value, safeguard_event_peek_field (other, field));

  return g_strcmp0 (safeguard_event_peek_particular (one, field),
                    safeguard_event_peek_particular (other, field))
             == 0
         || (g_strcmp0 (field, SAFEGUARD_FIELD_NOTE_TEXT) == 0
             && safeguard_note_only_fixes_typos (other, one));
}

SafeguardEntry
safeguard_entry_order_find (const SafeguardEntryOrder *self,
                            SafeguardEvent *event,
                            const char *field)
{
  guint number
      = GPOINTER_TO_UINT (g_hash_table_lookup (self->latest, safeguard_event_get_id (event)));
  SafeguardEvent *source = safeguard_event_peek_source (event);

  g_assert (number > 0);
  /* Correcting an entry does not renew a field that was only inferred from it. */
  if (field == NULL || (source != NULL && safeguard_event_peek_field (source, field) == NULL))
    number = self->first[number];
  while (self->previous[number] != 0
         && has_same_value (event, self->versions->pdata[self->previous[number] - 1], field))
    number = self->previous[number];

  return (SafeguardEntry){event, number,
                          safeguard_event_peek_recorded (self->versions->pdata[number - 1])};
}

SafeguardEntry
safeguard_result_find_entry (SafeguardResult *result, SafeguardEvent *event, const char *field)
{
  return safeguard_entry_order_find (safeguard_entry_order_peek (result), event, field);
}

SafeguardDayNumber
safeguard_entry_get_day (const SafeguardEntry *self)
{
  return safeguard_event_peek_moment (self->event)->day;
}

/* 0 if it is not known. */
static SafeguardDayNumber
get_recorded_day (const SafeguardEntry *self)
{
  return self->recorded != G_MININT64 ? safeguard_moment_from_instant (self->recorded).day : 0;
}

int
safeguard_entry_get_delay (const SafeguardEntry *self)
{
  SafeguardDayNumber recorded = get_recorded_day (self);

  return recorded != 0 ? (int)recorded - (int)safeguard_entry_get_day (self) : G_MAXINT;
}

gboolean
safeguard_entry_is_dated_before (const SafeguardEntry *self, const SafeguardEntry *other)
{
  return safeguard_moment_compare (safeguard_event_peek_moment (self->event),
                                   safeguard_event_peek_moment (other->event))
         < 0;
}

gboolean
safeguard_entry_covers (const SafeguardEntry *answer, const SafeguardEntry *report)
{
  return (answer->event == report->event || answer->number > report->number)
         && !safeguard_entry_is_dated_before (answer, report);
}
