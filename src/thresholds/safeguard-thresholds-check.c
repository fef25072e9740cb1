/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-analysis-private.h"
#include "safeguard-gap-private.h"
#include "safeguard-list-private.h"
#include "safeguard-thresholds-private.h"
#include "safeguard-table-private.h"

static gboolean
is_led_to (const SafeguardThresholds *self, const SafeguardLevel *level)
{
  for (guint i = 0; i < self->rows->len; i++)
    if (((const SafeguardLevelRow *)g_ptr_array_index (self->rows, i))->level == level)
      return TRUE;

  /* Indicators reach the levels that `level-for` names. */
  const SafeguardNode *named = safeguard_layers_get (self->layers, "thresholds.level-for", NULL);

  if (named != NULL)
    SAFEGUARD_NODE_FOREACH (id, named)
      if (g_strcmp0 (id->text, safeguard_level_get_id ((SafeguardLevel *)level)) == 0)
        return TRUE;

  return FALSE;
}

/* Whether a gap says that the document does not tell what leads to it. */
static gboolean
is_left_open (const SafeguardThresholds *self, const char *id)
{
  const GPtrArray *gaps = safeguard_gaps_list (self->gaps);
  g_autofree char *place = g_strconcat ("thresholds/levels/", id, NULL);

  for (guint i = 0; i < gaps->len; i++)
    if (g_strcmp0 (((const SafeguardDeclaredGap *)g_ptr_array_index (gaps, i))->where, place) == 0)
      return TRUE;

  return FALSE;
}

static void
check_levels (const SafeguardThresholds *self, SafeguardIssueLog *log)
{
  g_autoptr (SafeguardIssueLog) unheard = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules = safeguard_layers_collect (self->layers, "thresholds.levels", unheard);

  for (guint i = 0; i < rules->len; i++)
    if (!is_led_to (self, safeguard_list_peek (self->levels, i))
        && !is_left_open (self, g_array_index (rules, SafeguardRule, i).id))
      safeguard_node_complain (
          g_array_index (rules, SafeguardRule, i).node, log, SAFEGUARD_ERROR_LEVEL_WITHOUT_ROW,
          NULL, "no row leads to the level '%.60s'", g_array_index (rules, SafeguardRule, i).id);
}

/* The table without the indicators, which have no rule in `thresholds.table` to report on.
 * (transfer full); NULL if it is too large. */
static SafeguardDecisionTable *
leave_out_indicators (const SafeguardThresholds *self)
{
  guint n = safeguard_decision_table_get_n_rows (self->table), n_kept = 0;
  g_autofree SafeguardTableRow *rows = g_new0 (SafeguardTableRow, n);

  for (guint i = 0; i < n; i++)
    {
      const SafeguardTableRow *row = safeguard_table_get_row (self->table, i);

      if (((const SafeguardLevelRow *)g_ptr_array_index (self->rows, row->index))->indicator
          == NULL)
        rows[n_kept++] = *row;
    }

  return safeguard_table_new (self->vocabulary, SAFEGUARD_PICK_HIGHEST, rows, n_kept, NULL);
}

void
safeguard_thresholds_check (SafeguardThresholds *self, SafeguardIssueLog *log)
{
  const SafeguardTableCheck about
      = {self->layers, "thresholds.table", safeguard_thresholds_places,
         self->in_part ? NULL : "no row gives a level for this case", FALSE};

  /* What was not read is no silence of the document. */
  if (!self->in_part)
    check_levels (self, log);

  g_autoptr (SafeguardDecisionTable) table = leave_out_indicators (self);

  /* The national guidance has an emergency route and leaves the levels to each area: there is no
   * table to reason about. */
  if (table != NULL && safeguard_decision_table_get_n_rows (table) > 0)
    safeguard_table_check (table, &about, log);
}
