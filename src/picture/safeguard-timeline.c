/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws periods and due dates as rows on one time axis. */
#include "safeguard-timeline-private.h"

#include "safeguard-list-private.h"

/* More rows than this under one heading would be hard to read. */
#define MAX_ROWS 40

void
safeguard_timeline_init (SafeguardTimeline *self, const SafeguardMoment *at)
{
  self->spans = g_array_new (FALSE, FALSE, sizeof (SafeguardSpan));
  self->now = at->day;
  self->moment = at->day != 0 ? safeguard_moment_to_text (at) : NULL;
}

void
safeguard_timeline_clear (SafeguardTimeline *self)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardSpan, span, self->spans)
    {
      g_free (span->name);
      g_free (span->says);
      g_free (span->more);
    }
  g_array_unref (self->spans);
  g_free (self->moment);
}

void
safeguard_timeline_add (SafeguardTimeline *self, const SafeguardSpan *span)
{
  SafeguardSpan copy = *span;

  /* A timescale that counts back starts after its due date, so it has no period to draw. */
  if (copy.due != 0 && copy.from > copy.due)
    copy.from = 0;
  g_array_append_val (self->spans, copy);
}

/* --- what is drawn */

static void
widen (SafeguardDayNumber day, SafeguardDayNumber *from, SafeguardDayNumber *to)
{
  if (day == 0)
    return;
  *from = *from == 0 ? day : MIN (*from, day);
  *to = MAX (*to, day);
}

/* Finds the range of the spans, or returns FALSE if they have no dates. It includes the result's
 * time if any is still running. */
static gboolean
find_days (const SafeguardTimeline *self, SafeguardDayNumber *from, SafeguardDayNumber *to)
{
  *from = *to = 0;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, span, self->spans)
    {
      widen (span->from, from, to);
      widen (span->due, from, to);
      widen (span->until, from, to);
      if (span->runs)
        widen (self->now, from, to);
    }
  if (*from != 0 && *to - *from < 4)
    *to = *from + 4;

  return *from != 0;
}

static void
draw_span (const SafeguardTimeline *self,
           SafeguardSvg *svg,
           const SafeguardSpan *span,
           SafeguardDayNumber first,
           SafeguardDayNumber last)
{
  SafeguardDayNumber end = span->until != 0 ? span->until : (span->runs ? self->now : 0);
  int from = safeguard_svg_scale (span->from != 0 ? span->from : span->due, first, last);
  int due = safeguard_svg_scale (span->due, first, last);
  int until = safeguard_svg_scale (end, first, last);

  if (span->due != 0 && span->from != 0 && span->from != span->due)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_OPEN, from, due, 0);
  if (span->from != 0 && end > span->from)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_FULL, from,
                        span->late && span->due != 0 ? MIN (until, due) : until, 0);
  if (span->late && end != 0)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_LATE, due, MAX (until, due + 3), 0);
  if (span->due != 0)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_LIMIT, due, due, 0);
  if (span->until != 0 && !span->stays)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_EVENT, until, until, 0);
}

/* Its priority, where 0 is the highest. */
static guint
rank_of (const SafeguardSpan *span)
{
  if (span->late)
    return span->runs ? 0 : 2;

  return span->runs ? 1 : 3;
}

#define N_RANKS 4

/* Draws the spans from @first to before @end, which share one heading. */
static void
draw_strand (const SafeguardTimeline *self,
             SafeguardSvg *svg,
             guint first,
             guint end,
             const SafeguardDayNumber days[2])
{
  guint counts[N_RANKS] = {0}, left[N_RANKS] = {0}, room = MAX_ROWS;
  gboolean has_days = FALSE;

  for (guint i = first; i < end; i++)
    {
      const SafeguardSpan *span = &g_array_index (self->spans, SafeguardSpan, i);

      counts[rank_of (span)]++;
      has_days |= (span->from | span->due | span->until) != 0;
    }
  for (guint rank = 0; rank < N_RANKS; rank++)
    {
      guint drawn = MIN (counts[rank], room);

      room -= drawn;
      left[rank] = counts[rank] - drawn;
      counts[rank] = drawn;
    }

  safeguard_svg_begin_rows (svg, g_array_index (self->spans, SafeguardSpan, first).strand);
  for (guint i = first; i < end; i++)
    {
      const SafeguardSpan *span = &g_array_index (self->spans, SafeguardSpan, i);
      SafeguardSvgRow row = {.name = span->name,
                             .says = span->says,
                             .more = span->more,
                             .alarm = span->late,
                             .n_lines = has_days ? 1 : 0};

      if (counts[rank_of (span)] == 0)
        continue;
      counts[rank_of (span)]--;
      safeguard_svg_begin_row (svg, &row);
      draw_span (self, svg, span, days[0], days[1]);
      safeguard_svg_end_row (svg);
    }

  g_autofree char *says = g_strdup_printf ("%u overdue, %u in progress, %u done late, %u other",
                                           left[0], left[1], left[2], left[3]);
  safeguard_svg_add_left_out (svg, left[0] + left[1] + left[2] + left[3], says);
  safeguard_svg_end_rows (svg);
}

void
safeguard_timeline_draw (const SafeguardTimeline *self, SafeguardSvg *svg)
{
  static const char *const words[SAFEGUARD_N_MARKS] = {
      [SAFEGUARD_MARK_FULL] = "time taken", [SAFEGUARD_MARK_OPEN] = "time allowed",
      [SAFEGUARD_MARK_LATE] = "late",       [SAFEGUARD_MARK_LIMIT] = "due",
      [SAFEGUARD_MARK_EVENT] = "done",
  };
  SafeguardDayNumber days[2];
  guint first = 0;

  if (self->spans->len == 0)
    return;
  if (find_days (self, &days[0], &days[1]))
    {
      svg->y += 8;
      safeguard_svg_add_days (svg, days[0], days[1]);
      if (self->now >= days[0] && self->now <= days[1])
        safeguard_svg_add_moment (svg, safeguard_svg_scale (self->now, days[0], days[1]),
                                  self->moment);
    }
  for (guint i = 1; i <= self->spans->len; i++)
    {
      if (i < self->spans->len
          && g_strcmp0 (g_array_index (self->spans, SafeguardSpan, i).strand,
                        g_array_index (self->spans, SafeguardSpan, first).strand)
                 == 0)
        continue;
      draw_strand (self, svg, first, i, days);
      first = i;
    }
  safeguard_svg_add_key (svg, words);
  svg->now = 0;
  g_array_set_size (svg->grid, 0);
}
