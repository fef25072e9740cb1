/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-private.h"

struct _SafeguardRisk
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  char *id;
};

struct _SafeguardRiskClass
{
  SafeguardRecordClass parent_class;
};

/* @to may be NULL. */
SafeguardRiskScore *safeguard_risk_score_new (const char *when,
                                              gint64 score,
                                              SafeguardRiskHandling handling,
                                              const char *to);
/* Reads the score of an event "scored", or multiplies its likelihood and impact. Returns FALSE with
 * MISSING_KEY, WRONG_TYPE, WRONG_VALUE or OUT_OF_RANGE. */
gboolean safeguard_risk_read_score (const SafeguardRiskRules *rules,
                                    SafeguardEvent *event,
                                    gint64 *out,
                                    GError **error);
/* The highest score that is not escalated, or -1 if the rules do not say. @to gets the id of the
 * group that receives the next score, as an interned string, or NULL. It may be NULL. */
int safeguard_risk_find_limit (SafeguardGovernance *governance, const char **to);
/* Returns FALSE with OUT_OF_RANGE if the rules have a scale and @score is outside it. */
gboolean safeguard_risk_check_score (const SafeguardRiskRules *rules, gint64 score, GError **error);
