/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves out tables that are copies of other tables. */
#include "safeguard-office-private.h"

#include <string.h>

typedef struct
{
  SafeguardOfficeTable *table;
  gboolean is_called_old;
  SafeguardDayNumber latest;
  guint n_cells;
} Copy;

static Copy
describe_copy (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const SafeguardOfficeSheet *sheet = table->sheet;
  SafeguardDayContext context = {sheet->month_first, self->records->year, .held = sheet->held};
  Copy copy = {table, safeguard_office_mentions ("older", sheet->sheet != NULL && !sheet->is_alone
                                                              ? sheet->sheet
                                                              : sheet->stem)};

  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      gboolean lies_ahead = safeguard_office_column_is (column, "due")
                            || safeguard_office_column_is (column, "again");

      SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
        {
          const char *text = safeguard_office_cell (row, column->index);
          SafeguardDayNumber day = lies_ahead || strpbrk (text, "0123456789") == NULL
                                       ? 0
                                       : safeguard_office_find_day (text, NULL, &context);

          copy.n_cells += *text != '\0' ? 1 : 0;
          copy.latest = MAX (copy.latest, day);
        }
    }

  return copy;
}

static int
compare_copies (gconstpointer one, gconstpointer other)
{
  const Copy *a = one, *b = other;

  if (a->is_called_old != b->is_called_old)
    return a->is_called_old ? 1 : -1;
  if (a->latest != b->latest)
    return a->latest > b->latest ? -1 : 1;

  return (a->n_cells < b->n_cells) - (a->n_cells > b->n_cells);
}

/* What stays the same of a record when it is brought up to date. */
static gpointer
identify (SafeguardOffice *self, SafeguardOfficeTable *table, const SafeguardOfficeRow *row)
{
  static const char *const fields[]
      = {"ref", "title", "day", "said", "party", "amount", "in", "out", "known"};
  SafeguardOfficeLine line = {self, table, row};
  g_autoptr (GString) key = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    g_string_append_printf (key, "%s|",
                            safeguard_office_key (self, safeguard_office_get (&line, fields[i])));

  return (gpointer)safeguard_office_print (self, "%s", key->str);
}

static void
leave_out_copies_of (SafeguardOffice *self, const char *kind)
{
  g_autoptr (GArray) copies = g_array_new (FALSE, FALSE, sizeof (Copy));
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->tables->len; i++)
    if (safeguard_office_table_is (self->tables->pdata[i], kind))
      g_array_append_vals (copies, &(Copy){self->tables->pdata[i]}, 1);
  if (copies->len < 2)
    return;
  SAFEGUARD_OFFICE_FOREACH (Copy, copy, copies)
    *copy = describe_copy (self, copy->table);
  g_array_sort (copies, compare_copies);
  SAFEGUARD_OFFICE_FOREACH (Copy, copy, copies)
    {
      SafeguardOfficeTable *table = copy->table;
      const SafeguardOfficeTable *newer = NULL;
      guint n_seen = 0;

      SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
        {
          const SafeguardOfficeTable *other
              = g_hash_table_lookup (seen, identify (self, table, row));

          newer = other != NULL ? other : newer;
          n_seen += other != NULL ? 1 : 0;
        }
      if (newer != NULL && n_seen * 10 >= table->rows->len * (copy->is_called_old ? 5 : 8))
        {
          SafeguardCellPlace at = safeguard_office_table_place (newer, NULL);
          g_autofree char *where = safeguard_cell_place_to_text (&at);

          table->is_left_out = TRUE;
          safeguard_office_remark (
              self, SAFEGUARD_YEAR_REMARK_READ_AS, safeguard_office_table_place (table, NULL),
              "this table is left out as an older copy, because %u of its %u rows are also in %s",
              n_seen, table->rows->len, where);
          continue;
        }
      SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
        g_hash_table_insert (seen, identify (self, table, row), table);
    }
}

void
safeguard_office_leave_out_copies (SafeguardOffice *self)
{
  /* Meetings, figures and courses are put together from all tables that have them. */
  static const char *const kinds[]
      = {"actions",  "risks",     "audits",  "disputes", "incidents", "policies",
         "feedback", "decisions", "forward", "fund",     "bookings"};

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    leave_out_copies_of (self, kinds[i]);
}
