/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-ledger-inside-private.h"

#include "safeguard-funding-private.h"

#include <stdckdint.h>

static SafeguardReservation *
get (SafeguardLedger *self, guint32 number)
{
  return &g_array_index (self->reservations, SafeguardReservation, number);
}

static gboolean
require_open (SafeguardLedger *self, guint32 number, GError **error)
{
  static const char *const states[] = {"open", "posted", "voided"};

  if (get (self, number)->state == SAFEGUARD_RESERVATION_OPEN)
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_RESERVATION_SETTLED, NULL, NULL,
                       "the reservation has already been %s", states[get (self, number)->state]);

  return FALSE;
}

/* Expiry is asked of a day, and no state: an event of a later day that is recorded first must not
 * undo what an earlier one rests on. */
static gboolean
has_expired (const SafeguardReservation *reservation, SafeguardDayNumber day)
{
  return reservation->expires != 0 && reservation->expires < day;
}

static gboolean
require_unexpired (SafeguardLedger *self, guint32 number, SafeguardDayNumber day, GError **error)
{
  if (!has_expired (get (self, number), day))
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_RESERVATION_SETTLED, NULL, NULL,
                       "the reservation had expired by that date");

  return FALSE;
}

/* What is asked before every commitment is not summed up anew for each: a day has the sum of those
 * days before it that differ from it in its lowest bits alone. */
#define LAST_DAY (1 << 22)

static void
add_ending (SafeguardLedger *self, const SafeguardReservation *reservation, gint64 pence)
{
  for (guint32 day = reservation->expires; day != 0 && day < LAST_DAY; day += day & -day)
    {
      gint64 *sum = g_hash_table_lookup (self->ending, GUINT_TO_POINTER (day));

      if (sum == NULL)
        {
          sum = g_new0 (gint64, 1);
          g_hash_table_insert (self->ending, GUINT_TO_POINTER (day), sum);
        }
      *sum += pence;
    }
}

static gint64
get_ended (const SafeguardLedger *self, SafeguardDayNumber before)
{
  gint64 ended = 0;

  for (guint32 day = before > 0 ? before - 1 : 0; day != 0; day -= day & -day)
    {
      const gint64 *sum = g_hash_table_lookup (self->ending, GUINT_TO_POINTER (day));

      ended += sum != NULL ? *sum : 0;
    }

  return ended;
}

void
safeguard_ledger_copy_reservations (SafeguardLedger *self, const SafeguardLedger *other)
{
  g_array_append_vals (self->reservations, other->reservations->data, other->reservations->len);
  self->reserved = other->reserved;
  for (guint32 i = 0; i < self->reservations->len; i++)
    if (get (self, i)->state == SAFEGUARD_RESERVATION_OPEN)
      add_ending (self, get (self, i), get (self, i)->pence);
}

void
safeguard_ledger_set_reservation (SafeguardLedger *self,
                                  guint32 number,
                                  SafeguardReservationState state)
{
  SafeguardReservation *reservation = get (self, number);
  gint64 pence = state == SAFEGUARD_RESERVATION_OPEN ? reservation->pence : -reservation->pence;

  self->reserved += pence;
  add_ending (self, reservation, pence);
  reservation->state = state;
}

gboolean
safeguard_ledger_reserve (SafeguardLedger *self,
                          const SafeguardReservation *reservation,
                          guint32 *number,
                          GError **error)
{
  SafeguardReservation kept = *reservation;
  gint64 reserved;

  if (reservation->pence <= 0 || reservation->debit >= self->names->len
      || reservation->credit >= self->names->len
      || ckd_add (&reserved, self->reserved, reservation->pence))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                           "the amount to reserve is zero, negative or too large");
      return FALSE;
    }
  kept.state = SAFEGUARD_RESERVATION_OPEN;
  self->reserved = reserved;
  add_ending (self, &kept, kept.pence);
  *number = self->reservations->len;
  g_array_append_val (self->reservations, kept);

  return TRUE;
}

gboolean
safeguard_ledger_post_reservation (SafeguardLedger *self,
                                   guint32 number,
                                   const SafeguardEntryHead *head,
                                   gint64 pence,
                                   guint32 *entry,
                                   GError **error)
{
  SafeguardReservation *reservation = get (self, number);
  const SafeguardPosting postings[]
      = {{reservation->debit, pence}, {reservation->credit, pence > 0 ? -pence : 0}};

  if (!require_open (self, number, error)
      || !require_unexpired (self, number, head->effective, error))
    return FALSE;
  if (pence <= 0 || pence > reservation->pence)
    {
      g_autofree char *amount = safeguard_pence_to_text (pence);
      g_autofree char *limit = safeguard_pence_to_text (reservation->pence);

      safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                           "the amount is %s, but it must be from £0.01 to %s", amount, limit);
      return FALSE;
    }
  if (!safeguard_ledger_post (self, head, postings, G_N_ELEMENTS (postings), entry, error))
    return FALSE;
  safeguard_ledger_set_reservation (self, number, SAFEGUARD_RESERVATION_POSTED);

  return TRUE;
}

gboolean
safeguard_ledger_void_reservation (SafeguardLedger *self,
                                   guint32 number,
                                   SafeguardDayNumber day,
                                   GError **error)
{
  if (!require_open (self, number, error) || !require_unexpired (self, number, day, error))
    return FALSE;
  safeguard_ledger_set_reservation (self, number, SAFEGUARD_RESERVATION_VOIDED);

  return TRUE;
}

const SafeguardReservation *
safeguard_ledger_get_reservation (const SafeguardLedger *self, guint32 number)
{
  return &g_array_index (self->reservations, SafeguardReservation, number);
}

gint64
safeguard_ledger_get_reserved (const SafeguardLedger *self, SafeguardDayNumber day)
{
  return self->reserved - get_ended (self, day);
}
