/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* Tables as people read them, and the checks of their figures against each other. */

/* A table as it is printed. Its texts are borrowed, and valid UTF-8. A merged cell has its text in
 * its first place, and "" in the others. */
typedef struct
{
  SafeguardCellPlace at; /* with the number of its first row */
  const char *title;     /* "": it has none */
  GPtrArray *rows;       /* of GPtrArray of texts, of any length */
  gboolean is_last_year; /* from last year's report, so compared but not checked */
  GHashTable *numbers;   /* borrowed, or NULL: of safeguard_numbers_new() */
} SafeguardGrid;

SafeguardGrid *safeguard_grid_new (SafeguardCellPlace at, const char *title);
void safeguard_grid_free (gpointer self);
/* (transfer none) */
GPtrArray *safeguard_grid_add_row (SafeguardGrid *self);
gboolean safeguard_grid_is_figure (const SafeguardGrid *self, guint row, guint column);
/* Whether the row has a figure after its first cell. Years do not count. */
gboolean safeguard_grid_row_has_figures (const SafeguardGrid *self, guint row);

/* Maps the address of a numeric cell's text to its value, so that the text is not parsed. (transfer
 * full) */
GHashTable *safeguard_numbers_new (void);
/* @text shows @value, in pounds if it @is_money; it is as precise as the decimals that are shown.
 */
void safeguard_numbers_add (
    GHashTable *numbers, const char *text, double value, gboolean is_percent, gboolean is_money);

/* Adds a SafeguardYearRemark for each figure of these SafeguardGrid that disagrees with others.
 * Returns how many figures they have, without those of last year's report. */
guint safeguard_grids_check (const GPtrArray *grids, GStringChunk *texts, GArray *faults);

/* --- internal */

typedef struct
{
  const char *text;
  double value;
  double slack; /* half a unit of its last digit */
  gboolean is_known, is_percent, is_money, is_whole;
  int direction; /* 1 or -1 where a sign or a word says that it rose or fell */
  gboolean is_told;
  double parts; /* the sum of the parts, for a total reported as wrong */
} SafeguardCellFigure;

/* A row or a column. */
typedef struct
{
  guint place;       /* in the grid, from 0 */
  const char *label; /* as printed */
  const char *words; /* " of the label ", in lower case and without its year. "%" is a word */
  int year;          /* twice the year in which it begins, and 1 more for a calendar year; or 0 */
  gboolean has_figures, is_blank;
  gboolean is_percent, is_change, is_mean, is_total, is_money;
} SafeguardFigureLine;

typedef struct
{
  const SafeguardGrid *grid;
  SafeguardFigureLine title;
  const char *corner; /* the words above the labels of the rows */
  SafeguardFigureLine *lines[2];
  guint n[2]; /* rows, columns */
  SafeguardCellFigure *figures;
  GStringChunk *texts;
  GArray *faults;
} SafeguardFigures;

/* Stands for "this year" if no title gives the year. Last year is 2 less. */
#define SAFEGUARD_FIGURES_THIS_YEAR 100

/* Every check is made both ways: along the rows (0) with the columns as lanes, and the reverse. */
static inline SafeguardCellFigure *
safeguard_figures_get (const SafeguardFigures *self, guint way, guint line, guint lane)
{
  return &self->figures[way == 0 ? line * self->n[1] + lane : lane * self->n[1] + line];
}

SafeguardFigures *
safeguard_figures_read (const SafeguardGrid *grid, GStringChunk *texts, GArray *faults);
void safeguard_figures_free (gpointer self);
/* As SafeguardFigureLine has them; they belong to @texts. */
const char *safeguard_label_to_words (GStringChunk *texts, const char *label);
/* Whether @words contains one of @any, which are separated by "|". */
gboolean safeguard_label_has (const char *words, const char *any);
/* With the unit and the decimals of @like; the text belongs to the texts of @self. */
const char *
safeguard_figures_say (const SafeguardFigures *self, double value, const SafeguardCellFigure *like);
/* Reports a figure once, as "ROW, COLUMN is 332, but " followed by the message. */
void safeguard_figures_tell (
    SafeguardFigures *self, guint way, guint line, guint lane, const char *format, ...)
    G_GNUC_PRINTF (5, 6);

void safeguard_figures_check_totals (SafeguardFigures *self, guint way);
void safeguard_figures_check_shares (SafeguardFigures *self, guint way);
void safeguard_figures_check_changes (SafeguardFigures *self, guint way);
