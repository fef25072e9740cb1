/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws a diary's entries as a timeline. */
#include "safeguard-picture-private.h"

#include "safeguard-diary-entry-private.h"
#include "safeguard-list-private.h"
#include "safeguard-policy-difference-private.h"

/* Whether it has a firm date, which is not assumed or proposed. */
static gboolean
has_set_day (const SafeguardDiaryEntry *entry)
{
  return safeguard_diary_entry_has_day (entry)
         && (!safeguard_diary_entry_is_duty (entry) || safeguard_diary_entry_binds (entry));
}

/* "due by Wed 30 Oct 2019, 10 working days left" */
static char *
say_entry (SafeguardDiaryEntry *entry, gboolean overdue)
{
  if (!has_set_day (entry))
    return g_strdup (safeguard_diary_entry_get_limit (entry));
  if (entry->round == 0 && !overdue)
    return safeguard_picture_say_clock (entry->clock);

  SafeguardMoment moment = {entry->due.day, entry->due.has_time, FALSE, entry->due.instant};
  g_autofree char *due = safeguard_moment_to_text (&moment);

  return g_strdup_printf (overdue ? "OVERDUE, was due by %s" : "due by %s", due);
}

static void
add_entry (SafeguardTimeline *timeline, SafeguardDiaryEntry *entry, GDateTime *at)
{
  gboolean set = has_set_day (entry);
  gboolean overdue = at != NULL && safeguard_diary_entry_is_overdue_at (entry, at);
  g_autofree char *holder = safeguard_differences_words (safeguard_diary_entry_get_holder (entry));
  SafeguardSpan span = {
      .strand = set ? NULL : "No set date",
      .name = g_strdup (safeguard_diary_entry_get_name (entry)),
      .says = say_entry (entry, overdue),
      .more = g_strjoin ("; ", entry->record, holder, NULL),
      .due = set ? entry->due.day : 0,
      .runs = set,
      .late = overdue,
  };

  safeguard_timeline_add (timeline, &span);
}

static void
add_entries (SafeguardTimeline *timeline, GListModel *entries, gboolean set, GDateTime *at)
{
  for (guint i = 0; i < g_list_model_get_n_items (entries); i++)
    if (has_set_day (safeguard_list_peek (entries, i)) == set)
      add_entry (timeline, safeguard_list_peek (entries, i), at);
}

/* "1 overdue, 3 due, 18 with no set date" */
static char *
say_answer (const SafeguardTimeline *timeline)
{
  guint late = 0, due = 0, loose = 0;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < timeline->spans->len; i++)
    {
      const SafeguardSpan *span = &g_array_index (timeline->spans, SafeguardSpan, i);

      *(span->late ? &late : span->due != 0 ? &due : &loose) += 1;
    }
  if (late > 0)
    g_string_append_printf (text, "%u overdue, ", late);
  g_string_append_printf (text, "%u due", due);
  if (loose > 0)
    g_string_append_printf (text, ", %u with no set date", loose);

  return g_string_free (text, FALSE);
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

/**
 * safeguard_diary_to_svg:
 * @self: a diary
 * @from: (nullable): the first date to include, or %NULL for no limit
 * @to: (nullable): the last date to include, or %NULL for no limit
 * @at: (nullable): the time at which to check for overdue entries, or %NULL to mark none as overdue
 *
 * Draws the entries from [method@Diary.get_entries] and [method@Diary.get_undated] as a timeline.
 * Each entry shows its due date, if it has one, and overdue entries are marked.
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

  SafeguardMoment moment
      = at != NULL ? safeguard_moment_from_date_time (at) : SAFEGUARD_MOMENT_NONE;
  g_autoptr (GListModel) entries = safeguard_diary_get_entries (self, from, to);
  g_autoptr (GListModel) undated = safeguard_diary_get_undated (self);
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &moment);
  add_entries (&timeline, entries, TRUE, at);
  add_entries (&timeline, entries, FALSE, at);
  add_entries (&timeline, undated, FALSE, at);

  g_autofree char *answer = say_answer (&timeline);
  g_autofree char *window = say_window (from, to);
  SafeguardSvg *svg = safeguard_svg_new (answer, window);

  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, window);
  safeguard_timeline_draw (&timeline, svg);

  return safeguard_svg_finish (svg);
}
