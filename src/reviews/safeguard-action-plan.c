/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out the status of each action from the events. */
#include "safeguard-action-plan-private.h"

#include "safeguard-actors-partners-private.h"
#include "safeguard-agreed-date-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-text-private.h"

#define LEARNING_AND_ACTIONS "learning-and-actions"

/* --- references */

gboolean
safeguard_action_reference_equal (gconstpointer a, gconstpointer b)
{
  const char *one = safeguard_text_skip_spaces (a), *other = safeguard_text_skip_spaces (b);

  while (*one != '\0' && g_ascii_tolower (*one) == g_ascii_tolower (*other))
    {
      one = safeguard_text_skip_spaces (one + 1);
      other = safeguard_text_skip_spaces (other + 1);
    }

  return *one == '\0' && *other == '\0';
}

guint
safeguard_action_reference_hash (gconstpointer reference)
{
  guint hash = 0;

  for (const char *c = safeguard_text_skip_spaces (reference); *c != '\0';
       c = safeguard_text_skip_spaces (c + 1))
    hash = hash * 31 + (guchar)g_ascii_tolower (*c);

  return hash;
}

gboolean
safeguard_action_reject_unknown (GError **error)
{
  return safeguard_error_set_advised (error, SAFEGUARD_ERROR_UNKNOWN_ENTRY,
                                      "no agreed action has this reference",
                                      "Check the reference, or record the agreed action first.");
}

gboolean
safeguard_action_reject_repeated (GError **error)
{
  return safeguard_error_set_advised (
      error, SAFEGUARD_ERROR_DUPLICATE_ID, "another action already has this reference",
      "Use a new reference. To change an owner or a due date, record a change to the action.");
}

/* --- events */

gboolean
safeguard_event_read_day (SafeguardEvent *event,
                          const char *name,
                          SafeguardDayNumber *out,
                          GError **error)
{
  const char *text = safeguard_event_peek_particular (event, name);
  SafeguardMoment moment;

  if (text == NULL)
    return TRUE;
  if (!safeguard_moment_parse (text, NULL, &moment, NULL))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, NULL,
                           "'%s' is not a valid date", name);
      return FALSE;
    }
  *out = moment.day;

  return TRUE;
}

/* @place is unchanged if @event has no field @name. */
static void
read_text (SafeguardActionPlan *self, SafeguardEvent *event, const char *name, const char **place)
{
  const char *text = safeguard_event_peek_particular (event, name);

  if (text != NULL && *text != '\0')
    *place = g_string_chunk_insert (self->texts, text);
}

static gboolean
read_owner_and_due (SafeguardActionPlan *self,
                    SafeguardPlanAction *action,
                    SafeguardEvent *event,
                    GError **error)
{
  const char *owner = NULL;

  if (!safeguard_event_read_day (event, "due", &action->due, error))
    return FALSE;
  if (action->first_due == 0)
    action->first_due = action->due;
  read_text (self, event, "owner", &owner);
  read_text (self, event, "priority", &action->priority);
  /* An id is shown as its name. Anything else stays as it was typed. */
  if (owner != NULL)
    action->owner
        = self->actors != NULL ? safeguard_actors_name_member (self->actors, owner) : owner;

  return TRUE;
}

static void
set_status (SafeguardActionPlan *self, SafeguardPlanAction *action, SafeguardPlanStatus status)
{
  action->status = status;
  action->is_returned = FALSE;
  action->reason = NULL;
  if (status < SAFEGUARD_PLAN_SIGNED_OFF)
    g_ptr_array_add (self->waiting[status], action);
}

/* A step that is entered after a later one gets its date, and does not move the action back. */
static void
advance (SafeguardActionPlan *self,
         SafeguardPlanAction *action,
         SafeguardPlanStatus status,
         SafeguardDayNumber day)
{
  SafeguardDayNumber *date = status == SAFEGUARD_PLAN_COMPLETED   ? &action->completed
                             : status == SAFEGUARD_PLAN_MODERATED ? &action->moderated
                                                                  : &action->signed_off;

  if (*date == 0)
    *date = day;
  if (status > action->status)
    set_status (self, action, status);
}

gboolean
safeguard_action_plan_agree (SafeguardActionPlan *self, SafeguardEvent *event, GError **error)
{
  SafeguardPlanAction *action = g_new0 (SafeguardPlanAction, 1);
  gboolean is_repeated;

  action->reference = "";
  read_text (self, event, "action", &action->reference);
  read_text (self, event, "what", &action->what);
  read_text (self, event, "item", &action->item);
  action->agreed = safeguard_event_peek_moment (event)->day;
  is_repeated = g_hash_table_contains (self->by_reference, action->reference);
  if (is_repeated || !read_owner_and_due (self, action, event, error))
    {
      g_free (action);
      return is_repeated ? safeguard_action_reject_repeated (error) : FALSE;
    }
  g_ptr_array_add (self->actions, action);
  g_hash_table_insert (self->by_reference, (char *)action->reference, action);
  action->status = SAFEGUARD_PLAN_OPEN;

  return TRUE;
}

static gboolean
moderate (SafeguardActionPlan *self,
          SafeguardPlanAction *action,
          SafeguardEvent *event,
          GError **error)
{
  const char *outcome = safeguard_event_peek_particular (event, "outcome");

  if (g_strcmp0 (outcome, "accepted") == 0)
    {
      advance (self, action, SAFEGUARD_PLAN_MODERATED, safeguard_event_peek_moment (event)->day);
      return TRUE;
    }
  if (g_strcmp0 (outcome, "returned") != 0)
    return safeguard_error_set_advised (error, SAFEGUARD_ERROR_WRONG_VALUE,
                                        "'outcome' must be accepted or returned",
                                        "Correct the event.");
  if (!read_owner_and_due (self, action, event, error))
    return FALSE;
  action->completed = action->moderated = action->signed_off = action->dropped = 0;
  set_status (self, action, SAFEGUARD_PLAN_OPEN);
  action->is_returned = TRUE;
  read_text (self, event, "reason", &action->reason);

  return TRUE;
}

/* Moves the actions that were at @from, and had been agreed by @day. */
static void
advance_all (SafeguardActionPlan *self,
             SafeguardPlanStatus from,
             SafeguardPlanStatus to,
             SafeguardDayNumber day)
{
  g_autoptr (GPtrArray) waiting = self->waiting[from];

  self->waiting[from] = g_ptr_array_new ();
  for (guint i = 0; i < waiting->len; i++)
    {
      SafeguardPlanAction *action = waiting->pdata[i];

      if (action->status == from && action->agreed <= day)
        advance (self, action, to, day);
      else if (action->status == from)
        g_ptr_array_add (self->waiting[from], action);
    }
}

/* Moderating or signing off the whole plan does not cover an action that is still open. */
static void
apply_to_plan (SafeguardActionPlan *self, SafeguardEvent *event)
{
  int act = safeguard_procedure_understand_act (self->procedure,
                                                safeguard_event_get_event_type (event), NULL);
  const char *id = act != SAFEGUARD_NO_ACT
                       ? safeguard_procedure_get_act (self->procedure, (guint)act)->id
                       : "";
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

  if (g_str_equal (id, "actions-completed"))
    advance_all (self, SAFEGUARD_PLAN_OPEN, SAFEGUARD_PLAN_COMPLETED, day);
  else if (g_str_equal (id, "action-plan-moderated"))
    advance_all (self, SAFEGUARD_PLAN_COMPLETED, SAFEGUARD_PLAN_MODERATED, day);
  else if (g_str_equal (id, "action-plan-signed-off"))
    {
      advance_all (self, SAFEGUARD_PLAN_COMPLETED, SAFEGUARD_PLAN_SIGNED_OFF, day);
      advance_all (self, SAFEGUARD_PLAN_MODERATED, SAFEGUARD_PLAN_SIGNED_OFF, day);
    }
}

gboolean
safeguard_action_plan_apply (SafeguardActionPlan *self, SafeguardEvent *event, GError **error)
{
  static const char *const types[] = {
      SAFEGUARD_PLAN_EVENT_CHANGED, SAFEGUARD_PLAN_EVENT_COMPLETED,  SAFEGUARD_PLAN_EVENT_MODERATED,
      SAFEGUARD_PLAN_EVENT_DROPPED, SAFEGUARD_PLAN_EVENT_SIGNED_OFF, NULL};
  const char *type = safeguard_event_get_event_type (event);
  const char *reference = safeguard_event_peek_particular (event, "action");
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  SafeguardPlanAction *action
      = reference != NULL ? g_hash_table_lookup (self->by_reference, reference) : NULL;

  /* An event about the whole plan covers only the actions that were agreed before it. */
  if (action != NULL && g_str_equal (type, SAFEGUARD_PLAN_EVENT_AGREED))
    g_ptr_array_add (self->waiting[SAFEGUARD_PLAN_OPEN], action);
  if (reference == NULL || !g_strv_contains (types, type))
    {
      if (reference == NULL && safeguard_procedure_lists_act (self->procedure, type))
        apply_to_plan (self, event);
      return TRUE;
    }
  if (action == NULL)
    return safeguard_action_reject_unknown (error);
  if (g_str_equal (type, SAFEGUARD_PLAN_EVENT_CHANGED))
    return read_owner_and_due (self, action, event, error);
  if (g_str_equal (type, SAFEGUARD_PLAN_EVENT_MODERATED))
    return moderate (self, action, event, error);
  if (g_str_equal (type, SAFEGUARD_PLAN_EVENT_COMPLETED))
    {
      advance (self, action, SAFEGUARD_PLAN_COMPLETED, day);
      safeguard_dated_text_add (&action->all_evidence, day,
                                safeguard_event_peek_particular (event, "evidence"));
      action->evidence = safeguard_dated_text_get (&action->all_evidence);
    }
  else if (g_str_equal (type, SAFEGUARD_PLAN_EVENT_SIGNED_OFF))
    advance (self, action, SAFEGUARD_PLAN_SIGNED_OFF, day);
  else if (action->status < SAFEGUARD_PLAN_SIGNED_OFF)
    {
      set_status (self, action, SAFEGUARD_PLAN_DROPPED);
      action->dropped = day;
      read_text (self, event, "reason", &action->reason);
    }

  return TRUE;
}

/* --- due dates */

static SafeguardClock *
start_clock (SafeguardActionPlan *self, const SafeguardPlanAction *action, gint64 at)
{
  g_autofree char *name = g_strconcat ("Action ", action->reference, NULL);
  SafeguardAgreedDate date
      = {.id = self->procedure != NULL ? SAFEGUARD_ACTION_TIMESCALE : "agreed-action",
         .name = name,
         .starts = SAFEGUARD_PLAN_EVENT_AGREED,
         .met_by = SAFEGUARD_PLAN_EVENT_COMPLETED,
         .owner = action->owner,
         .agreed = action->agreed,
         .due = action->due,
         .done = action->completed,
         .has_lapsed = action->status != SAFEGUARD_PLAN_OPEN && action->completed == 0};

  return safeguard_agreed_date_start_clock (&date, self->timescales, at);
}

void
safeguard_action_plan_start_clocks (SafeguardActionPlan *self, const SafeguardMoment *at)
{
  for (guint i = 0; i < self->actions->len; i++)
    if (((SafeguardPlanAction *)self->actions->pdata[i])->due != 0)
      g_ptr_array_add (self->clocks, start_clock (self, self->actions->pdata[i], at->instant));
}

/* --- the plan */

static void
free_action (gpointer action)
{
  safeguard_dated_text_clear (&((SafeguardPlanAction *)action)->all_evidence);
  g_free (action);
}

SafeguardActionPlan *
safeguard_action_plan_new (SafeguardProcedure *procedure,
                           const SafeguardActors *actors,
                           SafeguardTimescales *timescales)
{
  SafeguardActionPlan *self = g_new0 (SafeguardActionPlan, 1);

  self->procedure = procedure != NULL ? safeguard_procedure_ref (procedure) : NULL;
  self->actors = actors;
  self->timescales = timescales;
  self->actions = g_ptr_array_new_with_free_func (free_action);
  self->clocks = g_ptr_array_new_with_free_func (g_object_unref);
  self->by_reference
      = g_hash_table_new (safeguard_action_reference_hash, safeguard_action_reference_equal);
  self->texts = g_string_chunk_new (256);
  for (guint i = 0; i < G_N_ELEMENTS (self->waiting); i++)
    self->waiting[i] = g_ptr_array_new ();

  return self;
}

void
safeguard_action_plan_free (SafeguardActionPlan *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->waiting); i++)
    g_ptr_array_unref (self->waiting[i]);
  g_hash_table_unref (self->by_reference);
  g_string_chunk_free (self->texts);
  g_ptr_array_unref (self->clocks);
  g_ptr_array_unref (self->actions);
  g_clear_pointer (&self->procedure, safeguard_procedure_unref);
  g_free (self);
}

guint
safeguard_action_plan_count (const SafeguardActionPlan *self, SafeguardPlanStatus status)
{
  guint n = 0;

  for (guint i = 0; i < self->actions->len; i++)
    n += ((SafeguardPlanAction *)self->actions->pdata[i])->status == status;

  return n;
}

guint
safeguard_action_plan_count_unfinished (const SafeguardActionPlan *self)
{
  if (self->is_closed)
    return safeguard_action_plan_count (self, SAFEGUARD_PLAN_OPEN);

  return self->actions->len - safeguard_action_plan_count (self, SAFEGUARD_PLAN_SIGNED_OFF)
         - safeguard_action_plan_count (self, SAFEGUARD_PLAN_DROPPED);
}

SafeguardDayNumber
safeguard_action_plan_find_end (const SafeguardActionPlan *self)
{
  SafeguardDayNumber end = 0;

  for (guint i = 0; i < self->actions->len; i++)
    {
      const SafeguardPlanAction *action = self->actions->pdata[i];

      end = MAX (end,
                 MAX (self->is_closed ? action->completed : action->signed_off, action->dropped));
    }

  return end;
}

gboolean
safeguard_plan_action_is_overdue (const SafeguardPlanAction *self, SafeguardDayNumber today)
{
  return self->status == SAFEGUARD_PLAN_OPEN && self->due != 0 && self->due < today;
}

/* --- who is responsible */

/* Fills @out from the last right under `governance.rights` to @act on an action plan. */
static void
find_right (const SafeguardProcedure *procedure, const char *act, SafeguardPlanBody *out)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rights = safeguard_layers_collect (safeguard_procedure_peek_layers (procedure),
                                                        "governance.rights", log);

  for (guint i = rights->len; i > 0 && out->name == NULL; i--)
    {
      const SafeguardRule *right = &g_array_index (rights, SafeguardRule, i - 1);
      const char *body = safeguard_node_say (right->node, "body");

      if (body == NULL || g_strcmp0 (safeguard_node_say (right->node, "act"), act) != 0
          || g_strcmp0 (safeguard_node_say (right->node, "matter"), "action-plan") != 0)
        continue;
      out->name
          = g_strdup (safeguard_actors_name (safeguard_procedure_peek_actors (procedure), body));
      out->citations = safeguard_pack_read_citations (right->pack, right->node, log);
    }
}

SafeguardPlanBody
safeguard_action_plan_find_body (const SafeguardActionPlan *self,
                                 SafeguardPlanStatus status,
                                 SafeguardDayNumber day)
{
  SafeguardPlanBody body = {NULL, NULL};

  if (self->procedure == NULL)
    return body;

  int stage = safeguard_procedure_find_stage (self->procedure, LEARNING_AND_ACTIONS, NULL);

  find_right (self->procedure, status == SAFEGUARD_PLAN_MODERATED ? "moderate" : "sign-off", &body);
  if (body.name == NULL && stage != SAFEGUARD_NO_STAGE)
    body.name = safeguard_stage_rule_name_holders (
        safeguard_procedure_get_stage (self->procedure, (guint)stage),
        safeguard_procedure_peek_actors (self->procedure), day);
  if (body.name != NULL && *body.name == '\0')
    g_clear_pointer (&body.name, g_free);

  return body;
}

void
safeguard_plan_body_clear (SafeguardPlanBody *self)
{
  g_clear_pointer (&self->name, g_free);
  g_clear_object (&self->citations);
}
