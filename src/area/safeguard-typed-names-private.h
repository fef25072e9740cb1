/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares a name that somebody typed with one of ours, word by word.
 *
 * This only chooses and orders suggestions. It never decides what is accepted. */
#pragma once

#include "safeguard-node-private.h"

/* A section of src/packs/defaults/entry-names.yaml. */
const SafeguardNode *safeguard_entry_names_get (const char *section);

/* The first few words of @text, in lower case. (transfer full) */
char **safeguard_name_split (const char *text);
/* The same without words such as "the" and "not", unless there are no others. (transfer full) */
char **safeguard_name_list_keywords (const char *text);

/* How well the typed @word matches one of the words of our @id or its @label, from 0 to 1. @label
 * may be NULL. */
double safeguard_word_match (const char *word, char *const *id, char *const *label);
/* The mean of that for the keywords of @typed. */
double safeguard_name_match (const char *typed, const char *id, const char *label);

/* Whether @id would record the opposite of @typed, or a different sort of act. @label may be NULL.
 */
gboolean safeguard_name_is_opposite (const char *typed, const char *id, const char *label);
/* Whether @id says that something did not happen or has stopped, and @typed does not. */
gboolean safeguard_name_adds_negative (const char *typed, const char *id);
/* Whether @typed is @id with a typing mistake, and not with a different word. */
gboolean safeguard_name_is_typo (const char *typed, const char *id);
/* Whether each has all the other's words, in any order and with any ending. */
gboolean safeguard_name_has_same_words (const char *typed, const char *id);
