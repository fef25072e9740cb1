/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whether the files can show each measure of looked-after children or visits, and if not, why. */
#include "safeguard-case-care-private.h"
#include "safeguard-list-private.h"

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)
#define FORM(form) (1u << SAFEGUARD_CARE_##form)
#define ANY_FORM (FORM (EVERY) | FORM (LATEST) | FORM (TOTAL))

/* A measure is unreliable if it leaves out at least this many children, and over 1 in 10. */
#define MIN_LEFT_OUT 5

G_STATIC_ASSERT (SAFEGUARD_MEASURE_N <= 64);

typedef enum
{
  LAST_DATE,
  PERIOD,
  TWELVE_MONTHS,
} Reach;

static const struct
{
  SafeguardCareTopic topic;
  guint forms;        /* any of these will do */
  Reach reach;        /* of a file that has every event */
  gboolean is_asked;  /* a reader expects it from any file of looked-after children */
  const char *events; /* as in "the files have no ..." */
} needs[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_THREE_PLACEMENTS]
    = {SAFEGUARD_CARE_PLACEMENT, FORM (EVERY) | FORM (TOTAL), LAST_DATE, TRUE, "placement moves"},
    [SAFEGUARD_MEASURE_STABLE_PLACEMENTS] = {SAFEGUARD_CARE_PLACEMENT, FORM (EVERY) | FORM (LATEST),
                                             LAST_DATE, TRUE, "placement start dates"},
    [SAFEGUARD_MEASURE_HEALTH_ASSESSED]
    = {SAFEGUARD_CARE_HEALTH, ANY_FORM, TWELVE_MONTHS, TRUE, "health assessments"},
    [SAFEGUARD_MEASURE_TEETH_CHECKED]
    = {SAFEGUARD_CARE_DENTAL, ANY_FORM, TWELVE_MONTHS, TRUE, "dental checks"},
    [SAFEGUARD_MEASURE_WENT_MISSING]
    = {SAFEGUARD_CARE_MISSING, FORM (EVERY), PERIOD, TRUE, "dates of missing incidents"},
    [SAFEGUARD_MEASURE_WENT_AWAY]
    = {SAFEGUARD_CARE_AWAY, FORM (EVERY), PERIOD, FALSE, "dates of absences without authorisation"},
    [SAFEGUARD_MEASURE_RECENTLY_MISSING] = {SAFEGUARD_CARE_MISSING, FORM (EVERY) | FORM (TOTAL),
                                            TWELVE_MONTHS, FALSE, "missing incidents"},
    [SAFEGUARD_MEASURE_RECENTLY_AWAY] = {SAFEGUARD_CARE_AWAY, FORM (EVERY) | FORM (TOTAL),
                                         TWELVE_MONTHS, FALSE, "absences without authorisation"},
    [SAFEGUARD_MEASURE_PLAN_VISITS] = {SAFEGUARD_CARE_PLAN_VISIT, FORM (EVERY) | FORM (LATEST),
                                       LAST_DATE, FALSE, "visits to children on protection plans"},
    [SAFEGUARD_MEASURE_NEED_VISITS] = {SAFEGUARD_CARE_NEED_VISIT, FORM (EVERY) | FORM (LATEST),
                                       LAST_DATE, FALSE, "visits to children in need"},
};

static SafeguardMeasureScope make_unknown (gboolean is_expected, const char *format, ...)
    G_GNUC_PRINTF (2, 3);

static SafeguardMeasureScope
make_unknown (gboolean is_expected, const char *format, ...)
{
  SafeguardMeasureScope scope = {.status = SAFEGUARD_SCOPE_NOT_KNOWN, .is_expected = is_expected};
  va_list arguments;

  va_start (arguments, format);
  g_vsnprintf (scope.reason, sizeof scope.reason, format, arguments);
  va_end (arguments);

  return scope;
}

static SafeguardMeasureScope
make_known (const SafeguardCaseYear *period)
{
  return (SafeguardMeasureScope){
      .status = SAFEGUARD_SCOPE_KNOWN, .dates = *period, .is_expected = TRUE};
}

static gboolean
has_events (const SafeguardCaseRows *rows, SafeguardMeasureKind kind)
{
  for (guint form = 0; form < SAFEGUARD_CARE_N_FORMS; form++)
    if ((needs[kind].forms >> form & 1) != 0
        && safeguard_care_has_form (rows, needs[kind].topic, form))
      return TRUE;

  return FALSE;
}

static SafeguardMeasureScope
check_dates (const SafeguardCaseRows *rows,
             SafeguardMeasureKind kind,
             const SafeguardCaseYear *period)
{
  SafeguardDayNumber first = needs[kind].reach == LAST_DATE ? period->to
                             : needs[kind].reach == PERIOD
                                 ? period->from
                                 : safeguard_case_find_year_before (period->to + 1);

  for (guint form = 0; form < SAFEGUARD_CARE_N_FORMS; form++)
    {
      SafeguardDayNumber since
          = safeguard_care_covered_since (rows, needs[kind].topic, form, period->to);

      if ((needs[kind].forms >> form & 1) != 0 && since != 0
          && (form != SAFEGUARD_CARE_EVERY || since <= first))
        return make_known (period);
    }

  g_autofree char *from = safeguard_day_number_to_text (first);
  g_autofree char *to = safeguard_day_number_to_text (period->to);
  const char *events = needs[kind].events;
  SafeguardMeasureScope scope;

  if (!safeguard_care_has_form (rows, needs[kind].topic, SAFEGUARD_CARE_EVERY))
    scope = make_unknown (TRUE, "the files show %s only as at their own date, which is not %s",
                          events, to);
  else if (first == period->to)
    scope = make_unknown (TRUE, "the files do not cover %s up to %s", events, to);
  else
    scope = make_unknown (TRUE, "the files do not cover %s from %s to %s", events, from, to);
  scope.lacks_dates = TRUE;

  return scope;
}

/* The files must also have all the children that the measure counts. */
static SafeguardMeasureScope
check_children (const SafeguardCaseRows *rows,
                SafeguardCaseEvent event,
                const SafeguardCaseYear *period)
{
  g_autofree char *reason = safeguard_case_rows_explain_cover (rows, event, period);

  return reason != NULL ? make_unknown (TRUE, "%s", reason) : make_known (period);
}

/* As its activity count, a list is still useful if the files cover only part of the period. */
static SafeguardMeasureScope
find_list_scope (const SafeguardCaseRows *rows,
                 SafeguardMeasureKind kind,
                 const SafeguardCaseYear *period)
{
  SafeguardCaseEvent event = kind == SAFEGUARD_MEASURE_CARE_STARTED
                                 ? SAFEGUARD_CASE_EVENT_CARE_STARTS
                                 : SAFEGUARD_CASE_EVENT_CARE_ENDS;
  SafeguardMeasureScope scope = check_children (rows, event, period);

  scope.is_expected = FALSE;
  if (safeguard_case_rows_cover (rows, event, period) == SAFEGUARD_COVERED_IN_PART)
    {
      scope.status = SAFEGUARD_SCOPE_IN_PART;
      scope.dates = *period;
    }

  return scope;
}

static SafeguardMeasureScope
find_visits_scope (const SafeguardCaseRows *rows,
                   SafeguardMeasureKind kind,
                   const SafeguardCaseYear *period)
{
  guint64 column = kind == SAFEGUARD_MEASURE_PLAN_VISITS ? BIT (PLAN_VISIT) : BIT (NEED_VISIT);

  if (!has_events (rows, kind))
    return make_unknown ((rows->fields & column) != 0, "the files have no %s", needs[kind].events);
  if (kind == SAFEGUARD_MEASURE_PLAN_VISITS && (rows->fields & BIT (PLAN)) == 0)
    return make_unknown (TRUE, "the files have no child protection plans");
  if (kind == SAFEGUARD_MEASURE_NEED_VISITS
      && (rows->fields & (BIT (NEED_PLAN) | BIT (CASE_STATUS))) == 0)
    return make_unknown (TRUE,
                         "the files have no case status to show who is on a child in need plan");

  return check_dates (rows, kind, period);
}

SafeguardMeasureScope
safeguard_care_find_scope (const SafeguardCaseRows *rows,
                           SafeguardMeasureKind kind,
                           const SafeguardCaseYear *period)
{
  if (safeguard_care_is_visits (kind))
    return find_visits_scope (rows, kind, period);
  if ((rows->fields & (BIT (CARE) | BIT (CARE_EPISODE))) == 0)
    return make_unknown (!safeguard_care_is_list (kind) && has_events (rows, kind),
                         "the files have no periods of care");
  if (safeguard_care_is_list (kind))
    return find_list_scope (rows, kind, period);
  if (!has_events (rows, kind))
    return make_unknown (needs[kind].is_asked, "the files have no %s", needs[kind].events);

  SafeguardMeasureScope scope = check_dates (rows, kind, period);

  if (scope.status == SAFEGUARD_SCOPE_KNOWN && needs[kind].reach == PERIOD)
    return check_children (rows, SAFEGUARD_CASE_EVENT_CARE_ENDS, period);

  return scope;
}

SafeguardCovered
safeguard_care_cover_incidents (const SafeguardCaseRows *rows,
                                SafeguardCareTopic topic,
                                const SafeguardCaseYear *period)
{
  SafeguardMeasureKind kind
      = topic == SAFEGUARD_CARE_AWAY ? SAFEGUARD_MEASURE_WENT_AWAY : SAFEGUARD_MEASURE_WENT_MISSING;

  return safeguard_care_find_scope (rows, kind, period).status == SAFEGUARD_SCOPE_KNOWN
             ? safeguard_case_rows_cover (rows, SAFEGUARD_CASE_EVENT_CARE_ENDS, period)
             : SAFEGUARD_COVERED_NOT;
}

/* --- measures that leave out too many children */

/* The children who are left out are not typical. For example, one year's return shows the length of
 * care only for children who have not moved, so it would show nearly everyone as stable. */
static gboolean
is_unreliable (const GArray *tallies, guint kind)
{
  guint64 left_out = 0, counted = 0;

  for (guint i = 0; i < tallies->len; i++)
    {
      left_out += g_array_index (tallies, SafeguardTally, i).left_out[kind];
      counted += g_array_index (tallies, SafeguardTally, i).denominators[kind];
    }

  return left_out > 0 && (counted == 0 || (left_out >= MIN_LEFT_OUT && left_out * 9 > counted));
}

guint64
safeguard_care_clear_unreliable (GArray *tallies, SafeguardCaseCounting *counting)
{
  guint64 cleared = 0;

  /* Visits are not included, because a child who has not been seen must stay on the list. */
  for (guint kind = SAFEGUARD_MEASURE_THREE_PLACEMENTS; kind < SAFEGUARD_MEASURE_PLAN_VISITS;
       kind++)
    {
      if (!is_unreliable (tallies, kind))
        continue;
      cleared |= G_GUINT64_CONSTANT (1) << kind;
      SAFEGUARD_ARRAY_FOREACH (SafeguardTally, tally, tallies)
        tally->numerators[kind] = tally->denominators[kind] = tally->left_out[kind] = 0;
      if (counting != NULL && counting->found[kind] != NULL)
        g_array_set_size (counting->found[kind], 0);
    }

  return cleared;
}

SafeguardMeasureScope
safeguard_care_describe_unreliable (SafeguardMeasureKind kind)
{
  if (kind == SAFEGUARD_MEASURE_STABLE_PLACEMENTS)
    return make_unknown (
        TRUE, "the files lack a date of birth or 30 months of placements for too many children");
  if (kind == SAFEGUARD_MEASURE_THREE_PLACEMENTS)
    return make_unknown (TRUE, "the files lack 12 months of placements for too many children");

  return make_unknown (TRUE, "the files do not show %s for enough of the children",
                       needs[kind].events);
}
