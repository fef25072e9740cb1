/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the escalations that both sides recorded, so that they count as one. When a challenge goes
 * to the managers, each side informs its own manager, and both may record that. */
#include "safeguard-dispute-internal.h"

#include "safeguard-event-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-roster-private.h"

/* NULL if the event does not say. Those who are responsible for a stage escalate for both sides,
 * unless they are one of the partners. */
static const char *
find_side (const SafeguardProcedure *procedure, SafeguardEvent *event)
{
  const SafeguardActors *actors = safeguard_procedure_peek_actors (procedure);
  const char *by = safeguard_event_get_by (event);
  const char *actor = by != NULL ? safeguard_actors_find_among (actors, by, NULL) : NULL;

  if (actor == NULL)
    return NULL;

  gboolean acts_for_both_sides = !safeguard_actors_is_partner (actors, actor)
                                 && safeguard_procedure_has_holder (procedure, actor);

  return acts_for_both_sides ? NULL : actor;
}

static gboolean
is_by_another_side (const SafeguardProcedure *procedure, SafeguardEvent *one, SafeguardEvent *other)
{
  const SafeguardActors *actors = safeguard_procedure_peek_actors (procedure);
  const char *sides[] = {find_side (procedure, one), find_side (procedure, other)};
  const char *names[] = {safeguard_event_peek_particular (one, SAFEGUARD_FIELD_AGENCY_NAME),
                         safeguard_event_peek_particular (other, SAFEGUARD_FIELD_AGENCY_NAME)};

  if (sides[0] == NULL || sides[1] == NULL)
    return FALSE;
  /* Such as two schools. */
  if (g_str_equal (sides[0], sides[1]) && names[0] != NULL && names[1] != NULL)
    return g_ascii_strcasecmp (names[0], names[1]) != 0;

  g_autoptr (SafeguardOrganisation) first
      = safeguard_organisation_resolve (actors, safeguard_event_get_by (one));
  g_autoptr (SafeguardOrganisation) second
      = safeguard_organisation_resolve (actors, safeguard_event_get_by (other));

  if (g_str_equal (first->key, second->key) || safeguard_organisations_are_alike (first, second))
    return FALSE;
  if (g_str_equal (sides[0], sides[1]))
    return !first->is_general && !second->is_general
           && !safeguard_actors_is_partner (actors, sides[0]);

  return !safeguard_actors_sits_for (actors, sides[0], (const char *const[]){sides[1], NULL})
         && !safeguard_actors_sits_for (actors, sides[1], (const char *const[]){sides[0], NULL});
}

static gboolean
is_joint_escalation (const SafeguardProcedure *procedure,
                     SafeguardEvent *event,
                     SafeguardEvent *step)
{
  const char *to = safeguard_event_peek_particular (event, "to");

  return step != NULL
         && safeguard_event_peek_moment (step)->day == safeguard_event_peek_moment (event)->day
         && (to == NULL || g_strcmp0 (to, safeguard_event_peek_particular (step, "to")) == 0)
         && is_by_another_side (procedure, event, step);
}

GHashTable *
safeguard_events_find_joint_escalations (const GPtrArray *events,
                                         const SafeguardProcedure *procedure)
{
  g_autofree guint *order = safeguard_events_order (events);
  GHashTable *joint = g_hash_table_new (NULL, NULL);
  SafeguardEvent *step = NULL;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[order[i]];
      const SafeguardActRule *act
          = safeguard_acts_find (procedure, safeguard_event_get_event_type (event));

      if (act == NULL)
        continue;
      if (act->closes != NULL)
        step = NULL;
      else if (act->role == SAFEGUARD_ACT_ESCALATES && is_joint_escalation (procedure, event, step))
        g_hash_table_add (joint, event);
      else if (act->role == SAFEGUARD_ACT_ESCALATES)
        step = event;
    }

  return joint;
}
