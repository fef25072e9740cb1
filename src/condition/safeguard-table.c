/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-table-inside-private.h"

#include "safeguard-counted-private.h"

#include <string.h>
#include "safeguard-table-used-private.h"

static int
compare_rank (gconstpointer a, gconstpointer b, gpointer data)
{
  const SafeguardTableRow *const *one = a, *const *two = b;

  if ((*one)->rank != (*two)->rank)
    return (*one)->rank > (*two)->rank ? -1 : 1;

  /* Both point into the caller's array: as declared. */
  return *one < *two ? -1 : *one > *two;
}

static void
copy_row (SafeguardTableRow *to, const SafeguardTableRow *from)
{
  SafeguardTableReading *readings = g_new0 (SafeguardTableReading, from->n_readings + 1);

  *to = *from;
  to->id = g_strdup (from->id);
  to->gap = g_strdup (from->gap);
  to->node = NULL;
  if (from->condition != NULL)
    safeguard_condition_ref (from->condition);
  for (guint i = 0; i < from->n_readings; i++)
    {
      readings[i].id = g_strdup (from->readings[i].id);
      readings[i].condition = safeguard_condition_ref (from->readings[i].condition);
    }
  to->readings = readings;
}

void
safeguard_table_row_clear (SafeguardTableRow *row)
{
  for (guint i = 0; i < row->n_readings; i++)
    {
      g_free ((char *)row->readings[i].id);
      safeguard_condition_unref (row->readings[i].condition);
    }
  g_clear_pointer ((SafeguardTableReading **)&row->readings, g_free);
  row->n_readings = 0;
  g_clear_pointer (&row->condition, safeguard_condition_unref);
  g_clear_pointer ((char **)&row->gap, g_free);
}

static void
mark_used (SafeguardDecisionTable *self, const SafeguardCondition *condition)
{
  if (condition == NULL)
    return;
  if (condition->kind <= SAFEGUARD_CONDITION_CHOICE)
    self->used[condition->fact] = TRUE;
  else
    for (guint i = 0; i < condition->n_parts; i++)
      mark_used (self, condition->parts[i]);
}

static void
list_ranks (SafeguardDecisionTable *self)
{
  for (guint i = 0; i < self->n_rows; i++)
    {
      gint32 rank = self->rows[i].rank;
      guint place = 0;

      while (place < self->ranks->len && g_array_index (self->ranks, gint32, place) > rank)
        place++;
      if (place == self->ranks->len || g_array_index (self->ranks, gint32, place) != rank)
        g_array_insert_val (self->ranks, place, rank);
    }
}

static void
row_error (GError **error, SafeguardError code, const SafeguardTableRow *row, const char *message)
{
  g_autofree char *path = row->node != NULL ? safeguard_node_get_path (row->node) : NULL;
  SafeguardPlace place = {NULL, 0, 0, path};

  if (row->node != NULL)
    {
      place.source = safeguard_document_get_name (row->node->document);
      place.line = row->node->line;
      place.column = row->node->column;
    }
  safeguard_error_set (error, code, &place, NULL, "the row '%.60s' %s", row->id, message);
}

gboolean
safeguard_row_cut (const SafeguardTableRow *row, SafeguardPartition *partition)
{
  if (row->condition != NULL && !safeguard_partition_cut (partition, row->condition))
    return FALSE;
  for (guint i = 0; i < row->n_readings; i++)
    if (!safeguard_partition_cut (partition, row->readings[i].condition))
      return FALSE;

  return TRUE;
}

/* The conditions that the row is read by: those of its readings, then its own where it has a gap or
 * nothing else. */
static GPtrArray *
list_conditions (const SafeguardTableRow *row)
{
  GPtrArray *conditions = g_ptr_array_new ();

  for (guint i = 0; i < row->n_readings; i++)
    g_ptr_array_add (conditions, row->readings[i].condition);
  if (row->condition != NULL)
    g_ptr_array_add (conditions, row->condition);

  return conditions;
}

/* What the rows of a table are worked out with. */
typedef struct
{
  const SafeguardPartition *partition;
  gint64 spread;
  gint64 *work;
} RowCompiler;

/* All prime implicants, if they take no more than @most. */
static SafeguardTerms *
spread_out (const RowCompiler *compiler, const SafeguardCondition *condition, gint64 most)
{
  gint64 left = MIN (most, *compiler->work), before = left;
  SafeguardTerms *terms = safeguard_terms_of_condition (condition, compiler->partition, &left);

  *compiler->work -= before - left;

  return terms;
}

static SafeguardTerms *
compile_condition (const RowCompiler *compiler, const SafeguardCondition *condition)
{
  SafeguardTerms *terms = spread_out (compiler, condition, compiler->spread);

  if (terms == NULL)
    terms = safeguard_terms_count (condition, compiler->partition);

  return terms != NULL ? terms : spread_out (compiler, condition, G_MAXINT64);
}

/* What holds under every reading, or with @any under some. */
static SafeguardTerms *
join_readings (const RowCompiler *compiler, const GPtrArray *conditions, gboolean any)
{
  SafeguardCondition *const *parts = (SafeguardCondition *const *)(void *)conditions->pdata;
  g_autoptr (SafeguardCondition) joined = NULL;

  for (guint i = 0; i < conditions->len; i++)
    safeguard_condition_ref (parts[i]);
  joined = any ? safeguard_condition_new_any (parts, conditions->len)
               : safeguard_condition_new_all (parts, conditions->len);

  return compile_condition (compiler, joined);
}

static gboolean
compile_row (const RowCompiler *compiler, SafeguardRowTerms *terms, const SafeguardTableRow *row)
{
  g_autoptr (GPtrArray) conditions = list_conditions (row);

  terms->n_readings = row->gap != NULL ? conditions->len : row->n_readings;
  terms->readings = g_new0 (SafeguardTerms *, (gsize)terms->n_readings + 1);
  for (guint i = 0; i < terms->n_readings; i++)
    {
      terms->readings[i] = compile_condition (compiler, g_ptr_array_index (conditions, i));
      if (terms->readings[i] == NULL)
        return FALSE;
    }

  if (row->gap != NULL)
    {
      terms->sure = join_readings (compiler, conditions, FALSE);
      terms->maybe = join_readings (compiler, conditions, TRUE);
      return terms->sure != NULL && terms->maybe != NULL;
    }

  terms->sure = compile_condition (compiler, row->condition);
  if (terms->sure != NULL)
    terms->maybe = g_ptr_array_ref (terms->sure);

  return terms->sure != NULL;
}

void
safeguard_row_terms_free (SafeguardRowTerms *terms, guint n_rows)
{
  for (guint i = 0; terms != NULL && i < n_rows; i++)
    {
      for (guint j = 0; j < terms[i].n_readings; j++)
        g_clear_pointer (&terms[i].readings[j], g_ptr_array_unref);
      g_free (terms[i].readings);
      g_clear_pointer (&terms[i].sure, g_ptr_array_unref);
      g_clear_pointer (&terms[i].maybe, g_ptr_array_unref);
    }
  g_free (terms);
}

SafeguardRowTerms *
safeguard_row_terms_new (const SafeguardTableRow *rows,
                         guint n_rows,
                         const SafeguardPartition *partition,
                         gint64 spread,
                         gint64 *work,
                         GError **error)
{
  SafeguardRowTerms *terms = g_new0 (SafeguardRowTerms, (gsize)n_rows + 1);
  RowCompiler compiler = {partition, spread, work};
  guint n_terms = 0;

  for (guint i = 0; i < n_rows; i++)
    {
      gboolean good = compile_row (&compiler, &terms[i], &rows[i]);

      n_terms += good ? terms[i].sure->len + terms[i].maybe->len : 0;
      /* Room is left for the rows to come. */
      if (n_terms > SAFEGUARD_TABLE_MAX_TERMS / 4)
        compiler.spread = 0;
      if (good && n_terms <= SAFEGUARD_TABLE_MAX_TERMS)
        continue;
      row_error (error, SAFEGUARD_ERROR_CONDITION_TOO_LARGE, &rows[i],
                 good ? "takes the table over its maximum number of alternatives"
                      : "has too many alternatives to evaluate exactly");
      safeguard_row_terms_free (terms, n_rows);
      return NULL;
    }

  return terms;
}

/* In the order of precedence, with nodes, so that errors know their place. */
static SafeguardTableRow *
order_rows (SafeguardPick pick, const SafeguardTableRow *rows, guint n_rows)
{
  g_autofree const SafeguardTableRow **order = g_new (const SafeguardTableRow *, n_rows + 1);
  SafeguardTableRow *ordered = g_new0 (SafeguardTableRow, n_rows + 1);

  for (guint i = 0; i < n_rows; i++)
    order[i] = &rows[i];
  if (pick == SAFEGUARD_PICK_HIGHEST && n_rows > 0)
    g_qsort_with_data (order, (gint)n_rows, sizeof *order, compare_rank, NULL);
  for (guint i = 0; i < n_rows; i++)
    ordered[i] = *order[i];

  return ordered;
}

static gboolean
compile_rows (SafeguardDecisionTable *self,
              const SafeguardTableRow *rows,
              guint n_rows,
              gint64 spread,
              gint64 *work,
              GError **error)
{
  if (n_rows > SAFEGUARD_TABLE_MAX_ROWS)
    {
      row_error (error, SAFEGUARD_ERROR_CONDITION_TOO_LARGE, &rows[SAFEGUARD_TABLE_MAX_ROWS],
                 "takes the table over its maximum number of rows");
      return FALSE;
    }
  for (guint i = 0; i < n_rows; i++)
    if (!safeguard_row_cut (&rows[i], self->partition))
      {
        row_error (error, SAFEGUARD_ERROR_CONDITION_TOO_LARGE, &rows[i],
                   "compares a number with more than 63 values");
        return FALSE;
      }

  self->terms = safeguard_row_terms_new (rows, n_rows, self->partition, spread, work, error);

  return self->terms != NULL;
}

SafeguardDecisionTable *
safeguard_table_new (SafeguardVocabulary *vocabulary,
                     SafeguardPick pick,
                     const SafeguardTableRow *rows,
                     guint n_rows,
                     GError **error)
{
  gint64 work = SAFEGUARD_TERMS_BUDGET;

  return safeguard_table_new_within (vocabulary, pick, rows, n_rows, SAFEGUARD_TERMS_SPREAD_BUDGET,
                                     &work, error);
}

static SafeguardDecisionTable *
new_unfilled (SafeguardVocabulary *vocabulary,
              SafeguardPick pick,
              const SafeguardTableRow *rows,
              guint n_rows,
              gint64 spread,
              gint64 *work,
              GError **error)
{
  g_autoptr (SafeguardDecisionTable) self = g_new0 (SafeguardDecisionTable, 1);
  g_autofree SafeguardTableRow *ordered = order_rows (pick, rows, n_rows);

  self->vocabulary = safeguard_vocabulary_ref (vocabulary);
  self->pick = pick;
  self->spread = spread;
  self->partition = safeguard_partition_new (vocabulary);
  self->ranks = g_array_new (FALSE, FALSE, sizeof (gint32));
  if (!compile_rows (self, ordered, n_rows, spread, work, error))
    return NULL;

  self->n_rows = n_rows;
  self->n_row_words = (n_rows + 63) / 64;
  self->rows = g_new0 (SafeguardTableRow, n_rows + 1);
  self->used = g_new0 (guint8, self->partition->n_facts);
  for (guint i = 0; i < n_rows; i++)
    {
      copy_row (&self->rows[i], &ordered[i]);
      mark_used (self, ordered[i].condition);
      for (guint j = 0; j < ordered[i].n_readings; j++)
        mark_used (self, ordered[i].readings[j].condition);
    }
  list_ranks (self);
  safeguard_engine_build (self);

  return g_steal_pointer (&self);
}

SafeguardDecisionTable *
safeguard_table_new_within (SafeguardVocabulary *vocabulary,
                            SafeguardPick pick,
                            const SafeguardTableRow *rows,
                            guint n_rows,
                            gint64 spread,
                            gint64 *work,
                            GError **error)
{
  SafeguardDecisionTable *self = new_unfilled (vocabulary, pick, rows, n_rows, spread, work, error);

  if (self != NULL)
    safeguard_engine_fill (self);

  return self;
}

SafeguardDecisionTable *
safeguard_table_compile (SafeguardVocabulary *vocabulary,
                         SafeguardPick pick,
                         const SafeguardTableRow *rows,
                         guint n_rows,
                         SafeguardIssueLog *log)
{
  GError *error = NULL;
  SafeguardDecisionTable *self
      = new_unfilled (vocabulary, pick, rows, n_rows, SAFEGUARD_TERMS_SPREAD_BUDGET,
                      safeguard_issue_log_get_work (log), &error);

  if (error != NULL)
    safeguard_issue_log_take_error (log, error);

  return self;
}

void
safeguard_table_free (SafeguardDecisionTable *self)
{
  if (self == NULL)
    return;

  safeguard_row_terms_free (self->terms, self->n_rows);
  for (guint i = 0; i < self->n_rows; i++)
    {
      safeguard_table_row_clear (&self->rows[i]);
      g_free ((char *)self->rows[i].id);
    }
  g_free (self->rows);
  g_free (self->used);
  safeguard_engine_clear (&self->engine);
  g_free ((guint *)self->alike);
  g_array_unref (self->ranks);
  safeguard_partition_free (self->partition);
  safeguard_vocabulary_unref (self->vocabulary);
  g_free (self);
}

SafeguardVocabulary *
safeguard_table_get_vocabulary (const SafeguardDecisionTable *self)
{
  return self->vocabulary;
}

SafeguardPick
safeguard_table_get_pick (const SafeguardDecisionTable *self)
{
  return self->pick;
}

guint
safeguard_decision_table_get_n_rows (const SafeguardDecisionTable *self)
{
  return self->n_rows;
}

const SafeguardTableRow *
safeguard_table_get_row (const SafeguardDecisionTable *self, guint position)
{
  g_return_val_if_fail (position < self->n_rows, NULL);

  return &self->rows[position];
}

int
safeguard_table_find (const SafeguardDecisionTable *self, const char *id)
{
  for (guint i = 0; i < self->n_rows; i++)
    if (strcmp (self->rows[i].id, id) == 0)
      return (int)i;

  return SAFEGUARD_NO_ROW;
}

const gint32 *
safeguard_table_get_ranks (const SafeguardDecisionTable *self, guint *n_ranks)
{
  *n_ranks = self->ranks->len;

  return (const gint32 *)(void *)self->ranks->data;
}

gboolean
safeguard_table_uses (const SafeguardDecisionTable *self, guint fact)
{
  return fact < self->partition->n_facts && self->used[fact];
}

guint
safeguard_table_find_used (const SafeguardDecisionTable *self, guint from)
{
  guint n = self != NULL ? self->partition->n_facts : 0;
  const guint8 *found = from < n ? memchr (self->used + from, TRUE, n - from) : NULL;

  return found != NULL ? (guint)(found - self->used) : G_MAXUINT;
}
