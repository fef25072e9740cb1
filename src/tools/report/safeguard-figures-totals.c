/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Parts and their totals. A total is right if any usual reading of the table makes it so. */
#include "safeguard-figures-private.h"

#include <math.h>
#include <string.h>

typedef struct
{
  double value, slack, least, most;
  guint n;
  gboolean has_gap; /* a part is empty or suppressed */
} Sum;

typedef struct
{
  guint line, lane;
  Sum parts;
  gboolean is_near;
} Doubt;

static Sum
join (Sum a, Sum b)
{
  if (a.n == 0 || b.n == 0)
    return a.n == 0 ? b : a;

  return (Sum){a.value + b.value,    a.slack + b.slack, MIN (a.least, b.least),
               MAX (a.most, b.most), a.n + b.n,         a.has_gap || b.has_gap};
}

/* Counts are exact; pounds, percentages and fractions were rounded. */
static Sum
sum_of (const SafeguardCellFigure *figure, gboolean is_percent)
{
  gboolean is_exact = figure->is_whole && !figure->is_money && !figure->is_percent && !is_percent;

  return (Sum){figure->value,    is_exact ? 0 : figure->slack, figure->value, figure->value, 1,
               !figure->is_known};
}

static gboolean
fits (Sum parts, Sum total)
{
  return parts.n > 0 && !parts.has_gap
         && fabs (parts.value - total.value) <= parts.slack + total.slack + 1e-6;
}

static gboolean
is_subtotal (const SafeguardFigureLine *line)
{
  return safeguard_label_has (line->words, "subtotal|sub total");
}

/* "Total", and not "Total children in care", which may be a figure of its own. */
static gboolean
is_plain (const SafeguardFigureLine *line)
{
  return is_subtotal (line) || safeguard_label_has (line->words, "grand total")
         || strchr (line->words + 1, ' ')[1] == '\0';
}

static gboolean
stands_aside (const SafeguardFigureLine *line)
{
  return line->is_percent || line->is_mean
         || safeguard_label_has (line->words, "of which|of whom|of these|target|running|"
                                              "cumulative|net|change|difference|variance");
}

/* Whether a total that is not the sum may be something else: a mean, or a share of its own. */
static gboolean
may_not_be_sum (const SafeguardCellFigure *total, const SafeguardFigureLine *lane, Sum parts)
{
  if (total->is_percent || lane->is_percent)
    return lane->is_change || fabs (total->value - 100) > 1e-6 || parts.most > 99;

  return lane->is_mean || lane->is_change
         || (total->value >= parts.least && total->value <= parts.most && !total->is_money
             && (lane->year == 0 || !total->is_whole || parts.slack > 0));
}

static void
add_up (const SafeguardFigures *self, guint way, guint lane, guint *n_right, GArray *doubts)
{
  const SafeguardFigureLine *across = &self->lines[1 - way][lane];
  /* Sums since the last total of any kind, the last subheading, and the last total that was not a
   * subtotal. */
  Sum parts = {0}, headed = {0}, subtotals = {0}, leaves = {0}, totals = {0}, all = {0};
  /* Last year's figure may come before this year's quarters. */
  Sum undated = {0};

  for (guint i = 0; i < self->n[way]; i++)
    {
      const SafeguardFigureLine *line = &self->lines[way][i];
      const SafeguardCellFigure *figure = safeguard_figures_get (self, way, i, lane);
      Sum own = sum_of (figure, across->is_percent);

      /* An empty row may as well be a part that nobody filled in, unless it heads the others. */
      if (line->is_blank && (parts.n == 0 || *line->label == '\0'))
        continue;
      if (stands_aside (line))
        continue;
      if (!line->is_total)
        {
          parts = join (parts, own);
          leaves = join (leaves, own);
          all = join (all, own);
          if (line->year == 0)
            undated = join (undated, own);
          headed = join (headed, own);
          if (line->is_blank)
            headed = (Sum){0};
          continue;
        }

      Sum within = join (subtotals, parts), whole = join (totals, within);
      Sum meant = is_subtotal (line) ? parts : within.n > 0 ? within : whole;
      gboolean is_right
          = figure->is_known
            && (fits (parts, own) || fits (headed, own) || fits (within, own) || fits (leaves, own)
                || fits (whole, own) || fits (all, own) || fits (undated, own));

      if (is_right)
        n_right[i]++;
      else if (figure->is_known && meant.n > 1 && !meant.has_gap
               && !may_not_be_sum (figure, across, meant))
        {
          Doubt doubt = {i, lane, meant, fabs (meant.value - own.value) <= fabs (own.value) / 20};

          g_array_append_val (doubts, doubt);
        }
      if (is_subtotal (line))
        subtotals = join (subtotals, own);
      else
        {
          totals = within.n > 0 ? join (totals, own) : own;
          subtotals = leaves = (Sum){0};
        }
      parts = headed = undated = (Sum){0};
    }
}

void
safeguard_figures_check_totals (SafeguardFigures *self, guint way)
{
  g_autoptr (GArray) doubts = g_array_new (FALSE, FALSE, sizeof (Doubt));
  g_autofree guint *n_right = g_new0 (guint, self->n[way] + 1);
  g_autofree guint *n_wrong = g_new0 (guint, self->n[way] + 1);

  for (guint lane = 0; lane < self->n[1 - way]; lane++)
    add_up (self, way, lane, n_right, doubts);
  for (guint i = 0; i < doubts->len; i++)
    n_wrong[g_array_index (doubts, Doubt, i).line]++;
  SAFEGUARD_ARRAY_FOREACH (const Doubt, doubt, doubts)
    {
      SafeguardCellFigure *total = safeguard_figures_get (self, way, doubt->line, doubt->lane);
      guint right = n_right[doubt->line], wrong = n_wrong[doubt->line];

      /* A total that never adds up is the total of something else. */
      if (right >= wrong
          || ((right > 0 || wrong < 3)
              && (doubt->is_near || is_plain (&self->lines[way][doubt->line]))))
        {
          total->parts = doubt->parts.value;
          safeguard_figures_tell (self, way, doubt->line, doubt->lane, "its parts add up to %s",
                                  safeguard_figures_say (self, total->parts, total));
        }
    }
}
