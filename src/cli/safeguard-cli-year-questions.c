/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-year-private.h"

#include <string.h>

#include "safeguard-cli-append-private.h"

/* What cannot be told from an office's files: asked once, and kept beside them for next month. */

/* (transfer full) */
static char *
say_question (const SafeguardYearQuestion *question)
{
  g_autofree char *place = safeguard_cell_place_to_text (&question->at);

  return place != NULL ? g_strconcat (place, ": ", question->asks, NULL)
                       : g_strdup (question->asks);
}

static gboolean
append_line (const char *path, const char *line, GError **error)
{
  g_autoptr (SafeguardHeldFile) file = safeguard_held_file_new (path, error);
  g_autoptr (GBytes) before = file != NULL ? safeguard_held_file_read (file, error) : NULL;
  gsize length = 0;

  if (before == NULL)
    return FALSE;

  const char *data = g_bytes_get_data (before, &length);

  if (length > 0 && !g_utf8_validate_len (data, length, NULL))
    return safeguard_output_fail (path, "it is not saved as UTF-8", NULL, error);

  GString *text = g_string_new_len (data, (gssize)length);

  g_string_append_printf (text, "%s%s\n", length > 0 && data[length - 1] != '\n' ? "\n" : "", line);

  g_autoptr (GBytes) after = g_string_free_to_bytes (text);

  return safeguard_held_file_replace (file, after, error);
}

#define SKIPPED (-1)
#define STOPPED (-2)

/* The choice, from 0. */
static int
ask (const SafeguardYearQuestion *question, const char *said)
{
  guint n = g_strv_length ((char **)question->choices);
  g_autofree char *answers = g_strdup_printf ("1-%u, Enter to skip, q to stop", n);
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_STRONG, "", said);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *number = g_strdup_printf ("%3u  ", i + 1);

      safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, number, question->choices[i]);
    }
  if (!safeguard_page_close (&page, stdout))
    return STOPPED;
  while (TRUE)
    {
      g_autofree char *typed = safeguard_cli_prompt ("Which?", answers);
      guint64 choice = 0;

      if (typed == NULL || g_ascii_strcasecmp (typed, "q") == 0)
        return STOPPED;
      if (typed[0] == '\0')
        return SKIPPED;
      if (g_ascii_string_to_unsigned (typed, 10, 1, n, &choice, NULL))
        return (int)choice - 1;
    }
}

/* Asks until one is answered, which may settle others or raise new ones. FALSE if none was. */
static gboolean
settle_one (const SafeguardYearRecords *records, const char *mapping, GHashTable *asked)
{
  for (guint i = 0; i < records->questions->len; i++)
    {
      const SafeguardYearQuestion *question
          = &g_array_index (records->questions, SafeguardYearQuestion, i);
      g_autofree char *said = say_question (question);
      g_autoptr (GError) error = NULL;

      if (question->choices[0] == NULL || !g_hash_table_add (asked, g_strdup (said)))
        continue;

      int choice = ask (question, said);

      if (choice == STOPPED)
        return FALSE;
      if (choice == SKIPPED)
        continue;
      if (!append_line (mapping, question->lines[choice], &error))
        {
          safeguard_cli_print_line (stderr, "safeguard: %s", error->message);
          return FALSE;
        }
      safeguard_cli_print_line (stdout, "Kept in %s.", mapping);

      return TRUE;
    }

  return FALSE;
}

SafeguardYearRecords *
safeguard_cli_year_read (const char *const *paths, gboolean may_ask, GError **error)
{
  SafeguardYearRecords *records = safeguard_year_records_read_paths (paths, error);

  if (records == NULL || !may_ask || !safeguard_cli_can_interview ())
    return records;

  g_autofree char *mapping = safeguard_year_find_mapping (paths);
  g_autoptr (GHashTable) asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  while (records != NULL && settle_one (records, mapping, asked))
    {
      safeguard_year_records_free (records);
      records = safeguard_year_records_read_paths (paths, error);
    }

  return records;
}

void
safeguard_cli_year_print_questions (SafeguardPage *page,
                                    const SafeguardYearRecords *records,
                                    const char *const *paths,
                                    guint most)
{
  guint n = records->questions->len;

  if (n == 0)
    return;

  g_autofree char *mapping = safeguard_year_find_mapping (paths);
  g_autofree char *how = g_strdup_printf ("To answer, write the line that is right into %s%s.",
                                          mapping, n > most ? "; --faults has all questions" : "");

  for (guint i = 0; i < MIN (n, most); i++)
    {
      const SafeguardYearQuestion *question
          = &g_array_index (records->questions, SafeguardYearQuestion, i);
      g_autofree char *said = say_question (question);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", said);
      for (guint j = 0; question->lines[j] != NULL; j++)
        {
          g_autofree char *line = g_strconcat ("  ", question->lines[j], NULL);

          safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, line);
        }
    }
  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", how);
}
