/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The findings of a local review, and what its summary says about the reviewer and publication. */
#include "safeguard-local-review-private.h"

#include "safeguard-clock-private.h"

GListModel *
safeguard_review_ruling_cite_independence (SafeguardReviewRuling *self)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  SafeguardPack *pack = NULL;
  const SafeguardNode *rule
      = safeguard_layers_get (SAFEGUARD_RULING (self)->layers,
                              "governance.responsibilities.reviewer-is-independent", &pack);

  return rule != NULL && safeguard_node_get (rule, "off") == NULL
             ? safeguard_pack_read_citations (pack, rule, log)
             : NULL;
}

/* What the questions with @answer say about the reviewer. (transfer full) */
static char *
list_answers (const SafeguardLocalReview *local, SafeguardAnswer answer, const char *separator)
{
  const char *says[SAFEGUARD_N_REVIEWER_QUESTIONS + 1] = {NULL};

  for (guint i = 0, n = 0; i < SAFEGUARD_N_REVIEWER_QUESTIONS; i++)
    if (local->answers[i] == answer)
      says[n++] = safeguard_reviewer_questions[i].says;

  return g_strjoinv (separator, (char **)says);
}

/* NULL if nothing is recorded about a reviewer. (transfer full) */
static SafeguardFinding *
describe_reviewer (SafeguardReviewRuling *self)
{
  const SafeguardLocalReview *local = self->local;
  SafeguardAnswer independent = safeguard_local_review_is_independent (local);

  if (local->appointed == 0 && local->checked == 0)
    return NULL;

  g_autoptr (GListModel) citations = safeguard_review_ruling_cite_independence (self);
  g_autofree char *says = independent == SAFEGUARD_ANSWER_NO
                              ? list_answers (local, SAFEGUARD_ANSWER_YES, ", and ")
                              : list_answers (local, SAFEGUARD_ANSWER_UNDETERMINED, ", or ");

  if (independent == SAFEGUARD_ANSWER_YES)
    return safeguard_finding_new ("reviewer-independent", citations, NULL, (char *)NULL);

  return safeguard_finding_new (independent == SAFEGUARD_ANSWER_NO ? "reviewer-not-independent"
                                                                   : "reviewer-not-checked",
                                citations, NULL, "says", says, (char *)NULL);
}

/* A problem with the planned date, or NULL. (transfer full) */
static SafeguardFinding *
describe_planned_date (SafeguardReviewRuling *self)
{
  SafeguardDayNumber planned = self->local->planned;
  SafeguardClock *publication = safeguard_review_ruling_find_publication (self);
  SafeguardDayNumber due = publication != NULL ? publication->dates.due.day : 0;

  if (planned == 0 || !safeguard_review_ruling_awaits_publication (self)
      || SAFEGUARD_PROCEEDING_RULING (self)->progress->outcome != NULL)
    return NULL;

  g_autofree char *when = safeguard_day_number_to_text (planned);

  if (planned < SAFEGUARD_RULING (self)->at.day)
    return safeguard_finding_new ("planned-publication-passed", NULL, NULL, "when", when,
                                  (char *)NULL);
  if (due == 0 || planned <= due)
    return NULL;

  g_autofree char *limit = safeguard_day_number_to_text (due);

  return safeguard_finding_new ("planned-publication-late", publication->rule->citations, NULL,
                                "when", when, "due", limit, (char *)NULL);
}

/* (transfer full) (nullable) */
static SafeguardFinding *
describe_early_closure (const SafeguardLocalReview *local)
{
  if (local->closed_early == 0)
    return NULL;

  g_autofree char *when = safeguard_day_number_to_text (local->closed_early);

  return safeguard_finding_new ("review-closed-early", NULL, NULL, "when", when, (char *)NULL);
}

static void
add_finding (GPtrArray *out, SafeguardFinding *finding)
{
  if (finding != NULL)
    g_ptr_array_add (out, finding);
}

static void
add_action_findings (const SafeguardPlanAction *action, GPtrArray *out)
{
  gboolean is_open = action->status == SAFEGUARD_PLAN_OPEN;
  gboolean is_signed_off = action->status == SAFEGUARD_PLAN_SIGNED_OFF;
  const struct
  {
    gboolean applies;
    const char *code, *missing;
  } gaps[] = {
      {is_open && action->owner == NULL, "review-action-incomplete", "owner"},
      {is_open && action->due == 0, "review-action-incomplete", "due date"},
      {(is_signed_off || action->status == SAFEGUARD_PLAN_MODERATED) && action->completed == 0,
       "review-action-step-missing", "completion"},
      {is_signed_off && action->moderated == 0, "review-action-step-missing", "moderation"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (gaps); i++)
    if (gaps[i].applies)
      g_ptr_array_add (out,
                       safeguard_finding_new (gaps[i].code, NULL, NULL, "action", action->reference,
                                              "missing", gaps[i].missing, (char *)NULL));
}

void
safeguard_review_ruling_add_local_findings (SafeguardProceedingRuling *ruling, GPtrArray *out)
{
  SafeguardReviewRuling *self = SAFEGUARD_REVIEW_RULING (ruling);

  if (self->local == NULL)
    return;
  add_finding (out, describe_reviewer (self));
  add_finding (out, describe_planned_date (self));
  add_finding (out, describe_early_closure (self->local));
  for (guint i = 0; i < self->local->plan->actions->len; i++)
    add_action_findings (self->local->plan->actions->pdata[i], out);
}

/* Takes @finding, which may be NULL. */
static void
add_notice (SafeguardSummaryParts *parts, SafeguardFinding *finding)
{
  if (finding == NULL)
    return;
  safeguard_summary_add_notice (parts, safeguard_finding_get_message (finding));
  g_object_unref (finding);
}

gboolean
safeguard_review_ruling_doubts_reviewer (SafeguardReviewRuling *self)
{
  const SafeguardLocalReview *local = self->local;
  gboolean has_reviewer = local != NULL && (local->appointed != 0 || local->checked != 0);

  if (!has_reviewer || safeguard_local_review_is_independent (local) == SAFEGUARD_ANSWER_YES)
    return FALSE;

  return safeguard_review_ruling_is_under_way (self)
         && SAFEGUARD_PROCEEDING_RULING (self)->progress->outcome == NULL;
}

void
safeguard_review_ruling_add_local_notices (SafeguardReviewRuling *self,
                                           SafeguardSummaryParts *parts)
{
  if (self->local == NULL)
    return;
  add_notice (parts, describe_planned_date (self));
  add_notice (parts, describe_early_closure (self->local));
  if (safeguard_review_ruling_doubts_reviewer (self))
    add_notice (parts, describe_reviewer (self));
}
