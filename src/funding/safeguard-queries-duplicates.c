/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about a receipt or payment that may have been entered twice. doc/reference/fund.md gives
 * the limits below. */
#include "safeguard-queries-private.h"

/* Smaller amounts are often a standard fee. */
#define MIN_PENCE 10000
#define MAX_DAYS 14
/* For an amount that recurs, which may be weekly. */
#define MAX_DAYS_IF_REGULAR 3

typedef struct
{
  const SafeguardFundAct *act;
  gint64 pence;
  int heading;
} Entry;

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

/* 0 if the two are for the same amount and the same thing. */
static int
compare_subjects (const Entry *a, const Entry *b)
{
  if (a->pence != b->pence)
    return COMPARE (a->pence, b->pence);
  if (a->heading != b->heading)
    return COMPARE (a->heading, b->heading);
  if (a->act->contributor != b->act->contributor)
    return COMPARE (a->act->contributor, b->act->contributor);

  return COMPARE (safeguard_fund_act_get_year (a->act) - safeguard_fund_act_get_day_year (a->act),
                  safeguard_fund_act_get_year (b->act) - safeguard_fund_act_get_day_year (b->act));
}

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  const Entry *one = a, *other = b;
  int order = compare_subjects (one, other);

  return order != 0 ? order : COMPARE (one->act->moment.day, other->act->moment.day);
}

/* (transfer full) */
static GArray *
list_entries (const SafeguardFundRuling *self, const SafeguardBook *source)
{
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (Entry));

  for (guint i = 0; i < source->acts->len; i++)
    {
      const SafeguardFundAct *act = source->acts->pdata[i];
      gboolean moves_money = act->type == SAFEGUARD_FUND_RECEIVED
                             || act->type == SAFEGUARD_FUND_SPENT
                             || act->type == SAFEGUARD_FUND_PAID;

      if (!moves_money || act->generated || !safeguard_fund_ruling_is_recent (self, act))
        continue;

      Entry entry = {act, safeguard_book_get_amount (source, act),
                     safeguard_book_find_heading (source, act)};

      if (entry.pence >= MIN_PENCE)
        g_array_append_val (entries, entry);
    }
  g_array_sort (entries, compare_entries);

  return entries;
}

static gboolean
differ (const char *a, const char *b)
{
  return a != NULL && b != NULL && !g_str_equal (a, b);
}

/* See "Duplicates" in doc/reference/fund.md. */
static gboolean
are_separate_payments (const SafeguardFundAct *a, const SafeguardFundAct *b)
{
  gboolean both_have_notes = a->note_hash != 0 && b->note_hash != 0;

  if (both_have_notes && a->note_hash != b->note_hash)
    return TRUE;

  /* Two rows from one bank account are two payments, whatever they look like. */
  if (a->source_hash != 0 && a->source_hash == b->source_hash)
    return TRUE;

  return differ (a->review, b->review) || differ (a->grant, b->grant)
         || differ (a->target, b->target) || differ (a->purpose, b->purpose);
}

static gboolean
are_within (const Entry *first, gint64 days)
{
  return (gint64)first[1].act->moment.day - first[0].act->moment.day <= days;
}

/* Whether the entry at @position and the next, of @n that are the same, may be one. */
static gboolean
is_duplicate (const Entry *same, guint n, guint position)
{
  const Entry *pair = &same[position];
  const SafeguardFundAct *a = pair[0].act, *b = pair[1].act;
  gboolean has_same_number = a->note_has_number && a->note_hash == b->note_hash;

  if (are_separate_payments (a, b))
    return FALSE;
  if (n == 2)
    return are_within (pair, MAX_DAYS) || has_same_number;

  /* A regular invoice has a new number each time. */
  gboolean repeats_before = position > 0 && pair[-1].act->note_hash == a->note_hash;
  gboolean repeats_after = position + 2 < n && pair[2].act->note_hash == a->note_hash;

  if (has_same_number && !repeats_before && !repeats_after)
    return TRUE;

  /* Three close together are a standard price. */
  gboolean follows_another = position > 0 && are_within (pair - 1, MAX_DAYS_IF_REGULAR);
  gboolean precedes_another = position + 2 < n && are_within (pair + 1, MAX_DAYS_IF_REGULAR);

  return are_within (pair, MAX_DAYS_IF_REGULAR) && !follows_another && !precedes_another;
}

static void
add_query (SafeguardFundRuling *self, const Entry *pair)
{
  const SafeguardFundAct *act = pair->act;
  const char *heading = safeguard_funding_get_heading (self->funding, (guint)pair->heading)->name;
  g_autofree char *subject
      = act->contributor >= 0
            ? g_strconcat (
                  "from ",
                  safeguard_funding_get_contributor (self->funding, (guint)act->contributor)->name,
                  NULL)
            : g_strdup_printf ("under '%s'", heading);
  g_autofree char *pence = safeguard_pence_to_text (pair->pence);
  g_autofree char *first = safeguard_day_number_to_text (act->moment.day);
  g_autofree char *second = safeguard_day_number_to_text (pair[1].act->moment.day);
  g_autofree char *dates
      = are_within (pair, 0) ? g_strdup (first) : g_strconcat (first, " and ", second, NULL);

  safeguard_fund_ruling_add_query (
      self, act->contributor >= 0 ? act->contributor : SAFEGUARD_QUERY_NOBODY,
      safeguard_finding_new ("possible-duplicate", NULL, NULL, "entries",
                             act->type == SAFEGUARD_FUND_RECEIVED ? "receipts" : "payments",
                             "pence", pence, "subject", subject, "dates", dates, (char *)NULL));
}

void
safeguard_fund_ruling_query_duplicates (SafeguardFundRuling *self, const SafeguardBook *source)
{
  g_autoptr (GArray) entries = list_entries (self, source);
  guint n_found = 0;

  /* The largest amounts are first. */
  for (guint end = entries->len, first; end > 0; end = first)
    {
      const Entry *all = (const Entry *)entries->data;

      for (first = end - 1; first > 0 && compare_subjects (&all[first - 1], &all[first]) == 0;)
        first--;
      for (guint i = first; i + 1 < end; i++)
        if (is_duplicate (&all[first], end - first, i - first)
            && n_found++ < SAFEGUARD_FUND_MAX_QUERIES)
          add_query (self, &all[i]);
    }
}
