/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-clocks-private.h"
#include "safeguard-cli-known-times-private.h"

/* "Wed 30 Oct 2019", the longest that a day is written. */
#define DAY_WIDTH 15

/* On the due date itself there is time left only if the clock counts hours. */
static gboolean
has_time_left (JsonObject *clock)
{
  return g_strcmp0 (safeguard_json_text (clock, "state"), "running") == 0
         && (json_object_get_int_member (clock, "slack") != 0
             || g_strcmp0 (safeguard_json_text (clock, "slack_unit"), "minutes") == 0);
}

/* "13 working days left"; what is late, due today or paused says so itself */
static char *
left_of (JsonObject *clock)
{
  const char *left = safeguard_json_text (clock, "left");

  if (left == NULL)
    return NULL;
  if (!has_time_left (clock))
    return g_strdup (left);

  return g_strconcat (left, " left", NULL);
}

char *
safeguard_cli_clock_state (JsonObject *clock)
{
  /* That it has not started stands where the day would. */
  g_autofree char *state = g_strcmp0 (safeguard_json_text (clock, "state"), "not-started") != 0
                               ? safeguard_json_words (clock, "state")
                               : NULL;
  g_autofree char *met = safeguard_json_moment (clock, "met");
  g_autofree char *left = left_of (clock);
  gboolean says_state = left != NULL && g_strcmp0 (state, "paused") == 0;
  GString *text = g_string_new (says_state ? left : state);

  if (state != NULL && met != NULL)
    g_string_append_printf (text, " on %s", met);
  if (state != NULL && left != NULL && !says_state)
    g_string_append_printf (text, ", %s", left);

  return g_string_free (text, FALSE);
}

/* The state, and what the date rests on. */
static char *
state_with_caveats (JsonObject *clock, const char *member)
{
  g_autofree char *state = safeguard_cli_clock_state (clock);
  GString *text = g_string_new (state);

  if (!safeguard_json_boolean (clock, "verified"))
    g_string_append_printf (text, "%snot verified", text->len > 0 ? "; " : "");
  if (safeguard_json_length (clock, "assumed") > 0)
    g_string_append_printf (text, "%sdue date assumed", text->len > 0 ? "; " : "");
  if (safeguard_json_boolean (clock, "rests_on_rules_alone"))
    g_string_append_printf (text, "%sbank holidays assumed", text->len > 0 ? "; " : "");

  return g_string_free (text, FALSE);
}

/* The day, or what stands where it would. */
static char *
due_or_why_not (JsonObject *clock, const char *member)
{
  const char *state = safeguard_json_text (clock, "state");
  char *due = safeguard_cli_describe_due (clock, member);

  if (due != NULL)
    return due;
  if (g_strcmp0 (state, "paused") == 0)
    return g_strdup ("paused");
  if (safeguard_json_text (clock, "started") == NULL)
    return g_strdup ("not started");

  if (safeguard_json_object (clock, "at_once") != NULL)
    return g_strdup ("immediately");

  return g_strdup (g_strcmp0 (state, "undecided") == 0 ? "not known" : "no timescale set");
}

static char *
started_or_assumed (JsonObject *reading, const char *member)
{
  g_autofree char *started = safeguard_json_moment (reading, member);

  return g_strconcat (safeguard_or_dash (started),
                      safeguard_json_length (reading, "assumed") > 0 ? " (assumed)" : "", NULL);
}

void
safeguard_cli_print_readings (JsonObject *clock, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {
      {"Interpretation", "id"},
      {"Due", "due", safeguard_json_moment},
      {"Binding here", "binds", safeguard_json_yes_or_no},
      {"Started", "started", started_or_assumed},
      {"Starts from", "starts"},
      {NULL},
  };
  gboolean any_assumed = FALSE;
  g_autofree char *heading = g_strdup_printf ("%s: ways to interpret the documents",
                                              safeguard_json_text (clock, "name"));

  for (guint i = 0; i < safeguard_json_length (clock, "readings"); i++)
    if (safeguard_json_length (safeguard_json_element (clock, "readings", i), "assumed") > 0)
      any_assumed = TRUE;
  safeguard_page_list (page, heading, columns, clock, "readings");
  if (any_assumed)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ",
                              "\"Assumed\" means that the event has no date, so its due date is "
                              "used instead. Add the event to use its actual date.");
}

void
safeguard_cli_print_day (JsonObject *day, SafeguardPage *page)
{
  g_autofree char *date = safeguard_json_moment (day, "date");
  g_autofree char *first = g_strdup_printf ("  %-*s  ", DAY_WIDTH, date);

  safeguard_page_paragraph (
      page, safeguard_json_boolean (day, "counted") ? SAFEGUARD_TONE_PLAIN : SAFEGUARD_TONE_FAINT,
      first, safeguard_json_text (day, "description"));
}

static void
print_days (JsonObject *clock, SafeguardPage *page)
{
  g_autofree char *heading
      = g_strdup_printf ("%s: day by day", safeguard_json_text (clock, "name"));

  safeguard_page_heading (page, heading);
  for (guint i = 0; i < safeguard_json_length (clock, "days"); i++)
    safeguard_cli_print_day (safeguard_json_element (clock, "days", i), page);
}

void
safeguard_cli_print_clocks (SafeguardCommand *command, JsonObject *ruling, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {
      {"Due", "due", due_or_why_not},          {"What", "name"},
      {"Who", "holder", safeguard_json_words}, {"Timescale", "limit"},
      {"Status", "state", state_with_caveats}, {NULL},
  };

  safeguard_page_list (page, "Due dates", columns, ruling, "clocks");
  for (guint i = 0; i < safeguard_json_length (ruling, "clocks"); i++)
    {
      JsonObject *clock = safeguard_json_element (ruling, "clocks", i);

      if (!command->omits_readings)
        safeguard_cli_print_readings (clock, page);
      if (command->explain && safeguard_json_length (clock, "days") > 0)
        print_days (clock, page);
    }
}
