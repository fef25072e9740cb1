/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-reviews-private.h"

/* Each child in an incident has a ruling of their own. The incident combines their verdicts, so
 * one child's facts never complete or cancel another's. With no ids, it is its own only child. */

guint safeguard_incident_ruling_count_children (SafeguardIncidentRuling *self);
SafeguardIncidentRuling *safeguard_incident_ruling_peek_child (SafeguardIncidentRuling *self,
                                                               guint index);
/* For a child's ruling: whether a report about them was repeated, so that there is a question to
 * ask. Set it only before the ruling is shared. */
gboolean safeguard_incident_ruling_has_repeats (SafeguardIncidentRuling *self);
void safeguard_incident_ruling_set_has_repeats (SafeguardIncidentRuling *self,
                                                gboolean has_repeats);
/* The position of the child that the open questions are about. */
guint safeguard_incident_ruling_find_asked (SafeguardIncidentRuling *self);
/* The child who comes closest to meeting @criterion. */
SafeguardIncidentRuling *safeguard_incident_ruling_find_closest (SafeguardIncidentRuling *self,
                                                                 guint criterion);
/* Whether any child's facts call for @act. */
gboolean safeguard_incident_ruling_calls_for (SafeguardIncidentRuling *self,
                                              const SafeguardIncidentAct *act);
/* Whether a living child took an overdose and is not known to have been seen at a hospital. */
gboolean safeguard_incident_ruling_has_open_overdose (SafeguardIncidentRuling *self);
/* Leaves in @all the facts that are present in either, and any other value that they share. */
void safeguard_incident_facts_combine (SafeguardFacts *all, const SafeguardFacts *child);
