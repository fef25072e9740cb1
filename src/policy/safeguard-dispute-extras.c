/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds two things to a dispute's result: when adopted rules start, and danger found in its text. */
#include "safeguard-dispute-extras-private.h"

#include "safeguard-adopts-private.h"
#include "safeguard-words-private.h"

void
safeguard_dispute_ruling_find_adoption (SafeguardDisputeRuling *self, SafeguardCatalogue *catalogue)
{
  SafeguardLayers *layers = SAFEGUARD_RULING (self)->layers;
  const char *asked = safeguard_layers_get_asked (layers);

  self->adopted_from = safeguard_adopts_find_start (
      safeguard_catalogue_peek_editions (catalogue),
      asked != NULL ? asked : safeguard_layers_get_area (layers), safeguard_layers_get_on (layers));
}

void
safeguard_ruling_assume_danger (SafeguardRuling *self,
                                SafeguardVocabulary *facts,
                                const GPtrArray *texts)
{
  g_autoptr (SafeguardNotes) notes = safeguard_notes_new ();
  g_autoptr (SafeguardFacts) confirmed = safeguard_facts_new (facts);

  for (guint i = 0; i < texts->len; i++)
    {
      SafeguardNoteTraits traits;
      g_autoptr (GPtrArray) taken = safeguard_words_read_note (texts->pdata[i], &traits);

      safeguard_notes_add (notes, facts, taken, &traits);
    }
  self->notes = safeguard_notes_settle (notes, confirmed);
  self->assumes = self->notes != NULL;
}
