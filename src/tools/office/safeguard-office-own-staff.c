/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves the partnership's own staff and independent members out of the agencies in a register. */
#include "safeguard-office-organisations-private.h"

#include "safeguard-own-partnership-private.h"

typedef enum
{
  ATTENDS_FOR_AGENCY,
  ATTENDS_AS_STAFF,
  ATTENDS_AS_INDEPENDENT,
} Capacity;

gboolean
safeguard_office_is_independent_post (const char *title)
{
  return safeguard_office_mentions ("independent-role", title)
         || safeguard_office_mentions ("independent-post", title);
}

/* An agency can have its own lay member, as in "Lay member, NHS trust". */
static gboolean
is_independent (const char *name)
{
  return (safeguard_office_is_independent_post (name)
          && !safeguard_office_mentions ("employer", name))
         || g_ascii_strcasecmp (name, "independent") == 0;
}

/* Reports each name that is not an agency once. @known has the answers so far. */
static Capacity
find_capacity (SafeguardOffice *self, const SafeguardYearSeat *seat, GHashTable *known)
{
  gpointer answer;

  if (g_hash_table_lookup_extended (known, seat->agency, NULL, &answer))
    return GPOINTER_TO_UINT (answer);

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (NULL, seat->agency);
  Capacity capacity
      = safeguard_organisation_is_own_partnership (who, NULL, self->records->partnership)
            ? ATTENDS_AS_STAFF
        : is_independent (seat->agency) ? ATTENDS_AS_INDEPENDENT
                                        : ATTENDS_FOR_AGENCY;

  g_hash_table_insert (known, (char *)seat->agency, GUINT_TO_POINTER (capacity));
  if (capacity == ATTENDS_AS_STAFF)
    safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS, seat->at,
                             "'%s' is read as the partnership's own staff, so it is not counted as "
                             "an agency",
                             seat->agency);
  else if (capacity == ATTENDS_AS_INDEPENDENT)
    safeguard_office_remark (
        self, SAFEGUARD_YEAR_REMARK_READ_AS, seat->at,
        "an independent chair, scrutineer or lay member is not counted as an agency");

  return capacity;
}

void
safeguard_office_leave_out_staff (SafeguardOffice *self)
{
  g_autoptr (GHashTable) known = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->records->meetings)
    {
      guint n_kept = 0;

      meeting->independent_seats = g_array_new (FALSE, FALSE, sizeof (SafeguardYearSeat));
      SAFEGUARD_ARRAY_FOREACH (SafeguardYearSeat, seat, meeting->seats)
        {
          Capacity capacity = find_capacity (self, seat, known);

          if (capacity == ATTENDS_FOR_AGENCY)
            g_array_index (meeting->seats, SafeguardYearSeat, n_kept++) = *seat;
          else if (capacity == ATTENDS_AS_INDEPENDENT)
            g_array_append_vals (meeting->independent_seats, seat, 1);
        }
      g_array_set_size (meeting->seats, n_kept);
    }
}
