/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Raises overdue duties, and whatever else is overdue or in breach in any record. So no kind of
 * record needs a topic of its own to reach the board. */
#include "safeguard-board-points-private.h"

#include "area/safeguard-result-private.h"
#include "kinds/partnership/safeguard-kind-partnership-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-outlook-private.h"
#include "safeguard-join-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-task-private.h"
#include "safeguard-year-area-records-private.h"
#include "safeguard-year-missed-private.h"
#include "safeguard-year-unsettled-private.h"

constexpr guint MAX_NAMED_STEPS = 3;

/* Actions have their own point. */
static gboolean
is_overdue_step (const SafeguardYearTask *task)
{
  return task->parts->state == SAFEGUARD_ITEM_STATE_OVERDUE
         && !safeguard_task_is_agreed_action (task->parts);
}

/* --- duties */

static gboolean
is_duty (const SafeguardYearTask *task)
{
  return safeguard_duty_item_get_id (safeguard_result_peek_plan (task->stored->result), task->item)
         != NULL;
}

static gboolean
has_partnership_record (const SafeguardYearAsked *asked)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    if (stored->result != NULL && stored->result->kind == &safeguard_kind_partnership
        && stored->first <= asked->on)
      return TRUE;

  return FALSE;
}

void
safeguard_board_add_duty_points (SafeguardBoardPage *self)
{
  if (!has_partnership_record (&self->making->asked))
    return;

  g_autoptr (GArray) tasks = safeguard_year_find_tasks (&self->making->asked);

  self->topic = "duties";
  /* A duty's name comes from the packs. */
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearTask, task, tasks)
    if (is_overdue_step (task) && is_duty (task))
      safeguard_board_raise (self, "A duty was overdue on %s: %s. It was due on %s.", self->date,
                             safeguard_board_continue_with (self, task->parts->name),
                             safeguard_board_say_day (self, task->parts->due));
  if (!safeguard_board_has_point (self, self->topic, SAFEGUARD_BOARD_NEEDS_ATTENTION))
    safeguard_board_add_point (self, SAFEGUARD_BOARD_CLEAR,
                               "None of the partnership's duties was overdue.");
}

/* --- other work in stored records */

/* What one kind of record raises. */
typedef struct
{
  const SafeguardKind *kind;
  SafeguardDayNumber oldest; /* the due date of overdue work that is not about a child; or 0 */
  GPtrArray *steps;          /* the names of that work */
  gboolean has_unnamed, has_private, has_breach;
} Findings;

static void
clear_findings (gpointer data)
{
  g_ptr_array_unref (((Findings *)data)->steps);
}

static Findings *
find_kind (GArray *all, const SafeguardKind *kind)
{
  SAFEGUARD_ARRAY_FOREACH (Findings, one, all)
    if (one->kind == kind)
      return one;
  g_array_append_vals (all, (&(Findings){kind, .steps = g_ptr_array_new ()}), 1);

  return &g_array_index (all, Findings, all->len - 1);
}

/* A date or a step's name could show which child it is about. */
static gboolean
may_be_about_child (SafeguardResult *result)
{
  return safeguard_result_has_priority (result) || safeguard_result_is_about_one_child (result)
         || (result->kind->has_agenda
             && safeguard_year_classify_meeting (result) != SAFEGUARD_ABOUT_PARTNERSHIP);
}

/* An item's own name can have typed words in it, so this uses the packs' name for its timescale or
 * its step. Returns NULL if there is neither. */
static const char *
name_step (const SafeguardBoardPage *self, const SafeguardYearTask *task)
{
  static const char *const general[]
      = {"{agency}", "an agency", "{body}", "the next group", "{post}", "a post holder",
         "{grant}",  "money",     NULL};
  const SafeguardItemParts *item = task->parts;
  SafeguardResult *result = task->stored->result;

  if (item->clock != NULL && item->clock->rule->pack != NULL)
    return item->clock->rule->name;

  const char *step = g_strcmp0 (item->subject_field, "grant") == 0 ? "spend-grant" : item->act;
  g_autofree char *name
      = step != NULL ? safeguard_step_wording_fill (SAFEGUARD_RULING (result)->layers,
                                                    result->kind->name, step, "name", general)
                     : NULL;

  return name != NULL ? safeguard_report_print (self->report, "%s", name) : NULL;
}

static gboolean
is_raised_contribution (const SafeguardBoardPage *self, const SafeguardItemParts *item)
{
  return g_strcmp0 (item->act, safeguard_fund_type_text (SAFEGUARD_FUND_RECEIVED)) == 0
         && safeguard_board_has_point (self, "contributions", SAFEGUARD_BOARD_NEEDS_ATTENTION);
}

static void
find_overdue (SafeguardBoardPage *self, GArray *all)
{
  g_autoptr (GArray) tasks = safeguard_year_find_tasks (&self->making->asked);
  const SafeguardYearStored *noted = NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearTask, task, tasks)
    {
      SafeguardResult *result = task->stored->result;

      if (!is_overdue_step (task) || is_duty (task) || is_raised_contribution (self, task->parts))
        continue;

      Findings *found = find_kind (all, result->kind);

      if (noted != task->stored)
        safeguard_board_add_note (self, "overdue work", result->context.id);
      noted = task->stored;
      if (may_be_about_child (result) || task->parts->due == 0)
        {
          found->has_private = TRUE;
          continue;
        }

      const char *name = name_step (self, task);

      found->oldest = found->oldest == 0 ? task->parts->due : MIN (found->oldest, task->parts->due);
      if (name != NULL && found->steps->len <= MAX_NAMED_STEPS)
        safeguard_texts_add_once (found->steps, safeguard_board_continue_with (self, name));
      found->has_unnamed |= name == NULL;
    }
}

static gboolean
has_breach (SafeguardResult *result)
{
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    if (safeguard_finding_get_severity (safeguard_list_peek (findings, i))
        == SAFEGUARD_FINDING_SEVERITY_BREACH)
      return TRUE;

  return FALSE;
}

/* A breach cannot be undone, so it is raised only while its record is in use. A partnership's
 * record always is, and its duties have their own points. */
static void
find_breaches (SafeguardBoardPage *self, GArray *all)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->making->records->counted)
    if (stored->result != NULL && stored->last >= self->making->first
        && stored->first <= self->making->asked.on
        && stored->result->kind != &safeguard_kind_partnership
        && !may_be_about_child (stored->result) && has_breach (stored->result))
      {
        find_kind (all, stored->result->kind)->has_breach = TRUE;
        safeguard_board_add_note (self, "a breach", stored->result->context.id);
      }
}

static void
describe_overdue (SafeguardBoardPage *self, Findings *found)
{
  guint n_named = MIN (found->steps->len, MAX_NAMED_STEPS);
  gboolean has_others = n_named > 0 && (found->has_unnamed || found->steps->len > n_named);

  g_ptr_array_set_size (found->steps, (gint)n_named);
  g_ptr_array_add (found->steps, NULL);

  g_autofree char *steps = g_strjoinv ("; ", (char **)found->steps->pdata);

  safeguard_board_raise (
      self, "Work in at least one %s record was overdue on %s%s%s%s. The oldest was due on %s.",
      found->kind->name, self->date, n_named > 0 ? ": " : "", steps,
      has_others ? "; and other steps" : "", safeguard_board_say_day (self, found->oldest));
}

static void
describe_kind (SafeguardBoardPage *self, Findings *found)
{
  const char *name = found->kind->name;

  self->topic = safeguard_report_print (self->report, "%s%s", name,
                                        found->kind == &safeguard_kind_process ? "es" : "s");

  gboolean is_raised
      = safeguard_board_has_point (self, self->topic, SAFEGUARD_BOARD_NEEDS_ATTENTION);

  if (found->oldest != 0)
    describe_overdue (self, found);
  else if (found->has_breach && !is_raised)
    safeguard_board_raise (
        self, "At least one %s record shows that a rule or standard was not met.", name);
  if (found->has_private && !is_raised)
    safeguard_board_raise (self, "At least one %s record had other overdue work on %s.", name,
                           self->date);
}

/* --- audits and policies in sheets */

static void
add_rows (SafeguardBoardPage *self, const GArray *rows, gboolean is_policy)
{
  const char *one = is_policy ? "policy review" : "audit or audit report";
  const char *many = is_policy ? "policy reviews" : "audits or audit reports";
  gboolean has_doubt = FALSE;
  SafeguardDayNumber oldest = 0;
  guint n = 0;
  const SafeguardYearAsked *asked = &self->making->asked;

  if (is_policy)
    SAFEGUARD_ARRAY_FOREACH (SafeguardYearPolicy, policy, asked->records->policies)
      has_doubt |= safeguard_year_may_have_been_late (policy->due, policy->reviewed, asked->on,
                                                      asked->today);
  else
    SAFEGUARD_ARRAY_FOREACH (SafeguardYearAudit, audit, asked->records->audits)
      has_doubt |= safeguard_year_audit_may_have_been_late (asked, audit);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearOverdueRow, row, rows)
    {
      if (row->is_policy != is_policy)
        continue;
      if (!safeguard_board_is_certain (self, row->at))
        has_doubt = TRUE;
      else if (n++ == 0)
        oldest = row->due;
    }
  self->topic = is_policy ? "policies" : "audits";
  if (n > 0)
    safeguard_board_raise (self, "%u %s %s overdue on %s. %s was due on %s.", n,
                           n == 1 ? one : many, n == 1 ? "was" : "were", self->date,
                           n == 1 ? "It" : "The oldest", safeguard_board_say_day (self, oldest));
  if (has_doubt)
    safeguard_board_add_point (self, SAFEGUARD_BOARD_NOT_KNOWN,
                               "Some dates are missing or in doubt, so %s%s may have been overdue.",
                               n > 0 ? "more " : "", many);
}

void
safeguard_board_add_other_points (SafeguardBoardPage *self)
{
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (Findings));
  SafeguardYearAsked full = self->making->asked;

  g_array_set_clear_func (all, clear_findings);
  find_overdue (self, all);
  find_breaches (self, all);
  SAFEGUARD_ARRAY_FOREACH (Findings, found, all)
    describe_kind (self, found);
  full.records = safeguard_report_get_full_records (self->report);

  g_autoptr (GArray) rows = safeguard_year_find_overdue_rows (&full);

  add_rows (self, rows, FALSE);
  add_rows (self, rows, TRUE);
}
