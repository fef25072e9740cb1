/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that an incident can have, and the other names that people give them. */
#include "safeguard-incident-review-private.h"

#include "safeguard-names-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-timescale-rule-private.h"
#include "safeguard-review-terms-private.h"
#include "safeguard-incident-planned-private.h"
#include "safeguard-name-words-private.h"
#include "safeguard-planned-acts-private.h"

static void
add_ids (GPtrArray *ids, const char *const *more)
{
  for (guint i = 0; more != NULL && more[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (ids, more[i], g_str_equal, NULL))
      g_ptr_array_add (ids, (gpointer)more[i]);
}

const char **
safeguard_reviews_list_incident_events (SafeguardReviews *self)
{
  GPtrArray *ids = g_ptr_array_new ();

  add_ids (ids, safeguard_review_group ("always-allowed"));
  for (guint i = 0; i < self->criteria->len; i++)
    {
      char **clocks = ((SafeguardCriterion *)g_ptr_array_index (self->criteria, i))->clocks;

      for (guint j = 0; clocks != NULL && clocks[j] != NULL; j++)
        {
          const SafeguardTimescaleRule *rule
              = safeguard_timescales_find (self->timescales, clocks[j], NULL);

          for (; rule != NULL; rule = rule->national)
            {
              add_ids (ids, (const char *const *)rule->start.events);
              add_ids (ids, (const char *const *)rule->met_by);
              add_ids (ids, (const char *const *)rule->falls_away);
              add_ids (ids, (const char *const *)rule->stands_again);
            }
        }
    }
  g_ptr_array_add (ids, NULL);

  return (const char **)g_ptr_array_free (ids, FALSE);
}

static SafeguardNames *
list_names (SafeguardReviews *self, const char *const *ids)
{
  SafeguardNames *names = safeguard_names_new ();

  /* A file has this key in every area. */
  safeguard_names_add (names, "notification-sent", "notified");
  for (guint i = 0; ids[i] != NULL; i++)
    {
      int found = self->procedure != NULL
                      ? safeguard_procedure_find_act (self->procedure, ids[i], NULL)
                      : SAFEGUARD_NO_ACT;

      safeguard_names_add (names, ids[i], NULL);
      if (found == SAFEGUARD_NO_ACT)
        continue;

      const SafeguardActRule *act = safeguard_procedure_get_act (self->procedure, (guint)found);

      safeguard_names_add (names, ids[i], act->name);
      for (guint j = 0; act->also != NULL && act->also[j] != NULL; j++)
        safeguard_names_add (names, ids[i], act->also[j]);
    }

  return names;
}

static char *
match_event (SafeguardReviews *self, const char *said, GError **error)
{
  /* Stored records may have the id of any event of the policy. */
  if (safeguard_review_group_has ("always-allowed", said)
      || safeguard_timescales_check_event (self->timescales, said, NULL, NULL))
    return g_strdup (said);
  /* Matching names is slow, and these ids are not names for anything else. */
  for (guint i = 0; error == NULL && i < self->acts->len; i++)
    if (g_str_equal (said, ((SafeguardIncidentAct *)self->acts->pdata[i])->done_event))
      return NULL;
  if (error == NULL && self->procedure != NULL
      && safeguard_procedure_find_act (self->procedure, said, NULL) != SAFEGUARD_NO_ACT)
    return NULL;

  g_autofree const char **ids = safeguard_reviews_list_incident_events (self);
  g_autoptr (SafeguardNames) names = list_names (self, ids);
  const char *id = safeguard_names_find_called (names, said, FALSE);

  /* A listed name of a later step, such as "published", is never a near name for these events. */
  if (id == NULL && self->procedure != NULL
      && !safeguard_procedure_lists_act (self->procedure, said))
    id = safeguard_procedure_match_act (self->procedure, said, ids);
  if (id != NULL || error == NULL)
    return g_strdup (id);

  g_autofree char *all = g_strjoinv (", ", (char **)ids);

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL,
                       self->procedure != NULL
                           ? safeguard_procedure_suggest_act (self->procedure, said, ids, NULL)
                           : safeguard_nearest (said, ids),
                       "'%.80s' is not a type of incident event. The types are: %s", said, all);

  return NULL;
}

static gboolean
is_plan_for (SafeguardReviews *self, const char *said, const char *id)
{
  if (id == NULL || g_str_equal (id, said))
    return FALSE;

  int act = self->procedure != NULL ? safeguard_procedure_find_act (self->procedure, id, NULL)
                                    : SAFEGUARD_NO_ACT;

  if (act == SAFEGUARD_NO_ACT)
    return safeguard_name_is_future (said) && !safeguard_name_is_future (id);

  return safeguard_act_rule_is_planned_by (
      safeguard_procedure_get_act (self->procedure, (guint)act), said);
}

char *
safeguard_reviews_understand_event (SafeguardReviews *self, const char *said, GError **error)
{
  g_autofree char *id = match_event (self, said, error);

  return is_plan_for (self, said, id) ? g_strdup (said) : g_steal_pointer (&id);
}

char *
safeguard_reviews_find_planned_event (SafeguardReviews *self, const char *said)
{
  g_autofree char *id = match_event (self, said, NULL);

  return is_plan_for (self, said, id) ? g_steal_pointer (&id) : NULL;
}
