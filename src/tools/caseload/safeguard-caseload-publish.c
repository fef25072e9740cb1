/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Suppresses measures for publication. Each is a table with a row for each group. The columns count
 * those that met the measure, those that did not, and those that only a related measure counts. So
 * the difference between two measures cannot reveal a small number either. */
#include "safeguard-caseload-publish-private.h"

#include "safeguard-caseload-scopes-private.h"
#include "safeguard-count-table-private.h"
#include "safeguard-json-strings-private.h"
#include "safeguard-office-vocabulary-private.h"
#include "safeguard-office-words-private.h"
#include "safeguard-json-private.h"
#include "safeguard-ledger-private.h"

enum
{
  HIT,
  MISSED,
  OTHERS,
  N_COLUMNS,
};

typedef struct
{
  const SafeguardCaseload *caseload;
  guint threshold;
  guint n_groups;                                   /* 1 if children are not grouped */
  SafeguardCountTable *tables[SAFEGUARD_MEASURE_N]; /* NULL: not counted */
  SafeguardMeasureKind
      wider[SAFEGUARD_MEASURE_N];        /* a measure that counts all its children and more */
  gboolean is_safe[SAFEGUARD_MEASURE_N]; /* its suppressed cells are all protected */
  SafeguardActivity activity;
} Publication;

static const SafeguardTally *
tally_of (const Publication *self, guint group)
{
  gboolean grouped = self->caseload->groups->len > 1;

  return &g_array_index (self->caseload->tallies, SafeguardTally, grouped ? group + 1 : group);
}

/* If any group has more children in the narrower measure, the two come from different files and are
 * not related. */
static gboolean
is_wider (const Publication *self, SafeguardMeasureKind kind, SafeguardMeasureKind wider)
{
  for (guint i = 0; i < self->n_groups; i++)
    if (tally_of (self, i)->denominators[wider] < tally_of (self, i)->denominators[kind])
      return FALSE;

  return TRUE;
}

static void
relate (Publication *self)
{
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    self->wider[i] = (SafeguardMeasureKind)i;
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_related); i++)
    if (is_wider (self, safeguard_measures_related[i][0], safeguard_measures_related[i][1]))
      self->wider[safeguard_measures_related[i][0]] = safeguard_measures_related[i][1];
}

static SafeguardCountTable *
make_table (const Publication *self, SafeguardMeasureKind kind)
{
  SafeguardCountTable *table = safeguard_count_table_new (self->n_groups, N_COLUMNS);

  for (guint i = 0; i < self->n_groups; i++)
    {
      const SafeguardTally *tally = tally_of (self, i);
      gint64 *row = &table->counts[safeguard_count_table_at (table, i, 0)];

      row[HIT] = tally->numerators[kind];
      row[MISSED] = (gint64)tally->denominators[kind] - tally->numerators[kind];
      row[OTHERS] = (gint64)tally->denominators[self->wider[kind]] - tally->denominators[kind];
    }
  safeguard_count_table_add_up (table);

  return table;
}

/* Suppresses a row in this measure and the related ones. Returns TRUE if anything changed. */
static gboolean
hide_row (Publication *self, SafeguardMeasureKind kind, guint row)
{
  gboolean changed = FALSE;

  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    {
      SafeguardCountTable *table = self->tables[i];

      for (guint j = 0; table != NULL && self->wider[i] == self->wider[kind] && j <= N_COLUMNS; j++)
        {
          guint cell = safeguard_count_table_at (table, row, j);

          if (table->counts[cell] == 0 || table->suppressed[cell])
            continue;
          table->suppressed[cell] = changed = TRUE;
          self->is_safe[i] = FALSE;
        }
    }

  return changed;
}

/* Suppresses each row of @kind whose denominator is close to that of @other. If they are equal, one
 * is suppressed only with the other. Returns TRUE if anything changed. */
static gboolean
hide_overlap (Publication *self, SafeguardMeasureKind kind, SafeguardMeasureKind other)
{
  const SafeguardCountTable *one = self->tables[kind], *two = self->tables[other];
  gboolean changed = FALSE;

  for (guint row = 0; one != NULL && two != NULL && row <= self->n_groups; row++)
    {
      guint first = safeguard_count_table_at (one, row, 0), total = first + N_COLUMNS;
      gint64 number = one->counts[total];
      gint64 difference = two->counts[first + HIT] + two->counts[first + MISSED] - number;
      gboolean is_hidden = one->suppressed[total] || two->suppressed[total];

      if (number == 0 || number + difference == 0)
        continue;
      if (difference == 0 && is_hidden)
        changed |= hide_row (self, other, row);
      if (difference == 0 ? is_hidden : ABS (difference) < self->threshold && !is_hidden)
        changed |= hide_row (self, kind, row);
    }

  return changed;
}

/* Suppression in one table can require more in another. Each round only adds to it, so the loop
 * ends. */
static void
suppress (Publication *self, guint threshold)
{
  gboolean changed = TRUE;

  while (changed)
    {
      changed = FALSE;
      for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
        if (self->tables[i] != NULL && !self->is_safe[i])
          {
            safeguard_count_table_suppress (self->tables[i], threshold);
            self->is_safe[i] = TRUE;
          }
      for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
        for (guint row = 0; self->tables[i] != NULL && row <= self->n_groups; row++)
          if (self->tables[i]
                  ->suppressed[safeguard_count_table_at (self->tables[i], row, N_COLUMNS)])
            changed |= hide_row (self, (SafeguardMeasureKind)i, row);
      for (guint i = G_N_ELEMENTS (safeguard_measures_alike); i-- > 0;)
        for (guint j = 0; j < G_N_ELEMENTS (safeguard_measures_alike); j++)
          if (safeguard_measures_overlap (i, j))
            changed |= hide_overlap (self, safeguard_measures_alike[i].measure,
                                     safeguard_measures_alike[j].measure);
    }
}

/* --- the activity */

/* The measures take priority. An activity total is suppressed if theirs is, or if it differs from
 * theirs by a small number. If a shared total is suppressed, no published numbers may add up to
 * it. */
static void
suppress_activity (Publication *self, guint threshold)
{
  const SafeguardCaseYear *days = &self->caseload->year;
  gboolean is_same[G_N_ELEMENTS (safeguard_measures_alike)] = {FALSE};

  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    {
      const SafeguardCountTable *table = self->tables[safeguard_measures_alike[i].measure];
      SafeguardActivityCount *count = &self->activity.now[safeguard_measures_alike[i].count];
      gint64 total = count->cells[SAFEGUARD_ACTIVITY_TOTAL];

      if (table == NULL || total == 0)
        continue;

      guint all = safeguard_count_table_at (table, self->n_groups, N_COLUMNS);

      is_same[i] = total == table->counts[all];
      count->suppressed[SAFEGUARD_ACTIVITY_TOTAL]
          |= is_same[i] ? table->suppressed[all] : ABS (total - table->counts[all]) < threshold;
    }
  safeguard_activity_suppress (
      &self->activity, days->from == safeguard_case_find_year_before (days->to + 1), threshold);
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    if (is_same[i]
        && self->activity.now[safeguard_measures_alike[i].count]
               .suppressed[SAFEGUARD_ACTIVITY_TOTAL])
      for (guint row = 0; row <= self->n_groups; row++)
        hide_row (self, safeguard_measures_alike[i].measure, row);
  /* The children looked after at any time are about those at the end plus those who ceased. */
  if (self->activity.now[SAFEGUARD_ACTIVITY_CARE_STARTED].suppressed[SAFEGUARD_ACTIVITY_TOTAL]
      || self->activity.now[SAFEGUARD_ACTIVITY_CARE_ENDED].suppressed[SAFEGUARD_ACTIVITY_TOTAL])
    for (guint row = 0; row <= self->n_groups; row++)
      {
        hide_row (self, SAFEGUARD_MEASURE_WENT_MISSING, row);
        hide_row (self, SAFEGUARD_MEASURE_WENT_AWAY, row);
      }
}

static void
take_kept_back (Publication *self, const SafeguardSuppressedFigures *kept)
{
  self->activity = kept->activity;
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    for (guint group = 0; self->tables[kind] != NULL && group < self->caseload->groups->len;
         group++)
      {
        SafeguardCountTable *table = self->tables[kind];
        guint first = safeguard_count_table_at (table, group == 0 ? self->n_groups : group - 1, 0);

        for (guint column = 0; column <= N_COLUMNS; column++)
          table->suppressed[first + column] = column == HIT
                                                  ? kept->groups[group].numerators[kind]
                                                  : kept->groups[group].denominators[kind];
      }
}

/* Nearly the same children went missing in the period and in the last 12 months. The difference
 * would show the few who have left care, so only the Department's measure is published. */
static gboolean
is_near_copy (const SafeguardCaseRows *rows, SafeguardMeasureKind kind)
{
  return (kind == SAFEGUARD_MEASURE_RECENTLY_MISSING
          && safeguard_care_has_form (rows, SAFEGUARD_CARE_MISSING, SAFEGUARD_CARE_EVERY))
         || (kind == SAFEGUARD_MEASURE_RECENTLY_AWAY
             && safeguard_care_has_form (rows, SAFEGUARD_CARE_AWAY, SAFEGUARD_CARE_EVERY));
}

static void
publication_init (Publication *self, const SafeguardCaseload *caseload, guint threshold)
{
  const SafeguardTally *all = &g_array_index (caseload->tallies, SafeguardTally, 0);

  *self = (Publication){
      .caseload = caseload, .threshold = threshold, .n_groups = MAX (caseload->groups->len - 1, 1)};
  relate (self);
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    if (!safeguard_measure_entries[i].is_reading && all->denominators[i] > 0
        && !is_near_copy (caseload->rows, i))
      self->tables[i] = make_table (self, (SafeguardMeasureKind)i);
  if (caseload->kept_back != NULL && caseload->kept_back->threshold == threshold)
    {
      take_kept_back (self, caseload->kept_back);
      return;
    }
  suppress (self, threshold);
  safeguard_activity_count (&self->activity, caseload);
  suppress_activity (self, threshold);
}

static void
publication_clear (Publication *self)
{
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    g_clear_pointer (&self->tables[i], safeguard_count_table_free);
}

GArray *
safeguard_caseload_list_activity (const SafeguardCaseload *self, guint threshold)
{
  Publication publication = {.caseload = self};

  if (threshold > 1)
    publication_init (&publication, self, threshold);
  else
    safeguard_activity_count (&publication.activity, self);
  publication_clear (&publication);

  return safeguard_activity_list (&publication.activity, self);
}

/* --- the Department for Education's figures */

static gboolean
is_small (const Publication *self, gint64 number)
{
  return number > 0 && number < self->threshold;
}

/* Whether a number for all children is suppressed in this measure or a related one. */
static gboolean
has_suppressed_total (const Publication *self, SafeguardMeasureKind kind)
{
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    {
      const SafeguardCountTable *table = self->tables[i];

      for (guint j = 0; table != NULL && self->wider[i] == self->wider[kind] && j <= N_COLUMNS; j++)
        if (table->suppressed[safeguard_count_table_at (table, self->n_groups, j)])
          return TRUE;
    }

  return FALSE;
}

/* Whether one of @counts that is close to the denominator of @kind is suppressed. */
static gboolean
has_suppressed_activity (const SafeguardActivityCount *counts, SafeguardMeasureKind kind)
{
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    if (safeguard_measures_alike[i].measure == kind
        && counts[safeguard_measures_alike[i].count].suppressed[SAFEGUARD_ACTIVITY_TOTAL])
      return TRUE;

  return FALSE;
}

/* The authority's figure counts the same children as the files. It is left out if a reader could
 * get a small or suppressed number from it, directly or by subtraction. */
static gboolean
can_show_authority (const Publication *self,
                    const SafeguardPublished *figures,
                    SafeguardMeasureKind kind)
{
  const SafeguardCaseYear *period = &self->caseload->year;
  gint first = safeguard_day_number_get_financial_year (period->from);
  gint64 hit = figures->tally.numerators[kind];
  gint64 missed = (gint64)figures->tally.denominators[kind] - hit;

  if (self->threshold <= 1)
    return TRUE;
  /* With several periods, the figure beside one could reveal a number in another. */
  if (is_small (self, hit) || is_small (self, missed) || self->caseload->kept_back != NULL)
    return FALSE;
  /* The activity also shows the year before the period, but nothing earlier. */
  if (figures->year < first - 1)
    return TRUE;
  /* Subtracting part of a year from the whole year would give the rest. */
  if (safeguard_day_number_get_financial_year (period->from - 1) == first
      || period->from != safeguard_case_find_year_before (period->to + 1))
    return FALSE;
  if (figures->year < first)
    return !has_suppressed_activity (self->activity.before, kind);

  return !has_suppressed_total (self, kind) && !has_suppressed_activity (self->activity.now, kind);
}

static void
add_comparisons (const Publication *self, SafeguardPublishedMeasure *measure)
{
  for (guint i = 0; i < SAFEGUARD_COMPARED_N; i++)
    {
      const SafeguardPublished *figures = safeguard_caseload_find_comparison (
          self->caseload, (SafeguardComparedArea)i, measure->kind);

      if (figures != NULL
          && (i != SAFEGUARD_COMPARED_AUTHORITY
              || can_show_authority (self, figures, measure->kind)))
        measure->comparisons[i] = figures;
    }
}

/* --- the rows */

static void
add_row (const Publication *self, SafeguardMeasureKind kind, guint row, GArray *rows)
{
  const SafeguardCountTable *table = self->tables[kind];
  const gint64 *counts = &table->counts[safeguard_count_table_at (table, row, 0)];
  const gboolean *hidden = &table->suppressed[safeguard_count_table_at (table, row, 0)];
  gboolean all = (!hidden[HIT] && !hidden[MISSED]) || (!hidden[OTHERS] && !hidden[N_COLUMNS]);
  gboolean of_group = row < self->n_groups && self->caseload->groups->len > 1;
  SafeguardPublishedMeasure measure = {
      .kind = kind,
      .group = of_group ? g_ptr_array_index (self->caseload->groups, row + 1) : NULL,
      .numerator = hidden[HIT] ? SAFEGUARD_ACTIVITY_SUPPRESSED : counts[HIT],
      .denominator = all ? counts[HIT] + counts[MISSED] : SAFEGUARD_ACTIVITY_SUPPRESSED,
  };

  if (!of_group)
    add_comparisons (self, &measure);
  if (counts[HIT] + counts[MISSED] != 0)
    g_array_append_val (rows, measure);
}

/* Any column may, unless its heading is known: "Team name" or "PrimaryNeedCode", but not "Team
 * manager". */
static gboolean
may_identify_people (const char *heading)
{
  g_autoptr (GString) words = g_string_new (NULL);

  for (const char *at = heading; *at != '\0'; at++)
    g_string_append_printf (
        words, at > heading && g_ascii_isupper (*at) && g_ascii_islower (at[-1]) ? " %c" : "%c",
        *at);

  return !safeguard_office_mentions ("group-column", words->str)
         || safeguard_office_mentions ("personal-column", words->str);
}

/* The groups whose names may be published. The name of a small group may be a family's surname or
 * address, so it has to be one that libsafeguard recognises. So has every name in a column of
 * people. A group of one child is never named. Returns NULL if there are no groups or nothing is
 * suppressed. (transfer container) */
static GHashTable *
find_public_groups (const SafeguardCaseload *caseload, guint threshold)
{
  if (caseload->groups->len <= 1 || threshold <= 1)
    return NULL;

  g_autoptr (GHashTable) sizes = g_hash_table_new (g_str_hash, g_str_equal);
  GHashTable *named = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean is_personal = may_identify_people (caseload->rows->by);

  for (guint32 i = 0; i < caseload->rows->ids->len; i++)
    {
      gpointer group = (gpointer)safeguard_caseload_get_group_of (caseload, i);
      guint size = GPOINTER_TO_UINT (g_hash_table_lookup (sizes, group)) + 1;

      g_hash_table_insert (sizes, group, GUINT_TO_POINTER (size));
      if ((size == 2 && safeguard_vocabulary_covers (SAFEGUARD_LABEL_CATEGORY, group))
          || (size == threshold && !is_personal))
        g_hash_table_add (named, group);
    }

  return named;
}

static const char *
describe_unnamed (const SafeguardCaseload *self, GHashTable *named)
{
  return named != NULL && g_hash_table_size (named) < self->groups->len - 1
             ? "Groups whose names could identify someone are not listed. Their children are in "
               "the totals."
             : NULL;
}

char *
safeguard_caseload_tell_unnamed (const SafeguardCaseload *self, guint threshold)
{
  g_autoptr (GHashTable) named = find_public_groups (self, threshold);

  return g_strdup (describe_unnamed (self, named));
}

/* All children first, then each group. */
static GArray *
list_measures (const Publication *self, GHashTable *named)
{
  gboolean grouped = self->caseload->groups->len > 1;
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (SafeguardPublishedMeasure));

  for (guint i = 0; i < (grouped ? self->n_groups + 1 : 1); i++)
    for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
      if (self->tables[kind] != NULL
          && (i == 0 || named == NULL
              || g_hash_table_contains (named, g_ptr_array_index (self->caseload->groups, i))))
        add_row (self, (SafeguardMeasureKind)kind, i == 0 ? self->n_groups : i - 1, rows);

  return rows;
}

GArray *
safeguard_caseload_list_published (const SafeguardCaseload *self, guint threshold)
{
  g_autoptr (GHashTable) named = find_public_groups (self, threshold);
  Publication publication;

  publication_init (&publication, self, threshold);

  GArray *rows = list_measures (&publication, named);

  publication_clear (&publication);

  return rows;
}

/* --- JSON */

static void
write_number (SafeguardJson *builder, const char *name, gint64 number)
{
  safeguard_json_set_name (builder, name);
  if (number != SAFEGUARD_ACTIVITY_SUPPRESSED)
    safeguard_json_put_integer (builder, number);
  else
    safeguard_json_put_null (builder);
}

/* The same members, in the same order, as in a caseload that is not for publication. */
static void
write_comparisons (const SafeguardPublishedMeasure *row, SafeguardJson *builder)
{
  static const SafeguardComparedArea listed[]
      = {SAFEGUARD_COMPARED_AUTHORITY, SAFEGUARD_COMPARED_ENGLAND};

  safeguard_json_begin_list (builder, "published_figures");
  for (guint i = 0; i < G_N_ELEMENTS (listed); i++)
    if (row->comparisons[listed[i]] != NULL)
      safeguard_published_write_figure (row->comparisons[listed[i]], row->kind, builder);
  safeguard_json_end_array (builder);
  safeguard_published_add_region_figure (row->comparisons[SAFEGUARD_COMPARED_REGION], row->kind,
                                         builder);
}

static void
write_measures (const Publication *self, GHashTable *named, SafeguardJson *builder)
{
  g_autoptr (GArray) rows = list_measures (self, named);

  safeguard_json_begin_list (builder, "measures");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardPublishedMeasure, row, rows)
    {
      SafeguardMeasureScope scope = safeguard_caseload_find_scope (self->caseload, row->kind);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", safeguard_measure_entries[row->kind].id);
      safeguard_json_add_text (builder, "name",
                               safeguard_caseload_get_measure_name (self->caseload, row->kind));
      safeguard_json_add_optional_text (builder, "group", row->group);
      write_number (builder, "numerator", row->numerator);
      write_number (builder, "denominator", row->denominator);
      safeguard_scope_write (&scope, builder);
      write_comparisons (row, builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_caseload_write_not_known (self->caseload, builder);
}

void
safeguard_caseload_write_published (const SafeguardCaseload *self,
                                    guint threshold,
                                    SafeguardJson *builder)
{
  g_autoptr (GPtrArray) uncovered = safeguard_caseload_list_uncovered (self);
  g_autoptr (GArray) activity = NULL;
  g_autoptr (GHashTable) named = find_public_groups (self, threshold);
  const char *unnamed = describe_unnamed (self, named);
  Publication publication;

  publication_init (&publication, self, threshold);
  activity = safeguard_activity_list (&publication.activity, self);
  safeguard_json_begin_object (builder);
  safeguard_json_add_day (builder, "from", self->year.from);
  safeguard_json_add_day (builder, "to", self->year.to);
  safeguard_json_add_integer (builder, "threshold", threshold);
  safeguard_json_add_strings (builder, "unknown", uncovered);
  write_measures (&publication, named, builder);
  if (self->published->len > 0)
    safeguard_json_add_text (builder, "published_by", SAFEGUARD_PUBLISHED_CREDIT);
  safeguard_json_add_optional_text (builder, "unnamed_groups", unnamed);
  safeguard_caseload_write_activity (self, activity, builder);
  safeguard_json_end_object (builder);
  publication_clear (&publication);
}

/**
 * safeguard_caseload_publish:
 * @self: a caseload
 * @threshold: the smallest number to publish, at least 1; the Department for Education uses 6
 *
 * Serialises the measures and activity as JSON for publication, with small numbers suppressed.
 *
 * Any number below @threshold, except 0, is replaced with null. So is any other number that would
 * reveal it, either through the totals or through two measures of the same children.
 *
 * Alternative readings are omitted, because the difference between two readings can reveal a small
 * number. Groups whose names could identify someone are also omitted.
 *
 * The Department's figures for England and the region are included. The authority's own figure is
 * included only if it cannot reveal a suppressed number.
 *
 * Returns: (transfer full): the JSON
 *
 * Since: 1.1
 */
char *
safeguard_caseload_publish (SafeguardCaseload *self, guint threshold)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (threshold >= 1, NULL);

  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_caseload_write_published (self, threshold, builder);

  return safeguard_json_to_text (builder);
}
