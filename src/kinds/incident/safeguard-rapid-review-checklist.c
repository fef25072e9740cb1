/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A rapid review's items in the checklist, and the table of returns. */
#include "safeguard-rapid-review-private.h"

#include <string.h>

#include "safeguard-acts-private.h"
#include "safeguard-checklist-item-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-review-returns-private.h"

#define QUORATE_MEETING "quorate-meeting"
#define PARTNERS_DECISION "partners-decision"

typedef struct
{
  SafeguardRapidReview *review;
  SafeguardProceedingRuling *ruling;
  SafeguardItemState phase;
  const char *section;
  GPtrArray *items; /* those of the section; it owns them until they are moved */
} Section;

static SafeguardDayNumber
get_day (SafeguardEvent *event)
{
  return event != NULL ? safeguard_event_peek_moment (event)->day : 0;
}

/* --- returns */

/* Fills in the state and the dates of a return. */
static void
describe_return (const SafeguardRapidReview *review,
                 SafeguardProceedingRuling *ruling,
                 SafeguardItemState phase,
                 const SafeguardAgency *agency,
                 SafeguardItemParts *parts)
{
  SafeguardReturnDate date = safeguard_review_get_return_date (ruling, agency);
  SafeguardDayNumber sent = get_day (safeguard_rapid_review_find (review, "rapid-review-sent"));

  parts->due = date.day;
  parts->suggested = date.day != 0 && date.is_suggested;
  parts->done = agency->received;
  parts->state = safeguard_item_parts_find_state (parts, review->result->context.at.day);
  if (parts->suggested && parts->state == SAFEGUARD_ITEM_STATE_OVERDUE)
    parts->state = SAFEGUARD_ITEM_STATE_DUE;
  /* A request made after the rapid review was sent is still open. */
  if (parts->done == 0 && phase == SAFEGUARD_ITEM_STATE_NOT_RECORDED
      && (sent == 0 || agency->asked <= sent || ruling->progress->outcome != NULL))
    parts->state = phase;
  else if (parts->done == 0 && phase == SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    parts->state = phase;
}

SafeguardItemState
safeguard_rapid_review_get_return_state (const SafeguardRapidReview *self,
                                         SafeguardItemState phase,
                                         const SafeguardAgency *agency)
{
  SafeguardItemParts parts = {0};

  describe_return (self, safeguard_result_find_part (self->result, SAFEGUARD_TYPE_REVIEW_RULING),
                   phase, agency, &parts);

  return parts.state;
}

static const char *
name_status (const SafeguardAgency *agency, const SafeguardItemParts *parts)
{
  if (agency->n_asked == 0)
    return safeguard_agency_is_nil (agency) ? "Nil return, not requested" : "Not requested";
  if (parts->state == SAFEGUARD_ITEM_STATE_DONE)
    return safeguard_agency_is_nil (agency) ? "Nil return" : "Received";
  if (parts->state == SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    return "Not needed";

  return parts->state == SAFEGUARD_ITEM_STATE_OVERDUE ? "Overdue" : "Missing";
}

SafeguardListing *
safeguard_rapid_review_list_returns (SafeguardResult *result)
{
  static const SafeguardListingColumn columns[] = {
      {"agency", "Agency", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"asked", "Asked", SAFEGUARD_COLUMN_DAY, TRUE},
      {"due", "Due", SAFEGUARD_COLUMN_DAY, FALSE},
      {"suggested", "Suggested date", SAFEGUARD_COLUMN_DAY, FALSE},
      {"received", "Received", SAFEGUARD_COLUMN_DAY, FALSE},
      {"missing", "Returns missing", SAFEGUARD_COLUMN_COUNT, TRUE},
      {"reminders", "Reminders", SAFEGUARD_COLUMN_COUNT, TRUE},
      {"reminded", "Last reminder", SAFEGUARD_COLUMN_DAY, TRUE},
      {0},
  };
  SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_REVIEW_RULING);

  if (ruling == NULL || ruling->returns->agencies->len == 0)
    return NULL;

  g_autoptr (SafeguardRapidReview) review = safeguard_rapid_review_new (result);
  SafeguardItemState phase = safeguard_rapid_review_get_phase (review);
  SafeguardListing *table = safeguard_listing_new ("returns", "Agencies' returns", columns);

  for (guint i = 0; i < ruling->returns->agencies->len; i++)
    {
      const SafeguardAgency *agency = ruling->returns->agencies->pdata[i];
      g_autofree char *label = safeguard_agency_make_label (agency);
      SafeguardItemParts parts = {0};

      describe_return (review, ruling, phase, agency, &parts);
      safeguard_listing_put_text (table, label);
      safeguard_listing_put_text (table, name_status (agency, &parts));
      safeguard_listing_put_day (table, agency->asked);
      safeguard_listing_put_day (table, parts.suggested ? 0 : parts.due);
      safeguard_listing_put_day (table, parts.suggested ? parts.due : 0);
      safeguard_listing_put_day (table, agency->received);
      safeguard_listing_put_count (table, agency->n_asked - agency->n_received);
      safeguard_listing_put_count (table, agency->n_reminders);
      safeguard_listing_put_day (table, agency->reminded);
    }

  return table;
}

/* --- the rapid review's section */

/* Adds the step in @parts, whose date is that of the timescale @clock_id. @is_ready says whether
 * the steps before it are done, and @is_passed whether one after it is. */
static void
add_step (const Section *self,
          SafeguardItemParts parts,
          const char *clock_id,
          gboolean is_ready,
          gboolean is_passed)
{
  SafeguardClock *clock = safeguard_review_find_clock (self->ruling, clock_id);
  SafeguardItemParts timed = {0};

  if (clock != NULL)
    safeguard_item_parts_use_clock (&timed, clock);
  parts.section = self->section;
  parts.act = parts.act != NULL ? parts.act : parts.id;
  parts.who = parts.subject == NULL && timed.who != NULL ? timed.who : parts.who;
  parts.due = timed.due;
  parts.suggested = timed.suggested;
  if (parts.done != 0)
    parts.state = SAFEGUARD_ITEM_STATE_DONE;
  else if (self->phase != SAFEGUARD_ITEM_STATE_DUE)
    parts.state = self->phase;
  else if (timed.state == SAFEGUARD_ITEM_STATE_OVERDUE)
    parts.state = timed.state;
  else
    parts.state = is_passed  ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                  : is_ready ? SAFEGUARD_ITEM_STATE_DUE
                             : SAFEGUARD_ITEM_STATE_LATER;
  g_ptr_array_add (self->items, safeguard_checklist_item_new (&parts));
}

static void
add_returns (const Section *self)
{
  const SafeguardRapidReview *review = self->review;
  const GPtrArray *agencies = self->ruling->returns->agencies;
  gboolean is_passed = safeguard_rapid_review_has_met (review)
                       || safeguard_rapid_review_find (review, "facts-gathered") != NULL;
  SafeguardEvent *asked
      = safeguard_rapid_review_find (review, SAFEGUARD_EVENT_INFORMATION_REQUESTED);

  add_step (self,
            (SafeguardItemParts){SAFEGUARD_EVENT_INFORMATION_REQUESTED,
                                 "Agencies are asked for information", .who = "the business unit",
                                 .done = get_day (asked)},
            "agencies-asked", TRUE, is_passed || agencies->len > 0);
  for (guint i = 0; i < agencies->len; i++)
    {
      const SafeguardAgency *agency = agencies->pdata[i];
      g_autofree char *key = g_strdelimit (g_strdup (agency->key), " ", '-');
      g_autofree char *id = g_strconcat (SAFEGUARD_EVENT_INFORMATION_RECEIVED "/", key, NULL);
      g_autofree char *name = g_strdup_printf (
          "%s from %s%s", safeguard_agency_is_nil (agency) ? "Nil return" : "Return", agency->name,
          agency->n_asked == 0 ? " (not requested)" : "");
      SafeguardItemParts parts = {id,
                                  name,
                                  self->section,
                                  .who = agency->name,
                                  .act = SAFEGUARD_EVENT_INFORMATION_RECEIVED,
                                  .subject = agency->said,
                                  .subject_field = "by"};

      describe_return (review, self->ruling, self->phase, agency, &parts);
      g_ptr_array_add (self->items, safeguard_checklist_item_new (&parts));
    }
  if (self->ruling->returns->asked->len == 0)
    add_step (self,
              (SafeguardItemParts){SAFEGUARD_EVENT_RETURNS_COMPLETE,
                                   "Every agency has sent its return",
                                   .who = "the agencies that are asked",
                                   .done = get_day (safeguard_rapid_review_find (
                                       review, SAFEGUARD_EVENT_RETURNS_COMPLETE)),
                                   .act = SAFEGUARD_EVENT_INFORMATION_RECEIVED},
              SAFEGUARD_CLOCK_AGENCY_RETURNS, asked != NULL, is_passed);
}

static void
add_panel (const Section *self)
{
  const SafeguardRapidReview *review = self->review;
  SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (review->result);
  gboolean has_met = safeguard_rapid_review_has_met (review);
  const char *panel = "the rapid review panel";
  SafeguardEvent *attended = review->attendance->len > 0 ? review->attendance->pdata[0] : NULL;

  add_step (self,
            (SafeguardItemParts){SAFEGUARD_EVENT_PANEL_CONVENED, "The rapid review panel meets",
                                 .who = panel, .done = get_day (review->convened)},
            SAFEGUARD_CLOCK_PANEL_MEETING, TRUE, has_met);
  add_step (self,
            (SafeguardItemParts){SAFEGUARD_EVENT_PANEL_ATTENDED,
                                 "The panel's attendance is recorded", .who = panel,
                                 .done = get_day (attended)},
            "", has_met, review->recommendation != NULL);
  if (meeting != NULL && meeting->answer.answer == SAFEGUARD_QUORATE_NO)
    add_step (self,
              (SafeguardItemParts){QUORATE_MEETING, "A quorate meeting confirms the decisions",
                                   .who = panel, .act = SAFEGUARD_EVENT_PANEL_CONVENED},
              "", TRUE, FALSE);
  add_step (self,
            (SafeguardItemParts){SAFEGUARD_EVENT_RECOMMENDATION,
                                 "The panel makes its recommendation", .who = panel,
                                 .done = get_day (review->recommendation)},
            "", has_met, safeguard_rapid_review_is_decided (review));
}

/* A recommendation starts no timescale, so the decision that does must not be forgotten. */
static void
add_decision (const Section *self)
{
  const SafeguardRapidReview *review = self->review;
  const SafeguardRecommendation *recommended
      = review->recommendation != NULL ? safeguard_event_get_recommendation (review->recommendation)
                                       : NULL;
  const SafeguardActRule *act
      = recommended != NULL ? safeguard_acts_find (self->ruling->procedure, recommended->decision)
                            : NULL;

  if (act == NULL || safeguard_rapid_review_is_decided (review)
      || self->phase == SAFEGUARD_ITEM_STATE_NOT_NEEDED || self->ruling->progress->outcome != NULL)
    return;

  SafeguardItemParts parts = {PARTNERS_DECISION,
                              act->name,
                              self->section,
                              SAFEGUARD_ITEM_STATE_DUE,
                              .who = "the safeguarding partners",
                              .act = act->id};

  g_ptr_array_add (self->items, safeguard_checklist_item_new (&parts));
}

static void
add_sign_offs (const Section *self)
{
  const SafeguardRapidReview *review = self->review;
  const SafeguardActors *actors = safeguard_procedure_peek_actors (self->ruling->procedure);
  g_autofree const char **partners = safeguard_list_partners (actors);

  for (const char **partner = partners; *partner != NULL; partner++)
    {
      const char *who = safeguard_actors_name (actors, *partner);
      g_autofree char *id = g_strconcat (SAFEGUARD_EVENT_PARTNER_SIGNED_OFF "/", *partner, NULL);
      g_autofree char *name = g_strdup_printf ("Sign-off by %s", who);

      add_step (
          self,
          (SafeguardItemParts){id, name, .who = who,
                               .done = get_day (g_hash_table_lookup (review->sign_offs, *partner)),
                               .act = SAFEGUARD_EVENT_PARTNER_SIGNED_OFF, .subject = *partner,
                               .subject_field = "by"},
          "rapid-review-sign-off", safeguard_rapid_review_has_met (review),
          safeguard_rapid_review_find (review, SAFEGUARD_EVENT_RAPID_REVIEW_SIGNED_OFF) != NULL);
    }
}

/* The packs list their acts by layer, so this gives the order of the work. An area's own steps go
 * with the decisions, unless they follow the sending of the review. */
static int
rank_item (SafeguardChecklistItem *item)
{
  static const char *const order[] = {SAFEGUARD_EVENT_INFORMATION_REQUESTED,
                                      SAFEGUARD_EVENT_INFORMATION_RECEIVED,
                                      SAFEGUARD_EVENT_RETURNS_COMPLETE,
                                      SAFEGUARD_EVENT_PANEL_CONVENED,
                                      SAFEGUARD_EVENT_PANEL_ATTENDED,
                                      QUORATE_MEETING,
                                      "facts-gathered",
                                      SAFEGUARD_EVENT_ACTION_AGREED,
                                      "learning-shared",
                                      "improvements-considered",
                                      SAFEGUARD_EVENT_RECOMMENDATION,
                                      "",
                                      "review-undertaken",
                                      SAFEGUARD_EVENT_PARTNER_SIGNED_OFF,
                                      "rapid-review-sent"};
  const char *id = safeguard_checklist_item_peek_parts (item)->id;
  int other = 0;

  for (int i = 0; i < (int)G_N_ELEMENTS (order); i++)
    if (*order[i] == '\0')
      other = i;
    else if (g_str_has_prefix (id, order[i]))
      return i;

  return other;
}

static int
compare_items (gconstpointer a, gconstpointer b)
{
  return rank_item (*(SafeguardChecklistItem *const *)a)
         - rank_item (*(SafeguardChecklistItem *const *)b);
}

static gboolean
is_replaced (const char *id)
{
  return safeguard_is_returns_event (id) || strcmp (id, SAFEGUARD_EVENT_RETURNS_COMPLETE) == 0
         || strcmp (id, SAFEGUARD_EVENT_PANEL_CONVENED) == 0
         || strcmp (id, SAFEGUARD_EVENT_RAPID_REVIEW_SIGNED_OFF) == 0;
}

static gboolean
is_earlier_section (const SafeguardProcedure *procedure, const char *section, guint stage)
{
  for (guint i = 0; i < stage; i++)
    if (g_strcmp0 (safeguard_procedure_get_stage (procedure, i)->name, section) == 0)
      return TRUE;

  return FALSE;
}

/* Moves @items to @out, with the rapid review's section completed and put in order. */
static void
add_procedure (SafeguardRapidReview *review,
               SafeguardProceedingRuling *ruling,
               guint stage,
               const GPtrArray *items,
               GPtrArray *out)
{
  g_autoptr (GPtrArray) own = g_ptr_array_new ();
  g_autoptr (GPtrArray) after = g_ptr_array_new ();
  Section self = {review, ruling, safeguard_rapid_review_get_phase (review),
                  safeguard_procedure_get_stage (ruling->procedure, stage)->name, own};

  for (guint i = 0; i < items->len; i++)
    {
      SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (items->pdata[i]);
      gboolean is_own = g_strcmp0 (parts.section, self.section) == 0;

      if (is_replaced (parts.id))
        continue;
      if (self.phase == SAFEGUARD_ITEM_STATE_NOT_NEEDED
          && ((is_own && parts.state == SAFEGUARD_ITEM_STATE_DUE)
              || (parts.state == SAFEGUARD_ITEM_STATE_LATER
                  && (is_own
                      || safeguard_rapid_review_find (review, "learning-review-decided") == NULL))))
        parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      g_ptr_array_add (is_own                                                         ? own
                       : is_earlier_section (ruling->procedure, parts.section, stage) ? out
                                                                                      : after,
                       safeguard_checklist_item_new (&parts));
    }
  add_returns (&self);
  add_panel (&self);
  add_decision (&self);
  add_sign_offs (&self);
  g_ptr_array_sort (own, compare_items);
  g_ptr_array_extend (out, own, NULL, NULL);
  g_ptr_array_extend (out, after, NULL, NULL);
}

static void
add_actions (const SafeguardRapidReview *review, gboolean is_closed, GPtrArray *out)
{
  g_autoptr (GPtrArray) actions = safeguard_rapid_review_list_actions (review);
  gboolean is_over
      = is_closed || safeguard_rapid_review_get_phase (review) == SAFEGUARD_ITEM_STATE_NOT_RECORDED;

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardImmediateAction *action = actions->pdata[i];
      g_autofree char *id
          = g_strconcat (SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE "/", action->id, NULL);
      SafeguardItemParts parts = {id,
                                  action->name,
                                  "Immediate actions",
                                  .who = action->who,
                                  .due = action->due,
                                  .done = get_day (action->done),
                                  .act = SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE,
                                  .subject = action->id,
                                  .subject_field = "action"};

      parts.state = action->done == NULL && action->agreed == NULL && !action->is_new && is_over
                        ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                        : safeguard_item_parts_find_state (&parts, review->result->context.at.day);
      g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
    }
}

/* Each return and action has a fuller item than the one made from its clock. */
static gboolean
is_agreed_date (const char *id)
{
  return strcmp (id, SAFEGUARD_CLOCK_AGENCY_RETURN) == 0
         || strcmp (id, SAFEGUARD_CLOCK_IMMEDIATE_ACTION) == 0;
}

void
safeguard_rapid_review_add_checklist (SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (SafeguardRapidReview) review = safeguard_rapid_review_new (result);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_object_unref);
  SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_REVIEW_RULING);
  int stage = ruling != NULL
                  ? safeguard_procedure_find_stage (ruling->procedure, "rapid-review", NULL)
                  : SAFEGUARD_NO_STAGE;
  gsize n;
  g_autofree gpointer *earlier = g_ptr_array_steal (out, &n);

  for (gsize i = 0; i < n; i++)
    if (is_agreed_date (safeguard_checklist_item_peek_parts (earlier[i])->id))
      g_object_unref (earlier[i]);
    else
      g_ptr_array_add (items, earlier[i]);
  add_actions (review, ruling != NULL && ruling->progress->outcome != NULL, out);
  if (stage != SAFEGUARD_NO_STAGE)
    add_procedure (review, ruling, (guint)stage, items, out);
  else
    for (guint i = 0; i < items->len; i++)
      g_ptr_array_add (out, g_object_ref (items->pdata[i]));
}
