/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-list-private.h"
#include "safeguard-overview-private.h"
#include "safeguard-policy-private.h"

/* Whose rule a line states. */
typedef enum
{
  SAFEGUARD_WHOSE_NONE,
  SAFEGUARD_WHOSE_OWN,
  SAFEGUARD_WHOSE_ADOPTED,
  SAFEGUARD_WHOSE_SUGGESTED,
  SAFEGUARD_WHOSE_NATIONAL,
  SAFEGUARD_WHOSE_EXPIRED,
} SafeguardWhose;

/* What the files for each subject read, and the overview that they add to. */
typedef struct
{
  SafeguardOverview *out;
  const SafeguardArrangementsParts *rules;
  SafeguardLayers *layers;
  SafeguardGovernance *governance; /* or NULL */
  SafeguardTimescales *timescales;
  GHashTable *shown;          /* the ids of the timescales that have a line */
  gboolean has_own_timescale; /* in the current section */
} SafeguardOverviewMaker;

/* The item at @position in a list of SafeguardPolicyItem, or NULL after the last. */
const SafeguardPolicyItemParts *safeguard_overview_get_item (GListModel *items, guint position);
SafeguardWhose safeguard_citations_find_whose (GListModel *citations);

/* A section is left out if it gets no lines. */
void
safeguard_overview_begin_section (SafeguardOverviewMaker *self, const char *id, const char *title);
/* The sentences about one rule share a line if they have the same origin. */
void
safeguard_overview_begin_rule (SafeguardOverviewMaker *self, const char *id, const char *label);
/* Adds a capital letter and a full stop. */
void safeguard_overview_add_sentence (SafeguardOverviewMaker *self,
                                      SafeguardWhose whose,
                                      const char *format,
                                      ...) G_GNUC_PRINTF (3, 4);

/* --- safeguard-overview-subjects.c */

void safeguard_overview_add_levels (SafeguardOverviewMaker *self);
void safeguard_overview_add_groups (SafeguardOverviewMaker *self);
void safeguard_overview_add_risks (SafeguardOverviewMaker *self);
void safeguard_overview_add_fund (SafeguardOverviewMaker *self);

/* --- safeguard-overview-timescales.c */

/* Ends a section. If it has any of the area's own timescales, says that they run in a @kind. */
void safeguard_overview_name_record (SafeguardOverviewMaker *self, const char *kind);
void safeguard_overview_add_meetings (SafeguardOverviewMaker *self,
                                      const SafeguardPolicyItemParts *group);
void safeguard_overview_add_reviews (SafeguardOverviewMaker *self);
void safeguard_overview_add_escalation (SafeguardOverviewMaker *self);
void safeguard_overview_add_duties (SafeguardOverviewMaker *self);
/* Adds the timescales in overlays that no other section has. */
void safeguard_overview_add_other_timescales (SafeguardOverviewMaker *self);
