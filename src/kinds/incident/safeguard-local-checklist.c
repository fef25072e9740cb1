/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist items of a local review. */
#include "safeguard-local-events-private.h"

#include "safeguard-checklist-item-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-incident-plan-private.h"

#define COMMISSIONED "local-review-commissioned"
#define REPORT_SENT SAFEGUARD_EVENT_REPORT_SENT
#define PUBLISHED "local-review-published"

/* The item @id, or NULL. @position gets its position, or otherwise the length of @items. */
static const SafeguardItemParts *
find_item (const GPtrArray *items, const char *id, guint *position)
{
  for (*position = 0; *position < items->len; ++*position)
    if (g_str_equal (safeguard_checklist_item_peek_parts (items->pdata[*position])->id, id))
      return safeguard_checklist_item_peek_parts (items->pdata[*position]);

  return NULL;
}

static void
remove_item (GPtrArray *items, const char *id)
{
  guint position;

  if (find_item (items, id, &position) != NULL)
    g_ptr_array_remove_index (items, position);
}

/* Moves the item @id to just before the item @next, and into its section, if both are listed. */
static void
move_item (GPtrArray *items, const char *id, const char *next)
{
  guint from, to;
  const SafeguardItemParts *old = find_item (items, id, &from);
  const SafeguardItemParts *neighbour = find_item (items, next, &to);

  if (old == NULL || neighbour == NULL)
    return;

  SafeguardItemParts parts = *old;

  parts.section = neighbour->section;
  safeguard_checklist_item_set_parts (items->pdata[from], &parts);
  g_ptr_array_insert (items, (int)(from < to ? to - 1 : to), g_ptr_array_steal_index (items, from));
}

/* --- the local review */

/* The packs list acts by layer. The checklist has them in the order of the timetable. */
static void
order_timetable (GPtrArray *out)
{
  move_item (out, COMMISSIONED, "family-engaged");
  move_item (out, SAFEGUARD_EVENT_REVIEWER_APPOINTED, COMMISSIONED);
  move_item (out, "local-review-signed-off", REPORT_SENT);
  move_item (out, "report-shared-with-family", REPORT_SENT);
}

/* The state of a step with no event, which can be done until the report is published. */
static SafeguardItemState
find_open_state (SafeguardReviewRuling *review)
{
  return safeguard_review_ruling_awaits_publication (review)
                 && SAFEGUARD_PROCEEDING_RULING (review)->progress->outcome == NULL
             ? SAFEGUARD_ITEM_STATE_DUE
             : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
}

/* The check belongs with appointing the reviewer, so it has the same section and owner. */
static void
add_reviewer (const SafeguardIncidentPlan *self)
{
  SafeguardReviewRuling *review = self->review;
  GPtrArray *out = self->plan->items;
  g_autoptr (GListModel) rule = safeguard_review_ruling_cite_independence (review);
  gboolean is_doubted = safeguard_review_ruling_doubts_reviewer (review);
  SafeguardAnswer independent = safeguard_local_review_is_independent (review->local);
  guint position;
  const SafeguardItemParts *beside = find_item (out, SAFEGUARD_EVENT_REVIEWER_APPOINTED, &position);
  SafeguardItemParts parts
      = {.id = SAFEGUARD_EVENT_REVIEWER_CHECKED,
         .name = independent == SAFEGUARD_ANSWER_NO
                     ? "The reviewer, who is not independent, is replaced"
                     : "The reviewer is confirmed to be independent",
         .state = is_doubted ? SAFEGUARD_ITEM_STATE_DUE : find_open_state (review),
         .citations = rule,
         .act = independent == SAFEGUARD_ANSWER_NO ? SAFEGUARD_EVENT_REVIEWER_APPOINTED
                                                   : SAFEGUARD_EVENT_REVIEWER_CHECKED};

  if (beside == NULL)
    beside = find_item (out, COMMISSIONED, &position);
  if (beside != NULL)
    {
      parts.section = beside->section;
      parts.who = beside->who;
      position++;
    }
  if (independent == SAFEGUARD_ANSWER_YES)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DONE;
      parts.done = review->local->checked;
    }
  g_ptr_array_insert (out, (int)position, safeguard_incident_item_new (self, parts.id, parts));
  if (!is_doubted)
    return;
  parts = *safeguard_checklist_item_peek_parts (out->pdata[position]);
  parts.is_minor = FALSE;
  parts.by = "before the review goes further";
  if (independent == SAFEGUARD_ANSWER_NO)
    parts.to_do_label = rule != NULL ? "Appoint an independent reviewer."
                                     : "Consider appointing another reviewer.";
  safeguard_checklist_item_set_parts (out->pdata[position], &parts);
}

/* Missing a date that counts back from the partnership's own plan is not a breach. */
static void
date_sending (SafeguardReviewRuling *review, GPtrArray *out)
{
  g_autoptr (SafeguardClock) clock = safeguard_review_ruling_count_back (review);
  guint position;
  const SafeguardItemParts *old = find_item (out, REPORT_SENT, &position);

  if (clock == NULL || old == NULL || (old->due != 0 && !old->suggested))
    return;

  SafeguardItemParts parts = *old;

  gboolean is_late = clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE;

  safeguard_item_parts_use_clock (&parts, clock);
  parts.citations = clock->rule->citations;
  parts.suggested = is_late && review->local != NULL && review->local->planned != 0;
  if (parts.suggested)
    parts.clock = NULL;
  if (old->state == SAFEGUARD_ITEM_STATE_LATER && (!is_late || parts.suggested))
    parts.state = old->state;
  safeguard_checklist_item_set_parts (out->pdata[position], &parts);
}

static void
add_unpublished_report (GPtrArray *out)
{
  static const SafeguardItemParts parts
      = {.id = REPORT_SENT,
         .name = "The unpublished report goes to the Panel and the Secretary of State",
         .state = SAFEGUARD_ITEM_STATE_DUE,
         .who = "the safeguarding partners",
         .act = REPORT_SENT};

  remove_item (out, REPORT_SENT);
  g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
  move_item (out, REPORT_SENT, "publication-withheld");
}

static void
add_planned_date (const SafeguardIncidentPlan *self)
{
  SafeguardReviewRuling *review = self->review;
  GPtrArray *out = self->plan->items;
  guint position;
  const SafeguardItemParts *published = find_item (out, PUBLISHED, &position);

  if (published == NULL)
    return;

  SafeguardItemParts parts = {.id = SAFEGUARD_EVENT_PUBLICATION_PLANNED,
                              .name = "The local review is published on the planned date",
                              .section = published->section,
                              .state = safeguard_review_ruling_count (review, REPORT_SENT) > 0
                                           ? SAFEGUARD_ITEM_STATE_DUE
                                           : SAFEGUARD_ITEM_STATE_LATER,
                              .who = published->who,
                              .due = review->local->planned,
                              .act = PUBLISHED,
                              .basis = SAFEGUARD_BASIS_LOCAL};

  /* Publication waits for the planned date, but missing it is not a breach. */
  parts.suggested = parts.due < self->result->context.at.day;
  if (parts.due > self->result->context.at.day)
    parts.state = SAFEGUARD_ITEM_STATE_LATER;
  if (find_open_state (review) != SAFEGUARD_ITEM_STATE_DUE)
    parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  safeguard_incident_item_complete (&parts, safeguard_rapid_review_find (self->rapid, PUBLISHED));
  g_ptr_array_insert (out, (int)position, safeguard_incident_item_new (self, parts.id, parts));
}

/* A review that was closed too early is not shown as closed. */
static void
postpone_closing (GPtrArray *out)
{
  guint position;
  const SafeguardItemParts *old = find_item (out, "review-closed", &position);

  if (old == NULL)
    return;

  SafeguardItemParts parts = *old;

  parts.state = SAFEGUARD_ITEM_STATE_LATER;
  parts.done = 0;
  parts.ended_by = NULL;
  safeguard_checklist_item_set_parts (out->pdata[position], &parts);
}

void
safeguard_incident_propose_local_review (const SafeguardIncidentPlan *self)
{
  SafeguardReviewRuling *review = self->review;
  const SafeguardLocalReview *local = review->local;
  GPtrArray *out = self->plan->items;

  if (safeguard_review_ruling_count (review, "local-review-decided") > 0
      || (local != NULL && (local->appointed != 0 || local->checked != 0)))
    {
      remove_item (out, SAFEGUARD_EVENT_REVIEWER_CHECKED);
      remove_item (out, SAFEGUARD_EVENT_PUBLICATION_PLANNED);
      order_timetable (out);
      add_reviewer (self);
      date_sending (review, out);
    }
  if (safeguard_review_ruling_must_send_report (review))
    add_unpublished_report (out);
  if (local != NULL && local->planned != 0)
    add_planned_date (self);
  if (local != NULL && local->closed_early != 0)
    postpone_closing (out);
}
