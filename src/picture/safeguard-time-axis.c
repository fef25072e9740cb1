/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses and labels the dates on a timeline's axis. */
#include "safeguard-timeline-private.h"

#include <string.h>

/* The possible intervals between grid lines, shortest first. Weeks start on Monday. */
static const struct
{
  guint days;
  guint months;
} steps[] = {{1, 0},  {2, 0},  {7, 0},  {14, 0},  {0, 1},   {0, 2},    {0, 3},    {0, 6},
             {0, 12}, {0, 24}, {0, 60}, {0, 120}, {0, 240}, {0, 1200}, {0, 12000}};

/* The minimum distance between grid lines, which is wider than the label "28 Sep 2019". */
#define APART 96

static SafeguardDayNumber
first_of_month (guint month)
{
  SafeguardDayNumber day = 0;

  safeguard_day_number_from_ymd (month / 12, month % 12 + 1, 1, &day);

  return day;
}

static guint
month_of (SafeguardDayNumber day)
{
  guint year, month, of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  return year * 12 + month - 1;
}

/* The date of grid line @n, counting from 0 at @from. Returns 0 past the end of the calendar. */
static SafeguardDayNumber
find_line (guint step, SafeguardDayNumber from, guint n)
{
  guint days = steps[step].days, months = steps[step].months;

  /* The first of January of the year 1 was a Monday. */
  if (days > 0)
    return ((from - 1 + days - 1) / days + n) * days + 1;

  return first_of_month (((month_of (MAX (from, 2) - 1) / months) + 1 + n) * months);
}

/* "7 Oct 2019", "Oct 2019" or "2019" */
static char *
name_line (guint step, SafeguardDayNumber day)
{
  g_autofree char *whole = safeguard_day_number_to_text (day);
  const char *name = strchr (whole, ' ') + 1;

  if (steps[step].months >= 12)
    name = strrchr (whole, ' ') + 1;
  else if (steps[step].months > 0)
    name = strchr (name, ' ') + 1;

  return g_strdup (name);
}

void
safeguard_svg_add_days (SafeguardSvg *self, SafeguardDayNumber from, SafeguardDayNumber to)
{
  guint64 room = SAFEGUARD_SVG_RIGHT - SAFEGUARD_SVG_LEFT;
  guint step = 0;

  g_array_set_size (self->grid, 0);
  while (step < G_N_ELEMENTS (steps) - 1
         && room * (steps[step].days + steps[step].months * 30) < (guint64)APART * (to - from))
    step++;
  for (guint i = 0;; i++)
    {
      SafeguardDayNumber day = find_line (step, from, i);

      if (day == 0 || day > to)
        break;

      g_autofree char *name = name_line (step, day);
      int x = safeguard_svg_scale (day, from, to);

      safeguard_svg_add_label (self, x, name);
      g_array_append_val (self->grid, x);
    }
  self->y += 16;
}
