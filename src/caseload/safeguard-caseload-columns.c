/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-caseload-private.h"

#include <string.h>

#include "safeguard-error-private.h"

/* The deadlines of a caseload as columns of numbers, for programs that work on whole columns. */

/* Of a day that is not recorded: what numpy takes for no day. */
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
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_COLUMN, NULL, NULL,
                       "a caseload has no such column");

  return FALSE;
}

/* The teams or the workers, each once, in the order of the children; (transfer container). Where
 * @places is given, it gets that of each child's, or -1. */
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

/* Of what fell away, no file says how late it was by then. */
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
 * @name: "child", "duty", "state", "referral", "working-days", "from", "due" or "done"; since 1.2
 *   "team", "worker", "days-late" or "began"
 * @error: return location for an error
 *
 * Gets one column of the table of all deadlines, those that are met too, child by child.
 *
 * "from", "due" and "done" are days since 1 January 1970, in 64 bits, and the least number where
 * there is none: what numpy calls `datetime64[D]`. The others are numbers of 32 bits. For what
 * those of "child", "duty" and "state" stand [method@Caseload.get_categories] tells; "referral"
 * counts from 1 for each child, 0 being none; "working-days" are those it took, or -1. "team" and
 * "worker" have categories too, and "days-late" are days of the calendar; each is -1 where no file
 * tells it. "began" is the day on which the work began, where that is later than "from".
 *
 * Returns: (transfer full): the numbers in the byte order of the machine, or %NULL with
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
 * @name: "child", "duty" or "state"; since 1.2 "team" or "worker"
 * @error: return location for an error
 *
 * Gets what the numbers of a column stand for, from 0 on.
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
