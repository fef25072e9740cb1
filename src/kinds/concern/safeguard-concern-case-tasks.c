/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist items for work that has no timescale: answering a contact, handing a case over,
 * and finding a child whose protection has ended. */
#include "safeguard-concern-course-private.h"

#include "safeguard-at-once-private.h"
#include "safeguard-case-events-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-worded-item-private.h"

#define STEP SAFEGUARD_STEP_BIT
#define PROTECTION                                                                                 \
  (STEP (POLICE_PROTECTION) | STEP (PROTECTION_ORDER) | STEP (PROTECTION_ORDER_EXTENDED))
#define MOVES (STEP (MOVED_IN) | STEP (MOVED_OUT))
#define CLOSURES (STEP (NO_FURTHER_ACTION) | STEP (CLOSED))

/* A task is open while the journey has one of its findings, which then gives its wording. */
typedef struct
{
  const char *id;
  guint64 starts, ends;
  guint64 needs; /* it arises only in a case that has one of these steps */
  SafeguardUrgency urgency;
  const SafeguardNode *findings;
} Task;

static guint64
read_steps (const SafeguardNode *rule, const char *key)
{
  guint64 steps = 0;

  SAFEGUARD_NODE_FOREACH (event, safeguard_node_get (rule, key))
    steps |= G_GUINT64_CONSTANT (1) << safeguard_step_find_id (event->text)->step;

  return steps;
}

/* The default steps that have a `rule`. */
static const GArray *
get_tasks (void)
{
  static GArray *tasks;

  if (g_once_init_enter (&tasks))
    {
      GArray *found = g_array_new (FALSE, FALSE, sizeof (Task));

      SAFEGUARD_NODE_FOREACH (step, safeguard_step_defaults_peek ("concern"))
        {
          const SafeguardNode *rule = safeguard_node_get (step, "rule");

          if (rule == NULL)
            continue;

          gboolean is_now = g_str_equal (safeguard_node_say (rule, "urgency"), "now");
          Task task = {step->key,
                       read_steps (rule, "starts"),
                       read_steps (rule, "ends"),
                       read_steps (rule, "needs"),
                       is_now ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_TODAY,
                       safeguard_node_get (rule, "findings")};

          g_array_append_val (found, task);
        }
      g_once_init_leave (&tasks, found);
    }

  return tasks;
}

/* Returns FALSE unless the journey asks for the task. */
static gboolean
add_open (SafeguardPlan *plan,
          SafeguardJourneyRuling *journey,
          const Task *task,
          SafeguardItemParts item)
{
  SAFEGUARD_NODE_FOREACH (code, task->findings)
    {
      SafeguardFinding *finding = safeguard_concern_find_finding (journey, code->text);

      if (finding == NULL)
        continue;

      /* The journey does not have the facts, so it may ask about a plan that is already known. */
      gboolean is_known
          = task->starts == STEP (MOVED_IN) && safeguard_concern_has_plan (plan->result);
      g_autoptr (SafeguardFinding) known
          = is_known ? safeguard_finding_new (task->findings->first->text, NULL, NULL, (char *)NULL)
                     : NULL;

      if (is_known)
        finding = known;
      item.state = SAFEGUARD_ITEM_STATE_DUE;
      item.finding = code->text;
      item.by = safeguard_at_once_say_when (&plan->result->context.at, plan->answer.is_past);
      item.to_do_label = safeguard_finding_get_message (finding);
      item.citations = safeguard_finding_get_citations (finding);
      item.group = safeguard_finding_get_code (finding);

      g_autofree char *headline = safeguard_concern_finding_dup_headline (
          SAFEGUARD_RULING (plan->result)->layers, item.group, item.by);

      if (headline == NULL)
        headline = safeguard_plan_word_step (plan, task->id, "name", NULL);
      item.headline = headline;
      if (item.urgency == SAFEGUARD_URGENCY_NOW)
        item.by = NULL;
      safeguard_plan_add_worded (plan, task->id, NULL, item);
      return TRUE;
    }

  return FALSE;
}

static guint
find_end (const SafeguardPathway *way, const Task *task, guint start)
{
  if (task->starts != PROTECTION)
    return safeguard_pathway_find_step (way, start + 1, task->starts | task->ends);

  guint strand = g_array_index (way->events, SafeguardPathwayEvent, start).strand;
  SafeguardDayNumber ended = safeguard_pathway_get_strand (way, strand)->to;
  guint replaced = safeguard_pathway_find_step (
      way, start + 1, PROTECTION | MOVES | STEP (CARE) | STEP (CARE_ORDER));

  if (ended == 0)
    return replaced;

  /* Only news from after the protection ended shows where the child is. */
  guint seen = safeguard_pathway_find_step (
      way, MAX (start + 1, safeguard_pathway_find_day (way, ended)), task->ends);

  return seen != SAFEGUARD_NO_EVENT ? seen : replaced;
}

static void
add_task (SafeguardPlan *plan, SafeguardJourneyRuling *journey, const Task *task)
{
  const SafeguardPathway *way = journey->way;

  if (safeguard_pathway_find_step (way, 0, task->needs) == SAFEGUARD_NO_EVENT)
    return;
  for (guint start = safeguard_pathway_find_step (way, 0, task->starts), next;
       start != SAFEGUARD_NO_EVENT; start = next)
    {
      const char *started_by = safeguard_concern_get_event_id (way, start);
      g_autofree char *id = safeguard_item_make_id (task->id, NULL, started_by);
      SafeguardItemParts item = {.id = id,
                                 .state = SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                                 .urgency = task->urgency,
                                 .stated_urgency = task->urgency,
                                 .started_by = started_by};
      guint end = find_end (way, task, start);
      SafeguardEvent *death
          = safeguard_concern_step_ends_at_death (
                plan->result, task->id, safeguard_event_peek_moment (way->kept->pdata[start]))
                ? safeguard_concern_find_death (plan->result)
                : NULL;
      SafeguardEvent *ending = end != SAFEGUARD_NO_EVENT ? way->kept->pdata[end] : death;
      g_autofree char *why = safeguard_plan_word_step (plan, task->id, "why", NULL);

      if (why == NULL)
        why = safeguard_concern_say_event (plan->result, way->kept->pdata[start]);
      item.why = why;
      next = safeguard_pathway_find_step (way, start + 1, task->starts);
      if ((next == SAFEGUARD_NO_EVENT && death == NULL && add_open (plan, journey, task, item))
          || ending == NULL)
        continue;

      g_autofree char *because = safeguard_concern_say_ended (plan->result, ending);

      item.ended_by = safeguard_event_get_id (ending);
      item.ended_because = because;
      safeguard_plan_add_worded (plan, task->id, NULL, item);
    }
}

static void
add_contacts (SafeguardPlan *plan, const SafeguardPathway *way)
{
  const guint64 responses = CLOSURES | PROTECTION | STEP (EARLY_HELP) | STEP (REFERRAL)
                            | STEP (DECISION) | STEP (ASSESSMENT_STARTED) | STEP (NEED_PLAN)
                            | STEP (HARM_SUSPECTED) | STEP (ENQUIRY) | STEP (CONFERENCE)
                            | STEP (CARE);

  for (guint i = safeguard_pathway_find_step (way, 0, STEP (CONTACT)), end = 0;
       i != SAFEGUARD_NO_EVENT; i = safeguard_pathway_find_step (way, i + 1, STEP (CONTACT)))
    {
      if (end <= i)
        end = safeguard_pathway_find_step (way, i, responses);

      const char *started_by = safeguard_concern_get_event_id (way, i);
      g_autofree char *id = safeguard_item_make_id ("contact-decision", NULL, started_by);
      SafeguardItemParts item
          = {.id = id,
             .urgency = SAFEGUARD_URGENCY_TODAY,
             .started_by = started_by,
             .ended_by = safeguard_concern_get_event_id (way, end),
             .by = safeguard_at_once_say_when (&plan->result->context.at, plan->answer.is_past),
             .group = "contact-decision",
             .headline = safeguard_concern_step_get (SAFEGUARD_RULING (plan->result)->layers,
                                                     "contact-decision", "headline"),
             .why = safeguard_concern_step_get (SAFEGUARD_RULING (plan->result)->layers,
                                                "contact-decision", "why")};

      if (end != SAFEGUARD_NO_EVENT)
        item.done = g_array_index (way->events, SafeguardPathwayEvent, end).at.day;
      item.state = safeguard_item_parts_find_state (&item, plan->result->context.at.day);
      safeguard_plan_add_worded (plan, item.group, NULL, item);
    }
}

void
safeguard_concern_add_task_items (SafeguardPlan *plan, SafeguardJourneyRuling *journey)
{
  SafeguardDayNumber reported
      = safeguard_episodes_get_last_day (safeguard_case_events_peek_episodes (plan->result));

  add_contacts (plan, journey->way);
  for (guint i = 0; i < get_tasks ()->len; i++)
    add_task (plan, journey, &g_array_index (get_tasks (), Task, i));
  if (journey->way->away != 0 && reported >= journey->way->away)
    {
      g_autoptr (SafeguardFinding) finding
          = safeguard_finding_new ("harm-in-another-area", NULL, NULL, (char *)NULL);

      safeguard_summary_add_safety_notice (&plan->answer, safeguard_finding_get_message (finding));
    }
}
