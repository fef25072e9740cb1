/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-list-omissions-private.h"

#include "safeguard-headline-private.h"

char *
safeguard_list_omissions_describe (SafeguardListOmissions self)
{
  g_autofree char *unreadable = safeguard_headline_count (self.n_unreadable, "record", "records");
  g_autofree char *without_overlays
      = safeguard_headline_count (self.n_without_overlays, "record needs", "records need");
  GString *text = g_string_new (NULL);

  if (self.n_unreadable > 0)
    g_string_append_printf (text, "%s could not be read, so more may be due.", unreadable);
  if (self.n_without_overlays > 0)
    g_string_append_printf (text, "%s%s local rules that are not loaded, so more may be due.",
                            text->len > 0 ? " " : "", without_overlays);

  return g_string_free (text, text->len == 0);
}
