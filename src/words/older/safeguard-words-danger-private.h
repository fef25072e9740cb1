/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads free text for danger and its date, using `lists/dangers.def`. Every result is a guess. */
#pragma once

#include "safeguard-words-private.h"

/* Whether @text states something at least as serious as @severity. */
gboolean
safeguard_words_state (const char *text, SafeguardLeadsTo severity, gboolean includes_past);
/* Whether @text may describe immediate danger. */
gboolean safeguard_words_suggest_danger (const char *text);
/* Whether @text plainly says that a child is in danger now. If @is_history, as in an agency's
 * return, words with no tense or date are about the past. */
gboolean safeguard_words_state_present_danger (const char *text, gboolean is_history);

typedef enum
{
  SAFEGUARD_DANGER_DATE_NONE,    /* the text describes no danger */
  SAFEGUARD_DANGER_DATE_EARLIER, /* it dates all the danger on or before the incident */
  SAFEGUARD_DANGER_DATE_UNDATED, /* it is all in the past, and may be the incident */
  SAFEGUARD_DANGER_DATE_NEW,     /* some of the danger is later, or may still be happening */
} SafeguardDangerDate;

typedef enum
{
  SAFEGUARD_ENTRY_TEXT_OTHER,
  SAFEGUARD_ENTRY_TEXT_RETURN,   /* from an agency */
  SAFEGUARD_ENTRY_TEXT_DECISION, /* the reason for a decision about the incident */
} SafeguardEntryText;

/* Reads @text, which was @written about an incident that was @known by that date. Danger counts
 * even if it is over. In a return, so does a threat, and harm that is later, is going on or is to
 * another child. */
SafeguardDangerDate safeguard_words_date_danger (const char *text,
                                                 const GDate *known,
                                                 const GDate *written,
                                                 SafeguardEntryText kind);
