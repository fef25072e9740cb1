/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `attendance` command: who attended, and who can still reach their minimum. */
#include <string.h>

#include "safeguard-cli-first-private.h"
#include "safeguard-cli-stored-private.h"

static char *
per_cent (JsonObject *object, const char *name)
{
  g_autofree char *number = safeguard_json_number (object, name);

  return number != NULL ? g_strconcat (number, "%", NULL) : NULL;
}

/* The answer has "66.7 %". (transfer full) (nullable) */
static char *
format_rate (JsonObject *seat, const char *name)
{
  const char *rate = safeguard_json_text (seat, name);

  return rate != NULL ? g_strdup_printf ("%.*s%%", (int)strcspn (rate, " "), rate) : NULL;
}

/* "90%"; "50 or 80%" where it could be either. */
static char *
minimum_in_words (JsonObject *seat)
{
  g_autofree char *decided = per_cent (seat, "minimum");
  g_autofree char *could_be = safeguard_json_joined (seat, "could_be");
  g_auto (GStrv) parts = could_be != NULL ? g_strsplit (could_be, ", ", -1) : NULL;
  g_autofree char *either = parts != NULL ? g_strjoinv (" or ", parts) : NULL;

  return either != NULL    ? g_strconcat (either, "%", NULL)
         : decided != NULL ? g_steal_pointer (&decided)
                           : g_strdup ("-");
}

/* Describes a member, in words that other members may share. */
static char *
say_of_seat (JsonObject *seat)
{
  const char *reachable = safeguard_json_text (seat, "reachable");
  g_autofree char *rate = format_rate (seat, "rate");
  g_autofree char *highest = format_rate (seat, "highest");
  g_autofree char *minimum = minimum_in_words (seat);
  g_autofree char *may_miss = safeguard_json_number (seat, "may_miss");
  g_autofree char *last = safeguard_json_moment (seat, "last_to_miss");

  if (g_strcmp0 (reachable, "no") == 0)
    return g_strdup_printf ("can no longer reach %s (%s so far, %s at most)", minimum,
                            safeguard_or_dash (rate), safeguard_or_dash (highest));
  if (g_strcmp0 (reachable, "yes") != 0)
    return g_strdup_printf ("%s so far; the documents do not say which minimum applies",
                            rate != NULL ? rate : "no meetings");
  if (last != NULL)
    return g_strdup_printf ("%s so far; can miss %s more, the last on %s", safeguard_or_dash (rate),
                            safeguard_or_dash (may_miss), last);

  return g_strdup_printf (
      "%s so far, against a minimum of %s%s", safeguard_or_dash (rate), minimum,
      json_object_get_int_member (seat, "planned") > 0 ? "; cannot miss any more meetings" : "");
}

/* The summary lists this many. --explain has the whole table. */
#define MAX_NAMES 5
#define MAX_LINES 3

/* Prints the members in @state, grouping those with the same description. */
static void
print_group (JsonObject *result, const char *state, SafeguardPage *page)
{
  g_autoptr (GPtrArray) told = g_ptr_array_new_with_free_func (g_free);
  guint n = safeguard_json_length (result, "seats"), more = 0;

  for (guint i = 0; i < n; i++)
    {
      JsonObject *first = safeguard_json_element (result, "seats", i);
      g_autofree char *line = say_of_seat (first);
      g_autoptr (GString) names = g_string_new (NULL);
      guint same = 0;

      if (g_strcmp0 (safeguard_json_text (first, "reachable"), state) != 0
          || g_ptr_array_find_with_equal_func (told, line, g_str_equal, NULL))
        continue;
      if (told->len >= MAX_LINES)
        {
          more++;
          continue;
        }
      for (guint j = i; j < n; j++)
        {
          JsonObject *seat = safeguard_json_element (result, "seats", j);
          g_autofree char *other = say_of_seat (seat);

          if (strcmp (line, other) == 0 && ++same <= MAX_NAMES)
            g_string_append_printf (names, "%s%s", same > 1 ? "; " : "",
                                    safeguard_json_text (seat, "name"));
        }
      if (same > MAX_NAMES)
        g_string_append_printf (names, "; and %u more", same - MAX_NAMES);

      g_autofree char *what = g_strconcat (line, ":", NULL);
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  * ", what);
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "      ", names->str);
      g_ptr_array_add (told, g_steal_pointer (&line));
    }
  safeguard_page_more (page, more, "(see --explain)");
}

static void
print_attendance (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const char *const states[] = {"no", "undecided", "undetermined", "yes"};
  static const SafeguardColumn columns[] = {
      {"Member", "name"},
      {"Attended", "attended", safeguard_json_number},
      {"Meetings held", "held", safeguard_json_number},
      {"Rate", "rate", format_rate},
      {"Minimum", "minimum", per_cent},
      {"Can meet minimum", "reachable"},
      {"Highest possible", "highest", format_rate},
      {"Can miss", "may_miss", safeguard_json_number},
      {"Last they can miss", "last_to_miss", safeguard_json_moment},
      {NULL},
  };
  JsonObject *result = safeguard_json_object (answer, "result");

  safeguard_cli_print_summary (answer, page);
  for (guint i = 0; i < G_N_ELEMENTS (states); i++)
    print_group (result, states[i], page);
  if (command->explain)
    safeguard_page_list (page, NULL, columns, result, "seats");
  safeguard_cli_print_rest (command, answer, page);
}

static int
run_attendance (SafeguardCommand *command)
{
  if (safeguard_command_reject_stored (
          command, "For attendance at stored meetings, run 'safeguard year FOLDER --area AREA "
                   "--attendance'. For one record, run 'safeguard show FILE --tables'."))
    return SAFEGUARD_EXIT_REFUSED;
  command->picture_is_public = TRUE;

  return safeguard_command_ask_record (command, print_attendance);
}

const SafeguardCliVerb safeguard_cli_attendance = {
    .name = "attendance",
    .ask = "attendance",
    .arguments = "FILE",
    .summary = "who attended, and who can still reach their minimum attendance",
    .details = "FILE lists the meetings of one board or group over a period:\n"
               "  {\"body\": BODY, \"from\": DATE, \"to\": DATE,\n"
               "   \"meetings\": [{\"at\": TIME, \"held\": true, \"present\": [MEMBER or "
               "AGENCY...]}, ...],\n"
               "   \"planned\": [DATE...], \"classes\": {MEMBER: CLASS or PER CENT}}\n\n"
               "Examples:\n"
               "  safeguard attendance --policy stockport --on 2012-04-02 meetings.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, safeguard_cli_force_options},
    .run = run_attendance,
};
