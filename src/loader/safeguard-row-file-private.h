/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a CSV file or a workbook of many records' rows, and groups the rows by record. */
#pragma once

#include <glib.h>

typedef struct
{
  char *id;
  GString *rows;   /* a JSON list without its closing bracket */
  gboolean is_cut; /* the file ends in the middle of one of its rows */
} SafeguardRecordRows;

/* A line that names no record. */
typedef struct
{
  guint line;
  char *text; /* its cells as a JSON object, to be searched for danger */
} SafeguardStrayLine;

typedef struct
{
  GPtrArray *records; /* of SafeguardRecordRows, in the order of the file */
  GHashTable *by_id;
  GArray *strays;           /* of SafeguardStrayLine */
  GPtrArray *unread_sheets; /* the names of those that are hidden, or that lack the columns */
} SafeguardRowFile;

/* @name is for errors. Clear @self even if this fails. */
gboolean
safeguard_row_file_read (SafeguardRowFile *self, const char *name, GBytes *bytes, GError **error);
void safeguard_row_file_clear (SafeguardRowFile *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardRowFile, safeguard_row_file_clear)
