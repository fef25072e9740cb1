/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "loader/safeguard-loader-private.h"
#include "safeguard-request-private.h"

/* A stored record (the format "safeguard-record") as the input of a request. */
typedef struct
{
  const char *name;          /* what errors call it */
  GBytes *text;              /* in UTF-8; or NULL if it has been parsed */
  const SafeguardNode *node; /* or NULL */
} SafeguardStoredInput;

void safeguard_stored_input_clear (SafeguardStoredInput *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardStoredInput, safeguard_stored_input_clear)

/* Each returns FALSE if it is given anything other than a stored record. */
gboolean
safeguard_stored_input_from_bytes (SafeguardStoredInput *self, const char *name, GBytes *bytes);
gboolean safeguard_stored_input_from_node (SafeguardStoredInput *self, const SafeguardNode *node);
gboolean safeguard_stored_input_from_request (SafeguardStoredInput *self,
                                              const SafeguardRequest *request);
gboolean safeguard_request_has_stored_input (const SafeguardRequest *request);
/* @has_many may be NULL. It gets whether they are a list or lines of stored records. */
gboolean safeguard_bytes_are_stored_record (GBytes *bytes, gboolean *has_many);

/* The request's packs and time. */
SafeguardLoaderOptions safeguard_request_get_loader_options (const SafeguardRequest *request);
/* Loads a request's only record in its own area. A different "policy" is an error. (transfer full)
 */
SafeguardAreaRecord *safeguard_stored_input_load (const SafeguardStoredInput *self,
                                                  SafeguardRequest *request,
                                                  GError **error);
/* Says in @error which input it is about. Returns FALSE. */
gboolean safeguard_stored_input_place (const SafeguardStoredInput *self, GError **error);
/* Fails, and names the right request type, because @record is of the wrong kind. */
gboolean safeguard_stored_input_reject_kind (const SafeguardStoredInput *self,
                                             const SafeguardRequest *request,
                                             SafeguardAreaRecord *record,
                                             GError **error);
/* Evaluates @record at the request's "at", or else today. (transfer full) */
SafeguardResult *safeguard_stored_input_evaluate (const SafeguardStoredInput *self,
                                                  SafeguardRequest *request,
                                                  SafeguardAreaRecord *record,
                                                  GError **error);
/* The events of a fund, with corrections applied. The request gets the record's area and the
 * defaults of an area. On success, @loaded gets a reference to the record. (transfer full) */
GPtrArray *safeguard_stored_input_read_fund (const SafeguardStoredInput *self,
                                             SafeguardRequest *request,
                                             SafeguardAreaRecord **loaded,
                                             GError **error);
/* Answers a request that evaluates one record. */
gboolean safeguard_stored_input_answer (const SafeguardStoredInput *self,
                                        SafeguardRequest *request,
                                        SafeguardJson *json,
                                        GError **error);

/* Replaces the contents of @out with the checklist and the tables of the request's stored record.
 * Call it after the request has been answered, which settles its date. */
gboolean
safeguard_request_list_stored_tables (SafeguardRequest *request, GPtrArray *out, GError **error);

/* Reports in the answer, once, if @policy is not its area's current edition or lacks an overlay
 * that has expired. */
void safeguard_request_note_policy (SafeguardRequest *request, SafeguardPolicy *policy);
/* Loads and evaluates the record for a request of @type, such as "assess". (transfer full) */
SafeguardResult *safeguard_stored_input_evaluate_as (const SafeguardStoredInput *self,
                                                     SafeguardRequest *request,
                                                     const char *type,
                                                     GError **error);
