/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks about anything that is unclear in a business unit's files, and saves the answers beside
 * them. */
#include "safeguard-cli-year-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"
#include "safeguard-held-file-private.h"
#include "safeguard-node-private.h"

/* The table of questions has a row for each choice. This finds the row after the last choice of the
 * question that starts at @first. */
static guint
find_end (SafeguardTable *questions, guint first)
{
  guint column = (guint)safeguard_table_find_column (questions, "number"), end = first + 1;

  while (end < safeguard_table_get_n_rows (questions)
         && (guint)safeguard_table_get_number (questions, end, column)
                == (guint)safeguard_table_get_number (questions, first, column))
    end++;

  return end;
}

/* (transfer full) */
static char *
say_question (SafeguardTable *questions, guint row)
{
  const char *place = safeguard_cli_get_cell (questions, row, "place");
  const char *asks = safeguard_cli_get_cell (questions, row, "asks");

  return place != NULL ? g_strconcat (place, ": ", asks, NULL) : g_strdup (asks);
}

char *
safeguard_cli_year_find_mapping (SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) about = safeguard_response_make_table (response, "about", NULL);

  return g_strdup (safeguard_cli_get_cell (about, 0, "mapping"));
}

/* Removes each line of @text that gives a value to @subject. */
static void
remove_answers (GString *text, const char *subject)
{
  g_auto (GStrv) lines = g_strsplit (text->str, "\n", -1);

  g_string_truncate (text, 0);
  for (char **line = lines; *line != NULL; line++)
    {
      g_autofree char *own = g_strstrip (g_strndup (*line, strcspn (*line, "=")));

      if (g_ascii_strcasecmp (own, subject) != 0)
        g_string_append_printf (text, "%s%s", *line, line[1] != NULL ? "\n" : "");
    }
}

gboolean
safeguard_cli_year_save_answer (const char *path,
                                const char *line,
                                const char *replaced,
                                GError **error)
{
  g_autoptr (SafeguardHeldFile) file = safeguard_held_file_new (path, FALSE, error);
  g_autoptr (GBytes) before
      = file != NULL ? safeguard_held_file_read (file, SAFEGUARD_DOCUMENT_MAX_BYTES, NULL, error)
                     : NULL;

  if (before == NULL)
    return FALSE;

  g_autofree char *name = g_filename_display_name (path), *decoded = NULL;
  gsize length;
  const char *data = g_bytes_get_data (before, &length);

  if (!safeguard_encoding_decode (name, &data, &length, &decoded, error))
    return FALSE;

  GString *text = g_string_new_len (data, (gssize)length);

  g_string_erase (text, 0, (gssize)safeguard_encoding_measure_mark (data, length));
  if (replaced != NULL)
    remove_answers (text, replaced);
  g_string_append_printf (text, "%s%s\n",
                          text->len > 0 && text->str[text->len - 1] != '\n' ? "\n" : "", line);

  g_autoptr (GBytes) after = g_string_free_to_bytes (text);

  return safeguard_held_file_replace (file, after, error);
}

#define SKIPPED (-1)
#define STOPPED (-2)
#define QUESTIONS_PER_ROUND 5

/* The only one of @n choices that starts with @typed, such as "y" for "Yes"; otherwise SKIPPED. */
static int
find_choice (SafeguardTable *questions, guint first, guint n, const char *typed)
{
  int found = SKIPPED;

  for (guint i = 0; i < n; i++)
    if (g_ascii_strncasecmp (safeguard_cli_get_cell (questions, first + i, "choice"), typed,
                             strlen (typed))
        == 0)
      {
        if (found != SKIPPED)
          return SKIPPED;
        found = (int)i;
      }

  return found;
}

/* The choice, from 0. */
static int
ask (SafeguardTable *questions, guint first, const char *said)
{
  guint n = find_end (questions, first) - first;
  g_autofree char *answers = g_strdup_printf ("1-%u, Enter to skip, q to stop", n);
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_STRONG, "", said);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *number = g_strdup_printf ("%3u  ", i + 1);

      safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, number,
                                safeguard_cli_get_cell (questions, first + i, "choice"));
    }
  if (!safeguard_page_close (&page, stdout))
    return STOPPED;
  while (TRUE)
    {
      g_autofree char *typed = safeguard_cli_prompt ("Which is right?", answers);
      guint64 choice = 0;

      if (typed == NULL || g_ascii_strcasecmp (typed, "q") == 0)
        return STOPPED;
      if (typed[0] == '\0')
        return SKIPPED;
      if (g_ascii_string_to_unsigned (typed, 10, 1, n, &choice, NULL))
        return (int)choice - 1;

      int named = g_ascii_isalpha (typed[0]) ? find_choice (questions, first, n, typed) : SKIPPED;

      if (named != SKIPPED)
        return named;
      safeguard_cli_print_line (stdout, "Type a number from 1 to %u.", n);
    }
}

/* The first row of each question that is not in @asked. (transfer full) */
static GArray *
find_new_questions (SafeguardTable *questions, GHashTable *asked)
{
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint row = 0; row < safeguard_table_get_n_rows (questions); row = find_end (questions, row))
    {
      g_autofree char *said = say_question (questions, row);

      if (safeguard_cli_get_cell (questions, row, "choice") != NULL
          && !g_hash_table_contains (asked, said))
        g_array_append_val (rows, row);
    }

  return rows;
}

/* Overdue work is shown first, in case the user never reaches the last question. */
static gboolean
introduce_round (SafeguardResponse *response, guint n_now, guint n_later)
{
  g_autofree char *later = g_strdup_printf (", and %u more after that", n_later);
  g_autofree char *text = g_strdup_printf ("This is provisional. Please answer %u question%s%s.",
                                           n_now, n_now > 1 ? "s" : "", n_later > 0 ? later : "");
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  safeguard_page_paragraph (
      &page, SAFEGUARD_TONE_STRONG, "",
      safeguard_summary_get_headline (safeguard_response_get_summary (response)));
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "", text);

  return safeguard_page_close (&page, stdout);
}

gboolean
safeguard_cli_year_ask_round (SafeguardResponse *response, GHashTable *asked, gboolean *is_stopped)
{
  g_autoptr (SafeguardTable) questions
      = safeguard_response_make_table (response, "questions", NULL);
  g_autoptr (GArray) rows = find_new_questions (questions, asked);
  g_autofree char *mapping = safeguard_cli_year_find_mapping (response);
  guint n_now = MIN (rows->len, QUESTIONS_PER_ROUND), n_saved = 0;

  *is_stopped = n_now == 0 || !introduce_round (response, n_now, rows->len - n_now);
  for (guint i = 0; i < n_now && !*is_stopped; i++)
    {
      guint row = g_array_index (rows, guint, i);
      char *said = say_question (questions, row);
      g_autoptr (GError) error = NULL;

      putchar ('\n');

      int choice = ask (questions, row, said);

      g_hash_table_add (asked, said);
      if (choice >= 0
          && safeguard_cli_year_save_answer (
              mapping, safeguard_cli_get_cell (questions, row + (guint)choice, "line"), NULL,
              &error))
        n_saved++;
      if (error != NULL)
        safeguard_cli_print_error (error);
      *is_stopped = choice == STOPPED || error != NULL;
    }
  if (n_saved > 0)
    safeguard_cli_print_line (stdout, "Saved in %s.", mapping);
  if (n_now > 0)
    putchar ('\n');

  return n_saved > 0;
}

void
safeguard_cli_year_print_questions (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) questions
      = safeguard_response_make_table (response, "questions", NULL);
  guint n_rows = safeguard_table_get_n_rows (questions), row = 0;

  if (n_rows == 0)
    return;
  safeguard_page_heading (page, "Questions");
  while (row < n_rows)
    {
      g_autofree char *said = say_question (questions, row);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", said);
      for (guint end = find_end (questions, row); row < end; row++)
        {
          g_autofree char *choice
              = g_strconcat ("  ", safeguard_cli_get_cell (questions, row, "choice"), (char *)NULL);
          g_autofree char *line
              = g_strconcat ("    ", safeguard_cli_get_cell (questions, row, "line"), (char *)NULL);

          safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, choice);
          safeguard_page_whole_line (page, SAFEGUARD_TONE_FAINT, line);
        }
    }

  g_autofree char *mapping = safeguard_cli_year_find_mapping (response);
  g_autofree char *how
      = g_strdup_printf ("To answer, copy the line under the correct choice into %s.", mapping);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", how);
}

void
safeguard_cli_year_print_first_question (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) questions
      = safeguard_response_make_table (response, "questions", NULL);

  if (safeguard_table_get_n_rows (questions) == 0)
    return;

  g_autofree char *said = say_question (questions, 0);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", said);
  safeguard_page_paragraph (
      page, SAFEGUARD_TONE_PLAIN, "",
      "This answer is provisional. Use --check to see and answer all the questions.");
}
