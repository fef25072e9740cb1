/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Reads an a{sv}, which may be NULL, as a map. A floating reference is consumed. (transfer full) */
SafeguardDocument *safeguard_fields_read_variant (GVariant *fields, GError **error);
/* Reads as much as it can of fields that were rejected, to search them for danger. Returns NULL if
 * they have no structure. (transfer full) */
SafeguardDocument *safeguard_fields_salvage_variant (GVariant *fields);

/* safeguard_fields_new() cannot fail, so it leaves the problem in the fields for the reader. A
 * value that is not UTF-8 is a byte string. Any other problem is a value of this type, which has a
 * SafeguardPairProblem and the string that caused it. */
#define SAFEGUARD_PAIR_PROBLEM_FORMAT "(h^ay)"
#define SAFEGUARD_PAIR_PROBLEM_TYPE G_VARIANT_TYPE ("(hay)")

typedef enum
{
  SAFEGUARD_PAIR_NO_VALUE,
  SAFEGUARD_PAIR_NO_NAME,
  SAFEGUARD_PAIR_NAME_NOT_UTF8,
} SafeguardPairProblem;
