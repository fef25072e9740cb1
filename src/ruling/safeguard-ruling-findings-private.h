/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* Only the module's own findings, which include danger and signs of harm. This avoids working out
 * the rest for thousands of results. Borrowed. */
GPtrArray *safeguard_ruling_peek_own_findings (SafeguardRuling *self);
/* The first of those with @code, or NULL. */
SafeguardFinding *safeguard_ruling_find_own_finding (SafeguardRuling *self, const char *code);

/* The title of the pack with @id. Returns @id if none of the layers has it. */
const char *safeguard_ruling_find_pack_title (const SafeguardLayers *layers, const char *id);

/* Adds the findings that every result has after its own: the duties and breaches of @clocks
 * (SafeguardClocks), missing layers and unread sources. */
void safeguard_ruling_add_common_findings (const SafeguardLayers *layers,
                                           const char *const *sections,
                                           GListModel *clocks,
                                           GPtrArray *findings);

/* The SafeguardLocalDecisions that a result depends on, through its findings, clocks and gaps or
 * the rules in @sections. (transfer full) */
GPtrArray *safeguard_ruling_list_decided (const SafeguardLayers *layers,
                                          const char *const *sections,
                                          GListModel *clocks,
                                          GPtrArray *findings,
                                          GPtrArray *gaps);
void safeguard_ruling_add_decided_findings (const SafeguardLayers *layers,
                                            GPtrArray *decided,
                                            GPtrArray *findings);
/* Reports the rules that an overlay replaces, if they are cited or are in @sections. */
void safeguard_ruling_add_replaced_findings (const SafeguardLayers *layers,
                                             const char *const *sections,
                                             GListModel *clocks,
                                             GPtrArray *findings);
