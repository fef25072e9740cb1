/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-alike-private.h"
#include "safeguard-counted-private.h"
#include "safeguard-explain-private.h"
#include "safeguard-table-inside-private.h"
#include "safeguard-ways-private.h"

#include <string.h>

/* The fewest facts to change so that a rank prevails: iterative deepening over the number of
 * changes. At each step something stands in the way, and every way to remove it is tried: no row of
 * the rank is yes: one of their terms must be met, all of it; a row that leads elsewhere is: a term
 * of it must be broken, by one of its facts. No fact is changed twice, so each solution is a set of
 * changes and none of the fewest is missed: whichever of them it is, one of the ways tried at each
 * step belongs to it.
 *
 * Of facts that could change places only the first is tried. What is found stands for every way
 * that is the same but for which of them are changed; safeguard_ways_write_out() tells them all. */

#define MAX_FOUND 1024
#define NODE_BUDGET 400000

typedef struct
{
  const SafeguardDecisionTable *table;
  gint32 rank;
  const guint *alike; /* see safeguard_table_list_alike() */
  guint64 *domains;
  gboolean *changed;
  SafeguardStep *steps; /* the changes on the way here: at most one a fact */
  guint n_steps;
  GPtrArray *found; /* as for safeguard_ways_write_out() */
  GHashTable *seen; /* the same, as a set; NULL while there is at most one */
  gint64 budget;
  gboolean cut; /* the limit on changes ended some branch */
  SafeguardMatch *match;
} Changer;

static void deepen (Changer *changer, guint left);

static void
change (Changer *changer, guint32 fact, guint64 cell)
{
  changer->steps[changer->n_steps++] = (SafeguardStep){fact, cell};
  changer->changed[fact] = TRUE;
  changer->domains[fact] = cell;
}

static void
change_back (Changer *changer, guint64 before)
{
  guint32 fact = changer->steps[--changer->n_steps].fact;

  changer->changed[fact] = FALSE;
  changer->domains[fact] = before;
}

static gboolean
is_new (Changer *changer, GArray *way)
{
  if (changer->found->len == 0)
    return TRUE;
  if (changer->seen == NULL)
    {
      changer->seen = g_hash_table_new (safeguard_way_hash, safeguard_way_equal);
      g_hash_table_add (changer->seen, g_ptr_array_index (changer->found, 0));
    }

  return !g_hash_table_contains (changer->seen, way) && g_hash_table_add (changer->seen, way);
}

static void
record (Changer *changer)
{
  GArray *way = g_array_new (FALSE, FALSE, sizeof (SafeguardStep));

  g_array_append_vals (way, changer->steps, changer->n_steps);
  for (guint i = 0; i < way->len; i++)
    g_array_index (way, SafeguardStep, i).fact = changer->alike[changer->steps[i].fact];
  safeguard_way_sort (way);
  if (is_new (changer, way))
    g_ptr_array_add (changer->found, way);
  else
    g_array_unref (way);
}

/* Whether what is known leaves the literal in at least that state. */
static gboolean
literal_reaches (const Changer *changer, const SafeguardLiteral *literal, SafeguardTermState least)
{
  guint64 domain = changer->domains[literal->fact];

  return least == SAFEGUARD_TERM_SATISFIED ? (domain & ~literal->cells) == 0
                                           : (domain & literal->cells) != 0;
}

static gboolean
is_done (const Changer *changer)
{
  return changer->budget <= 0 || changer->found->len >= MAX_FOUND;
}

static gboolean
has_repeated (const GPtrArray *literals)
{
  g_autoptr (GHashTable) facts = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < literals->len; i++)
    if (!g_hash_table_add (
            facts, GUINT_TO_POINTER (((SafeguardLiteral *)g_ptr_array_index (literals, i))->fact)))
      return TRUE;

  return FALSE;
}

/* Whether two facts that are not changed yet could change places, and are asked alike. */
static gboolean
is_like (const Changer *changer, const SafeguardLiteral *a, const SafeguardLiteral *b)
{
  return changer->alike[a->fact] == changer->alike[b->fact] && a->cells == b->cells;
}

/* What a counted term asks, and where it is to be brought. */
typedef struct
{
  const SafeguardTerm *term;
  SafeguardTermState least;
  GPtrArray *literals;
  gboolean repeated; /* one change may meet several literals */
} Goal;

/* Literals of facts that are alike stand together, so that their changes come in one order. */
static int
compare_likeness (gconstpointer a, gconstpointer b, gpointer data)
{
  const SafeguardLiteral *one = *(const SafeguardLiteral *const *)a;
  const SafeguardLiteral *two = *(const SafeguardLiteral *const *)b;
  const guint *alike = data;

  if (alike[one->fact] != alike[two->fact])
    return alike[one->fact] < alike[two->fact] ? -1 : 1;

  return one->cells < two->cells ? -1 : one->cells > two->cells;
}

/* Whether a change of its fact could bring the literal to where it is not yet. */
static gboolean
is_left (const Changer *changer, const Goal *goal, guint at)
{
  const SafeguardLiteral *literal = g_ptr_array_index (goal->literals, at);

  return !changer->changed[literal->fact] && !literal_reaches (changer, literal, goal->least);
}

static guint
count_left (const Changer *changer, const Goal *goal, guint from)
{
  guint n = 0;

  for (guint i = from; i < goal->literals->len; i++)
    n += is_left (changer, goal, i) ? 1 : 0;

  return n;
}

/* Brings a counted term to at least that state, in every way that takes at most @left changes. The
 * literals are changed in their order, so that no way is tried twice. */
static void
reach (Changer *changer, const Goal *goal, guint next, guint left)
{
  guint missing = safeguard_term_count_missing (goal->term, changer->domains, goal->least);
  const SafeguardLiteral *tried = NULL;
  guint n_left;

  if (missing == 0)
    {
      deepen (changer, left);
      return;
    }
  if (goal->repeated)
    missing = MIN (missing, 1);
  changer->cut = changer->cut || missing > left;

  n_left = missing <= left ? count_left (changer, goal, next) : 0;
  for (guint i = next; n_left >= missing && !is_done (changer); i++)
    {
      const SafeguardLiteral *literal = g_ptr_array_index (goal->literals, i);
      guint64 before = changer->domains[literal->fact];

      if (!is_left (changer, goal, i))
        continue;
      n_left--;
      if (tried != NULL && is_like (changer, tried, literal))
        continue;
      tried = literal;
      for (guint64 cells = literal->cells; cells != 0; cells &= cells - 1)
        {
          changer->budget--;
          change (changer, literal->fact, cells & -cells);
          reach (changer, goal, i + 1, left - 1);
          change_back (changer, before);
        }
    }
}

static void
meet_counted (Changer *changer, const SafeguardTerm *term, SafeguardTermState least, guint left)
{
  g_autoptr (GPtrArray) literals = g_ptr_array_new ();
  Goal goal = {term, least, literals, FALSE};

  if (safeguard_term_is_never (term))
    return;
  safeguard_term_list_literals (term, literals);
  g_ptr_array_sort_with_data (literals, compare_likeness, (gpointer)changer->alike);
  goal.repeated = has_repeated (literals);
  reach (changer, &goal, 0, left);
}

/* Brings the term from its literal @next on to at least that state, in every way that takes at most
 * @left changes. */
static void
meet (Changer *changer, const SafeguardTerm *term, SafeguardTermState least, guint next, guint left)
{
  if (!safeguard_term_is_plain (term))
    {
      meet_counted (changer, term, least, left);
      return;
    }
  while (next < term->n_literals && literal_reaches (changer, &term->literals[next], least))
    next++;
  if (next == term->n_literals)
    {
      deepen (changer, left);
      return;
    }

  const SafeguardLiteral *literal = &term->literals[next];
  guint64 before = changer->domains[literal->fact];

  if (changer->changed[literal->fact])
    return;
  if (left == 0)
    {
      changer->cut = TRUE;
      return;
    }
  for (guint64 cells = literal->cells; cells != 0; cells &= cells - 1)
    {
      change (changer, literal->fact, cells & -cells);
      meet (changer, term, least, next + 1, left - 1);
      change_back (changer, before);
    }
}

/* Makes a row of the rank yes that stands before @end. */
static void
make_yes (Changer *changer, guint end, guint left)
{
  const SafeguardDecisionTable *table = changer->table;

  for (guint row = 0; row < end; row++)
    {
      const SafeguardTerms *sure = table->terms[row].sure;

      if (table->rows[row].rank != changer->rank)
        continue;
      for (guint i = 0; i < sure->len; i++)
        meet (changer, g_ptr_array_index (sure, i), SAFEGUARD_TERM_SATISFIED, 0, left);
    }
}

/* Whether a fact like that of the literal, and before it in the term, was changed in its stead. */
static gboolean
is_tried (const Changer *changer, const SafeguardTerm *term, guint at)
{
  for (guint i = 0; i < at; i++)
    if (!changer->changed[term->literals[i].fact]
        && is_like (changer, &term->literals[i], &term->literals[at]))
      return TRUE;

  return FALSE;
}

/* The term, which is in at least that state, must not be: some fact of it is changed to where it
 * cannot hold. */
static void
break_term (Changer *changer, const SafeguardTerm *term, SafeguardTermState least, guint left)
{
  if (!safeguard_term_is_plain (term))
    {
      g_autofree SafeguardTerm *outside = safeguard_term_negate (changer->table->partition, term);

      meet_counted (changer, outside,
                    least == SAFEGUARD_TERM_OPEN ? SAFEGUARD_TERM_SATISFIED : SAFEGUARD_TERM_OPEN,
                    left);
      return;
    }
  for (guint i = 0; i < term->n_literals; i++)
    {
      guint32 fact = term->literals[i].fact;
      guint64 before = changer->domains[fact];
      guint64 cells = changer->table->partition->facts[fact].full & ~term->literals[i].cells;

      if (changer->changed[fact] || is_tried (changer, term, i))
        continue;
      if (left == 0)
        {
          changer->cut = TRUE;
          return;
        }
      for (; cells != 0; cells &= cells - 1)
        {
          change (changer, fact, cells & -cells);
          deepen (changer, left - 1);
          change_back (changer, before);
        }
    }
}

/* The first term that is at least in that state. */
static const SafeguardTerm *
find_term (const Changer *changer, const SafeguardTerms *terms, SafeguardTermState least)
{
  for (guint i = 0; i < terms->len; i++)
    if (safeguard_term_get_state (g_ptr_array_index (terms, i), changer->domains) >= least)
      return g_ptr_array_index (terms, i);

  return NULL;
}

/* Where the highest is picked: nothing above may be yes or disputed. */
static void
lower_higher (Changer *changer, guint left)
{
  const SafeguardDecisionTable *table = changer->table;

  for (guint row = 0; row < table->n_rows && table->rows[row].rank > changer->rank; row++)
    {
      const SafeguardRowTerms *terms = &table->terms[row];
      SafeguardRowState state = safeguard_row_terms_get_state (terms, changer->domains);

      if (state == SAFEGUARD_ROW_STATE_YES)
        break_term (changer, find_term (changer, terms->sure, SAFEGUARD_TERM_SATISFIED),
                    SAFEGUARD_TERM_SATISFIED, left);
      if (state == SAFEGUARD_ROW_STATE_DISPUTED)
        {
          break_term (changer, find_term (changer, terms->maybe, SAFEGUARD_TERM_SATISFIED),
                      SAFEGUARD_TERM_SATISFIED, left);
          /* A dispute also ends when the reading that says no no longer surely does. */
          for (guint i = 0; i < terms->sure->len; i++)
            meet (changer, g_ptr_array_index (terms->sure, i), SAFEGUARD_TERM_OPEN, 0, left);
        }
      if (state == SAFEGUARD_ROW_STATE_YES || state == SAFEGUARD_ROW_STATE_DISPUTED)
        return;
    }
}

/* Where the first is picked: the first row that may lead elsewhere must not be able to fire, or a
 * row of the rank must come before it. */
static void
clear_first (Changer *changer, guint left)
{
  const SafeguardDecisionTable *table = changer->table;

  for (guint row = 0; row < table->n_rows; row++)
    {
      const SafeguardTerm *obstacle;

      if (table->rows[row].rank == changer->rank)
        continue;
      obstacle = find_term (changer, table->terms[row].maybe, SAFEGUARD_TERM_OPEN);
      if (obstacle == NULL)
        continue;
      make_yes (changer, row, left);
      break_term (changer, obstacle, SAFEGUARD_TERM_OPEN, left);
      return;
    }
}

/* Where only one may fire: of two rows that can, one must not be able to. If both are of the rank
 * it may be either. */
static void
clear_others (Changer *changer, guint yes, guint left)
{
  const SafeguardDecisionTable *table = changer->table;

  for (guint row = 0; row < table->n_rows; row++)
    {
      const SafeguardTerm *obstacle
          = find_term (changer, table->terms[row].maybe, SAFEGUARD_TERM_OPEN);

      if (row == yes || obstacle == NULL)
        continue;
      break_term (changer, obstacle, SAFEGUARD_TERM_OPEN, left);
      if (table->rows[row].rank == changer->rank)
        break_term (changer, find_term (changer, table->terms[yes].maybe, SAFEGUARD_TERM_SATISFIED),
                    SAFEGUARD_TERM_OPEN, left);
      return;
    }
}

/* The first row of the rank that is yes, or -1. */
static gint
find_yes (const Changer *changer)
{
  for (guint row = 0; row < changer->table->n_rows; row++)
    if (changer->table->rows[row].rank == changer->rank
        && safeguard_match_get_state (changer->match, row) == SAFEGUARD_ROW_STATE_YES)
      return (gint)row;

  return -1;
}

/* How the table stands with the changes so far. */
typedef struct
{
  gboolean prevails; /* the rank */
  gint yes;          /* as find_yes() */
} Standing;

/* If the highest is picked, lower rows do not matter. Higher ones matter once the rank is met. */
static Standing
judge_highest (const Changer *changer)
{
  const SafeguardDecisionTable *table = changer->table;
  Standing standing = {FALSE, -1};

  for (guint row = 0; standing.yes < 0 && row < table->n_rows; row++)
    if (table->rows[row].rank == changer->rank
        && safeguard_terms_get_state (table->terms[row].sure, changer->domains)
               == SAFEGUARD_TERM_SATISFIED)
      standing = (Standing){TRUE, (gint)row};
  for (guint row = 0; standing.prevails && table->rows[row].rank > changer->rank; row++)
    {
      SafeguardRowState state
          = safeguard_row_terms_get_state (&table->terms[row], changer->domains);

      standing.prevails = state == SAFEGUARD_ROW_STATE_NO || state == SAFEGUARD_ROW_STATE_OPEN;
    }

  return standing;
}

static Standing
judge (Changer *changer)
{
  const SafeguardDecisionTable *table = changer->table;
  SafeguardVerdict verdict;

  if (table->pick == SAFEGUARD_PICK_HIGHEST)
    return judge_highest (changer);
  safeguard_table_judge (table, table->terms, changer->domains, changer->match);
  verdict = safeguard_table_get_verdict (table, changer->match);

  return (Standing){verdict.outcome == SAFEGUARD_OUTCOME_DECIDED && verdict.rank == changer->rank,
                    find_yes (changer)};
}

static void
go_on (Changer *changer, Standing standing, guint left)
{
  const SafeguardDecisionTable *table = changer->table;

  if (standing.prevails)
    record (changer);
  else if (standing.yes < 0)
    make_yes (changer, table->n_rows, left);
  else if (table->pick == SAFEGUARD_PICK_HIGHEST)
    lower_higher (changer, left);
  else if (table->pick == SAFEGUARD_PICK_FIRST)
    clear_first (changer, left);
  else
    clear_others (changer, (guint)standing.yes, left);
}

static void
deepen (Changer *changer, guint left)
{
  changer->budget--;
  if (!is_done (changer))
    go_on (changer, judge (changer), left);
}

static void
clear_change (gpointer data)
{
  SafeguardTableChange *done = data;

  g_free (done->from);
  g_free (done->to);
}

GArray *
safeguard_table_steps_new (void)
{
  GArray *steps = g_array_new (FALSE, TRUE, sizeof (SafeguardTableChange));

  g_array_set_clear_func (steps, clear_change);

  return steps;
}

static GArray *
describe (const SafeguardDecisionTable *self, const SafeguardFacts *facts, const GArray *steps)
{
  GArray *changes = g_array_set_size (safeguard_table_steps_new (), steps->len);

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardStep *step = &g_array_index (steps, SafeguardStep, i);
      SafeguardTableChange done = {step->fact};

      done.from = safeguard_facts_get_text (facts, step->fact);
      done.to = safeguard_partition_get_text (self->partition, step->fact, step->cells);
      done.cells = step->cells;
      done.example = safeguard_partition_get_example (self->partition, step->fact,
                                                      (guint)__builtin_ctzll (step->cells));
      g_array_index (changes, SafeguardTableChange, i) = done;
    }

  return changes;
}

static SafeguardSmallestChanges *
report (Changer *changer, const SafeguardFacts *facts)
{
  SafeguardSmallestChanges *changes = g_new0 (SafeguardSmallestChanges, 1);
  gboolean complete;
  g_autoptr (GPtrArray) ways = safeguard_ways_write_out (
      changer->found, changer->alike, changer->table->partition->n_facts, &complete);

  changes->exact = changer->budget > 0 || changer->found->len > 0;
  changes->complete = complete && changer->budget > 0 && changer->found->len < MAX_FOUND
                      && ways->len <= SAFEGUARD_MAX_CHANGES;
  changes->changes = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);
  for (guint i = 0; i < MIN (ways->len, SAFEGUARD_MAX_CHANGES); i++)
    g_ptr_array_add (changes->changes,
                     describe (changer->table, facts, g_ptr_array_index (ways, i)));

  return changes;
}

void
safeguard_smallest_changes_free (SafeguardSmallestChanges *self)
{
  if (self == NULL)
    return;

  g_ptr_array_unref (self->changes);
  g_free (self);
}

SafeguardSmallestChanges *
safeguard_table_smallest_changes (const SafeguardDecisionTable *self,
                                  const SafeguardFacts *facts,
                                  gint32 rank)
{
  g_autofree guint64 *domains = safeguard_partition_get_domains (self->partition, facts);
  g_autofree guint *alike = safeguard_table_list_alike (self, domains);
  g_autofree gboolean *changed = g_new0 (gboolean, self->partition->n_facts + 1);
  SafeguardMatch *match = g_alloca (safeguard_table_get_match_size (self));
  g_autofree SafeguardStep *steps = NULL;
  g_autoptr (GPtrArray) found = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);
  Changer changer
      = {self, rank, alike, domains, changed, steps, 0, found, NULL, NODE_BUDGET, TRUE, match};
  Standing at_first = judge (&changer);

  for (guint limit = 0; changer.cut && found->len == 0 && --changer.budget > 0; limit++)
    {
      changer.steps = steps = g_renew (SafeguardStep, steps, limit);
      changer.cut = FALSE;
      go_on (&changer, at_first, limit);
    }
  g_clear_pointer (&changer.seen, g_hash_table_unref);

  return report (&changer, facts);
}
