/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-caseload-care-private.h"

#include "safeguard-case-activity-private.h"

/* --- lists of children */

#define SINCE "Looked after since"
#define DAYS "Days since visit"

static const SafeguardCareHeadings headings[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_THREE_PLACEMENTS] = {"Three or more", SINCE, NULL, "Placements"},
    [SAFEGUARD_MEASURE_STABLE_PLACEMENTS] = {"Two years or more", SINCE, "In placement since"},
    [SAFEGUARD_MEASURE_HEALTH_ASSESSED] = {"Assessed", SINCE, "Last assessment"},
    [SAFEGUARD_MEASURE_TEETH_CHECKED] = {"Checked", SINCE, "Last check"},
    [SAFEGUARD_MEASURE_WENT_MISSING] = {"Went missing", SINCE, "Last incident", "Incidents"},
    [SAFEGUARD_MEASURE_WENT_AWAY] = {"Was away", SINCE, "Last incident", "Incidents"},
    [SAFEGUARD_MEASURE_RECENTLY_MISSING] = {"Went missing", SINCE, "Last incident", "Incidents"},
    [SAFEGUARD_MEASURE_RECENTLY_AWAY] = {"Was away", SINCE, "Last incident", "Incidents"},
    [SAFEGUARD_MEASURE_PLAN_VISITS] = {"Seen in 4 weeks", "Plan started", "Last visit", DAYS},
    [SAFEGUARD_MEASURE_NEED_VISITS]
    = {"Seen in 4 weeks", "Plan or case started", "Last visit", DAYS},
    [SAFEGUARD_MEASURE_CARE_STARTED] = {"Counted", "Started", "Ceased"},
    [SAFEGUARD_MEASURE_CARE_ENDED] = {"Counted", "Started", "Ceased"},
};

const SafeguardCareHeadings *
safeguard_care_get_headings (SafeguardMeasureKind kind)
{
  return headings[kind].hit != NULL ? &headings[kind] : NULL;
}

gboolean
safeguard_care_has_number (SafeguardMeasureKind kind, const SafeguardCaseCounted *counted)
{
  return headings[kind].number != NULL && (!safeguard_care_is_visits (kind) || counted->done != 0);
}

/* Lower ranks come first. A child with no recorded visit or check has the earliest date of all. */
static gint64
rank_child (const SafeguardCaseCounted *counted, SafeguardMeasureKind kind)
{
  gint64 group = counted->hit ? G_MAXUINT32 : 0;

  if (safeguard_care_is_visits (kind) || kind == SAFEGUARD_MEASURE_CARE_ENDED)
    return counted->done;
  if (kind == SAFEGUARD_MEASURE_CARE_STARTED)
    return counted->from;
  if (headings[kind].number != NULL)
    return -(gint64)counted->number;

  return kind == SAFEGUARD_MEASURE_STABLE_PLACEMENTS ? group - counted->done
                                                     : group + counted->done;
}

static int
compare_children (gconstpointer a, gconstpointer b, gpointer kind)
{
  const SafeguardCaseCounted *one = a, *two = b;
  gint64 difference
      = rank_child (one, GPOINTER_TO_UINT (kind)) - rank_child (two, GPOINTER_TO_UINT (kind));

  if (difference != 0)
    return difference < 0 ? -1 : 1;

  return one->from < two->from ? -1 : one->from > two->from;
}

void
safeguard_care_sort_counted (GArray *counted, SafeguardMeasureKind kind)
{
  g_array_sort_with_data (counted, compare_children, GUINT_TO_POINTER (kind));
}

/* --- definitions */

#define LOOKED_AFTER                                                                               \
  " Source: Department for Education, Children looked after in England including adoptions, "
#define STABILITY                                                                                  \
  " Source: Department for Education, Stability measures for children looked after in England, "   \
  "2024"
#define LIST_8 " Source: Ofsted, Annex A guidance, list 8."
#define MISSING "the child was not where they should be, and their whereabouts were not known"
#define AWAY "the child was not where they should be, but their whereabouts were known"
#define NO_INTERVAL                                                                                \
  "There is no national interval for these visits, so this does not show that a visit is overdue."

static const struct
{
  const char *id, *text;
} definitions[] = {
    {"three-or-more-placements",
     "Of the children looked after at the end of the period, those who had three or more "
     "placements in the last 12 months. A move with the same carer is not counted." STABILITY "."},
    {"long-term-placement-stability",
     "Of the children under 16 who had been looked after for two and a half years, those who had "
     "lived with the same carer for two years. An adoptive placement is added to the one before "
     "it." STABILITY ", and national indicator 63."},
    {"annual-health-checks",
     "Of the children looked after for 12 months or more, those who had a health assessment in "
     "those 12 months. A child under 5 needs one in each six months." LOOKED_AFTER
     "OC2 indicators."},
    {"dental-checks", "Of the children looked after for 12 months or more, those whose teeth were "
                      "checked in those 12 months." LOOKED_AFTER "OC2 indicators."},
    {"missing-from-care",
     "Of the children looked after at any time in the period, those with a missing incident. This "
     "means that " MISSING "." LOOKED_AFTER "table G1."},
    {"away-without-authorisation",
     "Of the children looked after at any time in the period, those who were away without "
     "authorisation. This means that " AWAY "." LOOKED_AFTER "table LAG1."},
    {"missing-in-last-12-months",
     "Of the children looked after at the end of the period, those who went missing in the last 12 "
     "months of their current period of care." LIST_8},
    {"away-in-last-12-months",
     "Of the children looked after at the end of the period, those who were away without "
     "authorisation in the last 12 months of their current period of care." LIST_8},
    {"protection-visits", "Counted from the last statutory visit. " NO_INTERVAL
                          " Source: Ofsted, Annex A guidance, list 7."},
    {"child-in-need-visits",
     "Counted from the date on which a social worker last saw the child. " NO_INTERVAL
     " Source: Ofsted, Annex A guidance, list 6."},
    {"care-started", "Each child is counted once, on their first start in the period. Short breaks "
                     "are excluded." LOOKED_AFTER "children who started to be looked after."},
    {"care-ended", "Each child is counted once, on the last date on which they left care in the "
                   "period. Short breaks are excluded." LOOKED_AFTER "table D1."},
    {"missing-incidents",
     "Incidents in progress during the period in which " MISSING "." LOOKED_AFTER "table G1."},
    {"away-incidents",
     "Incidents in progress during the period in which " AWAY "." LOOKED_AFTER "table LAG1."},
};

const char *
safeguard_care_get_definition (const char *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (definitions); i++)
    if (g_str_equal (definitions[i].id, id))
      return definitions[i].text;

  return NULL;
}

static void
add_definition (GPtrArray *sentences, const char *id, const char *name)
{
  const char *text = safeguard_care_get_definition (id);

  if (text != NULL)
    g_ptr_array_add (sentences, g_strdup_printf ("%s. %s", name, text));
}

GPtrArray *
safeguard_caseload_list_definitions (const SafeguardCaseload *self)
{
  const SafeguardTally *all = &g_array_index (self->tallies, SafeguardTally, 0);
  GPtrArray *sentences = g_ptr_array_new_with_free_func (g_free);

  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    if (all->denominators[kind] > 0)
      add_definition (sentences, safeguard_measure_entries[kind].id,
                      safeguard_caseload_get_measure_name (self, kind));
  for (guint kind = 0; kind < SAFEGUARD_ACTIVITY_N; kind++)
    if (safeguard_activity_cover (self->rows, kind, &self->year) != SAFEGUARD_COVERED_NOT)
      add_definition (sentences, safeguard_activity_get_id (kind),
                      safeguard_activity_get_name (kind));

  return sentences;
}

const char *
safeguard_caseload_describe_health (const SafeguardCaseload *self)
{
  const SafeguardTally *all = &g_array_index (self->tallies, SafeguardTally, 0);

  if (all->denominators[SAFEGUARD_MEASURE_HEALTH_ASSESSED] == 0
      || safeguard_care_covered_since (self->rows, SAFEGUARD_CARE_HEALTH, SAFEGUARD_CARE_TOTAL,
                                       self->year.to)
             != 0
      || safeguard_care_covered_since (self->rows, SAFEGUARD_CARE_HEALTH, SAFEGUARD_CARE_EVERY,
                                       self->year.to)
             != 0)
    return NULL;

  return "The files have only the latest health assessment. A child under 5 needs two a year, but "
         "is counted if the latest was in the last six months.";
}

/* --- the time since the last visit */

SafeguardListing *
safeguard_caseload_make_visits_table (SafeguardCaseload *self,
                                      const SafeguardCaseTableOptions *options)
{
  static const SafeguardListingColumn columns[] = {
      {"id", "ID", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"name", "Plan"},
      {"group", "Group"},
      {"days_0_to_14", "0 to 14", SAFEGUARD_COLUMN_COUNT},
      {"days_15_to_28", "15 to 28", SAFEGUARD_COLUMN_COUNT},
      {"days_29_to_42", "29 to 42", SAFEGUARD_COLUMN_COUNT},
      {"days_43_to_84", "43 to 84", SAFEGUARD_COLUMN_COUNT},
      {"days_85_or_more", "85 or more", SAFEGUARD_COLUMN_COUNT},
      {"no_visit", "No visit recorded", SAFEGUARD_COLUMN_COUNT},
      {NULL},
  };
  SafeguardListing *table
      = safeguard_listing_new ("visits", "Children by days since the last visit", columns);

  for (guint group = 0; group < self->groups->len; group++)
    for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
      {
        const SafeguardTally *tally = &g_array_index (self->tallies, SafeguardTally, group);

        if (!safeguard_care_is_visits (kind) || tally->denominators[kind] == 0)
          continue;
        safeguard_listing_put_text (table, safeguard_measure_entries[kind].id);
        safeguard_listing_put_text (
            table, kind == SAFEGUARD_MEASURE_PLAN_VISITS ? "Child protection" : "Child in need");
        safeguard_listing_put_text (table, self->groups->pdata[group]);
        for (guint band = 1; band <= SAFEGUARD_CARE_N_BANDS; band++)
          safeguard_listing_put_count (table, tally->numerators[kind + band]);
      }

  return table;
}
