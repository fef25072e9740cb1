/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names a caseload's measures, taking each time limit from the rule that it was counted to. */
#include "safeguard-caseload-private.h"

typedef struct
{
  SafeguardCaseLimit limit;
  const char *short_name;
  guint published_days; /* the Department for Education's figures count to this, whatever ours do */
  gboolean counts_working_days; /* it does not use the due date, so it ignores any other unit */
} TimedMeasure;

static const TimedMeasure *
find_timed (SafeguardMeasureKind kind)
{
  static const TimedMeasure assessments = {.limit = SAFEGUARD_CASE_LIMIT_ASSESSMENT,
                                           .short_name = "Assessments",
                                           .published_days = 45,
                                           .counts_working_days = TRUE};
  static const TimedMeasure conferences = {
      .limit = SAFEGUARD_CASE_LIMIT_CONFERENCE, .short_name = "Conferences", .published_days = 15};

  if (kind == SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME)
    return &assessments;

  return kind == SAFEGUARD_MEASURE_CONFERENCES_IN_TIME ? &conferences : NULL;
}

/* The limits that a measure was counted to. */
typedef struct
{
  SafeguardLimit main;
  SafeguardLimit other; /* its unit is NONE if there is only one */
} Limits;

static Limits
find_limits (const SafeguardCaseload *self, const TimedMeasure *timed)
{
  SafeguardLimit other;
  SafeguardLimit limit = safeguard_case_rules_get_limit (self->rules, timed->limit, &other);

  if (timed->counts_working_days)
    return (Limits){{SAFEGUARD_UNIT_WORKING_DAYS, limit.count}, {SAFEGUARD_UNIT_NONE, 0}};

  return (Limits){limit, other};
}

static char *
make_name (SafeguardMeasureKind kind, Limits limits)
{
  const char *name = safeguard_measure_entries[kind].name;
  g_autofree char *first = safeguard_limit_to_text (&limits.main);

  if (limits.other.unit == SAFEGUARD_UNIT_NONE)
    return g_strdup_printf ("%s within %s", name, first);

  g_autofree char *second = safeguard_limit_to_text (&limits.other);

  return g_strdup_printf ("%s within both %s and %s", name, first, second);
}

/* Returns 0 unless the only limit is in working days. */
static guint
find_working_days (const SafeguardCaseload *self, const TimedMeasure *timed)
{
  Limits limits = find_limits (self, timed);

  return limits.main.unit == SAFEGUARD_UNIT_WORKING_DAYS && limits.other.unit == SAFEGUARD_UNIT_NONE
             ? limits.main.count
             : 0;
}

void
safeguard_caseload_name_measures (SafeguardCaseload *self)
{
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    if (find_timed (kind) != NULL)
      self->timed_names[kind] = make_name (kind, find_limits (self, find_timed (kind)));
}

const char *
safeguard_caseload_get_measure_name (const SafeguardCaseload *self, SafeguardMeasureKind kind)
{
  return self->timed_names[kind] != NULL ? self->timed_names[kind]
                                         : safeguard_measure_entries[kind].name;
}

static char *
name_timed_sheet (const TimedMeasure *timed, const GPtrArray *periods)
{
  guint days = find_working_days (periods->pdata[0], timed);

  for (guint i = 1; i < periods->len; i++)
    if (find_working_days (periods->pdata[i], timed) != days)
      days = 0;

  return days > 0 ? g_strdup_printf ("%s in %u %s", timed->short_name, days,
                                     safeguard_unit_to_text (SAFEGUARD_UNIT_DAYS, days))
                  : g_strdup_printf ("%s in time", timed->short_name);
}

char *
safeguard_measure_name_sheet (SafeguardMeasureKind kind, const GPtrArray *periods)
{
  if (find_timed (kind) != NULL)
    return name_timed_sheet (find_timed (kind), periods);

  GString *name = g_string_new (safeguard_measure_entries[kind].id);

  g_strdelimit (name->str, "-", ' ');
  g_string_replace (name, "re referrals", "re-referrals", 1);
  g_string_replace (name, "31 march", "31 March", 1);
  name->str[0] = g_ascii_toupper (name->str[0]);

  return g_string_free (name, FALSE);
}

char *
safeguard_measure_name_published (SafeguardMeasureKind kind)
{
  const TimedMeasure *timed = find_timed (kind);

  if (timed == NULL)
    return g_strdup (safeguard_measure_entries[kind].name);

  return make_name (kind, (Limits){{SAFEGUARD_UNIT_WORKING_DAYS, timed->published_days},
                                   {SAFEGUARD_UNIT_NONE, 0}});
}

void
safeguard_caseload_describe_other_limits (const SafeguardCaseload *self, GPtrArray *sentences)
{
  const SafeguardTally *all = &g_array_index (self->tallies, SafeguardTally, 0);

  for (guint kind = 0; self->published->len > 0 && kind < SAFEGUARD_MEASURE_N; kind++)
    {
      const TimedMeasure *timed = find_timed (kind);

      if (timed != NULL && all->denominators[kind] > 0
          && find_working_days (self, timed) != timed->published_days)
        g_ptr_array_add (sentences,
                         g_strdup_printf ("%s: this cannot be compared with the published figures, "
                                          "which count to %u working days.",
                                          self->timed_names[kind], timed->published_days));
    }
}
