/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws a fund's income and spending against its budget, as a bar chart. */
#include "safeguard-picture-private.h"

#include "safeguard-fund-ruling-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-list-private.h"

/* More rows than this would be hard to read. */
#define MAX_LINES 40

/* The range of the bars, including any below zero. */
typedef struct
{
  gint64 from, to;
} Scale;

static void
widen (Scale *scale, GListModel *lines)
{
  for (guint i = 0; i < g_list_model_get_n_items (lines); i++)
    {
      SafeguardFundLine *line = safeguard_list_peek (lines, i);
      gint64 pence = safeguard_fund_line_get_pence (line);
      gint64 budget = safeguard_fund_line_get_budget (line);

      scale->from = MIN (scale->from, MIN (pence, budget));
      scale->to = MAX (scale->to, MAX (pence, budget));
    }
}

/* "£12,000 against a budget of £15,000" or "£16,000, £1,000 OVER the budget of £15,000" */
static char *
say_line (SafeguardFundLine *line, gboolean over)
{
  gint64 budget = safeguard_fund_line_get_budget (line);
  gint64 pence = safeguard_fund_line_get_pence (line);
  g_autofree char *moved = safeguard_pence_to_text (pence);
  g_autofree char *planned = safeguard_pence_to_text (budget);

  if (!safeguard_fund_line_has_budget (line))
    return g_steal_pointer (&moved);
  if (!over)
    return g_strdup_printf ("%s against a budget of %s", moved, planned);

  g_autofree char *more = safeguard_pence_to_text (pence - budget);

  return g_strdup_printf ("%s, %s OVER the budget of %s", moved, more, planned);
}

/* "Apr-Jun £3,000, Jan-Mar £9,000", or NULL if fewer than two quarters have an amount. */
static char *
say_quarters (SafeguardFundLine *line)
{
  static const char *const names[] = {"Apr-Jun", "Jul-Sep", "Oct-Dec", "Jan-Mar"};
  GString *text = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      gint64 pence = safeguard_fund_line_get_quarter (line, i + 1);
      g_autofree char *moved = safeguard_pence_to_text (pence);

      if (pence != 0)
        g_string_append_printf (text, "%s%s %s", n++ > 0 ? ", " : "", names[i], moved);
    }

  return g_string_free (text, n < 2);
}

/* Draws the amount up to @limit, divided by quarter if each quarter adds to it. */
static void
draw_quarters (SafeguardSvg *svg, SafeguardFundLine *line, gint64 limit, const Scale *scale)
{
  gint64 pence = safeguard_fund_line_get_pence (line), sum = 0;
  gboolean adds = TRUE;

  for (guint i = 0; i < 4; i++)
    adds = adds && safeguard_fund_line_get_quarter (line, i + 1) >= 0;
  for (guint i = adds ? 0 : 3; i < 4; i++)
    {
      gint64 next = adds ? sum + safeguard_fund_line_get_quarter (line, i + 1) : pence;
      int from = safeguard_svg_scale (MIN (MIN (sum, next), limit), scale->from, scale->to);
      int to = safeguard_svg_scale (MIN (MAX (sum, next), limit), scale->from, scale->to);

      if (to > from || (next != sum && next < limit))
        safeguard_svg_draw (svg, SAFEGUARD_MARK_FULL, from, MAX (to - 1, from + 1), 0);
      sum = next;
    }
}

static void
add_line (SafeguardSvg *svg, SafeguardFundLine *line, gboolean spent, const Scale *scale)
{
  gint64 pence = safeguard_fund_line_get_pence (line);
  gint64 budget = safeguard_fund_line_get_budget (line);
  gboolean has_budget = safeguard_fund_line_has_budget (line);
  gboolean over = spent && has_budget && pence > budget;
  g_autofree char *says = say_line (line, over);
  g_autofree char *more = say_quarters (line);
  SafeguardSvgRow row = {.name = safeguard_fund_line_get_name (line),
                         .says = says,
                         .more = more,
                         .alarm = over,
                         .n_lines = 1};
  int limit = safeguard_svg_scale (budget, scale->from, scale->to);

  safeguard_svg_begin_row (svg, &row);
  draw_quarters (svg, line, over ? MAX (budget, 0) : G_MAXINT64, scale);
  if (over)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_LATE, limit,
                        safeguard_svg_scale (pence, scale->from, scale->to), 0);
  if (has_budget)
    safeguard_svg_draw (svg, SAFEGUARD_MARK_LIMIT, 0, limit, 0);
  safeguard_svg_end_row (svg);
}

static void
add_lines (
    SafeguardSvg *svg, const char *heading, GListModel *lines, gboolean spent, const Scale *scale)
{
  guint n = g_list_model_get_n_items (lines);
  gint64 rest = 0;

  if (n == 0)
    return;
  safeguard_svg_begin_rows (svg, heading);
  for (guint i = 0; i < n; i++)
    if (i < MAX_LINES)
      add_line (svg, safeguard_list_peek (lines, i), spent, scale);
    else
      rest += safeguard_fund_line_get_pence (safeguard_list_peek (lines, i));

  g_autofree char *says = safeguard_pence_to_text (rest);
  safeguard_svg_add_left_out (svg, n > MAX_LINES ? n - MAX_LINES : 0, says);
  safeguard_svg_end_rows (svg);
}

/* The most exceptions that are shown. */
#define MAX_POINTS 3

static void
add_exceptions (SafeguardSvg *svg, SafeguardFundRuling *self)
{
  g_autoptr (GListModel) exceptions = safeguard_fund_ruling_get_exceptions (self);
  guint n = g_list_model_get_n_items (exceptions);

  for (guint i = 0; i < MIN (n, MAX_POINTS); i++)
    {
      SafeguardFinding *finding = safeguard_list_peek (exceptions, i);
      gboolean breach
          = safeguard_finding_get_severity (finding) == SAFEGUARD_FINDING_SEVERITY_BREACH;

      g_autofree char *text = safeguard_picture_say (safeguard_finding_get_message (finding));

      safeguard_svg_add_text (svg, breach ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_PLAIN,
                              text);
    }
  if (n > MAX_POINTS)
    {
      g_autofree char *more = g_strdup_printf ("and %u more points to check", n - MAX_POINTS);

      safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, more);
    }
}

static char *
say_answer (SafeguardFundRuling *self)
{
  gint64 in = safeguard_fund_ruling_get_income_total (self);
  gint64 out = safeguard_fund_ruling_get_expenditure_total (self);
  gint64 left;
  gboolean is_known = safeguard_statement_get_balance (self->book, self->year, &left);
  g_autofree char *came = safeguard_pence_to_text (in);
  g_autofree char *went = safeguard_pence_to_text (out);
  g_autofree char *rest = left != 0 ? safeguard_pence_to_text (ABS (left)) : g_strdup ("nothing");

  if (!is_known)
    return g_strdup_printf ("The fund in %s: no income recorded, spending %s, balance not known",
                            safeguard_fund_ruling_get_year (self), went);

  return g_strdup_printf ("The fund in %s: income %s, spending %s, %s %s",
                          safeguard_fund_ruling_get_year (self), came, went, rest,
                          left >= 0 ? "remaining" : "overspent");
}

static char *
say_carried (SafeguardFundRuling *self)
{
  gint64 into = safeguard_fund_ruling_get_brought_forward (self);
  SafeguardYearEnd end = safeguard_statement_get_year_end (self->book, self->year);
  gint64 on = end.balance;
  g_autofree char *brought = safeguard_pence_to_text (into);
  g_autofree char *carried = safeguard_pence_to_text (on);

  if (!end.agrees && !end.differs)
    return into != 0 ? g_strdup_printf ("Brought forward: %s", brought) : NULL;

  return into != 0 || on != 0
             ? g_strdup_printf ("Brought forward: %s; carried forward: %s", brought, carried)
             : NULL;
}

/* A fund with no checklist shows the timescales of its contributions instead. */
static void
add_steps (SafeguardSvg *svg, SafeguardRuling *ruling, SafeguardResult *result)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (ruling);
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &ruling->at);
  if (result != NULL)
    safeguard_timeline_add_checklist (&timeline, result);
  else
    safeguard_timeline_add_clocks (&timeline, clocks, "Timescales");
  safeguard_timeline_draw (&timeline, svg);
}

/* The text of an entry may describe danger to a child. */
static void
add_safety_notices (SafeguardSvg *svg, SafeguardResult *result)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  const char *const *notices = safeguard_summary_get_safety_notices (summary);

  for (guint i = 0; notices[i] != NULL; i++)
    safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_ALARM, notices[i]);
}

char *
safeguard_picture_of_fund (SafeguardRuling *ruling, SafeguardResult *result)
{
  static const char *const words[SAFEGUARD_N_MARKS] = {
      [SAFEGUARD_MARK_FULL] = "income or spending, by quarter",
      [SAFEGUARD_MARK_LATE] = "over budget",
      [SAFEGUARD_MARK_LIMIT] = "budget",
  };
  SafeguardFundRuling *self = SAFEGUARD_FUND_RULING (ruling);
  g_autoptr (GListModel) income = safeguard_fund_ruling_get_income (self);
  g_autoptr (GListModel) spent = safeguard_fund_ruling_get_expenditure (self);
  g_autofree char *answer = say_answer (self);
  g_autofree char *says = say_carried (self);
  SafeguardSvg *svg = safeguard_picture_begin (ruling, answer, says);
  Scale scale = {0, 0};

  if (result != NULL)
    add_safety_notices (svg, result);
  widen (&scale, income);
  widen (&scale, spent);
  add_exceptions (svg, self);
  add_lines (svg, "Income", income, FALSE, &scale);
  add_lines (svg, "Spending", spent, TRUE, &scale);
  safeguard_svg_add_key (svg, words);
  add_steps (svg, ruling, result);

  return safeguard_picture_end (svg, ruling);
}
