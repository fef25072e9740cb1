/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the measures the periods of care and series of short breaks that a sync finds. */
#include "safeguard-case-dataset-private.h"

#include <stdlib.h>

#include "safeguard-case-mapping-private.h"
#include "safeguard-list-private.h"

/* The position in its period of a child's episodes that began on one date. */
typedef struct
{
  guint32 child;
  SafeguardDayNumber from;
  SafeguardDayNumber end; /* of the period, if these are its last episodes. Otherwise 0 */
  gboolean is_first, is_break;
} Position;

/* The latest of @spans that includes @episode, or NULL. */
static const SafeguardSpan *
find_span (const GArray *spans, const SafeguardEpisode *episode)
{
  for (guint i = spans->len; i-- > 0;)
    {
      const SafeguardSpan *span = &g_array_index (spans, SafeguardSpan, i);

      if (span->first <= episode && safeguard_span_has (span, episode->from))
        return span;
    }

  return NULL;
}

static void
add_positions (SafeguardCaseMapping *mapping, GArray *positions)
{
  g_autoptr (GArray) periods = safeguard_spans_new ();
  g_autoptr (GArray) breaks = safeguard_spans_new ();
  const SafeguardSpan *before = NULL;

  safeguard_case_mapping_find_cases (mapping);
  safeguard_case_mapping_find_periods (mapping, periods, breaks);
  SAFEGUARD_FOREACH_EPISODE (episode, mapping, SAFEGUARD_EPISODE_CARE)
    {
      const SafeguardSpan *care = find_span (periods, episode);
      const SafeguardSpan *series = find_span (breaks, episode);
      gboolean is_break = series != NULL && (care == NULL || series->first > care->first);
      const SafeguardSpan *span = is_break ? series : care;

      if (span == NULL || (before != NULL && episode[-1].from == episode->from))
        continue;
      if (span == before)
        g_array_index (positions, Position, positions->len - 1).end = 0;
      g_array_append_val (positions, ((Position){episode->child, episode->from, span->end,
                                                 span != before, is_break}));
      before = span;
    }
}

/* They are in order of child and date. (transfer full) */
static GArray *
find_positions (const SafeguardCaseRows *rows)
{
  const GArray *episodes = rows->history->episodes;
  GArray *positions = g_array_new (FALSE, FALSE, sizeof (Position));
  SafeguardCaseRows exported = *rows;
  g_auto (SafeguardCaseMapping) mapping = {.all = &exported, .is_dataset = TRUE};
  guint slack;

  /* Whether a series of short breaks goes on depends on the date of the export. */
  exported.today = safeguard_case_rows_find_last_day (rows, &slack);
  g_array_unref (safeguard_case_history_check_births (&exported));
  safeguard_case_history_sort (rows->history);
  safeguard_case_mapping_init (&mapping);
  for (guint i = 0, n; i < episodes->len; i += n)
    {
      const SafeguardEpisodes *care = &mapping.episodes[SAFEGUARD_EPISODE_CARE];

      n = safeguard_case_mapping_select_child (&mapping, i);
      if (care->first != care->end && n <= SAFEGUARD_MAX_EPISODES)
        add_positions (&mapping, positions);
    }

  return positions;
}

static int
compare_positions (const void *a, const void *b)
{
  const Position *one = a, *two = b;

  if (one->child != two->child)
    return one->child < two->child ? -1 : 1;

  return one->from < two->from ? -1 : one->from > two->from;
}

/* Replaces what the episode's own reasons say about its period. */
static void
mark_row (SafeguardCaseRow *row, const Position *position)
{
  row->says &= (guint8)(SAFEGUARD_CASE_MOVES | SAFEGUARD_CASE_VISITS_KNOWN
                        | (position->is_first ? SAFEGUARD_CASE_BEGINS_CARE : 0));
  if (position->is_break)
    row->says |= SAFEGUARD_CASE_SHORT_BREAKS;
  if (position->end == 0)
    return;
  row->says |= SAFEGUARD_CASE_ENDS_CARE;
  row->to = position->end;
}

void
safeguard_dataset_mark_periods (SafeguardCaseRows *rows)
{
  g_autoptr (GArray) positions = find_positions (rows);

  for (guint i = 0; positions->len > 0 && i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];

      for (guint j = file->first_row;
           file->source == SAFEGUARD_CASE_SOURCE_SSD && j < file->end_row; j++)
        {
          SafeguardCaseRow *row = safeguard_case_row_at (rows->rows, j);
          const Position *position
              = row->kind == SAFEGUARD_CASE_CARE_EPISODE
                    ? bsearch (&(Position){row->child, row->from}, positions->data, positions->len,
                               sizeof (Position), compare_positions)
                    : NULL;

          if (position != NULL)
            mark_row (row, position);
        }
    }
}
