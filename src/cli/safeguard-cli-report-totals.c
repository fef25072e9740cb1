/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks for finance's totals, which the yearly report checks its money against. */
#include "safeguard-cli-year-private.h"
#include "safeguard-cli-questions-private.h"

#include <string.h>

#define WHICH_TOTALS                                                                               \
  "To check the money, ask finance for its own totals. Give them to the penny, after refunds, "    \
  "and without reserves or gifts in kind."

static void
print_differences (SafeguardPage *page, SafeguardTable *totals, const char *mapping)
{
  for (guint row = 0; row < safeguard_table_get_n_rows (totals); row++)
    {
      const char *difference = safeguard_cli_get_cell (totals, row, "difference");

      if (difference == NULL)
        continue;

      g_autofree char *text
          = g_strdup_printf ("%s If so, add this line to %s:", difference, mapping);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", text);
      safeguard_page_whole_line (page, SAFEGUARD_TONE_PLAIN,
                                 safeguard_cli_get_cell (totals, row, "without_rows"));
    }
}

void
safeguard_cli_report_print_totals (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) totals
      = safeguard_response_make_table (response, "wanted_totals", NULL);
  g_autoptr (SafeguardTable) ignored
      = safeguard_response_make_table (response, "ignored_lines", NULL);
  g_autofree char *path = safeguard_cli_year_find_mapping (response);
  const char *mapping = path != NULL ? path : "safeguard-year.txt";
  g_autofree char *how
      = g_strdup_printf (WHICH_TOTALS " Copy each line into %s, and fill in the amount:", mapping);
  guint n_printed = 0;

  for (guint row = 0; row < safeguard_table_get_n_rows (ignored); row++)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "",
                              safeguard_cli_get_cell (ignored, row, "says"));
  for (guint row = 0; row < safeguard_table_get_n_rows (totals); row++)
    {
      if (safeguard_cli_get_cell (totals, row, "difference") != NULL)
        continue;
      if (n_printed++ == 0)
        safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", how);
      safeguard_page_whole_line (page, SAFEGUARD_TONE_PLAIN,
                                 safeguard_cli_get_cell (totals, row, "line"));
    }
  print_differences (page, totals, mapping);
}

/* The library reads the amount, and reports the line if it cannot. */
static gboolean
looks_like_amount (const char *typed)
{
  return strpbrk (typed, "0123456789") != NULL
         && typed[strspn (typed, "0123456789£,.-() ")] == '\0';
}

/* Returns the line to save, or NULL if the user skips the question. (transfer full) */
static char *
ask_total (SafeguardTable *totals, guint row, const char **replaced)
{
  const char *without_rows = safeguard_cli_get_cell (totals, row, "without_rows");
  const char *subject = safeguard_cli_get_cell (totals, row, "subject");
  SafeguardAnswer reply;

  while (TRUE)
    {
      g_autofree char *typed
          = without_rows != NULL
                ? safeguard_cli_prompt ("Your answer?", "the right total, yes, or Enter to skip")
                : safeguard_cli_prompt (safeguard_cli_get_cell (totals, row, "asks"),
                                        "Enter to skip");

      if (typed == NULL || g_ascii_strcasecmp (typed, "q") == 0)
        return NULL;
      if (looks_like_amount (typed))
        {
          *replaced = subject;
          return g_strdup_printf ("%s = %s", subject, typed);
        }
      if (safeguard_cli_read_reply (typed, &reply)
          && (reply != SAFEGUARD_ANSWER_YES || without_rows != NULL))
        return reply == SAFEGUARD_ANSWER_YES ? g_strdup (without_rows) : NULL;
      safeguard_cli_print_line (stdout, "Type an amount in pounds and pence, such as 1,234.50.");
    }
}

gboolean
safeguard_cli_report_ask_totals (SafeguardResponse *response, GHashTable *asked)
{
  g_autoptr (SafeguardTable) totals
      = safeguard_response_make_table (response, "wanted_totals", NULL);
  g_autofree char *mapping = safeguard_cli_year_find_mapping (response);
  g_autoptr (GError) error = NULL;
  guint n_new = 0, n_saved = 0;

  for (guint row = 0; row < safeguard_table_get_n_rows (totals) && mapping != NULL && error == NULL;
       row++)
    {
      const char *difference = safeguard_cli_get_cell (totals, row, "difference");
      const char *question
          = difference != NULL ? difference : safeguard_cli_get_cell (totals, row, "asks");
      const char *replaced = NULL;

      if (!g_hash_table_add (asked, g_strdup (question)))
        continue;
      if (difference != NULL || n_new++ == 0)
        safeguard_cli_say (SAFEGUARD_TONE_STRONG, "", "%s",
                           difference != NULL ? difference : WHICH_TOTALS);

      g_autofree char *line = ask_total (totals, row, &replaced);

      if (line != NULL && safeguard_cli_year_save_answer (mapping, line, replaced, &error))
        n_saved++;
    }
  if (error != NULL)
    safeguard_cli_print_error (error);
  if (n_saved > 0)
    safeguard_cli_print_line (stdout, "Saved in %s.", mapping);

  return n_saved > 0;
}
