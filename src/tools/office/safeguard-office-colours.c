/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether the colour of its row means that an action or a risk is closed. */
#include "safeguard-office-formats-private.h"

#include "safeguard-office-doubts-private.h"

#include <string.h>

/* A row's look is a SafeguardColour for its fill, or this plus one for its text. */
#define TEXT SAFEGUARD_N_COLOURS
#define N_LOOKS (2 * SAFEGUARD_N_COLOURS)

struct _SafeguardOfficeColours
{
  guint8 meanings[N_LOOKS];      /* SafeguardColourMeaning. EITHER is asked about */
  const char *subjects[N_LOOKS]; /* of their lines in safeguard-year.txt */
};

typedef struct
{
  guint n_rows;
  guint by_position[2], by_number[2]; /* in even and odd rows */
} Count;

/* A green status cell that says "In progress" is a rating, but an empty one may be the status. */
static guint
find_look (const SafeguardOfficeTable *table, const SafeguardOfficeRow *row)
{
  guint counts[N_LOOKS] = {0}, n_cells = 0, marked = 0, of_title = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      SafeguardCellFormat format = safeguard_office_get_format (table->sheet, row, column->index);
      gboolean is_empty = *safeguard_office_cell (row, column->index) == '\0';

      if (is_empty && format.fill != SAFEGUARD_COLOUR_NONE && marked == 0
          && (safeguard_office_column_is (column, "status")
              || safeguard_office_column_is (column, "finished")
              || safeguard_office_column_is (column, "closed")))
        marked = format.fill;
      if (is_empty)
        continue;

      /* Coloured text on a pale band is what sets the row apart. */
      guint look = format.text_colour != SAFEGUARD_COLOUR_NONE
                           && (format.fill == SAFEGUARD_COLOUR_NONE
                               || format.fill == SAFEGUARD_COLOUR_PALE_GREY)
                       ? TEXT + format.text_colour
                       : format.fill;

      n_cells++;
      counts[look]++;
      if (safeguard_office_column_is (column, "title"))
        of_title = look;
    }

  guint whole = of_title;

  for (guint look = 1; look < N_LOOKS; look++)
    if (counts[look] * 2 > n_cells)
      whole = look;

  return whole == 0 || (whole == SAFEGUARD_COLOUR_PALE_GREY && marked != 0) ? marked : whole;
}

/* Every other row has the fill, and no row in between them is plain. */
static gboolean
is_banding (const Count *counts, guint look, guint n_rows)
{
  const Count *own = &counts[look], *plain = &counts[0];

  if (look >= TEXT || n_rows < 4 || own->n_rows < (look == SAFEGUARD_COLOUR_PALE_GREY ? 2 : 3))
    return FALSE;
  for (guint odd = 0; odd < 2; odd++)
    if ((own->by_position[odd] == own->n_rows && plain->by_position[odd] == 0)
        || (own->by_number[odd] == own->n_rows && plain->by_number[odd] == 0))
      return TRUE;

  return FALSE;
}

static gboolean
may_mean_closed (const SafeguardOfficeTable *table, const Count *counts, guint look)
{
  gboolean has_rating
      = counts[SAFEGUARD_COLOUR_RED].n_rows + counts[SAFEGUARD_COLOUR_AMBER].n_rows > 0;

  switch (look % TEXT)
    {
    case SAFEGUARD_COLOUR_GREY:
    case SAFEGUARD_COLOUR_PALE_GREY:
      return TRUE;
    /* Among red and amber risks, a green one is low. */
    case SAFEGUARD_COLOUR_GREEN:
      return !has_rating || !safeguard_office_table_is (table, "risks");
    /* The B of a BRAG rating. */
    case SAFEGUARD_COLOUR_BLUE:
      return look < TEXT && (has_rating || counts[SAFEGUARD_COLOUR_GREEN].n_rows > 0);
    default:
      return FALSE;
    }
}

static const char *
name_look (SafeguardOffice *self, guint look)
{
  return safeguard_office_print (self, "%s%s", safeguard_office_name_colour (look % TEXT),
                                 look >= TEXT ? " text" : "");
}

static guint8
choose_meaning (const SafeguardOfficeTable *table,
                const Count *counts,
                guint look,
                const guint8 *key)
{
  guint8 said = key[look % TEXT];

  if (said == SAFEGUARD_COLOUR_MEANS_UNKNOWN && look % TEXT == SAFEGUARD_COLOUR_PALE_GREY
      && counts[SAFEGUARD_COLOUR_GREY].n_rows == 0)
    said = key[SAFEGUARD_COLOUR_GREY];

  /* A whole table in one colour, or in bands, may only be decorated, whatever the key says. */
  gboolean is_decoration
      = counts[look].n_rows == table->rows->len || is_banding (counts, look, table->rows->len);

  if (said == SAFEGUARD_COLOUR_MEANS_CLOSED
      && (is_decoration || (look >= TEXT && counts[look - TEXT].n_rows > 0)))
    return SAFEGUARD_COLOUR_MEANS_EITHER;
  if (said != SAFEGUARD_COLOUR_MEANS_UNKNOWN)
    return said;

  return !is_decoration && may_mean_closed (table, counts, look) ? SAFEGUARD_COLOUR_MEANS_EITHER
                                                                 : SAFEGUARD_COLOUR_MEANS_OPEN;
}

static SafeguardOfficeColours *
survey_colours (SafeguardOffice *self, const SafeguardOfficeTable *table)
{
  SafeguardOfficeColours *colours = g_new0 (SafeguardOfficeColours, 1);
  Count counts[N_LOOKS] = {{0}};
  guint8 key[SAFEGUARD_N_COLOURS] = {0};
  guint position = 0;

  g_ptr_array_add (self->widened, colours);
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      Count *count = &counts[find_look (table, row)];

      count->n_rows++;
      count->by_position[position++ % 2]++;
      count->by_number[row->number % 2]++;
    }
  if (counts[0].n_rows == table->rows->len)
    return colours;
  safeguard_office_read_colour_key (self, table->sheet, key);
  for (guint look = 1; look < N_LOOKS; look++)
    {
      if (counts[look].n_rows == 0)
        continue;
      colours->subjects[look] = safeguard_office_print (self, "%s in %s", name_look (self, look),
                                                        safeguard_office_name_table (self, table));

      const char *answer = safeguard_office_get_mapped (self, "colour", colours->subjects[look]);

      colours->meanings[look] = answer == NULL ? choose_meaning (table, counts, look, key)
                                : g_ascii_strcasecmp (answer, "closed") == 0
                                    ? SAFEGUARD_COLOUR_MEANS_CLOSED
                                    : SAFEGUARD_COLOUR_MEANS_OPEN;
    }

  return colours;
}

static void
ask (const SafeguardOfficeLine *line, guint look)
{
  SafeguardOffice *self = line->office;
  const char *kind = line->table->kind->name, *subject = line->table->colours->subjects[look];
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  safeguard_office_add_answer (self, answers, "Yes, they are closed", "colour %s = closed",
                               subject);
  safeguard_office_add_answer (self, answers, "No, they are still open", "colour %s = open",
                               subject);

  SafeguardYearQuestion *question = safeguard_office_ask (
      self, safeguard_office_place (line, NULL),
      safeguard_office_print (
          self,
          "Some %s %s %s, and I counted them as open. Does that colour mean that they are closed?",
          kind, look >= TEXT ? "have" : "are shaded", name_look (self, look)),
      answers);

  question->kind = kind;
  question->n_affected++;
  question->is_about_values = TRUE;
  question->is_about_rows = TRUE;
  safeguard_office_doubt_row (line, FALSE);
}

SafeguardDayNumber
safeguard_office_close_by_colour (const SafeguardOfficeLine *line, SafeguardDayNumber ended)
{
  SafeguardOfficeTable *table = line->table;

  if (ended != 0 || table->sheet->formatting == NULL || table->sheet->formatting->cells->len == 0)
    return ended;
  if (table->colours == NULL)
    table->colours = survey_colours (line->office, table);

  guint look = find_look (table, line->row);

  if (table->colours->meanings[look] == SAFEGUARD_COLOUR_MEANS_EITHER)
    ask (line, look);
  if (table->colours->meanings[look] != SAFEGUARD_COLOUR_MEANS_CLOSED)
    return 0;
  if (safeguard_office_is_said_open (line)
      && safeguard_office_confirm_ending (line, SAFEGUARD_ENDING_DONE) == SAFEGUARD_ENDING_NONE)
    return 0;
  safeguard_office_remark (line->office, SAFEGUARD_YEAR_REMARK_READ_AS,
                           safeguard_office_place (line, NULL),
                           "this row's colour means closed. It has no closing date, so it is "
                           "treated as closed on every date");

  return SAFEGUARD_SOME_DAY;
}
