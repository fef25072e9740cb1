/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables of the fields that packs declare. The column "what" has only the packs' own labels.
 * Text from a record goes in the column "text", which is published only with approval. */
#include "safeguard-report-sections-private.h"

#include "safeguard-year-totals-private.h"

typedef struct
{
  SafeguardYearlyReport *report;
  SafeguardReportSection *section;
  const SafeguardEventTotal *total;
} Builder;

/* @field is NULL for the event's main table. */
static SafeguardListing *
add_table (const Builder *self,
           const SafeguardTypedField *field,
           const SafeguardListingColumn *columns,
           SafeguardReportTable table)
{
  const SafeguardTypedEvent *type = self->total->type;
  g_autofree char *name = g_strdelimit (
      g_strjoin ("-", type->id, field != NULL ? field->id : "totals", NULL), "-", '_');
  const char *id = name;

  for (guint n = 2; safeguard_report_find_table (self->report, id) != NULL; n++)
    id = safeguard_report_print (self->report, "%s_%u", name, n);
  table.listing = safeguard_listing_new (
      id,
      field != NULL ? safeguard_report_print (self->report, "%s (%s)", type->title, field->name)
                    : type->title,
      columns);
  table.has_no_summary = TRUE;
  g_array_append_val (self->section->tables, table);

  return table.listing;
}

static void
put_row (SafeguardListing *listing, const char *what, double number)
{
  safeguard_listing_put_text (listing, what);
  safeguard_listing_put_number (listing, TRUE, number);
}

/* Single choices add up to the number of events. Suppression needs that total to be in the table.
 */
static void
add_choices (const Builder *self, const SafeguardFieldTotal *one)
{
  const SafeguardListingColumn columns[]
      = {{"what", one->field->name}, SAFEGUARD_REPORT_COUNT ("number", "Number"), {NULL}};
  gboolean has_total = one->field->type == SAFEGUARD_TYPED_CHOICE;
  SafeguardListing *listing
      = add_table (self, one->field, columns,
                   (SafeguardReportTable){.counts_children = self->total->type->counts_children,
                                          .ends_in_total = has_total});

  for (guint i = 0; i < one->texts->len; i++)
    put_row (listing, one->texts->pdata[i],
             GPOINTER_TO_UINT (g_hash_table_lookup (one->counts, one->texts->pdata[i])));
  if (has_total && one->n_given < self->total->n_events)
    put_row (listing, SAFEGUARD_REPORT_NOT_RECORDED, self->total->n_events - one->n_given);
  if (has_total)
    put_row (listing, SAFEGUARD_REPORT_TOTAL, self->total->n_events);
}

static void
add_list (const Builder *self, const SafeguardFieldTotal *one)
{
  const SafeguardListingColumn columns[] = {{"text", one->field->name}, {NULL}};
  SafeguardListing *listing = add_table (self, one->field, columns, (SafeguardReportTable){NULL});
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  /* Repeats would let a reader count the records. */
  for (guint i = 0; i < one->texts->len; i++)
    if (g_hash_table_add (seen, one->texts->pdata[i]))
      safeguard_listing_put_text (listing, one->texts->pdata[i]);
}

static gboolean
has_only_lists (const SafeguardTypedEvent *type)
{
  for (guint i = 0; i < type->n_fields; i++)
    if (type->fields[i].use != SAFEGUARD_USE_LIST)
      return FALSE;

  return type->n_fields > 0;
}

static void
add_event (const Builder *self)
{
  static const SafeguardListingColumn numbers[]
      = {{"what", "Measure"}, {"number", "Number", SAFEGUARD_COLUMN_NUMBER}, {NULL}};
  static const SafeguardListingColumn money[]
      = {{"what", "Measure"}, SAFEGUARD_REPORT_PENCE ("amount", "Amount"), {NULL}};
  const SafeguardTypedEvent *type = self->total->type;
  SafeguardListing *listing = add_table (
      self, NULL, numbers, (SafeguardReportTable){.counts_children = type->counts_children});

  if (!has_only_lists (type))
    put_row (listing, type->title, self->total->n_events);
  for (guint i = 0; i < self->total->fields->len; i++)
    {
      const SafeguardFieldTotal *one = self->total->fields->pdata[i];

      if (one->field->choices != NULL)
        add_choices (self, one);
      else if (one->field->use == SAFEGUARD_USE_LIST)
        add_list (self, one);
      else if (one->field->type == SAFEGUARD_TYPED_MONEY)
        put_row (add_table (self, one->field, money, (SafeguardReportTable){NULL}),
                 one->field->name, one->sum);
      else
        put_row (listing, one->field->name, one->sum);
    }
}

void
safeguard_report_add_findings (const SafeguardReportMaking *self)
{
  g_autoptr (GPtrArray) totals = safeguard_year_total_events (self->records, self->first);

  for (guint i = 0; i < totals->len; i++)
    {
      const SafeguardEventTotal *total = totals->pdata[i];

      if (total->type->section != NULL)
        add_event (&(Builder){self->report,
                              safeguard_report_find_section (self->report, total->type->section),
                              total});
    }
}
