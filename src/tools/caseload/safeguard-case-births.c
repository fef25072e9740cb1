/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Ignores the dates in a child's episodes that would end work before the child was born. */
#include "safeguard-case-history-private.h"

#include "safeguard-list-private.h"

#define KIND(name) SAFEGUARD_EPISODE_##name

/* Work with an unborn child can end this long before the birth. */
static constexpr guint UNBORN_DAYS = 366;

/* A short year turns SQL Server's empty date, 1 January 1900, into 1 January 2000. Returns TRUE if
 * @episode had such a date. */
static gboolean
ignore_date_before_birth (SafeguardEpisode *episode, SafeguardDayNumber birth)
{
  gboolean is_only_end = episode->kind <= KIND (MISSING) && episode->to != 0
                         && episode->to + UNBORN_DAYS < birth
                         && (episode->from == 0
                             || (episode->kind == KIND (MISSING) && episode->from == episode->to));

  if (is_only_end || (episode->to != 0 && episode->to < episode->from && episode->to < birth))
    {
      episode->to = 0;
      episode->is_unread |= is_only_end;
      return TRUE;
    }
  if (episode->kind <= KIND (MISSING) || episode->kind >= KIND (ALLOCATION)
      || episode->kind == KIND (LEGAL_STATUS) || episode->from == 0
      || episode->from + UNBORN_DAYS >= birth)
    return FALSE;
  episode->from = 0;
  episode->is_unread = TRUE;

  return TRUE;
}

GArray *
safeguard_case_history_check_births (const SafeguardCaseRows *rows)
{
  GArray *children = g_array_new (FALSE, FALSE, sizeof (guint32));

  SAFEGUARD_ARRAY_FOREACH (SafeguardEpisode, episode, rows->history->episodes)
    {
      SafeguardDayNumber birth
          = g_array_index (rows->children, SafeguardCaseChild, episode->child).birth;

      /* Without a date of birth, the child was at least under 18 when the work began. */
      if (birth == 0 || birth > rows->today + UNBORN_DAYS)
        birth = episode->from - MIN (episode->from, 18 * 366);
      if (ignore_date_before_birth (episode, birth))
        g_array_append_val (children, episode->child);
      if (episode->to != 0)
        episode->to = MAX (episode->from, episode->to);
    }

  return children;
}
