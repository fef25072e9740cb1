/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-assurance-private.h"
#include "safeguard-assurance-rules-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-join-private.h"
#include "safeguard-typed-event-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-organisation-private.h"

static void
named_free (SafeguardNamed *named)
{
  g_free (named->id);
  g_free (named->name);
  g_free (named);
}

static void
compile_bodies (SafeguardAssuranceRules *self, SafeguardIssueLog *log)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (self->layers, "governance.bodies", log);

  self->bodies = g_ptr_array_new_with_free_func ((GDestroyNotify)named_free);
  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);
      SafeguardNamed *body = g_new0 (SafeguardNamed, 1);

      body->id = g_strdup (rule->id);
      body->name = g_strdup (safeguard_node_as_text (safeguard_node_get (rule->node, "name"), log));
      g_ptr_array_add (self->bodies, body);
    }
}

SafeguardAssuranceRules *
safeguard_assurance_rules_compile (SafeguardLayers *layers,
                                   SafeguardVocabulary *vocabulary,
                                   SafeguardTimescales *timescales,
                                   SafeguardActors *actors,
                                   SafeguardIssueLog *log)
{
  SafeguardAssuranceRules *self = g_new0 (SafeguardAssuranceRules, 1);

  self->layers = safeguard_layers_ref (layers);
  self->timescales = safeguard_timescales_ref (timescales);
  self->actors = safeguard_actors_ref (actors);
  self->gaps = safeguard_gaps_compile (layers, log);
  compile_bodies (self, log);
  safeguard_risks_compile (self, log);
  safeguard_minimums_compile (self, log);
  safeguard_rights_compile (self, log); /* may name a seat */
  self->checklists = safeguard_checklists_compile (layers, "governance.checklists",
                                                   "governance/checklists", vocabulary, log);
  safeguard_workstreams_compile (self, log);
  safeguard_procedures_check_openings (self->procedures, log);
  for (guint i = 0; i < self->procedures->len; i++)
    safeguard_procedure_check_lists (self->procedures->pdata[i], log);
  /* This only checks them. A record reads them when it needs them. */
  g_ptr_array_unref (safeguard_typed_events_read_partnership (layers, log));
  safeguard_provisions_compile (self, log);

  return self;
}

SafeguardAssuranceRules *
safeguard_assurance_rules_on (const SafeguardAssuranceRules *self, SafeguardLayers *layers)
{
  SafeguardAssuranceRules *same = g_memdup2 (self, sizeof *self);

  same->layers = safeguard_layers_ref (layers);
  same->actors = safeguard_actors_on (self->actors, layers);
  same->is_borrowed = TRUE;
  same->checklists = safeguard_checklists_on (self->checklists, layers);
  same->procedures = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_procedure_unref);
  for (guint i = 0; i < self->procedures->len; i++)
    g_ptr_array_add (same->procedures,
                     safeguard_procedure_on (g_ptr_array_index (self->procedures, i), layers));

  return same;
}

void
safeguard_assurance_rules_free (SafeguardAssuranceRules *self)
{
  GPtrArray **lists[] = {&self->bodies, &self->rights, &self->minimums,
                         &self->seats,  &self->kinds,  &self->provisions};

  g_clear_pointer (&self->layers, safeguard_layers_unref);
  g_clear_pointer (&self->checklists, g_ptr_array_unref);
  g_clear_pointer (&self->procedures, g_ptr_array_unref);
  if (self->is_borrowed)
    {
      g_free (self);
      return;
    }
  g_clear_pointer (&self->timescales, safeguard_timescales_unref);
  g_clear_pointer (&self->actors, safeguard_actors_unref);
  safeguard_risk_rules_clear (&self->risks);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    g_clear_pointer (lists[i], g_ptr_array_unref);
  g_free (self->minimums_gap);
  g_free (self);
}

void
safeguard_assurance_rules_check (SafeguardAssuranceRules *self, SafeguardIssueLog *log)
{
  for (guint i = 0; i < self->procedures->len; i++)
    safeguard_procedure_check (g_ptr_array_index (self->procedures, i), log);
  for (guint i = 0; i < self->checklists->len; i++)
    safeguard_checklist_check (g_ptr_array_index (self->checklists, i), log);
  safeguard_risks_check (self, log);
}

/* --- bodies */

static const SafeguardNamed *
find_body (const SafeguardAssuranceRules *self, const char *id)
{
  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardNamed *body = g_ptr_array_index (self->bodies, i);

      if (strcmp (body->id, id) == 0)
        return body;
    }

  return NULL;
}

static const char *
nearest_body (const SafeguardAssuranceRules *self, const char *id)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < self->bodies->len; i++)
    g_ptr_array_add (ids, ((SafeguardNamed *)g_ptr_array_index (self->bodies, i))->id);
  g_ptr_array_add (ids, NULL);

  return safeguard_nearest (id, (const char *const *)ids->pdata);
}

gboolean
safeguard_assurance_rules_require_body (const SafeguardAssuranceRules *self,
                                        const char *id,
                                        GError **error)
{
  if (find_body (self, id) != NULL)
    return TRUE;

  if (error != NULL)
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_BODY, NULL, nearest_body (self, id),
                         "%s has no group called '%.60s'", safeguard_layers_get_area (self->layers),
                         id);

  return FALSE;
}

static const SafeguardSeatTerms *
find_seat (const SafeguardAssuranceRules *self, const char *id)
{
  for (guint i = 0; self->seats != NULL && i < self->seats->len; i++)
    {
      const SafeguardSeatTerms *seat = g_ptr_array_index (self->seats, i);

      if (strcmp (seat->id, id) == 0)
        return seat;
    }

  return NULL;
}

const char *
safeguard_assurance_rules_body_name (const SafeguardAssuranceRules *self, const char *id)
{
  const SafeguardNamed *body = find_body (self, id);
  const SafeguardSeatTerms *seat = find_seat (self, id);

  if (body != NULL && body->name != NULL)
    return body->name;

  return seat != NULL && safeguard_actors_find (self->actors, id, NULL) == NULL
             ? seat->name
             : safeguard_actors_name (self->actors, id);
}

char *
safeguard_assurance_rules_list_bodies (const SafeguardAssuranceRules *self, const char *const *ids)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    safeguard_join_append (text, i, ids[i + 1] == NULL,
                           safeguard_assurance_rules_body_name (self, ids[i]));

  return g_string_free (text, FALSE);
}

static char **
read_holders (const SafeguardAssuranceRules *self,
              const SafeguardNode *node,
              gboolean seats,
              SafeguardIssueLog *log)
{
  g_autofree const char **ids = safeguard_node_as_texts (node, log);

  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    if (find_body (self, ids[i]) == NULL && !(seats && find_seat (self, ids[i]) != NULL)
        && safeguard_actors_find (self->actors, ids[i], NULL) == NULL)
      safeguard_node_complain (safeguard_node_get_nth_or (node, i), log,
                               SAFEGUARD_ERROR_UNKNOWN_BODY, nearest_body (self, ids[i]),
                               "'%.60s' is not one of the partnership's groups, agencies or roles",
                               ids[i]);

  return ids != NULL ? g_strdupv ((char **)ids) : g_new0 (char *, 1);
}

char **
safeguard_assurance_rules_read_bodies (const SafeguardAssuranceRules *self,
                                       const SafeguardNode *node,
                                       SafeguardIssueLog *log)
{
  return read_holders (self, node, FALSE, log);
}

char **
safeguard_assurance_rules_read_holders (const SafeguardAssuranceRules *self,
                                        const SafeguardNode *node,
                                        SafeguardIssueLog *log)
{
  return read_holders (self, node, TRUE, log);
}

/* --- records */

gboolean
safeguard_assurance_rules_check_policy (const SafeguardAssuranceRules *self,
                                        const SafeguardAssuranceRules *own,
                                        GError **error)
{
  return safeguard_layers_check_same (self->layers, own->layers, error);
}

gboolean
safeguard_label_check (const char *label, GError **error)
{
  if (!g_utf8_validate (label, -1, NULL))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_NOT_UTF8, NULL, NULL,
                           "the record's id is not valid UTF-8");
      return FALSE;
    }
  if (*label == '\0')
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_WRONG_VALUE, NULL, "the record's id is empty", "Give the record an id.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_period_read (const GDate *from,
                       const GDate *to,
                       SafeguardDayNumber *first,
                       SafeguardDayNumber *last,
                       GError **error)
{
  *first = safeguard_day_number_from_date (from);
  *last = safeguard_day_number_from_date (to);
  if (*first != 0 && *last != 0 && *first <= *last)
    return TRUE;

  if (*first == 0 || *last == 0)
    safeguard_error_set (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, NULL,
                         "the period's start or end is not a valid date");
  else
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_WRONG_VALUE, NULL, "the period ends before it starts",
          "Check the two dates.");

      safeguard_error_set_issue (error, issue);
    }
  return FALSE;
}

gboolean
safeguard_event_check_type (SafeguardEvent *event, const char *const *types, GError **error)
{
  const char *type = safeguard_event_get_event_type (event);

  if (g_strv_contains (types, type))
    return TRUE;

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL, safeguard_nearest (type, types),
                       "'%.60s' is not a type of event for this record", type);
  return FALSE;
}

const char *
safeguard_event_require_text (SafeguardEvent *event, const char *key, GError **error)
{
  const char *text = safeguard_event_peek_particular (event, key);

  if (text != NULL && *text != '\0')
    return text;

  safeguard_error_set (error, SAFEGUARD_ERROR_MISSING_KEY, NULL, NULL,
                       "the '%.60s' event needs '%s'", safeguard_event_get_event_type (event), key);
  return NULL;
}

gboolean
safeguard_assurance_rules_check_by (const SafeguardAssuranceRules *self,
                                    SafeguardEvent *event,
                                    GError **error)
{
  const char *by = safeguard_event_get_by (event);

  return by == NULL || safeguard_actors_check_name (self->actors, by, NULL)
         || safeguard_assurance_rules_require_body (self, by, error);
}

GPtrArray *
safeguard_record_list_by (SafeguardRecord *record, const SafeguardMoment *at)
{
  g_autofree guint *order = safeguard_record_order (record);
  GPtrArray *events = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);

      if (at->day == 0 || safeguard_moment_compare (safeguard_event_peek_moment (event), at) <= 0)
        g_ptr_array_add (events, event);
    }

  return events;
}

gboolean
safeguard_assurance_rules_has_ended (const SafeguardAssuranceRules *self,
                                     const char *timescale,
                                     SafeguardDayNumber day)
{
  g_autoptr (GPtrArray) list = safeguard_provisions_list (self, "sunset");

  for (guint i = 0; i < list->len; i++)
    {
      SafeguardProvision *sunset = g_ptr_array_index (list, i);
      const char *const *clocks = safeguard_provision_get_values (sunset, "clocks");

      if (clocks != NULL && sunset->last_day != 0 && sunset->last_day < day
          && g_strv_contains (clocks, timescale))
        return TRUE;
    }

  return FALSE;
}

const char *
safeguard_assurance_rules_find_open_rhythm (const SafeguardAssuranceRules *self,
                                            const SafeguardTimescaleRule *rule)
{
  g_autoptr (GPtrArray) sunsets = safeguard_provisions_list (self, "sunset");

  if (rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY || rule->repeats.kind == SAFEGUARD_REPEATS_NEVER)
    return NULL;
  for (guint i = 0; i < sunsets->len; i++)
    {
      SafeguardProvision *sunset = g_ptr_array_index (sunsets, i);
      const char *const *clocks = safeguard_provision_get_values (sunset, "clocks");

      if (clocks != NULL && g_strv_contains (clocks, rule->id))
        return safeguard_provision_get_value (sunset, "gap");
    }

  return NULL;
}
