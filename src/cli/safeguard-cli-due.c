/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-clocks-private.h"
#include "safeguard-cli-day-private.h"
#include "safeguard-cli-deadline-private.h"
#include "safeguard-cli-known-times-private.h"

static struct
{
  char *clock;
  char *from;
  char **events;
  gboolean readings;
} options;

static const GOptionEntry option_entries[] = {
    {"clock", 'c', 0, G_OPTION_ARG_STRING, &options.clock, "the timescale, by id or usual name",
     "ID"},
    {"from", 'f', 0, G_OPTION_ARG_STRING, &options.from, "when the timescale started",
     "DATE-OR-TIME"},
    {"event", 'e', 0, G_OPTION_ARG_STRING_ARRAY, &options.events,
     "when another event happened; may be repeated", "ID=DATE"},
    {"readings", 0, 0, G_OPTION_ARG_NONE, &options.readings,
     "show each interpretation of the document, and which one is binding", NULL},
    {NULL},
};

/* In days. What began before is asked about for its date, and not for what is late. */
#define LATELY 92

/* What is held several times in a year, such as a meeting, is due on no one day: the end of the
 * year is the limit of the last of them only. */
static gboolean
is_several_times (JsonObject *clock)
{
  return json_object_get_int_member_with_default (clock, "times_per_period", 0) > 2;
}

/* What the source says beside the limit, such as from which of several events it counts. */
static void
print_notes (JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, "findings"); i++)
    {
      JsonObject *finding = safeguard_json_element (answer, "findings", i);

      if (g_strcmp0 (safeguard_json_text (finding, "code"), "clock-note") == 0)
        safeguard_page_field (
            page, "note", safeguard_json_text (safeguard_json_object (finding, "args"), "note"));
    }
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *clock = safeguard_json_element (answer, "clocks", 0);
  g_autofree char *opens = safeguard_json_moment (clock, "opens");
  g_autofree char *state = safeguard_cli_clock_state (clock);
  g_autofree char *due = g_strndup (safeguard_json_text (clock, "due"), safeguard_cli_has_due_range (clock) ? sizeof "2026-01-08" - 1 : sizeof "2026-01-08T09:00:00+00:00" - 1);

  safeguard_cli_print_summary (answer, page);
  /* The date as a program reads it, for people who paste. */
  safeguard_page_field (page, "due",
                        is_several_times (clock) ? NULL : due);
  safeguard_page_field (page, "window opens", opens);
  safeguard_page_field (page, "status", *state != '\0' ? state : NULL);
  print_notes (answer, page);
  if (safeguard_json_boolean (clock, "rests_on_rules_alone"))
    safeguard_page_field (
        page, "may change",
        safeguard_json_text (
            safeguard_json_object (safeguard_cli_find_finding (answer, "rests-on-rules-alone"),
                                   "args"),
            "note"));

  /* Among all that explains it they stand already. */
  if (options.readings && !command->explain)
    safeguard_cli_print_readings (clock, page);
  safeguard_cli_print_rest (command, answer, page);
}

/* Whether the event that begins @event, up to its sign, is among those before it. */
static gboolean
is_given_before (char **events, char **event, gsize length)
{
  for (char **other = events; other < event; other++)
    if (strncmp (*other, *event, length + 1) == 0)
      return TRUE;

  return FALSE;
}

/* Adds --event ID=DATE; FALSE if one is not of that form, or is given twice. */
static gboolean
add_events (SafeguardCommand *command, SafeguardJson *request)
{
  if (options.events == NULL)
    return TRUE;

  safeguard_json_set_name (request, "events");
  safeguard_json_begin_object (request);
  for (guint i = 0; options.events[i] != NULL; i++)
    {
      const char *sign = strchr (options.events[i], '=');

      if (sign == NULL || sign == options.events[i] || sign[1] == '\0')
        {
          safeguard_command_misuse (command,
                                    "--event cannot be '%s'\n"
                                    "Use the form ID=DATE.",
                                    options.events[i]);
          return FALSE;
        }

      gsize length = (gsize)(sign - options.events[i]);
      g_autofree char *id = g_strndup (options.events[i], length);
      if (is_given_before (options.events, options.events + i, length))
        {
          safeguard_command_misuse (command,
                                    "--event gives '%s' twice\n"
                                    "Give one date for each event.",
                                    id);
          return FALSE;
        }

      g_autofree char *day = g_strdup (sign + 1);
      safeguard_command_take_day (command, &day, SAFEGUARD_DATE_PAST, NULL);
      safeguard_command_add (request, id, day);
    }
  safeguard_json_end_object (request);

  return TRUE;
}

/* "safeguard due icpc 2024-01-08": what is not given by its option, in this order. */
static void
take_arguments (SafeguardCommand *command)
{
  char **given[] = {&options.clock, &options.from};
  static const SafeguardCliArgument names[] = {{"clock", "TIMESCALE"}, {"from", "START"}};
  guint taken = 0;

  for (guint i = 0; i < G_N_ELEMENTS (given); i++)
    if (*given[i] == NULL && command->rest != NULL && command->rest[taken] != NULL)
      {
        *given[i] = g_strdup (command->rest[taken++]);
        command->arguments[i] = names[i];
      }
  if (taken == 0)
    return;

  char **left = g_strdupv (command->rest + taken);
  g_strfreev (command->rest);
  command->rest = left[0] != NULL ? left : NULL;
  if (left[0] == NULL)
    g_strfreev (left);
}

/* What fell due since then is late, and hours may have ended this morning. */
static gboolean
began_lately (const char *from)
{
  SafeguardMoment moment;
  SafeguardDayNumber today = safeguard_cli_today_number ();

  return safeguard_moment_parse (from, NULL, &moment, NULL) && moment.day <= today
         && moment.day + LATELY > today;
}

/* A folder can have a timescale's name, so it is taken for a mistake only if there is no date. */
static gboolean
is_given_records (void)
{
  return options.clock != NULL
         && (g_str_has_suffix (options.clock, ".json")
             || (options.from == NULL && g_file_test (options.clock, G_FILE_TEST_IS_DIR)));
}

static int
run (SafeguardCommand *command)
{
  command->omits_readings = !options.readings;
  take_arguments (command);
  if (is_given_records ())
    return safeguard_command_misuse (
        command,
        "this command is for one timescale, and does not read records\n" SAFEGUARD_CLI_SHOW_FOLDER);
  if (!safeguard_command_check_arguments (command, 0, 0))
    return SAFEGUARD_EXIT_MISUSED;
  if (options.clock == NULL)
    return safeguard_command_misuse (command,
                                     "TIMESCALE or --clock is missing\n"
                                     "Name the timescale, such as icpc or \"rapid review\".");
  if (options.from == NULL)
    return safeguard_command_misuse (command, "START or --from is missing\n"
                                              "Give the date or time when the timescale started.");

  if (!g_utf8_validate (options.clock, -1, NULL) || !g_utf8_validate (options.from, -1, NULL))
    return safeguard_command_misuse (command, "an argument is not valid UTF-8\n"
                                              "Type it again, with the terminal set to UTF-8.");

  safeguard_command_take_day (command, &options.from, SAFEGUARD_DATE_PAST, NULL);
  if (began_lately (options.from))
    safeguard_cli_speak_for_now (command);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_command_add (request, "clock", options.clock);
  safeguard_command_add (request, "from", options.from);
  safeguard_json_set_name (request, "readings");
  safeguard_json_put_boolean (request, options.readings);
  if (!add_events (command, request))
    return SAFEGUARD_EXIT_MISUSED;

  return safeguard_command_ask (command, request, NULL, print);
}

const SafeguardCliVerb safeguard_cli_due = {
    .name = "due",
    .ask = "due",
    .arguments = "TIMESCALE START",
    .summary = "the due date for a timescale",
    .details
    = "TIMESCALE (or --clock) is an id or a usual name, such as icpc, \"rapid review\" or\n"
      "lado. START (or --from) is when the timescale started, such as 2026-01-05,\n"
      "5/1/2026, \"Mon 5 Jan 2026 2.30pm\", now, \"2am today\" or Monday. Without --policy,\n"
      "the command uses national guidance.\n\n"
      "Some interpretations of a document count from a different event. Give that\n"
      "event's date with --event. Otherwise its due date is used, and is marked as\n"
      "assumed.\n\n"
      "Examples:\n"
      "  safeguard due icpc today\n"
      "  safeguard due \"police protection\" \"yesterday 23:30\"\n"
      "  safeguard due --clock notify-panel --from 2026-01-05\n"
      "  safeguard due --policy stockport --clock rapid-review --from 2019-10-09 --readings\n"
      "  safeguard due -p stockport -c rapid-review -f 2019-10-09 --readings \\\n"
      "    --event notification-sent=2019-10-11 --explain",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, option_entries},
    .run = run,
};
