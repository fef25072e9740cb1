/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"

typedef struct
{
  const char *person, *post; /* either may be NULL */
} SafeguardPostHolder;

/* Adds a notice if one of @holders is both the chair and the scrutineer. */
void safeguard_plan_check_separate_posts (SafeguardPlan *plan, const GArray *holders);
