/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard-error.h>

#include "safeguard-issue-private.h"

/* Matches everyday names to ids. An id always means itself. Otherwise case, spaces, hyphens and
 * plurals are ignored, "s47" is "section 47", and initials such as "icpc" match. */
typedef struct _SafeguardNames SafeguardNames;

SafeguardNames *safeguard_names_new (void);
void safeguard_names_free (SafeguardNames *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNames, safeguard_names_free)

/* @said is what people say for @id, or NULL; an id can have any number of names. Both are borrowed.
 */
void safeguard_names_add (SafeguardNames *self, const char *id, const char *said);
/* The id that @word means; NULL if none is meant, or several could be. */
const char *safeguard_names_understand (SafeguardNames *self, const char *word);
/* The only id that @said can mean, or NULL. Typos and plurals do not match. It must have a name's
 * words or initials, or at least two words that only one id's name has. Results are cached. It is
 * thread-safe once all names have been added. (transfer full) */
char *safeguard_names_resolve (SafeguardNames *self, const char *said);
/* The same for a whole name, and optionally its initials, without guessing or caching. Borrowed. */
const char *
safeguard_names_find_called (SafeguardNames *self, const char *said, gboolean or_initials);
/* The id that is nearest to @said in its letters or its words; NULL if none is near. */
const char *safeguard_names_nearest (SafeguardNames *self, const char *said);
/* The ids, with the best matches for @word first. The first @n_likely are plausible. The array ends
 * in NULL. (transfer container) */
const char **safeguard_names_rank (SafeguardNames *self, const char *word, guint *n_likely);
/* Sets an error for an unknown or ambiguous @word, with suggestions. @subject starts the sentence,
 * as in "the policy has no timescale". */
void safeguard_names_refuse (SafeguardNames *self,
                             const char *word,
                             SafeguardError code,
                             const char *subject,
                             GError **error);
/* The same for a word from a file, which is not quoted because it may be a person's name. "that
 * name" follows @subject. */
void safeguard_names_refuse_unsaid (SafeguardNames *self,
                                    const char *word,
                                    SafeguardError code,
                                    const char *subject,
                                    GError **error);

/* A thread-safe cache of meanings, because many events use the same words. */
typedef struct _SafeguardUnderstood SafeguardUnderstood;

SafeguardUnderstood *safeguard_understood_new (void);
void safeguard_understood_free (SafeguardUnderstood *self);
/* Returns FALSE if the text is new. Otherwise @meaning gets its id, or NULL if it has none.
 * (transfer full) */
gboolean safeguard_understood_recall (SafeguardUnderstood *self, const char *said, char **meaning);
void safeguard_understood_keep (SafeguardUnderstood *self, const char *said, const char *meaning);

/* How well @word matches @name, from 0 to SAFEGUARD_LIKENESS_SAME. */
#define SAFEGUARD_LIKENESS_SAME 100
/* At this score or above, @name has all the words, or matches the initials. */
#define SAFEGUARD_LIKENESS_ALL_WORDS 60
guint safeguard_likeness (const char *word, const char *name);

/* Turns "Children's Services" into "childrens-services". (transfer full) */
char *safeguard_name_to_slug (const char *name);
