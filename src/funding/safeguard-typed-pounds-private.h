/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the amount in an event's field `pounds`, for a fund's record and its handle. */
#pragma once

#include "safeguard-node-private.h"

#define SAFEGUARD_FIELD_NAME_POUNDS "pounds"
#define SAFEGUARD_POUNDS_REMEDY                                                                    \
  "Give a number of pounds with at most two decimal places, such as 1250.50."

/* Reads a plain number, such as "-12.5". */
gboolean safeguard_decimal_parse (const char *text, double *number);
/* Fails with WRONG_TYPE or OUT_OF_RANGE. If the amount is out of range, @pence has its sign. */
gboolean safeguard_typed_pounds_read (const SafeguardNode *value, gint64 *pence, GError **error);
