/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether two spellings are the same name. It never guesses at a typo or a short form. */
#pragma once

#include "safeguard-names-private.h"

typedef enum
{
  /* Ignores letter case, spacing, punctuation, "and", and "the" or "a" at the start. */
  SAFEGUARD_NAME_OF_AGENCY,
  /* Ignores letter case, extra spaces, apostrophes, and a full stop or hyphen after a letter.
   * Every word counts, so "A Lee" is not "Lee", and "Jo Anne" is not "Joanne". */
  SAFEGUARD_NAME_OF_PERSON,
} SafeguardNameOf;

/* The same string for every spelling of @name. It is not for showing. (transfer full) */
char *safeguard_name_make_key (const char *name, SafeguardNameOf of);
/* FALSE if either is NULL. */
gboolean safeguard_name_matches (const char *a, const char *b, SafeguardNameOf of);
/* The id of the only agency in @names that has @name, or NULL. */
const char *safeguard_names_find_agency (SafeguardNames *names, const char *name);
/* A table whose keys are names in any spelling. Either function may be NULL. */
GHashTable *
safeguard_name_table_new (SafeguardNameOf of, GDestroyNotify free_name, GDestroyNotify free_value);
