/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a list that was typed as one text, with commas, semicolons or line breaks. */
#pragma once

#include "safeguard-kind-private.h"

/* Whether @value is such a text, or a list of organisations that may have one. */
gboolean safeguard_typed_list_applies (const SafeguardField *field, const SafeguardNode *value);
/* Checks the items of @value, and writes them as a list. It sets @is_guess if a mark could have
 * been read either way, so that the summary should say what was recorded. */
gboolean safeguard_typed_list_store (const SafeguardContext *context,
                                     const SafeguardField *field,
                                     const SafeguardNode *value,
                                     SafeguardJson *json,
                                     gboolean *is_guess,
                                     GError **error);
/* The notice about a guess in the field @name of @event. It is NULL if that is not a list.
 * (transfer full) */
char *safeguard_typed_list_explain (SafeguardEvent *event, const char *name);
