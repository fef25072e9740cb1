/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about payments that may have paid an open commitment but do not name it. An imported row
 * never does, so the forecast would count the money twice. */
#include "safeguard-queries-private.h"

#include "safeguard-outlook-private.h"

/* How many payments of one size are tried for an amount. Any others are still in the totals. */
#define MAX_TRIED 100

/* A payment that names no commitment. */
typedef struct
{
  int heading;
  gint64 pence;
  SafeguardDayNumber day;
  guint position;      /* in the book's acts */
  gboolean is_matched; /* it equals a release, or all that remains of a commitment */
} Payment;

/* What is released or remains of a commitment. */
typedef struct
{
  Payment like;   /* with the commitment's date, and the first position that a payment can have */
  guint end;      /* the position after the last */
  const char *id; /* of the commitment */
  Payment equal;  /* the payment that equals it. Its amount is 0 if there is none */
  gboolean is_asked;
} Amount;

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

/* 0 if they have the same heading and size. The largest is first. */
static int
compare_subjects (const Payment *a, const Payment *b)
{
  return a->pence != b->pence ? COMPARE (b->pence, a->pence) : COMPARE (a->heading, b->heading);
}

/* This and the next also sort amounts. */
static int
compare_by_size (gconstpointer a, gconstpointer b)
{
  const Payment *one = a, *other = b;
  int order = compare_subjects (one, other);

  return order != 0 ? order : COMPARE (one->day, other->day);
}

static int
compare_by_date (gconstpointer a, gconstpointer b)
{
  return COMPARE (((const Payment *)a)->day, ((const Payment *)b)->day);
}

/* (transfer full) */
static GArray *
list_payments (const SafeguardBook *book)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Payment));

  for (guint i = 0; i < book->acts->len; i++)
    {
      const SafeguardFundAct *act = book->acts->pdata[i];
      gboolean is_unlinked = (act->type == SAFEGUARD_FUND_SPENT || act->type == SAFEGUARD_FUND_PAID)
                             && act->target == NULL;
      Payment payment = {act->heading, is_unlinked ? safeguard_book_get_amount (book, act) : 0,
                         act->moment.day, i};

      if (payment.pence > 0)
        g_array_append_val (all, payment);
    }

  return all;
}

/* A release can be for a payment that was entered before it. What remains of a commitment can be
 * for one that was entered after its latest answer. */
static void
list_amounts (const SafeguardBook *book, GArray *released, GArray *open)
{
  g_autoptr (GHashTable) answers = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < book->acts->len; i++)
    {
      const SafeguardFundAct *act = book->acts->pdata[i];
      guint32 entry;

      if (act->type != SAFEGUARD_FUND_RELEASED)
        continue;

      SafeguardCommitment *made = safeguard_book_find_commitment (book, act->target, NULL);
      gint64 pence = act->pence > 0 ? act->pence
                     : safeguard_book_find_entry (book, act, &entry)
                         ? safeguard_ledger_get_posting (book->ledger, entry, 0).pence
                         : made->released;

      g_hash_table_insert (answers, made, GUINT_TO_POINTER (i));
      if (!act->is_none_paid)
        g_array_append_vals (released, &(Amount){{made->heading, pence, made->moment.day}, i}, 1);
    }
  for (guint i = 0; i < book->commitments_made->len; i++)
    {
      const SafeguardCommitment *made = book->commitments_made->pdata[i];
      Amount rest = {{made->heading, safeguard_commitment_rest (made), made->moment.day,
                      GPOINTER_TO_UINT (g_hash_table_lookup (answers, made))},
                     book->acts->len,
                     made->id};

      if (rest.like.pence > 0)
        g_array_append_val (open, rest);
    }
}

static gboolean
may_pay (const Payment *payment, const Amount *amount)
{
  return !payment->is_matched && payment->heading == amount->like.heading
         && payment->day >= amount->like.day && payment->position >= amount->like.position
         && payment->position < amount->end;
}

/* Gives each amount the first free payment that equals it. @payments are in order of size. */
static void
match_equal (GArray *amounts, GArray *payments)
{
  Payment *all = (Payment *)payments->data;

  g_array_sort (amounts, compare_by_size);
  for (guint i = 0, next = 0; i < amounts->len; i++)
    {
      Amount *amount = &g_array_index (amounts, Amount, i);

      while (next < payments->len
             && (all[next].is_matched || compare_by_size (&all[next], amount) < 0))
        next++;
      for (guint j = next; j < MIN (payments->len, next + MAX_TRIED) && amount->equal.pence == 0
                           && compare_subjects (&all[j], &amount->like) == 0;
           j++)
        if (may_pay (&all[j], amount))
          {
            all[j].is_matched = TRUE;
            amount->equal = all[j];
          }
    }
}

/* The running figures for one heading. */
typedef struct
{
  guint first_open; /* the lowest position that any commitment so far can ask about */
  guint end;        /* the position after the last payment that is asked about */
  gint64 paid;      /* the payments that are asked about */
  gint64 committed; /* as much of each commitment as they could have paid */
} Tally;

/* Leaves out each payment that no commitment asks about. Both lists are in order of date. */
static void
keep_doubtful (GArray *payments, const GArray *open, Tally *tallies)
{
  guint n_kept = 0;

  for (guint i = 0, next = 0; i < payments->len; i++)
    {
      Payment payment = g_array_index (payments, Payment, i);

      for (; next < open->len && g_array_index (open, Amount, next).like.day <= payment.day; next++)
        {
          const Payment *like = &g_array_index (open, Amount, next).like;

          tallies[like->heading].first_open
              = MIN (tallies[like->heading].first_open, like->position);
        }
      if (!payment.is_matched && payment.position >= tallies[payment.heading].first_open)
        g_array_index (payments, Payment, n_kept++) = payment;
    }
  g_array_set_size (payments, n_kept);
}

/* Sets @is_asked for each commitment, and returns the most that may be counted twice. A payment is
 * counted once, however many commitments it may be for. */
static gint64
choose_questions (const SafeguardBook *book, GArray *open, GArray *payments, guint first_act)
{
  guint n_headings = book->funding->headings->len;
  g_autofree Tally *tallies = g_new (Tally, n_headings);
  gint64 total = 0;

  for (guint i = 0; i < n_headings; i++)
    tallies[i] = (Tally){.first_open = G_MAXUINT};
  g_array_sort (open, compare_by_date);
  g_array_sort (payments, compare_by_date);
  keep_doubtful (payments, open, tallies);
  for (guint i = open->len, next = payments->len; i-- > 0;)
    {
      Amount *rest = &g_array_index (open, Amount, i);
      Tally *own = &tallies[rest->like.heading];

      for (; next > 0 && g_array_index (payments, Payment, next - 1).day >= rest->like.day; next--)
        {
          const Payment *payment = &g_array_index (payments, Payment, next - 1);
          Tally *tally = &tallies[payment->heading];

          tally->end = MAX (tally->end, payment->position + 1);
          tally->paid = safeguard_pence_add (tally->paid, payment->pence);
        }
      rest->is_asked = own->end > MAX (rest->like.position, first_act)
                       || (rest->equal.pence > 0 && rest->equal.position >= first_act);
      if (rest->equal.pence > 0)
        total = safeguard_pence_add (total, rest->equal.pence);
      else if (rest->is_asked)
        own->committed = safeguard_pence_add (own->committed, MIN (rest->like.pence, own->paid));
    }
  for (guint i = 0; i < n_headings; i++)
    total = safeguard_pence_add (total, MIN (tallies[i].paid, tallies[i].committed));

  return total;
}

static SafeguardFinding *
make_finding (const SafeguardBook *book, const Amount *rest, const GArray *payments)
{
  SafeguardDayNumber last = 0;
  gint64 others = 0;

  SAFEGUARD_ARRAY_FOREACH (const Payment, payment, payments)
    {
      if (!may_pay (payment, rest))
        continue;
      others = safeguard_pence_add (others, payment->pence);
      last = MAX (last, payment->day);
    }

  gboolean has_equal = rest->equal.pence > 0;
  gint64 all = safeguard_pence_add (others, rest->equal.pence);
  const char *code = has_equal ? "payment-matches-commitment" : "payments-may-pay-commitment";
  g_autofree char *pence = safeguard_pence_to_text (has_equal ? rest->equal.pence : all);
  g_autofree char *total = safeguard_pence_to_text (all);
  g_autofree char *limit = safeguard_pence_to_text (MIN (all, rest->like.pence));
  g_autofree char *when = safeguard_day_number_to_text (has_equal ? rest->equal.day : last);
  g_autofree char *committed = safeguard_day_number_to_text (rest->like.day);
  const char *heading
      = safeguard_funding_get_heading (book->funding, (guint)rest->like.heading)->name;

  return safeguard_finding_new (code, NULL, NULL, "heading", heading, "pence", pence, "total",
                                total, "limit", limit, "when", when, "committed", committed,
                                "commitment", rest->id, (char *)NULL);
}

gint64
safeguard_book_match_commitments (const SafeguardBook *self, guint first_act, GPtrArray *findings)
{
  if (self->commitments_made->len == 0)
    return 0;

  g_autoptr (GArray) released = g_array_new (FALSE, FALSE, sizeof (Amount));
  g_autoptr (GArray) open = g_array_new (FALSE, FALSE, sizeof (Amount));

  list_amounts (self, released, open);
  if (open->len == 0)
    return 0;

  g_autoptr (GArray) payments = list_payments (self);

  /* A payment that equals one of these is not offered for another commitment. */
  g_array_sort (payments, compare_by_size);
  match_equal (released, payments);
  match_equal (open, payments);

  gint64 total = choose_questions (self, open, payments, first_act);

  g_array_sort (open, compare_by_size);
  for (guint i = 0, n = 0; i < open->len && n < SAFEGUARD_FUND_MAX_QUERIES; i++)
    if (g_array_index (open, Amount, i).is_asked)
      {
        g_ptr_array_add (findings, make_finding (self, &g_array_index (open, Amount, i), payments));
        n++;
      }

  return total;
}

void
safeguard_fund_ruling_query_commitments (SafeguardFundRuling *self, const SafeguardBook *source)
{
  g_autoptr (GPtrArray) findings = g_ptr_array_new ();

  self->maybe_paid = safeguard_book_match_commitments (source, 0, findings);
  for (guint i = 0; i < findings->len; i++)
    safeguard_fund_ruling_add_query (self, SAFEGUARD_QUERY_NOBODY, findings->pdata[i]);
}
