/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of an audit. */
#include "safeguard-audit-internal.h"

#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-step-private.h"

/* Why an event ends an item that it does not complete. */
static const char *const endings[SAFEGUARD_AUDIT_UNKNOWN_EVENT] = {
    [SAFEGUARD_AUDIT_EXCUSED] = "The agency was excused.",
    [SAFEGUARD_AUDIT_RETURN_RECEIVED] = "A return has already been received.",
    [SAFEGUARD_AUDIT_SIGNED_OFF] = "The audit has been signed off.",
};

typedef struct
{
  SafeguardPlan *plan;
  const SafeguardAudit *audit; /* NULL until it is opened */
} Checklist;

/* (transfer full) */
static char *
make_label (const Checklist *self,
            SafeguardAuditEventType act,
            const char *key,
            const char *agencies)
{
  return safeguard_plan_word_step (self->plan, safeguard_audit_event_types[act], key,
                                   (const char *const[]){"{agency}", agencies, NULL});
}

/* The id is the act, followed by @suffix unless that is NULL. @agency is for the labels, and may be
 * NULL. @end is the event that completed or ended the item, or NULL. */
static void
add_item (const Checklist *self,
          SafeguardAuditEventType act,
          const char *suffix,
          const char *agency,
          SafeguardEvent *end,
          SafeguardItemParts parts)
{
  g_autofree char *id = safeguard_item_make_id (safeguard_audit_event_types[act], suffix, NULL);
  const char *overseer = self->audit != NULL && self->audit->scheme->overseer != NULL
                             ? self->audit->scheme->overseer
                             : "the business unit";
  const char *const values[] = {"{overseer}", overseer, "{agency}", agency, NULL};

  parts.id = id;
  parts.act = safeguard_audit_event_types[act];
  parts.subject_field = safeguard_audit_get_agency_field (act);
  /* The partnership chooses the dates, even if the standards are the model's. */
  parts.basis = parts.due != 0 ? SAFEGUARD_BASIS_LOCAL : SAFEGUARD_BASIS_MODEL;
  parts.why = self->plan->answer.why;
  parts.why_source = self->plan->answer.why_source;
  if (end != NULL)
    {
      SafeguardAuditEventType type = safeguard_audit_event_get_type_of (end);

      parts.ended_by = safeguard_event_get_id (end);
      parts.state = type == act                       ? SAFEGUARD_ITEM_STATE_DONE
                    : type == SAFEGUARD_AUDIT_EXCUSED ? SAFEGUARD_ITEM_STATE_NOT_NEEDED
                                                      : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      parts.done = type == act ? safeguard_event_get_day_number (end) : 0;
      parts.ended_because = type == act ? NULL : endings[type];
    }

  const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (
      safeguard_plan_add_worded (self->plan, parts.act, values, parts));
  GPtrArray *steps = self->plan->answer.steps;

  /* An agency is responsible for its return, but the summary speaks to whoever collects it. */
  if (end != NULL || parts.who == NULL || g_strcmp0 (item->who, item->subject) != 0)
    return;
  g_ptr_array_add (steps, safeguard_summary_step_new (item->to_do_label, overseer, NULL, 0, NULL));
  SAFEGUARD_SUMMARY_STEP (steps->pdata[steps->len - 1])->checklist_id = g_strdup (id);
}

static void
add_start (const Checklist *self)
{
  const SafeguardAudit *audit = self->audit;
  SafeguardEvent *end = audit != NULL ? audit->signed_off : NULL;

  if (audit != NULL && audit->returns->len > 0)
    {
      const SafeguardAuditRequest *first = audit->returns->pdata[0];

      end = first->asked != NULL ? first->asked : first->received;
    }
  add_item (self, SAFEGUARD_AUDIT_OPENED, NULL, NULL, audit != NULL ? audit->scheme->opened : NULL,
            (SafeguardItemParts){.section = "Start", .state = SAFEGUARD_ITEM_STATE_DUE});
  add_item (self, SAFEGUARD_AUDIT_RETURN_REQUESTED, NULL, NULL, end,
            (SafeguardItemParts){.section = "Start",
                                 .state = audit == NULL ? SAFEGUARD_ITEM_STATE_LATER
                                                        : SAFEGUARD_ITEM_STATE_DUE});
}

/* --- returns and evidence */

/* The open requests of one type that share a step of the summary. */
typedef struct
{
  char *id, *label;
  char *by; /* NULL unless their dates differ */
  const SafeguardAuditRequest *first;
} Group;

static void
group_clear (Group *self)
{
  g_free (self->id);
  g_free (self->label);
  g_free (self->by);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Group, group_clear)

static Group
make_group (const Checklist *self,
            SafeguardAuditEventType act,
            const GPtrArray *requests,
            SafeguardAuditRequestState state)
{
  gboolean is_late = state == SAFEGUARD_AUDIT_REQUEST_OVERDUE;
  g_autoptr (GPtrArray) open = safeguard_audit_list_open (requests);
  g_autoptr (GPtrArray) members = g_ptr_array_new ();

  for (guint i = 0; i < open->len; i++)
    if (((const SafeguardAuditRequest *)open->pdata[i])->state == state)
      g_ptr_array_add (members, open->pdata[i]);
  if (members->len < 2)
    return (Group){NULL};

  const SafeguardAuditRequest *last = members->pdata[members->len - 1];
  g_autofree char *names = safeguard_audit_name_agencies (members);
  Group group = {.id = safeguard_item_make_id (safeguard_audit_event_types[act],
                                               is_late ? "overdue" : NULL, NULL),
                 .label = make_label (self, act, is_late ? "chase-all" : "do-all", names),
                 .first = members->pdata[0]};

  if (group.first->due != last->due)
    {
      g_autofree char *date = safeguard_day_number_to_text (group.first->due);

      group.by = g_strdup_printf (
          is_late ? "today: the first was due on %s" : "by %s, when the first is due", date);
    }

  return group;
}

/* From a due date to the clock that @act meets. (transfer container) */
static GHashTable *
index_clocks (GListModel *clocks, SafeguardAuditEventType act)
{
  GHashTable *by_date = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);

      if (clock->dates.due.day != 0
          && g_str_equal (clock->rule->met_by[0], safeguard_audit_event_types[act]))
        g_hash_table_insert (by_date, GUINT_TO_POINTER (clock->dates.due.day), clock);
    }

  return by_date;
}

static SafeguardEvent *
find_end (const SafeguardAudit *audit, const SafeguardAuditRequest *request)
{
  if (request->state == SAFEGUARD_AUDIT_REQUEST_LAPSED)
    return audit->signed_off;

  return request->state == SAFEGUARD_AUDIT_REQUEST_EXCUSED ? request->excused : request->received;
}

static void
add_request (const Checklist *self,
             SafeguardAuditEventType act,
             const SafeguardAuditRequest *request,
             const Group *group,
             SafeguardClock *clock)
{
  gboolean is_return = act == SAFEGUARD_AUDIT_RETURN_RECEIVED;
  gboolean is_late = request->state == SAFEGUARD_AUDIT_REQUEST_OVERDUE;
  const char *asked = request->asked != NULL ? safeguard_event_get_id (request->asked) : NULL;
  g_autofree char *suffix = g_strjoin ("/", request->agency->key, is_return ? NULL : asked, NULL);
  g_autofree char *from
      = g_strjoin (": ", request->agency->name,
                   request->standard != NULL ? request->standard->provision->name : NULL, NULL);
  g_autofree char *to_do = make_label (self, act, is_late ? "chase" : "do", from);
  gboolean is_missing_return = is_return && safeguard_audit_request_is_open (request);
  gboolean is_due = request->due != 0 && request->due <= self->plan->result->context.at.day;

  /* The headline already names the agencies whose returns are missing. */
  self->plan->is_statement |= is_missing_return && is_due;
  self->plan->is_verdict |= is_missing_return;

  SafeguardItemParts parts
      = {.to_do_label = to_do,
         .section = is_return ? "Returns" : "More evidence",
         .state = is_late ? SAFEGUARD_ITEM_STATE_OVERDUE : SAFEGUARD_ITEM_STATE_DUE,
         .who = request->agency->name,
         .due = request->due,
         .clock = clock,
         .started_by = asked,
         .subject = request->agency->name,
         .detail = request->standard != NULL ? request->standard->field : NULL,
         .detail_field = "standard",
         .group = group->id,
         .group_label = to_do};

  /* The summary shows only the first request of a group, so that one describes them all. */
  if (request == group->first)
    {
      parts.group_label = group->label;
      parts.by = group->by;
    }
  add_item (self, act, suffix, from, find_end (self->audit, request), parts);
}

static void
add_requests (const Checklist *self, SafeguardAuditEventType act, const GPtrArray *requests)
{
  g_autoptr (GListModel) clocks
      = safeguard_ruling_get_clocks (SAFEGUARD_RULING (self->plan->result));
  g_autoptr (GHashTable) by_date = index_clocks (clocks, act);
  g_auto (Group) late = make_group (self, act, requests, SAFEGUARD_AUDIT_REQUEST_OVERDUE);
  g_auto (Group) waiting = make_group (self, act, requests, SAFEGUARD_AUDIT_REQUEST_WAITING);

  for (guint i = 0; i < requests->len; i++)
    {
      const SafeguardAuditRequest *request = requests->pdata[i];

      add_request (self, act, request,
                   request->state == SAFEGUARD_AUDIT_REQUEST_OVERDUE ? &late : &waiting,
                   g_hash_table_lookup (by_date, GUINT_TO_POINTER (request->due)));
    }
}

/* --- moderation and sign-off */

static gboolean
can_moderate (const SafeguardAuditAgency *agency)
{
  return safeguard_audit_agency_needs_moderation (agency) && agency->open_evidence->len == 0;
}

/* NULL unless several returns can be moderated. (transfer full) */
static char *
ask_to_moderate_all (const Checklist *self)
{
  const SafeguardAudit *audit = self->audit;
  g_autoptr (GPtrArray) ready = g_ptr_array_new ();

  for (guint i = 0; i < audit->agencies->len; i++)
    if (can_moderate (audit->agencies->pdata[i]))
      g_ptr_array_add (ready, &((SafeguardAuditAgency *)audit->agencies->pdata[i])->request);

  g_autofree char *names = safeguard_audit_name_agencies (ready);

  return ready->len > 1 ? make_label (self, SAFEGUARD_AUDIT_MODERATED, "do-all", names) : NULL;
}

static void
add_moderation (const Checklist *self)
{
  const SafeguardAudit *audit = self->audit;
  g_autofree char *all = ask_to_moderate_all (self);

  for (guint i = 0; i < audit->agencies->len; i++)
    {
      const SafeguardAuditAgency *agency = audit->agencies->pdata[i];
      SafeguardEvent *end = agency->request.state == SAFEGUARD_AUDIT_REQUEST_EXCUSED
                                ? agency->request.excused
                                : audit->signed_off;

      add_item (self, SAFEGUARD_AUDIT_MODERATED, agency->key, agency->name,
                agency->is_moderated ? agency->moderation : end,
                (SafeguardItemParts){.section = "Moderation",
                                     .state = can_moderate (agency) ? SAFEGUARD_ITEM_STATE_DUE
                                                                    : SAFEGUARD_ITEM_STATE_LATER,
                                     .subject = agency->name,
                                     .group = "moderation",
                                     .group_label = all});
    }
}

void
safeguard_audit_propose (const SafeguardAudit *audit, SafeguardPlan *plan)
{
  const Checklist self = {plan, audit};

  if (audit != NULL)
    safeguard_ruling_fill_summary (
        safeguard_result_find_part (plan->result, SAFEGUARD_TYPE_AUDIT_RULING), &plan->answer);
  else if (safeguard_history_get_events (plan->result->context.history)->len > 0)
    safeguard_summary_add_notice (
        &plan->answer,
        "The other events are not counted, because 'opened' is missing or has a later date.");
  add_start (&self);
  if (audit != NULL)
    {
      add_requests (&self, SAFEGUARD_AUDIT_RETURN_RECEIVED, audit->returns);
      add_requests (&self, SAFEGUARD_AUDIT_EVIDENCE_RECEIVED, audit->evidence);
      add_moderation (&self);
    }
  add_item (&self, SAFEGUARD_AUDIT_SIGNED_OFF, NULL, NULL, audit != NULL ? audit->signed_off : NULL,
            (SafeguardItemParts){.section = "Sign-off",
                                 .state = audit != NULL && safeguard_audit_is_ready (audit)
                                              ? SAFEGUARD_ITEM_STATE_DUE
                                              : SAFEGUARD_ITEM_STATE_LATER});
  safeguard_plan_sort_worded (plan, 0);
  plan->closes_when_done = audit != NULL && audit->signed_off != NULL;
}
