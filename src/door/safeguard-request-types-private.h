/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-door-files-private.h"
#include "safeguard-record-kinds-private.h"

/* One line of safeguard-request-types.def. A type with neither function evaluates one record. */
typedef struct
{
  const char *name;
  /* Ends in NULL. Unless the type reads files, it also takes safeguard_request_any_verb_keys. */
  const char *const *keys;
  const char *day;
  SafeguardRequestFunc answer;
  SafeguardFileHandler answer_files;
} SafeguardRequestType;

/* All the types, and then one with no name. */
const SafeguardRequestType *safeguard_request_types_get (void);
/* NULL if there is no such type. */
const SafeguardRequestType *safeguard_request_type_find (const char *name);
/* The kind of record that the type with this name evaluates; NULL for any other name. */
const SafeguardRecordKind *safeguard_request_type_find_kind (const char *name);
