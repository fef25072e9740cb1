/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-readings-private.h"
#include "safeguard-vocabulary-private.h"

/* An overlay can switch off the reading of text. A vocabulary carries that choice to the code that
 * has no policy. */

#define SAFEGUARD_READING_SWITCH "text-reading.enabled"

gboolean safeguard_layers_allow_reading (const SafeguardLayers *layers);
gboolean safeguard_vocabulary_allows_reading (const SafeguardVocabulary *self);
/* Only for a vocabulary that has not been shared. */
void safeguard_vocabulary_set_allows_reading (SafeguardVocabulary *self, gboolean allows);
/* As safeguard_readings_read(). If reading is off, any @text counts as possible harm. */
SafeguardNoteReading
safeguard_vocabulary_read_note (const SafeguardVocabulary *self, gpointer owner, const char *text);
