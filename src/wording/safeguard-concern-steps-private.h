/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-step-wording-private.h"

/* A key of a step under `record-steps.concern`, or NULL. Borrowed from @layers. */
static inline const char *
safeguard_concern_step_get (const SafeguardLayers *layers, const char *step, const char *key)
{
  return safeguard_step_wording_peek (layers, "concern", step, key);
}

/* The same for a key whose value is ids with spaces between them. (transfer full) */
static inline char **
safeguard_concern_step_list (const SafeguardLayers *layers, const char *step, const char *key)
{
  const char *ids = safeguard_concern_step_get (layers, step, key);

  return g_strsplit (ids != NULL ? ids : "", " ", -1);
}

/* The headline for the finding @code, or NULL. (transfer full) */
static inline char *
safeguard_concern_finding_dup_headline (const SafeguardLayers *layers,
                                        const char *code,
                                        const char *when)
{
  return safeguard_step_wording_fill (layers, "concern", code, "headline",
                                      (const char *[]){"{when}", when, NULL});
}
