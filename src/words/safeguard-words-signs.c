/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-lexicon-private.h"

#include <string.h>

/* The small signs of a text: its words and pairs of them, their classes, what was found and how it
 * is said. */

#define LEX (&safeguard_lexicon)
#define LONGEST_LENGTH 4

typedef struct
{
  GArray *signs;
  guint8 *seen;
} List;

static void
add (List *self, SafeguardSignKind kind, guint number)
{
  guint sign = LEX->first_sign[kind] + number;

  if (self->seen[sign])
    return;
  self->seen[sign] = TRUE;
  g_array_append_val (self->signs, sign);
}

guint32
safeguard_words_get_pair (const SafeguardWords *self, guint word)
{
  const SafeguardWord *one = safeguard_words_get (self, word);

  if (one->is_small || one->stem < 0)
    return 0;
  for (guint i = word; i > 0; i--)
    {
      const SafeguardWord *before = safeguard_words_get (self, i - 1);

      if (!before->is_small)
        return before->stem < 0 ? 0 : (guint32)before->stem << 16 | (guint32)one->stem;
    }

  return 0;
}

static void
add_pair (List *self, guint32 key)
{
  guint from = 0,
        to = LEX->first_sign[SAFEGUARD_N_SIGN_KINDS] - LEX->first_sign[SAFEGUARD_SIGN_PAIR];

  while (key != 0 && from < to)
    {
      guint middle = (from + to) / 2;

      if (LEX->pairs[middle] == key)
        {
          add (self, SAFEGUARD_SIGN_PAIR, middle);
          return;
        }
      if (LEX->pairs[middle] < key)
        from = middle + 1;
      else
        to = middle;
    }
}

static gboolean
begins_within (const SafeguardFound *found, guint from, guint to)
{
  return found->runs.run[0].from >= from && found->runs.run[0].from < to;
}

/* It says where to report the abuse or the exploitation that is found in the same words, and makes
 * them no graver. */
static gboolean
counts_twice (const SafeguardFound *found)
{
  return strcmp (LEX->meanings[found->meaning].id, "online-grooming-or-images") == 0;
}

GArray *
safeguard_words_list_signs (const SafeguardWords *self, const GArray *found, guint from, guint to)
{
  g_autofree guint8 *seen = g_new0 (guint8, LEX->first_sign[SAFEGUARD_N_SIGN_KINDS]);
  List list = {g_array_new (FALSE, FALSE, sizeof (guint)), seen};

  add (&list, SAFEGUARD_SIGN_ALWAYS, 0);
  add (&list, SAFEGUARD_SIGN_LENGTH, MIN (LONGEST_LENGTH, (to - from) / 5));
  for (guint i = from; i < to; i++)
    {
      const SafeguardWord *word = safeguard_words_get (self, i);

      if (word->stem >= 0)
        add (&list, SAFEGUARD_SIGN_STEM, (guint)word->stem);
      if (i > from)
        add_pair (&list, safeguard_words_get_pair (self, i));
      for (guint j = 0; j < word->n_labels; j++)
        {
          guint label = g_array_index (self->labelled, SafeguardLabelled, word->labels + j).label;

          if (label < LEX->n_classes)
            add (&list, SAFEGUARD_SIGN_CLASS, label);
        }
    }
  if (self->is_ordinary)
    add (&list, SAFEGUARD_SIGN_MEANING, LEX->n_meanings);
  for (guint i = 0; i < found->len; i++)
    {
      const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      if (!begins_within (one, from, to) || counts_twice (one))
        continue;
      add (&list, SAFEGUARD_SIGN_SAID, one->said);
      if (one->said == SAFEGUARD_SAID_PRESENT)
        add (&list, SAFEGUARD_SIGN_MEANING, one->meaning);
    }

  return list.signs;
}
