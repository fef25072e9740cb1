/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"

/* A partnership's own calendar: the start of its year, and its planned dates. */
struct _SafeguardPlanner
{
  guint month; /* the year's first month, or 0 if not given */
  guint day;
  GHashTable *meetings; /* id of a timescale to its GArray of SafeguardDayNumber, in order */
};

SafeguardPlanner *safeguard_planner_new (void);
SafeguardPlanner *safeguard_planner_dup (const SafeguardPlanner *self);

/* Reads a map such as:
 *   year-begins: 1 April
 *   meetings: {executive-meeting: [2020-05-12, 2020-07-14], mid-year-review: 2020-10-06}
 * Its values replace any earlier ones. A meeting's dates replace all its earlier dates. */
void safeguard_planner_read (SafeguardPlanner *self,
                             const SafeguardNode *map,
                             SafeguardTimescales *timescales,
                             SafeguardIssueLog *log);
/* Dates a rule as the partnership does. */
void safeguard_planner_apply (const SafeguardPlanner *self, SafeguardTimescaleRule *rule);
