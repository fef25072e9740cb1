/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-fund-ruling-private.h"

#include "safeguard-adopts-private.h"
#include "safeguard-citation-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-list-private.h"

#include <string.h>

/* What is due by a day: each contribution, the renewal of a standstill, its end. As clocks, so that
 * they stand in a diary beside everything else that is due. */

#define DUE SAFEGUARD_EVENT_CONTRIBUTION_DUE
#define RECEIVED SAFEGUARD_EVENT_CONTRIBUTION_RECEIVED
#define GIVEN_UP SAFEGUARD_EVENT_CONTRIBUTION_GIVEN_UP
#define IN_FORCE SAFEGUARD_EVENT_IN_FORCE

static void
add_event (SafeguardRecord *record, const char *type, SafeguardDayNumber day)
{
  const SafeguardMoment when = safeguard_moment_from_day (day);

  safeguard_record_append_at (record, type, &when, NULL);
}

/* Half a contribution meets no clock: what is outstanding has to be nothing, and the last that was
 * received, or given up, did it. */
static SafeguardRecord *
record_of (const SafeguardPromise *promise)
{
  SafeguardRecord *record = SAFEGUARD_RECORD (safeguard_chronology_new ());

  add_event (record, DUE, promise->due);
  if (promise->unpaid > 0)
    return record;
  if (promise->last_payment != NULL
      && (promise->given_up == 0 || promise->last_payment->moment.day >= promise->given_up_last))
    add_event (record, RECEIVED, promise->last_payment->moment.day);
  else if (promise->given_up_last != 0)
    add_event (record, GIVEN_UP, promise->given_up_last);

  return record;
}

/* A contribution's due date is from the partnership's records. So it is never a suggestion, even if
 * the model supplies the timescale. (transfer full) */
static SafeguardTimescales *
find_contribution_timescales (const SafeguardFunding *funding)
{
  const SafeguardTimescaleRule *rule
      = funding->contribution_clock != NULL
            ? safeguard_timescales_find (funding->timescales, funding->contribution_clock, NULL)
            : NULL;

  if (rule == NULL || safeguard_timescale_rule_get_basis (rule) != SAFEGUARD_BASIS_MODEL)
    return safeguard_timescales_ref (funding->timescales);

  GPtrArray *rules
      = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_timescale_rule_unref);
  SafeguardTimescaleRule *own = safeguard_timescale_rule_dup (rule);

  own->proposed = FALSE;
  g_clear_pointer (&own->pack, safeguard_pack_unref);
  g_object_unref (own->citations);
  own->citations = safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION);
  safeguard_timescale_rule_retell (own);
  g_ptr_array_add (rules, own);

  return safeguard_timescales_with_rules (funding->timescales, rules);
}

static void
start_contribution (SafeguardFundRuling *self,
                    SafeguardTimescales *timescales,
                    SafeguardPromise *promise)
{
  const SafeguardContributor *who
      = safeguard_funding_get_contributor (self->funding, (guint)promise->contributor);
  g_autofree char *year = safeguard_financial_year_to_text (promise->year);
  g_autofree char *name = g_strdup_printf ("Contribution from %s for %s", who->name, year);
  g_autoptr (SafeguardRecord) record = record_of (promise);
  const char *ids[] = {self->funding->contribution_clock, NULL};
  SafeguardStartedClocks one;

  safeguard_started_clocks_init (&one);
  safeguard_started_clocks_start (&one, timescales, ids, record, &SAFEGUARD_RULING (self)->at);
  for (guint i = 0; i < one.clocks->len; i++)
    {
      safeguard_clock_give_name (g_ptr_array_index (one.clocks, i), name);
      safeguard_clock_give_holder (g_ptr_array_index (one.clocks, i), who->id);
      promise->clock = one.clocks->pdata[i];
    }
  safeguard_started_clocks_add_clocks (&one, self->clocks.clocks);
  safeguard_started_clocks_add_failures (&one, self->clocks.failures);
  safeguard_started_clocks_clear (&one);
}

/* What was discussed and agreed of the contributions to come, and when the arrangements began. */
static void
start_standstill (SafeguardFundRuling *self)
{
  g_autoptr (SafeguardRecord) record = SAFEGUARD_RECORD (safeguard_chronology_new ());

  add_event (record, IN_FORCE,
             safeguard_pack_get_from (safeguard_layers_get_own (self->funding->layers)));
  for (guint i = 0; i < self->book->talks->len; i++)
    {
      const SafeguardTalk *talk = &g_array_index (self->book->talks, SafeguardTalk, i);

      add_event (record, safeguard_fund_type_text (talk->type), talk->day);
    }
  safeguard_started_clocks_start (&self->clocks, self->funding->timescales,
                                  (const char *const *)self->funding->standstill_clocks, record,
                                  &SAFEGUARD_RULING (self)->at);
}

gboolean
safeguard_fund_ruling_has_standstill (const SafeguardFundRuling *self)
{
  GListModel *citations = safeguard_funding_cite (self->funding, "standstill");
  SafeguardPack *pack = NULL;

  safeguard_layers_get (self->funding->layers, "funding.standstill", &pack);

  return citations != NULL
         && safeguard_layers_get_readopted (self->funding->layers, safeguard_pack_get_id (pack))
                == 0
         && safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL)
                != SAFEGUARD_BASIS_EXPIRED;
}

void
safeguard_fund_ruling_start_clocks (SafeguardFundRuling *self)
{
  g_autoptr (SafeguardTimescales) timescales = find_contribution_timescales (self->funding);

  safeguard_started_clocks_init (&self->clocks);
  for (guint i = 0; self->funding->contribution_clock != NULL && i < self->book->accounts->len; i++)
    {
      SafeguardPromise *promise = &g_array_index (self->book->accounts, SafeguardPromise, i);

      if (promise->due != 0 && promise->pledged > 0 && promise->year <= self->year)
        start_contribution (self, timescales, promise);
    }
  if (self->funding->standstill_clocks != NULL && safeguard_fund_ruling_has_standstill (self))
    start_standstill (self);
}

void
safeguard_fund_ruling_add_lateness (SafeguardFundRuling *self, GPtrArray *out)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (self));
  g_autoptr (GPtrArray) all = g_ptr_array_new_with_free_func (g_object_unref);

  safeguard_clocks_add_findings (clocks, all);
  for (guint i = 0; i < all->len; i++)
    if (safeguard_finding_get_severity (g_ptr_array_index (all, i))
        == SAFEGUARD_FINDING_SEVERITY_BREACH)
      g_ptr_array_add (out, g_object_ref (g_ptr_array_index (all, i)));
}

void
safeguard_fund_ruling_add_clocks (SafeguardRuling *ruling, GPtrArray *out)
{
  safeguard_started_clocks_add_clocks (&SAFEGUARD_FUND_RULING (ruling)->clocks, out);
}
