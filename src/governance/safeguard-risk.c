/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-risk-private.h"

#include <errno.h>
#include <string.h>

#include "safeguard-whole-number-private.h"

/**
 * SafeguardRisk:
 *
 * One risk on a register: when it was raised and by which body, its scores over time,
 * that it went up, that it was closed. Events are "raised", "scored" (with its
 * "score"), "escalated" and "closed".
 *
 * Its thread rule is that of [class@Record].
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardRisk, safeguard_risk, SAFEGUARD_TYPE_RECORD)

static const char *const event_types[] = {"raised", "scored", "escalated", "closed", NULL};

static void
safeguard_risk_finalize (GObject *object)
{
  SafeguardRisk *self = SAFEGUARD_RISK (object);

  g_clear_object (&self->governance);
  g_free (self->id);

  G_OBJECT_CLASS (safeguard_risk_parent_class)->finalize (object);
}

static SafeguardRecord *
safeguard_risk_copy_as_known (SafeguardRecord *record, GDateTime *known)
{
  SafeguardRisk *self = SAFEGUARD_RISK (record);

  return SAFEGUARD_RECORD (safeguard_risk_new (self->governance, self->id, NULL));
}

gboolean
safeguard_risk_check_score (const SafeguardRiskRules *rules, gint64 score, GError **error)
{
  gint64 highest = rules->max_likelihood * rules->max_impact;

  if (highest == 0 || (score >= 1 && score <= highest))
    return TRUE;

  g_autofree char *message = g_strdup_printf (
      "the score must be from 1 to %d (likelihood is 1 to %d, and impact is 1 to %d)", (int)highest,
      (int)rules->max_likelihood, (int)rules->max_impact);
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, message,
                                     "Multiply likelihood by impact to get the score.");

  safeguard_error_set_issue (error, issue);
  return FALSE;
}

static gboolean
read_factor (SafeguardEvent *event, const char *key, gint64 highest, gint64 *out, GError **error)
{
  const char *text = safeguard_event_require_text (event, key, error);

  if (text == NULL)
    return FALSE;
  if (safeguard_whole_number_parse (text, 1, highest, out))
    return TRUE;

  safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                       "'%s' must be a whole number from 1 to %d", key, (int)highest);
  return FALSE;
}

static gboolean
read_total (SafeguardEvent *event, gint64 *out, GError **error)
{
  const char *text = safeguard_event_require_text (event, "score", error);
  char *end = NULL;

  if (text == NULL)
    return FALSE;
  errno = 0;
  *out = safeguard_whole_number_read (text, &end);
  if (end == text || *end != '\0')
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_TYPE, NULL, NULL,
                           "the risk score must be a whole number");
      return FALSE;
    }
  if (errno == 0 && *out >= 0)
    return TRUE;

  safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                       "the risk score cannot be negative");
  return FALSE;
}

gboolean
safeguard_risk_read_score (const SafeguardRiskRules *rules,
                           SafeguardEvent *event,
                           gint64 *out,
                           GError **error)
{
  gint64 likelihood, impact;

  if (rules->max_impact == 0
      || (safeguard_event_peek_particular (event, "likelihood") == NULL
          && safeguard_event_peek_particular (event, "impact") == NULL))
    return read_total (event, out, error) && safeguard_risk_check_score (rules, *out, error);

  if (!read_factor (event, "likelihood", rules->max_likelihood, &likelihood, error)
      || !read_factor (event, "impact", rules->max_impact, &impact, error))
    return FALSE;
  *out = likelihood * impact;
  if (safeguard_event_peek_particular (event, "score") != NULL && !read_total (event, out, error))
    return FALSE;
  if (*out == likelihood * impact)
    return TRUE;

  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_WRONG_VALUE, NULL, "'score' is not likelihood multiplied by impact",
      "Correct 'score', or leave it out.");

  safeguard_error_set_issue (error, issue);
  return FALSE;
}

static gboolean
safeguard_risk_accepts_event (SafeguardRecord *record, SafeguardEvent *event, GError **error)
{
  SafeguardRisk *self = SAFEGUARD_RISK (record);
  gint64 score;

  g_return_val_if_fail (self->governance != NULL, FALSE);

  if (!safeguard_event_check_type (event, event_types, error)
      || !safeguard_assurance_rules_check_by (
          safeguard_governance_peek_assurance (self->governance), event, error))
    return FALSE;

  return strcmp (safeguard_event_get_event_type (event), "scored") != 0
         || safeguard_risk_read_score (&self->governance->assurance->risks, event, &score, error);
}

static void
safeguard_risk_class_init (SafeguardRiskClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_risk_finalize;
  ((SafeguardRecordClass *)klass)->copy_as_known = safeguard_risk_copy_as_known;
  ((SafeguardRecordClass *)klass)->accepts_event = safeguard_risk_accepts_event;
}

static void
safeguard_risk_init (SafeguardRisk *self)
{
}

/**
 * safeguard_risk_new:
 * @governance: the rules that will judge the risk
 * @id: the id by which the caller knows the risk
 * @error: return location for an error
 *
 * Makes the record of a risk of which nothing is known yet.
 *
 * Returns: (transfer full): the record, or %NULL with %SAFEGUARD_ERROR_WRONG_VALUE if
 *   the id is empty, or %SAFEGUARD_ERROR_NOT_UTF8
 *
 * Since: 1.0
 */
SafeguardRisk *
safeguard_risk_new (SafeguardGovernance *governance, const char *id, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (governance) && governance->assurance != NULL,
                        NULL);
  g_return_val_if_fail (id != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardRisk *self;

  if (!safeguard_label_check (id, error))
    return NULL;
  self = g_object_new (SAFEGUARD_TYPE_RISK, NULL);
  self->governance = g_object_ref (governance);
  self->id = g_strdup (id);

  return self;
}

/**
 * safeguard_risk_get_id:
 * @self: a risk
 *
 * Gets the id.
 *
 * Returns: (transfer none): the id by which the caller knows the risk
 *
 * Since: 1.0
 */
const char *
safeguard_risk_get_id (SafeguardRisk *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RISK (self) && self->governance != NULL, NULL);

  return self->id;
}

/* Ten by ten. */
#define MAX_LIMIT 100

int
safeguard_risk_find_limit (SafeguardGovernance *governance, const char **to)
{
  for (int score = 1; governance->assurance->risks.table != NULL && score <= MAX_LIMIT; score++)
    {
      g_autoptr (SafeguardRiskRuling) ruling
          = safeguard_governance_assess_score (governance, score, NULL);

      if (ruling == NULL
          || safeguard_risk_ruling_get_handling (ruling) != SAFEGUARD_RISK_HANDLING_ESCALATED)
        continue;
      if (to != NULL)
        *to = g_intern_string (safeguard_risk_ruling_get_to (ruling));
      return score - 1;
    }

  return -1;
}
