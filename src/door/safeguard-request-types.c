/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds the table of request types from safeguard-request-types.def, and looks them up. */
#include "safeguard-request-types-private.h"

#include "safeguard-index-private.h"
#include "safeguard-request-keys-private.h"

static const SafeguardRequestType types[] = {
#define RECORD(verb, id, day) {verb, safeguard_request_verb_##id##_keys, day, NULL, NULL},
#define ANSWER(verb, id, day)                                                                      \
  {verb, safeguard_request_verb_##id##_keys, day, safeguard_door_##id, NULL},
#define FILES(verb, id, day)                                                                       \
  {verb, safeguard_request_##id##_keys, day, NULL, safeguard_door_answer_##id},
#include "safeguard-request-types.def"
    {NULL},
};

const SafeguardRequestType *
safeguard_request_types_get (void)
{
  return types;
}

const SafeguardRequestType *
safeguard_request_type_find (const char *name)
{
  static gsize index;
  int position
      = safeguard_index_find_in (&index, types, sizeof *types, G_N_ELEMENTS (types) - 1, name);

  return position != SAFEGUARD_NOWHERE ? &types[position] : NULL;
}

const SafeguardRecordKind *
safeguard_request_type_find_kind (const char *name)
{
  const SafeguardRequestType *type = safeguard_request_type_find (name);

  return type != NULL && type->answer == NULL && type->answer_files == NULL
             ? safeguard_record_kind_get (name)
             : NULL;
}
