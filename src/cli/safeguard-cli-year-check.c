/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints how each sheet and column was read. */
#include "safeguard-cli-year-private.h"

#include "safeguard-cli-long-table-private.h"

/* (transfer full) */
static char *
describe_column (SafeguardTable *check, guint row)
{
  const char *heading = safeguard_cli_get_cell (check, row, "heading");
  const char *meaning = safeguard_cli_get_cell (check, row, "meaning");
  const char *reason = safeguard_cli_get_cell (check, row, "reason");
  const char *samples = safeguard_cli_get_cell (check, row, "samples");
  GString *text = g_string_new (heading != NULL ? heading : "(no heading)");

  if (meaning != NULL)
    g_string_append_printf (text, ": %s", meaning);
  if (samples != NULL)
    g_string_append_printf (text, " [%s]", samples);
  if (reason != NULL)
    g_string_append_printf (text, ". Reason: %s.", reason);

  return g_string_free (text, FALSE);
}

void
safeguard_cli_year_print_check (SafeguardPage *page, SafeguardTable *check)
{
  g_autofree char *last_title = NULL;

  for (guint row = 0; row < safeguard_table_get_n_rows (check); row++)
    {
      const char *kind = safeguard_cli_get_cell (check, row, "kind");
      g_autofree char *title
          = kind != NULL
                ? g_strdup_printf ("%s (%s)",
                                   safeguard_or_dash (safeguard_cli_get_cell (check, row, "sheet")),
                                   kind)
                : g_strdup ("Left out");
      g_autofree char *label
          = g_strdup_printf ("  %-10s ", safeguard_cli_get_cell (check, row, "certainty"));
      g_autofree char *text
          = kind != NULL
                ? describe_column (check, row)
                : g_strdup_printf ("%s: %s.",
                                   safeguard_or_dash (safeguard_cli_get_cell (check, row, "place")),
                                   safeguard_cli_get_cell (check, row, "reason"));

      if (g_strcmp0 (title, last_title) != 0)
        {
          safeguard_page_drain (page, stdout);
          safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", title);
          g_free (last_title);
          last_title = g_steal_pointer (&title);
        }
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, label, text);
    }
}
