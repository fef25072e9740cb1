/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <json-glib/json-glib.h>
#include <stdio.h>

/* Text for people, laid out for a terminal and written at the end, in one piece. */
typedef struct
{
  GString *text;
  gboolean colour;
  glong width;
  gboolean is_terminal; /* and its width is known */
  gboolean alarmed;     /* the warning about danger has been printed */
  gboolean summarised;  /* the summary has been printed */
  guint32 continued;    /* bit n is set if line n, from 0, continues the text above it */
  guint n_advice_lines; /* the lines at the top that are never cut */
  gboolean shows_all_steps;
  gboolean is_short; /* it follows the summary's `left_out` */
  guint n_free_rows; /* that the page can fill on a terminal. Otherwise G_MAXUINT */
  gboolean has_headline;
  gsize headline_start; /* in @text */
} SafeguardPage;

typedef enum
{
  SAFEGUARD_TONE_PLAIN,
  SAFEGUARD_TONE_STRONG,
  SAFEGUARD_TONE_ALARM,
  SAFEGUARD_TONE_FAINT,
} SafeguardTone;

/* Colour only where a terminal shows it and NO_COLOR is not set (no-color.org). @stream is NULL
 * for a page that is saved, whose `text` the caller then takes. */
void safeguard_page_open (SafeguardPage *self, FILE *stream);
/* Returns FALSE if writing fails. */
gboolean safeguard_page_close (SafeguardPage *self, FILE *stream);
/* Prints one line without a page. Quoted text is cleaned in the same way. */
void safeguard_cli_print_line (FILE *stream, const char *format, ...) G_GNUC_PRINTF (2, 3);
void safeguard_page_break (SafeguardPage *self);
void safeguard_page_heading (SafeguardPage *self, const char *text);
/* Prints one line, so that programs can search for it. It is wrapped only on a terminal, which
 * would otherwise split a word. */
void safeguard_page_line (SafeguardPage *self, SafeguardTone tone, const char *text);
/* Prints a line that people copy, such as a command. It is never wrapped. */
void safeguard_page_whole_line (SafeguardPage *self, SafeguardTone tone, const char *text);
/* Wraps @text; @first is what its first line begins with, the others are indented as far. */
void safeguard_page_paragraph (SafeguardPage *self,
                               SafeguardTone tone,
                               const char *first,
                               const char *text);
/* One "name   value" line; nothing if @value is NULL. */
void safeguard_page_field (SafeguardPage *self, const char *name, const char *value);
/* A table's column: its heading, and the member of each row to show. @cell can format it, as
 * safeguard_json_moment() does. An empty cell is a dash. A @whole column never wraps, because
 * people use it to look up records. */
typedef struct
{
  const char *heading;
  const char *member;
  char *(*cell) (JsonObject *row, const char *member);
  gboolean whole;
} SafeguardColumn;
/* Prints a row for each object in @rows, if there are any, below the optional @heading. The last of
 * @columns has no heading. Empty columns are left out. Others wrap at spaces or hyphens until the
 * table fits, starting with those that add the fewest lines. */
void safeguard_page_table (SafeguardPage *self,
                           const char *heading,
                           const SafeguardColumn *columns,
                           GPtrArray *rows);
/* The same for the list under @name in @object. */
void safeguard_page_list (SafeguardPage *self,
                          const char *heading,
                          const SafeguardColumn *columns,
                          JsonObject *object,
                          const char *name);
const char *safeguard_or_dash (const char *text);

/* --- answers */

/* @error as an answer; (transfer full) */
JsonNode *safeguard_json_read_error (const GError *error);
/* Laid out, or without line breaks; (transfer full) */
char *safeguard_json_node_to_text (JsonNode *root);
/* Writes the same text and a line break, a part at a time. Returns FALSE if a write failed. */
gboolean safeguard_json_node_print (JsonNode *root, FILE *stream);
char *safeguard_json_node_to_line (JsonNode *root);

/* These read an answer's members. A null or missing member gives NULL or an empty value. */
const char *safeguard_json_text (JsonObject *object, const char *name);
gboolean safeguard_json_boolean (JsonObject *object, const char *name);
JsonObject *safeguard_json_object (JsonObject *object, const char *name);
guint safeguard_json_length (JsonObject *object, const char *name);
JsonObject *safeguard_json_element (JsonObject *object, const char *name, guint position);
/* The first object in a list whose @member is @value, or NULL. */
JsonObject *
safeguard_json_find (JsonObject *owner, const char *list, const char *member, const char *value);
gboolean safeguard_json_list_has (JsonObject *owner, const char *list, const char *text);
/* Adds the objects of a list to @rows. */
void safeguard_json_add_elements (GPtrArray *rows, JsonObject *object, const char *name);
/* "4.5", "4"; (transfer full) (nullable) */
char *safeguard_json_number (JsonObject *object, const char *name);
/* "yes" or "no"; (transfer full) */
char *safeguard_json_yes_or_no (JsonObject *object, const char *name);
/* The texts of a list, with a comma between; (transfer full) (nullable) */
char *safeguard_json_joined (JsonObject *object, const char *name);
/* "2019-10-07T14:30:00+01:00" as "Mon 7 Oct 2019 14:30"; (transfer full) (nullable) */
char *safeguard_json_moment (JsonObject *object, const char *name);
/* An id as words: "local-authority" as "local authority"; (transfer full) (nullable) */
char *safeguard_json_words (JsonObject *object, const char *name);
/* A list of ids as names: "Panel, Department for Education"; (transfer full) (nullable) */
char *safeguard_json_names (JsonObject *object, const char *name);
