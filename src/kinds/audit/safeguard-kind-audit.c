/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The kind of record "audit": one round of a section 11 or section 175 audit. */
#include "safeguard-audit-internal.h"

#include "area/safeguard-area-event-private.h"
#include "kinds/common/safeguard-case-events-private.h"
#include "safeguard-policy-private.h"

#define MAX_EVENTS 100000

static SafeguardDayNumber
find_day (const GPtrArray *events, SafeguardDayNumber otherwise)
{
  SafeguardEvent *opened = safeguard_audit_find_opened (events);

  return opened != NULL ? safeguard_event_get_day_number (opened) : otherwise;
}

static void
add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  for (guint i = 0; safeguard_audit_event_types[i] != NULL; i++)
    g_strv_builder_add (out, safeguard_audit_event_types[i]);
}

static void
skip (SafeguardEvent *event, GError *error, gpointer result)
{
  SafeguardAuditEventType type = safeguard_audit_event_get_type_of (event);
  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  /* A faulty field is named as in an error. An entry that is only out of order gets its title. */
  if (type == SAFEGUARD_AUDIT_UNKNOWN_EVENT || issue == NULL
      || (safeguard_issue_get_path (issue) != NULL
          && safeguard_issue_get_code (issue) != SAFEGUARD_ERROR_UNKNOWN_ACTOR))
    {
      safeguard_result_skip_event (result, event, &error);
      return;
    }
  safeguard_result_take_warning (
      result,
      g_strdup_printf ("Check the entry '%s' (%s). It is not counted, because %s.",
                       safeguard_audit_get_event_title (type), safeguard_event_get_id (event),
                       safeguard_issue_get_message (issue)));
  g_error_free (error);
}

static gboolean
evaluate (const SafeguardContext *context, SafeguardResult *result, GError **error)
{
  SafeguardEvent *opened
      = safeguard_audit_find_opened (safeguard_history_get_events (context->history));

  if (opened == NULL)
    return TRUE;

  SafeguardAuditScheme *scheme = safeguard_audit_read_scheme (context->policy, opened, error);

  if (scheme == NULL)
    return safeguard_error_name_event (error, "opened", safeguard_event_get_id (opened));

  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);
  SafeguardAudit *audit
      = safeguard_audit_new (scheme, events, context->at.day, skip, result, error);

  if (audit == NULL)
    return FALSE;
  safeguard_result_take_part (
      result, safeguard_audit_ruling_new (
                  audit, context->id, safeguard_policy_peek_layers (context->policy),
                  safeguard_policy_peek_timescales (context->policy), context->at));

  return TRUE;
}

/* NULL until the audit is opened. */
static const SafeguardAudit *
peek_audit (SafeguardResult *result)
{
  SafeguardRuling *part = safeguard_result_find_part (result, SAFEGUARD_TYPE_AUDIT_RULING);

  return part != NULL ? safeguard_audit_ruling_peek_audit (part) : NULL;
}

/* --- next steps */

/* Makes @names, which may have repeats, the choices of @field. */
static void
offer_agencies (SafeguardField *field, const GPtrArray *names)
{
  field->type
      = field->type == SAFEGUARD_FIELD_TEXTS ? SAFEGUARD_FIELD_CHOICES : SAFEGUARD_FIELD_CHOICE;
  field->choices = g_ptr_array_new_with_free_func (g_free);
  field->choice_titles = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < names->len; i++)
    safeguard_field_add_choice (field, names->pdata[i], NULL);
}

/* The agencies of the open items that @type completes. (transfer container) */
static GPtrArray *
list_agencies (SafeguardResult *result, SafeguardAuditEventType type)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->ranked;
  GPtrArray *names = g_ptr_array_new ();

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (safeguard_item_parts_is_open (item)
          && g_strcmp0 (item->act, safeguard_audit_event_types[type]) == 0)
        g_ptr_array_add (names, (gpointer)item->subject);
    }

  return names;
}

/* The step is about one of @agencies, unless that is NULL. */
static void
add_step (SafeguardResult *result,
          SafeguardAuditEventType type,
          const GPtrArray *agencies,
          GPtrArray *out)
{
  if (agencies != NULL && agencies->len == 0)
    return;

  const SafeguardAudit *audit = peek_audit (result);
  g_autoptr (SafeguardFields) fields = safeguard_audit_fields_new (audit->scheme, type);

  if (agencies != NULL)
    offer_agencies (safeguard_fields_find (fields, safeguard_audit_get_agency_field (type)),
                    agencies);
  safeguard_result_add_step (result, out, fields, NULL);
}

static void
add_steps (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  const SafeguardAudit *audit = peek_audit (result);

  if (audit == NULL)
    return;

  g_autoptr (GPtrArray) returns = list_agencies (result, SAFEGUARD_AUDIT_RETURN_RECEIVED);
  g_autoptr (GPtrArray) evidence = list_agencies (result, SAFEGUARD_AUDIT_EVIDENCE_RECEIVED);
  g_autoptr (GPtrArray) to_moderate = list_agencies (result, SAFEGUARD_AUDIT_MODERATED);
  g_autoptr (GPtrArray) open = g_ptr_array_copy (returns, NULL, NULL);
  g_autoptr (GPtrArray) received = g_ptr_array_new ();

  g_ptr_array_extend (open, evidence, NULL, NULL);
  for (guint i = 0; audit->signed_off == NULL && i < audit->returns->len; i++)
    {
      const SafeguardAuditRequest *request = audit->returns->pdata[i];

      if (request->received != NULL)
        g_ptr_array_add (received, (gpointer)request->agency->name);
    }
  add_step (result, SAFEGUARD_AUDIT_RETURN_RECEIVED, returns, out);
  add_step (result, SAFEGUARD_AUDIT_EVIDENCE_RECEIVED, evidence, out);
  add_step (result, SAFEGUARD_AUDIT_REMINDER_SENT, open, out);
  add_step (result, SAFEGUARD_AUDIT_MODERATED, to_moderate, out);
  add_step (result, SAFEGUARD_AUDIT_EVIDENCE_REQUESTED, received, out);
  if (audit->signed_off == NULL)
    add_step (result, SAFEGUARD_AUDIT_RETURN_REQUESTED, NULL, out);
  add_step (result, SAFEGUARD_AUDIT_EXCUSED, returns, out);
}

static void
propose (const SafeguardContext *context, SafeguardResult *result, SafeguardPlan *plan)
{
  safeguard_audit_propose (peek_audit (result), plan);
}

static void
add_tables (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  if (peek_audit (result) != NULL)
    safeguard_audit_add_tables (peek_audit (result), out);
}

const SafeguardKind safeguard_kind_audit = {
    .name = "audit",
    .has_recommendations = TRUE,
    .max_events = MAX_EVENTS,
    .find_day = find_day,
    .describe = safeguard_audit_describe,
    .add_types = add_types,
    .check = safeguard_audit_check,
    .free_state = safeguard_audit_free_state,
    .result_state_size = sizeof (SafeguardCommonState),
    .clear_result_state = safeguard_common_state_clear,
    .evaluate = evaluate,
    .add_steps = add_steps,
    .propose = propose,
    .add_tables = add_tables,
};
