/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-grants-private.h"
#include "safeguard-account-private.h"
#include "safeguard-plans-private.h"

/* The wrong entry stays, and the difference is an entry of its own, under the same clause. */

/* What an entry stands at after its corrections so far. */
static gint64
stands_at (const SafeguardBook *self, guint32 original)
{
  const gint64 *corrected = g_hash_table_lookup (self->corrected, GUINT_TO_POINTER (original));

  return corrected != NULL ? *corrected
                           : safeguard_ledger_get_posting (self->ledger, original, 0).pence;
}

gint64
safeguard_book_get_amount (const SafeguardBook *self, const SafeguardFundAct *act)
{
  guint32 entry;
  const gint64 *corrected
      = g_hash_table_size (self->corrected) > 0 && safeguard_book_find_entry (self, act, &entry)
            ? g_hash_table_lookup (self->corrected, GUINT_TO_POINTER (entry))
            : NULL;

  return corrected != NULL ? *corrected : act->pence;
}

/* The memorandum follows what is outstanding, by @fell less than it was. */
static void
follow (SafeguardBook *self, SafeguardFundAct *act, guint32 mine, guint32 all, gint64 fell)
{
  if (fell > 0)
    safeguard_book_move_too (self, act, all, mine, fell);
  else
    safeguard_book_move_too (self, act, mine, all, -fell);
}

static void
correct_commitment (SafeguardBook *self,
                    SafeguardFundAct *act,
                    const SafeguardFundAct *original,
                    gint64 difference)
{
  gboolean paid = original->type == SAFEGUARD_FUND_PAID;
  SafeguardCommitment *commitment
      = safeguard_book_find_commitment (self, paid ? original->target : original->id, NULL);
  gint64 before;

  if (commitment == NULL)
    return;
  before = safeguard_commitment_rest (commitment);
  if (paid)
    commitment->paid += difference;
  else
    commitment->pence += difference;

  /* The correction of a commitment has moved the whole difference, even if less was outstanding. */
  gint64 moved = paid ? 0 : difference;

  follow (self, act, self->commitments, self->committed[commitment->heading],
          before + moved - safeguard_commitment_rest (commitment));
}

/* Every commitment reads this list, so a year has only its last amount and the sum of the others.
 */
void
safeguard_book_carry (SafeguardBook *self, gint year, gint64 pence)
{
  SafeguardYearValue *values = (SafeguardYearValue *)self->carried->data, *others = NULL;

  for (guint i = 0; i < self->carried->len; i++)
    if (values[i].year == year && others == NULL)
      others = &values[i];
    else if (values[i].year == year)
      {
        others->value += values[i].value;
        values[i].value = pence;
        return;
      }
  g_array_append_vals (self->carried, &(SafeguardYearValue){year, pence}, 1);
}

void
safeguard_book_follow_up (SafeguardBook *self,
                          SafeguardFundAct *act,
                          const SafeguardFundAct *original,
                          gint64 difference)
{
  gint year = safeguard_fund_act_get_day_year (act);

  safeguard_plans_add_review_cost (self->plans, original->review, difference);
  safeguard_grants_count (self, act, original, difference);
  switch (original->type)
    {
    case SAFEGUARD_FUND_RECEIVED:
    case SAFEGUARD_FUND_INCOME_REVERSED:
      if (safeguard_fund_act_is_contribution (original, self->funding))
        safeguard_book_count_receipt (self, original, year, difference);
      break;
    case SAFEGUARD_FUND_RESERVE_DRAWN:
      safeguard_book_count_drawing (self, original, year, difference);
      break;
    case SAFEGUARD_FUND_PAID:
      if (original->target != NULL)
        correct_commitment (self, act, original, difference);
      break;
    case SAFEGUARD_FUND_COMMITTED:
      correct_commitment (self, act, original, difference);
      break;
    case SAFEGUARD_FUND_CARRIED_FORWARD:
      safeguard_book_carry (self, original->year, difference);
      break;
    default:
      break;
    }
}

static gboolean
changes_account (const SafeguardBook *self, const SafeguardFundAct *act)
{
  return safeguard_fund_type_is_income (act->type)
             ? safeguard_fund_act_is_contribution (act, self->funding)
             : safeguard_fund_type_is_for_account (act->type);
}

/* A promise of several years is one entry: by how much each year of it was wrong is not said. */
static gboolean
check_original (const SafeguardBook *self,
                const SafeguardFundAct *act,
                gpointer found,
                GError **error)
{
  guint32 original = GPOINTER_TO_UINT (found) - 1;
  const SafeguardFundAct *first
      = found != NULL ? safeguard_book_get_entry_act (self, original) : NULL;

  if (found != NULL && safeguard_ledger_get_n_postings (self->ledger, original) == 2
      && (first == NULL || (first->years <= 1 && first->shares == NULL)))
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_ENTRY, NULL, NULL,
                       "no entry with that id can be corrected. The entry must already be "
                       "recorded, have two postings and cover one year");

  return FALSE;
}

gboolean
safeguard_book_take_correction (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  gpointer found = g_hash_table_lookup (self->entries, act->target);
  guint32 original = GPOINTER_TO_UINT (found) - 1;
  const SafeguardFundAct *first;
  SafeguardEntryHead head;
  SafeguardPosting postings[2];
  guint32 entry;
  gint64 difference;

  /* A stored waiver that now forgives nothing has no entry. The statement queries it. */
  for (guint i = 0; found == NULL && !self->checks_new_events && i < self->changes->len; i++)
    {
      const SafeguardAccountChange *one = &g_array_index (self->changes, SafeguardAccountChange, i);

      if (one->forgives_all && g_strcmp0 (one->act->id, act->target) == 0)
        return TRUE;
    }
  if (!check_original (self, act, found, error))
    return FALSE;
  difference = act->pence - stands_at (self, original);
  first = safeguard_book_get_entry_act (self, original);
  head = safeguard_ledger_get_head (self->ledger, original);
  head.effective = act->moment.day;
  head.corrects = original + 1;
  for (guint i = 0; i < 2; i++)
    postings[i]
        = (SafeguardPosting){safeguard_ledger_get_posting (self->ledger, original, i).account,
                             i == 0 ? difference : -difference};
  if (!safeguard_ledger_post (self->ledger, &head, postings, 2, &entry, error))
    return FALSE;
  g_hash_table_insert (self->corrected, GUINT_TO_POINTER (original),
                       g_memdup2 (&act->pence, sizeof act->pence));
  safeguard_book_remember (self, act, entry, "correction");
  if (first != NULL)
    safeguard_book_follow_up (self, act, first, difference);
  if (first != NULL && changes_account (self, first))
    safeguard_book_adjust_account (self, act, first, difference);

  g_autofree char *dated
      = safeguard_day_number_to_text (safeguard_ledger_get_head (self->ledger, original).effective);
  g_autofree char *what = g_strdup_printf (
      "%s, %s", safeguard_book_name_subject (self, first != NULL ? first : act), dated);
  g_autofree char *when = safeguard_day_number_to_text (act->moment.day);
  g_autofree char *pence = safeguard_pence_to_text (act->pence);
  safeguard_book_except (
      self, safeguard_fund_act_get_year (act),
      safeguard_finding_about (
          act->target, safeguard_finding_new ("entry-corrected", NULL, NULL, "what", what, "when",
                                              when, "pence", pence, "reason", act->reason, NULL)));

  return TRUE;
}
