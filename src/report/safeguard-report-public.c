/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <math.h>
#include <string.h>

#include "safeguard-report-private.h"

/* A reader knows the sums that hold among the counts of children, and that one figure may stand in
 * two tables. A count is safe where it could be another: where it and other suppressed counts can
 * each be moved by one so that every sum still holds. What is 0 is published, so that none is
 * lowered below 1. The sums are found in the numbers; one that holds by chance only costs a cell.
 */

#define LARGEST_SMALL 5
/* Of the search for one count. After them all is suppressed that is tied to it by sums. */
#define MOST_TRIES 2000
/* So far above a part its whole is looked for. */
#define ROWS_TO_A_WHOLE 6

typedef struct
{
  SafeguardListingCell *cell; /* NULL: it stands in no table, and follows from two that do */
  const SafeguardListing *listing;
  const char *label, *heading;
  double value;
  gboolean is_total, is_hidden;
  int moved;
  GPtrArray *sums; /* in which it stands */
} Count;

typedef struct
{
  Count *total;
  GPtrArray *parts;
  int surplus; /* of the parts, as they are moved */
} Sum;

typedef struct
{
  GPtrArray *counts, *sums;
  GPtrArray *moved; /* the counts of the search that is under way */
  guint tries;
} Web;

static void
free_count (gpointer count)
{
  g_ptr_array_unref (((Count *)count)->sums);
  g_free (count);
}

static void
free_sum (gpointer sum)
{
  g_ptr_array_unref (((Sum *)sum)->parts);
  g_free (sum);
}

static const SafeguardListingColumn *
get_column (const SafeguardListing *listing, guint column)
{
  return &g_array_index (listing->columns, SafeguardListingColumn, column);
}

static gboolean
is_change (const SafeguardListingColumn *column)
{
  return g_str_has_suffix (column->id, "change") || g_str_has_prefix (column->id, "change_");
}

static gboolean
holds_counts (const SafeguardListingColumn *column)
{
  return (column->type == SAFEGUARD_COLUMN_COUNT || column->type == SAFEGUARD_COLUMN_NUMBER)
         && !is_change (column);
}

/* --- what a reader knows */

/* NULL where the cell is none, or 0. One that came suppressed, as "<5", can only be raised. */
static Count *
add_count (Web *self, const SafeguardListing *listing, guint row, guint column)
{
  SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, column);
  gboolean came_hidden = cell->text != NULL && (cell->text[0] == '<' || cell->text[0] == '*');

  if (!holds_counts (get_column (listing, column))
      || !(came_hidden
           || (cell->has_number && cell->number > 0 && cell->number == floor (cell->number))))
    return NULL;

  Count *count = g_new (Count, 1);

  *count = (Count){.cell = cell,
                   .listing = listing,
                   .label = safeguard_listing_get_cell (listing, row, 0)->text,
                   .heading = get_column (listing, column)->heading,
                   .value = came_hidden ? 1 : cell->number,
                   .is_hidden = came_hidden || cell->number <= LARGEST_SMALL,
                   .sums = g_ptr_array_new ()};
  g_ptr_array_add (self->counts, count);

  return count;
}

static void
add_sum (Web *self, Count *total, GPtrArray *parts)
{
  Sum *sum = g_new (Sum, 1);

  *sum = (Sum){total, g_ptr_array_copy (parts, NULL, NULL), 0};
  g_ptr_array_add (total->sums, sum);
  for (guint i = 0; i < parts->len; i++)
    g_ptr_array_add (((Count *)parts->pdata[i])->sums, sum);
  g_ptr_array_add (self->sums, sum);
}

/* Each run that adds up to @at[0], of the @n cells that follow it by @step: its age bands, and then
 * its categories. With @is_all, they are known to be one run. */
static void
add_runs (Web *self, Count *const *at, gssize step, guint n, gboolean is_all)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new ();
  Count *total = at[0];
  double sum = 0;
  guint n_unknown = 0;

  for (guint i = 1; total != NULL && i <= n && (is_all || sum < total->value); i++)
    {
      Count *part = at[step * (gssize)i];

      if (part != NULL)
        {
          g_ptr_array_add (parts, part);
          sum += part->value;
          n_unknown += !part->cell->has_number;
        }
      if (is_all ? i == n && parts->len > 0
                 : sum <= total->value && sum + n_unknown * (LARGEST_SMALL - 1) >= total->value)
        {
          add_sum (self, total, parts);
          total->is_total = TRUE;
          g_ptr_array_set_size (parts, 0);
          sum = n_unknown = 0;
        }
    }
}

/* "Of these" tells the others too, who may be few. */
static void
add_rest (Web *self, Count *whole, Count *part)
{
  if (whole == NULL || part == NULL || whole->value <= part->value
      || whole->value - part->value > LARGEST_SMALL)
    return;

  g_autoptr (GPtrArray) parts = g_ptr_array_new ();
  Count *rest = g_new (Count, 1);

  *rest
      = (Count){.value = whole->value - part->value, .is_hidden = TRUE, .sums = g_ptr_array_new ()};
  g_ptr_array_add (self->counts, rest);
  g_ptr_array_add (parts, part);
  g_ptr_array_add (parts, rest);
  add_sum (self, whole, parts);
}

/* "Of which girls", or "Children missing and found" below "Children missing". All rows of the
 * reviews count the same incidents. */
static gboolean
may_be_part (const SafeguardListing *listing, guint row, guint above)
{
  const char *label = safeguard_listing_get_cell (listing, row, 0)->text;
  const char *whole = safeguard_listing_get_cell (listing, above, 0)->text;

  return g_str_equal (listing->id, "reviews")
         || (label != NULL && whole != NULL
             && (g_ascii_strncasecmp (label, "Of ", strlen ("Of ")) == 0
                 || g_ascii_strncasecmp (label, whole, strlen (whole)) == 0));
}

static void
add_table (Web *self, const SafeguardListing *listing, gboolean ends_in_total)
{
  guint height = safeguard_listing_get_n_rows (listing), width = listing->columns->len;
  g_autofree Count **grid = g_new0 (Count *, (gsize)height * width + 1);

  for (guint i = 0; i < height * width; i++)
    grid[i] = add_count (self, listing, i / width, i % width);
  for (guint i = 0; i < height * width; i++)
    {
      guint row = i / width, column = i % width;

      add_runs (self, &grid[i], -(gssize)width, row, ends_in_total && row == height - 1);
      add_runs (self, &grid[i], width, height - 1 - row, FALSE);
      add_runs (self, &grid[i], -1, column, FALSE);
      add_runs (self, &grid[i], 1, width - 1 - column, FALSE);
      for (guint back = 1; back <= MIN (row, ROWS_TO_A_WHOLE); back++)
        if (may_be_part (listing, row, row - back))
          add_rest (self, grid[i - back * width], grid[i]);
      if (column > 0
          && (g_str_equal (get_column (listing, column)->id, "good_or_better")
              || g_str_equal (get_column (listing, column)->id, "received")))
        add_rest (self, grid[i - 1], grid[i]);
    }
}

static gboolean
is_same (const char *a, const char *b)
{
  return a != NULL && b != NULL && g_ascii_strcasecmp (a, b) == 0;
}

/* A total goes by another name in the table in which it is a row. */
static void
add_repeats (Web *self)
{
  g_autoptr (GPtrArray) one = g_ptr_array_new ();

  g_ptr_array_set_size (one, 1);
  for (guint i = 0; i < self->counts->len; i++)
    for (guint j = 0; j < i; j++)
      {
        Count *a = self->counts->pdata[i];
        const Count *b = one->pdata[0] = self->counts->pdata[j];

        if (a->cell == NULL || b->cell == NULL)
          continue;

        gboolean is_named_alike = is_same (a->label, b->label) || is_same (a->label, b->heading)
                                  || is_same (a->heading, b->label);
        gboolean are_known = a->cell->has_number && b->cell->has_number;

        if (a->listing != b->listing
            && (are_known ? a->value == b->value && (is_named_alike || a->is_total || b->is_total)
                          : is_named_alike && a->is_hidden && b->is_hidden))
          add_sum (self, a, one);
      }
}

/* --- what could be otherwise */

static void
move (Count *count, int by)
{
  count->moved += by;
  for (guint i = 0; i < count->sums->len; i++)
    {
      Sum *sum = count->sums->pdata[i];

      sum->surplus += sum->total == count ? -by : by;
    }
}

static const Sum *
find_wrong_sum (const Web *self)
{
  for (guint i = 0; i < self->moved->len; i++)
    {
      const Count *count = self->moved->pdata[i];

      for (guint j = 0; j < count->sums->len; j++)
        if (((const Sum *)count->sums->pdata[j])->surplus != 0)
          return count->sums->pdata[j];
    }

  return NULL;
}

/* What is suppressed already comes first, then the smallest; a total is the last to be given up. */
static int
compare_costs (gconstpointer first, gconstpointer second)
{
  const Count *a = *(Count *const *)first, *b = *(Count *const *)second;

  if (a->is_hidden != b->is_hidden)
    return b->is_hidden - a->is_hidden;

  return a->is_total != b->is_total ? a->is_total - b->is_total
                                    : (a->value > b->value) - (a->value < b->value);
}

/* Moves @count, and others until all sums hold again; else it leaves all as it was. */
static gboolean
try_move (Web *self, Count *count, int by)
{
  if (count->moved != 0 || count->value + by < 1 || self->tries == MOST_TRIES)
    return FALSE;
  self->tries++;
  move (count, by);
  g_ptr_array_add (self->moved, count);

  const Sum *wrong = find_wrong_sum (self);

  if (wrong == NULL)
    return TRUE;

  g_autoptr (GPtrArray) others = g_ptr_array_copy (wrong->parts, NULL, NULL);
  int surplus = wrong->surplus > 0 ? 1 : -1;

  g_ptr_array_add (others, wrong->total);
  g_ptr_array_sort (others, compare_costs);
  for (guint i = 0; i < others->len; i++)
    if (try_move (self, others->pdata[i], others->pdata[i] == wrong->total ? surplus : -surplus))
      return TRUE;
  g_ptr_array_remove_index (self->moved, self->moved->len - 1);
  move (count, -by);

  return FALSE;
}

static void
take_along (Web *self, Count *count)
{
  if (count->moved == 0)
    {
      move (count, 1);
      g_ptr_array_add (self->moved, count);
    }
}

/* They could all be twice as large. */
static void
take_all_tied (Web *self, Count *own)
{
  take_along (self, own);
  for (guint i = 0; i < self->moved->len; i++)
    for (guint j = 0; j < ((Count *)self->moved->pdata[i])->sums->len; j++)
      {
        const Sum *sum = ((Count *)self->moved->pdata[i])->sums->pdata[j];

        take_along (self, sum->total);
        for (guint k = 0; k < sum->parts->len; k++)
          take_along (self, sum->parts->pdata[k]);
      }
}

static void
protect (Web *self, Count *own)
{
  gboolean is_safe = FALSE;

  for (int by = 1; by >= -1 && !is_safe; by -= 2)
    {
      self->tries = 0;
      is_safe = try_move (self, own, by);
    }
  if (!is_safe)
    take_all_tied (self, own);
  for (guint i = 0; i < self->moved->len; i++)
    {
      Count *count = self->moved->pdata[i];

      count->is_hidden = TRUE;
      move (count, -count->moved);
    }
  g_ptr_array_set_size (self->moved, 0);
}

/* A large count may have come suppressed, to guard a small one; @own, a table of the office, then
 * has it. It must not stand in another table, under whatever name. */
static void
protect_copies (Web *self, const Count *hidden, const SafeguardListing *own)
{
  for (guint i = 0; i < own->cells->len; i++)
    {
      guint row = i / own->columns->len, column = i % own->columns->len;
      const SafeguardListingCell *cell = safeguard_listing_get_cell (own, row, column);

      if (!cell->has_number || !is_same (hidden->heading, get_column (own, column)->heading)
          || !is_same (hidden->label, safeguard_listing_get_cell (own, row, 0)->text))
        continue;
      for (guint j = 0; j < self->counts->len; j++)
        {
          Count *other = self->counts->pdata[j];

          if (other->listing != hidden->listing && other->value == cell->number)
            protect (self, other);
        }
    }
}

/* --- what is worked out from counts */

static void
hide (SafeguardListingCell *cell)
{
  *cell = (SafeguardListingCell){.text = SAFEGUARD_REPORT_SUPPRESSED};
}

static gboolean
hides_count (const SafeguardListing *listing, guint row)
{
  for (guint column = 0; column < listing->columns->len; column++)
    if (holds_counts (get_column (listing, column))
        && is_same (safeguard_listing_get_cell (listing, row, column)->text,
                    SAFEGUARD_REPORT_SUPPRESSED))
      return TRUE;

  return FALSE;
}

/* A change is of its own row. A share or a rate may be of any count of the table, and one of a
 * count that is shown tells the total. @labels: of the rows, in any table, that hide a count. */
static void
hide_derived (const SafeguardListing *listing, GHashTable *labels)
{
  guint height = safeguard_listing_get_n_rows (listing);
  gboolean hides_any = FALSE;

  for (guint row = 0; row < height; row++)
    hides_any |= hides_count (listing, row);
  for (guint row = 0; row < height; row++)
    {
      const char *label = safeguard_listing_get_cell (listing, row, 0)->text;
      gboolean hides_own
          = hides_count (listing, row) || (label != NULL && g_hash_table_contains (labels, label));

      for (guint i = 0; i < listing->columns->len; i++)
        {
          const SafeguardListingColumn *column = get_column (listing, i);
          SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);

          if (cell->has_number && !is_change (column) && (hides_any || hides_own)
              && (column->type == SAFEGUARD_COLUMN_PERCENT || cell->number != floor (cell->number)))
            {
              hide (cell);
              hides_own = TRUE;
            }
        }
      for (guint i = 0; hides_own && i < listing->columns->len; i++)
        {
          SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);

          if (is_change (get_column (listing, i)) && (cell->has_number || cell->text != NULL))
            hide (cell);
        }
    }
}

/* A ledger may give "Review SI1" as the purpose of a payment. @incidents has their references. */
static gboolean
names_incident (const char *text, GHashTable *incidents)
{
  g_auto (GStrv) words = g_strsplit_set (text != NULL ? text : "", " ,;:.()[]", -1);

  for (char **word = words; *word != NULL; word++)
    if (g_hash_table_contains (incidents, *word))
      return TRUE;

  return text != NULL && g_hash_table_contains (incidents, text);
}

static GHashTable *
list_incidents (const SafeguardYearRecords *records)
{
  GHashTable *refs = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; records != NULL && i < records->incidents->len; i++)
    {
      const char *ref = g_array_index (records->incidents, SafeguardYearIncident, i).ref;

      if (ref != NULL && ref[strspn (ref, "0123456789")] != '\0')
        g_hash_table_add (refs, (gpointer)ref);
    }

  return refs;
}

static SafeguardListing *
copy_listing (const SafeguardListing *listing, GHashTable *incidents)
{
  g_autofree SafeguardListingColumn *columns
      = g_new0 (SafeguardListingColumn, listing->columns->len + 1);

  for (guint i = 0; i < listing->columns->len; i++)
    columns[i] = *get_column (listing, i);

  SafeguardListing *copy = safeguard_listing_new (listing->id, listing->title, columns);

  for (guint i = 0; i < listing->cells->len; i++)
    {
      const SafeguardListingCell *cell = &g_array_index (listing->cells, SafeguardListingCell, i);

      if (cell->has_number)
        safeguard_listing_put_number (copy, TRUE, cell->number);
      else
        safeguard_listing_put_text (copy, names_incident (cell->text, incidents) ? "A single review"
                                                                                 : cell->text);
    }

  return copy;
}

GPtrArray *
safeguard_report_list_public (const SafeguardReport *self)
{
  GPtrArray *listings = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_listing_free);
  g_autoptr (GPtrArray) internal = g_ptr_array_new ();
  g_autoptr (GPtrArray) of_children = g_ptr_array_new ();
  g_autoptr (GPtrArray) counts = g_ptr_array_new_with_free_func (free_count);
  g_autoptr (GPtrArray) sums = g_ptr_array_new_with_free_func (free_sum);
  g_autoptr (GPtrArray) moved = g_ptr_array_new ();
  g_autoptr (GHashTable) labels = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) incidents = list_incidents (self->records);
  Web web = {counts, sums, moved, 0};

  for (guint i = 0; i < self->sections->len; i++)
    {
      const GArray *tables = g_array_index (self->sections, SafeguardReportSection, i).tables;

      for (guint j = 0; tables != NULL && j < tables->len; j++)
        {
          const SafeguardReportTable *table = &g_array_index (tables, SafeguardReportTable, j);

          if (table->is_internal)
            {
              g_ptr_array_add (internal, table->listing);
              continue;
            }

          SafeguardListing *copy = copy_listing (table->listing, incidents);

          g_ptr_array_add (listings, copy);
          if (table->counts_children)
            {
              g_ptr_array_add (of_children, copy);
              add_table (&web, copy, table->ends_in_total);
            }
        }
    }
  add_repeats (&web);
  for (guint i = 0; i < counts->len; i++)
    if (((Count *)counts->pdata[i])->value <= LARGEST_SMALL)
      protect (&web, counts->pdata[i]);
  for (guint i = 0; i < counts->len; i++)
    {
      const Count *count = counts->pdata[i];

      for (guint j = 0; count->cell != NULL && !count->cell->has_number && j < internal->len; j++)
        protect_copies (&web, count, internal->pdata[j]);
    }
  for (guint i = 0; i < counts->len; i++)
    {
      const Count *count = counts->pdata[i];

      if (count->is_hidden && count->cell != NULL)
        hide (count->cell);
      if (count->is_hidden && count->label != NULL)
        g_hash_table_add (labels, (gpointer)count->label);
    }
  for (guint i = 0; i < of_children->len; i++)
    hide_derived (of_children->pdata[i], labels);

  return listings;
}
