/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-rules-private.h"

#include "safeguard-catalogue-private.h"

#include <string.h>

/* The first screen: what is late and due, owner by owner, and then what each subject tells. */

/* Of the 25 rows of a terminal, some are left for what a door says below. */
#define ROWS 22
#define WIDTH 78
/* The owners keep so many rows, however much else there is to tell. */
#define OWNERS_ROWS 6

typedef struct
{
  const char *name;
  GPtrArray *late, *soon; /* references */
} Owner;

static void
owner_free (gpointer data)
{
  Owner *self = data;

  g_ptr_array_unref (self->late);
  g_ptr_array_unref (self->soon);
  g_free (self);
}

static int
compare_owners (gconstpointer a, gconstpointer b)
{
  const Owner *one = *(const Owner *const *)a, *other = *(const Owner *const *)b;

  if (one->late->len != other->late->len)
    return one->late->len > other->late->len ? -1 : 1;
  if (one->soon->len != other->soon->len)
    return one->soon->len > other->soon->len ? -1 : 1;

  return strcmp (one->name, other->name);
}

static Owner *
find_owner (GPtrArray *owners, GHashTable *by_name, const char *name)
{
  Owner *owner = g_hash_table_lookup (by_name, name);

  if (owner != NULL)
    return owner;
  owner = g_new (Owner, 1);
  *owner = (Owner){name, g_ptr_array_new (), g_ptr_array_new ()};
  g_hash_table_insert (by_name, (char *)name, owner);
  g_ptr_array_add (owners, owner);

  return owner;
}

/* Who has most that is late comes first. (transfer full) */
static GPtrArray *
find_owners (const SafeguardYearAsked *asked, guint *n_late, guint *n_soon)
{
  g_autoptr (GPtrArray) actions = safeguard_year_select_open_actions (asked);
  g_autoptr (GHashTable) by_name = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *owners = g_ptr_array_new_with_free_func (owner_free);

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];
      const char *const *names = safeguard_year_action_get_owners (action);
      gboolean is_late = safeguard_year_action_is_late (action, asked->on);

      if (!safeguard_year_has_come (action->due, asked->on + SAFEGUARD_YEAR_SOON))
        continue;
      ++*(is_late ? n_late : n_soon);
      for (; *names != NULL; names++)
        if (safeguard_year_asks_owner (asked, *names))
          {
            const Owner *owner = find_owner (owners, by_name, *names);

            g_ptr_array_add (is_late ? owner->late : owner->soon,
                             (char *)safeguard_year_name (action->ref, action->title));
          }
    }
  g_ptr_array_sort (owners, compare_owners);

  return owners;
}

/* (transfer full) */
static char *
say_owner (const Owner *owner)
{
  gsize room = owner->late->len > 0 && owner->soon->len > 0 ? 28 : 38;
  g_autofree char *late = safeguard_year_say_some (owner->late, room);
  g_autofree char *soon = safeguard_year_say_some (owner->soon, room);
  GString *said = g_string_new (owner->name);

  g_string_append_c (said, ':');
  if (owner->late->len > 0)
    g_string_append_printf (said, " %u overdue (%s)%s", owner->late->len, late,
                            owner->soon->len > 0 ? "," : "");
  if (owner->soon->len > 0)
    g_string_append_printf (said, " %u due soon (%s)", owner->soon->len, soon);

  return g_string_free (g_string_append_c (said, '.'), FALSE);
}

/* (transfer full) */
static char *
say_headline (const SafeguardYearAsked *asked, guint n_late, guint n_soon)
{
  g_autofree char *late
      = n_late > 1 ? g_strdup_printf ("%u actions are overdue", n_late)
                   : g_strdup (n_late == 1 ? "1 action is overdue" : "No actions are overdue");

  if (asked->records->actions->len == 0)
    return asked->records->stored->len > 0 ? safeguard_year_count_disputes (asked)
                                           : g_strdup ("The files contain no actions.");
  if (n_soon == 0)
    return g_strdup_printf ("%s. %s due within four weeks.", late,
                            n_late > 0 ? "No others are" : "None are");

  return g_strdup_printf ("%s. %u %s%s due within four weeks.", late, n_soon,
                          n_late > 0 ? "more " : "", n_soon == 1 ? "is" : "are");
}

char *
safeguard_year_say_scope (const SafeguardYearAsked *asked)
{
  const char *const names[] = {asked->records->partnership, asked->group, asked->owner};
  g_autofree char *day = safeguard_day_number_to_text (asked->on);
  GString *said = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (names[i] != NULL)
      g_string_append_printf (said, "%s, ", names[i]);
  g_string_append_printf (said, "%s %s.", said->len > 0 ? "on" : "As at", day);

  return g_string_free (said, FALSE);
}

/* As it is wrapped at its blanks. */
static guint
count_rows (const char *text)
{
  guint rows = 1;
  gsize used = 0;

  while (*text != '\0')
    {
      gsize word = strcspn (text, " ");

      if (used > 0 && used + word > WIDTH)
        {
          rows++;
          used = 0;
        }
      rows += (guint)(word / (WIDTH + 1));
      used += word + 1;
      text += word + (text[word] == ' ');
    }

  return rows;
}

/* Moves as many of @from to @lines as fit into @rows, and says how many @what did not. Returns the
 * rows that it took. */
static guint
move_fitting (GPtrArray *lines, const GPtrArray *from, guint rows, const char *what)
{
  guint used = 0;

  for (guint i = 0; i < from->len; i++)
    {
      guint needed = count_rows (from->pdata[i]);

      if (used + needed + (i + 1 < from->len) > rows)
        {
          g_ptr_array_add (lines,
                           g_strdup_printf ("See the tables for %u more %s%s.", from->len - i, what,
                                            i + 1 < from->len ? "s" : ""));
          return used + 1;
        }
      g_ptr_array_add (lines, g_strdup (from->pdata[i]));
      used += needed;
    }

  return used;
}

/* What makes the lines above less than they seem: old rules, and what could not be read. */
static void
tell_doubts (const SafeguardYearAsked *asked, GPtrArray *told)
{
  g_autoptr (SafeguardPolicy) policy
      = asked->area != NULL
            ? safeguard_catalogue_get_lapsed_on (asked->catalogue, asked->area, asked->on, NULL)
            : NULL;
  const SafeguardYearRemark *first = NULL;
  guint n = 0;

  if (policy != NULL && safeguard_policy_get_notice (policy) != NULL)
    g_ptr_array_add (told, g_strdup (safeguard_policy_get_notice (policy)));
  for (guint i = 0; i < asked->records->remarks->len; i++)
    if (g_array_index (asked->records->remarks, SafeguardYearRemark, i).may_hide && n++ == 0)
      first = &g_array_index (asked->records->remarks, SafeguardYearRemark, i);
  if (first == NULL)
    return;

  g_autofree char *place = safeguard_cell_place_to_text (&first->at);
  g_autofree char *more = n > 1
                              ? g_strdup_printf (" (and %u more in the list of data errors)", n - 1)
                              : g_strdup ("");

  g_ptr_array_add (
      told, g_strdup_printf ("Other items may be overdue or above their limit. Check %s: %s%s.",
                             place, first->says, more));
}

GPtrArray *
safeguard_year_summarise (const SafeguardYearAsked *asked)
{
  guint n_late = 0, n_soon = 0, others = 0;
  g_autoptr (GPtrArray) owners = find_owners (asked, &n_late, &n_soon);
  g_autoptr (GPtrArray) of_owners = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) told = g_ptr_array_new_with_free_func (g_free);
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (lines, say_headline (asked, n_late, n_soon));
  g_ptr_array_add (lines, safeguard_year_say_scope (asked));
  for (guint i = 0; i < owners->len; i++)
    g_ptr_array_add (of_owners, say_owner (owners->pdata[i]));
  safeguard_year_tell_disputed_risks (asked, lines);
  tell_doubts (asked, told);
  for (const SafeguardYearSubject *subject = safeguard_year_get_subjects (); subject->name != NULL;
       subject++)
    if (subject->tell != NULL)
      subject->tell (asked, told);
  for (guint i = 0; i < told->len; i++)
    others += count_rows (told->pdata[i]);

  guint left = ROWS - 1 - MIN (count_rows (lines->pdata[1]), OWNERS_ROWS);

  for (guint i = 2; i < lines->len; i++)
    left -= count_rows (lines->pdata[i]);
  left -= move_fitting (lines, of_owners, MAX (left - MIN (others, left), OWNERS_ROWS), "owner");
  move_fitting (lines, told, left, "item");

  return lines;
}
