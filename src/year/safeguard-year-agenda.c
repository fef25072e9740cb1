/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-subjects-private.h"

/* What waits for the next meeting of a group. It is found once, and shown as a table or written
 * for programs. An agenda is whole, whichever owner is asked for. */

typedef enum
{
  PART_PLAN,
  PART_REVIEWS,
  PART_RISKS,
  PART_DISPUTES,
  PART_ACTIONS_DUE,
  PART_ACTIONS_WITHOUT_DAY,
  PART_AUDITS,
  PART_DECISIONS,
  PART_POLICIES,
  PART_N,
} Part;

static const struct
{
  const char *member, *heading;
} parts[PART_N] = {
    {"forward_plan", "Forward plan"},
    {"local_reviews_not_published", "Review to publish"},
    {"risks_above_the_limit_of_their_group", "Risk above limit"},
    {"disputes_open", "Open dispute"},
    {"its_actions_due_by_then", "Action due"},
    {"its_actions_without_a_due_day", "Action with no due date"},
    {"audits_to_report", "Audit to report"},
    {"decisions_to_look_at_again", "Decision to review"},
    {"its_policies_due_for_review", "Policy to review"},
};

typedef struct
{
  const char *ref, *title, *who;
  SafeguardDayNumber due;
  const SafeguardCellPlace *at;
  const char *purpose;
} Item;

typedef struct
{
  SafeguardYearAsked asked; /* of everybody */
  const char *body;
  gboolean is_first;
  SafeguardDayNumber last, next; /* next is 0 where none is planned, ... */
  SafeguardDayNumber until;      /* ... and this then four weeks on */
  GArray *items[PART_N];
  GPtrArray *texts;
} Agenda;

static void
agenda_clear (Agenda *self)
{
  for (guint i = 0; i < PART_N; i++)
    g_array_unref (self->items[i]);
  g_ptr_array_unref (self->texts);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Agenda, agenda_clear)

static void
add (Agenda *self, Part part, Item item)
{
  g_array_append_val (self->items[part], item);
}

static const char *
keep (Agenda *self, char *text)
{
  g_ptr_array_add (self->texts, text);

  return text;
}

/* What names no group is the first one's. */
static gboolean
is_its (const Agenda *self, const char *group)
{
  return group != NULL ? g_strcmp0 (group, self->body) == 0 : self->is_first;
}

static gboolean
has_come (const Agenda *self, SafeguardDayNumber day)
{
  return safeguard_year_has_come (day, self->asked.on);
}

static void
find_meetings (Agenda *self)
{
  const GArray *meetings = self->asked.records->meetings;

  for (guint i = 0; i < meetings->len; i++)
    {
      const SafeguardYearMeeting *meeting = &g_array_index (meetings, SafeguardYearMeeting, i);

      if (meeting->is_cancelled || !is_its (self, meeting->group))
        continue;
      if (meeting->day <= self->asked.on)
        self->last = MAX (self->last, meeting->day);
      else if (self->next == 0 || meeting->day < self->next)
        self->next = meeting->day;
    }
  if (self->last <= SAFEGUARD_SOME_DAY)
    self->last = safeguard_year_find_start (self->asked.records, self->asked.on);
  self->until = self->next != 0 ? self->next : self->asked.on + SAFEGUARD_YEAR_SOON;
}

static void
find_actions_and_risks (Agenda *self)
{
  g_autoptr (GPtrArray) actions = safeguard_year_select_open_actions (&self->asked);
  g_autoptr (GArray) risks = safeguard_year_score_risks (&self->asked);

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardYearAction *action = actions->pdata[i];

      if (is_its (self, action->group) && action->due <= self->until)
        add (self, action->due != 0 ? PART_ACTIONS_DUE : PART_ACTIONS_WITHOUT_DAY,
             (Item){action->ref, action->title,
                    keep (self, safeguard_year_action_say_owners (action)), action->due,
                    &action->at});
    }
  for (guint i = 0; i < risks->len; i++)
    {
      const SafeguardYearScored *scored = &g_array_index (risks, SafeguardYearScored, i);
      const SafeguardYearRisk *risk = scored->risk;

      if (scored->is_above)
        add (self, PART_RISKS,
             (Item){risk->ref, risk->title, risk->group, 0, &risk->at,
                    keep (self, g_strdup_printf ("%d, limit %d", scored->score, scored->limit))});
    }
}

static void
find_its_business (Agenda *self)
{
  const SafeguardYearRecords *records = self->asked.records;

  for (guint i = 0; i < records->items->len; i++)
    {
      const SafeguardYearItem *item = &g_array_index (records->items, SafeguardYearItem, i);

      if (is_its (self, item->group) && self->next != 0 && item->day == self->next)
        add (self, PART_PLAN,
             (Item){NULL, item->title, item->brought_by, 0, &item->at, item->purpose});
    }
  for (guint i = 0; i < records->audits->len; i++)
    {
      const SafeguardYearAudit *audit = &g_array_index (records->audits, SafeguardYearAudit, i);

      if (is_its (self, audit->group) && has_come (self, audit->done)
          && !has_come (self, audit->reported))
        add (self, PART_AUDITS,
             (Item){audit->ref, audit->theme, audit->lead, audit->report_due, &audit->at});
    }
  for (guint i = 0; i < records->decisions->len; i++)
    {
      const SafeguardYearDecision *decision
          = &g_array_index (records->decisions, SafeguardYearDecision, i);

      if ((self->is_first || is_its (self, decision->group)) && decision->day <= self->asked.on
          && decision->again > self->last && decision->again <= self->until)
        add (self, PART_DECISIONS,
             (Item){decision->ref, decision->title, NULL, decision->again, &decision->at});
    }
  for (guint i = 0; i < records->policies->len; i++)
    {
      const SafeguardYearPolicy *policy
          = &g_array_index (records->policies, SafeguardYearPolicy, i);

      if (is_its (self, policy->group) && safeguard_year_has_come (policy->due, self->until)
          && !has_come (self, policy->reviewed))
        add (self, PART_POLICIES, (Item){NULL, policy->title, NULL, policy->due, &policy->at});
    }
}

/* What a dispute or an incident was about is not repeated: an agenda is handed round. */
static void
find_disputes_and_reviews (Agenda *self)
{
  const SafeguardYearRecords *records = self->asked.records;

  for (guint i = 0; i < records->disputes->len; i++)
    {
      const SafeguardYearDispute *dispute
          = &g_array_index (records->disputes, SafeguardYearDispute, i);

      if (dispute->raised <= self->asked.on && !has_come (self, dispute->settled))
        add (self, PART_DISPUTES,
             (Item){dispute->ref,
                    dispute->with != NULL ? keep (self, g_strconcat ("With ", dispute->with, NULL))
                                          : "Dispute",
                    dispute->by, 0, &dispute->at});
    }
  for (guint i = 0; i < records->incidents->len; i++)
    {
      const SafeguardYearIncident *incident
          = &g_array_index (records->incidents, SafeguardYearIncident, i);

      if (incident->has_local_review && incident->known <= self->asked.on
          && incident->rapid_review <= self->asked.on && !has_come (self, incident->published))
        add (self, PART_REVIEWS,
             (Item){incident->ref, "Local review", NULL, incident->review_due, &incident->at});
    }
}

static Agenda
find_agenda (const SafeguardYearAsked *asked)
{
  g_autoptr (GPtrArray) groups = safeguard_year_find_groups (asked->records);
  const char *first = groups->len > 0 ? groups->pdata[0] : NULL;
  Agenda self = {.asked = *asked,
                 .body = asked->group != NULL ? asked->group : first,
                 .texts = g_ptr_array_new_with_free_func (g_free)};

  self.is_first = g_strcmp0 (self.body, first) == 0;
  self.asked.owner = self.asked.group = NULL;
  self.asked.records = safeguard_year_get_cautious_records (asked->records);
  for (guint i = 0; i < PART_N; i++)
    self.items[i] = g_array_new (FALSE, FALSE, sizeof (Item));
  find_meetings (&self);
  find_actions_and_risks (&self);
  find_its_business (&self);
  find_disputes_and_reviews (&self);

  return self;
}

static gboolean
is_late (const Agenda *self, const Item *item)
{
  return safeguard_year_has_come (item->due, self->asked.on - 1);
}

static const char *
describe_lateness (const Agenda *self, const Item *item)
{
  if (!is_late (self, item))
    return NULL;

  return safeguard_year_find_guess (self->asked.records, item->at).decides ? "may be late" : "late";
}

/* --- the table */

static void
put_item (SafeguardListing *listing, const char *heading, const Item *item, const char *status)
{
  const char *note = status != NULL ? status : item->purpose;
  g_autofree char *what
      = note != NULL ? g_strdup_printf ("%s (%s)", safeguard_year_name (item->title, NULL), note)
                     : g_strdup (item->title);

  safeguard_listing_put_text (listing, heading);
  safeguard_listing_put_text (listing, item->ref);
  safeguard_listing_put_text (listing, what);
  safeguard_listing_put_text (listing, item->who);
  safeguard_listing_put_day (listing, item->due);
  safeguard_year_put_place (listing, item->at);
}

static void
put_missing_figures (SafeguardListing *listing, const SafeguardYearAsked *asked)
{
  const GArray *indicators = asked->records->indicators;
  SafeguardQuarter quarter;

  if (!safeguard_year_find_quarter (asked->records, asked->on, &quarter))
    return;

  g_autofree char *name = safeguard_quarter_to_text (quarter);

  for (guint i = 0; i < indicators->len; i++)
    {
      const SafeguardYearIndicator *indicator
          = &g_array_index (indicators, SafeguardYearIndicator, i);
      SafeguardYearFigure figure = safeguard_year_indicator_get_figure (indicator, quarter);
      Item item = {indicator->ref, indicator->title, indicator->agency, 0, &figure.at, name};

      if (figure.state == SAFEGUARD_FIGURE_MISSING)
        put_item (listing, "Figure missing", &item, NULL);
    }
}

SafeguardListing *
safeguard_year_list_agenda (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"part", "Reason"},
      {"ref", "Ref"},
      {"item", "Item"},
      {"who", "Responsible"},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  g_auto (Agenda) agenda = find_agenda (asked);
  g_autofree char *day = agenda.next != 0 ? safeguard_day_number_to_text (agenda.next)
                                          : g_strdup ("no meeting planned");
  g_autofree char *title = g_strdup_printf (
      "Agenda: %s, %s", safeguard_year_name (agenda.body, "the partnership"), day);
  SafeguardListing *listing = safeguard_listing_new ("agenda", title, columns);

  for (Part part = 0; part < PART_N; part++)
    for (guint i = 0; i < agenda.items[part]->len; i++)
      {
        const Item *item = &g_array_index (agenda.items[part], Item, i);

        /* A decision whose day fell between two meetings is looked at in time. */
        put_item (listing, parts[part].heading, item,
                  part != PART_DECISIONS ? describe_lateness (&agenda, item) : NULL);
      }
  put_missing_figures (listing, &agenda.asked);

  return listing;
}

/* --- for programs */

static void
write_item (const Agenda *self, Part part, const Item *item, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  if (part == PART_PLAN)
    {
      safeguard_json_add_text (builder, "item", item->title);
      safeguard_json_add_text (builder, "brought_by", item->who);
      safeguard_json_add_text (builder, "for", item->purpose);
    }
  else
    {
      safeguard_json_add_text (builder, "ref", item->ref);
      safeguard_json_add_day (builder, "due", item->due);
      safeguard_json_add_boolean (builder, "late", is_late (self, item));
      if (safeguard_year_find_guess (self->asked.records, item->at).decides)
        safeguard_json_add_boolean (builder, "provisional", TRUE);
    }
  safeguard_json_end_object (builder);
}

static void
write_part (const Agenda *self, Part part, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) refs = g_ptr_array_new ();

  safeguard_json_begin_list (builder, parts[part].member);
  for (guint i = 0; i < self->items[part]->len; i++)
    {
      const Item *item = &g_array_index (self->items[part], Item, i);

      if (part == PART_PLAN || part == PART_REVIEWS)
        write_item (self, part, item, builder);
      else
        g_ptr_array_add (refs, (char *)safeguard_year_name (item->ref, item->title));
    }
  if (part == PART_RISKS)
    safeguard_year_sort_refs (refs);
  for (guint i = 0; i < refs->len; i++)
    safeguard_json_put_text (builder, refs->pdata[i]);
  safeguard_json_end_array (builder);
}

void
safeguard_year_write_agenda (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_auto (Agenda) agenda = find_agenda (asked);

  safeguard_json_set_name (builder, "agenda");
  if (agenda.next == 0)
    {
      safeguard_json_put_null (builder);
      return;
    }
  safeguard_json_begin_object (builder);
  safeguard_json_add_day (builder, "meeting", agenda.next);
  safeguard_json_add_text (builder, "body", agenda.body);
  safeguard_json_add_day (builder, "last_meeting", agenda.last);
  safeguard_json_set_name (builder, "items");
  safeguard_json_begin_object (builder);
  for (Part part = 0; part < PART_N; part++)
    write_part (&agenda, part, builder);
  safeguard_json_set_name (builder, "figures");
  safeguard_json_begin_object (builder);
  safeguard_year_write_missing_figures (&agenda.asked, builder);
  safeguard_json_end_object (builder);
  safeguard_json_end_object (builder);
  safeguard_json_end_object (builder);
}

/* The next meeting of all, and that of the first group where it is another. */
void
safeguard_year_tell_next_meeting (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_auto (Agenda) agenda = find_agenda (asked);
  g_autoptr (GPtrArray) said = g_ptr_array_new_with_free_func (g_free);
  const GArray *meetings = asked->records->meetings;
  SafeguardYearMeeting next[] = {{.day = 0}, {.group = agenda.body, .day = agenda.next}};

  for (guint i = 0; asked->group == NULL && i < meetings->len; i++)
    {
      const SafeguardYearMeeting *meeting = &g_array_index (meetings, SafeguardYearMeeting, i);

      if (!meeting->is_cancelled && meeting->day >= asked->on
          && (agenda.next == 0 || meeting->day < agenda.next)
          && (next[0].day == 0 || meeting->day < next[0].day))
        next[0] = *meeting;
    }
  for (guint i = 0; i < G_N_ELEMENTS (next); i++)
    if (next[i].day != 0)
      {
        g_autofree char *day = safeguard_day_number_to_text (next[i].day);

        g_ptr_array_add (
            said, g_strdup_printf ("%s%s on %s", said->len > 0 ? "then " : "",
                                   safeguard_year_name (next[i].group, "an unnamed group"), day));
      }
  safeguard_year_tell_some (lines, "Next meeting", said);
  if (said->len == 0 && meetings->len > 0)
    g_ptr_array_add (lines, g_strdup ("The records do not show a future meeting."));
}
