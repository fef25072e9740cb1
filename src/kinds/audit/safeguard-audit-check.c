/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks a change to the record of an audit. */
#include "safeguard-audit-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-policy-private.h"

/* What is kept between changes, so that adding an event does not read the earlier ones. */
typedef struct
{
  SafeguardPolicy *policy;
  SafeguardAuditScheme *scheme;
  SafeguardFields *fields[SAFEGUARD_AUDIT_UNKNOWN_EVENT];
  GHashTable *agencies;   /* from a key to the name */
  GHashTable *counts;     /* from a key to how often the current events name it */
  SafeguardRoster *asked; /* of @agencies; NULL until it is needed */
  guint n_read;           /* how many stored events @agencies covers */
} State;

SafeguardEvent *
safeguard_audit_find_opened (const GPtrArray *events)
{
  for (guint i = 0; i < events->len; i++)
    if (safeguard_audit_event_get_type_of (events->pdata[i]) == SAFEGUARD_AUDIT_OPENED)
      return events->pdata[i];

  return NULL;
}

SafeguardAuditScheme *
safeguard_audit_read_scheme (SafeguardPolicy *policy, SafeguardEvent *opened, GError **error)
{
  g_autoptr (GError) failure = NULL;
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, &failure);

  if (governance != NULL
      || g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_SECTION_ABSENT))
    return safeguard_audit_scheme_new (governance, opened, error);
  g_propagate_error (error, g_steal_pointer (&failure));

  return NULL;
}

void
safeguard_audit_free_state (gpointer state)
{
  State *self = state;

  for (guint i = 0; i < G_N_ELEMENTS (self->fields); i++)
    g_clear_pointer (&self->fields[i], safeguard_fields_unref);
  g_clear_pointer (&self->agencies, g_hash_table_unref);
  g_clear_pointer (&self->asked, safeguard_roster_unref);
  g_clear_pointer (&self->counts, g_hash_table_unref);
  safeguard_audit_scheme_free (self->scheme);
  g_object_unref (self->policy);
  g_free (self);
}

static State *
peek_state (const SafeguardContext *context, GError **error)
{
  SafeguardEvent *opened
      = safeguard_audit_find_opened (safeguard_history_get_firsts (context->history));
  State *self = *context->state;

  if (opened == NULL)
    {
      safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_MISSING_KEY, NULL,
                                         "Add the event 'opened' first.",
                                         "the audit has not been opened");
      return NULL;
    }
  if (self != NULL && self->scheme->opened == opened && self->policy == context->policy)
    return self;

  SafeguardAuditScheme *scheme = safeguard_audit_read_scheme (context->policy, opened, error);

  if (scheme == NULL)
    {
      safeguard_error_name_event (error, "opened", safeguard_event_get_id (opened));
      safeguard_error_blame_field (error, NULL);
      return NULL;
    }
  g_clear_pointer (context->state, safeguard_audit_free_state);
  *context->state = self = g_new0 (State, 1);
  self->policy = g_object_ref (context->policy);
  self->scheme = scheme;

  return self;
}

SafeguardFields *
safeguard_audit_describe (const SafeguardContext *context, const char *name, GError **error)
{
  SafeguardAuditEventType type = safeguard_audit_find_event_type (name);

  if (type == SAFEGUARD_AUDIT_UNKNOWN_EVENT)
    {
      safeguard_field_error (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, "type",
                             safeguard_nearest (name, safeguard_audit_event_types),
                             "an audit has no such type of event");
      return NULL;
    }
  if (type == SAFEGUARD_AUDIT_OPENED)
    return safeguard_audit_fields_new (NULL, type);

  gpointer unshared = NULL;
  SafeguardContext with_state = *context;

  if (context->state == NULL)
    with_state.state = &unshared;

  State *self = peek_state (&with_state, error);

  if (self == NULL)
    return NULL;
  if (self->fields[type] == NULL)
    self->fields[type] = safeguard_audit_fields_new (self->scheme, type);

  SafeguardFields *fields = safeguard_fields_ref (self->fields[type]);

  g_clear_pointer (&unshared, safeguard_audit_free_state);

  return fields;
}

/* --- agencies */

static gboolean
adds_agencies (SafeguardEvent *event)
{
  SafeguardAuditEventType type = safeguard_audit_event_get_type_of (event);

  return type == SAFEGUARD_AUDIT_RETURN_REQUESTED || type == SAFEGUARD_AUDIT_RETURN_RECEIVED;
}

static const SafeguardRoster *
peek_asked (State *self)
{
  GHashTableIter each;
  gpointer key, name;

  if (self->asked != NULL)
    return self->asked;
  self->asked = safeguard_roster_new ();
  for (g_hash_table_iter_init (&each, self->agencies); g_hash_table_iter_next (&each, &key, &name);)
    safeguard_audit_scheme_add_asked (self->scheme, self->asked, name, key);

  return self->asked;
}

/* A request may ask two parts of one partner for separate returns. (transfer full) */
static char *
find_key (State *self, SafeguardEvent *event, const char *name)
{
  g_autofree char *key = safeguard_audit_scheme_make_key (self->scheme, name);

  return safeguard_audit_event_get_type_of (event) == SAFEGUARD_AUDIT_RETURN_REQUESTED
                 || g_hash_table_contains (self->agencies, key)
             ? g_steal_pointer (&key)
             : safeguard_audit_scheme_find_key (self->scheme, self->agencies, peek_asked (self),
                                                name);
}

/* @change is 1 for a new event, or -1 for one that is being replaced. */
static void
count_agencies (State *self, SafeguardEvent *event, int change)
{
  g_autoptr (GPtrArray) names
      = adds_agencies (event) ? safeguard_audit_event_list_agencies (event) : NULL;

  for (guint i = 0; names != NULL && i < names->len; i++)
    {
      char *key = find_key (self, event, names->pdata[i]);
      int count = GPOINTER_TO_INT (g_hash_table_lookup (self->counts, key)) + change;
      gboolean is_new = change > 0 && !g_hash_table_contains (self->agencies, key);

      if (is_new || count == 0)
        g_clear_pointer (&self->asked, safeguard_roster_unref);
      if (is_new)
        g_hash_table_insert (self->agencies, g_strdup (key), g_strdup (names->pdata[i]));
      else if (count == 0)
        g_hash_table_remove (self->agencies, key);
      g_hash_table_insert (self->counts, key, GINT_TO_POINTER (count));
    }
}

static void
read_agencies (State *self, const GPtrArray *events, guint from)
{
  for (guint i = from; i < events->len; i++)
    count_agencies (self, events->pdata[i], 1);
}

static GHashTable *
peek_agencies (State *self, const SafeguardContext *context)
{
  if (self->agencies != NULL)
    read_agencies (self, context->stored, self->n_read);
  else
    {
      self->agencies = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, g_free, g_free);
      self->counts = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, g_free, NULL);
      read_agencies (self, safeguard_history_get_events (context->history), 0);
    }
  self->n_read = context->stored->len;

  return self->agencies;
}

static gboolean
reject_unasked (GHashTable *agencies, const char *key, const char *field, GError **error)
{
  g_autofree const char **keys = (const char **)g_hash_table_get_keys_as_array (agencies, NULL);
  const char *nearest = safeguard_nearest (key, keys);

  return safeguard_audit_reject_unasked (
      field, nearest != NULL ? g_hash_table_lookup (agencies, nearest) : NULL, error);
}

/* A misspelt name must not become a second agency, and leave the first one missing. */
static gboolean
check_agencies (State *self, const SafeguardContext *context, SafeguardEvent *event, GError **error)
{
  SafeguardAuditEventType type = safeguard_audit_event_get_type_of (event);
  const char *field = safeguard_audit_get_agency_field (type);
  GHashTable *agencies = peek_agencies (self, context);
  g_autoptr (GPtrArray) names = safeguard_audit_event_list_agencies (event);
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, g_free, NULL);
  guint n_agencies = g_hash_table_size (agencies);

  if (field != NULL && names->len == 0)
    return safeguard_field_error (error, SAFEGUARD_ERROR_MISSING_KEY, field, NULL,
                                  "the field is required");
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *key = find_key (self, event, names->pdata[i]);

      if (*key == '\0' || !g_hash_table_add (seen, g_strdup (key)))
        return safeguard_field_error_with_remedy (
            error, SAFEGUARD_ERROR_WRONG_VALUE, field,
            "Give each agency a different name. For a school, you can add its reference number.",
            "agency %u %s", i + 1, *key == '\0' ? "has no name" : "is already in the list");
      if (g_hash_table_contains (agencies, key))
        continue;
      if (type != SAFEGUARD_AUDIT_RETURN_REQUESTED)
        return reject_unasked (agencies, key, field, error);
      if (++n_agencies > SAFEGUARD_AUDIT_MAX_AGENCIES)
        return safeguard_audit_reject_size (error);
    }

  return TRUE;
}

/* --- the other checks */

static gboolean
check_due (SafeguardEvent *event, GError **error)
{
  const char *text = safeguard_event_peek_particular (event, "due");
  SafeguardMoment due;

  return text == NULL || !safeguard_moment_parse (text, NULL, &due, NULL)
         || due.day >= safeguard_event_get_day_number (event)
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_WRONG_VALUE, "due",
             "Check the due date. If the request was made earlier, give that date in 'at'.",
             "the due date is before the date of the request");
}

static gboolean
check_moderation (const SafeguardAuditScheme *scheme, SafeguardEvent *event, GError **error)
{
  if (safeguard_audit_event_get_type_of (event) != SAFEGUARD_AUDIT_MODERATED
      || g_strcmp0 (safeguard_event_peek_particular (event, "agree-rest"), "true") == 0)
    return TRUE;
  SAFEGUARD_NODE_FOREACH (field, safeguard_event_peek_payload (event, NULL))
    if (safeguard_audit_scheme_find_standard (scheme, field->key) != NULL)
      return TRUE;

  return safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_MISSING_KEY, "agree-rest",
      "Give at least one grade, or confirm that the agency's other grades are agreed.",
      "no grade has been given or agreed");
}

static gboolean
has_later_steps (const GPtrArray *events)
{
  guint n = 0;

  for (guint i = 0; i < events->len; i++)
    n += !g_str_equal (safeguard_event_get_event_type (events->pdata[i]), SAFEGUARD_EVENT_STEP_DONE)
         && !safeguard_event_names_action (events->pdata[i])
         && !safeguard_event_is_note (events->pdata[i]);

  return n > 1;
}

/* A change to the standards or grades must not lose a grade that counts now. */
static gboolean
check_opening (const SafeguardContext *context,
               SafeguardEvent *event,
               SafeguardEvent *replaced,
               GError **error)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  SafeguardEvent *first = safeguard_audit_find_opened (events);

  if (first != NULL && first != replaced)
    return event == NULL || safeguard_audit_reject_second_opening (error);
  if (event == NULL)
    return !has_later_steps (events)
           || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                                 "Correct it instead.",
                                                 "the audit's other events depend on this one");

  g_autoptr (SafeguardAuditScheme) scheme
      = safeguard_audit_read_scheme (context->policy, event, error);
  const State *before = peek_state (context, NULL);

  for (guint i = 0; scheme != NULL && before != NULL && i < events->len; i++)
    if (safeguard_audit_check_grades (before->scheme, events->pdata[i], NULL)
        && !safeguard_audit_check_grades (scheme, events->pdata[i], error))
      return safeguard_error_blame_other_event (error, events->pdata[i]);

  return scheme != NULL;
}

gboolean
safeguard_audit_check (const SafeguardContext *context,
                       SafeguardEvent *event,
                       SafeguardEvent *replaced,
                       GError **error)
{
  if (safeguard_audit_event_get_type_of (event != NULL ? event : replaced)
      == SAFEGUARD_AUDIT_OPENED)
    return check_opening (context, event, replaced, error);

  State *self = event != NULL ? peek_state (context, error) : *context->state;

  if (event != NULL
      && (self == NULL || !check_agencies (self, context, event, error) || !check_due (event, error)
          || !check_moderation (self->scheme, event, error)))
    return FALSE;
  if (self != NULL && replaced != NULL)
    {
      peek_agencies (self, context);
      count_agencies (self, replaced, -1);
    }

  return TRUE;
}
