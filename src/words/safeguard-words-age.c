/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the age that a note gives, in whole years. */
#include "safeguard-words-private.h"

/* Reads ages such as "7 y/o", "aged 12" and "a baby of six weeks". A school year is not an age. */
#define YEARS "(\\d{1,2}|" IN_WORDS ")"
#define IN_WORDS                                                                                   \
  "one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|thirteen|fourteen|fifteen|"      \
  "sixteen|seventeen|eighteen|nineteen"
#define SHORTER "[ -]?(months?|mths?|mo|weeks?|wks?|days?)\\b"
#define AGE                                                                                        \
  "\\b(?:aged? ?" YEARS "(?! ?(?:months?|mths?|weeks?|wks?|days?|pm|am|%|[:./-]?\\d))\\b"          \
  "|(?<!ty[ -])" YEARS "[ -]?(?:y/?o\\b|(?:years?|yrs?)[ -]old\\b|yr old\\b)"                      \
  "|(?|" YEARS SHORTER "[ -](?:old|baby)|(?:aged?|baby,?(?: of| is)?|infant of) " YEARS SHORTER    \
  "(?! (?:ago|pregnant|early|premature)))\\b)"

static GRegex *
peek_pattern (void)
{
  static gsize pattern;

  if (g_once_init_enter (&pattern))
    g_once_init_leave (&pattern, GPOINTER_TO_SIZE (g_regex_new (
                                     AGE, G_REGEX_CASELESS | G_REGEX_OPTIMIZE, 0, NULL)));

  return GSIZE_TO_POINTER (pattern);
}

static int
read_number (const char *number)
{
  g_auto (GStrv) in_words = g_strsplit (IN_WORDS, "|", -1);

  for (int i = 0; in_words[i] != NULL; i++)
    if (g_ascii_strcasecmp (number, in_words[i]) == 0)
      return i + 1;

  return (int)g_ascii_strtoull (number, NULL, 10);
}

static int
read_match (const GMatchInfo *match)
{
  for (int group = 1; group <= 2; group++)
    {
      g_autofree char *number = g_match_info_fetch (match, group);

      if (number != NULL && *number != '\0')
        return read_number (number);
    }

  g_autofree char *number = g_match_info_fetch (match, 3), *unit = g_match_info_fetch (match, 4);

  return read_number (number)
         / (g_ascii_tolower (*unit) == 'm'   ? 12
            : g_ascii_tolower (*unit) == 'w' ? 52
                                             : 365);
}

int
safeguard_words_read_age (const char *text)
{
  g_autoptr (GMatchInfo) match = NULL;
  int found = -1;

  for (g_regex_match (peek_pattern (), text, 0, &match); g_match_info_matches (match);
       g_match_info_next (match, NULL))
    {
      int age = read_match (match);

      if (found >= 0 && age != found)
        return -1;
      found = age;
    }

  return found;
}
