/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the stage that everyday words such as "my manager" or "stage 2" refer to. */
#include "safeguard-stage-words-private.h"

#include "safeguard-model-private.h"
#include "safeguard-words-dispute-private.h"

#include <string.h>

#define LEAD_PARTNERS "lead-safeguarding-partners"
/* Their stage in arrangements from before 2023, which name each post. */
#define CHIEF_OFFICERS "chief-officers"

gboolean
safeguard_procedure_is_split_stage (const SafeguardProcedure *procedure, int stage)
{
  const SafeguardStageRule *rule
      = stage > 0 ? safeguard_procedure_get_stage (procedure, (guint)stage) : NULL;

  return rule != NULL && rule->when != NULL && g_str_equal (rule->id, SAFEGUARD_MODEL_SPLIT_STAGE);
}

int
safeguard_procedure_find_lead_partners (const SafeguardProcedure *procedure)
{
  for (guint i = 0; i < safeguard_procedure_get_n_stages (procedure); i++)
    {
      const GArray *holders = safeguard_procedure_get_stage (procedure, i)->holders;

      for (guint j = 0; j < holders->len; j++)
        if (g_strcmp0 (g_array_index (holders, SafeguardHolderTerm, j).id, LEAD_PARTNERS) == 0
            && !safeguard_procedure_is_split_stage (procedure, (int)i))
          return (int)i;
    }

  return safeguard_procedure_find_stage (procedure, CHIEF_OFFICERS, NULL);
}

gboolean
safeguard_procedure_lacks_named_leads (const SafeguardProcedure *procedure, const char *name)
{
  int named = safeguard_procedure_find_stage (procedure, name, NULL);

  if (strlen (name) > SAFEGUARD_WORDS_MAX_NAME_LENGTH
      || (named != SAFEGUARD_NO_STAGE && !safeguard_procedure_is_split_stage (procedure, named))
      || safeguard_procedure_find_lead_partners (procedure) != SAFEGUARD_NO_STAGE)
    return FALSE;

  SafeguardStageWords read = safeguard_words_read_stage (name);

  return safeguard_stage_words_name_lead_partners (&read);
}

int
safeguard_procedure_guess_stage (const SafeguardProcedure *procedure,
                                 const char *words,
                                 gboolean *has_failed)
{
  SafeguardStageWords read = safeguard_words_read_stage (words);

  if (has_failed != NULL)
    *has_failed = read.has_failed;
  if (read.number > 0 && read.number <= safeguard_procedure_get_n_stages (procedure))
    return (int)read.number - 1;

  g_auto (GStrv) ids = g_strsplit (read.ids != NULL ? read.ids : "", "|", -1);
  int stage = safeguard_stage_words_name_lead_partners (&read)
                  ? safeguard_procedure_find_lead_partners (procedure)
                  : SAFEGUARD_NO_STAGE;

  for (guint i = 0; stage == SAFEGUARD_NO_STAGE && ids[i] != NULL; i++)
    stage = safeguard_procedure_find_stage (procedure, ids[i], NULL);

  return stage;
}

int
safeguard_procedure_read_stage (const SafeguardProcedure *procedure, const char *name)
{
  int stage = safeguard_procedure_understand_stage (procedure, name, NULL);

  return stage == SAFEGUARD_NO_STAGE && strlen (name) <= SAFEGUARD_WORDS_MAX_NAME_LENGTH
             ? safeguard_procedure_guess_stage (procedure, name, NULL)
             : stage;
}
