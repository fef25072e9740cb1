/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts a case's entries in the order in which they are read. */

/* A date's entries keep the order in which they were entered, unless given times show another. A
 * report never moves earlier, because an entry that was made without it could then answer it. */
#include "safeguard-casework-internal.h"

typedef struct
{
  SafeguardCaseEntry *entry;
  guint before; /* the position of the entry that it goes in front of, or else its own */
  gboolean is_moved;
} Place;

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseEntry *one = *(gpointer const *)a, *other = *(gpointer const *)b;

  return one->at.day != other->at.day ? (int)one->at.day - (int)other->at.day
                                      : (int)one->entered - (int)other->entered;
}

static int
compare_places (gconstpointer a, gconstpointer b)
{
  const Place *one = a, *other = b;

  if (one->before != other->before)
    return (int)one->before - (int)other->before;
  if (one->is_moved != other->is_moved)
    return other->is_moved - one->is_moved;

  return safeguard_moment_compare (&one->entry->at, &other->entry->at);
}

/* An entry that names a note or a task must stay behind it. A form's answers are compared by their
 * own times, and get a notice if they are too early to withdraw a report. */
static gboolean
can_move (const SafeguardCaseworkRules *rules, const SafeguardCaseEntry *entry)
{
  return entry->has_given_time && !entry->may_report && entry->tick == NULL
         && entry->reopens == NULL && entry->note == NULL && !g_str_equal (entry->type, "facts")
         && !safeguard_node_list_has (safeguard_node_get (rules->defaults, "receive-reports"),
                                      entry->rule != NULL ? entry->rule->rule.id : entry->type);
}

/* The first of @n ascending @times that is after @instant. The last one must be. */
static guint
find_first_after (const gint64 *times, guint n, gint64 instant)
{
  guint low = 0, high = n - 1;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (times[middle] > instant)
        high = middle;
      else
        low = middle + 1;
    }

  return low;
}

static gboolean
has_times_out_of_order (const GPtrArray *entries)
{
  gint64 latest = G_MININT64;

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardCaseEntry *entry = entries->pdata[i];

      if (entry->has_given_time && entry->at.instant < latest)
        return TRUE;
      latest = entry->has_given_time ? entry->at.instant : latest;
    }

  return FALSE;
}

static void
apply_times (const SafeguardCaseworkRules *rules, GPtrArray *entries)
{
  g_autoptr (GArray) places = g_array_sized_new (FALSE, FALSE, sizeof (Place), entries->len);
  g_autofree gint64 *latest = g_new (gint64, entries->len); /* given up to each position */

  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardCaseEntry *entry = entries->pdata[i];
      gint64 before = i > 0 ? latest[i - 1] : G_MININT64;
      Place place = {entry, i, can_move (rules, entry) && entry->at.instant < before};

      if (place.is_moved)
        place.before = find_first_after (latest, i, entry->at.instant);
      latest[i] = entry->has_given_time ? MAX (before, entry->at.instant) : before;
      g_array_append_val (places, place);
    }
  g_array_sort (places, compare_places);
  for (guint i = 0; i < entries->len; i++)
    entries->pdata[i] = g_array_index (places, Place, i).entry;
}

void
safeguard_casework_sort (const SafeguardCaseworkRules *rules, GPtrArray *entries)
{
  g_ptr_array_sort (entries, compare_entries);
  if (has_times_out_of_order (entries))
    apply_times (rules, entries);
}
