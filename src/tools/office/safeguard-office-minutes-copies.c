/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves out the actions in minutes that are already recorded elsewhere.
 *
 * An action is minuted, copied to the tracker and repeated in later minutes, but counts once. */
#include "safeguard-office-formats-private.h"

#include <string.h>

/* Of the actions with one title, reference or due date, this many are compared. */
#define MAX_CANDIDATES 64
#define MAX_WORDS 60

typedef struct
{
  const SafeguardOfficeTable *table;
  guint row;
  const char *ref, *title, *owner; /* folded */
  SafeguardDayNumber due;
} Entry;

typedef struct
{
  SafeguardOffice *office;
  GArray *entries;
  GHashTable *by_key; /* of arrays of positions among the entries */
} Index;

static Entry
describe (SafeguardOffice *self, SafeguardOfficeTable *table, const SafeguardOfficeRow *row)
{
  const SafeguardOfficeSheet *sheet = table->sheet;
  SafeguardOfficeLine line
      = {self,
         table,
         row,
         {sheet->month_first, self->records->year, sheet->minutes != NULL ? sheet->minutes->day : 0,
          .held = sheet->held}};
  const char *ref = safeguard_office_get_ref (&line), *title = safeguard_office_get_title (&line);

  return (Entry){table,
                 row->number,
                 safeguard_office_key (self, ref != NULL ? ref : ""),
                 safeguard_office_key (self, title != NULL ? title : ""),
                 safeguard_office_key (self, safeguard_office_get (&line, "owner")),
                 safeguard_office_read_day (safeguard_office_get (&line, "due"), &line.days, NULL)};
}

static gboolean
is_significant (const char *word)
{
  return g_ascii_isdigit (*word)
         || (strlen (word) > 2 && strcmp (word, "the") != 0 && strcmp (word, "and") != 0);
}

/* The percentage of the significant words in @part that are also in @whole. */
static guint
measure_overlap (const char *part, const char *whole)
{
  g_auto (GStrv) words = g_strsplit (part, " ", MAX_WORDS),
                 others = g_strsplit (whole, " ", MAX_WORDS);
  guint n = 0, n_shared = 0;

  for (char **word = words; *word != NULL; word++)
    if (is_significant (*word))
      {
        n++;
        n_shared += g_strv_contains ((const char *const *)others, *word) ? 1 : 0;
      }

  return n > 0 ? 100 * n_shared / n : 0;
}

/* When in doubt they are different, so that an overdue action is never hidden. */
static gboolean
is_same_action (const Entry *minuted, const Entry *known)
{
  gboolean same_due = minuted->due == known->due, same_owner = minuted->owner == known->owner;
  gboolean same_ref = *minuted->ref != '\0' && minuted->ref == known->ref;
  /* Each meeting may number its actions from 1. */
  gboolean has_unique_ref = same_ref && minuted->ref[strspn (minuted->ref, "0123456789")] != '\0';
  SafeguardDayNumber meeting = minuted->table->sheet->minutes->day;

  if (minuted->table == known->table || *minuted->title == '\0'
      || (minuted->table->sheet->file == known->table->sheet->file && !same_owner))
    return FALSE;

  guint overlap = minuted->title == known->title ? 100
                  : strlen (minuted->title) < strlen (known->title)
                      ? measure_overlap (minuted->title, known->title)
                      : measure_overlap (known->title, minuted->title);

  if (has_unique_ref)
    return overlap >= 60 || (same_due && same_owner && overlap >= 30);
  if (same_due && minuted->due != 0)
    return minuted->title == known->title
               ? same_owner || same_ref || known->table->sheet->minutes == NULL
               : same_owner && overlap == 100;

  /* A routine action, such as "Circulate the minutes", may be set again at each meeting. */
  const SafeguardOfficeMinutes *later = known->table->sheet->minutes;
  gboolean is_set_again = known->due != 0 && known->due < meeting && minuted->due >= meeting;
  gboolean refs_differ = *minuted->ref != '\0' && *known->ref != '\0' && !same_ref;

  return minuted->title == known->title && same_owner && !is_set_again
         && (later == NULL || !refs_differ);
}

static void
list_keys (SafeguardOffice *self, const Entry *entry, const char **keys)
{
  keys[0] = *entry->ref != '\0' ? safeguard_office_print (self, "ref %p", (gconstpointer)entry->ref)
                                : NULL;
  keys[1] = entry->title;
  keys[2] = entry->due != 0 ? safeguard_office_print (self, "due %u %p", entry->due,
                                                      (gconstpointer)entry->owner)
                            : NULL;
}

static void
add_entry (const Index *self, const Entry *entry)
{
  const char *keys[3];

  list_keys (self->office, entry, keys);
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      if (keys[i] == NULL)
        continue;

      GArray *positions = g_hash_table_lookup (self->by_key, keys[i]);

      if (positions == NULL)
        {
          positions = g_array_new (FALSE, FALSE, sizeof (guint));
          g_hash_table_insert (self->by_key, (gpointer)keys[i], positions);
        }
      g_array_append_val (positions, self->entries->len);
    }
  g_array_append_vals (self->entries, entry, 1);
}

static const Entry *
find_same (const Index *self, const Entry *entry)
{
  const char *keys[3];

  list_keys (self->office, entry, keys);
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const GArray *positions
          = keys[i] != NULL ? g_hash_table_lookup (self->by_key, keys[i]) : NULL;

      for (guint k = 1; positions != NULL && k <= MIN (positions->len, MAX_CANDIDATES); k++)
        {
          const Entry *known = &g_array_index (
              self->entries, Entry, g_array_index (positions, guint, positions->len - k));

          if (is_same_action (entry, known))
            return known;
        }
    }

  return NULL;
}

static void
add_table (const Index *self, SafeguardOfficeTable *table)
{
  guint n_kept = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      Entry entry = describe (self->office, table, row);
      const Entry *same = table->sheet->minutes != NULL ? find_same (self, &entry) : NULL;

      if (same == NULL)
        {
          add_entry (self, &entry);
          g_array_index (table->rows, SafeguardOfficeRow, n_kept++) = *row;
          continue;
        }

      SafeguardCellPlace at = {same->table->sheet->file, same->table->sheet->sheet, same->row};
      g_autofree char *where = safeguard_cell_place_to_text (&at);

      safeguard_office_remark (
          self->office, SAFEGUARD_YEAR_REMARK_READ_AS,
          (SafeguardCellPlace){table->sheet->file, table->sheet->sheet, row->number},
          "this action is counted once, as it is recorded in %s", where);
    }
  g_array_set_size (table->rows, n_kept);
}

/* Trackers are kept up to date, so they come first. Then come the latest minutes. */
static int
compare_tables (gconstpointer one, gconstpointer other)
{
  const SafeguardOfficeMinutes *a = (*(SafeguardOfficeTable *const *)one)->sheet->minutes;
  const SafeguardOfficeMinutes *b = (*(SafeguardOfficeTable *const *)other)->sheet->minutes;

  if (a == NULL || b == NULL)
    return (a != NULL) - (b != NULL);

  return (a->day < b->day) - (a->day > b->day);
}

void
safeguard_office_leave_out_minuted_copies (SafeguardOffice *self)
{
  g_autoptr (GPtrArray) tables = g_ptr_array_new ();
  gboolean has_minutes = FALSE;

  for (guint i = 0; i < self->tables->len; i++)
    if (safeguard_office_table_is (self->tables->pdata[i], "actions"))
      {
        g_ptr_array_add (tables, self->tables->pdata[i]);
        has_minutes |= ((SafeguardOfficeTable *)self->tables->pdata[i])->sheet->minutes != NULL;
      }
  if (!has_minutes)
    return;

  g_autoptr (GArray) entries = g_array_new (FALSE, FALSE, sizeof (Entry));
  g_autoptr (GHashTable) by_key
      = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)g_array_unref);
  Index index = {self, entries, by_key};

  g_ptr_array_sort (tables, compare_tables);
  for (guint i = 0; i < tables->len; i++)
    add_table (&index, tables->pdata[i]);
}
