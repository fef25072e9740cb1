/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-way-moves-private.h"

#include "safeguard-event-private.h"

/* --- moving away */

/* Counts the strands that have begun here. Contacts are left out, because they may be the other
 * area's. */
static guint
count_begun (const SafeguardPathway *way)
{
  guint n = 0;

  for (guint kind = 0; kind < SAFEGUARD_STRAND_N; kind++)
    n += kind != SAFEGUARD_STRAND_CONTACT ? way->numbers[kind] : 0;

  return n;
}

/* A plan stays here until the other area's conference, and an enquiry until it is finished or taken
 * over. Care and emergency protection continue wherever the child is. */
static gboolean
continues_after_move (SafeguardStrandKind kind)
{
  switch (kind)
    {
    case SAFEGUARD_STRAND_ENQUIRY:
    case SAFEGUARD_STRAND_PLAN:
    case SAFEGUARD_STRAND_CARE:
    case SAFEGUARD_STRAND_PLACEMENT:
    case SAFEGUARD_STRAND_POLICE_PROTECTION:
    case SAFEGUARD_STRAND_PROTECTION_ORDER:
      return TRUE;
    default:
      return FALSE;
    }
}

/* A referral stays open while any work under it does. */
static gboolean
has_continuing_work (const SafeguardPathway *way, guint referral)
{
  for (guint i = referral + 1; i < way->strands->len; i++)
    {
      const SafeguardStrand *strand = safeguard_pathway_get_strand (way, i);

      if (strand->parent == referral && strand->to == 0 && !strand->dropped
          && continues_after_move (strand->kind))
        return TRUE;
    }

  return FALSE;
}

static void
end_with_row (SafeguardEventContext *context, guint place)
{
  const SafeguardStrand *strand = safeguard_pathway_get_strand (context->way, place);

  safeguard_event_context_end (context, place);
  if (strand->row != 0 && strand->kind != SAFEGUARD_STRAND_ENQUIRY
      && safeguard_pathway_own_row (context->way, place)->to == 0)
    safeguard_pathway_own_row (context->way, place)->to = context->at.day;
}

static void
leave (SafeguardEventContext *context, guint place)
{
  SafeguardPathway *way = context->way;
  SafeguardStrand *strand = safeguard_pathway_strand_at (way, place);
  gboolean stays
      = continues_after_move (strand->kind)
        || (strand->kind == SAFEGUARD_STRAND_REFERRAL && has_continuing_work (way, place));

  g_array_append_val (way->gone, place);
  if (!stays)
    {
      end_with_row (context, place);
      way->left = context->at.day;
      return;
    }
  /* If there are two moves, the duty to inform the other area runs from the first. */
  if (strand->moved != 0)
    return;
  strand->moved = context->at.day;
  if (strand->kind == SAFEGUARD_STRAND_PLAN)
    context->strand = place;
}

gboolean
safeguard_event_context_move_out (SafeguardEventContext *context)
{
  SafeguardPathway *way = context->way;
  guint n_before = way->gone->len;

  way->begun_by_move = count_begun (way);
  way->away = context->at.day;
  for (guint kind = 0; kind < SAFEGUARD_STRAND_N; kind++)
    SAFEGUARD_FOREACH_OPEN (i, way, kind)
  leave (context, i);
  /* Recording a move twice transfers nothing more. */
  if (way->gone->len > n_before)
    g_array_remove_range (way->gone, 0, n_before);

  return TRUE;
}

/* --- the other area's response */

static void
hand_over (SafeguardEventContext *context, guint place)
{
  SafeguardStrand *strand = safeguard_pathway_strand_at (context->way, place);

  if (strand->to != 0)
    return;
  if (strand->kind == SAFEGUARD_STRAND_ENQUIRY)
    safeguard_pathway_own_row (context->way, place)->says |= SAFEGUARD_CASE_NOT_REQUIRED;
  end_with_row (context, place);
}

/* @kinds has a bit for each kind of strand to hand over. */
static gboolean
hand_over_each (SafeguardEventContext *context, guint kinds)
{
  SafeguardPathway *way = context->way;
  gboolean any = FALSE;

  for (guint i = 0; i < way->gone->len; i++)
    {
      guint place = g_array_index (way->gone, guint, i);

      if ((kinds & (1u << safeguard_pathway_get_strand (way, place)->kind)) == 0)
        continue;
      hand_over (context, place);
      any = TRUE;
    }
  /* A referral ends once all the work under it has been handed over. */
  for (guint i = 0; i < way->gone->len; i++)
    {
      guint place = g_array_index (way->gone, guint, i);

      if (any && safeguard_pathway_get_strand (way, place)->kind == SAFEGUARD_STRAND_REFERRAL
          && !has_continuing_work (way, place))
        hand_over (context, place);
    }

  return any;
}

gboolean
safeguard_event_context_take_over (SafeguardEventContext *context, gboolean at_conference)
{
  guint kinds = 1u << SAFEGUARD_STRAND_ENQUIRY | 1u << SAFEGUARD_STRAND_NEED_PLAN
                | 1u << SAFEGUARD_STRAND_EARLY_HELP;
  gboolean moved = context->way->away != 0;
  gboolean left = context->way->left != 0;

  if (at_conference)
    kinds |= 1u << SAFEGUARD_STRAND_PLAN;
  context->way->left = 0;

  /* A written handover only promises to take over a plan. */
  return hand_over_each (context, kinds) || left || (moved && !at_conference);
}

gboolean
safeguard_event_context_require_no_conference (SafeguardEventContext *context)
{
  SafeguardPathway *way = context->way;
  guint enquiry = safeguard_event_context_find_lasting (context, SAFEGUARD_STRAND_ENQUIRY);

  if (enquiry == SAFEGUARD_NO_STRAND)
    return safeguard_event_context_end_open (context, SAFEGUARD_STRAND_MOVED_IN);
  /* If more work has begun here since the move, the event may be about that work. */
  if (safeguard_pathway_get_strand (way, enquiry)->moved != 0)
    return count_begun (way) == way->begun_by_move
           && hand_over_each (context, 1u << SAFEGUARD_STRAND_ENQUIRY);
  safeguard_pathway_own_row (way, enquiry)->says |= SAFEGUARD_CASE_NOT_REQUIRED;
  safeguard_event_context_end (context, enquiry);

  return TRUE;
}

/* --- moving in */

void
safeguard_event_context_mark_elsewhere (SafeguardEventContext *context, guint plan)
{
  SafeguardStrand *strand = safeguard_pathway_strand_at (context->way, plan);

  strand->elsewhere = TRUE;
  /* Reviews count from the conference, whose date is not that of the move. A transferred record,
   * whose move has "to", does have that date. */
  if (strand->from == context->at.day
      && safeguard_event_peek_particular (context->way->kept->pdata[context->event], "to") == NULL)
    safeguard_pathway_own_row (context->way, plan)->from = 0;
}

/* Work that stayed open while the child was away belongs only to this area again. */
static void
come_back (SafeguardPathway *way)
{
  for (guint i = 0; i < way->gone->len; i++)
    safeguard_pathway_strand_at (way, g_array_index (way->gone, guint, i))->moved = 0;
  g_array_set_size (way->gone, 0);
  way->away = way->left = 0;
  way->told_elsewhere = SAFEGUARD_MOMENT_NONE;
}

gboolean
safeguard_event_context_move_in (SafeguardEventContext *context)
{
  SafeguardPathway *way = context->way;

  if (way->away == 0)
    {
      SAFEGUARD_FOREACH_OPEN (plan, way, SAFEGUARD_STRAND_PLAN)
      safeguard_event_context_mark_elsewhere (context, plan);
      SAFEGUARD_FOREACH_OPEN (enquiry, way, SAFEGUARD_STRAND_ENQUIRY)
      safeguard_pathway_strand_at (way, enquiry)->elsewhere = TRUE;
    }
  come_back (way);
  safeguard_event_context_begin (context, SAFEGUARD_STRAND_MOVED_IN, SAFEGUARD_NO_STRAND);

  return TRUE;
}

static guint
find_plan_from_elsewhere (const SafeguardPathway *way)
{
  SAFEGUARD_FOREACH_OPEN (plan, way, SAFEGUARD_STRAND_PLAN)
  {
    const SafeguardStrand *strand = safeguard_pathway_get_strand (way, plan);

    if (strand->to == 0 && strand->elsewhere)
      return plan;
  }

  return SAFEGUARD_NO_STRAND;
}

gboolean
safeguard_pathway_has_plan_elsewhere (const SafeguardPathway *self)
{
  return find_plan_from_elsewhere (self) != SAFEGUARD_NO_STRAND;
}

gboolean
safeguard_event_context_adopt_plan (SafeguardEventContext *context, guint referral)
{
  SafeguardPathway *way = context->way;
  guint plan = find_plan_from_elsewhere (way);
  SafeguardStrand *strand;

  if (plan == SAFEGUARD_NO_STRAND)
    return FALSE;
  strand = safeguard_pathway_strand_at (way, plan);
  strand->elsewhere = FALSE;
  context->strand = plan;
  if (context->no_plan)
    {
      end_with_row (context, plan);
      return TRUE;
    }
  safeguard_pathway_own_row (way, plan)->to = context->at.day;
  strand->parent = referral;
  strand->implied = TRUE;
  strand->row = 0;
  safeguard_event_context_add_row (context, SAFEGUARD_CASE_PLAN, plan);

  return TRUE;
}
