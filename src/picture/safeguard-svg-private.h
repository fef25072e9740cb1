/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Writes a self-contained SVG, with no scripts, fonts or other files. Each row has its words on the
 * left and its drawing on the right, so that text never overlaps. A screen reader gets the answer,
 * and then the rows as a list. Lengths are in the picture's units, in which a line of text is 18
 * high. */
typedef struct
{
  GString *text;
  int y;          /* where the next thing begins */
  GArray *grid;   /* of int: the positions of the grid lines */
  int now;        /* the position of the line for the result's time, or 0 */
  int row;        /* where the row began */
  gboolean drawn; /* the row has a drawing */
  guint marks;    /* a bit for each mark that was drawn, until the next key */
} SafeguardSvg;

#define SAFEGUARD_SVG_WIDTH 800
#define SAFEGUARD_SVG_MARGIN 24
/* Where a row is drawn. */
#define SAFEGUARD_SVG_LEFT 368
#define SAFEGUARD_SVG_RIGHT 744

typedef enum
{
  SAFEGUARD_TEXT_STYLE_ANSWER,
  SAFEGUARD_TEXT_STYLE_HEADING,
  SAFEGUARD_TEXT_STYLE_NAME,
  SAFEGUARD_TEXT_STYLE_PLAIN,
  SAFEGUARD_TEXT_STYLE_ALARM,
  SAFEGUARD_TEXT_STYLE_FAINT,
  SAFEGUARD_N_LETTERS,
} SafeguardTextStyle;

/* Each can be told from the others without colour. */
typedef enum
{
  SAFEGUARD_MARK_FULL,    /* done, there, this year: filled */
  SAFEGUARD_MARK_OPEN,    /* allowed, last year: an outline */
  SAFEGUARD_MARK_LATE,    /* too late, too much: striped */
  SAFEGUARD_MARK_TO_COME, /* a broken outline */
  SAFEGUARD_MARK_LIMIT,   /* a strong line across, where a limit is */
  SAFEGUARD_MARK_EVENT,   /* a dot where something happened */
  SAFEGUARD_N_MARKS,
} SafeguardMark;

/* @answer is the title, which has one line. @says is a further description for screen readers, and
 * may be NULL. */
SafeguardSvg *safeguard_svg_new (const char *answer, const char *says);
/* Whether @title fits on its line without being made smaller. */
gboolean safeguard_svg_title_fits (const char *title);
/* Ends the picture; (transfer full): its text. */
char *safeguard_svg_finish (SafeguardSvg *self);
/* An upper limit on the width of @text in any usual font, without loading one. */
int safeguard_svg_measure (SafeguardTextStyle letters, const char *text);
/* Writes @text from @y, wrapped to @width. Returns the position of the next line. */
int safeguard_svg_write (
    SafeguardSvg *self, SafeguardTextStyle letters, int x, int y, int width, const char *text);
/* A paragraph across the picture; nothing if @text is NULL. */
void safeguard_svg_add_text (SafeguardSvg *self, SafeguardTextStyle letters, const char *text);

/* Starts a list of rows, under @heading unless that is NULL. */
void safeguard_svg_begin_rows (SafeguardSvg *self, const char *heading);
void safeguard_svg_end_rows (SafeguardSvg *self);
/* What a row says of @name, which is read out too. */
typedef struct
{
  const char *name;
  const char *says;
  const char *more; /* faint; NULL: nothing */
  gboolean alarm;
  guint n_lines; /* the lines of its drawing; 0 if it has only words */
} SafeguardSvgRow;

void safeguard_svg_begin_row (SafeguardSvg *self, const SafeguardSvgRow *row);
void safeguard_svg_end_row (SafeguardSvg *self);
/* Draws in the row from @from to @to, in its @line, from 0; a limit or an event stands at @to. */
void safeguard_svg_draw (SafeguardSvg *self, SafeguardMark mark, int from, int to, guint line);
/* Adds a row to say that @n rows are left out, unless @n is 0. @says describes them. */
void safeguard_svg_add_left_out (SafeguardSvg *self, guint n, const char *says);
/* Adds a key to the marks that were drawn. @words has a label for each. */
void safeguard_svg_add_key (SafeguardSvg *self, const char *const *words);

/* --- axes */

/* Centres @label at @x, on the current line. The caller must avoid overlaps. */
void safeguard_svg_add_label (SafeguardSvg *self, int x, const char *label);
/* 0 to 100 per cent above the rows that follow. */
void safeguard_svg_add_per_cents (SafeguardSvg *self);
/* A line down through the rows that follow, with @label beside its upper end. */
void safeguard_svg_add_moment (SafeguardSvg *self, int x, const char *label);
/* The position of @value on a scale from @from to @to, clamped to its ends. */
int safeguard_svg_scale (gint64 value, gint64 from, gint64 to);
