/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes a clock for a due date that people agreed themselves, such as that of an action. */
#include "safeguard-agreed-date-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-text-private.h"

static void
replace_texts (char ***place, const char *const *texts)
{
  g_strfreev (*place);
  *place = g_strdupv ((char **)texts);
}

/* (transfer full) */
static SafeguardTimescaleRule *
make_rule (const SafeguardAgreedDate *self)
{
  g_autoptr (SafeguardTimescaleRule) blank = safeguard_timescale_rule_blank ();
  SafeguardTimescaleRule *rule = safeguard_timescale_rule_dup (blank);

  safeguard_text_replace (&rule->id, self->id);
  safeguard_text_replace (&rule->starts_text, self->starts);
  safeguard_text_replace (&rule->name, self->name);
  rule->kind = SAFEGUARD_TIMESCALE_KIND_DUTY;
  if (self->due != 0)
    rule->stated = rule->limit = (SafeguardLimit){SAFEGUARD_UNIT_DAY, self->due};
  rule->verified = TRUE;
  if (self->citations != NULL)
    g_set_object (&rule->citations, self->citations);
  rule->start.kind = SAFEGUARD_START_EVENT;
  replace_texts (&rule->start.events, (const char *[]){self->starts, NULL});
  replace_texts (&rule->met_by, (const char *[]){self->met_by, NULL});
  safeguard_timescale_rule_retell (rule);

  return rule;
}

static void
append_day (SafeguardRecord *chronology, const char *type, SafeguardDayNumber day)
{
  SafeguardMoment moment = safeguard_moment_from_day (day);

  if (day != 0)
    safeguard_record_append_at (chronology, type, &moment, NULL);
}

SafeguardClock *
safeguard_agreed_date_start_clock (const SafeguardAgreedDate *self,
                                   SafeguardTimescales *timescales,
                                   gint64 at)
{
  g_autoptr (SafeguardRecord) chronology = SAFEGUARD_RECORD (safeguard_chronology_new ());
  g_autoptr (SafeguardTimescaleRule) rule = make_rule (self);

  /* An action can be finished before the meeting that formally agrees it. */
  append_day (chronology, self->starts,
              self->done != 0 ? MIN (self->agreed, self->done) : self->agreed);
  append_day (chronology, self->met_by, self->done);

  g_autoptr (SafeguardCircumstances) circumstances
      = safeguard_circumstances_new (timescales, chronology, NULL, NULL, at);
  SafeguardClock *clock = self->has_lapsed
                              ? safeguard_clock_new_not_applicable (circumstances, rule)
                              : safeguard_clock_new (circumstances, rule, rule, NULL);

  if (clock == NULL)
    clock = safeguard_clock_new_unreckoned (circumstances, rule, rule);
  safeguard_clock_give_holder (clock, self->owner);
  clock->holder_name = g_strdup (self->owner);

  return clock;
}

SafeguardClock *
safeguard_agreed_date_restart_clock (SafeguardClock *lapsed)
{
  SafeguardClock *clock
      = safeguard_clock_new (lapsed->circumstances, lapsed->rule, lapsed->rule, NULL);

  if (clock == NULL)
    return NULL;
  safeguard_clock_give_holder (clock, lapsed->holder_name);
  clock->holder_name = g_strdup (lapsed->holder_name);

  return clock;
}
