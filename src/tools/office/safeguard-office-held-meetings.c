/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Passes the meetings in a business unit's sheets to its partnership's record. */
#include "safeguard-office-stored-readers-private.h"

#include "links/safeguard-links-private.h"
#include "safeguard-error-parts-private.h"

/* A list of dates may be only a plan, and apologies are sent in advance, so neither ends a task. */
static gboolean
was_attended (const SafeguardYearMeeting *meeting)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearSeat, seat, meeting->seats)
    if (seat->presence == SAFEGUARD_YEAR_PRESENCE_CAME
        || seat->presence == SAFEGUARD_YEAR_PRESENCE_DEPUTY)
      return TRUE;

  return FALSE;
}

void
safeguard_office_pass_on_meetings (SafeguardOffice *self, const GArray *loaded)
{
  g_autoptr (GArray) held = g_array_new (FALSE, FALSE, sizeof (SafeguardHeldMeeting));

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->records->meetings)
    if (meeting->record == NULL && meeting->group != NULL && !meeting->is_cancelled
        && meeting->day > SAFEGUARD_SOME_DAY && was_attended (meeting))
      g_array_append_vals (held, &(SafeguardHeldMeeting){meeting->group, meeting->day}, 1);
  SAFEGUARD_ARRAY_FOREACH (SafeguardLoadedRecord, one, loaded)
    {
      g_autoptr (GError) error = NULL;

      if (g_str_equal (safeguard_area_record_get_kind (one->record), "partnership")
          && !safeguard_partnership_add_held_meetings (one->record, held, &error))
        safeguard_office_remark (
            self, SAFEGUARD_YEAR_REMARK_FAULT, (SafeguardCellPlace){one->file},
            "the meetings in the sheets are not all counted in its duties (%s)",
            safeguard_error_remove_tags (error));
    }
}
