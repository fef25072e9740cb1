/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-counted-private.h"
#include "safeguard-table-inside-private.h"

/* Which terms each state of each fact kills, and which wait while it is unknown, as sets of bits;
 * for flags four at a time. Evaluation is then a handful of ORs. */

/* A condition by itself with up to so many literals is judged as fast by going through them. A
 * policy has scores of those, and tables would take 48 kB each for every 64 flags. */
#define FEW_LITERALS 16

static void
set_bit (guint64 *words, guint bit)
{
  words[bit / 64] |= G_GUINT64_CONSTANT (1) << (bit % 64);
}

static void
flag_tables_init (SafeguardFlagTables *tables, const SafeguardEngine *engine)
{
  gsize per_word = (gsize)(64 / engine->step) << engine->step;

  tables->relevant = g_new0 (guint64, engine->n_flag_words + 1);
  tables->terms = g_new0 (guint64, engine->n_flag_words * per_word * engine->n_words + 1);
}

static void
flag_tables_clear (SafeguardFlagTables *tables)
{
  g_clear_pointer (&tables->relevant, g_free);
  g_clear_pointer (&tables->terms, g_free);
}

/* The flag of that slot decides the term. */
static void
flag_tables_add (SafeguardFlagTables *tables, const SafeguardEngine *engine, guint slot, guint term)
{
  guint word = slot / 64, group = slot % 64 / engine->step, bit = slot % engine->step;
  gsize first = ((gsize)word * (64 / engine->step) + group) << engine->step;

  tables->relevant[word] |= G_GUINT64_CONSTANT (1) << (slot % 64);
  /* Each state that has the bit. */
  for (guint state = 1u << bit; state < 1u << engine->step; state = (state + 1) | 1u << bit)
    set_bit (tables->terms + (first + state) * engine->n_words, term);
}

static void
value_tables_init (SafeguardValueTables *tables,
                   const SafeguardDecisionTable *table,
                   guint fact,
                   guint n_words)
{
  const SafeguardCells *cells = &table->partition->facts[fact];

  tables->slot = safeguard_vocabulary_get_slot (table->vocabulary, fact);
  tables->range = safeguard_vocabulary_get_ranges (table->vocabulary)[tables->slot];
  tables->killed = g_new0 (guint64, (gsize)cells->n_cells * n_words + 1);
  tables->open = g_new0 (guint64, n_words + 1);
  if (cells->cuts == NULL)
    return;

  tables->n_cuts = cells->cuts->len;
  tables->cuts = g_new (gint64, cells->cuts->len + 1);
  for (guint i = 0; i < cells->cuts->len; i++)
    tables->cuts[i] = g_array_index (cells->cuts, SafeguardCut, i).from;
}

/* The tables of a number or choice, made when the first literal asks for it. */
static SafeguardValueTables *
find_value_tables (SafeguardDecisionTable *table, guint fact)
{
  SafeguardEngine *engine = &table->engine;
  guint slot = safeguard_vocabulary_get_slot (table->vocabulary, fact);
  guint i = 0;

  while (i < engine->n_values && engine->values[i].slot != slot)
    i++;
  if (i == engine->n_values)
    value_tables_init (&engine->values[engine->n_values++], table, fact, engine->n_words);

  return &engine->values[i];
}

static void
add_literal (SafeguardDecisionTable *table, const SafeguardLiteral *literal, guint term)
{
  SafeguardEngine *engine = &table->engine;
  guint n_cells = table->partition->facts[literal->fact].n_cells;

  if (safeguard_vocabulary_get_fact (table->vocabulary, literal->fact)->type == SAFEGUARD_FACT_FLAG)
    {
      guint slot = safeguard_vocabulary_get_slot (table->vocabulary, literal->fact);
      gboolean present = literal->cells == SAFEGUARD_CELL_PRESENT;

      if (engine->few != NULL)
        {
          SafeguardFlagLiteral one = {slot / 64, G_GUINT64_CONSTANT (1) << (slot % 64),
                                      G_GUINT64_CONSTANT (1) << term, present};

          g_array_append_val (engine->few, one);
          return;
        }
      flag_tables_add (present ? &engine->absent : &engine->present, engine, slot, term);
      flag_tables_add (&engine->unknown, engine, slot, term);
      return;
    }

  SafeguardValueTables *values = find_value_tables (table, literal->fact);
  set_bit (values->open, term);
  for (guint cell = 0; cell < n_cells; cell++)
    if (!(literal->cells & SAFEGUARD_CELL (cell)))
      set_bit (values->killed + (gsize)cell * engine->n_words, term);
}

/* A row that can never fire, and a counted term, keep their place by a term that is not real. */
static guint
lay_out (SafeguardDecisionTable *table, guint row, const SafeguardTerms *terms, guint next)
{
  SafeguardEngine *engine = &table->engine;
  guint n_terms = MAX (terms->len, 1);

  for (guint i = 0; i < n_terms; i++)
    {
      engine->row_of[next + i] = row;
      engine->end_of[next + i] = next + n_terms;
      if (i >= terms->len)
        continue;

      const SafeguardTerm *term = g_ptr_array_index (terms, i);
      if (!safeguard_term_is_plain (term))
        continue;
      set_bit (engine->real, next + i);
      for (guint j = 0; j < term->n_literals; j++)
        add_literal (table, &term->literals[j], next + i);
    }

  return next + n_terms;
}

/* The bit of one flag that must be present for @term to hold, or 0. */
static guint64
fold_term (const SafeguardDecisionTable *table, const SafeguardTerm *term)
{
  for (guint i = 0; safeguard_term_is_plain (term) && i < term->n_literals; i++)
    {
      guint fact = term->literals[i].fact;

      if (safeguard_vocabulary_get_fact (table->vocabulary, fact)->type == SAFEGUARD_FACT_FLAG
          && term->literals[i].cells == SAFEGUARD_CELL_PRESENT)
        return G_GUINT64_CONSTANT (1)
               << safeguard_vocabulary_get_slot (table->vocabulary, fact) % 64;
    }

  return 0;
}

guint64
safeguard_table_fold_needed (const SafeguardDecisionTable *self)
{
  guint64 all = 0;

  for (guint row = 0; row < self->n_rows; row++)
    for (guint i = 0; i < self->terms[row].maybe->len; i++)
      {
        guint64 flag = fold_term (self, g_ptr_array_index (self->terms[row].maybe, i));

        if (flag == 0)
          return 0;
        all |= flag;
      }

  return all;
}

static gboolean
has_counted (const SafeguardTerms *terms)
{
  for (guint i = 0; i < terms->len; i++)
    if (!safeguard_term_is_plain (g_ptr_array_index (terms, i)))
      return TRUE;

  return FALSE;
}

static void
list_literals (const SafeguardTerms *terms, GPtrArray *literals)
{
  for (guint i = 0; i < terms->len; i++)
    safeguard_term_list_literals (g_ptr_array_index (terms, i), literals);
}

static guint
count_literals (const SafeguardTerms *terms)
{
  guint n = 0;

  for (guint i = 0; i < terms->len; i++)
    n += safeguard_term_count_literals (g_ptr_array_index (terms, i));

  return n;
}

static void
ask_facts (SafeguardDecisionTable *table, const GPtrArray *literals)
{
  g_autofree gboolean *asked = g_new0 (gboolean, (gsize)table->partition->n_facts + 1);

  for (guint i = 0; i < literals->len; i++)
    asked[((const SafeguardLiteral *)g_ptr_array_index (literals, i))->fact] = TRUE;
  for (guint fact = 0; fact < table->partition->n_facts; fact++)
    if (asked[fact])
      {
        SafeguardAskedFact one = {fact, safeguard_vocabulary_get_slot (table->vocabulary, fact),
                                  safeguard_vocabulary_get_fact (table->vocabulary, fact)->type
                                      == SAFEGUARD_FACT_FLAG};

        g_array_append_val (table->engine.asked, one);
      }
}

/* Whether each of the literals is a flag that is asked once. Adds them to the row. */
static gboolean
take_flags (const SafeguardDecisionTable *table,
            const SafeguardTerm *term,
            SafeguardCountedRow *row)
{
  guint n_words = table->engine.n_flag_words;

  if (term->n_parts > 0)
    return FALSE;
  row->count = term->count;
  row->n_flags = term->n_literals;
  row->flags = g_new0 (guint64, 2 * (gsize)n_words + 1);
  for (guint i = 0; i < term->n_literals; i++)
    {
      const SafeguardLiteral *literal = &term->literals[i];
      guint slot = safeguard_vocabulary_get_slot (table->vocabulary, literal->fact);
      guint64 *word
          = &row->flags[slot / 64 + (literal->cells == SAFEGUARD_CELL_PRESENT ? 0 : n_words)];
      guint64 bit = G_GUINT64_CONSTANT (1) << (slot % 64);

      if (safeguard_vocabulary_get_fact (table->vocabulary, literal->fact)->type
              != SAFEGUARD_FACT_FLAG
          || (*word & bit) != 0)
        {
          g_clear_pointer (&row->flags, g_free);
          return FALSE;
        }
      *word |= bit;
    }

  return TRUE;
}

/* Rows that have a counted term are not judged by sets of bits. */
static void
list_counted (SafeguardDecisionTable *table)
{
  SafeguardEngine *engine = &table->engine;
  g_autoptr (GPtrArray) literals = g_ptr_array_new ();

  engine->counted = g_array_new (FALSE, FALSE, sizeof (SafeguardCountedRow));
  engine->asked = g_array_new (FALSE, FALSE, sizeof (SafeguardAskedFact));
  for (guint i = 0; i < table->n_rows; i++)
    {
      const SafeguardRowTerms *terms = &table->terms[i];
      SafeguardCountedRow row = {.row = i};

      if (!has_counted (terms->maybe) && !has_counted (terms->sure))
        continue;
      engine->cost += count_literals (terms->maybe) + count_literals (terms->sure);
      if (terms->sure != terms->maybe || terms->sure->len != 1
          || !take_flags (table, g_ptr_array_index (terms->sure, 0), &row))
        {
          list_literals (terms->maybe, literals);
          list_literals (terms->sure, literals);
        }
      g_array_append_val (engine->counted, row);
    }
  ask_facts (table, literals);
}

static void
count_terms (SafeguardDecisionTable *table)
{
  SafeguardEngine *engine = &table->engine;

  for (guint i = 0; i < table->n_rows; i++)
    engine->n_maybe += MAX (table->terms[i].maybe->len, 1);
  engine->n_terms = engine->n_maybe;
  for (guint i = 0; i < table->n_rows; i++)
    if (table->rows[i].gap != NULL)
      {
        engine->n_terms += MAX (table->terms[i].sure->len, 1);
        engine->has_gaps = TRUE;
        set_bit (engine->gapped, i);
      }
  engine->n_words = (engine->n_terms + 63) / 64;
  engine->cost += engine->n_terms;
  engine->direct = engine->n_terms == table->n_rows && engine->counted->len == 0;
}

static gboolean
asks_little (const SafeguardDecisionTable *table)
{
  return table->n_rows == 1 && !table->engine.has_gaps && table->engine.n_words == 1
         && count_literals (table->terms[0].maybe) <= FEW_LITERALS;
}

void
safeguard_engine_build (SafeguardDecisionTable *table)
{
  SafeguardEngine *engine = &table->engine;

  engine->n_flag_words = safeguard_vocabulary_get_n_flag_words (table->vocabulary);
  engine->n_known_words = safeguard_vocabulary_get_n_values_known_words (table->vocabulary);
  engine->gapped = g_new0 (guint64, table->n_row_words + 1);
  list_counted (table);
  count_terms (table);
  /* Twice as many flags a step are faster while the tables stay small enough to be near. */
  engine->step = engine->n_words <= SAFEGUARD_ENGINE_DIRECT_WORDS ? 8 : 4;
}

static void
fill (SafeguardDecisionTable *table)
{
  SafeguardEngine *engine = &table->engine;
  guint next = 0;

  engine->real = g_new0 (guint64, engine->n_words + 1);
  engine->row_of = g_new0 (guint32, engine->n_terms + 1);
  engine->end_of = g_new0 (guint32, engine->n_terms + 1);
  engine->values = g_new0 (SafeguardValueTables,
                           safeguard_vocabulary_get_n_value_words (table->vocabulary) + 1);
  if (asks_little (table))
    engine->few = g_array_new (FALSE, FALSE, sizeof (SafeguardFlagLiteral));
  else
    {
      flag_tables_init (&engine->absent, engine);
      flag_tables_init (&engine->present, engine);
      flag_tables_init (&engine->unknown, engine);
    }

  for (guint i = 0; i < table->n_rows; i++)
    next = lay_out (table, i, table->terms[i].maybe, next);
  for (guint i = 0; i < table->n_rows; i++)
    if (table->rows[i].gap != NULL)
      next = lay_out (table, i, table->terms[i].sure, next);
}

void
safeguard_engine_fill (const SafeguardDecisionTable *table)
{
  SafeguardDecisionTable *writable = (SafeguardDecisionTable *)table;

  if (!g_once_init_enter (&writable->engine.is_filled))
    return;
  fill (writable);
  g_once_init_leave (&writable->engine.is_filled, TRUE);
}

void
safeguard_engine_clear (SafeguardEngine *engine)
{
  for (guint i = 0; i < engine->n_values; i++)
    {
      g_free (engine->values[i].cuts);
      g_free (engine->values[i].killed);
      g_free (engine->values[i].open);
    }
  g_free (engine->values);
  g_free (engine->real);
  g_free (engine->row_of);
  g_free (engine->end_of);
  g_free (engine->gapped);
  for (guint i = 0; engine->counted != NULL && i < engine->counted->len; i++)
    g_free (g_array_index (engine->counted, SafeguardCountedRow, i).flags);
  g_clear_pointer (&engine->counted, g_array_unref);
  g_clear_pointer (&engine->asked, g_array_unref);
  g_clear_pointer (&engine->few, g_array_unref);
  flag_tables_clear (&engine->absent);
  flag_tables_clear (&engine->present);
  flag_tables_clear (&engine->unknown);
}
