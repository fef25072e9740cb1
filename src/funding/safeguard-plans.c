/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Indexes a fund's budget events, monthly spending and review costs, for its forecasts. */
#include "safeguard-plans-private.h"

#include "safeguard-issue-remedy-private.h"

#include <string.h>

/* One more than the ledger has, because an event can be about the next year. */
#define N_YEARS (SAFEGUARD_LEDGER_LAST_YEAR - SAFEGUARD_LEDGER_FIRST_YEAR + 2)

SafeguardPlans *
safeguard_plans_new (void)
{
  return g_new0 (SafeguardPlans, 1);
}

void
safeguard_plans_free (SafeguardPlans *self)
{
  g_clear_pointer (&self->latest, g_hash_table_unref);
  g_clear_pointer (&self->months, g_hash_table_unref);
  g_clear_pointer (&self->reviews_by_reference, g_hash_table_unref);
  g_clear_pointer (&self->reviews, g_ptr_array_unref);
  g_free (self);
}

static guint
make_key (guint subject, gint year)
{
  return subject * N_YEARS + (guint)(year - SAFEGUARD_LEDGER_FIRST_YEAR);
}

/* --- the latest event of each type */

static gpointer
make_act_key (SafeguardFundType type, int contributor, gint year)
{
  return GUINT_TO_POINTER (
      make_key ((guint)(contributor + 1) * SAFEGUARD_FUND_N_TYPES + type, year));
}

const SafeguardFundAct *
safeguard_plans_find (const SafeguardPlans *self,
                      SafeguardFundType type,
                      int contributor,
                      gint year)
{
  return self->latest != NULL && year >= SAFEGUARD_LEDGER_FIRST_YEAR
                 && year <= SAFEGUARD_LEDGER_LAST_YEAR
             ? g_hash_table_lookup (self->latest, make_act_key (type, contributor, year))
             : NULL;
}

static void
put_act (SafeguardPlans *self, gpointer key, SafeguardFundAct *act)
{
  if (self->latest == NULL)
    self->latest
        = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)safeguard_fund_act_unref);
  g_hash_table_insert (self->latest, key, safeguard_fund_act_ref (act));
}

static void
keep_for_subject (SafeguardPlans *self, SafeguardFundAct *act, int subject, gint year)
{
  const SafeguardFundAct *old = safeguard_plans_find (self, act->type, subject, year);

  if (year >= SAFEGUARD_LEDGER_FIRST_YEAR && year <= SAFEGUARD_LEDGER_LAST_YEAR
      && (old == NULL || safeguard_moment_compare (&old->moment, &act->moment) <= 0))
    put_act (self, make_act_key (act->type, subject, year), act);
}

static void
keep_if_latest (SafeguardPlans *self, SafeguardFundAct *act, gint year)
{
  keep_for_subject (self, act, act->contributor, year);
}

/* A budget has no contributor, so the heading takes its place in the key. */
const SafeguardFundAct *
safeguard_plans_find_forecast (const SafeguardPlans *self, guint heading, gint year)
{
  return safeguard_plans_find (self, SAFEGUARD_FUND_BUDGETED, (int)heading, year);
}

static gint
get_future_year (const SafeguardFundAct *act)
{
  return act->year != 0 ? act->year : safeguard_fund_act_get_day_year (act) + 1;
}

/* A partner that repeats its notice gave it on the first date. */
static void
keep_notice (SafeguardPlans *self, SafeguardFundAct *act)
{
  gint year = get_future_year (act);
  const SafeguardFundAct *old = safeguard_plans_find (self, act->type, act->contributor, year);

  if (old == NULL || old->pence != act->pence)
    keep_if_latest (self, act, year);
  else if (act->moment.day < old->moment.day)
    put_act (self, make_act_key (act->type, act->contributor, year), act);
}

/* --- spending by month */

guint
safeguard_day_number_get_financial_month (SafeguardDayNumber day)
{
  guint year, month, day_of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);

  return (month + 8) % 12;
}

const SafeguardMonths *
safeguard_plans_get_months (const SafeguardPlans *self, guint32 account, gint year)
{
  return self->months != NULL
             ? g_hash_table_lookup (self->months, GUINT_TO_POINTER (make_key (account, year)))
             : NULL;
}

static SafeguardMonths *
open_months (SafeguardPlans *self, gpointer key)
{
  if (self->months == NULL)
    self->months = g_hash_table_new_full (NULL, NULL, NULL, g_free);

  SafeguardMonths *months = g_hash_table_lookup (self->months, key);

  if (months == NULL)
    {
      months = g_new0 (SafeguardMonths, 1);
      g_hash_table_insert (self->months, key, months);
    }

  return months;
}

/* Whether @entry is a payment that names its commitment, or corrects one. */
static gboolean
pays_commitment (const SafeguardBook *book, guint32 entry)
{
  guint32 corrects = safeguard_ledger_get_head (book->ledger, entry).corrects;
  const SafeguardFundAct *act
      = safeguard_book_get_entry_act (book, corrects != 0 ? corrects - 1 : entry);

  return act != NULL && act->type == SAFEGUARD_FUND_PAID && act->target != NULL;
}

void
safeguard_plans_count_once (SafeguardBook *book, const SafeguardFundAct *payment, gint64 pence)
{
  guint key = make_key (book->heading_accounts[payment->heading],
                        safeguard_fund_act_get_day_year (payment));

  open_months (book->plans, GUINT_TO_POINTER (key))
      ->on_commitments[safeguard_day_number_get_financial_month (payment->moment.day)] += pence;
}

static void
add_to_months (SafeguardBook *book, const SafeguardFundAct *act, guint32 entry)
{
  gint year = safeguard_fund_act_get_day_year (act);
  guint month = safeguard_day_number_get_financial_month (act->moment.day);

  for (guint i = 0; i < safeguard_ledger_get_n_postings (book->ledger, entry); i++)
    {
      SafeguardPosting posting = safeguard_ledger_get_posting (book->ledger, entry, i);

      if (posting.account == book->bank)
        continue;

      SafeguardMonths *months
          = open_months (book->plans, GUINT_TO_POINTER (make_key (posting.account, year)));

      months->all[month] += posting.pence;
      if (pays_commitment (book, entry))
        months->on_commitments[month] += posting.pence;
    }
}

/* --- reviews */

static void
review_free (SafeguardFundReview *self)
{
  g_free (self->reference);
  g_free (self);
}

static SafeguardFundReview *
find_review (const SafeguardPlans *self, const char *reference)
{
  return self->reviews != NULL ? g_hash_table_lookup (self->reviews_by_reference, reference) : NULL;
}

static SafeguardFundReview *
open_review (SafeguardPlans *self, const char *reference)
{
  SafeguardFundReview *review = find_review (self, reference);

  if (review != NULL)
    return review;
  if (self->reviews == NULL)
    {
      self->reviews = g_ptr_array_new_with_free_func ((GDestroyNotify)review_free);
      self->reviews_by_reference = g_hash_table_new (g_str_hash, g_str_equal);
    }
  review = g_new0 (SafeguardFundReview, 1);
  review->reference = g_strdup (reference);
  review->estimate = -1;
  g_ptr_array_add (self->reviews, review);
  g_hash_table_insert (self->reviews_by_reference, review->reference, review);

  return review;
}

static void
start_review (SafeguardPlans *self, const SafeguardFundAct *act)
{
  SafeguardFundReview *review = open_review (self, act->review);

  if (review->started == 0 || act->moment.day < review->started)
    review->started = act->moment.day;
  if (act->moment.day > review->ended)
    review->ended = 0;
  if (act->pence >= 0
      && (review->estimate < 0 || safeguard_moment_compare (&review->estimated, &act->moment) <= 0))
    {
      review->estimate = act->pence;
      review->estimated = act->moment;
    }
}

/* A payment can be entered before its review, so an unknown reference is kept and reported. */
void
safeguard_plans_add_review_cost (SafeguardPlans *self, const char *reference, gint64 pence)
{
  if (reference != NULL)
    open_review (self, reference)->spent += pence;
}

/* --- events */

gboolean
safeguard_plans_check (const SafeguardPlans *self, const SafeguardFundAct *act, GError **error)
{
  if (act->pence > SAFEGUARD_PLAN_MAX_PENCE)
    return safeguard_error_set_advised (error, SAFEGUARD_ERROR_OUT_OF_RANGE,
                                        "the amount is more than £100 billion",
                                        "Check the amount, which is in pence.");
  if (act->type == SAFEGUARD_FUND_BUDGET_PROPOSED && act->pence < 0 && !act->has_uplift)
    return safeguard_error_set_advised (
        error, SAFEGUARD_ERROR_MISSING_KEY, "the proposal has no total and no uplift",
        "Give the new total in \"pence\", or the uplift in \"basis-points\".");
  if (act->type == SAFEGUARD_FUND_BUDGET_PROPOSED && act->pence >= 0 && act->has_uplift)
    return safeguard_error_set_advised (error, SAFEGUARD_ERROR_WRONG_VALUE,
                                        "the proposal has a total and an uplift",
                                        "Give either \"pence\" or \"basis-points\".");
  if (act->type != SAFEGUARD_FUND_REVIEW_ENDED)
    return TRUE;

  const SafeguardFundReview *review = find_review (self, act->review);

  return (review != NULL && review->started != 0 && review->started <= act->moment.day)
         || safeguard_error_set_advised (
             error, SAFEGUARD_ERROR_UNKNOWN_ENTRY,
             "no review with that reference had started by this date",
             "Check the reference and the date, or add a 'review-started' event first.");
}

void
safeguard_plans_add (SafeguardBook *book, SafeguardFundAct *act, guint32 first_entry)
{
  SafeguardPlans *self = book->plans;

  switch (act->type)
    {
    case SAFEGUARD_FUND_PAID:
    case SAFEGUARD_FUND_SPENT:
    case SAFEGUARD_FUND_RESERVATION_POSTED:
    case SAFEGUARD_FUND_CORRECTED:
    case SAFEGUARD_FUND_ENTRY:
      /* Spending of 0 makes no entry. */
      if (first_entry == safeguard_ledger_get_n_entries (book->ledger))
        break;
      add_to_months (book, act, first_entry);
      safeguard_plans_add_review_cost (self, act->review, act->pence);
      break;
    case SAFEGUARD_FUND_PLEDGED:
      for (gint i = 0; act->pence > 0 && i < act->years; i++)
        keep_if_latest (self, act, safeguard_fund_act_get_year (act) + i);
      break;
    case SAFEGUARD_FUND_SHARES_PLEDGED:
    case SAFEGUARD_FUND_LAPSED:
    case SAFEGUARD_FUND_WAIVED:
    case SAFEGUARD_FUND_CARRIED_FORWARD:
    case SAFEGUARD_FUND_CONTRIBUTION_REQUESTED:
    case SAFEGUARD_FUND_UPLIFT_AGREED:
      keep_if_latest (self, act, safeguard_fund_act_get_year (act));
      break;
    case SAFEGUARD_FUND_BUDGETED:
      if (act->pence >= 0)
        keep_if_latest (self, act, safeguard_fund_act_get_year (act));
      if (act->forecast >= 0)
        keep_for_subject (self, act, act->heading, safeguard_fund_act_get_year (act));
      break;
    case SAFEGUARD_FUND_BUDGET_PROPOSED:
    case SAFEGUARD_FUND_CONTRIBUTIONS_AGREED:
      keep_if_latest (self, act, get_future_year (act));
      break;
    case SAFEGUARD_FUND_CUT_NOTIFIED:
      keep_notice (self, act);
      break;
    case SAFEGUARD_FUND_RESERVE_ADDED:
      self->has_reserve = TRUE;
      break;
    case SAFEGUARD_FUND_REVIEW_STARTED:
      start_review (self, act);
      break;
    case SAFEGUARD_FUND_REVIEW_ENDED:
      open_review (self, act->review)->ended = act->moment.day;
      break;
    default:
      break;
    }
}

void
safeguard_plans_copy (SafeguardPlans *self, const SafeguardPlans *other)
{
  GHashTableIter iter;
  gpointer key, value;

  if (other->latest != NULL)
    for (g_hash_table_iter_init (&iter, other->latest);
         g_hash_table_iter_next (&iter, &key, &value);)
      put_act (self, key, value);
  if (other->months != NULL)
    for (g_hash_table_iter_init (&iter, other->months);
         g_hash_table_iter_next (&iter, &key, &value);)
      *open_months (self, key) = *(const SafeguardMonths *)value;
  for (guint i = 0; other->reviews != NULL && i < other->reviews->len; i++)
    {
      const SafeguardFundReview *review = other->reviews->pdata[i];
      SafeguardFundReview *copy = open_review (self, review->reference);
      char *reference = copy->reference;

      *copy = *review;
      copy->reference = reference;
    }
  self->has_reserve = other->has_reserve;
}
