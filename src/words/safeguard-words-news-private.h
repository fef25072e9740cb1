/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-words-private.h"

/* What a note adds to a case that is already open, lowest first. */
typedef enum
{
  SAFEGUARD_NEWS_UNKNOWN,  /* the note was not read for this */
  SAFEGUARD_NEWS_ROUTINE,  /* nothing new, though it may mention known harm */
  SAFEGUARD_NEWS_CONCERN,  /* it may report new harm */
  SAFEGUARD_NEWS_INCIDENT, /* it plainly reports new harm */
  SAFEGUARD_NEWS_POSSIBLE_EMERGENCY,
  SAFEGUARD_NEWS_EMERGENCY, /* it states the danger */
} SafeguardNoteNews;

typedef enum
{
  SAFEGUARD_READ_NOTE,
  SAFEGUARD_READ_FIELD, /* a few words, such as "Neglect strategy", may not be about a child */
} SafeguardReadAs;

/* As safeguard_words_read_note(), and sets @news unless it is NULL. */
GPtrArray *safeguard_words_read_as (const char *text,
                                    SafeguardReadAs how,
                                    SafeguardNoteTraits *traits,
                                    SafeguardNoteNews *news);
/* The news that safeguard_words_read_as() finds in a field, if it is @least or more. Any lower news
 * is routine. This is quicker, because most text is ruled out by its points alone. */
SafeguardNoteNews safeguard_words_read_field (const char *text, SafeguardNoteNews least);
