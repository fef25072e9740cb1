/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-common-state-private.h"

typedef struct _SafeguardIncidentHistory SafeguardIncidentHistory;

/* What the evaluation of an incident works out. The result owns it. */
typedef struct
{
  SafeguardCommonState common;
  GPtrArray *details;         /* the referrals and details, in date order */
  gboolean views_are_settled; /* the partners have nothing left to dispute about notifying */
  SafeguardHarmUnderReview harm;
  GPtrArray *children;     /* of SafeguardChild; NULL if no entry has a child's id */
  const char *asked_child; /* the id of the one that the questions are about; or NULL */
  SafeguardIncidentHistory *history;
  struct _SafeguardIncidentStart *start; /* see safeguard-assumed-start.c */
} SafeguardIncidentState;

static inline SafeguardIncidentState *
safeguard_incident_state (const SafeguardResult *result)
{
  g_assert (result->kind == &safeguard_kind_incident);

  return result->state;
}

void safeguard_incident_history_free (SafeguardIncidentHistory *self);
