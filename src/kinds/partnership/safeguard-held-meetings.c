/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches a late `duty-done` with its meeting, which then counts once, on the date it was held.
 * The table gives, for each meeting, the last date on which an entry can be for it. */
#include "safeguard-partnership-internal.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-action-plan-private.h"
#include "safeguard-duties-ruling-private.h"

static char *
make_key (const char *duty, SafeguardDayNumber day)
{
  return g_strdup_printf ("%s/%u", duty, day);
}

/* Returns 0 if the group with @duty did not meet on @held. */
static SafeguardDayNumber
get_last_day (GHashTable *self, const char *duty, SafeguardDayNumber held)
{
  g_autofree char *key = make_key (duty, held);

  return GPOINTER_TO_UINT (g_hash_table_lookup (self, key));
}

/* The duty that @event gives a date, or NULL. (transfer full) */
static char *
dup_redated_duty (SafeguardEvent *event)
{
  const char *step = safeguard_event_is_of_type (event, SAFEGUARD_EVENT_REDATED)
                         ? safeguard_event_peek_particular (event, SAFEGUARD_FIELD_STEP)
                         : NULL;

  return step != NULL ? g_strndup (step, strcspn (step, "/")) : NULL;
}

GHashTable *
safeguard_held_meetings_list_agreements (const SafeguardContext *context,
                                         const char *duty,
                                         SafeguardDayNumber *last)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  GHashTable *days = g_hash_table_new (NULL, NULL);

  *last = 0;
  for (guint i = 0; i < events->len; i++)
    {
      g_autofree char *moved = dup_redated_duty (events->pdata[i]);
      SafeguardDayNumber day = safeguard_event_get_day_number (events->pdata[i]);

      if (g_strcmp0 (moved, duty) != 0)
        continue;
      g_hash_table_add (days, GUINT_TO_POINTER (day));
      *last = MAX (*last, day);
    }

  return days;
}

/* A date that is agreed at or after a meeting is for the next one, and so is an entry from then. */
static void
stop_at_agreed_dates (GHashTable *self, SafeguardHistory *history)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (history);
  /* For each duty, the date of the agreement after the one that is being read. */
  g_autoptr (GHashTable) next = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = events->len; i-- > 0;)
    {
      g_autofree char *duty = dup_redated_duty (events->pdata[i]);
      SafeguardDayNumber agreed_on = safeguard_event_get_day_number (events->pdata[i]), due;

      if (duty == NULL || !safeguard_event_read_day (events->pdata[i], "due", &due, NULL))
        continue;

      SafeguardDayNumber moved_on = GPOINTER_TO_UINT (g_hash_table_lookup (next, duty));
      gboolean was_replaced = moved_on != 0 && moved_on < due;

      for (guint gap = 1; !was_replaced && gap <= SAFEGUARD_SAME_MEETING_DAYS; gap++)
        if (due - gap <= agreed_on && get_last_day (self, duty, due - gap) >= due)
          g_hash_table_insert (self, make_key (duty, due - gap), GUINT_TO_POINTER (due - 1));
      g_hash_table_insert (next, g_steal_pointer (&duty), GUINT_TO_POINTER (agreed_on));
    }
}

/* A meeting that has an entry on its own date needs no late one, so the next is for another. */
static void
stop_at_own_entries (GHashTable *self, const GPtrArray *events)
{
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *duty = safeguard_event_peek_particular (event, "duty");
      SafeguardDayNumber day = safeguard_event_get_day_number (event);

      if (duty != NULL && !safeguard_event_id_is_copy (safeguard_event_get_id (event))
          && get_last_day (self, duty, day) != 0)
        g_hash_table_insert (self, make_key (duty, day), GUINT_TO_POINTER (day));
    }
}

GHashTable *
safeguard_held_meetings_new (const SafeguardContext *context)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  GHashTable *self = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *duty = safeguard_event_peek_particular (event, "duty");
      SafeguardDayNumber day = safeguard_event_get_day_number (event);

      if (duty != NULL && safeguard_event_id_is_copy (safeguard_event_get_id (event))
          && safeguard_policy_is_meeting (context->policy, duty))
        g_hash_table_insert (self, make_key (duty, day),
                             GUINT_TO_POINTER (day + SAFEGUARD_SAME_MEETING_DAYS));
    }
  if (g_hash_table_size (self) > 0)
    {
      stop_at_own_entries (self, events);
      stop_at_agreed_dates (self, context->history);
    }

  return self;
}

SafeguardDayNumber
safeguard_held_meetings_find_day (GHashTable *self, SafeguardEvent *event)
{
  const char *duty = safeguard_event_peek_particular (event, "duty");
  SafeguardDayNumber day = safeguard_event_get_day_number (event);

  if (duty == NULL || g_hash_table_size (self) == 0)
    return day;
  /* The search starts on the day itself, so a meeting always finds its own date. */
  for (guint late = 0; late <= SAFEGUARD_SAME_MEETING_DAYS; late++)
    if (get_last_day (self, duty, day - late) >= day)
      return day - late;

  return day;
}
