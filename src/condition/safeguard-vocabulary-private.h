/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* A policy's declared facts, in order. Immutable and thread-safe. Internal code uses their indexes,
 * and ids only for input and output. */
typedef struct _SafeguardVocabulary SafeguardVocabulary;

typedef enum
{
  SAFEGUARD_FACT_FLAG,   /* present or absent */
  SAFEGUARD_FACT_NUMBER, /* a whole number */
  SAFEGUARD_FACT_CHOICE, /* one of named values */
} SafeguardFactType;

/* The sets of values in conditions are 64 bits wide. */
#define SAFEGUARD_CHOICE_MAX_VALUES 64
#define SAFEGUARD_VOCABULARY_MAX_FACTS 4096
#define SAFEGUARD_NO_FACT (-1)

/* One declaration. @values ends in NULL and is for choices; @least and @most are for numbers,
 * G_MININT64 and G_MAXINT64 where the document sets no bound. */
typedef struct
{
  const char *id;
  const char *ask; /* may be NULL */
  SafeguardFactType type;
  const char *const *values;
  gint64 least;
  gint64 most;
  const char *group;       /* facts of one kind, "complex-safeguarding"; NULL if it is of none */
  const char *const *also; /* other names that find it, unless a fact has that id; may be NULL */
  const char *help;        /* a hint for whoever answers; may be NULL */
  const char *name;        /* in a list of what is known; NULL: its id in words */
  guint rank;              /* the place, from 1, at which forms ask for it; 0: after all others */
} SafeguardFactDeclaration;

/* The bounds of a number, or the indexes of a choice's values, so that one comparison tells whether
 * a word is within them. */
typedef struct
{
  guint64 least;
  guint64 span; /* the maximum minus the minimum */
} SafeguardFactRange;

static inline gboolean
safeguard_fact_range_holds (const SafeguardFactRange *range, guint64 word)
{
  return word - range->least <= range->span;
}

/* For tests, benchmarks and facts that are not in a pack, such as votes. Everything is copied. Ids
 * must be unique, and a choice needs 1 to 64 values. */
SafeguardVocabulary *safeguard_vocabulary_new (const SafeguardFactDeclaration *facts,
                                               guint n_facts);

/* One member of a family of facts: {word: member} in a condition says that the flag is present, or
 * that the choice is one of @values. {yes: health} is the choice `health` being yes. */
typedef struct
{
  const char *word;
  const char *member;
  guint fact;
  guint64 values;      /* of a choice: a bit for each value that fits */
  SafeguardError code; /* the error for an unknown member */
} SafeguardAtom;

/* As new, with families. Several members may stand for one fact: other names of an agency. */
SafeguardVocabulary *safeguard_vocabulary_new_with_families (const SafeguardFactDeclaration *facts,
                                                             guint n_facts,
                                                             const SafeguardAtom *atoms,
                                                             guint n_atoms);
/* The first member of the family @word; NULL if there is no such family. */
const SafeguardAtom *safeguard_vocabulary_get_family (const SafeguardVocabulary *self,
                                                      const char *word);
/* NULL if the family has no such member. */
const SafeguardAtom *safeguard_vocabulary_find_atom (const SafeguardVocabulary *self,
                                                     const char *word,
                                                     const char *member);
/* (transfer container), borrowed texts; ends in NULL. For suggestions of the nearest name. */
const char **safeguard_vocabulary_list_members (const SafeguardVocabulary *self, const char *word);
/* From the section `facts` of the packs:
 *   id: {ask: text, help: text, type: flag | number | choice, values: [...], least: n, most: n,
 *        group: id, also: [id...], cite: ...}
 * and from `order-of-questions`, a list of facts in the order in which forms ask for them.
 * NULL if @log got an error. A policy without facts has an empty vocabulary. */
SafeguardVocabulary *safeguard_vocabulary_compile (SafeguardLayers *layers, SafeguardIssueLog *log);
/* Each fact as its lowest layer declares it. National rules use this, even if an area has redefined
 * the fact. */
SafeguardVocabulary *safeguard_vocabulary_compile_lowest (SafeguardLayers *layers);
SafeguardVocabulary *safeguard_vocabulary_ref (SafeguardVocabulary *self);
void safeguard_vocabulary_unref (SafeguardVocabulary *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardVocabulary, safeguard_vocabulary_unref)

/* Whether two vocabularies have the same facts, types and values in the same order, as when a pack
 * is read twice. */
gboolean safeguard_vocabulary_is_alike (const SafeguardVocabulary *self,
                                        const SafeguardVocabulary *other);
guint safeguard_vocabulary_get_n_facts (const SafeguardVocabulary *self);
/* "injury that nobody can explain", or the id in words. (transfer full) */
char *safeguard_vocabulary_name_fact (const SafeguardVocabulary *self, guint fact);
/* The same for a list of ids, joined with commas. An unknown id is written as words.
 * (transfer full) */
char *safeguard_vocabulary_name_facts (const SafeguardVocabulary *self, const char *const *ids);
/* Borrowed; lives as long as the vocabulary. */
const SafeguardFactDeclaration *safeguard_vocabulary_get_fact (const SafeguardVocabulary *self,
                                                               guint fact);
/* SAFEGUARD_NO_FACT if none has that id, or is also called so. */
int safeguard_vocabulary_find (const SafeguardVocabulary *self, const char *id);
/* The same, but only for a flag. @id may be NULL. */
int safeguard_vocabulary_find_flag (const SafeguardVocabulary *vocabulary, const char *id);
/* Like find, but falls back to ignoring case and treating spaces and underscores as hyphens. Packs
 * must use exact ids. */
int safeguard_vocabulary_understand (const SafeguardVocabulary *self, const char *word);
/* As understand, with SAFEGUARD_ERROR_UNKNOWN_FACT and the nearest id set. */
int
safeguard_vocabulary_require (const SafeguardVocabulary *self, const char *word, GError **error);
/* Ends in NULL; in the order of the facts. For suggestions of the nearest name. */
const char *const *safeguard_vocabulary_get_ids (const SafeguardVocabulary *self);
guint safeguard_vocabulary_get_n_values (const SafeguardVocabulary *self, guint fact);
/* The index of a choice's value, or -1. */
int
safeguard_vocabulary_find_value (const SafeguardVocabulary *self, guint fact, const char *value);

/* The packed image of facts: flags in two sets of bits, the other facts in one word each. The slot
 * is the fact's bit among the flags, or its place among the others. */
guint safeguard_vocabulary_get_slot (const SafeguardVocabulary *self, guint fact);
/* Adds a flag to a set, unless an area has redefined it as a number or a choice. Returns whether it
 * is new there. */
gboolean safeguard_vocabulary_add_flag_to_set (const SafeguardVocabulary *vocabulary,
                                               int fact,
                                               guint64 *words);
/* By the slot of each number and choice. Borrowed. */
const SafeguardFactRange *safeguard_vocabulary_get_ranges (const SafeguardVocabulary *self);
guint safeguard_vocabulary_get_n_flag_words (const SafeguardVocabulary *self);
guint safeguard_vocabulary_get_n_value_words (const SafeguardVocabulary *self);
guint safeguard_vocabulary_get_n_values_known_words (const SafeguardVocabulary *self);
/* Of a whole image. */
guint safeguard_vocabulary_get_n_words (const SafeguardVocabulary *self);
