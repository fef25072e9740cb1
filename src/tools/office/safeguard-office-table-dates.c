/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The dates that tables are named after, such as a tab for each meeting, which put them in order.
 */
#include "safeguard-office-copies-private.h"

static void
read_name (SafeguardTableCopy *copy)
{
  const char *tab = copy->table->sheet->sheet, *name;

  if (tab != NULL)
    {
      copy->named = safeguard_office_find_day (tab, NULL, &copy->dates);
      copy->is_named_by_day = copy->named != 0;
      if (copy->named == 0 && safeguard_office_is_day (NULL, tab))
        copy->named = safeguard_office_read_day (tab, &copy->dates, NULL);
    }
  for (guint i = 0;
       copy->named == 0 && (name = safeguard_office_table_name (copy->table, i)) != NULL; i++)
    {
      copy->named = safeguard_office_find_day (name, NULL, &copy->dates);
      copy->is_named_by_day = copy->named != 0;
    }
}

static gboolean
has_every_row (const SafeguardTableCopy *copy, const SafeguardTableCopy *other)
{
  if (copy->facts->len < other->facts->len)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardTableFact, fact, other->facts)
    if (safeguard_hash_count (copy->counts, &fact->id)
        < safeguard_hash_count (other->counts, &fact->id))
      return FALSE;

  return TRUE;
}

/* A live log may be named after its first day, and so seem older than a snapshot of it. */
static gboolean
is_live_version (const SafeguardTableCopy *copy, const SafeguardTableCopy *snapshot)
{
  gboolean seems_older = copy->named < snapshot->named;
  gboolean has_later_dates = copy->latest > snapshot->latest;
  gboolean was_updated_since = copy->latest > snapshot->named;
  gboolean is_similar_size = snapshot->facts->len * 10 >= copy->facts->len * 8;

  return seems_older && has_later_dates && (was_updated_since || is_similar_size)
         && has_every_row (copy, snapshot);
}

static gboolean
names_give_order (const GArray *copies)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardTableCopy, copy, copies)
    if (copy->named == 0)
      return FALSE;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardTableCopy, copy, copies)
    SAFEGUARD_ARRAY_FOREACH (const SafeguardTableCopy, other, copies)
      if (is_live_version (copy, other))
        return FALSE;

  return TRUE;
}

void
safeguard_table_copies_find_dates (GArray *copies)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardTableCopy, copy, copies)
    read_name (copy);
  if (names_give_order (copies))
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardTableCopy, copy, copies)
    {
      copy->named = 0;
      copy->is_named_by_day = FALSE;
    }
}
