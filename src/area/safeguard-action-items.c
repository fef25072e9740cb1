/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist items and the table of a record's actions. */
#include "safeguard-plan-private.h"
#include "safeguard-result-private.h"

#include "safeguard-listing-private.h"
#include "safeguard-review-checklist-private.h"
#include "safeguard-safety-notice-private.h"
#include "safeguard-short-headline-private.h"

#define ACTIONS "Actions"
#define MAX_CHARACTERS_SHOWN 100

typedef struct
{
  SafeguardPlan *plan;
  gboolean is_review, is_closed;
  GHashTable *changes; /* to the wording */
  GHashTable *events;  /* from make_key() to the id of the last such event */
} Actions;

char *
safeguard_actions_make_line (const char *text)
{
  GString *line = g_string_new (NULL);

  for (guint n = 0; *text != '\0' && n < MAX_CHARACTERS_SHOWN; text = g_utf8_next_char (text), n++)
    {
      gunichar c = g_utf8_get_char (text);

      if (!g_unichar_isspace (c) && !g_unichar_iscntrl (c))
        g_string_append_unichar (line, c);
      else if (line->len > 0 && line->str[line->len - 1] != ' ')
        g_string_append_c (line, ' ');
    }
  if (*text != '\0')
    g_string_append (line, "…");

  return g_strchomp (g_string_free (line, FALSE));
}

/* (transfer full) */
static char *
make_key (const SafeguardPlanAction *action, const char *type, SafeguardDayNumber day)
{
  return g_strdup_printf ("%s %u %s", type, day, action != NULL ? action->reference : "");
}

/* (transfer full) */
static GHashTable *
index_events (const SafeguardActionPlan *plan, const GPtrArray *events)
{
  GHashTable *index = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *reference = safeguard_event_peek_particular (event, "action");

      g_hash_table_insert (
          index,
          make_key (reference != NULL ? g_hash_table_lookup (plan->by_reference, reference) : NULL,
                    safeguard_event_get_event_type (event),
                    safeguard_event_peek_moment (event)->day),
          (char *)safeguard_event_get_id (event));
    }

  return index;
}

/* @action is NULL for an event about the whole plan. */
static const char *
find_event (const Actions *self,
            const SafeguardPlanAction *action,
            const char *type,
            SafeguardDayNumber day)
{
  g_autofree char *key = make_key (action, type, day);

  return g_hash_table_lookup (self->events, key);
}

/* The state of the step that takes @action to @status. */
static SafeguardItemState
find_action_state (const SafeguardPlanAction *action,
                   SafeguardPlanStatus status,
                   const SafeguardItemParts *parts,
                   SafeguardDayNumber today)
{
  if (parts->done != 0 || action->status + 1 == status)
    return safeguard_item_parts_find_state (parts, today);
  if (action->status == SAFEGUARD_PLAN_DROPPED)
    return SAFEGUARD_ITEM_STATE_NOT_NEEDED;

  return action->status < status ? SAFEGUARD_ITEM_STATE_LATER : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
}

/* In the order of SafeguardPlanStatus. */
static const struct
{
  const char *rule, *act, *whole_plan;
} steps[] = {
    {"complete-action", SAFEGUARD_PLAN_EVENT_COMPLETED, "actions-completed"},
    {"moderate-action", SAFEGUARD_PLAN_EVENT_MODERATED, "action-plan-moderated"},
    {"sign-off-action", SAFEGUARD_PLAN_EVENT_SIGNED_OFF, "action-plan-signed-off"},
};

static void
explain_end (const Actions *self,
             const SafeguardPlanAction *action,
             guint step,
             SafeguardItemParts *parts)
{
  parts->ended_by = find_event (self, action, parts->act, parts->done);
  if (parts->ended_by == NULL)
    parts->ended_by = find_event (self, NULL, steps[step].whole_plan, parts->done);
  if (parts->state == SAFEGUARD_ITEM_STATE_NOT_RECORDED)
    parts->ended_because = "The action has moved on to a later step.";
  if (parts->state != SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    return;
  parts->ended_by = find_event (self, action, SAFEGUARD_PLAN_EVENT_DROPPED, action->dropped);
  parts->ended_because = "The action was dropped.";
}

/* @by may be NULL. (transfer full) */
static char *
say (const Actions *self, const char *rule, const char *key, const char *reference, const char *by)
{
  return safeguard_review_step_fill (self->changes, rule, key,
                                     (const char *[]){"{by}", by, "{action}", reference, NULL});
}

static void
add_step (const Actions *self,
          const SafeguardPlanAction *action,
          guint step,
          SafeguardItemParts parts)
{
  if (!self->is_review && step > 0 && parts.done == 0)
    return;

  const char *rule = steps[step].rule;
  g_autofree char *reference = safeguard_actions_make_line (action->reference);
  g_autofree char *what
      = step == 0 && action->what != NULL ? safeguard_actions_make_line (action->what) : NULL;
  g_autofree char *id = safeguard_item_make_id (steps[step].act, action->reference, NULL);
  g_autofree char *title = say (self, rule, "name", action->reference, NULL);
  g_autofree char *line = say (self, rule, "name", reference, NULL);
  g_autofree char *name = g_strconcat (title, what != NULL ? ": " : NULL, action->what, NULL);
  g_autofree char *to_do
      = g_strconcat (line, step == 0 && action->is_returned ? " (returned by moderation)" : "",
                     what != NULL ? ": " : ".", what, NULL);
  g_autofree char *done = say (self, rule, "done", reference, NULL);
  g_autofree char *headline = NULL, *brief = NULL;

  parts.id = id;
  parts.name = name;
  parts.to_do_label = to_do;
  parts.done_label = done;
  parts.section = ACTIONS;
  parts.act = steps[step].act;
  parts.subject = action->reference;
  parts.subject_field = "action";
  parts.basis = SAFEGUARD_BASIS_LOCAL;
  parts.why = safeguard_review_step_say (self->changes, rule, "why");
  if (!self->is_review)
    {
      parts.why = self->plan->result->kind->has_agenda
                      ? "The action is open in this record, which does not include updates from "
                        "later meetings."
                      : "The record stays open until every action is completed or dropped.";
      parts.anywhere = TRUE;
    }
  parts.started_by = find_event (self, action, SAFEGUARD_PLAN_EVENT_AGREED, action->agreed);
  parts.state = find_action_state (action, SAFEGUARD_PLAN_COMPLETED + step, &parts,
                                   self->plan->result->context.at.day);
  explain_end (self, action, step, &parts);
  if (self->is_closed && step > 0
      && (parts.state == SAFEGUARD_ITEM_STATE_DUE || parts.state == SAFEGUARD_ITEM_STATE_LATER))
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      parts.ended_because = "The review is closed.";
    }
  if (step == 0 && safeguard_item_parts_is_open (&parts))
    {
      g_autofree char *by = parts.clock != NULL ? safeguard_summary_say_by (parts.clock) : NULL;

      parts.headline = headline
          = say (self, by != NULL ? rule : "undated-action", "headline", reference, by);
      if (!action->is_returned)
        parts.after_headline = what;
      if (by != NULL)
        {
          g_autofree char *act = say (self, rule, "name", reference, NULL);

          parts.brief = brief
              = safeguard_short_headline_new (act, by, parts.state == SAFEGUARD_ITEM_STATE_OVERDUE);
        }
      parts.headline_has_time = by != NULL;
      parts.by = by != NULL ? NULL : "no due date is recorded";
    }
  safeguard_plan_add (self->plan, &parts);
}

void
safeguard_actions_propose (SafeguardPlan *plan,
                           const SafeguardActionPlan *actions,
                           const GPtrArray *events)
{
  SafeguardDayNumber today = plan->result->context.at.day;

  if (actions == NULL)
    return;

  g_auto (SafeguardPlanBody) moderator
      = safeguard_action_plan_find_body (actions, SAFEGUARD_PLAN_MODERATED, today);
  g_auto (SafeguardPlanBody) signer
      = safeguard_action_plan_find_body (actions, SAFEGUARD_PLAN_SIGNED_OFF, today);
  g_autoptr (GHashTable) index = index_events (actions, events);
  gboolean is_review = actions->procedure != NULL;
  GHashTable *changes = safeguard_review_steps_peek (
      is_review ? safeguard_procedure_peek_layers (actions->procedure) : NULL);
  Actions self = {.plan = plan,
                  .is_review = is_review,
                  .is_closed = actions->is_closed,
                  .changes = changes,
                  .events = index};

  for (guint i = 0, n_dated = 0; i < actions->actions->len; i++)
    {
      const SafeguardPlanAction *action = actions->actions->pdata[i];
      g_autofree char *owner
          = action->owner != NULL ? safeguard_actions_make_line (action->owner) : NULL;

      add_step (&self, action, 0,
                (SafeguardItemParts){.who = owner,
                                     .due = action->due,
                                     .done = action->completed,
                                     .clock = action->due != 0 ? actions->clocks->pdata[n_dated++]
                                                               : NULL});
      add_step (&self, action, 1,
                (SafeguardItemParts){.who = moderator.name,
                                     .done = action->moderated,
                                     .citations = moderator.citations});
      add_step (&self, action, 2,
                (SafeguardItemParts){
                    .who = signer.name, .done = action->signed_off, .citations = signer.citations});
    }
}

/* --- the summary's row */

static void
append_count (GString *text, guint n, const char *rest)
{
  if (n > 0)
    g_string_append_printf (text, " %u %s %s.", n, n == 1 ? "is" : "are", rest);
}

/* "1 of 4 actions signed off. 1 is overdue. 2 are waiting for moderation." */
void
safeguard_actions_add_row (SafeguardPlan *plan, const SafeguardActionPlan *actions)
{
  if (actions == NULL || actions->actions->len == 0)
    return;

  SafeguardDayNumber today = plan->result->context.at.day;
  gboolean is_moderated = actions->procedure != NULL && !actions->is_closed;
  g_autoptr (GString) text = g_string_new (NULL);
  guint n = actions->actions->len, n_overdue = 0;
  guint n_completed = safeguard_action_plan_count (actions, SAFEGUARD_PLAN_COMPLETED);
  guint n_moderated = safeguard_action_plan_count (actions, SAFEGUARD_PLAN_MODERATED);
  guint n_signed_off = safeguard_action_plan_count (actions, SAFEGUARD_PLAN_SIGNED_OFF);

  for (guint i = 0; i < n; i++)
    n_overdue += safeguard_plan_action_is_overdue (actions->actions->pdata[i], today) ? 1 : 0;
  g_string_printf (text, "%u of %u %s %s.",
                   n_signed_off + (is_moderated ? 0 : n_completed + n_moderated), n,
                   n == 1 ? "action" : "actions", is_moderated ? "signed off" : "completed");
  append_count (text, n_overdue, "overdue");
  append_count (text, safeguard_action_plan_count (actions, SAFEGUARD_PLAN_OPEN) - n_overdue,
                "open");
  append_count (text, is_moderated ? n_completed : 0, "waiting for moderation");
  append_count (text, is_moderated ? n_moderated : 0, "waiting for sign-off");
  append_count (text, safeguard_action_plan_count (actions, SAFEGUARD_PLAN_DROPPED), "dropped");
  safeguard_summary_add_row (&plan->answer, "plan", text->str);
}

/* --- the table */

static const char *
name_status (const SafeguardPlanAction *action, gboolean is_moderated, SafeguardDayNumber today)
{
  static const char *const names[] = {
      [SAFEGUARD_PLAN_OPEN] = "Open",
      [SAFEGUARD_PLAN_COMPLETED] = "Waiting for moderation",
      [SAFEGUARD_PLAN_MODERATED] = "Waiting for sign-off",
      [SAFEGUARD_PLAN_SIGNED_OFF] = "Signed off",
      [SAFEGUARD_PLAN_DROPPED] = "Dropped",
  };

  if (!is_moderated
      && (action->status == SAFEGUARD_PLAN_COMPLETED || action->status == SAFEGUARD_PLAN_MODERATED))
    return "Completed";

  return safeguard_plan_action_is_overdue (action, today) ? "Overdue"
         : action->is_returned                            ? "Returned"
                                                          : names[action->status];
}

/* Calendar days, or -1 if the record does not show. */
static gint64
count_days_late (const SafeguardPlanAction *action, SafeguardDayNumber today)
{
  SafeguardDayNumber end = action->status == SAFEGUARD_PLAN_OPEN ? today : action->completed;

  return action->due == 0 || end == 0 ? -1 : MAX ((gint64)end - action->due, 0);
}

void
safeguard_actions_add_table (SafeguardResult *result,
                             const SafeguardActionPlan *actions,
                             GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"action", "Reference", SAFEGUARD_COLUMN_TEXT},
      {"what", "Action", SAFEGUARD_COLUMN_TEXT},
      {"owner", "Owner", SAFEGUARD_COLUMN_TEXT},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT},
      {"days_late", "Days late", SAFEGUARD_COLUMN_COUNT},
      {"agreed", "Agreed", SAFEGUARD_COLUMN_DAY, TRUE},
      {"first_due", "Original due date", SAFEGUARD_COLUMN_DAY, TRUE},
      {"completed", "Completed", SAFEGUARD_COLUMN_DAY, TRUE},
      {"moderated", "Moderated", SAFEGUARD_COLUMN_DAY, TRUE},
      {"signed_off", "Signed off", SAFEGUARD_COLUMN_DAY, TRUE},
      {"evidence", "Evidence", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"reason", "Why returned or dropped", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"item", "Agenda item", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"dropped", "Dropped", SAFEGUARD_COLUMN_DAY, TRUE},
      {"priority", "Priority", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardDayNumber today = result->context.at.day;

  if (actions == NULL || actions->actions->len == 0)
    return;

  SafeguardListing *table = safeguard_listing_new ("actions", ACTIONS, columns);

  for (guint i = 0; i < actions->actions->len; i++)
    {
      const SafeguardPlanAction *action = actions->actions->pdata[i];

      safeguard_listing_put_text (table, action->reference);
      safeguard_listing_put_text (table, action->what);
      safeguard_listing_put_text (table, action->owner);
      safeguard_listing_put_day (table, action->due);
      safeguard_listing_put_text (
          table, name_status (action, actions->procedure != NULL && !actions->is_closed, today));
      safeguard_listing_put_count (table, count_days_late (action, today));
      safeguard_listing_put_day (table, action->agreed);
      safeguard_listing_put_day (table, action->first_due);
      safeguard_listing_put_day (table, action->completed);
      safeguard_listing_put_day (table, action->moderated);
      safeguard_listing_put_day (table, action->signed_off);
      safeguard_listing_put_text (table, action->evidence);
      safeguard_listing_put_text (table, action->reason);
      safeguard_listing_put_text (table, action->item);
      safeguard_listing_put_day (table, action->dropped);
      safeguard_listing_put_text (table, action->priority);
    }
  g_ptr_array_add (out, table);
}
