/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-attendance-private.h"

#include "safeguard-issue-remedy-private.h"

#include <string.h>
#include "safeguard-organisation-private.h"

/**
 * SafeguardAttendance:
 *
 * Who came to the meetings of one body over a period: events "held" (with the seats
 * that were filled, or the agencies that came: `{"present": ["chair", "police"]}`), "not-held"
 * and "planned". Which seat is of which class, or what its minimum is, may be supplied where the
 * documents do not say.
 *
 * Its thread rule is that of [class@Record].
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardAttendance, safeguard_attendance, SAFEGUARD_TYPE_RECORD)

#define OTHER_AREA "an organisation from another area"

static const char *const event_types[] = {"held", "not-held", "planned", NULL};
static const char *const classes[]
    = {"statutory", "core",     "adviser",     "lay",       "observer",
       "chair",     "co-opted", "papers-only", "item-only", NULL};

static void
supplied_free (SafeguardSuppliedTerms *supplied)
{
  g_free (supplied->seat_class);
  g_free (supplied);
}

static void
safeguard_attendance_finalize (GObject *object)
{
  SafeguardAttendance *self = SAFEGUARD_ATTENDANCE (object);

  g_clear_object (&self->governance);
  g_free (self->body);
  g_clear_pointer (&self->supplied, g_hash_table_unref);

  G_OBJECT_CLASS (safeguard_attendance_parent_class)->finalize (object);
}

static SafeguardSuppliedTerms *
supply (SafeguardAttendance *self, const char *seat)
{
  SafeguardSuppliedTerms *supplied = g_hash_table_lookup (self->supplied, seat);

  if (supplied == NULL)
    {
      supplied = g_new0 (SafeguardSuppliedTerms, 1);
      g_hash_table_insert (self->supplied, g_strdup (seat), supplied);
    }

  return supplied;
}

void
safeguard_attendance_expect (SafeguardAttendance *self, const char *seat)
{
  supply (self, seat);
}

static SafeguardAttendance *
attendance_new (SafeguardGovernance *governance,
                const char *body,
                SafeguardNaming naming,
                SafeguardDayNumber from,
                SafeguardDayNumber to)
{
  SafeguardAttendance *self = g_object_new (SAFEGUARD_TYPE_ATTENDANCE, NULL);

  self->governance = g_object_ref (governance);
  self->body = g_strdup (body);
  self->naming = naming;
  self->from = from;
  self->to = to;

  return self;
}

/* What is supplied carries no time of recording; the base carries over the events. */
static SafeguardRecord *
safeguard_attendance_copy_as_known (SafeguardRecord *record, GDateTime *known)
{
  SafeguardAttendance *self = SAFEGUARD_ATTENDANCE (record);
  SafeguardAttendance *copy
      = attendance_new (self->governance, self->body, self->naming, self->from, self->to);
  GHashTableIter iter;
  gpointer seat, terms;

  g_hash_table_iter_init (&iter, self->supplied);
  while (g_hash_table_iter_next (&iter, &seat, &terms))
    {
      SafeguardSuppliedTerms *mine = supply (copy, seat);

      mine->seat_class = g_strdup (((SafeguardSuppliedTerms *)terms)->seat_class);
      mine->per_cent = ((SafeguardSuppliedTerms *)terms)->per_cent;
    }

  return SAFEGUARD_RECORD (copy);
}

char **
safeguard_attendance_read_present (SafeguardEvent *event, GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  const SafeguardNode *payload = safeguard_event_peek_payload (event, error);

  if (payload == NULL)
    return NULL;

  g_autofree const char **present
      = safeguard_node_as_texts (safeguard_node_require (payload, "present", log), log);

  return safeguard_issue_log_check (log, error) ? g_strdupv ((char **)present) : NULL;
}

/* The only seat that an agency has in the body; NULL if it has none or several. If @voting is set,
 * only members with a vote are considered. */
static const char *
find_only_seat (const SafeguardGovernance *governance,
                const char *body,
                const char *agency,
                gboolean voting)
{
  const char *found = NULL;

  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (governance->seats, i);

      if (!safeguard_seat_is_of (seat, body) || g_strcmp0 (seat->agency, agency) != 0
          || (voting && (!seat->votes || seat->standing != SAFEGUARD_STANDING_MEMBER)))
        continue;
      if (found != NULL)
        return NULL;
      found = seat->id;
    }

  return found;
}

const char *
safeguard_attendance_find_present (const SafeguardGovernance *governance,
                                   const char *body,
                                   const char *said,
                                   GError **error)
{
  g_autoptr (GError) unknown = NULL;
  const SafeguardSeatTerms *seat
      = safeguard_seats_find (governance->assurance, body, said, &unknown);
  const char *agency;
  const char *only;

  if (seat != NULL)
    return seat->id;
  /* Many documents name the agencies of a body and not who sits for them. */
  agency = safeguard_actors_find_signer (governance->actors, said, NULL);
  if (agency == NULL)
    {
      g_propagate_error (error, g_steal_pointer (&unknown));
      return NULL;
    }
  if (safeguard_actors_find (governance->actors, agency, NULL) == NULL)
    return OTHER_AREA;
  only = find_only_seat (governance, body, agency, FALSE);
  if (only == NULL)
    only = find_only_seat (governance, body, agency, TRUE);

  return only != NULL ? only : agency;
}

/* Whether the group's members come from the area's own arrangements, and those are in force. */
static gboolean
has_own_members (const SafeguardAttendance *self)
{
  for (guint i = 0; i < self->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->governance->seats, i);

      if (safeguard_seat_is_of (seat, self->body) && safeguard_seat_is_current (seat))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_seat_is_current (const SafeguardSeat *seat)
{
  SafeguardBasis basis = safeguard_citations_get_basis (seat->citations, SAFEGUARD_BASIS_LOCAL);

  return basis != SAFEGUARD_BASIS_MODEL && basis != SAFEGUARD_BASIS_EXPIRED;
}

const char *
safeguard_attendance_find_member (SafeguardAttendance *self, const char *said, GError **error)
{
  gpointer listed;

  if (g_hash_table_lookup_extended (self->supplied, said, &listed, NULL))
    return listed;

  const char *id = safeguard_attendance_find_present (self->governance, self->body, said, error);

  if (id == NULL && !has_own_members (self))
    safeguard_error_set_remedy (error, "If this is a member of your group, first give their class "
                                       "or minimum under 'classes'.");

  return id;
}

/* Suggested or expired rules cannot show that the user's list is wrong, so any name is a member. */
static const char *
find_listed (SafeguardAttendance *self, const char *said, GError **error)
{
  gboolean is_open = !has_own_members (self);
  const char *id = safeguard_attendance_find_present (self->governance, self->body, said,
                                                      is_open ? NULL : error);

  if (id == NULL)
    return is_open && safeguard_governance_check_text (said, "member", error) ? said : NULL;

  /* Other areas' organisations share one id, but each that is listed has its own minimum. */
  return g_str_equal (id, OTHER_AREA) ? said : id;
}

static gboolean
safeguard_attendance_accepts_event (SafeguardRecord *record, SafeguardEvent *event, GError **error)
{
  SafeguardAttendance *self = SAFEGUARD_ATTENDANCE (record);
  g_auto (GStrv) present = NULL;

  g_return_val_if_fail (self->governance != NULL, FALSE);

  if (!safeguard_event_check_type (event, event_types, error))
    return FALSE;
  if (strcmp (safeguard_event_get_event_type (event), "held") != 0)
    return TRUE;
  present = safeguard_attendance_read_present (event, error);
  if (present == NULL)
    return FALSE;
  for (guint i = 0; present[i] != NULL; i++)
    if (safeguard_attendance_find_member (self, present[i], error) == NULL)
      return FALSE;

  return TRUE;
}

static void
safeguard_attendance_class_init (SafeguardAttendanceClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_attendance_finalize;
  ((SafeguardRecordClass *)klass)->copy_as_known = safeguard_attendance_copy_as_known;
  ((SafeguardRecordClass *)klass)->accepts_event = safeguard_attendance_accepts_event;
}

static void
safeguard_attendance_init (SafeguardAttendance *self)
{
  self->supplied
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)supplied_free);
}

/**
 * safeguard_attendance_new:
 * @governance: the rules that will judge it
 * @body: the id of a body, such as "executive"
 * @from: the first day of the period
 * @to: the last day of the period
 * @error: return location for an error
 *
 * Makes a record of attendance without a meeting.
 *
 * Returns: (transfer full): the record, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_BODY,
 *   %SAFEGUARD_ERROR_IMPOSSIBLE_DATE, or %SAFEGUARD_ERROR_WRONG_VALUE if the period
 *   ends before it begins
 *
 * Since: 1.0
 */
SafeguardAttendance *
safeguard_attendance_new (SafeguardGovernance *governance,
                          const char *body,
                          const GDate *from,
                          const GDate *to,
                          GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (governance) && governance->assurance != NULL,
                        NULL);
  g_return_val_if_fail (body != NULL && from != NULL && to != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardDayNumber first, last;
  SafeguardNaming naming;
  const SafeguardBody *found = safeguard_governance_match_group (governance, body, &naming, error);

  if (found == NULL || !safeguard_period_read (from, to, &first, &last, error))
    return NULL;

  return attendance_new (governance, naming == SAFEGUARD_NAMING_UNLISTED ? body : found->id, naming,
                         first, last);
}

/**
 * safeguard_attendance_get_body:
 * @self: a record of attendance
 *
 * Gets the body that met.
 *
 * Returns: (transfer none): the id of the body
 *
 * Since: 1.0
 */
const char *
safeguard_attendance_get_body (SafeguardAttendance *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ATTENDANCE (self) && self->governance != NULL, NULL);

  return self->body;
}

/**
 * safeguard_attendance_set_class:
 * @self: a record of attendance
 * @seat: a member of the group, or an agency
 * @seat_class: its class, such as "statutory" or "adviser"
 * @error: return location for an error
 *
 * Gives the class of a member, who is then expected at every meeting. If the group's members are
 * only suggested, or come from expired arrangements, @seat can be any name.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_SEAT, naming the nearest;
 * %SAFEGUARD_ERROR_WRONG_VALUE for a class that does not exist.
 *
 * Returns: %TRUE, or %FALSE with an error
 *
 * Since: 1.0
 */
gboolean
safeguard_attendance_set_class (SafeguardAttendance *self,
                                const char *seat,
                                const char *seat_class,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ATTENDANCE (self) && self->governance != NULL, FALSE);
  g_return_val_if_fail (seat != NULL && seat_class != NULL, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  SAFEGUARD_HOLD_RECORD (self);
  SafeguardSuppliedTerms *supplied;

  seat = find_listed (self, seat, error);
  if (seat == NULL)
    return FALSE;
  if (!g_strv_contains (classes, seat_class))
    {
      g_autofree char *all = g_strjoinv (", ", (char **)classes);

      safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                           "'%.40s' is not a class of member. The classes are %s", seat_class, all);
      safeguard_error_set_remedy (error, "Use one of the listed values.");
      return FALSE;
    }
  supplied = supply (self, seat);
  g_free (supplied->seat_class);
  supplied->seat_class = g_strdup (seat_class);

  return TRUE;
}

/**
 * safeguard_attendance_set_minimum:
 * @self: a record of attendance
 * @seat: a member of the group, or an agency
 * @per_cent: the minimum, from 1 to 100 per cent of the meetings
 * @error: return location for an error
 *
 * Gives the minimum attendance of a member. @seat is as for [method@Attendance.set_class].
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_SEAT, naming the nearest;
 * %SAFEGUARD_ERROR_OUT_OF_RANGE.
 *
 * Returns: %TRUE, or %FALSE with an error
 *
 * Since: 1.0
 */
gboolean
safeguard_attendance_set_minimum (SafeguardAttendance *self,
                                  const char *seat,
                                  int per_cent,
                                  GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ATTENDANCE (self) && self->governance != NULL, FALSE);
  g_return_val_if_fail (seat != NULL, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  SAFEGUARD_HOLD_RECORD (self);
  seat = find_listed (self, seat, error);
  if (seat == NULL)
    return FALSE;
  if (per_cent < 1 || per_cent > 100)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                           "the minimum attendance is %d, but it must be from 1 to 100 per cent",
                           per_cent);
      return FALSE;
    }
  supply (self, seat)->per_cent = per_cent;

  return TRUE;
}
