/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard-error.h>

#include "safeguard-issue-private.h"

/* What things go by: the ids that records write, and what people call them. An id always means
 * itself. Of other words, capitals, blanks, hyphens and plurals do not matter, "s47" is "section
 * 47", and a name is understood by its initials: "icpc", "Initial child protection conference". */
typedef struct _SafeguardNames SafeguardNames;

SafeguardNames *safeguard_names_new (void);
void safeguard_names_free (SafeguardNames *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNames, safeguard_names_free)

/* @said is what people say for @id, or NULL; an id can have any number of names. Both are borrowed.
 */
void safeguard_names_add (SafeguardNames *self, const char *id, const char *said);
/* The id that @word means; NULL if none is meant, or several could be. */
const char *safeguard_names_understand (SafeguardNames *self, const char *word);
/* The id that @said can only mean, to the letter: a slip of the pen, a plural too, is asked about.
 * It has the words or the initials of a name, or else two words at least, all of which only one
 * thing has in a name. NULL if there is none, or more than one. Each text is worked out once,
 * however many events say it; safe to use from several threads once every name is there.
 * (transfer full) */
char *safeguard_names_resolve (SafeguardNames *self, const char *said);
/* The same of the words of a name alone, or of its initials too: no guess. Borrowed, and worked out
 * each time. */
const char *
safeguard_names_find_called (SafeguardNames *self, const char *said, gboolean or_initials);
/* The id that is nearest to @said in its letters or its words; NULL if none is near. */
const char *safeguard_names_nearest (SafeguardNames *self, const char *said);
/* The ids, those first that @word is most likely to mean; @n_likely of them could be meant.
 * (transfer container) (array zero-terminated=1) */
const char **safeguard_names_rank (SafeguardNames *self, const char *word, guint *n_likely);
/* Says of @word, which means nothing, or several things, what it could be, or else what there is.
 * @subject begins the sentence: "the policy has no timescale". */
void safeguard_names_refuse (SafeguardNames *self,
                             const char *word,
                             SafeguardError code,
                             const char *subject,
                             GError **error);
/* The same of a word out of a file, which may be the name of somebody, and is not repeated:
 * @subject ends where "that name" follows. */
void safeguard_names_refuse_unsaid (SafeguardNames *self,
                                    const char *word,
                                    SafeguardError code,
                                    const char *subject,
                                    GError **error);

/* What texts were understood to mean, so that what ten thousand events say alike is worked out
 * once. Safe to use from several threads. */
typedef struct _SafeguardUnderstood SafeguardUnderstood;

SafeguardUnderstood *safeguard_understood_new (void);
void safeguard_understood_free (SafeguardUnderstood *self);
/* FALSE if the text is new. @meaning: (transfer full): the id of what is meant, NULL if nothing is.
 */
gboolean safeguard_understood_recall (SafeguardUnderstood *self, const char *said, char **meaning);
void safeguard_understood_keep (SafeguardUnderstood *self, const char *said, const char *meaning);

/* How well @word names what is called @name: 0 not at all, SAFEGUARD_LIKENESS_SAME as good as
 * letter by letter. */
#define SAFEGUARD_LIKENESS_SAME 100
/* ... and from here on @name has every word of it, or its initials. */
#define SAFEGUARD_LIKENESS_ALL_WORDS 60
guint safeguard_likeness (const char *word, const char *name);
