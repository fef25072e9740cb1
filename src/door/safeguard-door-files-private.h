/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-monitor-private.h"
#include "safeguard-request-private.h"
#include "safeguard-response-private.h"

/* A request of a type that reads files. Its type, format and keys have been checked. The response
 * keeps the catalogue, the nodes and the inputs alive, so its content may borrow from them. */
typedef struct
{
  SafeguardCatalogue *catalogue;
  const SafeguardNode *root;
  SafeguardInput *const *inputs; /* ends in NULL; each has a name, from "files" if that is given */
  guint n_inputs;
  const char *const *names;  /* the same names; NULL if the caller named no input */
  const char *const *paths;  /* NULL unless every input is a path, and "files" is not given */
  SafeguardMonitor *monitor; /* only until the handler returns */
} SafeguardFileRequest;

/* Checks the values of the request and reads its inputs. If the monitor says to stop, it may return
 * any error. (transfer full) */
typedef SafeguardResponse *(*SafeguardFileHandler) (const SafeguardFileRequest *request,
                                                    GError **error);

#define FILES(verb, id, day)                                                                       \
  SafeguardResponse *safeguard_door_answer_##id (const SafeguardFileRequest *request,              \
                                                 GError **error);
#include "safeguard-request-types.def"

/* As safeguard_door_ask(), but only for the types that read files. (transfer full) */
SafeguardResponse *safeguard_door_ask_files (SafeguardDoor *door,
                                             SafeguardDocument *request,
                                             SafeguardInput *const *inputs,
                                             SafeguardMonitor *monitor,
                                             GError **error);

/* FALSE with an error if the request has no input. */
gboolean safeguard_file_request_require_input (const SafeguardFileRequest *self, GError **error);
/* The same, for a request that also takes stored records. */
gboolean safeguard_file_request_require_records (const SafeguardFileRequest *self, GError **error);
/* Adds @file in Base64 as the member @name, and takes it. FALSE if it is NULL. */
gboolean safeguard_door_add_file (const char *name, GBytes *file, SafeguardJson *builder);
