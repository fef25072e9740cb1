/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib-object.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

/**
 * SafeguardMention:
 * @SAFEGUARD_MENTION_DENIED: the note says that the fact is not true
 * @SAFEGUARD_MENTION_DOUBTED: the note is unsure of the fact, explains it, or puts it in the past
 * @SAFEGUARD_MENTION_STATED: the note says or suspects that the fact is true
 *
 * How a note mentions a fact.
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_MENTION_DENIED = 0,
  SAFEGUARD_MENTION_DOUBTED = 1,
  SAFEGUARD_MENTION_STATED = 2,
} SafeguardMention;

#define SAFEGUARD_TYPE_MENTION (safeguard_mention_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_mention_get_type (void) G_GNUC_CONST;

/**
 * SafeguardSuggestionState:
 * @SAFEGUARD_SUGGESTION_STATE_OPEN: nobody has confirmed or rejected the suggestion
 * @SAFEGUARD_SUGGESTION_STATE_CONFIRMED: the fact is recorded as present
 * @SAFEGUARD_SUGGESTION_STATE_REJECTED: someone said that the note does not mean this
 *
 * Whether a person has checked a suggestion.
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_SUGGESTION_STATE_OPEN = 0,
  SAFEGUARD_SUGGESTION_STATE_CONFIRMED = 1,
  SAFEGUARD_SUGGESTION_STATE_REJECTED = 2,
} SafeguardSuggestionState;

#define SAFEGUARD_TYPE_SUGGESTION_STATE (safeguard_suggestion_state_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_suggestion_state_get_type (void) G_GNUC_CONST;

#define SAFEGUARD_TYPE_SUGGESTION (safeguard_suggestion_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
G_DECLARE_FINAL_TYPE (SafeguardSuggestion, safeguard_suggestion, SAFEGUARD, SUGGESTION, GObject)

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_suggestion_get_fact (SafeguardSuggestion *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_suggestion_get_name (SafeguardSuggestion *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_suggestion_get_words (SafeguardSuggestion *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_suggestion_get_ask (SafeguardSuggestion *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardMention safeguard_suggestion_get_said (SafeguardSuggestion *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardSuggestionState safeguard_suggestion_get_state (SafeguardSuggestion *self);

G_END_DECLS
