/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The SafeguardSuggestion object: a fact that a note mentions, for a person to check. */
#include "safeguard-suggestion-private.h"

G_DEFINE_ENUM_TYPE (SafeguardMention,
                    safeguard_mention,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_MENTION_DENIED, "denied"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_MENTION_DOUBTED, "doubted"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_MENTION_STATED, "stated"))

G_DEFINE_ENUM_TYPE (SafeguardSuggestionState,
                    safeguard_suggestion_state,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_SUGGESTION_STATE_OPEN, "open"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_SUGGESTION_STATE_CONFIRMED, "confirmed"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_SUGGESTION_STATE_REJECTED, "rejected"))

/**
 * SafeguardSuggestion:
 *
 * A fact that a note suggests. It is a guess until a person checks it.
 *
 * To confirm it, pass its fact to [method@Case.add_present]. To reject it, pass
 * its fact to [method@Case.reject_suggestion]. Then assess the case again.
 *
 * Immutable; may be shared between threads.
 *
 * Since: 1.3
 */
G_DEFINE_FINAL_TYPE (SafeguardSuggestion, safeguard_suggestion, G_TYPE_OBJECT)

static void
safeguard_suggestion_finalize (GObject *object)
{
  SafeguardSuggestion *self = SAFEGUARD_SUGGESTION (object);

  g_free (self->fact);
  g_free (self->name);
  g_free (self->words);
  g_free (self->ask);

  G_OBJECT_CLASS (safeguard_suggestion_parent_class)->finalize (object);
}

static void
safeguard_suggestion_class_init (SafeguardSuggestionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_suggestion_finalize;
}

static void
safeguard_suggestion_init (SafeguardSuggestion *self)
{
}

SafeguardSuggestion *
safeguard_suggestion_new (const SafeguardTaken *taken, const char *fact, const char *ask)
{
  SafeguardSuggestion *self = g_object_new (SAFEGUARD_TYPE_SUGGESTION, NULL);

  self->fact = g_strdup (fact);
  self->name = g_strdup (taken->meaning->name);
  self->words = g_strdup (taken->words);
  self->ask = g_strdup (ask);
  self->said = taken->said == SAFEGUARD_SAID_PRESENT  ? SAFEGUARD_MENTION_STATED
               : taken->said == SAFEGUARD_SAID_DENIED ? SAFEGUARD_MENTION_DENIED
                                                      : SAFEGUARD_MENTION_DOUBTED;
  self->leads_to = taken->meaning->leads_to;
  self->is_abuse = taken->meaning->is_abuse;

  return self;
}

SafeguardSuggestion *
safeguard_suggestion_copy (const SafeguardSuggestion *self)
{
  SafeguardSuggestion *copy = g_object_new (SAFEGUARD_TYPE_SUGGESTION, NULL);

  copy->fact = g_strdup (self->fact);
  copy->name = g_strdup (self->name);
  copy->words = g_strdup (self->words);
  copy->ask = g_strdup (self->ask);
  copy->said = self->said;
  copy->leads_to = self->leads_to;
  copy->is_abuse = self->is_abuse;

  return copy;
}

gboolean
safeguard_suggestion_is_assumed (const SafeguardSuggestion *self)
{
  return self->state == SAFEGUARD_SUGGESTION_STATE_OPEN && self->said == SAFEGUARD_MENTION_STATED;
}

gboolean
safeguard_suggestion_is_pending (const SafeguardSuggestion *self)
{
  return self->state == SAFEGUARD_SUGGESTION_STATE_OPEN && self->said != SAFEGUARD_MENTION_DENIED;
}

/**
 * safeguard_suggestion_get_fact:
 * @self: a suggestion
 *
 * Gets the suggested fact.
 *
 * Returns: (transfer none): the id of the fact, such as "neglect"
 *
 * Since: 1.3
 */
const char *
safeguard_suggestion_get_fact (SafeguardSuggestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUGGESTION (self), NULL);

  return self->fact;
}

/**
 * safeguard_suggestion_get_name:
 * @self: a suggestion
 *
 * Gets a name for the suggestion that can follow "Your note suggests".
 *
 * Returns: (transfer none): a few words, such as "domestic abuse"
 *
 * Since: 1.3
 */
const char *
safeguard_suggestion_get_name (SafeguardSuggestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUGGESTION (self), NULL);

  return self->name;
}

/**
 * safeguard_suggestion_get_words:
 * @self: a suggestion
 *
 * Gets the words of the note that suggest the fact. They may contain personal
 * data, so keep them out of logs.
 *
 * Returns: (transfer none): the words as they were typed
 *
 * Since: 1.3
 */
const char *
safeguard_suggestion_get_words (SafeguardSuggestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUGGESTION (self), NULL);

  return self->words;
}

/**
 * safeguard_suggestion_get_ask:
 * @self: a suggestion
 *
 * Gets the question that a person answers to confirm or reject the suggestion.
 *
 * Returns: (transfer none) (nullable): the question, or %NULL if the policy has none
 *
 * Since: 1.3
 */
const char *
safeguard_suggestion_get_ask (SafeguardSuggestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUGGESTION (self), NULL);

  return self->ask;
}

/**
 * safeguard_suggestion_get_said:
 * @self: a suggestion
 *
 * Gets whether the note states, doubts or denies the fact.
 *
 * Returns: how the note mentions the fact
 *
 * Since: 1.3
 */
SafeguardMention
safeguard_suggestion_get_said (SafeguardSuggestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUGGESTION (self), SAFEGUARD_MENTION_DOUBTED);

  return self->said;
}

/**
 * safeguard_suggestion_get_state:
 * @self: a suggestion
 *
 * Gets whether a person has confirmed or rejected the suggestion.
 *
 * Returns: the state
 *
 * Since: 1.3
 */
SafeguardSuggestionState
safeguard_suggestion_get_state (SafeguardSuggestion *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_SUGGESTION (self), SAFEGUARD_SUGGESTION_STATE_OPEN);

  return self->state;
}

void
safeguard_suggestion_write (gpointer suggestion, SafeguardJson *builder)
{
  SafeguardSuggestion *self = suggestion;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "fact", self->fact);
  safeguard_json_add_text (builder, "name", self->name);
  safeguard_json_add_text (builder, "words", self->words);
  safeguard_json_add_text (builder, "ask", self->ask);
  safeguard_json_add_nick (builder, "said", SAFEGUARD_TYPE_MENTION, (int)self->said);
  safeguard_json_add_nick (builder, "state", SAFEGUARD_TYPE_SUGGESTION_STATE, (int)self->state);
  safeguard_json_end_object (builder);
}
