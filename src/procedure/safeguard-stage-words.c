/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the stage that everyday words such as "my manager" or "stage 2" refer to. */
#include "safeguard-progress-private.h"

#include "safeguard-words-dispute-private.h"

int
safeguard_procedure_guess_stage (const SafeguardProcedure *procedure, const char *words)
{
  guint number = safeguard_words_read_stage_number (words);

  if (number > 0 && number <= safeguard_procedure_get_n_stages (procedure))
    return (int)number - 1;

  const char *rank = safeguard_words_read_rank (words);
  g_auto (GStrv) ids = g_strsplit (rank != NULL ? rank : "", "|", -1);
  int stage = SAFEGUARD_NO_STAGE;

  for (guint i = 0; stage == SAFEGUARD_NO_STAGE && ids[i] != NULL; i++)
    stage = safeguard_procedure_find_stage (procedure, ids[i], NULL);

  return stage;
}
