/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compiles a regular expression on first use, and matches it against whole words. */
#include "safeguard-pattern-private.h"

GRegex *
safeguard_pattern_compile (SafeguardPattern *self)
{
  if (g_once_init_enter (&self->compiled))
    {
      g_autofree char *whole = self->between_spaces
                                   ? g_strconcat ("(?<= )(?:", self->source, ")(?= |$)", NULL)
                                   : g_strconcat ("\\b(?:", self->source, ")\\b", NULL);
      g_autoptr (GError) error = NULL;
      GRegex *regex = g_regex_new (whole, G_REGEX_CASELESS | G_REGEX_RAW, 0, &error);

      if (regex == NULL)
        g_error ("%s", error->message);
      g_once_init_leave (&self->compiled, regex);
      /* cppcheck-suppress memleak ; the pattern keeps it */
    }

  return self->compiled;
}

static gboolean
may_match (SafeguardPattern *self, const char *text)
{
  if (g_once_init_enter (&self->filter))
    g_once_init_leave (&self->filter, safeguard_pattern_filter_new (self->source));

  return safeguard_pattern_filter_passes (self->filter, text);
}

gboolean
safeguard_pattern_occurs (SafeguardPattern *self, const char *text)
{
  return may_match (self, text) && g_regex_match (safeguard_pattern_compile (self), text, 0, NULL);
}

GMatchInfo *
safeguard_pattern_match (SafeguardPattern *self, const char *text)
{
  g_autoptr (GMatchInfo) match = NULL;

  return may_match (self, text) && g_regex_match (safeguard_pattern_compile (self), text, 0, &match)
             ? g_steal_pointer (&match)
             : NULL;
}

char *
safeguard_pattern_blank (SafeguardPattern *self, const char *text)
{
  char *rest = g_strdup (text);
  int start, end;

  SAFEGUARD_MATCH_FOREACH (match, self, text)
    if (g_match_info_fetch_named_pos (match, "blank", &start, &end))
      memset (rest + start, ' ', (gsize)(end - start));

  return rest;
}

char *
safeguard_pattern_find (SafeguardPattern *self, const char *text)
{
  g_autoptr (GMatchInfo) match = safeguard_pattern_match (self, text);

  return match != NULL ? g_match_info_fetch (match, 0) : NULL;
}

char *
safeguard_pattern_replace (SafeguardPattern *self, const char *text, const char *replacement)
{
  char *replaced = may_match (self, text)
                       ? g_regex_replace_literal (safeguard_pattern_compile (self), text, -1, 0,
                                                  replacement, 0, NULL)
                       : NULL;

  return replaced != NULL ? replaced : g_strdup (text);
}
