/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* What people write of a child in their own words, by the lists in `lists/`. It is read alike each
 * time, and each thing that is found names the words that it was found in. */

/* How far something leads by itself, in rising order. */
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
} SafeguardMeaning;

/* How the text speaks of it. Only what is said to be so counts; the rest is asked about. */
typedef enum
{
  SAFEGUARD_SAID_PRESENT,
  SAFEGUARD_SAID_DENIED,
  SAFEGUARD_SAID_PAST,
  SAFEGUARD_SAID_DOUBTED,
  SAFEGUARD_SAID_DOUBTFUL, /* the words doubt it themselves: "old scar" */
  SAFEGUARD_SAID_IN_A_TALE /* of a film, or of adults without children: it says nothing of a child
                            */
} SafeguardSaid;

typedef struct
{
  const SafeguardMeaning *meaning;
  SafeguardSaid said;
  char *words; /* what it was found in, as it was typed */
  /* What a short word may mean instead: "cerebral palsy", for CP. NULL: nothing. */
  const char *or_else;
  gboolean is_all; /* nothing else is in the text but small words and persons */
} SafeguardTaken;

/* How to act on a note as a whole. */
typedef struct
{
  gboolean is_plain_danger;          /* the note states the danger, rather than hinting at it */
  SafeguardEmergencyService service; /* none if there is no danger, or if the note is unclear */
  gboolean implicates_family;        /* telling the parents first could put the child at risk */
} SafeguardNoteTraits;

/* Longer texts are not read: they are no note. In bytes. */
#define SAFEGUARD_WORDS_MAX_LENGTH 200000

/* (transfer full): of SafeguardTaken, each meaning once, what is said to be so first. Empty if
 * nothing is understood. */
GPtrArray *safeguard_words_read (const char *text);
/* As safeguard_words_read(), and fills in @traits. */
GPtrArray *safeguard_words_read_note (const char *text, SafeguardNoteTraits *traits);
/* (transfer full): of SafeguardTaken: that @words are another name of the fact @id, called @name.
 */
GPtrArray *safeguard_words_take_as_name (const char *words, const char *id, const char *name);
/* The age in full years that a text tells; -1 if it tells none, or those of several people. */
int safeguard_words_read_age (const char *text);
/* Whether the lexicon has each word of a text as it is written. */
gboolean safeguard_words_have (const char *text);
