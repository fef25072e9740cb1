/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks that a figure has the same value in every table, including last year's. */
#include "safeguard-report-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-figures-private.h"

typedef struct
{
  const SafeguardFigures *table;
  const SafeguardCellFigure *figure;
  guint row, column;
} Seen;

/* "Referrals" means the same in any table, but "Police" and "Neglect" depend on their table. */
static gboolean
names_a_measure (const char *words)
{
  return safeguard_label_has (words,
                              "children|referrals|contacts|enquiries|assessments|conferences|"
                              "plans|population|episodes|notifications|allegations")
         && !safeguard_label_has (words, "children s|services|aged");
}

/* Skips "Table 3", because the number changes from year to year. */
static const char *
skip_number (const char *words)
{
  if (g_str_has_prefix (words, " table "))
    words += strlen (" table");

  return words + strspn (words, " 0123456789");
}

static const char *
skip_filler (const char *words)
{
  return strcmp (words, " number ") == 0 || strcmp (words, " count ") == 0 ? " " : words;
}

/* @words as a report would give them now. A former label may be followed by more. (transfer full)
 */
static char *
update_label (const char *words)
{
  static const char *const labels[][2] = {
#define FORMER(former, current) {former " ", current " "},
#include "safeguard-report-former-labels.def"
#undef FORMER
  };
  GString *label = g_string_new (words + strspn (words, " "));

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (g_str_has_prefix (label->str, labels[i][0]))
      g_string_replace (label, labels[i][0], labels[i][1], 1);
  g_string_replace (label, " in a part of the year ", " part of the year only ", 1);

  return g_string_free (label, FALSE);
}

/* Takes @key. @is_sure: it is the same figure however far apart the values are. */
static void
compare (GHashTable *seen, char *key, SafeguardFigures *table, guint i, guint j, gboolean is_sure)
{
  const SafeguardCellFigure *own = safeguard_figures_get (table, 0, i, j);
  const Seen *first = g_hash_table_lookup (seen, key);

  if (first == NULL)
    {
      Seen *made = g_new (Seen, 1);

      *made = (Seen){table, own, i, j};
      g_hash_table_insert (seen, key, made);
      return;
    }
  g_free (key);

  const SafeguardCellFigure *other = first->figure;
  double apart = fabs (own->value - other->value);

  if (first->table == table || own->is_percent != other->is_percent
      || apart <= MAX (own->slack, other->slack) + 1e-7
      || (!is_sure && apart > fabs (other->value) / 10))
    return;

  const SafeguardGrid *grid = first->table->grid;
  SafeguardCellPlace at = grid->at;

  at.row += first->table->lines[0][first->row].place;
  at.column += first->table->lines[1][first->column].place;

  g_autofree char *place = safeguard_cell_place_to_text (&at);

  safeguard_figures_tell (table, 0, i, j, "%s%s in %s", other->text,
                          grid->is_last_year ? " last year," : "",
                          place != NULL ? place : grid->title);
}

static guint
compare_table (GHashTable *seen, SafeguardFigures *table)
{
  g_autoptr (GHashTable) repeats = g_hash_table_new (NULL, NULL);
  g_autofree char *title = update_label (skip_number (table->title.words));
  g_autofree char *corner = update_label (table->corner);
  const char *subheading = "";
  guint n_figures = 0;

  for (guint i = 0; i < table->n[0]; i++)
    {
      const SafeguardFigureLine *row = &table->lines[0][i];
      g_autofree char *label = update_label (skip_filler (row->words));
      /* Two rows called "Sub-total" are different figures. Equal labels share one string. */
      guint repeat = GPOINTER_TO_UINT (g_hash_table_lookup (repeats, row->label));

      g_hash_table_insert (repeats, (gpointer)row->label, GUINT_TO_POINTER (repeat + 1));
      if (row->is_blank)
        subheading = row->words;
      for (guint j = 0; j < table->n[1]; j++)
        {
          const SafeguardFigureLine *column = &table->lines[1][j];
          int year = column->year != 0 ? column->year
                     : row->year != 0  ? row->year
                                       : table->title.year;
          const char *a = skip_filler (row->words), *b = skip_filler (column->words);

          if (!safeguard_figures_get (table, 0, i, j)->is_known)
            continue;
          n_figures++;
          if (year == 0 || row->is_change || column->is_change)
            continue;
          if (table->grid->is_last_year && year <= SAFEGUARD_FIGURES_THIS_YEAR)
            year -= 2;
          if (*title != '\0')
            compare (seen,
                     g_strdup_printf ("%d|%s|%s|%s|%s|%s|%u", year, label, b, title, corner,
                                      subheading, repeat),
                     table, i, j, TRUE);
          /* Whether the years run across or down. */
          if (repeat == 0 && (a[1] == '\0' || b[1] == '\0')
              && names_a_measure (a[1] == '\0' ? b : a))
            compare (seen, g_strdup_printf ("%d|%s", year, a[1] == '\0' ? b : a), table, i, j,
                     FALSE);
        }
    }

  return n_figures;
}

static int
compare_places (gconstpointer a, gconstpointer b, gpointer data)
{
  const SafeguardCellPlace *x = &((const SafeguardYearRemark *)a)->at;
  const SafeguardCellPlace *y = &((const SafeguardYearRemark *)b)->at;

  return x->row != y->row ? (x->row > y->row ? 1 : -1) : (int)x->column - (int)y->column;
}

guint
safeguard_grids_check (const GPtrArray *grids, GStringChunk *texts, GArray *faults)
{
  g_autoptr (GPtrArray) tables = g_ptr_array_new_with_free_func (safeguard_figures_free);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  guint n_figures = 0;

  /* What was published comes first, so that the draft is what differs. */
  for (gboolean is_draft = FALSE; is_draft <= TRUE; is_draft++)
    for (guint i = 0; i < grids->len; i++)
      {
        const SafeguardGrid *grid = grids->pdata[i];

        if (grid->is_last_year == is_draft)
          continue;

        g_autoptr (GArray) own = g_array_new (FALSE, FALSE, sizeof (SafeguardYearRemark));
        SafeguardFigures *table = safeguard_figures_read (grid, texts, own);

        g_ptr_array_add (tables, table);
        for (guint way = 0; way < 2 && is_draft; way++)
          safeguard_figures_check_totals (table, way);
        for (guint way = 0; way < 2 && is_draft; way++)
          {
            safeguard_figures_check_shares (table, way);
            safeguard_figures_check_changes (table, way);
          }

        guint n = compare_table (seen, table);

        n_figures += is_draft ? n : 0;
        g_array_sort_with_data (own, compare_places, NULL);
        g_array_append_vals (faults, own->data, own->len);
      }

  return n_figures;
}

/* As it is printed, since that is what readers add up. */
static const char *
keep_cell (const SafeguardListing *listing,
           guint row,
           guint column,
           GStringChunk *texts,
           GHashTable *numbers)
{
  const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, column);
  SafeguardColumnType type = g_array_index (listing->columns, SafeguardListingColumn, column).type;
  gboolean is_money = type == SAFEGUARD_COLUMN_PENCE;
  g_autofree char *said = safeguard_listing_say_cell (listing, row, column);
  const char *text = g_string_chunk_insert_const (texts, said);

  if (cell->text == NULL && cell->has_number && type != SAFEGUARD_COLUMN_DAY)
    safeguard_numbers_add (numbers, text, is_money ? cell->number / 100 : cell->number,
                           type == SAFEGUARD_COLUMN_PERCENT, is_money);

  return text;
}

void
safeguard_report_check_listings (const GPtrArray *listings, GStringChunk *texts, GArray *faults)
{
  g_autoptr (GPtrArray) grids = g_ptr_array_new_with_free_func (safeguard_grid_free);
  g_autoptr (GHashTable) numbers = safeguard_numbers_new ();

  for (guint i = 0; i < listings->len; i++)
    {
      const SafeguardListing *listing = listings->pdata[i];
      const char *title = g_string_chunk_insert_const (texts, listing->title);
      SafeguardGrid *grid = safeguard_grid_new ((SafeguardCellPlace){NULL, title, 1, 1}, title);
      GPtrArray *row = safeguard_grid_add_row (grid);

      grid->numbers = numbers;
      g_ptr_array_add (grids, grid);
      for (guint j = 0; j < listing->columns->len; j++)
        g_ptr_array_add (
            row, (gpointer)g_array_index (listing->columns, SafeguardListingColumn, j).heading);
      for (guint r = 0; r < safeguard_listing_get_n_rows (listing); r++)
        {
          row = safeguard_grid_add_row (grid);
          for (guint j = 0; j < listing->columns->len; j++)
            g_ptr_array_add (row, (gpointer)keep_cell (listing, r, j, texts, numbers));
        }
    }
  safeguard_grids_check (grids, texts, faults);
}
