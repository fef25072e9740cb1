/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardJourneyRuling: the status of a child's case, with its next and late steps. */
#include "safeguard-journey-view-internal.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "safeguard-at-once-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-list-private.h"
#include "safeguard-question-private.h"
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

#define IS_FILLED(self) (SAFEGUARD_IS_JOURNEY_RULING (self) && (self)->strands != NULL)

static void
safeguard_journey_ruling_finalize (GObject *object)
{
  SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (object);

  g_clear_object (&self->journeys);
  g_free (self->id);
  g_clear_pointer (&self->owed, g_array_unref);
  g_clear_pointer (&self->strands, safeguard_strands_free);
  g_clear_pointer (&self->findings, g_ptr_array_unref);
  g_clear_pointer (&self->episodes, g_ptr_array_unref);
  g_clear_pointer (&self->levels, g_ptr_array_unref);
  g_weak_ref_clear (&self->concern);
  g_clear_object (&self->owned);

  G_OBJECT_CLASS (safeguard_journey_ruling_parent_class)->finalize (object);
}

static const SafeguardJourneyDuty *
duty_at (const SafeguardJourneyRuling *self, guint i)
{
  return &g_array_index (self->owed, SafeguardJourneyDuty, i);
}

static void
safeguard_journey_ruling_add_clocks (SafeguardRuling *ruling, GPtrArray *out)
{
  const SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);

  for (guint i = 0; i < self->owed->len; i++)
    if (duty_at (self, i)->place >= 0)
      g_ptr_array_add (out, g_object_ref (duty_at (self, i)->clock));
}

static gboolean
has_timescale (const SafeguardJourneyDuty *duty, const char *timescale)
{
  return strcmp (duty->clock->rule->id, timescale) == 0;
}

static SafeguardJourneyEpisode *
get_level (const SafeguardJourneyRuling *self)
{
  return self->levels->len > 0 ? g_ptr_array_index (self->levels, self->levels->len - 1) : NULL;
}

static void
safeguard_journey_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  const GPtrArray *findings = SAFEGUARD_JOURNEY_RULING (ruling)->findings;

  for (guint i = 0; i < findings->len; i++)
    g_ptr_array_add (out, g_object_ref (findings->pdata[i]));
}

static void
safeguard_journey_ruling_ask_about_notes (SafeguardRuling *ruling, GPtrArray *out)
{
  static const char *const to[] = {NULL};
  SafeguardJourneyRuling *self = SAFEGUARD_JOURNEY_RULING (ruling);
  const SafeguardVocabulary *vocabulary = self->journeys->vocabulary;
  int fact = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_ANY_SIGN);

  safeguard_ruling_ask_to_confirm (ruling, out);
  /* The words only hint at harm. */
  if (self->assumes_harm && out->len == 0 && fact != SAFEGUARD_NO_FACT)
    g_ptr_array_add (
        out, safeguard_question_new (SAFEGUARD_FACT_ANY_SIGN,
                                     safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->ask,
                                     NULL, to, TRUE));
}

static gboolean
safeguard_journey_ruling_write_summary (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  g_autoptr (SafeguardRuling) concern
      = g_weak_ref_get (&SAFEGUARD_JOURNEY_RULING (ruling)->concern);

  return concern != NULL && SAFEGUARD_RULING_GET_CLASS (concern)->write_summary (concern, out);
}

/* --- outstanding and late duties */

static gboolean
is_immediate (const SafeguardJourneyDuty *duty)
{
  return has_timescale (duty, "strategy-discussion")
         || has_timescale (duty, SAFEGUARD_TIMESCALE_PROTECTED);
}

/* Lower ranks come first. A strategy discussion leads if harm is suspected, and enquiries lead
 * during emergency protection. Then come safety duties with no fixed limit, then dated duties in
 * order, and lastly undated ones. */
static int
rank (const SafeguardJourneyRuling *self, const SafeguardJourneyDuty *duty)
{
  gboolean lasts = self->protection.strand != NULL && self->protection.ended.day == 0;

  if (is_immediate (duty))
    return 0;
  if (lasts && has_timescale (duty, "section-47-enquiry"))
    return 1;

  if (safeguard_limit_is_now (duty->clock))
    return 2;

  return duty->clock->dates.due.day != 0 ? 3 : 4;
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

static gboolean
is_next (const SafeguardJourneyDuty *duty)
{
  return duty->is_next;
}

static gboolean
was_late (const SafeguardJourneyDuty *duty)
{
  return duty->missed || duty->clock->state == SAFEGUARD_CLOCK_STATE_MET_LATE;
}

/* Borrowed, of SafeguardJourneyDuty. (transfer container) */
static GPtrArray *
pick (const SafeguardJourneyRuling *self, gboolean (*wanted) (const SafeguardJourneyDuty *duty))
{
  GPtrArray *picked = g_ptr_array_new ();

  for (guint i = 0; i < self->owed->len; i++)
    if (wanted (duty_at (self, i)))
      g_ptr_array_add (picked, (gpointer)duty_at (self, i));

  return picked;
}

/* The most urgent comes first. */
static GPtrArray *
pick_next (const SafeguardJourneyRuling *self)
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
write_duty (const SafeguardJourneyDuty *duty, SafeguardJson *builder)
{
  SafeguardClock *clock = duty->clock;
  const SafeguardStrand *strand = duty->strand;
  int late = safeguard_clock_count_days_late (clock);

  safeguard_json_begin_object (builder);
  if (duty->place >= 0)
    safeguard_json_add_integer (builder, "clock", duty->place);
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
write_list (const char *name, GPtrArray *picked, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint i = 0; i < picked->len; i++)
    write_duty (g_ptr_array_index (picked, i), builder);
  safeguard_json_end_array (builder);
  g_ptr_array_unref (picked);
}

static gboolean
is_unknown (const SafeguardJourneyDuty *duty)
{
  return duty->question != NULL;
}

/* Writes the immediate advice for the first duty, which depends on the time of the result. */
static void
write_at_once (const SafeguardJourneyRuling *self, SafeguardJson *builder)
{
  const SafeguardMoment *at = &self->parent_instance.at;
  g_autoptr (GPtrArray) next = pick_next (self);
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
  safeguard_json_add_boolean (builder, "immediate_danger", self->has_danger);
  safeguard_protection_write (&self->protection, builder);
  write_at_once (self, builder);
  write_list ("next", pick_next (self), builder);
  write_list ("late", pick (self, was_late), builder);
  write_list ("unknown", pick (self, is_unknown), builder);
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
  ruling_class->write_summary = safeguard_journey_ruling_write_summary;
}

static void
safeguard_journey_ruling_init (SafeguardJourneyRuling *self)
{
}

/* Either may be 0, for no date. */
static SafeguardDayNumber
find_earlier (SafeguardDayNumber a, SafeguardDayNumber b)
{
  if (a == 0)
    return b;
  if (b == 0)
    return a;
  return MIN (a, b);
}

/* The date of the first harm that nobody has investigated, or 0. */
static SafeguardDayNumber
find_unanswered (const SafeguardJourneyRuling *self, SafeguardDayNumber since)
{
  if (self->protection.lost)
    since = find_earlier (since, self->protection.ended.day);
  for (guint i = 0; i < self->owed->len; i++)
    if (is_immediate (duty_at (self, i)) && is_next (duty_at (self, i)))
      since = find_earlier (since, duty_at (self, i)->clock->started.day);

  return since;
}

SafeguardJourneyRuling *
safeguard_journey_ruling_new (SafeguardJourneys *journeys,
                              SafeguardJourney *journey,
                              SafeguardResult *concern)
{
  SafeguardJourneyRuling *self = g_object_new (SAFEGUARD_TYPE_JOURNEY_RULING, NULL);
  SafeguardRuling *base = SAFEGUARD_RULING (self);
  const SafeguardConcernFile *file = safeguard_concern_peek_file (concern);
  const SafeguardNotes *notes = SAFEGUARD_RULING (safeguard_result_get_concern (concern))->notes;
  SafeguardJourneyHarm harm = safeguard_journey_find_harm (file, FALSE);
  SafeguardDayNumber today = concern->context.at.day;

  safeguard_ruling_set_up (base, journeys->layers, SAFEGUARD_RULING (concern)->at);
  if (journey != NULL && journey->n_copied == 0)
    base->notes = safeguard_journey_settle_notes (journey);
  else if (notes != NULL)
    base->notes = safeguard_notes_copy (notes);
  g_weak_ref_set (&self->concern, concern);
  self->journeys = g_object_ref (journeys);
  self->id = g_strdup (journey != NULL ? journey->id : concern->context.id);
  self->has_danger = harm.danger != NULL;
  self->assumes_harm = harm.first != 0 && safeguard_journey_find_harm (file, TRUE).first == 0;
  self->strands = safeguard_strands_new (file->casework, journey != NULL && journey->held != 0);
  self->owed = safeguard_journey_list_duties (self->strands, journey, base->at.day != 0);
  self->protection = safeguard_journey_find_protection (self->strands, self->owed);
  self->episodes = safeguard_journey_make_episodes (self->strands, self->owed, today);
  self->levels
      = safeguard_journey_make_levels (self->strands, find_unanswered (self, harm.first), today);
  safeguard_journey_ruling_make_findings (self, file, journey);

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

  return list_clocks (pick_next (self));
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
