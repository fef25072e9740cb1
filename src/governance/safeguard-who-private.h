/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes a group, member or agency from the policy alone: its membership, decisions and
 * duties. */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-governance-private.h"

/* Writes one object about a group, member, agency, office or multi-agency meeting. Fails with
 * UNKNOWN_BODY, which suggests other names. */
gboolean safeguard_who_write (SafeguardGovernance *self,
                              const char *said,
                              SafeguardJson *builder,
                              GError **error);
/* Who chairs @body on the date of the rules. NULL if no chair is named, or their term has ended. */
const char *safeguard_who_find_chair (const SafeguardGovernance *self, const SafeguardBody *body);
/* If @said asks who chairs a group, one or two sentences that answer it. Otherwise NULL.
 * (transfer full) */
char *safeguard_who_answer_question (SafeguardGovernance *self, const char *said);
/* A list of such objects: every body that exists on the day of the rules. */
void safeguard_who_write_bodies (SafeguardGovernance *self, SafeguardJson *builder);
/* Writes one object about who decides, signs or publishes a matter. Fails with UNKNOWN_MATTER,
 * which suggests other names. */
gboolean safeguard_deciders_write (SafeguardGovernance *self,
                                   const char *said,
                                   SafeguardJson *builder,
                                   GError **error);
/* Writes one object about a team, panel or post that is only under `definitions`. Returns FALSE,
 * and writes nothing, if none is called @said. */
gboolean
safeguard_who_write_defined (SafeguardLayers *layers, const char *said, SafeguardJson *builder);
/* The same for the only definition whose name has every word of @said. */
gboolean safeguard_who_write_near_defined (SafeguardLayers *layers,
                                           const char *said,
                                           gboolean (*fits) (const char *name, const char *said),
                                           SafeguardJson *builder);
