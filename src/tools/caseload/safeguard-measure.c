/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* One performance measure of a caseload, with the published figures to compare it with. */
#include "safeguard-caseload-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"

/* Every group's measure of one kind has a reference to the same scope. */
typedef struct
{
  SafeguardMeasureScope scope;
  char *counted;
} SharedScope;

static void
shared_scope_clear (gpointer self)
{
  g_free (((SharedScope *)self)->counted);
}

static void
shared_scope_release (SharedScope *self)
{
  g_atomic_rc_box_release_full (self, shared_scope_clear);
}

/**
 * SafeguardMeasure:
 *
 * A performance measure for a [class@Caseload], given as an exact numerator and denominator. If the
 * rules allow more than one way of counting, [method@Measure.get_readings] returns the
 * alternatives.
 *
 * A measure is immutable and may be shared between threads.
 *
 * Since: 1.1
 */
struct _SafeguardMeasure
{
  GObject parent_instance;

  const SafeguardMeasureEntry *entry;
  char *name;
  char *group;
  char *year;
  guint numerator, denominator, left_out;
  GListModel *readings;
  GListModel *figures; /* as published */
  SharedScope *scope;  /* NULL if the files show the whole measure */
};

G_DEFINE_FINAL_TYPE (SafeguardMeasure, safeguard_measure, G_TYPE_OBJECT)

static void
safeguard_measure_finalize (GObject *object)
{
  SafeguardMeasure *self = SAFEGUARD_MEASURE (object);

  g_free (self->name);
  g_free (self->group);
  g_free (self->year);
  g_clear_object (&self->readings);
  g_clear_object (&self->figures);
  g_clear_pointer (&self->scope, shared_scope_release);

  G_OBJECT_CLASS (safeguard_measure_parent_class)->finalize (object);
}

static void
safeguard_measure_class_init (SafeguardMeasureClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_measure_finalize;
}

static void
safeguard_measure_init (SafeguardMeasure *self)
{
  self->entry = &safeguard_measure_entries[0];
}

/* The published figures for the same measure. */
static GListModel *
list_figures (SafeguardMeasureKind kind, const GPtrArray *published)
{
  GPtrArray *figures = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree char *name = published != NULL ? safeguard_measure_name_published (kind) : NULL;

  for (guint i = 0; published != NULL && i < published->len; i++)
    {
      const SafeguardPublished *one = g_ptr_array_index (published, i);

      if (one->tally.denominators[kind] > 0)
        g_ptr_array_add (
            figures, safeguard_measure_new (kind, name, one->name, one->year, &one->tally, NULL));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_MEASURE, figures);
}

SafeguardMeasure *
safeguard_measure_new (SafeguardMeasureKind kind,
                       const char *name,
                       const char *group,
                       gint year,
                       const SafeguardTally *tally,
                       const GPtrArray *published)
{
  SafeguardMeasure *self = g_object_new (SAFEGUARD_TYPE_MEASURE, NULL);
  GPtrArray *readings = g_ptr_array_new_with_free_func (g_object_unref);

  self->entry = &safeguard_measure_entries[kind];
  self->name = g_strdup (name);
  self->group = g_strdup (group);
  self->year = safeguard_financial_year_to_text (year);
  self->numerator = tally->numerators[kind];
  self->denominator = tally->denominators[kind];
  self->left_out = tally->left_out[kind];
  for (guint i = kind + 1; !self->entry->is_reading && i < SAFEGUARD_MEASURE_N
                           && safeguard_measure_entries[i].is_reading;
       i++)
    g_ptr_array_add (readings, safeguard_measure_new ((SafeguardMeasureKind)i,
                                                      safeguard_measure_entries[i].name, group,
                                                      year, tally, NULL));
  self->readings = safeguard_list_new_take (SAFEGUARD_TYPE_MEASURE, readings);
  self->figures = list_figures (kind, published);

  return self;
}

void
safeguard_measures_set_scopes (GPtrArray *measures, const SafeguardCaseload *caseload)
{
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      const SafeguardMeasureEntry *entry = &safeguard_measure_entries[kind];
      SafeguardMeasureScope scope = safeguard_caseload_find_scope (caseload, kind);

      if (entry->is_reading || scope.status == SAFEGUARD_SCOPE_KNOWN
          || scope.status == SAFEGUARD_SCOPE_NOT_KNOWN)
        continue;

      SharedScope *shared = g_atomic_rc_box_new (SharedScope);

      *shared = (SharedScope){scope, g_strdup_printf ("%s, but %s", entry->of, scope.reason)};
      for (guint i = 0; i < measures->len; i++)
        if (SAFEGUARD_MEASURE (measures->pdata[i])->entry == entry)
          SAFEGUARD_MEASURE (measures->pdata[i])->scope = g_atomic_rc_box_acquire (shared);
      shared_scope_release (shared);
    }
}

const SafeguardMeasureScope *
safeguard_measure_peek_scope (SafeguardMeasure *self)
{
  static const SafeguardMeasureScope known = {SAFEGUARD_SCOPE_KNOWN};

  return self->scope != NULL ? &self->scope->scope : &known;
}

/**
 * safeguard_measure_get_id:
 * @self: a measure
 *
 * Gets the measure's id, which does not change between versions.
 *
 * Returns: (transfer none): the id, such as "assessments-in-45-days"
 *
 * Since: 1.1
 */
const char *
safeguard_measure_get_id (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), NULL);

  return self->entry->id;
}

/**
 * safeguard_measure_get_name:
 * @self: a measure
 *
 * Gets the measure's display name, with the time limit that it was counted to, if it has one. For
 * an alternative reading, the name describes the counting method.
 *
 * Returns: (transfer none): the name
 *
 * Since: 1.1
 */
const char *
safeguard_measure_get_name (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), NULL);

  return self->name != NULL ? self->name : self->entry->name;
}

/**
 * safeguard_measure_get_counted:
 * @self: a measure
 *
 * Gets a description of the denominator. If the files cover only part of the period, or do not
 * reach back far enough for the measure, the description says so and gives the dates.
 *
 * Returns: (transfer none) (nullable): the description, or %NULL for an alternative reading, which
 *   has the same denominator as its measure
 *
 * Since: 1.1
 */
const char *
safeguard_measure_get_counted (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), NULL);

  return self->scope != NULL ? self->scope->counted : self->entry->of;
}

/**
 * safeguard_measure_get_group:
 * @self: a measure
 *
 * Gets the group of children that the measure covers, if the caseload was read with a column to
 * group by.
 *
 * Returns: (transfer none) (nullable): the value in that column, or %NULL if the measure covers all
 *   children
 *
 * Since: 1.1
 */
const char *
safeguard_measure_get_group (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), NULL);

  return self->group;
}

/**
 * safeguard_measure_get_year:
 * @self: a measure
 *
 * Gets the financial year that the measure covers.
 *
 * Returns: (transfer none): the year, such as "2023-24"
 *
 * Since: 1.1
 */
const char *
safeguard_measure_get_year (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), NULL);

  return self->year;
}

/**
 * safeguard_measure_get_numerator:
 * @self: a measure
 *
 * Gets the number of items that meet the measure's condition, such as assessments completed on
 * time.
 *
 * Returns: the numerator
 *
 * Since: 1.1
 */
guint
safeguard_measure_get_numerator (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), 0);

  return self->numerator;
}

/**
 * safeguard_measure_get_denominator:
 * @self: a measure
 *
 * Gets the total number of items counted. [method@Measure.get_counted] describes them.
 *
 * Returns: the denominator
 *
 * Since: 1.1
 */
guint
safeguard_measure_get_denominator (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), 0);

  return self->denominator;
}

/**
 * safeguard_measure_get_left_out:
 * @self: a measure
 *
 * Gets the number of related items that the measure does not count. For example, a measure of
 * completed assessments leaves out those that are still open and overdue.
 *
 * Returns: the number of items left out
 *
 * Since: 1.2
 */
guint
safeguard_measure_get_left_out (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), 0);

  return self->left_out;
}

/**
 * safeguard_measure_get_left_out_reason:
 * @self: a measure
 *
 * Gets the reason why the items from [method@Measure.get_left_out] are not counted, as a phrase
 * that can follow "they are".
 *
 * Returns: (transfer none) (nullable): the reason, such as "overdue", or %NULL if nothing is left
 *   out
 *
 * Since: 1.2
 */
const char *
safeguard_measure_get_left_out_reason (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), NULL);

  return self->left_out > 0 ? self->entry->without : NULL;
}

/**
 * safeguard_measure_is_published:
 * @self: a measure
 *
 * Checks whether the Department for Education publishes a figure that is counted in the same way.
 * Other measures are defined by libsafeguard.
 *
 * Returns: %TRUE if there is a published figure to compare it with
 *
 * Since: 1.1
 */
gboolean
safeguard_measure_is_published (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self), FALSE);

  return self->entry->published;
}

/**
 * safeguard_measure_get_readings:
 * @self: a measure
 *
 * Gets the same measure calculated by each alternative method that the rules allow.
 *
 * Returns: (transfer none): a list of [class@Measure], which is empty if there is only one method
 *
 * Since: 1.1
 */
GListModel *
safeguard_measure_get_readings (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self) && self->readings != NULL, NULL);

  return self->readings;
}

/**
 * safeguard_measure_get_published_figures:
 * @self: a measure
 *
 * Gets the Department for Education's published figures for this measure, for the local authority
 * (if known) and for England.
 *
 * The figures are for the same year, or for the latest earlier year included in the library.
 * [method@Measure.get_group] gives the area that each figure covers. The sources are "Children in
 * need" and "Children looked after in England", under the Open Government Licence v3.0.
 *
 * Returns: (transfer none): a list of [class@Measure], which is empty if the measure is for a group
 *   or has no published figures
 *
 * Since: 1.1
 */
GListModel *
safeguard_measure_get_published_figures (SafeguardMeasure *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_MEASURE (self) && self->figures != NULL, NULL);

  return self->figures;
}
