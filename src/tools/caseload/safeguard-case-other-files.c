/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the duties for which a return, a list or a stored concern has something that the dataset
 * lacks. A record that is made from the tables alone would get those wrong. */
#include "safeguard-case-open-duties-private.h"

#include "safeguard-case-care-private.h"
#include "safeguard-case-concerns-private.h"
#include "safeguard-case-history-private.h"
#include "safeguard-list-private.h"

#define DUTY(name) (1u << SAFEGUARD_CASE_DUTY_##name)
#define KIND(name) SAFEGUARD_EPISODE_##name

/* For each kind of row, the tables' kind of episode and the duties that depend on it. */
static const struct
{
  SafeguardEpisodeKind episode;
  guint16 duties;
} kinds[] = {
    [SAFEGUARD_CASE_REFERRAL] = {KIND (REFERRAL), DUTY (ASSESSMENT) | DUTY (CONFERENCE)},
    [SAFEGUARD_CASE_ASSESSMENT] = {KIND (ASSESSMENT), DUTY (ASSESSMENT)},
    [SAFEGUARD_CASE_NEED_PLAN] = {KIND (NEED_PLAN), DUTY (NEED_VISIT)},
    [SAFEGUARD_CASE_ENQUIRY] = {KIND (ENQUIRY), DUTY (CONFERENCE)},
    [SAFEGUARD_CASE_MOVED_IN] = {KIND (CONFERENCE), DUTY (CONFERENCE)},
    [SAFEGUARD_CASE_PLAN] = {KIND (PLAN), DUTY (PLAN_REVIEW) | DUTY (PLAN_VISIT)},
    [SAFEGUARD_CASE_PLAN_REVIEW] = {KIND (PLAN_REVIEW), DUTY (PLAN_REVIEW)},
    [SAFEGUARD_CASE_CARE] = {KIND (CARE), DUTY (CARE_REVIEW) | DUTY (CARE_VISIT)},
    [SAFEGUARD_CASE_CARE_EPISODE] = {KIND (CARE), DUTY (CARE_REVIEW) | DUTY (CARE_VISIT)},
    [SAFEGUARD_CASE_CARE_REVIEW] = {KIND (CARE_REVIEW), DUTY (CARE_REVIEW)},
    [SAFEGUARD_CASE_PLACEMENT] = {KIND (PLACEMENT), DUTY (CARE_VISIT)},
    [SAFEGUARD_CASE_VISIT] = {KIND (CARE_VISIT), DUTY (CARE_VISIT)},
};

/* The index of the child's first episode that is not of an earlier kind than @kind. */
static guint
find_first (const GArray *episodes, guint32 child, SafeguardEpisodeKind kind)
{
  guint low = 0, high = episodes->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      const SafeguardEpisode *episode = &g_array_index (episodes, SafeguardEpisode, middle);

      if (episode->child != child ? episode->child < child : episode->kind < kind)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

/* Whether the tables have the child's event on @from, or a later one that makes it irrelevant. If
 * @has_ended, an episode that starts on @from must have ended too. */
static gboolean
is_in_tables (const SafeguardCaseRows *rows,
              guint32 child,
              SafeguardEpisodeKind kind,
              SafeguardDayNumber from,
              gboolean has_ended)
{
  const GArray *episodes = rows->history->episodes;
  /* These are separate pieces of work, so a later one does not replace an open one. */
  gboolean needs_same_date = !has_ended && (kind == KIND (ASSESSMENT) || kind == KIND (ENQUIRY));
  guint end = find_first (episodes, child, kind + 1);

  for (guint i = find_first (episodes, child, kind); i < end; i++)
    {
      const SafeguardEpisode *episode = &g_array_index (episodes, SafeguardEpisode, i);

      if (episode->is_unseen)
        continue;
      if (episode->from == from ? !has_ended || episode->to != 0 || episode->is_refused
                                : episode->from > from && !needs_same_date)
        return TRUE;
    }

  return FALSE;
}

static gboolean
adds_to_tables (const SafeguardCaseRows *rows, const SafeguardCaseRow *row)
{
  /* In a row, an enquiry ends with its conference. */
  if (row->kind == SAFEGUARD_CASE_ENQUIRY && row->to != 0)
    return !is_in_tables (rows, row->child, KIND (CONFERENCE), row->to, FALSE);

  return !is_in_tables (rows, row->child, kinds[row->kind].episode, row->from, row->to != 0);
}

static gboolean
adds_visit (const SafeguardCaseRows *rows,
            guint32 child,
            SafeguardCareTopic topic,
            SafeguardEpisodeKind kind)
{
  for (SafeguardCareForm form = SAFEGUARD_CARE_EVERY; form <= SAFEGUARD_CARE_LATEST; form++)
    {
      SafeguardCareRange visits = safeguard_care_get_records (rows, child, topic, form);

      if (visits.first != visits.end && visits.end[-1].from != 0
          && !is_in_tables (rows, child, kind, visits.end[-1].from, FALSE))
        return TRUE;
    }

  return FALSE;
}

static guint16
find_for_child (const SafeguardCaseRows *rows, guint32 child)
{
  const GArray *episodes = rows->history->episodes;
  guint16 in_tables = 0;

  if (safeguard_case_concerns_have_child (rows->concerns, child))
    return G_MAXUINT16;
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (kinds[i].episode <= KIND (CARE)
        && find_first (episodes, child, kinds[i].episode)
               != find_first (episodes, child, kinds[i].episode + 1))
      in_tables |= kinds[i].duties;
  if (adds_visit (rows, child, SAFEGUARD_CARE_PLAN_VISIT, KIND (PLAN_VISIT)))
    in_tables &= (guint16)~DUTY (PLAN_VISIT);
  if (adds_visit (rows, child, SAFEGUARD_CARE_NEED_VISIT, KIND (NEED_VISIT)))
    in_tables &= (guint16)~DUTY (NEED_VISIT);

  return (guint16)~in_tables;
}

static gboolean
is_other_file (const SafeguardCaseFile *file)
{
  const guint64 visits = SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_PLAN_VISIT)
                         | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_NEED_VISIT);

  return file->source != SAFEGUARD_CASE_SOURCE_SSD
         && (file->end_row > file->first_row || (file->filled & visits) != 0);
}

guint16 *
safeguard_case_rows_find_other_duties (const SafeguardCaseRows *rows)
{
  guint16 *duties = NULL;

  for (guint i = 0; i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];

      if (!is_other_file (file))
        continue;
      if (duties == NULL)
        duties = g_new0 (guint16, rows->ids->len + 1);
      for (guint j = file->first_row; j < file->end_row; j++)
        {
          const SafeguardCaseRow *row = safeguard_case_row_at (rows->rows, j);

          if (adds_to_tables (rows, row))
            duties[row->child] |= kinds[row->kind].duties;
        }
    }
  for (guint32 child = 0; duties != NULL && child < rows->ids->len; child++)
    duties[child] |= find_for_child (rows, child);

  return duties;
}
