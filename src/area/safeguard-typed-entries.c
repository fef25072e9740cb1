/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The forms and tables of events whose fields a pack declares. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <math.h>

#include "safeguard-ids-private.h"
#include "safeguard-listing-table-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-typed-pounds-private.h"

static const struct
{
  SafeguardFieldType field;
  SafeguardColumnType column;
} types[] = {
    [SAFEGUARD_TYPED_TEXT] = {SAFEGUARD_FIELD_TEXT, SAFEGUARD_COLUMN_TEXT},
    [SAFEGUARD_TYPED_COUNT] = {SAFEGUARD_FIELD_INTEGER, SAFEGUARD_COLUMN_COUNT},
    [SAFEGUARD_TYPED_NUMBER] = {SAFEGUARD_FIELD_DECIMAL, SAFEGUARD_COLUMN_NUMBER},
    [SAFEGUARD_TYPED_MONEY] = {SAFEGUARD_FIELD_POUNDS, SAFEGUARD_COLUMN_PENCE},
    [SAFEGUARD_TYPED_DATE] = {SAFEGUARD_FIELD_DATE, SAFEGUARD_COLUMN_DAY},
    [SAFEGUARD_TYPED_CHOICE] = {SAFEGUARD_FIELD_CHOICE, SAFEGUARD_COLUMN_TEXT},
    [SAFEGUARD_TYPED_CHOICES] = {SAFEGUARD_FIELD_CHOICES, SAFEGUARD_COLUMN_TEXT},
    [SAFEGUARD_TYPED_YES_OR_NO] = {SAFEGUARD_FIELD_BOOLEAN, SAFEGUARD_COLUMN_BOOLEAN},
};

void
safeguard_fields_add_typed (SafeguardFields *fields, const SafeguardTypedEvent *type)
{
  for (guint i = 0; type != NULL && i < type->n_fields; i++)
    {
      const SafeguardTypedField *typed = &type->fields[i];

      if (safeguard_fields_find (fields, typed->id) != NULL)
        continue;

      g_autofree char *title = g_strconcat (
          typed->name, typed->type == SAFEGUARD_TYPED_MONEY ? ", in pounds" : "", NULL);
      SafeguardField *field
          = safeguard_fields_add (fields, typed->id, title, types[typed->type].field);

      field->description = g_strdup (typed->help);
      field->is_required = typed->is_required;
      field->is_topic = typed->is_topic;
      field->min = typed->min;
      field->max = typed->max;
      SAFEGUARD_NODE_FOREACH (choice, typed->choices)
        safeguard_field_add_choice (field, choice->key, choice->text);
    }
}

/* --- stored values, which may be older than their field */

gboolean
safeguard_event_has_choice (SafeguardEvent *event,
                            const SafeguardTypedField *field,
                            const char *choice)
{
  const SafeguardNode *value = safeguard_event_peek_field (event, field->id);

  if (value == NULL || value->kind == SAFEGUARD_NODE_SCALAR)
    return value != NULL && g_str_equal (value->text, choice);
  if (field->type == SAFEGUARD_TYPED_CHOICE && value->n_children > 1)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (item, value)
    if (g_strcmp0 (item->text, choice) == 0)
      return TRUE;

  return FALSE;
}

static gboolean
read_number (const SafeguardTypedField *field, const char *text, double *number)
{
  if (field->type == SAFEGUARD_TYPED_YES_OR_NO)
    {
      *number = safeguard_word_to_answer (text);
      return *number >= 0;
    }
  if (field->type == SAFEGUARD_TYPED_DATE)
    {
      SafeguardMoment moment = SAFEGUARD_MOMENT_NONE;
      gboolean is_date = safeguard_field_read_date (field->id, text, &moment, NULL);

      *number = moment.day;
      return is_date;
    }
  if (!safeguard_decimal_parse (text, number) || *number < (double)field->min
      || *number > (double)field->max)
    return FALSE;
  if (field->type == SAFEGUARD_TYPED_MONEY)
    *number = round (*number * 100);

  return field->type != SAFEGUARD_TYPED_COUNT || *number == floor (*number);
}

/* This and put_value() return whether the value fits @field. */
static gboolean
append_text (GString *text, const SafeguardTypedField *field, const SafeguardNode *value)
{
  gboolean fits = field->type != SAFEGUARD_TYPED_CHOICE || value->n_children <= 1;

  SAFEGUARD_NODE_FOREACH (item, value)
    fits &= append_text (text, field, item);
  if (value->kind != SAFEGUARD_NODE_SCALAR)
    return fits;

  const char *name = safeguard_node_say (field->choices, value->text);

  g_string_append_printf (text, "%s%s", text->len > 0 ? "; " : "",
                          name != NULL ? name : value->text);

  return name != NULL || field->type == SAFEGUARD_TYPED_TEXT;
}

static gboolean
put_value (SafeguardListing *table, const SafeguardTypedField *field, const SafeguardNode *value)
{
  double number;

  if (value != NULL && value->kind == SAFEGUARD_NODE_SCALAR
      && types[field->type].column != SAFEGUARD_COLUMN_TEXT
      && read_number (field, value->text, &number))
    {
      safeguard_listing_put_number (table, TRUE, number);
      return TRUE;
    }

  g_autoptr (GString) text = g_string_new (NULL);
  gboolean fits = value == NULL || append_text (text, field, value);

  safeguard_listing_put_text (table, text->len > 0 ? text->str : NULL);

  return fits;
}

/* --- a result's entries */

static void
free_entries (gpointer data)
{
  SafeguardTypedEntries *self = data;

  g_ptr_array_unref (self->events);
  safeguard_listing_free (self->table);
  g_free (self);
}

static SafeguardListing *
new_table (const SafeguardTypedEvent *type, const char *id, const char *title)
{
  g_autofree SafeguardListingColumn *columns = g_new0 (SafeguardListingColumn, type->n_fields + 2);
  g_auto (GStrv) ids = g_new0 (char *, type->n_fields + 1);

  columns[0] = (SafeguardListingColumn){"at", "Date", SAFEGUARD_COLUMN_DAY};
  for (guint i = 0; i < type->n_fields; i++)
    {
      const SafeguardTypedField *field = &type->fields[i];

      ids[i] = g_strdelimit (g_strdup (field->id), "-", '_');
      columns[i + 1] = (SafeguardListingColumn){ids[i], field->name, types[field->type].column};
    }

  return safeguard_listing_new (id, title, columns);
}

SafeguardListing *
safeguard_typed_entries_make_table (const SafeguardTypedEvent *type,
                                    const char *id,
                                    const char *title,
                                    const GPtrArray *events)
{
  SafeguardListing *table = new_table (type, id, title);

  for (guint row = 0; row < events->len; row++)
    {
      safeguard_listing_put_day (table, safeguard_event_peek_moment (events->pdata[row])->day);
      for (guint i = 0; i < type->n_fields; i++)
        put_value (table, &type->fields[i],
                   safeguard_event_peek_field (events->pdata[row], type->fields[i].id));
    }

  return table;
}

static void
add_row (SafeguardResult *result, const SafeguardTypedEntries *self, SafeguardEvent *event)
{
  safeguard_listing_put_day (self->table, safeguard_event_peek_moment (event)->day);
  for (guint i = 0; i < self->type->n_fields; i++)
    {
      const SafeguardTypedField *field = &self->type->fields[i];

      if (put_value (self->table, field, safeguard_event_peek_field (event, field->id)))
        continue;

      g_autoptr (SafeguardPolicy) earlier = safeguard_result_find_earlier_policy (result, event);
      g_autofree char *date = safeguard_moment_to_text (safeguard_event_peek_moment (event));

      if (earlier == NULL)
        safeguard_result_take_warning (
            result,
            g_strdup_printf ("The field '%s' of the event '%s' on %s has a value that the rules "
                             "do not allow. It is left out of totals until you correct it.",
                             field->id, safeguard_event_get_event_type (event), date));
    }
}

/* The position of the field that has a number for @use in @row, or -1. */
static int
find_number (const SafeguardTypedEntries *self, guint row, SafeguardYearUse use, double *number)
{
  for (guint i = 0; i < self->type->n_fields; i++)
    if (self->type->fields[i].use == use)
      {
        SafeguardListingCell cell = safeguard_listing_read_cell (self->table, row, i + 1);

        *number = cell.number;
        return cell.has_number ? (int)i : -1;
      }

  return -1;
}

/* The report gives these as shares, so a part that exceeds its whole must be a typo. */
static void
check_shares (SafeguardResult *result, const SafeguardTypedEntries *self, guint row)
{
  static const SafeguardYearUse shares[][2] = {
      {SAFEGUARD_USE_AUDIT_GOOD, SAFEGUARD_USE_AUDIT_CASES},
      {SAFEGUARD_USE_COURSE_RESPONDED, SAFEGUARD_USE_COURSE_SURVEYED},
      {SAFEGUARD_USE_COURSE_CHANGED, SAFEGUARD_USE_COURSE_RESPONDED},
  };

  for (guint i = 0; i < G_N_ELEMENTS (shares); i++)
    {
      double n_part = 0, n_whole = 0;
      int part = find_number (self, row, shares[i][0], &n_part);
      int whole = find_number (self, row, shares[i][1], &n_whole);

      if (part >= 0 && whole >= 0 && n_part > n_whole)
        safeguard_result_take_warning (
            result,
            g_strdup_printf ("In entry %s, \"%s\" is more than \"%s\". Check both numbers.",
                             safeguard_event_get_id (self->events->pdata[row]),
                             self->type->fields[part].name, self->type->fields[whole].name));
    }
}

void
safeguard_typed_entries_read (SafeguardResult *result,
                              const SafeguardTypedEvent *type,
                              GPtrArray *events)
{
  SafeguardTypedEntries *self = g_new (SafeguardTypedEntries, 1);

  if (result->typed_entries == NULL)
    result->typed_entries = g_ptr_array_new_with_free_func (free_entries);
  *self = (SafeguardTypedEntries){type, events, new_table (type, type->id, type->title)};
  g_ptr_array_add (result->typed_entries, self);
  for (guint i = 0; i < events->len; i++)
    {
      add_row (result, self, events->pdata[i]);
      check_shares (result, self, i);
    }
}

/* The procedure ignores a repeat, and an act after closure, so the tables do too. */
static guint
count_used (const SafeguardProceedingRuling *ruling, guint act)
{
  const SafeguardProgress *progress = ruling->progress;
  guint n = progress->counts[act];

  for (guint i = 0; i < progress->remarks->len; i++)
    {
      const SafeguardRemark *remark = &g_array_index (progress->remarks, SafeguardRemark, i);

      if (remark->kind == SAFEGUARD_REMARK_AFTER_CLOSURE && remark->act == act)
        n -= MIN (n, remark->times);
    }

  return safeguard_procedure_get_act (ruling->procedure, act)->repeats ? n : MIN (n, 1);
}

/* The fields of `adds-to` are read before the process is evaluated, so they have every entry. */
static void
drop_unused_additions (SafeguardResult *result, const SafeguardProceedingRuling *ruling)
{
  const GPtrArray *all = result->typed_entries;

  for (guint i = 0; all != NULL && i < all->len; i++)
    {
      SafeguardTypedEntries *self = all->pdata[i];
      const SafeguardTypedEvent *type = self->type;
      int act = result->kind->adds_fields_to_acts && type->adds_to != NULL
                    ? safeguard_procedure_find_act (ruling->procedure, type->adds_to, NULL)
                    : -1;

      if (act < 0 || self->events->len <= count_used (ruling, (guint)act))
        continue;
      g_ptr_array_set_size (self->events, (int)count_used (ruling, (guint)act));
      safeguard_listing_free (self->table);
      self->table = safeguard_typed_entries_make_table (type, type->id, type->title, self->events);
    }
}

static void
read_acts (SafeguardResult *result, const SafeguardProceedingRuling *ruling)
{
  const SafeguardProcedure *procedure = ruling->procedure;
  const GPtrArray *typed = safeguard_procedure_peek_typed_events (procedure);
  g_autoptr (GPtrArray) all
      = typed->len > 0 ? safeguard_history_sort_events (result->context.history) : NULL;

  drop_unused_additions (result, ruling);
  for (guint i = 0; i < typed->len; i++)
    {
      const SafeguardTypedEvent *type = typed->pdata[i];
      guint position = (guint)safeguard_procedure_find_act (procedure, type->id, NULL);
      const SafeguardActRule *act = safeguard_procedure_get_act (procedure, position);
      guint n = count_used (ruling, position);
      GPtrArray *events = g_ptr_array_new ();

      for (guint j = 0; j < all->len; j++)
        {
          const char *name = safeguard_event_get_event_type (all->pdata[j]);

          if (!g_str_equal (name, act->id)
              && (act->also == NULL || !g_strv_contains ((const char *const *)act->also, name)))
            continue;
          if (events->len < n)
            g_ptr_array_add (events, all->pdata[j]);
        }
      safeguard_typed_entries_read (result, type, events);
    }
}

void
safeguard_typed_entries_read_acts (SafeguardResult *result)
{
  const GPtrArray *parts = SAFEGUARD_RULING (result)->parts;

  for (guint i = 0; i < parts->len; i++)
    if (SAFEGUARD_IS_PROCEEDING_RULING (parts->pdata[i]))
      read_acts (result, parts->pdata[i]);
}

const SafeguardTypedEntries *
safeguard_typed_entries_get (SafeguardResult *result, guint position)
{
  const GPtrArray *all = result->typed_entries;

  return all != NULL && position < all->len ? all->pdata[position] : NULL;
}

void
safeguard_typed_entries_add_tables (SafeguardResult *result, GPtrArray *out)
{
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    if (entries->events->len > 0)
      g_ptr_array_add (out, safeguard_listing_copy (entries->table));
}
