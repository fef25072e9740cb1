/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of an audit. */
#include "safeguard-kind-audit-private.h"

#include "safeguard-checklist-item-private.h"

static const SafeguardItemState request_states[] = {
    [SAFEGUARD_AUDIT_REQUEST_WAITING] = SAFEGUARD_ITEM_STATE_DUE,
    [SAFEGUARD_AUDIT_REQUEST_OVERDUE] = SAFEGUARD_ITEM_STATE_OVERDUE,
    [SAFEGUARD_AUDIT_REQUEST_LAPSED] = SAFEGUARD_ITEM_STATE_NOT_RECORDED,
    [SAFEGUARD_AUDIT_REQUEST_RECEIVED] = SAFEGUARD_ITEM_STATE_DONE,
    [SAFEGUARD_AUDIT_REQUEST_RECEIVED_LATE] = SAFEGUARD_ITEM_STATE_DONE,
    [SAFEGUARD_AUDIT_REQUEST_EXCUSED] = SAFEGUARD_ITEM_STATE_NOT_NEEDED,
};

/* The id is the act, followed by @suffix unless that is NULL. The item is done if @event is given.
 */
static void
add_item (GPtrArray *out,
          SafeguardAuditEventType act,
          const char *suffix,
          SafeguardEvent *event,
          SafeguardItemParts parts)
{
  g_autofree char *id = g_strjoin ("/", safeguard_audit_event_types[act], suffix, NULL);

  parts.id = id;
  parts.act = safeguard_audit_event_types[act];
  parts.subject_field = safeguard_audit_get_agency_field (act);
  parts.done = safeguard_audit_get_day (event);
  if (event != NULL)
    parts.state = SAFEGUARD_ITEM_STATE_DONE;
  g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
}

static void
add_start (const SafeguardAudit *audit, GPtrArray *out)
{
  const SafeguardAuditRequest *first
      = audit != NULL && audit->returns->len > 0 ? audit->returns->pdata[0] : NULL;

  add_item (out, SAFEGUARD_AUDIT_OPENED, NULL, audit != NULL ? audit->scheme->opened : NULL,
            (SafeguardItemParts){
                .name = "Open the audit", .section = "Start", .state = SAFEGUARD_ITEM_STATE_DUE});
  add_item (out, SAFEGUARD_AUDIT_RETURN_REQUESTED, NULL, first != NULL ? first->asked : NULL,
            (SafeguardItemParts){.name = "Ask agencies for their returns",
                                 .section = "Start",
                                 .state = audit == NULL   ? SAFEGUARD_ITEM_STATE_LATER
                                          : first == NULL ? SAFEGUARD_ITEM_STATE_DUE
                                                          : SAFEGUARD_ITEM_STATE_NOT_RECORDED});
}

static void
add_request (GPtrArray *out,
             SafeguardAuditEventType act,
             const char *suffix,
             const char *name,
             const SafeguardAuditRequest *request)
{
  add_item (out, act, suffix, request->received,
            (SafeguardItemParts){
                .name = name,
                .section = act == SAFEGUARD_AUDIT_RETURN_RECEIVED ? "Returns" : "More evidence",
                .state = request_states[request->state],
                .who = request->agency->name,
                .due = request->due,
                .subject = request->agency->name});
}

static void
add_requests (const SafeguardAudit *audit, GPtrArray *out)
{
  for (guint i = 0; i < audit->returns->len; i++)
    {
      const SafeguardAuditRequest *request = audit->returns->pdata[i];
      g_autofree char *name = g_strconcat ("Return from ", request->agency->name, NULL);

      add_request (out, SAFEGUARD_AUDIT_RETURN_RECEIVED, request->agency->key, name, request);
    }
  for (guint i = 0; i < audit->evidence->len; i++)
    {
      const SafeguardAuditRequest *request = audit->evidence->pdata[i];
      g_autofree char *suffix
          = g_strjoin ("/", request->agency->key, safeguard_event_get_id (request->asked), NULL);
      g_autofree char *from = g_strconcat ("Evidence from ", request->agency->name, NULL);
      g_autofree char *name = g_strjoin (
          ": ", from, request->standard != NULL ? request->standard->provision->name : NULL, NULL);

      add_request (out, SAFEGUARD_AUDIT_EVIDENCE_RECEIVED, suffix, name, request);
    }
}

static SafeguardItemState
find_moderation_state (const SafeguardAudit *audit, const SafeguardAuditAgency *agency)
{
  if (agency->request.state == SAFEGUARD_AUDIT_REQUEST_EXCUSED)
    return SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  if (audit->signed_off != NULL)
    return SAFEGUARD_ITEM_STATE_NOT_RECORDED;

  return agency->request.received != NULL && agency->open_evidence->len == 0
             ? SAFEGUARD_ITEM_STATE_DUE
             : SAFEGUARD_ITEM_STATE_LATER;
}

static void
add_moderation (const SafeguardAudit *audit, GPtrArray *out)
{
  for (guint i = 0; i < audit->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = audit->agencies->pdata[i];
      g_autofree char *name = g_strconcat ("Moderate the return from ", agency->name, NULL);

      add_item (out, SAFEGUARD_AUDIT_MODERATED, agency->key,
                agency->is_moderated ? agency->moderation : NULL,
                (SafeguardItemParts){.name = name,
                                     .section = "Moderation",
                                     .state = find_moderation_state (audit, agency),
                                     .who = audit->scheme->overseer,
                                     .subject = agency->name});
    }
}

void
safeguard_audit_add_checklist (const SafeguardAudit *audit, GPtrArray *out)
{
  add_start (audit, out);
  if (audit != NULL)
    {
      add_requests (audit, out);
      add_moderation (audit, out);
    }
  add_item (out, SAFEGUARD_AUDIT_SIGNED_OFF, NULL, audit != NULL ? audit->signed_off : NULL,
            (SafeguardItemParts){.name = "Sign off the audit",
                                 .section = "Sign-off",
                                 .state = audit != NULL && safeguard_audit_is_ready (audit)
                                              ? SAFEGUARD_ITEM_STATE_DUE
                                              : SAFEGUARD_ITEM_STATE_LATER,
                                 .who = audit != NULL ? audit->scheme->overseer : NULL});
}
