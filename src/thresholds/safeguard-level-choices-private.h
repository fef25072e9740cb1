/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-private.h"

/* The levels that a professional can choose. Each has the least duty that it carries, and its grade
 * is the highest response that it covers. */

/* @with_model adds the grades, and the model's level for each response that the area has no level
 * for. (transfer full) (element-type SafeguardLevel) */
GPtrArray *safeguard_level_choices_list (SafeguardThresholds *thresholds, gboolean with_model);
/* Finds a level by its number, id or name. (transfer full) (nullable) */
SafeguardLevel *safeguard_level_choices_find (SafeguardThresholds *thresholds, const char *text);
/* The same for a stored judgement that has only a number or an id. That may mean one of the area's
 * old levels, which the model's have replaced. */
SafeguardLevel *safeguard_level_choices_find_stored (SafeguardThresholds *thresholds,
                                                     const char *text);
/* A level that may have been chosen under other rules. It has a number if @thresholds still has it.
 * Returns NULL if @id, @name or @duty is missing or wrong. (transfer full) */
SafeguardLevel *safeguard_level_choices_restore (SafeguardThresholds *thresholds,
                                                 const char *id,
                                                 const char *name,
                                                 const char *duty,
                                                 const char *response);

/* --- safeguard-concern.c */

gboolean safeguard_concern_record_choice (SafeguardConcern *self,
                                          SafeguardLevel *level,
                                          const char *by,
                                          const char *when,
                                          const char *reason,
                                          GError **error);
