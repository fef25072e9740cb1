/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the sums between a report's counts that could reveal a suppressed number.
 *
 * Neither records nor titles reliably say which count is part of which, so sums are found from the
 * numbers. A chance match only hides one more cell. */
#include "safeguard-report-sums-private.h"

#include <string.h>

#include "safeguard-disclosure-long-sums-private.h"

/* Distances in rows. Within BESIDE, a sum is always accepted. Within NEAR, the quarters must not
 * contradict it. At any other distance, they must confirm it. */
#define BESIDE 3
#define NEAR 8
/* How far apart the rows for open, started and ended can be. */
#define FAR 40
#define MAX_TERMS 4
#define MAX_EXPLORED 1000
#define MAX_SUMS 100000
#define MAX_STEPS 200000000
/* The value of a count only ranks it, so one that is absurdly large is capped to avoid overflow. */
#define MAX_VALUE 1e12

typedef SafeguardReportSums Sums;
typedef SafeguardReportCount Count;

/* Signed terms that add up to 0. */
typedef struct
{
  Count *counts[MAX_TERMS];
  int signs[MAX_TERMS];
  guint n;
} Terms;

static gboolean
is_same (const char *a, const char *b)
{
  return a != NULL && b != NULL && g_ascii_strcasecmp (a, b) == 0;
}

static Count *
keep_count (Sums *self, Count count)
{
  count.id = safeguard_disclosure_add_count (
      self->disclosure, (gint64)CLAMP (count.value, 1, MAX_VALUE), SAFEGUARD_RANK_PART);
  if (count.is_hidden)
    safeguard_disclosure_hide (self->disclosure, count.id);
  g_ptr_array_add (self->counts, g_memdup2 (&count, sizeof count));

  return self->counts->pdata[self->counts->len - 1];
}

/* A suppressed count may be large, and hidden only to protect another. An internal table then has
 * its value. */
static void
look_up (Count *count, const SafeguardListing *own)
{
  for (guint i = 0; i < own->columns->len; i++)
    for (guint row = 0; is_same (count->heading, safeguard_report_get_column (own, i)->heading)
                        && row < safeguard_listing_get_n_rows (own) && !count->is_known;
         row++)
      if (safeguard_listing_get_cell (own, row, i)->number > 0
          && is_same (count->label, safeguard_listing_get_cell (own, row, 0)->text))
        {
          count->value = safeguard_listing_get_cell (own, row, i)->number;
          count->is_known = TRUE;
        }
}

/* Returns NULL if the cell is not a count, or is 0. */
static Count *
add_count (Sums *self, const SafeguardListing *listing, guint at, const GPtrArray *internal)
{
  guint row = at / listing->columns->len, i = at % listing->columns->len;
  const SafeguardListingColumn *column = safeguard_report_get_column (listing, i);
  SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i);
  gboolean came_hidden = cell->text != NULL && (cell->text[0] == '<' || cell->text[0] == '*');
  Count count = {.cell = cell,
                 .listing = listing,
                 .label = safeguard_listing_get_cell (listing, row, 0)->text,
                 .heading = column->heading,
                 .row = row,
                 .value = came_hidden ? 1 : cell->number,
                 .quarters = {NAN, NAN, NAN, NAN},
                 .is_known = !came_hidden,
                 .is_hidden = came_hidden || safeguard_report_is_small (cell->number)};

  if (!safeguard_report_holds_counts (column)
      || !(came_hidden
           || (cell->has_number && cell->number > 0 && cell->number == floor (cell->number))))
    return NULL;
  /* Search backwards, because the full returns are short and near the end. */
  for (guint j = internal->len; !count.is_known && j > 0; j--)
    look_up (&count, internal->pdata[j - 1]);

  return keep_count (self, count);
}

static void
end_sum (Sums *self)
{
  safeguard_disclosure_end_sum (self->disclosure);
  self->n_sums++;
}

/* Any remainder after subtracting the parts is a count too. */
static void
add_sum (Sums *self, Count *whole, Count *const *parts, guint n, double rest)
{
  safeguard_disclosure_add_term (self->disclosure, whole->id, 1);
  for (guint i = 0; i < n; i++)
    safeguard_disclosure_add_term (self->disclosure, parts[i]->id, -1);
  if (rest > 0)
    safeguard_disclosure_add_term (
        self->disclosure, keep_count (self, (Count){.value = rest, .is_hidden = TRUE})->id, -1);
  end_sum (self);
}

/* The order of the terms decides which of two equal counts is hidden. */
static void
add_terms (Sums *self, const Terms *terms)
{
  for (guint i = terms->n; i > 0; i--)
    if (terms->counts[i - 1] != NULL && terms->signs[i - 1] > 0)
      safeguard_disclosure_add_term (self->disclosure, terms->counts[i - 1]->id, 1);
  for (guint i = 0; i < terms->n; i++)
    if (terms->counts[i] != NULL && terms->signs[i] < 0)
      safeguard_disclosure_add_term (self->disclosure, terms->counts[i]->id, -1);
  end_sum (self);
}

/* The parts cannot exceed the whole in any quarter. If they equal it for the year, they must in
 * each quarter. */
static gboolean
may_be_parts (const Count *whole, Count *const *parts, guint n, gboolean is_equal)
{
  double gaps[4];
  guint apart = 0;
  gboolean are_alike = TRUE, fits = TRUE;

  memcpy (gaps, whole->quarters, sizeof gaps);
  for (guint i = 0; i < n; i++)
    {
      if (!whole->is_indicator || !parts[i]->is_indicator)
        return TRUE;
      apart = MAX (apart, (guint)ABS ((int)whole->row - (int)parts[i]->row));
      are_alike &= whole->is_on_the_day == parts[i]->is_on_the_day;
      for (guint q = 0; q < 4; q++)
        gaps[q] -= parts[i]->quarters[q];
    }
  for (guint q = 0; q < 4; q++)
    fits &= !(gaps[q] < 0) && !(is_equal && gaps[q] > 0);

  return apart <= BESIDE || (are_alike ? fits : apart <= NEAR);
}

/* --- rows and columns that follow one another */

/* Adds each run that adds up to about @at[0], among the next @n cells at intervals of @step.
 * Examples are its age bands and its categories. @is_all means that they are one run. */
static void
add_runs (Sums *self, Count *const *at, gssize step, guint n, gboolean is_all)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new ();
  Count *total = at[0];
  double sum = 0;
  guint n_unknown = 0;

  /* Every count will be hidden, and thousands of equal rows would give millions of sums. */
  if (safeguard_report_sums_are_spent (self))
    return;
  for (guint i = 1; total != NULL && i <= n && (is_all || sum < total->value); i++)
    {
      Count *part = at[step * (gssize)i];

      if (part != NULL)
        {
          g_ptr_array_add (parts, part);
          sum += part->value;
          n_unknown += !part->is_known;
        }
      if (is_all ? i == n && parts->len > 0
                 : sum <= total->value
                       && sum + n_unknown * (SAFEGUARD_MAX_SMALL_COUNT - 1) >= total->value)
        {
          add_sum (self, total, (Count **)parts->pdata, parts->len, 0);
          total->is_total = TRUE;
          safeguard_disclosure_set_rank (self->disclosure, total->id, SAFEGUARD_RANK_TOTAL);
          g_ptr_array_set_size (parts, 0);
          sum = n_unknown = 0;
        }
      else if (total->fellows != NULL && part != NULL && parts->len > 1
               && safeguard_report_is_small (total->value - sum)
               && may_be_parts (total, (Count **)parts->pdata, parts->len, FALSE))
        add_sum (self, total, (Count **)parts->pdata, parts->len, total->value - sum);
    }
}

/* The words that a total's parts are likely to share with it. (transfer full) */
static GStrv
list_words (const Count *count)
{
  static const char *const ignored[] = {"total", "all", "number", "of", "the", "", NULL};
  g_autofree char *folded
      = g_utf8_casefold (count != NULL && count->label != NULL ? count->label : "", -1);
  g_auto (GStrv) words = g_strsplit_set (folded, " :,()-", -1);
  g_autoptr (GStrvBuilder) kept = g_strv_builder_new ();

  for (char **word = words; *word != NULL; word++)
    if (!g_strv_contains (ignored, *word))
      g_strv_builder_add (kept, *word);

  return g_strv_builder_end (kept);
}

/* Whether a label has all the words of a total's, as "Referrals from schools" has "Referrals". */
static gboolean
names_part (const char *const *label, const char *const *total)
{
  for (const char *const *word = total; *word != NULL; word++)
    if (!g_strv_contains (label, *word))
      return FALSE;

  return *total != NULL;
}

/* A total may have any number of parts, with other rows between them. So the rows that are named
 * after it are taken as a run. @counts has a year's count for each of @height rows, at intervals of
 * @width. */
static void
add_named_parts (Sums *self, Count *const *counts, guint height, guint width)
{
  g_autoptr (GPtrArray) keys = g_ptr_array_new_with_free_func ((GDestroyNotify)g_strfreev);
  g_autoptr (GPtrArray) run = g_ptr_array_new ();

  for (guint row = 0; row < height; row++)
    g_ptr_array_add (keys, list_words (counts[row * width]));
  for (guint row = 0; row < height && !safeguard_report_sums_are_spent (self); row++)
    {
      g_ptr_array_set_size (run, 0);
      g_ptr_array_add (run, counts[row * width]);
      for (guint other = 0; other < height; other++)
        if (other != row && names_part (keys->pdata[other], keys->pdata[row]))
          g_ptr_array_add (run, counts[other * width]);
      if (run->len > 2)
        add_runs (self, (Count **)run->pdata, 1, run->len - 1, FALSE);
    }
}

/* --- pairs */

static int
compare_values (gconstpointer first, gconstpointer second)
{
  const Count *a = *(Count *const *)first, *b = *(Count *const *)second;

  return (a->value > b->value) - (a->value < b->value);
}

/* Two equal counts may be the same figure. If two are close, one may be part of the other, which
 * reveals the small remainder. */
static void
add_pairs (Sums *self, Count *const *counts, guint n)
{
  g_autoptr (GPtrArray) sorted = g_ptr_array_new ();

  for (guint i = 0; i < n; i++)
    if (counts[i] != NULL && counts[i]->is_known)
      g_ptr_array_add (sorted, counts[i]);
  g_ptr_array_sort (sorted, compare_values);
  for (guint i = 0; i < sorted->len && !safeguard_report_sums_are_spent (self); i++)
    for (guint j = i; j > 0; j--)
      {
        Count *whole = sorted->pdata[i], *part = sorted->pdata[j - 1];
        double rest = whole->value - part->value;

        if (rest > SAFEGUARD_MAX_SMALL_COUNT)
          break;
        if (may_be_parts (whole, &part, 1, rest == 0))
          add_sum (self, whole, &part, 1, rest);
      }
}

/* Links @a to the same count in other tables. A total may be a row with a different name there. */
static void
add_repeats (Sums *self, Count *a)
{
  for (guint i = 0; i < self->counts->len; i++)
    {
      Count *b = self->counts->pdata[i];
      gboolean is_named_alike = is_same (a->label, b->label) || is_same (a->label, b->heading)
                                || is_same (a->heading, b->label);

      if (b->cell != NULL && a->listing != b->listing
          && (a->is_known && b->is_known
                  ? a->value == b->value && (is_named_alike || a->is_total || b->is_total)
                  : is_named_alike && a->is_hidden && b->is_hidden))
        add_sum (self, a, &b, 1, 0);
    }
}

/* --- distant rows */

gboolean
safeguard_report_sums_are_spent (const Sums *self)
{
  return self->n_explored > MAX_EXPLORED || self->n_sums > MAX_SUMS || self->n_steps > MAX_STEPS;
}

/* Whether to accept a sum whose rows are this far @apart. @gaps has each quarter's remainder, or
 * NAN. */
static gboolean
is_plausible_sum (const double *gaps, guint n, guint apart)
{
  gboolean holds = FALSE;

  for (guint i = 0; i < n; i++)
    if (!isnan (gaps[i]))
      {
        if (gaps[i] != 0)
          return apart <= BESIDE;
        holds = TRUE;
      }

  return holds || apart <= NEAR;
}

/* In a sum with indicators, a count from the returns can only be the total, and never a part. */
static gboolean
may_hold (const Terms *terms)
{
  guint first = G_MAXUINT, last = 0, n_indicators = 0;
  double gaps[4] = {0};
  int balance = 0, sign_of_return = 0;

  for (guint i = 0; i < terms->n; i++)
    {
      const Count *count = terms->counts[i];

      for (guint j = 0; j < 4; j++)
        gaps[j] += terms->signs[i] * count->quarters[j];
      if (!count->is_indicator)
        {
          sign_of_return = terms->signs[i];
          continue;
        }
      first = MIN (first, count->row);
      last = MAX (last, count->row);
      balance += terms->signs[i];
      n_indicators++;
    }
  if (n_indicators == 0)
    return TRUE;
  if (n_indicators < terms->n && -sign_of_return * balance != (int)terms->n - 1)
    return FALSE;

  return is_plausible_sum (gaps, 4, last - first);
}

/* The counts that a sum can use. Only one value can end a sum, so they are indexed by value. */
typedef struct
{
  const GPtrArray *counts;
  GHashTable *firsts; /* from a value to the first position that has it, plus 1 */
  guint *nexts;       /* for each position, the next with its value, or G_MAXUINT */
} Pool;

/* G_MAXUINT if no count has @value. */
static guint
find_first (const Pool *pool, double value)
{
  gint64 key = (gint64)MIN (value, MAX_VALUE);

  return GPOINTER_TO_UINT (g_hash_table_lookup (pool->firsts, &key)) - 1;
}

static void
extend (Sums *self, const Pool *pool, guint from, Terms *terms, double sum)
{
  const Count *last = terms->counts[terms->n - 1];
  gboolean is_last = terms->n == MAX_TERMS - 1;

  self->n_steps++;
  for (guint i = is_last ? find_first (pool, fabs (sum)) : from;
       i < pool->counts->len && !safeguard_report_sums_are_spent (self);
       i = is_last ? pool->nexts[i] : i + 1)
    {
      Count *next = pool->counts->pdata[i];

      self->n_steps++;
      if (i < from)
        continue;
      if (terms->n > 1 && last->is_indicator && !terms->counts[0]->is_indicator
          && next->row > last->row + NEAR)
        break;
      terms->counts[terms->n++] = next;
      for (int sign = -1; sign <= 1; sign += 2)
        {
          terms->signs[terms->n - 1] = sign;
          if (sum + sign * next->value != 0 && terms->n < MAX_TERMS)
            extend (self, pool, i + 1, terms, sum + sign * next->value);
          else if (sum + sign * next->value == 0 && terms->n > 2 && may_hold (terms))
            add_terms (self, terms);
        }
      terms->n--;
    }
}

/* Sums with counts that were explored earlier have already been added. */
void
safeguard_report_sums_explore (Sums *self, Count *count)
{
  if (count->is_explored || count->fellows == NULL || !count->is_known
      || safeguard_report_sums_are_spent (self))
    return;

  g_autoptr (GPtrArray) others = g_ptr_array_new ();
  Terms terms = {{count}, {1}, 1};

  count->is_explored = TRUE;
  self->n_explored++;
  for (guint i = 0; i < count->fellows->len; i++)
    {
      Count *other = count->fellows->pdata[i];

      if (other->is_known && !other->is_explored)
        g_ptr_array_add (others, other);
    }

  g_autoptr (GHashTable) firsts = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autofree gint64 *values = g_new (gint64, others->len + 1);
  g_autofree guint *nexts = g_new (guint, others->len + 1);
  const Pool pool = {others, firsts, nexts};

  for (guint i = others->len; i-- > 0;)
    {
      double value = ((Count *)others->pdata[i])->value;

      values[i] = (gint64)MIN (value, MAX_VALUE);
      nexts[i] = find_first (&pool, value);
      g_hash_table_insert (firsts, &values[i], GUINT_TO_POINTER (i + 1));
    }
  extend (self, &pool, 0, &terms, count->value);
}

/* These have their own limit, so they never cause every count to be hidden. */
static void
add_long_sums (Sums *self, const GPtrArray *activity)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (SafeguardQuarterlyCount));

  for (guint i = 0; i < activity->len; i++)
    {
      const Count *count = activity->pdata[i];
      SafeguardQuarterlyCount row = {.id = count->id};

      for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
        row.quarters[q]
            = count->quarters[q] >= 0 ? (gint64)MIN (count->quarters[q], MAX_VALUE) : -1;
      if (count->is_known)
        g_array_append_val (rows, row);
    }
  safeguard_disclosure_add_long_sums (self->disclosure, (const SafeguardQuarterlyCount *)rows->data,
                                      rows->len);
}

static gboolean
has_hidden_count (const Sums *self)
{
  for (guint i = 0; i < self->counts->len; i++)
    if (((const Count *)self->counts->pdata[i])->is_hidden)
      return TRUE;

  return FALSE;
}

/* --- from last year to this one */

static double
get_value (const Count *count)
{
  return count != NULL ? count->value : 0;
}

static double
get_quarter (const Count *count, guint i)
{
  return count != NULL ? count->quarters[i] : 0;
}

/* No column has the opening count. If it is small, it must not be possible to work it out.
 * Otherwise an earlier report may have it. */
static void
add_opening (Sums *self, Count *begun, Count *ended, Count *open)
{
  double first = get_value (open) + get_value (ended) - get_value (begun);
  Count *few = safeguard_report_is_small (first)
                   ? keep_count (self, (Count){.value = first, .is_hidden = TRUE})
                   : NULL;

  add_terms (self, &(Terms){{few, begun, ended, open}, {1, 1, -1, -1}, 4});
}

/* Open a year ago + begun = ended + open now. @years has the two counts of each of @height rows.
 * Using the row @open as a term means a row of zeros. */
static void
add_turnovers (Sums *self, Count *const *years, guint height, guint open, gboolean has_before)
{
  static Count *const none[2];
  Count *before = years[2 * open], *now = years[2 * open + 1];
  guint from = open - MIN (open, FAR), to = MIN (height - 1, open + FAR);

  for (guint i = from; i <= to && !safeguard_report_sums_are_spent (self); i++)
    for (guint j = from; j <= to; j++)
      {
        Count *const *begun = i != open ? &years[2 * i] : none;
        Count *const *ended = j != open ? &years[2 * j] : none;
        guint apart = MAX (open, MAX (i, j)) - MIN (open, MIN (i, j));
        double gaps[3];

        if (i == j || (begun[1] == NULL && begun[0] == NULL && begun != none)
            || (ended[1] == NULL && ended[0] == NULL && ended != none)
            || (has_before
                && get_value (before) + get_value (begun[1])
                       != get_value (ended[1]) + get_value (now)))
          continue;
        for (guint q = 1; q < 4; q++)
          gaps[q - 1] = get_quarter (now, q) - get_quarter (now, q - 1) - get_quarter (begun[1], q)
                        + get_quarter (ended[1], q);
        if (!is_plausible_sum (gaps, 3, has_before ? apart : G_MAXUINT))
          continue;
        if (has_before)
          add_terms (self, &(Terms){{before, begun[1], ended[1], now}, {1, 1, -1, -1}, 4});
        else
          add_opening (self, begun[1], ended[1], now);
        if (has_before && (begun[0] != NULL || ended[0] != NULL))
          add_opening (self, begun[0], ended[0], before);
      }
}

/* @indicators is NULL unless the rows are the indicators other than percentages. */
static void
add_years (Sums *self,
           const SafeguardListing *listing,
           Count *const *grid,
           const GArray *indicators,
           guint year)
{
  guint height = safeguard_listing_get_n_rows (listing), next = 0;
  g_autofree Count **years = g_new0 (Count *, 2 * (gsize)height + 1);
  g_autofree gboolean *may_be_open = g_new0 (gboolean, height + 1);

  for (guint row = 0; row < height; row++)
    {
      const SafeguardYearIndicator *one = NULL;

      while (indicators != NULL && (one == NULL || one->kind == SAFEGUARD_INDICATOR_PERCENT))
        one = &g_array_index (indicators, SafeguardYearIndicator, next++);
      may_be_open[row] = one == NULL || one->kind == SAFEGUARD_INDICATOR_ON_THE_DAY;
      for (guint i = 0; i < 2; i++)
        {
          Count *count = years[2 * row + i] = grid[listing->columns->len * row + 1 + i];

          if (count == NULL)
            {
              may_be_open[row]
                  &= i == 0 || safeguard_listing_get_cell (listing, row, 2)->has_number;
              continue;
            }
          count->fellows = self->activity[i];
          count->is_indicator = one != NULL;
          count->is_yearly_total
              = one != NULL
                && safeguard_year_indicator_get_figure (one, (SafeguardQuarter){year - 1 + i, 4})
                       .has_yearly_total;
          count->is_on_the_day = one != NULL && one->kind == SAFEGUARD_INDICATOR_ON_THE_DAY;
          g_ptr_array_insert (count->fellows, one != NULL ? -1 : 0, count);
          for (guint q = 0; one != NULL && q < 4; q++)
            {
              SafeguardYearFigure figure = safeguard_year_indicator_get_figure (
                  one, (SafeguardQuarter){year - 1 + i, q + 1});

              count->quarters[q] = !count->is_yearly_total && figure.state == SAFEGUARD_FIGURE_GIVEN
                                       ? figure.value
                                       : NAN;
            }
        }
    }
  for (guint row = 0; row < height; row++)
    if (may_be_open[row] && (years[2 * row] != NULL || years[2 * row + 1] != NULL))
      add_turnovers (self, years, height, row,
                     years[2 * row] != NULL
                         || safeguard_listing_get_cell (listing, row, 1)->has_number);
}

/* --- all tables */

static void
add_table (Sums *self,
           const SafeguardYearlyReport *report,
           const SafeguardReportTable *table,
           const GPtrArray *internal,
           GPtrArray *with_totals)
{
  const SafeguardListing *listing = table->listing;
  guint height = safeguard_listing_get_n_rows (listing), width = listing->columns->len;
  g_autofree Count **grid = g_new0 (Count *, (gsize)height * width + 1);
  /* A board paper compares two quarters as the yearly report compares two years. */
  gboolean has_quarters = safeguard_report_is_board_paper (report);
  gboolean has_years
      = has_quarters
        || (width == 3 && g_str_equal (safeguard_report_get_column (listing, 1)->id, "last_year"));

  for (guint i = 0; i < height * width; i++)
    {
      const char *label = safeguard_listing_get_cell (listing, i / width, 0)->text;

      if (table->safe_rows == NULL || label == NULL
          || g_hash_table_lookup (table->safe_rows, label) == NULL)
        grid[i] = add_count (self, listing, i, internal);
    }
  /* Each audit has its own cases. */
  if (g_str_equal (listing->id, "audits"))
    {
      for (guint row = 0; row < height; row++)
        add_pairs (self, &grid[row * width], width);
      return;
    }
  if (has_years)
    add_years (self, listing, grid,
               report->records != NULL && !has_quarters && g_str_equal (listing->id, "activity")
                   ? report->records->indicators
                   : NULL,
               report->year);
  for (guint column = 1; has_years && column <= 2; column++)
    add_named_parts (self, &grid[column], height, width);
  for (guint i = 0; i < height * width; i++)
    {
      guint row = i / width, column = i % width;

      if (grid[i] == NULL)
        continue;
      g_ptr_array_add (table->ends_in_total ? with_totals : self->lists[!has_years || column == 2],
                       grid[i]);
      add_runs (self, &grid[i], -(gssize)width, row, table->ends_in_total && row == height - 1);
      add_runs (self, &grid[i], width, height - 1 - row, FALSE);
      if (has_years)
        continue;
      add_runs (self, &grid[i], -1, column, FALSE);
      add_runs (self, &grid[i], 1, width - 1 - column, FALSE);
    }
}

Sums *
safeguard_report_sums_new (const SafeguardYearlyReport *report,
                           const GArray *tables,
                           const GPtrArray *internal)
{
  Sums *self = g_new (Sums, 1);
  g_autoptr (GPtrArray) with_totals = g_ptr_array_new ();

  *self = (Sums){safeguard_disclosure_new (SAFEGUARD_DEFAULT_THRESHOLD),
                 g_ptr_array_new_with_free_func (g_free),
                 {g_ptr_array_new (), g_ptr_array_new ()},
                 {g_ptr_array_new (), g_ptr_array_new ()}};
  for (guint i = 0; i < tables->len; i++)
    add_table (self, report, &g_array_index (tables, SafeguardReportTable, i), internal,
               with_totals);
  for (guint i = 0; i < with_totals->len; i++)
    add_repeats (self, with_totals->pdata[i]);
  for (guint i = 0; i < 2; i++)
    add_pairs (self, (Count **)self->lists[i]->pdata, self->lists[i]->len);
  for (guint i = 0; i < 2 && has_hidden_count (self) && !safeguard_report_sums_are_spent (self);
       i++)
    add_long_sums (self, self->activity[i]);

  return self;
}

void
safeguard_report_sums_free (Sums *self)
{
  for (guint i = 0; i < 2; i++)
    {
      g_ptr_array_unref (self->lists[i]);
      g_ptr_array_unref (self->activity[i]);
    }
  g_ptr_array_unref (self->counts);
  safeguard_disclosure_free (self->disclosure);
  g_free (self);
}
