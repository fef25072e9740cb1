/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves the partnership's own staff out of the agencies in an attendance register. */
#include "safeguard-office-organisations-private.h"

#include "safeguard-own-partnership-private.h"

/* Says so once for each name. @known has the answers so far. */
static gboolean
is_staff (SafeguardOffice *self, const SafeguardYearSeat *seat, GHashTable *known)
{
  gpointer answer;

  if (g_hash_table_lookup_extended (known, seat->agency, NULL, &answer))
    return GPOINTER_TO_INT (answer);

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (NULL, seat->agency);
  gboolean is_own
      = safeguard_organisation_is_own_partnership (who, NULL, self->records->partnership);

  g_hash_table_insert (known, (char *)seat->agency, GINT_TO_POINTER (is_own));
  if (is_own)
    safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS, seat->at,
                             "'%s' is read as the partnership's own staff, so it is not counted as "
                             "an agency",
                             seat->agency);

  return is_own;
}

void
safeguard_office_leave_out_staff (SafeguardOffice *self)
{
  g_autoptr (GHashTable) known = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearMeeting, meeting, self->records->meetings)
    {
      guint n_kept = 0;

      SAFEGUARD_OFFICE_FOREACH (SafeguardYearSeat, seat, meeting->seats)
        if (!is_staff (self, seat, known))
          g_array_index (meeting->seats, SafeguardYearSeat, n_kept++) = *seat;
      g_array_set_size (meeting->seats, n_kept);
    }
}
