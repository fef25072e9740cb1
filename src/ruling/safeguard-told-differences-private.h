/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"

/* Differences grouped for reading. Those about the same cases share a sentence, such as whether an
 * incident is notified and by whom. */
typedef struct
{
  SafeguardPolicyDifference *first; /* borrowed: the first of them */
  GPtrArray *subjects;              /* of char *: "Incident, to be notified" */
  char *message;
  GListModel *citations[2]; /* from all of them, without repeats */
} SafeguardToldDifference;

/* Groups a list of SafeguardPolicyDifference, in the same order. (transfer full) */
GPtrArray *safeguard_differences_tell (GListModel *differences);
void safeguard_told_difference_write (gpointer difference, SafeguardJson *builder);
