/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-formatting-private.h"

/* Reads the paragraphs and tables of a Word document or a web page, and passes them on in order. */

/* Unpacked, with its pictures. */
#define SAFEGUARD_TEXT_DOCUMENT_MAX_BYTES (256 * 1024 * 1024)
/* Styles in a Word document, or CSS selectors that hide, strike out or raise text. */
#define SAFEGUARD_TEXT_DOCUMENT_MAX_STYLES 100000
/* HTML elements that are open at once. */
#define SAFEGUARD_TEXT_DOCUMENT_MAX_HTML_DEPTH 100000

typedef enum
{
  SAFEGUARD_TABLE_HEAD,
  SAFEGUARD_TABLE_BODY,
  SAFEGUARD_TABLE_FOOT,
} SafeguardTablePart;

typedef struct
{
  void (*begin_table) (gpointer data);
  void (*begin_row) (gpointer data);
  /* The row that has begun is hidden. */
  void (*drop_row) (gpointer data);
  /* Ends a group of rows, and any cells that span them. */
  void (*end_rows) (gpointer data, SafeguardTablePart part);
  void (*begin_cell) (gpointer data);
  /* Describes the cell that has begun. Either number may be 0, which means 1. */
  void (*span) (gpointer data, guint64 columns, guint64 rows);
  void (*add_text) (gpointer data, const char *text, gsize length);
  void (*end_paragraph) (gpointer data);
  void (*end_table) (gpointer data);

  /* These may be NULL. Only a Word document calls them. */
  void (*describe_cell) (gpointer data, gboolean continues_above, SafeguardColour fill);
  void (*add_struck_text) (gpointer data, const char *text, gsize length);
} SafeguardTextDocumentReader;

typedef struct
{
  const SafeguardTextDocumentReader *reader;
  gpointer data;
  const char *name;       /* of the file, for messages */
  gboolean *is_too_large; /* set when a limit is passed. The reader may set it too */
  gboolean is_prose;      /* adds bullets, keeps raised words and leaves out concealed text */
  gboolean reads_symbols; /* turns ticks and crosses in symbol fonts into Unicode */
  gboolean is_template;   /* set if a Word document has placeholders and no text of its own */
} SafeguardTextDocument;

/* @bytes is a zip. Sets @is_word to FALSE if it is something else, such as a workbook. */
gboolean safeguard_text_document_read_word (SafeguardTextDocument *self,
                                            GBytes *bytes,
                                            gboolean *is_word,
                                            GError **error);
/* @html is valid UTF-8. */
void safeguard_text_document_read_html (SafeguardTextDocument *self, const char *html);
