/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a line whose money may also be in the lines next to it, and asks which should count. */
#include "safeguard-office-budget-private.h"

/* The most lines that are added up to see whether they equal their neighbour. */
#define MAX_PARTS 30

typedef struct
{
  SafeguardBudgetLine *line;
  double actual, budget;
  guint indent;
  gboolean is_in_total; /* the sheet's own total counts every line of its group */
} Item;

static gboolean
is_same (double one, double other)
{
  return ABS (one - other) < 0.005;
}

static gboolean
is_counted (const SafeguardBudgetLine *line)
{
  return !line->is_total && !line->is_balance && line->side != SAFEGUARD_SIDE_MEMO;
}

static Item
measure (SafeguardOffice *self, const SafeguardOfficeTable *table, SafeguardBudgetLine *line)
{
  Item item = {line};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);
      double pounds;

      if (text == line->label)
        item.indent = safeguard_office_get_trait (self, table->sheet, line->row->number,
                                                  column->index, SAFEGUARD_TRAIT_INDENT);
      else if (safeguard_office_parse_amount (text, &pounds))
        {
          item.actual += safeguard_office_has_actuals (column) ? pounds : 0;
          item.budget += safeguard_office_column_is (column, "budget") ? pounds : 0;
        }
    }
  /* One space is more likely to be a typo. */
  item.indent = safeguard_office_begins ("of-which", line->label) ? G_MAXUINT : item.indent / 2;

  return item;
}

/* How many of the @most lines below @whole are indented, or start with "of which". */
static int
count_marked_parts (const Item *whole, int most)
{
  int n = 0;

  while (n < most && whole[n + 1].indent > whole->indent && is_counted (whole[n + 1].line))
    n++;

  return n;
}

/* How many lines add up to @whole, or 0. @step is 1 to look below it, and -1 to look above. */
static int
count_equal_parts (const Item *whole, int most, int step)
{
  double actual = 0, budget = 0;
  guint n_amounts = 0;

  for (int n = 1; n <= MIN (most, MAX_PARTS) && !whole->is_in_total; n++)
    {
      const Item *part = whole + n * step;

      if (!is_counted (part->line) || part->line->side != whole->line->side
          || (step < 0 && part[1].line->starts_group))
        break;
      /* A council often pays as much as the other partners together. */
      if (whole->line->side == SAFEGUARD_SIDE_INCOME
          && safeguard_office_mentions ("council-word", whole->line->label)
          && safeguard_office_mentions ("police-word", part->line->label))
        break;
      actual += part->actual;
      budget += part->budget;
      n_amounts += !is_same (part->actual, 0) || !is_same (part->budget, 0);
      if (n_amounts > 1 && is_same (actual, whole->actual)
          && (is_same (budget, whole->budget) || is_same (budget, 0)))
        return n;
    }

  return 0;
}

static void
choose_rows (SafeguardOffice *self,
             SafeguardOfficeTable *table,
             SafeguardBudgetLine *whole,
             int n,
             int step,
             gboolean is_marked)
{
  static const char *const choices[][2]
      = {{"only this line", "first"},
         {"only its breakdown", "second"},
         {"all of them, because they are separate amounts", "both"}};
  const char *name = safeguard_office_print (self, "%s and its breakdown",
                                             safeguard_office_key (self, whole->label));
  const char *answer = safeguard_office_get_mapped (self, "money", name);

  if (answer == NULL
      || !g_strv_contains ((const char *[]){"first", "second", "both", NULL}, answer))
    {
      g_autoptr (GPtrArray) answers = g_ptr_array_new ();
      guint guess = is_marked ? 0 : 2;

      for (guint i = guess; i < guess + 3; i++)
        safeguard_office_add_answer (self, answers, choices[i % 3][0], "money %s = %s", name,
                                     choices[i % 3][1]);

      SafeguardYearQuestion *question = safeguard_office_ask_about_money (
          self, safeguard_office_place (&(SafeguardOfficeLine){self, table, whole->row}, NULL),
          safeguard_office_print (self, "The line '%s' may include the %s %s it. Which rows count?",
                                  whole->label,
                                  n == 1 ? "line" : safeguard_office_print (self, "%d lines", n),
                                  step > 0 ? "below" : "above"),
          answers);

      safeguard_question_add_row (question, safeguard_budget_side_get_parts (whole->side),
                                  &(SafeguardOfficeLine){self, table, whole->row});
      answer = choices[guess][1];
    }
  if (g_str_equal (answer, "second"))
    whole->side = SAFEGUARD_SIDE_MEMO;
  for (int i = 1; i <= n && g_str_equal (answer, "first"); i++)
    whole[i * step].side = SAFEGUARD_SIDE_MEMO;
}

void
safeguard_office_check_breakdowns (SafeguardOffice *self,
                                   SafeguardOfficeTable *table,
                                   GArray *lines)
{
  g_autofree Item *items = g_new (Item, lines->len);
  int length = (int)lines->len;
  double sum = 0;

  for (int i = 0, first = 0; i < length; i++)
    {
      items[i] = measure (self, table, &g_array_index (lines, SafeguardBudgetLine, i));
      if (items[i].line->starts_group)
        {
          first = i;
          sum = 0;
        }
      for (; items[i].line->is_total && first < i; first++)
        items[first].is_in_total = is_same (sum, items[i].actual);
      sum += is_counted (items[i].line) ? items[i].actual : 0;
    }
  for (int i = 0; i < length; i++)
    {
      const Item *item = items + i;
      int n, below = length - i - 1;

      if (!is_counted (item->line) || is_same (item->actual, 0))
        continue;
      if ((n = count_marked_parts (item, below)) > 0 && !item[1].line->starts_group)
        choose_rows (self, table, item->line, n, 1, TRUE);
      else if ((n = count_equal_parts (item, below, 1)) > 0)
        choose_rows (self, table, item->line, n, 1, FALSE);
      else if ((n = count_equal_parts (item, i, -1)) > 0)
        choose_rows (self, table, item->line, n, -1, FALSE);
    }
}
