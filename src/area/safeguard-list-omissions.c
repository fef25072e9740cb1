/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the notices about records and files that a list could not use or did not need. */
#include "safeguard-area-private.h"

#include "safeguard-headline-private.h"
#include "safeguard-join-private.h"
#include "safeguard-shown-private.h"

char *
safeguard_list_omissions_describe (SafeguardListOmissions self)
{
  g_autofree char *unreadable = safeguard_headline_count (self.n_unreadable, "record", "records");
  g_autofree char *without_overlays
      = safeguard_headline_count (self.n_without_overlays, "record needs", "records need");
  g_autofree char *diverged
      = safeguard_headline_count (self.n_diverged, "record has", "records have");
  g_autofree char *unstored = safeguard_headline_count (self.n_unstored, "record", "records");
  GString *text = g_string_new (NULL);

  if (self.n_unreadable > 0)
    g_string_append_printf (text, "%s could not be read, so more may be due.", unreadable);
  if (self.n_without_overlays > 0)
    g_string_append_printf (text, "%s%s local rules that are not loaded, so more may be due.",
                            text->len > 0 ? " " : "", without_overlays);
  if (self.n_diverged > 0)
    g_string_append_printf (text, "%s%s copies with different entries, so more may be due.",
                            text->len > 0 ? " " : "", diverged);
  if (self.n_unstored > 0)
    g_string_append_printf (text, "%sThe last sync did not store rows for %s, so more may be due.",
                            text->len > 0 ? " " : "", unstored);

  return g_string_free (text, text->len == 0);
}

#define MAX_NAMED 5

char *
safeguard_list_omissions_name (const GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (names->len, MAX_NAMED); i++)
    {
      g_autofree char *name = safeguard_shown_name (names->pdata[i]);

      safeguard_join_append (text, i, i + 1 == names->len, name);
    }
  if (names->len > MAX_NAMED)
    g_string_append_printf (text, " and %u more", names->len - MAX_NAMED);

  return g_string_free (text, FALSE);
}

char *
safeguard_list_omissions_describe_spare (const GPtrArray *copies, guint n_other_files)
{
  g_autofree char *names = safeguard_list_omissions_name (copies);
  g_autofree char *others
      = safeguard_headline_count (n_other_files, "other file was", "other files were");
  GString *text = g_string_new (NULL);

  if (copies->len > 0)
    g_string_printf (text, "Not used, because another copy has all the same entries: %s.", names);
  if (n_other_files > 0)
    g_string_append_printf (text, "%s%s not read.", text->len > 0 ? " " : "", others);

  return g_string_free (text, text->len == 0);
}
