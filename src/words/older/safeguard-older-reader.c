/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Version 1.5 scored text as it was written, so these steps change nothing. */
#include "safeguard-older-reader-private.h"

#include "safeguard-lexicon-private.h"
#include "safeguard-words-neutral-private.h"

char *
safeguard_words_make_neutral (const char *text, gboolean keeps_age)
{
  return g_strdup (text);
}

char *
safeguard_words_dup_neutral (const char *text)
{
  return g_strdup (text);
}

void
safeguard_words_unlabel_witnesses (SafeguardWords *self)
{
}
