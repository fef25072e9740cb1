/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The register of risks. */
#include "safeguard-office-formats-private.h"

static int
read_scale (const SafeguardOfficeLine *line, const char *field)
{
  const char *text = safeguard_office_get (line, field);
  /* "2 > 4" is a score that has changed. */
  const char *now = strrchr (text, '>');
  int value = safeguard_office_read_scale (field, now != NULL && now != text ? now + 1 : text);

  if (value == SAFEGUARD_NOT_COUNTED && *safeguard_office_key (line->office, text) != '\0')
    safeguard_office_tell_unread (line, safeguard_office_find_column (line->table, field),
                                  "a score on the risk scale");

  return value;
}

static void
read_score (const SafeguardOfficeLine *line, SafeguardYearRisk *risk)
{
  static const char *const fields[] = {"likelihood", "impact", "score"};
  double numbers[3];

  /* "4 x 3 = 12" in one cell */
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      const char *text = safeguard_office_get (line, fields[i]);

      if (!safeguard_office_read_product (text, &risk->likelihood, &risk->impact))
        continue;
      if (text == safeguard_office_get (line, "score"))
        {
          gboolean has_score = safeguard_office_find_numbers (text, numbers, 3) == 3;
          double score = has_score ? numbers[(int)MIN (numbers[0], 10) == risk->likelihood
                                                     && (int)MIN (numbers[1], 10) == risk->impact
                                                 ? 2
                                                 : 0]
                                   : 0;

          risk->typed_score = score >= 1 && score <= 100 ? (int)score : SAFEGUARD_NOT_COUNTED;
        }
      else
        risk->typed_score = safeguard_office_get_score (line, "score");
      return;
    }
  risk->typed_score = safeguard_office_get_score (line, "score");
  risk->likelihood = read_scale (line, "likelihood");
  risk->impact = read_scale (line, "impact");
}

static int
read_score_before (const SafeguardOfficeLine *line)
{
  int likelihood, impact;

  return safeguard_office_read_product (safeguard_office_get (line, "before"), &likelihood, &impact)
             ? likelihood * impact
             : safeguard_office_get_score (line, "before");
}

static gboolean
read_risk (SafeguardOfficeLine *line, gpointer data)
{
  SafeguardYearRisk risk = {
      safeguard_office_place (line, NULL),         safeguard_office_get_ref (line),
      safeguard_office_get_title (line),           safeguard_office_get_group (line),
      safeguard_office_get_agency (line, "owner"), safeguard_office_get_text (line, "mitigation")};
  SafeguardYearGroup *group = safeguard_office_get_group_record (line->office, risk.group);

  if (risk.title == NULL && (risk.ref == NULL || safeguard_office_has (line, "title")))
    return safeguard_office_lacks (line, "title", "risk");

  int limit = safeguard_office_get_score (line, "limit");

  if (group != NULL && group->limit == SAFEGUARD_NOT_COUNTED)
    group->limit = limit;
  read_score (line, &risk);
  if (risk.typed_score == SAFEGUARD_NOT_COUNTED && (risk.likelihood < 0 || risk.impact < 0))
    safeguard_office_remark (line->office, SAFEGUARD_YEAR_REMARK_FAULT, risk.at,
                             "the risk has no score, so it cannot be checked against its limit");
  risk.score_before = read_score_before (line);
  risk.opened = safeguard_office_get_day (line, "opened", NULL);
  if (risk.opened == 0)
    risk.opened = safeguard_office_get_noted_day (line, "begun");
  line->days.after = risk.opened;
  /* Its column may hold notes too. */
  if (safeguard_office_is_day (line->days.held, safeguard_office_get (line, "reviewed")))
    risk.reviewed = safeguard_office_get_day (line, "reviewed", NULL);
  if (risk.reviewed == 0)
    risk.reviewed = safeguard_office_get_noted_day (line, "looked-at");
  /* A risk marked as new was opened at its last review. */
  if (risk.opened == 0 && safeguard_office_says ("begun", safeguard_office_get (line, "before")))
    risk.opened = risk.reviewed;
  risk.closed = safeguard_office_settle_end (line, "closed", "removed", NULL);
  risk.closed = safeguard_office_close_by_colour (line, risk.closed);
  risk.is_certainly_closed
      = risk.closed != 0
        && safeguard_office_is_certainly_closed (line->office, line->table, line->row);
  if (risk.likelihood > 0 && risk.impact > 0 && risk.typed_score > risk.likelihood * risk.impact
      && risk.closed == 0)
    safeguard_office_warn (
        line->office, safeguard_office_place (line, "score"),
        safeguard_office_print (
            line->office,
            "the score is entered as %d, but %d is used because likelihood times impact is %d x %d",
            risk.typed_score, risk.likelihood * risk.impact, risk.likelihood, risk.impact));
  g_array_append_val (line->office->records->risks, risk);

  return TRUE;
}

void
safeguard_office_leave_out_scale (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const int n_points = 3;
  int before = 0, n_steps = 0;

  if (!safeguard_office_table_is (table, "risks") || table->is_mapped
      || table->rows->len < (guint)n_points || safeguard_office_find_column (table, "owner") != NULL
      || safeguard_office_find_column (table, "group") != NULL
      || safeguard_office_find_column (table, "ref") != NULL)
    return;
  for (int i = 0; i < n_points; i++)
    {
      SafeguardOfficeLine line = {self, table, &g_array_index (table->rows, SafeguardOfficeRow, i)};
      const char *likelihood = safeguard_office_get (&line, "likelihood");
      int point = safeguard_office_read_scale ("likelihood", likelihood);

      gboolean is_numbered = FALSE;

      for (guint c = 0; c < line.row->n_cells; c++)
        is_numbered |= safeguard_office_is_number (line.row->cells[c])
                       && safeguard_office_read_count (line.row->cells[c]) == point;
      if (!is_numbered || safeguard_office_is_number (likelihood)
          || point
                 != safeguard_office_read_scale ("impact", safeguard_office_get (&line, "impact")))
        return;
      n_steps += i > 0 ? point - before : 0;
      before = point;
    }
  table->is_left_out = ABS (n_steps) == n_points - 1;
  if (table->is_left_out)
    safeguard_office_omit (self, safeguard_office_table_place (table, NULL), FALSE,
                           "this table is read as the risk scoring scale, not as a list of risks");
}

void
safeguard_office_read_risks (SafeguardOffice *self)
{
  safeguard_office_each (self, "risks", read_risk, NULL);
}
