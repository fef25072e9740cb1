/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches a late `duty-done` with its meeting, which then counts once, on the date it was held.
 * The table gives, for each meeting, the last date on which an entry can be for it. */
#include "safeguard-held-meetings-private.h"

#include <string.h>

#include "safeguard-action-plan-private.h"
#include "safeguard-copy-id-private.h"
#include "safeguard-duties-ruling-private.h"
#include "safeguard-kind-partnership-private.h"
#include "safeguard-new-date-private.h"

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

/* A date that is agreed at or after a meeting is for the next one, and so is an entry from then. */
static void
stop_at_agreed_date (GHashTable *self, SafeguardEvent *redated)
{
  const char *step = safeguard_event_peek_particular (redated, SAFEGUARD_FIELD_STEP);
  SafeguardDayNumber agreed_on = safeguard_event_get_day_number (redated), due;

  if (step == NULL || !safeguard_event_read_day (redated, "due", &due, NULL))
    return;

  g_autofree char *duty = g_strndup (step, strcspn (step, "/"));

  for (guint gap = 1; gap <= SAFEGUARD_SAME_MEETING_DAYS; gap++)
    if (due - gap <= agreed_on && get_last_day (self, duty, due - gap) >= due)
      g_hash_table_insert (self, make_key (duty, due - gap), GUINT_TO_POINTER (due - 1));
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
  for (guint i = 0; g_hash_table_size (self) > 0 && i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_REDATED))
      stop_at_agreed_date (self, events->pdata[i]);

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
