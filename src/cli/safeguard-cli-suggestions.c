/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists what a note suggests, in as much detail as the first screen has room for. */
#include "safeguard-cli-note-private.h"

#include <string.h>

#include "safeguard-cli-first-private.h"
#include "safeguard-notes-private.h"

#define STATED "stated"
/* Fewer lines would show a heading with nothing under it. */
#define MIN_ROOM 4

typedef enum
{
  DETAIL_QUESTIONS, /* a line for each suggestion, and the summary's other questions */
  DETAIL_WORDS,     /* a line for each suggestion */
  DETAIL_IDS,       /* a line for each status */
  DETAIL_LINE,      /* one line, which names only what is not confirmed */
} Detail;

static const char *const statuses[] = {STATED, "doubted", "confirmed", "rejected", "denied"};

static gboolean
is (JsonObject *object, const char *name, const char *value)
{
  return g_strcmp0 (safeguard_json_text (object, name), value) == 0;
}

gboolean
safeguard_cli_is_pending (JsonObject *suggestion)
{
  return is (suggestion, "state", "open") && !is (suggestion, "said", "denied");
}

static const char *
get_status (JsonObject *suggestion)
{
  return safeguard_json_text (suggestion, is (suggestion, "state", "open") ? "said" : "state");
}

static const char *
name_status (const char *status)
{
  return strcmp (status, STATED) == 0 ? "not confirmed" : status;
}

/* The first object in @list that is about @fact, or NULL. */
static JsonObject *
find_fact (JsonObject *object, const char *list, const char *fact)
{
  for (guint i = 0; i < safeguard_json_length (object, list); i++)
    if (is (safeguard_json_element (object, list, i), "fact", fact))
      return safeguard_json_element (object, list, i);

  return NULL;
}

const char *
safeguard_cli_find_hinted (JsonObject *answer)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  gboolean refers = is (summary, "action", "refer-today") || is (summary, "action", "refer-now");
  gboolean is_asked = find_fact (answer, "questions", SAFEGUARD_FACT_ANY_SIGN) != NULL
                      || find_fact (summary, "questions", SAFEGUARD_FACT_ANY_SIGN) != NULL;
  const char *fact = safeguard_json_boolean (summary, "danger") ? SAFEGUARD_FACT_DANGER
                     : refers && is_asked                       ? SAFEGUARD_FACT_ANY_SIGN
                                                                : NULL;

  return fact != NULL && safeguard_json_boolean (summary, "conditional")
                 && find_fact (answer, "suggested", fact) == NULL
             ? fact
             : NULL;
}

/* --- the list */

static gboolean
has_hint (JsonObject *answer)
{
  return safeguard_cli_find_hinted (answer) != NULL
         || (safeguard_json_text (answer, "hint_words") != NULL
             && safeguard_json_boolean (safeguard_json_object (answer, "summary"), "provisional"));
}

static void
print_row (const char *status, const char *text, gboolean is_whole, SafeguardPage *page)
{
  g_autofree char *first = g_strdup_printf ("  %-16s", status);

  if (is_whole)
    safeguard_page_field (page, status, text);
  else
    safeguard_page_short (page, first, text);
}

static void
print_words (SafeguardCommand *command, JsonObject *answer, const char *status, SafeguardPage *page)
{
  const char *hinted = safeguard_cli_find_hinted (answer);
  const char *words = safeguard_json_text (answer, "hint_words");

  if (has_hint (answer) && strcmp (status, STATED) == 0)
    {
      g_autofree char *text = hinted == NULL  ? g_strdup_printf ("'%s' raised the urgency", words)
                              : words != NULL ? g_strdup_printf ("%s: '%s'", hinted, words)
                                              : g_strconcat (hinted, ": the note as a whole", NULL);

      print_row (hinted != NULL ? name_status (status) : "key words", text, TRUE, page);
    }
  for (guint i = 0; i < safeguard_json_length (answer, "suggested"); i++)
    {
      JsonObject *suggestion = safeguard_json_element (answer, "suggested", i);
      const char *fact = safeguard_json_text (suggestion, "fact");
      const char *other = safeguard_json_text (find_fact (answer, "taken", fact), "or_else");
      g_autofree char *text
          = g_strconcat (fact, ": '", safeguard_json_text (suggestion, "words"), "'",
                         other != NULL ? " (this may mean " : NULL, other, ")", NULL);

      if (strcmp (get_status (suggestion), status) == 0)
        print_row (name_status (status), text, command->explain || other != NULL, page);
    }
}

/* Returns NULL if no fact has the status. (transfer full) */
static char *
join_ids (JsonObject *answer, const char *status)
{
  GString *text
      = g_string_new (strcmp (status, STATED) == 0 ? safeguard_cli_find_hinted (answer) : NULL);
  const char *words = text->len > 0 ? safeguard_json_text (answer, "hint_words") : NULL;

  for (guint i = 0; i < safeguard_json_length (answer, "suggested"); i++)
    {
      JsonObject *suggestion = safeguard_json_element (answer, "suggested", i);

      if (strcmp (get_status (suggestion), status) == 0)
        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "",
                                safeguard_json_text (suggestion, "fact"));
    }
  if (words != NULL)
    g_string_append_printf (text, ": '%s'", words);

  return g_string_free (text, text->len == 0);
}

/* Returns NULL if there is nothing to confirm, or no way to confirm it. */
static const char *
explain_confirming (SafeguardCommand *command, JsonObject *answer)
{
  gboolean has_pending = safeguard_cli_find_hinted (answer) != NULL;

  for (guint i = 0; i < safeguard_json_length (answer, "suggested"); i++)
    has_pending
        = has_pending || safeguard_cli_is_pending (safeguard_json_element (answer, "suggested", i));
  /* The questions at a terminal leave no file to add the facts to. */
  if (!has_pending || command->rest == NULL || !safeguard_command_has_option (command, "confirm"))
    return NULL;
  if (safeguard_cli_is_note (command->rest))
    return "Run the command again with --confirm FACT or --reject FACT for each one.";

  return strcmp (command->verb->ask, "journey") == 0
             ? "Add an event with the fact as its type, or list the fact under \"rejected\"."
             : "Add each fact to \"present\" or to \"rejected\".";
}

static void
print_list (SafeguardCommand *command, JsonObject *answer, Detail detail, SafeguardPage *page)
{
  const char *how = explain_confirming (command, answer);

  if (detail == DETAIL_LINE)
    {
      g_autofree char *ids = join_ids (answer, STATED);

      if (ids != NULL)
        safeguard_page_short (page, "Not confirmed (see --explain): ", ids);
      return;
    }
  if (safeguard_json_length (answer, "suggested") > 0 || has_hint (answer))
    safeguard_page_heading (page, "What the note suggests");
  for (guint i = 0; i < G_N_ELEMENTS (statuses); i++)
    {
      g_autofree char *ids = join_ids (answer, statuses[i]);

      if (detail == DETAIL_IDS)
        safeguard_page_field (page, name_status (statuses[i]), ids);
      else
        print_words (command, answer, statuses[i], page);
    }
  if (how != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", how);
  if (detail == DETAIL_QUESTIONS)
    safeguard_cli_print_questions (answer, page);
}

/* --- fitting it on the first screen */

static gboolean
fits (const SafeguardPage *page)
{
  return safeguard_page_count_lines (page, 0) <= safeguard_page_get_height (page);
}

void
safeguard_cli_print_suggestions (SafeguardCommand *command,
                                 JsonObject *answer,
                                 SafeguardPage *page,
                                 SafeguardCliPrint print_rest)
{
  safeguard_cli_print_summary (answer, page);
  if (!json_object_has_member (answer, "suggested"))
    {
      print_rest (command, answer, page);
      return;
    }

  gsize advice = page->text->len;

  for (Detail detail = DETAIL_QUESTIONS; detail <= DETAIL_IDS; detail++)
    {
      print_list (command, answer, detail, page);
      print_rest (command, answer, page);
      if (command->explain || fits (page))
        return;
      g_string_truncate (page->text, advice);
    }
  print_list (command, answer, DETAIL_IDS, page);
  if (!fits (page))
    {
      g_string_truncate (page->text, advice);
      print_list (command, answer, DETAIL_LINE, page);
    }
  if (safeguard_page_is_on_short_terminal (page))
    {
      print_rest (command, answer, page);
      safeguard_page_cut (page, 0);
      return;
    }
  if (safeguard_page_count_lines (page, 0) >= SAFEGUARD_FIRST_SCREEN)
    return;

  gsize list = page->text->len;
  guint room = SAFEGUARD_FIRST_SCREEN - safeguard_page_count_lines (page, 0);

  print_rest (command, answer, page);
  if (fits (page) || room >= MIN_ROOM)
    {
      safeguard_page_cut (page, 0);
      return;
    }

  guint n_lines = safeguard_page_count_lines (page, list);

  g_string_truncate (page->text, list);
  safeguard_page_more (page, n_lines, "lines (see --explain)");
}
