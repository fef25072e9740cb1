/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The zip archive of a Word file, with its styles and other fixed parts (ECMA-376). */
#pragma once

#include <glib.h>

#define SAFEGUARD_DOCX_DECLARATION "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define SAFEGUARD_DOCX_NAMESPACES                                                                  \
  " xmlns:w=\"http://schemas.openxmlformats.org/wordprocessingml/2006/main\""                      \
  " xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\""
#define SAFEGUARD_DOCX_DRAWING "http://schemas.openxmlformats.org/drawingml/2006/"
#define SAFEGUARD_DOCX_SPREADSHEET "http://schemas.openxmlformats.org/spreadsheetml/2006/main"

/* Between the margins of an A4 page, in twips (twentieths of a point). */
#define SAFEGUARD_DOCX_TEXT_WIDTH 9638

typedef struct
{
  const char *document;    /* XML */
  const char *footer;      /* XML, with the relationship "footer" */
  const char *title;       /* plain text for the file's properties */
  guint n_lists;           /* numbered lists, whose w:numId is 2 or more */
  GPtrArray *charts;       /* XML, with the relationships "chart1", "chart2" and so on */
  GPtrArray *chart_sheets; /* the XML of each chart's data */
} SafeguardDocx;

/* (transfer full) */
GBytes *safeguard_docx_pack (const SafeguardDocx *docx, gboolean is_public, GError **error);
