/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include <string.h>

#include "safeguard-at-once-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-ruling-findings-private.h"

/* A journey's summary: the most urgent duty, then the others. The wording comes from the packs'
 * timescales and national duties. */

#define STRATEGY_DISCUSSION "strategy-discussion"
/* Other duties are added until the summary has this many steps. */
#define MAX_STEPS 4

typedef struct
{
  SafeguardJourneyRuling *self;
  SafeguardSummaryParts *out;
  SafeguardLimitScreen limits;
  const char *when;      /* "tonight" or "today" */
  GPtrArray *next;       /* of SafeguardJourneyDuty: outstanding, and not shown yet */
  GPtrArray *unrecorded; /* of SafeguardClock: may be overdue, and not shown yet */
  gboolean *discussed;   /* the strategy discussion has been shown */
} Screen;

/* --- outstanding duties */

static const SafeguardJourneyDuty *
owed_at (const Screen *screen, guint i)
{
  return g_ptr_array_index (screen->next, i);
}

/* Returns NULL if it is not outstanding, or has been shown. */
static const SafeguardJourneyDuty *
find_owed (const Screen *screen, const char *timescale)
{
  for (guint i = 0; i < screen->next->len; i++)
    if (g_strcmp0 (owed_at (screen, i)->clock->rule->id, timescale) == 0)
      return owed_at (screen, i);

  return NULL;
}

static void
add_first_part (const Screen *screen, const SafeguardTimescaleRule *rule)
{
  const SafeguardNode *after = safeguard_timescale_rule_find_screen (rule, "after");
  const SafeguardJourneyDuty *part = after != NULL ? find_owed (screen, after->text) : NULL;

  if (part == NULL)
    return;
  safeguard_limit_screen_add_steps (&screen->limits, part->clock->rule, part->clock);
  g_ptr_array_remove (screen->next, (gpointer)part);
}

/* Adds all the steps of the duty that follows @rule. */
static void
add_rest (const Screen *screen, const SafeguardTimescaleRule *rule)
{
  for (guint i = 0; i < screen->next->len; i++)
    {
      const SafeguardJourneyDuty *owed = owed_at (screen, i);
      const SafeguardNode *after
          = safeguard_timescale_rule_find_screen (owed->clock->rule, "after");

      if (after == NULL || g_strcmp0 (after->text, rule->id) != 0)
        continue;
      safeguard_limit_screen_add_steps (&screen->limits, owed->clock->rule, owed->clock);
      g_ptr_array_remove (screen->next, (gpointer)owed);
      return;
    }
}

/* --- duties that the record does not show as done */

static int
compare_due (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = (*(SafeguardClock *const *)a)->dates.due.day;
  SafeguardDayNumber other = (*(SafeguardClock *const *)b)->dates.due.day;

  return one < other ? -1 : one > other;
}

static gboolean
is_same_timescale (gconstpointer a, gconstpointer b)
{
  return g_str_equal (((const SafeguardClock *)a)->rule->id, ((const SafeguardClock *)b)->rule->id);
}

/* The first of each timescale, earliest first. (transfer container) */
static GPtrArray *
list_unrecorded (const SafeguardJourneyRuling *self)
{
  GPtrArray *clocks = g_ptr_array_new ();

  for (guint i = 0; i < self->owed->len; i++)
    {
      const SafeguardJourneyDuty *owed = &g_array_index (self->owed, SafeguardJourneyDuty, i);

      if (owed->unrecorded && owed->clock->dates.due.day != 0
          && !g_ptr_array_find_with_equal_func (clocks, owed->clock, is_same_timescale, NULL))
        g_ptr_array_add (clocks, owed->clock);
    }
  g_ptr_array_sort (clocks, compare_due);

  return clocks;
}

/* (transfer full) */
static char *
say_unrecorded_by (SafeguardClock *clock)
{
  g_autofree char *day = safeguard_day_number_to_text (clock->dates.due.day);

  return g_strdup_printf ("today if not already done, as it was due on %s", day);
}

/* Adds the earliest of them as a step. */
static void
add_unrecorded (const Screen *screen)
{
  SafeguardClock *clock = g_ptr_array_steal_index (screen->unrecorded, 0);
  const SafeguardNode *act = safeguard_limit_find_act (clock->rule);
  g_autofree char *by = say_unrecorded_by (clock);

  if (act != NULL)
    safeguard_limit_screen_add_step (&screen->limits, act, by, clock->dates.due.day);
  else
    safeguard_summary_add_step (screen->out, safeguard_clock_get_name (clock), NULL, by,
                                clock->dates.due.day);
}

static gboolean
is_due_by_today (const Screen *screen, SafeguardClock *clock)
{
  return safeguard_limit_screen_rate (&screen->limits, clock) >= SAFEGUARD_URGENCY_TODAY;
}

/* A later event of another kind does not show that a visit, review or meeting took place. So only
 * what is known to be due by today comes before it. */
static gboolean
is_unrecorded_next (const Screen *screen)
{
  return screen->unrecorded->len > 0
         && (screen->next->len == 0 || !is_due_by_today (screen, owed_at (screen, 0)->clock));
}

static void
summarise_unrecorded (const Screen *screen)
{
  SafeguardClock *clock = g_ptr_array_index (screen->unrecorded, 0);
  g_autofree char *by = say_unrecorded_by (clock);

  screen->out->urgency = SAFEGUARD_URGENCY_TODAY;
  safeguard_limit_screen_tell (&screen->limits, clock->rule, clock, by);
  /* The packs' words for an overdue duty would state a guess as a fact. */
  safeguard_limit_tell_headline (screen->out, clock->rule, NULL, by);
  g_clear_pointer (&screen->out->brief, g_free);
  add_unrecorded (screen);
}

static void
add_others (const Screen *screen)
{
  while (screen->out->steps->len < MAX_STEPS && screen->next->len + screen->unrecorded->len > 0)
    if (is_unrecorded_next (screen))
      add_unrecorded (screen);
    else
      safeguard_limit_screen_add_act (
          &screen->limits,
          ((SafeguardJourneyDuty *)g_ptr_array_steal_index (screen->next, 0))->clock);
}

/* --- the leading advice */

/* @told overrides some of the duty's wording, and may be NULL. */
static const SafeguardNode *
find_wording (const SafeguardRule *duty, const SafeguardNode *told, const char *key)
{
  const SafeguardNode *said = safeguard_node_get (told, key);

  return said != NULL ? said : safeguard_duty_rule_say (duty, key);
}

static const char *
say_duty (const SafeguardRule *duty, const SafeguardNode *told, const char *key)
{
  return safeguard_node_as_text (find_wording (duty, told, key), NULL);
}

/* Every duty that a journey names is about harm, so it calls for a referral at least. */
static void
raise_action (const Screen *screen, const SafeguardRule *duty, const SafeguardNode *told)
{
  gboolean is_now = g_strcmp0 (say_duty (duty, told, "urgency"), "now") == 0;

  screen->out->action = MAX (screen->out->action,
                             is_now ? SAFEGUARD_ACTION_REFER_NOW : SAFEGUARD_ACTION_REFER_TODAY);
}

/* Turns a phrase into a sentence. Returns NULL if @text is NULL. (transfer full) */
static char *
make_sentence (const char *text)
{
  g_autofree char *first = text != NULL ? g_strndup (text, 1) : NULL;
  g_autofree char *capital = text != NULL ? g_ascii_strup (first, -1) : NULL;

  return text != NULL && *text != '\0'
             ? g_strconcat (capital, text + 1, g_str_has_suffix (text, ".") ? "" : ".", NULL)
             : NULL;
}

/* Uses the duty's national wording. */
static void
summarise_duty (const Screen *screen, const SafeguardRule *duty, const SafeguardNode *told)
{
  SafeguardSummaryParts *out = screen->out;
  g_autoptr (GHashTable) families = safeguard_layers_collect_texts (screen->self->journeys->layers,
                                                                    "thresholds.families", NULL);
  const char *family = say_duty (duty, told, "family");
  const char *said = family != NULL ? family : say_duty (duty, told, "agreement");
  const char *common = said != NULL ? g_hash_table_lookup (families, said) : NULL;

  out->headline = g_strdup (say_duty (duty, told, "headline"));
  out->brief = g_strdup (say_duty (duty, told, "short"));
  out->family = make_sentence (common != NULL ? common : said);
  out->tell_family = safeguard_tell_family_read (find_wording (duty, told, "tell-family"), NULL);
  out->service
      = safeguard_emergency_service_read (find_wording (duty, told, "emergency-service"), NULL);
}

/* A duty with no steps is a step itself. */
static void
add_duty (const Screen *screen, const SafeguardRule *duty, const SafeguardNode *told)
{
  g_autofree char *act = make_sentence (say_duty (duty, told, "do"));
  const char *by = say_duty (duty, told, "by");

  safeguard_summary_add_step (screen->out, act, say_duty (duty, told, "who"),
                              by != NULL ? by : screen->when, 0);
}

/* The steps of a duty, some of which several duties have in common. */
static void
add_steps_of_duty (const Screen *screen, const SafeguardRule *duty, const SafeguardNode *told)
{
  const SafeguardNode *own = safeguard_node_get (told, "steps");
  const SafeguardNode *steps = own != NULL ? own : safeguard_duty_rule_say (duty, "steps");
  g_autoptr (GArray) common
      = safeguard_layers_collect (screen->self->journeys->layers, "thresholds.steps", NULL);

  if (steps == NULL)
    {
      add_duty (screen, duty, told);
      return;
    }
  SAFEGUARD_NODE_FOREACH (step, steps)
    {
      const SafeguardNode *found = step->kind != SAFEGUARD_NODE_SCALAR ? step : NULL;

      for (guint i = 0; i < common->len && found == NULL; i++)
        if (g_strcmp0 (g_array_index (common, SafeguardRule, i).id, step->text) == 0)
          found = g_array_index (common, SafeguardRule, i).node;
      const char *by = safeguard_node_as_text (safeguard_node_get (found, "by"), NULL);
      if (found != NULL)
        safeguard_limit_screen_add_step (&screen->limits, found, by != NULL ? by : screen->when, 0);
    }
}

/* Uses the duty's wording that fits the known facts. */
static void
summarise_duty_for_facts (const Screen *screen, const SafeguardRule *duty)
{
  const SafeguardNode *told = safeguard_journey_ruling_find_case (screen->self, duty);

  if (screen->out->headline == NULL)
    summarise_duty (screen, duty, told);
  add_steps_of_duty (screen, duty, told);
}

/* "Reported: signs of sexual abuse (Children Act 1989, section 47(1)(b))"; (transfer full) */
static char *
say_sign (const Screen *screen, const char *name, const SafeguardRule *duty)
{
  g_autofree char *known
      = screen->self->harm.assumes
            ? safeguard_journey_ruling_name_assumed (screen->self)
            : safeguard_phrase_fill ("summary-known", "when", "", "facts", name, (char *)NULL);
  g_autoptr (GListModel) citations = duty != NULL ? safeguard_journeys_cite (duty) : NULL;

  return safeguard_summary_cite (known, citations);
}

static void
summarise_danger (const Screen *screen)
{
  const SafeguardRule *duty
      = safeguard_journeys_find_duty (screen->self->journeys, "immediate-protection");

  screen->out->danger = TRUE;
  if (duty != NULL)
    summarise_duty_for_facts (screen, duty);
}

/* The strategy discussion's timescale starts only when harm is suspected, but a sign still calls
 * for a discussion. */
static void
add_discussion (const Screen *screen, gboolean leads)
{
  const SafeguardJourneyDuty *owed = find_owed (screen, STRATEGY_DISCUSSION);
  const SafeguardTimescaleRule *rule
      = owed != NULL ? owed->clock->rule
                     : safeguard_timescales_find (screen->self->journeys->timescales,
                                                  STRATEGY_DISCUSSION, NULL);

  if (owed != NULL)
    g_ptr_array_remove (screen->next, (gpointer)owed);
  if (rule == NULL)
    return;
  if (leads)
    {
      safeguard_limit_screen_tell (&screen->limits, rule, NULL, screen->when);
      screen->out->tell_family = SAFEGUARD_TELL_FAMILY_NOT_FIRST;
    }
  safeguard_limit_screen_add_steps (&screen->limits, rule, NULL);
  *screen->discussed = TRUE;
}

/* A new sign must be considered today. That leads to a discussion, or to a reason for not holding
 * one. */
static void
summarise_possible_harm (const Screen *screen)
{
  const SafeguardRule *duty
      = safeguard_journeys_find_duty (screen->self->journeys, "possible-harm");
  const SafeguardNode *referred
      = duty != NULL ? safeguard_duty_rule_say (duty, "once-referred") : NULL;

  if (duty == NULL)
    return;
  raise_action (screen, duty, safeguard_journey_ruling_find_case (screen->self, duty));
  screen->out->why = say_sign (screen, screen->self->way->harm_name, duty);
  if (!safeguard_journey_ruling_is_open (screen->self) || referred == NULL)
    {
      summarise_duty_for_facts (screen, duty);
      return;
    }
  summarise_duty (screen, duty, referred);
  g_autofree char *act = make_sentence (say_duty (duty, referred, "do"));
  safeguard_summary_add_step (screen->out, act, say_duty (duty, referred, "who"), screen->when, 0);
  safeguard_summary_add_step (screen->out, safeguard_phrase ("summary-weighed"),
                              say_duty (duty, referred, "who"), screen->when, 0);
}

/* Advice for a sign that is enough alone. Anything that cannot wait for a discussion, such as
 * medical help, comes first. */
static void
summarise_suspected_harm (const Screen *screen, const SafeguardHarmSign *sign)
{
  const SafeguardJourneyRuling *self = screen->self;
  const SafeguardRule *urgent = safeguard_journey_ruling_find_urgent (self);
  const SafeguardRule *suspected = safeguard_journeys_find_duty (
      self->journeys, self->harm.is_grave ? "section-47" : "suspected-harm");

  if (suspected != NULL)
    raise_action (screen, suspected, safeguard_journey_ruling_find_case (self, suspected));
  if (urgent != NULL)
    {
      raise_action (screen, urgent, NULL);
      summarise_duty_for_facts (screen, urgent);
    }
  if (safeguard_journey_ruling_is_open (self))
    add_discussion (screen, urgent == NULL);
  else if (suspected != NULL)
    summarise_duty_for_facts (screen, suspected);
  g_free (screen->out->why);
  screen->out->why = say_sign (screen, sign->name, suspected);
}

static void
summarise_sign (const Screen *screen)
{
  const SafeguardHarmSign *sign = safeguard_journey_ruling_find_standing (screen->self);
  g_autoptr (GPtrArray) duties = safeguard_journey_ruling_list_duties (screen->self, FALSE);

  if (sign != NULL)
    summarise_suspected_harm (screen, sign);
  else
    summarise_possible_harm (screen);
  screen->out->urgency = sign != NULL || screen->out->action == SAFEGUARD_ACTION_REFER_NOW
                             ? SAFEGUARD_URGENCY_NOW
                             : SAFEGUARD_URGENCY_TODAY;
  for (guint i = 0; i < duties->len; i++)
    add_duty (screen, g_ptr_array_index (duties, i), NULL);
}

static void
summarise_protection (const Screen *screen)
{
  SafeguardClock *clock = screen->self->protection.clock;
  g_autoptr (GPtrArray) urgent = safeguard_journey_ruling_list_duties (screen->self, TRUE);

  safeguard_limit_screen_tell_end (&screen->limits, clock,
                                   find_owed (screen, SAFEGUARD_TIMESCALE_PROTECTED) != NULL);
  screen->out->tell_family = SAFEGUARD_TELL_FAMILY_NOT_FIRST;
  /* Medical help does not wait for a court's decision. */
  for (guint i = 0; i < urgent->len; i++)
    summarise_duty_for_facts (screen, g_ptr_array_index (urgent, i));
  add_first_part (screen, clock->rule);
  safeguard_limit_screen_add_steps (&screen->limits, clock->rule, clock);
  if (safeguard_journey_ruling_find_standing (screen->self) != NULL)
    add_discussion (screen, FALSE);
}

/* Findings that need action today, although no source gives a timescale. The first two need action
 * now, and come before any sign of harm. */
static const char *const acts[]
    = {"whereabouts-not-known", "harm-in-another-area", "enquiry-between-areas",
       "plan-from-elsewhere",   "moved-in-with-a-plan", "moved-out-with-a-plan"};
#define FIRST_ACTS 2

static SafeguardFinding *
find_finding (const Screen *screen, const char *code)
{
  const GPtrArray *findings = safeguard_ruling_peek_own_findings (SAFEGUARD_RULING (screen->self));

  for (guint i = 0; i < findings->len; i++)
    if (strcmp (safeguard_finding_get_code (g_ptr_array_index (findings, i)), code) == 0)
      return g_ptr_array_index (findings, i);

  return NULL;
}

static void
summarise_findings (const Screen *screen, guint from, guint to)
{
  for (guint i = from; i < to; i++)
    {
      SafeguardFinding *finding = find_finding (screen, acts[i]);

      if (finding == NULL)
        continue;
      if (screen->out->headline == NULL)
        {
          screen->out->urgency = i < FIRST_ACTS ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_TODAY;
          screen->out->headline = safeguard_concern_finding_dup_headline (
              SAFEGUARD_RULING (screen->self)->layers, acts[i], screen->when);
          screen->out->why = safeguard_summary_cite (safeguard_finding_get_message (finding),
                                                     safeguard_finding_get_citations (finding));
        }
      safeguard_summary_add_step (screen->out, safeguard_finding_get_message (finding),
                                  "social worker", screen->when, 0);
    }
}

/* Leads with the first outstanding duty, and returns its clock. */
static SafeguardClock *
summarise_next_duty (const Screen *screen)
{
  const SafeguardJourneyDuty *first = owed_at (screen, 0);
  SafeguardClock *clock = first->clock;

  g_ptr_array_remove (screen->next, (gpointer)first);
  if (safeguard_limit_screen_tell_undated (&screen->limits, clock))
    return clock;

  g_autofree char *by = safeguard_limit_screen_say_by (&screen->limits, clock);

  screen->out->urgency = safeguard_journey_duty_is_immediate (first)
                             ? SAFEGUARD_URGENCY_NOW
                             : safeguard_limit_screen_rate (&screen->limits, clock);
  safeguard_limit_screen_tell (&screen->limits, clock->rule, clock, by);
  if (safeguard_journey_duty_is_immediate (first))
    screen->out->tell_family = SAFEGUARD_TELL_FAMILY_NOT_FIRST;
  safeguard_limit_screen_add_steps (&screen->limits, clock->rule, clock);
  if (!safeguard_limit_is_late (clock))
    add_rest (screen, clock->rule);

  return clock;
}

static void
add_notices (const Screen *screen, SafeguardClock *clock, SafeguardClock *soonest)
{
  if (screen->out->urgency == SAFEGUARD_URGENCY_BY)
    safeguard_limit_screen_add_notices (&screen->limits, clock, soonest);
  else if (screen->out->headline != NULL)
    safeguard_summary_add_safety_notice (screen->out, safeguard_phrase ("summary-danger"));
  else
    {
      screen->out->urgency = SAFEGUARD_URGENCY_NEXT;
      safeguard_summary_add_notice (screen->out, safeguard_phrase ("summary-worried"));
    }
}

/* Whether the child's latest event is a contact. */
static gboolean
is_contact_open (const SafeguardPathway *way)
{
  guint n = way->strands->len;

  return n > 0 && safeguard_pathway_get_strand (way, n - 1)->kind == SAFEGUARD_STRAND_CONTACT
         && way->last == safeguard_pathway_get_strand (way, n - 1)->from;
}

static void
summarise_contact (const Screen *screen)
{
  screen->out->urgency = SAFEGUARD_URGENCY_TODAY;
  screen->out->headline = g_strdup (
      safeguard_concern_step_get (screen->limits.layers, "contact-decision", "headline"));
  safeguard_summary_add_step (
      screen->out, safeguard_concern_step_get (screen->limits.layers, "contact-decision", "do"),
      safeguard_concern_step_get (screen->limits.layers, "contact-decision", "who"), screen->when,
      0);
}

static void
fill_screen (const Screen *screen)
{
  const SafeguardJourneyRuling *self = screen->self;
  SafeguardClock *soonest = screen->next->len > 0 ? owed_at (screen, 0)->clock : NULL;
  SafeguardClock *told = NULL;
  gboolean protects = self->protection.strand != SAFEGUARD_NO_STRAND
                      && self->protection.ended.day == 0 && self->protection.clock != NULL
                      && self->protection.clock->dates.due.day != 0;

  if (self->way->danger.day != 0)
    {
      summarise_danger (screen);
      safeguard_journey_ruling_advise (self, NULL, NULL, screen->out);
      return;
    }
  if (protects || (soonest != NULL && safeguard_journey_duty_is_immediate (owed_at (screen, 0))))
    screen->out->action = SAFEGUARD_ACTION_REFER_NOW;
  else if (self->way->harm.day != 0)
    screen->out->action = SAFEGUARD_ACTION_REFER_TODAY;
  if (protects)
    summarise_protection (screen);
  else
    {
      summarise_findings (screen, 0, FIRST_ACTS);
      if (screen->out->headline == NULL && self->way->harm.day != 0)
        summarise_sign (screen);
      else if (screen->out->headline == NULL && screen->next->len > 0
               && (safeguard_journey_duty_is_immediate (owed_at (screen, 0))
                   || safeguard_limit_is_late (soonest)))
        told = summarise_next_duty (screen);
      summarise_findings (screen, FIRST_ACTS, G_N_ELEMENTS (acts));
      if (screen->out->headline == NULL && is_unrecorded_next (screen))
        summarise_unrecorded (screen);
      if (screen->out->headline == NULL && screen->next->len > 0)
        told = summarise_next_duty (screen);
      if (screen->out->headline == NULL && is_contact_open (self->way))
        summarise_contact (screen);
      add_notices (screen, told, soonest);
    }
  safeguard_journey_ruling_advise (self, screen->limits.ring->says,
                                   *screen->discussed ? STRATEGY_DISCUSSION : NULL, screen->out);
  add_others (screen);
}

void
safeguard_journey_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);
  g_autoptr (GPtrArray) next = safeguard_journey_ruling_pick_next (self);
  g_autoptr (GPtrArray) unrecorded = list_unrecorded (self);
  g_autoptr (SafeguardWhomToRing) ring = safeguard_whom_to_ring (
      self->journeys->layers, safeguard_timescales_peek_calendar (self->journeys->timescales),
      &ruling->at);
  const char *when = safeguard_at_once_say_when (&ruling->at, out->is_past);
  gboolean discussed = FALSE;
  const Screen screen
      = {.self = self,
         .out = out,
         .limits = {out, self->journeys->layers,
                    safeguard_timescales_peek_calendar (self->journeys->timescales), &ruling->at,
                    ring, when, safeguard_step_name_event, self->journeys->timescales},
         .when = when,
         .next = next,
         .unrecorded = unrecorded,
         .discussed = &discussed};

  fill_screen (&screen);
  safeguard_journey_ruling_summarise_notes (self, out);
}
