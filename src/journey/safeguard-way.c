/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-way-private.h"

#include <string.h>

#include "safeguard-finding-private.h"
#include "safeguard-progress-private.h"
#include "safeguard-way-harm-private.h"
#include "safeguard-way-moves-private.h"

/* --- applying each step. These return FALSE if the step's strand has not begun */

static gboolean
open_referral (SafeguardEventContext *context)
{
  guint strand
      = safeguard_event_context_begin (context, SAFEGUARD_STRAND_REFERRAL, SAFEGUARD_NO_STRAND);

  safeguard_event_context_add_row (context, SAFEGUARD_CASE_REFERRAL, strand);

  return TRUE;
}

/* Closing a referral also ends its child in need plan and any completed enquiry. */
static void
end_with_referral (SafeguardEventContext *context, guint referral)
{
  const SafeguardPathway *way = context->way;

  SAFEGUARD_FOREACH_OPEN (plan, way, SAFEGUARD_STRAND_NEED_PLAN)
  if (safeguard_pathway_strand_at (way, plan)->parent == referral)
    safeguard_event_context_end (context, plan);
  SAFEGUARD_FOREACH_OPEN (enquiry, way, SAFEGUARD_STRAND_ENQUIRY)
  if (safeguard_pathway_strand_at (way, enquiry)->parent == referral
      && safeguard_pathway_strand_at (way, enquiry)->enquired)
    safeguard_event_context_end (context, enquiry);
}

/* The move already ended the work here. A closure means that nobody needs to follow it up. */
static gboolean
close_after_move (SafeguardPathway *way)
{
  gboolean left = way->left != 0;

  way->left = 0;

  return left;
}

static gboolean
names_strand (const SafeguardEventContext *context)
{
  return context->label != NULL || context->under != NULL;
}

/* Whether the event only repeats the start of something that is still open. */
static gboolean
is_repeat (SafeguardEventContext *context, SafeguardStrandKind kind)
{
  return !names_strand (context)
         && safeguard_event_context_find_lasting (context, kind) != SAFEGUARD_NO_STRAND;
}

static void
end_referral (SafeguardEventContext *context, guint referral, guint8 says)
{
  SafeguardCaseRow *row = safeguard_pathway_own_row (context->way, referral);

  row->to = context->at.day;
  row->says |= says;
  context->strand = referral;
  safeguard_event_context_end (context, referral);
  end_with_referral (context, referral);
}

static gboolean
close_referral (SafeguardEventContext *context, guint8 says)
{
  guint referral = safeguard_event_context_find_open (context, SAFEGUARD_STRAND_REFERRAL);

  if (referral == SAFEGUARD_NO_STRAND)
    return close_after_move (context->way);
  end_referral (context, referral, says);

  return TRUE;
}

/* Routine work does not answer a contact, and its answer may be entered twice. */
static gboolean
follows_contact (const SafeguardEventContext *context)
{
  const guint64 routine = SAFEGUARD_STEP_BIT (OTHER) | SAFEGUARD_STEP_BIT (CORE_GROUP)
                          | SAFEGUARD_STEP_BIT (PLAN_REVIEW) | SAFEGUARD_STEP_BIT (PLACEMENT)
                          | SAFEGUARD_STEP_BIT (VISIT) | SAFEGUARD_STEP_BIT (CARE_REVIEW);

  for (guint i = context->event; i-- > 0;)
    {
      const SafeguardPathwayEvent *event
          = &g_array_index (context->way->events, SafeguardPathwayEvent, i);
      gboolean is_same_answer
          = event->step == context->entry->step && event->at.day == context->at.day;

      if (!is_same_answer && (routine >> event->step & 1) == 0)
        return event->step == SAFEGUARD_STEP_CONTACT;
    }

  return FALSE;
}

/* No further action on a new contact does not close the referral that was already open. */
static gboolean
take_no_action (SafeguardEventContext *context)
{
  return (!names_strand (context) && follows_contact (context))
         || close_referral (context, SAFEGUARD_CASE_NO_FURTHER_ACTION);
}

/* Early help goes on after social care closes its case, because that is how a case steps down. */
static gboolean
close_case (SafeguardEventContext *context)
{
  SafeguardPathway *way = context->way;

  if (names_strand (context))
    return close_referral (context, 0);

  gboolean had_moved_in = !safeguard_pathway_has_plan_elsewhere (way)
                          && safeguard_event_context_end_open (context, SAFEGUARD_STRAND_MOVED_IN);
  gboolean had_plan = safeguard_event_context_end_open (context, SAFEGUARD_STRAND_NEED_PLAN);

  end_with_referral (context, SAFEGUARD_NO_STRAND);
  if (safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_REFERRAL) == NULL)
    {
      end_with_referral (context, way->latest_referral);
      return close_referral (context, 0) || had_moved_in || had_plan
             || safeguard_event_context_end_open (context, SAFEGUARD_STRAND_EARLY_HELP)
             || follows_contact (context);
    }
  SAFEGUARD_FOREACH_OPEN (referral, way, SAFEGUARD_STRAND_REFERRAL)
  end_referral (context, referral, 0);

  return TRUE;
}

/* The latest open referral that still needs this decision or assessment, or otherwise @found. */
static guint
find_waiting (const SafeguardEventContext *context, guint found)
{
  gboolean is_decision = context->entry->step == SAFEGUARD_STEP_DECISION;

  if (names_strand (context))
    return found;
  SAFEGUARD_FOREACH_OPEN (i, context->way, SAFEGUARD_STRAND_REFERRAL)
  {
    const SafeguardStrand *referral = safeguard_pathway_strand_at (context->way, i);

    if (referral->assessed == 0 && !(is_decision && referral->decided))
      return i;
  }

  return found;
}

static gboolean
decide (SafeguardEventContext *context)
{
  guint referral = find_waiting (
      context, safeguard_event_context_find_open (context, SAFEGUARD_STRAND_REFERRAL));

  if (referral == SAFEGUARD_NO_STRAND)
    return FALSE;
  context->strand = referral;
  context->begun = safeguard_pathway_strand_at (context->way, referral)->from;
  safeguard_pathway_strand_at (context->way, referral)->decided = TRUE;

  return TRUE;
}

static gboolean
start_assessment (SafeguardEventContext *context)
{
  guint referral = safeguard_event_context_find_referral (context);

  guint row = context->way->rows->len;

  context->strand = referral;
  safeguard_event_context_add_row (context, SAFEGUARD_CASE_ASSESSMENT, referral);
  g_array_append_val (context->way->assessing, row);

  return TRUE;
}

/* By default, a referral's first assessment starts with the referral. A later one needs a recorded
 * start. */
static gboolean
complete_assessment (SafeguardEventContext *context)
{
  guint referral = safeguard_event_context_find_referral (context);
  SafeguardCaseRow *row = safeguard_pathway_take_assessment (context->way, referral);

  /* The end of an assessment that was already under way does not answer a newer referral. */
  SAFEGUARD_FOREACH_OPEN (i, context->way, SAFEGUARD_STRAND_REFERRAL)
  {
    if (row != NULL || names_strand (context))
      break;
    row = safeguard_pathway_take_assessment (context->way, i);
    if (row != NULL)
      referral = i;
  }
  if (row == NULL)
    referral = find_waiting (context, referral);

  SafeguardStrand *strand = referral != SAFEGUARD_NO_STRAND
                                ? safeguard_pathway_strand_at (context->way, referral)
                                : NULL;

  context->strand = referral;
  if (row == NULL && strand != NULL && strand->assessed == 0)
    {
      row = safeguard_event_context_add_row (context, SAFEGUARD_CASE_ASSESSMENT, referral);
      row->from = strand->from;
    }
  if (row == NULL)
    return FALSE;
  row->to = context->at.day;
  context->begun = row->from;
  if (strand != NULL && strand->assessed == 0)
    strand->assessed = context->at.day;

  return TRUE;
}

/* Later discussions belong to the enquiry that the first began, until it is completed. */
static gboolean
open_enquiry (SafeguardEventContext *context)
{
  guint open = safeguard_event_context_find_open (context, SAFEGUARD_STRAND_ENQUIRY);

  if (open != SAFEGUARD_NO_STRAND && safeguard_pathway_strand_at (context->way, open)->to == 0
      && !safeguard_pathway_strand_at (context->way, open)->enquired)
    return TRUE;
  safeguard_event_context_add_row (
      context, SAFEGUARD_CASE_ENQUIRY,
      safeguard_event_context_begin (context, SAFEGUARD_STRAND_ENQUIRY,
                                     safeguard_event_context_find_referral (context)));

  return TRUE;
}

static gboolean
complete_enquiry (SafeguardEventContext *context)
{
  guint enquiry = safeguard_event_context_find_open (context, SAFEGUARD_STRAND_ENQUIRY);

  if (enquiry == SAFEGUARD_NO_STRAND)
    return FALSE;
  safeguard_pathway_strand_at (context->way, enquiry)->enquired = TRUE;

  return TRUE;
}

/* One outcome answers every completed enquiry, unless it names one. @except may be NULL. */
static void
end_completed_enquiries (SafeguardEventContext *context, const SafeguardStrand *except)
{
  if (names_strand (context))
    return;
  SAFEGUARD_FOREACH_OPEN (i, context->way, SAFEGUARD_STRAND_ENQUIRY)
  {
    const SafeguardStrand *enquiry = safeguard_pathway_strand_at (context->way, i);

    if (enquiry == except || !enquiry->enquired || enquiry->moved != 0)
      continue;
    safeguard_pathway_own_row (context->way, i)->says |= SAFEGUARD_CASE_NOT_REQUIRED;
    safeguard_event_context_end (context, i);
  }
}

static guint
find_plan_under (const SafeguardPathway *way, guint referral)
{
  SAFEGUARD_FOREACH_OPEN (plan, way, SAFEGUARD_STRAND_PLAN)
  if (safeguard_pathway_strand_at (way, plan)->parent == referral)
    return plan;

  return SAFEGUARD_NO_STRAND;
}

/* Assume that a conference made a plan unless the record says otherwise. A child must not lose
 * their plan because nobody recorded its start. */
static void
imply_plan (SafeguardEventContext *context, guint referral)
{
  guint plan = find_plan_under (context->way, referral);

  context->strand = plan != SAFEGUARD_NO_STRAND ? plan : referral;
  if (!context->no_plan
      && (plan != SAFEGUARD_NO_STRAND || is_repeat (context, SAFEGUARD_STRAND_PLAN)))
    return;
  plan = safeguard_event_context_begin (context, SAFEGUARD_STRAND_PLAN, referral);
  safeguard_pathway_strand_at (context->way, plan)->implied = TRUE;
  /* Dropping the plan also drops its duties. */
  if (context->no_plan)
    safeguard_pathway_drop (context->way, plan);
  else
    safeguard_event_context_add_row (context, SAFEGUARD_CASE_PLAN, plan);
}

static gboolean
hold_conference (SafeguardEventContext *context)
{
  guint enquiry = safeguard_event_context_find_lasting (context, SAFEGUARD_STRAND_ENQUIRY);
  guint moved = safeguard_event_context_find_open (context, SAFEGUARD_STRAND_MOVED_IN);
  guint referral = enquiry != SAFEGUARD_NO_STRAND
                       ? safeguard_pathway_strand_at (context->way, enquiry)->parent
                       : safeguard_event_context_find_referral (context);

  if (enquiry != SAFEGUARD_NO_STRAND)
    {
      safeguard_pathway_own_row (context->way, enquiry)->to = context->at.day;
      safeguard_event_context_end (context, enquiry);
    }
  else if (moved != SAFEGUARD_NO_STRAND)
    safeguard_event_context_add_row (context, SAFEGUARD_CASE_MOVED_IN, referral);
  if (moved != SAFEGUARD_NO_STRAND)
    safeguard_event_context_end (context, moved);
  if (moved == SAFEGUARD_NO_STRAND || !safeguard_event_context_adopt_plan (context, referral))
    imply_plan (context, referral);

  return enquiry != SAFEGUARD_NO_STRAND || moved != SAFEGUARD_NO_STRAND;
}

static gboolean
begin_plan (SafeguardEventContext *context)
{
  guint referral = safeguard_event_context_find_referral (context);
  guint plan = find_plan_under (context->way, referral);
  SafeguardStrand *strand
      = plan != SAFEGUARD_NO_STRAND ? safeguard_pathway_strand_at (context->way, plan) : NULL;

  if (strand == NULL || !strand->implied)
    {
      if (is_repeat (context, SAFEGUARD_STRAND_PLAN))
        return TRUE;
      plan = safeguard_event_context_begin (context, SAFEGUARD_STRAND_PLAN, referral);
      safeguard_event_context_add_row (context, SAFEGUARD_CASE_PLAN, plan);
      if (safeguard_event_context_find_lasting (context, SAFEGUARD_STRAND_MOVED_IN)
              != SAFEGUARD_NO_STRAND
          && safeguard_event_context_find_lasting (context, SAFEGUARD_STRAND_ENQUIRY)
                 == SAFEGUARD_NO_STRAND)
        safeguard_event_context_mark_elsewhere (context, plan);
      context->strand = plan;
      return TRUE;
    }
  strand->implied = FALSE;
  strand->from = context->at.day;
  if (context->label != NULL)
    {
      g_free (strand->label);
      strand->label = g_strdup (context->label);
    }
  safeguard_pathway_own_row (context->way, plan)->from = context->at.day;
  context->strand = plan;

  return TRUE;
}

static gboolean
make_no_plan (SafeguardEventContext *context)
{
  guint plan = find_plan_under (context->way, safeguard_event_context_find_referral (context));
  SafeguardStrand *strand
      = plan != SAFEGUARD_NO_STRAND ? safeguard_pathway_strand_at (context->way, plan) : NULL;

  if (strand == NULL || !strand->implied)
    return FALSE;
  safeguard_pathway_drop (context->way, plan);
  strand->last_event = context->event;
  /* A row with no start date is ignored. */
  safeguard_pathway_own_row (context->way, plan)->from = 0;
  context->strand = strand->parent;

  return TRUE;
}

/* Adds a row for an event within a strand. */
static gboolean
add_within_strand (SafeguardEventContext *context, SafeguardStrandKind kind, SafeguardCaseKind row)
{
  guint strand = safeguard_event_context_find_open (context, kind);

  if (strand == SAFEGUARD_NO_STRAND)
    return FALSE;
  safeguard_event_context_add_row (context, row, strand);
  /* A review shows that the conference did make a plan. */
  if (safeguard_pathway_own_row (context->way, strand)->from < context->at.day)
    safeguard_pathway_strand_at (context->way, strand)->implied = FALSE;

  return TRUE;
}

static gboolean
end_with_row (SafeguardEventContext *context, SafeguardStrandKind kind)
{
  guint strand = safeguard_event_context_find_open (context, kind);

  if (strand == SAFEGUARD_NO_STRAND || safeguard_pathway_strand_at (context->way, strand)->to != 0)
    return FALSE;
  safeguard_event_context_end (context, strand);
  safeguard_pathway_own_row (context->way, strand)->to = context->at.day;

  return TRUE;
}

static gboolean
begin_care (SafeguardEventContext *context)
{
  safeguard_event_context_add_row (
      context, SAFEGUARD_CASE_CARE,
      safeguard_event_context_begin (context, SAFEGUARD_STRAND_CARE,
                                     safeguard_event_context_find_referral (context)));

  return TRUE;
}

static void
end_placements (SafeguardEventContext *context, guint care)
{
  SAFEGUARD_FOREACH_OPEN (placement, context->way, SAFEGUARD_STRAND_PLACEMENT)
  if (safeguard_pathway_strand_at (context->way, placement)->parent == care)
    safeguard_event_context_end (context, placement);
}

static gboolean
place (SafeguardEventContext *context)
{
  guint care = safeguard_event_context_find_open (context, SAFEGUARD_STRAND_CARE);

  if (care == SAFEGUARD_NO_STRAND)
    return FALSE;
  safeguard_event_context_add_row (context, SAFEGUARD_CASE_PLACEMENT, care);
  end_placements (context, care);
  safeguard_event_context_begin (context, SAFEGUARD_STRAND_PLACEMENT, care);
  context->strand = care;

  return TRUE;
}

static gboolean
end_care (SafeguardEventContext *context)
{
  if (!end_with_row (context, SAFEGUARD_STRAND_CARE))
    return FALSE;
  end_placements (context, context->strand);

  return TRUE;
}

static void
end_protections (SafeguardEventContext *context)
{
  for (guint kind = SAFEGUARD_STRAND_POLICE_PROTECTION; kind <= SAFEGUARD_STRAND_PROTECTION_ORDER;
       kind++)
    SAFEGUARD_FOREACH_OPEN (i, context->way, kind)
  safeguard_event_context_end (context, i);
}

/* A child has one emergency protection at a time, so an order replaces police protection. A repeat
 * on the same day is ignored. */
static gboolean
protect (SafeguardEventContext *context, SafeguardStrandKind kind)
{
  guint open = safeguard_event_context_find_lasting (context, kind);

  if (open != SAFEGUARD_NO_STRAND
      && safeguard_pathway_get_strand (context->way, open)->from == context->at.day)
    return TRUE;
  end_protections (context);
  safeguard_event_context_begin (context, kind, SAFEGUARD_NO_STRAND);

  return TRUE;
}

/* A care order starts care, unless the child is already looked after. It replaces any emergency
 * protection. */
static gboolean
make_care_order (SafeguardEventContext *context)
{
  end_protections (context);

  return safeguard_event_context_find_lasting (context, SAFEGUARD_STRAND_CARE)
             != SAFEGUARD_NO_STRAND
         || begin_care (context);
}

/* Only a visit to a looked-after child gets a row. Other visits are accepted during a protection
 * plan, an enquiry or emergency protection. */
static gboolean
visit (SafeguardEventContext *context)
{
  static const SafeguardStrandKind others[]
      = {SAFEGUARD_STRAND_PLAN, SAFEGUARD_STRAND_ENQUIRY, SAFEGUARD_STRAND_PROTECTION_ORDER,
         SAFEGUARD_STRAND_POLICE_PROTECTION};

  if (add_within_strand (context, SAFEGUARD_STRAND_CARE, SAFEGUARD_CASE_VISIT))
    return TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (safeguard_event_context_find_open (context, others[i]) != SAFEGUARD_NO_STRAND)
      return TRUE;

  return FALSE;
}

static gboolean
take_step (SafeguardEventContext *context)
{
  switch (context->entry->step)
    {
    case SAFEGUARD_STEP_CONTACT:
      safeguard_event_context_end (
          context,
          safeguard_event_context_begin (context, SAFEGUARD_STRAND_CONTACT, SAFEGUARD_NO_STRAND));
      return TRUE;
    case SAFEGUARD_STEP_EARLY_HELP:
      if (!is_repeat (context, SAFEGUARD_STRAND_EARLY_HELP))
        safeguard_event_context_begin (context, SAFEGUARD_STRAND_EARLY_HELP, SAFEGUARD_NO_STRAND);
      return TRUE;
    case SAFEGUARD_STEP_EARLY_HELP_ENDED:
      return safeguard_event_context_end_open (context, SAFEGUARD_STRAND_EARLY_HELP);
    case SAFEGUARD_STEP_REFERRAL:
      return open_referral (context);
    case SAFEGUARD_STEP_DECISION:
      return decide (context);
    case SAFEGUARD_STEP_NO_FURTHER_ACTION:
      return take_no_action (context);
    case SAFEGUARD_STEP_CLOSED:
      return close_case (context);
    case SAFEGUARD_STEP_ASSESSMENT_STARTED:
      return start_assessment (context);
    case SAFEGUARD_STEP_ASSESSMENT_COMPLETED:
      return complete_assessment (context);
    case SAFEGUARD_STEP_NEED_PLAN:
      if (!is_repeat (context, SAFEGUARD_STRAND_NEED_PLAN))
        safeguard_event_context_begin (context, SAFEGUARD_STRAND_NEED_PLAN,
                                       safeguard_event_context_find_referral (context));
      return TRUE;
    case SAFEGUARD_STEP_NEED_PLAN_ENDED:
      return safeguard_event_context_end_open (context, SAFEGUARD_STRAND_NEED_PLAN);
    case SAFEGUARD_STEP_ENQUIRY:
      return open_enquiry (context);
    case SAFEGUARD_STEP_ENQUIRY_COMPLETED:
      return complete_enquiry (context);
    case SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED:
    case SAFEGUARD_STEP_CONFERENCE:
      end_completed_enquiries (
          context, safeguard_pathway_find_lasting (context->way, SAFEGUARD_STRAND_ENQUIRY));
      return context->entry->step == SAFEGUARD_STEP_CONFERENCE
                 ? hold_conference (context)
                 : safeguard_event_context_require_no_conference (context);
    case SAFEGUARD_STEP_NO_PLAN:
      return make_no_plan (context);
    case SAFEGUARD_STEP_PLAN:
      return begin_plan (context);
    case SAFEGUARD_STEP_CORE_GROUP:
      return safeguard_event_context_find_open (context, SAFEGUARD_STRAND_PLAN)
             != SAFEGUARD_NO_STRAND;
    case SAFEGUARD_STEP_PLAN_REVIEW:
      return add_within_strand (context, SAFEGUARD_STRAND_PLAN, SAFEGUARD_CASE_PLAN_REVIEW);
    case SAFEGUARD_STEP_PLAN_ENDED:
      if (safeguard_pathway_find_lasting (context->way, SAFEGUARD_STRAND_PLAN) != NULL
          && !safeguard_pathway_has_plan_elsewhere (context->way))
        end_completed_enquiries (context, NULL);
      return end_with_row (context, SAFEGUARD_STRAND_PLAN);
    case SAFEGUARD_STEP_CARE:
      return is_repeat (context, SAFEGUARD_STRAND_CARE) || begin_care (context);
    case SAFEGUARD_STEP_PLACEMENT:
      return place (context);
    case SAFEGUARD_STEP_VISIT:
      return visit (context);
    case SAFEGUARD_STEP_LASTING_PLACEMENT:
      if (safeguard_event_context_find_open (context, SAFEGUARD_STRAND_CARE) == SAFEGUARD_NO_STRAND)
        return FALSE;
      g_array_append_val (context->way->lasting, context->at.day);
      return TRUE;
    case SAFEGUARD_STEP_CARE_REVIEW:
      return add_within_strand (context, SAFEGUARD_STRAND_CARE, SAFEGUARD_CASE_CARE_REVIEW);
    case SAFEGUARD_STEP_CARE_ENDED:
      return end_care (context);
    case SAFEGUARD_STEP_CARE_ORDER:
      return make_care_order (context);
    case SAFEGUARD_STEP_POLICE_PROTECTION:
      return protect (context, SAFEGUARD_STRAND_POLICE_PROTECTION);
    case SAFEGUARD_STEP_POLICE_PROTECTION_ENDED:
      return safeguard_event_context_end_open (context, SAFEGUARD_STRAND_POLICE_PROTECTION);
    case SAFEGUARD_STEP_PROTECTION_ORDER:
      return protect (context, SAFEGUARD_STRAND_PROTECTION_ORDER);
    case SAFEGUARD_STEP_PROTECTION_ORDER_EXTENDED:
      return safeguard_event_context_find_lasting (context, SAFEGUARD_STRAND_PROTECTION_ORDER)
                 != SAFEGUARD_NO_STRAND
             || protect (context, SAFEGUARD_STRAND_PROTECTION_ORDER);
    case SAFEGUARD_STEP_PROTECTION_ORDER_ENDED:
      return safeguard_event_context_end_open (context, SAFEGUARD_STRAND_PROTECTION_ORDER);
    case SAFEGUARD_STEP_MOVED_IN:
      return is_repeat (context, SAFEGUARD_STRAND_MOVED_IN)
             || safeguard_event_context_move_in (context);
    case SAFEGUARD_STEP_MOVED_OUT:
      return safeguard_event_context_move_out (context);
    case SAFEGUARD_STEP_TOLD_ELSEWHERE:
      context->way->told_elsewhere = context->at;
      return TRUE;
    case SAFEGUARD_STEP_CONFERENCE_ELSEWHERE:
      return safeguard_event_context_take_over (context, TRUE);
    case SAFEGUARD_STEP_TAKEN_OVER_ELSEWHERE:
      return safeguard_event_context_take_over (context, FALSE);
    case SAFEGUARD_STEP_HARM_SUSPECTED:
      safeguard_event_context_find_open (context, SAFEGUARD_STRAND_REFERRAL);
      return TRUE;
    case SAFEGUARD_STEP_SOME_CONFERENCE:
    case SAFEGUARD_STEP_SOME_MOVE:
    case SAFEGUARD_STEP_OTHER:
    case SAFEGUARD_STEP_DANGER:
    case SAFEGUARD_STEP_OVERDOSE:
    case SAFEGUARD_STEP_DANGER_ENDED:
    case SAFEGUARD_STEP_SIGN_OF_HARM:
    case SAFEGUARD_STEP_SIGNS_DECIDED:
      return TRUE;
    }
  g_return_val_if_reached (TRUE);
}

/* --- future events */

#define MAX_NAMED 3

/* Future events are not counted. They are reported, because the year may be a typo. */
typedef struct
{
  SafeguardHarmWatch *harm;
  GString *named; /* the first few */
  guint n;
} Later;

static void
add_future_event (Later *self, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);
  const SafeguardStepEntry *entry = safeguard_step_find (type);
  const SafeguardMoment *at = safeguard_event_peek_moment (event);
  g_autofree char *when = safeguard_moment_to_text (at);

  if (entry != NULL)
    safeguard_harm_watch_take (self->harm, entry, at, 0, NULL);
  if (self->n < MAX_NAMED)
    g_string_append_printf (self->named, "%s%s, %s", self->n > 0 ? "; " : "",
                            entry != NULL ? entry->name : type, when);
  self->n++;
}

static void
report_future_events (SafeguardPathway *way, const Later *self)
{
  if (self->n == 0)
    return;
  if (self->n > MAX_NAMED)
    g_string_append_printf (self->named, "; and %u more", self->n - MAX_NAMED);
  g_ptr_array_add (way->told, safeguard_finding_new ("events-dated-later", NULL, NULL, "events",
                                                     self->named->str, (char *)NULL));
}

/* Danger and harm are never planned, so ask about them whatever their date. */
static void
find_harm (SafeguardPathway *way, const SafeguardHarmWatch *harm, const Later *later)
{
  const SafeguardHarmSign *danger = safeguard_harm_watch_get_danger (harm);
  const SafeguardHarmSign *sign = safeguard_harm_watch_get_danger (later->harm);

  if (sign == NULL)
    sign = safeguard_harm_watch_get_sign (harm);
  if (sign == NULL)
    sign = safeguard_harm_watch_get_sign (later->harm);
  way->danger = danger != NULL ? danger->at : SAFEGUARD_MOMENT_NONE;
  way->harm = sign != NULL ? sign->at : SAFEGUARD_MOMENT_NONE;
  way->harm_name = sign != NULL ? sign->name : NULL;
  safeguard_harm_watch_list_dangers (harm, way->dangers);
  safeguard_harm_watch_list_signs (harm, way->signs);
  safeguard_harm_watch_list_signs (later->harm, way->signs);
}

/* --- applying the events in order */

typedef struct
{
  SafeguardEvent *event; /* borrowed */
  const SafeguardStepEntry *entry;
  guint place; /* its index in the way's events */
} Waiting;

static gboolean
has_statutory_work (const SafeguardPathway *way)
{
  for (guint kind = SAFEGUARD_STRAND_REFERRAL; kind <= SAFEGUARD_STRAND_CARE; kind++)
    if (safeguard_pathway_find_lasting (way, kind) != NULL)
      return TRUE;

  return FALSE;
}

static gboolean
apply_event (SafeguardPathway *way, const Waiting *waiting, SafeguardHarmWatch *harm)
{
  const char *label = safeguard_event_peek_particular (waiting->event, "strand");
  const char *under = safeguard_event_peek_particular (waiting->event, "under");
  const char *plan = safeguard_event_peek_particular (waiting->event, "plan");
  const char *latest = safeguard_event_peek_particular (waiting->event, "latest");
  const char *about = safeguard_event_peek_particular (waiting->event, "about");
  SafeguardEventContext context = {
      way,
      waiting->entry,
      *safeguard_event_peek_moment (waiting->event),
      label,
      under,
      g_strcmp0 (plan, "false") == 0,
      g_strcmp0 (latest, "true") == 0,
      SAFEGUARD_NO_STRAND,
      0,
      waiting->place,
  };
  SafeguardStep step = waiting->entry->step;
  gboolean is_closure = step == SAFEGUARD_STEP_CLOSED || step == SAFEGUARD_STEP_NO_FURTHER_ACTION;
  gboolean is_handover
      = step == SAFEGUARD_STEP_CONFERENCE_ELSEWHERE || step == SAFEGUARD_STEP_TAKEN_OVER_ELSEWHERE;
  /* A stored closure is not tried again, or it would close a referral that was entered later. */
  gboolean taken = take_step (&context)
                   || (is_closure && safeguard_event_peek_recorded (waiting->event) != G_MININT64);

  if (taken && step == SAFEGUARD_STEP_REFERRAL)
    safeguard_pathway_strand_at (way, context.strand)->in_need
        = g_strcmp0 (safeguard_event_peek_particular (waiting->event, "in-need"), "true") == 0;
  if (taken)
    safeguard_harm_watch_take (harm, waiting->entry, &context.at, context.begun, about);
  g_array_index (way->events, SafeguardPathwayEvent, waiting->place).strand = context.strand;
  g_array_index (way->events, SafeguardPathwayEvent, waiting->place).closes
      = (is_closure || (is_handover && taken)) && !has_statutory_work (way);

  return taken;
}

/* An event's strand may be started by a later entry on the same day. */
static void
try_again (SafeguardPathway *way, GArray *waiting, SafeguardHarmWatch *harm)
{
  for (guint i = 0; i < waiting->len; i++)
    {
      const Waiting *one = &g_array_index (waiting, Waiting, i);
      g_autofree char *when = NULL;

      if (apply_event (way, one, harm))
        continue;
      when = safeguard_moment_to_text (safeguard_event_peek_moment (one->event));
      g_ptr_array_add (way->told,
                       safeguard_finding_new ("step-without-beginning", NULL, NULL, "event",
                                              one->entry->name, "when", when, (char *)NULL));
    }
  g_array_set_size (waiting, 0);
}

static gboolean
has_anything_open (const SafeguardPathway *way)
{
  for (guint kind = 0; kind < SAFEGUARD_STRAND_N; kind++)
    if (safeguard_pathway_find_lasting (way, kind) != NULL)
      return TRUE;

  return FALSE;
}

/* The event does not say whether the child moved in or out. */
static const SafeguardStepEntry *
guess_move (SafeguardPathway *way, const SafeguardMoment *at)
{
  const SafeguardStepEntry *entry = safeguard_step_find_id (
      has_anything_open (way) ? SAFEGUARD_EVENT_MOVED_OUT : SAFEGUARD_EVENT_MOVED_IN);
  g_autofree char *when = safeguard_moment_to_text (at);

  g_ptr_array_add (way->told, safeguard_finding_new ("move-guessed", NULL, NULL, "when", when,
                                                     "event", entry->name, (char *)NULL));

  return entry;
}

/* A type that is not a step is compared with every name of every step, so the answer is kept. */
static const SafeguardStepEntry *
recall_step (const char *type)
{
  static SafeguardUnderstood *known;
  g_autofree char *id = NULL;

  if (g_once_init_enter (&known))
    g_once_init_leave (&known, safeguard_understood_new ());
  if (safeguard_understood_recall (known, type, &id))
    return id != NULL ? safeguard_step_find_id (id) : NULL;

  const SafeguardStepEntry *entry = safeguard_step_find (type);

  safeguard_understood_keep (known, type, entry != NULL ? entry->id : NULL);

  return entry;
}

/* People say "conference" for both kinds, and "moved" for both ways. */
static const SafeguardStepEntry *
find_step (SafeguardPathway *way, const char *type, const SafeguardMoment *at)
{
  const SafeguardStepEntry *entry = recall_step (type);

  if (entry != NULL && entry->step == SAFEGUARD_STEP_SOME_MOVE)
    return guess_move (way, at);
  if (entry == NULL || entry->step != SAFEGUARD_STEP_SOME_CONFERENCE)
    return entry;
  if (safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_PLAN) != NULL)
    return safeguard_step_find_id ("review-conference-held");

  return safeguard_step_find_id ("initial-conference-held");
}

static void
add_event (SafeguardPathway *way, SafeguardEvent *event, SafeguardHarmWatch *harm, GArray *waiting)
{
  static const SafeguardStepEntry other = {NULL, SAFEGUARD_STEP_OTHER, NULL, NULL};
  const char *type = safeguard_event_get_event_type (event);
  const SafeguardMoment *at = safeguard_event_peek_moment (event);
  const SafeguardStepEntry *entry = find_step (way, type, at);
  SafeguardPathwayEvent here = {entry != NULL ? entry->id : type,
                                type,
                                entry != NULL ? entry->step : SAFEGUARD_STEP_OTHER,
                                *at,
                                SAFEGUARD_NO_STRAND,
                                FALSE};
  Waiting one = {event, entry != NULL ? entry : &other, way->events->len};

  if (at->day != way->last)
    try_again (way, waiting, harm);
  way->last = at->day;
  g_array_append_val (way->events, here);
  way->block_steps[one.place / SAFEGUARD_EVENTS_PER_BLOCK] |= G_GUINT64_CONSTANT (1) << here.step;
  g_ptr_array_add (way->kept, g_object_ref (event));
  if (!apply_event (way, &one, harm))
    g_array_append_val (waiting, one);
}

static gboolean
had_happened (const SafeguardMoment *moment, gint64 at)
{
  return (moment->has_time ? moment->instant : safeguard_day_number_to_instant (moment->day)) <= at;
}

SafeguardPathway *
safeguard_pathway_new (SafeguardRecord *record, gint64 at)
{
  SafeguardPathway *self = g_new0 (SafeguardPathway, 1);
  g_autoptr (GArray) waiting = g_array_new (FALSE, FALSE, sizeof (Waiting));
  g_autofree guint *order = safeguard_record_order (record);
  g_autoptr (GString) named = g_string_new (NULL);
  g_autoptr (SafeguardHarmWatch) harm = safeguard_harm_watch_new ();
  g_autoptr (SafeguardHarmWatch) later_harm = safeguard_harm_watch_new ();
  Later later = {later_harm, named, 0};

  self->strands = g_ptr_array_new_with_free_func (safeguard_strand_free);
  self->referrals = g_hash_table_new (g_str_hash, g_str_equal);
  self->latest_referral = SAFEGUARD_NO_STRAND;
  self->assessing = g_array_new (FALSE, FALSE, sizeof (guint));
  self->rows = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseRow));
  self->events = g_array_new (FALSE, FALSE, sizeof (SafeguardPathwayEvent));
  self->block_steps = g_new0 (guint64, record->events->len / SAFEGUARD_EVENTS_PER_BLOCK + 1);
  self->lasting = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  self->gone = g_array_new (FALSE, FALSE, sizeof (guint));
  self->signs = g_array_new (FALSE, FALSE, sizeof (SafeguardHarmSign));
  self->dangers = g_array_new (FALSE, FALSE, sizeof (SafeguardHarmSign));
  self->kept = g_ptr_array_new_with_free_func (g_object_unref);
  self->told = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);

      if (had_happened (safeguard_event_peek_moment (event), at))
        add_event (self, event, harm, waiting);
      else
        add_future_event (&later, event);
    }
  try_again (self, waiting, harm);
  report_future_events (self, &later);
  find_harm (self, harm, &later);

  return self;
}

void
safeguard_pathway_free (SafeguardPathway *self)
{
  if (self == NULL)
    return;

  for (guint i = 0; i < SAFEGUARD_STRAND_N; i++)
    g_clear_pointer (&self->ended[i], g_array_unref);
  g_hash_table_unref (self->referrals);
  g_array_unref (self->assessing);
  g_ptr_array_unref (self->strands);
  g_array_unref (self->rows);
  g_array_unref (self->events);
  g_free (self->block_steps);
  g_array_unref (self->lasting);
  g_array_unref (self->gone);
  g_array_unref (self->signs);
  g_array_unref (self->dangers);
  g_ptr_array_unref (self->kept);
  g_ptr_array_unref (self->told);
  g_free (self);
}
