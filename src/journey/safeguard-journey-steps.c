/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads the events that a journey can have, and finds one by any of its names. */
#include "safeguard-journey-steps-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-step-wording-private.h"

#include <string.h>

/* Longer text is not reworded to find a step. */
#define MAX_LENGTH 80

#define DEFAULTS "/org/safeguard/defaults/journey.yaml"

static const char *const step_names[] = {
    [SAFEGUARD_STEP_OTHER] = "other",
    [SAFEGUARD_STEP_DANGER] = "danger",
    [SAFEGUARD_STEP_OVERDOSE] = "overdose",
    [SAFEGUARD_STEP_DANGER_ENDED] = "danger-ended",
    [SAFEGUARD_STEP_SIGN_OF_HARM] = "sign-of-harm",
    [SAFEGUARD_STEP_CONTACT] = "contact",
    [SAFEGUARD_STEP_EARLY_HELP] = "early-help",
    [SAFEGUARD_STEP_EARLY_HELP_ENDED] = "early-help-ended",
    [SAFEGUARD_STEP_REFERRAL] = "referral",
    [SAFEGUARD_STEP_DECISION] = "decision",
    [SAFEGUARD_STEP_NO_FURTHER_ACTION] = "no-further-action",
    [SAFEGUARD_STEP_ASSESSMENT_STARTED] = "assessment-started",
    [SAFEGUARD_STEP_ASSESSMENT_COMPLETED] = "assessment-completed",
    [SAFEGUARD_STEP_NEED_PLAN] = "need-plan",
    [SAFEGUARD_STEP_NEED_PLAN_ENDED] = "need-plan-ended",
    [SAFEGUARD_STEP_HARM_SUSPECTED] = "harm-suspected",
    [SAFEGUARD_STEP_ENQUIRY] = "enquiry",
    [SAFEGUARD_STEP_ENQUIRY_COMPLETED] = "enquiry-completed",
    [SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED] = "conference-not-required",
    [SAFEGUARD_STEP_SOME_CONFERENCE] = "some-conference",
    [SAFEGUARD_STEP_CONFERENCE] = "conference",
    [SAFEGUARD_STEP_NO_PLAN] = "no-plan",
    [SAFEGUARD_STEP_PLAN] = "plan",
    [SAFEGUARD_STEP_CORE_GROUP] = "core-group",
    [SAFEGUARD_STEP_PLAN_REVIEW] = "plan-review",
    [SAFEGUARD_STEP_PLAN_ENDED] = "plan-ended",
    [SAFEGUARD_STEP_CARE] = "care",
    [SAFEGUARD_STEP_PLACEMENT] = "placement",
    [SAFEGUARD_STEP_LASTING_PLACEMENT] = "lasting-placement",
    [SAFEGUARD_STEP_VISIT] = "visit",
    [SAFEGUARD_STEP_CARE_REVIEW] = "care-review",
    [SAFEGUARD_STEP_CARE_ENDED] = "care-ended",
    [SAFEGUARD_STEP_SOME_MOVE] = "some-move",
    [SAFEGUARD_STEP_MOVED_IN] = "moved-in",
    [SAFEGUARD_STEP_MOVED_OUT] = "moved-out",
    [SAFEGUARD_STEP_CONFERENCE_ELSEWHERE] = "conference-elsewhere",
    [SAFEGUARD_STEP_TOLD_ELSEWHERE] = "told-elsewhere",
    [SAFEGUARD_STEP_TAKEN_OVER_ELSEWHERE] = "taken-over-elsewhere",
    [SAFEGUARD_STEP_SIGNS_DECIDED] = "signs-decided",
    [SAFEGUARD_STEP_POLICE_PROTECTION] = "police-protection",
    [SAFEGUARD_STEP_POLICE_PROTECTION_ENDED] = "police-protection-ended",
    [SAFEGUARD_STEP_PROTECTION_ORDER] = "protection-order",
    [SAFEGUARD_STEP_PROTECTION_ORDER_EXTENDED] = "protection-order-extended",
    [SAFEGUARD_STEP_PROTECTION_ORDER_ENDED] = "protection-order-ended",
    [SAFEGUARD_STEP_CARE_ORDER] = "care-order",
    [SAFEGUARD_STEP_CLOSED] = "closed",
    NULL,
};

typedef struct
{
  SafeguardStepEntry *entries;
  const char **ids;
  guint n;
  GHashTable *by_id;
} Events;

static const SafeguardNode *
get_section (const char *name)
{
  static SafeguardDocument *defaults;

  return safeguard_node_get (safeguard_step_defaults_load (DEFAULTS, &defaults), name);
}

gboolean
safeguard_journey_timescale_has (const char *id, const char *key, const char *value)
{
  return g_strcmp0 (safeguard_node_say (safeguard_node_get (get_section ("timescales"), id), key),
                    value)
         == 0;
}

gboolean
safeguard_journey_accepts_by_id (const char *type)
{
  return safeguard_node_list_has (get_section ("only-by-id"), type);
}

gboolean
safeguard_journey_is_report (const char *type)
{
  return safeguard_step_is_harm (safeguard_step_find_id (type))
         || safeguard_node_list_has (get_section ("reports"), type);
}

static gpointer
read_events (gpointer unused)
{
  const SafeguardNode *events = get_section ("events");
  Events *self = g_new0 (Events, 1);

  self->entries = g_new (SafeguardStepEntry, events->n_children);
  self->ids = g_new0 (const char *, events->n_children + 1);
  self->by_id = g_hash_table_new (safeguard_id_hash, g_str_equal);
  SAFEGUARD_NODE_FOREACH (event, events)
    {
      int step = safeguard_node_as_choice (safeguard_node_get (event, "is"), step_names, NULL);

      g_assert (step >= 0);
      self->entries[self->n] = (SafeguardStepEntry){
          event->key, (SafeguardStep)step, safeguard_node_say (event, "name"),
          safeguard_node_as_texts (safeguard_node_get (event, "also"), NULL)};
      g_hash_table_insert (self->by_id, (gpointer)event->key, &self->entries[self->n]);
      self->ids[self->n++] = event->key;
    }

  return self;
}

static const Events *
get_events (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, read_events, NULL);
}

static SafeguardNames *
make_names (void)
{
  const SafeguardStepEntry *entries = get_events ()->entries;
  SafeguardNames *names = safeguard_names_new ();

  for (guint i = 0; i < get_events ()->n; i++)
    {
      safeguard_names_add (names, entries[i].id, NULL);
      safeguard_names_add (names, entries[i].id, entries[i].name);
      for (guint j = 0; entries[i].also != NULL && entries[i].also[j] != NULL; j++)
        safeguard_names_add (names, entries[i].id, entries[i].also[j]);
    }

  return names;
}

SafeguardNames *
safeguard_step_peek_names (void)
{
  static gsize names;

  if (g_once_init_enter (&names))
    g_once_init_leave (&names, GPOINTER_TO_SIZE (make_names ()));

  return GSIZE_TO_POINTER (names);
}

const SafeguardStepEntry *
safeguard_step_find_id (const char *id)
{
  return id != NULL ? g_hash_table_lookup (get_events ()->by_id, id) : NULL;
}

gboolean
safeguard_step_is_danger (const SafeguardStepEntry *entry)
{
  return entry != NULL
         && (entry->step == SAFEGUARD_STEP_DANGER || entry->step == SAFEGUARD_STEP_OVERDOSE);
}

gboolean
safeguard_step_is_harm (const SafeguardStepEntry *entry)
{
  return safeguard_step_is_danger (entry)
         || (entry != NULL && entry->step == SAFEGUARD_STEP_SIGN_OF_HARM);
}

const char *
safeguard_step_name_event (const char *id)
{
  const SafeguardStepEntry *entry = safeguard_step_find_id (id);

  return entry != NULL ? entry->name : NULL;
}

/* Ignores case, and treats spaces as hyphens. */
static gboolean
is_same_name (const char *word, const char *name)
{
  for (; *word != '\0' && *name != '\0'; word++, name++)
    if (g_ascii_tolower (*word == ' ' ? '-' : *word)
        != g_ascii_tolower (*name == ' ' ? '-' : *name))
      return FALSE;

  return *word == *name;
}

static gboolean
has_name (const SafeguardStepEntry *entry, const char *word)
{
  for (guint i = 0; entry->also != NULL && entry->also[i] != NULL; i++)
    if (is_same_name (word, entry->also[i]))
      return TRUE;

  return is_same_name (word, entry->id) || is_same_name (word, entry->name);
}

/* Looks only at the listed names, which is much quicker than approximate matching. */
static const SafeguardStepEntry *
find_listed (const char *word)
{
  const SafeguardStepEntry *entries = get_events ()->entries;
  const SafeguardStepEntry *found = safeguard_step_find_id (word);

  for (guint i = 0; i < get_events ()->n && (found == NULL || strcmp (found->id, word) != 0); i++)
    if (has_name (&entries[i], word))
      {
        if (found != NULL)
          return NULL;
        found = &entries[i];
      }

  return found;
}

const SafeguardStepEntry *
safeguard_step_find (const char *word)
{
  const SafeguardStepEntry *entry = find_listed (word);
  const char *id
      = entry == NULL ? safeguard_names_understand (safeguard_step_peek_names (), word) : NULL;

  if (entry != NULL || id != NULL || strlen (word) > MAX_LENGTH)
    return id != NULL ? safeguard_step_find_id (id) : entry;

  g_autofree char *reworded = safeguard_step_reword (word);
  g_autofree char *meant = safeguard_names_resolve (safeguard_step_peek_names (), reworded);

  return meant != NULL ? safeguard_step_find_id (meant) : NULL;
}

const char *const *
safeguard_step_get_ids (void)
{
  return get_events ()->ids;
}
