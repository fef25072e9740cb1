/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that packs add to a partnership's record, such as a scorecard figure. */
#include "safeguard-partnership-internal.h"

#include "safeguard-name-key-private.h"
#include "safeguard-policy-processes-private.h"

#define TYPES "safeguard-partnership-events"
/* A work plan covers a year, so an older report is about an earlier plan. */
#define WORK_PLAN_DAYS 365

/* The types borrow from layers that the policy keeps. Returns NULL only with an error. */
static const GPtrArray *
peek_types (const SafeguardContext *context, GError **error)
{
  GObject *owner = G_OBJECT (context->policy);

  if (g_object_get_data (owner, TYPES) == NULL)
    {
      g_autoptr (SafeguardPolicy) policy = safeguard_policy_with_processes (context->policy, error);
      /* Any error was reported when the policy was compiled. */
      g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

      if (policy == NULL)
        return NULL;

      GPtrArray *types
          = safeguard_typed_events_read_partnership (safeguard_policy_peek_layers (policy), log);

      for (guint i = types->len; i-- > 0;)
        if (((const SafeguardTypedEvent *)types->pdata[i])->adds_to != NULL)
          g_ptr_array_remove_index (types, i);
      /* Another thread may have been quicker. */
      if (!g_object_replace_data (owner, TYPES, NULL, types, (GDestroyNotify)g_ptr_array_unref,
                                  NULL))
        g_ptr_array_unref (types);
    }

  return g_object_get_data (owner, TYPES);
}

static const SafeguardTypedEvent *
find_type (const SafeguardContext *context, const char *id)
{
  const GPtrArray *types = peek_types (context, NULL);

  return types != NULL ? safeguard_typed_events_find (types, id) : NULL;
}

SafeguardFields *
safeguard_pack_events_describe (const SafeguardContext *context, const char *type)
{
  const SafeguardTypedEvent *typed = find_type (context, type);

  if (typed == NULL)
    return NULL;

  SafeguardFields *fields = safeguard_fields_for (typed->id, typed->name);

  safeguard_fields_add_typed (fields, typed);

  return fields;
}

void
safeguard_pack_events_add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  const GPtrArray *types = peek_types (context, NULL);

  for (guint i = 0; types != NULL && i < types->len; i++)
    g_strv_builder_add (out, ((const SafeguardTypedEvent *)types->pdata[i])->id);
}

gboolean
safeguard_pack_events_evaluate (SafeguardResult *result, const GPtrArray *events, GError **error)
{
  const GPtrArray *types = peek_types (&result->context, error);

  for (guint i = 0; types != NULL && i < types->len; i++)
    {
      const SafeguardTypedEvent *type = types->pdata[i];
      GPtrArray *own = g_ptr_array_new ();

      for (guint j = 0; j < events->len; j++)
        if (g_str_equal (safeguard_event_get_event_type (events->pdata[j]), type->id))
          g_ptr_array_add (own, events->pdata[j]);
      safeguard_typed_entries_read (result, type, own);
    }

  return types != NULL;
}

gboolean
safeguard_pack_events_include (SafeguardResult *result, SafeguardEvent *event, const char **duty)
{
  const SafeguardTypedEvent *type
      = find_type (&result->context, safeguard_event_get_event_type (event));

  if (type == NULL)
    return FALSE;
  *duty = NULL;
  for (guint i = 0; *duty == NULL && i < type->n_fields; i++)
    {
      const char *choice = safeguard_event_peek_particular (event, type->fields[i].id);

      *duty = choice != NULL ? safeguard_node_say (type->fields[i].completes, choice) : NULL;
    }

  return TRUE;
}

void
safeguard_pack_events_check_work_plans (SafeguardPlan *plan)
{
  const SafeguardContext *context = &plan->result->context;
  const SafeguardTypedEvent *type = find_type (context, "subgroup-reported");
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);

  for (guint i = events->len; type != NULL && i-- > 0;)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *group = safeguard_event_peek_particular (event, "group");
      const char *typed = safeguard_event_peek_particular (event, "on-track");
      int answer = typed != NULL ? safeguard_word_to_answer (typed) : -1;
      SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

      if (!g_str_equal (safeguard_event_get_event_type (event), type->id) || group == NULL
          || answer < 0 || day + WORK_PLAN_DAYS < context->at.day)
        continue;

      gboolean is_latest = g_hash_table_add (seen, (gpointer)group);

      if (!is_latest || answer != 0)
        continue;

      const SafeguardNode *field
          = safeguard_node_get (safeguard_node_get (type->node, "fields"), "group");
      const char *name = safeguard_node_say (safeguard_node_get (field, "choices"), group);
      g_autofree char *date = safeguard_day_number_to_text (day);
      g_autofree char *notice = g_strdup_printf (
          "%s: the work plan was not on track on %s. Agree what needs to change.",
          name != NULL ? name : group, date);

      safeguard_summary_add_notice (&plan->answer, notice);
    }
}
