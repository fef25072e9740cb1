/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <safeguard/safeguard-summary.h>
#include <safeguard/safeguard-table.h>

G_BEGIN_DECLS

#define SAFEGUARD_TYPE_RESPONSE (safeguard_response_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
G_DECLARE_FINAL_TYPE (SafeguardResponse, safeguard_response, SAFEGUARD, RESPONSE, GObject)

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardSummary *safeguard_response_get_summary (SafeguardResponse *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *const *safeguard_response_get_table_ids (SafeguardResponse *self);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardTable *safeguard_response_make_table (SafeguardResponse *self,
                                               const char *id,
                                               GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
const char *const *safeguard_response_get_document_names (SafeguardResponse *self);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_response_is_document_private (SafeguardResponse *self, const char *name);

SAFEGUARD_AVAILABLE_IN_1_3
GBytes *safeguard_response_make_document (SafeguardResponse *self,
                                          const char *name,
                                          GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_response_write_document (SafeguardResponse *self,
                                            const char *name,
                                            GOutputStream *stream,
                                            GCancellable *cancellable,
                                            GError **error);

SAFEGUARD_AVAILABLE_IN_1_3
char *safeguard_response_to_json (SafeguardResponse *self,
                                  GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_response_write_json (SafeguardResponse *self,
                                        GOutputStream *stream,
                                        GCancellable *cancellable,
                                        GError **error);

G_END_DECLS
