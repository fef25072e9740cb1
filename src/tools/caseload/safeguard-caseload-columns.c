/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The deadlines of a caseload as columns of numbers, for programs that work on whole columns. */
#include "safeguard-caseload-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-issue-private.h"

/* NumPy's value for a missing date. */
#define NO_DAY G_MININT64

typedef enum
{
  CHILD,
  DUTY,
  STATE,
  TEAM,
  WORKER,
  REFERRAL,
  WORKING_DAYS,
  DAYS_LATE,
  FROM,
  BEGAN,
  DUE,
  DONE,
} Column;

static const char *const names[]
    = {"child",     "duty", "state", "team", "worker", "referral", "working-days",
       "days-late", "from", "began", "due",  "done",   NULL};

static gboolean
find_column (const char *name, guint n, Column *out, GError **error)
{
  for (guint i = 0; i < n; i++)
    if (strcmp (names[i], name) == 0)
      {
        *out = (Column)i;
        return TRUE;
      }
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_UNKNOWN_COLUMN, NULL, "there is no caseload column with that name",
      "Use a column name from the API reference, such as child, duty or state.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

/* The distinct teams or workers, in the order of the children. @places may be NULL, and gets each
 * child's index in the result, or -1. (transfer container) */
static GPtrArray *
list_holders (const SafeguardCaseload *self, Column column, gint32 *places)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *all = g_ptr_array_new ();

  for (guint i = 0; i < self->rows->ids->len; i++)
    {
      const SafeguardCaseHolder *holder
          = safeguard_case_rows_get_holder (self->rows, g_ptr_array_index (self->rows->ids, i));
      const char *name = holder == NULL ? NULL : column == TEAM ? holder->team : holder->worker;

      if (name != NULL && !g_hash_table_contains (seen, name))
        {
          g_hash_table_insert (seen, (gpointer)name, GUINT_TO_POINTER (all->len));
          g_ptr_array_add (all, (gpointer)name);
        }
      if (places != NULL)
        places[i] = name != NULL ? GPOINTER_TO_INT (g_hash_table_lookup (seen, name)) : -1;
    }

  return all;
}

/* If a duty ended without being done, no file says how late it was by then. */
static gint32
count_days_late (const SafeguardCaseload *self, const SafeguardCaseDuty *duty)
{
  if (duty->state == SAFEGUARD_CASE_STATE_MISSED || duty->state == SAFEGUARD_CASE_STATE_NO_START)
    return -1;

  return duty->state == SAFEGUARD_CASE_STATE_LATE || duty->state == SAFEGUARD_CASE_STATE_OVERDUE
             ? (gint32)safeguard_caseload_count_days_late (self, duty->due, duty->done)
             : 0;
}

static gint32
get_number (const SafeguardCaseload *self,
            const SafeguardCaseDuty *duty,
            Column column,
            const gint32 *holders)
{
  switch (column)
    {
    case CHILD:
      return (gint32)duty->child;
    case DUTY:
      return duty->kind;
    case STATE:
      return duty->state;
    case TEAM:
    case WORKER:
      return holders[duty->child];
    case DAYS_LATE:
      return count_days_late (self, duty);
    case REFERRAL:
      return duty->episode;
    default:
      return duty->working_days;
    }
}

static gint64
get_day (const SafeguardCaseDuty *duty, Column column, SafeguardDayNumber first)
{
  SafeguardDayNumber day = column == DONE                        ? duty->done
                           : column == DUE                       ? duty->due
                           : column == BEGAN && duty->begun != 0 ? duty->begun
                                                                 : duty->from;

  return day != 0 ? (gint64)day - first : NO_DAY;
}

/**
 * safeguard_caseload_get_column:
 * @self: a caseload
 * @name: the name of the column
 * @error: return location for an error
 *
 * Gets one column of the table of all deadlines, including those that were met. The rows are
 * ordered by child.
 *
 * The columns "from", "began", "due" and "done" contain 64-bit counts of days since 1 January 1970,
 * which is NumPy's `datetime64[D]`. A missing date is %G_MININT64. "began" is the date on which the
 * work started, if that is later than "from".
 *
 * The other columns contain 32-bit integers. "child", "duty", "state", "team" and "worker" are
 * indexes into [method@Caseload.get_categories]. "referral" numbers each child's referrals from 1,
 * and is 0 if there is no referral. "working-days" is the number of working days taken, and
 * "days-late" is in calendar days. "working-days", "team", "worker" and "days-late" are -1 if not
 * known.
 *
 * Returns: (transfer full): the values in native byte order, or %NULL with
 *   %SAFEGUARD_ERROR_UNKNOWN_COLUMN
 *
 * Since: 1.1
 */
GBytes *
safeguard_caseload_get_column (SafeguardCaseload *self, const char *name, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardCaseDuty *duties = (const SafeguardCaseDuty *)(gpointer)self->duties->data;
  gsize n = self->duties->len;
  SafeguardDayNumber first = 0;
  Column column;

  if (!find_column (name, G_N_ELEMENTS (names) - 1, &column, error))
    return NULL;
  if (column < FROM)
    {
      gint32 *numbers = g_new (gint32, MAX (n, 1));
      g_autofree gint32 *holders = g_new0 (gint32, (gsize)self->rows->ids->len + 1);

      if (column == TEAM || column == WORKER)
        g_ptr_array_unref (list_holders (self, column, holders));
      for (gsize i = 0; i < n; i++)
        numbers[i] = get_number (self, &duties[i], column, holders);
      return g_bytes_new_take (numbers, n * sizeof *numbers);
    }

  gint64 *days = g_new (gint64, MAX (n, 1));

  safeguard_day_number_from_ymd (1970, 1, 1, &first);
  for (gsize i = 0; i < n; i++)
    days[i] = get_day (&duties[i], column, first);

  return g_bytes_new_take (days, n * sizeof *days);
}

/**
 * safeguard_caseload_get_categories:
 * @self: a caseload
 * @name: "child", "duty", "state", "team" or "worker"
 * @error: return location for an error
 *
 * Gets the labels for a column from [method@Caseload.get_column]. Each value in the column is an
 * index into this array.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids, or %NULL with
 *   %SAFEGUARD_ERROR_UNKNOWN_COLUMN
 *
 * Since: 1.1
 */
char **
safeguard_caseload_get_categories (SafeguardCaseload *self, const char *name, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  Column column;

  if (!find_column (name, REFERRAL, &column, error))
    return NULL;
  if (column == CHILD)
    return safeguard_caseload_get_children (self);
  if (column == TEAM || column == WORKER)
    {
      g_autoptr (GPtrArray) holders = list_holders (self, column, NULL);

      g_ptr_array_add (holders, NULL);
      return g_strdupv ((char **)holders->pdata);
    }

  guint n = column == DUTY ? SAFEGUARD_CASE_DUTY_N : SAFEGUARD_CASE_STATE_N;
  char **ids = g_new0 (char *, n + 1);

  for (guint i = 0; i < n; i++)
    ids[i] = g_strdup (column == DUTY ? safeguard_case_duty_get_id ((SafeguardCaseDutyKind)i)
                                      : safeguard_case_state_get_id ((SafeguardCaseState)i));

  return ids;
}
