/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a journey its findings about the stage, moves, missing steps and doubtful entries. */
#include "safeguard-journey-view-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-reckoning-private.h"

#define MAX_NAMED 3

static void
add_clock_findings (const char *code, const SafeguardJourneyDuty *duty, GPtrArray *out)
{
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (duty->clock);
  g_autofree char *due = safeguard_day_number_to_text (duty->clock->dates.due.day);

  g_ptr_array_add (out, safeguard_finding_new (code, citations, NULL, "name",
                                               safeguard_clock_get_name (duty->clock), "due", due,
                                               (char *)NULL));
}

/* @strand may be NULL. */
static void
add_dated (const char *code, const SafeguardStrand *strand, SafeguardDayNumber day, GPtrArray *out)
{
  g_autofree char *when = safeguard_day_number_to_text (day);

  g_ptr_array_add (out, safeguard_finding_new (
                            code, NULL, NULL, "when", when, strand != NULL ? "strand" : NULL,
                            strand != NULL ? safeguard_strand_kind_get_name (strand->kind) : NULL,
                            (char *)NULL));
}

static void
add_level (const SafeguardJourneyRuling *self)
{
  if (self->levels->len == 0)
    return;

  SafeguardJourneyEpisode *level = self->levels->pdata[self->levels->len - 1];
  g_autoptr (GDate) from = safeguard_journey_episode_get_first_day (level);
  g_autofree char *when = safeguard_day_number_to_text (safeguard_day_number_from_date (from));
  SafeguardFinding *finding = safeguard_finding_new ("journey-stands", NULL, NULL, "level",
                                                     safeguard_journey_episode_get_name (level),
                                                     "when", when, (char *)NULL);

  if (self->assumes_harm && !self->protection.lost
      && g_str_equal (safeguard_journey_episode_get_id (level), "harm-to-look-into"))
    safeguard_finding_make_provisional (finding);
  g_ptr_array_add (self->findings, finding);
}

static void
add_duty (const SafeguardJourneyDuty *duty, GPtrArray *out)
{
  const SafeguardClock *clock = duty->clock;
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardClock) again
      = clock->unreckoned
            ? safeguard_clock_new (clock->circumstances, clock->rule, clock->rule, &error)
            : NULL;
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  gboolean has_due_date = clock->dates.due.day != 0;

  if (error != NULL)
    g_ptr_array_add (out, safeguard_finding_new ("clock-not-worked-out", NULL, NULL, "clock",
                                                 clock->rule->name, "reason",
                                                 issue != NULL ? safeguard_issue_get_message (issue)
                                                               : error->message,
                                                 (char *)NULL));
  else if (has_due_date && duty->missed)
    add_clock_findings ("step-missed", duty, out);
  else if (has_due_date && duty->question != NULL)
    add_clock_findings (duty->question, duty, out);
}

/* Points out the late visits in this placement that would be in time if it were long-term. */
static void
add_visit_intervals (const SafeguardJourneyRuling *self)
{
  const SafeguardTimescaleRule *lasting = safeguard_timescales_find (
      self->journeys->timescales,
      safeguard_case_limit_get_timescale (SAFEGUARD_CASE_LIMIT_LASTING_VISIT), NULL);
  const SafeguardStrand *care = self->strands->latest[SAFEGUARD_STRAND_CARE],
                        *placement = self->strands->latest[SAFEGUARD_STRAND_PLACEMENT];
  const SafeguardClock *latest = NULL;
  guint n = 0;

  for (guint i = 0; lasting != NULL && care != NULL && i < self->owed->len; i++)
    {
      const SafeguardClock *clock = g_array_index (self->owed, SafeguardJourneyDuty, i).clock;
      int late = safeguard_clock_count_days_late (clock);

      if (late > 0
          && safeguard_case_limit_find (clock->rule->id) == SAFEGUARD_CASE_LIMIT_LATER_VISIT
          && clock->dates.due.day > safeguard_case_add_months (
                 MAX (care->from, placement != NULL ? placement->from : 0), 12)
          && clock->dates.due.day + (guint)late
                 <= safeguard_reckon_add_calendar (clock->started.day, &lasting->limit, 1))
        {
          latest = clock;
          n++;
        }
    }
  if (latest == NULL)
    return;

  g_autofree char *number = g_strdup_printf ("%u", n);
  g_autofree char *when = safeguard_day_number_to_text (latest->dates.due.day);

  g_ptr_array_add (self->findings,
                   safeguard_finding_new ("visit-interval-not-known", lasting->citations, NULL, "n",
                                          number, "when", when, "limit", latest->rule->limit_text,
                                          "longer", lasting->limit_text, (char *)NULL));
}

/* Neither a closure nor a move ends a plan, care or an enquiry. */
static void
add_open_work (const SafeguardStrands *strands, GPtrArray *out)
{
  const SafeguardCasework *casework = strands->casework;
  const SafeguardStrand *arrival = safeguard_strands_find_open (strands, SAFEGUARD_STRAND_MOVED_IN);
  const SafeguardCaseEntry *closure = NULL, *away = strands->away;

  for (guint i = 0; i < casework->entries->len; i++)
    if (safeguard_case_entry_get_step (casework->entries->pdata[i]) == SAFEGUARD_STEP_CLOSED)
      closure = casework->entries->pdata[i];
  for (SafeguardStrandKind kind = SAFEGUARD_STRAND_ENQUIRY; kind <= SAFEGUARD_STRAND_CARE; kind++)
    {
      const SafeguardStrand *open = safeguard_strands_find_open (strands, kind);

      if (open != NULL && closure != NULL && open->entry->position < closure->position)
        add_dated ("open-after-closure", open, closure->at.day, out);
      if (open != NULL && away != NULL && open->entry->position < away->position
          && kind != SAFEGUARD_STRAND_CARE)
        add_dated ("moved-out-with-a-plan", open, away->at.day, out);
    }
  if (arrival != NULL && safeguard_strands_find_open (strands, SAFEGUARD_STRAND_PLAN) != NULL)
    g_ptr_array_add (out, safeguard_finding_new ("plan-from-elsewhere", NULL, NULL, (char *)NULL));
  else if (arrival != NULL)
    add_dated ("moved-in-with-a-plan", NULL, arrival->from, out);
  if (away != NULL && safeguard_casework_find_open (casework, "handover-out") != NULL
      && !safeguard_casework_is (casework, SAFEGUARD_TERM_HELD))
    add_dated ("moved-with-work-open", NULL, away->at.day, out);
  if (safeguard_casework_find_open (casework, "share-enquiry") != NULL)
    g_ptr_array_add (out,
                     safeguard_finding_new ("enquiry-between-areas", NULL, NULL, (char *)NULL));
}

/* --- entries */

/* Whether @entry is about an episode that had not begun. Unless it needs a plan, it may have had
 * another use. */
static gboolean
lacks_beginning (const SafeguardCaseEntry *entry, const SafeguardStrand *const *latest)
{
  static const guint8 needs[][2] = {
      {SAFEGUARD_STEP_EARLY_HELP_ENDED, SAFEGUARD_STRAND_EARLY_HELP},
      {SAFEGUARD_STEP_DECISION, SAFEGUARD_STRAND_REFERRAL},
      {SAFEGUARD_STEP_ASSESSMENT_COMPLETED, SAFEGUARD_STRAND_REFERRAL},
      {SAFEGUARD_STEP_NEED_PLAN_ENDED, SAFEGUARD_STRAND_NEED_PLAN},
      {SAFEGUARD_STEP_ENQUIRY_COMPLETED, SAFEGUARD_STRAND_ENQUIRY},
      {SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED, SAFEGUARD_STRAND_ENQUIRY},
      {SAFEGUARD_STEP_CORE_GROUP, SAFEGUARD_STRAND_PLAN},
      {SAFEGUARD_STEP_PLAN_REVIEW, SAFEGUARD_STRAND_PLAN},
      {SAFEGUARD_STEP_PLAN_ENDED, SAFEGUARD_STRAND_PLAN},
      {SAFEGUARD_STEP_CONFERENCE_ELSEWHERE, SAFEGUARD_STRAND_PLAN},
      {SAFEGUARD_STEP_PLACEMENT, SAFEGUARD_STRAND_CARE},
      {SAFEGUARD_STEP_VISIT, SAFEGUARD_STRAND_CARE},
      {SAFEGUARD_STEP_CARE_REVIEW, SAFEGUARD_STRAND_CARE},
      {SAFEGUARD_STEP_CARE_ENDED, SAFEGUARD_STRAND_CARE},
      {SAFEGUARD_STEP_POLICE_PROTECTION_ENDED, SAFEGUARD_STRAND_POLICE_PROTECTION},
      {SAFEGUARD_STEP_PROTECTION_ORDER_ENDED, SAFEGUARD_STRAND_PROTECTION_ORDER},
  };
  SafeguardStep step = safeguard_case_entry_get_step (entry);

  for (guint i = 0; i < G_N_ELEMENTS (needs); i++)
    if (needs[i][0] == step)
      return latest[needs[i][1]] == NULL
             && (!entry->has_effect || needs[i][1] == SAFEGUARD_STRAND_PLAN);

  return FALSE;
}

/* @strand may be NULL. */
static void
add_entry (const char *code,
           const char *type,
           const SafeguardCaseEntry *entry,
           const SafeguardStrand *strand,
           GPtrArray *out)
{
  g_autofree char *when = safeguard_moment_to_text (&entry->at);

  g_ptr_array_add (
      out, safeguard_finding_new (code, NULL, NULL, "event", safeguard_step_name_event (type),
                                  "when", when, strand != NULL ? "strand" : NULL,
                                  strand != NULL ? strand->label : NULL, (char *)NULL));
}

static gboolean
ends_without_naming (const SafeguardCaseEntry *entry, const SafeguardStrand *referral)
{
  return entry->strand == NULL && referral != NULL && referral->ended_by == entry;
}

static gboolean
is_open_after (const SafeguardStrand *referral, guint position)
{
  return referral != NULL && (referral->to == 0 || referral->ended_by->position > position);
}

/* Reports each entry whose meaning or episode had to be guessed, or whose beginning is missing. */
static void
add_entries (const SafeguardStrands *strands, GPtrArray *out)
{
  const GPtrArray *entries = strands->casework->entries;
  const SafeguardStrand *latest[SAFEGUARD_STRAND_N] = {NULL}, *previous = NULL;

  for (guint i = 0, next = 0; i < entries->len; i++)
    {
      const SafeguardCaseEntry *entry = entries->pdata[i];
      const SafeguardStrand *referral = strands->referrals[i], *strand;
      SafeguardStep step = safeguard_case_entry_get_step (entry);

      for (; next < strands->all->len && (strand = strands->all->pdata[next])->entry->position <= i;
           next++)
        {
          if (strand->kind == SAFEGUARD_STRAND_REFERRAL)
            previous = latest[strand->kind];
          latest[strand->kind] = strand;
        }
      if (step == SAFEGUARD_STEP_SOME_MOVE)
        add_entry ("move-guessed",
                   latest[SAFEGUARD_STRAND_MOVED_IN] != NULL
                           && latest[SAFEGUARD_STRAND_MOVED_IN]->entry == entry
                       ? SAFEGUARD_EVENT_MOVED_IN
                       : SAFEGUARD_EVENT_MOVED_OUT,
                   entry, NULL, out);
      else if (step == SAFEGUARD_STEP_NO_FURTHER_ACTION && ends_without_naming (entry, referral)
               && is_open_after (previous, i))
        add_entry ("strand-guessed", entry->rule->rule.id, entry, referral, out);
      else if (lacks_beginning (entry, latest))
        add_entry ("step-without-beginning", entry->rule->rule.id, entry, NULL, out);
    }
}

/* Returns why the entry that ended @plan may not have been about it, or NULL. */
static const char *
find_doubt (const SafeguardStrand *plan, const GPtrArray *entries)
{
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean has_moved = FALSE;

  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardStep step = safeguard_case_entry_get_step (entries->pdata[i]);
      const char *label = safeguard_case_entry_get_field (entries->pdata[i], "strand");

      if (step == SAFEGUARD_STEP_MOVED_OUT || step == SAFEGUARD_STEP_SOME_MOVE)
        has_moved = TRUE;
      else if (step == SAFEGUARD_STEP_MOVED_IN && i < plan->ended_by->position)
        has_moved = FALSE;
      else if (i < plan->entry->position)
        continue;
      else if (step == SAFEGUARD_STEP_PLAN && label != NULL)
        g_hash_table_add (named, (gpointer)label);
      else if (step == SAFEGUARD_STEP_PLAN_ENDED && label != NULL)
        g_hash_table_remove (named, label);
      else if (step == SAFEGUARD_STEP_PLAN_ENDED)
        return NULL;
    }

  SafeguardStep end = safeguard_case_entry_get_step (plan->ended_by);

  if (end == SAFEGUARD_STEP_CONFERENCE_ELSEWHERE && !has_moved)
    return "no move is recorded";

  return end == SAFEGUARD_STEP_PLAN_ENDED && g_hash_table_size (named) > 0
             ? "a plan with another 'strand' has no recorded end"
             : NULL;
}

static void
add_assumed_plan_end (const SafeguardStrands *strands, GPtrArray *out)
{
  const SafeguardStrand *plan = strands->latest[SAFEGUARD_STRAND_PLAN];
  const char *reason
      = plan != NULL && plan->to != 0 ? find_doubt (plan, strands->casework->entries) : NULL;

  if (reason == NULL)
    return;

  g_autofree char *when = safeguard_day_number_to_text (plan->to);

  g_ptr_array_add (out,
                   safeguard_finding_new ("plan-end-assumed", NULL, NULL, "event",
                                          safeguard_step_name_event (plan->ended_by->rule->rule.id),
                                          "when", when, "reason", reason, (char *)NULL));
}

/* Names the events that are dated after the result, because the year may be a typo. Nobody plans
 * harm, so it returns the first sign among them that has no later answer, or NULL. */
static SafeguardEvent *
find_later_events (const SafeguardConcernFile *file, GString *named)
{
  const GPtrArray *stored = file->result->stored;
  SafeguardEvent *sign = NULL;
  guint n = 0;

  for (guint i = 0; i < stored->len; i++)
    {
      SafeguardEvent *event = stored->pdata[i];
      const SafeguardStepEntry *step
          = safeguard_step_find_id (safeguard_event_get_event_type (event));

      if (safeguard_moment_compare (safeguard_event_peek_moment (event), &file->result->context.at)
              <= 0
          || g_hash_table_contains (file->by_id, safeguard_event_get_id (event)))
        continue;

      g_autofree char *when = safeguard_moment_to_text (safeguard_event_peek_moment (event));

      if (n++ < MAX_NAMED)
        g_string_append_printf (named, "%s%s, %s", n > 1 ? "; " : "",
                                step != NULL ? step->name : safeguard_event_get_event_type (event),
                                when);
      if (sign == NULL && safeguard_step_is_harm (step))
        sign = event;
      else if (step != NULL
               && (step->step == SAFEGUARD_STEP_ENQUIRY
                   || step->step == SAFEGUARD_STEP_SIGNS_DECIDED))
        sign = NULL;
    }
  if (n > MAX_NAMED)
    g_string_append_printf (named, "; and %u more", n - MAX_NAMED);

  return sign;
}

void
safeguard_journey_ruling_make_findings (SafeguardJourneyRuling *self,
                                        const SafeguardConcernFile *file,
                                        const SafeguardJourney *journey)
{
  GPtrArray *out = self->findings = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GString) later = g_string_new (NULL);

  /* A stored concern knows when each event was entered, and its summary queries any odd date. */
  safeguard_journey_ruling_add_harm (
      self, file,
      journey != NULL && journey->n_copied == 0 ? find_later_events (file, later) : NULL);
  safeguard_protection_add_findings (
      &self->protection,
      safeguard_casework_find_open (file->casework, SAFEGUARD_TIMESCALE_PROTECTED) != NULL, out);
  add_level (self);
  for (guint i = 0; i < self->owed->len; i++)
    add_duty (&g_array_index (self->owed, SafeguardJourneyDuty, i), out);
  add_open_work (self->strands, out);
  for (guint i = 0; journey != NULL && i < journey->unread->len; i++)
    g_ptr_array_add (out, g_object_ref (journey->unread->pdata[i]));
  add_assumed_plan_end (self->strands, out);
  if (self->protection.undated != NULL)
    add_entry ("order-end-assumed", self->protection.undated->rule->rule.id,
               self->protection.undated, NULL, out);
  add_entries (self->strands, out);
  if (later->len > 0)
    g_ptr_array_add (out, safeguard_finding_new ("events-dated-later", NULL, NULL, "events",
                                                 later->str, (char *)NULL));
  add_visit_intervals (self);
}
