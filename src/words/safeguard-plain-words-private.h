/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <string.h>

#include "safeguard-pattern-private.h"

/* Matches the patterns in `lists/disputes.def` and `lists/times.def` against normalised text. */

/* clang-format off */
#define NORMALISED(pattern) {pattern, NULL, TRUE}
/* clang-format on */

/* Returns @text in the form that the patterns expect, with a space at each end. */
static inline char *
normalise (const char *text)
{
  GString *plain = g_string_append_c (g_string_sized_new (strlen (text) + 16), ' ');

  for (const char *c = text; *c != '\0'; c++)
    {
      gboolean in_word = plain->str[plain->len - 1] != ' ';

      if (g_ascii_isalnum (*c))
        g_string_append_c (plain, g_ascii_tolower (*c));
      else if ((guint8)*c >= 0x80 && g_str_has_prefix (c, "’"))
        c += strlen ("’") - 1;
      else if ((guint8)*c >= 0x80 && g_str_has_prefix (c, "£"))
        g_string_append (plain, in_word ? " pounds " : "pounds ");
      else if (*c == '&')
        g_string_append (plain, in_word ? " and " : "and ");
      else if (strchr (",.;:!?()\n", *c) != NULL)
        g_string_append (plain, in_word ? " , " : ", ");
      else if (*c != '\'' && in_word)
        g_string_append_c (plain, ' ');
    }
  if (plain->str[plain->len - 1] != ' ')
    g_string_append_c (plain, ' ');

  return g_string_free (plain, FALSE);
}

static inline gboolean
has (const char *plain, SafeguardPattern *pattern)
{
  return safeguard_pattern_occurs (pattern, plain);
}

static inline gboolean
says (const char *text, SafeguardPattern *pattern)
{
  g_autofree char *plain = normalise (text);

  return has (plain, pattern);
}

/* Replaces each match in @plain with a comma. Takes @plain. */
static inline char *
blank_out (char *plain, SafeguardPattern *pattern)
{
  char *rest = safeguard_pattern_replace (pattern, plain, ",");

  g_free (plain);

  return rest;
}
