/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether the dataset's dates have the day or the month first. One export has one order. */
#include "safeguard-case-dataset-private.h"

#include <string.h>

#include "safeguard-cell-private.h"
#include "safeguard-month-first-private.h"

#define KIND(name) SAFEGUARD_DATASET_##name

typedef enum
{
  DAY_FIRST,
  MONTH_FIRST,
  N_ORDERS,
} Order;

/* The columns for the start and end of each episode. Work that can be booked may be in the future.
 */
static const struct
{
  const char *start, *end;
  gboolean can_be_booked;
} episodes[SAFEGUARD_DATASET_N_TABLES] = {
    [KIND (CONTACTS)] = {"contact_date"},
    [KIND (CIN_EPISODES)] = {"referral_date", "close_date"},
    [KIND (CIN_ASSESSMENTS)] = {"assessment_start_date", "assessment_auth_date"},
    [KIND (ENQUIRIES)] = {"s47_start_date", "s47_end_date"},
    [KIND (MISSING)] = {"missing_episode_start_date", "missing_episode_end_date"},
    [KIND (LEGAL_STATUS)] = {"legal_status_start_date", "legal_status_end_date"},
    [KIND (CP_PLANS)] = {"cp_plan_start_date", "cp_plan_end_date"},
    [KIND (CLA_EPISODES)] = {"cla_episode_start_date", "cla_episode_ceased_date"},
    [KIND (CIN_PLANS)] = {"cin_plan_start_date", "cin_plan_end_date", TRUE},
    [KIND (CARE_PLANS)] = {"cla_care_plan_start_date", "cla_care_plan_end_date", TRUE},
    [KIND (INVOLVEMENTS)] = {"involvement_start_date", "involvement_end_date", TRUE},
};

/* What the tables show, if no date can only have the month first. */
typedef struct
{
  SafeguardDayNumber today;         /* or 0 */
  gboolean has_day_first;           /* such as 25/12/2026 */
  gboolean is_impossible[N_ORDERS]; /* some row makes sense only in the other order */
  GPtrArray *unclear;               /* the tables with a date that can be read in two ways */
} Evidence;

static void
report (SafeguardCaseRows *rows, const SafeguardDatasetTable *table, const char *message)
{
  safeguard_case_rows_report (rows, &(SafeguardCaseSpot){table->name, 1, 1},
                              SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_NOTHING,
                              SAFEGUARD_ERROR_WRONG_VALUE, message);
}

/* --- if no date shows the order */

static gboolean
is_separator (char c)
{
  return c == '/' || c == '-' || c == '.';
}

/* A quick check for text such as "3/11/2", which a table of ISO dates does not have. */
static gboolean
may_have_short_date (const SafeguardExtract *extract)
{
  gsize length;
  const char *text = safeguard_extract_get_text (extract, &length);

  for (gsize i = 3; i + 3 < length; i++)
    if (is_separator (text[i]) && g_ascii_isdigit (text[i - 1])
        && !(g_ascii_isdigit (text[i - 2]) && g_ascii_isdigit (text[i - 3]))
        && g_ascii_isdigit (text[i + 1]) && (text[i + 2] == text[i] || text[i + 3] == text[i]))
      return TRUE;

  return FALSE;
}

static gboolean
has_dates (const SafeguardDatasetColumn *column)
{
  return column->role == SAFEGUARD_DATASET_ROLE_START || column->role == SAFEGUARD_DATASET_ROLE_END
         || (column->field != SAFEGUARD_CASE_N_FIELDS
             && safeguard_case_field_says (column->field) == SAFEGUARD_CASE_SAYS_DAY);
}

/* @columns has the date column at each position, or NULL. Returns TRUE if the order matters. */
static gboolean
weigh_row (Evidence *self,
           SafeguardDatasetKind kind,
           const GPtrArray *columns,
           const SafeguardExtractRow *row)
{
  SafeguardDayNumber start[N_ORDERS] = {}, end[N_ORDERS] = {};
  gboolean is_unclear = FALSE, is_impossible[N_ORDERS];

  for (guint i = 0; i < columns->len; i++)
    {
      const SafeguardDatasetColumn *column = columns->pdata[i];
      SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, i));
      SafeguardDayNumber days[N_ORDERS];

      if (column == NULL || cell.length == 0 || safeguard_extract_value (row, i).day != 0)
        continue;
      self->has_day_first |= safeguard_cell_find_day (cell.text, cell.length) == 1;
      if (!safeguard_cell_read_day (cell.text, cell.length, FALSE, &days[DAY_FIRST])
          || !safeguard_cell_read_day (cell.text, cell.length, TRUE, &days[MONTH_FIRST]))
        continue;
      is_unclear |= days[DAY_FIRST] != days[MONTH_FIRST];
      if (g_strcmp0 (column->name, episodes[kind].start) == 0)
        memcpy (start, days, sizeof days);
      else if (g_strcmp0 (column->name, episodes[kind].end) == 0)
        memcpy (end, days, sizeof days);
    }
  for (Order order = 0; order < N_ORDERS; order++)
    is_impossible[order]
        = (end[order] != 0 && end[order] < start[order])
          || (!episodes[kind].can_be_booked && self->today != 0 && start[order] > self->today);
  if (is_impossible[DAY_FIRST] != is_impossible[MONTH_FIRST])
    self->is_impossible[is_impossible[DAY_FIRST] ? DAY_FIRST : MONTH_FIRST] = TRUE;

  return is_unclear;
}

/* It rewinds the table. */
static gboolean
weigh_table (Evidence *self, SafeguardDatasetTable *table, GError **error)
{
  SafeguardDatasetKind kind;
  guint first = (guint)safeguard_dataset_find_headings (table->extract, &kind);
  const SafeguardExtractRow *headings = safeguard_extract_get_row (table->extract, first++);
  g_autoptr (GPtrArray) columns = g_ptr_array_new ();
  gboolean is_unclear = FALSE;

  for (guint i = 0; i < headings->n_held; i++)
    {
      const SafeguardDatasetColumn *column
          = safeguard_dataset_find_column (kind, headings->held[i]);

      g_ptr_array_add (columns, column != NULL && has_dates (column) ? (gpointer)column : NULL);
    }
  for (; !self->has_day_first && safeguard_extract_get_n_rows (table->extract) > 0; first = 0)
    {
      for (guint i = first;
           !self->has_day_first && i < safeguard_extract_get_n_rows (table->extract); i++)
        is_unclear
            |= weigh_row (self, kind, columns, safeguard_extract_get_row (table->extract, i));
      if (!self->has_day_first && !safeguard_extract_read_on (table->extract, error))
        return FALSE;
    }
  if (is_unclear)
    g_ptr_array_add (self->unclear, table);

  return safeguard_extract_start_again (table->extract, error);
}

static gboolean
infer_order (SafeguardCaseRows *rows, const GPtrArray *tables, GError **error)
{
  g_autoptr (GPtrArray) unclear = g_ptr_array_new ();
  Evidence evidence = {.today = rows->today, .unclear = unclear};

  for (guint i = 0; !evidence.has_day_first && i < tables->len; i++)
    {
      SafeguardDatasetTable *table = tables->pdata[i];

      if (may_have_short_date (table->extract) && !weigh_table (&evidence, table, error))
        return FALSE;
    }
  if (evidence.has_day_first
      || (evidence.is_impossible[MONTH_FIRST] && !evidence.is_impossible[DAY_FIRST]))
    return TRUE;
  for (guint i = 0; i < unclear->len; i++)
    {
      SafeguardDatasetTable *table = unclear->pdata[i];

      table->follows_month_first
          = evidence.is_impossible[DAY_FIRST] && !evidence.is_impossible[MONTH_FIRST];
      report (rows, table,
              table->follows_month_first
                  ? "dates are read with the month first, because some would otherwise be "
                    "impossible. Export them as YYYY-MM-DD"
                  : "dates are read with the day first, but the tables do not show whether that is "
                    "right. Export them as YYYY-MM-DD");
    }

  return TRUE;
}

/* --- if a date has the month first */

static gboolean
check_orders_agree (SafeguardCaseRows *rows, const GPtrArray *tables, GError **error)
{
  for (guint i = 0; i < tables->len; i++)
    {
      SafeguardDatasetTable *table = tables->pdata[i];
      SafeguardMonthFirst found = {NULL};
      gboolean is_read = safeguard_month_first_assume (&found, table->extract, error);

      if (is_read && !found.is_usual)
        {
          rows->has_mixed_dates = TRUE;
          report (rows, table,
                  "dates have the day first, but another table has the month first. Export every "
                  "table in the same way");
        }
      safeguard_month_first_clear (&found);
      if (!is_read)
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_dataset_find_date_order (SafeguardCaseRows *rows, const GPtrArray *tables, GError **error)
{
  gboolean has_month_first = FALSE;

  for (guint i = 0; i < tables->len; i++)
    {
      SafeguardDatasetTable *table = tables->pdata[i];
      SafeguardMonthFirst found = {NULL};
      gboolean is_read = safeguard_month_first_find (&found, table->extract, error);

      table->follows_month_first = found.columns == NULL;
      has_month_first |= found.is_usual;
      safeguard_month_first_clear (&found);
      if (!is_read)
        return FALSE;
    }
  if (has_month_first && !check_orders_agree (rows, tables, error))
    return FALSE;
  for (guint i = 0; (!has_month_first || rows->has_mixed_dates) && i < tables->len; i++)
    ((SafeguardDatasetTable *)tables->pdata[i])->follows_month_first = FALSE;

  return has_month_first || infer_order (rows, tables, error);
}
