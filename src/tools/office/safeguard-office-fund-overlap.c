/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts money once when it is in more than one source.
 *
 * A budget sheet usually summarises the money in the ledger, so the two must not be added up. */
#include "safeguard-office-budget-private.h"

#include "safeguard-funding-private.h"
#include "safeguard-ledger-private.h"

#include <string.h>

static const char *const parts[] = {
    [SAFEGUARD_PART_SPENT] = "spending",
    [SAFEGUARD_PART_RECEIVED] = "income",
    [SAFEGUARD_PART_BROUGHT_FORWARD] = "opening balance",
};

/* One source's opening balance, income or spending in one year. */
typedef struct
{
  const SafeguardFundSource *source;
  guint year, part;
  gint64 pence, contributed;
  gboolean names_contributors;
  GArray *positions; /* of its entries */
  GHashTable *names;
  gboolean is_removed;
} Share;

static void
clear_share (gpointer data)
{
  g_array_unref (((Share *)data)->positions);
  g_hash_table_unref (((Share *)data)->names);
}

static SafeguardYearEntry *
get_entry (SafeguardOffice *self, guint position)
{
  return &g_array_index (self->records->entries, SafeguardYearEntry, position);
}

static void
add_shares (SafeguardOffice *self, const SafeguardFundSource *source, GArray *shares)
{
  guint first = shares->len;

  for (guint i = source->first; i < source->end; i++)
    {
      const SafeguardYearEntry *entry = get_entry (self, i);
      const char *name = entry->party != NULL ? entry->party : entry->purpose;
      guint year = entry->day > SAFEGUARD_SOME_DAY
                       ? (guint)safeguard_day_number_get_financial_year (entry->day)
                       : self->records->year;
      guint part = entry->kind == SAFEGUARD_ENTRY_BROUGHT_FORWARD ? SAFEGUARD_PART_BROUGHT_FORWARD
                   : entry->kind == SAFEGUARD_ENTRY_SPENDING      ? SAFEGUARD_PART_SPENT
                                                                  : SAFEGUARD_PART_RECEIVED;
      guint k = first;

      while (k < shares->len
             && (g_array_index (shares, Share, k).year != year
                 || g_array_index (shares, Share, k).part != part))
        k++;
      if (k == shares->len)
        g_array_append_vals (shares,
                             &(Share){source, year, part,
                                      .positions = g_array_new (FALSE, FALSE, sizeof (guint)),
                                      .names = g_hash_table_new (NULL, NULL)},
                             1);

      Share *share = &g_array_index (shares, Share, k);

      g_array_append_val (share->positions, i);
      share->pence += entry->pence;
      share->contributed += entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION ? entry->pence : 0;
      if (name != NULL
          && g_hash_table_add (share->names, (gpointer)safeguard_office_key (self, name))
          && part == SAFEGUARD_PART_RECEIVED)
        share->names_contributors |= safeguard_office_names_contributor (self, name);
    }
}

static gboolean
share_a_name (const Share *a, const Share *b)
{
  GHashTableIter each;
  gpointer name;

  g_hash_table_iter_init (&each, a->names);
  while (g_hash_table_iter_next (&each, &name, NULL))
    if (g_hash_table_contains (b->names, name))
      return TRUE;

  return FALSE;
}

static gboolean
is_contributions_beside_other_income (const Share *a, const Share *b)
{
  return a->contributed == a->pence && b->contributed == 0 && !b->names_contributors;
}

static gboolean
may_overlap (const Share *a, const Share *b)
{
  const SafeguardOfficeTable *one = a->source->table, *other = b->source->table;

  if (a->is_removed || b->is_removed || a->year != b->year || a->part != b->part)
    return FALSE;
  if (a->pence == b->pence || share_a_name (a, b))
    return TRUE;

  return (one == NULL || other == NULL || one->sheet != other->sheet)
         && !is_contributions_beside_other_income (a, b)
         && !is_contributions_beside_other_income (b, a);
}

static SafeguardCellPlace
get_place (SafeguardOffice *self, const Share *share)
{
  return share->source->table != NULL
             ? safeguard_office_table_place (share->source->table, NULL)
             : get_entry (self, g_array_index (share->positions, guint, 0))->at;
}

static const char *
name_source (SafeguardOffice *self, const Share *share)
{
  SafeguardCellPlace at = get_place (self, share);

  if (share->source->name != NULL)
    return share->source->name;

  return share->source->table == NULL
             ? "the ledger"
             : safeguard_office_print (self, "'%s'", at.sheet != NULL ? at.sheet : at.file);
}

static void
ask_which (SafeguardOffice *self, const Share *kept, const Share *other, const char *subject)
{
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();
  g_autofree char *more = safeguard_pence_to_text (kept->pence);
  g_autofree char *less = safeguard_pence_to_text (other->pence);
  const char *const choices[][2] = {
      {safeguard_office_print (self, "use %s (%s)", name_source (self, kept), more),
       kept < other ? "first" : "second"},
      {safeguard_office_print (self, "use %s (%s)", name_source (self, other), less),
       kept < other ? "second" : "first"},
      {"add them together, because they are different money", "both"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (choices); i++)
    safeguard_office_add_answer (self, answers, choices[i][0], "money %s = %s", subject,
                                 choices[i][1]);

  SafeguardYearQuestion *question = safeguard_office_ask (
      self, get_place (self, other),
      safeguard_office_print (self,
                              "The %s is %s in %s and %s in %s. I used only the first. Which "
                              "should count?",
                              parts[kept->part], more, name_source (self, kept), less,
                              name_source (self, other)),
      answers);

  question->kind = "fund";
  question->is_about_values = TRUE;
  question->n_affected += other->positions->len;
  safeguard_question_add_parts (question, 1u << kept->part, kept->year);
}

/* The larger amount is usually the more complete or more recent one. */
static void
settle (SafeguardOffice *self, Share *first, Share *second)
{
  const char *subject
      = safeguard_office_print (self, "%s in %s and %s", parts[first->part],
                                safeguard_office_key (self, name_source (self, first)),
                                safeguard_office_key (self, name_source (self, second)));
  const char *mapped = safeguard_office_get_mapped (self, "money", subject);

  if (g_strcmp0 (mapped, "both") == 0)
    return;

  gboolean keeps_first
      = mapped != NULL ? strcmp (mapped, "first") == 0 : first->pence >= second->pence;
  Share *kept = keeps_first ? first : second, *other = keeps_first ? second : first;
  gboolean is_same = kept->pence == other->pence || kept->contributed == other->pence;

  other->is_removed = TRUE;
  safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS, get_place (self, other),
                           "the %s here is not added to the %s in %s, so that it counts once",
                           parts[kept->part], parts[kept->part], name_source (self, kept));
  if (mapped == NULL && !is_same)
    ask_which (self, kept, other, subject);
}

void
safeguard_office_remove_overlaps (SafeguardOffice *self, const GArray *sources)
{
  if (sources->len < 2)
    return;

  GArray *entries = self->records->entries;
  g_autoptr (GArray) shares = g_array_new (FALSE, FALSE, sizeof (Share));
  g_autofree gboolean *is_removed = g_new0 (gboolean, entries->len + 1);
  guint n_kept = 0;

  g_array_set_clear_func (shares, clear_share);
  SAFEGUARD_ARRAY_FOREACH (SafeguardFundSource, source, sources)
    add_shares (self, source, shares);
  SAFEGUARD_ARRAY_FOREACH (Share, second, shares)
    SAFEGUARD_ARRAY_FOREACH (Share, first, shares)
      if (first < second && may_overlap (first, second))
        settle (self, first, second);
  SAFEGUARD_ARRAY_FOREACH (Share, share, shares)
    for (guint i = 0; share->is_removed && i < share->positions->len; i++)
      is_removed[g_array_index (share->positions, guint, i)] = TRUE;
  for (guint i = 0; i < entries->len; i++)
    if (!is_removed[i])
      *get_entry (self, n_kept++) = *get_entry (self, i);
  g_array_set_size (entries, n_kept);
}
