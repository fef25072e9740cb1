/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Percentages and changes, against the figures from which they are worked out. */
#include "safeguard-figures-private.h"

#include <math.h>
#include <string.h>

/* How many lines are searched on each side. */
#define REACH 8

static const SafeguardCellFigure as_percent = {.slack = 0.5, .is_percent = TRUE};

/* Whether the figure is within @slack of @percent. Without a % sign it may be a workbook's
 * fraction, with at least two decimals. */
static gboolean
shows (const SafeguardCellFigure *figure, double percent, double slack)
{
  return fabs (figure->value - percent) <= figure->slack + slack + 1e-7
         || (!figure->is_percent
             && fabs (figure->value * 100 - percent)
                    <= MIN (figure->slack * 100, 0.5) + slack + 1e-7);
}

static double
get_slack (const SafeguardCellFigure *figure)
{
  return figure->is_whole && !figure->is_percent ? 0 : figure->slack;
}

/* How far the rounding of both can move 100 @part / @whole. */
static double
spread (const SafeguardCellFigure *part, double whole, double whole_slack)
{
  return 100 * (get_slack (part) + fabs (part->value / whole) * whole_slack) / fabs (whole);
}

/* --- percentages */

typedef enum
{
  OF_OTHER,     /* a share of another line */
  REST,         /* the remainder of that line */
  OF_BOTH,      /* of the two together */
  OF_ITS_TOTAL, /* of the total of its own line */
} Kind;

typedef struct
{
  Kind kind;
  guint part, whole; /* for OF_ITS_TOTAL, the total's lane */
} Reading;

typedef struct
{
  SafeguardFigures *table;
  guint way, line;
} Shares;

/* Returns 1 if the reading fits, -1 if it does not, and 0 if that is not known. */
static int
try_reading (const Shares *self, Reading reading, guint lane, double *part, double *whole)
{
  const SafeguardCellFigure *share
      = safeguard_figures_get (self->table, self->way, self->line, lane);
  const SafeguardCellFigure *a = safeguard_figures_get (self->table, self->way, reading.part, lane);
  const SafeguardCellFigure *b
      = reading.kind == OF_ITS_TOTAL
            ? safeguard_figures_get (self->table, self->way, reading.part, reading.whole)
            : safeguard_figures_get (self->table, self->way, reading.whole, lane);
  const SafeguardFigureLine *across = &self->table->lines[1 - self->way][lane];

  *part = reading.kind == REST ? b->value - a->value : a->value;
  *whole = reading.kind == OF_BOTH ? a->value + b->value : b->value;
  if (!share->is_known || !a->is_known || !b->is_known || a->is_percent || b->is_percent
      || *whole <= 0 || across->is_mean || across->is_change || across->is_percent)
    return 0;

  /* One wrong total is one fault. */
  if (b->parts > 0 && shows (share, 100 * a->value / b->parts, 0))
    return 1;

  return shows (share, 100 * *part / *whole, spread (a, *whole, get_slack (b))) ? 1 : -1;
}

/* Whether these two labels cover everything in the percentage's label. */
static gboolean
is_named (const char *label, const char *a, const char *b)
{
  g_auto (GStrv) words = g_strsplit (label, " ", -1);

  for (guint i = 0; words[i] != NULL; i++)
    {
      g_autofree char *stem = g_strdup_printf (" %.5s", words[i]);

      if (*words[i] != '\0' && strstr (a, stem) == NULL && strstr (b, stem) == NULL
          && !safeguard_label_has (" % share proportion as a an of the that which who led leading "
                                   "to were total all ",
                                   words[i]))
        return FALSE;
    }

  return TRUE;
}

/* Finds the reading from the label alone. Returns FALSE if it is ambiguous. */
static gboolean
find_named (const Shares *self, const GArray *counts, int total, Reading *out)
{
  const SafeguardFigureLine *lines = self->table->lines[self->way];
  const char *label = lines[self->line].words;
  guint n_found = 0;

  if (counts->len == 1 && total >= 0)
    {
      const SafeguardCellFigure *all
          = safeguard_figures_get (self->table, self->way, self->line, (guint)total);

      *out = (Reading){OF_ITS_TOTAL, g_array_index (counts, guint, 0), (guint)total};
      return is_named (label, lines[out->part].words, "")
             && (!all->is_known || shows (all, 100, 0));
    }
  for (guint i = 0; i < counts->len; i++)
    for (guint j = i + 1; j < counts->len; j++)
      {
        guint a = g_array_index (counts, guint, i), b = g_array_index (counts, guint, j);

        if (lines[a].year == lines[b].year && is_named (label, lines[a].words, lines[b].words))
          {
            *out = (Reading){OF_OTHER, b, a};
            n_found++;
          }
      }

  return n_found == 1;
}

static GArray *
list_readings (const GArray *counts, int total)
{
  GArray *readings = g_array_new (FALSE, FALSE, sizeof (Reading));

  for (Kind kind = OF_OTHER; kind <= OF_ITS_TOTAL; kind++)
    for (guint i = 0; i < counts->len; i++)
      for (guint j = 0; j < counts->len; j++)
        {
          Reading reading
              = {kind, g_array_index (counts, guint, i),
                 kind == OF_ITS_TOTAL ? (guint)total : g_array_index (counts, guint, j)};

          if (kind == OF_ITS_TOTAL ? i == j && total >= 0 : i != j)
            g_array_append_val (readings, reading);
        }

  return readings;
}

static void
check_share (const Shares *self, const GArray *counts, int total)
{
  guint n_lanes = self->table->n[1 - self->way], most = 0;
  g_autoptr (GArray) readings = list_readings (counts, total);
  g_autofree gboolean *is_explained = g_new0 (gboolean, n_lanes);
  Reading best = {0};
  double part, whole;

  for (guint i = 0; i < readings->len; i++)
    {
      Reading reading = g_array_index (readings, Reading, i);
      guint holds = 0, fails = 0;

      for (guint lane = 0; lane < n_lanes; lane++)
        {
          int found = try_reading (self, reading, lane, &part, &whole);

          is_explained[lane] |= found > 0;
          /* 0% and 100% fit too many readings to show which is meant. */
          holds += found > 0 && part != 0 && part != whole;
          fails += found < 0;
        }
      if (fails == 0 && holds > 0)
        return;
      if (holds > fails && holds > most)
        {
          most = holds;
          best = reading;
        }
    }
  if (most == 0 && !find_named (self, counts, total, &best))
    return;
  for (guint lane = 0; lane < n_lanes; lane++)
    if (!is_explained[lane] && try_reading (self, best, lane, &part, &whole) < 0)
      {
        const SafeguardCellFigure *like
            = safeguard_figures_get (self->table, self->way, best.part, lane);
        /* A label does not say which of the two is the whole. */
        double a = most == 0 ? MIN (part, whole) : part, b = most == 0 ? MAX (part, whole) : whole;

        safeguard_figures_tell (self->table, self->way, self->line, lane, "%s of %s is %s",
                                safeguard_figures_say (self->table, a, like),
                                safeguard_figures_say (self->table, b, like),
                                safeguard_figures_say (self->table, 100 * a / b, &as_percent));
      }
}

static gboolean
contains_shares (const SafeguardFigures *self, guint way, guint line)
{
  for (guint lane = 0; lane < self->n[1 - way] && !self->lines[way][line].is_percent; lane++)
    {
      const SafeguardCellFigure *figure = safeguard_figures_get (self, way, line, lane);

      if (figure->is_known && !figure->is_percent)
        return FALSE;
    }

  return TRUE;
}

void
safeguard_figures_check_shares (SafeguardFigures *self, guint way)
{
  const SafeguardFigureLine *lines = self->lines[way];
  g_autofree gboolean *is_share = g_new0 (gboolean, self->n[way] + 1);
  int total = -1;
  guint n_totals = 0;

  for (guint lane = 0; lane < self->n[1 - way]; lane++)
    if (self->lines[1 - way][lane].is_total && !self->lines[1 - way][lane].is_percent)
      total = n_totals++ == 0 ? (int)lane : -1;
  for (guint i = 0; i < self->n[way]; i++)
    is_share[i] = contains_shares (self, way, i);
  for (guint i = 0; i < self->n[way]; i++)
    {
      if (!is_share[i] || !lines[i].has_figures || lines[i].is_change)
        continue;

      g_autoptr (GArray) counts = g_array_new (FALSE, FALSE, sizeof (guint));

      for (guint j = i > REACH ? i - REACH : 0; j < MIN (i + REACH + 1, self->n[way]); j++)
        if (!is_share[j] && lines[j].has_figures && !lines[j].is_mean && !lines[j].is_change
            && (lines[i].year == 0 || lines[j].year == 0 || lines[i].year == lines[j].year))
          g_array_append_val (counts, j);
      check_share (&(Shares){self, way, i}, counts, total);
    }
}

/* --- changes */

static gboolean
is_change_of (const SafeguardCellFigure *change,
              const SafeguardCellFigure *from,
              const SafeguardCellFigure *to)
{
  double by = to->value - from->value;
  SafeguardCellFigure size = *change;

  if (change->direction * by < 0)
    return FALSE;
  if (!change->is_known)
    return TRUE;
  /* A change without a sign gives only its size. */
  size.value = fabs (size.value);

  gboolean may_be_points = !change->is_percent || from->is_percent || !from->is_whole;

  return (may_be_points
          && fabs (size.value - fabs (by)) <= get_slack (from) + get_slack (to) + size.slack + 1e-7)
         /* Percentage points between two fractions in a workbook. */
         || (!change->is_percent && fabs (from->value) <= 1 && fabs (to->value) <= 1
             && shows (&size, fabs (by) * 100, 1))
         || (from->value == 0 ? change->is_percent
                              : shows (&size, 100 * fabs (by / from->value),
                                       spread (to, from->value, get_slack (from))));
}

static void
check_change (SafeguardFigures *self, guint way, guint line, const guint *years, guint n_years)
{
  const SafeguardFigureLine *lines = self->lines[way];

  for (guint lane = 0; lane < self->n[1 - way]; lane++)
    {
      const SafeguardCellFigure *change = safeguard_figures_get (self, way, line, lane);
      const SafeguardCellFigure *to = safeguard_figures_get (self, way, years[0], lane);
      const SafeguardCellFigure *from = safeguard_figures_get (self, way, years[1], lane);
      gboolean may_hold = !to->is_known || (!change->is_known && change->direction == 0);

      for (guint i = 1; i < n_years && !may_hold; i++)
        {
          const SafeguardCellFigure *earlier = safeguard_figures_get (self, way, years[i], lane);

          may_hold = !earlier->is_known || is_change_of (change, earlier, to);
        }
      if (may_hold)
        continue;

      double by = to->value - from->value;
      gboolean is_relative = (change->is_percent || lines[line].is_percent) && from->value != 0;

      safeguard_figures_tell (
          self, way, line, lane, "the change from %s to %s is %s %s", from->text, to->text,
          by < 0 ? "down" : "up",
          is_relative ? safeguard_figures_say (self, 100 * fabs (by / from->value), &as_percent)
                      : safeguard_figures_say (self, fabs (by), to));
    }
}

void
safeguard_figures_check_changes (SafeguardFigures *self, guint way)
{
  const SafeguardFigureLine *lines = self->lines[way];

  for (guint i = 0; i < self->n[way]; i++)
    {
      guint years[REACH], n = 0;
      gboolean is_clear = TRUE;

      if (!lines[i].is_change
          || safeguard_label_has (lines[i].words, "national|england|target|budget|average|"
                                                  "neighbours|region|regional"))
        continue;
      /* The years before it, the latest first. */
      for (guint j = i; j > 0 && i - j < REACH; j--)
        if (lines[j - 1].year != 0 && !lines[j - 1].is_change)
          {
            guint at = n++;

            for (; at > 0 && lines[years[at - 1]].year < lines[j - 1].year; at--)
              years[at] = years[at - 1];
            years[at] = j - 1;
          }
      for (guint j = 1; j < n; j++)
        is_clear &= lines[years[j]].year != lines[years[j - 1]].year
                    && strcmp (lines[years[j]].words, lines[years[0]].words) == 0;
      /* "Change since 2015" is from a year that the table may not have. */
      if (n > 1 && lines[i].year != 0)
        {
          gboolean is_there = FALSE;

          for (guint j = 0; j < n; j++)
            is_there |= lines[years[j]].year == lines[i].year;
          is_clear &= is_there || lines[i].year < SAFEGUARD_FIGURES_THIS_YEAR;
        }
      if (n > 1 && is_clear)
        check_change (self, way, i, years, n);
    }
}
