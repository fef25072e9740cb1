/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-whom-to-ring-private.h"

#include "calendar-fixture.h"

/* Whom to ring, by the pack's contacts, the national words and the hours. */

#define CITE ", cite: {document: doc}}\n"

static SafeguardMoment
moment (const char *text)
{
  SafeguardMoment at = SAFEGUARD_MOMENT_NONE;

  if (text != NULL)
    g_assert_true (safeguard_moment_parse (text, NULL, &at, NULL));

  return at;
}

static SafeguardWhomToRing *
ask (const char *contacts, const char *when)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardLayers) layers = layers_with (contacts, log);
  g_autoptr (SafeguardCalendar) calendar = safeguard_calendar_compile (layers, log);
  SafeguardMoment at = moment (when);

  return safeguard_whom_to_ring (layers, calendar, &at);
}

static void
test_hours (void)
{
  static const struct
  {
    const char *when;
    SafeguardHours hours;
  } cases[] = {
      {"2026-12-24T14:00", SAFEGUARD_HOURS_OFFICE},
      {"2026-12-24T21:00", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2026-12-24T17:00", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2026-12-24T08:59", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2026-12-24T09:00", SAFEGUARD_HOURS_OFFICE},
      /* In London, whatever the offset says. */
      {"2026-07-01T16:30:00Z", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2026-12-24", SAFEGUARD_HOURS_NOT_KNOWN},
      {"2026-12-25", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2026-12-26T11:00", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      /* Boxing Day's substitute. */
      {"2026-12-28T11:00", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2026-12-29T11:00", SAFEGUARD_HOURS_OFFICE},
      {NULL, SAFEGUARD_HOURS_NOT_KNOWN},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardWhomToRing) self = ask (NULL, cases[i].when);

      g_assert_cmpint (self->hours, ==, cases[i].hours);
    }
}

/* Without a calendar the days of the week are known all the same. */
static void
test_no_calendar (void)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardLayers) layers = layers_with (NULL, log);
  SafeguardMoment sunday = moment ("2026-12-27T11:00");
  SafeguardMoment friday = moment ("2026-12-18T11:00");
  g_autoptr (SafeguardWhomToRing) on_sunday = safeguard_whom_to_ring (layers, NULL, &sunday);
  g_autoptr (SafeguardWhomToRing) on_friday = safeguard_whom_to_ring (layers, NULL, &friday);

  g_assert_cmpint (on_sunday->hours, ==, SAFEGUARD_HOURS_OUT_OF_OFFICE);
  g_assert_cmpint (on_friday->hours, ==, SAFEGUARD_HOURS_OFFICE);
}

static void
test_none_held (void)
{
  g_autoptr (SafeguardWhomToRing) day = ask (NULL, "2026-12-24T14:00");
  g_autoptr (SafeguardWhomToRing) night = ask (NULL, "2026-12-24T21:00");
  g_autoptr (SafeguardWhomToRing) either = ask (NULL, "2026-12-24");

  g_assert_cmpstr (day->says, ==,
                   "children's social care (find the number at "
                   "https://www.gov.uk/report-child-abuse-to-local-council)");
  g_assert_nonnull (strstr (day->no_answer, "emergency duty team"));
  g_assert_cmpstr (night->says, ==,
                   "the emergency duty team (find the number at "
                   "https://www.gov.uk/report-child-abuse-to-local-council)");
  g_assert_nonnull (strstr (night->no_answer, "999"));
  g_assert_null (night->telephone);
  g_assert_true (strstr (either->says, "https://www.gov.uk/report-child-abuse-to-local-council")
                 != NULL);
  g_assert_nonnull (strstr (either->says, "emergency duty team"));
}

static const char *const contacts
    = "contacts:\n"
      "  office: {name: the partnership's office, telephone: 0161 496 0000" CITE
      "  any-hour: {name: the helpline, telephone: 0161 496 0001, concerns: always" CITE
      "  hub: {name: the hub, telephone: 0161 496 0002, concerns: office-hours" CITE
      "  form: {name: the form, url: 'https://example.org', concerns: out-of-hours" CITE;

static void
test_by_hours (void)
{
  g_autoptr (SafeguardWhomToRing) day = ask (contacts, "2019-12-24T14:00");
  g_autoptr (SafeguardWhomToRing) night = ask (contacts, "2019-12-24T21:00");
  g_autoptr (SafeguardWhomToRing) either = ask (contacts, "2019-12-24");

  g_assert_cmpstr (either->says, ==,
                   "the hub, 0161 496 0002. Outside office hours: the helpline, 0161 496 0001");
  g_assert_cmpstr (day->says, ==, "the hub, 0161 496 0002");
  g_assert_cmpstr (day->telephone, ==, "0161 496 0002");
  g_assert_cmpuint (g_list_model_get_n_items (day->citations), ==, 1);
  /* A form is no telephone. */
  g_assert_cmpstr (night->says, ==, "the helpline, 0161 496 0001");
  g_assert_nonnull (strstr (night->no_answer, "call the council"));
}

/* A council says itself from when until when somebody answers. */
static void
test_own_hours (void)
{
  static const struct
  {
    const char *when;
    SafeguardHours hours;
  } cases[] = {
      {"2019-12-23T08:29", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2019-12-23T08:30", SAFEGUARD_HOURS_OFFICE},
      {"2019-12-23T17:59", SAFEGUARD_HOURS_OFFICE},
      {"2019-12-23T18:00", SAFEGUARD_HOURS_OUT_OF_OFFICE},
      {"2019-12-22T12:00", SAFEGUARD_HOURS_OUT_OF_OFFICE},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardWhomToRing) self
          = ask ("contacts:\n  hub: {name: the hub, telephone: 0161 496 0002, "
                 "concerns: office-hours, hours: '08:30-18:00'" CITE,
                 cases[i].when);

      g_assert_cmpint (self->hours, ==, cases[i].hours);
    }
}

static void
test_hours_read (void)
{
  static const char *const wrong[]
      = {"", "9-17", "09:00", "17:00-09:00", "09:00-17:00 ", "09:60-17:00", "09:00-24:01"};
  int opens = 0;
  int closes = 0;

  g_assert_true (safeguard_contact_read_hours ("00:00-24:00", &opens, &closes));
  g_assert_cmpint (opens, ==, 0);
  g_assert_cmpint (closes, ==, 24 * 60);
  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    g_assert_false (safeguard_contact_read_hours (wrong[i], &opens, &closes));
}

/* Allegations against people who work with children go to the designated officer alone. */
static void
test_designated_officer (void)
{
  static const char *const officer
      = "contacts:\n"
        "  officer: {name: the designated officer, telephone: 0161 496 0009, concerns: "
        "allegations" CITE
        "  helpline: {name: the helpline, telephone: 0161 496 0001, concerns: always" CITE;
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardLayers) held = layers_with (officer, log);
  g_autoptr (SafeguardLayers) none = layers_with (contacts, log);
  SafeguardMoment at = moment ("2019-12-23T11:00");
  g_autoptr (SafeguardWhomToRing) concern = ask (officer, "2019-12-23T11:00");
  g_autofree char *known = safeguard_tell_designated_officer (held, &at);
  g_autofree char *unknown = safeguard_tell_designated_officer (none, &at);

  g_assert_cmpstr (known, ==, "the designated officer, 0161 496 0009");
  g_assert_nonnull (strstr (unknown, "designated officer"));
  g_assert_null (strstr (unknown, "0161"));
  g_assert_cmpstr (concern->telephone, ==, "0161 496 0001");
}

/* The pack is of January 2019. */
static void
test_old_number (void)
{
  g_autoptr (SafeguardWhomToRing) later = ask (contacts, "2026-12-24T14:00");
  g_autoptr (SafeguardWhomToRing) checked
      = ask ("contacts:\n  hub: {name: the hub, telephone: [0161 496 0002, 0161 496 0003], "
             "concerns: office-hours, checked: 2024-05-01" CITE,
             "2026-12-24T14:00");
  g_autoptr (SafeguardWhomToRing) new
      = ask ("contacts:\n  hub: {name: the hub, telephone: 0161 496 0002, concerns: office-hours, "
             "checked: 2026-05-01" CITE,
             "2026-12-24T14:00");

  g_assert_cmpstr (later->says, ==, "the hub, 0161 496 0002 (as printed in 2019; check it)");
  g_assert_cmpstr (checked->says, ==,
                   "the hub, 0161 496 0002 or 0161 496 0003 (last checked in 2024)");
  g_assert_cmpstr (new->says, ==, "the hub, 0161 496 0002");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/whom-to-ring/hours", test_hours);
  g_test_add_func ("/whom-to-ring/no-calendar", test_no_calendar);
  g_test_add_func ("/whom-to-ring/none-held", test_none_held);
  g_test_add_func ("/whom-to-ring/by-hours", test_by_hours);
  g_test_add_func ("/whom-to-ring/own-hours", test_own_hours);
  g_test_add_func ("/whom-to-ring/hours-read", test_hours_read);
  g_test_add_func ("/whom-to-ring/designated-officer", test_designated_officer);
  g_test_add_func ("/whom-to-ring/old-number", test_old_number);

  return g_test_run ();
}
