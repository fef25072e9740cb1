/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Takes an event back out of a book. Any value that can make a book reject an event belongs here.
 */
#include "safeguard-book-undo-private.h"

#include "safeguard-case-private.h"
#include "safeguard-ledger-inside-private.h"
#include "safeguard-plans-private.h"

void
safeguard_undo_clear (SafeguardUndo *self)
{
  g_clear_object (&self->funding);
  g_clear_pointer (&self->answers, safeguard_facts_free);
}

static SafeguardCase *
find_tested (const SafeguardBook *self, const SafeguardFundAct *act)
{
  const SafeguardSpendingCase *found = act->type == SAFEGUARD_FUND_TESTED
                                           ? safeguard_book_find_case (self, act->target, NULL)
                                           : NULL;

  return found != NULL ? (SafeguardCase *)found->check : NULL;
}

static SafeguardFundReview *
find_started (const SafeguardBook *self, const SafeguardFundAct *act)
{
  return act->type == SAFEGUARD_FUND_REVIEW_STARTED && self->plans->reviews != NULL
             ? g_hash_table_lookup (self->plans->reviews_by_reference, act->review)
             : NULL;
}

static SafeguardCommitment *
find_released (const SafeguardBook *self, const SafeguardFundAct *act)
{
  return act->type == SAFEGUARD_FUND_RELEASED
             ? safeguard_book_find_commitment (self, act->target, NULL)
             : NULL;
}

gboolean
safeguard_book_try (SafeguardBook *self, SafeguardEvent *event, SafeguardUndo *undo, GError **error)
{
  g_autoptr (SafeguardFunding) funding = g_object_ref (self->funding);
  g_autoptr (SafeguardFundAct) act = safeguard_fund_act_read (&funding, event, error);

  *undo = (SafeguardUndo){.funding = g_object_ref (self->funding),
                          .n_accounts = self->ledger->names->len,
                          .first_change = self->changes->len,
                          .adds_names = funding != self->funding};
  if (act == NULL)
    return FALSE;
  if (find_tested (self, act) != NULL)
    undo->answers = safeguard_facts_copy (find_tested (self, act)->facts);
  if (find_started (self, act) != NULL)
    undo->review_started = find_started (self, act)->started;
  if (find_released (self, act) != NULL)
    {
      undo->released = find_released (self, act)->released;
      undo->paid_at_close = find_released (self, act)->paid_at_close;
    }
  if (undo->adds_names)
    safeguard_book_extend (self, funding);
  if (safeguard_book_take (self, act, error))
    undo->act = act;
  else if (undo->adds_names)
    safeguard_book_retract (self, undo->funding);

  undo->end_change = self->changes->len;

  return undo->act != NULL;
}

static void
undo_entry (SafeguardBook *self, SafeguardFundAct *act, guint32 entry)
{
  SafeguardLedger *ledger = self->ledger;
  gint64 pence = safeguard_ledger_get_posting (ledger, entry, 0).pence;

  g_hash_table_remove (self->entries, act->id);
  for (guint32 i = ledger->first[entry]; i < ledger->first[entry + 1]; i++)
    ledger->balances[ledger->posting_accounts[i]] -= ledger->posting_pence[i];
  if (act->type == SAFEGUARD_FUND_CORRECTED)
    {
      guint32 original = ledger->heads[entry].corrects - 1;

      *(gint64 *)g_hash_table_lookup (self->corrected, GUINT_TO_POINTER (original)) -= pence;
      safeguard_book_follow_up (self, act, safeguard_book_get_entry_act (self, original), -pence);
    }
  else
    safeguard_book_follow_up (self, act, act, -pence);
}

static void
undo_act (SafeguardBook *self, SafeguardUndo *undo)
{
  SafeguardFundAct *act = undo->act;
  gboolean settles = act->type == SAFEGUARD_FUND_RESERVATION_POSTED
                     || act->type == SAFEGUARD_FUND_RESERVATION_VOIDED;
  guint32 entry = GPOINTER_TO_UINT (g_hash_table_lookup (self->entries, act->id));
  guint32 reservation = GPOINTER_TO_UINT (
      g_hash_table_lookup (self->reservations, settles ? act->target : act->id));

  safeguard_book_undo_changes (self, undo->first_change, undo->end_change);
  if (entry != 0)
    undo_entry (self, act, entry - 1);
  if (reservation != 0)
    safeguard_ledger_set_reservation (self->ledger, reservation - 1,
                                      settles ? SAFEGUARD_RESERVATION_OPEN
                                              : SAFEGUARD_RESERVATION_VOIDED);
  g_hash_table_remove (self->reservations, act->id);
  g_hash_table_remove (self->cases_by_id, act->id);
  g_hash_table_remove (self->commitments_by_id, act->id);
  for (guint i = 0; i < act->n_quarters; i++)
    self->ledger->locked[act->first_quarter + i]--;
  if (find_started (self, act) != NULL)
    find_started (self, act)->started = undo->review_started;
  if (find_released (self, act) != NULL)
    {
      find_released (self, act)->released = undo->released;
      find_released (self, act)->paid_at_close = undo->paid_at_close;
    }
  if (undo->answers != NULL)
    {
      safeguard_facts_free (find_tested (self, act)->facts);
      find_tested (self, act)->facts = g_steal_pointer (&undo->answers);
    }
}

void
safeguard_book_undo (SafeguardBook *self, SafeguardUndo *undo)
{
  if (undo->act != NULL)
    undo_act (self, undo);
  if (undo->adds_names)
    {
      for (guint32 i = undo->n_accounts; i < self->ledger->names->len; i++)
        g_hash_table_remove (self->ledger->accounts, self->ledger->names->pdata[i]);
      g_ptr_array_set_size (self->ledger->names, (gint)undo->n_accounts);
      safeguard_book_retract (self, undo->funding);
    }
  safeguard_undo_clear (undo);
  *undo = (SafeguardUndo){0};
}
