/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-points-private.h"

/* Adds up the points of signs. */

#define LEX (&safeguard_lexicon)
#define NO_SIGN G_MAXUINT

static int
get_points (guint sign, SafeguardColumn column)
{
  return LEX->points[column * LEX->first_sign[SAFEGUARD_N_SIGN_KINDS] + sign];
}

/* Returns NO_SIGN for a pair that has no points. */
static guint
find_sign (guint32 key)
{
  guint first_pair = LEX->first_sign[SAFEGUARD_SIGN_PAIR];
  guint from = 0, to = LEX->first_sign[SAFEGUARD_N_SIGN_KINDS] - first_pair;

  if (key < first_pair)
    return key;
  while (from < to)
    {
      guint middle = (from + to) / 2;
      guint32 there = (guint32)LEX->pair_highs[middle] << 16 | LEX->pair_lows[middle];

      if (there == key)
        return first_pair + middle;
      if (there < key)
        from = middle + 1;
      else
        to = middle;
    }

  return NO_SIGN;
}

/* Frees the keys of @signs. */
static SafeguardPoints
add_up (SafeguardSigns signs)
{
  SafeguardPoints points = {{0}};
  int scale = safeguard_signs_get_scale (&signs);

  for (guint i = 0; i < signs.keys->len; i++)
    {
      guint sign = find_sign (g_array_index (signs.keys, guint32, i));

      for (guint column = 0; column < SAFEGUARD_N_COLUMNS && sign != NO_SIGN; column++)
        points.of[column] += get_points (sign, column);
    }
  for (guint column = 0; column < SAFEGUARD_N_COLUMNS; column++)
    points.of[column] = points.of[column] * scale / 100
                        + get_points (LEX->first_sign[SAFEGUARD_SIGN_ALWAYS], column);
  g_array_unref (signs.keys);

  return points;
}

SafeguardPoints
safeguard_words_weigh (const SafeguardWords *words, const GArray *found, SafeguardSpan span)
{
  return add_up (safeguard_words_list_signs (words, found, span));
}

SafeguardPoints
safeguard_words_weigh_news (const SafeguardWords *words, const GArray *found, SafeguardSpan span)
{
  return add_up (safeguard_words_list_news_signs (words, found, span));
}

SafeguardPoints
safeguard_words_weigh_around (const SafeguardWords *words, const GArray *found, SafeguardSpan span)
{
  return add_up (safeguard_words_list_signs_around (words, found, span));
}

int
safeguard_words_weigh_word (const SafeguardWords *words, guint at, SafeguardColumn column)
{
  const SafeguardWord *word = safeguard_words_get (words, at);
  int points = 0;

  if (word->stem >= 0)
    points += get_points (LEX->first_sign[SAFEGUARD_SIGN_STEM] + (guint)word->stem, column);
  for (guint i = 0; i < word->n_labels; i++)
    {
      guint label = g_array_index (words->labelled, SafeguardLabelled, word->labels + i).label;

      if (label < LEX->n_classes)
        points += get_points (LEX->first_sign[SAFEGUARD_SIGN_CLASS] + label, column);
    }

  return points;
}
