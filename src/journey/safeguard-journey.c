/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardJourney: the record of one child's case, and the types of activity that it covers. */
#include "safeguard-journey-private.h"

#include <string.h>

#include "safeguard-event-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-refusal-words-private.h"

/**
 * SafeguardJourney:
 *
 * One child's chronology, from first contact to case closure. It records referrals, decisions,
 * assessments, strategy discussions, conferences, plans, reviews, visits and periods of care.
 * [method@Journeys.get_events] lists the event types. You can also record any event that starts
 * or completes another of the policy's timescales.
 *
 * It is evaluated as a concern, so it has the same stages and due dates as an [class@AreaRecord]
 * with the same events. If several referrals are open, set the string `strand` in an event's
 * payload to say which one it belongs to.
 *
 * Thread safety is the same as for [class@Record].
 *
 * Since: 1.1
 */
G_DEFINE_FINAL_TYPE (SafeguardJourney, safeguard_journey, SAFEGUARD_TYPE_RECORD)

/* No child has this many events, so a longer file must be something else. */
#define MOST_EVENTS 10000

static void
safeguard_journey_finalize (GObject *object)
{
  SafeguardJourney *self = SAFEGUARD_JOURNEY (object);

  g_clear_object (&self->journeys);
  g_clear_object (&self->catalogue);
  g_free (self->id);
  g_ptr_array_unref (self->unread);
  g_array_unref (self->reports);
  g_clear_pointer (&self->notes, safeguard_journey_notes_free);

  G_OBJECT_CLASS (safeguard_journey_parent_class)->finalize (object);
}

static SafeguardRecord *
safeguard_journey_copy_as_known (SafeguardRecord *record, GDateTime *known)
{
  const SafeguardJourney *self = SAFEGUARD_JOURNEY (record);
  SafeguardJourney *copy = g_object_new (SAFEGUARD_TYPE_JOURNEY, NULL);

  copy->journeys = g_object_ref (self->journeys);
  copy->id = g_strdup (self->id);
  g_set_object (&copy->catalogue, self->catalogue);
  copy->held = self->held;
  copy->since = self->since;
  for (guint i = 0; i < self->n_copied; i++)
    copy->n_copied += safeguard_event_peek_recorded (record->events->pdata[i])
                      <= safeguard_moment_from_date_time (known).instant;
  copy->notes = self->notes != NULL ? safeguard_journey_notes_copy (self->notes) : NULL;
  for (guint i = 0; i < self->unread->len; i++)
    g_ptr_array_add (copy->unread, g_object_ref (g_ptr_array_index (self->unread, i)));

  return SAFEGUARD_RECORD (copy);
}

gboolean
safeguard_journey_check_size (SafeguardJourney *self, GError **error)
{
  if (safeguard_record_get_n_events (SAFEGUARD_RECORD (self)) + safeguard_journey_count_notes (self)
      < MOST_EVENTS)
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                       "a child's record can have at most %d events", MOST_EVENTS);

  return FALSE;
}

/* The closest match to "referral-declined" is the event for an accepted referral. */
static void
reject_type (const char *type, GError **error)
{
  static const char subject[] = "a child's record cannot have the event";
  SafeguardRefusal refusal = safeguard_refusal_read (type);
  const char *refused = safeguard_refusal_get_event (FALSE);

  if (refusal == SAFEGUARD_REFUSAL_OF_REFERRAL || refusal == SAFEGUARD_REFUSAL_OF_OTHER_REFERRAL)
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL,
                         refusal == SAFEGUARD_REFUSAL_OF_REFERRAL ? refused : NULL,
                         "%s '%.80s'; if children's social care refused a referral, use %s",
                         subject, type, refused);
  else
    safeguard_names_refuse (safeguard_step_peek_names (), type, SAFEGUARD_ERROR_UNKNOWN_EVENT,
                            subject, error);
}

static gboolean
safeguard_journey_accepts_event (SafeguardRecord *record, SafeguardEvent *event, GError **error)
{
  SafeguardJourney *self = SAFEGUARD_JOURNEY (record);
  const char *type = safeguard_event_get_event_type (event);

  /* A binding can create the object without calling our constructor. */
  g_return_val_if_fail (self->journeys != NULL, FALSE);

  if (!safeguard_journey_check_size (self, error))
    return FALSE;
  if (safeguard_step_find (type) != NULL || safeguard_journey_accepts_by_id (type)
      || safeguard_timescales_check_event (self->journeys->timescales, type, NULL, NULL))
    return TRUE;
  reject_type (type, error);

  return FALSE;
}

static SafeguardAnswer
safeguard_journey_read_danger (SafeguardRecord *record, const char *text)
{
  const SafeguardStepEntry *entry = text != NULL ? safeguard_step_find (text) : NULL;

  if (safeguard_step_is_danger (entry))
    return SAFEGUARD_ANSWER_YES;
  if (entry != NULL && entry->step == SAFEGUARD_STEP_DANGER_ENDED)
    return SAFEGUARD_ANSWER_NO;

  return SAFEGUARD_ANSWER_UNDETERMINED;
}

static void
safeguard_journey_class_init (SafeguardJourneyClass *klass)
{
  SafeguardRecordClass *record_class = (SafeguardRecordClass *)klass;

  G_OBJECT_CLASS (klass)->finalize = safeguard_journey_finalize;
  record_class->copy_as_known = safeguard_journey_copy_as_known;
  record_class->accepts_event = safeguard_journey_accepts_event;
  record_class->read_danger = safeguard_journey_read_danger;
}

static void
clear_report (gpointer report)
{
  g_free (((SafeguardJourneyReport *)report)->text);
}

static void
safeguard_journey_init (SafeguardJourney *self)
{
  self->unread = g_ptr_array_new_with_free_func (g_object_unref);
  self->reports = g_array_new (FALSE, FALSE, sizeof (SafeguardJourneyReport));
  g_array_set_clear_func (self->reports, clear_report);
}

/**
 * safeguard_journey_new:
 * @journeys: the rules of the area
 * @id: your id for the child; never use a name
 * @error: return location for an error
 *
 * Creates an empty chronology for a child.
 *
 * Errors: %SAFEGUARD_ERROR_WRONG_VALUE if @id is empty; %SAFEGUARD_ERROR_NOT_UTF8 if it is not
 * valid UTF-8.
 *
 * Returns: (transfer full): the new journey, or %NULL on error
 *
 * Since: 1.1
 */
SafeguardJourney *
safeguard_journey_new (SafeguardJourneys *journeys, const char *id, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEYS (journeys) && journeys->layers != NULL, NULL);
  g_return_val_if_fail (id != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardJourney *self;

  if (!g_utf8_validate (id, -1, NULL) || *id == '\0')
    {
      safeguard_error_set (
          error, *id == '\0' ? SAFEGUARD_ERROR_WRONG_VALUE : SAFEGUARD_ERROR_NOT_UTF8, NULL, NULL,
          "the child's id is %s", *id == '\0' ? "empty" : "not valid UTF-8");
      return NULL;
    }
  self = g_object_new (SAFEGUARD_TYPE_JOURNEY, NULL);
  self->journeys = g_object_ref (journeys);
  self->id = g_strdup (id);

  return self;
}

/**
 * safeguard_journey_get_id:
 * @self: a journey
 *
 * Gets the child's id, as passed to [ctor@Journey.new].
 *
 * Returns: (transfer none) (nullable): the id
 *
 * Since: 1.1
 */
const char *
safeguard_journey_get_id (SafeguardJourney *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY (self), NULL);

  return self->id;
}

/* --- the work that the record covers */

static const struct
{
  const char *name;
  guint32 held;
} things[] = {
    {"decisions", SAFEGUARD_HELD_DECISIONS},
    {"assessments", 1 << SAFEGUARD_CASE_KNOWS_ASSESSMENTS | 1 << SAFEGUARD_CASE_KNOWS_COMPLETIONS},
    {"begun-assessments", 1 << SAFEGUARD_CASE_KNOWS_ASSESSMENTS},
    {"enquiries", SAFEGUARD_HELD_ENQUIRIES},
    {"conferences", 1 << SAFEGUARD_CASE_KNOWS_CONFERENCES},
    {"core-groups", SAFEGUARD_HELD_CORE_GROUPS},
    {"plan-reviews", 1 << SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS},
    {"looked-after-reviews", 1 << SAFEGUARD_CASE_KNOWS_CARE_REVIEWS},
    {"earlier-looked-after-reviews", SAFEGUARD_HELD_EARLIER_REVIEWS},
    {"looked-after-visits", 1 << SAFEGUARD_CASE_KNOWS_EVERY_VISIT},
    {"latest-looked-after-visit", SAFEGUARD_HELD_LATEST_VISIT},
};

static guint32
find_kind_of_work (const char *name, GError **error)
{
  g_autoptr (SafeguardNames) names = safeguard_names_new ();

  for (guint i = 0; i < G_N_ELEMENTS (things); i++)
    if (strcmp (things[i].name, name) == 0)
      return things[i].held;
  for (guint i = 0; i < G_N_ELEMENTS (things); i++)
    safeguard_names_add (names, things[i].name, NULL);
  safeguard_names_refuse (names, name, SAFEGUARD_ERROR_WRONG_VALUE,
                          "there is no type of record called", error);

  return 0;
}

static void
keep (SafeguardJourney *self, guint32 things_held, SafeguardDayNumber since)
{
  SAFEGUARD_HOLD_RECORD (self);
  self->held = things_held;
  self->since = since;
}

/**
 * safeguard_journey_set_held:
 * @self: a journey
 * @held: (array zero-terminated=1): the types of activity that the record covers
 * @since: (nullable): the first date that the record covers, or %NULL for the whole case
 * @error: return location for an error
 *
 * Declares which types of activity the record covers. A step of any other type is reported as
 * not known rather than overdue.
 *
 * The types are "decisions", "assessments", "enquiries", "conferences", "core-groups",
 * "plan-reviews", "looked-after-reviews", "earlier-looked-after-reviews" (those before @since)
 * and "looked-after-visits". For less complete records, use "begun-assessments" and
 * "latest-looked-after-visit".
 *
 * By default, the record is assumed to cover everything. The exceptions are visits,
 * looked-after reviews and core groups. Each is treated as not covered if the record never
 * mentions it and continues past its first due date.
 *
 * Errors: %SAFEGUARD_ERROR_WRONG_VALUE if a type is not recognised.
 *
 * Returns: %TRUE on success
 *
 * Since: 1.1
 */
gboolean
safeguard_journey_set_held (SafeguardJourney *self,
                            const char *const *held,
                            const GDate *since,
                            GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEY (self) && self->journeys != NULL, FALSE);
  g_return_val_if_fail (held != NULL, FALSE);
  g_return_val_if_fail (since == NULL || g_date_valid (since), FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  /* This spare bit distinguishes an empty list from no list. */
  guint32 all = 1u << 31;

  for (guint i = 0; held[i] != NULL; i++)
    {
      guint32 one = find_kind_of_work (held[i], error);

      if (one == 0)
        return FALSE;
      all |= one;
    }
  keep (self, all, since != NULL ? safeguard_day_number_from_date (since) : 0);

  return TRUE;
}

void
safeguard_journey_add_undated (SafeguardJourney *self,
                               SafeguardDayNumber day,
                               const char *place,
                               const char *message)
{
  g_autofree char *when = safeguard_day_number_to_text (day);

  if (place != NULL)
    g_ptr_array_add (self->unread,
                     safeguard_finding_new ("sign-date-unreadable", NULL, NULL, "place", place,
                                            "reason", message, "when", when, (char *)NULL));
  else if (!self->has_undated)
    g_ptr_array_add (self->unread, safeguard_finding_new ("sign-without-date", NULL, NULL, "when",
                                                          when, (char *)NULL));
  self->has_undated = self->has_undated || place == NULL;
}

void
safeguard_journey_add_unread (SafeguardJourney *self, const char *place, const char *message)
{
  g_ptr_array_add (self->unread, safeguard_finding_new ("event-left-out", NULL, NULL, "place",
                                                        place, "reason", message, (char *)NULL));
}
