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

/* An overlay that adopts the model for @council from @day, with examples of the short forms in
 * comments. NULL if there is no such council, or the model does not apply on @day. (transfer full)
 */
char *safeguard_interview_start_overlay (SafeguardCatalogue *catalogue,
                                         const char *council,
                                         SafeguardDayNumber day,
                                         GError **error);
