/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds what an incident's facts once required, although they no longer apply. */
#include "safeguard-incident-history-internal.h"

/* Whether any report of the fact @id is not covered by @event, which may be NULL. */
static gboolean
was_reported_after (const SafeguardIncidentHistory *self, const char *id, SafeguardEvent *event)
{
  int fact = safeguard_vocabulary_find (self->reviews->vocabulary, id);
  const SafeguardIncidentReport *report;

  for (guint i = 0; (report = get_report (self, i)) != NULL; i++)
    if (report->said->fact == fact && (event == NULL || !covers (self, event, report->time)))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_incident_history_once_had (SafeguardResult *result, const char *id)
{
  return was_reported_after (safeguard_incident_history_peek (result), id, NULL);
}

static gboolean
were_once_met (const SafeguardIncidentHistory *self,
               const SafeguardStatements *statements,
               const SafeguardCriterion *criterion)
{
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (self->reviews->vocabulary);
  g_autofree SafeguardMatch *match = g_malloc0 (safeguard_table_get_match_size (criterion->table));
  g_autoptr (GPtrArray) entries = safeguard_statements_list (statements);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];

      if (said->says <= SAFEGUARD_SAYS_WITHDRAWN)
        safeguard_facts_set_flag (facts, (guint)said->fact, TRUE, NULL);
    }
  safeguard_table_match (criterion->table, facts, match);

  return safeguard_match_get_state (match, 0) == SAFEGUARD_ROW_STATE_YES;
}

gboolean
safeguard_incident_history_once_met (SafeguardResult *result, const SafeguardCriterion *criterion)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  const SafeguardChild *child;
  guint n = 0;

  for (; (child = safeguard_children_peek (result, n)) != NULL; n++)
    if (were_once_met (self, child->statements, criterion))
      return TRUE;

  return n == 0 && were_once_met (self, safeguard_case_events_peek_statements (result), criterion);
}

gboolean
safeguard_incident_history_had_later_death (SafeguardResult *result)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  SafeguardEvent *notified = find_first (self, safeguard_review_group ("panel-knows"));

  return notified != NULL && get_reports (self, DIED).since == 0
         && was_reported_after (self, DIED, notified);
}

GPtrArray *
safeguard_incident_history_list_harm (SafeguardResult *result, gboolean *is_reviewed)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  g_autoptr (GPtrArray) entries
      = safeguard_statements_list (safeguard_case_events_peek_statements (result));
  SafeguardEvent *end = self->milestones->len > 0 ? self->milestones->pdata[0] : NULL;
  GPtrArray *events = g_ptr_array_new ();
  gboolean is_known[2] = {FALSE, FALSE};

  *is_reviewed = end != NULL;
  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];
      SafeguardEvent *event = said->entry.event;
      const char *id = get_id (self, (guint)said->fact);
      gboolean *was_known = &is_known[g_str_equal (id, DIED)];

      if (!safeguard_review_group_has ("harm", id) || said->says == SAFEGUARD_SAYS_UNKNOWN
          || said->says == SAFEGUARD_SAYS_WITHDRAWN)
        continue;

      gboolean is_late
          = end != NULL && events->len > 0 && !covers (self, end, get_entry_time (said->entry));

      if (safeguard_fact_entry_is_report (said) && (!*was_known || is_late)
          && (events->len == 0 || events->pdata[events->len - 1] != event))
        {
          g_ptr_array_add (events, event);
          *is_reviewed &= !is_late;
        }
      *was_known = safeguard_fact_entry_is_report (said);
    }

  return events;
}

static void
mark_held (const SafeguardIncidentHistory *self, const GPtrArray *entries, gboolean *needed)
{
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (self->reviews->vocabulary);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];

      safeguard_facts_clear (facts, (guint)said->fact);
      if (said->says != SAFEGUARD_SAYS_UNKNOWN)
        safeguard_facts_set_flag (facts, (guint)said->fact, said->says != SAFEGUARD_SAYS_NO, NULL);
      if (i + 1 < entries->len
          && ((SafeguardFactEntry *)entries->pdata[i + 1])->entry.event == said->entry.event)
        continue;

      g_autoptr (SafeguardFacts) shown = safeguard_facts_copy (facts);

      safeguard_reviews_add_shown (self->reviews, shown);
      for (guint j = 0; j < self->reviews->acts->len; j++)
        needed[j]
            = needed[j] || safeguard_incident_act_holds (self->reviews->acts->pdata[j], shown);
    }
}

/* Rejecting a suggestion can start an action as well as end one. */
static void
mark_needed (const SafeguardIncidentHistory *self,
             const SafeguardStatements *statements,
             gboolean *needed)
{
  g_autoptr (GPtrArray) kept = g_ptr_array_new ();
  g_autoptr (GPtrArray) all = safeguard_statements_list (statements);

  for (guint i = 0; i < all->len; i++)
    if (((SafeguardFactEntry *)all->pdata[i])->says != SAFEGUARD_SAYS_WITHDRAWN)
      g_ptr_array_add (kept, all->pdata[i]);
  mark_held (self, kept, needed);
  if (all->len > kept->len)
    mark_held (self, all, needed);
}

gboolean *
safeguard_incident_history_list_once_needed (SafeguardResult *result)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  gboolean *needed = g_new0 (gboolean, self->reviews->acts->len);
  const SafeguardChild *child;

  for (guint i = 0; (child = safeguard_children_peek (result, i)) != NULL; i++)
    mark_needed (self, child->statements, needed);
  mark_needed (self, safeguard_case_events_peek_statements (result), needed);

  return needed;
}
