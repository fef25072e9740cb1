/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-assurance-private.h"
#include "safeguard-json-private.h"

/* Lists SafeguardProvision items in document order. @of selects one actor, group or member, and an
 * actor includes its members. Returns NULL with UNKNOWN_ACTOR if it is unknown.
 * (transfer container) */
GPtrArray *
safeguard_responsibilities_list (SafeguardGovernance *self, const char *of, GError **error);
/* The same for a known id, without its members. */
GPtrArray *safeguard_responsibilities_list_own (SafeguardGovernance *self, const char *id);
/* As the member "responsibilities". */
void safeguard_responsibilities_write (const GPtrArray *list, SafeguardJson *builder);
/* A SafeguardProvision for each role that the rules imply, apart from the responsibilities that a
 * document lists. (transfer full) */
GPtrArray *safeguard_roles_compile (const SafeguardGovernance *self);
gboolean safeguard_provision_is_role (SafeguardProvision *provision);
