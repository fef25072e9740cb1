/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whether meetings were quorate, from evaluating each as a record of the area. */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-year-quorum-private.h"

/* More people than any quorum requires from one agency. */
#define CROWD 12

/* A record that is being built from the marks in a register. */
typedef struct
{
  SafeguardAreaRecord *record;
  const char *body, *date;
  guint n_people;
  SafeguardPresence as; /* of the person who is being added */
  const char *agency, *role;
} Draft;

static void
write_opening (gpointer item, SafeguardJson *json)
{
  const Draft *draft = item;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", "opened");
  safeguard_json_add_text (json, "at", draft->date);
  safeguard_json_add_text (json, "body", draft->body);
  safeguard_json_end_object (json);
}

static void
write_attendance (gpointer item, SafeguardJson *json)
{
  const Draft *draft = item;
  g_autofree char *person = g_strdup_printf ("person-%u", draft->n_people);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", "attended");
  safeguard_json_add_text (json, "at", draft->date);
  safeguard_json_add_text (json, "person", person);
  safeguard_json_add_text (json, "as",
                           draft->as == SAFEGUARD_PRESENCE_MEMBER ? "member" : "substitute");
  safeguard_json_add_optional_text (json, "agency", draft->agency);
  safeguard_json_add_optional_text (json, "role", draft->role);
  safeguard_json_end_object (json);
}

static gboolean
add_person (
    Draft *draft, SafeguardPresence as, const char *agency, const char *role, GError **error)
{
  draft->n_people++;
  draft->as = as;
  draft->agency = agency;
  draft->role = role;

  return safeguard_area_record_import_written (draft->record, write_attendance, draft, error);
}

/* A sheet names agencies, but not how many people came or in which roles. This adds everyone who
 * could have been there. */
static gboolean
add_who_may_have_come (Draft *draft,
                       SafeguardGovernance *governance,
                       const SafeguardYearMeeting *meeting,
                       GError **error)
{
  g_autoptr (GHashTable) away = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree const char **actors = safeguard_actors_list_ids (governance->actors);
  gboolean has_stranger = FALSE;

  for (guint came = 0; came < 2; came++)
    SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSeat, seat, meeting->seats)
      {
        const char *actor = safeguard_year_find_actor (governance, seat->agency);

        has_stranger |= actor == NULL && seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY;
        if (actor == NULL || (guint)(seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY) != came)
          continue;
        if (came)
          g_hash_table_remove (away, actor);
        else
          g_hash_table_add (away, (gpointer)actor);
        for (guint k = 0; came && k < CROWD; k++)
          if (!add_person (draft, SAFEGUARD_PRESENCE_MEMBER, actor, NULL, error))
            return FALSE;
      }
  /* An unrecognised agency could be any agency except a safeguarding partner. */
  for (guint i = 0; has_stranger && actors[i] != NULL; i++)
    if (!safeguard_actors_is_partner (governance->actors, actors[i])
        && !g_hash_table_contains (away, actors[i])
        && !add_person (draft, SAFEGUARD_PRESENCE_MEMBER, actors[i], NULL, error))
      return FALSE;
  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (governance->seats, i);

      if (safeguard_seat_is_of (seat, draft->body)
          && (seat->agency == NULL || !g_hash_table_contains (away, seat->agency))
          && !add_person (draft, SAFEGUARD_PRESENCE_MEMBER, seat->agency, seat->id, error))
        return FALSE;
    }

  return TRUE;
}

static gboolean
add_who_came (Draft *draft, SafeguardGovernance *governance, const GArray *seats, GError **error)
{
  for (guint i = 0; seats != NULL && i < seats->len; i++)
    {
      const SafeguardYearSeat *seat = &g_array_index (seats, SafeguardYearSeat, i);

      if (seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY
          && !add_person (draft,
                          seat->presence == SAFEGUARD_YEAR_PRESENCE_CAME
                              ? SAFEGUARD_PRESENCE_MEMBER
                              : SAFEGUARD_PRESENCE_SUBSTITUTE,
                          safeguard_year_find_actor (governance, seat->agency), NULL, error))
        return FALSE;
    }

  return TRUE;
}

/* Returns 0 if @taken is NULL. @is_suggested is set if the quorum is from the model arrangements.
 */
static SafeguardQuorate
take_quorum (SafeguardResult *taken, gboolean *is_suggested)
{
  g_autoptr (SafeguardResult) result = taken;

  if (result == NULL)
    return 0;
  *is_suggested = safeguard_meeting_is_suggested (safeguard_result_get_meeting (result)->meeting);

  return safeguard_meeting_ruling_get_quorate (safeguard_result_get_meeting (result));
}

static gboolean
has_unknown_partner (const SafeguardYearRecords *records,
                     SafeguardGovernance *governance,
                     const SafeguardYearMeeting *meeting)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSeat, seat, meeting->seats)
    if (seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY
        && safeguard_year_find_actor (governance, seat->agency) == NULL
        && safeguard_year_is_statutory (records, seat->agency))
      return TRUE;

  return FALSE;
}

/* Returns 0 with an error. */
static SafeguardQuorate
judge (const SafeguardYearAsked *asked,
       const SafeguardYearMeeting *meeting,
       gboolean *is_suggested,
       GError **error)
{
  if (meeting->record != NULL)
    return take_quorum (safeguard_year_evaluate_record (asked, meeting->record, error),
                        is_suggested);

  g_autoptr (SafeguardArea) area = safeguard_year_open_local_area (asked, meeting->day, error);
  g_autoptr (SafeguardPolicy) policy
      = area != NULL ? safeguard_area_get_policy (area, meeting->day, error) : NULL;
  SafeguardGovernance *governance
      = policy != NULL ? safeguard_policy_get_governance (policy, error) : NULL;
  g_autofree char *body
      = governance != NULL ? safeguard_year_find_body (governance, meeting->group, error) : NULL;

  if (body == NULL)
    return 0;
  if (meeting->seats->len == 0)
    return SAFEGUARD_QUORATE_UNDETERMINED;

  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (area, "meeting", "meeting", error);
  g_autofree char *date = safeguard_day_number_to_iso (meeting->day);
  Draft draft = {record, body, date};

  if (record == NULL || !safeguard_area_record_import_written (record, write_opening, &draft, error)
      || !add_who_came (&draft, governance, meeting->seats, error)
      || !add_who_came (&draft, governance, meeting->independent_seats, error))
    return 0;

  SafeguardQuorate quorate
      = take_quorum (safeguard_year_evaluate_now (record, error), is_suggested);

  if (quorate != SAFEGUARD_QUORATE_NO && quorate != SAFEGUARD_QUORATE_CHAIR_DECIDES)
    return quorate;
  if (has_unknown_partner (asked->records, governance, meeting))
    return SAFEGUARD_QUORATE_UNDETERMINED;

  SafeguardQuorate at_best
      = add_who_may_have_come (&draft, governance, meeting, error)
            ? take_quorum (safeguard_year_evaluate_now (record, error), is_suggested)
            : 0;

  return at_best == quorate || at_best == 0 ? at_best : SAFEGUARD_QUORATE_UNDETERMINED;
}

gboolean
safeguard_year_meeting_was_inquorate (const SafeguardYearAsked *asked,
                                      const SafeguardYearMeeting *meeting)
{
  gboolean is_suggested = FALSE;

  return judge (asked, meeting, &is_suggested, NULL) == SAFEGUARD_QUORATE_NO;
}

static void
put_meeting (SafeguardListing *listing,
             const SafeguardYearAsked *asked,
             const SafeguardYearMeeting *meeting)
{
  static const struct
  {
    const char *word, *note;
  } says[] = {
      [SAFEGUARD_QUORATE_YES] = {"yes"},
      [SAFEGUARD_QUORATE_NO] = {"no"},
      [SAFEGUARD_QUORATE_CHAIR_DECIDES] = {"the chair decides"},
      [SAFEGUARD_QUORATE_UNDETERMINED]
      = {"not known", "this depends on who attended for each agency, which is not recorded"},
      [SAFEGUARD_QUORATE_UNDECIDED] = {"undecided", "the area's documents do not say"},
  };
  g_autoptr (GError) error = NULL;
  g_autoptr (GString) away = g_string_new (NULL);
  gboolean is_suggested = FALSE;
  SafeguardQuorate quorate = judge (asked, meeting, &is_suggested, &error);
  gint64 expected = meeting->seats->len, present = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSeat, seat, meeting->seats)
    {
      if (seat->presence >= SAFEGUARD_YEAR_PRESENCE_DEPUTY)
        present++;
      else if (safeguard_year_is_statutory (asked->records, seat->agency))
        g_string_append_printf (away, "%s%s", away->len > 0 ? ", " : "", seat->agency);
    }
  safeguard_listing_put_text (listing, meeting->ref);
  safeguard_listing_put_text (listing, meeting->group);
  safeguard_listing_put_day (listing, meeting->day);
  safeguard_listing_put_count (listing, expected > 0 ? present : SAFEGUARD_NOT_COUNTED);
  safeguard_listing_put_count (listing, expected > 0 ? expected : SAFEGUARD_NOT_COUNTED);
  safeguard_listing_put_text (listing, away->len > 0 ? away->str : NULL);
  safeguard_listing_put_text (listing, says[quorate].word);
  safeguard_listing_put_text (listing, error != NULL ? safeguard_year_say_why (error)
                                       : is_suggested && says[quorate].note == NULL
                                           ? "this uses the model arrangements, because "
                                             "libsafeguard does not have the area's own quorum"
                                           : says[quorate].note);
  safeguard_year_put_place (listing, &meeting->at);
}

SafeguardListing *
safeguard_year_list_meetings (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref", SAFEGUARD_COLUMN_TEXT},
      {"group", "Group", SAFEGUARD_COLUMN_TEXT},
      {"day", "Date", SAFEGUARD_COLUMN_DAY},
      {"present", "Present", SAFEGUARD_COLUMN_COUNT},
      {"expected", "Expected", SAFEGUARD_COLUMN_COUNT},
      {"partners_away", "Safeguarding partners absent", SAFEGUARD_COLUMN_TEXT},
      {"quorate", "Quorate", SAFEGUARD_COLUMN_TEXT},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("meetings", "Meetings held", columns);
  const GArray *meetings = asked->records->meetings;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearMeeting, meeting, meetings)
    if (meeting->day > SAFEGUARD_SOME_DAY && safeguard_year_meeting_was_held (meeting, asked->on)
        && (asked->group == NULL || g_strcmp0 (asked->group, meeting->group) == 0))
      put_meeting (listing, asked, meeting);

  return listing;
}
