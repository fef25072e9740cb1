/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-headline-private.h"

#include "safeguard-json-summary-private.h"
#include "safeguard-ruling-private.h"

char *
safeguard_headline_count (gint64 n, const char *one, const char *many)
{
  return n == 0 ? g_strconcat ("no ", many, NULL)
                : g_strdup_printf ("%" G_GINT64_FORMAT " %s", n, n == 1 ? one : many);
}

void
safeguard_headline_keep (SafeguardJson *json,
                         const char *caveat,
                         const char *text,
                         GListModel *citations)
{
  SafeguardSummaryParts parts = {.basis = SAFEGUARD_BASIS_GUIDANCE};
  GString *headline = g_string_new (NULL);
  g_autofree char *sentence = safeguard_summary_make_sentence (text);

  if (citations != NULL)
    parts.basis = safeguard_citations_get_basis (citations, parts.basis);
  if (caveat != NULL)
    g_string_append_printf (headline, "%s ", caveat);
  if (parts.basis == SAFEGUARD_BASIS_MODEL)
    g_string_append (headline, "This is only a suggestion. ");
  g_string_append (headline, sentence);
  if (!g_str_has_suffix (sentence, "."))
    g_string_append_c (headline, '.');
  parts.headline = g_string_free (headline, FALSE);

  g_autoptr (SafeguardSummary) summary = safeguard_summary_new_headline (&parts);

  safeguard_json_keep_summary (json, summary);
}
