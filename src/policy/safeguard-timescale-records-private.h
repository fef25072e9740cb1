/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which kind of record has a timescale on its checklist. */
#pragma once

#include "safeguard-policy-private.h"
#include "safeguard-timescale-rule-private.h"

typedef struct
{
  SafeguardPolicy *policy; /* borrowed */
  const SafeguardLayers *layers;
  GPtrArray *procedures;
  GPtrArray *duties; /* the timescales on the partnership's own checklist */
} SafeguardTimescaleRecords;

SafeguardTimescaleRecords safeguard_timescale_records_make (SafeguardPolicy *policy);
void safeguard_timescale_records_clear (SafeguardTimescaleRecords *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardTimescaleRecords, safeguard_timescale_records_clear)

/* The review, escalation process or other process that has the timescale @id in a stage; or NULL.
 */
const SafeguardProcedure *
safeguard_timescale_records_find_procedure (const SafeguardTimescaleRecords *self, const char *id);
/* Why no checklist has @rule, as a remedy; or NULL if one does. */
const char *safeguard_timescale_records_find_remedy (const SafeguardTimescaleRecords *self,
                                                     const SafeguardTimescaleRule *rule);
/* The kind of record, such as "concern"; or NULL if no checklist has the timescale @id. */
const char *safeguard_timescale_records_find_kind (const SafeguardTimescaleRecords *self,
                                                   const char *id);
/* The event that starts @rule in a child's case, if nothing else in the rules uses it; or NULL. */
const char *safeguard_timescale_records_find_own_start (const SafeguardTimescaleRecords *self,
                                                        const SafeguardTimescaleRule *rule);
