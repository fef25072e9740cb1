/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Identifies a table's kind and each column's field from the headings, the values and the sheet's
 * name. */
#include "safeguard-office-private.h"

#include <string.h>

#define MIN_FIT 0.47
#define MIN_SCORE 3.0
/* Kinds that score within this of each other cannot be told apart. */
#define TOO_CLOSE 0.25

typedef struct
{
  const SafeguardOfficeKind *kind;
  double score;
  guint *fields; /* the position of each column's field, from 1; or 0 */
  double *fits;  /* of each column for each field */
} Trial;

static void
look_at (SafeguardOffice *self,
         const SafeguardOfficeSheet *sheet,
         SafeguardOfficeColumn *column,
         const GPtrArray *sample)
{
  SafeguardOfficeLook *look = &column->look;
  double *shares[] = {&look->day,   &look->number,  &look->code,  &look->mark,
                      &look->scale, &look->product, &look->length};

  for (guint i = 0; i < sample->len; i++)
    {
      const char *text = safeguard_office_cell (sample->pdata[i], column->index);
      gsize length = strlen (text);
      int a, b;

      /* A stroke is the school register's mark for present. */
      text = strcmp (text, "/") == 0 ? "✓" : text;
      if (*safeguard_office_key (self, text) == '\0' || safeguard_office_says ("ditto", text))
        continue;
      look->count++;
      look->length += (double)length;
      if (length > 60)
        continue;

      gboolean is_number = safeguard_office_is_number (text);
      gboolean is_day = !is_number && safeguard_office_is_day (sheet->held, text);
      int count = safeguard_office_read_count (text);
      int scale = MAX (safeguard_office_read_scale ("likelihood", text),
                       safeguard_office_read_scale ("impact", text));

      look->day += is_day || (length > 2 && safeguard_office_says ("no-day", text)) ? 1
                   : is_number && count > 40000 && count < 55000                    ? 0.5
                                                                                    : 0;
      look->number += is_number || (!is_day && g_ascii_isdigit (*text));
      look->code += !is_day && safeguard_office_measure_ref (text) == length;
      look->mark += safeguard_office_read_meaning (safeguard_office_explain (self, sheet, text))
                        != SAFEGUARD_MARK_UNKNOWN
                    || safeguard_office_says ("cancelled", text);
      look->scale += !is_day && scale >= 1 && scale <= 5 && (count < 0 || g_ascii_isdigit (*text));
      look->product += safeguard_office_read_product (text, &a, &b);
    }
  for (guint i = 0; i < G_N_ELEMENTS (shares) && look->count > 0; i++)
    *shares[i] /= look->count;
}

double
safeguard_office_suits (const SafeguardOfficeLook *look, SafeguardOfficeFieldType type)
{
  if (look->count == 0)
    return 0.93;
  switch (type)
    {
    case SAFEGUARD_OFFICE_FIELD_DAY:
      return look->day > 0.3                          ? 1
             : look->mark > 0.5 && look->number < 0.5 ? 0.85
             : look->count < 2 && look->code < 1      ? 0.6
                                                      : 0.35;
    case SAFEGUARD_OFFICE_FIELD_NUMBER:
      return look->number > 0.4 || look->scale > 0.6 || look->product > 0.5 ? 1
             : look->day > 0.6 || look->length > 24                         ? 0.3
                                                                            : 0.65;
    case SAFEGUARD_OFFICE_FIELD_CODE:
      return look->code > 0.6 ? 1 : look->day > 0.6 || look->length > 12 ? 0.3 : 0.7;
    case SAFEGUARD_OFFICE_FIELD_MARK:
      return look->mark > 0.5 && look->number < 0.9 ? 1 : look->number > 0.5 ? 0.3 : 0.7;
    case SAFEGUARD_OFFICE_FIELD_ANY:
      return look->day > 0.8 && look->length < 11 ? 0.9 : 0.99;
    case SAFEGUARD_OFFICE_FIELD_TEXT:
    case SAFEGUARD_OFFICE_FIELD_AGENCY:
    case SAFEGUARD_OFFICE_FIELD_GROUP:
    default:
      return look->day > 0.6 || (look->number > 0.7 && look->length < 12) || look->code > 0.7 ? 0.3
             : type != SAFEGUARD_OFFICE_FIELD_TEXT && look->length > 50                       ? 0.6
                                                                                              : 1;
    }
}

static double
fit_column (SafeguardOffice *self,
            const SafeguardOfficeColumn *column,
            const guint8 *fits,
            const guint8 *with_top,
            const SafeguardOfficeField *field)
{
  double fit
      = MAX (fits[field->index], with_top[field->index] >= 90 ? with_top[field->index] : 0) / 100.0;

  return fit < MIN_FIT ? 0 : fit * safeguard_office_suits (&column->look, field->type);
}

static void
fit_columns (SafeguardOffice *self,
             const SafeguardOfficeTable *table,
             Trial *trial,
             gboolean skips_series)
{
  const GPtrArray *fields = trial->kind->fields;
  gboolean is_risks = strcmp (trial->kind->name, "risks") == 0;

  for (guint c = 0; c < table->columns->len; c++)
    {
      const SafeguardOfficeColumn *column
          = &g_array_index (table->columns, SafeguardOfficeColumn, c);
      const char *mapped = safeguard_office_get_mapped_column (self, table, trial->kind, column);
      const guint8 *fits = safeguard_office_fits (self, column->heading);
      const guint8 *with_top
          = *column->top == '\0'
                ? fits
                : safeguard_office_fits (
                      self, safeguard_office_print (self, "%s %s", column->top, column->heading));
      gboolean is_unused = (skips_series && column->is_series)
                           || (safeguard_office_says ("unused", column->heading)
                               && trial->kind == safeguard_office_find_kind ("actions"));
      /* Of the scores before and after controls, the second counts. */
      double trust = is_risks && column->look.number > 0.5
                             && (safeguard_office_mentions ("not-current", column->top)
                                 || safeguard_office_mentions ("earlier", column->top))
                         ? 0.7
                         : 1;

      for (guint f = 0; f < fields->len; f++)
        {
          const SafeguardOfficeField *field = fields->pdata[f];

          trial->fits[c * fields->len + f]
              = mapped != NULL ? (strcmp (mapped, field->name) == 0 ? 1.1 : 0)
                : is_unused    ? 0
                               : trust * fit_column (self, column, fits, with_top, field);
        }
    }
}

static gboolean
is_free (const Trial *trial, const guint *holders, guint f)
{
  return holders[f] == 0 || ((SafeguardOfficeField *)trial->kind->fields->pdata[f])->has_many;
}

/* Assigns the best matches first. A leftover column may move another to its second choice, which is
 * how "Date for completion" and "Completion date" are distinguished. */
static void
assign (Trial *trial, guint n_columns)
{
  guint n = trial->kind->fields->len;
  g_autofree guint *holders = g_new0 (guint, n);

  for (;;)
    {
      guint best = G_MAXUINT;

      for (guint i = 0; i < n_columns * n; i++)
        if (trial->fits[i] >= MIN_FIT && trial->fields[i / n] == 0
            && is_free (trial, holders, i % n)
            && (best == G_MAXUINT || trial->fits[i] > trial->fits[best]))
          best = i;
      if (best == G_MAXUINT)
        break;
      trial->fields[best / n] = best % n + 1;
      holders[best % n] = best / n + 1;
    }
  for (guint i = 0; i < n_columns * n; i++)
    for (guint g = 0; g < n && trial->fields[i / n] == 0 && trial->fits[i] >= 0.75; g++)
      {
        guint f = i % n, holder = holders[f] - 1;

        if (holders[f] != 0 && g != f && holders[g] == 0 && trial->fits[holder * n + f] <= 1
            && trial->fits[holder * n + g] >= trial->fits[holder * n + f] - 0.15)
          {
            trial->fields[holder] = g + 1;
            trial->fields[i / n] = f + 1;
            holders[g] = holder + 1;
            holders[f] = i / n + 1;
          }
      }
}

/* How strongly the title, sheet name or file name suggests a kind, from 0 to 1. */
static double
fit_names (SafeguardOffice *self,
           const SafeguardOfficeTable *table,
           const SafeguardOfficeKind *kind)
{
  const SafeguardOfficeSheet *sheet = table->sheet;
  double best = sheet->is_alone ? safeguard_office_fits (self, sheet->stem)[kind->index] : 0;

  if (sheet->sheet != NULL)
    best = MAX (best, safeguard_office_fits (self, sheet->sheet)[kind->index]);
  for (guint i = 0; i < MIN (table->titles->len, 2); i++)
    best = MAX (best, safeguard_office_fits (self, table->titles->pdata[i])[kind->index]
                          * (i == 0 ? 1.1 : 0.8));

  return best < 55 ? 0 : best / 100;
}

static gboolean
takes_series (const SafeguardOfficeKind *kind,
              const SafeguardOfficeTable *table,
              const char *series_of)
{
  return series_of != NULL && strcmp (kind->name, series_of) == 0;
}

static void
try_kind (SafeguardOffice *self,
          const SafeguardOfficeTable *table,
          const char *series_of,
          Trial *trial)
{
  const GPtrArray *fields = trial->kind->fields;
  gboolean has_series = takes_series (trial->kind, table, series_of);
  gboolean is_risks = strcmp (trial->kind->name, "risks") == 0;
  g_autofree gboolean *is_found = g_new0 (gboolean, fields->len);
  guint n_named = 0, n_scales = 0, n_left = 0;

  trial->fields = g_new0 (guint, table->columns->len);
  trial->fits = g_new0 (double, table->columns->len * fields->len);
  fit_columns (self, table, trial, has_series);
  assign (trial, table->columns->len);
  trial->score = 3 * fit_names (self, table, trial->kind) + (has_series ? 4 : 0);
  for (guint c = 0; c < table->columns->len; c++)
    {
      const SafeguardOfficeColumn *column
          = &g_array_index (table->columns, SafeguardOfficeColumn, c);
      guint f = trial->fields[c];

      if (f != 0)
        {
          double fit = trial->fits[c * fields->len + f - 1];

          trial->score += is_found[f - 1]
                              ? 0.2
                              : ((SafeguardOfficeField *)fields->pdata[f - 1])->weight * fit * fit;
          is_found[f - 1] = TRUE;
          n_named += fit > 0.65 ? 1 : 0;
        }
      else if (has_series && column->is_series)
        n_named++;
      else if (*column->heading != '\0')
        n_left++;
      if (f == 0)
        n_scales += column->look.product > 0.6                           ? 2
                    : column->look.scale > 0.9 && column->look.count > 1 ? 1
                                                                         : 0;
    }
  trial->score -= 0.35 * MIN (n_left, 8);
  trial->score += is_risks && n_scales >= 2 ? 3.5 : 0;
  for (guint f = 0; f < fields->len; f++)
    if (((SafeguardOfficeField *)fields->pdata[f])->is_needed && !is_found[f])
      trial->score -= 1.5;
  if (n_named < 2 && fit_names (self, table, trial->kind) < 0.8)
    trial->score = MIN (trial->score, MIN_SCORE - 1);
  if (n_named == 0)
    trial->score = MIN (trial->score, 0);
}

static gboolean
heads_a_meeting (const SafeguardOfficeSheet *sheet, const SafeguardOfficeColumn *column)
{
  /* 1 and 0 below a quarter are figures. */
  if (column->look.number > 0 && safeguard_office_mentions ("quarter", column->heading))
    return FALSE;

  return safeguard_office_is_day (sheet->held, column->heading)
         || safeguard_office_is_day (sheet->held, column->top)
         || (*column->heading != '\0'
             && safeguard_office_measure_ref (column->heading) == strlen (column->heading)
             && !safeguard_office_is_number (column->heading));
}

static gboolean
has_marks (const SafeguardOfficeColumn *column)
{
  return column->look.mark > 0.6 && column->look.day < 0.9 && column->look.length < 24;
}

static gboolean
heads_a_quarter (const SafeguardOfficeSheet *sheet, const SafeguardOfficeColumn *column)
{
  SafeguardDayContext context = {.held = sheet->held};
  SafeguardQuarter quarter;

  return (column->look.day < 0.3 || column->look.length < 9 || column->look.number > 0.3)
         && (column->look.length < 20 || column->look.number > 0)
         && ((safeguard_office_is_day (sheet->held, column->heading)
              && safeguard_office_read_quarter (column->heading, &context, &quarter))
             || (safeguard_office_is_day (sheet->held, column->top)
                 && safeguard_office_find_year (column->heading) != 0));
}

static gboolean
heads_a_year (const SafeguardOfficeSheet *sheet, const SafeguardOfficeColumn *column)
{
  return column->look.number > 0.5 && safeguard_office_find_year (column->heading) != 0;
}

static gboolean
heads_an_agency (const SafeguardOfficeSheet *sheet, const SafeguardOfficeColumn *column)
{
  return *column->heading != '\0' && has_marks (column)
         && !safeguard_office_is_usual_heading (column->heading)
         && !safeguard_office_says ("total", column->heading);
}

static gboolean
heads_an_indicator (const SafeguardOfficeSheet *sheet, const SafeguardOfficeColumn *column)
{
  return column->look.number > 0.3 && strlen (column->heading) > 3
         && !safeguard_office_says ("total", column->heading);
}

static gboolean
heads_a_question (const SafeguardOfficeSheet *sheet, const SafeguardOfficeColumn *column)
{
  return (column->look.number > 0 || column->look.count == 0) && column->look.length < 10
         && strlen (column->heading) > 8 && !safeguard_office_is_usual_heading (column->heading);
}

static guint
mark_series (SafeguardOfficeTable *table,
             gboolean (*heads) (const SafeguardOfficeSheet *, const SafeguardOfficeColumn *))
{
  guint n = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      column->is_series = heads (table->sheet, column);
      n += column->is_series ? 1 : 0;
    }

  return n;
}

/* The kind of table that has a series of columns like these, or NULL for a plain list. */
static const char *
find_series (SafeguardOffice *self, SafeguardOfficeTable *table, const GPtrArray *sample)
{
  const SafeguardOfficeColumn *first = &g_array_index (table->columns, SafeguardOfficeColumn, 0);
  guint n_columns = table->columns->len, n_marked = 0, n_filled = 0;
  gboolean has_days = FALSE;

  mark_series (table, heads_a_meeting);
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      n_filled += column->is_series && column->look.count > 0 ? 1 : 0;
      n_marked += column->is_series && has_marks (column) ? 1 : 0;
      has_days |= column->look.day > 0.6 || (column == first && column->look.code > 0.9);
    }
  table->shape = SAFEGUARD_SHAPE_DAYS_ACROSS;
  if (n_marked * 2 > n_filled)
    return "attendance";

  guint n_quarters = mark_series (table, heads_a_quarter);

  if (n_quarters > 0 && n_quarters < n_columns)
    return "figures";
  if (mark_series (table, heads_a_year) > 0 && n_columns <= 8)
    return "agencies";
  table->shape = SAFEGUARD_SHAPE_NAMES_ACROSS;

  guint n_agencies = mark_series (table, heads_an_agency);

  if (has_days && n_agencies >= 2 && n_agencies * 2 >= n_columns - 1)
    {
      /* An agency counts even if it has not attended yet. */
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
        column->is_series |= *column->heading != '\0' && column->look.mark > 0.3
                             && !safeguard_office_is_usual_heading (column->heading)
                             && !safeguard_office_says ("total", column->heading);
      return "attendance";
    }

  const SafeguardOfficeField *period
      = safeguard_office_find_field (safeguard_office_find_kind ("figures"), "period");

  if (first->look.day > 0.8 && safeguard_office_fits (self, first->heading)[period->index] >= 98
      && mark_series (table, heads_an_indicator) >= MAX (n_columns - 1, 2))
    {
      g_array_index (table->columns, SafeguardOfficeColumn, 0).is_series = FALSE;
      return "figures";
    }

  /* The responses to a form: who answers, for which quarter, and a column for each question. */
  gboolean has_period = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    has_period |= column->look.day > 0.8
                  && safeguard_office_fits (self, column->heading)[period->index] >= 50;

  guint n_questions = mark_series (table, heads_a_question);

  return has_period && n_questions >= 4 && n_questions * 2 > n_columns ? "figures" : NULL;
}

static void
clear_trial (gpointer data)
{
  g_free (((Trial *)data)->fields);
  g_free (((Trial *)data)->fits);
}

static int
compare_trials (gconstpointer a, gconstpointer b)
{
  double difference = ((const Trial *)b)->score - ((const Trial *)a)->score;

  return (difference > 0) - (difference < 0);
}

void
safeguard_office_recognise (SafeguardOffice *self,
                            SafeguardOfficeTable *table,
                            const GPtrArray *sample)
{
  const GPtrArray *kinds = safeguard_office_get_kinds ();
  const char *mapped = safeguard_office_get_mapped_table (self, table);
  g_autoptr (GArray) trials = g_array_new (FALSE, FALSE, sizeof (Trial));

  g_array_set_clear_func (trials, clear_trial);
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    look_at (self, table->sheet, column, sample);

  const char *series_of = find_series (self, table, sample);
  /* Marks below days are attendance, whatever else the headings say. */
  gboolean is_certain = mapped != NULL || g_strcmp0 (series_of, "attendance") == 0;
  const char *only = mapped != NULL ? mapped : series_of;

  for (guint i = 0; i < kinds->len; i++)
    {
      Trial trial = {kinds->pdata[i]};

      if (is_certain && strcmp (only, trial.kind->name) != 0)
        continue;
      try_kind (self, table, series_of, &trial);
      g_array_append_val (trials, trial);
    }
  table->is_mapped = mapped != NULL;
  table->is_left_out = trials->len == 0;
  table->score = is_certain ? 10 : 0;
  if (trials->len == 0)
    return;
  g_array_sort (trials, compare_trials);

  const Trial *best = &g_array_index (trials, Trial, 0);

  table->score = MAX (table->score, best->score);
  if (table->score < MIN_SCORE)
    return;
  table->kind = best->kind;
  table->is_named_as_kind = fit_names (self, table, best->kind) >= 0.8;
  table->rival = trials->len > 1 && best[1].score > best->score - TOO_CLOSE ? best[1].kind : NULL;
  if (!takes_series (best->kind, table, series_of))
    table->shape = SAFEGUARD_SHAPE_LIST;
  for (guint c = 0; c < table->columns->len; c++)
    {
      SafeguardOfficeColumn *column = &g_array_index (table->columns, SafeguardOfficeColumn, c);

      column->is_series &= table->shape != SAFEGUARD_SHAPE_LIST;
      column->is_mapped
          = safeguard_office_get_mapped_column (self, table, best->kind, column) != NULL;
      if (best->fields[c] != 0)
        column->field = best->kind->fields->pdata[best->fields[c] - 1];
    }
}
