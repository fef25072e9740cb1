/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares each agency's attendance with the area's minimum. */
#include "safeguard-year-rules-private.h"

#include "safeguard-attendance-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-list-private.h"

typedef struct
{
  const SafeguardYearAsked *asked;
  SafeguardGovernance *governance;
  const char *group, *body;
  SafeguardDayNumber from, to;
  GPtrArray *meetings; /* of the group in the year, held or planned */
  gboolean is_stored;  /* so the attendance is that of members, not of advisers */
} Group;

/* (transfer container): the agency's seats on the body; ends in NULL. */
static GPtrArray *
list_seats (const Group *group, const SafeguardYearSeat *mark)
{
  const char *actor = mark->actor != NULL
                          ? mark->actor
                          : safeguard_year_find_actor (group->governance, mark->agency);
  GPtrArray *ids = g_ptr_array_new ();
  gboolean has_member = FALSE;

  for (guint i = 0; actor != NULL && i < group->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (group->governance->seats, i);

      if (!safeguard_seat_is_of (seat, group->body) || g_strcmp0 (seat->agency, actor) != 0)
        continue;
      if (group->is_stored && seat->votes && !has_member)
        {
          g_ptr_array_set_size (ids, 0);
          has_member = TRUE;
        }
      if (seat->votes || !has_member)
        g_ptr_array_add (ids, seat->id);
    }
  if (ids->len == 0 && actor != NULL)
    g_ptr_array_add (ids, (gpointer)actor);
  g_ptr_array_add (ids, NULL);

  return ids;
}

static void
write_present (gpointer seats, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_texts (builder, "present", seats);
  safeguard_json_end_object (builder);
}

static gboolean
add_meeting (const Group *group,
             SafeguardAttendance *record,
             const SafeguardYearMeeting *meeting,
             const char *agency,
             const char *const *seats,
             GError **error)
{
  static const char *const nobody[] = {NULL};

  if (meeting->day > group->asked->on)
    return safeguard_year_append_event (record, "planned", meeting->day, NULL, NULL, error);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSeat, seat, meeting->seats)
    if (g_strcmp0 (seat->agency, agency) == 0)
      return safeguard_year_append_event (
          record, "held", meeting->day, write_present,
          (gpointer)(seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY ? seats : nobody), error);

  return TRUE;
}

/* Percentages. They differ if no document says which minimum applies to the member. */
typedef struct
{
  int least, most;
} Minimum;

static Minimum
minimum_of (const SafeguardSeatAttendance *seat)
{
  Minimum minimum = {0};

  if (seat != NULL)
    safeguard_seat_attendance_get_minimums (seat, &minimum.least, &minimum.most);

  return minimum;
}

/* Counts the meetings at which the agency was expected. A sheet does not say which member came, so
 * the lowest minimum applies. Returns NULL if there is no minimum. (transfer full) */
static SafeguardSeatAttendance *
judge (const Group *group, const SafeguardYearSeat *mark, GError **error)
{
  g_autoptr (GPtrArray) ids = list_seats (group, mark);
  const char *const *seats = (const char *const *)ids->pdata;
  g_autoptr (GDate) from = safeguard_day_number_to_date (group->from);
  g_autoptr (GDate) to = safeguard_day_number_to_date (group->to);
  g_autoptr (GDateTime) at = safeguard_year_get_moment (group->asked);
  g_autoptr (SafeguardAttendance) record
      = safeguard_attendance_new (group->governance, group->body, from, to, error);

  if (record == NULL)
    return NULL;
  for (guint i = 0; seats[i] != NULL; i++)
    safeguard_attendance_expect (record, seats[i]);
  for (guint i = 0; i < group->meetings->len; i++)
    if (!add_meeting (group, record, g_ptr_array_index (group->meetings, i), mark->agency, seats,
                      error))
      return NULL;

  g_autoptr (SafeguardAttendanceRuling) ruling
      = safeguard_governance_assess_attendance (group->governance, record, at, error);
  g_autoptr (GListModel) all
      = ruling != NULL ? safeguard_attendance_ruling_get_seats (ruling) : NULL;
  SafeguardSeatAttendance *least = NULL;

  for (guint i = 0; all != NULL && i < g_list_model_get_n_items (all); i++)
    {
      SafeguardSeatAttendance *one = safeguard_list_peek (all, i);

      if (g_strv_contains (seats, safeguard_seat_attendance_get_seat (one))
          && minimum_of (one).most > 0
          && (least == NULL || minimum_of (one).least < minimum_of (least).least))
        least = one;
    }

  return least != NULL ? g_object_ref (least) : NULL;
}

static void
put_agency (SafeguardListing *listing, const Group *group, const SafeguardYearSeat *mark)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardSeatAttendance) seat = judge (group, mark, &error);

  if (seat == NULL && error == NULL)
    return;

  gint64 came = seat != NULL ? (gint64)safeguard_seat_attendance_get_attended (seat) : -1;
  gint64 held = seat != NULL ? (gint64)safeguard_seat_attendance_get_held (seat) : -1;
  Minimum minimum = minimum_of (seat);

  safeguard_listing_put_text (listing, group->group);
  safeguard_listing_put_text (listing, mark->agency);
  safeguard_listing_put_count (listing, came);
  safeguard_listing_put_count (listing, held);
  safeguard_listing_put_number (listing, seat != NULL,
                                minimum.least > 0 ? minimum.least : minimum.most);
  safeguard_listing_put_text (listing, seat == NULL                        ? NULL
                                       : came * 100 < minimum.least * held ? "below"
                                       : came * 100 < minimum.most * held  ? "undecided"
                                                                           : "met");
  safeguard_listing_put_text (
      listing, seat == NULL ? safeguard_year_say_why (error)
               : safeguard_seat_attendance_get_reachable (seat) == SAFEGUARD_ANSWER_NO
                   ? "cannot be reached with the meetings planned"
               : minimum.least != minimum.most
                   ? "the documents do not say which minimum applies to this member"
                   : NULL);
  safeguard_listing_put_text (listing, NULL);
}

static void
put_group (SafeguardListing *listing, Group *group)
{
  const SafeguardYearAsked *asked = group->asked;
  const GArray *all = asked->records->meetings;
  g_autoptr (GPtrArray) meetings = g_ptr_array_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, all)
    if (!meeting->is_cancelled && meeting->day >= group->from && meeting->day <= group->to
        && g_strcmp0 (meeting->group, group->group) == 0)
      g_ptr_array_add (meetings, meeting);
  group->meetings = meetings;
  group->is_stored = FALSE;
  for (guint i = 0; i < meetings->len; i++)
    group->is_stored |= ((SafeguardYearMeeting *)meetings->pdata[i])->record != NULL;
  for (guint i = 0; i < meetings->len; i++)
    {
      const SafeguardYearMeeting *meeting = g_ptr_array_index (meetings, i);

      for (guint k = 0; meeting->day <= asked->on && k < meeting->seats->len; k++)
        {
          const char *agency = g_array_index (meeting->seats, SafeguardYearSeat, k).agency;

          if ((asked->owner == NULL || strcmp (asked->owner, agency) == 0)
              && g_hash_table_add (seen, (gpointer)agency))
            put_agency (listing, group, &g_array_index (meeting->seats, SafeguardYearSeat, k));
        }
    }
  group->meetings = NULL;
}

SafeguardListing *
safeguard_year_list_expected_attendance (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"group", "Group", SAFEGUARD_COLUMN_TEXT},
      {"agency", "Agency", SAFEGUARD_COLUMN_TEXT},
      {"present", "Present", SAFEGUARD_COLUMN_COUNT},
      {"expected", "Meetings", SAFEGUARD_COLUMN_COUNT},
      {"minimum", "Minimum", SAFEGUARD_COLUMN_PERCENT},
      {"state", "Status", SAFEGUARD_COLUMN_TEXT},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new (
      "expected-attendance", "Attendance compared with the area's minimum", columns);
  SafeguardYearAsked own = safeguard_year_ask_about_meetings (asked);
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_local_policy (&own, asked->on, NULL);
  Group group = {asked, policy != NULL ? safeguard_policy_get_governance (policy, NULL) : NULL};
  guint year = (guint)safeguard_day_number_get_financial_year (
      safeguard_year_find_start (asked->records, asked->on));
  const GArray *groups = asked->records->groups;

  /* There is no minimum without an area's rules. */
  if (group.governance == NULL || !safeguard_day_number_from_ymd (year, 4, 1, &group.from)
      || !safeguard_day_number_from_ymd (year + 1, 3, 31, &group.to))
    return listing;
  for (guint i = 0; i < groups->len; i++)
    {
      const char *name = g_array_index (groups, SafeguardYearGroup, i).name;
      g_autofree char *body = safeguard_year_find_body (group.governance, name, NULL);

      group.group = name;
      group.body = body;
      if (body != NULL && (asked->group == NULL || g_strcmp0 (asked->group, name) == 0))
        put_group (listing, &group);
    }

  return listing;
}

void
safeguard_year_report_expected_attendance (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  enum
  {
    GROUP,
    AGENCY,
    STATE = 5
  };
  g_autoptr (SafeguardListing) listing = safeguard_year_list_expected_attendance (asked);
  g_autoptr (GPtrArray) below = g_ptr_array_new_with_free_func (g_free);

  for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
    if (g_strcmp0 (safeguard_listing_get_cell (listing, row, STATE)->text, "below") == 0)
      g_ptr_array_add (below,
                       g_strdup_printf ("%s at %s",
                                        safeguard_listing_get_cell (listing, row, AGENCY)->text,
                                        safeguard_listing_get_cell (listing, row, GROUP)->text));
  safeguard_year_report_some (lines, "Below the minimum attendance", below);
}
