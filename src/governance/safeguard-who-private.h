/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-governance-private.h"

/* What is held of somebody, looked up without a record: who sits there and for whom, what it
 * decides and what it owes. */

/* One object about a body, a seat, an agency, an office or a multi-agency meeting, as people call
 * it. FALSE with UNKNOWN_BODY, with the nearest and what there is. */
gboolean safeguard_who_write (SafeguardGovernance *self,
                              const char *said,
                              SafeguardJson *builder,
                              GError **error);
/* Who chairs @body on the date of the rules. NULL if no chair is named, or their term has ended. */
const char *safeguard_who_find_chair (const SafeguardGovernance *self, const SafeguardBody *body);
/* A list of such objects: every body that exists on the day of the rules. */
void safeguard_who_write_bodies (SafeguardGovernance *self, SafeguardJson *builder);
/* One object about who decides, signs, publishes and so on in a matter. FALSE with UNKNOWN_MATTER,
 * with the nearest and what there is. */
gboolean safeguard_deciders_write (SafeguardGovernance *self,
                                   const char *said,
                                   SafeguardJson *builder,
                                   GError **error);
/* Writes one JSON object on the team, panel or post that the documents explain under `definitions`
 * and give no rules; FALSE, and nothing is written, unless one is called @said. */
gboolean
safeguard_who_write_defined (SafeguardLayers *layers, const char *said, SafeguardJson *builder);
/* The same for the only definition whose name has every word of @said. */
gboolean safeguard_who_write_near_defined (SafeguardLayers *layers,
                                           const char *said,
                                           SafeguardJson *builder);
