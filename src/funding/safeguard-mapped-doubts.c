/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the rows of an extract that may not be what they seem, and asks about them.
 *
 * A mapping answers by naming a row, such as "total/2026-05-31/25400.00", under `accept` or
 * `leave-out`. So an answer cannot hide a doubt about another row in next month's extract. */
#include "safeguard-mapped-private.h"

#include "safeguard-fund-keys-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-outlook-private.h"

#include <string.h>

/* A question names this many rows. Any others are asked about once those are answered. */
#define MAX_ROWS_NAMED 50

typedef enum
{
  DOUBT_HIDDEN,
  DOUBT_STRUCK_OUT,
  DOUBT_TOTAL,
  DOUBT_BALANCE,
  DOUBT_POINT,
  DOUBT_UNIT,
  DOUBT_CODE,
  DOUBT_PAYER,
  DOUBT_WORD,
  N_DOUBTS,
} Doubt;

static const struct
{
  const char *name;
  const char *problem;
  const char *if_right; /* when to accept the row, or NULL if only a rule can answer */
  gboolean can_leave_out;
  const char *advice; /* or NULL */
} doubts[N_DOUBTS] = {
    [DOUBT_HIDDEN]
    = {"hidden", "this row is hidden in the workbook", "it belongs to the fund", TRUE,
       "To answer for all hidden rows, put 'hidden: read' or 'hidden: leave-out'."},
    [DOUBT_STRUCK_OUT] = {"struck-out", "this row is struck out", "it still counts", TRUE},
    [DOUBT_TOTAL] = {"total", "this row looks like a total, and equals the sum of other rows",
                     "it is a payment or a receipt", TRUE,
                     "A rule with 'then: leave-out' can leave out every month's total."},
    [DOUBT_BALANCE] = {"balance", "this row looks like an opening or closing balance",
                       "it is a payment or a receipt", TRUE,
                       "A rule with 'then: leave-out' can leave out every month's balance."},
    [DOUBT_POINT] = {"point", "this amount has three digits after a point", "it is a decimal point",
                     FALSE, "If it separates thousands, remove it from the extract."},
    [DOUBT_UNIT] = {"unit", "the heading or format shows amounts that are not in pounds",
                    "they are pounds after all", FALSE, "Otherwise export them in pounds."},
    [DOUBT_CODE]
    = {"code", "this code is shown with zeros that are only the cell's format, and would "
               "match an earlier rule with them"},
    [DOUBT_PAYER]
    = {"payer", "the rule that names this row's payer matches only inside a longer word",
       "that payer is right", FALSE,
       "To accept the longer word every month, add it to the rule. If "
       "the payer is wrong, put a rule for the longer word above that rule."},
    [DOUBT_WORD] = {"word", "the rule for this row matches only part of a longer word",
                    "that rule is meant to match part of a word", FALSE,
                    "That answers for every extract. If it is not, put a rule for the longer word "
                    "above that rule."},
};

static gboolean
has_doubt (const SafeguardMappedRow *row, Doubt doubt)
{
  return (row->doubts & 1u << doubt) != 0;
}

/* --- answers */

/* One answer covers a stem in every extract. A rule may name a person, so the answer has only a
 * code for it. (transfer full) */
static char *
name_stem (const char *stem)
{
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, stem, -1);

  return g_strdup_printf ("%s/%.8s", doubts[DOUBT_WORD].name, digest);
}

gboolean
safeguard_mapped_accepts_stem (const SafeguardFundMapping *mapping, const char *stem)
{
  g_autofree char *name = mapping->accepted != NULL ? name_stem (stem) : NULL;

  return name != NULL && g_strv_contains (mapping->accepted, name);
}

/* (transfer full) */
static char *
name_row (Doubt doubt, const SafeguardMappedRow *row)
{
  if (doubt == DOUBT_WORD)
    return name_stem (row->stem);

  g_autofree char *day = safeguard_day_number_to_iso (row->day);

  return g_strdup_printf ("%s/%s/%" G_GINT64_FORMAT ".%02d", doubts[doubt].name, day,
                          row->pence / 100, (int)(row->pence % 100));
}

/* A heading's unit applies to every row, so the answer names them by their first and last dates.
 * (transfer full) */
static char *
name_dates (const GPtrArray *rows)
{
  SafeguardDayNumber first = G_MAXUINT32, last = 0;

  for (guint i = 0; i < rows->len; i++)
    {
      first = MIN (first, ((const SafeguardMappedRow *)rows->pdata[i])->day);
      last = MAX (last, ((const SafeguardMappedRow *)rows->pdata[i])->day);
    }

  g_autofree char *from = safeguard_day_number_to_iso (first);
  g_autofree char *to = safeguard_day_number_to_iso (last);

  return g_strjoin ("/", doubts[DOUBT_UNIT].name, from, to, NULL);
}

static gboolean
accepts_unit_on (const SafeguardFundMapping *mapping, SafeguardDayNumber number)
{
  g_autofree char *day = safeguard_day_number_to_iso (number);

  for (const char **name = mapping->accepted; name != NULL && *name != NULL; name++)
    {
      g_auto (GStrv) parts = g_strsplit (*name, "/", 3);

      if (g_strv_length (parts) == 3 && g_str_equal (parts[0], doubts[DOUBT_UNIT].name)
          && strcmp (parts[1], day) <= 0 && strcmp (day, parts[2]) <= 0)
        return TRUE;
    }

  return FALSE;
}

static gboolean
lists_row (const char **names, Doubt doubt, const SafeguardMappedRow *row)
{
  g_autofree char *name = names != NULL ? name_row (doubt, row) : NULL;

  return name != NULL && g_strv_contains (names, name);
}

static void
apply_answers (SafeguardMappedRow *row, const SafeguardFundMapping *mapping)
{
  for (Doubt doubt = 0; doubt < N_DOUBTS; doubt++)
    {
      if (!has_doubt (row, doubt) || doubts[doubt].if_right == NULL)
        continue;
      if (doubts[doubt].can_leave_out && lists_row (mapping->left_out, doubt, row))
        {
          row->rule = NULL;
          row->refund = row->reversal = FALSE;
          row->doubts = 0;
        }
      else if (doubt == DOUBT_UNIT ? accepts_unit_on (mapping, row->day)
                                   : lists_row (mapping->accepted, doubt, row))
        row->doubts &= ~(1u << doubt);
    }
}

/* --- finding the doubts */

/* The mapping's column that has the row's amount, or -1. */
static int
find_amount_column (const SafeguardMappedColumns *columns, const SafeguardMappedRow *row)
{
  const int amounts[]
      = {columns->mapping->amount, columns->mapping->debit, columns->mapping->credit};

  for (guint i = 0; i < G_N_ELEMENTS (amounts); i++)
    if (amounts[i] >= 0
        && strpbrk (safeguard_mapped_columns_get (columns, row->row, amounts[i]), "123456789")
               != NULL)
      return amounts[i];

  return -1;
}

typedef enum
{
  POINT_NONE,
  POINT_DECIMAL,
  POINT_UNCLEAR,  /* 62.000 */
  POINT_OF_THREE, /* 6200.000 and 6,200.000 can only have decimal places */
} Point;

static Point
read_point (const SafeguardMappedColumns *columns, const SafeguardMappedRow *row, int column)
{
  const char *text = safeguard_mapped_columns_get (columns, row->row, column);
  const char *point = strchr (text, '.');

  if (point == NULL)
    return POINT_NONE;
  if (strspn (point + 1, "0123456789") != 3)
    return POINT_DECIMAL;

  return row->pence >= 100 && row->pence < 1000 * 100 ? POINT_UNCLEAR : POINT_OF_THREE;
}

/* A system that writes three decimal places does so for every amount. */
static gboolean
has_three_places (const SafeguardMappedExtract *self)
{
  guint counts[POINT_OF_THREE + 1] = {0};

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMappedRow, row, self->rows)
    {
      int column = row->rule != NULL ? find_amount_column (&self->columns, row) : -1;

      if (column >= 0)
        counts[read_point (&self->columns, row, column)]++;
    }

  return counts[POINT_NONE] == 0 && counts[POINT_DECIMAL] + counts[POINT_OF_THREE] > 0;
}

static gboolean
is_struck_out (const SafeguardMappedExtract *self, const SafeguardMappedRow *row, int amount)
{
  const SafeguardFormatting *formatting = self->sheet.formatting;
  const guint *places = self->columns.places;
  guint line = row->row->line;

  return formatting != NULL && formatting->has_struck_cells
         && (safeguard_formatting_get (formatting, line, places[amount] + 1).is_struck
             || safeguard_formatting_get (formatting, line, places[self->columns.mapping->date] + 1)
                    .is_struck);
}

void
safeguard_mapped_extract_mark_doubts (SafeguardMappedExtract *self)
{
  const SafeguardMappedColumns *columns = &self->columns;
  const SafeguardFundMapping *mapping = columns->mapping;
  g_autofree SafeguardMoneyUnit *units = g_new (SafeguardMoneyUnit, mapping->columns->len);
  gboolean trusts_points = has_three_places (self);

  for (guint i = 0; i < mapping->columns->len; i++)
    units[i] = safeguard_mapped_extract_find_unit (self, (int)i);
  SAFEGUARD_ARRAY_FOREACH (SafeguardMappedRow, row, self->rows)
    {
      if (row->issue != NULL || row->is_hidden_out)
        continue;
      if (safeguard_mapped_extract_find_padded_rule (self, row) > 0)
        row->doubts = 1u << DOUBT_CODE;
      /* A wrong payer clears a partner's debt, so each of those rows has its own answer. */
      if (row->stem != NULL)
        row->doubts
            |= 1u << (row->rule != NULL && safeguard_node_get (row->rule->then, "from") != NULL
                          ? DOUBT_PAYER
                          : DOUBT_WORD);

      int amount = row->rule != NULL ? find_amount_column (columns, row) : -1;

      if (amount < 0)
        continue;

      SafeguardNumberStyle style = safeguard_sheet_display_get_style (
          self->sheet.display, row->row->line, columns->places[amount] + 1);
      const gboolean found[N_DOUBTS] = {
          [DOUBT_HIDDEN] = row->is_hidden && mapping->hidden == SAFEGUARD_HIDDEN_NOT_SAID,
          [DOUBT_STRUCK_OUT] = is_struck_out (self, row, amount),
          [DOUBT_TOTAL] = row->may_be_total,
          [DOUBT_BALANCE] = row->may_be_balance && !row->may_be_total,
          [DOUBT_POINT] = !trusts_points && read_point (columns, row, amount) == POINT_UNCLEAR,
          [DOUBT_UNIT]
          = safeguard_money_unit_of_cell (units[amount], style) != SAFEGUARD_UNIT_POUNDS,
      };

      for (Doubt doubt = 0; doubt < N_DOUBTS; doubt++)
        row->doubts |= (found[doubt] ? 1u : 0) << doubt;
      apply_answers (row, mapping);
    }
}

/* --- asking */

/* The date of the first money that @fund, which may be NULL, received or spent. */
static SafeguardDayNumber
find_first_payment (SafeguardFund *fund)
{
  const GPtrArray *events = fund != NULL ? SAFEGUARD_RECORD (fund)->events : NULL;
  SafeguardDayNumber first = G_MAXUINT32;

  for (guint i = 0; events != NULL && i < events->len; i++)
    {
      SafeguardDayNumber day = safeguard_event_peek_moment (events->pdata[i])->day;
      SafeguardFundType type;

      if (day < first
          && safeguard_fund_type_find (safeguard_event_get_event_type (events->pdata[i]), &type,
                                       NULL)
          && (type == SAFEGUARD_FUND_RECEIVED || type == SAFEGUARD_FUND_SPENT
              || type == SAFEGUARD_FUND_PAID))
        first = day;
    }

  return first;
}

/* The balance with which a fund's records begin is not counted anywhere else. */
static gboolean
opens_fund (const SafeguardMappedRow *row, SafeguardFund *fund)
{
  SafeguardMoney money;

  return row->is_first_balance && safeguard_fund_mapping_find_money (row->rule->type, &money)
         && money == SAFEGUARD_MONEY_IN && row->day <= find_first_payment (fund);
}

/* The line that adds @rows to the mapping's list @key, which has @names. */
static void
append_line (GString *text, const char *key, const char **names, Doubt doubt, const GPtrArray *rows)
{
  g_autoptr (GHashTable) named = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  g_string_append_printf (text, "'%s: [", key);
  for (; names != NULL && *names != NULL; names++)
    g_string_append_printf (text, "%s, ", *names);
  for (guint i = 0;
       i < (doubt == DOUBT_UNIT ? 1 : rows->len) && g_hash_table_size (named) < MAX_ROWS_NAMED; i++)
    {
      char *name = doubt == DOUBT_UNIT ? name_dates (rows) : name_row (doubt, rows->pdata[i]);

      if (g_hash_table_add (named, name))
        g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", name);
    }
  g_string_append (text, "]'");
}

/* (transfer full) */
static char *
make_remedy (const SafeguardMappedExtract *self, Doubt doubt, const GPtrArray *rows)
{
  const SafeguardFundMapping *mapping = self->columns.mapping;

  if (doubt == DOUBT_CODE)
    return g_strdup_printf ("If rule %u is meant, add the code to it without those zeros. If not, "
                            "put a rule for this code above it.",
                            safeguard_mapped_extract_find_padded_rule (self, rows->pdata[0]));

  GString *text = g_string_new (NULL);

  g_string_printf (text, "If %s, put ", doubts[doubt].if_right);
  append_line (text, "accept", mapping->accepted, doubt, rows);
  g_string_append (text, " in the mapping.");
  if (doubts[doubt].can_leave_out)
    {
      g_string_append (text, " If not, put ");
      append_line (text, "leave-out", mapping->left_out, doubt, rows);
      g_string_append_c (text, '.');
    }
  if (mapping->accepted != NULL || (doubts[doubt].can_leave_out && mapping->left_out != NULL))
    g_string_append (text, " Replace any line that has the same key.");
  if (doubts[doubt].advice != NULL)
    g_string_append_printf (text, " %s", doubts[doubt].advice);

  return g_string_free (text, FALSE);
}

static SafeguardIssue *
make_question (const SafeguardMappedExtract *self, Doubt doubt, const GPtrArray *rows)
{
  const SafeguardMappedRow *first = rows->pdata[0];
  SafeguardPlace place = {safeguard_extract_get_name (self->extract), first->row->line};
  g_autofree char *lines = safeguard_mapped_describe_lines (rows);
  g_autofree char *remedy = make_remedy (self, doubt, rows);
  g_autofree char *message
      = rows->len == 1
            ? g_strdup_printf ("%s, so nothing was imported", doubts[doubt].problem)
            : g_strdup_printf ("%s (%s), so nothing was imported", doubts[doubt].problem, lines);

  return safeguard_issue_new_advised (SAFEGUARD_ERROR_WRONG_VALUE, &place, message, remedy);
}

static SafeguardFinding *
make_warning (const SafeguardMappedExtract *self, Doubt doubt, const GPtrArray *rows)
{
  g_autofree char *lines = safeguard_mapped_describe_lines (rows);
  g_autofree char *remedy = make_remedy (self, doubt, rows);

  return safeguard_finding_new ("import-stored-row-in-doubt", NULL, NULL, "doubt",
                                doubts[doubt].name, "lines", lines, "problem",
                                doubts[doubt].problem, "remedy", remedy, (char *)NULL);
}

void
safeguard_mapped_extract_raise_doubts (const SafeguardMappedExtract *self,
                                       const SafeguardImported *imported,
                                       SafeguardFund *fund,
                                       GPtrArray *issues,
                                       GPtrArray *warnings)
{
  for (Doubt doubt = 0; doubt < N_DOUBTS; doubt++)
    {
      g_autoptr (GPtrArray) fresh = g_ptr_array_new (), stored = g_ptr_array_new ();

      SAFEGUARD_ARRAY_FOREACH (SafeguardMappedRow, row, self->rows)
        {
          if (!has_doubt (row, doubt) || row->issue != NULL
              || (doubt == DOUBT_BALANCE && opens_fund (row, fund)))
            continue;
          if (imported == NULL || !safeguard_imported_has (imported, row))
            g_ptr_array_add (fresh, row);
          else if (!safeguard_imported_was_removed (imported, row, fund))
            g_ptr_array_add (stored, row);
        }
      if (fresh->len > 0)
        g_ptr_array_add (issues, make_question (self, doubt, fresh));
      if (stored->len > 0)
        g_ptr_array_add (warnings, make_warning (self, doubt, stored));
    }
}
