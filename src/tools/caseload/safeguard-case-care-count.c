/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts one child in the measures of looked-after children. */
#include "safeguard-case-care-private.h"

#include "safeguard-ledger-private.h"

#define FOREACH_PERIOD_OF_CARE(care, self)                                                         \
  SAFEGUARD_FOREACH_CASE_ROW (care, (self)->rows, SAFEGUARD_CASE_CARE)                             \
  if ((care->says & SAFEGUARD_CASE_SHORT_BREAKS) == 0)

void
safeguard_care_counter_init (SafeguardCareCounter *self,
                             const SafeguardCaseRows *all,
                             const SafeguardCaseYear *period,
                             SafeguardCaseCounting *counting)
{
  *self = (SafeguardCareCounter){.all = all,
                                 .period = *period,
                                 .year
                                 = {safeguard_case_find_year_before (period->to + 1), period->to},
                                 .counting = counting};
  for (guint topic = 0; topic < SAFEGUARD_CARE_N_TOPICS; topic++)
    self->since[topic]
        = safeguard_care_covered_since (all, topic, SAFEGUARD_CARE_EVERY, period->to);
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    if (safeguard_care_is_measure (kind) && !safeguard_care_is_band (kind)
        && safeguard_care_find_scope (all, kind, period).status != SAFEGUARD_SCOPE_NOT_KNOWN)
      self->known |= G_GUINT64_CONSTANT (1) << kind;
}

void
safeguard_care_add (SafeguardCareCounter *self,
                    SafeguardMeasureKind kind,
                    SafeguardCaseCounted counted)
{
  counted.child = self->child;
  if (!safeguard_care_is_list (kind))
    safeguard_tally_count (self->tally, kind, counted.hit);
  if (self->counting != NULL && self->counting->found[kind] != NULL)
    g_array_append_val (self->counting->found[kind], counted);
}

static SafeguardCareRange
get_records (const SafeguardCareCounter *self, SafeguardCareTopic topic, SafeguardCareForm form)
{
  return safeguard_care_get_records (self->all, self->child, topic, form);
}

static const SafeguardCaseChild *
get_child (const SafeguardCareCounter *self)
{
  return &g_array_index (self->all->children, SafeguardCaseChild, self->child);
}

/* The date of birth must be known. */
static gboolean
is_under (const SafeguardCareCounter *self, guint years)
{
  return safeguard_case_add_months (get_child (self)->birth, 12 * years) > self->period.to;
}

/* Both the first and last dates count, so care from 1 April has lasted 12 months on 31 March. */
static gboolean
has_lasted (const SafeguardCareCounter *self, SafeguardDayNumber from, guint months)
{
  return safeguard_case_add_months (from, months) <= self->period.to + 1;
}

static gboolean
has_every_event (const SafeguardCareCounter *self,
                 SafeguardCareTopic topic,
                 SafeguardDayNumber since)
{
  return self->since[topic] != 0 && self->since[topic] <= since;
}

/* Finds a file's own total for the 12 months. Returns FALSE if there is none, or two disagree. */
static gboolean
find_total (const SafeguardCareCounter *self, SafeguardCareTopic topic, guint *total)
{
  SafeguardCareRange records = get_records (self, topic, SAFEGUARD_CARE_TOTAL);
  gboolean found = FALSE;

  SAFEGUARD_FOREACH_CARE_RECORD (record, records)
  {
    if (!safeguard_care_is_current (self->all, record, self->period.to))
      continue;
    if (found && *total != record->value)
      return FALSE;
    *total = record->value;
    found = TRUE;
  }

  return found;
}

gboolean
safeguard_care_find_latest (const SafeguardCareCounter *self,
                            SafeguardCareTopic topic,
                            SafeguardDayNumber since,
                            SafeguardDayNumber *latest)
{
  SafeguardCareRange every = get_records (self, topic, SAFEGUARD_CARE_EVERY);
  SafeguardCareRange listed = get_records (self, topic, SAFEGUARD_CARE_LATEST);
  gboolean is_known = has_every_event (self, topic, since);

  *latest = 0;
  SAFEGUARD_FOREACH_CARE_RECORD (record, every)
  if (record->from <= self->period.to)
    *latest = record->from;
  /* A later date hides the one that was the latest at the end of the period. */
  SAFEGUARD_FOREACH_CARE_RECORD (record, listed)
  if (record->from <= self->period.to)
    {
      *latest = MAX (*latest, record->from);
      is_known |= safeguard_care_is_current (self->all, record, self->period.to);
    }

  return is_known;
}

/* --- periods of care */

static gboolean
has_known_start (const SafeguardCaseRow *care)
{
  return (care->says & SAFEGUARD_CASE_LATEST) == 0;
}

static gboolean
overlaps (SafeguardDayNumber from, SafeguardDayNumber to, const SafeguardCaseYear *dates)
{
  return from <= dates->to && (to == 0 || to >= dates->from);
}

const SafeguardCaseRow *
safeguard_care_find_open (const SafeguardCareCounter *self, SafeguardCaseKind kind)
{
  SAFEGUARD_FOREACH_CASE_ROW (row, self->rows, kind)
  if (row->to == 0
      && (kind != SAFEGUARD_CASE_CARE || (row->says & SAFEGUARD_CASE_SHORT_BREAKS) == 0))
    return row;

  return NULL;
}

const SafeguardCaseRow *
safeguard_care_find_started (const SafeguardCareCounter *self)
{
  FOREACH_PERIOD_OF_CARE (care, self)
  if (has_known_start (care) && safeguard_case_year_has (&self->period, care->from))
    return care;

  return NULL;
}

const SafeguardCaseRow *
safeguard_care_find_ended (const SafeguardCareCounter *self)
{
  /* Care that is only in an earlier return or list is cut off at that file's date. It is not known
   * whether or when it ceased. */
  SafeguardDayNumber cut_off
      = self->is_lost ? safeguard_financial_year_end (get_child (self)->told) : 0;
  const SafeguardCaseRow *found = NULL;

  FOREACH_PERIOD_OF_CARE (care, self)
  if (care->to != cut_off && (care->says & SAFEGUARD_CASE_LOST) == 0
      && safeguard_case_year_has (&self->period, care->to))
    found = care;

  return found;
}

/* --- placements */

static gboolean
is_during (const SafeguardCareCounter *self,
           const SafeguardCareRecord *record,
           const SafeguardCaseRow *care)
{
  return record->from >= care->from
         && (care->to != 0 ? record->from < care->to : record->from <= self->period.to);
}

/* Counts the placements in the 12 months. Returns FALSE if there may have been more. */
static gboolean
count_placements (const SafeguardCareCounter *self, const SafeguardCaseRow *open, guint *n)
{
  SafeguardCareRange records = get_records (self, SAFEGUARD_CARE_PLACEMENT, SAFEGUARD_CARE_EVERY);
  gboolean is_whole = has_every_event (self, SAFEGUARD_CARE_PLACEMENT, self->year.from);

  *n = 0;
  if (records.first == records.end || self->since[SAFEGUARD_CARE_PLACEMENT] == 0)
    return FALSE;
  is_whole |= MAX (open->from, records.first->from) <= self->year.from;
  FOREACH_PERIOD_OF_CARE (care, self)
  if (overlaps (care->from, care->to, &self->year))
    {
      (*n)++;
      SAFEGUARD_FOREACH_CARE_RECORD (record, records)
      if (is_during (self, record, care) && record->from > care->from
          && record->from >= self->year.from)
        {
          *n += (record->value & SAFEGUARD_CARE_NEW_CARER) != 0 ? 1 : 0;
          is_whole &= (record->value & SAFEGUARD_CARE_NO_REASON) == 0;
        }
    }

  return is_whole;
}

static gboolean
count_three_placements (SafeguardCareCounter *self,
                        SafeguardMeasureKind kind,
                        const SafeguardCaseRow *care)
{
  guint n, total = 0;

  if (!count_placements (self, care, &n))
    {
      /* A looked-after child has at least one placement, so a total of 0 was not filled in. */
      if (find_total (self, SAFEGUARD_CARE_PLACEMENT, &total) && total > 0)
        n = MAX (n, total);
      else if (n < 3)
        return FALSE;
    }
  safeguard_care_add (self, kind,
                      (SafeguardCaseCounted){.hit = n >= 3,
                                             .from = has_known_start (care) ? care->from : 0,
                                             .number = n});

  return TRUE;
}

/* Finds the date from which the child has lived with the same carer. For a child who is placed for
 * adoption, this includes the previous placement. Returns FALSE if it may have been earlier. */
static gboolean
find_carer_since (const SafeguardCareCounter *self,
                  const SafeguardCaseRow *care,
                  SafeguardDayNumber *since)
{
  SafeguardCareRange records = get_records (self, SAFEGUARD_CARE_PLACEMENT, SAFEGUARD_CARE_EVERY);
  gboolean may_be_adopted = TRUE;

  *since = 0;
  for (const SafeguardCareRecord *next = records.end;
       next != records.first && self->since[SAFEGUARD_CARE_PLACEMENT] != 0; next--)
    {
      const SafeguardCareRecord *record = next - 1;

      if (!is_during (self, record, care))
        continue;
      *since = record->from;
      if (record->from == care->from)
        return TRUE;
      if ((record->value & SAFEGUARD_CARE_NO_REASON) != 0)
        return FALSE;
      if ((record->value & SAFEGUARD_CARE_NEW_CARER) == 0)
        continue;
      if (!may_be_adopted || (record->value & SAFEGUARD_CARE_FOR_ADOPTION) == 0)
        return TRUE;
      may_be_adopted = FALSE;
    }
  records = get_records (self, SAFEGUARD_CARE_PLACEMENT, SAFEGUARD_CARE_LATEST);
  if (records.first == records.end)
    return FALSE;

  const SafeguardCareRecord *latest = records.end - 1;

  if (latest->from > self->period.to
      || !safeguard_care_is_current (self->all, latest, self->period.to)
      || (*since != 0 && *since < latest->from))
    return FALSE;
  *since = latest->from;

  return (latest->value & SAFEGUARD_CARE_FOR_ADOPTION) == 0;
}

static gboolean
count_stability (SafeguardCareCounter *self,
                 SafeguardMeasureKind kind,
                 const SafeguardCaseRow *care)
{
  gboolean has_birth = get_child (self)->birth != 0;
  SafeguardDayNumber since;

  if (has_birth && !is_under (self, 16))
    return TRUE;
  if (!has_lasted (self, care->from, 30))
    return has_known_start (care);

  gboolean is_exact = find_carer_since (self, care, &since);
  gboolean is_stable = since != 0 && has_lasted (self, since, 24);

  if (!has_birth || (!is_exact && !is_stable))
    return FALSE;
  safeguard_care_add (self, kind,
                      (SafeguardCaseCounted){.hit = is_stable,
                                             .from = has_known_start (care) ? care->from : 0,
                                             .done = since});

  return TRUE;
}

/* --- health */

/* A child under 5 needs an assessment in each half of the year. A list has only the latest one, so
 * the first half can be checked only if the files have every assessment. */
static gboolean
had_two_assessments (const SafeguardCareCounter *self, SafeguardDayNumber latest)
{
  SafeguardDayNumber middle = safeguard_case_add_months (self->year.from, 6);
  SafeguardCareRange records = get_records (self, SAFEGUARD_CARE_HEALTH, SAFEGUARD_CARE_EVERY);

  if (latest < middle)
    return FALSE;
  SAFEGUARD_FOREACH_CARE_RECORD (record, records)
  if (record->from >= self->year.from && record->from < middle)
    return TRUE;

  return !has_every_event (self, SAFEGUARD_CARE_HEALTH, self->year.from);
}

static gboolean
count_check (SafeguardCareCounter *self, SafeguardMeasureKind kind, const SafeguardCaseRow *care)
{
  SafeguardCareTopic topic
      = kind == SAFEGUARD_MEASURE_HEALTH_ASSESSED ? SAFEGUARD_CARE_HEALTH : SAFEGUARD_CARE_DENTAL;
  SafeguardCaseCounted counted = {.from = has_known_start (care) ? care->from : 0};
  guint total = 0;

  if (!has_lasted (self, care->from, 12))
    return has_known_start (care);

  gboolean has_date = safeguard_care_find_latest (self, topic, self->year.from, &counted.done);

  if (find_total (self, topic, &total))
    counted.hit = total != 0;
  else if (!has_date)
    return FALSE;
  else if (counted.done >= self->year.from)
    {
      counted.hit = topic == SAFEGUARD_CARE_DENTAL || had_two_assessments (self, counted.done);
      if (!counted.hit && get_child (self)->birth == 0)
        return FALSE;
      counted.hit = counted.hit || !is_under (self, 5);
    }
  safeguard_care_add (self, kind, counted);

  return TRUE;
}

/* --- missing incidents */

/* Adds to @counted the incidents in one period of care that were in progress during @dates. */
static void
add_incidents (const SafeguardCareCounter *self,
               SafeguardCareTopic topic,
               const SafeguardCaseRow *care,
               const SafeguardCaseYear *dates,
               SafeguardCaseCounted *counted)
{
  SafeguardCareRange records = get_records (self, topic, SAFEGUARD_CARE_EVERY);

  SAFEGUARD_FOREACH_CARE_RECORD (record, records)
  if ((record->from >= care->from || !has_known_start (care))
      && (care->to == 0 || record->from <= care->to) && overlaps (record->from, record->to, dates))
    {
      counted->hit = TRUE;
      counted->number++;
      counted->done = record->from;
    }
}

/* Returns FALSE if the child was not looked after in the period. */
static gboolean
find_incidents (const SafeguardCareCounter *self,
                SafeguardCareTopic topic,
                SafeguardCaseCounted *counted)
{
  gboolean was_in_care = FALSE;

  FOREACH_PERIOD_OF_CARE (care, self)
  if (overlaps (care->from, care->to, &self->period))
    {
      was_in_care = TRUE;
      counted->from = has_known_start (care) ? care->from : 0;
      add_incidents (self, topic, care, &self->period, counted);
    }

  return was_in_care;
}

guint
safeguard_care_count_incidents (const SafeguardCareCounter *self, SafeguardCareTopic topic)
{
  SafeguardCaseCounted counted = {0};

  find_incidents (self, topic, &counted);

  return counted.number;
}

static gboolean
count_recent_incidents (SafeguardCareCounter *self,
                        SafeguardMeasureKind kind,
                        const SafeguardCaseRow *care)
{
  SafeguardCareTopic topic
      = kind == SAFEGUARD_MEASURE_RECENTLY_AWAY ? SAFEGUARD_CARE_AWAY : SAFEGUARD_CARE_MISSING;
  SafeguardCaseCounted counted = {.from = has_known_start (care) ? care->from : 0};
  guint total = 0;

  add_incidents (self, topic, care, &self->year, &counted);
  if (find_total (self, topic, &total))
    counted.number = MAX (counted.number, total);
  else if (!has_every_event (self, topic, self->year.from))
    return FALSE;
  counted.hit = counted.number > 0;
  safeguard_care_add (self, kind, counted);

  return TRUE;
}

/* --- all the measures */

/* The measures of children who are looked after at the end of the period. Each function returns
 * FALSE if the files cannot show whether or how the child should be counted. */
static const struct
{
  SafeguardMeasureKind kind;
  gboolean (*count) (SafeguardCareCounter *self,
                     SafeguardMeasureKind kind,
                     const SafeguardCaseRow *care);
} measures[] = {
    {SAFEGUARD_MEASURE_THREE_PLACEMENTS, count_three_placements},
    {SAFEGUARD_MEASURE_STABLE_PLACEMENTS, count_stability},
    {SAFEGUARD_MEASURE_HEALTH_ASSESSED, count_check},
    {SAFEGUARD_MEASURE_TEETH_CHECKED, count_check},
    {SAFEGUARD_MEASURE_RECENTLY_MISSING, count_recent_incidents},
    {SAFEGUARD_MEASURE_RECENTLY_AWAY, count_recent_incidents},
};

static void
count_period (SafeguardCareCounter *self, SafeguardMeasureKind kind, SafeguardCareTopic topic)
{
  SafeguardCaseCounted counted = {0};

  if (safeguard_care_counts (self, kind) && find_incidents (self, topic, &counted))
    safeguard_care_add (self, kind, counted);
}

static void
list_care (SafeguardCareCounter *self, SafeguardMeasureKind kind, const SafeguardCaseRow *care)
{
  if (care != NULL)
    safeguard_care_add (
        self, kind,
        (SafeguardCaseCounted){.hit = TRUE,
                               .from = has_known_start (care) ? care->from : 0,
                               .done = (care->says & SAFEGUARD_CASE_LOST) == 0 ? care->to : 0});
}

void
safeguard_care_count_child (SafeguardCareCounter *self)
{
  if (self->known == 0)
    return;

  const SafeguardCaseRow *care = safeguard_care_find_open (self, SAFEGUARD_CASE_CARE);

  for (guint i = 0; care != NULL && i < G_N_ELEMENTS (measures); i++)
    if (safeguard_care_counts (self, measures[i].kind)
        && !measures[i].count (self, measures[i].kind, care))
      self->tally->left_out[measures[i].kind]++;
  safeguard_care_count_visits (self);
  count_period (self, SAFEGUARD_MEASURE_WENT_MISSING, SAFEGUARD_CARE_MISSING);
  count_period (self, SAFEGUARD_MEASURE_WENT_AWAY, SAFEGUARD_CARE_AWAY);
  if (self->counting == NULL)
    return;
  list_care (self, SAFEGUARD_MEASURE_CARE_STARTED, safeguard_care_find_started (self));
  list_care (self, SAFEGUARD_MEASURE_CARE_ENDED, safeguard_care_find_ended (self));
}
