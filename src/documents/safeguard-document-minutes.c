/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The minutes of a meeting: attendance, quorum, and each item with its votes, decisions and
 * actions. */
#include "safeguard-documents-internal.h"

#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-list-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-sitting-private.h"

static void
add_details (SafeguardComposer *self, const SafeguardSchedule *schedule)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (self->result);
  g_autoptr (SafeguardMeeting) meeting = ruling != NULL ? g_object_ref (ruling->meeting) : NULL;

  /* The evaluation has already checked the group of a planned meeting. */
  if (meeting == NULL && schedule->body != NULL)
    meeting = safeguard_meeting_make (safeguard_policy_get_governance (self->context->policy, NULL),
                                      schedule->body, schedule->start, NULL);

  const char *group = meeting != NULL ? meeting->body->name : NULL;

  safeguard_paper_set_title (self->paper,
                             safeguard_composer_fill (self, "title", "group", group, NULL));
  if (schedule->state == SAFEGUARD_SCHEDULE_CANCELLED)
    safeguard_paper_add_notice (self->paper, safeguard_composer_text (self, "cancelled"));
  safeguard_composer_add_field (self, "date", safeguard_composer_date (self, schedule->start.day));
  safeguard_composer_add_field (self, "time",
                                safeguard_minutes_format_time (self, &schedule->start));
  safeguard_composer_add_field (self, "place",
                                safeguard_composer_or (self, schedule->place, "place-prompt"));
}

/* --- the agenda */

/* The ids of the checklist's items that are done. (transfer container) */
static GHashTable *
index_done (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->items;
  GHashTable *done = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (item->state == SAFEGUARD_ITEM_STATE_DONE)
        g_hash_table_add (done, (gpointer)item->id);
    }

  return done;
}

/* The events under one item. */
typedef struct
{
  const char *name;
  GPtrArray *decisions, *actions, *interests, *discussion;
  GPtrArray *votes;         /* with any discussion that came between them */
  SafeguardQuorate quorate; /* 0 unless the item has its own event */
  gboolean is_early;        /* it began before the quorum assembled */
  guint n_before_vote;      /* how much of the discussion came before its latest vote */
} Item;

typedef struct
{
  GPtrArray *items; /* the first has the events that name no item */
  GHashTable *by_name;
  GHashTable *rulings;   /* from the event of a vote to its result */
  GHashTable *decisions; /* from the event of a decision to its SafeguardMeetingDecision */
  GHashTable *done;
} Agenda;

static void
free_item (gpointer data)
{
  Item *item = data;

  g_ptr_array_unref (item->decisions);
  g_ptr_array_unref (item->votes);
  g_ptr_array_unref (item->actions);
  g_ptr_array_unref (item->interests);
  g_ptr_array_unref (item->discussion);
  g_free (item);
}

static Item *
append_item (Agenda *agenda, const char *name)
{
  Item *item = g_new (Item, 1);

  *item = (Item){.name = name,
                 .decisions = g_ptr_array_new (),
                 .actions = g_ptr_array_new (),
                 .interests = g_ptr_array_new (),
                 .discussion = g_ptr_array_new (),
                 .votes = g_ptr_array_new ()};
  g_ptr_array_add (agenda->items, item);
  if (name != NULL)
    g_hash_table_insert (agenda->by_name, (char *)name, item);

  return item;
}

/* An item needs no event of its own. */
static Item *
ensure_item (Agenda *agenda, const char *name)
{
  Item *item = name != NULL ? g_hash_table_lookup (agenda->by_name, name) : agenda->items->pdata[0];

  return item != NULL ? item : append_item (agenda, name);
}

static Item *
find_item (Agenda *agenda, SafeguardEvent *event)
{
  return ensure_item (agenda, safeguard_event_peek_particular (event, "item"));
}

/* An amendment must not be printed before the vote that led to it. */
static void
append_vote (Item *item, SafeguardEvent *vote)
{
  while (item->votes->len > 0 && item->discussion->len > item->n_before_vote)
    g_ptr_array_add (item->votes, g_ptr_array_steal_index (item->discussion, item->n_before_vote));
  item->n_before_vote = item->discussion->len;
  g_ptr_array_add (item->votes, vote);
}

static void
fill_agenda (SafeguardComposer *self, SafeguardMeetingRuling *ruling, Agenda *agenda)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (self->result));
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->context->history);
  const GPtrArray *actions = self->context->action_events;
  const SafeguardNode *planned = safeguard_meeting_read_schedule (self->result).items;

  append_item (agenda, NULL);
  SAFEGUARD_NODE_FOREACH (item, planned)
    ensure_item (agenda, item->text);
  for (guint i = 0; ruling != NULL && i < ruling->meeting->items->len; i++)
    {
      Item *item
          = ensure_item (agenda, ((SafeguardMeetingItem *)ruling->meeting->items->pdata[i])->id);

      item->quorate = ruling->item_answers[i];
      item->is_early = ruling->answer.answer == SAFEGUARD_QUORATE_YES
                       && item->quorate != SAFEGUARD_QUORATE_UNDETERMINED
                       && ruling->spells[i] < ruling->sitting->assembled;
    }
  for (guint i = 0, n = 0; i < events->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_DECISION)
      g_ptr_array_add (find_item (agenda, events->pdata[i])->decisions, events->pdata[i]);
    else if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_DISCUSSION)
      g_ptr_array_add (find_item (agenda, events->pdata[i])->discussion, events->pdata[i]);
    else if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_VOTE)
      {
        append_vote (find_item (agenda, events->pdata[i]), events->pdata[i]);
        g_hash_table_insert (agenda->rulings, events->pdata[i], votes->pdata[n++]);
      }
  for (guint i = 0; actions != NULL && i < actions->len; i++)
    if (g_str_equal (safeguard_event_get_event_type (actions->pdata[i]),
                     SAFEGUARD_PLAN_EVENT_AGREED))
      g_ptr_array_add (find_item (agenda, actions->pdata[i])->actions, actions->pdata[i]);
  /* Interests are declared at the start, so they do not show when their item was taken. */
  for (guint i = 0; i < events->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_INTEREST)
      g_ptr_array_add (find_item (agenda, events->pdata[i])->interests, events->pdata[i]);
}

/* What became of a decision whose quorum was missed or in doubt. */
static void
add_later_outcome (SafeguardComposer *self, const SafeguardMeetingDecision *decision)
{
  SafeguardDayNumber agreed = safeguard_meeting_get_agreement_date (self->result, decision->event);
  SafeguardDayNumber day = decision->is_rejected ? decision->settled : decision->confirmed;
  const char *id = decision->is_rejected ? "decision-rejected-later"
                   : day == agreed       ? "decision-agreed-later"
                                         : "decision-confirmed-later";

  if (day != 0)
    safeguard_paper_add_paragraph (
        self->paper,
        safeguard_composer_fill (self, id, "date", safeguard_composer_date (self, day), NULL));
  else if (decision->lacks_quorum)
    safeguard_composer_add_paragraph (self, "decision-to-confirm");
}

/* Votes have headings, so they come last. */
static void
add_decisions (SafeguardComposer *self, const Agenda *agenda, const Item *item)
{
  for (guint i = 0; i < item->decisions->len; i++)
    {
      SafeguardEvent *event = item->decisions->pdata[i];
      SafeguardQuorate quorate = safeguard_meeting_get_decision_quorum (self->result, event);

      safeguard_composer_add_field (self, "decision",
                                    safeguard_event_peek_particular (event, "what"));
      if (quorate == SAFEGUARD_QUORATE_NO)
        safeguard_composer_add_paragraph (self, "decision-not-quorate");
      else if (quorate == SAFEGUARD_QUORATE_UNDETERMINED)
        safeguard_composer_add_paragraph (self, "decision-quorum-unknown");
      add_later_outcome (self, g_hash_table_lookup (agenda->decisions, event));
      if (safeguard_meeting_decision_lacks_vote (self->result, event))
        safeguard_composer_add_paragraph (self, "decision-needs-vote");
    }
  for (guint i = 0; i < item->votes->len; i++)
    if (!g_hash_table_contains (agenda->rulings, item->votes->pdata[i]))
      safeguard_paper_add_paragraph (
          self->paper, safeguard_event_peek_particular (item->votes->pdata[i], "what"));
    else
      safeguard_minutes_add_vote (self,
                                  g_hash_table_lookup (agenda->rulings, item->votes->pdata[i]),
                                  item->name != NULL ? 3 : 2, item->votes->pdata[i], agenda->done);
}

/* Minutes give each action as it was agreed, without later changes. */
static void
add_actions (SafeguardComposer *self, const Item *item, guint level, const char *heading)
{
  static const SafeguardListingColumn columns[] = {
      {"reference", "reference", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"action", "action", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"owner", "owner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"due", "due", SAFEGUARD_COLUMN_TEXT, FALSE},
      {0},
  };

  if (item->actions->len == 0)
    return;

  SafeguardListing *table = safeguard_composer_new_table (self, "actions", columns);
  const SafeguardActors *actors = self->result->actions->actors;

  safeguard_composer_add_heading (self, level, heading);
  for (guint i = 0; i < item->actions->len; i++)
    {
      SafeguardEvent *event = item->actions->pdata[i];
      const char *owner = safeguard_event_peek_particular (event, "owner");
      SafeguardDayNumber due = 0;

      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "action"));
      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "what"));
      safeguard_minutes_put_name (
          self, table,
          owner != NULL && actors != NULL ? safeguard_actors_name_member (actors, owner) : owner);
      safeguard_minutes_put_name (self, table,
                                  safeguard_event_read_day (event, "due", &due, NULL)
                                      ? safeguard_composer_date (self, due)
                                      : NULL);
    }
  safeguard_paper_take_table (self->paper, table);
}

static void
add_item_quorum (SafeguardComposer *self, SafeguardMeetingRuling *ruling, const Item *item)
{
  static const char *const ids[] = {[SAFEGUARD_QUORATE_YES] = "item-quorate",
                                    [SAFEGUARD_QUORATE_NO] = "item-not-quorate",
                                    [SAFEGUARD_QUORATE_CHAIR_DECIDES] = "item-not-quorate",
                                    [SAFEGUARD_QUORATE_UNDETERMINED] = "item-quorum-unknown",
                                    [SAFEGUARD_QUORATE_UNDECIDED] = "item-quorum-unknown"};

  if (item->quorate != 0 && ruling->meeting->attendees->len > 0
      && item->quorate != safeguard_meeting_ruling_get_quorate (ruling))
    safeguard_composer_add_paragraph (self,
                                      item->is_early ? "item-before-quorum" : ids[item->quorate]);
}

static void
add_interests (SafeguardComposer *self, SafeguardMeetingRuling *ruling, const Item *item)
{
  for (guint i = 0; i < item->interests->len; i++)
    {
      SafeguardEvent *event = item->interests->pdata[i];
      const char *who = safeguard_event_peek_particular (event, "person");
      gboolean stood_aside
          = g_strcmp0 (safeguard_event_peek_particular (event, "stood-aside"), "true") == 0;

      if (who == NULL && ruling != NULL)
        who = safeguard_composer_capitalise (
            self, safeguard_actors_name_member (
                      ruling->meeting->governance->actors,
                      safeguard_meeting_find_declarer (ruling->meeting, event)));
      safeguard_paper_add_paragraph (
          self->paper, safeguard_composer_fill (
                           self, stood_aside ? "interest-stood-aside" : "interest", "who", who,
                           "what", safeguard_event_peek_particular (event, "what"), NULL));
    }
}

static void
add_discussion (SafeguardComposer *self, const Item *item)
{
  for (guint i = 0; i < item->discussion->len; i++)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_event_peek_particular (item->discussion->pdata[i], "what"));
}

static void
put_progress (SafeguardComposer *self, SafeguardListing *table, SafeguardEvent *event)
{
  const char *status = safeguard_event_peek_particular (event, "status");
  const char *what = safeguard_event_peek_particular (event, "what");
  g_autofree char *reference = g_strconcat (safeguard_event_peek_particular (event, "meeting"), "/",
                                            safeguard_event_peek_particular (event, "action"),
                                            what != NULL ? ": " : NULL, what, NULL);
  gboolean is_completed = g_str_equal (status, "completed");
  const char *field = is_completed ? SAFEGUARD_FIELD_COMPLETED_ON : "due";
  SafeguardDayNumber day = 0;
  gboolean has_day = safeguard_event_read_day (event, field, &day, NULL) && day != 0;
  const char *id = is_completed && has_day           ? "status-completed-on"
                   : is_completed                    ? "status-completed"
                   : g_str_equal (status, "dropped") ? "status-dropped"
                   : has_day                         ? "status-new-date"
                                                     : "status-open";

  safeguard_listing_put_text (table, reference);
  safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "progress"));
  safeguard_listing_put_text (
      table, safeguard_composer_fill (self, id, "date", safeguard_composer_date (self, day), NULL));
}

/* Readers know a meeting by its date, and the business unit finds it by its reference. */
static const char *
name_earlier_meeting (SafeguardComposer *self, SafeguardEvent *event)
{
  const char *id = safeguard_event_peek_particular (event, "meeting");
  SafeguardDayNumber day = 0;

  if (!safeguard_event_read_day (event, SAFEGUARD_FIELD_HELD_ON, &day, NULL) || day == 0)
    return id;

  return safeguard_composer_fill (self, "dated-meeting", "meeting", id, "date",
                                  safeguard_composer_date (self, day), NULL);
}

static void
add_matters_arising (SafeguardComposer *self)
{
  static const SafeguardListingColumn columns[] = {
      {"action", "action", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"progress", "progress", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"status", "status", SAFEGUARD_COLUMN_TEXT, FALSE},
      {0},
  };

  if (safeguard_result_find_table (self->result, "matters-arising") == NULL)
    return;

  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->context->history);
  SafeguardListing *table = safeguard_composer_new_table (self, "matters", columns);

  safeguard_composer_add_heading (self, 1, "matters");
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *what = safeguard_event_peek_particular (event, "what");

      if (safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ACTION_REVIEWED)
        put_progress (self, table, event);
      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_DECISION_CONFIRMED)
        continue;

      const char *id = !safeguard_meeting_can_confirm (self->result, event) ? "unconfirmed"
                       : what != NULL                                       ? "confirmed"
                                                                            : "confirmed-all";

      safeguard_paper_add_paragraph (self->paper,
                                     safeguard_composer_fill (self, id, "meeting",
                                                              name_earlier_meeting (self, event),
                                                              "what", what, NULL));
    }
  safeguard_paper_take_table (self->paper, table);
}

/* Adds whatever names no item. The flags say what the items above had. */
static void
add_others (SafeguardComposer *self,
            const Agenda *agenda,
            gboolean had_decisions,
            gboolean had_actions)
{
  const Item *others = agenda->items->pdata[0];
  gboolean has_decisions = others->decisions->len + others->votes->len > 0;

  if (has_decisions || !had_decisions)
    safeguard_composer_add_heading (self, 1, had_decisions ? "other-votes" : "votes");
  if (!has_decisions && !had_decisions)
    safeguard_composer_add_paragraph (self, "no-votes");
  add_decisions (self, agenda, others);
  add_actions (self, others, 1, had_actions ? "other-actions" : "actions");
  if (had_actions || others->actions->len > 0)
    return;
  safeguard_composer_add_heading (self, 1, "actions");
  safeguard_composer_add_paragraph (self, "actions-prompt");
}

static gboolean
was_discussed (GHashTable *rulings, const Item *item)
{
  for (guint i = 0; i < item->votes->len; i++)
    if (!g_hash_table_contains (rulings, item->votes->pdata[i]))
      return TRUE;

  return item->discussion->len > 0;
}

static gboolean
was_taken (const Item *item)
{
  return item->quorate != 0 || item->decisions->len + item->votes->len + item->actions->len > 0;
}

static void
add_agenda (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (free_item);
  g_autoptr (GHashTable) by_name = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  g_autoptr (GHashTable) rulings = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) done = index_done (self->result);
  g_autoptr (GArray) all = safeguard_meeting_list_decisions (self->result);
  g_autoptr (GHashTable) decisions = g_hash_table_new (NULL, NULL);
  Agenda agenda = {items, by_name, rulings, decisions, done};
  gboolean had_decisions = FALSE, had_actions = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardMeetingDecision, one, all)
    g_hash_table_insert (decisions, one->event, one);
  fill_agenda (self, ruling, &agenda);

  const Item *general = items->pdata[0];

  if (general->interests->len > 0)
    safeguard_composer_add_heading (self, 1, "interests");
  add_interests (self, ruling, general);
  add_matters_arising (self);
  safeguard_composer_add_heading (self, 1, "items");
  add_discussion (self, general);
  if (items->len == 1 && !was_discussed (agenda.rulings, general))
    safeguard_composer_add_paragraph (self, "items-prompt");
  for (guint i = 1; i < items->len; i++)
    {
      const Item *item = items->pdata[i];

      safeguard_paper_add_heading (self->paper, 2, item->name);
      add_item_quorum (self, ruling, item);
      add_interests (self, ruling, item);
      add_discussion (self, item);
      if (!was_discussed (agenda.rulings, item))
        safeguard_composer_add_paragraph (self,
                                          was_taken (item) ? "item-prompt" : "planned-item-prompt");
      add_decisions (self, &agenda, item);
      add_actions (self, item, 3, "actions");
      had_decisions |= item->decisions->len + item->votes->len > 0;
      had_actions |= item->actions->len > 0;
    }
  add_others (self, &agenda, had_decisions, had_actions);
}

static void
compose (SafeguardComposer *self)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (self->result);

  SafeguardSchedule schedule = safeguard_meeting_read_schedule (self->result);

  add_details (self, &schedule);
  safeguard_minutes_add_attendance (self, ruling);
  safeguard_minutes_add_quorum (self, ruling);
  add_agenda (self, ruling);
  safeguard_composer_add_heading (self, 1, "approval");
  safeguard_composer_add_field (self, "chair", schedule.chair != NULL ? schedule.chair : "");
  safeguard_composer_add_field (self, "signature", "");
  safeguard_composer_add_field (self, "date-signed", "");
}

const SafeguardDocumentType safeguard_document_type_minutes = {
    .name = "minutes",
    .kind = "meeting",
    /* A meeting can discuss a child, or vote on notifying an incident. */
    .is_about_case = TRUE,
    .compose = compose,
};
