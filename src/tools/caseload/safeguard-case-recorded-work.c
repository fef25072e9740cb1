/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which kinds of work the files have columns for. */
#include "safeguard-case-rows-private.h"

/* If no file has a column for some work, that work is not known. It must not be shown as missed. */

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)

/* If a census omits one of these, it has not happened. */
#define OF_THE_CENSUS                                                                              \
  (BIT (REFERRAL) | BIT (CLOSURE) | BIT (ASSESSMENT) | BIT (ASSESSMENT_COMPLETED) | BIT (ENQUIRY)  \
   | BIT (CONFERENCE) | BIT (PLAN) | BIT (PLAN_ENDED) | BIT (PLAN_REVIEW))

static const struct
{
  guint64 from; /* any of these fields shows that the work has begun */
  guint64 done; /* any of these shows that it is done */
  const char *name;
} things[] = {
    [SAFEGUARD_CASE_KNOWS_ASSESSMENTS]
    = {BIT (REFERRAL), BIT (ASSESSMENT) | BIT (ASSESSMENT_COMPLETED), "assessments"},
    [SAFEGUARD_CASE_KNOWS_COMPLETIONS]
    = {BIT (ASSESSMENT), BIT (ASSESSMENT_COMPLETED), "assessment completion dates"},
    [SAFEGUARD_CASE_KNOWS_CONFERENCES]
    = {BIT (ENQUIRY), BIT (CONFERENCE), "initial child protection conferences"},
    [SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS] = {BIT (PLAN), BIT (PLAN_REVIEW) | BIT (LATEST_PLAN_REVIEW),
                                           "reviews of child protection plans"},
    [SAFEGUARD_CASE_KNOWS_CARE_REVIEWS]
    = {BIT (CARE) | BIT (CARE_EPISODE), BIT (CARE_REVIEW) | BIT (LATEST_CARE_REVIEW),
       "reviews of looked-after children"},
    /* No file has every visit. */
    [SAFEGUARD_CASE_KNOWS_EVERY_VISIT] = {0, 0, NULL},
};

G_STATIC_ASSERT (G_N_ELEMENTS (things) == SAFEGUARD_CASE_KNOWS_N);

void
safeguard_case_rows_mark_field (SafeguardCaseRows *self, SafeguardCaseField field)
{
  if (field == SAFEGUARD_CASE_N_FIELDS)
    return;
  self->fields |= SAFEGUARD_CASE_BIT (field);
  self->fields_of_file |= SAFEGUARD_CASE_BIT (field);
}

void
safeguard_case_rows_mark_census_fields (SafeguardCaseRows *self)
{
  self->fields |= OF_THE_CENSUS;
  self->fields_of_file |= OF_THE_CENSUS;
}

gboolean
safeguard_case_rows_has_fields_for (const SafeguardCaseRows *self, SafeguardCaseKnows what)
{
  return (self->fields & things[what].done) != 0;
}

const char *
safeguard_case_rows_get_unknown (const SafeguardCaseRows *self, SafeguardCaseKnows what)
{
  return (self->fields & things[what].from) != 0 && !safeguard_case_rows_has_fields_for (self, what)
             ? things[what].name
             : NULL;
}
