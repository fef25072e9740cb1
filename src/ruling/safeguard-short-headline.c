/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-short-headline-private.h"

#include "safeguard-phrase-private.h"
#include "safeguard-ruling-private.h"

#include <string.h>

char *
safeguard_short_headline_new (const char *act, const char *by, gboolean is_late)
{
  g_autofree char *action = safeguard_short_headline_trim (g_strdup (act));
  g_autofree char *when = safeguard_summary_make_sentence (by);

  /* An abbreviation keeps its capitals. */
  if (*action != '\0' && !g_ascii_isupper (action[1]))
    *action = g_ascii_tolower (*action);

  g_autofree char *text = safeguard_phrase_fill (is_late ? "summary-late" : "summary-in-short",
                                                 "by", when, "act", action, (char *)NULL);

  if (is_late || g_utf8_strlen (text, -1) <= SAFEGUARD_BRIEF_MAX_LETTERS)
    return safeguard_summary_shorten (text);

  /* If there is no room for both, the action matters more than its date. */
  g_autofree char *sentence = safeguard_summary_make_sentence (action);

  return safeguard_summary_shorten (sentence);
}

char *
safeguard_short_headline_cut (const char *text, glong most)
{
  if (g_utf8_strlen (text, -1) <= most)
    return g_strdup (text);

  const char *end = g_utf8_offset_to_pointer (text, MAX (most, 1) - 1);
  const char *blank = g_strrstr_len (text, end - text, " ");
  g_autofree char *kept = g_strndup (text, (gsize)((blank != NULL ? blank : end) - text));

  return g_strconcat (kept, "\xe2\x80\xa6", NULL);
}

char *
safeguard_short_headline_trim (char *text)
{
  if (text != NULL && g_str_has_suffix (text, "."))
    text[strlen (text) - 1] = '\0';

  return text;
}
