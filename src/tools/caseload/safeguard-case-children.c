/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Identifies children, and keeps their details other than events. */
#include "safeguard-case-rows-private.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "safeguard-cell-private.h"

static guint32
find_or_add (SafeguardCaseRows *self, const char *id)
{
  gpointer place = g_hash_table_lookup (self->places, id);
  char *kept;

  if (place != NULL)
    return GPOINTER_TO_UINT (place) - 1;
  kept = g_string_chunk_insert (self->texts, id);
  g_ptr_array_add (self->ids, kept);
  g_array_set_size (self->children, self->ids->len);
  g_hash_table_insert (self->places, kept, GUINT_TO_POINTER (self->ids->len));

  return self->ids->len - 1;
}

static char *
add_authority (const char *id, guint authority)
{
  return g_strdup_printf ("%s (authority %u)", id, authority);
}

/* An id is unique only within an authority. The same id in another authority's return gets that
 * authority's number as a suffix. */
guint32
safeguard_case_rows_get_child (SafeguardCaseRows *self, const char *id)
{
  guint32 place = find_or_add (self, id);
  SafeguardCaseChild *child = &g_array_index (self->children, SafeguardCaseChild, place);

  if (self->reading != 0 && child->authority != 0 && child->authority != self->reading)
    {
      g_autofree char *other = add_authority (id, self->reading);

      child->shares_id = TRUE;
      place = find_or_add (self, other);
      child = &g_array_index (self->children, SafeguardCaseChild, place);
    }
  if (self->reading != 0)
    child->authority = (guint16)self->reading;
  self->current = place;

  return place;
}

void
safeguard_case_rows_take_authority (SafeguardCaseRows *self, const char *text)
{
  guint64 number;

  if (self->authority == NULL)
    self->authority = g_strdup (text);
  else if (strcmp (self->authority, text) != 0)
    self->mixed = TRUE;
  if (g_ascii_string_to_unsigned (text, 10, 1, G_MAXUINT16, &number, NULL))
    self->reading = (guint)number;
}

void
safeguard_case_rows_set_group (SafeguardCaseRows *self,
                               guint32 child,
                               const char *text,
                               guint32 rank)
{
  SafeguardCell cell = safeguard_cell_read (text);
  SafeguardCaseGroup *group;

  if (child >= self->groups->len)
    g_array_set_size (self->groups, child + 1);
  group = &g_array_index (self->groups, SafeguardCaseGroup, child);
  /* "None" is a real answer, such as in a column for disability. */
  if (rank < group->rank || (cell.length == 0 && g_ascii_strcasecmp (text, "none") != 0))
    return;

  g_autofree char *bare
      = cell.length > 0
            ? g_strndup (cell.text, safeguard_cell_measure_whole (cell.text, cell.length))
            : g_strdup (text);

  *group = (SafeguardCaseGroup){g_string_chunk_insert_const (self->texts, bare), rank};
}

/* --- birth and death */

/* The date when a case or care ended because the child died, or 0. */
static SafeguardDayNumber
find_end_by_death (const SafeguardCaseFrame *frame)
{
  if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH) != 0)
    return safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED);
  if (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_ENDED_WITH) == 0)
    return 0;

  return MAX (safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CLOSURE),
              safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_CARE_ENDED));
}

void
safeguard_case_rows_take_life (SafeguardCaseRows *self,
                               SafeguardCaseChild *child,
                               const SafeguardCaseFrame *frame)
{
  SafeguardDayNumber birth = safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_BIRTH);
  SafeguardDayNumber ended = find_end_by_death (frame);

  if (birth != 0 && child->birth != 0 && birth != child->birth && !child->has_two_births)
    {
      child->has_two_births = TRUE;
      safeguard_case_rows_report (
          self, &self->spot, SAFEGUARD_CASE_FIELD_BIRTH, SAFEGUARD_CASE_COSTS_NOTHING,
          SAFEGUARD_ERROR_DUPLICATE_ID,
          "records with the same ID have different dates of birth. They are counted as one child");
    }
  child->birth = MAX (child->birth, birth);
  child->is_expected |= safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_EXPECTED_BIRTH) != 0;
  child->death = MAX (child->death, safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_DEATH));
  child->ended_by_death = MAX (child->ended_by_death, ended);
  /* Only the census has a field for the date of death. */
  if (ended != 0 && child->death == 0 && self->spot.row == 0
      && safeguard_case_frame_has (frame, SAFEGUARD_CASE_FIELD_CLOSURE))
    safeguard_case_rows_report_wrong (
        self, &self->spot, SAFEGUARD_CASE_FIELD_ENDED_WITH, SAFEGUARD_CASE_COSTS_NOTHING,
        SAFEGUARD_ERROR_MISSING_KEY,
        (SafeguardCaseWrong){"8585Q", "a case was closed because the child died, but there is no "
                                      "date of death. No duties are counted after the closure"});
}

void
safeguard_case_rows_keep_life (SafeguardCaseRows *self,
                               const char *id,
                               const SafeguardCaseFrame *frame)
{
  SafeguardCaseChild *life = g_hash_table_lookup (self->lives, id);

  if (life == NULL)
    g_hash_table_insert (self->lives, g_strdup (id), life = g_new0 (SafeguardCaseChild, 1));
  safeguard_case_rows_take_life (self, life, frame);
}

/* --- after reading */

/* The id without a suffix still finds the first child who had it. */
static void
rename_child (SafeguardCaseRows *self, guint32 place, guint authority)
{
  const char *id = g_ptr_array_index (self->ids, place);
  g_autofree char *whole = add_authority (id, authority);
  char *kept = g_string_chunk_insert (self->texts, whole);
  gpointer holder;

  self->ids->pdata[place] = kept;
  g_hash_table_insert (self->places, kept, GUINT_TO_POINTER (place + 1));
  if (g_hash_table_steal_extended (self->holders, id, NULL, &holder))
    g_hash_table_insert (self->holders, kept, holder);
}

/* Counts the IDs such as 00417 that are also in the files as 417. */
static guint
count_lost_zeros (const SafeguardCaseRows *self)
{
  GHashTable *lists[] = {self->places, self->holders, self->lives};
  g_autoptr (GHashTable) found = g_hash_table_new (g_str_hash, g_str_equal);
  GHashTableIter each;
  char *id;

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    for (g_hash_table_iter_init (&each, lists[i]);
         g_hash_table_iter_next (&each, (gpointer *)&id, NULL);)
      for (guint j = 0; *id == '0' && j < G_N_ELEMENTS (lists); j++)
        if (g_hash_table_contains (lists[j], id + strspn (id, "0")))
          g_hash_table_add (found, id);

  return g_hash_table_size (found);
}

/* They are not joined, because one child's visit could then hide that another's is overdue. */
static void
check_zeros (SafeguardCaseRows *self)
{
  guint n = count_lost_zeros (self);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  if (n == 0)
    return;
  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (file->understood->len > 0 && file->n_children > 0 && !file->has_padded_id)
        g_ptr_array_add (names, file->name);
    }

  g_autofree char *files = safeguard_list_omissions_name (names);

  self->lost_zeros = g_strdup_printf (
      "Check the IDs in %s. %u %s also written without leading zeros, and the two are counted as "
      "different children. Save the ID column as text.",
      names->len > 0 ? files : "the files", n, n == 1 ? "ID is" : "IDs are");
}

void
safeguard_case_rows_end_children (SafeguardCaseRows *self)
{
  check_zeros (self);
  for (guint32 i = 0; i < self->ids->len; i++)
    {
      SafeguardCaseChild *child = &g_array_index (self->children, SafeguardCaseChild, i);
      const SafeguardCaseChild *life = g_hash_table_lookup (self->lives, self->ids->pdata[i]);

      if (child->shares_id)
        rename_child (self, i, child->authority);
      else if (life != NULL)
        {
          child->birth = MAX (child->birth, life->birth);
          child->death = MAX (child->death, life->death);
          child->is_expected |= life->is_expected;
        }
      if (child->death == 0)
        child->death = child->ended_by_death;
    }
  /* A sync still has to name those who are in no other file. */
  if (!self->is_sync)
    g_hash_table_remove_all (self->lives);
}
