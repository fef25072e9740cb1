/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the summary of an incident says about its actions. */
#include "safeguard-local-review-private.h"

#include <string.h>

#include "safeguard-phrase-private.h"

#define MAX_ACTIONS_SHOWN 3
#define MAX_CHARACTERS_SHOWN 100
#define STAYS_OPEN "The review stays open until every action is signed off."

/* Users' text on one line, cut short if it is long. The table has all of it. (transfer full) */
static char *
make_line (const char *text)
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

static int
compare_due (gconstpointer a, gconstpointer b)
{
  /* Subtracting 1 puts an action with no due date last. */
  SafeguardDayNumber one = (*(SafeguardPlanAction *const *)a)->due - 1;
  SafeguardDayNumber other = (*(SafeguardPlanAction *const *)b)->due - 1;

  return (one > other) - (one < other);
}

/* (transfer container) */
static GPtrArray *
list_actions (const SafeguardActionPlan *plan, SafeguardPlanStatus status)
{
  GPtrArray *actions = g_ptr_array_new ();

  for (guint i = 0; i < plan->actions->len; i++)
    if (((SafeguardPlanAction *)plan->actions->pdata[i])->status == status)
      g_ptr_array_add (actions, plan->actions->pdata[i]);

  return actions;
}

/* "action A1", "actions A1 and A2" or "5 actions". (transfer full) */
static char *
name_actions (SafeguardPlanAction *const *actions, guint n)
{
  GString *text = g_string_new (NULL);

  if (n > MAX_ACTIONS_SHOWN)
    g_string_printf (text, "%u actions", n);
  for (guint i = 0; n <= MAX_ACTIONS_SHOWN && i < n; i++)
    {
      g_autofree char *reference = make_line (actions[i]->reference);

      g_string_append (text, i > 0 ? (i + 1 < n ? ", " : " and ") : n > 1 ? "actions " : "action ");
      g_string_append (text, reference);
    }

  return g_string_free (text, FALSE);
}

/* (transfer full) */
static char *
say_by (const SafeguardPlanAction *action, SafeguardDayNumber today)
{
  if (action->due == 0)
    return g_strdup ("no due date is recorded");

  g_autofree char *day = safeguard_day_number_to_text (action->due);

  return safeguard_phrase_fill (action->due < today ? "summary-was-due" : "summary-by", "day", day,
                                (char *)NULL);
}

static SafeguardSummaryStep *
make_open_step (SafeguardPlanAction *action, SafeguardDayNumber today)
{
  g_autofree char *name = name_actions (&action, 1);
  g_autofree char *what = action->what != NULL ? make_line (action->what) : NULL;
  g_autofree char *who = make_line (action->owner != NULL ? action->owner : "no owner is recorded");
  g_autofree char *by = say_by (action, today);
  g_autofree char *act
      = g_strconcat ("Complete ", name, action->is_returned ? " (returned by moderation)" : "",
                     what != NULL ? ": " : ".", what, NULL);

  return safeguard_summary_step_new (act, who, by, action->due, NULL);
}

static void
append_count (GString *text, guint n, const char *rest)
{
  if (n > 0)
    g_string_append_printf (text, " %u %s %s.", n, n == 1 ? "is" : "are", rest);
}

/* "1 of 4 actions signed off. 1 is overdue. 2 are waiting for moderation." */
static void
add_row (const SafeguardActionPlan *plan, SafeguardDayNumber today, SafeguardSummaryParts *parts)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint n = plan->actions->len, n_overdue = 0;
  guint n_signed_off = safeguard_action_plan_count (plan, SAFEGUARD_PLAN_SIGNED_OFF);

  for (guint i = 0; i < n; i++)
    n_overdue += safeguard_plan_action_is_overdue (plan->actions->pdata[i], today) ? 1 : 0;
  g_string_printf (text, "%u of %u %s signed off.", n_signed_off, n, n == 1 ? "action" : "actions");
  append_count (text, n_overdue, "overdue");
  append_count (text, safeguard_action_plan_count (plan, SAFEGUARD_PLAN_OPEN) - n_overdue, "open");
  append_count (text, safeguard_action_plan_count (plan, SAFEGUARD_PLAN_COMPLETED),
                "waiting for moderation");
  append_count (text, safeguard_action_plan_count (plan, SAFEGUARD_PLAN_MODERATED),
                "waiting for sign-off");
  append_count (text, safeguard_action_plan_count (plan, SAFEGUARD_PLAN_DROPPED), "dropped");
  safeguard_summary_add_row (parts, "plan", text->str);
}

/* --- the headline */

/* Whether the incident still has to be notified, or its rapid review sent. */
static gboolean
is_in_rapid_review (SafeguardProceedingRuling *review)
{
  if (review->progress->stage
      > safeguard_procedure_find_stage (review->procedure, "rapid-review", NULL))
    return FALSE;
  for (guint i = 0; i < review->clocks.clocks->len; i++)
    if (safeguard_summary_is_owed (review->clocks.clocks->pdata[i]))
      return TRUE;

  return FALSE;
}

static gboolean
has_step_due_by (const SafeguardSummaryParts *parts, SafeguardDayNumber day)
{
  for (guint i = 0; i < parts->steps->len; i++)
    {
      g_autoptr (GDate) due = safeguard_summary_step_get_due_day (parts->steps->pdata[i]);

      if (due != NULL && safeguard_day_number_from_date (due) <= day)
        return TRUE;
    }

  return FALSE;
}

/* Whether something with @urgency, due on @due, comes before the headline of @parts. */
static gboolean
may_lead (SafeguardReviewRuling *self,
          SafeguardUrgency urgency,
          SafeguardDayNumber due,
          const SafeguardSummaryParts *parts)
{
  if (parts->conditional || is_in_rapid_review (SAFEGUARD_PROCEEDING_RULING (self)))
    return FALSE;
  if (urgency != parts->urgency)
    return urgency > parts->urgency;
  if (urgency == SAFEGUARD_URGENCY_BY)
    return !has_step_due_by (parts, due);

  return urgency == SAFEGUARD_URGENCY_NEXT && !safeguard_review_ruling_is_under_way (self);
}

/* Takes @headline and @brief. @citations are those of the rule, or NULL if there is none. */
static void
lead_with (SafeguardReviewRuling *self,
           char *headline,
           char *brief,
           const char *why,
           GListModel *citations,
           SafeguardSummaryParts *parts)
{
  g_free (parts->headline);
  g_free (parts->brief);
  g_free (parts->why);
  parts->headline = headline;
  parts->brief = safeguard_summary_shorten (brief != NULL ? brief : headline);
  parts->why = g_strdup (why);
  g_free (brief);
  g_clear_object (&parts->limits);
  if (citations != NULL)
    {
      safeguard_summary_set_rule (parts, SAFEGUARD_RULING (self)->layers, citations, NULL, NULL);
      return;
    }
  g_free (parts->rule);
  parts->rule = g_strdup ("The actions, owners and due dates are from your record.");
  parts->basis = SAFEGUARD_BASIS_LOCAL;
}

/* Returns whether there are any open actions. */
static gboolean
tell_open (SafeguardReviewRuling *self, SafeguardSummaryParts *parts)
{
  SafeguardDayNumber today = SAFEGUARD_RULING (self)->at.day;
  g_autoptr (GPtrArray) open = list_actions (self->local->plan, SAFEGUARD_PLAN_OPEN);

  if (open->len == 0)
    return FALSE;
  g_ptr_array_sort (open, compare_due);

  SafeguardPlanAction *first = open->pdata[0];
  SafeguardUrgency urgency = first->due == 0       ? SAFEGUARD_URGENCY_NEXT
                             : first->due <= today ? SAFEGUARD_URGENCY_TODAY
                                                   : SAFEGUARD_URGENCY_BY;
  gboolean leads = may_lead (self, urgency, first->due, parts);

  if (leads)
    {
      g_autofree char *name = name_actions (&first, 1);
      g_autofree char *by = say_by (first, today);

      lead_with (self,
                 first->due != 0 ? g_strdup_printf ("Complete %s %s.", name, by)
                                 : g_strdup_printf ("Agree a due date for %s.", name),
                 first->due != 0 && first->due < today ? g_strconcat ("Overdue: ", name, NULL)
                                                       : NULL,
                 STAYS_OPEN, NULL, parts);
    }
  parts->urgency = MAX (parts->urgency, urgency);
  for (guint i = 0; i < MIN (open->len, MAX_ACTIONS_SHOWN); i++)
    g_ptr_array_insert (parts->steps, leads ? (int)i : -1, make_open_step (open->pdata[i], today));

  return TRUE;
}

/* Adds the step that takes actions to @status. Returns whether any are waiting for it. */
static gboolean
tell_waiting (SafeguardReviewRuling *self,
              SafeguardPlanStatus status,
              gboolean is_first,
              SafeguardSummaryParts *parts)
{
  g_autoptr (GPtrArray) waiting = list_actions (self->local->plan, status - 1);

  if (waiting->len == 0)
    return FALSE;

  g_auto (SafeguardPlanBody) body = safeguard_action_plan_find_body (
      self->local->plan, status, SAFEGUARD_RULING (self)->at.day);
  g_autofree char *names = name_actions ((SafeguardPlanAction **)waiting->pdata, waiting->len);
  g_autofree char *act = g_strdup_printf (
      "%s %s.", status == SAFEGUARD_PLAN_MODERATED ? "Moderate" : "Sign off", names);
  gboolean leads = is_first && may_lead (self, SAFEGUARD_URGENCY_NEXT, 0, parts);

  if (leads)
    lead_with (self, g_strdup (act), NULL, STAYS_OPEN, body.citations, parts);
  parts->urgency = MAX (parts->urgency, SAFEGUARD_URGENCY_NEXT);
  g_ptr_array_insert (parts->steps, leads ? 0 : -1,
                      safeguard_summary_step_new (act, body.name, NULL, 0, NULL));

  return TRUE;
}

static void
tell_finished (SafeguardReviewRuling *self, SafeguardSummaryParts *parts)
{
  const SafeguardProgress *progress = SAFEGUARD_PROCEEDING_RULING (self)->progress;

  if (progress->outcome == NULL || parts->conditional || parts->urgency > SAFEGUARD_URGENCY_NEXT)
    return;

  g_autofree char *day = safeguard_day_number_to_text (progress->closed.day);

  lead_with (self, g_strdup_printf ("The review was finished on %s.", day), NULL,
             safeguard_action_plan_count (self->local->plan, SAFEGUARD_PLAN_DROPPED) > 0
                 ? "Every action is signed off or dropped."
                 : "Every action is signed off.",
             NULL, parts);
}

/* The stage for actions also has the timescales for publication. Each action has its own step, so
 * the stage's step names the timescale that its date belongs to. */
static void
rename_stage_step (SafeguardProceedingRuling *ruling, SafeguardSummaryParts *parts)
{
  int position = safeguard_procedure_find_stage (ruling->procedure, "learning-and-actions", NULL);
  SafeguardClock *clock = safeguard_proceeding_ruling_find_stage_clock (ruling);

  if (clock == NULL || position != ruling->progress->stage)
    return;

  const char *task = safeguard_node_say (
      safeguard_procedure_get_stage (ruling->procedure, (guint)position)->node, "do");

  for (guint i = 0; task != NULL && i < parts->steps->len; i++)
    {
      SafeguardSummaryStep *step = parts->steps->pdata[i];

      if (g_ascii_strncasecmp (safeguard_summary_step_get_act (step), task, strlen (task)) != 0)
        continue;
      parts->steps->pdata[i] = safeguard_summary_step_new_timed (
          safeguard_clock_get_name (clock), safeguard_summary_step_get_who (step), NULL, clock,
          NULL);
      g_object_unref (step);
    }
}

void
safeguard_review_ruling_summarise_actions (SafeguardReviewRuling *self,
                                           SafeguardSummaryParts *parts)
{
  rename_stage_step (SAFEGUARD_PROCEEDING_RULING (self), parts);
  /* The actions are more specific than the task of the review's stage. */
  if (parts->urgency <= SAFEGUARD_URGENCY_NEXT && !parts->provisional
      && safeguard_action_plan_count_unfinished (self->local->plan) > 0
      && safeguard_review_ruling_has_only_actions_left (self))
    safeguard_summary_keep_steps (parts, 0);

  gboolean has_work = tell_open (self, parts);

  has_work |= tell_waiting (self, SAFEGUARD_PLAN_MODERATED, !has_work, parts);
  has_work |= tell_waiting (self, SAFEGUARD_PLAN_SIGNED_OFF, !has_work, parts);
  if (!has_work)
    tell_finished (self, parts);
  add_row (self->local->plan, SAFEGUARD_RULING (self)->at.day, parts);
}
