/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"

/* Asks somebody who has a document what it says, and writes its pack. The questions are those of
 * src/packs/starter/questions.yaml; whoever asks them keeps the answers. If the answer "start" is
 * "model", they are those of model-questions.yaml.
 *
 * Writes the members "screens", "next", "file" and "pack". @answers is a map of texts, or NULL;
 * @today may be 0. */
void safeguard_interview_write (SafeguardCatalogue *catalogue,
                                const SafeguardNode *answers,
                                SafeguardDayNumber today,
                                SafeguardJson *builder);
