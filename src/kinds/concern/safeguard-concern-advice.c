/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist items for the advice about a child. */
#include "safeguard-concern-advice-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-concern-course-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-worded-item-private.h"

typedef struct
{
  SafeguardPlan *plan;
  SafeguardResult *result;
  SafeguardLevelRuling *advice;
  SafeguardRounds *rounds;
  guint n_case_items;     /* the plan's first items, which are those of the case */
  GHashTable *case_items; /* those items, by id */
  gboolean is_referred;
  SafeguardEvent *death; /* or NULL */

  guint lead; /* the place of the step that the headline asks for */
  gboolean is_lead_open;
  gboolean is_discussed;  /* a strategy discussion took the place of that step */
  gboolean is_overtaken;  /* a later step of the case, or its closure, did */
  gboolean is_first_over; /* the advice starts with a timescale that has been met or has ended */
  gboolean was_discussed; /* at some time, a strategy discussion took the place of a step */
  gboolean has_step_for_now;
  gboolean needs_discussion;
  gboolean outlasts_closure;
} Maker;

static const SafeguardDutyStep *
get_rule (const SafeguardAdvicePeriod *period)
{
  return period->step->source.step;
}

static const char *
get_timescale (const SafeguardAdvicePeriod *period)
{
  return get_rule (period) != NULL ? get_rule (period)->clock : NULL;
}

static const char *
get_id (const SafeguardEntry *entry)
{
  return entry->event != NULL ? safeguard_event_get_id (entry->event) : NULL;
}

static const SafeguardItemParts *
get_item (const Maker *self, guint place)
{
  return safeguard_checklist_item_peek_parts (self->plan->items->pdata[place]);
}

/* --- steps that are also timescales of the case */

/* Whether the step is due only once an event, such as a referral, starts its timescale. */
static gboolean
waits_for_event (const Maker *self, const SafeguardAdvicePeriod *period)
{
  const SafeguardDutyStep *rule = get_rule (period);

  return get_timescale (period) != NULL && rule->by == NULL && rule->counts_from == NULL
         && (rule->done_by == NULL || !(self->is_referred || period->was_referred));
}

static gboolean
is_same_work (const SafeguardItemParts *item, const SafeguardAdvicePeriod *period)
{
  if (item->clock == NULL)
    return FALSE;

  return get_timescale (period) != NULL
             ? g_str_equal (item->clock->rule->id, get_timescale (period))
             : item->act != NULL && g_strcmp0 (item->act, period->step->event) == 0;
}

/* The case's first open item for the same work, or otherwise its last one. May return NULL. */
static SafeguardChecklistItem *
find_case_item (const Maker *self, const SafeguardAdvicePeriod *period)
{
  SafeguardChecklistItem *found = NULL;

  for (guint i = 0; i < self->n_case_items; i++)
    {
      if (!is_same_work (get_item (self, i), period))
        continue;
      found = self->plan->items->pdata[i];
      if (safeguard_item_parts_is_open (get_item (self, i)))
        break;
    }

  return found;
}

static gboolean
is_open (SafeguardChecklistItem *item)
{
  return item != NULL && safeguard_item_parts_is_open (safeguard_checklist_item_peek_parts (item));
}

/* --- ids */

/* (transfer container) */
static GHashTable *
index_items (const SafeguardPlan *plan)
{
  GHashTable *items = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < plan->items->len; i++)
    g_hash_table_insert (items, g_strdup (safeguard_checklist_item_get_id (plan->items->pdata[i])),
                         plan->items->pdata[i]);

  return items;
}

/* One event can start both a step and the case's timescale for it, which gives them the same id.
 * Returns the case's item for that timescale, or NULL. */
static SafeguardChecklistItem *
find_twin (const Maker *self, const SafeguardAdvicePeriod *period, const SafeguardRound *round)
{
  SafeguardChecklistItem *item = g_hash_table_lookup (self->case_items, round->id);

  return item != NULL && is_same_work (safeguard_checklist_item_peek_parts (item), period) ? item
                                                                                           : NULL;
}

/* If an item of the case has the same id, it gets another. The summary and `step-done` events
 * refer to the step by its id, so the step keeps it. */
static void
add_item (const Maker *self, const SafeguardAdvicePeriod *period, const SafeguardItemParts *item)
{
  SafeguardChecklistItem *other = g_hash_table_lookup (self->case_items, item->id);

  if (other != NULL)
    {
      SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (other);
      g_autofree char *id
          = safeguard_item_make_id (period->step->rule, "timescale", parts.started_by);

      parts.id = id;
      safeguard_checklist_item_set_parts (other, &parts);
    }
  safeguard_plan_add (self->plan, item);
}

/* --- open items */

/* The duty sets the urgency of its advice. What is left after a strategy discussion has its own,
 * and keeps it after a new report. The response to that report is then at least as urgent. */
static SafeguardUrgency
find_urgency (const Maker *self, const SafeguardAdvicePeriod *period)
{
  const SafeguardSummaryParts *answer = &self->plan->answer;
  gboolean follows_discussion = self->was_discussed && answer->urgency >= SAFEGUARD_URGENCY_TODAY;

  if (period->kept_from != 0 && !answer->danger)
    return period->step->urgency;
  if (period->place == 0)
    return MIN (period->step->urgency, SAFEGUARD_URGENCY_TODAY);
  if (period->place == self->lead && follows_discussion && self->has_step_for_now)
    return SAFEGUARD_URGENCY_NOW;
  /* A referral can wait until later today, but making the child safe cannot. */
  if (period->place == self->lead)
    return self->is_referred && period->leads_to_discussion
               ? MAX (answer->urgency, period->step->urgency)
               : answer->urgency;

  return self->is_discussed || follows_discussion ? period->step->urgency
                                                  : MIN (period->step->urgency, answer->urgency);
}

static void
place_in_summary (const Maker *self, const SafeguardAdvicePeriod *period, SafeguardItemParts *item)
{
  item->urgency = MAX (item->urgency, find_urgency (self, period));
  item->stated_urgency = item->by != NULL ? period->step->urgency : SAFEGUARD_URGENCY_UNKNOWN;
  item->anywhere = period->step->anywhere;
  item->contact = period->step->contact;
  item->is_minor
      = period->place == 0 && period->kept_from == 0 && item->urgency >= SAFEGUARD_URGENCY_TODAY;
  g_free (period->step->checklist_id);
  period->step->checklist_id = g_strdup (item->id);
  if (period->place != 0)
    item->advice_place = period->place == self->lead ? 1 : period->place + 1;
  if (g_strcmp0 (item->act, SAFEGUARD_EVENT_REFERRAL) == 0)
    item->headline = safeguard_concern_step_get (
        self->advice->thresholds->layers, item->act,
        item->urgency == SAFEGUARD_URGENCY_NOW ? "headline-now" : "headline");
  if (item->headline == NULL && self->plan->answer.is_past)
    item->headline = safeguard_concern_step_get (self->advice->thresholds->layers,
                                                 period->step->rule, "past-headline");
  if (item->headline == NULL)
    item->headline = safeguard_concern_step_get (self->advice->thresholds->layers,
                                                 period->step->rule, "headline");
}

/* When a step is due whose timescale has no start date. (transfer full) (nullable) */
static char *
say_limit (const Maker *self, const SafeguardAdvicePeriod *period)
{
  SafeguardClock *clock = period->step->clock;

  if ((clock == NULL || clock->dates.due.day == 0) && waits_for_event (self, period))
    return g_strdup ("after the referral");
  if (get_timescale (period) == NULL || clock == NULL)
    return g_strdup (period->step->by);
  if (get_rule (period)->by != NULL || clock->dates.due.day == 0)
    return g_strdup (get_rule (period)->by);

  return g_strconcat ("within ", safeguard_clock_get_limit (clock),
                      waits_for_event (self, period) ? " of the referral" : "", NULL);
}

/* A step that prepares for @item keeps its place in front of it. */
static void
move_preparation (const Maker *self, SafeguardChecklistItem *item)
{
  const SafeguardItemParts *own = safeguard_checklist_item_peek_parts (item);
  guint place;

  if (!g_ptr_array_find (self->plan->items, item, &place) || place == 0
      || (own->advice_place == 1 && !self->is_first_over))
    return;

  SafeguardItemParts before = *get_item (self, place - 1);

  if (before.is_minor || before.rank_day == 0 || before.rank_day != own->due)
    return;
  before.advice_place = own->advice_place;
  before.urgency = MAX (before.urgency, own->urgency);
  safeguard_checklist_item_set_parts (self->plan->items->pdata[place - 1], &before);
}

static void
reword_case_item (const Maker *self,
                  const SafeguardAdvicePeriod *period,
                  SafeguardChecklistItem *item)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_autofree char *limit = say_limit (self, period);

  if (period->place == 0 || parts.advice_place != 0)
    return;
  parts.to_do_label = period->step->act;
  parts.is_forecast = parts.state == SAFEGUARD_ITEM_STATE_LATER && self->death == NULL
                      && (self->is_lead_open || self->is_referred);
  if (get_timescale (period) == NULL ? parts.state == SAFEGUARD_ITEM_STATE_DUE
                                     : parts.due != 0 && parts.due == period->step->due)
    parts.by = parts.clock != NULL && safeguard_concern_is_due_today (self->plan, parts.clock)
                       && period->step->urgency < SAFEGUARD_URGENCY_NOW
                       && get_timescale (period) != NULL && get_rule (period)->by == NULL
                   ? safeguard_plan_peek_due_today (self->plan)
                   : period->step->by;
  else if (parts.is_forecast && parts.due == 0)
    parts.by = limit;
  if (parts.is_forecast)
    parts.rank_day = period->step->due;
  place_in_summary (self, period, &parts);
  safeguard_checklist_item_set_parts (item, &parts);
  move_preparation (self, item);
}

static SafeguardItemParts
begin_item (const Maker *self, const SafeguardAdvicePeriod *period, const SafeguardRound *round)
{
  SafeguardSummaryStep *step = period->step;
  const SafeguardStepSource *source = &step->source;

  return (SafeguardItemParts){
      .id = round->id,
      .name = step->act,
      .state = SAFEGUARD_ITEM_STATE_DUE,
      .who = step->who,
      .act = step->event,
      .done_label = source->done,
      .basis = source->step != NULL ? SAFEGUARD_BASIS_GUIDANCE : SAFEGUARD_BASIS_MODEL,
      .citations = step->citations,
      .group = step->event == NULL
                       || (get_timescale (period) == NULL
                           && !g_str_equal (step->event, SAFEGUARD_EVENT_DISCUSSION))
                   ? step->rule
                   : NULL,
      .started_by = get_id (&round->start)};
}

/* Its date assumes a referral on the day of the report, so it is shown only on that day. */
static void
add_forecast (const Maker *self,
              const SafeguardAdvicePeriod *period,
              const SafeguardRound *round,
              gboolean is_first)
{
  SafeguardItemParts item = begin_item (self, period, round);
  g_autofree char *limit = say_limit (self, period);
  gboolean is_fresh = round->start.event != NULL
                      && safeguard_entry_get_day (&round->start) == self->result->context.at.day
                      && period->step->due >= self->result->context.at.day;

  for (guint i = self->n_case_items; i < self->plan->items->len; i++)
    if (get_item (self, i)->state == SAFEGUARD_ITEM_STATE_LATER
        && g_strcmp0 (get_item (self, i)->act, item.act) == 0)
      is_first = FALSE;
  if (is_first)
    item.id = get_timescale (period);
  item.state = SAFEGUARD_ITEM_STATE_LATER;
  item.is_forecast = self->death == NULL && (self->is_lead_open || self->is_referred);
  item.due = is_fresh ? period->step->due : 0;
  item.rank_day = period->step->due;
  item.by = is_fresh ? period->step->by : limit;
  place_in_summary (self, period, &item);
  add_item (self, period, &item);
}

/* --- rounds */

/* The timescale that a dated fact started. A judgement of harm starts any that the area has for a
 * strategy discussion. Returns NULL if there is no due date. (transfer full) */
static SafeguardClock *
start_clock (const Maker *self, const SafeguardAdvicePeriod *period, const SafeguardRound *round)
{
  SafeguardEvent *start = round->counted_from.event;
  const char *timescale = get_timescale (period);

  if (g_strcmp0 (period->step->event, SAFEGUARD_EVENT_DISCUSSION) == 0 && round->start.event != NULL
      && g_str_equal (safeguard_event_get_event_type (round->start.event),
                      SAFEGUARD_EVENT_JUDGEMENT))
    {
      start = round->start.event;
      timescale = SAFEGUARD_EVENT_DISCUSSION;
    }
  if (start == NULL)
    return NULL;

  /* An edition may lack the timescale, or a calendar the year. The step then has no date. */
  g_autoptr (SafeguardClock) clock = safeguard_timescales_start_from (
      self->advice->thresholds->timescales, timescale, safeguard_event_peek_moment (start), NULL,
      self->result->context.at.instant, NULL);

  return clock != NULL && clock->dates.due.day != 0 ? g_steal_pointer (&clock) : NULL;
}

/* Returns the reason, unless the step was done. (transfer full) */
static char *
end_item (const Maker *self, const SafeguardRound *round, SafeguardItemParts *item)
{
  item->ended_by = get_id (&round->end);
  if (round->outcome == SAFEGUARD_ROUND_DONE)
    {
      item->state = SAFEGUARD_ITEM_STATE_DONE;
      item->done = safeguard_entry_get_day (&round->end);
      item->act = item->act != NULL ? item->act : SAFEGUARD_EVENT_STEP_DONE;
      return NULL;
    }
  item->state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  if (round->outcome != SAFEGUARD_ROUND_WITHDRAWN)
    return safeguard_concern_say_ended (self->result, round->end.event);

  g_autofree char *day = safeguard_day_number_to_text (safeguard_entry_get_day (&round->end));

  return g_strdup_printf ("An entry dated %s changed the advice.", day);
}

/* Whether the step prepares for the end of something, such as police protection, that is over. */
static gboolean
has_run_out (const SafeguardItemParts *other, const SafeguardRound *round)
{
  return other != NULL && other->clock->rule->kind == SAFEGUARD_TIMESCALE_KIND_EXPIRY
         && other->clock->started.day >= round->last_day;
}

/* The assessment's timescale has its own step for a routine visit. An urgent visit is separate. */
static gboolean
is_part_of_assessment (const Maker *self, const SafeguardAdvicePeriod *period)
{
  const char *act = safeguard_concern_step_get (SAFEGUARD_RULING (self->plan->result)->layers,
                                                period->step->rule, "part-of");

  if (act == NULL || period->step->urgency >= SAFEGUARD_URGENCY_TODAY)
    return FALSE;
  for (guint i = 0; i < self->n_case_items; i++)
    if (safeguard_item_parts_is_open (get_item (self, i))
        && g_strcmp0 (get_item (self, i)->act, act) == 0)
      return TRUE;

  return FALSE;
}

/* Nobody arranges early help separately while children's social care has the case. */
static gboolean
is_left_to_social_care (const Maker *self, const SafeguardAdvicePeriod *period)
{
  return self->advice->has_social_worker && self->advice->action <= SAFEGUARD_ACTION_EARLY_HELP
         && !self->advice->judged.is_social_care && get_rule (period) != NULL
         && safeguard_advice_period_is_ended_by (period, SAFEGUARD_EVENT_REFERRAL);
}

/* A report from after the death keeps its steps. */
static gboolean
is_ended_by_death (const Maker *self,
                   const SafeguardAdvicePeriod *period,
                   const SafeguardRound *round)
{
  return self->death != NULL && !period->is_emergency && !round->follows_death
         && safeguard_concern_step_ends_at_death (self->result, period->step->rule, NULL);
}

/* The reason for a step that answers a particular confirmed fact. (transfer full) (nullable) */
static char *
say_sign (const Maker *self, const SafeguardAdvicePeriod *period)
{
  SafeguardLevelRuling *confirmed = safeguard_result_get_concern (self->result);
  const SafeguardVocabulary *vocabulary = confirmed->thresholds->vocabulary;

  for (char **id = period->step->source.facts; id != NULL && *id != NULL; id++)
    {
      int fact = safeguard_vocabulary_find (vocabulary, *id);

      if (!safeguard_advice_has_fact (confirmed, fact))
        continue;

      g_autofree char *name = safeguard_vocabulary_name_fact (vocabulary, (guint)fact);
      g_autofree char *known = safeguard_phrase_fill ("summary-known", "facts", name, (char *)NULL);

      return safeguard_summary_cite (known, period->step->citations);
    }

  return NULL;
}

/* Returns NULL if no pack has the fact @id. (transfer full) */
static GListModel *
read_fact_citations (const SafeguardLayers *layers, const char *id)
{
  /* Any fault was reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  for (guint layer = 0; layer < safeguard_layers_get_n_packs (layers); layer++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, layer);
      const SafeguardNode *fact = safeguard_node_get (safeguard_pack_find (pack, "facts"), id);

      if (fact != NULL)
        return safeguard_pack_read_citations (pack, fact, log);
    }

  return NULL;
}

/* The same, but each fact is read only once. Borrowed. */
static GListModel *
peek_fact_citations (const SafeguardLayers *layers, const char *id)
{
  G_LOCK_DEFINE_STATIC (cited);
  GHashTable *cited
      = (GHashTable *)safeguard_layers_keep (layers, SAFEGUARD_KEPT_FACT_CITATIONS, NULL, NULL);

  if (cited == NULL)
    cited = (GHashTable *)safeguard_layers_keep (
        layers, SAFEGUARD_KEPT_FACT_CITATIONS,
        g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_object_unref),
        (GDestroyNotify)g_hash_table_unref);

  G_LOCK (cited);
  GListModel *citations = g_hash_table_lookup (cited, id);

  if (citations == NULL && (citations = read_fact_citations (layers, id)) != NULL)
    g_hash_table_insert (cited, g_strdup (id), citations);
  G_UNLOCK (cited);

  return citations;
}

/* A step for a particular sign cites the source of that sign. (transfer full) (nullable) */
static GListModel *
cite_sign (const Maker *self, const SafeguardAdvicePeriod *period)
{
  const SafeguardLayers *layers = self->advice->thresholds->layers;
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (self->advice->facts);
  char **facts = period->step->source.facts;

  for (guint i = 0; facts != NULL && facts[i] != NULL; i++)
    {
      if (facts[1] != NULL
          && !safeguard_advice_has_fact (self->advice,
                                         safeguard_vocabulary_find (vocabulary, facts[i])))
        continue;

      GListModel *citations = peek_fact_citations (layers, facts[i]);

      if (citations != NULL)
        return g_object_ref (citations);
    }

  return NULL;
}

/* Whether an episode of @kind is open, and began on a day before @round did. */
static gboolean
was_open (const Maker *self, const SafeguardRound *round, SafeguardStrandKind kind)
{
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (self->result);
  const SafeguardStrand *strand
      = journey != NULL ? safeguard_pathway_find_lasting (journey->way, kind) : NULL;

  return strand != NULL && !strand->enquired && round->start.event != NULL
         && strand->from < safeguard_entry_get_day (&round->start);
}

/* Words the response to a new report on an open case. Returns any new label. (transfer full) */
static char *
word_as_update (const Maker *self, const SafeguardRound *round, SafeguardItemParts *item)
{
  SafeguardSummaryParts *answer = &self->plan->answer;

  if (g_strcmp0 (item->act, SAFEGUARD_EVENT_DISCUSSION) == 0 && item->advice_place == 1
      && item->urgency == SAFEGUARD_URGENCY_NOW && !answer->danger && !answer->provisional
      && was_open (self, round, SAFEGUARD_STRAND_ENQUIRY))
    {
      g_free (answer->headline);
      answer->headline
          = safeguard_plan_word_step (self->plan, "further-discussion", "headline", NULL);
      item->by = safeguard_phrase ("summary-now");
      item->stated_urgency = SAFEGUARD_URGENCY_NOW;
    }
  if (g_strcmp0 (item->act, SAFEGUARD_EVENT_REFERRAL) != 0
      || !(was_open (self, round, SAFEGUARD_STRAND_REFERRAL)
           || was_open (self, round, SAFEGUARD_STRAND_NEED_PLAN)
           || was_open (self, round, SAFEGUARD_STRAND_ENQUIRY)
           || was_open (self, round, SAFEGUARD_STRAND_PLAN)
           || was_open (self, round, SAFEGUARD_STRAND_CARE)))
    return NULL;
  item->group = "new-information";

  return safeguard_plan_word_step (self->plan, item->group, "do",
                                   (const char *const[]){"{step}", item->name, NULL});
}

/* A step that protects the child goes in the headline, in front of the strategy discussion. */
static void
lead_with_protection (const Maker *self, const SafeguardAdvicePeriod *period)
{
  SafeguardSummaryParts *answer = &self->plan->answer;
  const char *headline = safeguard_concern_step_get (self->advice->thresholds->layers,
                                                     period->step->rule, "headline-enquiry");

  if (headline == NULL || period->place != self->lead || !self->is_referred
      || !self->needs_discussion || answer->danger || answer->provisional
      || self->advice->duty == NULL
      || !g_str_equal (safeguard_duty_get_id (self->advice->duty), SAFEGUARD_DUTY_ENQUIRIES))
    return;
  g_free (answer->headline);
  answer->headline = g_strdup (headline);
}

/* A later event never moves a deadline back. @other may be NULL. */
static gboolean
covers_step (SafeguardChecklistItem *other, const SafeguardItemParts *step)
{
  return is_open (other)
         && (step->due == 0 || safeguard_checklist_item_peek_parts (other)->due <= step->due);
}

/* @other is the case's item for the same work, or NULL. */
static void
add_round (const Maker *self,
           const SafeguardAdvicePeriod *period,
           const SafeguardRound *round,
           SafeguardChecklistItem *other)
{
  const SafeguardItemParts *own
      = other != NULL ? safeguard_checklist_item_peek_parts (other) : NULL;
  SafeguardChecklistItem *twin = find_twin (self, period, round);
  SafeguardItemParts item = begin_item (self, period, round);
  g_autoptr (SafeguardClock) clock = start_clock (self, period, round);
  g_autofree char *by
      = clock == NULL
                || (get_timescale (period) == NULL && clock->state == SAFEGUARD_CLOCK_STATE_RUNNING)
            ? say_limit (self, period)
            : NULL;
  g_autofree char *because = NULL;
  g_autofree char *update = NULL;
  gboolean has_same_start
      = own != NULL && own->started_by != NULL && g_strcmp0 (own->started_by, item.started_by) == 0;
  gboolean is_listed = has_same_start || twin != NULL;

  g_autofree char *why = self->is_lead_open ? NULL : say_sign (self, period);

  item.why = why;
  item.by = by;
  if (clock != NULL)
    safeguard_item_parts_use_clock (&item, clock);
  if (round->outcome != SAFEGUARD_ROUND_OPEN)
    because = end_item (self, round, &item);
  else if (is_ended_by_death (self, period, round))
    {
      SafeguardRound ended = {.end.event = self->death, .outcome = SAFEGUARD_ROUND_OVERTAKEN};

      because = end_item (self, &ended, &item);
    }
  else if (covers_step (other, &item) || covers_step (twin, &item))
    {
      SafeguardChecklistItem *cover = covers_step (other, &item) ? other : twin;

      reword_case_item (self, period, cover);
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      item.clock = NULL;
      item.due = 0;
      because = g_strdup_printf ("The item '%s' covers this step.",
                                 safeguard_checklist_item_peek_parts (cover)->name);
    }
  else if (self->needs_discussion && period->place != self->lead
           && safeguard_advice_period_weighs_report (period))
    {
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      because = g_strdup ("A strategy discussion is already due.");
    }
  else if (is_left_to_social_care (self, period))
    {
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      because = g_strdup ("Children's social care is already working with the child.");
    }
  else if (is_part_of_assessment (self, period))
    {
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      because = g_strdup ("The assessment has its own step for seeing the child.");
    }
  else if (has_run_out (own, round))
    {
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      because = g_strdup_printf ("%s has ended.", own->name);
    }
  else
    {
      place_in_summary (self, period, &item);
      lead_with_protection (self, period);
      item.to_do_label = update = word_as_update (self, round, &item);
      is_listed = has_same_start && get_timescale (period) != NULL;
    }
  item.ended_because = because;
  if (!is_listed)
    add_item (self, period, &item);
}

static const SafeguardRound *
get_last (const GArray *rounds)
{
  return &g_array_index (rounds, SafeguardRound, rounds->len - 1);
}

static void
add_period (const Maker *self, const SafeguardAdvicePeriod *period, const GArray *rounds)
{
  SafeguardChecklistItem *other = find_case_item (self, period);
  gboolean is_asked = period->place != 0 && get_last (rounds)->outcome == SAFEGUARD_ROUND_OPEN;

  if (period->step->citations == NULL)
    period->step->citations = cite_sign (self, period);
  if (!waits_for_event (self, period))
    for (guint i = 0; i < rounds->len; i++)
      add_round (self, period, &g_array_index (rounds, SafeguardRound, i), other);
  else if (is_open (other)
           || (is_asked && other != NULL
               && safeguard_checklist_item_get_state (other) == SAFEGUARD_ITEM_STATE_LATER))
    reword_case_item (self, period, other);
  else if (is_asked && (other == NULL || !self->is_referred))
    add_forecast (self, period, get_last (rounds), other == NULL);
}

/* --- the answer */

static gboolean
ends_with_discussion (const Maker *self, const SafeguardRound *round)
{
  SafeguardEvent *end = round->overtaken_by != NULL ? round->overtaken_by : round->end.event;

  return end != NULL
         && (safeguard_event_begins_enquiry (end)
             || safeguard_event_decides_signs (end, self->advice->thresholds)
             || g_str_equal (safeguard_event_get_event_type (end), SAFEGUARD_EVENT_CONFERENCE));
}

static void
note_rounds (Maker *self, const SafeguardAdvicePeriod *period, const GArray *rounds)
{
  for (guint i = 0; i < rounds->len; i++)
    self->was_discussed |= ends_with_discussion (self, &g_array_index (rounds, SafeguardRound, i));
  if (get_last (rounds)->outcome != SAFEGUARD_ROUND_OPEN)
    return;
  self->outlasts_closure |= get_last (rounds)->outlasts_closure;
  self->needs_discussion |= g_strcmp0 (period->step->event, SAFEGUARD_EVENT_DISCUSSION) == 0;
  self->has_step_for_now |= period->place != 0 && (period->place > 1 || period->step->event == NULL)
                            && period->step->urgency == SAFEGUARD_URGENCY_NOW;
}

/* Makes @period the lead if it is the earliest step so far that does not wait. */
static void
consider_lead (Maker *self, const SafeguardAdvicePeriod *period, const SafeguardRound *last)
{
  gboolean waits = waits_for_event (self, period);

  if (period->place == 1 && waits && self->is_referred)
    self->is_first_over = !is_open (find_case_item (self, period));
  if (period->place == 0 || (self->lead != 0 && self->lead < period->place)
      || (waits && !is_open (find_case_item (self, period))))
    return;
  self->lead = period->place;
  self->is_lead_open
      = waits
        || (last->outcome == SAFEGUARD_ROUND_OPEN && !is_left_to_social_care (self, period)
            && !is_ended_by_death (self, period, last));
  self->is_overtaken = last->overtaken_by != NULL || last->outcome == SAFEGUARD_ROUND_OVERTAKEN
                       || last->outcome == SAFEGUARD_ROUND_CLOSED;
  self->is_discussed = !waits && ends_with_discussion (self, last);
}

static gboolean
has_open_item (const Maker *self, SafeguardUrgency least)
{
  for (guint i = 0; i < self->plan->items->len; i++)
    if (safeguard_item_parts_is_open (get_item (self, i)) && get_item (self, i)->urgency >= least)
      return TRUE;

  return FALSE;
}

/* Once the case has moved on, the response is that of its current stage. */
static void
follow_case (const Maker *self)
{
  SafeguardSummaryParts *answer = &self->plan->answer;
  SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (self->result);

  if (journey == NULL || has_open_item (self, SAFEGUARD_URGENCY_NOW))
    return;

  g_autoptr (SafeguardSummary) stage = safeguard_ruling_get_summary (SAFEGUARD_RULING (journey));

  answer->action = safeguard_summary_get_action (stage);
  if (answer->tell_family <= SAFEGUARD_TELL_FAMILY_YES)
    safeguard_summary_set_family (answer, safeguard_summary_get_family (stage),
                                  safeguard_summary_get_tell_family (stage));
}

/* Whether a conference, which the parents usually attend, has heard every report. */
static gboolean
has_been_to_conference (const Maker *self, const SafeguardPathway *way)
{
  for (guint i = way->events->len; i-- > 0;)
    if (g_array_index (way->events, SafeguardPathwayEvent, i).step == SAFEGUARD_STEP_CONFERENCE)
      return !self->is_lead_open && !has_open_item (self, SAFEGUARD_URGENCY_NOW)
             && safeguard_rounds_are_covered (self->rounds, way->kept->pdata[i]);

  return FALSE;
}

/* The level and the advice about the family come from the first facts, which the case can outgrow.
 */
static void
follow_protection (const Maker *self)
{
  SafeguardSummaryParts *answer = &self->plan->answer;
  SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (self->result);

  if (journey == NULL || answer->danger)
    return;

  gboolean is_outgrown = safeguard_concern_has_episode (journey->way, SAFEGUARD_STRAND_ENQUIRY)
                         || ((self->advice->has_social_worker
                              || (journey->way->assessing->len > 0 && !self->is_lead_open))
                             && self->advice->action == SAFEGUARD_ACTION_EARLY_HELP
                             && !self->advice->judged.is_social_care);

  SafeguardEvent *closure = safeguard_concern_case_find_closure (self->result);
  const char *duty = self->advice->duty != NULL ? safeguard_duty_get_id (self->advice->duty) : NULL;

  /* The needs of a closed episode say nothing about a new contact. */
  if (closure != NULL && !self->is_lead_open
      && self->advice->action <= SAFEGUARD_ACTION_CHILD_IN_NEED
      && safeguard_rounds_are_covered (self->rounds, closure))
    {
      safeguard_summary_remove_rows (answer);
      g_clear_pointer (&answer->rule, g_free);
      if (answer->tell_family <= SAFEGUARD_TELL_FAMILY_YES)
        g_clear_pointer (&answer->family, g_free);
    }
  if ((self->advice->action < SAFEGUARD_ACTION_REFER_NOW
       || g_strcmp0 (duty, SAFEGUARD_DUTY_CHILD_IN_NEED) == 0)
      && (safeguard_pathway_find_lasting (journey->way, SAFEGUARD_STRAND_ENQUIRY) != NULL
          || safeguard_pathway_find_lasting (journey->way, SAFEGUARD_STRAND_PLAN) != NULL))
    safeguard_summary_remove_rows (answer);
  if (self->advice->action <= SAFEGUARD_ACTION_CHILD_IN_NEED
      && (is_outgrown || safeguard_concern_has_plan (self->result)))
    {
      if (is_outgrown)
        safeguard_summary_remove_rows (answer);
      if (answer->tell_family <= SAFEGUARD_TELL_FAMILY_YES)
        safeguard_summary_set_family (
            answer, "Agree with the child's social worker what to tell the family.",
            answer->tell_family);
    }
  else if (answer->tell_family == SAFEGUARD_TELL_FAMILY_NOT_FIRST
           && has_been_to_conference (self, journey->way))
    safeguard_summary_set_family (
        answer, "Tell the family only what the conference agreed is safe to share.",
        answer->tell_family);
  else if (self->is_discussed && safeguard_level_ruling_lacks_kind_of_harm (self->advice))
    safeguard_summary_set_family (
        answer, "Tell the family only what children's social care has agreed to tell them.",
        answer->tell_family);
}

/* --- notes, and news after a closure */

/* @closure is NULL unless it covers everything in the record. */
static void
add_note_review (const Maker *self, SafeguardEvent *closure)
{
  gboolean is_needed = safeguard_case_events_need_review (self->result);
  g_autofree char *because = is_needed && closure != NULL && !self->plan->answer.danger
                                 ? safeguard_concern_say_ended (self->result, closure)
                                 : NULL;
  SafeguardItemParts item
      = {.id = SAFEGUARD_EVENT_NOTE_REVIEWED,
         .state = is_needed ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_DONE,
         .act = SAFEGUARD_EVENT_NOTE_REVIEWED,
         .ended_because = because,
         .is_minor = has_open_item (self, SAFEGUARD_URGENCY_UNKNOWN)};

  if (because != NULL)
    {
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      item.ended_by = safeguard_event_get_id (closure);
    }
  safeguard_plan_add_worded (self->plan, item.id, NULL, item);
}

/* The facts from before a closure can outweigh a new, smaller need, which then gets no advice. */
static void
add_news_reviews (const Maker *self)
{
  g_autoptr (GArray) rounds
      = safeguard_rounds_list_after_closures (self->rounds, "review-after-closure");

  for (guint i = 0; i < rounds->len; i++)
    {
      const SafeguardRound *round = &g_array_index (rounds, SafeguardRound, i);
      SafeguardItemParts item
          = {.id = round->id,
             .why = "Something was recorded about the child after the case was closed.",
             .is_minor = self->outlasts_closure,
             .state = SAFEGUARD_ITEM_STATE_DUE,
             .started_by = get_id (&round->start)};
      g_autofree char *because
          = round->outcome != SAFEGUARD_ROUND_OPEN ? end_item (self, round, &item) : NULL;

      item.ended_because = because;
      safeguard_plan_add_worded (self->plan, "review-after-closure", NULL, item);
    }
}

/* It may be part of a past chronology, or something that nobody knew when the case was closed. */
static void
add_backdated_reports (const Maker *self)
{
  g_autoptr (GArray) rounds = safeguard_rounds_list_backdated (self->rounds, "backdated-report");

  for (guint i = 0; i < rounds->len; i++)
    {
      const SafeguardRound *round = &g_array_index (rounds, SafeguardRound, i);
      g_autofree char *date
          = safeguard_day_number_to_text (safeguard_entry_get_day (&round->start));
      SafeguardItemParts item = {.id = round->id,
                                 .why = "The report was entered after the case was closed.",
                                 .state = SAFEGUARD_ITEM_STATE_DUE,
                                 .urgency = SAFEGUARD_URGENCY_TODAY,
                                 .group = "backdated-report",
                                 .started_by = get_id (&round->start)};
      g_autofree char *because
          = round->outcome != SAFEGUARD_ROUND_OPEN ? end_item (self, round, &item) : NULL;

      item.ended_because = because;
      safeguard_plan_add_worded (self->plan, item.group, (const char *[]){"{date}", date, NULL},
                                 item);
    }
}

/* The advice leads to the work on the case, so a checklist starts with it. */
static void
put_advice_first (const Maker *self)
{
  gsize n;
  g_autofree gpointer *items = g_ptr_array_steal (self->plan->items, &n);

  for (gsize i = 0; i < n; i++)
    g_ptr_array_add (self->plan->items, items[(i + self->n_case_items) % n]);
}

void
safeguard_concern_advice_add_items (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  g_auto (SafeguardAdviceHistory) history = safeguard_advice_history_read (result, &plan->answer);
  g_autoptr (SafeguardRounds) rounds = safeguard_rounds_new (result, &history);
  g_autoptr (GPtrArray) lists = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);
  SafeguardEvent *closure = safeguard_concern_case_find_closure (result);
  g_autoptr (GHashTable) case_items = index_items (plan);
  Maker self
      = {.plan = plan,
         .result = result,
         .advice = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result)),
         .rounds = rounds,
         .death = safeguard_concern_find_death (result),
         .n_case_items = plan->items->len,
         .case_items = case_items,
         .is_referred = safeguard_concern_is_referred (result)};

  for (guint i = 0; i < history.periods->len; i++)
    {
      const SafeguardAdvicePeriod *period = history.periods->pdata[i];

      g_ptr_array_add (lists, safeguard_rounds_list (rounds, period));
      consider_lead (&self, period, get_last (lists->pdata[i]));
      note_rounds (&self, period, lists->pdata[i]);
    }
  /* Urgent work on the case comes before a general request for facts. */
  if (self.advice->duty == NULL && !plan->answer.danger && !plan->answer.provisional
      && has_open_item (&self, SAFEGUARD_URGENCY_TODAY))
    for (guint i = 0; i < history.periods->len; i++)
      ((SafeguardAdvicePeriod *)history.periods->pdata[i])->place = 0;
  for (guint i = 0; i < history.periods->len; i++)
    add_period (&self, history.periods->pdata[i], lists->pdata[i]);
  if (closure != NULL)
    {
      add_news_reviews (&self);
      add_backdated_reports (&self);
    }
  if (self.outlasts_closure && !plan->answer.danger)
    g_ptr_array_add (plan->answer.notices,
                     safeguard_plan_word_step (plan, "unanswered-report", "notice", NULL));
  if (history.needed_review)
    add_note_review (
        &self, closure != NULL && safeguard_rounds_are_covered (rounds, closure) ? closure : NULL);
  put_advice_first (&self);
  if (self.is_discussed
      || (self.is_overtaken && plan->answer.action >= SAFEGUARD_ACTION_REFER_TODAY
          && !has_open_item (&self, SAFEGUARD_URGENCY_TODAY)))
    follow_case (&self);
  follow_protection (&self);
  if ((!self.is_lead_open || self.is_first_over) && !plan->answer.danger)
    g_clear_pointer (&plan->answer.headline, g_free);
}
