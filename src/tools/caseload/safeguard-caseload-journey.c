/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Converts one child in a council's files to a journey. */
#include "safeguard-caseload-private.h"

#include "safeguard-case-gather-private.h"
#include "safeguard-error-private.h"
#include "safeguard-event-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-case-concerns-private.h"
#include "safeguard-journey-private.h"
#include "safeguard-list-private.h"

typedef struct
{
  SafeguardRecord *journey;
  const SafeguardCaseRow *row;
  GError **error;
  SafeguardCasePlacement placement; /* the child's latest */
} Teller;

/* An event's details, such as its strand and its referral. */
typedef struct
{
  const char *strand;
  const char *under;
  gboolean no_plan;
  const char *placement;
} Says;

/* (transfer full) */
static SafeguardDocument *
make_payload (const Teller *self, const Says *says)
{
  static const char *const nothing[] = {NULL};
  gboolean latest = (self->row->says & SAFEGUARD_CASE_LATEST) != 0;
  gboolean is_case
      = self->row->kind == SAFEGUARD_CASE_REFERRAL && !safeguard_case_row_is_referral (self->row);
  SafeguardNode members[] = {
      {.key = "strand", .text = says->strand, .quoted = TRUE},
      {.key = "under", .text = says->under, .quoted = TRUE},
      {.key = "plan", .text = says->no_plan ? "false" : NULL},
      {.key = "placement-type", .text = says->placement, .quoted = TRUE},
      {.key = "latest", .text = latest ? "true" : NULL},
      {.key = "in-need", .text = is_case ? "true" : NULL},
  };
  SafeguardNode map = {.kind = SAFEGUARD_NODE_MAP};

  for (guint i = G_N_ELEMENTS (members); i > 0; i--)
    if (members[i - 1].text != NULL)
      {
        members[i - 1].next = map.first;
        map.first = &members[i - 1];
      }

  return safeguard_document_excerpt ("payload", &map, nothing);
}

/* Adds nothing if the date is missing. */
static gboolean
add_event (const Teller *self, const char *type, SafeguardDayNumber day, const Says *says)
{
  if (day == 0)
    return TRUE;

  g_autoptr (SafeguardDocument) payload = make_payload (self, says);
  gboolean says_more = safeguard_document_get_root (payload)->n_children > 0;
  g_autoptr (SafeguardEvent) event
      = safeguard_event_make (&(SafeguardEventParts){.type = type,
                                                     .when = safeguard_moment_from_day (day),
                                                     .payload = says_more ? NULL : "{}",
                                                     .read = payload},
                              self->error);

  return event != NULL && safeguard_record_append (self->journey, event, self->error);
}

static gboolean
add_closure (const Teller *self)
{
  const SafeguardCaseRow *row = self->row;
  g_autofree char *referral = g_strdup_printf ("referral-%u", row->episode);
  const Says says = {referral};

  return (row->says & SAFEGUARD_CASE_NO_FURTHER_ACTION) != 0
             ? add_event (self, "no-further-action", row->to != 0 ? row->to : row->from, &says)
             : add_event (self, "case-closed", row->to, &says);
}

static gboolean
add_enquiry (const Teller *self, const Says *says)
{
  const SafeguardCaseRow *row = self->row;

  return add_event (self, "section-47-enquiry-started", row->from, says)
         && (row->to != 0 || (row->says & SAFEGUARD_CASE_NOT_REQUIRED) == 0
                 ? add_event (self, "initial-conference-held", row->to, says)
                 : add_event (self, "conference-not-required", row->from, says));
}

static gboolean
add_row (const Teller *self, guint number)
{
  const SafeguardCaseRow *row = self->row;
  g_autofree char *referral = g_strdup_printf ("referral-%u", row->episode);
  g_autofree char *own = g_strdup_printf ("%u", number);
  const Says of_referral = {referral, NULL, FALSE}, begins = {own, referral, TRUE},
             plain = {NULL, NULL, FALSE}, alone = {own, NULL, FALSE};

  switch ((SafeguardCaseKind)row->kind)
    {
    case SAFEGUARD_CASE_REFERRAL:
      return add_event (self, "referral-received", row->from, &of_referral);
    case SAFEGUARD_CASE_ASSESSMENT:
      return add_event (self, "assessment-started", row->from, &of_referral)
             && add_event (self, "assessment-completed", row->to, &of_referral);
    case SAFEGUARD_CASE_NEED_PLAN:
      return add_event (self, "child-in-need-plan-began", row->from, &begins)
             && add_event (self, "child-in-need-plan-ended", row->to, &alone);
    case SAFEGUARD_CASE_ENQUIRY:
      return add_enquiry (self, &begins);
    case SAFEGUARD_CASE_MOVED_IN:
      return add_event (self, "transferred-in", row->from, &begins)
             && add_event (self, "initial-conference-held", row->from, &begins);
    case SAFEGUARD_CASE_PLAN:
      return add_event (self, "child-protection-plan-began", row->from, &begins)
             && add_event (self, "child-protection-plan-ended", row->to, &alone);
    case SAFEGUARD_CASE_PLAN_REVIEW:
      return add_event (self, "review-conference-held", row->from, &plain);
    case SAFEGUARD_CASE_CARE:
      return add_event (self, "became-looked-after", row->from, &alone)
             && add_event (self, "ceased-to-be-looked-after", row->to, &alone);
    case SAFEGUARD_CASE_CARE_REVIEW:
      return add_event (self, "looked-after-review-held", row->from, &plain);
    case SAFEGUARD_CASE_PLACEMENT:
      return add_event (self, "placement-made", row->from, &plain);
    case SAFEGUARD_CASE_VISIT:
      return add_event (self, "looked-after-child-visited", row->from,
                        &(Says){.placement = self->placement == SAFEGUARD_CASE_PLACED_WITH_PARENT
                                                 ? "parent-interim-order"
                                                 : NULL});
    case SAFEGUARD_CASE_CARE_EPISODE: /* joined to care */
      return TRUE;
    }
  g_return_val_if_reached (TRUE);
}

/* Adds the event from which an open visit counts, if the rows do not have it. */
static gboolean
add_visit (SafeguardJourney *journey,
           const GArray *rows,
           const SafeguardCaseDuty *duty,
           GError **error)
{
  const SafeguardCaseRow row = {.kind = SAFEGUARD_CASE_VISIT, .says = SAFEGUARD_CASE_LATEST};
  const SafeguardTimescaleRule *rule = safeguard_timescales_find (
      journey->journeys->timescales, safeguard_case_limit_get_timescale (duty->limit), NULL);
  gboolean is_on_plan = duty->limit >= SAFEGUARD_CASE_LIMIT_PLAN_VISIT;
  const char *type = rule == NULL ? NULL : is_on_plan ? rule->met_by[0] : rule->start.events[0];

  if (is_on_plan)
    journey->held &= ~(guint32)SAFEGUARD_HELD_NO_PLAN_VISITS;
  /* The first visit counts from the start of the plan. */
  SAFEGUARD_FOREACH_CASE_ROW (plan, rows,
                              duty->limit == SAFEGUARD_CASE_LIMIT_PLAN_VISIT
                                  ? SAFEGUARD_CASE_PLAN
                                  : SAFEGUARD_CASE_NEED_PLAN)
  if (is_on_plan && plan->from == duty->from
      && duty->due
             == safeguard_case_rules_find_due (journey->journeys->rules, duty->limit, duty->from))
    return TRUE;

  return type == NULL
         || add_event (&(Teller){SAFEGUARD_RECORD (journey), &row, error}, type, duty->from,
                       &(Says){NULL});
}

/* A case closes after the other work of that day. */
static gboolean
add_events (const SafeguardCaseload *self,
            guint32 child,
            const GArray *rows,
            SafeguardJourney *journey,
            GError **error)
{
  Teller teller
      = {SAFEGUARD_RECORD (journey), NULL, error, safeguard_case_find_placement (rows, 0)};
  gboolean ok = TRUE;

  for (guint i = 0; ok && i < rows->len; i++)
    {
      teller.row = &g_array_index (rows, SafeguardCaseRow, i);
      ok = add_row (&teller, i + 1);
    }
  SAFEGUARD_FOREACH_CASE_ROW (referral, rows, SAFEGUARD_CASE_REFERRAL)
  {
    teller.row = referral;
    ok = ok && add_closure (&teller);
  }
  journey->held |= SAFEGUARD_HELD_NO_PLAN_VISITS;
  for (guint i = 0; ok && i < self->duties->len; i++)
    {
      const SafeguardCaseDuty *duty = &g_array_index (self->duties, SafeguardCaseDuty, i);

      if (duty->child == child && duty->limit >= SAFEGUARD_CASE_LIMIT_LASTING_VISIT)
        ok = add_visit (journey, rows, duty, error);
    }

  return ok;
}

/* --- what the files cover */

static gboolean
has_care (const GArray *rows)
{
  SAFEGUARD_FOREACH_CASE_ROW (care, rows, SAFEGUARD_CASE_CARE)
  return TRUE;

  return FALSE;
}

/* The date from which the files show whether this child was assessed. As in the caseload, that
 * covers the year, earlier returns, and any referral with an empty assessment cell. */
static SafeguardDayNumber
find_first_day (const SafeguardCaseload *self, const GArray *rows)
{
  SafeguardDayNumber first = safeguard_case_year_find_april (&self->year);

  if (self->rows->since != 0)
    first = MIN (first, self->rows->since);
  SAFEGUARD_FOREACH_CASE_ROW (referral, rows, SAFEGUARD_CASE_REFERRAL)
  if ((referral->says & SAFEGUARD_CASE_NOT_ASSESSED) != 0)
    first = MIN (first, referral->from);
  /* A later date makes the record ask about the assessment, but would also hide reviews of care. */
  SAFEGUARD_FOREACH_CASE_ROW (referral, rows, SAFEGUARD_CASE_REFERRAL)
  if ((referral->says & SAFEGUARD_CASE_LOST) != 0 && !has_care (rows))
    first = MAX (first, referral->from + 1);

  return first;
}

/* Finds the kinds of duty that the files stop covering. It takes the rows before merging. */
static void
find_cut (const SafeguardCaseload *self, const GArray *rows, gboolean cut[SAFEGUARD_CASE_DUTY_N])
{
  SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N];

  /* A journey drops the duties that are cut, and would then say that nothing is due. */
  safeguard_case_rows_find_reach (self->rows, self->year.to, FALSE, reach);
  safeguard_case_rows_find_hidden (self->rows, rows, self->year.to, reach);
  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    cut[i] = reach[i] != 0;
}

static gboolean
has_lost (const GArray *rows, SafeguardCaseKind kind)
{
  SAFEGUARD_FOREACH_CASE_ROW (row, rows, kind)
  if ((row->says & SAFEGUARD_CASE_LOST) != 0)
    return TRUE;

  return FALSE;
}

/* Leaves in @cut the kinds of duty that are not known for this child. */
static void
find_uncovered (const SafeguardCaseload *self,
                guint32 child,
                const GArray *rows,
                gboolean cut[SAFEGUARD_CASE_DUTY_N])
{
  gboolean is_reviewed = FALSE;

  cut[SAFEGUARD_CASE_DUTY_ASSESSMENT]
      |= has_lost (rows, SAFEGUARD_CASE_ASSESSMENT)
         || (has_lost (rows, SAFEGUARD_CASE_REFERRAL) && has_care (rows));
  cut[SAFEGUARD_CASE_DUTY_CONFERENCE] |= has_lost (rows, SAFEGUARD_CASE_ENQUIRY);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseDuty, duty, self->duties)
    {
      if (duty->child != child)
        continue;
      is_reviewed |= duty->kind == SAFEGUARD_CASE_DUTY_CARE_REVIEW;
      if (duty->state == SAFEGUARD_CASE_STATE_RUNNING
          || duty->state == SAFEGUARD_CASE_STATE_OVERDUE)
        cut[duty->kind == SAFEGUARD_CASE_DUTY_REASSESSMENT ? SAFEGUARD_CASE_DUTY_ASSESSMENT
                                                           : duty->kind] = FALSE;
    }
  SAFEGUARD_FOREACH_CASE_ROW (care, rows, SAFEGUARD_CASE_CARE)
  cut[SAFEGUARD_CASE_DUTY_CARE_REVIEW] |= !is_reviewed;
}

static gboolean
limit_to_files (const SafeguardCaseload *self,
                const GArray *rows,
                const gboolean untold[SAFEGUARD_CASE_DUTY_N],
                SafeguardJourney *journey,
                GError **error)
{
  static const struct
  {
    const char *name;
    SafeguardCaseDutyKind duty;
  } things[SAFEGUARD_CASE_KNOWS_N] = {
      [SAFEGUARD_CASE_KNOWS_ASSESSMENTS] = {"begun-assessments", SAFEGUARD_CASE_DUTY_ASSESSMENT},
      [SAFEGUARD_CASE_KNOWS_COMPLETIONS] = {"assessments", SAFEGUARD_CASE_DUTY_ASSESSMENT},
      [SAFEGUARD_CASE_KNOWS_CONFERENCES] = {"conferences", SAFEGUARD_CASE_DUTY_CONFERENCE},
      [SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS] = {"plan-reviews", SAFEGUARD_CASE_DUTY_PLAN_REVIEW},
      [SAFEGUARD_CASE_KNOWS_CARE_REVIEWS]
      = {"looked-after-reviews", SAFEGUARD_CASE_DUTY_CARE_REVIEW},
      [SAFEGUARD_CASE_KNOWS_EVERY_VISIT] = {"looked-after-visits", SAFEGUARD_CASE_DUTY_CARE_VISIT},
  };
  g_autoptr (GPtrArray) held = g_ptr_array_new ();
  g_autoptr (GDate) since = safeguard_day_number_to_date (find_first_day (self, rows));
  SafeguardDayNumber reviews = safeguard_case_rows_find_reviews (self->rows);

  for (guint i = 0; i < SAFEGUARD_CASE_KNOWS_N; i++)
    if (safeguard_case_rows_has_fields_for (self->rows, (SafeguardCaseKnows)i)
        && !untold[things[i].duty])
      g_ptr_array_add (held, (gpointer)things[i].name);
  SAFEGUARD_FOREACH_CASE_ROW (care, rows, SAFEGUARD_CASE_CARE)
  {
    if (care->from >= reviews || (care->says & SAFEGUARD_CASE_NOT_REVIEWED) != 0)
      g_ptr_array_add (held, (gpointer) "earlier-looked-after-reviews");
    if ((care->says & SAFEGUARD_CASE_VISITS_KNOWN) != 0 && !untold[SAFEGUARD_CASE_DUTY_CARE_VISIT])
      g_ptr_array_add (held, (gpointer) "latest-looked-after-visit");
  }
  g_ptr_array_add (held, NULL);

  return safeguard_journey_set_held (journey, (const char *const *)held->pdata, since, error);
}

/**
 * safeguard_caseload_make_journey:
 * @self: a caseload
 * @child: a child ID
 * @journeys: the area's rules
 * @error: return location for an error
 *
 * Creates a record of one child's events from the files, up to the end of the reporting period.
 *
 * If @journeys has the same rules as the caseload, the record has the same due dates.
 *
 * Returns: (transfer full): the record, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_PERSON
 *
 * Since: 1.1
 */
SafeguardJourney *
safeguard_caseload_make_journey (SafeguardCaseload *self,
                                 const char *child,
                                 SafeguardJourneys *journeys,
                                 GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (child != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_JOURNEYS (journeys), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  guint place = GPOINTER_TO_UINT (g_hash_table_lookup (self->rows->places, child));
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseRow));
  g_autoptr (SafeguardJourney) journey = NULL;
  gboolean untold[SAFEGUARD_CASE_DUTY_N];

  if (place == 0)
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_UNKNOWN_PERSON, NULL, "no child in the files has that ID",
          "Check that the ID is exactly as it appears in the files.");

      safeguard_error_set_issue (error, issue);
      return NULL;
    }
  journey = safeguard_journey_new (journeys, child, error);
  if (journey == NULL
      || (self->rows->concerns != NULL
          && safeguard_case_concerns_fill_journey (self->rows->concerns, place - 1, journey)))
    return g_steal_pointer (&journey);
  for (guint i = 0; i < self->rows->rows->len; i++)
    if (g_array_index (self->rows->rows, SafeguardCaseRow, i).child == place - 1)
      g_array_append_vals (rows, &g_array_index (self->rows->rows, SafeguardCaseRow, i), 1);
  find_cut (self, rows, untold);
  if (rows->len > 0)
    safeguard_case_rows_gather (self->rows, place - 1, rows, self->year.to);
  find_uncovered (self, place - 1, rows, untold);
  if (!limit_to_files (self, rows, untold, journey, error)
      || !add_events (self, place - 1, rows, journey, error))
    return NULL;

  return g_steal_pointer (&journey);
}
