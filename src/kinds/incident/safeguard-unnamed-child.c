/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds entries that describe a child but give no id, in an incident that may have several. */
#include "safeguard-incident-internal.h"

static constexpr char STEP[] = "identify-child";

static gboolean
describes_unnamed_child (SafeguardEvent *details)
{
  for (const char *const *field = safeguard_child_detail_fields; *field != NULL; field++)
    if (safeguard_event_peek_particular (details, *field) != NULL)
      return safeguard_event_peek_particular (details, SAFEGUARD_FIELD_CHILD) == NULL;

  return FALSE;
}

SafeguardSex
safeguard_unnamed_child_read_sex (SafeguardEvent *details)
{
  static const char *const female[] = {"female", "f", "girl", NULL};
  static const char *const male[] = {"male", "m", "boy", NULL};
  const char *typed = safeguard_event_peek_particular (details, "sex");

  if (typed == NULL || safeguard_event_peek_particular (details, SAFEGUARD_FIELD_CHILD) != NULL)
    return SAFEGUARD_SEX_NOT_KNOWN;

  g_auto (GStrv) words = g_str_tokenize_and_fold (typed, NULL, NULL);
  gboolean is_female = FALSE, is_male = FALSE;

  for (char **word = words; *word != NULL; word++)
    {
      is_female |= g_strv_contains (female, *word);
      is_male |= g_strv_contains (male, *word);
    }

  return is_female == is_male ? SAFEGUARD_SEX_NOT_KNOWN
         : is_female          ? SAFEGUARD_SEX_FEMALE
                              : SAFEGUARD_SEX_MALE;
}

SafeguardEvent *
safeguard_unnamed_child_find_other_sex (SafeguardResult *result)
{
  const GPtrArray *details = safeguard_incident_details_peek (result);
  SafeguardSex first = SAFEGUARD_SEX_NOT_KNOWN;

  for (guint i = 0; i < details->len; i++)
    {
      SafeguardSex sex = safeguard_unnamed_child_read_sex (details->pdata[i]);

      if (first == SAFEGUARD_SEX_NOT_KNOWN)
        first = sex;
      else if (sex != SAFEGUARD_SEX_NOT_KNOWN && sex != first)
        return details->pdata[i];
    }

  return NULL;
}

/* The first entry with no id, if those entries count as a child of their own. */
static SafeguardEvent *
find_unnamed_facts (SafeguardResult *result)
{
  const SafeguardChild *child;

  for (guint i = 0; (child = safeguard_children_peek (result, i)) != NULL; i++)
    for (guint j = 0; child->id == NULL && j < child->events->len; j++)
      if (safeguard_event_is_of_type (child->events->pdata[j], SAFEGUARD_EVENT_FACTS))
        return child->events->pdata[j];

  return NULL;
}

/* For an incident in which only the details have an id. */
static SafeguardEvent *
find_unnamed_age (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_FACTS)
        && safeguard_event_peek_particular (events->pdata[i], "age") != NULL)
      return events->pdata[i];

  return NULL;
}

SafeguardEvent *
safeguard_unnamed_child_find (SafeguardResult *result)
{
  const GPtrArray *details = safeguard_incident_details_peek (result);
  g_autoptr (GPtrArray) described = safeguard_incident_details_list_children (result);

  if (described->len == 0 && safeguard_children_peek (result, 0) == NULL)
    return safeguard_unnamed_child_find_other_sex (result);
  for (guint i = 0; i < details->len; i++)
    if (describes_unnamed_child (details->pdata[i]))
      return details->pdata[i];

  return safeguard_children_peek (result, 0) != NULL ? find_unnamed_facts (result)
                                                     : find_unnamed_age (result);
}

gboolean
safeguard_unnamed_child_is_in_doubt (SafeguardResult *result)
{
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);

  return !g_hash_table_contains (done, STEP) && safeguard_unnamed_child_find (result) != NULL;
}

/* Whether facts with no id may once have counted as a child of their own. */
static gboolean
may_have_asked (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = 0; safeguard_children_peek (result, 0) != NULL && i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_FACTS)
        && safeguard_event_peek_particular (events->pdata[i], SAFEGUARD_FIELD_CHILD) == NULL)
      return TRUE;

  return FALSE;
}

void
safeguard_unnamed_child_propose (const SafeguardIncidentPlan *self)
{
  SafeguardEvent *entry = safeguard_unnamed_child_find (self->result);

  if (entry == NULL && !may_have_asked (self->result))
    return;

  g_autoptr (GHashTable) done = safeguard_step_done_index (self->result);
  SafeguardEvent *tick = g_hash_table_lookup (done, STEP);
  SafeguardItemParts parts = {.id = STEP,
                              .act = SAFEGUARD_EVENT_STEP_DONE,
                              .section = SAFEGUARD_SECTION_IMMEDIATE,
                              .urgency = SAFEGUARD_URGENCY_NEXT,
                              .started_by = entry != NULL ? safeguard_event_get_id (entry) : NULL};

  parts.corrects = parts.started_by;
  parts.asks = SAFEGUARD_FIELD_CHILD;
  safeguard_incident_item_complete (&parts, tick);
  if (tick == NULL && (entry == NULL || self->is_closed))
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_because = entry == NULL ? "The entries with no id describe no child of their own."
                                          : "The review is closed.";
    }
  safeguard_incident_add_immediate_step (self, STEP, parts);
}
