/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A position in a user's files. The strings are borrowed. */
typedef struct
{
  const char *file;
  const char *sheet; /* NULL: the file has none */
  guint row;         /* from 1; 0: the whole table */
  guint column;      /* from 1; 0: the whole row */
} SafeguardCellPlace;

/* "tracker.xlsx, sheet Actions, cell F12"; NULL where it has no file. (transfer full) */
char *safeguard_cell_place_to_text (const SafeguardCellPlace *self);
