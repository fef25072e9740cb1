/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches the reports in a concern with the responses to them. A response covers only what was
 * entered before it, so a later report starts the step again. */
#include "safeguard-concern-advice-private.h"

#include "safeguard-concern-course-private.h"
#include "safeguard-concern-observed-private.h"
#include "safeguard-lazy-table-private.h"

#define EARLY_HELP "early-help-began"

/* These show that children's social care has taken on the case. */
static const char *const social_work[]
    = {"assessment-started",          "child-in-need-plan-began", "initial-conference-held",
       "child-protection-plan-began", "became-looked-after",      NULL};

typedef enum
{
  NEWS_MINOR,
  NEWS_SERIOUS,
  NEWS_REFERRAL,
} NewsKind;

typedef struct
{
  SafeguardEntry entry;
  NewsKind kind;
  int fact; /* or SAFEGUARD_NO_FACT */
  gboolean is_correction;
  gboolean is_setback; /* @fact is no longer true */
} News;

typedef struct
{
  SafeguardEntry entry;
  SafeguardRoundOutcome outcome;
} Response;

struct _SafeguardRounds
{
  SafeguardResult *result;
  SafeguardLevelRuling *advice;
  const SafeguardEpisodes *episodes;
  const SafeguardEntryOrder *order;
  GArray *news;      /* in the order of entry */
  GHashTable *kinds; /* see index_news() */
  GHashTable *ids;   /* of the rounds so far */
  /* These tables are NULL while they are empty. */
  GHashTable *steps_done; /* from an item's id to the first event that names it */
  GHashTable *last_done;  /* from a step's rule to the last such event that was used */
  GHashTable
      *closures; /* from the id of each closure to the event that last took up reports, or NULL */
  GHashTable *decisions; /* the events that decided on every sign of harm so far */
  GHashTable
      *begun; /* from the id of an event that completes work to the one that began it, or NULL */
  SafeguardEvent *taken_up; /* the event that last took up reports, or NULL */
};

static gboolean
has_type (SafeguardEvent *event, const char *type)
{
  return g_strcmp0 (safeguard_event_get_event_type (event), type) == 0;
}

static gboolean
is_social_work (SafeguardEvent *event)
{
  return safeguard_event_begins_enquiry (event)
         || g_strv_contains (social_work, safeguard_event_get_event_type (event));
}

/* --- news */

static gboolean
is_correction (const SafeguardRounds *self, const SafeguardEntry *entry)
{
  return entry->number > safeguard_entry_order_find (self->order, entry->event, NULL).number;
}

static void
add_news (SafeguardRounds *self, SafeguardEntry entry, NewsKind kind, int fact)
{
  News news = {entry, kind, fact, is_correction (self, &entry), FALSE};

  g_array_append_val (self->news, news);
}

/* Whether @said takes back good news, such as that a missing child is back. */
static gboolean
is_setback (const SafeguardRounds *self, const SafeguardFactEntry *said, GHashTable *present)
{
  if (said->says == SAFEGUARD_SAYS_YES || said->says == SAFEGUARD_SAYS_OCCURRED
      || said->says == SAFEGUARD_SAYS_CONFIRMED)
    g_hash_table_add (present, GINT_TO_POINTER (said->fact));

  return said->says == SAFEGUARD_SAYS_NO
         && g_hash_table_remove (present, GINT_TO_POINTER (said->fact))
         && safeguard_signs_is_outcome (
             safeguard_duties_peek_signs (self->advice->thresholds->duties), said->fact,
             SAFEGUARD_NO_FACT);
}

static void
add_facts (SafeguardRounds *self)
{
  g_autoptr (GPtrArray) entries = safeguard_episodes_list_entries (self->episodes);
  g_autoptr (GHashTable) serious = safeguard_episodes_collect_serious (self->episodes);
  g_autoptr (GHashTable) present = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardFactEntry *said = entries->pdata[i];

      if (is_setback (self, said, present))
        {
          add_news (self, said->entry, NEWS_SERIOUS, said->fact);
          g_array_index (self->news, News, self->news->len - 1).is_setback = TRUE;
        }
      else if (g_hash_table_contains (serious, said))
        add_news (self, said->entry, NEWS_SERIOUS, said->fact);
      else if (said->says == SAFEGUARD_SAYS_YES || said->says == SAFEGUARD_SAYS_OCCURRED
               || said->says == SAFEGUARD_SAYS_SUGGESTED)
        add_news (self, said->entry, NEWS_MINOR, said->fact);
    }
}

static void
add_indicators (SafeguardRounds *self)
{
  const GArray *all = safeguard_observed_peek (self->result);

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardObservation *seen = &g_array_index (all, SafeguardObservation, i);

      if (seen->row != NULL && seen->grade > SAFEGUARD_GRADE_UNIVERSAL)
        add_news (self, seen->entry,
                  seen->grade >= SAFEGUARD_GRADE_CHILD_IN_NEED ? NEWS_SERIOUS : NEWS_MINOR,
                  SAFEGUARD_NO_FACT);
    }
}

static void
add_event (SafeguardRounds *self, SafeguardEvent *event)
{
  NewsKind kind = NEWS_MINOR;

  if (has_type (event, SAFEGUARD_EVENT_REFERRAL))
    kind = NEWS_REFERRAL;
  else if (safeguard_judgement_event_reports_harm (event,
                                                   safeguard_concern_peek_assessed (self->result)))
    kind = NEWS_SERIOUS;
  else if (!has_type (event, SAFEGUARD_EVENT_JUDGEMENT)
           && (!has_type (event, SAFEGUARD_EVENT_NOTE)
               || safeguard_episodes_is_resent_note (self->episodes, event)))
    return;
  add_news (self, safeguard_episodes_find_entry (self->episodes, event), kind, SAFEGUARD_NO_FACT);

  /* A judgement that is corrected to one of harm is news from the time of the correction. */
  static const char *const outcomes[] = {"duty", "level"};

  for (guint i = 0; kind == NEWS_SERIOUS && i < G_N_ELEMENTS (outcomes); i++)
    {
      SafeguardEntry entry = safeguard_entry_order_find (self->order, event, outcomes[i]);

      if (is_correction (self, &entry))
        add_news (self, entry, kind, SAFEGUARD_NO_FACT);
    }
}

static int
compare_news (gconstpointer a, gconstpointer b)
{
  return (int)((const News *)a)->entry.number - (int)((const News *)b)->entry.number;
}

/* From each event that has news to its most serious NewsKind, plus 1. (transfer container) */
static GHashTable *
index_news (const SafeguardRounds *self)
{
  GHashTable *kinds = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->news->len; i++)
    {
      const News *news = &g_array_index (self->news, News, i);

      if (news->kind >= GPOINTER_TO_UINT (g_hash_table_lookup (kinds, news->entry.event)))
        g_hash_table_insert (kinds, news->entry.event, GUINT_TO_POINTER (news->kind + 1));
    }

  return kinds;
}

/* Whether children's social care takes a new look at everything that is known. */
static gboolean
takes_up_reports (const SafeguardPathwayEvent *event)
{
  return event->step == SAFEGUARD_STEP_REFERRAL || event->step == SAFEGUARD_STEP_ENQUIRY
         || event->step == SAFEGUARD_STEP_ASSESSMENT_STARTED;
}

static void
index_case (SafeguardRounds *self)
{
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (self->result);
  SafeguardEvent *taken_up = NULL;
  SafeguardEvent *contact = NULL;
  SafeguardEvent *first_work = NULL; /* takes the place of a referral that is not in the record */

  for (guint i = 0; journey != NULL && i < journey->way->events->len; i++)
    {
      const SafeguardPathwayEvent *event
          = &g_array_index (journey->way->events, SafeguardPathwayEvent, i);
      gpointer id = (gpointer)safeguard_concern_get_event_id (journey->way, i);
      guint first = event->strand != SAFEGUARD_NO_STRAND
                        ? safeguard_pathway_get_strand (journey->way, event->strand)->first_event
                        : SAFEGUARD_NO_EVENT;

      /* A contact only passes a report on. It counts once someone has decided on it. */
      if (event->step == SAFEGUARD_STEP_CONTACT)
        contact = journey->way->kept->pdata[i];
      else if (takes_up_reports (event))
        {
          taken_up = journey->way->kept->pdata[i];
          contact = NULL;
        }
      else if (contact != NULL
               && (event->step == SAFEGUARD_STEP_NO_FURTHER_ACTION
                   || has_type (journey->way->kept->pdata[i], EARLY_HELP)))
        taken_up = g_steal_pointer (&contact);
      if (first_work == NULL && is_social_work (journey->way->kept->pdata[i]))
        first_work = journey->way->kept->pdata[i];
      if (event->closes)
        g_hash_table_insert (safeguard_lazy_table_by_id (&self->closures), id,
                             taken_up != NULL ? taken_up : first_work);
      else if (event->step == SAFEGUARD_STEP_CONFERENCE && taken_up != NULL)
        g_hash_table_insert (safeguard_lazy_table_by_id (&self->begun), id, taken_up);
      else if (event->step == SAFEGUARD_STEP_DECISION
               || event->step == SAFEGUARD_STEP_ASSESSMENT_COMPLETED
               || event->step == SAFEGUARD_STEP_ENQUIRY_COMPLETED)
        g_hash_table_insert (safeguard_lazy_table_by_id (&self->begun), id,
                             first != SAFEGUARD_NO_EVENT ? journey->way->kept->pdata[first] : NULL);
    }
  self->taken_up = taken_up;
}

/* A decision that names one sign counts only once the other signs have been decided too. */
static void
index_decisions (SafeguardRounds *self, const GPtrArray *events)
{
  SafeguardThresholds *thresholds = self->advice->thresholds;
  g_autoptr (GHashTable) undecided = NULL;

  for (guint i = 0, read = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if (!safeguard_event_decides_signs (event, thresholds)
          && !safeguard_event_begins_enquiry (event))
        continue;

      const char *about = safeguard_event_peek_particular (event, "about");
      const News *news = (const News *)self->news->data;
      guint number = safeguard_episodes_find_entry (self->episodes, event).number;
      int fact = about == NULL ? SAFEGUARD_NO_FACT
                               : safeguard_vocabulary_understand (
                                   thresholds->vocabulary,
                                   g_str_equal (about, "went-missing") ? "goes-missing" : about);

      safeguard_lazy_table_by_pointer (&undecided);
      for (; read < self->news->len && news[read].entry.number < number; read++)
        if (news[read].fact != SAFEGUARD_NO_FACT
            && safeguard_duties_is_grave (thresholds->duties, (guint)news[read].fact))
          g_hash_table_add (undecided, GINT_TO_POINTER (news[read].fact));
      if (about == NULL)
        g_hash_table_remove_all (undecided);
      else if (!g_hash_table_remove (undecided, GINT_TO_POINTER (fact)))
        continue;
      if (g_hash_table_size (undecided) == 0)
        g_hash_table_add (safeguard_lazy_table_by_pointer (&self->decisions), event);
    }
}

SafeguardRounds *
safeguard_rounds_new (SafeguardResult *result, const SafeguardAdviceHistory *history)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  SafeguardRounds *self = g_new0 (SafeguardRounds, 1);

  self->result = result;
  self->advice = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result));
  self->episodes = safeguard_case_events_peek_episodes (result);
  self->order = safeguard_episodes_peek_order (self->episodes);
  self->news = g_array_new (FALSE, FALSE, sizeof (News));
  self->ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  index_case (self);
  add_facts (self);
  add_indicators (self);
  for (guint i = 0; i < events->len; i++)
    add_event (self, events->pdata[i]);
  for (guint i = 0; i < history->raises->len; i++)
    add_news (self, g_array_index (history->raises, SafeguardEntry, i), NEWS_SERIOUS,
              SAFEGUARD_NO_FACT);
  g_array_sort (self->news, compare_news);
  self->kinds = index_news (self);
  index_decisions (self, events);
  for (guint i = result->steps_done->len; i-- > 0;)
    {
      const char *id
          = safeguard_event_peek_particular (result->steps_done->pdata[i], SAFEGUARD_FIELD_STEP);

      if (id != NULL)
        g_hash_table_insert (safeguard_lazy_table_by_id (&self->steps_done), (gpointer)id,
                             result->steps_done->pdata[i]);
    }

  return self;
}

void
safeguard_rounds_free (SafeguardRounds *self)
{
  g_array_unref (self->news);
  g_clear_pointer (&self->steps_done, g_hash_table_unref);
  g_clear_pointer (&self->last_done, g_hash_table_unref);
  g_hash_table_unref (self->kinds);
  g_hash_table_unref (self->ids);
  g_clear_pointer (&self->closures, g_hash_table_unref);
  g_clear_pointer (&self->begun, g_hash_table_unref);
  g_clear_pointer (&self->decisions, g_hash_table_unref);
  g_free (self);
}

gboolean
safeguard_rounds_are_covered (const SafeguardRounds *self, SafeguardEvent *decision)
{
  SafeguardEntry entry = safeguard_episodes_find_entry (self->episodes, decision);

  for (guint i = self->news->len; i-- > 0;)
    {
      const News *news = &g_array_index (self->news, News, i);

      if (!safeguard_entry_covers (&entry, &news->entry))
        return FALSE;
    }

  return TRUE;
}

/* --- one period */

static gboolean
is_done_by (const SafeguardAdvicePeriod *period, const char *type)
{
  return g_strcmp0 (period->step->event, type) == 0;
}

static gboolean
calls_for_step (const SafeguardRounds *self, const SafeguardAdvicePeriod *period, const News *news)
{
  SafeguardThresholds *thresholds = self->advice->thresholds;
  char **facts = period->step->source.facts;

  if (is_done_by (period, SAFEGUARD_EVENT_REFERRAL))
    return news->kind == NEWS_SERIOUS;
  if (is_done_by (period, SAFEGUARD_EVENT_DISCUSSION) || period->leads_to_discussion)
    return news->kind != NEWS_MINOR;
  /* A child's own social worker must hear of each new report, and consider it. */
  if (news->kind == NEWS_SERIOUS && period->step->event == NULL
      && (period->step->source.calls_social_care || safeguard_advice_period_weighs_report (period)))
    return TRUE;
  /* More news does not call for early help to start again, but it does call for another record. */
  if (facts == NULL || facts[0] == NULL)
    return news->kind != NEWS_MINOR
           || (period->step->event == NULL
               && self->advice->action < SAFEGUARD_ACTION_CHILD_IN_NEED);
  for (guint i = 0; news->fact != SAFEGUARD_NO_FACT && facts[i] != NULL; i++)
    if (safeguard_vocabulary_find (thresholds->vocabulary, facts[i]) == news->fact)
      return TRUE;

  return FALSE;
}

static gboolean
is_before_end (const SafeguardAdvicePeriod *period, const SafeguardEntry *entry)
{
  if (period->kept_from != 0)
    return entry->number < period->kept_from;

  return period->end.event == NULL || entry->number < period->end.number;
}

static SafeguardRoundOutcome
find_outcome (const SafeguardRounds *self,
              const SafeguardAdvicePeriod *period,
              SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);

  /* New facts complete a step only if they change the advice. */
  if (is_done_by (period, type))
    return safeguard_is_case_event (type) ? SAFEGUARD_ROUND_OPEN : SAFEGUARD_ROUND_DONE;
  if (safeguard_advice_period_is_ended_by (period, type)
      || (period->is_about_signs && safeguard_lazy_table_contains (self->decisions, event)))
    return SAFEGUARD_ROUND_OVERTAKEN;
  if ((period->leads_to_discussion || is_done_by (period, SAFEGUARD_EVENT_DISCUSSION)
       || is_done_by (period, SAFEGUARD_EVENT_REFERRAL)
       || safeguard_advice_period_is_ended_by (period, SAFEGUARD_EVENT_REFERRAL))
      && safeguard_event_begins_enquiry (event))
    return SAFEGUARD_ROUND_OVERTAKEN;
  /* A conference follows an enquiry, but it may not have heard of a report that nobody passed on.
   */
  if ((period->leads_to_discussion || is_done_by (period, SAFEGUARD_EVENT_DISCUSSION))
      && g_str_equal (type, SAFEGUARD_EVENT_CONFERENCE)
      && !is_done_by (period, SAFEGUARD_EVENT_REFERRAL)
      && !safeguard_advice_period_is_ended_by (period, SAFEGUARD_EVENT_REFERRAL))
    return SAFEGUARD_ROUND_OVERTAKEN;
  /* Possible harm needs its own response, even if the child has a social worker. */
  if (self->advice->action <= SAFEGUARD_ACTION_CHILD_IN_NEED
      && (is_done_by (period, SAFEGUARD_EVENT_REFERRAL) || is_done_by (period, EARLY_HELP)
          || safeguard_advice_period_is_ended_by (period, SAFEGUARD_EVENT_REFERRAL))
      && is_social_work (event))
    return SAFEGUARD_ROUND_OVERTAKEN;

  return SAFEGUARD_ROUND_OPEN;
}

/* Closing a case does not end danger, a need for a doctor or the police, or a timed report. */
static gboolean
ends_with_case (const SafeguardRounds *self, const SafeguardAdvicePeriod *period)
{
  const SafeguardDutyStep *rule = period->step->source.step;

  if (rule != NULL && rule->outlasts_closure)
    return FALSE;

  return (period->place == 0 || self->advice->harm.danger != SAFEGUARD_ANSWER_YES)
         && (rule == NULL || rule->counts_from == NULL || rule->by != NULL);
}

static int
compare_days (gconstpointer a, gconstpointer b)
{
  return (int)safeguard_entry_get_day (&((const Response *)a)->entry)
         - (int)safeguard_entry_get_day (&((const Response *)b)->entry);
}

/* The earliest first. (transfer full) (element-type Response) */
static GArray *
list_responses (const SafeguardRounds *self, const SafeguardAdvicePeriod *period)
{
  const GPtrArray *events = safeguard_history_get_events (self->result->context.history);
  GArray *responses = g_array_new (FALSE, FALSE, sizeof (Response));
  gboolean can_close = ends_with_case (self, period);

  for (guint i = 0; !period->is_emergency && i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      Response response = {.outcome = find_outcome (self, period, event)};

      if (response.outcome == SAFEGUARD_ROUND_OPEN && can_close
          && safeguard_lazy_table_contains (self->closures, safeguard_event_get_id (event)))
        response.outcome = SAFEGUARD_ROUND_CLOSED;
      if (response.outcome != SAFEGUARD_ROUND_OPEN)
        {
          response.entry = safeguard_episodes_find_entry (self->episodes, event);
          g_array_append_val (responses, response);
        }
      if (event == period->end.event)
        break;
    }
  g_array_sort (responses, compare_days);

  return responses;
}

/* A referral is often entered after the other events of its day. */
static gboolean
covers (const SafeguardEntry *response, const News *news)
{
  if (news->is_correction && response->number < news->entry.number)
    return FALSE;
  /* The police take part in a strategy discussion, so it knows of their earlier protection. */
  if (has_type (news->entry.event, "taken-into-police-protection")
      && has_type (response->event, SAFEGUARD_EVENT_DISCUSSION)
      && safeguard_entry_get_day (response) > safeguard_entry_get_day (&news->entry))
    return TRUE;

  return news->kind == NEWS_REFERRAL
             ? safeguard_entry_get_day (response) >= safeguard_entry_get_day (&news->entry)
             : safeguard_entry_covers (response, &news->entry);
}

/* The search through one period. */
typedef struct
{
  SafeguardRounds *rounds;
  const SafeguardAdvicePeriod *period;
  GPtrArray *news; /* what calls for the step */
  GArray *responses;
  guint first,
      last; /* the current round is for the news from @first up to, but not including, @last */
  guint response;       /* the one that was used last */
  gboolean is_referred; /* the step is a referral, and the latest one includes everything */
} Search;

/* Whether @news came after @start, which may be NULL. A referral's details are often entered a few
 * minutes after it. */
static gboolean
is_newer (const SafeguardRounds *self, const News *news, SafeguardEvent *start)
{
  if (start == NULL)
    return TRUE;

  SafeguardEntry entry = safeguard_episodes_find_entry (self->episodes, start);

  return safeguard_entry_is_dated_before (&entry, &news->entry)
         && !safeguard_entry_is_close_to (&entry, &news->entry);
}

static gboolean
reports_harm (const SafeguardRounds *self, const News *news)
{
  if (news->kind != NEWS_SERIOUS)
    return FALSE;

  return news->fact != SAFEGUARD_NO_FACT
             ? safeguard_duties_is_about_harm (self->advice->thresholds->duties, (guint)news->fact)
             : self->advice->action >= SAFEGUARD_ACTION_REFER_TODAY;
}

static gboolean
is_response_to_harm (const SafeguardAdvicePeriod *period)
{
  return period->leads_to_discussion || is_done_by (period, SAFEGUARD_EVENT_DISCUSSION)
         || is_done_by (period, SAFEGUARD_EVENT_REFERRAL);
}

/* Whether @response only closes work that began before a report of harm, which nobody has weighed.
 */
static gboolean
closes_older_work (const Search *self, const SafeguardEntry *response, const News *news)
{
  const SafeguardRounds *rounds = self->rounds;
  gpointer taken_up;

  if (rounds->closures == NULL
      || !g_hash_table_lookup_extended (rounds->closures, safeguard_event_get_id (response->event),
                                        NULL, &taken_up))
    return FALSE;

  return reports_harm (rounds, news) && self->period->step->urgency >= SAFEGUARD_URGENCY_TODAY
         && (is_response_to_harm (self->period)
             || (self->period->step->urgency == SAFEGUARD_URGENCY_NOW
                 && rounds->advice->action >= SAFEGUARD_ACTION_REFER_TODAY))
         && is_newer (rounds, news, taken_up);
}

/* Completing work that began before a report does not take the place of an urgent response to it.
 */
static gboolean
answers (const Search *self, const SafeguardEntry *response, const News *news)
{
  gpointer begun;

  /* An entry that reports nothing does not ask for the facts again just because it is late. */
  if (is_done_by (self->period, SAFEGUARD_EVENT_FACTS) && self->period->ended_by != NULL
      && !g_hash_table_contains (self->rounds->kinds, news->entry.event)
      && safeguard_entry_get_day (response) > safeguard_entry_get_day (&news->entry))
    return TRUE;
  if (self->period->step->urgency >= SAFEGUARD_URGENCY_TODAY
      && !has_type (response->event, self->period->step->event) && self->rounds->begun != NULL
      && g_hash_table_lookup_extended (self->rounds->begun,
                                       safeguard_event_get_id (response->event), NULL, &begun)
      && is_newer (self->rounds, news, begun))
    return FALSE;

  return covers (response, news) && !closes_older_work (self, response, news);
}

static gboolean
covers_round (const Search *self, const SafeguardEntry *response)
{
  for (guint i = self->last; i-- > self->first;)
    if (!answers (self, response, self->news->pdata[i]))
      return FALSE;

  return TRUE;
}

static void
end_round (SafeguardRound *round, SafeguardEntry end, SafeguardRoundOutcome outcome)
{
  round->end = end;
  round->outcome = outcome;
}

/* A step can leave the advice and come back, as it does around an emergency. It stays done. */
static void
find_step_done (const Search *self, SafeguardRound *round)
{
  SafeguardRounds *rounds = self->rounds;
  SafeguardEvent *own = safeguard_lazy_table_lookup (rounds->steps_done, round->id);
  SafeguardEvent *event
      = own != NULL ? own
                    : safeguard_lazy_table_lookup (rounds->last_done, self->period->step->rule);

  if (event == NULL)
    return;

  SafeguardEntry entry = safeguard_episodes_find_entry (rounds->episodes, event);

  if ((own == NULL && !covers_round (self, &entry))
      || (round->end.event != NULL && round->end.number < entry.number))
    return;
  end_round (round, entry, SAFEGUARD_ROUND_DONE);
  g_hash_table_insert (safeguard_lazy_table_by_id (&rounds->last_done), self->period->step->rule,
                       event);
}

static gboolean
covers_later_news (const Search *self, const SafeguardEntry *response)
{
  for (guint i = self->news->len; i-- > self->last;)
    if (!answers (self, response, self->news->pdata[i]))
      return FALSE;

  return TRUE;
}

static void
find_end (Search *self, SafeguardRound *round)
{
  const SafeguardAdvicePeriod *period = self->period;

  for (guint i = 0; round->end.event == NULL && i < self->responses->len; i++)
    {
      guint place = (self->response + i) % self->responses->len;
      const Response *response = &g_array_index (self->responses, Response, place);

      if (!covers_round (self, &response->entry)
          && !(self->is_referred && response->outcome == SAFEGUARD_ROUND_DONE))
        continue;
      end_round (round, response->entry, response->outcome);
      self->response = place;
      if (response->outcome != SAFEGUARD_ROUND_DONE && covers_later_news (self, &response->entry))
        round->overtaken_by = response->entry.event;
    }
  if (period->step->event == NULL)
    find_step_done (self, round);
  if (round->end.event == NULL && period->end.event != NULL)
    end_round (round, period->end,
               has_type (period->end.event, period->step->event) ? SAFEGUARD_ROUND_DONE
                                                                 : SAFEGUARD_ROUND_WITHDRAWN);
}

/* A correction can add a report to an event that has already started a round. */
static const char *
make_id (SafeguardRounds *self, const char *rule, const SafeguardEntry *start)
{
  const char *event = start->event != NULL ? safeguard_event_get_id (start->event) : NULL;
  char *id = safeguard_item_make_id (rule, NULL, event);

  for (guint n = 1; g_hash_table_contains (self->ids, id); n++)
    {
      g_autofree char *subject = g_strdup_printf ("correction-%u", n);

      g_free (id);
      id = safeguard_item_make_id (rule, subject, event);
    }
  g_hash_table_add (self->ids, id);

  return id;
}

/* Gives each round the earliest report of the fact that starts the step's timescale. */
static void
date_rounds (const SafeguardRounds *self, const SafeguardAdvicePeriod *period, GArray *rounds)
{
  int fact = safeguard_advice_period_find_start_fact (period, self->advice->thresholds);

  for (guint i = 0, place = 0; fact != SAFEGUARD_NO_FACT && i < self->news->len; i++)
    {
      const News *news = &g_array_index (self->news, News, i);

      if (news->fact != fact || news->is_setback || news->entry.number < period->previous_end
          || !is_before_end (period, &news->entry))
        continue;
      while (place + 1 < rounds->len
             && g_array_index (rounds, SafeguardRound, place + 1).start.number
                    <= news->entry.number)
        place++;

      SafeguardEntry *from = &g_array_index (rounds, SafeguardRound, place).counted_from;

      if (from->event == NULL || safeguard_entry_is_dated_before (&news->entry, from))
        *from = news->entry;
    }
}

/* Moves on to the first news that @round did not cover. Returns FALSE if there is none. */
static gboolean
find_next (Search *self, const SafeguardRound *round)
{
  if (round->outcome == SAFEGUARD_ROUND_OPEN || round->end.event == self->period->end.event
      || self->is_referred)
    return FALSE;
  /* A step that was entered late does not cover a report from a later day. */
  for (guint i = self->first; has_type (round->end.event, SAFEGUARD_EVENT_STEP_DONE)
                              && round->start.event != NULL && i < self->last;
       i++)
    if (safeguard_entry_get_day (&((News *)self->news->pdata[i])->entry)
        > MAX (safeguard_entry_get_day (&round->start), safeguard_entry_get_day (&round->end)))
      {
        self->first = i;
        return TRUE;
      }
  while (self->last < self->news->len && answers (self, &round->end, self->news->pdata[self->last]))
    self->last++;
  self->first = self->last;

  return self->last < self->news->len;
}

static gboolean
is_outcome_of_discussion (const SafeguardAdvicePeriod *period, const GArray *responses)
{
  if (!has_type (period->start.event, SAFEGUARD_EVENT_JUDGEMENT)
      || !(period->leads_to_discussion || is_done_by (period, SAFEGUARD_EVENT_DISCUSSION)))
    return FALSE;
  for (guint i = 0; i < responses->len; i++)
    if (safeguard_event_begins_enquiry (g_array_index (responses, Response, i).entry.event))
      return TRUE;

  return FALSE;
}

/* @event may be NULL. */
static gboolean
event_covers (const SafeguardRounds *self, SafeguardEvent *event, const News *news)
{
  if (event == NULL)
    return FALSE;

  SafeguardEntry entry = safeguard_episodes_find_entry (self->episodes, event);

  return event == news->entry.event || covers (&entry, news);
}

static void
describe_open_round (const Search *self, SafeguardRound *round)
{
  SafeguardEvent *death = safeguard_concern_find_death (self->rounds->result);
  SafeguardEntry closure = {.event = safeguard_concern_case_find_closure (self->rounds->result)};

  for (guint i = self->first; i < self->news->len; i++)
    {
      const News *news = self->news->pdata[i];

      round->last_day = MAX (round->last_day, safeguard_entry_get_day (&news->entry));
      /* A referral only passes on what was already known. */
      round->follows_death |= death != NULL
                              && !has_type (news->entry.event, SAFEGUARD_EVENT_REFERRAL)
                              && !event_covers (self->rounds, death, news);
      round->outlasts_closure |= is_response_to_harm (self->period)
                                 && event_covers (self->rounds, closure.event, news)
                                 && closes_older_work (self, &closure, news)
                                 && is_newer (self->rounds, news, self->rounds->taken_up);
    }
}

GArray *
safeguard_rounds_list (SafeguardRounds *self, const SafeguardAdvicePeriod *period)
{
  g_autoptr (GPtrArray) news = g_ptr_array_new ();
  g_autoptr (GArray) responses = list_responses (self, period);
  Search search = {.rounds = self, .period = period, .news = news, .responses = responses};
  News opening = {.entry = period->start, .fact = SAFEGUARD_NO_FACT};
  GArray *rounds = g_array_new (FALSE, FALSE, sizeof (SafeguardRound));

  search.is_referred = is_done_by (period, SAFEGUARD_EVENT_REFERRAL) && period->place != 0
                       && self->advice->harm.danger != SAFEGUARD_ANSWER_YES
                       && safeguard_concern_is_referred (self->result);
  for (guint i = 0; i < self->news->len; i++)
    {
      News *one = &g_array_index (self->news, News, i);

      if (is_before_end (period, &one->entry) && calls_for_step (self, period, one))
        g_ptr_array_add (news, one);
    }
  /* A judgement of harm that is not news is the outcome of a discussion. */
  if (opening.entry.event != NULL && !is_outcome_of_discussion (period, responses)
      && (news->len == 0 || compare_news (news->pdata[0], &opening) > 0))
    g_ptr_array_insert (news, 0, &opening);
  for (SafeguardEntry start = period->start;; start = ((News *)news->pdata[search.first])->entry)
    {
      SafeguardRound round = {.id = make_id (self, period->step->rule, &start), .start = start};

      while (search.last < news->len
             && ((News *)news->pdata[search.last])->entry.number <= start.number)
        search.last++;
      find_end (&search, &round);
      if (round.outcome == SAFEGUARD_ROUND_OPEN)
        describe_open_round (&search, &round);
      g_array_append_val (rounds, round);
      if (!find_next (&search, &round))
        break;
    }
  date_rounds (self, period, rounds);

  return rounds;
}

/* --- news about a closed case */

static SafeguardRound *
add_review (SafeguardRounds *self, const char *rule, SafeguardEntry entry, GArray *rounds)
{
  SafeguardRound round = {.id = make_id (self, rule, &entry), .start = entry};
  SafeguardEvent *done = safeguard_lazy_table_lookup (self->steps_done, round.id);

  if (done != NULL)
    end_round (&round, safeguard_episodes_find_entry (self->episodes, done), SAFEGUARD_ROUND_DONE);
  g_array_append_val (rounds, round);

  return &g_array_index (rounds, SafeguardRound, rounds->len - 1);
}

/* The same signs can be more serious at another age. This finds each event, and each correction,
 * that changes it. (transfer full) (element-type SafeguardEntry) */
static GArray *
list_age_changes (const SafeguardRounds *self)
{
  const GPtrArray *events = safeguard_history_get_events (self->result->context.history);
  GArray *changes = g_array_new (FALSE, FALSE, sizeof (SafeguardEntry));
  const char *known = NULL;

  for (guint i = 0; i < events->len; i++)
    {
      const char *age = safeguard_event_peek_particular (events->pdata[i], "age");

      if (age == NULL || g_strcmp0 (age, known) == 0)
        continue;

      SafeguardEntry entry = safeguard_entry_order_find (self->order, events->pdata[i], "age");

      known = age;
      g_array_append_val (changes, entry);
    }

  return changes;
}

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  return (int)((const SafeguardEntry *)a)->number - (int)((const SafeguardEntry *)b)->number;
}

/* Every event, and every correction of the age, in the order of entry. A change of age is added to
 * @kinds as minor news. (transfer full) (element-type SafeguardEntry) */
static GArray *
list_entries (const SafeguardRounds *self, GHashTable *kinds)
{
  const GPtrArray *events = safeguard_history_get_events (self->result->context.history);
  g_autoptr (GArray) changes = list_age_changes (self);
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (SafeguardEntry));

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEntry entry = safeguard_episodes_find_entry (self->episodes, events->pdata[i]);

      g_array_append_val (entries, entry);
    }
  for (guint i = 0; i < changes->len; i++)
    {
      SafeguardEntry entry = g_array_index (changes, SafeguardEntry, i);

      if (is_correction (self, &entry))
        g_array_append_val (entries, entry);
      else if (!g_hash_table_contains (kinds, entry.event))
        g_hash_table_insert (kinds, entry.event, GUINT_TO_POINTER (NEWS_MINOR + 1));
    }
  g_array_sort (entries, compare_entries);

  return entries;
}

GArray *
safeguard_rounds_list_after_closures (SafeguardRounds *self, const char *rule)
{
  g_autoptr (GHashTable) kinds = index_news (self);
  g_autoptr (GArray) entries = list_entries (self, kinds);
  GArray *rounds = g_array_new (FALSE, FALSE, sizeof (SafeguardRound));
  SafeguardEntry closure = {0};
  SafeguardRound *last = NULL;

  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardEntry entry = g_array_index (entries, SafeguardEntry, i);
      News news = {.entry = entry, .is_correction = is_correction (self, &entry)};
      guint kind = news.is_correction ? NEWS_MINOR + 1
                                      : GPOINTER_TO_UINT (g_hash_table_lookup (kinds, entry.event));
      gboolean closes
          = safeguard_lazy_table_contains (self->closures, safeguard_event_get_id (entry.event));
      gboolean is_open = last != NULL && last->outcome == SAFEGUARD_ROUND_OPEN;

      /* Serious news, a referral, social work or early help brings its own steps. */
      if (closes || kind > NEWS_MINOR + 1 || has_type (entry.event, EARLY_HELP)
          || is_social_work (entry.event))
        {
          if (is_open && safeguard_entry_covers (&entry, &last->start))
            end_round (last, entry, closes ? SAFEGUARD_ROUND_CLOSED : SAFEGUARD_ROUND_WITHDRAWN);
          closure = closes ? entry : (SafeguardEntry){0};
          continue;
        }
      if (kind == 0 || is_open || closure.event == NULL || covers (&closure, &news)
          || (last != NULL && covers (&last->end, &news)))
        continue;

      last = add_review (self, rule, entry, rounds);
    }

  return rounds;
}

/* --- backdated reports */

static gboolean
is_closure (const SafeguardRounds *self, SafeguardEvent *event)
{
  return safeguard_lazy_table_contains (self->closures, safeguard_event_get_id (event));
}

/* The closures, referrals, decisions and judgements, in the order of entry.
 * (transfer full) (element-type SafeguardEntry) */
static GArray *
list_decisions (const SafeguardRounds *self)
{
  const GPtrArray *events = safeguard_history_get_events (self->result->context.history);
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (SafeguardEntry));

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEntry entry = safeguard_episodes_find_entry (self->episodes, events->pdata[i]);
      gboolean is_report
          = GPOINTER_TO_UINT (g_hash_table_lookup (self->kinds, entry.event)) == NEWS_SERIOUS + 1;

      if (is_closure (self, entry.event) || has_type (entry.event, SAFEGUARD_EVENT_REFERRAL)
          || (has_type (entry.event, SAFEGUARD_EVENT_JUDGEMENT) && !is_report)
          || safeguard_lazy_table_contains (self->decisions, entry.event))
        g_array_append_val (entries, entry);
    }
  g_array_sort (entries, compare_entries);

  return entries;
}

static gboolean
is_hidden_by_closure (const SafeguardRounds *self, const SafeguardEntry *closure, const News *news)
{
  SafeguardEvent *taken_up
      = safeguard_lazy_table_lookup (self->closures, safeguard_event_get_id (closure->event));

  return safeguard_entry_get_day (&news->entry) < safeguard_entry_get_day (closure)
         && (covers (closure, news) || event_covers (self, taken_up, news));
}

GArray *
safeguard_rounds_list_backdated (SafeguardRounds *self, const char *rule)
{
  g_autoptr (GArray) entries = list_decisions (self);
  const SafeguardEntry *decisions = (const SafeguardEntry *)entries->data, *closure = NULL;
  GArray *rounds = g_array_new (FALSE, FALSE, sizeof (SafeguardRound));
  SafeguardRound *last = NULL;

  for (guint i = 0, next = 0; i < self->news->len; i++)
    {
      const News *news = &g_array_index (self->news, News, i);

      for (; next < entries->len && decisions[next].number < news->entry.number; next++)
        if (is_closure (self, decisions[next].event)
            && (closure == NULL || !safeguard_entry_is_dated_before (&decisions[next], closure)))
          closure = &decisions[next];
      if (closure == NULL || (last != NULL && last->start.number == news->entry.number)
          || (next < entries->len && decisions[next].event == news->entry.event)
          || !is_hidden_by_closure (self, closure, news))
        continue;
      last = add_review (self, rule, news->entry, rounds);
      for (guint j = next; last->outcome == SAFEGUARD_ROUND_OPEN && j < entries->len; j++)
        if (covers (&decisions[j], news))
          end_round (last, decisions[j],
                     is_closure (self, decisions[j].event) ? SAFEGUARD_ROUND_CLOSED
                                                           : SAFEGUARD_ROUND_DONE);
    }

  return rounds;
}
