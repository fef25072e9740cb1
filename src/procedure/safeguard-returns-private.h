/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-progress-private.h"

#define SAFEGUARD_EVENT_INFORMATION_REQUESTED "information-requested"
#define SAFEGUARD_EVENT_INFORMATION_RECEIVED "information-received"
#define SAFEGUARD_EVENT_RETURNS_COMPLETE "returns-complete"

/* Which agencies were asked for information, and which have not sent it. */
typedef struct
{
  GPtrArray *asked;         /* the agencies as the record names them, once for each return */
  GPtrArray *missing;       /* a subset of @asked */
  GPtrArray *missing_names; /* the same for a sentence, with each name once */
  GPtrArray *unmatched;     /* who sent a return that fits no single request */
  guint n_unnamed;          /* how many returns do not say who sent them */
  SafeguardMoment complete; /* when the last return arrived; no day while any is missing */
} SafeguardReturns;

/* Compares the requests and returns that had happened by @at. */
SafeguardReturns *
safeguard_returns_new (const SafeguardProcedure *procedure, SafeguardRecord *record, gint64 at);
void safeguard_returns_free (SafeguardReturns *self);
/* Checks that `agencies` in the payload of a request is a list of names. */
gboolean safeguard_returns_check_request (const SafeguardNode *payload, GError **error);
