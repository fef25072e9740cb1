/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-clock-private.h"
#include "safeguard-clock-rounds-private.h"

#include "safeguard-clock-holiday-end-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nick-private.h"

static void
write_reading (gpointer reading, SafeguardJson *builder)
{
  SafeguardClock *self = reading;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->rule->reading);
  safeguard_json_add_text (builder, "starts", self->rule->starts_text);
  safeguard_json_add_text (builder, "started", safeguard_clock_get_started_text (self));
  safeguard_json_add_text (builder, "due", safeguard_clock_get_due_text (self));
  safeguard_json_add_boolean (builder, "binds", self->binding);
  safeguard_json_add_texts (builder, "assumed", (const char *const *)self->assumed);
  safeguard_json_add_list (builder, "citations", self->rule->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

static void
write_readings (SafeguardClock *self, SafeguardJson *builder)
{
  g_autoptr (GListModel) readings = safeguard_clock_get_readings (self);

  safeguard_json_add_list (builder, "readings", readings, write_reading);
}

/* What a lower layer, such as national guidance, says in its place. */
static void
write_overridden (SafeguardClock *self, SafeguardJson *builder)
{
  g_autoptr (SafeguardClock) overridden = safeguard_clock_get_overridden (self);

  safeguard_json_set_name (builder, "overrides");
  if (overridden == NULL)
    {
      safeguard_json_put_null (builder);
      return;
    }

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "edition", overridden->rule->edition);
  safeguard_json_add_text (builder, "limit", overridden->rule->limit_text);
  safeguard_json_add_text (builder, "starts", overridden->rule->starts_text);
  safeguard_json_add_text (builder, "due", safeguard_clock_get_due_text (overridden));
  safeguard_json_add_texts (builder, "assumed", (const char *const *)overridden->assumed);
  safeguard_json_end_object (builder);
}

static void
write_days (SafeguardClock *self, SafeguardJson *builder)
{
  g_autoptr (GListModel) days = safeguard_clock_explain (self);

  safeguard_json_add_list (builder, "days", days, safeguard_day_write);
}

/* The number that `left` says in words: negative where it is late. */
static void
write_slack (SafeguardClock *self, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "slack");
  if (self->slack_unit != NULL)
    safeguard_json_put_integer (builder, self->slack);
  else
    safeguard_json_put_null (builder);
  safeguard_json_add_text (builder, "slack_unit", self->slack_unit);
}

void
safeguard_clock_write_at_once (SafeguardClock *self, SafeguardJson *builder)
{
  const char *by = NULL;
  const char *act = safeguard_clock_peek_at_once (self, &by);

  if (act == NULL)
    return;

  safeguard_json_set_name (builder, "at_once");
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "do", act);
  safeguard_json_add_text (builder, "by", by);
  safeguard_json_end_object (builder);
}

static void
write_range (const SafeguardDue *due, SafeguardJson *builder)
{
  if (due->range == 0)
    return;

  SafeguardMoment latest = safeguard_due_to_latest (due);
  g_autofree char *text = safeguard_moment_to_iso (&latest);

  safeguard_json_add_text (builder, "due_at_latest", text);
}

/* The limit in words, and as fields if it is not a length of time. */
static void
write_limit (const SafeguardTimescaleRule *rule, SafeguardJson *builder)
{
  gboolean is_in_readings
      = rule->start.kind == SAFEGUARD_START_NOT_STATED && rule->readings->len > 1;

  safeguard_json_add_text (builder, "limit", rule->limit_text);
  if (rule->repeats.kind == SAFEGUARD_REPEATS_TIMES_PER && rule->part == SAFEGUARD_PART_NOT_SAID)
    safeguard_json_add_integer (builder, "times_per_period", rule->repeats.times);
  if (rule->limit.unit == SAFEGUARD_UNIT_NONE && rule->at_latest.unit == SAFEGUARD_UNIT_NONE
      && !is_in_readings)
    safeguard_json_add_boolean (builder, "no_limit", TRUE);
  if (rule->limit.unit == SAFEGUARD_UNIT_DAY)
    safeguard_json_add_boolean (builder, "fixed_date", TRUE);
}

void
safeguard_clock_write_count (const SafeguardClock *clock, SafeguardJson *builder)
{
  g_autofree char *count = clock->rule->repeats.times > 1 && clock->dates.met.day != 0
                                   && !safeguard_clock_is_assumed (clock, clock->dates.due.day)
                               ? safeguard_clock_say_count (clock, FALSE)
                               : NULL;

  if (count != NULL)
    safeguard_json_add_text (builder, "count", count);
}

static void
write_clock (SafeguardClock *clock,
             const char *checklist_id,
             SafeguardJson *builder,
             gboolean with_days)
{
  const SafeguardTimescaleRule *rule = clock->rule;
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", rule->id);
  if (checklist_id != NULL)
    safeguard_json_add_text (builder, "checklist_id", checklist_id);
  safeguard_json_add_text (builder, "name", safeguard_clock_get_name (clock));
  safeguard_json_add_text (builder, "holder", safeguard_clock_get_holder (clock));
  safeguard_json_add_text (builder, "holder_name", safeguard_clock_get_holder_name (clock));
  write_limit (rule, builder);
  safeguard_clock_write_count (clock, builder);
  safeguard_json_add_text (builder, "starts", rule->starts_text);
  safeguard_json_add_text (builder, "started", safeguard_clock_get_started_text (clock));
  if (clock->assumed[0] != NULL && !rule->assumed)
    safeguard_json_add_texts (builder, "assumed", (const char *const *)clock->assumed);
  safeguard_json_add_text (builder, "due", safeguard_clock_get_due_text (clock));
  write_range (&clock->dates.due, builder);
  safeguard_clock_write_holiday_end (clock, builder);
  safeguard_json_add_text (builder, "opens", safeguard_clock_get_opens_text (clock));
  safeguard_json_add_text (builder, "state",
                           clock->state != SAFEGUARD_CLOCK_STATE_NOT_ASKED
                               ? safeguard_nick (SAFEGUARD_TYPE_CLOCK_STATE, (int)clock->state)
                               : NULL);
  safeguard_json_add_boolean (builder, "overdue", safeguard_clock_is_overdue (clock));
  safeguard_json_add_text (builder, "left", clock->left);
  write_slack (clock, builder);
  safeguard_json_add_text (builder, "met", safeguard_clock_get_met_text (clock));
  safeguard_json_add_list (builder, "citations", citations, safeguard_citation_write);
  safeguard_json_add_nick (builder, "kind", SAFEGUARD_TYPE_TIMESCALE_KIND, (int)rule->kind);
  safeguard_json_add_text (builder, "edition", rule->edition);
  safeguard_json_add_boolean (builder, "verified", safeguard_clock_is_verified (clock));
  safeguard_json_add_boolean (builder, "rests_on_rules_alone",
                              safeguard_clock_rests_on_rules_alone (clock));
  safeguard_json_add_boolean (builder, "proposed", safeguard_clock_is_suggested (clock));
  safeguard_basis_write (safeguard_timescale_rule_get_basis (rule), builder);
  write_readings (clock, builder);
  write_overridden (clock, builder);
  safeguard_clock_write_at_once (clock, builder);
  if (with_days)
    write_days (clock, builder);
  safeguard_json_end_object (builder);
}

void
safeguard_clocks_write (GListModel *clocks, SafeguardJson *builder, gboolean with_days)
{
  safeguard_json_begin_array (builder);
  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    safeguard_clock_write (safeguard_list_peek (clocks, i), builder, with_days);
  safeguard_json_end_array (builder);
}

void
safeguard_clock_write (SafeguardClock *clock, SafeguardJson *builder, gboolean with_days)
{
  write_clock (clock, NULL, builder, with_days);
}

void
safeguard_clock_write_due (gpointer clock, SafeguardJson *builder)
{
  write_clock (clock, safeguard_clock_get_checklist_id (clock), builder, FALSE);
}
