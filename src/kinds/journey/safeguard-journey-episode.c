/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardJourneyEpisode: one period of a child's case, such as a referral or a plan. */
#include "safeguard-journey-view-internal.h"

#include "safeguard-json-private.h"
#include "safeguard-list-private.h"

/**
 * SafeguardJourneyEpisode:
 *
 * A period in a child's chronology, such as a referral, a child protection plan, a period of
 * care or the time spent at one level.
 *
 * Immutable; may be shared between threads.
 *
 * Since: 1.1
 */
struct _SafeguardJourneyEpisode
{
  GObject parent_instance;

  const char *id, *name;
  char *strand;
  SafeguardDayNumber from, to, today;
  GPtrArray *clocks; /* of SafeguardClock */
};

G_DEFINE_FINAL_TYPE (SafeguardJourneyEpisode, safeguard_journey_episode, G_TYPE_OBJECT)

static void
safeguard_journey_episode_finalize (GObject *object)
{
  SafeguardJourneyEpisode *self = SAFEGUARD_JOURNEY_EPISODE (object);

  g_free (self->strand);
  g_ptr_array_unref (self->clocks);

  G_OBJECT_CLASS (safeguard_journey_episode_parent_class)->finalize (object);
}

static void
safeguard_journey_episode_class_init (SafeguardJourneyEpisodeClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_journey_episode_finalize;
}

static void
safeguard_journey_episode_init (SafeguardJourneyEpisode *self)
{
  self->clocks = g_ptr_array_new_with_free_func (g_object_unref);
}

SafeguardJourneyEpisode *
safeguard_journey_episode_new (const char *id,
                               const char *name,
                               const char *strand,
                               SafeguardDayNumber from,
                               SafeguardDayNumber to,
                               SafeguardDayNumber today,
                               GPtrArray *clocks)
{
  SafeguardJourneyEpisode *self = g_object_new (SAFEGUARD_TYPE_JOURNEY_EPISODE, NULL);

  self->id = id;
  self->name = name;
  self->strand = g_strdup (strand);
  self->from = from;
  self->to = to;
  self->today = today;
  for (guint i = 0; clocks != NULL && i < clocks->len; i++)
    g_ptr_array_add (self->clocks, g_object_ref (g_ptr_array_index (clocks, i)));

  return self;
}

void
safeguard_journey_episode_write (gpointer episode, SafeguardJson *builder)
{
  SafeguardJourneyEpisode *self = episode;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->id);
  safeguard_json_add_text (builder, "name", self->name);
  safeguard_json_add_optional_text (builder, "strand", self->strand);
  safeguard_json_add_day (builder, "from", self->from);
  safeguard_json_add_day (builder, "to", self->to);
  safeguard_json_add_integer (builder, "days", safeguard_journey_episode_get_n_days (self));
  safeguard_json_end_object (builder);
}

/**
 * safeguard_journey_episode_get_id:
 * @self: an episode
 *
 * Gets the type of the episode.
 *
 * Returns: (transfer none) (nullable): an id such as "contact", "early-help", "referral",
 *   "child-in-need", "section-47-enquiry", "child-protection-plan", "looked-after", "placement"
 *   or "transfer". A level can also be "no-open-case"
 *
 * Since: 1.1
 */
const char *
safeguard_journey_episode_get_id (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), NULL);

  return self->id;
}

/**
 * safeguard_journey_episode_get_name:
 * @self: an episode
 *
 * Gets the display name of the episode.
 *
 * Returns: (transfer none) (nullable): the name, such as "Child protection plan"
 *
 * Since: 1.1
 */
const char *
safeguard_journey_episode_get_name (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), NULL);

  return self->name;
}

/**
 * safeguard_journey_episode_get_strand:
 * @self: an episode
 *
 * Gets the label that distinguishes this episode from the child's other referrals, plans or
 * periods of care.
 *
 * Returns: (transfer none) (nullable): the `strand` given in its events, or a generated label
 *   such as "plan-1"; %NULL for a level, which can span several episodes
 *
 * Since: 1.1
 */
const char *
safeguard_journey_episode_get_strand (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), NULL);

  return self->strand;
}

/**
 * safeguard_journey_episode_get_first_day:
 * @self: an episode
 *
 * Gets the date on which the episode began.
 *
 * Returns: (transfer full) (nullable): a new date
 *
 * Since: 1.1
 */
GDate *
safeguard_journey_episode_get_first_day (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), NULL);

  return self->from != 0 ? safeguard_day_number_to_date (self->from) : NULL;
}

/**
 * safeguard_journey_episode_get_last_day:
 * @self: an episode
 *
 * Gets the date on which the episode ended.
 *
 * Returns: (transfer full) (nullable): a new date, or %NULL if the episode is still open
 *
 * Since: 1.1
 */
GDate *
safeguard_journey_episode_get_last_day (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), NULL);

  return self->to != 0 ? safeguard_day_number_to_date (self->to) : NULL;
}

/**
 * safeguard_journey_episode_get_n_days:
 * @self: an episode
 *
 * Gets the length of the episode. An open episode is measured up to the date of the result.
 *
 * Returns: the number of calendar days; 0 if it began and ended on the same date
 *
 * Since: 1.1
 */
guint
safeguard_journey_episode_get_n_days (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), 0);

  SafeguardDayNumber end = self->to != 0 ? self->to : self->today;

  return end > self->from ? end - self->from : 0;
}

/**
 * safeguard_journey_episode_get_clocks:
 * @self: an episode
 *
 * Gets the timescales that applied during the episode.
 *
 * Returns: (transfer full): a list of [class@Clock], in the order in which they began; empty for a
 *   level
 *
 * Since: 1.1
 */
GListModel *
safeguard_journey_episode_get_clocks (SafeguardJourneyEpisode *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY_EPISODE (self), NULL);

  GPtrArray *clocks = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < self->clocks->len; i++)
    g_ptr_array_add (clocks, g_object_ref (g_ptr_array_index (self->clocks, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_CLOCK, clocks);
}
