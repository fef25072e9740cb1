/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a table into hashes of its facts, so that it can be compared with other tables. */
#include "safeguard-office-copies-private.h"

#include <string.h>

/* A table is compared by its facts. In a log, each row is one fact: the fields that stay the same
 * when the row is updated. Other tables are merged with each other, so each cell is a fact. */
static const char *const log_kinds[]
    = {"actions",  "risks",     "audits",  "disputes", "incidents", "policies",
       "feedback", "decisions", "forward", "fund",     "bookings",  NULL};
static const char *const log_fields[]
    = {"ref", "title", "day", "said", "party", "amount", "in", "out", "known", NULL};
static const char *const label_fields[]
    = {"title", "name", "short", "item", "agency", "group", "period", "year", "day", NULL};

void
safeguard_table_copy_clear (gpointer data)
{
  SafeguardTableCopy *copy = data;

  g_clear_pointer (&copy->counts, g_hash_table_unref);
  g_clear_pointer (&copy->facts, g_array_unref);
}

guint64
safeguard_hash_mix (guint64 hash, guint64 value)
{
  hash = (hash ^ value) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);

  return hash ^ (hash >> 29);
}

guint64
safeguard_hash_text (const char *text)
{
  g_autofree char *folded = safeguard_office_fold (text);
  guint64 hash = 0;

  for (const char *at = folded; *at != '\0'; at++)
    hash = safeguard_hash_mix (hash, (guchar)*at);

  return hash;
}

static guint64
hash_date (SafeguardDayNumber date, gboolean by_month)
{
  GDate parts;

  if (!by_month || !g_date_valid_julian (date))
    return safeguard_hash_mix (1, date);
  g_date_clear (&parts, 1);
  g_date_set_julian (&parts, date);

  return safeguard_hash_mix (2, g_date_get_year (&parts) * 12u + g_date_get_month (&parts));
}

guint64
safeguard_table_copy_hash_cell (SafeguardTableCopy *copy,
                                const SafeguardOfficeColumn *column,
                                const char *text,
                                gboolean is_rough)
{
  gboolean is_date = column->field != NULL && column->field->type == SAFEGUARD_OFFICE_FIELD_DAY;
  SafeguardDayNumber date = safeguard_office_get_held_day (copy->dates.held, text);
  double number;

  if (date == 0 && *text != '\0' && (is_date || safeguard_office_is_day (NULL, text)))
    date = safeguard_office_read_day (text, &copy->dates, NULL);
  if (date != 0)
    return hash_date (date, is_rough);
  if ((safeguard_office_is_number (text)
       || (column->field != NULL && column->field->type == SAFEGUARD_OFFICE_FIELD_NUMBER))
      && safeguard_office_find_numbers (text, &number, 1) == 1 && ABS (number) < 1e12)
    return number != 0
               ? safeguard_hash_mix (3, (guint64)(ABS (number) * (is_rough ? 1 : 100) + 0.5))
               : 0;

  return safeguard_hash_text (text);
}

static guint64
hash_column (SafeguardTableCopy *copy, const SafeguardOfficeColumn *column)
{
  return column->field != NULL
             ? column->field->index + 1
             : safeguard_hash_mix (
                   safeguard_table_copy_hash_cell (copy, column, column->heading, FALSE),
                   safeguard_table_copy_hash_cell (copy, column, column->top, FALSE));
}

static gboolean
is_label (const SafeguardTableCopy *copy, const SafeguardOfficeColumn *column)
{
  if (column->field == NULL)
    return FALSE;

  /* Without a reference, only a booking's other fields distinguish it from the rest. */
  return g_strv_contains (copy->is_log ? log_fields : label_fields, column->field->name)
         || (safeguard_office_table_is (copy->table, "bookings")
             && !safeguard_office_column_is (column, "mark"));
}

static void
note_latest (SafeguardTableCopy *copy, const SafeguardOfficeColumn *column, const char *text)
{
  if (safeguard_office_column_is (column, "due") || safeguard_office_column_is (column, "again")
      || safeguard_office_column_is (column, "revised"))
    return;

  SafeguardDayNumber date = safeguard_office_get_held_day (copy->dates.held, text);

  if (date == 0 && strlen (text) > 4 && strpbrk (text, "0123456789") != NULL)
    date = safeguard_office_find_day (text, NULL, &copy->dates);
  copy->latest = MAX (copy->latest, date);
}

static void
add_facts (SafeguardOffice *self,
           SafeguardTableCopy *copy,
           const GArray *rows,
           guint index,
           const guint64 *names)
{
  const GArray *columns = copy->table->columns;
  SafeguardOfficeRow *row = &g_array_index (rows, SafeguardOfficeRow, index);
  gboolean is_fund = safeguard_office_table_is (copy->table, "fund");
  SafeguardTableFact fact = {copy->is_log ? 0 : safeguard_hash_text (row->section), 1, index};
  guint first = copy->facts->len;

  for (guint c = 0; c < columns->len; c++)
    {
      const SafeguardOfficeColumn *column = &g_array_index (columns, SafeguardOfficeColumn, c);
      const char *text = safeguard_office_cell (row, column->index);

      if (*text == '\0' || (column->field == NULL && !column->is_series))
        continue;

      guint64 value = safeguard_table_copy_hash_cell (copy, column, text, FALSE);
      /* Addition makes the order of the columns irrelevant. */
      guint64 cell = value != 0 ? safeguard_hash_mix (names[c], value) : 0;

      note_latest (copy, column, column->is_series ? column->heading : text);
      fact.content += cell;
      if (is_label (copy, column))
        fact.id += is_fund && value != 0
                       ? safeguard_hash_mix (
                             names[c], safeguard_table_copy_hash_cell (copy, column, text, TRUE))
                       : cell;
      else if (!copy->is_log)
        g_array_append_vals (
            copy->facts, &(SafeguardTableFact){safeguard_hash_mix (names[c], value), 0, index}, 1);
    }
  for (guint i = first; i < copy->facts->len; i++)
    {
      SafeguardTableFact *cell = &g_array_index (copy->facts, SafeguardTableFact, i);

      cell->id = safeguard_hash_mix (fact.id, cell->id);
      cell->content = cell->id + 1;
    }
  fact.id += safeguard_hash_mix (0, safeguard_office_find_matter (&(SafeguardOfficeLine){
                                        self, copy->table, row, copy->dates}));
  /* A row with nothing to identify it is the same only if all its values are. */
  if (fact.id == 0)
    fact.id = safeguard_hash_mix (4, fact.content);
  if (copy->facts->len == first)
    g_array_append_val (copy->facts, fact);
}

guint
safeguard_hash_count (GHashTable *counts, const guint64 *hash)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (counts, hash));
}

guint
safeguard_hash_count_up (GHashTable *counts, guint64 *hash)
{
  guint n = safeguard_hash_count (counts, hash) + 1;

  g_hash_table_insert (counts, hash, GUINT_TO_POINTER (n));

  return n;
}

void
safeguard_table_copy_describe (SafeguardOffice *self, SafeguardTableCopy *copy, const GArray *rows)
{
  const SafeguardOfficeTable *table = copy->table;
  const SafeguardOfficeSheet *sheet = table->sheet;
  g_autofree guint64 *names = g_new (guint64, table->columns->len);

  copy->dates = (SafeguardDayContext){sheet->month_first, self->records->year, .held = sheet->held};
  copy->is_log
      = g_strv_contains (log_kinds, table->kind->name) && table->shape == SAFEGUARD_SHAPE_LIST;
  copy->is_called_old
      = safeguard_office_mentions ("older", sheet->stem)
        + (sheet->sheet != NULL && safeguard_office_mentions ("older", sheet->sheet));
  copy->facts = g_array_new (FALSE, FALSE, sizeof (SafeguardTableFact));
  copy->counts = g_hash_table_new (g_int64_hash, g_int64_equal);
  for (guint c = 0; c < table->columns->len; c++)
    names[c] = hash_column (copy, &g_array_index (table->columns, SafeguardOfficeColumn, c));
  for (guint i = 0; i < rows->len; i++)
    add_facts (self, copy, rows, i, names);
  SAFEGUARD_ARRAY_FOREACH (SafeguardTableFact, fact, copy->facts)
    {
      safeguard_hash_count_up (copy->counts, &fact->id);
      safeguard_hash_count_up (copy->counts, &fact->content);
    }
}
