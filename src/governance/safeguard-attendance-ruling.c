/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-attendance-private.h"

#include <stdlib.h>
#include <string.h>

#include "safeguard-compare-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-unreadable-events-private.h"

/**
 * SafeguardAttendanceRuling:
 *
 * How the seats of a body attended over a period, whether each can still meet its
 * minimum, and how many meetings it may still miss. Immutable; may be shared between
 * threads.
 *
 * Since: 1.0
 */
struct _SafeguardAttendanceRuling
{
  SafeguardRuling parent_instance;

  SafeguardGovernance *governance;
  char *body;
  SafeguardNaming naming;
  SafeguardDayNumber from;
  SafeguardDayNumber to;
  GArray *planned;     /* of SafeguardDayNumber, in order */
  GPtrArray *seats;    /* of SafeguardSeatAttendance */
  GPtrArray *findings; /* of the meetings: those that are not counted */
  guint held;
  gboolean undecided;
};

struct _SafeguardAttendanceRulingClass
{
  SafeguardRulingClass parent_class;
};

G_DEFINE_FINAL_TYPE (SafeguardAttendanceRuling, safeguard_attendance_ruling, SAFEGUARD_TYPE_RULING)

static void
safeguard_attendance_ruling_finalize (GObject *object)
{
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (object);

  g_clear_object (&self->governance);
  g_free (self->body);
  g_clear_pointer (&self->planned, g_array_unref);
  g_clear_pointer (&self->seats, g_ptr_array_unref);
  g_clear_pointer (&self->findings, g_ptr_array_unref);

  G_OBJECT_CLASS (safeguard_attendance_ruling_parent_class)->finalize (object);
}

static void
safeguard_attendance_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (ruling);

  for (guint i = 0; i < self->seats->len; i++)
    safeguard_seat_attendance_add_findings (g_ptr_array_index (self->seats, i), out);
  for (guint i = 0; i < self->findings->len; i++)
    g_ptr_array_add (out, g_object_ref (g_ptr_array_index (self->findings, i)));
  if (self->naming == SAFEGUARD_NAMING_OTHER_NAME)
    g_ptr_array_add (out,
                     safeguard_finding_new ("group-name-matched", NULL, NULL, "body",
                                            safeguard_attendance_ruling_get_name (self), NULL));
}

static void
safeguard_attendance_ruling_add_undecided (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (ruling);
  const SafeguardAssuranceRules *rules = self->governance->assurance;

  if (!self->undecided)
    return;
  if (rules->minimums_gap != NULL)
    g_ptr_array_add (out, safeguard_gaps_make (rules->gaps, rules->minimums_gap));
  else
    safeguard_gaps_add_at (rules->gaps, "governance/attendance", out);
}

const char *
safeguard_attendance_ruling_get_name (const SafeguardAttendanceRuling *self)
{
  if (self->naming == SAFEGUARD_NAMING_UNLISTED)
    return self->body;

  return safeguard_assurance_rules_body_name (
      safeguard_governance_peek_assurance (self->governance), self->body);
}

static void
safeguard_attendance_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (ruling);
  g_autofree char *from = safeguard_day_number_to_iso (self->from);
  g_autofree char *to = safeguard_day_number_to_iso (self->to);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "body", self->body);
  safeguard_json_add_text (builder, "name", safeguard_attendance_ruling_get_name (self));
  safeguard_json_add_text (builder, "from", from);
  safeguard_json_add_text (builder, "to", to);
  safeguard_json_add_integer (builder, "held", self->held);
  safeguard_json_add_integer (builder, "planned", self->planned->len);
  safeguard_json_add_items (builder, "seats", self->seats, safeguard_seat_attendance_write);
  safeguard_json_end_object (builder);
}

static gboolean
is_for_body (const SafeguardMinimum *minimum, const char *body)
{
  return minimum->bodies[0] == NULL || g_strv_contains ((const char *const *)minimum->bodies, body);
}

/* A rule that is only suggested is spelt out, because the reader has no document to find it in. */
static void
set_suggested_rule (SafeguardAttendanceRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardAssuranceRules *rules = self->governance->assurance;
  g_autoptr (GString) says = g_string_new (NULL);
  GListModel *citations = NULL;

  for (guint i = 0; i < rules->minimums->len; i++)
    {
      const SafeguardMinimum *minimum = g_ptr_array_index (rules->minimums, i);
      g_autofree char *classes = g_strjoinv (" and ", minimum->of);

      if (!is_for_body (minimum, self->body))
        continue;
      g_string_append_printf (says,
                              citations == NULL ? "%s members attend %d%% of meetings"
                                                : ", and %s members attend %d%%",
                              classes, minimum->per_cent);
      citations = minimum->citations;
    }
  if (safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL) == SAFEGUARD_BASIS_MODEL)
    safeguard_summary_set_rule (out, rules->layers, citations, says->str, "attendance rules");
}

static void
safeguard_attendance_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (ruling);
  const char *name = safeguard_attendance_ruling_get_name (self);
  guint below = 0;
  guint open = 0;

  for (guint i = 0; i < self->seats->len; i++)
    {
      SafeguardAnswer reachable
          = safeguard_seat_attendance_get_reachable (g_ptr_array_index (self->seats, i));

      below += reachable == SAFEGUARD_ANSWER_NO;
      open += reachable == SAFEGUARD_ANSWER_UNDECIDED;
    }

  set_suggested_rule (self, out);
  safeguard_governance_add_notice (ruling, "group-name-matched", out);
  if (self->naming == SAFEGUARD_NAMING_UNLISTED)
    safeguard_summary_add_notice (out, "This group is not listed, so its members are assumed to be "
                                       "the 3 partners and anyone who attended.");

  const char *missed = out->rule != NULL ? "summary-below-suggested" : "summary-not-attended";
  g_autofree char *n = g_strdup_printf ("%u", below);
  g_autofree char *all = g_strdup_printf ("%u", self->seats->len);
  g_autofree char *text
      = safeguard_phrase_fill (below > 0                              ? missed
                               : self->held + self->planned->len == 0 ? "summary-not-met"
                               : open == self->seats->len             ? "summary-attendance-open"
                                                                      : "summary-attended",
                               "name", name, "n", n, "all", all, (char *)NULL);

  out->urgency = SAFEGUARD_URGENCY_NEXT;
  out->headline = safeguard_summary_make_sentence (text);
}

static void
safeguard_attendance_ruling_class_init (SafeguardAttendanceRulingClass *klass)
{
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_attendance_ruling_finalize;
  ruling_class->add_findings = safeguard_attendance_ruling_add_findings;
  ruling_class->add_undecided = safeguard_attendance_ruling_add_undecided;
  ruling_class->summarise = safeguard_attendance_ruling_summarise;
  ruling_class->write_result = safeguard_attendance_ruling_write_result;
}

static void
safeguard_attendance_ruling_init (SafeguardAttendanceRuling *self)
{
  self->planned = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  self->seats = g_ptr_array_new_with_free_func (g_object_unref);
  self->findings = g_ptr_array_new_with_free_func (g_object_unref);
}

/* The meetings that count, one a day and hour. */
typedef struct
{
  GHashTable *attended; /* seat or agency, borrowed -> how often */
  GPtrArray *present;   /* the same ids, in the order in which they first came */
  GHashTable *days;     /* set of the moments that were decided: held or not held */
} Tally;

static void
not_counted (SafeguardAttendanceRuling *self, const char *code, const SafeguardMoment *moment)
{
  g_autofree char *when = safeguard_moment_to_text (moment);

  g_ptr_array_add (self->findings, safeguard_finding_new (code, NULL, NULL, "when", when, NULL));
}

static void
take_held (SafeguardAttendanceRuling *self, SafeguardEvent *event, Tally *tally)
{
  g_auto (GStrv) present = safeguard_attendance_read_present (event, NULL);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  self->held++;
  for (guint i = 0; present[i] != NULL; i++)
    {
      const char *id
          = safeguard_attendance_find_present (self->governance, self->body, present[i], NULL);
      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (tally->attended, id));

      if (!g_hash_table_add (seen, (gpointer)id))
        continue;
      if (n == 0)
        g_ptr_array_add (tally->present, (gpointer)id);
      g_hash_table_insert (tally->attended, (gpointer)id, GUINT_TO_POINTER (n + 1));
    }
}

static void
take_meeting (SafeguardAttendanceRuling *self, SafeguardEvent *event, Tally *tally)
{
  const SafeguardMoment *moment = safeguard_event_peek_moment (event);
  const char *type = safeguard_event_get_event_type (event);

  if (strcmp (type, "planned") == 0)
    return;
  g_hash_table_add (tally->days, GUINT_TO_POINTER (moment->day));
  if (moment->day < self->from || moment->day > self->to)
    not_counted (self, "meeting-outside-period", moment);
  else if (strcmp (type, "held") == 0)
    take_held (self, event, tally);
  else
    not_counted (self, "meeting-not-held", moment);
}

/* A meeting that was planned and has taken place, or has not, is no longer to come. */
static void
take_planned (SafeguardAttendanceRuling *self, SafeguardEvent *event, const Tally *tally)
{
  const SafeguardMoment *moment = safeguard_event_peek_moment (event);

  if (strcmp (safeguard_event_get_event_type (event), "planned") != 0
      || g_hash_table_contains (tally->days, GUINT_TO_POINTER (moment->day)))
    return;
  if (moment->day < self->from || moment->day > self->to)
    not_counted (self, "meeting-outside-period", moment);
  else
    g_array_append_val (self->planned, moment->day);
}

static const SafeguardMinimum *
find_minimum (const SafeguardAssuranceRules *rules, const char *body, const char *id)
{
  for (guint i = 0; id != NULL && i < rules->minimums->len; i++)
    {
      const SafeguardMinimum *minimum = g_ptr_array_index (rules->minimums, i);

      if (is_for_body (minimum, body) && g_strv_contains ((const char *const *)minimum->of, id))
        return minimum;
    }

  return NULL;
}

/* A seat of a class of its own may have no minimum at all, and a chair has none that is said of
 * those who represent others. */
static void
find_possible (const SafeguardAssuranceRules *rules, const char *body, SafeguardSeatCount *out)
{
  for (guint i = 0; i < rules->minimums->len; i++)
    {
      const SafeguardMinimum *minimum = g_ptr_array_index (rules->minimums, i);

      if (!is_for_body (minimum, body)
          || (minimum->of[0] != NULL && g_strcmp0 (out->seat_class, "chair") == 0))
        continue;
      if (out->seat_class == NULL
          && (out->least == NULL || minimum->per_cent < out->least->per_cent))
        out->least = minimum;
      if (out->most == NULL || minimum->per_cent > out->most->per_cent)
        out->most = minimum;
    }
}

/* What is supplied for the seat comes first, then what the documents say of the seat itself, then
 * of its class. */
static void
find_terms (const SafeguardAssuranceRules *rules,
            const char *body,
            const SafeguardSeatTerms *seat,
            const SafeguardSuppliedTerms *supplied,
            SafeguardSeatCount *out)
{
  const SafeguardMinimum *minimum = find_minimum (rules, body, seat->id);

  out->seat_class
      = supplied != NULL && supplied->seat_class != NULL ? supplied->seat_class : seat->seat_class;
  if (minimum == NULL)
    minimum = find_minimum (rules, body, out->seat_class);
  if (supplied != NULL && supplied->per_cent > 0)
    out->minimum = supplied->per_cent;
  else if (seat->per_cent > 0)
    {
      out->minimum = seat->per_cent;
      out->citations = seat->citations;
    }
  else if (minimum != NULL)
    {
      out->minimum = minimum->per_cent;
      out->citations = minimum->citations;
    }
  else
    find_possible (rules, body, out);
}

static void
count_seat (SafeguardAttendanceRuling *self,
            SafeguardAttendance *attendance,
            const SafeguardSeatTerms *seat,
            const Tally *tally)
{
  SafeguardSeatCount count
      = {.held = self->held,
         .attended = GPOINTER_TO_UINT (g_hash_table_lookup (tally->attended, seat->id))};
  SafeguardSeatAttendance *attended;

  find_terms (self->governance->assurance, self->body, seat,
              g_hash_table_lookup (attendance->supplied, seat->id), &count);
  attended = safeguard_seat_attendance_new (seat, &count, self->planned);
  self->undecided = self->undecided || safeguard_seat_attendance_is_open (attended);
  g_ptr_array_add (self->seats, attended);
}

/* A member that only the model suggests is counted once the record names it. */
static gboolean
is_expected (SafeguardAttendance *attendance, const SafeguardSeatTerms *seat)
{
  return seat->is_member
         && (g_hash_table_contains (attendance->supplied, seat->id)
             || !safeguard_seat_is_assumed (
                 safeguard_governance_find_seat (attendance->governance, seat->id, NULL)));
}

static void
count_partners (SafeguardAttendanceRuling *self,
                SafeguardAttendance *attendance,
                const Tally *tally)
{
  const char *const *partners = safeguard_actors_get_partners (self->governance->actors);

  for (guint i = 0; partners[i] != NULL; i++)
    {
      const SafeguardSeatTerms partner
          = {.id = (char *)partners[i],
             .name = (char *)safeguard_actors_name (self->governance->actors, partners[i]),
             .seat_class = (char *)"statutory"};

      count_seat (self, attendance, &partner, tally);
    }
}

/* The seats of the body, then the agencies that came and have none of their own. */
static void
count_seats (SafeguardAttendanceRuling *self, SafeguardAttendance *attendance, const Tally *tally)
{
  const SafeguardAssuranceRules *rules = self->governance->assurance;
  gboolean is_unlisted = self->naming == SAFEGUARD_NAMING_UNLISTED;

  if (is_unlisted)
    count_partners (self, attendance, tally);
  for (guint i = 0; i < rules->seats->len; i++)
    {
      const SafeguardSeatTerms *seat = g_ptr_array_index (rules->seats, i);

      if (safeguard_seat_terms_is_of (seat, self->body)
          && (is_expected (attendance, seat) || g_hash_table_contains (tally->attended, seat->id)))
        count_seat (self, attendance, seat, tally);
    }
  for (guint i = 0; i < tally->present->len; i++)
    {
      char *id = g_ptr_array_index (tally->present, i);
      const SafeguardSeatTerms agency
          = {.id = id, .name = (char *)safeguard_actors_name (rules->actors, id)};

      if (safeguard_seats_find (rules, self->body, id, NULL) == NULL
          && !(is_unlisted
               && g_strv_contains (safeguard_actors_get_partners (self->governance->actors), id)))
        count_seat (self, attendance, &agency, tally);
    }
}

/* What attendance at the body's meetings rests on: the minimums, and the body's own seats. */
static char **
list_places (const SafeguardGovernance *governance, const char *body)
{
  g_autoptr (GStrvBuilder) places = g_strv_builder_new ();

  g_strv_builder_add (places, "governance/attendance");
  safeguard_governance_add_seat_places (governance, body, places);

  return g_strv_builder_end (places);
}

/**
 * safeguard_governance_assess_attendance:
 * @self: rules of governance
 * @attendance: who came
 * @at: (nullable): the moment that the ruling speaks for; what was held later is left
 *   out
 * @error: return location for an error
 *
 * Says of each seat how it attended, what it can still reach and how many meetings it
 * may still miss. Where neither the documents nor the record say which minimum is for a
 * seat, that is undecided.
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if the record was made for the rules of
 * another area or other editions.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardAttendanceRuling *
safeguard_governance_assess_attendance (SafeguardGovernance *self,
                                        SafeguardAttendance *attendance,
                                        GDateTime *at,
                                        GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (self) && self->assurance != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_ATTENDANCE (attendance) && attendance->governance != NULL,
                        NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SAFEGUARD_HOLD_RECORD (attendance);
  SafeguardMoment moment = safeguard_moment_from_date_time (at);
  g_autoptr (GPtrArray) events = safeguard_record_list_by (SAFEGUARD_RECORD (attendance), &moment);
  g_autoptr (GPtrArray) all
      = safeguard_record_list_by (SAFEGUARD_RECORD (attendance), &SAFEGUARD_MOMENT_NONE);
  Tally tally;
  SafeguardAttendanceRuling *ruling;

  if (!safeguard_assurance_rules_check_policy (self->assurance, attendance->governance->assurance,
                                               error))
    return NULL;
  tally.attended = g_hash_table_new (g_str_hash, g_str_equal);
  tally.present = g_ptr_array_new ();
  tally.days = g_hash_table_new (NULL, NULL);
  ruling = g_object_new (SAFEGUARD_TYPE_ATTENDANCE_RULING, NULL);
  safeguard_ruling_set_up (SAFEGUARD_RULING (ruling), self->layers, moment);
  safeguard_ruling_check_unreadable (ruling, attendance);
  ruling->governance = g_object_ref (self);
  ruling->body = g_strdup (attendance->body);
  SAFEGUARD_RULING (ruling)->places = list_places (self, attendance->body);
  ruling->naming = attendance->naming;
  ruling->from = attendance->from;
  ruling->to = attendance->to;
  for (guint i = 0; i < events->len; i++)
    take_meeting (ruling, g_ptr_array_index (events, i), &tally);
  for (guint i = 0; i < all->len; i++)
    take_planned (ruling, g_ptr_array_index (all, i), &tally);
  g_array_sort (ruling->planned, safeguard_compare_days);
  count_seats (ruling, attendance, &tally);
  g_hash_table_unref (tally.attended);
  g_ptr_array_unref (tally.present);
  g_hash_table_unref (tally.days);

  return ruling;
}

/**
 * safeguard_attendance_ruling_get_seats:
 * @self: a ruling
 *
 * Gets the seats of the body, in the order of the documents.
 *
 * Returns: (transfer full): a list of [class@SeatAttendance]
 *
 * Since: 1.0
 */
GListModel *
safeguard_attendance_ruling_get_seats (SafeguardAttendanceRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ATTENDANCE_RULING (self) && self->governance != NULL, NULL);

  GPtrArray *seats = g_ptr_array_new ();

  for (guint i = 0; i < self->seats->len; i++)
    g_ptr_array_add (seats, g_object_ref (g_ptr_array_index (self->seats, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_SEAT_ATTENDANCE, seats);
}
