/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notices about the events of a fund that have no effect. */
#include "safeguard-fund-internal.h"

#include "area/safeguard-result-private.h"

static gint
get_year (const SafeguardFundAct *act)
{
  return act->year != 0 ? act->year : safeguard_day_number_get_financial_year (act->moment.day);
}

/* What @act sets, or NULL if repeating it has an effect. (transfer full) */
static char *
make_subject (const SafeguardFundAct *act)
{
  switch (act->type)
    {
    case SAFEGUARD_FUND_REVIEW_STARTED:
    case SAFEGUARD_FUND_REVIEW_ENDED:
      return g_strconcat ("review ", act->review, NULL);
    case SAFEGUARD_FUND_PERIOD_LOCKED:
      return g_strdup_printf ("period %u %u", act->first_quarter, act->n_quarters);
    case SAFEGUARD_FUND_BUDGETED:
    case SAFEGUARD_FUND_CUT_NOTIFIED:
    case SAFEGUARD_FUND_PRICE_INDEX:
    case SAFEGUARD_FUND_SHARES_PLEDGED:
      return g_strdup_printf ("%d %d %d %d", (int)act->type, get_year (act), act->contributor,
                              act->heading);
    case SAFEGUARD_FUND_BUDGET_PROPOSED:
    case SAFEGUARD_FUND_UPLIFT_AGREED:
    case SAFEGUARD_FUND_CONTRIBUTIONS_AGREED:
      return g_strdup_printf ("shares %d", get_year (act));
    default:
      return NULL;
    }
}

/* Updates @latest, which has the last act about each subject. A correction empties it. Returns the
 * previous act about the subject of @act, or NULL. */
static const SafeguardFundAct *
replace_latest (GHashTable *latest, const SafeguardFundAct *act)
{
  char *subject = make_subject (act);
  const SafeguardFundAct *last = subject != NULL ? g_hash_table_lookup (latest, subject) : NULL;

  if (subject != NULL)
    g_hash_table_insert (latest, subject, (gpointer)act);
  else if (act->type == SAFEGUARD_FUND_CORRECTED)
    g_hash_table_remove_all (latest);

  return last;
}

static gboolean
is_repeat (const SafeguardFundAct *act, const SafeguardFundAct *last)
{
  if (last == NULL || last->type != act->type)
    return FALSE;

  gboolean has_same_figures = last->pence == act->pence && last->index == act->index;
  gboolean gives_forecast = act->forecast >= 0;
  gboolean is_backdated = act->moment.day < last->moment.day;

  return has_same_figures && !gives_forecast && !is_backdated;
}

/* A fund lasts for years, so only this financial year's events get a notice. */
void
safeguard_unused_events_check_fund (SafeguardResult *result, const SafeguardFund *fund)
{
  gint year = safeguard_day_number_get_financial_year (result->context.at.day);
  g_autoptr (GHashTable) latest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) promised = g_hash_table_new (NULL, NULL);
  gboolean has_shares = FALSE;

  for (guint i = 0; i < fund->acts->len; i++)
    {
      const SafeguardFundAct *act = fund->acts->pdata[i];

      has_shares |= act->type == SAFEGUARD_FUND_CONTRIBUTIONS_AGREED
                    || act->type == SAFEGUARD_FUND_UPLIFT_AGREED;
      for (guint j = 0; act->shares != NULL && j < act->shares->len; j++)
        g_hash_table_add (
            promised,
            GINT_TO_POINTER (g_array_index (act->shares, SafeguardPledgedShare, j).contributor));
      if (act->type == SAFEGUARD_FUND_PLEDGED || act->type == SAFEGUARD_FUND_UNDERTAKEN
          || (act->type == SAFEGUARD_FUND_DUE && act->pence > 0))
        g_hash_table_add (promised, GINT_TO_POINTER (act->contributor));
    }
  for (guint i = 0; i < fund->acts->len; i++)
    {
      const SafeguardFundAct *act = fund->acts->pdata[i];
      gboolean needs_promise
          = act->type == SAFEGUARD_FUND_DUE
            || (act->type == SAFEGUARD_FUND_CONTRIBUTION_REQUESTED && !has_shares);
      const char *reason = NULL;

      if (act->type != SAFEGUARD_FUND_DUE
          && safeguard_moment_compare (&act->moment, &result->context.at) > 0)
        continue;

      const SafeguardFundAct *last = replace_latest (latest, act);

      if (is_repeat (act, last))
        reason = "it repeats an earlier entry";
      else if (needs_promise
               && !g_hash_table_contains (promised, GINT_TO_POINTER (act->contributor)))
        reason = "the record has no promise from that contributor";
      if (reason != NULL && safeguard_day_number_get_financial_year (act->moment.day) == year)
        safeguard_unused_events_add_type (result, safeguard_fund_type_text (act->type),
                                          &act->moment, reason);
    }
}
