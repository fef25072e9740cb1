/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the blank workbook: a sheet for each kind of record, with example rows. */
#include "safeguard-year-answers-private.h"

#include "safeguard-office-template-private.h"
#include "safeguard-workbook-writer-private.h"

/* A grid has drop-down lists in this many columns, ready for more meetings. */
#define GRID_COLUMNS 30

static char *
fill_in_year (const char *text, guint year)
{
  g_autofree char *name = g_strdup_printf ("%u-%02u", year, (year + 1) % 100);
  GString *filled = g_string_new (text);

  g_string_replace (filled, "{}", name, 0);

  return g_string_free (filled, FALSE);
}

static void
put_example (SafeguardWorkbookWriter *writer, const char *example, guint year)
{
  double number;

  if (example == NULL)
    safeguard_workbook_put_text (writer, NULL);
  else if (safeguard_template_read_number (example, &number))
    safeguard_workbook_put_number (writer, *example == '#' ? number : 100 * number,
                                   *example == '#' ? SAFEGUARD_SHOWN_PLAIN : SAFEGUARD_SHOWN_PENCE);
  else if (*example == '@')
    safeguard_workbook_put_day (writer, safeguard_template_read_date (example, year));
  else
    {
      g_autofree char *text = fill_in_year (example, year);

      safeguard_workbook_put_text (writer, text);
    }
}

/* It is never too narrow for a date. A long heading wraps. */
static double
choose_width (const SafeguardTemplateColumn *column)
{
  gsize width = CLAMP (strlen (column->heading), 10, 12);

  for (guint i = 0; i < SAFEGUARD_TEMPLATE_N_EXAMPLES; i++)
    if (column->examples[i] != NULL)
      width = MAX (width, strlen (column->examples[i]));

  return (double)width + 2;
}

static void
write_sheet (SafeguardWorkbookWriter *writer, const SafeguardTemplateSheet *sheet, guint year)
{
  SafeguardWorkbookHeading headings[SAFEGUARD_TEMPLATE_MAX_COLUMNS + 1] = {{NULL}};
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < SAFEGUARD_TEMPLATE_MAX_COLUMNS && sheet->columns[i].heading != NULL; i++)
    {
      const SafeguardTemplateColumn *column = &sheet->columns[i];

      g_ptr_array_add (names, fill_in_year (column->heading, year));
      headings[i]
          = (SafeguardWorkbookHeading){g_ptr_array_index (names, i), choose_width (column),
                                       safeguard_template_read_date (column->heading, year)};
    }
  safeguard_workbook_begin_sheet (writer, sheet->name, headings);
  for (guint i = 0; i < (sheet->is_grid ? GRID_COLUMNS : names->len); i++)
    {
      const char *const *choices = sheet->columns[MIN (i, names->len - 1)].choices;

      if (choices != NULL)
        safeguard_workbook_offer_choices (writer, i, choices);
    }
  for (guint row = 0; row < SAFEGUARD_TEMPLATE_N_EXAMPLES; row++)
    {
      for (guint i = 0; i < names->len; i++)
        put_example (writer, sheet->columns[i].examples[row], year);
      safeguard_workbook_end_row (writer);
    }
}

GBytes *
safeguard_year_write_new_workbook (guint year, GError **error)
{
  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (error);

  if (writer == NULL)
    return NULL;
  for (const SafeguardTemplateSheet *sheet = safeguard_template_get_sheets (); sheet->name != NULL;
       sheet++)
    write_sheet (writer, sheet, year);

  return safeguard_workbook_writer_finish (writer, error);
}
