/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-attendance-private.h"

#include <stdlib.h>
#include <string.h>

#include "safeguard-compare-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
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
  gboolean uses_suggestion;    /* some member's minimum is the model's */
  gboolean misses_own_minimum; /* some member cannot reach a minimum that is not the model's */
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

static gboolean
is_suggestion (GListModel *citations)
{
  return safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_LOCAL) == SAFEGUARD_BASIS_MODEL;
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

      if (!is_for_body (minimum, self->body) || !is_suggestion (minimum->citations))
        continue;
      g_string_append_printf (says,
                              citations == NULL ? "%s members attend %d%% of meetings"
                                                : ", and %s members attend %d%%",
                              classes, minimum->per_cent);
      citations = minimum->citations;
    }
  if (citations != NULL && self->uses_suggestion)
    safeguard_summary_set_rule (out, rules->layers, citations, says->str, "attendance rules");
}

static void
safeguard_attendance_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardAttendanceRuling *self = SAFEGUARD_ATTENDANCE_RULING (ruling);
  const char *name = safeguard_attendance_ruling_get_name (self);
  guint below = 0;
  guint open = 0, unclear = 0;

  for (guint i = 0; i < self->seats->len; i++)
    {
      SafeguardAnswer reachable
          = safeguard_seat_attendance_get_reachable (g_ptr_array_index (self->seats, i));
      int least, most;

      safeguard_seat_attendance_get_minimums (g_ptr_array_index (self->seats, i), &least, &most);
      below += reachable == SAFEGUARD_ANSWER_NO;
      open += reachable == SAFEGUARD_ANSWER_UNDECIDED;
      unclear += reachable == SAFEGUARD_ANSWER_UNDECIDED && most > 0;
    }

  set_suggested_rule (self, out);
  safeguard_governance_add_notice (ruling, "group-name-matched", out);
  if (self->naming == SAFEGUARD_NAMING_UNLISTED)
    safeguard_summary_add_notice (out, "This group is not listed, so its members are assumed to be "
                                       "the 3 partners and anyone who attended.");

  const char *missed
      = self->misses_own_minimum ? "summary-not-attended" : "summary-below-suggested";
  g_autofree char *n = g_strdup_printf ("%u", below > 0 ? below : unclear);
  g_autofree char *all = g_strdup_printf ("%u", self->seats->len);
  g_autofree char *text
      = safeguard_phrase_fill (below > 0                              ? missed
                               : self->held + self->planned->len == 0 ? "summary-not-met"
                               : unclear > 0                          ? "summary-attendance-unclear"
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
  SafeguardAttendance *record;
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
      const char *id = safeguard_attendance_find_member (tally->record, present[i], NULL);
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

/* With no @id, it finds a minimum that applies to every member. */
static const SafeguardMinimum *
find_minimum (const SafeguardAssuranceRules *rules,
              const char *body,
              const char *id,
              gboolean is_model)
{
  for (guint i = 0; i < rules->minimums->len; i++)
    {
      const SafeguardMinimum *minimum = g_ptr_array_index (rules->minimums, i);

      if (is_for_body (minimum, body)
          && safeguard_citations_are_of_model (minimum->citations) == is_model
          && (id != NULL ? g_strv_contains ((const char *const *)minimum->of, id)
                         : minimum->of[0] == NULL))
        return minimum;
    }

  return NULL;
}

/* The partnership's own minimums come before the model's. Within each, the most specific wins.
 * @agency and @seat_class may be NULL. */
static const SafeguardMinimum *
choose_minimum (const SafeguardAssuranceRules *rules,
                const char *body,
                const char *member,
                const char *agency,
                const char *seat_class)
{
  static const char *const occasional[] = {"observer", "papers-only", "item-only", NULL};
  const char *const names[] = {member, agency, seat_class};
  gboolean is_regular = seat_class == NULL || !g_strv_contains (occasional, seat_class);
  const SafeguardMinimum *found = NULL;

  for (int is_model = FALSE; found == NULL && is_model <= TRUE; is_model++)
    {
      for (guint i = 0; found == NULL && i < G_N_ELEMENTS (names); i++)
        if (names[i] != NULL)
          found = find_minimum (rules, body, names[i], is_model);
      if (found == NULL && is_regular)
        found = find_minimum (rules, body, NULL, is_model);
    }

  return found;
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

/* The record's own terms come first, then the member's own minimum, and then the rules. */
static void
find_terms (SafeguardGovernance *governance,
            const char *body,
            const SafeguardSeatTerms *seat,
            const SafeguardSuppliedTerms *supplied,
            SafeguardSeatCount *out)
{
  const SafeguardSeat *member = safeguard_governance_find_seat (governance, seat->id, NULL);

  out->seat_class
      = supplied != NULL && supplied->seat_class != NULL ? supplied->seat_class : seat->seat_class;

  const SafeguardMinimum *minimum
      = choose_minimum (governance->assurance, body, seat->id,
                        member != NULL && member->votes ? member->agency : NULL, out->seat_class);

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
    find_possible (governance->assurance, body, out);
}

static void
count_seat (SafeguardAttendanceRuling *self, const SafeguardSeatTerms *seat, const Tally *tally)
{
  SafeguardSeatCount count
      = {.held = self->held,
         .attended = GPOINTER_TO_UINT (g_hash_table_lookup (tally->attended, seat->id))};

  find_terms (self->governance, self->body, seat,
              g_hash_table_lookup (tally->record->supplied, seat->id), &count);

  SafeguardSeatAttendance *attended = safeguard_seat_attendance_new (seat, &count, self->planned);
  GListModel *source = count.most != NULL ? count.most->citations : count.citations;
  gboolean is_suggested = is_suggestion (source);

  self->undecided = self->undecided || safeguard_seat_attendance_is_open (attended);
  self->uses_suggestion |= is_suggested;
  self->misses_own_minimum
      |= !is_suggested && safeguard_seat_attendance_get_reachable (attended) == SAFEGUARD_ANSWER_NO;
  g_ptr_array_add (self->seats, attended);
}

static gboolean
is_named (const Tally *tally, const char *id)
{
  return id != NULL
         && (g_hash_table_contains (tally->attended, id)
             || g_hash_table_contains (tally->record->supplied, id));
}

static gboolean
is_partner (const SafeguardAttendanceRuling *self, const char *id)
{
  return id != NULL
         && g_strv_contains (safeguard_actors_get_partners (self->governance->actors), id);
}

static gboolean
names_member_of (const SafeguardAttendanceRuling *self, const char *agency, const Tally *tally)
{
  for (guint i = 0; i < self->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->governance->seats, i);

      if (seat->votes && g_strcmp0 (seat->agency, agency) == 0 && is_named (tally, seat->id))
        return TRUE;
    }

  return FALSE;
}

/* Whether a member that the record never names has missed every meeting. Suggested or expired rules
 * show that only for a safeguarding partner. An agency's own row covers its members. */
static gboolean
is_expected (const SafeguardAttendanceRuling *self, const SafeguardSeat *seat, const Tally *tally)
{
  if (seat->standing != SAFEGUARD_STANDING_MEMBER || is_named (tally, seat->agency))
    return FALSE;

  return safeguard_seat_is_current (seat)
         || (seat->klass == SAFEGUARD_SEAT_STATUTORY && is_partner (self, seat->agency)
             && !names_member_of (self, seat->agency, tally));
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  return strcmp (a, b);
}

/* The agencies and the record's own members, in the order in which they first came, and then those
 * that never did. (transfer container) */
static GPtrArray *
list_others (const SafeguardAttendanceRuling *self, const Tally *tally)
{
  const char *const *partners = safeguard_actors_get_partners (self->governance->actors);
  g_autoptr (GList) listed
      = g_list_sort (g_hash_table_get_keys (tally->record->supplied), compare_ids);
  GPtrArray *ids = g_ptr_array_new ();
  gboolean is_unlisted = self->naming == SAFEGUARD_NAMING_UNLISTED;

  for (guint i = 0; is_unlisted && partners[i] != NULL; i++)
    g_ptr_array_add (ids, (gpointer)partners[i]);
  for (guint i = 0; i < tally->present->len; i++)
    if (!is_unlisted || !is_partner (self, tally->present->pdata[i]))
      g_ptr_array_add (ids, tally->present->pdata[i]);
  for (const GList *one = listed; one != NULL; one = one->next)
    if (!g_hash_table_contains (tally->attended, one->data)
        && (!is_unlisted || !is_partner (self, one->data)))
      g_ptr_array_add (ids, one->data);

  return ids;
}

/* The group's members, and then everyone else that the record names. */
static void
count_seats (SafeguardAttendanceRuling *self, const Tally *tally)
{
  const SafeguardAssuranceRules *rules = self->governance->assurance;
  g_autoptr (GPtrArray) others = list_others (self, tally);

  for (guint i = 0; i < rules->seats->len; i++)
    {
      const SafeguardSeatTerms *seat = g_ptr_array_index (rules->seats, i);

      if (safeguard_seat_terms_is_of (seat, self->body)
          && (is_named (tally, seat->id)
              || is_expected (
                  self, safeguard_governance_find_seat (self->governance, seat->id, NULL), tally)))
        count_seat (self, seat, tally);
    }
  for (guint i = 0; i < others->len; i++)
    {
      char *id = g_ptr_array_index (others, i);
      const SafeguardSeatTerms agency
          = {.id = id,
             .name = (char *)safeguard_actors_name (rules->actors, id),
             .seat_class = is_partner (self, id) ? (char *)"statutory" : NULL};

      if (safeguard_seats_find (rules, self->body, id, NULL) == NULL)
        count_seat (self, &agency, tally);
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
  Tally tally = {.record = attendance};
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
  count_seats (ruling, &tally);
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
