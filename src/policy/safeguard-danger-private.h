/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-vocabulary-private.h"
#include "safeguard-case-danger-private.h"

/* Finds immediate danger in a record that may be invalid, so that an error can also say to call
 * 999. It searches facts, keys and events, but not notes. */

/* The fact for immediate danger. */
#define SAFEGUARD_DANGER "immediate-danger"

/* That fact, and then any other that calls for the police at once, under all their names in the
 * catalogue. (transfer full) */
SafeguardVocabulary *safeguard_danger_collect_words (SafeguardCatalogue *catalogue);
/* Whether @text is a name of danger, or nearly "immediate danger". */
gboolean safeguard_danger_is_name (const SafeguardVocabulary *words, const char *text);
/* Whether it is @word, allowing one typo. */
gboolean safeguard_danger_is_word (const char *said, const char *word);
/* Whether @key denies its values, as "absent" does. A single letter or digit is only an item's
 * number. */
gboolean safeguard_danger_is_denial (const char *key);
/* Whether a value confirms danger. Anything does, except a denial, a doubt or punctuation such as
 * "?". */
gboolean safeguard_danger_is_affirmed (const SafeguardVocabulary *words, const char *text);
/* The node at or below @node that reports danger, or NULL. @words has only the facts that mean
 * danger. */
const SafeguardNode *safeguard_danger_find (const SafeguardVocabulary *words,
                                            const SafeguardNode *node);
/* Whether @node, which safeguard_danger_find() gave, has danger in words rather than as an id. */
gboolean safeguard_danger_is_in_words (const SafeguardVocabulary *words, const SafeguardNode *node);
/* Where a text reports danger. It is found even if the text cannot be parsed. */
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
/* Records that @node reports danger. The path leaves out any key that could be a person's name. */
void safeguard_danger_keep (SafeguardDanger *self,
                            const SafeguardVocabulary *words,
                            const SafeguardNode *node);
/* Returns whether @text reports danger, with its position in @out. @document is the parsed text, or
 * NULL if parsing failed. */
gboolean safeguard_danger_read (const SafeguardVocabulary *words,
                                const char *name,
                                const char *text,
                                gsize length,
                                const SafeguardDocument *document,
                                SafeguardDanger *out);
/* The same for UTF-8 text that was rejected as too large. Facts and events are found anywhere in
 * it, but only the notes at its end are read. */
gboolean safeguard_danger_read_too_large (const SafeguardVocabulary *words,
                                          const char *name,
                                          const char *text,
                                          gsize length,
                                          SafeguardDanger *out);
