/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-search-private.h"

/* --- kinds of rule */

/* The command that tells more. */
typedef enum
{
  SAFEGUARD_MORE_SECTION, /* policy show, or a search for the rule's path if it has no section */
  SAFEGUARD_MORE_WHO,
  SAFEGUARD_MORE_DECIDES,
  SAFEGUARD_MORE_DUE,
} SafeguardSearchMore;

typedef struct
{
  const char *path; /* a pattern for the path of ids to the rule */
  const char *name;
  const char *section; /* of `policy show`; NULL if no section lists the rule */
  SafeguardSearchMore more;
  double weight;     /* decides between rules that match equally well */
  const char *words; /* what people call any rule of this kind */
} SafeguardSearchKind;

/* Never returns NULL: a rule in a new part of a pack has the kind "rule". */
const SafeguardSearchKind *safeguard_search_kind_find (const char *path);

/* --- words */

/* One stem. Words with the same stem share it, so stems are compared by address. */
typedef struct
{
  char *text;
  guint n_entries; /* how many entries contain it */
  GArray *phrases; /* private: the synonyms that start with it */
} SafeguardStem;

typedef struct _SafeguardSearchWords SafeguardSearchWords;

SafeguardSearchWords *safeguard_search_words_new (void);
void safeguard_search_words_free (SafeguardSearchWords *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSearchWords, safeguard_search_words_free)

/* The words of @text in lower case, without accents or punctuation. (transfer full) */
char **safeguard_search_split (const char *text);
/* The stem of such a word; NULL for a word such as "the". */
SafeguardStem *safeguard_search_words_stem (SafeguardSearchWords *self, const char *word);
/* The stems of a text, in order. (transfer container) */
GPtrArray *safeguard_search_words_read (SafeguardSearchWords *self, const char *text);
/* The stems of the synonyms and abbreviations of phrases in @stems. (transfer container) */
GPtrArray *safeguard_search_words_expand (const GPtrArray *stems);
/* The word in an entry that @word is a typo for, or the start of; NULL if there is none. */
const char *safeguard_search_words_correct (SafeguardSearchWords *self, const char *word);

/* --- entries */

typedef enum
{
  SAFEGUARD_FOUND_IN_POLICY,
  SAFEGUARD_FOUND_IN_OTHER_EDITION,
  SAFEGUARD_FOUND_IN_OTHER_AREA,
} SafeguardFoundIn;

/* A policy, or one pack outside it. */
typedef struct
{
  SafeguardFoundIn found_in;
  const char *area;
  SafeguardDayNumber on; /* a date on which its rules apply */
  GPtrArray *packs;      /* borrowed, the highest layer first */
} SafeguardSearchScope;

/* One rule that can be found. */
typedef struct
{
  const SafeguardSearchScope *scope;
  const SafeguardSearchKind *kind;
  SafeguardPack *pack;
  const SafeguardNode *node;
  const char *id;
  char *path;
  char *title;
  GPtrArray *names;    /* of arrays of stems: the title, and then its other names */
  GHashTable *weights; /* from each stem to how much it counts, out of 100 */
  guint position;      /* in the index */
  double coverage;     /* the share of the query that it matches, with rare words counting more */
  double score;
} SafeguardSearchEntry;

void safeguard_search_entry_free (gpointer entry);
/* Adds an entry for each rule of @scope to @entries. */
void safeguard_search_add_entries (const SafeguardSearchScope *scope,
                                   SafeguardSearchWords *words,
                                   GPtrArray *entries);
/* The entries that match the stems of @query, best first. (transfer container) */
GPtrArray *
safeguard_search_rank (const GPtrArray *entries, const GPtrArray *query, gboolean area_was_named);

/* --- what is shown of an entry */

/* The figure for what a contributor paid, which has the id "income-ID"; NULL if there is none. */
const SafeguardNode *safeguard_search_find_income (const SafeguardSearchEntry *entry);
/* These are (transfer full). @earlier is the same contributor in an earlier edition, or NULL. */
char *safeguard_search_make_title (const SafeguardSearchEntry *entry);
char *safeguard_search_make_text (const SafeguardSearchEntry *entry,
                                  const SafeguardSearchEntry *earlier);
char *safeguard_search_make_command (const SafeguardSearchEntry *entry, gboolean needs_date);
/* Adds the member "details", which has every part of the rule. */
void safeguard_search_write_details (const SafeguardSearchEntry *entry, SafeguardJson *json);
