/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `who` command: a group's members, powers and duties, or who decides a matter. */
#include "safeguard-cli-first-private.h"

#include <string.h>

static struct
{
  char *decides;
  char *format;
} options;

static const GOptionEntry option_entries[] = {
    {"decides", 0, 0, G_OPTION_ARG_STRING, &options.decides,
     "show who decides, signs or publishes this", "MATTER"},
    {"format", 0, 0, G_OPTION_ARG_STRING, &options.format,
     "print a web page about each board or group", "html"},
    {NULL},
};

/* The summary shows this many of each, and as many members as fit. */
#define MAX_RIGHTS 5
#define MAX_OWED 4
#define EDITION_LINES 2

static char *
begin_sentence (const char *text)
{
  g_autofree char *first = g_utf8_substring (text, 0, 1);
  g_autofree char *capital = g_utf8_strup (first, -1);

  return g_strconcat (capital, text + strlen (first), NULL);
}

/* "; and 3 more" */
static char *
end_list (GString *text, guint n, guint most)
{
  if (n > most)
    g_string_append_printf (text, "; and %u more", n - most);

  return g_string_free (text, n == 0);
}

/* --- somebody */

static char *
seat_as (JsonObject *seat, const char *member)
{
  const char *standing = safeguard_json_text (seat, "standing");
  const char *klass = standing != NULL ? standing : safeguard_json_text (seat, member);

  return g_strdup (klass != NULL                                ? klass
                   : safeguard_json_text (seat, "open") != NULL ? "not stated"
                                                                : NULL);
}

/* "a lay member (2)" */
static char *
name_seat (JsonObject *seat, const char *member)
{
  const char *name = safeguard_json_text (seat, member);
  gint64 count = json_object_get_int_member (seat, "count");

  return count > 1 ? g_strdup_printf ("%s (%" G_GINT64_FORMAT ")", name, count) : g_strdup (name);
}

/* A role with a holder in each agency gets a row for each holder. */
static void
print_delegation (JsonObject *who, SafeguardPage *page)
{
  guint n = safeguard_json_length (who, "delegations");

  safeguard_page_field (page, "delegate of", safeguard_json_text (who, "delegate_of_name"));
  for (guint i = 0; n > 1 && i < n; i++)
    {
      JsonObject *one = safeguard_json_element (who, "delegations", i);
      g_autofree char *text
          = g_strdup_printf ("%s, appointed by %s", safeguard_json_text (one, "agency_name"),
                             safeguard_json_text (one, "lead_name"));

      safeguard_page_field (page, "one acts for", text);
    }
  safeguard_page_field (page, n > 1 ? "all act for" : "acts for",
                        safeguard_json_text (who, "acts_for_name"));
}

/* Prints how a member takes part, if that is the same in every group. */
static void
print_class (JsonObject *who, SafeguardPage *page)
{
  const char *klass = NULL;

  for (guint i = 0; i < safeguard_json_length (who, "seats"); i++)
    {
      const char *own = safeguard_json_text (safeguard_json_element (who, "seats", i), "class");

      if (own == NULL || (i > 0 && strcmp (own, klass) != 0))
        return;
      klass = own;
    }
  safeguard_page_field (page, "type", klass);
}

/* @most of them. */
static void
print_seats (JsonObject *who, guint most, SafeguardPage *page)
{
  static const SafeguardColumn of_body[] = {{"Member", "name", name_seat},
                                            {"Represents", "agency_name"},
                                            {"Type", "class", seat_as},
                                            {NULL}};
  static const SafeguardColumn of_agency[] = {{"Representative", "name", name_seat},
                                              {"Member of", "body_names"},
                                              {"Type", "class", seat_as},
                                              {NULL}};
  const char *kind = safeguard_json_text (who, "kind");
  guint n = safeguard_json_length (who, "seats");
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();

  if (g_strcmp0 (kind, "seat") == 0)
    {
      print_class (who, page);
      return;
    }
  safeguard_json_add_elements (rows, who, "seats");
  g_ptr_array_set_size (rows, (int)MIN (n, most));
  safeguard_page_table (page, NULL, g_strcmp0 (kind, "body") == 0 ? of_body : of_agency, rows);
  safeguard_page_more (page, n > most ? n - most : 0, "(see --explain)");
}

static void
print_rights (SafeguardCommand *command,
              JsonObject *who,
              const char *list,
              const char *may,
              const char *label,
              SafeguardPage *page)
{
  guint n = 0, most = command->explain ? G_MAXUINT : MAX_RIGHTS;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < safeguard_json_length (who, list); i++)
    {
      JsonObject *right = safeguard_json_element (who, list, i);

      if ((may == NULL || g_strcmp0 (safeguard_json_text (right, "may"), may) == 0) && n++ < most)
        {
          const char *terms = safeguard_json_text (right, "terms");

          g_string_append_printf (text, "%s%s%s%s%s", n > 1 ? "; " : "",
                                  safeguard_json_text (right, "words"), terms != NULL ? " (" : "",
                                  terms != NULL ? terms : "", terms != NULL ? ")" : "");
          if (safeguard_json_boolean (right, "suggested"))
            g_string_append (text, " (suggested)");
        }
    }
  g_autofree char *all = end_list (text, n, most);

  safeguard_page_field (page, label, all);
}

static void
print_owed (SafeguardCommand *command, JsonObject *who, SafeguardPage *page)
{
  guint n = safeguard_json_length (who, "owes"), most = command->explain ? n : MAX_OWED;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (n, most); i++)
    {
      JsonObject *owed = safeguard_json_element (who, "owes", i);
      const char *limit = safeguard_json_text (owed, "limit");

      g_string_append_printf (text, "%s%s%s%s%s", i > 0 ? "; " : "",
                              safeguard_json_text (owed, "name"), limit != NULL ? " (" : "",
                              limit != NULL ? limit : "", limit != NULL ? ")" : "");
    }
  g_autofree char *all = end_list (text, n, most);

  safeguard_page_field (page, "duties", all);
}

static void
print_names (JsonObject *who, const char *list, const char *label, SafeguardPage *page)
{
  guint n = safeguard_json_length (who, list);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? "; " : "",
                            safeguard_json_text (safeguard_json_element (who, list, i), "name"));
  g_autofree char *all = end_list (text, n, n);

  safeguard_page_field (page, label, all);
}

static void
print_open_once (JsonObject *object, GPtrArray *told, SafeguardPage *page)
{
  const char *open = safeguard_json_text (object, "open");

  if (open == NULL || g_ptr_array_find_with_equal_func (told, open, g_str_equal, NULL))
    return;
  g_ptr_array_add (told, (gpointer)open);
  safeguard_page_field (page, "not settled", open);
}

/* Prints its own gaps. Those about all its members, rights and duties would not fit in a
 * summary. */
static void
print_open (SafeguardCommand *command, JsonObject *who, SafeguardPage *page)
{
  static const char *const lists[] = {"seats", "decides", "owes"};
  const char *kind = safeguard_json_text (who, "kind");
  gboolean post = g_strcmp0 (kind, "seat") == 0 || g_strcmp0 (kind, "office") == 0;
  g_autoptr (GPtrArray) told = g_ptr_array_new ();

  print_open_once (who, told, page);
  for (guint i = 0; (command->explain || post) && i < G_N_ELEMENTS (lists); i++)
    for (guint j = 0; j < safeguard_json_length (who, lists[i]); j++)
      print_open_once (safeguard_json_element (who, lists[i], j), told, page);
}

static gboolean
is_suggested (JsonObject *cited)
{
  return safeguard_json_length (cited, "citations") > 0
         && g_strcmp0 (
                safeguard_json_text (safeguard_json_element (cited, "citations", 0), "basis"),
                "model")
                == 0;
}

static void
print_why (JsonObject *cited, SafeguardPage *page)
{
  if (is_suggested (cited))
    {
      safeguard_page_field (
          page, "rule",
          "Suggested by libsafeguard's model arrangements. Check your partnership's own.");
      return;
    }

  g_autofree char *why = safeguard_json_length (cited, "citations") > 0
                             ? safeguard_cli_with_source ("stated in the document", cited)
                             : NULL;

  safeguard_page_field (page, "why", why);
}

static void
print_matched (JsonObject *answer, SafeguardPage *page)
{
  const char *matched = safeguard_json_text (answer, "matched");

  if (matched != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", matched);
}

static void
print_whole (SafeguardCommand *command, JsonObject *who, guint most, SafeguardPage *page)
{
  const char *answer = safeguard_json_text (who, "answer");
  const char *led_by = safeguard_json_text (who, "asked");
  const char *note = safeguard_json_text (who, "note");
  g_autofree char *asked = led_by != NULL ? begin_sentence (led_by) : NULL;
  g_autofree char *says = begin_sentence (safeguard_json_text (who, "says"));

  if (answer != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", answer);
  if (asked != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", asked);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", says);
  print_matched (who, page);
  if (note != NULL && strstr (says, note) == NULL)
    safeguard_page_field (page, "note", note);
  safeguard_page_field (page, "chair", safeguard_json_text (who, "chair_name"));
  safeguard_page_field (page, "reports to", safeguard_json_text (who, "reports_to_name"));
  print_names (who, "succeeds", "replaces", page);
  print_names (who, "succeeded_by", "replaced by", page);
  safeguard_page_field (page, "led by", safeguard_json_text (who, "lead_name"));
  safeguard_page_field (page, "delegate", safeguard_json_text (who, "delegate_name"));
  print_delegation (who, page);
  safeguard_page_field (page, "also", safeguard_json_text (who, "others"));
  safeguard_page_field (page, "contents", safeguard_json_text (who, "has_in_it"));
  safeguard_page_field (page, "sent to", safeguard_json_text (who, "goes_to"));
  print_seats (who, most, page);
  print_names (who, "takes_part", "takes part in", page);
  print_rights (command, who, "decides", "yes", "may", page);
  print_rights (command, who, "decides_together", NULL, "may jointly", page);
  print_rights (command, who, "decides", "no", "may not", page);
  print_rights (command, who, "decides", "undecided", "not settled", page);
  print_owed (command, who, page);
  print_open (command, who, page);
  print_why (who, page);
}

/* With as many seats as the first screen has room for. */
static void
print_who (SafeguardCommand *command, JsonObject *who, SafeguardPage *page)
{
  guint most = safeguard_json_length (who, "seats");
  gsize before = page->text->len;

  print_whole (command, who, most, page);
  while (!command->explain && most > 0
         && safeguard_page_count_lines (page, 0) + EDITION_LINES > safeguard_page_get_height (page))
    {
      g_string_truncate (page->text, before);
      print_whole (command, who, --most, page);
    }
}

/* --- a matter */

/* Prints each earlier step and gap once. */
static void
print_terms (JsonObject *act, GPtrArray *told, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (act, "rights"); i++)
    {
      JsonObject *right = safeguard_json_element (act, "rights", i);
      g_autofree char *before = safeguard_json_joined (right, "before");
      const char *open = safeguard_json_text (right, "open");
      const char *terms = safeguard_json_text (right, "terms");

      safeguard_page_field (page, "  first needs", before);
      if (terms != NULL && !g_ptr_array_find_with_equal_func (told, terms, g_str_equal, NULL))
        {
          g_ptr_array_add (told, (gpointer)terms);
          safeguard_page_field (page, "  how", terms);
        }
      if (open == NULL || g_ptr_array_find_with_equal_func (told, open, g_str_equal, NULL))
        continue;
      g_ptr_array_add (told, (gpointer)open);
      safeguard_page_field (page, "  not settled", open);
    }
}

/* The area's own document, before the national rules. */
static JsonObject *
find_reason (JsonObject *act)
{
  for (guint i = 0; i < safeguard_json_length (act, "rights"); i++)
    if (json_object_get_boolean_member (safeguard_json_element (act, "rights", i), "own"))
      return safeguard_json_element (act, "rights", i);

  return safeguard_json_element (act, "rights", 0);
}

static void
print_decides (SafeguardCommand *command, JsonObject *matter, SafeguardPage *page)
{
  g_autofree char *says = begin_sentence (safeguard_json_text (matter, "says"));
  g_autoptr (GPtrArray) told = g_ptr_array_new ();

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", says);
  print_matched (matter, page);
  for (guint i = 0; i < safeguard_json_length (matter, "acts"); i++)
    {
      JsonObject *act = safeguard_json_element (matter, "acts", i);
      g_autofree char *holders
          = g_strconcat (safeguard_json_text (act, "holders"),
                         is_suggested (find_reason (act)) ? " (suggested)" : "", NULL);

      safeguard_page_field (page, safeguard_json_text (act, "words"), holders);
      print_terms (act, told, page);
    }
  for (guint i = 0; i < safeguard_json_length (matter, "forbidden"); i++)
    {
      JsonObject *right = safeguard_json_element (matter, "forbidden", i);
      g_autofree char *text = g_strdup_printf ("%s: %s", safeguard_json_text (right, "holders"),
                                               safeguard_json_text (right, "words"));

      /* A general ban on deciding says nothing about this matter. */
      if (safeguard_json_text (right, "matter") != NULL || command->explain)
        safeguard_page_field (page, "may not", text);
    }
  if (safeguard_json_length (matter, "acts") > 0)
    print_why (find_reason (safeguard_json_element (matter, "acts", 0)), page);
}

/* --- every body */

static char *
count_seats (JsonObject *body, const char *member)
{
  gint64 n = json_object_get_int_member (body, member);

  /* A partial list of members must not be shown as the whole membership. */
  return n > 0 && safeguard_json_text (body, "members_in_words") == NULL
             ? g_strdup_printf ("%" G_GINT64_FORMAT, n)
             : NULL;
}

static char *
name_body (JsonObject *body, const char *member)
{
  return g_strconcat (safeguard_json_text (body, member),
                      safeguard_json_length (body, "succeeded_by") > 0 ? " (replaced)" : "",
                      is_suggested (body) ? " (suggested)" : "", NULL);
}

static void
print_bodies (JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {{"Group", "id"},
                                            {"Name", "name", name_body},
                                            {"Members", "places", count_seats},
                                            {"Chair", "chair_name"},
                                            {NULL}};

  safeguard_page_list (page, NULL, columns, answer, "bodies");
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *who = safeguard_json_object (answer, "who");
  JsonObject *matter = safeguard_json_object (answer, "decides");
  const char *text = safeguard_json_text (answer, "text");

  if (text != NULL)
    {
      g_string_append (page->text, text);
      return;
    }
  if (who != NULL)
    print_who (command, who, page);
  else if (matter != NULL)
    print_decides (command, matter, page);
  else
    print_bodies (answer, page);

  if (!command->explain)
    safeguard_page_cut (page, EDITION_LINES);

  g_autofree char *on = safeguard_json_moment (answer, "on");
  g_autofree char *edition
      = g_strdup_printf ("%s; as at %s", safeguard_json_text (answer, "name"), on);
  safeguard_page_break (page);
  safeguard_page_line (page, SAFEGUARD_TONE_FAINT, edition);
}

static int
run (SafeguardCommand *command)
{
  static const char *const names[] = {"who", "decides"};
  /* "safeguard who the executive": a name may be typed as it is spoken. */
  g_autofree char *who = command->rest != NULL ? g_strjoinv (" ", command->rest) : NULL;
  const char *texts[] = {who, options.decides};

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i] != NULL && !g_utf8_validate (texts[i], -1, NULL))
      return safeguard_command_misuse (command,
                                       "'%s' is not valid UTF-8\n"
                                       "Type it again, with the terminal set to UTF-8.",
                                       texts[i]);

  command->prints_file = options.format != NULL;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    safeguard_command_add (request, names[i], texts[i]);
  safeguard_command_add (request, "format", options.format);

  return safeguard_command_ask (command, request, NULL, print);
}

const SafeguardCliVerb safeguard_cli_who = {
    .name = "who",
    .ask = "who",
    .arguments = "[WHO]",
    .summary = "who sits on a board or group, and their powers and duties",
    .details = "WHO is the usual name of a board, group, member, agency or multi-agency meeting.\n"
               "Without WHO, the command lists all the boards and groups. --decides MATTER shows\n"
               "who decides, signs or publishes something. --format html prints a web page about\n"
               "one group, or about all of them. Without --policy, the command uses the national\n"
               "rules.\n\n"
               "Examples:\n"
               "  safeguard who --policy salford the executive\n"
               "  safeguard who --policy stockport designated-nurse\n"
               "  safeguard who --policy stockport --decides 'action plan'\n"
               "  safeguard who strategy discussion",
    .options = {safeguard_cli_policy_options, safeguard_cli_on_options,
                safeguard_cli_known_on_options, safeguard_cli_packs_options,
                safeguard_cli_json_options, safeguard_cli_explain_options, option_entries},
    .defaults_to_national = TRUE,
    .run = run,
};
