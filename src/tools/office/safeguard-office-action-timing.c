/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-office-action-timing-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "links/safeguard-links-private.h"
#include "safeguard-action-plan-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-office-stored-private.h"

/* (transfer full) */
static char *
make_key (const char *record, const char *ref)
{
  g_autofree char *id = safeguard_name_make_key (record, SAFEGUARD_NAME_OF_PERSON);

  return g_strconcat (id, "/", ref, NULL);
}

static void
add_entry (GHashTable *entries, SafeguardAreaRecord *record, SafeguardEvent *event)
{
  const char *ref = safeguard_event_peek_particular (event, "action");

  if (ref == NULL)
    return;

  const char *named
      = record->kind == &safeguard_kind_meeting ? safeguard_matter_get_record (event) : NULL;
  g_autofree char *key = make_key (named != NULL ? named : record->id, ref);
  GPtrArray *events = g_hash_table_lookup (entries, key);

  if (events == NULL)
    g_hash_table_insert (entries, g_steal_pointer (&key), events = g_ptr_array_new ());
  g_ptr_array_add (events, event);
}

GHashTable *
safeguard_action_entries_new (const SafeguardYearRecords *records)
{
  GHashTable *entries
      = g_hash_table_new_full (safeguard_action_reference_hash, safeguard_action_reference_equal,
                               g_free, (GDestroyNotify)g_ptr_array_unref);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    {
      const GPtrArray *events = safeguard_stored_get_events (stored->record);

      for (guint i = 0; i < events->len; i++)
        add_entry (entries, stored->record, events->pdata[i]);
    }

  return entries;
}

static gboolean
has_value (SafeguardEvent *event, const char *field, const char *value)
{
  return g_strcmp0 (safeguard_event_peek_particular (event, field), value) == 0;
}

static gboolean
is_in_minutes (SafeguardEvent *event)
{
  return safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ACTION_REVIEWED;
}

static gboolean
shows_it_open (SafeguardEvent *event)
{
  if (is_in_minutes (event))
    return !has_value (event, "status", "completed") && !has_value (event, "status", "dropped");

  return safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_MODERATED)
         && has_value (event, "outcome", "returned");
}

static gboolean
is_completion_on (SafeguardEvent *event, SafeguardDayNumber day)
{
  return safeguard_event_completes_action (event) && safeguard_event_get_day_number (event) == day;
}

/* Whether someone gave @day as the date of completion. */
static gboolean
gives_date (SafeguardEvent *event, SafeguardDayNumber day)
{
  SafeguardDayNumber given = 0;

  if (is_in_minutes (event))
    return safeguard_event_read_day (event, SAFEGUARD_FIELD_COMPLETED_ON, &given, NULL)
           && given == day;

  return is_completion_on (event, day)
         && !safeguard_event_id_is_copy (safeguard_event_get_id (event));
}

gboolean
safeguard_action_timing_is_unknown (GHashTable *entries,
                                    const SafeguardYearAction *action,
                                    const char *ref,
                                    gboolean is_completed)
{
  if (action->is_dropped || action->due == 0 || action->ended <= action->due)
    return FALSE;

  g_autofree char *key = make_key (action->record->id, ref);
  const GPtrArray *events = g_hash_table_lookup (entries, key);
  gboolean is_only_reported = !is_completed;

  for (guint i = 0; events != NULL && i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      SafeguardDayNumber day = safeguard_event_get_day_number (event);
      gboolean was_open_when_overdue
          = shows_it_open (event) && day > action->due && day <= action->ended;

      if (was_open_when_overdue || gives_date (event, action->ended))
        return FALSE;
      is_only_reported |= is_completion_on (event, action->ended);
    }

  return is_only_reported;
}
