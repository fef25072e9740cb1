/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-hints-private.h"

static const struct
{
  const char *id, *words;
  gboolean is_added;
} hints[] = {
#define ADD(id, words) {id, words, TRUE},
#define REPLACE(id, words) {id, words, FALSE},
#include "safeguard-cli-hints.def"
#undef ADD
#undef REPLACE
};

void
safeguard_cli_write_hint (GString *text, const char *id, const char *words)
{
  for (guint i = 0; i < G_N_ELEMENTS (hints); i++)
    if (g_str_equal (hints[i].id, id))
      {
        if (hints[i].is_added)
          g_string_append_printf (text, "%s ", words);
        g_string_append (text, hints[i].words);
        return;
      }
  g_string_append (text, words);
}
