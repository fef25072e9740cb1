/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Takes totals and balances out of the ledgers, and asks about those that do not add up. */
#include "safeguard-office-budget-private.h"

#include "safeguard-funding-private.h"
#include "safeguard-ledger-private.h"

#include <string.h>

/* A longer text describes a payment. */
#define MAX_LABEL_LENGTH 80

typedef struct
{
  SafeguardOfficeTable *table;
  GArray *rows; /* of SafeguardMoneyRow, one for each of the table's */
  SafeguardDayNumber first_day;
  gboolean is_newest_first;
  gboolean has_income;
} Ledger;

static void
ledger_clear (Ledger *self)
{
  g_array_unref (self->rows);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Ledger, ledger_clear)

/* The cell whose words are most like a total or balance, or otherwise the first with words. It is
 * "" if the row has only numbers. */
static const char *
find_label (const SafeguardOfficeTable *table,
            const SafeguardOfficeRow *row,
            SafeguardMoneyLabel *label)
{
  const char *found = "";

  *label = SAFEGUARD_LABEL_ORDINARY;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      const char *text = safeguard_office_cell (row, column->index);
      gboolean is_note = column->field == NULL || safeguard_office_column_is (column, "other");

      if (*text == '\0' || safeguard_office_has_actuals (column) || (is_note && *found != '\0')
          || safeguard_office_is_number (text))
        continue;

      SafeguardMoneyLabel own = strlen (text) <= MAX_LABEL_LENGTH
                                    ? safeguard_money_label_read (text)
                                    : SAFEGUARD_LABEL_ORDINARY;

      found = own > *label || *found == '\0' ? text : found;
      *label = MAX (*label, own);
    }

  return found;
}

static SafeguardMoneyRow
describe_row (const SafeguardOfficeLine *line, SafeguardLedgerDescribe describe, gpointer data)
{
  const char *date = safeguard_office_get (line, "day");
  SafeguardMoneyRow row
      = {.is_optional = line->row->is_unpaid || safeguard_office_is_hidden (line->table, line->row),
         .is_running_balance = line->row->is_running_balance};
  const char *label = find_label (line->table, line->row, &row.label);

  /* "April total" is not a date. */
  if (date != label || row.label == SAFEGUARD_LABEL_ORDINARY)
    row.day = safeguard_office_read_day (date, &line->days, NULL);
  row.lacks_day = row.day == 0 && safeguard_office_has (line, "day");
  /* A dated payment may be to "Total Office Supplies". */
  row.is_presumed
      = line->row->looks_like_sum && (row.day == 0 || row.label != SAFEGUARD_LABEL_NAMED_TOTAL);
  if (row.label == SAFEGUARD_LABEL_ORDINARY && row.is_presumed)
    row.label = safeguard_office_mentions ("balance", label) ? SAFEGUARD_LABEL_CLOSING
                                                             : SAFEGUARD_LABEL_TOTAL;
  else if (*label == '\0' && row.lacks_day)
    row.label = SAFEGUARD_LABEL_MISSING;
  describe (line, &row, data);
  if (line->row->is_inferred)
    row.label = SAFEGUARD_LABEL_OPENING;
  if (row.in == 0 && row.out == 0)
    row.label = SAFEGUARD_LABEL_ORDINARY;

  return row;
}

static Ledger
read_ledger (SafeguardOffice *office,
             SafeguardOfficeTable *table,
             SafeguardLedgerDescribe describe,
             gpointer data)
{
  Ledger self
      = {table, g_array_sized_new (FALSE, FALSE, sizeof (SafeguardMoneyRow), table->rows->len)};
  SafeguardDayContext days
      = {table->sheet->month_first, safeguard_office_table_year (office, table),
         .held = table->sheet->held};
  SafeguardDayNumber top = 0, bottom = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, from, table->rows)
    {
      SafeguardMoneyRow row
          = describe_row (&(SafeguardOfficeLine){office, table, from, days}, describe, data);

      self.has_income |= row.in != 0;
      row.starts_group = self.rows->len > 0 && from[-1].section != from->section;
      /* A closing balance may be given above its rows. */
      if (row.day != 0 && (top != 0 || row.label != SAFEGUARD_LABEL_CLOSING))
        {
          top = top != 0 ? top : row.day;
          bottom = row.day;
        }
      g_array_append_val (self.rows, row);
    }
  self.is_newest_first = top > bottom;
  self.first_day = MIN (top, bottom);

  return self;
}

/* Whether any row has the words or the layout of a total. Most exports have none. */
static gboolean
may_have_totals (const SafeguardOfficeTable *table)
{
  const SafeguardOfficeColumn *dates = safeguard_office_find_column (table, "day");

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      SafeguardMoneyLabel label;

      if (row->looks_like_sum || *find_label (table, row, &label) == '\0'
          || safeguard_money_label_is_total (label)
          || (dates != NULL
              && !safeguard_office_is_day (table->sheet->held,
                                           safeguard_office_cell (row, dates->index))))
        return TRUE;
    }

  return FALSE;
}

/* --- a table's only total */

static const char *
get_label (const Ledger *self, guint i)
{
  SafeguardMoneyLabel unused;

  return find_label (self->table, &g_array_index (self->table->rows, SafeguardOfficeRow, i),
                     &unused);
}

/* Whether the dated row at @at, which adds up, may be a payment that does so by chance. */
static gboolean
may_be_payment (SafeguardOffice *office, const Ledger *self, guint at)
{
  const SafeguardMoneyRow *rows = &g_array_index (self->rows, SafeguardMoneyRow, 0);
  const char *label = get_label (self, at), *key = safeguard_office_key (office, label);
  const char *last_word = strrchr (key, ' ');
  gboolean is_last = TRUE;

  for (guint i = 0; i < self->rows->len; i++)
    {
      if (i != at && rows[i].label == rows[at].label
          && safeguard_office_key (office, get_label (self, i)) == key)
        return TRUE;
      is_last &= i <= at || safeguard_money_label_is_balance (rows[i].label)
                 || (rows[i].in == 0 && rows[i].out == 0);
    }

  gboolean ends_table = is_last && last_word != NULL && safeguard_office_says ("sum-of", last_word);
  gboolean has_both_sides = rows[at].in != 0 && rows[at].out != 0;
  /* "Total expenditure" and "Year to date" cannot name a supplier. */
  gboolean names_only_sum = safeguard_office_find_section_side (label) != SAFEGUARD_SIDE_UNKNOWN
                            || !safeguard_office_mentions ("sum-of", label);

  return !ends_table && !has_both_sides && !names_only_sum;
}

/* A payment to "Total Training Ltd" can equal the rows above it, and the last "Payroll total" can
 * equal what is left of a grant. */
static void
doubt_only_total (SafeguardOffice *office, const Ledger *self)
{
  SafeguardMoneyRow *rows = &g_array_index (self->rows, SafeguardMoneyRow, 0), *total = NULL;
  guint n_totals = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardMoneyRow, row, self->rows)
    if (row->role == SAFEGUARD_ROW_TOTAL && row->is_equal && n_totals++ == 0)
      total = row;
  if (n_totals == 1 && total->day != 0 && total->label == SAFEGUARD_LABEL_NAMED_TOTAL
      && may_be_payment (office, self, (guint)(total - rows)))
    {
      total->role = SAFEGUARD_ROW_PAYMENT;
      total->is_in_doubt = TRUE;
    }
}

/* --- what becomes of a row */

static void
ask_role (const SafeguardOfficeLine *line, const SafeguardMoneyRow *row, const char *subject)
{
  SafeguardOffice *self = line->office;
  gboolean is_total = safeguard_money_label_is_total (row->label);
  gboolean is_counted = row->role == SAFEGUARD_ROW_PAYMENT;
  const char *const choices[][2] = {
      {is_total ? "a total, so leave it out" : "a balance, so leave it out", "nothing"},
      {"money that was received or spent", row->in != 0 ? "income" : "spending"},
      {"a balance brought forward from last year", "first"},
  };
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  for (guint i = 0; i < (is_total ? 2 : 3); i++)
    {
      guint k = i < 2 && is_counted ? 1 - i : i;

      safeguard_office_add_answer (self, answers, choices[k][0], "money %s = %s", subject,
                                   choices[k][1]);
    }

  SafeguardYearQuestion *question = safeguard_office_ask_about_money (
      self, safeguard_office_place (line, NULL),
      safeguard_office_print (
          self, "This row may be a %s, but the other rows do not prove it. I %s. What is it?",
          is_total ? "total" : "balance", is_counted ? "counted it" : "left it out"),
      answers);

  SafeguardFundParts sides
      = (row->in != 0 ? SAFEGUARD_PARTS_RECEIVED : 0) | (row->out != 0 ? SAFEGUARD_PARTS_SPENT : 0);

  safeguard_question_add_row (
      question, row->role == SAFEGUARD_ROW_OPENING ? SAFEGUARD_PARTS_BROUGHT_FORWARD : sides, line);
}

/* The role that a person has given to a row that is in doubt. If there is none, it asks. */
static SafeguardMoneyRole
settle_doubt (const SafeguardOfficeLine *line, const SafeguardMoneyRow *row)
{
  SafeguardOffice *self = line->office;
  SafeguardMoneyLabel unused;
  const char *key = safeguard_office_key (self, find_label (line->table, line->row, &unused));
  const char *subject
      = *key != '\0' ? safeguard_office_print (self, "rows called %s", key) : "rows with no label";
  const char *answer = safeguard_office_get_mapped (self, "money", subject);

  if (g_strcmp0 (answer, "nothing") == 0)
    return safeguard_money_label_is_total (row->label) ? SAFEGUARD_ROW_TOTAL
                                                       : SAFEGUARD_ROW_CLOSING;
  if (g_strcmp0 (answer, "first") == 0)
    return SAFEGUARD_ROW_OPENING;
  if (g_strcmp0 (answer, "income") == 0 || g_strcmp0 (answer, "spending") == 0)
    return SAFEGUARD_ROW_PAYMENT;
  ask_role (line, row, subject);

  return row->role;
}

/* The same for an opening balance that only a "Balance" column implies. */
static SafeguardMoneyRole
settle_inferred (const SafeguardOfficeLine *line, const SafeguardMoneyRow *row)
{
  if (!row->is_in_doubt && !(row->role == SAFEGUARD_ROW_OPENING && line->row->is_unproved))
    return row->role;

  SafeguardOffice *self = line->office;
  gint64 pence = row->in - row->out;
  const char *subject
      = safeguard_office_print (self, "starting balance of %" G_GINT64_FORMAT ".%02d",
                                ABS (pence) / 100, (int)(ABS (pence) % 100));
  const char *answer = safeguard_office_get_mapped (self, "money", subject);

  if (answer != NULL)
    return strcmp (answer, "first") == 0 ? SAFEGUARD_ROW_OPENING : SAFEGUARD_ROW_REPEATED;

  g_autoptr (GPtrArray) answers = g_ptr_array_new ();
  g_autofree char *amount = safeguard_pence_to_text (pence);

  safeguard_office_add_answer (self, answers, "something else, such as a budget, so leave it out",
                               "money %s = nothing", subject);
  safeguard_office_add_answer (self, answers, "a balance brought forward from last year",
                               "money %s = first", subject);
  safeguard_office_ask_about_money (
      self, safeguard_office_place (line, NULL),
      safeguard_office_print (
          self,
          "The running balance starts from %s, which no row gives. I left it out. What is it?",
          amount),
      answers);

  return SAFEGUARD_ROW_REPEATED;
}

static void
apply_roles (SafeguardOffice *office, const Ledger *self)
{
  static const char *const remarks[] = {
      [SAFEGUARD_ROW_TOTAL] = SAFEGUARD_LEFT_OUT_AS_TOTAL,
      [SAFEGUARD_ROW_CLOSING] = SAFEGUARD_LEFT_OUT_AS_BALANCE,
      [SAFEGUARD_ROW_REPEATED]
      = "this row is read as a repeat of an earlier balance, so it is not counted again",
  };
  GArray *rows = self->table->rows;
  guint n_kept = 0;

  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardMoneyRow *row = &g_array_index (self->rows, SafeguardMoneyRow, i);
      SafeguardOfficeRow *from = &g_array_index (rows, SafeguardOfficeRow, i);
      SafeguardOfficeLine line = {office, self->table, from};

      /* Under spending, it may be the year's spending so far. A cash book may start overdrawn. */
      if ((row->role == SAFEGUARD_ROW_OPENING && row->in == 0 && !row->is_running_balance)
          || (row->role == SAFEGUARD_ROW_REPEATED && row->may_be_spending && !row->is_equal))
        {
          row->role = SAFEGUARD_ROW_PAYMENT;
          row->is_in_doubt = self->has_income || row->may_be_spending;
        }

      SafeguardMoneyRole role = from->is_inferred  ? settle_inferred (&line, row)
                                : row->is_in_doubt ? settle_doubt (&line, row)
                                                   : row->role;

      if (role == SAFEGUARD_ROW_OPENING)
        from->opens_on = row->day == 0    ? SAFEGUARD_SOME_DAY
                         : row->lacks_day ? safeguard_financial_year_begin (
                                                safeguard_day_number_get_financial_year (row->day))
                                          : row->day;
      if (role == SAFEGUARD_ROW_PAYMENT || role == SAFEGUARD_ROW_OPENING)
        g_array_index (rows, SafeguardOfficeRow, n_kept++) = *from;
      else if (!from->is_inferred)
        safeguard_office_remark (office, SAFEGUARD_YEAR_REMARK_READ_AS,
                                 safeguard_office_place (&line, NULL), "%s", remarks[role]);
    }
  g_array_set_size (rows, n_kept);
}

void
safeguard_office_remove_totals (SafeguardOffice *self,
                                SafeguardOfficeTable *table,
                                SafeguardLedgerDescribe describe,
                                gpointer data)
{
  if (!may_have_totals (table))
    return;

  g_auto (Ledger) ledger = read_ledger (self, table, describe, data);
  SafeguardMoneyRow *rows = &g_array_index (ledger.rows, SafeguardMoneyRow, 0);

  if (!safeguard_money_rows_find_undated_sums (rows, ledger.rows->len))
    {
      safeguard_money_rows_find_totals (rows, ledger.rows->len);
      doubt_only_total (self, &ledger);
    }
  apply_roles (self, &ledger);
}

/* --- balances, which may continue from one table to the next */

static int
compare_ledgers (gconstpointer one, gconstpointer other)
{
  const Ledger *a = one, *b = other;

  return (a->first_day > b->first_day) - (a->first_day < b->first_day);
}

static void
list_oldest_first (const Ledger *self, GPtrArray *all)
{
  guint first = all->len, n = self->rows->len;
  SafeguardDayNumber next_day = 0;

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (
        all, &g_array_index (self->rows, SafeguardMoneyRow, self->is_newest_first ? n - 1 - i : i));
  for (guint i = all->len; i-- > first;)
    {
      SafeguardMoneyRow *row = all->pdata[i];

      /* An opening balance with no date belongs to the year of the rows that follow it. */
      if (row->label == SAFEGUARD_LABEL_OPENING && row->lacks_day)
        row->day = next_day;
      next_day = row->day != 0 ? row->day : next_day;
      row->starts_table = i == first;
    }
}

void
safeguard_office_remove_balances (SafeguardOffice *self,
                                  SafeguardLedgerDescribe describe,
                                  gpointer data)
{
  g_autoptr (GArray) ledgers = g_array_new (FALSE, FALSE, sizeof (Ledger));
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();

  g_array_set_clear_func (ledgers, (GDestroyNotify)ledger_clear);
  for (guint i = 0; i < self->tables->len; i++)
    if (safeguard_office_table_is (self->tables->pdata[i], "fund"))
      {
        Ledger ledger = read_ledger (self, self->tables->pdata[i], describe, data);

        g_array_append_val (ledgers, ledger);
      }
  g_array_sort (ledgers, compare_ledgers);
  SAFEGUARD_ARRAY_FOREACH (Ledger, ledger, ledgers)
    list_oldest_first (ledger, rows);
  safeguard_money_rows_find_balances ((SafeguardMoneyRow **)rows->pdata, rows->len);
  SAFEGUARD_ARRAY_FOREACH (Ledger, ledger, ledgers)
    apply_roles (self, ledger);
}
