/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-periods-private.h"

#include "safeguard-error-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"

/* Each period is evaluated separately, and so is each stretch between them. */
#define MOST_PERIODS 40

GPtrArray *
safeguard_case_periods_read (SafeguardInput *const *inputs,
                             const SafeguardCaseOptions *said,
                             const char *const *periods,
                             SafeguardCaseWatch watch,
                             gpointer data,
                             GError **error)
{
  g_autoptr (GPtrArray) self = g_ptr_array_new_with_free_func (g_object_unref);
  guint n = periods != NULL ? g_strv_length ((char **)periods) : 0;

  if (n > MOST_PERIODS)
    {
      g_autofree char *message
          = g_strdup_printf ("%u periods were given, but the limit is %d", n, MOST_PERIODS);
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_TOO_LARGE, NULL, message, "Ask for fewer periods.");

      safeguard_error_set_issue (error, issue);
      return NULL;
    }
  for (guint i = 0; i < MAX (n, 1); i++)
    {
      SafeguardCaseOptions one = *said;
      const SafeguardCaseloadProblem *problem
          = n > 0 ? safeguard_case_periods_parse (periods[i], &one) : NULL;

      if (problem != NULL)
        {
          safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                           problem->remedy, "%s", problem->message);
          return NULL;
        }

      SafeguardCaseload *caseload
          = i > 0 ? safeguard_caseload_for_period (self->pdata[0], &one, error)
                  : safeguard_caseload_read_inputs (inputs, &one, watch, data, error);

      if (caseload == NULL)
        return NULL;
      g_ptr_array_add (self, caseload);
    }

  return g_steal_pointer (&self);
}

/* A return has only the previous year's work that was still open, so that year needs its own
 * return. */
GPtrArray *
safeguard_case_periods_look_back (const GPtrArray *self,
                                  const SafeguardCaseOptions *said,
                                  GError **left_out)
{
  GPtrArray *befores = g_ptr_array_new_with_free_func (safeguard_unref_unless_null);

  for (guint i = 0; i < self->len; i++)
    {
      SafeguardCaseload *period = self->pdata[i];
      const SafeguardCaseOptions before = {.area = said->area,
                                           .catalogue = said->catalogue,
                                           .days = safeguard_case_year_find_before (&period->year)};
      gboolean is_there = period->rows->since != 0 && period->rows->since <= before.days.from;

      g_ptr_array_add (befores, is_there ? safeguard_caseload_count_period (
                                               period, &before, *left_out == NULL ? left_out : NULL)
                                         : NULL);
    }

  return befores;
}

guint
safeguard_case_periods_find_latest (const GPtrArray *self)
{
  guint latest = 0;

  for (guint i = 1; i < self->len; i++)
    if (((const SafeguardCaseload *)self->pdata[i])->year.to
        > ((const SafeguardCaseload *)self->pdata[latest])->year.to)
      latest = i;

  return latest;
}
