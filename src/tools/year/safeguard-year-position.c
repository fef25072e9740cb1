/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-position-private.h"

#include <math.h>

#include "safeguard-ledger-private.h"

gboolean
safeguard_year_has_come (SafeguardDayNumber day, SafeguardDayNumber on)
{
  return day != 0 && day <= on;
}

gboolean
safeguard_year_may_have_been_open (SafeguardDayNumber ended,
                                   SafeguardDayNumber on,
                                   SafeguardDayNumber today)
{
  return ended == SAFEGUARD_SOME_DAY && on < today;
}

gboolean
safeguard_year_may_have_been_late (SafeguardDayNumber due,
                                   SafeguardDayNumber ended,
                                   SafeguardDayNumber on,
                                   SafeguardDayNumber today)
{
  return safeguard_year_may_have_been_open (ended, on, today) && due != 0 && due < on;
}

gboolean
safeguard_year_action_is_open (const SafeguardYearAction *self, SafeguardDayNumber on)
{
  return self->raised <= on && !safeguard_year_has_come (self->ended, on);
}

gboolean
safeguard_year_action_is_late (const SafeguardYearAction *self, SafeguardDayNumber on)
{
  return safeguard_year_action_is_open (self, on) && self->due != 0 && self->due < on;
}

gboolean
safeguard_year_risk_is_open (const SafeguardYearRisk *self, SafeguardDayNumber on)
{
  return self->opened <= on && !safeguard_year_has_come (self->closed, on);
}

int
safeguard_year_risk_get_score (const SafeguardYearRisk *self)
{
  if (self->record != NULL || self->likelihood < 0 || self->impact < 0)
    return self->typed_score;

  return (int)MIN ((gint64)self->likelihood * self->impact, G_MAXINT);
}

int
safeguard_year_find_percent (gint64 part, gint64 whole)
{
  if (part < 0 || whole <= 0)
    return SAFEGUARD_NOT_COUNTED;

  return (int)MIN ((200 * part + whole) / (2 * whole), G_MAXINT);
}

/* --- attendance */

typedef struct
{
  guint64 ranks; /* the agency's and then the group's. It comes first, so that it can be a key */
  SafeguardYearTurnout turnout;
} Ranked;

typedef struct
{
  GHashTable *agencies, *groups; /* the rank of each name, from 1 */
  GHashTable *by_ranks;          /* a set of Ranked */
  GPtrArray *ranked;             /* which owns them */
} Count;

/* The total sorts after every name. */
static constexpr guint RANK_OF_TOTAL = G_MAXINT;

static guint
find_rank (GHashTable *ranks, const char *name)
{
  guint rank = name != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (ranks, name)) : RANK_OF_TOTAL;

  if (rank == 0)
    {
      rank = g_hash_table_size (ranks) + 1;
      g_hash_table_insert (ranks, (char *)name, GUINT_TO_POINTER (rank));
    }

  return rank;
}

static guint
hash_ranks (gconstpointer ranks)
{
  guint64 both = *(const guint64 *)ranks;

  return (guint)(both >> 32) * 65599u + (guint)both;
}

/* @group is the name with the rank @group_rank. */
static void
count_seat (Count *self,
            guint agency_rank,
            guint group_rank,
            const char *group,
            const SafeguardYearSeat *seat)
{
  guint64 ranks = (guint64)agency_rank << 32 | group_rank;
  Ranked *ranked = g_hash_table_lookup (self->by_ranks, &ranks);

  if (ranked == NULL)
    {
      ranked = g_new (Ranked, 1);
      *ranked = (Ranked){
          ranks, {.agency = agency_rank != RANK_OF_TOTAL ? seat->agency : NULL, .group = group}};
      g_hash_table_add (self->by_ranks, ranked);
      g_ptr_array_add (self->ranked, ranked);
    }

  SafeguardYearTurnout *turnout = &ranked->turnout;

  turnout->expected++;
  turnout->present += seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY;
  turnout->deputies += seat->presence == SAFEGUARD_YEAR_PRESENCE_DEPUTY;
  turnout->apologies += seat->presence == SAFEGUARD_YEAR_PRESENCE_APOLOGIES;
  turnout->at = seat->at;
}

static void
count_meeting (Count *self, const SafeguardYearMeeting *meeting)
{
  for (guint i = 0; meeting->seats != NULL && i < meeting->seats->len; i++)
    {
      const SafeguardYearSeat *seat = &g_array_index (meeting->seats, SafeguardYearSeat, i);
      guint agency = find_rank (self->agencies, seat->agency);
      guint group = find_rank (self->groups, meeting->group);

      count_seat (self, RANK_OF_TOTAL, RANK_OF_TOTAL, NULL, seat);
      if (seat->agency != NULL)
        count_seat (self, agency, RANK_OF_TOTAL, NULL, seat);
      if (meeting->group != NULL)
        count_seat (self, RANK_OF_TOTAL, group, meeting->group, seat);
      if (seat->agency != NULL && meeting->group != NULL)
        count_seat (self, agency, group, meeting->group, seat);
    }
}

static int
compare_ranks (gconstpointer a, gconstpointer b)
{
  guint64 one = (*(Ranked *const *)a)->ranks, other = (*(Ranked *const *)b)->ranks;

  return (one > other) - (one < other);
}

GArray *
safeguard_year_count_attendance (const SafeguardYearRecords *records,
                                 const char *group,
                                 SafeguardDayNumber from,
                                 SafeguardDayNumber to)
{
  g_autoptr (GHashTable) agencies = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) groups = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_ranks = g_hash_table_new (hash_ranks, g_int64_equal);
  g_autoptr (GPtrArray) ranked = g_ptr_array_new_with_free_func (g_free);
  Count count = {agencies, groups, by_ranks, ranked};

  for (guint i = 0; i < records->agencies->len; i++)
    find_rank (agencies, g_array_index (records->agencies, SafeguardYearAgency, i).name);
  for (guint i = 0; i < records->groups->len; i++)
    find_rank (groups, g_array_index (records->groups, SafeguardYearGroup, i).name);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearMeeting, meeting, records->meetings)
    if (!meeting->is_cancelled && meeting->day >= from && meeting->day <= to
        && (group == NULL || g_strcmp0 (group, meeting->group) == 0))
      count_meeting (&count, meeting);
  g_ptr_array_sort (ranked, compare_ranks);

  GArray *all = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardYearTurnout), ranked->len);

  for (guint i = 0; i < ranked->len; i++)
    g_array_append_val (all, ((Ranked *)ranked->pdata[i])->turnout);

  return all;
}

SafeguardDayNumber
safeguard_year_find_start (const SafeguardYearRecords *records, SafeguardDayNumber on)
{
  gint year = safeguard_day_number_get_financial_year (on);
  SafeguardDayNumber april = safeguard_financial_year_begin (year);

  SafeguardDayNumber last_held = 0;
  gboolean is_stored = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, records->meetings)
    if (meeting->day <= on && meeting->day > last_held && meeting->seats != NULL
        && meeting->seats->len > 0)
      {
        last_held = meeting->day;
        is_stored = meeting->record != NULL;
      }
  /* Stored records run on from year to year, so the year with most of them means nothing. */
  if (is_stored)
    return safeguard_financial_year_begin (safeguard_day_number_get_financial_year (last_held));
  if (records->year == 0 || year <= (gint)records->year || last_held >= april)
    return april;

  return safeguard_financial_year_begin ((gint)records->year);
}

/* --- figures */

int
safeguard_quarter_to_count (SafeguardQuarter self)
{
  return (int)(4 * self.year + self.number) - 1;
}

SafeguardQuarter
safeguard_quarter_from_count (int count)
{
  return (SafeguardQuarter){(guint)count / 4, (guint)count % 4 + 1};
}

SafeguardQuarter
safeguard_quarter_from_day (SafeguardDayNumber day)
{
  guint year, month, of_month;

  /* January is in the fourth quarter of the previous year. */
  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  return safeguard_quarter_from_count ((int)(4 * year + (month - 1) / 3) - 1);
}

char *
safeguard_quarter_to_text (SafeguardQuarter self)
{
  return g_strdup_printf ("%u-%02u Q%u", self.year, (self.year + 1) % 100, self.number);
}

static int
find_count (const GArray *figures, guint position)
{
  return safeguard_quarter_to_count (
      g_array_index (figures, SafeguardYearFigure, position).quarter);
}

gboolean
safeguard_year_find_quarter (const SafeguardYearRecords *records,
                             SafeguardDayNumber on,
                             SafeguardQuarter *out)
{
  int first = G_MAXINT, last = safeguard_quarter_to_count ((SafeguardQuarter){records->year, 4});

  for (guint i = 0; i < records->indicators->len; i++)
    {
      const GArray *figures
          = g_array_index (records->indicators, SafeguardYearIndicator, i).figures;

      if (figures == NULL || figures->len == 0)
        continue;
      first = MIN (first, find_count (figures, 0));
      last = MAX (last, find_count (figures, figures->len - 1));
    }
  /* Indicators are still due even if no figures have been sent. */
  if (first == G_MAXINT && records->indicators->len > 0)
    first = last - 3;

  /* The quarter before tomorrow's. */
  last = MIN (last, safeguard_quarter_to_count (safeguard_quarter_from_day (on + 1)) - 1);
  *out = safeguard_quarter_from_count (last);

  return last >= first;
}

SafeguardYearFigure
safeguard_year_indicator_get_figure (const SafeguardYearIndicator *self, SafeguardQuarter quarter)
{
  int count = safeguard_quarter_to_count (quarter);
  guint low = 0, high = self->figures != NULL ? self->figures->len : 0;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (find_count (self->figures, middle) == count)
        return g_array_index (self->figures, SafeguardYearFigure, middle);
      if (find_count (self->figures, middle) < count)
        low = middle + 1;
      else
        high = middle;
    }

  return (SafeguardYearFigure){self->at, quarter,
                               self->is_yearly && quarter.number < 4
                                   ? SAFEGUARD_FIGURE_NOT_COLLECTED
                                   : SAFEGUARD_FIGURE_MISSING,
                               0};
}

/* A double cannot store decimals exactly, and 0.35 - 0.1 must round to 0.3. So figures are
 * calculated in whole millionths. */
#define MILLION 1e6

static double
divide_to_tenths (double dividend, double divisor)
{
  double tenths = floor ((20 * fabs (dividend) + fabs (divisor)) / (2 * fabs (divisor)));

  return tenths > 0 && (dividend < 0) != (divisor < 0) ? -tenths / 10 : tenths / 10;
}

gboolean
safeguard_year_indicator_find_change (const SafeguardYearIndicator *self,
                                      SafeguardQuarter quarter,
                                      int quarters_before,
                                      SafeguardYearChange *out)
{
  SafeguardYearFigure now = safeguard_year_indicator_get_figure (self, quarter);
  SafeguardYearFigure then = safeguard_year_indicator_get_figure (
      self, safeguard_quarter_from_count (safeguard_quarter_to_count (quarter) - quarters_before));
  double from = round (then.value * MILLION), difference = round (now.value * MILLION) - from;

  if (now.state != SAFEGUARD_FIGURE_GIVEN || then.state != SAFEGUARD_FIGURE_GIVEN
      || !isfinite (2000 * difference + 2 * from))
    return FALSE;
  *out = (SafeguardYearChange){
      .from = then.value,
      .to = now.value,
      .change = divide_to_tenths (difference, MILLION),
      .has_percent = self->kind != SAFEGUARD_INDICATOR_PERCENT && from != 0,
  };
  if (out->has_percent)
    out->percent = divide_to_tenths (100 * difference, from);
  out->direction = out->change > 0 ? "up" : out->change < 0 ? "down" : "same";
  if (self->better != 0 && out->change != 0)
    out->judged = (out->change > 0) == (self->better > 0) ? "better" : "worse";

  return TRUE;
}
