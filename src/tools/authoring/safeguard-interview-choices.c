/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a typed choice: its value, label, synonym or number in the list. The result is a set of
 * bits, because no list is longer than a screen. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-time-of-day-private.h"

/* Converts to lower case, and removes a leading "the", spaces, full stops, hyphens and apostrophes,
 * so "S.47" matches "s 47". (transfer full) */
static char *
squeeze (const char *text)
{
  GString *out = g_string_new (NULL);

  safeguard_written_take (&text, "the");
  for (const char *c = text; *c != '\0'; c++)
    if (strchr (" .-'", *c) == NULL)
      g_string_append_c (out, g_ascii_tolower (*c));
  g_string_replace (out, "’", "", 0);

  return g_string_free (out, FALSE);
}

/* A synonym of several choices, such as "all three", selects them all. */
static guint64
find_by_other_words (const SafeguardReply *reply, const char *text)
{
  const SafeguardNode *also = safeguard_node_get (reply->question, "also");
  g_autofree char *typed = squeeze (text);
  guint64 chosen = 0;

  for (guint i = 0; i < reply->values->len; i++)
    {
      const SafeguardNode *others = safeguard_node_get (also, g_ptr_array_index (reply->values, i));

      SAFEGUARD_NODE_FOREACH (other, others)
        {
          g_autofree char *words = squeeze (other->text);

          if (strcmp (typed, words) == 0)
            chosen |= G_GUINT64_CONSTANT (1) << i;
        }
    }

  return chosen;
}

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

  return find_by_other_words (reply, text);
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

/* Reads "1 3-5 8". Returns 0 if any part is not a choice. */
static guint64
find_words (const SafeguardReply *reply, const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, " \t\n", -1);
  guint64 chosen = 0;

  for (guint i = 0; words[i] != NULL; i++)
    {
      guint64 one = find_one (reply, words[i]) | find_range (reply, words[i]);

      /* "all teachers" does not mean every choice. */
      if ((one == 0 && *words[i] != '\0') || g_ascii_strcasecmp (words[i], "all") == 0)
        return 0;
      chosen |= one;
    }

  return chosen;
}

/* Reads "1 3-5 and 8" or "the local authority & health". Returns 0 if any part is not a choice. */
static guint64
find_each (const SafeguardReply *reply, const char *text)
{
  g_autoptr (GString) plain = g_string_ascii_down (g_string_prepend_c (g_string_new (text), ' '));
  guint64 chosen = 0;

  g_string_replace (plain, " and ", ";", 0);

  g_auto (GStrv) parts = g_strsplit_set (plain->str, ";&", -1);

  for (guint i = 0; parts[i] != NULL; i++)
    {
      guint64 found = find_one (reply, g_strstrip (parts[i]));

      if (found == 0)
        found = find_words (reply, parts[i]);
      if (found == 0 && *parts[i] != '\0')
        return 0;
      chosen |= found;
    }

  return chosen;
}

/* A label may contain commas, so an unmatched part is joined to the next. */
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
  reply->chosen = chosen;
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
    safeguard_reply_refuse (
        reply, "Choose one option from the list. Type its text or its number (1 to %u).",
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
    safeguard_reply_refuse (reply,
                            "Choose from the list. Type numbers from 1 to %u, separated by commas.",
                            reply->values->len);
}
