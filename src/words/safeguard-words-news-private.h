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

/* As safeguard_words_read_note(), and sets @news unless it is NULL. */
GPtrArray *safeguard_words_read_case_note (const char *text,
                                           SafeguardNoteTraits *traits,
                                           SafeguardNoteNews *news);
