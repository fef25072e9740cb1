/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Sums, counts and lists the fields that packs mark with `in-year`. */
#include "safeguard-year-totals-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-year-subjects-private.h"

static void
free_field_total (gpointer data)
{
  SafeguardFieldTotal *self = data;

  g_ptr_array_unref (self->texts);
  g_hash_table_unref (self->counts);
  g_free (self);
}

static void
free_event_total (gpointer data)
{
  g_ptr_array_unref (((SafeguardEventTotal *)data)->fields);
  g_free (data);
}

static gboolean
is_totalled (const SafeguardTypedField *field)
{
  return field->use == SAFEGUARD_USE_SUM || field->use == SAFEGUARD_USE_COUNT
         || field->use == SAFEGUARD_USE_LIST;
}

static gboolean
is_counted (const SafeguardTypedEvent *type)
{
  for (guint i = 0; i < type->n_fields; i++)
    if (is_totalled (&type->fields[i]))
      return TRUE;

  return type->section != NULL;
}

/* Records can follow different editions, and two processes can have an act with the same id. */
static SafeguardEventTotal *
ensure_event (GPtrArray *totals, const SafeguardTypedEvent *type, SafeguardCellPlace at)
{
  SafeguardEventTotal *total;

  for (guint i = 0; i < totals->len; i++)
    {
      total = totals->pdata[i];
      if (g_str_equal (total->type->id, type->id) && g_str_equal (total->type->title, type->title)
          && g_strcmp0 (total->type->section, type->section) == 0
          && total->type->counts_children == type->counts_children)
        return total;
    }
  total = g_new (SafeguardEventTotal, 1);
  *total = (SafeguardEventTotal){type, at, 0, g_ptr_array_new_with_free_func (free_field_total)};
  g_ptr_array_add (totals, total);

  return total;
}

static SafeguardFieldTotal *
ensure_field (GPtrArray *totals, const SafeguardTypedField *field)
{
  SafeguardFieldTotal *total;

  for (guint i = 0; i < totals->len; i++)
    {
      total = totals->pdata[i];
      if (g_str_equal (total->field->id, field->id) && total->field->type == field->type)
        return total;
    }
  total = g_new (SafeguardFieldTotal, 1);
  *total = (SafeguardFieldTotal){field, 0, 0, g_ptr_array_new (),
                                 g_hash_table_new (g_str_hash, g_str_equal)};
  g_ptr_array_add (totals, total);

  return total;
}

/* Every choice is listed in the pack's order, because the order of use could reveal a record. */
static void
count_choices (SafeguardFieldTotal *total, const SafeguardTypedField *field, SafeguardEvent *event)
{
  SAFEGUARD_NODE_FOREACH (choice, field->choices)
    {
      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (total->counts, choice->text));
      guint chosen = safeguard_event_has_choice (event, field, choice->key) ? 1 : 0;

      total->n_given += chosen;
      if (g_hash_table_insert (total->counts, (gpointer)choice->text,
                               GUINT_TO_POINTER (n + chosen)))
        g_ptr_array_add (total->texts, (gpointer)choice->text);
    }
}

static void
count_row (SafeguardEventTotal *self, const SafeguardTypedEntries *entries, guint row)
{
  self->n_events++;
  for (guint i = 0; i < entries->type->n_fields; i++)
    {
      const SafeguardTypedField *field = &entries->type->fields[i];
      SafeguardListingCell cell = safeguard_listing_read_cell (entries->table, row, i + 1);

      if (!is_totalled (field))
        continue;

      SafeguardFieldTotal *total = ensure_field (self->fields, field);

      if (field->choices != NULL)
        count_choices (total, field, entries->events->pdata[row]);
      else if (field->use == SAFEGUARD_USE_LIST && cell.text != NULL)
        {
          g_ptr_array_add (total->texts, (gpointer)cell.text);
          total->n_given++;
        }
      else if (cell.has_number)
        {
          total->sum += cell.number;
          total->n_given++;
        }
    }
}

GPtrArray *
safeguard_year_total_events (const SafeguardYearRecords *records, SafeguardDayNumber from)
{
  GPtrArray *totals = g_ptr_array_new_with_free_func (free_event_total);
  const SafeguardTypedEntries *entries;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    for (guint i = 0; stored->result != NULL
                      && (entries = safeguard_typed_entries_get (stored->result, i)) != NULL;
         i++)
      for (guint row = 0; row < entries->events->len && is_counted (entries->type); row++)
        if (safeguard_event_peek_moment (entries->events->pdata[row])->day >= from)
          count_row (ensure_event (totals, entries->type, stored->at), entries, row);

  /* A field that nobody filled in is not known, rather than 0. */
  for (guint i = 0; i < totals->len; i++)
    {
      GPtrArray *fields = ((SafeguardEventTotal *)totals->pdata[i])->fields;

      for (guint j = fields->len; j-- > 0;)
        if (((const SafeguardFieldTotal *)fields->pdata[j])->n_given == 0)
          g_ptr_array_remove_index (fields, j);
    }

  return totals;
}

/* --- the table. It has no text from the records, because the year's tables go to many people. */

/* @field is NULL for the number of events. */
static void
put_row (SafeguardListing *listing,
         const SafeguardEventTotal *total,
         const SafeguardTypedField *field,
         const char *choice,
         double number)
{
  gboolean is_money = field != NULL && field->type == SAFEGUARD_TYPED_MONEY;
  g_autofree char *what
      = g_strjoin (": ", field != NULL ? field->name : "Number recorded", choice, NULL);

  safeguard_listing_put_text (listing, total->type->id);
  safeguard_listing_put_text (listing, total->type->title);
  safeguard_listing_put_text (listing, what);
  safeguard_listing_put_number (listing, !is_money, number);
  safeguard_listing_put_number (listing, is_money, number);
  safeguard_year_put_place (listing, &total->at);
}

static void
put_field (SafeguardListing *listing,
           const SafeguardEventTotal *total,
           const SafeguardFieldTotal *one)
{
  if (one->field->use == SAFEGUARD_USE_LIST)
    return;
  if (one->field->choices == NULL)
    put_row (listing, total, one->field, NULL, one->sum);
  for (guint i = 0; i < one->texts->len; i++)
    put_row (listing, total, one->field, one->texts->pdata[i],
             GPOINTER_TO_UINT (g_hash_table_lookup (one->counts, one->texts->pdata[i])));
}

SafeguardListing *
safeguard_year_list_totals (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"event", "Event type"},
      {"subject", "Subject"},
      {"what", "Measure"},
      {"number", "Number", SAFEGUARD_COLUMN_NUMBER},
      {"amount", "Amount", SAFEGUARD_COLUMN_PENCE},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("totals", "Totals", columns);
  g_autoptr (GPtrArray) totals = safeguard_year_total_events (
      asked->records,
      safeguard_financial_year_begin (safeguard_day_number_get_financial_year (asked->on)));

  for (guint i = 0; asked->owner == NULL && i < totals->len; i++)
    {
      const SafeguardEventTotal *total = totals->pdata[i];

      put_row (listing, total, NULL, NULL, total->n_events);
      for (guint j = 0; j < total->fields->len; j++)
        put_field (listing, total, total->fields->pdata[j]);
    }

  return listing;
}
