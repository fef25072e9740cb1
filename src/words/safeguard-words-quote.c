/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Quotes the words of a note that a meaning is based on. */
#include "safeguard-points-private.h"

#include <string.h>

#define MAX_KEY_WORDS 4
#define MAX_OPENING_WORDS 8

/* Some bytes of the text as they were typed, on one line. */
static void
add_typed (GString *out, const SafeguardWords *words, gsize from, gsize to)
{
  for (const char *at = words->text + from; at < words->text + to; at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);

      if (g_unichar_isgraph (letter) && !g_unichar_isspace (letter))
        g_string_append_unichar (out, letter);
      else if (out->len > 0 && out->str[out->len - 1] != ' ')
        g_string_append_c (out, ' ');
    }
}

/* Words such as "the", "him" and "on" mean nothing out of context. */
static int
get_worth (const SafeguardWords *words, guint at, SafeguardColumn column)
{
  const SafeguardWord *word = safeguard_words_get (words, at);

  if (word->is_small || word->is_bare || strlen (words->letters->str + word->written) < 3)
    return 0;

  return safeguard_words_weigh_word (words, at, column);
}

static gboolean
has_stem (const SafeguardWords *words, const guint *places, guint n, int stem)
{
  for (guint i = 0; i < n; i++)
    if (safeguard_words_get (words, places[i])->stem == stem)
      return TRUE;

  return FALSE;
}

char *
safeguard_words_quote_key_words (const SafeguardWords *words,
                                 SafeguardSpan span,
                                 SafeguardColumn column)
{
  GString *text = g_string_new (NULL);
  guint top[MAX_KEY_WORDS], n = 0;

  for (guint i = span.from; i < span.to; i++)
    {
      int worth = get_worth (words, i, column);
      guint least = 0;

      if (worth <= 0 || has_stem (words, top, n, safeguard_words_get (words, i)->stem))
        continue;
      if (n < MAX_KEY_WORDS)
        {
          top[n++] = i;
          continue;
        }
      for (guint j = 1; j < n; j++)
        if (get_worth (words, top[j], column) < get_worth (words, top[least], column))
          least = j;
      if (worth <= get_worth (words, top[least], column))
        continue;
      memmove (top + least, top + least + 1, (n - least - 1) * sizeof (guint));
      top[n - 1] = i;
    }
  for (guint i = 0; i < n; i++)
    {
      const SafeguardWord *word = safeguard_words_get (words, top[i]);

      g_string_append (text, i == 0 ? "" : ", ");
      add_typed (text, words, word->from, word->to);
    }

  return g_string_free (text, FALSE);
}

char *
safeguard_words_quote (const SafeguardWords *words, const SafeguardRuns *runs)
{
  GString *text = g_string_new (NULL);
  gsize end = 0;
  gboolean gap = FALSE;

  for (guint i = 0; i < words->words->len; i++)
    {
      gboolean before = FALSE, after = FALSE;

      for (guint j = 0; j < runs->n; j++)
        {
          before = before || (runs->run[j].from <= i && i < runs->run[j].to + 2);
          after = after || (runs->run[j].to > i && i + 2 >= runs->run[j].from);
        }
      if (!before || !after)
        {
          gap = text->len > 0;
          continue;
        }

      const SafeguardWord *word = safeguard_words_get (words, i);

      if (word->to == end)
        continue;
      if (gap)
        g_string_append (text, " … ");
      add_typed (text, words, gap || text->len == 0 ? word->from : end, word->to);
      end = word->to;
      gap = FALSE;
    }

  return g_string_free (text, FALSE);
}

char *
safeguard_words_quote_opening (const SafeguardWords *words, SafeguardSpan span)
{
  SafeguardRuns runs = {1, {{span.from, MIN (span.to, span.from + MAX_OPENING_WORDS)}}};

  return safeguard_words_quote (words, &runs);
}
