/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern's summary: the duty, with the wording that fits the known facts. */
#include "safeguard-level-ruling-private.h"

#include "safeguard-concern-steps-private.h"
#include "safeguard-beside-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-level-allegation-private.h"
#include "safeguard-level-prompts-private.h"
#include "safeguard-list-private.h"
#include "safeguard-own-steps-private.h"
#include "safeguard-report-answer-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-safety-notice-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-whom-to-ring-private.h"
#include "safeguard-level-death-private.h"

/* A timescale that ended before the last report belongs to an earlier episode. */
static gboolean
is_from_earlier_episode (SafeguardLevelRuling *self, const SafeguardClock *clock)
{
  SafeguardDayNumber ended
      = clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED ? clock->dates.due.day : clock->dates.met.day;

  return ended != 0 && ended < self->reported;
}

/* Finds the started clock. If there is none and @begun is FALSE, makes one that starts now. Returns
 * NULL if the edition has no such timescale. (transfer full) */
static SafeguardClock *
find_clock (SafeguardLevelRuling *self, const char *id, gboolean begun)
{
  const SafeguardMoment *at = &SAFEGUARD_RULING (self)->at;

  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

      if (g_strcmp0 (safeguard_clock_get_id (clock), id) == 0
          && !is_from_earlier_episode (self, clock))
        return g_object_ref (clock);
    }

  return at->day != 0 && !begun ? safeguard_timescales_start_from (self->thresholds->timescales, id,
                                                                   at, NULL, G_MININT64, NULL)
                                : NULL;
}

/* The context for finding the steps' clocks. */
typedef struct
{
  SafeguardLevelRuling *ruling;
  SafeguardSummaryParts *out;
} Timing;

static SafeguardClock *
time_step (gpointer of, const char *id, gboolean begun)
{
  const Timing *timing = of;
  SafeguardClock *clock = find_clock (timing->ruling, id, begun);

  if (clock != NULL)
    safeguard_summary_rest_on (timing->out, timing->ruling->thresholds->layers, clock);

  return clock;
}

/* Whether the duty is for now, or starts with a call that is. */
static gboolean
calls_now (SafeguardDuty *duty)
{
  const GPtrArray *steps = safeguard_duty_peek_steps (duty);
  const SafeguardDutyStep *first = steps != NULL && steps->len > 0 ? steps->pdata[0] : NULL;

  return safeguard_duty_peek_urgency (duty) == SAFEGUARD_URGENCY_NOW
         || (first != NULL && first->contacts && first->urgency == SAFEGUARD_URGENCY_NOW);
}

/* Without a number to call, the name of the area's own front door is all that we know. It is given
 * too, unless the duty cannot wait. (transfer full) */
static char *
find_out_of_hours_contact (SafeguardLevelRuling *self,
                           const SafeguardWhomToRing *ring,
                           const SafeguardRoute *route)
{
  if (ring->telephone != NULL)
    return g_strdup (ring->says);

  gboolean can_wait
      = self->duty != NULL && safeguard_duty_peek_urgency (self->duty) != SAFEGUARD_URGENCY_NOW;

  if (can_wait
      && safeguard_citations_get_basis (route->citations, SAFEGUARD_BASIS_LOCAL)
             == SAFEGUARD_BASIS_LOCAL)
    return safeguard_phrase_fill ("ring-route-by-day", "night", ring->says, "route", route->name,
                                  (char *)NULL);

  return g_strdup (ring->says);
}

/* Who to contact at that time. In office hours this is the area's front door, with its number if we
 * have one. (transfer full) */
static char *
find_contact (SafeguardLevelRuling *self, const SafeguardWhomToRing *ring)
{
  const SafeguardRoute *route = safeguard_level_ruling_peek_front_door (self);

  /* A social worker is the person whom others call. */
  if (safeguard_level_ruling_get_audience (self) == SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    return NULL;
  if (route == NULL || self->harm.danger == SAFEGUARD_ANSWER_YES)
    return g_strdup (ring->says);
  if (ring->hours == SAFEGUARD_HOURS_OUT_OF_OFFICE)
    return find_out_of_hours_contact (self, ring, route);
  if (ring->telephone == NULL)
    return safeguard_phrase_fill ("ring-route-without-number", "route", route->name, (char *)NULL);
  /* Urgent concerns go by telephone. An unconfirmed number keeps the front door's name. */
  if (!ring->is_from_page && self->duty != NULL && calls_now (self->duty))
    return g_strdup (ring->says);
  /* The number is that of the front door itself, which is named once. A professional's route can
   * also say how to refer, such as by a form. */
  if ((route == &self->thresholds->public_route && g_strcmp0 (ring->office_id, route->id) == 0)
      || g_strcmp0 (ring->office_name, route->name) == 0)
    return g_strdup (ring->says);

  /* The route may start with the office's name. Brackets hold an abbreviation or a caveat. */
  gboolean is_same_office
      = !ring->is_from_page && ring->office_name != NULL
        && strncmp (route->name, ring->office_name, strcspn (ring->office_name, "(")) == 0;

  return safeguard_phrase_fill ("summary-contact", "route", route->name, "ring",
                                is_same_office ? ring->telephone : ring->says, (char *)NULL);
}

/* Work that can wait goes to the level's own route, and never to the emergency duty team. (transfer
 * full) */
static char *
find_office (SafeguardLevelRuling *self, const SafeguardRoute *own)
{
  SafeguardAudience audience = safeguard_level_ruling_get_audience (self);
  g_autoptr (SafeguardWhomToRing) ring = safeguard_whom_to_ring_in_office_hours (
      self->thresholds->layers, &SAFEGUARD_RULING (self)->at,
      audience == SAFEGUARD_AUDIENCE_PUBLIC ? "public" : "professional");

  return own != NULL && audience != SAFEGUARD_AUDIENCE_SOCIAL_WORKER ? g_strdup (own->name)
                                                                     : find_contact (self, ring);
}

/* Says that the last step is for @duty. A duty that stays responds only to its own facts. */
static void
set_source (SafeguardLevelRuling *self, SafeguardDuty *duty, SafeguardSummaryParts *out)
{
  SafeguardSummaryStep *step = out->steps->pdata[out->steps->len - 1];

  if (safeguard_duty_stays (duty))
    step->source.facts
        = safeguard_duties_list_reasons (self->thresholds->duties, self->in_law, duty);
}

/* @own is the level's own route, or NULL. */
static void
add_step (SafeguardLevelRuling *self,
          SafeguardDuty *duty,
          const SafeguardDutyStep *step,
          const char *contact,
          const SafeguardRoute *own,
          SafeguardSummaryParts *out)
{
  if (step->not_for != SAFEGUARD_AUDIENCE_ANYONE && step->not_for == out->audience)
    return;

  Timing timing = {self, out};
  g_autoptr (SafeguardClock) clock
      = step->clock != NULL ? time_step (&timing, step->clock, step->by != NULL) : NULL;
  gboolean takes_level_route = step->has_default_id && own != NULL;
  g_autofree char *office
      = step->in_office_hours || takes_level_route ? find_office (self, own) : NULL;

  if (!step->contacts)
    contact = step->to_officer ? out->officer : NULL;
  else if (office != NULL)
    contact = office;
  g_ptr_array_add (out->steps,
                   safeguard_duty_step_show (
                       step, out->is_past, duty != self->duty ? safeguard_duty_get_by (duty) : NULL,
                       clock, contact));
  set_source (self, duty, out);
}

/* A duty with no steps is a step itself. */
static void
add_duty_as_step (SafeguardLevelRuling *self,
                  SafeguardDuty *duty,
                  const char *act,
                  const char *contact,
                  SafeguardSummaryParts *out)
{
  SafeguardSummaryStep *step = safeguard_summary_step_new (
      act, safeguard_duty_get_who (duty), safeguard_duty_get_by (duty), 0, contact);

  g_ptr_array_add (out->steps, step);
  safeguard_summary_identify_step (out, safeguard_duty_get_id (duty), NULL,
                                   safeguard_duty_peek_urgency (duty));
  g_set_object (&step->citations, safeguard_duty_get_citations (duty));
  step->source.done = g_strdup (safeguard_duty_get_name (duty));
  step->source.calls_social_care = contact != NULL;
  set_source (self, duty, out);
}

/* Turns a phrase into a sentence. (transfer full) */
static char *
make_act (SafeguardDuty *duty)
{
  g_autofree char *text = safeguard_summary_make_sentence (safeguard_duty_get_act (duty));

  return g_strconcat (text, g_str_has_suffix (text, ".") ? "" : ".", NULL);
}

static gboolean
is_shown (const SafeguardSummaryParts *out, const SafeguardDutyStep *step)
{
  for (guint i = 0; i < out->steps->len; i++)
    {
      SafeguardSummaryStep *one = g_ptr_array_index (out->steps, i);

      if (g_strcmp0 (one->rule, step->id) == 0 || (step->contacts && one->source.calls_social_care))
        return TRUE;
    }

  return FALSE;
}

/* Adds each of the other duties once, with life-saving steps first. */
static void
add_additional_duty (SafeguardLevelRuling *self,
                     SafeguardDuty *duty,
                     const char *contact,
                     SafeguardSummaryParts *out)
{
  const GPtrArray *steps = safeguard_duty_peek_steps (duty);
  guint first = out->danger && out->steps->len > 0 ? 1 : 0;

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardDutyStep *step = g_ptr_array_index (steps, i);
      guint last = out->steps->len;

      if (is_shown (out, step))
        continue;
      add_step (self, duty, step, contact, NULL, out);
      if (out->steps->len > last && safeguard_duty_stays (duty)
          && step->urgency == SAFEGUARD_URGENCY_NOW)
        g_ptr_array_insert (out->steps, (int)first++, g_ptr_array_steal_index (out->steps, last));
    }
}

static void
add_steps (SafeguardLevelRuling *self,
           const char *contact,
           const SafeguardRoute *own,
           SafeguardSummaryParts *out)
{
  const GPtrArray *steps = safeguard_duty_peek_steps (self->duty);

  for (guint i = 0; steps != NULL && i < steps->len; i++)
    add_step (self, self->duty, steps->pdata[i], contact, own, out);
  if (steps == NULL)
    {
      add_duty_as_step (self, self->duty, safeguard_duty_get_act (self->duty), contact, out);
      g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (self));
      safeguard_summary_add_clocks (out, self->thresholds->layers, clocks);
    }
  for (guint i = 0; i < g_list_model_get_n_items (self->also_owed); i++)
    {
      SafeguardDuty *duty = safeguard_list_peek (self->also_owed, i);

      /* In an emergency only medical help cannot wait. The ambulance may be for an old report. */
      if (out->danger && safeguard_duty_stays (duty)
          && safeguard_duty_peek_urgency (duty) != SAFEGUARD_URGENCY_NOW)
        continue;
      if (safeguard_duty_peek_steps (duty) != NULL)
        {
          add_additional_duty (self, duty, contact, out);
          continue;
        }
      g_autofree char *act = make_act (duty);

      add_duty_as_step (self, duty, act, NULL, out);
    }
}

static gboolean
is_enquiry_or_child_in_need (SafeguardLevelRuling *self)
{
  const char *id = safeguard_duty_get_id (self->duty);

  return g_str_equal (id, SAFEGUARD_DUTY_ENQUIRIES)
         || g_str_equal (id, SAFEGUARD_DUTY_CHILD_IN_NEED);
}

/* The level to show, or NULL. A low level is hidden if there is a statutory duty, because it is
 * then only a minimum. Danger or an open sign of harm hides any level. */
static SafeguardLevel *
find_level (SafeguardLevelRuling *self)
{
  SafeguardLevel *decided = safeguard_level_ruling_get_level (self);
  SafeguardLevel *level = decided != NULL ? decided : self->points_to;
  gboolean is_only_minimum = level != NULL && is_enquiry_or_child_in_need (self)
                             && safeguard_level_get_number (level) <= 2;

  if (is_only_minimum || self->harm.danger == SAFEGUARD_ANSWER_YES)
    return NULL;
  if (self->harm.stands || safeguard_level_ruling_asks_harm_first (self))
    return NULL;

  return level;
}

char *
safeguard_report_dates_to_text (SafeguardReportDates dates)
{
  if (dates.first == 0)
    return g_strdup ("");

  g_autofree char *first = safeguard_day_number_to_text (dates.first);
  g_autofree char *last = safeguard_day_number_to_text (dates.last);

  return dates.first == dates.last ? g_strconcat (" on ", first, NULL)
                                   : g_strconcat (" between ", first, " and ", last, NULL);
}

/* Names the facts behind the duty, and any signs of harm. Absent facts are not reasons. Returns
 * NULL if there are none. (transfer full) */
char *
safeguard_level_ruling_name_known (SafeguardLevelRuling *self)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  g_auto (GStrv) signs = safeguard_signs_list (safeguard_duties_peek_signs (duties), self->facts);
  g_auto (GStrv) reasons = self->duty != NULL
                               ? safeguard_duties_list_reasons (duties, self->in_law, self->duty)
                               : g_new0 (char *, 1);
  g_autoptr (GPtrArray) known = g_ptr_array_new ();

  for (guint i = 0; reasons[i] != NULL; i++)
    g_ptr_array_add (known, reasons[i]);
  for (guint i = 0; signs[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *)reasons, signs[i]))
      g_ptr_array_add (known, signs[i]);
  for (guint i = 0; i < safeguard_decision_table_get_n_rows (self->thresholds->table); i++)
    {
      const SafeguardLevelRow *row = safeguard_level_ruling_peek_met (self, i);

      if (row != NULL && row->indicator != NULL
          && !g_ptr_array_find_with_equal_func (known, row->indicator, g_str_equal, NULL))
        g_ptr_array_add (known, row->indicator);
    }
  if (known->len == 0)
    return NULL;
  g_ptr_array_add (known, NULL);

  g_autofree char *names = safeguard_vocabulary_name_facts (
      safeguard_facts_get_vocabulary (self->facts), (const char *const *)known->pdata);
  g_autofree char *when = safeguard_report_dates_to_text (self->of_signs);

  return safeguard_phrase_fill ("summary-known", "when", when, "facts", names, (char *)NULL);
}

/* "Reported: needs unclear (Safeguarding Children in Stockport, ...)" */
static void
set_reason (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const char *said = safeguard_duty_peek_texts (self->duty)->why;
  const SafeguardLevelRow *row = safeguard_level_ruling_peek_row (self);

  if (said != NULL)
    {
      safeguard_summary_set_why (out, said, NULL);
      return;
    }

  g_autofree char *known = safeguard_level_ruling_name_known (self);
  gboolean is_local = row != NULL && !self->thresholds->suggested && find_level (self) != NULL
                      && !is_enquiry_or_child_in_need (self);

  safeguard_summary_set_why (out, known != NULL ? known : safeguard_duty_get_name (self->duty),
                             is_local ? row->citations : safeguard_duty_get_citations (self->duty));
}

static void
add_level_to_why (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  g_clear_pointer (&out->level, g_free);
  if (self->duty != NULL && !self->thresholds->suggested && find_level (self) != NULL)
    out->level = safeguard_level_ruling_name_level (self);
}

/* Whether an earlier decision about the signs still applies. It does not cover anything new. */
static gboolean
decision_still_applies (SafeguardLevelRuling *self)
{
  gboolean are_signs_decided = self->harm.weighed && self->ended != NULL;

  if (!are_signs_decided)
    return FALSE;
  if (safeguard_duty_peek_urgency (self->duty) >= SAFEGUARD_URGENCY_TODAY)
    return FALSE;
  if (self->action <= SAFEGUARD_ACTION_EARLY_HELP)
    return TRUE;

  /* A higher response must come from the latest decision itself, with nothing reported since. */
  return self->judged.leads && !self->judged.has_later_report
         && self->judged.judgement == self->ended->data;
}

/* Packs before 1.3 ask for an ambulance in their headline, but have no `emergency-service`. */
static gboolean
has_overdose (SafeguardLevelRuling *self)
{
  return safeguard_facts_is_present (self->in_law, "overdose");
}

/* A pack's @text, for the date of the answer. (transfer full) (nullable) */
static char *
fill_text (const SafeguardSummaryParts *out, const char *text)
{
  return out->is_past ? safeguard_advice_word_as_past (text) : g_strdup (text);
}

/* Sets the urgency and the headline. */
static void
set_headline (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  out->danger = self->harm.danger == SAFEGUARD_ANSWER_YES;
  out->action = self->action;
  if (self->duty == NULL)
    {
      gboolean safe = safeguard_level_ruling_is_safe (self);

      out->urgency = safe ? SAFEGUARD_URGENCY_NEXT : SAFEGUARD_URGENCY_TODAY;
      out->headline = g_strdup (safeguard_phrase (
          safe ? "summary-ask-needs"
          : self->not_understood[0] != NULL && self->harm.danger != SAFEGUARD_ANSWER_UNDETERMINED
              ? "summary-ask-meaning"
              : "summary-not-known"));
      safeguard_level_ruling_fit_headline (self, out);
      return;
    }

  const SafeguardDutyTexts *texts = safeguard_duty_peek_texts (self->duty);
  const char *after_death = safeguard_level_ruling_find_death_headline (self);

  out->urgency = safeguard_duty_peek_urgency (self->duty);
  out->service = has_overdose (self) ? SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE : texts->service;
  if (safeguard_level_ruling_asks_before_low (self))
    {
      /* The writer of a note has already said what is going on. */
      SafeguardDuty *plain
          = safeguard_duties_find (self->thresholds->duties, safeguard_duty_get_id (self->duty));
      const char *own = self->assumed != NULL
                            ? safeguard_duty_peek_texts (
                                  safeguard_duty_choose_variant (plain, self->in_law,
                                                                 SAFEGUARD_DUTY_VARIANT_GENERAL))
                                  ->headline
                            : NULL;

      out->urgency = SAFEGUARD_URGENCY_NEXT;
      out->headline = g_strdup (own != NULL ? own : safeguard_phrase ("summary-ask-the-child"));
      safeguard_level_ruling_fit_headline (self, out);
    }
  else if (decision_still_applies (self))
    {
      SafeguardJudgement *last = self->ended->data;
      g_autofree char *day
          = safeguard_day_number_to_text (safeguard_judgement_peek_when (last)->day);

      out->headline = safeguard_phrase_fill ("summary-agreed", "day", day, (char *)NULL);
    }
  else if (after_death != NULL)
    out->headline = fill_text (out, after_death);
  else
    {
      g_autofree char *brief = fill_text (out, texts->brief);

      out->headline = fill_text (
          out, texts->headline != NULL ? texts->headline : safeguard_duty_get_name (self->duty));
      out->brief
          = out->is_past && brief != NULL ? safeguard_summary_shorten (brief) : g_strdup (brief);
      safeguard_level_ruling_replace_accusing_headline (self, out);
    }
}

/* A professional's judgement is shown with the result, whichever is higher. */
static void
add_judgements (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  guint n = self->judgements != NULL ? g_list_model_get_n_items (self->judgements) : 0;

  for (guint i = 0; i < n; i++)
    {
      SafeguardJudgement *judgement = safeguard_list_peek (self->judgements, i);
      g_autofree char *by = g_strdup (safeguard_judgement_get_by (judgement));
      g_autofree char *day
          = safeguard_day_number_to_text (safeguard_judgement_peek_when (judgement)->day);
      const char *id = safeguard_judgement_get_duty (judgement);
      SafeguardDuty *duty
          = id != NULL ? safeguard_duties_find (self->thresholds->duties, id) : NULL;
      g_autofree char *level
          = safeguard_judgement_get_level (judgement) > 0
                ? g_strdup_printf ("level %d", safeguard_judgement_get_level (judgement))
                : g_strdup (safeguard_judgement_get_level_name (judgement));
      g_autofree char *text = safeguard_phrase_fill (
          "summary-judgement", "decided", duty != NULL ? safeguard_duty_get_name (duty) : level,
          "by", g_strdelimit (by, "-", ' '), "day", day, "reason",
          safeguard_judgement_get_reason (judgement), (char *)NULL);

      safeguard_summary_add_notice (out, text);
    }
}

/* Asks whether the child is safe until the office opens and someone reads the referral. */
static void
ask_if_safe_until (SafeguardLevelRuling *self,
                   const SafeguardWhomToRing *ring,
                   SafeguardSummaryParts *out)
{
  const SafeguardMoment *at = &SAFEGUARD_RULING (self)->at;
  SafeguardCalendar *calendar = safeguard_timescales_peek_calendar (self->thresholds->timescales);
  SafeguardDayNumber until = safeguard_whom_to_ring_find_return (ring, calendar, at);

  if (until == 0 || out->is_past)
    return;

  g_autofree char *day = safeguard_whom_to_ring_say_return (until, at);

  safeguard_summary_ask_if_safe_until (out, day, ring->says);
}

/* If the area's document is only partly included, the rest may say more. */
static void
add_document_caveat (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardLayers *layers = self->thresholds->layers;
  const SafeguardReadInPart *part = safeguard_pack_get_in_part (safeguard_layers_get_own (layers));

  for (guint i = 0; part == NULL && i < safeguard_layers_get_n_packs (layers); i++)
    if (safeguard_pack_get_beside (safeguard_layers_get_pack (layers, i)) != NULL)
      part = safeguard_pack_get_in_part (safeguard_layers_get_pack (layers, i));
  if (part == NULL || find_level (self) == NULL
      || g_strcmp0 (safeguard_level_ruling_peek_level_code (self), "level-so-far") != 0)
    return;

  g_autofree char *document
      = g_strconcat (part->title, part->url != NULL ? ", " : "", part->url, NULL);
  g_autofree char *text
      = safeguard_phrase_fill ("summary-in-part", "document", document, (char *)NULL);

  safeguard_summary_add_caveat (out, text);
}

/* Whether the advice is to contact children's social care, and that could wait for office hours. */
static gboolean
may_wait (SafeguardLevelRuling *self, const SafeguardSummaryParts *out)
{
  const GPtrArray *steps = safeguard_duty_peek_steps (self->duty);

  if (out->urgency == SAFEGUARD_URGENCY_NOW || out->danger || calls_now (self->duty))
    return FALSE;
  /* Someone has already acted on the last report. */
  if (self->is_answered || self->has_moved_on)
    return FALSE;
  /* A social worker is the person whom others call. */
  if (out->audience == SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    return FALSE;
  for (guint i = 0; steps != NULL && i < steps->len; i++)
    if (((const SafeguardDutyStep *)g_ptr_array_index (steps, i))->contacts)
      return TRUE;

  return FALSE;
}

/* The facts that still need steps when every sign has been decided on. A decision that there may
 * be harm leaves the signs' steps in place. (transfer full) */
static SafeguardFacts *
list_undecided (SafeguardLevelRuling *self)
{
  const SafeguardDuties *duties = self->thresholds->duties;
  g_autoptr (SafeguardFacts) facts = safeguard_facts_copy (self->facts);
  /* A decision about this child does not cover the other children. */
  int serious = safeguard_vocabulary_find (self->thresholds->vocabulary, "child-seriously-harmed");
  gboolean is_harm = self->judged.leads && self->action >= SAFEGUARD_ACTION_REFER_TODAY;

  for (guint i = 0; !is_harm && i < safeguard_vocabulary_get_n_facts (self->thresholds->vocabulary);
       i++)
    if (safeguard_signs_has (safeguard_duties_peek_signs (duties), i) && (int)i != serious)
      safeguard_facts_clear (facts, i);

  return safeguard_duties_project (duties, facts);
}

/* Other facts can bring their own advice, even if no duty is certain yet. */
static void
advise (SafeguardLevelRuling *self, const char *contact, SafeguardSummaryParts *out)
{
  Timing timing = {self, out};

  safeguard_duties_advise (self->thresholds->duties, self->in_law, time_step, &timing, contact,
                           !self->harm.weighed, out);
  if (self->harm.weighed)
    {
      g_autoptr (SafeguardFacts) rest = list_undecided (self);

      safeguard_duties_advise (self->thresholds->duties, rest, time_step, &timing, contact, TRUE,
                               out);
    }
  if (out->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST
      && safeguard_level_ruling_lacks_kind_of_harm (self))
    safeguard_summary_set_family (out, safeguard_phrase ("summary-family-unknown-harm"),
                                  SAFEGUARD_TELL_FAMILY_NOT_FIRST);
}

static void
add_still_worried (SafeguardSummaryParts *out)
{
  if (out->audience != SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    safeguard_summary_set_notice (out, SAFEGUARD_NOTICE_STILL_WORRIED,
                                  safeguard_phrase ("summary-worried"));
}

gboolean
safeguard_level_ruling_lacks_decider (SafeguardLevelRuling *self)
{
  return self->harm.sign && self->harm.answer == SAFEGUARD_ANSWER_NO && !self->harm.stands
         && self->judgements == NULL;
}

static void
summarise_duty (SafeguardLevelRuling *self,
                const SafeguardWhomToRing *ring,
                const char *contact,
                const SafeguardRoute *own,
                SafeguardSummaryParts *out)
{
  const SafeguardDutyTexts *texts = safeguard_duty_peek_texts (self->duty);
  gboolean refers = out->audience != SAFEGUARD_AUDIENCE_SOCIAL_WORKER;

  /* Before a low response, someone must talk to the child to rule out harm. */
  if (refers && safeguard_level_ruling_asks_before_low (self))
    safeguard_level_ruling_fit_question (
        self,
        safeguard_own_step_insert (out, self->thresholds->layers, 0, "rule-out-harm", contact));
  else if (refers && decision_still_applies (self))
    safeguard_own_step_insert (out, self->thresholds->layers, 0, "watch", contact);
  if (may_wait (self, out))
    ask_if_safe_until (self, ring, out);
  /* The cautious result's level is a guess. */
  if (self->assumed == NULL)
    add_document_caveat (self, out);
  add_judgements (self, out);
  if (safeguard_level_ruling_lacks_decider (self))
    safeguard_summary_add_notice (out, safeguard_phrase ("summary-ruled-out"));
  safeguard_summary_set_family (out, texts->family != NULL ? texts->family : texts->agreement,
                                texts->tell_family);
  add_steps (self, contact, own, out);
}

/* With no duty yet, the headline has just asked about danger. */
static void
remind_of_danger (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  if (self->duty == NULL && self->not_understood[0] == NULL
      && !safeguard_level_ruling_is_safe (self))
    safeguard_summary_add_safety_notice (out, "Call 999 if a child is in danger right now.");
  else
    safeguard_summary_add_danger_reminder (out);
}

static void
summarise (SafeguardLevelRuling *confirmed, SafeguardSummaryParts *out)
{
  SafeguardLevelRuling *self = safeguard_level_ruling_peek_advice (confirmed);
  g_autoptr (SafeguardWhomToRing) ring = safeguard_level_ruling_find_ring (self);
  g_autofree char *contact = find_contact (self, ring);
  gboolean only_records = self->assumed != NULL && self->action == SAFEGUARD_ACTION_RECORD;

  out->audience = safeguard_level_ruling_get_audience (self);
  set_headline (self, out);
  if (self->harm.danger == SAFEGUARD_ANSWER_UNDETERMINED && !self->has_moved_on)
    remind_of_danger (self, out);
  if (only_records)
    safeguard_summary_advise_record (out, self->thresholds->layers, contact,
                                     safeguard_level_ruling_is_unclear (self),
                                     safeguard_level_ruling_has_no_lead (self));
  else if (self->duty != NULL)
    summarise_duty (self, ring, contact, safeguard_level_ruling_peek_level_route (confirmed), out);
  advise (self, contact, out);
  if (!only_records && out->urgency == SAFEGUARD_URGENCY_NEXT && !self->is_referred)
    add_still_worried (out);
  if (!only_records)
    safeguard_summary_address_audience (
        out, self->thresholds->layers,
        self->duty != NULL ? safeguard_duty_get_id (self->duty) : NULL, contact);
  safeguard_level_ruling_fit_general_steps (self, out);
  if (confirmed->duty != NULL)
    set_reason (confirmed, out);
  if (confirmed != self)
    {
      safeguard_level_ruling_lead_with_sign (self, out);
      safeguard_level_ruling_summarise_notes (confirmed, out);
    }
  safeguard_level_ruling_summarise_judgement (confirmed, out);
  safeguard_level_ruling_lead_with_sign (confirmed, out);
  safeguard_level_ruling_ask_about_allegation (self, out);
  add_level_to_why (confirmed, out);
  safeguard_level_ruling_summarise_level (confirmed, out);
}

/* Whether anything but the duty can change the headline or its urgency. */
static gboolean
headline_needs_full_summary (SafeguardLevelRuling *self)
{
  /* A running timescale may raise the urgency. */
  if (self->clocks.clocks->len > 0)
    return TRUE;
  /* A note, a judgement or an indicator changes the wording. */
  if (self->cautious != NULL || self->judgements != NULL || self->suggested_level != NULL)
    return TRUE;
  /* So does the reader's role. */
  if (self->reporter != NULL
      || safeguard_level_ruling_get_audience (self) != SAFEGUARD_AUDIENCE_ANYONE)
    return TRUE;

  /* Up to child in need, a sign's own step can take the lead. */
  return self->action <= SAFEGUARD_ACTION_CHILD_IN_NEED
         && safeguard_duties_find_prompt (self->thresholds->duties, self->in_law, TRUE) != NULL;
}

SafeguardSummary *
safeguard_level_ruling_get_headline (SafeguardLevelRuling *self)
{
  SafeguardSummaryParts parts = {0};

  if (headline_needs_full_summary (self))
    return safeguard_ruling_get_summary (SAFEGUARD_RULING (self));
  set_headline (self, &parts);

  return safeguard_summary_new_headline (&parts);
}

static void
reassign_steps_of_lead (const SafeguardLayers *layers, GPtrArray *steps)
{
  for (guint i = 0; i < steps->len; i++)
    {
      SafeguardSummaryStep *step = steps->pdata[i];
      const char *who = step->rule != NULL
                            ? safeguard_concern_step_get (layers, "without-lead", step->rule)
                            : NULL;

      if (who == NULL)
        continue;
      g_free (step->who);
      step->who = g_strdup (who);
    }
}

void
safeguard_level_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  g_autofree char *officer = safeguard_has_designated_officer (ruling->layers)
                                 ? safeguard_tell_designated_officer (ruling->layers, &ruling->at)
                                 : NULL;

  out->officer = officer;
  summarise (SAFEGUARD_LEVEL_RULING (ruling), out);
  out->officer = NULL;
  safeguard_level_ruling_word_after_death (SAFEGUARD_LEVEL_RULING (ruling), out);
  if (safeguard_level_ruling_has_no_lead (SAFEGUARD_LEVEL_RULING (ruling)))
    reassign_steps_of_lead (ruling->layers, out->steps);
}

char *
safeguard_level_ruling_dup_contact (SafeguardLevelRuling *self)
{
  g_autoptr (SafeguardWhomToRing) ring = safeguard_level_ruling_find_ring (self);

  return find_contact (safeguard_level_ruling_peek_advice (self), ring);
}
