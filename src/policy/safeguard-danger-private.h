/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-vocabulary-private.h"

/* Immediate danger that a record names, whatever else is wrong with it: a refusal tells what to do
 * about that too. Facts, keys and events are looked at, and no notes. */

/* The fact that says so. */
#define SAFEGUARD_DANGER "immediate-danger"

/* That fact first, and whatever else calls for the police at once, by all the names that the packs
 * of a catalogue have for them; (transfer full). */
SafeguardVocabulary *safeguard_danger_collect_words (SafeguardCatalogue *catalogue);
/* Whether @text is a name of danger, or nearly "immediate danger". */
gboolean safeguard_danger_is_name (const SafeguardVocabulary *words, const char *text);
/* Whether somebody wrote @word, with a slip at the most. */
gboolean safeguard_danger_is_word (const char *said, const char *word);
/* Whether @text begins with a word that denies, or that leaves it open: "no", "not known". */
gboolean safeguard_danger_is_denied (const char *text);
/* Whether what stands under @key is said not to be so: "absent". A single letter or figure is a
 * number of its own. */
gboolean safeguard_danger_is_denial (const char *key);
/* Whether a value under a name of danger says that it is there: yes, 1, or a day. A question mark
 * alone says nothing. */
gboolean safeguard_danger_is_affirmed (const SafeguardVocabulary *words, const char *text);
/* What names danger at @node or below it; NULL if nothing does. @words has the facts that do, and
 * no other. */
const SafeguardNode *safeguard_danger_find (const SafeguardVocabulary *words,
                                            const SafeguardNode *node);
/* Whether @node, which safeguard_danger_find() gave, has danger in words rather than as an id. */
gboolean safeguard_danger_is_in_words (const SafeguardVocabulary *words, const SafeguardNode *node);
/* Looks for it in a text, also in one that cannot be read. */
typedef struct
{
  gboolean is_named;
  char *source; /* which text */
  guint line;
  guint column;
  char *path; /* NULL where the text is broken */
} SafeguardDanger;

void safeguard_danger_clear (SafeguardDanger *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardDanger, safeguard_danger_clear)
/* That it is named at @node. The path repeats no key that could be somebody's name. */
void safeguard_danger_keep (SafeguardDanger *self,
                            const SafeguardVocabulary *words,
                            const SafeguardNode *node);
/* TRUE if @text names it, and @out says where. @document is the record that was read of it; NULL:
 * it cannot be read. */
gboolean safeguard_danger_read (const SafeguardVocabulary *words,
                                const char *name,
                                const char *text,
                                gsize length,
                                const SafeguardDocument *document,
                                SafeguardDanger *out);
