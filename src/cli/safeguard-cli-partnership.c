/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-first-private.h"

/* The verbs of what a partnership is made of, and of its information. */

static char *
yes_or_nothing (JsonObject *object, const char *name)
{
  return safeguard_json_boolean (object, name) ? g_strdup ("yes") : NULL;
}

/* So many rows stand on the first screen. */
#define FIRST_ROWS 8

/* Seats of which something is on record; the findings tell of the others. */
static void
print_seats (SafeguardCommand *command, JsonObject *result, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {
      {"Member", "name"},
      {"Type", "class"},
      {"Filled by", "holders", safeguard_json_joined},
      {"Delegated to", "delegates", safeguard_json_joined},
      {"Substitutes", "substitutes", safeguard_json_joined},
      {NULL},
  };
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_json_length (result, "seats"); i++)
    {
      JsonObject *seat = safeguard_json_element (result, "seats", i);

      if (safeguard_json_length (seat, "history") > 0)
        g_ptr_array_add (rows, seat);
    }

  guint more = rows->len > FIRST_ROWS && !command->explain ? rows->len - FIRST_ROWS : 0;
  g_ptr_array_set_size (rows, (int)(rows->len - more));
  safeguard_page_table (page, NULL, columns, rows);
  safeguard_page_more (page, more, "(see --explain)");
}

/* The objects of the lists @inner of all objects of the list @outer, each with @name of the one
 * that it is in, as "in"; (transfer container) */
static GPtrArray *
list_inner (JsonObject *result, const char *outer, const char *inner, const char *name)
{
  GPtrArray *rows = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_json_length (result, outer); i++)
    {
      JsonObject *one = safeguard_json_element (result, outer, i);
      guint before = rows->len;

      safeguard_json_add_elements (rows, one, inner);
      for (guint j = before; j < rows->len; j++)
        json_object_set_string_member (g_ptr_array_index (rows, j), "in",
                                       safeguard_json_text (one, name));
    }

  return rows;
}

static void
print_history (JsonObject *result, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {
      {"Member", "in"},
      {"Person", "person"},
      {"Role", "as"},
      {"From", "from", safeguard_json_moment},
      {"Until", "until", safeguard_json_moment},
      {NULL},
  };
  g_autoptr (GPtrArray) rows = list_inner (result, "seats", "history", "name");

  safeguard_page_table (page, "Membership history", columns, rows);
}

/* Of those of whom something is on record. */
static void
print_responsibilities (JsonObject *result, const char *of, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (result, of); i++)
    {
      JsonObject *one = safeguard_json_element (result, of, i);

      if (!json_object_has_member (one, "history") || safeguard_json_length (one, "history") > 0)
        safeguard_cli_print_responsibilities (one, page);
    }
}

static void
print_partnership (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn organisations[] = {
      {"Organisation", "organisation"},
      {"Acts as", "agency", safeguard_json_words},
      {"From", "from", safeguard_json_moment},
      {"Until", "until", safeguard_json_moment},
      {"Replaces", "succeeds"},
      {NULL},
  };
  static const SafeguardColumn meetings[] = {
      {"Date", "at", safeguard_json_moment},
      {"Group", "name"},
      {"Edition", "edition"},
      {"Carried over", "carried_over", yes_or_nothing},
      {NULL},
  };
  JsonObject *result = safeguard_json_object (answer, "result");

  safeguard_cli_print_summary (answer, page);
  safeguard_page_list (page, NULL, organisations, result, "organisations");
  print_seats (command, result, page);
  if (command->explain)
    {
      safeguard_page_list (page, "Meetings", meetings, result, "meetings");
      print_history (result, page);
      print_responsibilities (result, "organisations", page);
      print_responsibilities (result, "seats", page);
    }
  safeguard_cli_print_rest (command, answer, page);
}

static int
run_partnership (SafeguardCommand *command)
{
  return safeguard_command_ask_record (command, print_partnership);
}

const SafeguardCliVerb safeguard_cli_partnership = {
    .name = "partnership",
    .ask = "partnership",
    .arguments = "FILE",
    .summary = "members, vacancies, delegations and successor organisations",
    .details
    = "FILE describes the partnership's organisations and members, with dates. If you\n"
      "leave out \"from\" or \"until\", there is no limit at that end:\n"
      "  {\"organisations\": [{\"organisation\": ID, \"agency\": AGENCY, \"from\": DATE,\n"
      "    \"until\": DATE}, ...],\n"
      "   \"successions\": [{\"organisation\": ID, \"successor\": ID, \"when\": DATE}, ...],\n"
      "   \"seats\": [{\"seat\": MEMBER, \"person\": ID, \"from\": DATE, \"until\": DATE}, ...],\n"
      "   \"delegations\": [...], \"substitutes\": [...] (the same format as \"seats\"),\n"
      "   \"meetings\": [...] (the same format as for safeguard meeting)}\n"
      "A post cannot have more people at one time than the arrangements allow. Anyone\n"
      "who delegates remains accountable. Each meeting is checked against the rules in\n"
      "force on its date. The answer is as at --at, or otherwise --on. --explain shows\n"
      "past members and each member's responsibilities.\n\n"
      "Examples:\n"
      "  safeguard partnership --policy salford --at 2022-07-01 partnership.json\n"
      "  safeguard partnership --policy stockport --at 2019-10-01 --explain partnership.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS},
    .run = run_partnership,
};

/* --- information */

static void
print_requests (JsonObject *result, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {
      {"Request", "in"},
      {"Agency", "agency", safeguard_json_words},
      {"Must answer", "has_to", safeguard_json_yes_or_no},
      {"Answered", "answered", safeguard_json_moment},
      {"Exemptions considered", "exemptions_considered", safeguard_json_moment},
      {NULL},
  };
  g_autoptr (GPtrArray) rows = list_inner (result, "requests", "answers", "request");

  safeguard_page_table (page, NULL, columns, rows);
}

static void
print_information (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn things[] = {
      {"Handed over or agreed", "item", safeguard_json_words},
      {"", "state", safeguard_json_words},
      {"When", "when", safeguard_json_moment},
      {"Audit trail", "trail", yes_or_nothing},
      {NULL},
  };
  JsonObject *result = safeguard_json_object (answer, "result");
  g_autofree char *controllers = safeguard_json_names (result, "controllers");

  safeguard_cli_print_summary (answer, page);
  safeguard_page_field (page, "data controller", controllers);
  print_requests (result, page);
  safeguard_page_list (page, NULL, things, result, "items");
  safeguard_cli_print_ruling (command, answer, page);
}

static int
run_information (SafeguardCommand *command)
{
  return safeguard_command_ask_record (command, print_information);
}

const SafeguardCliVerb safeguard_cli_information = {
    .name = "information",
    .ask = "information",
    .arguments = "FILE",
    .summary = "data controllers, unanswered requests and missing handovers",
    .details
    = "FILE lists requests for information, the replies, and anything handed over by\n"
      "the former safeguarding children board:\n"
      "  {\"id\": ID, \"events\": [{\"type\": \"requested\", \"at\": TIME, \"about\": ID},\n"
      "   {\"type\": \"answered|exemptions-considered\", \"at\": TIME, \"by\": AGENCY,\n"
      "    \"about\": ID},\n"
      "   {\"type\": \"handed-over|agreed|retained\", \"at\": TIME, \"item\": ITEM,\n"
      "    \"trail\": WHERE}, ...]}\n"
      "To check whether a partnership can request information itself, use safeguard\n"
      "check information-request.\n\n"
      "Examples:\n"
      "  safeguard information --policy cheshire-west-and-chester information.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS},
    .run = run_information,
};
