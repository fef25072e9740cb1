/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include <string.h>

#include "safeguard-at-once-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-stance-private.h"

/**
 * SafeguardJourneyRuling:
 *
 * The status of a child's case, calculated from the events in a [class@Journey]. It gives the
 * next steps with their due dates and who is responsible, the steps that were late, and the
 * time spent at each level.
 *
 * Immutable; may be shared between threads.
 *
 * Since: 1.1
 */
G_DEFINE_FINAL_TYPE (SafeguardJourneyRuling, safeguard_journey_ruling, SAFEGUARD_TYPE_RULING)

#define IS_FILLED(self) (SAFEGUARD_IS_JOURNEY_RULING (self) && (self)->way != NULL)

static void
safeguard_journey_ruling_finalize (GObject *object)
{
  SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (object);

  g_clear_object (&self->journeys);
  g_free (self->id);
  g_clear_pointer (&self->owed, g_array_unref);
  g_clear_pointer (&self->way, safeguard_pathway_free);
  g_clear_pointer (&self->unread, g_ptr_array_unref);
  g_clear_pointer (&self->episodes, g_ptr_array_unref);
  g_clear_pointer (&self->levels, g_ptr_array_unref);
  g_clear_pointer (&self->harm.unanswered, safeguard_notes_free);
  g_clear_object (&self->confirmed);

  G_OBJECT_CLASS (safeguard_journey_ruling_parent_class)->finalize (object);
}

static const SafeguardJourneyDuty *
owed_at (const SafeguardJourneyRuling *self, guint i)
{
  return &g_array_index (self->owed, SafeguardJourneyDuty, i);
}

/* Leaves out duties whose state is unknown. */
static void
safeguard_journey_ruling_add_clocks (SafeguardRuling *ruling, GPtrArray *out)
{
  const SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);

  for (guint i = 0; i < self->owed->len; i++)
    if (!owed_at (self, i)->unknown)
      g_ptr_array_add (out, g_object_ref (owed_at (self, i)->clock));
}

/* --- findings */

static SafeguardDayNumber
find_latest_harm (const SafeguardJourneyRuling *self)
{
  const SafeguardProtection *protection = &self->protection;
  gboolean open = protection->strand != SAFEGUARD_NO_STRAND
                  && (protection->ended.day == 0 || protection->lost);
  SafeguardDayNumber protected
      = open ? safeguard_pathway_get_strand (self->way, protection->strand)->from : 0;

  return MAX (MAX (self->way->danger.day, self->way->harm.day), protected);
}

/* Danger and harm come before all other findings. */
static void
add_harm (const SafeguardJourneyRuling *self, GPtrArray *out)
{
  if (self->way->danger.day != 0)
    g_ptr_array_add (out,
                     safeguard_finding_new ("immediate-danger", NULL, NULL, "route",
                                            safeguard_phrase ("ring-emergency"), (char *)NULL));
  safeguard_journey_ruling_add_duties (self, TRUE, out);
  safeguard_journey_ruling_add_standing (self, out);
  if (self->way->harm.day != 0)
    {
      g_autofree char *when = safeguard_moment_to_text (&self->way->harm);
      g_autofree char *signs = g_strdup_printf ("%s, %s", self->way->harm_name, when);

      g_ptr_array_add (out, safeguard_finding_new ("harm-comes-first", NULL, NULL, "signs", signs,
                                                   (char *)NULL));
      g_ptr_array_add (out,
                       safeguard_finding_new ("sign-not-answered", NULL, NULL, "sign",
                                              self->way->harm_name, "when", when, (char *)NULL));
    }
  safeguard_journey_ruling_add_duties (self, FALSE, out);
  /* The duty falls on the area where the child lives or is found. */
  if (self->way->away != 0 && find_latest_harm (self) >= self->way->away)
    g_ptr_array_add (out, safeguard_finding_new ("harm-in-another-area", NULL, NULL, (char *)NULL));
}

static void
add_clock_findings (const char *code, const SafeguardJourneyDuty *owed, GPtrArray *out)
{
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (owed->clock);
  g_autofree char *due = safeguard_day_number_to_text (owed->clock->dates.due.day);

  g_ptr_array_add (out, safeguard_finding_new (code, citations, NULL, "name",
                                               safeguard_clock_get_name (owed->clock), "due", due,
                                               (char *)NULL));
}

/* Closing the case does not end a plan, care or an enquiry. */
static void
add_open_after_closure (const SafeguardJourneyRuling *self, GPtrArray *out)
{
  for (guint i = 0; i < self->way->strands->len; i++)
    {
      const SafeguardStrand *strand = safeguard_pathway_get_strand (self->way, i);
      const SafeguardStrand *referral
          = strand->parent != SAFEGUARD_NO_STRAND
                ? safeguard_pathway_get_strand (self->way, strand->parent)
                : NULL;
      g_autofree char *when = NULL;

      if ((strand->kind != SAFEGUARD_STRAND_PLAN && strand->kind != SAFEGUARD_STRAND_CARE
           && strand->kind != SAFEGUARD_STRAND_ENQUIRY)
          || strand->to != 0 || strand->dropped || referral == NULL || referral->to == 0)
        continue;
      when = safeguard_day_number_to_text (referral->to);
      g_ptr_array_add (
          out, safeguard_finding_new ("open-after-closure", NULL, NULL, "when", when, "strand",
                                      safeguard_strand_kind_get_name (strand->kind), (char *)NULL));
    }
}

static void
add_move (const char *code, const char *strand, SafeguardDayNumber day, GPtrArray *out)
{
  g_autofree char *when = safeguard_day_number_to_text (day);

  g_ptr_array_add (out,
                   safeguard_finding_new (code, NULL, NULL, "when", when,
                                          strand != NULL ? "strand" : NULL, strand, (char *)NULL));
}

/* Open work is still required after a move. The two areas must agree who does it. */
static void
add_moves (const SafeguardJourneyRuling *self, GPtrArray *out)
{
  gboolean shared = FALSE;

  for (guint i = 0; i < self->way->strands->len; i++)
    {
      const SafeguardStrand *strand = safeguard_pathway_get_strand (self->way, i);

      if (strand->to != 0 || strand->dropped)
        continue;
      if (strand->kind == SAFEGUARD_STRAND_MOVED_IN
          && !safeguard_pathway_has_plan_elsewhere (self->way))
        add_move ("moved-in-with-a-plan", NULL, strand->from, out);
      if (strand->moved != 0
          && (strand->kind == SAFEGUARD_STRAND_PLAN || strand->kind == SAFEGUARD_STRAND_ENQUIRY))
        add_move ("moved-out-with-a-plan", safeguard_strand_kind_get_name (strand->kind),
                  strand->moved, out);
      shared |= strand->kind == SAFEGUARD_STRAND_ENQUIRY && !strand->enquired
                && (strand->moved != 0 || strand->elsewhere);
    }
  if (safeguard_pathway_has_plan_elsewhere (self->way))
    g_ptr_array_add (out, safeguard_finding_new ("plan-from-elsewhere", NULL, NULL, (char *)NULL));
  if (self->way->left != 0)
    add_move ("moved-with-work-open", NULL, self->way->left, out);
  if (shared)
    g_ptr_array_add (out,
                     safeguard_finding_new ("enquiry-between-areas", NULL, NULL, (char *)NULL));
}

static gboolean
has_timescale (const SafeguardJourneyDuty *owed, const char *timescale)
{
  return strcmp (owed->clock->rule->id, timescale) == 0;
}

/* The code of the finding that says what the record lacks. */
static const char *
find_question (const SafeguardJourneyDuty *owed)
{
  if (has_timescale (owed, SAFEGUARD_TIMESCALE_MOVED_IN))
    return "transfer-conference-not-known";

  return has_timescale (owed, safeguard_case_limit_get_timescale (SAFEGUARD_CASE_LIMIT_CONFERENCE))
             ? "conference-not-known"
             : "step-not-recorded";
}

static SafeguardJourneyEpisode *
get_level (const SafeguardJourneyRuling *self)
{
  return self->levels->len > 0 ? g_ptr_array_index (self->levels, self->levels->len - 1) : NULL;
}

static gboolean
is_level_assumed (const SafeguardJourneyRuling *self)
{
  return self->confirmed != NULL
         && g_strcmp0 (safeguard_journey_episode_get_id (get_level (self)),
                       safeguard_journey_ruling_get_level (self->confirmed))
                != 0;
}

static gboolean
has_enquiries_to_make (const SafeguardJourneyRuling *self)
{
  for (guint i = 0; i < self->owed->len; i++)
    if (has_timescale (owed_at (self, i), SAFEGUARD_TIMESCALE_PROTECTED)
        && owed_at (self, i)->clock->dates.met.day == 0)
      return TRUE;

  return FALSE;
}

static void
safeguard_journey_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  const SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);
  SafeguardJourneyEpisode *level = get_level (self);

  add_harm (self, out);
  if (self->confirmed != NULL)
    {
      g_autoptr (GPtrArray) confirmed = g_ptr_array_new_with_free_func (g_object_unref);

      add_harm (self->confirmed, confirmed);
      safeguard_findings_mark_unconfirmed (out, confirmed);
    }
  safeguard_protection_add_findings (&self->protection, self->way, has_enquiries_to_make (self),
                                     out);
  if (level != NULL)
    {
      g_autoptr (GDate) from = safeguard_journey_episode_get_first_day (level);
      g_autofree char *when = safeguard_day_number_to_text (safeguard_day_number_from_date (from));

      g_ptr_array_add (out, safeguard_finding_new ("journey-stands", NULL, NULL, "level",
                                                   safeguard_journey_episode_get_name (level),
                                                   "when", when, (char *)NULL));
      if (is_level_assumed (self))
        safeguard_finding_make_provisional (g_ptr_array_index (out, out->len - 1));
    }
  for (guint i = 0; i < self->owed->len; i++)
    if (owed_at (self, i)->missed)
      add_clock_findings ("step-missed", owed_at (self, i), out);
    else if (owed_at (self, i)->unknown)
      add_clock_findings (find_question (owed_at (self, i)), owed_at (self, i), out);
  add_open_after_closure (self, out);
  add_moves (self, out);
  for (guint i = 0; i < self->unread->len; i++)
    g_ptr_array_add (out, g_object_ref (g_ptr_array_index (self->unread, i)));
  for (guint i = 0; i < self->way->told->len; i++)
    g_ptr_array_add (out, g_object_ref (g_ptr_array_index (self->way->told, i)));
}

/* --- outstanding and late duties */

gboolean
safeguard_journey_duty_is_immediate (const SafeguardJourneyDuty *owed)
{
  return has_timescale (owed, "strategy-discussion")
         || has_timescale (owed, SAFEGUARD_TIMESCALE_PROTECTED);
}

/* Lower ranks come first. A strategy discussion leads if harm is suspected, and enquiries lead
 * during emergency protection. Then come safety duties with no fixed limit, then dated duties in
 * order, and lastly undated ones. */
static int
rank (const SafeguardJourneyRuling *self, const SafeguardJourneyDuty *owed)
{
  gboolean lasts
      = self->protection.strand != SAFEGUARD_NO_STRAND && self->protection.ended.day == 0;

  if (safeguard_journey_duty_is_immediate (owed))
    return 0;
  if (lasts && has_timescale (owed, "section-47-enquiry"))
    return 1;

  if (safeguard_limit_is_now (owed->clock))
    return 2;

  return owed->clock->dates.due.day != 0 ? 3 : 4;
}

/* Duties with the same due date keep the policy's order. */
static int
compare_places (SafeguardTimescales *timescales, const char *one, const char *other)
{
  for (guint i = 0; i < safeguard_timescales_get_n (timescales); i++)
    {
      const char *id = safeguard_timescales_peek_nth (timescales, i)->id;

      if (strcmp (id, one) == 0)
        return strcmp (id, other) == 0 ? 0 : -1;
      if (strcmp (id, other) == 0)
        return 1;
    }

  return 0;
}

static int
compare_next (gconstpointer a, gconstpointer b, gpointer data)
{
  const SafeguardJourneyRuling *self = data;
  const SafeguardJourneyDuty *one = *(const SafeguardJourneyDuty *const *)a;
  const SafeguardJourneyDuty *other = *(const SafeguardJourneyDuty *const *)b;
  int order = rank (self, one) - rank (self, other);

  SafeguardDayNumber day = one->clock->dates.due.day;
  SafeguardDayNumber other_day = other->clock->dates.due.day;

  if (order != 0)
    return order;

  return day != other_day ? (day < other_day ? -1 : 1)
                          : compare_places (self->journeys->timescales, one->clock->rule->id,
                                            other->clock->rule->id);
}

/* The expiry of a power is not a task. */
static gboolean
is_next (const SafeguardJourneyDuty *owed)
{
  if (safeguard_clock_get_kind (owed->clock) == SAFEGUARD_TIMESCALE_KIND_EXPIRY)
    return FALSE;
  switch (owed->clock->state)
    {
    case SAFEGUARD_CLOCK_STATE_RUNNING:
    case SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED:
    case SAFEGUARD_CLOCK_STATE_OVERDUE:
    case SAFEGUARD_CLOCK_STATE_PAUSED:
      return !owed->unknown;
    /* If it was done, it is not outstanding, even if we cannot say whether it was late. */
    case SAFEGUARD_CLOCK_STATE_UNDECIDED:
    case SAFEGUARD_CLOCK_STATE_NOT_ASKED:
      return !owed->unknown && owed->clock->dates.met.day == 0;
    default:
      return FALSE;
    }
}

static gboolean
was_late (const SafeguardJourneyDuty *owed)
{
  return owed->missed || owed->clock->state == SAFEGUARD_CLOCK_STATE_MET_LATE;
}

/* Borrowed, of SafeguardJourneyDuty. (transfer container) */
static GPtrArray *
pick (const SafeguardJourneyRuling *self, gboolean (*wanted) (const SafeguardJourneyDuty *owed))
{
  GPtrArray *picked = g_ptr_array_new ();

  for (guint i = 0; i < self->owed->len; i++)
    if (wanted (owed_at (self, i)))
      g_ptr_array_add (picked, (gpointer)owed_at (self, i));

  return picked;
}

GPtrArray *
safeguard_journey_ruling_pick_next (const SafeguardJourneyRuling *self)
{
  GPtrArray *next = pick (self, is_next);

  g_ptr_array_sort_with_data (next, compare_next, (gpointer)self);

  return next;
}

static GListModel *
list_clocks (GPtrArray *picked)
{
  GPtrArray *clocks = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < picked->len; i++)
    g_ptr_array_add (
        clocks,
        g_object_ref (((const SafeguardJourneyDuty *)g_ptr_array_index (picked, i))->clock));
  g_ptr_array_unref (picked);

  return safeguard_list_new_take (SAFEGUARD_TYPE_CLOCK, clocks);
}

/* --- the result */

static void
write_owed (const SafeguardJourneyRuling *self,
            const SafeguardJourneyDuty *owed,
            SafeguardJson *builder)
{
  SafeguardClock *clock = owed->clock;
  const SafeguardStrand *strand = owed->strand != SAFEGUARD_NO_STRAND
                                      ? safeguard_pathway_get_strand (self->way, owed->strand)
                                      : NULL;
  int late = safeguard_clock_count_days_late (clock);

  safeguard_json_begin_object (builder);
  if (!owed->unknown)
    safeguard_json_add_integer (builder, "clock", owed->place);
  safeguard_json_add_text (builder, "id", clock->rule->id);
  safeguard_json_add_text (builder, "name", safeguard_clock_get_name (clock));
  safeguard_json_add_text (builder, "strand", strand != NULL ? strand->label : NULL);
  safeguard_json_add_text (builder, "holder", safeguard_clock_get_holder (clock));
  safeguard_json_add_day (builder, "from", clock->started.day);
  safeguard_json_add_text (builder, "due", safeguard_clock_get_due_text (clock));
  safeguard_json_add_text (builder, "done", safeguard_clock_get_met_text (clock));
  safeguard_json_add_text (builder, "left", clock->left);
  if (late > 0)
    safeguard_json_add_integer (builder, "days_late", late);
  safeguard_json_end_object (builder);
}

/* Takes @picked. */
static void
write_list (const SafeguardJourneyRuling *self,
            const char *name,
            GPtrArray *picked,
            SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint i = 0; i < picked->len; i++)
    write_owed (self, g_ptr_array_index (picked, i), builder);
  safeguard_json_end_array (builder);
  g_ptr_array_unref (picked);
}

static gboolean
is_unknown (const SafeguardJourneyDuty *owed)
{
  return owed->unknown;
}

/* Writes the immediate advice for the first duty, which depends on the time of the result. */
static void
write_at_once (const SafeguardJourneyRuling *self, SafeguardJson *builder)
{
  const SafeguardMoment *at = &self->parent_instance.at;
  g_autoptr (GPtrArray) next = safeguard_journey_ruling_pick_next (self);
  g_autoptr (SafeguardAtOnce) at_once = NULL;

  if (at->day == 0 || next->len == 0)
    return;
  at_once = safeguard_at_once_new (
      self->journeys->layers, safeguard_timescales_peek_calendar (self->journeys->timescales),
      ((const SafeguardJourneyDuty *)g_ptr_array_index (next, 0))->clock, at);
  safeguard_at_once_write (at_once, builder);
}

static void
safeguard_journey_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);
  SafeguardJourneyEpisode *level = get_level (self);
  g_autoptr (GDate) from = level != NULL ? safeguard_journey_episode_get_first_day (level) : NULL;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->id);
  safeguard_json_add_text (builder, "level", safeguard_journey_ruling_get_level (self));
  safeguard_json_add_text (builder, "level_name",
                           level != NULL ? safeguard_journey_episode_get_name (level) : NULL);
  safeguard_json_add_day (builder, "since",
                          from != NULL ? safeguard_day_number_from_date (from) : 0);
  safeguard_json_add_boolean (builder, "immediate_danger", self->way->danger.day != 0);
  safeguard_protection_write (&self->protection, self->way, builder);
  write_at_once (self, builder);
  write_list (self, "next", safeguard_journey_ruling_pick_next (self), builder);
  write_list (self, "late", pick (self, was_late), builder);
  write_list (self, "unknown", pick (self, is_unknown), builder);
  safeguard_json_add_items (builder, "levels", self->levels, safeguard_journey_episode_write);
  safeguard_json_add_items (builder, "episodes", self->episodes, safeguard_journey_episode_write);
  safeguard_json_end_object (builder);
}

/* Policies are compared by their due dates. */
static void
safeguard_journey_ruling_take_stance (SafeguardRuling *ruling, SafeguardStance *out)
{
  const SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);
  SafeguardJourneyEpisode *level = get_level (self);
  g_autoptr (GPtrArray) clocks = g_ptr_array_new_with_free_func (g_object_unref);

  safeguard_journey_ruling_add_clocks (ruling, clocks);
  safeguard_stance_take_move (
      out,
      g_strdup (level != NULL ? safeguard_journey_episode_get_name (level) : "nothing recorded"));
  safeguard_stance_add_clocks (out, clocks);
}

static void
safeguard_journey_ruling_class_init (SafeguardJourneyRulingClass *klass)
{
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_journey_ruling_finalize;
  ruling_class->add_clocks = safeguard_journey_ruling_add_clocks;
  ruling_class->add_findings = safeguard_journey_ruling_add_findings;
  ruling_class->add_questions = safeguard_journey_ruling_ask_about_notes;
  ruling_class->write_result = safeguard_journey_ruling_write_result;
  ruling_class->kind = "journey";
  ruling_class->take_stance = safeguard_journey_ruling_take_stance;
  ruling_class->summarise = safeguard_journey_ruling_summarise;
}

static void
safeguard_journey_ruling_init (SafeguardJourneyRuling *self)
{
}

static SafeguardDayNumber
find_earlier (SafeguardDayNumber a, SafeguardDayNumber b)
{
  return a == 0 || (b != 0 && b < a) ? b : a;
}

/* The date of the first harm that nobody has investigated, or 0. */
static SafeguardDayNumber
find_unanswered (const SafeguardJourneyRuling *self, SafeguardDayNumber today)
{
  SafeguardDayNumber since = find_earlier (self->way->danger.day, self->way->harm.day);

  if (self->protection.lost)
    since = find_earlier (since, self->protection.ended.day);
  for (guint i = 0; i < self->owed->len; i++)
    if (safeguard_journey_duty_is_immediate (owed_at (self, i)) && is_next (owed_at (self, i)))
      since = find_earlier (since, owed_at (self, i)->clock->started.day);

  return MIN (since, today);
}

static SafeguardJourneyRuling *
follow (SafeguardJourney *journey, SafeguardMoment at, gboolean is_cautious)
{
  SafeguardJourneyRuling *self = g_object_new (SAFEGUARD_TYPE_JOURNEY_RULING, NULL);
  SafeguardDayNumber today;

  safeguard_ruling_set_up (SAFEGUARD_RULING (self), journey->journeys->layers, at);
  self->journeys = g_object_ref (journey->journeys);
  self->id = g_strdup (journey->id);
  self->way = safeguard_journey_make_way (journey, at.has_time ? at.instant : G_MAXINT64,
                                          is_cautious, &self->harm);
  self->owed = safeguard_journey_list_duties (journey, self->way, &at);
  self->unread = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < journey->unread->len; i++)
    g_ptr_array_add (self->unread, g_object_ref (g_ptr_array_index (journey->unread, i)));
  self->protection = safeguard_journey_find_protection (self->way, self->owed);
  today = at.day != 0 ? at.day : self->way->last;
  self->episodes = safeguard_journey_make_episodes (self->way, self->owed, today);
  self->levels = safeguard_journey_make_levels (self->way, find_unanswered (self, today), today);

  return self;
}

SafeguardJourneyRuling *
safeguard_journey_ruling_new (SafeguardJourney *journey, SafeguardMoment at)
{
  SafeguardJourneyRuling *self = follow (journey, at, TRUE);

  SAFEGUARD_RULING (self)->notes = safeguard_journey_settle_notes (journey);
  if (self->harm.assumes)
    self->confirmed = follow (journey, at, FALSE);

  return self;
}

/* --- getters */

static GListModel *
list_episodes (GPtrArray *episodes)
{
  GPtrArray *items = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < episodes->len; i++)
    g_ptr_array_add (items, g_object_ref (g_ptr_array_index (episodes, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_JOURNEY_EPISODE, items);
}

/**
 * safeguard_journey_ruling_get_level:
 * @self: a ruling
 *
 * Gets the current level of the case, which is that of its most serious open episode.
 *
 * Returns: (transfer none) (nullable): an id as returned by [method@JourneyEpisode.get_id], or
 *   %NULL if nothing is recorded
 *
 * Since: 1.1
 */
const char *
safeguard_journey_ruling_get_level (SafeguardJourneyRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  SafeguardJourneyEpisode *level = get_level (self);

  return level != NULL ? safeguard_journey_episode_get_id (level) : NULL;
}

/**
 * safeguard_journey_ruling_get_levels:
 * @self: a ruling
 *
 * Gets the levels that the case has been at, and how long each lasted. Where episodes overlap,
 * the most serious one sets the level.
 *
 * Returns: (transfer full): a list of [class@JourneyEpisode], earliest first
 *
 * Since: 1.1
 */
GListModel *
safeguard_journey_ruling_get_levels (SafeguardJourneyRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  return list_episodes (self->levels);
}

/**
 * safeguard_journey_ruling_get_episodes:
 * @self: a ruling
 *
 * Gets every referral, plan, period of care and placement, each with its dates and timescales.
 *
 * Returns: (transfer full): a list of [class@JourneyEpisode], in the order in which they began
 *
 * Since: 1.1
 */
GListModel *
safeguard_journey_ruling_get_episodes (SafeguardJourneyRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  return list_episodes (self->episodes);
}

/**
 * safeguard_journey_ruling_get_next:
 * @self: a ruling
 *
 * Gets the outstanding steps, most overdue first. If significant harm is suspected, the
 * strategy discussion comes before all others.
 *
 * Returns: (transfer full): a list of [class@Clock]
 *
 * Since: 1.1
 */
GListModel *
safeguard_journey_ruling_get_next (SafeguardJourneyRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  return list_clocks (safeguard_journey_ruling_pick_next (self));
}

/**
 * safeguard_journey_ruling_get_late:
 * @self: a ruling
 *
 * Gets the steps that were completed late, or were missed and are no longer required. For steps
 * that are still outstanding, use [method@JourneyRuling.get_next].
 *
 * Returns: (transfer full): a list of [class@Clock], in the order in which they began
 *
 * Since: 1.1
 */
GListModel *
safeguard_journey_ruling_get_late (SafeguardJourneyRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  return list_clocks (pick (self, was_late));
}
