/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The tables of a Word document or a web page, as sheets. */
#pragma once

#include "safeguard-workbook-private.h"

/* Including the places that merged cells cover. */
#define SAFEGUARD_TEXT_TABLES_MAX_CELLS 1000000
#define SAFEGUARD_TEXT_TABLES_MAX_TABLES 2000

typedef struct
{
  GPtrArray *sheets;    /* of SafeguardSheet, named "table 1" and so on */
  GPtrArray *opening;   /* the first short paragraphs, including those in tables */
  guint n_action_lines; /* paragraphs that start like "Action:" or "Action 3 -" */
  gboolean mentions_action;
} SafeguardTextTables;

/* Returns NULL on error, or without an error if the zip is not a Word document. */
SafeguardTextTables *
safeguard_text_tables_read_word (const char *name, GBytes *bytes, GError **error);
/* @html is valid UTF-8. */
SafeguardTextTables *
safeguard_text_tables_read_html (const char *name, const char *html, GError **error);
void safeguard_text_tables_free (SafeguardTextTables *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardTextTables, safeguard_text_tables_free)
