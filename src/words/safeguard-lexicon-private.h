/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-words-private.h"

/* The lists as constants from lexicon.py, so that nothing is parsed at start-up. */

typedef struct
{
  const char *text; /* each ends with a zero */
  const guint32 *at;
  guint n;
  const guint16 *slots; /* from hash_table() in lexicon.py, if they can be searched */
  guint n_slots;
} SafeguardTexts;

/* Groups of numbers. Group N runs from from[N] to from[N + 1]. */
typedef struct
{
  const guint32 *from;
  const guint16 *items;
} SafeguardGroups;

/* The classes that the reader asks for by name, in the order of KNOWN in lexicon.py. */
typedef enum
{
  SAFEGUARD_CLASS_SKIP,
  SAFEGUARD_CLASS_ALONE,
  SAFEGUARD_CLASS_DENIAL,
  SAFEGUARD_CLASS_NO_DENIAL,
  SAFEGUARD_CLASS_PAST,
  SAFEGUARD_CLASS_DOUBT,
  SAFEGUARD_CLASS_RETRACTED,
  SAFEGUARD_CLASS_NOW,
  SAFEGUARD_CLASS_AGAIN,
  SAFEGUARD_CLASS_RECENT,
  SAFEGUARD_CLASS_TALE,
  SAFEGUARD_CLASS_LONG_AGO,
  SAFEGUARD_CLASS_NO_CHILDREN,
  SAFEGUARD_CLASS_THEN, /* ends the scope of an earlier denial */
  SAFEGUARD_CLASS_NUMBER,
  SAFEGUARD_CLASS_EARLIER, /* too long ago for the danger to be immediate */
  SAFEGUARD_CLASS_ONGOING, /* the danger has not ended */
  SAFEGUARD_CLASS_FOR_AMBULANCE,
  SAFEGUARD_CLASS_FOR_POLICE,
  SAFEGUARD_CLASS_FOR_FIRE,
  SAFEGUARD_CLASS_STAFF,
  SAFEGUARD_CLASS_SOMEONE_ELSE,
  SAFEGUARD_CLASS_TELLS,
  SAFEGUARD_CLASS_PASSES_ON,
  SAFEGUARD_CLASS_HURTS,
  SAFEGUARD_N_CLASSES
} SafeguardWordClass;

/* The kinds of word in lists/people.txt, in the order of PERSON_WORDS in lexicon.py. */
typedef enum
{
  SAFEGUARD_PERSON_NAME,
  SAFEGUARD_PERSON_NAME_OR_WORD,
  SAFEGUARD_PERSON_TITLE,
  SAFEGUARD_PERSON_IDENTITY,
  SAFEGUARD_PERSON_IDENTITY_OR_WORD,
  SAFEGUARD_PERSON_COUNTRY,
  SAFEGUARD_PERSON_TRAIT,
  SAFEGUARD_PERSON_SEX,
  SAFEGUARD_PERSON_PERSON,
  SAFEGUARD_PERSON_AGE_WORD,
  SAFEGUARD_PERSON_AGE,
  SAFEGUARD_PERSON_FILLER,
  SAFEGUARD_PERSON_NONE
} SafeguardPersonWord;

enum
{
  SAFEGUARD_ELEMENT_AFTER_A_GAP = 1,
  SAFEGUARD_ELEMENT_OPTIONAL = 2,
  SAFEGUARD_ELEMENT_ANYWHERE = 4, /* its part may be in any sentence of the text */
  SAFEGUARD_ELEMENT_ABSENT = 8,   /* its part must not be found */
};

enum
{
  SAFEGUARD_FRAME_STRONG = 1,    /* no denial or doubt weakens it */
  SAFEGUARD_FRAME_ASKS = 2,      /* its own words express doubt */
  SAFEGUARD_FRAME_ALONE = 4,     /* counts only if the text has little else */
  SAFEGUARD_FRAME_DENIES = 8,    /* its words deny what they name */
  SAFEGUARD_FRAME_EXPLAINS = 16, /* its words put every mention of the meaning in doubt */
};

/* A sign is a feature of a text that earns points. These are the kinds, in the order of signs() in
 * lexicon.py. */
typedef enum
{
  SAFEGUARD_SIGN_STEM,
  SAFEGUARD_SIGN_CLASS,
  SAFEGUARD_SIGN_DENIED_CLASS,
  SAFEGUARD_SIGN_MEANING,
  SAFEGUARD_SIGN_SAID,
  SAFEGUARD_SIGN_LENGTH,
  SAFEGUARD_SIGN_SENTENCES,
  SAFEGUARD_SIGN_ALWAYS,
  SAFEGUARD_SIGN_PAIR, /* two stems next to each other, or a stem and its position */
  SAFEGUARD_N_SIGN_KINDS
} SafeguardSignKind;

/* The key of a pair has its first stem, plus 1, in the high half and its second stem in the low
 * half. The first stem of a text, and a stem after a denial, have these high halves instead. */
#define SAFEGUARD_PAIR_FIRST 0xfffeu
#define SAFEGUARD_PAIR_DENIED 0xffffu
/* So do a topic that follows words about the past, and a stem with one of these endings. */
#define SAFEGUARD_PAIR_PAST 0xfffau
#define SAFEGUARD_PAIR_ED 0xfffbu
#define SAFEGUARD_PAIR_ING 0xfffcu
#define SAFEGUARD_PAIR_S 0xfffdu

/* Each sign has points in each of these columns, in the order of COLUMNS in lexicon.py. */
typedef enum
{
  SAFEGUARD_COLUMN_HELP,      /* the child needs early help or more */
  SAFEGUARD_COLUMN_HARM,      /* refer today */
  SAFEGUARD_COLUMN_GRAVE,     /* refer now */
  SAFEGUARD_COLUMN_DANGER,    /* call 999 */
  SAFEGUARD_COLUMN_EXPLAINS,  /* these words explain a worrying sentence near them */
  SAFEGUARD_COLUMN_FAMILY,    /* do not tell the parents first */
  SAFEGUARD_COLUMN_AMBULANCE, /* the service to ask for */
  SAFEGUARD_COLUMN_POLICE,
  SAFEGUARD_COLUMN_FIRE,
  SAFEGUARD_COLUMN_NEW_HARM, /* these two are for a note on an open case */
  SAFEGUARD_COLUMN_NEW_DANGER,
  SAFEGUARD_N_COLUMNS
} SafeguardColumn;

typedef struct
{
  SafeguardTexts words, stems;    /* sorted */
  SafeguardTexts typed, meant;    /* abbreviations and their meanings, sorted by abbreviation */
  SafeguardTexts kept;            /* sorted words that are not typos */
  SafeguardTexts either, or_else; /* short words, sorted, and what else each may mean */
  SafeguardTexts people;          /* sorted */
  const guint8 *person_words;     /* the SafeguardPersonWord of each */
  SafeguardGroups by_shape;       /* the words, by their length and then their first letter */
  const guint32 *letter_sets;     /* in that order, a bit for each byte of a word, modulo 32 */
  /* For each word, repeated: how many words follow, those words, and the phrase's label. */
  SafeguardGroups members;
  SafeguardGroups labels;  /* of an element of a frame */
  SafeguardGroups frames;  /* by their first label */
  SafeguardGroups phrases; /* by their longest stem */
  SafeguardGroups phrase_stems;
  const guint16 *topics; /* for each stem, the stem that names its topic, plus 1; or 0 */
  const guint8 *element_flags;
  const guint64 *label_bits; /* of an element, as in SafeguardWord */
  const guint16 *part_from;  /* elements */
  const guint8 *frame_meaning, *frame_flags;
  const guint16 *frame_from; /* parts */
  const guint8 *phrase_meaning, *phrase_flags;
  /* Two for each phrase: the least and the most that its number may be. Zero: any. */
  const guint16 *phrase_numbers;
  const gint8 *points;     /* column after column, with one number for each sign */
  const guint *first_sign; /* of each kind; one more place than there are kinds */
  /* The sorted low halves of the pairs' keys, for each high half. Those of the stems come first,
   * and then those from SAFEGUARD_PAIR_PAST. */
  SafeguardGroups pairs;
  guint n_classes, n_labels, n_frames;
} SafeguardLexicon;

extern const SafeguardLexicon safeguard_lexicon;
/* The meanings in facts.txt, followed by one for harmless phrases. */
extern const SafeguardMeaning safeguard_meanings[], *const safeguard_ordinary;

#define SAFEGUARD_TEXT_AT(texts, i) ((texts).text + (texts).at[i])

/* --- a text, word by word */

/* The punctuation before a word. */
typedef enum
{
  SAFEGUARD_PAUSE_NONE,
  SAFEGUARD_PAUSE_COMMA,
  SAFEGUARD_PAUSE_BUT,
  SAFEGUARD_PAUSE_END, /* of a sentence */
} SafeguardPause;

typedef struct
{
  guint16 label;
  guint16 n; /* words */
} SafeguardLabelled;

typedef struct
{
  gsize written;  /* the offset of its lower-case, uncorrected form */
  gsize from, to; /* the bytes of the text in which it was typed */
  int known;      /* among the words of the lexicon; -1: it is none */
  int stem;       /* among its stems; -1 */
  SafeguardPause pause;
  guint sentence;
  guint sentence_from;      /* the first word of its sentence */
  guint32 sentence_classes; /* in that word, a bit for each SafeguardWordClass in the sentence */
  guint labels, n_labels;   /* where its labels begin, and how many there are */
  guint64 label_bits;       /* a bit for each label, modulo 64, to rule out a match quickly */
  gboolean is_mended;       /* it was corrected as a typo */
  gboolean is_small;        /* an article, a pronoun, ... */
  gboolean is_bare;         /* a person, denial or date, which means nothing alone */
} SafeguardWord;

typedef struct
{
  const SafeguardLexicon *lexicon;
  GArray *words;    /* of SafeguardWord */
  GArray *labelled; /* of SafeguardLabelled */
  GArray *found;    /* of SafeguardFound */
  const char *text; /* as it was typed; borrowed */
  char *neutral;    /* the same, from safeguard_words_make_neutral() */
  GString *letters;
  gboolean is_part;     /* those two are of a longer text */
  guint n_written;      /* words between blanks, as people count them */
  gboolean is_ordinary; /* it has a harmless phrase */
  /* For each meaning: its mentions before this byte of the text are explained away. */
  gsize explained_before[G_MAXUINT8 + 1];
} SafeguardWords;

/* The words from @from up to, but not including, @to. */
typedef struct
{
  guint from, to;
} SafeguardSpan;

/* Splits @text and finds its matches. @keeps_age is as for safeguard_words_make_neutral(). */
void safeguard_words_init (SafeguardWords *self,
                           const SafeguardLexicon *lexicon,
                           const char *text,
                           gboolean keeps_age);
/* The same for a @span of @whole, as a text by itself. It borrows the letters. */
void
safeguard_words_init_part (SafeguardWords *self, const SafeguardWords *whole, SafeguardSpan span);
void safeguard_words_clear (SafeguardWords *self);

static inline const SafeguardWord *
safeguard_words_get (const SafeguardWords *self, guint word)
{
  return &g_array_index (self->words, SafeguardWord, word);
}

/* The word @at as it was written, in lower case. */
#define SAFEGUARD_WRITTEN(words, at)                                                               \
  ((words)->letters->str + safeguard_words_get (words, at)->written)
#define SAFEGUARD_IS_ONE_OF(words, at, ...)                                                        \
  g_strv_contains ((const char *const[]){__VA_ARGS__, NULL}, SAFEGUARD_WRITTEN (words, at))
#define SAFEGUARD_LABEL_FOREACH(one, words, word)                                                  \
  for (const SafeguardLabelled *one                                                                \
       = &g_array_index ((words)->labelled, SafeguardLabelled, (word)->labels),                    \
       *one##_end = one + (word)->n_labels;                                                        \
       one < one##_end; one++)

/* The word in the lexicon that is one typo away from @typed, or -1. */
int safeguard_words_mend (const SafeguardLexicon *lexicon, const char *typed);
/* The stem of @word among the lexicon's stems, or -1. */
int safeguard_words_find_stem (const SafeguardLexicon *lexicon, const char *word);
/* Takes the labels off a worker who only heard or reported something, so that no frame accuses
 * them. */
void safeguard_words_unlabel_witnesses (SafeguardWords *self);
/* The length in words of that class's match at @word, or 0. */
guint safeguard_words_measure (const SafeguardWords *self, guint word, SafeguardWordClass label);
/* The place of @text in @texts, which must have slots, or -1. */
int safeguard_texts_find (const SafeguardTexts *texts, const char *text);

/* --- matches */

/* More than any frame has; lexicon.py refuses one with more. */
#define SAFEGUARD_MOST_ELEMENTS 12

/* The runs of words in one match. */
typedef struct
{
  guint n;
  SafeguardSpan run[SAFEGUARD_MOST_ELEMENTS];
} SafeguardRuns;

/* This is two loops, so do not use `break`. */
#define SAFEGUARD_RUN_WORD_FOREACH(at, runs)                                                       \
  for (const SafeguardSpan *at##_run = (runs)->run; at##_run < (runs)->run + (runs)->n;            \
       at##_run++)                                                                                 \
    for (guint at = at##_run->from; at < at##_run->to; at++)

typedef struct
{
  const SafeguardMeaning *meaning;
  gboolean strong, asks, is_alone, denies, explains; /* the flags of its frame */
  gboolean is_phrase;                                /* a listed phrase that is all of the text */
  gboolean is_current_danger;                        /* it states danger in the present tense */
  SafeguardSaid said;
  SafeguardRuns runs;
} SafeguardFound;

/* Whether there are more than @most meaningful words outside the runs. */
gboolean
safeguard_words_stand_in_more (const SafeguardWords *self, const SafeguardRuns *runs, guint most);
/* Whether the runs have all the meaningful words of their list item. */
gboolean safeguard_words_fill_item (const SafeguardWords *self, const SafeguardRuns *runs);
/* Whether a sentence that is "No" begins at @word: "Is the child in danger? No." */
gboolean safeguard_words_answer_no (const SafeguardWords *self, guint word);
/* Lists SafeguardFound, without harmless matches or those that a better one covers.
 * (transfer full) */
GArray *safeguard_words_find (SafeguardWords *self);
