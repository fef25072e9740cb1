/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-clock-private.h"
#include "safeguard-holder-names-private.h"
#include "safeguard-ids-private.h"
#include "safeguard-index-private.h"
#include "safeguard-list-private.h"
#include "safeguard-milestones-private.h"
#include "safeguard-names-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-planner-private.h"
#include "safeguard-timescale-private.h"
#include "safeguard-timescale-events-private.h"
#include "safeguard-national-rules-private.h"

#include <string.h>

struct _SafeguardTimescales
{
  gatomicrefcount ref_count;
  SafeguardCalendar *calendar; /* or NULL */
  GPtrArray *rules; /* SafeguardTimescaleRule; shared by the sets made from one another */
  GPtrArray *ids;   /* borrowed, ends in NULL */
  GPtrArray *off;   /* SafeguardOffTimescale; likewise shared */
  SafeguardPlanner *planner;
  GHashTable *holder_names; /* shared in the same way */
  SafeguardIndex *events;   /* NULL until it is needed */
};

static void
add_id (GPtrArray *ids, const char *id)
{
  g_ptr_array_add (ids, (gpointer)id);
}

static SafeguardTimescales *
timescales_new (GPtrArray *rules,
                GPtrArray *off,
                GHashTable *holder_names,
                SafeguardCalendar *calendar)
{
  SafeguardTimescales *self = g_new0 (SafeguardTimescales, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->calendar
      = calendar != NULL ? g_object_ref (safeguard_calendar_peek_statutory (calendar)) : NULL;
  self->rules = rules;
  self->off = off;
  self->holder_names = holder_names;
  self->ids = g_ptr_array_new ();
  for (guint i = 0; i < rules->len; i++)
    add_id (self->ids, ((SafeguardTimescaleRule *)g_ptr_array_index (rules, i))->id);
  g_ptr_array_add (self->ids, NULL);
  self->planner = safeguard_planner_new ();

  return self;
}

/* An overlay for each year adds its meetings to those of the layers below. */
static void
read_planner (SafeguardTimescales *self, const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *calendar
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), "calendar");

      if (calendar != NULL && calendar->kind == SAFEGUARD_NODE_MAP)
        safeguard_planner_read (self->planner, calendar, self, log);
    }
}

/* How it is told, whichever edition sets its days. */
static void
take_words (SafeguardTimescaleRule *rule, const GArray *words, SafeguardIssueLog *log)
{
  for (guint i = 0; i < words->len; i++)
    {
      const SafeguardRule *one = &g_array_index (words, SafeguardRule, i);

      if (strcmp (one->id, rule->id) == 0)
        safeguard_timescale_rule_take_words (rule, one, log);
    }
}

SafeguardTimescales *
safeguard_timescales_compile (SafeguardLayers *layers,
                              SafeguardCalendar *calendar,
                              SafeguardIssueLog *log)
{
  g_autoptr (GArray) sections = safeguard_layers_collect (layers, "timescales", log);
  g_autoptr (GArray) words = safeguard_layers_collect (layers, "timescale-words", log);
  g_autoptr (GPtrArray) rules
      = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_timescale_rule_unref);
  GPtrArray *off = safeguard_switched_off_list (layers, sections);

  for (guint i = 0; i < sections->len; i++)
    {
      const SafeguardRule *section = &g_array_index (sections, SafeguardRule, i);
      SafeguardTimescaleRule *rule = safeguard_timescale_rule_compile (section, log);
      SafeguardRule national;

      if (rule == NULL)
        continue;
      take_words (rule, words, log);
      if (safeguard_layers_find_national (layers, "timescales", section, &national))
        rule->national = safeguard_timescale_rule_compile (&national, log);
      if (rule->national != NULL)
        take_words (rule->national, words, log);
      g_ptr_array_add (rules, rule);
    }

  SafeguardTimescales *self
      = timescales_new (safeguard_milestones_check (sections, rules, off, log), off,
                        safeguard_holder_names_read (layers), calendar);
  read_planner (self, layers, log);

  return self;
}

SafeguardTimescales *
safeguard_timescales_ref (SafeguardTimescales *self)
{
  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

void
safeguard_timescales_unref (SafeguardTimescales *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_clear_object (&self->calendar);
  g_ptr_array_unref (self->rules);
  g_ptr_array_unref (self->ids);
  g_ptr_array_unref (self->off);
  g_hash_table_unref (self->holder_names);
  safeguard_planner_free (self->planner);
  safeguard_index_free (self->events);
  g_free (self);
}

SafeguardTimescales *
safeguard_timescales_with_calendar (SafeguardTimescales *self, SafeguardCalendar *calendar)
{
  SafeguardTimescales *copy
      = timescales_new (g_ptr_array_ref (self->rules), g_ptr_array_ref (self->off),
                        g_hash_table_ref (self->holder_names), calendar);

  safeguard_planner_free (copy->planner);
  copy->planner = safeguard_planner_dup (self->planner);

  return copy;
}

SafeguardTimescales *
safeguard_timescales_with_rules (SafeguardTimescales *self, GPtrArray *rules)
{
  return timescales_new (rules, g_ptr_array_ref (self->off), g_hash_table_ref (self->holder_names),
                         self->calendar);
}

SafeguardPlanner *
safeguard_timescales_read_planner (SafeguardTimescales *self,
                                   const SafeguardNode *said,
                                   SafeguardIssueLog *log)
{
  SafeguardPlanner *planner = safeguard_planner_dup (self->planner);

  if (said != NULL)
    safeguard_planner_read (planner, said, self, log);

  return planner;
}

SafeguardCalendar *
safeguard_timescales_peek_calendar (SafeguardTimescales *self)
{
  return self->calendar;
}

guint
safeguard_timescales_get_n (SafeguardTimescales *self)
{
  return self->rules->len;
}

const SafeguardTimescaleRule *
safeguard_timescales_peek_nth (SafeguardTimescales *self, guint n)
{
  return g_ptr_array_index (self->rules, n);
}

const char *const *
safeguard_timescales_get_ids (SafeguardTimescales *self)
{
  return (const char *const *)self->ids->pdata;
}

/* What people call a timescale: its name, and what else it goes by, in a lower layer too. */
static void
add_names (SafeguardNames *names, const SafeguardTimescaleRule *rule)
{
  safeguard_names_add (names, rule->id, NULL);
  for (const SafeguardTimescaleRule *layer = rule; layer != NULL; layer = layer->overridden)
    {
      safeguard_names_add (names, rule->id, layer->name);
      for (guint i = 0; layer->also[i] != NULL; i++)
        safeguard_names_add (names, rule->id, layer->also[i]);
    }
}

static SafeguardNames *
list_names (SafeguardTimescales *self)
{
  SafeguardNames *names = safeguard_names_new ();

  for (guint i = 0; i < self->rules->len; i++)
    add_names (names, g_ptr_array_index (self->rules, i));

  return names;
}

SafeguardTimescaleRule *
safeguard_timescales_understand (SafeguardTimescales *self, const char *word, GError **error)
{
  g_autoptr (GError) unknown = NULL;
  SafeguardTimescaleRule *rule = safeguard_timescales_find (self, word, &unknown);

  if (rule != NULL)
    return rule;
  if (!g_error_matches (unknown, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE))
    {
      g_propagate_error (error, g_steal_pointer (&unknown));
      return NULL;
    }

  g_autoptr (SafeguardNames) names = list_names (self);
  const char *id = safeguard_names_understand (names, word);

  if (id != NULL)
    return safeguard_timescales_find (self, id, error);
  safeguard_names_refuse (names, word, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE,
                          "the policy has no timescale", error);

  return NULL;
}

SafeguardTimescaleRule *
safeguard_timescales_find (SafeguardTimescales *self, const char *id, GError **error)
{
  for (guint i = 0; i < self->rules->len; i++)
    if (safeguard_id_equal (self->ids->pdata[i], id))
      return self->rules->pdata[i];

  const SafeguardOffTimescale *off = safeguard_switched_off_find (self->off, id);

  if (off != NULL)
    safeguard_error_set (error, SAFEGUARD_ERROR_TIMESCALE_SWITCHED_OFF, NULL, NULL,
                         "%s switches off the timescale '%.80s': %.200s",
                         safeguard_pack_get_id (off->pack), id, off->reason);
  /* The nearest name takes longest, and is worked out for who is told of it. */
  else if (error != NULL)
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE, NULL,
                         safeguard_nearest (id, safeguard_timescales_get_ids (self)),
                         "the policy has no timescale '%.80s'", id);
  return NULL;
}

void
safeguard_timescale_rule_add_events (const SafeguardTimescaleRule *rule, GPtrArray *events)
{
  for (guint i = 0; rule->start.events[i] != NULL; i++)
    add_id (events, rule->start.events[i]);
  if (rule->latest_starts != NULL)
    add_id (events, rule->latest_starts);
  for (guint i = 0; rule->met_by[i] != NULL; i++)
    add_id (events, rule->met_by[i]);
  for (guint i = 0; rule->falls_away[i] != NULL; i++)
    add_id (events, rule->falls_away[i]);
  for (guint i = 0; rule->stands_again[i] != NULL; i++)
    add_id (events, rule->stands_again[i]);
  if (rule->paused_by != NULL)
    {
      add_id (events, rule->paused_by);
      add_id (events, rule->resumed_by);
    }
  for (guint i = 0; i < rule->readings->len; i++)
    safeguard_timescale_rule_add_events (g_ptr_array_index (rule->readings, i), events);
  /* Whoever keeps what the national rule counts from goes on recording it. */
  if (rule->overridden != NULL)
    safeguard_timescale_rule_add_events (rule->overridden, events);
  if (rule->national != NULL)
    safeguard_timescale_rule_add_events (rule->national, events);
}

const char **
safeguard_timescales_list_events (SafeguardTimescales *self)
{
  GPtrArray *events = g_ptr_array_new ();

  for (guint i = 0; i < self->rules->len; i++)
    safeguard_timescale_rule_add_events (g_ptr_array_index (self->rules, i), events);
  /* A pause that no source allows is recorded all the same; the ruling says that it is in vain. */
  add_id (events, SAFEGUARD_EVENT_PAUSED);
  add_id (events, SAFEGUARD_EVENT_RESUMED);
  g_ptr_array_add (events, NULL);

  return (const char **)g_ptr_array_free (events, FALSE);
}

gboolean
safeguard_timescales_check_event (SafeguardTimescales *self,
                                  const char *event,
                                  const SafeguardPlace *place,
                                  GError **error)
{
  if (g_once_init_enter (&self->events))
    {
      g_autofree const char **all = safeguard_timescales_list_events (self);

      g_once_init_leave (&self->events, safeguard_index_new_of ((char **)all));
    }
  if (safeguard_index_find (self->events, event) != SAFEGUARD_NOWHERE)
    return TRUE;
  /* Finding the nearest name is slow, and is only for the message. */
  if (error == NULL)
    return FALSE;

  g_autofree const char **events = safeguard_timescales_list_events (self);

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, place,
                       safeguard_nearest (event, events),
                       "no timescale in the policy uses the event '%.80s'", event);
  return FALSE;
}

/* Whether the timescale is there; complains if there never was one. */
static gboolean
check_named (SafeguardTimescales *self,
             const char *id,
             const SafeguardNode *node,
             SafeguardIssueLog *log)
{
  SafeguardOffTimescale *off = NULL;

  if (safeguard_timescales_find (self, id, NULL) != NULL)
    return TRUE;

  off = safeguard_switched_off_find (self->off, id);
  if (off != NULL)
    safeguard_switched_off_note (off, node);
  else
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE,
                             safeguard_nearest (id, safeguard_timescales_get_ids (self)),
                             "the policy has no timescale '%.60s'", id);

  return FALSE;
}

char **
safeguard_timescales_read_ids (SafeguardTimescales *self,
                               const SafeguardNode *node,
                               SafeguardIssueLog *log)
{
  g_autofree const char **ids = safeguard_node_as_texts (node, log);
  g_autoptr (GStrvBuilder) left = g_strv_builder_new ();

  if (ids == NULL)
    return NULL;
  for (guint i = 0; ids[i] != NULL; i++)
    if (check_named (self, ids[i], safeguard_node_get_nth_or (node, i), log))
      g_strv_builder_add (left, ids[i]);

  return g_strv_builder_end (left);
}

void
safeguard_timescales_tell_switched_off (SafeguardTimescales *self, SafeguardIssueLog *log)
{
  safeguard_switched_off_tell (self->off, log);
}

SafeguardTimescale *
safeguard_timescales_get (SafeguardTimescales *self, const char *id, GError **error)
{
  SafeguardTimescaleRule *rule = safeguard_timescales_understand (self, id, error);

  return rule != NULL ? safeguard_timescale_new (self, rule) : NULL;
}

GListModel *
safeguard_timescales_list (SafeguardTimescales *self)
{
  GPtrArray *items = g_ptr_array_sized_new (self->rules->len);

  for (guint i = 0; i < self->rules->len; i++)
    g_ptr_array_add (items, safeguard_timescale_new (self, g_ptr_array_index (self->rules, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_TIMESCALE, items);
}

SafeguardClock *
safeguard_timescales_start (
    SafeguardTimescales *self, const char *id, SafeguardRecord *record, gint64 at, GError **error)
{
  SafeguardTimescaleRule *rule = safeguard_timescales_find (self, id, error);

  if (rule == NULL)
    return NULL;

  g_autoptr (SafeguardCircumstances) circumstances
      = safeguard_circumstances_new (self, record, NULL, NULL, at);

  return safeguard_clock_new (circumstances, rule, rule, error);
}

SafeguardClock *
safeguard_timescales_start_unreckoned (SafeguardTimescales *self,
                                       const char *id,
                                       SafeguardRecord *record,
                                       gint64 at)
{
  SafeguardTimescaleRule *rule = safeguard_timescales_find (self, id, NULL);

  if (rule == NULL)
    return NULL;

  g_autoptr (SafeguardCircumstances) circumstances
      = safeguard_circumstances_new (self, record, NULL, NULL, at);

  return safeguard_clock_new_unreckoned (circumstances, rule, rule);
}

SafeguardClock *
safeguard_timescales_start_from (SafeguardTimescales *self,
                                 const char *id,
                                 const SafeguardMoment *start,
                                 SafeguardRecord *others,
                                 gint64 at,
                                 GError **error)
{
  SafeguardTimescaleRule *rule = safeguard_timescales_find (self, id, error);

  if (rule == NULL)
    return NULL;

  g_autoptr (SafeguardCircumstances) circumstances
      = safeguard_circumstances_new (self, others, rule, start, at);

  return safeguard_clock_new (circumstances, rule, rule, error);
}

GHashTable *
safeguard_timescales_peek_holder_names (SafeguardTimescales *self)
{
  return self->holder_names;
}
