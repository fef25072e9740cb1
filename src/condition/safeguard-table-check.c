/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-analysis-private.h"

#include "safeguard-table-inside-private.h"

#include <string.h>
#include "safeguard-node-remedy-private.h"

/* A table of facts has thousands of combinations; the shortest few show an author where it is
 * silent. */
#define MAX_SILENT_SHOWN 4

typedef struct
{
  const SafeguardDecisionTable *table;
  const SafeguardTableCheck *about;
  GArray *rules; /* of SafeguardRule, by the index of a row */
  SafeguardIssueLog *log;
  gboolean *dead; /* by position: complained of, so that no other row is measured against it */
  gint64 budget;
  guint n_unchecked; /* rows before these were not compared with all others */
} Check;

static const SafeguardNode *
node_of (const Check *self, guint position)
{
  guint index = safeguard_table_get_row (self->table, position)->index;

  return g_array_index (self->rules, SafeguardRule, index).node;
}

static gboolean
same_answer (const Check *self, guint a, guint b)
{
  return safeguard_node_equal (safeguard_node_get (node_of (self, a), "then"),
                               safeguard_node_get (node_of (self, b), "then"));
}

/* All prime implicants say all of a condition: two that have the same are met by the same facts. */
static gboolean
same_cases (const SafeguardDecisionTable *self, guint a, guint b)
{
  const SafeguardTerms *one = self->terms[a].maybe, *two = self->terms[b].maybe;

  if (self->rows[a].gap != NULL || self->rows[b].gap != NULL || one->len != two->len)
    return FALSE;
  for (guint i = 0; i < one->len; i++)
    if (safeguard_term_compare (&one->pdata[i], &two->pdata[i]) != 0)
      return FALSE;

  return one->len > 0;
}

/* Whether an overlay wrote the row's condition. It may have changed a row in a lower layer. */
static gboolean
is_from_overlay (const Check *self, guint position)
{
  const SafeguardNode *when = safeguard_node_get (node_of (self, position), "when");

  return when != NULL
         && safeguard_node_get (safeguard_document_get_root (when->document), "overlays") != NULL;
}

/* An overlay's rows may cover every case that was left to an inherited `otherwise`. */
static gboolean
is_spare_fallback (const Check *self, guint row)
{
  if (g_strcmp0 (safeguard_node_say (node_of (self, row), "when"), "otherwise") != 0
      || is_from_overlay (self, row))
    return FALSE;
  for (guint i = 0; i < self->table->n_rows; i++)
    if (is_from_overlay (self, i))
      return TRUE;

  return FALSE;
}

static void
check_impossible (Check *self)
{
  g_autoptr (GArray) impossible = safeguard_table_find_impossible (self->table);

  for (guint i = 0; i < impossible->len; i++)
    {
      guint row = g_array_index (impossible, guint, i);

      self->dead[row] = TRUE;
      if (is_spare_fallback (self, row))
        continue;
      safeguard_node_complain (node_of (self, row), self->log, SAFEGUARD_ERROR_IMPOSSIBLE_ROW, NULL,
                               "the row '%.60s' can never match", self->table->rows[row].id);
    }
}

/* Of two rows that the same facts meet one never prevails, whatever the order says: the pack says
 * two things of one case. */
static void
check_contradictions (Check *self)
{
  for (guint b = 1; b < self->table->n_rows; b++)
    for (guint a = 0; a < b && !self->dead[b]; a++)
      {
        if (self->dead[a] || !same_cases (self->table, a, b) || same_answer (self, a, b))
          continue;
        self->dead[b] = TRUE;
        safeguard_node_complain (
            node_of (self, b), self->log, SAFEGUARD_ERROR_CONTRADICTING_ROWS, NULL,
            "the rows '%.60s' and '%.60s' match the same facts but give different answers",
            self->table->rows[b].id, self->table->rows[a].id);
      }
}

/* Whether an overlay's rows give the answer of @row in all of its cases. */
static gboolean
is_widened (Check *self, guint row)
{
  g_autofree gboolean *wider = g_new0 (gboolean, self->table->n_rows);

  for (guint i = 0; i < row; i++)
    wider[i] = is_from_overlay (self, i) && same_answer (self, row, i);

  return safeguard_table_is_covered (self->table, row, wider, &self->budget);
}

/* The first row of an overlay that gives another answer in a case of @row; or SAFEGUARD_NO_ROW. */
static int
find_overlay_rival (Check *self, guint row)
{
  g_autofree gboolean *earlier = g_new0 (gboolean, self->table->n_rows);

  for (guint i = 0; i < row; i++)
    {
      if (is_from_overlay (self, i) && !same_answer (self, row, i)
          && !safeguard_table_are_both_covered (self->table, row, i, earlier, &self->budget))
        return (int)i;
      earlier[i] = TRUE;
    }

  return SAFEGUARD_NO_ROW;
}

/* If an overlay hides an inherited @row, reports the overlay's row, which is the one to correct.
 * Returns whether there is nothing more to report. */
static gboolean
check_hidden_by_overlay (Check *self, guint row)
{
  if (is_from_overlay (self, row))
    return FALSE;

  int rival = find_overlay_rival (self, row);

  if (rival == SAFEGUARD_NO_ROW)
    return is_widened (self, row);
  safeguard_node_complain_full (
      safeguard_node_get (node_of (self, (guint)rival), "when"), self->log,
      &(SafeguardComplaint){SAFEGUARD_ERROR_SHADOWED_ROW,
                            "Narrow your row's condition. If you meant it, switch the other row "
                            "off with 'off' and your reason.",
                            .is_warning = TRUE},
      "the row '%.60s' is never used, because your row '%.60s' takes priority",
      self->table->rows[row].id, self->table->rows[rival].id);

  return TRUE;
}

static void
check_shadowed (Check *self)
{
  g_autoptr (GArray) shadowed = safeguard_table_find_shadowed (self->table, &self->budget);

  for (guint i = 0; i < shadowed->len; i++)
    {
      guint row = g_array_index (shadowed, guint, i);

      if (self->dead[row])
        continue;
      self->dead[row] = TRUE;
      if (check_hidden_by_overlay (self, row))
        continue;
      safeguard_node_complain (node_of (self, row), self->log, SAFEGUARD_ERROR_SHADOWED_ROW, NULL,
                               "the row '%.60s' is never used, because %s row always matches too",
                               self->table->rows[row].id,
                               self->table->pick == SAFEGUARD_PICK_HIGHEST ? "a higher-ranked"
                                                                           : "an earlier");
    }
}

/* The rows that are met, or answer the same, wherever @row would decide without making a
 * difference: those before it, which take its cases anyway, and all that answer as it does. Where
 * every row counts, none takes another's cases. */
static gboolean *
find_peers (const Check *self, guint row)
{
  gboolean *peers = g_new0 (gboolean, self->table->n_rows);

  for (guint i = 0; i < self->table->n_rows; i++)
    peers[i] = i != row && !self->dead[i]
               && (same_answer (self, row, i) || (!self->about->every && i < row));

  return peers;
}

/* Whether a row that answers otherwise would have the last word in one of the cases of @row, were
 * it not for @row: where both are met, and nothing else before the other. */
static gboolean
keeps_others_out (Check *self, guint row)
{
  g_autofree gboolean *before = g_new0 (gboolean, self->table->n_rows);

  for (guint i = 0; i < self->table->n_rows; i++)
    {
      if (self->dead[i] || i == row)
        continue;
      if (i > row && !same_answer (self, row, i)
          && !safeguard_table_are_both_covered (self->table, row, i, before, &self->budget))
        return TRUE;
      before[i] = TRUE;
    }

  return FALSE;
}

/* The later of two that answer alike is the one too many, so the last row is looked at first. */
static void
check_redundant (Check *self)
{
  for (guint i = self->table->n_rows; i > 0 && self->budget > 0; i--)
    {
      guint row = i - 1;

      self->n_unchecked = row;
      if (self->dead[row] || self->table->pick == SAFEGUARD_PICK_ONLY)
        continue;

      g_autofree gboolean *peers = find_peers (self, row);
      if (!safeguard_table_is_covered (self->table, row, peers, &self->budget)
          || (!self->about->every && keeps_others_out (self, row)))
        continue;
      self->dead[row] = TRUE;
      safeguard_node_complain (node_of (self, row), self->log, SAFEGUARD_ERROR_SHADOWED_ROW, NULL,
                               "the row '%.60s' has no effect, because another row with the same "
                               "answer always matches too",
                               self->table->rows[row].id);
    }
}

/* --- silences */

static gboolean
is_about (const SafeguardTableCheck *about, const SafeguardNode *gap)
{
  const SafeguardNode *where = safeguard_node_get (gap, "where");

  return where != NULL && where->kind == SAFEGUARD_NODE_SCALAR
         && g_strv_contains (about->where, where->text);
}

/* A silence that the pack declares is the document's own. TRUE if a gap covers the whole; else
 * @conditions gets those of the gaps that are about some combinations. */
static gboolean
read_declared (const Check *self, GPtrArray *conditions)
{
  g_autoptr (GArray) gaps = safeguard_layers_collect (self->about->layers, "gaps", self->log);
  gboolean whole = FALSE;

  for (guint i = 0; i < gaps->len; i++)
    {
      const SafeguardNode *gap = g_array_index (gaps, SafeguardRule, i).node;
      const SafeguardNode *when = safeguard_node_get (gap, "when");
      SafeguardCondition *condition;

      if (!is_about (self->about, gap))
        continue;
      whole = whole || when == NULL;
      condition = when != NULL ? safeguard_condition_read (self->table->vocabulary, when, self->log)
                               : NULL;
      if (condition != NULL)
        g_ptr_array_add (conditions, condition);
    }

  return whole;
}

/* The table with a row for each declared silence; NULL if that is too large to work out. */
static SafeguardDecisionTable *
add_declared (const SafeguardDecisionTable *self, const GPtrArray *conditions)
{
  guint n = self->n_rows + conditions->len;
  g_autofree SafeguardTableRow *rows = g_new0 (SafeguardTableRow, n + 1);

  memcpy (rows, self->rows, self->n_rows * sizeof *rows);
  for (guint i = 0; i < conditions->len; i++)
    {
      rows[self->n_rows + i].id = "declared";
      rows[self->n_rows + i].condition = g_ptr_array_index (conditions, i);
    }

  return safeguard_table_new (self->vocabulary, SAFEGUARD_PICK_FIRST, rows, n, NULL);
}

static void
list_silent (const Check *self, const SafeguardDecisionTable *table, const SafeguardNode *node)
{
  g_autoptr (SafeguardRegions) silent = safeguard_table_find_silent (table);
  guint n = silent->regions->len;

  for (guint i = 0; i < MIN (n, MAX_SILENT_SHOWN); i++)
    {
      const SafeguardRegion *region = g_ptr_array_index (silent->regions, i);

      safeguard_node_complain (node, self->log, SAFEGUARD_ERROR_SILENT_COMBINATION, NULL,
                               "%s: %s%s", self->about->silent, region->text,
                               i + 1 == MAX_SILENT_SHOWN
                                       && (n > MAX_SILENT_SHOWN || !silent->complete)
                                   ? "; and other similar cases"
                                   : "");
    }
  if (n == 0 && !silent->complete)
    safeguard_node_complain (node, self->log, SAFEGUARD_ERROR_SILENT_COMBINATION, NULL,
                             "it may be that %s, but the table is too large to check",
                             self->about->silent);
}

static void
check_silence (const Check *self)
{
  g_autoptr (GPtrArray) conditions
      = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_condition_unref);
  const SafeguardNode *node
      = safeguard_layers_get (self->about->layers, self->about->section, NULL);

  if (self->about->silent == NULL || read_declared (self, conditions))
    return;

  g_autoptr (SafeguardDecisionTable) table = add_declared (self->table, conditions);
  list_silent (self, table != NULL ? table : self->table, node);
}

/* Where only one row may be met, what meets two is decided by neither. */
static void
check_overlaps (Check *self)
{
  g_autoptr (GPtrArray) overlaps = safeguard_table_find_overlaps (self->table, &self->budget);

  for (guint i = 0; i < overlaps->len; i++)
    {
      const SafeguardOverlap *overlap = g_ptr_array_index (overlaps, i);

      if (self->dead[overlap->second])
        continue;
      safeguard_node_complain (
          node_of (self, overlap->second), self->log, SAFEGUARD_ERROR_CONTRADICTING_ROWS, NULL,
          "the rows '%.60s' and '%.60s' both match, but only one is allowed to: %s",
          self->table->rows[overlap->second].id, self->table->rows[overlap->first].id,
          overlap->text);
    }
}

/* Says what was not compared. */
static void
check_end (const Check *self)
{
  guint n = self->table->n_rows;

  if (self->budget > 0)
    return;
  safeguard_node_complain (safeguard_layers_get (self->about->layers, self->about->section, NULL),
                           self->log, SAFEGUARD_ERROR_CHECK_INCOMPLETE, NULL,
                           "the rows are too many or too similar to compare fully, so only %u of "
                           "%u were checked for having an effect",
                           n - self->n_unchecked, n);
}

void
safeguard_table_check (const SafeguardDecisionTable *self,
                       const SafeguardTableCheck *about,
                       SafeguardIssueLog *log)
{
  g_autofree char *section = g_strconcat (about->section, ".rows", NULL);
  g_autoptr (GArray) rules = safeguard_layers_collect (about->layers, section, log);
  g_autofree gboolean *dead = g_new0 (gboolean, self->n_rows + 1);
  Check check = {self, about, rules, log, dead, SAFEGUARD_CHECK_BUDGET, self->n_rows};

  check_impossible (&check);
  if (!about->every)
    {
      check_contradictions (&check);
      check_shadowed (&check);
    }
  check_redundant (&check);
  check_overlaps (&check);
  check_end (&check);
  check_silence (&check);
}
