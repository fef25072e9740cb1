/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks a text for anything that the reader recognises: a word that it knows, or a person. */
#include "safeguard-words-recognised-private.h"

#include "safeguard-plain-words-private.h"
#include "safeguard-words-news-private.h"

/* "Dad is back in the house" has no word for harm. */
static SafeguardPattern someone
    = {"s?he|him|his|her|child|the children|bab(y|ies)|young person|yp|aunt|"
       "grand(ad|ma|mother|father)|(kid|toddler|boy|girl|pupil|son|daughter|sibling|twin)s?|"
       "(step)?(mum|dad|mother|father)|brother|sister|uncle|boyfriend"};

gboolean
safeguard_words_are_unrecognised (const char *text)
{
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH || has (text, &someone))
    return FALSE;

  SafeguardNoteTraits traits;
  g_autoptr (GPtrArray) taken = safeguard_words_read_as (text, SAFEGUARD_READ_FIELD, &traits, NULL);

  return taken->len == 0;
}
