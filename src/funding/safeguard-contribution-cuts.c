/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Contributions that are lower than was promised, and the notice that was given. */
#include "safeguard-outlook-private.h"

/* Far enough for the longest notice period, which is 60 months. */
#define YEARS_AHEAD 6

static SafeguardDayNumber
find_notice_due (const SafeguardFunding *funding, gint year)
{
  guint months = (guint)(year * 12 + 3 - funding->notice_months);
  SafeguardDayNumber due = 0;

  if (funding->notice_months > 0)
    safeguard_day_number_from_ymd (months / 12, months % 12 + 1, 1, &due);

  return due;
}

/* Without a promise or a notice, the year's contribution is not known yet. */
static gboolean
compare (const SafeguardContribution *now,
         const SafeguardContribution *before,
         SafeguardFundCut *cut)
{
  gint64 promised = MAX (now->promised, now->undertaken);

  if (now->promised == 0 && now->notice == NULL)
    return FALSE;
  cut->now = now->amount;
  cut->notified = now->notice != NULL ? now->notice->moment.day : 0;
  cut->was = promised > now->amount ? promised : before->amount;
  cut->basis = promised > now->amount ? SAFEGUARD_CUT_FROM_PROMISE
               : before->amount > 0   ? SAFEGUARD_CUT_FROM_LAST_YEAR
                                      : SAFEGUARD_CUT_FROM_UNKNOWN;

  return cut->was > cut->now || now->notice != NULL;
}

/* --- findings */

typedef struct
{
  char *who, *year, *base, *now, *was, *cut, *percent;
} Words;

static void
words_clear (Words *self)
{
  char *all[] = {self->who, self->year, self->base, self->now, self->was, self->cut, self->percent};

  for (guint i = 0; i < G_N_ELEMENTS (all); i++)
    g_free (all[i]);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Words, words_clear)

static void
report (SafeguardOutlook *self, const char *code, GListModel *citations, const Words *words)
{
  safeguard_outlook_report (self, CUTS, code, citations, "who", words->who, "year", words->year,
                            "base", words->base, "pence", words->now, "before", words->was, "cut",
                            words->cut, "percent", words->percent);
}

static void
report_notice (SafeguardOutlook *self, const SafeguardFundCut *cut, const Words *words)
{
  GListModel *citations = safeguard_funding_cite (self->funding, "notice");
  gboolean is_binding
      = safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL) == SAFEGUARD_BASIS_LOCAL;
  gint64 months = self->funding->notice_months;
  g_autofree char *period = g_strdup_printf ("%d month%s", (int)months, months == 1 ? "'s" : "s'");
  g_autofree char *due = safeguard_day_number_to_text (cut->notice_due);
  g_autofree char *when = cut->notified != 0 ? safeguard_day_number_to_text (cut->notified) : NULL;

  safeguard_outlook_report (self, CUTS,
                            cut->notified == 0                 ? "cut-notice-not-recorded"
                            : cut->notified <= cut->notice_due ? "cut-notice-in-time"
                            : is_binding                       ? "cut-notice-late"
                                                               : "cut-notice-perhaps-late",
                            citations, "who", words->who, "year", words->year, "period", period,
                            "due", due, "when", when != NULL ? when : "");
}

/* Reports a cut that may break a standstill, which is an agreement to keep contributions level. */
static void
report_standstill (SafeguardOutlook *self, const SafeguardFundCut *cut, const Words *words)
{
  const GArray *ends = self->funding->standstill.ends;
  SafeguardDayNumber begins = safeguard_financial_year_begin (cut->year);

  /* The statement has its own finding for a lower pledge in its year. */
  if (cut->notified == 0 && cut->year == self->year)
    return;
  if (ends->len == 0 || !safeguard_fund_ruling_has_standstill (self->statement))
    return;

  SafeguardDayNumber earliest_end = g_array_index (ends, SafeguardStandstillEnd, 0).day;
  SafeguardDayNumber latest_end = g_array_index (ends, SafeguardStandstillEnd, ends->len - 1).day;

  if (begins > latest_end)
    return;
  report (self, begins <= earliest_end ? "cut-in-standstill" : "cut-perhaps-in-standstill",
          safeguard_funding_cite (self->funding, "standstill"), words);
}

static void
add_cut (SafeguardOutlook *self, const SafeguardFundCut *cut)
{
  gint64 size = MAX (cut->was - cut->now, 0), hundredths = 0;

  safeguard_change_to_percent (size, cut->was, &hundredths);

  g_auto (Words) words
      = {.who = safeguard_summary_make_sentence (
             safeguard_funding_get_contributor (self->funding, cut->contributor)->name),
         .year = safeguard_financial_year_to_text (cut->year),
         .base = safeguard_financial_year_to_text (cut->year - 1),
         .now = safeguard_pence_to_text (cut->now),
         .was = safeguard_pence_to_text (cut->was),
         .cut = safeguard_pence_to_text (size),
         .percent = safeguard_percent_to_text (hundredths)};

  if (size == 0 && cut->basis != SAFEGUARD_CUT_FROM_UNKNOWN)
    {
      report (self, "cut-not-lower", NULL, &words);
      return;
    }
  g_array_append_vals (self->cuts, cut, 1);
  report (self,
          cut->basis == SAFEGUARD_CUT_FROM_PROMISE     ? "cut-below-promise"
          : cut->basis == SAFEGUARD_CUT_FROM_LAST_YEAR ? "cut-below-last-year"
                                                       : "cut-size-unknown",
          NULL, &words);
  if (cut->notice_due != 0)
    report_notice (self, cut, &words);
  report_standstill (self, cut, &words);
}

void
safeguard_outlook_find_cuts (SafeguardOutlook *self)
{
  g_autofree SafeguardContribution *before
      = safeguard_contributions_new (self->book, self->year - 1);

  for (gint year = self->year; year <= MIN (self->year + YEARS_AHEAD, SAFEGUARD_LEDGER_LAST_YEAR);
       year++)
    {
      SafeguardContribution *now = safeguard_contributions_new (self->book, year);

      for (guint i = 0; i < self->funding->contributors->len; i++)
        {
          SafeguardFundCut cut = {.contributor = i, .year = year};

          if (!compare (&now[i], &before[i], &cut))
            continue;
          cut.notice_due = find_notice_due (self->funding, year);
          add_cut (self, &cut);
        }
      g_free (before);
      before = now;
    }
  if (self->cuts->len > 0 && self->funding->notice_months == 0)
    safeguard_outlook_report (self, CUTS, "cut-notice-period-unknown", NULL, "year",
                              self->statement->year_text);
}
