/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Combines the rulings on the children in one incident. */
#include "safeguard-incident-subjects-private.h"
#include "safeguard-review-terms-private.h"

guint
safeguard_incident_ruling_count_children (SafeguardIncidentRuling *self)
{
  return self->children != NULL ? self->children->len : 1;
}

SafeguardIncidentRuling *
safeguard_incident_ruling_peek_child (SafeguardIncidentRuling *self, guint index)
{
  return self->children != NULL ? self->children->pdata[index] : self;
}

static int
rank_questions (SafeguardIncidentRuling *child)
{
  g_autoptr (GListModel) questions = safeguard_ruling_get_questions (SAFEGUARD_RULING (child));

  if (safeguard_incident_ruling_get_danger (child) == SAFEGUARD_TRUTH_PRESENT)
    return 4;
  if (safeguard_incident_ruling_has_repeats (child))
    return 3;
  if (g_list_model_get_n_items (questions) == 0)
    return 0;

  return safeguard_incident_ruling_get_notifiable (child) == SAFEGUARD_ANSWER_UNDETERMINED ? 2 : 1;
}

guint
safeguard_incident_ruling_find_asked (SafeguardIncidentRuling *self)
{
  guint asked = 0;
  int highest = 0;

  for (guint i = 0; self->children != NULL && i < self->children->len; i++)
    {
      int rank = rank_questions (self->children->pdata[i]);

      if (rank > highest)
        asked = i;
      highest = MAX (highest, rank);
    }

  return asked;
}

SafeguardIncidentRuling *
safeguard_incident_ruling_find_closest (SafeguardIncidentRuling *self, guint criterion)
{
  static const SafeguardRowState order[]
      = {SAFEGUARD_ROW_STATE_YES, SAFEGUARD_ROW_STATE_DISPUTED, SAFEGUARD_ROW_STATE_OPEN};

  for (guint i = 0; self->children != NULL && i < G_N_ELEMENTS (order); i++)
    for (guint j = 0; j < self->children->len; j++)
      if (safeguard_incident_ruling_peek_child (self, j)->states[criterion] == order[i])
        return self->children->pdata[j];

  return safeguard_incident_ruling_peek_child (self, 0);
}

gboolean
safeguard_incident_ruling_calls_for (SafeguardIncidentRuling *self, const SafeguardIncidentAct *act)
{
  for (guint i = 0; i < safeguard_incident_ruling_count_children (self); i++)
    if (safeguard_incident_act_holds (act, safeguard_incident_ruling_peek_child (self, i)->facts))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_incident_ruling_has_open_overdose (SafeguardIncidentRuling *self)
{
  for (guint i = 0; i < safeguard_incident_ruling_count_children (self); i++)
    {
      const SafeguardFacts *facts = safeguard_incident_ruling_peek_child (self, i)->facts;

      if (safeguard_incident_facts_have_state (facts, "untreated-overdose"))
        return TRUE;
    }

  return FALSE;
}

void
safeguard_incident_facts_combine (SafeguardFacts *all, const SafeguardFacts *child)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (all);

  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (vocabulary); i++)
    {
      gint64 one, other;

      if (safeguard_vocabulary_get_fact (vocabulary, i)->type != SAFEGUARD_FACT_FLAG)
        {
          if (!safeguard_facts_get_value (all, i, &one)
              || !safeguard_facts_get_value (child, i, &other) || one != other)
            safeguard_facts_clear (all, i);
        }
      else if (safeguard_facts_get_flag (all, i) != SAFEGUARD_TRUTH_PRESENT
               && safeguard_facts_get_flag (child, i) != SAFEGUARD_TRUTH_ABSENT)
        {
          safeguard_facts_clear (all, i);
          if (safeguard_facts_is_known (child, i))
            safeguard_facts_set_flag (all, i, TRUE, NULL);
        }
    }
}
