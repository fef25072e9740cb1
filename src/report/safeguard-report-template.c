/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells a section that someone has written from a template, or from another year's text. */
#include "safeguard-report-making-private.h"

#include <string.h>

#include "safeguard-office-words-private.h"

#define MAX_HEADING_WORDS 8

/* --- templates */

static gboolean
is_bracketed (const char *line)
{
  static const char opening[] = "[<{", closing[] = "]>}";
  const char *kind = *line != '\0' ? strchr (opening, *line) : NULL;
  const char *end = kind != NULL ? strrchr (line, closing[kind - opening]) : NULL;

  return end != NULL && end[1 + strspn (end + 1, ".")] == '\0';
}

/* "[Foreword]", "To follow", "Welcome to the report for [insert year]" */
static gboolean
is_prompt (const char *line)
{
  for (const char *at = line; (at = strpbrk (at, "[<{(")) != NULL; at++)
    {
      g_autofree char *inside = g_strndup (at + 1, strcspn (at + 1, "[<{(]>})"));

      if (*at != '(' ? safeguard_office_begins ("fill-in", inside)
                     : safeguard_office_begins ("prompt", inside))
        return TRUE;
    }

  return is_bracketed (line) || safeguard_office_says ("unwritten", line)
         || safeguard_office_begins ("prompt", line);
}

static gboolean
is_heading (const char *line)
{
  g_autoptr (GArray) words = safeguard_office_split (line);

  return words->len == 0
         || (words->len <= MAX_HEADING_WORDS && strchr (".!?", line[strlen (line) - 1]) == NULL);
}

/* "Foreword", "The scrutineer's view 2025-26" */
static gboolean
repeats_title (const char *line, const char *title)
{
  g_autofree char *own = safeguard_office_fold (line), *folded = safeguard_office_fold (title);
  g_autofree char *padded = g_strconcat (" ", folded, " ", NULL);
  g_auto (GStrv) words = g_strsplit (own, " ", -1);
  gboolean has_year = safeguard_office_find_year (line) != 0;

  for (char **word = words; *word != NULL; word++)
    {
      g_autofree char *sought = g_strconcat (" ", *word, " ", NULL);

      if (!(has_year && g_ascii_isdigit (**word)) && strstr (padded, sought) == NULL
          && !safeguard_office_says ("title-word", *word))
        return FALSE;
    }

  return TRUE;
}

char *
safeguard_report_remove_prompts (const char *text, const char *title, gboolean *had_prompts)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  g_autoptr (GString) kept = g_string_new (NULL);
  gboolean has_sentences = FALSE, has_more_than_title = FALSE;

  *had_prompts = FALSE;
  for (char **line = lines; *line != NULL; line++)
    {
      g_autofree char *bare = g_strstrip (g_strdup (*line));

      if (is_prompt (bare))
        {
          *had_prompts = TRUE;
          continue;
        }
      has_sentences |= !is_heading (bare);
      has_more_than_title |= !repeats_title (bare, title);
      g_string_append_printf (kept, "%s\n", *line);
    }

  return has_more_than_title && (has_sentences || !*had_prompts) ? g_strdup (g_strstrip (kept->str))
                                                                 : NULL;
}

/* --- other years */

guint
safeguard_report_find_other_year (const char *text, guint year, gboolean *names_own)
{
  g_auto (GStrv) words = g_strsplit_set (text, " \t\n", -1);
  gsize first_line = strcspn (text, "\n"), at = 0;
  guint other = 0;

  *names_own = FALSE;
  for (char **word = words; *word != NULL; at += strlen (*word++) + 1)
    {
      guint named = safeguard_office_find_year (*word);

      *names_own |= named == year;
      /* A report looks ahead to later years, but not in its heading. */
      if (other == 0 && named != 0 && (named < year || at < first_line))
        other = named;
    }

  return *names_own ? 0 : other;
}
