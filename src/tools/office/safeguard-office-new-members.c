/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Removes a new member's absences from the meetings that were held before it joined. */
#include "safeguard-office-stored-readers-private.h"

#include "safeguard-partnership-private.h"
#include "safeguard-roster-private.h"

static void
add_partnership (SafeguardAreaRecord *record, GPtrArray *partnerships)
{
  /* A record that cannot be evaluated has already been reported. */
  g_autoptr (SafeguardResult) result = safeguard_office_evaluate_stored (record, NULL);
  const GPtrArray *parts = result != NULL ? SAFEGUARD_RULING (result)->parts : NULL;

  for (guint i = 0; parts != NULL && i < parts->len; i++)
    if (SAFEGUARD_IS_PARTNERSHIP_RULING (parts->pdata[i]))
      g_ptr_array_add (partnerships,
                       g_object_ref (SAFEGUARD_PARTNERSHIP_RULING (parts->pdata[i])->partnership));
}

/* A mark for "housing" may be for any organisation that acts as that agency. */
static gboolean
is_about (const SafeguardActors *actors, const SafeguardTenure *term, const SafeguardYearSeat *seat)
{
  if (term->kind != SAFEGUARD_TERM_ORGANISATION
      || safeguard_actors_is_partner (actors, seat->actor))
    return FALSE;

  g_autoptr (SafeguardOrganisation) marked = safeguard_organisation_resolve (actors, seat->agency);
  g_autoptr (SafeguardOrganisation) member = safeguard_organisation_resolve (actors, term->who);

  return g_str_equal (marked->key, member->key)
         || ((marked->is_general || safeguard_organisation_is_actor (marked))
             && g_str_equal (term->place, seat->actor));
}

/* Returns 0 if the agency of @seat counts all year. */
static SafeguardDayNumber
find_joining (const GPtrArray *partnerships, const SafeguardYearSeat *seat)
{
  const SafeguardTenure *first = NULL;

  for (guint i = 0; i < partnerships->len; i++)
    {
      const SafeguardPartnership *partnership = partnerships->pdata[i];

      for (guint j = 0; j < partnership->terms->len; j++)
        {
          const SafeguardTenure *term = partnership->terms->pdata[j];

          if ((first == NULL || term->from < first->from)
              && is_about (partnership->governance->actors, term, seat))
            first = term;
        }
    }

  return first != NULL && first->succeeds == NULL ? first->from : 0;
}

/* A mark in a register has no actor, and is left as someone wrote it. */
static gboolean
is_before_joining (GHashTable *joined,
                   const SafeguardYearMeeting *meeting,
                   const SafeguardYearSeat *seat)
{
  return seat->actor != NULL
         && meeting->day < GPOINTER_TO_UINT (g_hash_table_lookup (joined, seat->agency));
}

void
safeguard_office_excuse_new_members (SafeguardOffice *self)
{
  g_autoptr (GPtrArray) partnerships = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GHashTable) joined = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->records->counted)
    if (self->records->meetings->len > 0
        && g_str_equal (safeguard_area_record_get_kind (stored->record), "partnership"))
      add_partnership (stored->record, partnerships);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->records->meetings)
    SAFEGUARD_ARRAY_FOREACH (SafeguardYearSeat, seat, meeting->seats)
      {
        if (seat->actor != NULL && !g_hash_table_contains (joined, seat->agency))
          g_hash_table_insert (joined, (char *)seat->agency,
                               GUINT_TO_POINTER (find_joining (partnerships, seat)));
        /* An agency that was already attending as a member is not new. */
        if (seat->presence != SAFEGUARD_YEAR_PRESENCE_ABSENT
            && is_before_joining (joined, meeting, seat))
          g_hash_table_insert (joined, (char *)seat->agency, NULL);
      }
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->records->meetings)
    for (guint i = meeting->seats->len; i-- > 0;)
      if (is_before_joining (joined, meeting,
                             &g_array_index (meeting->seats, SafeguardYearSeat, i)))
        g_array_remove_index (meeting->seats, i);
}
