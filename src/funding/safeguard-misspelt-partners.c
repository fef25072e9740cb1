/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns about a contributor whose name may be a typo for another's. Otherwise the real partner
 * would be chased for money that it has paid. */
#include "safeguard-misspelt-partners-private.h"

typedef struct
{
  gboolean has_promised, owes, has_paid, has_paid_this_year;
} Position;

static Position
find_position (SafeguardFundRuling *self, int contributor)
{
  const GArray *promises = self->book->accounts, *receipts = self->book->receipts;
  Position position = {FALSE};

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, promise, promises)
    {
      if (promise->contributor != contributor || promise->year > self->year)
        continue;
      position.has_promised |= promise->pledged > 0;
      position.owes |= promise->unpaid > 0;
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardReceipts, paid, receipts)
    {
      if (paid->contributor != contributor || paid->year > self->year || paid->pence == 0)
        continue;
      position.has_paid = TRUE;
      position.has_paid_this_year |= paid->year == self->year;
    }

  return position;
}

static gboolean
may_have_paid_for (Position payer, Position other)
{
  return payer.has_paid && !payer.has_promised && other.owes;
}

void
safeguard_fund_ruling_add_misspelt (SafeguardFundRuling *self, GPtrArray *out)
{
  const SafeguardFunding *funding = self->funding;
  guint n_listed = (funding->n_added > 0 ? funding->whole : funding)->contributors->len;

  for (guint i = n_listed; i < funding->contributors->len; i++)
    {
      int known = safeguard_funding_find_lookalike (funding, i);

      if (known < 0)
        continue;

      Position own = find_position (self, (int)i), other = find_position (self, known);

      /* Two names that the pack does not list can both be right: "North Trust" and "South Trust".
       */
      if (may_have_paid_for (own, other) || may_have_paid_for (other, own)
          || ((guint)known < n_listed && (own.has_paid_this_year || own.owes)))
        g_ptr_array_add (out, safeguard_finding_new (
                                  "name-nearly-known", NULL, NULL, "what",
                                  safeguard_funding_get_contributor (funding, i)->name, "known",
                                  safeguard_funding_get_contributor (funding, (guint)known)->name,
                                  (char *)NULL));
    }
}
