/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a death or a further child that was reported after the national panel was told. */
#include "safeguard-incident-history-internal.h"

/* Whether the record had any facts or notes when @event was entered, and they are not dated later.
 */
static gboolean
follows_any_report (const SafeguardIncidentHistory *self, SafeguardEvent *event)
{
  for (guint i = 0; i < self->events->len; i++)
    if (safeguard_is_case_event (safeguard_event_get_event_type (self->events->pdata[i]))
        && covers (self, event,
                   get_entry_time (
                       safeguard_result_find_entry (self->result, self->events->pdata[i], NULL))))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_incident_history_has_later_death (SafeguardResult *result, SafeguardEvent **told)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  SafeguardFactReports death = get_reports (self, DIED);
  const char *const *types = safeguard_incident_history_find_news_after_import (self) != 0
                                 ? TYPES (NOTIFIED)
                                 : TYPES (NOTIFIED, IMPORTED_REVIEW);
  SafeguardEvent *notified = death.since != 0 ? find_first (self, types) : NULL;
  SafeguardEvent *answer = find_first (self, TYPES (SAFEGUARD_EVENT_PANEL_ANSWERED));
  gboolean died_after_answer
      = answer != NULL && death.since > safeguard_event_get_day_number (answer);
  gboolean was_notified_before_death
      = notified != NULL && safeguard_event_get_day_number (notified) < death.since;

  /* The panel has had the review, so a later death is news even if no notification is recorded. */
  if (died_after_answer && !was_notified_before_death
      && g_ptr_array_find (self->milestones, answer, NULL))
    {
      *told = safeguard_incident_history_find_covering (self, TYPES (NOTIFIED), death.changed);
      return TRUE;
    }

  *told = NULL;
  if (notified == NULL)
    return FALSE;

  *told = safeguard_incident_history_find_covering (self, TYPES (NOTIFIED), death.changed);
  if (covers (self, notified, death.changed))
    return FALSE;
  /* The record first described a living child. */
  if (safeguard_incident_history_is_death_news (self))
    return TRUE;
  /* With several children, a death that the notification does not cover is always news. */
  if (safeguard_incident_ruling_count_children (self->facts) > 1)
    return TRUE;
  /* Otherwise, a death that is entered late may have been known from the start. It is news only if
   * it has a later date, and the panel had been told of something else. */
  if (death.since <= safeguard_event_get_day_number (notified))
    return FALSE;

  return notified == safeguard_imported_find (result) || follows_any_report (self, notified);
}

/* The first entry that confirms a death and that no later one denies, or NULL. */
static const SafeguardEntry *
find_confirmed_death (const SafeguardIncidentHistory *self, const SafeguardStatements *statements)
{
  g_autoptr (GPtrArray) entries = safeguard_statements_list (statements);
  const SafeguardEntry *found = NULL;

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];

      if (!g_str_equal (get_id (self, (guint)said->fact), DIED))
        continue;
      if (said->says == SAFEGUARD_SAYS_NO && found != NULL
          && safeguard_entry_covers (&said->entry, found))
        found = NULL;
      else if (found == NULL && said->says <= SAFEGUARD_SAYS_CONFIRMED)
        found = &said->entry;
    }

  return found;
}

GHashTable *
safeguard_incident_history_index_later_deaths (SafeguardResult *result)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  GHashTable *deaths = g_hash_table_new (NULL, NULL);
  SafeguardEvent *notified = find_first (self, safeguard_review_group ("panel-knows")), *told;

  if (!safeguard_incident_history_has_later_death (result, &told))
    return deaths;
  for (guint i = 0; i < safeguard_incident_ruling_count_children (self->facts); i++)
    {
      const SafeguardChild *child = safeguard_children_peek (result, i);
      const SafeguardEntry *death = find_confirmed_death (
          self, child != NULL ? child->statements : safeguard_case_events_peek_statements (result));

      if (death == NULL)
        continue;

      gboolean panel_knows = notified != NULL && covers (self, notified, get_entry_time (*death));
      gboolean has_id = child != NULL && child->id != NULL;

      if (!panel_knows)
        g_hash_table_insert (deaths, death->event, has_id ? child->label : NULL);
    }

  return deaths;
}

gboolean
safeguard_incident_history_is_named_late (SafeguardResult *result, const SafeguardChild *child)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  SafeguardEvent *notified = self->notified;

  return notified != NULL && child->id != NULL && follows_any_report (self, notified)
         && !covers (self, notified, safeguard_incident_history_get_child_time (self, child));
}

gboolean
safeguard_incident_history_is_further_child (SafeguardResult *result,
                                             const SafeguardChild *child,
                                             SafeguardEvent **told)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  SafeguardEvent *notified = self->notified;

  if (notified == NULL || child->id == NULL || child == safeguard_children_peek (result, 0))
    return FALSE;

  *told = safeguard_incident_history_find_covering (
      self, TYPES (NOTIFIED), safeguard_incident_history_get_child_time (self, child));

  return *told != notified;
}

gboolean
safeguard_incident_history_is_reviewed (SafeguardResult *result)
{
  return safeguard_incident_history_find_end (safeguard_incident_history_peek (result)) != NULL;
}
