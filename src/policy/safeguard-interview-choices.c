/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-interview-inside-private.h"

#include <string.h>

/* Choices as people type them: by value, by their words, or by their number in the list. What is
 * chosen is a set of bits, as no list is longer than a screen. */

static guint64
find_one (const SafeguardReply *reply, const char *said)
{
  g_autofree char *text = g_strstrip (g_strdup (said));
  int yes = safeguard_word_to_answer (text);
  guint64 number;

  if (g_ascii_string_to_unsigned (text, 10, 0, G_MAXUINT, &number, NULL))
    return number >= 1 && number <= reply->values->len ? G_GUINT64_CONSTANT (1) << (number - 1) : 0;
  for (guint i = 0; i < reply->values->len; i++)
    {
      const char *value = g_ptr_array_index (reply->values, i);
      g_autofree char *words = g_strdelimit (g_strdup (value), "-", ' ');

      if (g_ascii_strcasecmp (text, value) == 0 || g_ascii_strcasecmp (text, words) == 0
          || g_ascii_strcasecmp (text, g_ptr_array_index (reply->labels, i)) == 0
          || (yes >= 0 && strcmp (value, yes ? "yes" : "no") == 0))
        return G_GUINT64_CONSTANT (1) << i;
    }

  return 0;
}

/* "3-5" */
static guint64
find_range (const SafeguardReply *reply, const char *text)
{
  g_auto (GStrv) ends = g_strsplit (text, "-", 2);
  guint64 first = g_ascii_isdigit (*text) && ends[1] != NULL ? find_one (reply, ends[0]) : 0;
  guint64 last = first != 0 && g_ascii_isdigit (*ends[1]) ? find_one (reply, ends[1]) : 0;

  return last >= first && last != 0 ? 2 * last - first : 0;
}

/* "1 3-5 and 8"; 0 if one of them is none. */
static guint64
find_each (const SafeguardReply *reply, const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, " \t\n;", -1);
  guint64 chosen = 0;

  for (guint i = 0; words[i] != NULL; i++)
    {
      guint64 one = find_one (reply, words[i]) | find_range (reply, words[i]);

      if (one == 0 && *words[i] != '\0' && strcmp (words[i], "and") != 0)
        return 0;
      chosen |= one;
    }

  return chosen;
}

/* The words of a choice may have commas of their own, so a part that is none waits for the next. */
static guint64
find_several (const SafeguardReply *reply, const char *text)
{
  g_auto (GStrv) parts = g_strsplit (text, ",", -1);
  g_autoptr (GString) waiting = g_string_new (NULL);
  guint64 chosen = 0;

  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_string_append_printf (waiting, "%s%s", waiting->len > 0 ? "," : "", parts[i]);

      guint64 found = find_one (reply, waiting->str);

      if (found == 0 && waiting->len == strlen (parts[i]))
        found = find_each (reply, waiting->str);
      if (found != 0)
        g_string_truncate (waiting, 0);
      chosen |= found;
    }

  return waiting->len == 0 ? chosen : 0;
}

static void
take (SafeguardReply *reply, guint64 chosen)
{
  g_autoptr (GString) values = g_string_new (NULL);
  g_autoptr (GString) labels = g_string_new (NULL);

  for (guint i = 0; i < reply->values->len; i++)
    if (chosen >> i & 1)
      {
        const char *between = g_str_has_suffix (labels->str, "?") ? " " : "; ";

        g_string_append_printf (values, "%s%s", reply->number > 0 ? ", " : "",
                                (const char *)g_ptr_array_index (reply->values, i));
        g_string_append_printf (labels, "%s%s", reply->number > 0 ? between : "",
                                (const char *)g_ptr_array_index (reply->labels, i));
        reply->number++;
      }
  reply->sort = reply->number > 1 ? "several" : NULL;
  safeguard_reply_take (reply, values->str, labels->str);
}

void
safeguard_reply_read_choice (const SafeguardInterview *interview,
                             SafeguardReply *reply,
                             const char *text)
{
  guint64 chosen = find_one (reply, text);

  if (chosen != 0)
    take (reply, chosen);
  else
    safeguard_reply_refuse (reply,
                            "Choose one from the list, by its words or its number (1 to %u).",
                            reply->values->len);
}

void
safeguard_reply_read_choices (const SafeguardInterview *interview,
                              SafeguardReply *reply,
                              const char *text)
{
  guint64 chosen = find_several (reply, text);

  if (chosen != 0)
    take (reply, chosen);
  else
    safeguard_reply_refuse (
        reply, "Choose from the list, by numbers from 1 to %u with commas between them.",
        reply->values->len);
}
