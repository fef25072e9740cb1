/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises a correction that only fixes a note's typos, and so reports nothing new. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include <string.h>

/* Whether two stored readings or suggestions are the same, apart from the words that they quote. */
static gboolean
means_the_same (const SafeguardNode *one, const SafeguardNode *other)
{
  if (one == NULL || other == NULL || one->kind == SAFEGUARD_NODE_SCALAR
      || one->kind != other->kind)
    return safeguard_node_equal (one, other);

  const SafeguardNode *a = one->first, *b = other->first;

  for (; a != NULL && b != NULL; a = a->next, b = b->next)
    if (g_strcmp0 (a->key, b->key) != 0
        || (g_strcmp0 (a->key, "words") != 0 && !means_the_same (a, b)))
      return FALSE;

  return a == b;
}

/* Whether two different words differ by two swapped letters, or by one letter inside the word. A
 * looser match could change who is meant: "mother" and "brother", "uncle" and "uncles", or "Tim"
 * and "Tom". */
static gboolean
is_typo (const char *one, const char *other)
{
  static constexpr gsize MIN_LENGTH_FOR_WRONG_LETTER = 5;
  const char *longer = strlen (one) < strlen (other) ? other : one;
  const char *shorter = longer == one ? other : one;
  gsize n_same = 0;

  while (shorter[n_same] != '\0' && shorter[n_same] == longer[n_same])
    n_same++;

  const char *a = shorter + n_same, *b = longer + n_same;

  if (n_same == 0 || !g_ascii_isalpha (a[0]) || !g_ascii_isalpha (b[0]) || b[1] == '\0')
    return FALSE;

  return g_str_equal (a, b + 1) || (a[0] == b[1] && a[1] == b[0] && g_str_equal (a + 2, b + 2))
         || (strlen (shorter) >= MIN_LENGTH_FOR_WRONG_LETTER && g_str_equal (a + 1, b + 1));
}

/* The words in lower case. GLib's function is ten times slower, because it normalises each word.
 * (transfer full) */
static char **
list_words (const char *text)
{
  if (!g_str_is_ascii (text))
    return g_str_tokenize_and_fold (text, NULL, NULL);

  GPtrArray *words = g_ptr_array_new ();

  for (const char *end = text; *text != '\0'; text = end)
    {
      while (g_ascii_isalnum (*end))
        end++;
      if (end > text)
        g_ptr_array_add (words, g_ascii_strdown (text, end - text));
      else
        end++;
    }
  g_ptr_array_add (words, NULL);

  return (char **)g_ptr_array_free (words, FALSE);
}

/* Whether two texts differ only in their spelling, and in words that add no fact. The reader can
 * miss what any other word adds, such as another abuser. */
static gboolean
is_small_edit (const char *one, const char *other)
{
  static const char *const fillers[] = {"the", "very", NULL};

  if (one == NULL || other == NULL)
    return FALSE;

  gsize n_same = 0;

  /* The words before the first difference need no comparing. */
  for (gsize i = 0; one[i] != '\0' && one[i] == other[i]; i++)
    if (one[i] == ' ')
      n_same = i;

  g_auto (GStrv) old = list_words (one + n_same);
  g_auto (GStrv) new = list_words (other + n_same);

  for (char **a = old, **b = new; *a != NULL || *b != NULL;)
    if (*a != NULL && *b != NULL && (g_str_equal (*a, *b) || is_typo (*a, *b)))
      {
        a++;
        b++;
      }
    else if (*a != NULL && g_strv_contains (fillers, *a))
      a++;
    else if (*b != NULL && g_strv_contains (fillers, *b))
      b++;
    else
      return FALSE;

  return TRUE;
}

gboolean
safeguard_note_only_fixes_typos (SafeguardEvent *old, SafeguardEvent *now)
{
  const SafeguardNode *reading
      = safeguard_event_is_note (now) ? safeguard_event_peek_field (now, "reading") : NULL;

  return reading != NULL && safeguard_node_get (reading, "not-read") == NULL
         && means_the_same (safeguard_event_peek_field (old, "reading"), reading)
         && means_the_same (safeguard_event_peek_field (old, "suggested"),
                            safeguard_event_peek_field (now, "suggested"))
         && is_small_edit (safeguard_event_peek_particular (old, SAFEGUARD_FIELD_NOTE_TEXT),
                           safeguard_event_peek_particular (now, SAFEGUARD_FIELD_NOTE_TEXT));
}
