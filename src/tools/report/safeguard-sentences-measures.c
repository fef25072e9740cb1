/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares a sentence with the tables, and with earlier sentences, that give the same measure.
 *
 * A measure is identified by its key: the sorted words of a clause or a label, without the words
 * that add no meaning. Any other word, such as "police" or "repeat", makes it another measure. */
#include "safeguard-sentences-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-compare-private.h"

/* These limits keep the work for each sentence constant. */
#define MAX_SERIES 16
#define MAX_YEARS 16
/* A figure that is further than this from another probably counts something else. */
#define MAX_DIFFERENCE 0.15

#define NEUTRAL                                                                                    \
  "a|an|the|of|in|on|at|as|to|by|for|with|from|there|we|our|it|this|that|which|is|are|was|were|"   \
  "has|have|had|been|saw|number|numbers|count|total|overall|year|end|ending|march|31|31st|"        \
  "received|recorded|made|completed|held|subject|during|young|people|partnership|slight|slightly|" \
  "small|sharp|sharply|significant|significantly|represents|last|previous|since|than|compared|"    \
  "table|(|)|:|-|*"
#define MEASURES                                                                                   \
  "child|referral|contact|enquiry|assessment|conference|plan|episode|notification|allegation|"     \
  "incident|review|dispute|escalation|death|consultation"
#define CLAUSE_ENDS ",|;|and|but|however|while|whilst|compared"

/* One row or column of a table, with a figure for each year in order. */
typedef struct
{
  guint table; /* its index among the grids */
  guint n;
  struct
  {
    int year; /* as in SafeguardProseToken */
    SafeguardProseToken figure;
    SafeguardCellPlace at;
  } points[] __attribute__ ((counted_by (n)));
} Series;

typedef struct
{
  SafeguardProseToken figure;
  const SafeguardPassage *passage;
} Mention;

struct _SafeguardMeasures
{
  GPtrArray *series;
  GHashTable *by_key;   /* to a GPtrArray of Series */
  GHashTable *by_ratio; /* "table|171", to a Series whose last figure is 171% of an earlier one */
  GHashTable *mentions; /* "year|key", to the first Mention */
  int latest_year;
};

/* --- keys */

static char *
to_singular (const char *word)
{
  gsize length = strlen (word);

  if (g_str_has_prefix (word, "children"))
    return g_strdup ("child");
  if (length > 4 && g_str_has_suffix (word, "ies"))
    return g_strdup_printf ("%.*sy", (int)length - 3, word);

  return g_strndup (word, length - (length > 3 && word[length - 1] == 's'));
}

/* Returns the key of the tokens from @from and before @to: "" if they are all neutral, and NULL if
 * they do not name a measure. (transfer full) */
static char *
make_key (const SafeguardSentence *sentence, int from, int to)
{
  g_autoptr (GPtrArray) words = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) key = g_string_new (" ");

  for (int i = from; i < to; i++)
    if (safeguard_sentence_is (sentence, i, "social")
        && safeguard_sentence_is (sentence, i + 1, "care"))
      i++;
    else if (sentence->tokens[i].kind == SAFEGUARD_PROSE_DURATION)
      return NULL;
    else if (sentence->tokens[i].kind == SAFEGUARD_PROSE_WORD && sentence->tokens[i].direction == 0
             && !safeguard_sentence_is (sentence, i, NEUTRAL "|" CLAUSE_ENDS "|s")
             && !safeguard_sentence_is (sentence, i - 1, "table"))
      g_ptr_array_add (words, to_singular (sentence->tokens[i].word));
  if (words->len == 0)
    return g_strdup ("");
  g_ptr_array_sort (words, safeguard_compare_strings);
  for (guint i = 0; i < words->len; i++)
    if (i == 0 || strcmp (words->pdata[i], words->pdata[i - 1]) != 0)
      g_string_append_printf (key, "%s ", (const char *)words->pdata[i]);
  /* "Children" alone could be any children. */
  if (!safeguard_label_has (key->str, MEASURES) || strcmp (key->str, " child ") == 0)
    return NULL;
  /* "Referrals to children's social care" are "referrals". */
  if (safeguard_label_has (key->str, "referral|contact|conference"))
    g_string_replace (key, " child ", " ", 1);

  return g_strdup (key->str);
}

/* --- tables */

static void
add_key (SafeguardMeasures *self, SafeguardSentence *scratch, const char *label, Series *series)
{
  safeguard_sentence_read (scratch, label);
  /* A number in a label, as in "Children 5 and over", is part of its meaning. */
  for (int i = 0; i < scratch->n; i++)
    if (scratch->tokens[i].kind > SAFEGUARD_PROSE_YEAR || scratch->tokens[i].direction != 0)
      return;

  g_autofree char *key = make_key (scratch, 0, scratch->n);

  if (key == NULL || *key == '\0')
    return;

  GPtrArray *list = g_hash_table_lookup (self->by_key, key);

  if (list == NULL)
    g_hash_table_insert (self->by_key, g_steal_pointer (&key), list = g_ptr_array_new ());
  if (list->len <= MAX_SERIES && !g_ptr_array_find (list, series, NULL))
    g_ptr_array_add (list, series);
}

static char *
make_ratio_key (guint table, double percentage)
{
  return g_strdup_printf ("%u|%.0f", table, floor (percentage));
}

static void
add_ratios (SafeguardMeasures *self, Series *series)
{
  for (guint i = 0; i + 1 < series->n; i++)
    {
      double from = series->points[i].figure.value, to = series->points[series->n - 1].figure.value;

      if (from > 0 && to > from)
        g_hash_table_insert (self->by_ratio, make_ratio_key (series->table, 100 * to / from),
                             series);
    }
}

/* Whether a column (or row) is for a year and nothing more, unlike "2025-26 target". */
static gboolean
is_plain_year (SafeguardSentence *scratch, const SafeguardFigureLine *lane)
{
  if (lane->year <= SAFEGUARD_FIGURES_THIS_YEAR)
    return FALSE;
  safeguard_sentence_read (scratch, lane->words);

  g_autofree char *key = make_key (scratch, 0, scratch->n);

  return key != NULL && *key == '\0';
}

static void
add_table (SafeguardMeasures *self,
           SafeguardSentence *scratch,
           const SafeguardFigures *table,
           guint index,
           guint way)
{
  guint lanes[MAX_YEARS], n_lanes = 0;
  const SafeguardFigureLine *years = table->lines[1 - way];

  for (guint j = 0; j < table->n[1 - way] && n_lanes < MAX_YEARS; j++)
    if (is_plain_year (scratch, &years[j]))
      {
        guint at = n_lanes++;

        for (; at > 0 && years[lanes[at - 1]].year > years[j].year; at--)
          lanes[at] = lanes[at - 1];
        lanes[at] = j;
      }
  for (guint i = 0; i < table->n[way] && n_lanes > 0; i++)
    {
      const SafeguardFigureLine *line = &table->lines[way][i];

      if (line->is_percent || line->is_change || !line->has_figures)
        continue;

      Series *series = g_malloc0 (sizeof (Series) + n_lanes * sizeof series->points[0]);

      series->table = index;
      g_ptr_array_add (self->series, series);
      for (guint j = 0; j < n_lanes; j++)
        {
          const SafeguardCellFigure *cell = safeguard_figures_get (table, way, i, lanes[j]);
          const SafeguardFigureLine *lane = &years[lanes[j]];
          double slack = cell->is_whole ? 0 : cell->slack;
          SafeguardCellPlace at = table->grid->at;

          if (!cell->is_known || cell->is_percent || cell->is_money)
            continue;
          at.row += (way == 0 ? line : lane)->place;
          at.column += (way == 0 ? lane : line)->place;

          guint last = series->n++;

          series->points[last].year = lane->year / 2 + (lane->year % 2 == 0);
          series->points[last].at = at;
          series->points[last].figure
              = (SafeguardProseToken){SAFEGUARD_PROSE_COUNT, .value = cell->value,
                                      .low = cell->value - slack, .high = cell->value + slack};
          self->latest_year = MAX (self->latest_year, series->points[last].year);
        }
      if (series->n == 0)
        continue;

      g_autofree char *titled = g_strconcat (table->title.words, line->words, (char *)NULL);

      add_key (self, scratch, line->words, series);
      add_key (self, scratch, titled, series);
      add_ratios (self, series);
    }
}

SafeguardMeasures *
safeguard_measures_new (const GPtrArray *grids, GStringChunk *texts)
{
  SafeguardMeasures *self = g_new0 (SafeguardMeasures, 1);
  g_autofree SafeguardSentence *scratch = g_new0 (SafeguardSentence, 1);

  self->series = g_ptr_array_new_with_free_func (g_free);
  self->by_key
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
  self->by_ratio = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->mentions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (guint i = 0; i < grids->len; i++)
    if (!((const SafeguardGrid *)grids->pdata[i])->is_last_year)
      {
        SafeguardFigures *table = safeguard_figures_read (grids->pdata[i], texts, NULL);

        for (guint way = 0; way < 2; way++)
          add_table (self, scratch, table, i, way);
        safeguard_figures_free (table);
      }

  return self;
}

void
safeguard_measures_free (SafeguardMeasures *self)
{
  g_hash_table_unref (self->mentions);
  g_hash_table_unref (self->by_ratio);
  g_hash_table_unref (self->by_key);
  g_ptr_array_unref (self->series);
  g_free (self);
}

/* --- sentences */

typedef struct
{
  const char *key;
  const GPtrArray *series;                /* the tables' figures for the key, or NULL */
  const SafeguardProseToken *year, *base; /* of the figure, and that a change is from; or NULL */
  int count, word;                        /* the figure and the word such as "rose", or -1 */
  gboolean has_size, is_year_unclear;
} Claim;

static gboolean
is_in_year (const SafeguardProseToken *year, int value)
{
  return year == NULL || (value >= year->low && value <= year->high);
}

static gboolean
is_close (const SafeguardProseToken *a, const SafeguardProseToken *b)
{
  return fabs (a->value - b->value) <= MAX_DIFFERENCE * b->value;
}

/* Returns whether a table has this measure for the year, and sets @agrees if it has the figure. */
static gboolean
compare_count_with_tables (SafeguardSentence *sentence, const Claim *claim, gboolean *agrees)
{
  const SafeguardProseToken *count = &sentence->tokens[claim->count], *other = NULL;
  const SafeguardCellPlace *at = NULL;

  for (guint i = 0; claim->series != NULL && i < claim->series->len; i++)
    {
      const Series *series = claim->series->pdata[i];

      for (guint j = 0; j < series->n; j++)
        if (is_in_year (claim->year, series->points[j].year))
          {
            const SafeguardProseToken *figure = &series->points[j].figure;

            *agrees |= safeguard_prose_token_allows (count, figure->low, figure->high);
            if (is_close (count, figure) && (claim->year != NULL || j + 1 == series->n))
              {
                other = figure;
                at = &series->points[j].at;
              }
          }
    }
  if (other != NULL && !*agrees && !claim->is_year_unclear)
    {
      g_autofree char *place = safeguard_cell_place_to_text (at);

      safeguard_sentence_report (sentence, claim->count, "repeated", "the figure is %s in %s",
                                 safeguard_sentence_format (sentence, other->value, other->kind, 0),
                                 place);
    }

  return other != NULL || *agrees;
}

static void
compare_count_with_sentences (SafeguardMeasures *self,
                              SafeguardSentence *sentence,
                              const Claim *claim)
{
  const SafeguardProseToken *count = &sentence->tokens[claim->count];
  const SafeguardProseToken *year = claim->year;

  /* Small counts, such as "10 reviews", are often of different things. */
  if (claim->is_year_unclear || (year == NULL && count->value < 100))
    return;

  g_autofree char *key
      = g_strdup_printf ("%d|%s",
                         year == NULL ? self->latest_year
                                      : (int)(year->low == year->high ? year->value : -year->value),
                         claim->key);
  const Mention *first = g_hash_table_lookup (self->mentions, key);

  if (first == NULL)
    {
      const Mention mention = {*count, sentence->passage};

      g_hash_table_insert (self->mentions, g_steal_pointer (&key),
                           g_memdup2 (&mention, sizeof mention));
    }
  else if (is_close (count, &first->figure) && (year != NULL || first->passage != sentence->passage)
           && !safeguard_prose_token_allows (count, first->figure.low, first->figure.high))
    {
      g_autofree char *place = safeguard_passage_describe_place (first->passage);

      safeguard_sentence_report (sentence, claim->count, "repeated", "the figure is %.*s in %s",
                                 (int)(first->figure.end - first->figure.start),
                                 first->figure.start, place);
    }
}

static gboolean
is_next_to (const SafeguardSentence *sentence, const Series *series)
{
  return series->table + 1 == sentence->passage->n_tables_before
         || series->table == sentence->passage->n_tables_before;
}

/* Returns the token that the change between two figures makes wrong, or -1. */
static int
find_wrong_token (const SafeguardSentence *sentence,
                  int word,
                  const SafeguardProseToken *from,
                  const SafeguardProseToken *to)
{
  if ((to->value - from->value) * sentence->tokens[word].direction < 0)
    return word;
  for (int i = 0; i < sentence->n; i++)
    if (sentence->tokens[i].change == word
        && (sentence->tokens[i].kind == SAFEGUARD_PROSE_COUNT
            || sentence->tokens[i].kind == SAFEGUARD_PROSE_PERCENT)
        && !safeguard_prose_token_is_change (&sentence->tokens[i], from, to))
      return i;

  return -1;
}

static void
report_change (SafeguardSentence *sentence, int i, const Series *series, guint from, guint to)
{
  g_autofree char *place = safeguard_cell_place_to_text (&series->points[to].at);

  safeguard_sentence_report (
      sentence, i, sentence->tokens[i].direction != 0 ? "direction" : "change", "%s (see %s)",
      safeguard_sentence_describe_change (sentence, i, &series->points[from].figure,
                                          &series->points[to].figure),
      place);
}

/* Without its own figure, a sentence is compared only with the tables just before and after it. */
static void
compare_change_with_tables (SafeguardSentence *sentence,
                            const Claim *claim,
                            gboolean has_same_count)
{
  const Series *found = NULL;
  guint found_from = 0, found_to = 0;
  int wrong = -1;

  for (guint i = 0; claim->series != NULL && i < claim->series->len; i++)
    {
      const Series *series = claim->series->pdata[i];

      for (guint to = 1; to < series->n; to++)
        for (guint from = 0; from < to && is_in_year (claim->year, series->points[to].year); from++)
          {
            int token = find_wrong_token (sentence, claim->word, &series->points[from].figure,
                                          &series->points[to].figure);

            /* A direction in a given year is from the year before. */
            if (!is_in_year (claim->base, series->points[from].year)
                || (claim->year != NULL && claim->base == NULL && !claim->has_size
                    && from + 1 < to))
              continue;
            if (token < 0)
              return;
            if ((has_same_count || is_next_to (sentence, series))
                && (claim->base != NULL
                    || series->points[from].year + 1 == series->points[to].year))
              {
                found = series;
                found_from = from;
                found_to = to;
                wrong = token;
              }
          }
    }
  if (found != NULL)
    report_change (sentence, wrong, found, found_from, found_to);
}

/* A common mistake is to call 457 / 267 "an increase of 171%". The exact match with a nearby table
 * identifies the row, even if the sentence gives it another name. */
static void
check_ratio (SafeguardMeasures *self, SafeguardSentence *sentence, int i)
{
  const SafeguardProseToken *size = &sentence->tokens[i];
  guint next = sentence->passage->n_tables_before;

  if (size->is_approximate || size->value <= 100 || fmod (size->value, 50) == 0)
    return;
  for (guint table = next - (next > 0); table <= next; table++)
    for (int below = 0; below < 2; below++)
      {
        g_autofree char *key = make_ratio_key (table, size->value - below);
        g_autofree char *correct = make_ratio_key (table, size->value + 100 - below);
        const Series *series = g_hash_table_lookup (self->by_ratio, key);

        if (g_hash_table_contains (self->by_ratio, correct))
          return;
        for (guint from = 0; series != NULL && from + 1 < series->n; from++)
          {
            double ratio = 100 * series->points[series->n - 1].figure.value
                           / MAX (series->points[from].figure.value, 1e-9);

            if (safeguard_prose_token_allows (size, ratio, ratio))
              report_change (sentence, i, series, from, series->n - 1);
          }
      }
}

/* Reads the clause that starts at @from, and returns its end. A clause with no figure or change,
 * such as "In the north,", is read with the next one. */
static int
read_clause (const SafeguardSentence *sentence, int from, Claim *claim, gboolean *is_simple)
{
  int end = from;

  *is_simple = TRUE;
  for (; end < sentence->n; end++)
    {
      const SafeguardProseToken *token = &sentence->tokens[end];

      if ((claim->count >= 0 || claim->word >= 0 || !*is_simple)
          && safeguard_sentence_is (sentence, end, CLAUSE_ENDS))
        break;
      claim->has_size |= token->change >= 0;
      if (token->direction != 0)
        {
          *is_simple &= claim->word < 0;
          claim->word = end;
        }
      else if (safeguard_sentence_is_value (sentence, end))
        {
          *is_simple &= claim->count < 0 && token->kind == SAFEGUARD_PROSE_COUNT
                        && !safeguard_sentence_is (sentence, end + 1, "of")
                        && !safeguard_sentence_is (sentence, end - 1, "from");
          claim->count = end;
        }
      else if (token->kind == SAFEGUARD_PROSE_YEAR && claim->word >= 0
               && safeguard_sentence_find (sentence, end - 3, end, "since|on|from|than") >= 0)
        claim->base = token;
      else if (token->kind == SAFEGUARD_PROSE_YEAR)
        claim->year = token;
      else if (safeguard_sentence_is (sentence, end, "last|previous|since") && claim->word < 0)
        claim->is_year_unclear = TRUE;
    }
  /* "up 5% compared with 2023-24" */
  if (claim->word >= 0 && safeguard_sentence_is (sentence, end, "compared"))
    {
      if (safeguard_sentence_get_kind (sentence, end + 2) == SAFEGUARD_PROSE_YEAR)
        claim->base = &sentence->tokens[end + 2];
      else
        *is_simple &= safeguard_sentence_find (sentence, end + 2, end + 4, "last|previous") >= 0;
    }

  return end;
}

void
safeguard_measures_check (SafeguardMeasures *self,
                          SafeguardSentence *sentence,
                          gboolean has_both_ends)
{
  g_autofree char *key = NULL;
  const SafeguardProseToken *year = NULL;
  gboolean has_same_count = FALSE, has_count = FALSE, is_year_unclear = FALSE;

  for (int i = 0; i < sentence->n && !has_both_ends; i++)
    if (sentence->tokens[i].kind == SAFEGUARD_PROSE_PERCENT && sentence->tokens[i].change >= 0
        && sentence->tokens[sentence->tokens[i].change].direction > 0)
      check_ratio (self, sentence, i);
  for (int from = 0, end; from < sentence->n; from = end + 1)
    {
      Claim claim = {.year = year, .count = -1, .word = -1, .is_year_unclear = is_year_unclear};
      gboolean is_simple;

      end = read_clause (sentence, from, &claim, &is_simple);

      char *own_key = is_simple ? make_key (sentence, from, end) : NULL;

      year = claim.year;
      is_year_unclear = claim.is_year_unclear;
      /* In "332 plans, an increase of 38%", the second clause is about the first. */
      if (own_key != NULL && *own_key == '\0' && claim.count < 0)
        g_free (own_key);
      else
        {
          g_free (key);
          key = own_key;
          has_same_count = has_count = FALSE;
        }
      if (key == NULL || *key == '\0')
        continue;
      claim.key = key;
      claim.series = g_hash_table_lookup (self->by_key, key);
      if (claim.series != NULL && claim.series->len > MAX_SERIES)
        continue;
      /* A later count is often part of an earlier one, and children counted during a year are more
       * than those counted at its end. */
      if (claim.count >= 0)
        {
          has_count = TRUE;
          if (from == 0
              && !(safeguard_label_has (key, "child")
                   && safeguard_sentence_find (sentence, from, end, "during") >= 0)
              && !compare_count_with_tables (sentence, &claim, &has_same_count))
            compare_count_with_sentences (self, sentence, &claim);
        }
      if (claim.word >= 0 && !has_both_ends && has_count == has_same_count)
        compare_change_with_tables (sentence, &claim, has_same_count);
    }
}
