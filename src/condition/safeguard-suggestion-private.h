/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-words-private.h"

struct _SafeguardSuggestion
{
  GObject parent_instance;

  char *fact;
  char *name;
  char *words;
  char *ask;
  SafeguardMention said;
  SafeguardSuggestionState state;
  SafeguardLeadsTo leads_to;
  gboolean is_abuse;
  gboolean is_contradicted; /* the fact is recorded as absent, so it is not asked about again */
};

/* An open suggestion of @fact, from words that the reader found. @ask may be NULL. */
SafeguardSuggestion *
safeguard_suggestion_new (const SafeguardTaken *taken, const char *fact, const char *ask);
/* An open copy, which the caller may change until it is shared. (transfer full) */
SafeguardSuggestion *safeguard_suggestion_copy (const SafeguardSuggestion *self);
/* Whether cautious advice has to assume the fact: the note states it, and nobody has checked. */
gboolean safeguard_suggestion_is_assumed (const SafeguardSuggestion *self);
/* Whether a person should be asked about it: the note states or doubts it, and nobody has checked.
 */
gboolean safeguard_suggestion_is_pending (const SafeguardSuggestion *self);
void safeguard_suggestion_write (gpointer suggestion, SafeguardJson *builder);
