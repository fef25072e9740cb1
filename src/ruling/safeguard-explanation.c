/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-explanation-private.h"

#include "safeguard-list-private.h"
#include "safeguard-question-private.h"
#include "safeguard-trace-private.h"

const char *
safeguard_explained_get_fact (const SafeguardExplained *self, guint fact)
{
  return safeguard_vocabulary_get_fact (safeguard_table_get_vocabulary (self->table), fact)->id;
}

void
safeguard_explained_add_questions (const SafeguardExplained *self, const char *from, GPtrArray *out)
{
  g_autoptr (GPtrArray) questions = safeguard_table_questions (self->table, self->facts);

  for (guint i = 0; i < questions->len; i++)
    {
      const SafeguardTableQuestion *question = g_ptr_array_index (questions, i);
      const SafeguardFactDeclaration *fact = safeguard_vocabulary_get_fact (
          safeguard_table_get_vocabulary (self->table), question->fact);
      g_auto (GStrv) to = g_new (char *, question->ranks->len + 1);
      guint n = 0;

      /* Ranks come highest first; two ranks may stand for one answer. */
      for (guint j = 0; j < question->ranks->len; j++)
        {
          g_autofree char *answer
              = self->answer (g_array_index (question->ranks, gint32, j), self->rules);

          if (g_strcmp0 (answer, n > 0 ? to[n - 1] : NULL) != 0)
            to[n++] = g_steal_pointer (&answer);
        }
      to[n] = NULL;
      g_ptr_array_add (out, safeguard_question_new (fact->id, fact->ask, from,
                                                    (const char *const *)to, self->numeric));
    }
}

static GListModel *
needs_of (const SafeguardExplained *self, GArray *needs)
{
  GPtrArray *items = g_ptr_array_new ();

  for (guint i = 0; i < needs->len; i++)
    {
      const SafeguardTableNeed *need = &g_array_index (needs, SafeguardTableNeed, i);

      g_ptr_array_add (items, safeguard_need_new (safeguard_explained_get_fact (self, need->fact),
                                                  need->is, need->needed));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_NEED, items);
}

static void
add_traces (const SafeguardExplained *self, GPtrArray *rows, GPtrArray *out)
{
  for (guint i = 0; i < rows->len; i++)
    {
      const SafeguardTableTrace *row = g_ptr_array_index (rows, i);
      g_autofree char *answer = self->answer (row->rank, self->rules);

      g_ptr_array_add (
          out, safeguard_trace_new (row->id, answer, row->state, needs_of (self, row->needs)));
    }
}

GListModel *
safeguard_explained_trace (const SafeguardExplained *self)
{
  GPtrArray *out = g_ptr_array_new ();
  g_autoptr (GPtrArray) rows = safeguard_table_trace (self->table, self->facts);

  add_traces (self, rows, out);

  return safeguard_list_new_take (SAFEGUARD_TYPE_TRACE, out);
}

GPtrArray *
safeguard_explained_list_why_not (const SafeguardExplained *self, gint32 least, gint32 most)
{
  GPtrArray *out = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_table_trace_free);
  guint n_ranks;
  const gint32 *ranks = safeguard_table_get_ranks (self->table, &n_ranks);

  for (guint i = 0; i < n_ranks; i++)
    if (ranks[i] >= least && ranks[i] <= most)
      g_ptr_array_extend_and_steal (out,
                                    safeguard_table_why_not (self->table, self->facts, ranks[i]));

  return out;
}

GListModel *
safeguard_explained_why_not (const SafeguardExplained *self, gint32 least, gint32 most)
{
  GPtrArray *out = g_ptr_array_new ();
  g_autoptr (GPtrArray) rows = safeguard_explained_list_why_not (self, least, most);

  add_traces (self, rows, out);

  return safeguard_list_new_take (SAFEGUARD_TYPE_TRACE, out);
}

static void
add_steps (const SafeguardExplained *self, const GArray *steps, GPtrArray *out)
{
  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardTableChange *step = &g_array_index (steps, SafeguardTableChange, i);

      g_ptr_array_add (out, safeguard_need_new (safeguard_explained_get_fact (self, step->fact),
                                                step->from, step->to));
    }
}

static void
free_change (gpointer data)
{
  SafeguardExplainedChange *change = data;

  g_array_unref (change->steps);
  g_free (change);
}

/* Several ranks may stand for one answer: only the ways of the shortest of them are smallest. */
GPtrArray *
safeguard_explained_list_changes (const SafeguardExplained *self,
                                  gint32 least,
                                  gint32 most,
                                  GError **error)
{
  g_autoptr (GPtrArray) best = g_ptr_array_new_with_free_func (free_change);
  guint n_ranks, fewest = G_MAXUINT;
  const gint32 *ranks = safeguard_table_get_ranks (self->table, &n_ranks);

  for (guint i = 0; i < n_ranks; i++)
    {
      if (ranks[i] < least || ranks[i] > most)
        continue;

      g_autoptr (SafeguardSmallestChanges) ways
          = safeguard_table_smallest_changes (self->table, self->facts, ranks[i]);

      if (!ways->exact)
        {
          safeguard_error_set (
              error, SAFEGUARD_ERROR_CONDITION_TOO_LARGE, NULL, NULL,
              "the table is too large to check every possible change to the facts");
          return NULL;
        }
      for (guint j = 0; j < ways->changes->len; j++)
        {
          GArray *steps = g_ptr_array_index (ways->changes, j);
          SafeguardExplainedChange change = {ranks[i], steps};

          if (steps->len > fewest)
            continue;
          if (steps->len < fewest)
            g_ptr_array_set_size (best, 0);
          fewest = steps->len;
          g_array_ref (steps);
          g_ptr_array_add (best, g_memdup2 (&change, sizeof change));
        }
    }

  return g_steal_pointer (&best);
}

GListModel *
safeguard_explained_changes (
    const SafeguardExplained *self, const GArray *first, gint32 least, gint32 most, GError **error)
{
  g_autoptr (GPtrArray) changes = safeguard_explained_list_changes (self, least, most, error);
  GPtrArray *out;

  if (changes == NULL)
    return NULL;

  out = g_ptr_array_new ();
  for (guint i = 0; i < changes->len; i++)
    {
      const SafeguardExplainedChange *change = g_ptr_array_index (changes, i);
      g_autofree char *answer = self->answer (change->rank, self->rules);
      GPtrArray *steps = g_ptr_array_new ();

      if (first != NULL)
        add_steps (self, first, steps);
      add_steps (self, change->steps, steps);
      g_ptr_array_add (
          out, safeguard_change_new (answer, safeguard_list_new_take (SAFEGUARD_TYPE_NEED, steps)));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_CHANGE, out);
}
