/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares a draft's figures for last year with last year's report.json, where each figure is
 * identified. */
#include "safeguard-draft-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-ledger-private.h"
#include "safeguard-report-sections-private.h"

typedef struct
{
  SafeguardDraft *draft;
  int year;      /* as SafeguardFigureLine has it */
  int last_year; /* what "last year" in the draft is counted as */
  /* From a label's words to its number as written, or to NULL if two labels match. */
  GHashTable *indicators, *contributions;
} Reported;

static void
learn (Reported *self, GHashTable *known, const char *label, const char *number)
{
  if (label == NULL)
    return;

  char *words = (char *)safeguard_label_to_words (self->draft->texts, label);

  g_hash_table_insert (known, words, g_hash_table_contains (known, words) ? NULL : (char *)number);
}

static void
learn_all (Reported *self, const SafeguardNode *root)
{
  const SafeguardNode *figures = safeguard_report_get_node (root, "figures");
  const SafeguardNode *paid
      = safeguard_report_get_node (safeguard_report_get_node (root, "fund"), "contributions");

  if (figures != NULL)
    {
      SAFEGUARD_NODE_FOREACH (one, figures)
        {
          learn (self, self->indicators, safeguard_report_get_text (one, "indicator"),
                 safeguard_report_get_text (one, "this_year"));
        }
    }
  if (paid != NULL)
    {
      SAFEGUARD_NODE_FOREACH (one, paid)
        {
          learn (self, self->contributions, one->key, safeguard_report_get_text (one, "paid"));
        }
    }
}

/* The reported figures to compare @lane with. Returns NULL unless it has plain figures for that
 * year. */
static GHashTable *
choose (const Reported *self, const SafeguardFigures *table, const SafeguardFigureLine *lane)
{
  static const char *const plain[]
      = {" ", " number ", " count ", " paid ", " contribution ", " actual ", NULL};
  g_autofree char *about = g_strconcat (table->title.words, table->corner, lane->words, NULL);

  if ((lane->year != self->year && lane->year != self->last_year)
      || !g_strv_contains (plain, lane->words)
      || safeguard_label_has (about, "agreed|budget|target|targets|quarter|neighbours|england"))
    return NULL;

  return safeguard_label_has (about, "contribution|contributions|income|paid") ? self->contributions
                                                                               : self->indicators;
}

static void
compare_lane (Reported *self, SafeguardFigures *table, guint way, guint lane)
{
  GHashTable *known = choose (self, table, &table->lines[1 - way][lane]);
  g_autoptr (GHashTable) repeats = g_hash_table_new (g_str_hash, g_str_equal);

  /* Labels that repeat under subheadings are for parts of a total. */
  for (guint i = 0; known != NULL && i < table->n[way]; i++)
    g_hash_table_insert (
        repeats, (char *)table->lines[way][i].words,
        GINT_TO_POINTER (g_hash_table_contains (repeats, table->lines[way][i].words)));
  for (guint i = 0; known != NULL && i < table->n[way]; i++)
    {
      const char *words = table->lines[way][i].words, *number = g_hash_table_lookup (known, words);
      const SafeguardCellFigure *own = safeguard_figures_get (table, way, i, lane);
      char *end = NULL;
      double value = number != NULL ? g_ascii_strtod (number, &end) : 0;

      if (number == NULL || end == number || *end != '\0' || !(fabs (value) < 1e13)
          || !own->is_known || own->is_percent || g_hash_table_lookup (repeats, words) != NULL)
        continue;
      self->draft->n_compared++;
      if (fabs (own->value - value) > own->slack + 1e-7)
        safeguard_figures_tell (table, way, i, lane, "%s in %s",
                                safeguard_figures_say (table, value, own), self->draft->reported);
    }
}

static int
find_latest (const SafeguardFigures *table, int latest)
{
  for (guint way = 0; way < 2; way++)
    for (guint i = 0; i < table->n[way]; i++)
      if (table->lines[way][i].year > SAFEGUARD_FIGURES_THIS_YEAR
          && table->lines[way][i].year % 2 == 0)
        latest = MAX (latest, table->lines[way][i].year);

  return latest;
}

static void
compare_all (Reported *self)
{
  SafeguardDraft *draft = self->draft;
  g_autoptr (GPtrArray) tables = g_ptr_array_new_with_free_func (safeguard_figures_free);
  int latest = 0;

  for (guint i = 0; i < draft->grids->len; i++)
    {
      g_ptr_array_add (
          tables, safeguard_figures_read (draft->grids->pdata[i], draft->texts, draft->faults));
      latest = find_latest (tables->pdata[i], latest);
    }
  self->last_year
      = latest == 0 || latest == self->year + 2 ? SAFEGUARD_FIGURES_THIS_YEAR - 2 : self->year;
  for (guint i = 0; i < tables->len; i++)
    for (guint way = 0; way < 2; way++)
      for (guint lane = 0; lane < ((SafeguardFigures *)tables->pdata[i])->n[1 - way]; lane++)
        compare_lane (self, tables->pdata[i], way, lane);
}

gboolean
safeguard_draft_compare_reported (SafeguardDraft *self, GBytes *bytes, GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record (self->reported, length > 0 ? text : "", length, error);

  if (document == NULL)
    return FALSE;

  const SafeguardNode *root = safeguard_document_get_root (document);
  const char *named = safeguard_report_get_text (root, "year");
  SafeguardPlace place = {self->reported, 0, 0, NULL};
  gint year;

  if (named == NULL || !safeguard_financial_year_parse (named, &year, NULL))
    {
      safeguard_draft_refuse_json (
          &place, "the file is not a yearly report, because it does not give a year", error);
      return FALSE;
    }

  g_autoptr (GHashTable) indicators = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) contributions = g_hash_table_new (g_str_hash, g_str_equal);
  Reported reported = {self, 2 * year, 0, indicators, contributions};

  learn_all (&reported, root);
  compare_all (&reported);

  return TRUE;
}
