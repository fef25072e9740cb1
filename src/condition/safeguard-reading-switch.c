/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies the setting that switches off the reading of text for harm and danger. */
#include "safeguard-reading-switch-private.h"

gboolean
safeguard_layers_allow_reading (const SafeguardLayers *layers)
{
  gboolean is_on = TRUE;

  safeguard_node_as_boolean (safeguard_layers_get (layers, SAFEGUARD_READING_SWITCH, NULL), NULL,
                             &is_on);

  return is_on;
}

SafeguardNoteReading
safeguard_vocabulary_read_note (const SafeguardVocabulary *self, gpointer owner, const char *text)
{
  static const SafeguardMeaning unknown = {.id = "hint-of-harm",
                                           .name = "possible harm (text is not read)",
                                           .leads_to = SAFEGUARD_LEADS_TO_SIGN,
                                           .fact = NULL,
                                           .is_abuse = FALSE};

  if (safeguard_vocabulary_allows_reading (self))
    return safeguard_readings_read (owner, text);

  GPtrArray *taken = safeguard_words_take_as_name ("", unknown.id, unknown.name);

  ((SafeguardTaken *)taken->pdata[0])->meaning = &unknown;

  return (SafeguardNoteReading){taken, {.implicates_family = TRUE}, SAFEGUARD_NEWS_CONCERN};
}
