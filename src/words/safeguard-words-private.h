/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* Reads people's own words about a child, using the lists in `lists/`. The result is deterministic,
 * and each match quotes its words. */

/* How serious a match is by itself, lowest first. */
typedef enum
{
  SAFEGUARD_LEADS_TO_NONE,
  SAFEGUARD_LEADS_TO_HELP,
  SAFEGUARD_LEADS_TO_NEED,
  SAFEGUARD_LEADS_TO_SIGN,
  SAFEGUARD_LEADS_TO_ENQUIRIES,
  SAFEGUARD_LEADS_TO_DANGER,
} SafeguardLeadsTo;

/* What a text can speak of. */
typedef struct
{
  const char *id;
  const char *name; /* "an unexplained injury" */
  SafeguardLeadsTo leads_to;
  const char *fact;  /* the fact that it suggests; NULL if it only raises the urgency */
  gboolean is_abuse; /* a parent may be responsible, so the family is not told first */
  gboolean needs_context, is_effect; /* see facts.txt */
} SafeguardMeaning;

/* How the text mentions it. Only an assertion counts, and the others become questions. */
typedef enum
{
  SAFEGUARD_SAID_PRESENT,
  SAFEGUARD_SAID_DENIED,
  SAFEGUARD_SAID_PAST,
  SAFEGUARD_SAID_DOUBTED,
  SAFEGUARD_SAID_DOUBTFUL, /* the words express doubt, as in "old scar" */
  SAFEGUARD_SAID_IN_A_TALE /* about a film, or adults without children */
} SafeguardSaid;

typedef struct
{
  const SafeguardMeaning *meaning;
  SafeguardSaid said;
  char *words; /* the matched words, as typed */
  /* What a short word may mean instead: "cerebral palsy", for CP. NULL: nothing. */
  const char *or_else;
  gboolean is_all; /* the only other words are small words and people */
} SafeguardTaken;

/* How to act on a note as a whole. */
typedef struct
{
  gboolean is_plain_danger;          /* the note states the danger, rather than hinting at it */
  SafeguardEmergencyService service; /* none if there is no danger, or if the note is unclear */
  gboolean implicates_family;        /* telling the parents first could put the child at risk */
} SafeguardNoteTraits;

/* The longest note, in bytes. Longer text is not read. */
#define SAFEGUARD_WORDS_MAX_LENGTH 200000

/* A SafeguardTaken for each meaning, with assertions first. It is empty if nothing is understood.
 * (transfer full) */
GPtrArray *safeguard_words_read (const char *text);
/* As safeguard_words_read(), and fills in @traits. */
GPtrArray *safeguard_words_read_note (const char *text, SafeguardNoteTraits *traits);
/* The most serious meaning in @taken that is @said in this way. */
SafeguardLeadsTo safeguard_taken_get_highest (const GPtrArray *taken, SafeguardSaid said);
/* Whether @taken names a sign of harm or danger, even to deny it. A hint is not enough. */
gboolean safeguard_taken_names_concern (const GPtrArray *taken);
/* A list with a SafeguardTaken that treats @words as another name for the fact @id, called @name.
 * (transfer full) */
GPtrArray *safeguard_words_take_as_name (const char *words, const char *id, const char *name);
/* The age in whole years, or -1 if the text gives none, or gives several people's. */
int safeguard_words_read_age (const char *text);
/* Whether the lexicon has each word of a text as it is written. */
gboolean safeguard_words_have (const char *text);
