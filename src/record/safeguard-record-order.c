/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-record-private.h"

/* Where an event stands in the order of appending, with what it is sorted by. */
typedef struct
{
  SafeguardDayNumber day;
  guint position;
  gint64 instant;
} Place;

static int
compare_days (gconstpointer a, gconstpointer b)
{
  const Place *first = a, *second = b;

  if (first->day != second->day)
    return first->day < second->day ? -1 : 1;

  return first->position < second->position ? -1 : first->position > second->position;
}

static int
compare_instants (gconstpointer a, gconstpointer b)
{
  const Place *first = a, *second = b;

  if (first->day != second->day || first->instant == second->instant)
    return compare_days (a, b);

  return first->instant < second->instant ? -1 : 1;
}

/* An event with no time follows everything of its day that was appended before it. So a further
 * event never changes the order of the others. @places is in order of days. */
static void
order_days (const GPtrArray *events, GArray *places)
{
  Place latest = {0};

  for (guint i = 0; i < places->len; i++)
    {
      Place *place = &g_array_index (places, Place, i);

      if (place->day != latest.day)
        latest = (Place){place->day, .instant = G_MININT64};
      if (!safeguard_event_peek_moment (events->pdata[place->position])->has_time)
        place->instant = latest.instant;
      latest.instant = MAX (latest.instant, place->instant);
    }
  g_array_sort (places, compare_instants);
}

static gboolean
is_in_order (const GPtrArray *events)
{
  Place last = {.instant = G_MININT64};

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardMoment *moment = safeguard_event_peek_moment (events->pdata[i]);

      if (moment->day < last.day || (moment->has_time && moment->instant < last.instant))
        return FALSE;
      last = (Place){moment->day, i, moment->has_time ? moment->instant : last.instant};
    }

  return TRUE;
}

guint *
safeguard_events_order (const GPtrArray *events)
{
  guint n = events->len;
  guint *order = g_new (guint, MAX (n, 1));

  for (guint i = 0; i < n; i++)
    order[i] = i;
  if (is_in_order (events))
    return order;

  g_autoptr (GArray) places = g_array_sized_new (FALSE, FALSE, sizeof (Place), n);

  for (guint i = 0; i < n; i++)
    {
      const SafeguardMoment *moment = safeguard_event_peek_moment (events->pdata[i]);
      Place place = {moment->day, i, moment->has_time ? moment->instant : 0};

      g_array_append_val (places, place);
    }
  g_array_sort (places, compare_days);
  order_days (events, places);
  for (guint i = 0; i < n; i++)
    order[i] = g_array_index (places, Place, i).position;

  return order;
}

guint *
safeguard_record_order (SafeguardRecord *self)
{
  return safeguard_events_order (self->events);
}
