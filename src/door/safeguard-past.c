/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Requests about a date that has passed. */
#include "safeguard-past-private.h"

#include "safeguard-ruling-private.h"

/* The latest date in @node, or @day if that is later. */
static SafeguardDayNumber
find_last_day (const SafeguardNode *node, SafeguardDayNumber day)
{
  SafeguardMoment moment;

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    return node->text != NULL && safeguard_moment_parse (node->text, NULL, &moment, NULL)
               ? MAX (moment.day, day)
               : day;
  SAFEGUARD_NODE_FOREACH (child, node)
    day = find_last_day (child, day);

  return day;
}

static gboolean
is_on_past (const SafeguardRequest *request)
{
  return request->on != 0 && request->on < request->today;
}

void
safeguard_request_move_to_past (SafeguardRequest *request)
{
  if (!request->at_is_default || !is_on_past (request))
    return;

  static const char *const not_events[] = {"at", "today", "known-on", NULL};
  SafeguardDayNumber day = request->on;

  if (request->input != NULL)
    day = find_last_day (request->input, day);
  else
    SAFEGUARD_NODE_FOREACH (member, request->root)
      if (!g_strv_contains (not_events, member->key))
        day = find_last_day (member, day);

  SafeguardMoment last = safeguard_moment_from_day (day);

  if (last.day < request->today)
    request->at = safeguard_moment_from_instant (safeguard_moment_end (&last));
}

void
safeguard_request_mark_past (const SafeguardRequest *request,
                             SafeguardDayNumber otherwise,
                             SafeguardRuling *ruling)
{
  SafeguardDayNumber day = request->at.day != 0 ? request->at.day : otherwise;

  ruling->is_past = request->lapsed && is_on_past (request) && day != 0 && day < request->today;
  if (ruling->is_past && (request->at_is_default || request->at.day == 0))
    ruling->assumed_day = day;
}
