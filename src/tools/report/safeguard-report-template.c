/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises a section that is still a template, or is from another year. */
#include "safeguard-report-sections-private.h"

#include <string.h>

#include "safeguard-office-words-private.h"

#define MAX_HEADING_WORDS 8
/* From "2025" to "2026" in "2025 to 31st March 2026". */
#define MAX_YEAR_TOKENS 5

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

/* "Strengths:", "What went well?" */
static gboolean
asks (const char *line)
{
  return g_str_has_suffix (line, ":") || g_str_has_suffix (line, "?");
}

static gboolean
is_heading (const char *line)
{
  g_autoptr (GArray) words = safeguard_office_split (line);

  return words->len == 0
         || (words->len <= MAX_HEADING_WORDS && strchr (".!", line[strlen (line) - 1]) == NULL)
         || asks (line);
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
  gboolean has_sentences = FALSE, has_more_than_title = FALSE, has_questions = FALSE;

  *had_prompts = FALSE;
  for (char **line = lines; *line != NULL; line++)
    {
      g_autofree char *bare = g_strstrip (g_strdup (*line));

      if (is_prompt (bare))
        {
          *had_prompts = TRUE;
          continue;
        }
      has_questions |= asks (bare);
      has_sentences |= !is_heading (bare);
      has_more_than_title |= !repeats_title (bare, title);
      g_string_append_printf (kept, "%s\n", *line);
    }

  return has_more_than_title && (has_sentences || !(*had_prompts || has_questions))
             ? g_strdup (g_strstrip (kept->str))
             : NULL;
}

/* --- other years */

/* The financial year that starts at @at: "2025-26", "2025 to 2026", "2025 to 31 March 2026"; or 0.
 */
static guint
read_year (const SafeguardToken *at, guint n_left)
{
  guint year = at->digits == 2 ? 2000 + at->number : at->digits == 4 ? at->number : 0;

  for (guint i = 1; year / 100 == 20 && i <= MAX_YEAR_TOKENS && i < n_left; i++)
    if (i == 1
            ? (at[1].mark == '-' || at[1].mark == '/') && at[1].number % 2000 == (year + 1) % 2000
                  && (n_left < 3 || at[2].digits == 0 || at[2].is_spaced)
            : at->digits == 4 && strcmp (at[1].word, "to") == 0 && at[i].number == year + 1)
      return year;

  return 0;
}

/* Whether a phrase of @list is among the @reach words before @tokens[@i] in its sentence. */
static gboolean
follows (const SafeguardToken *tokens, guint i, const char *list, guint reach)
{
  for (guint k = 1; k <= MIN (i, reach) && tokens[i - k].sentence == tokens[i].sentence; k++)
    if (safeguard_office_match (list, &tokens[i - k]) > 0)
      return TRUE;

  return FALSE;
}

/* A report compares with earlier years and looks ahead to later ones. So another year counts only
 * as the year of the report ("our report for 2024-25"), or as "during" last year in a text that
 * never names its own. */
guint
safeguard_report_find_other_year (const char *text, guint year, gboolean *names_own)
{
  g_autoptr (GArray) split = safeguard_office_split (text);
  const SafeguardToken *tokens = (const SafeguardToken *)(gconstpointer)split->data;
  guint other = 0;

  *names_own = FALSE;
  for (guint i = 0; i < split->len; i++)
    {
      guint named = read_year (&tokens[i], split->len - i);

      if (named != 0 && named != year && !*names_own
          && follows (tokens, i, "report-word", MAX_YEAR_TOKENS))
        return named;
      *names_own |= named == year;
      if (named == year - 1 && follows (tokens, i, "during", 1))
        other = named;
    }

  return *names_own ? 0 : other;
}
