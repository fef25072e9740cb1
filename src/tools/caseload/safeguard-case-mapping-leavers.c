/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Maps a care leaver's eligibility, latest contact and latest review of the pathway plan. */
#include "safeguard-case-mapping-private.h"

#include "safeguard-list-private.h"

#define KIND(name) SAFEGUARD_EPISODE_##name
#define FOREACH_EPISODE(episode, name) SAFEGUARD_FOREACH_EPISODE (episode, self, KIND (name))

static constexpr guint LEAVING_AGE = 16;
/* From this age, the duties continue only if the young person asks for support. */
static constexpr guint SUPPORT_AGE = 21;

/* What a young person's rows say. If they differ, the one that keeps the work counts. */
typedef struct
{
  gboolean has_row, has_duties, accepts_contact;
  gboolean is_relevant;   /* or former relevant */
  gboolean may_have_left; /* a row says more than that they are an eligible child in care */
} Status;

static Status
read_status (const SafeguardCaseMapping *self)
{
  Status status = {};

  FOREACH_EPISODE (row, CARE_LEAVER)
    {
      status.has_row = TRUE;
      if (row->needs_no_service || row->code == SAFEGUARD_LEAVER_QUALIFYING)
        continue;
      status.has_duties = TRUE;
      status.accepts_contact |= !row->refuses_contact;
      status.is_relevant |= row->code == SAFEGUARD_LEAVER_RELEVANT;
      status.may_have_left |= row->code != SAFEGUARD_LEAVER_ELIGIBLE;
    }

  return status;
}

static gboolean
has_reached (const SafeguardCaseMapping *self, guint age, SafeguardDayNumber day)
{
  return self->birth != 0 && safeguard_case_add_months (self->birth, age * 12) <= day;
}

/* When the young person left care, or 0. If the tables have none of their care, it is when their
 * first case as a care leaver began. */
static SafeguardDayNumber
find_leaving_day (const SafeguardCaseMapping *self, const GArray *periods, Status status)
{
  if (periods->len > 0)
    {
      SafeguardDayNumber end = g_array_index (periods, SafeguardSpan, periods->len - 1).end;

      return has_reached (self, LEAVING_AGE, end) ? end : 0;
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, span, self->cases)
    if ((status.is_relevant || span->first->needs_no_assessment)
        && has_reached (self, LEAVING_AGE, span->start))
      return span->start;

  return 0;
}

/* The table has only the latest date, so the row keeps its id when a later one replaces it. */
static void
add_latest (SafeguardCaseMapping *self,
            SafeguardEpisodeKind kind,
            const char *name,
            SafeguardDayNumber left,
            gboolean is_needed)
{
  const SafeguardEpisodes *all = &self->episodes[kind];

  if (is_needed && all->first != all->end && all->end[-1].from > left)
    safeguard_case_mapping_add_end (self, name, all->end[-1].from, left);
  else if (!is_needed)
    safeguard_case_mapping_settle (self, name, left);
}

/* Closing a case does not end the duties before 21, so they begin again after its last closure.
 * Returns that date, or 0 if they do not. */
static SafeguardDayNumber
find_restart (const SafeguardCaseMapping *self, SafeguardDayNumber left, Status status)
{
  const SafeguardCaseChild *child
      = &g_array_index (self->all->children, SafeguardCaseChild, self->child);
  const SafeguardSpan *open = safeguard_case_mapping_find_case (self, self->all->today);
  SafeguardDayNumber day = left;

  if (!status.has_duties || safeguard_case_history_check_day (self->all, child->death) != 0)
    return 0;
  if ((open == NULL || open->end != 0)
      && (!status.may_have_left || has_reached (self, SUPPORT_AGE, self->all->today)))
    return 0;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSpan, span, self->cases)
    day = MAX (day, span->end);

  return day;
}

void
safeguard_case_mapping_add_care_leaver (SafeguardCaseMapping *self, const GArray *periods)
{
  Status status = read_status (self);
  SafeguardDayNumber left = status.has_row ? find_leaving_day (self, periods, status) : 0;

  self->leaver_since = 0;
  if (left == 0)
    return;

  const SafeguardSpan *first_case = safeguard_case_mapping_find_case (self, left);
  gboolean has_stayed_open = first_case != NULL && first_case->end == 0;
  SafeguardDayNumber restart = has_stayed_open ? 0 : find_restart (self, left, status);
  gboolean is_supported = status.has_duties && (has_stayed_open || restart != 0);

  if (first_case != NULL && first_case->end != left)
    safeguard_case_mapping_add (self,
                                !status.has_duties       ? "leaver-without-duties"
                                : status.accepts_contact ? "leaver-with-duties"
                                                         : "leaver-refusing",
                                left);
  if (restart != 0)
    safeguard_case_mapping_add_end (
        self, status.accepts_contact ? "leaver-again" : "leaver-again-refusing", restart, left);
  else
    safeguard_case_mapping_settle (self, "leaver-again", left);
  add_latest (self, KIND (LEAVER_CONTACT), "leaver-contact", left, is_supported);
  add_latest (self, KIND (PATHWAY_PLAN), "pathway-review", left, is_supported);
  self->has_open_work |= is_supported;
  if (is_supported && !has_reached (self, SUPPORT_AGE, self->all->today))
    self->leaver_since = MAX (left, restart);
}
