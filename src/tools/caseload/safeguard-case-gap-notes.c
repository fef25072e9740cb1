/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names the data that the files lack. Each phrase follows "Missing from the files". */
#include "safeguard-case-gaps-private.h"

#include "safeguard-case-sources-private.h"

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)

/* Without one of these columns we still list the duty, because the child may be waiting. */
static const struct
{
  SafeguardCaseSource list;
  guint64 field;
  SafeguardCaseKnows matters_if;
  const char *phrase;
} columns[] = {
    {SAFEGUARD_CASE_SOURCE_LIST_3, BIT (NO_FURTHER_ACTION), SAFEGUARD_CASE_KNOWS_ASSESSMENTS,
     "which referrals in list 3 had no further action (so some may not need an assessment)"},
    {SAFEGUARD_CASE_SOURCE_LIST_5, BIT (CONFERENCE_NOT_REQUIRED), SAFEGUARD_CASE_KNOWS_CONFERENCES,
     "which enquiries in list 5 needed no conference (so each is treated as needing one)"},
    {SAFEGUARD_CASE_SOURCE_LIST_7, BIT (PLAN_ENDED), SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS,
     "the end dates of plans in list 7 (so each is treated as open)"},
    {SAFEGUARD_CASE_SOURCE_LIST_8, BIT (CARE_ENDED), SAFEGUARD_CASE_KNOWS_CARE_REVIEWS,
     "the end dates of care in list 8 (so each child is treated as still looked after)"},
};

static gboolean
lacks_column (const SafeguardCaseRows *self, SafeguardCaseSource list, guint64 field)
{
  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (file->source == list && !safeguard_case_file_is_empty (file)
          && (file->fields & field) == 0)
        return TRUE;
    }

  return FALSE;
}

/* Ofsted's number leaves out the latest referral, so a list this long would have some zeros. */
#define MIN_REFERRALS 20

static gboolean
lacks_first_referrals (const SafeguardCaseRows *self)
{
  guint n = 0;

  if ((self->fields & BIT (EARLIER_REFERRALS)) == 0)
    return FALSE;
  SAFEGUARD_FOREACH_CASE_ROW (row, self->rows, SAFEGUARD_CASE_REFERRAL)
  if ((row->says & SAFEGUARD_CASE_COUNTED) != 0)
    {
      if (row->earlier == 0)
        return FALSE;
      n++;
    }

  return n >= MIN_REFERRALS;
}

/* The earliest list, if no file covers any date up to @until. */
static const SafeguardCaseFile *
find_later_list (const SafeguardCaseRows *self, SafeguardDayNumber until, SafeguardDayNumber *since)
{
  const SafeguardCaseFile *found = NULL;

  *since = G_MAXUINT32;
  for (guint i = 0; i < self->files->len; i++)
    for (guint event = 0; event < SAFEGUARD_CASE_EVENT_N; event++)
      {
        const SafeguardCaseFile *file = self->files->pdata[i];
        const SafeguardCaseYear *dates = &file->covers[event].likely;

        if (dates->to == 0 || dates->from >= *since)
          continue;
        found = file;
        *since = dates->from;
      }

  return found != NULL && *since > until
                 && safeguard_case_file_get_source (found)->reach == SAFEGUARD_CASE_REACH_MONTHS
             ? found
             : NULL;
}

/* Whether @period depends on a full-sized Annex A list for @event. */
static gboolean
relies_on_list (const SafeguardCaseRows *self,
                SafeguardCaseEvent event,
                const SafeguardCaseYear *period)
{
  gboolean found = FALSE;

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];
      const SafeguardCaseYear *dates = &file->covers[event].sure;

      if (dates->from > period->to || dates->to < period->from)
        continue;
      if (safeguard_case_file_get_source (file)->reach == SAFEGUARD_CASE_REACH_MONTHS)
        found = TRUE;
      else if (dates->to >= period->to)
        return FALSE;
    }

  return found;
}

/* The records that Annex A omits by design, even within its six months. */
static void
list_omissions (const SafeguardCaseRows *self, const SafeguardCaseYear *period, GPtrArray *phrases)
{
  SafeguardDayNumber since = safeguard_case_rows_find_enquiries_cut_off (self, period->to);

  if (since != 0)
    {
      g_autofree char *date = safeguard_day_number_to_text (since);

      g_ptr_array_add (phrases, g_strdup_printf ("conferences for enquiries before %s", date));
    }
  if ((self->fields & (BIT (REFERRAL) | BIT (CASE))) == 0
      && relies_on_list (self, SAFEGUARD_CASE_EVENT_ASSESSMENTS, period))
    g_ptr_array_add (phrases,
                     g_strdup ("referrals (so each assessment is timed from its own start)"));
  if (relies_on_list (self, SAFEGUARD_CASE_EVENT_OPEN_CASES, period)
      || relies_on_list (self, SAFEGUARD_CASE_EVENT_OPEN_PLANS, period)
      || relies_on_list (self, SAFEGUARD_CASE_EVENT_OPEN_CARE, period))
    g_ptr_array_add (phrases,
                     g_strdup ("each child's earlier records (lists 6 to 8 have only the latest)"));
}

void
safeguard_case_rows_list_limits (const SafeguardCaseRows *self,
                                 const SafeguardCaseYear *period,
                                 GPtrArray *phrases)
{
  SafeguardDayNumber since;
  const SafeguardCaseFile *later = find_later_list (self, period->to, &since);

  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    if (lacks_column (self, columns[i].list, columns[i].field)
        && safeguard_case_rows_has_fields_for (self, columns[i].matters_if))
      g_ptr_array_add (phrases, g_strdup (columns[i].phrase));
  if (lacks_first_referrals (self))
    g_ptr_array_add (phrases,
                     g_strdup ("any referral with 0 earlier referrals (if the number includes the "
                               "latest referral, \"Referred again\" is too high)"));
  list_omissions (self, period, phrases);
  if (later == NULL)
    return;

  const SafeguardCaseSourceEntry *source = safeguard_case_file_get_source (later);
  g_autofree char *date = safeguard_day_number_to_text (since);

  g_ptr_array_add (phrases,
                   g_strdup_printf ("work that ended before %s (%s has %s, for %u months only)",
                                    date, source->name, source->population, source->months));
}

const char *
safeguard_case_rows_describe_latest_only (const SafeguardCaseRows *self)
{
  for (guint i = 0; i < self->files->len; i++)
    if ((safeguard_case_file_get_source (self->files->pdata[i])->keeps
         & SAFEGUARD_CASE_KEEPS_LATEST)
            != 0
        && !safeguard_case_file_is_empty (self->files->pdata[i]))
      return "Annex A lists 6 to 8 have only each child's latest case, plan or period of care. "
             "Counts "
             "of starts and ends, and counts for earlier dates, may be too low.";

  return NULL;
}

const char *
safeguard_case_rows_describe_repeats (const SafeguardCaseRows *self)
{
  return self->n_gaps[SAFEGUARD_CASE_GAP_REPEAT] > 0 ? "\"Referred again\" may be too low, because "
                                                       "the files count back 12 months only from "
                                                       "each child's latest referral."
                                                     : NULL;
}

static void
list_empty_files (const SafeguardCaseRows *self, GPtrArray *phrases)
{
  g_autoptr (GString) names = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (safeguard_case_file_is_empty (file))
        g_string_append_printf (names, "%s%s", n++ > 0 ? "; " : "", file->name);
    }
  if (n > 0)
    g_ptr_array_add (phrases, g_strdup_printf ("the data in %s, which %s headings but no rows",
                                               names->str, n == 1 ? "has" : "have"));
}

/* The conferences stay overdue, because most children in an enquiry have no plan. */
static void
list_unknown_plans (const SafeguardCaseRows *self, const GArray *duties, GPtrArray *phrases)
{
  guint n = 0;

  for (guint i = 0; (self->fields & BIT (PLAN)) == 0 && i < duties->len; i++)
    {
      const SafeguardCaseDuty *duty = &g_array_index (duties, SafeguardCaseDuty, i);

      if (duty->kind == SAFEGUARD_CASE_DUTY_CONFERENCE
          && duty->state == SAFEGUARD_CASE_STATE_OVERDUE)
        n++;
    }
  if (n > 0)
    g_ptr_array_add (phrases, g_strdup_printf ("child protection plans (so %u overdue initial %s "
                                               "may be for a child who already has a plan)",
                                               n, n == 1 ? "conference" : "conferences"));
}

void
safeguard_case_rows_list_gaps (const SafeguardCaseRows *self,
                               const GArray *duties,
                               GPtrArray *phrases)
{
  static const struct
  {
    const char *before, *one, *many, *after;
  } words[SAFEGUARD_CASE_GAP_N] = {
      [SAFEGUARD_CASE_GAP_ASSESSMENT] = {"any assessment for", "referral", "referrals",
                                         "made before the list of assessments starts"},
      [SAFEGUARD_CASE_GAP_REFERRAL] = {"the referral and assessment for", "open case", "open cases",
                                       "in the list of children in need"},
      [SAFEGUARD_CASE_GAP_EARLIER_CASE]
      = {"the outcome of", "referral or enquiry", "referrals or enquiries",
         "from before the child's latest case"},
      [SAFEGUARD_CASE_GAP_CONFERENCE_DATE]
      = {"the initial conference for", "enquiry", "enquiries", "followed by a plan"},
      [SAFEGUARD_CASE_GAP_PLAN_STATUS]
      = {"whether a conference is needed for", "enquiry", "enquiries",
         "about a child whose earlier plan may have ended"},
      [SAFEGUARD_CASE_GAP_REPEAT]
      = {"the full 12 months before", "referral", "referrals",
         "of a child who was referred again later (so \"Referred again\" may be too low)"},
  };

  list_empty_files (self, phrases);
  list_unknown_plans (self, duties, phrases);
  for (guint i = 0; i < SAFEGUARD_CASE_GAP_N; i++)
    if (self->n_gaps[i] > 0)
      g_ptr_array_add (phrases,
                       g_strdup_printf ("%s %u %s %s", words[i].before, self->n_gaps[i],
                                        self->n_gaps[i] == 1 ? words[i].one : words[i].many,
                                        words[i].after));
}
