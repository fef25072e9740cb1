/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws a list of what is due as a timeline, with the list's own states and counts. */
#include "safeguard-picture-private.h"

#include "safeguard-answer-picture-private.h"
#include "safeguard-due-list-private.h"
#include "safeguard-list-private.h"

typedef enum
{
  SECTION_DATED,
  SECTION_UNDATED,
  SECTION_SUGGESTED,
  N_SECTIONS,
} Section;

/* Returns N_SECTIONS for a row that the list does not count. */
static Section
find_section (const SafeguardDueRow *row)
{
  if (!row->is_task || row->is_repeat)
    return N_SECTIONS;
  if (row->is_proposal || row->state == SAFEGUARD_DUE_STATE_SUGGESTED)
    return SECTION_SUGGESTED;

  return row->state == SAFEGUARD_DUE_STATE_NO_DATE ? SECTION_UNDATED : SECTION_DATED;
}

/* "Wed 30 Oct 2019", with the time if the row has one. */
static char *
name_due (const SafeguardDueRow *row)
{
  g_autofree char *day = safeguard_day_number_to_text (row->due);

  return g_strjoin (" ", day, row->time, NULL);
}

/* "due by Wed 30 Oct 2019, 10 working days left", or NULL for urgent work with no date. */
static char *
say_date (const SafeguardDueRow *row)
{
  SafeguardDiaryEntry *entry = (SafeguardDiaryEntry *)row->source;

  if (row->due == 0 && row->state == SAFEGUARD_DUE_STATE_TODAY)
    return NULL;
  if (row->due == 0)
    return g_strdup (safeguard_diary_entry_get_limit (entry));

  g_autofree char *due = name_due (row);
  SafeguardClock *clock = entry->clock;
  gboolean is_running
      = clock->state == SAFEGUARD_CLOCK_STATE_RUNNING && clock->dates.due.day == row->due;

  if (row->state == SAFEGUARD_DUE_STATE_OVERDUE)
    return g_strconcat ("OVERDUE, was due by ", due, NULL);
  if (entry->assumes_start)
    return g_strdup_printf ("due by %s (assumed)", due);
  if (row->is_suggested)
    return g_strconcat ("suggested by ", due, NULL);
  if (is_running || !safeguard_diary_entry_is_duty (entry))
    return safeguard_picture_say_clock (clock);

  return g_strconcat ("due by ", due, NULL);
}

static void
add_row (SafeguardTimeline *timeline, const SafeguardDueRow *row, const char *heading)
{
  const char *urgency = row->is_for_now ? "to do now" : "to do today";
  g_autofree char *date = say_date (row);
  SafeguardSpan span = {
      .strand = heading,
      .name = g_strdup (row->name),
      .says = safeguard_picture_join (row->state == SAFEGUARD_DUE_STATE_TODAY ? urgency : NULL,
                                      date, NULL),
      .more = safeguard_picture_join (row->record.id, row->who, NULL),
      .due = row->due,
      .runs = find_section (row) == SECTION_DATED,
      .late = row->state == SAFEGUARD_DUE_STATE_OVERDUE,
  };

  safeguard_timeline_add (timeline, &span);
}

static void
add_rows (SafeguardTimeline *timeline, SafeguardDueList *list)
{
  static const char *const headings[N_SECTIONS]
      = {[SECTION_UNDATED] = "No set date", [SECTION_SUGGESTED] = "Suggested (not deadlines)"};
  const GPtrArray *rows = safeguard_list_peek_all (safeguard_due_list_get_rows (list));

  for (Section section = 0; section < N_SECTIONS; section++)
    for (guint i = 0; i < rows->len; i++)
      if (find_section (rows->pdata[i]) == section)
        add_row (timeline, rows->pdata[i], headings[section]);
}

/* "1 overdue, 3 due, 18 with no set date" */
static char *
say_counts (const guint *n)
{
  GString *text = g_string_new (NULL);

  if (n[SAFEGUARD_DUE_STATE_OVERDUE] > 0)
    g_string_append_printf (text, "%u overdue, ", n[SAFEGUARD_DUE_STATE_OVERDUE]);
  if (n[SAFEGUARD_DUE_STATE_TODAY] > 0)
    g_string_append_printf (text, "%u for today, ", n[SAFEGUARD_DUE_STATE_TODAY]);
  g_string_append_printf (text, "%u due%s", n[SAFEGUARD_DUE_STATE_DUE],
                          n[SAFEGUARD_DUE_STATE_TODAY] > 0 ? " later" : "");
  if (n[SAFEGUARD_DUE_STATE_NO_DATE] > 0)
    g_string_append_printf (text, ", %u with no set date", n[SAFEGUARD_DUE_STATE_NO_DATE]);
  if (n[SAFEGUARD_DUE_STATE_SUGGESTED] > 0)
    g_string_append_printf (text, ", %u suggested", n[SAFEGUARD_DUE_STATE_SUGGESTED]);

  return g_string_free (text, FALSE);
}

/* A list of duties also counts those with no deadline that first fall due after its period.
 * Returns NULL if there are none. */
static char *
say_later_duties (const SafeguardDueCounts *counts, guint n_rows)
{
  guint n_counted = 0;

  for (guint i = 0; i < G_N_ELEMENTS (counts->n); i++)
    n_counted += counts->n[i];
  if (n_counted <= n_rows)
    return NULL;

  guint n = n_counted - n_rows;

  return g_strdup_printf ("%u of these %s after this period, and %s not shown.", n,
                          n == 1 ? "comes" : "come", n == 1 ? "is" : "are");
}

/* The summary says if a child is in danger, or if the list is incomplete. */
static void
add_summary (SafeguardSvg *svg, SafeguardSummary *summary)
{
  const char *const *notices = safeguard_summary_get_notices (summary);
  gboolean is_urgent = safeguard_summary_get_urgency (summary) >= SAFEGUARD_URGENCY_TODAY;

  safeguard_svg_add_text (svg, is_urgent ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_PLAIN,
                          safeguard_summary_get_headline (summary));
  for (guint i = 0; notices[i] != NULL; i++)
    safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, notices[i]);
}

/* "From Tue 1 Oct 2019 to Thu 31 Oct 2019"; NULL without a window. */
static char *
say_window (const GDate *from, const GDate *to)
{
  g_autofree char *first
      = from != NULL ? safeguard_day_number_to_text (safeguard_day_number_from_date (from)) : NULL;
  g_autofree char *last
      = to != NULL ? safeguard_day_number_to_text (safeguard_day_number_from_date (to)) : NULL;

  if (first != NULL && last != NULL)
    return g_strdup_printf ("From %s to %s", first, last);
  if (first != NULL)
    return g_strdup_printf ("From %s onwards", first);

  return last != NULL ? g_strdup_printf ("Up to %s", last) : NULL;
}

char *
safeguard_answer_draw_list (SafeguardDueList *list,
                            const GDate *from,
                            const GDate *to,
                            GDateTime *at)
{
  SafeguardMoment moment
      = at != NULL ? safeguard_moment_from_date_time (at) : SAFEGUARD_MOMENT_NONE;
  SafeguardDueCounts counts = safeguard_due_list_get_counts (list, FALSE);
  SafeguardSummary *summary = safeguard_due_list_get_summary (list);
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &moment);
  add_rows (&timeline, list);

  g_autofree char *answer = say_counts (counts.n);
  g_autofree char *window = say_window (from, to);
  g_autofree char *later = say_later_duties (&counts, timeline.spans->len);
  SafeguardSvg *svg = safeguard_svg_new (answer, window);

  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, later);
  if (summary != NULL)
    add_summary (svg, summary);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, window);
  safeguard_timeline_draw (&timeline, svg);

  return safeguard_svg_finish (svg);
}

/**
 * safeguard_diary_to_svg:
 * @self: a diary
 * @from: (nullable): the first date to include, or %NULL for no limit
 * @to: (nullable): the last date to include, or %NULL for no limit
 * @at: (nullable): the time at which to check for overdue entries, or %NULL to mark none as overdue
 *
 * Draws the entries from [method@Diary.get_entries] and [method@Diary.get_undated] as a timeline.
 * Each entry shows its due date, if it has one, and overdue entries are marked. A recurring duty
 * with no deadline is drawn only once.
 *
 * Returns: (transfer full): the SVG, as described for [method@Ruling.to_svg]
 *
 * Since: 1.1
 */
char *
safeguard_diary_to_svg (SafeguardDiary *self, const GDate *from, const GDate *to, GDateTime *at)
{
  g_return_val_if_fail (SAFEGUARD_IS_DIARY (self), NULL);
  g_return_val_if_fail (from == NULL || g_date_valid (from), NULL);
  g_return_val_if_fail (to == NULL || g_date_valid (to), NULL);

  g_autoptr (GListModel) entries = safeguard_diary_get_entries (self, from, to);
  g_autoptr (GListModel) undated = safeguard_diary_get_undated (self);
  g_autoptr (SafeguardDueList) list = safeguard_due_list_new_from_entries (entries, undated, at);

  return safeguard_answer_draw_list (list, from, to, at);
}
