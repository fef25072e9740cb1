/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws each member's attendance as a bar chart. */
#include "safeguard-picture-private.h"

#include "safeguard-attendance-private.h"
#include "safeguard-list-private.h"

/* More rows than this would be hard to read. */
#define MAX_SEATS 60

static const struct
{
  SafeguardAnswer reachable;
  const char *says;
} kinds[] = {
    {SAFEGUARD_ANSWER_NO, "cannot reach the minimum of"},
    {SAFEGUARD_ANSWER_UNDECIDED, "the documents do not say whether the minimum is"},
    {SAFEGUARD_ANSWER_UNDETERMINED, "no meetings yet; the minimum is"},
    {SAFEGUARD_ANSWER_YES, "can reach the minimum of"},
};

static guint
kind_of (SafeguardSeatAttendance *seat)
{
  guint kind = 0;

  while (kind < G_N_ELEMENTS (kinds) - 1
         && kinds[kind].reachable != safeguard_seat_attendance_get_reachable (seat))
    kind++;

  return kind;
}

static char *
say_seat (SafeguardSeatAttendance *seat)
{
  g_autofree char *minimum = safeguard_seat_attendance_name_minimum (seat);
  guint attended = safeguard_seat_attendance_get_attended (seat);
  guint held = safeguard_seat_attendance_get_held (seat);

  return minimum != NULL ? g_strdup_printf ("%u of %u; %s %s", attended, held,
                                            kinds[kind_of (seat)].says, minimum)
                         : g_strdup_printf ("%u of %u; no minimum is known", attended, held);
}

static char *
say_what_is_left (SafeguardSeatAttendance *seat)
{
  int may_miss = safeguard_seat_attendance_get_may_miss (seat);
  guint planned = safeguard_seat_attendance_get_planned (seat);

  if (planned == 0 || may_miss < 0)
    return NULL;
  if (may_miss == 0)
    return g_strdup_printf ("cannot miss any more meetings (%u remaining)", planned);

  return g_strdup_printf ("can miss %d of the %u remaining", may_miss, planned);
}

/* Draws the meetings attended, those still to come and the number needed. */
static void
draw_seat (SafeguardSvg *svg, SafeguardSeatAttendance *seat)
{
  gint64 attended = safeguard_seat_attendance_get_attended (seat);
  gint64 planned = safeguard_seat_attendance_get_planned (seat);
  gint64 all = planned + safeguard_seat_attendance_get_held (seat);
  int limits[2];

  if (all > 0 && attended > 0)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_FULL, SAFEGUARD_SVG_LEFT,
                        safeguard_svg_scale (attended, 0, all), 0);
  if (planned > 0)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_TO_COME, safeguard_svg_scale (attended, 0, all),
                        safeguard_svg_scale (attended + planned, 0, all), 0);
  safeguard_seat_attendance_get_minimums (seat, &limits[0], &limits[1]);
  for (guint i = 0; i < G_N_ELEMENTS (limits); i++)
    if (limits[i] > 0 && (i == 0 || limits[i] != limits[0]))
      safeguard_svg_draw (svg, SAFEGUARD_MARK_LIMIT, 0, safeguard_svg_scale (limits[i], 0, 100), 0);
}

static void
add_seat (SafeguardSvg *svg, SafeguardSeatAttendance *seat)
{
  g_autofree char *says = say_seat (seat);
  g_autofree char *more = say_what_is_left (seat);
  SafeguardSvgRow row = {.name = safeguard_seat_attendance_get_name (seat),
                         .says = says,
                         .more = more,
                         .alarm = kind_of (seat) == 0,
                         .n_lines = 1};

  safeguard_svg_begin_row (svg, &row);
  draw_seat (svg, seat);
  safeguard_svg_end_row (svg);
}

/* Members who can no longer reach their minimum come first. */
static void
add_seats (SafeguardSvg *svg, GListModel *seats)
{
  guint n = g_list_model_get_n_items (seats), drawn = 0;
  guint left[G_N_ELEMENTS (kinds)] = {0};

  safeguard_svg_begin_rows (svg, NULL);
  for (guint kind = 0; kind < G_N_ELEMENTS (kinds); kind++)
    for (guint i = 0; i < n; i++)
      {
        SafeguardSeatAttendance *seat = safeguard_list_peek (seats, i);

        if (kind_of (seat) != kind)
          continue;
        if (drawn++ < MAX_SEATS)
          add_seat (svg, seat);
        else
          left[kind]++;
      }

  g_autofree char *says = g_strdup_printf ("%u cannot reach the minimum, %u can, and %u not known",
                                           left[0], left[3], left[1] + left[2]);
  safeguard_svg_add_left_out (svg, left[0] + left[1] + left[2] + left[3], says);
  safeguard_svg_end_rows (svg);
}

static char *
say_answer (GListModel *seats)
{
  guint n = g_list_model_get_n_items (seats), below = 0;

  for (guint i = 0; i < n; i++)
    below += kind_of (safeguard_list_peek (seats, i)) == 0 ? 1 : 0;

  return below == 0 ? g_strdup ("No member has missed too many meetings")
                    : g_strdup_printf (
                          "%u of %u members can no longer reach the minimum attendance", below, n);
}

static char *
say_meetings (const char *name, GListModel *seats)
{
  g_autofree char *group = safeguard_picture_say (name);
  SafeguardSeatAttendance *first
      = g_list_model_get_n_items (seats) > 0 ? safeguard_list_peek (seats, 0) : NULL;

  return first != NULL ? g_strdup_printf ("%s. Meetings held: %u. Still to come: %u", group,
                                          safeguard_seat_attendance_get_held (first),
                                          safeguard_seat_attendance_get_planned (first))
                       : g_steal_pointer (&group);
}

char *
safeguard_picture_of_attendance (SafeguardRuling *ruling)
{
  static const char *const words[SAFEGUARD_N_MARKS] = {
      [SAFEGUARD_MARK_FULL] = "attended",
      [SAFEGUARD_MARK_TO_COME] = "still to come",
      [SAFEGUARD_MARK_LIMIT] = "minimum, or possible minimum",
  };
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (ruling);
  g_autoptr (GListModel) seats = safeguard_attendance_ruling_get_seats (self);
  g_autofree char *answer = say_answer (seats);
  g_autofree char *says = say_meetings (safeguard_attendance_ruling_get_name (self), seats);
  SafeguardSvg *svg = safeguard_picture_begin (ruling, answer, says);

  safeguard_svg_add_per_cents (svg);
  add_seats (svg, seats);
  safeguard_svg_add_key (svg, words);

  return safeguard_picture_end (svg, ruling);
}
