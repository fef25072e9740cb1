/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes a cell's position by its file, its sheet and a reference such as B7. */
#include "safeguard-cell-place-private.h"

#define LETTERS 26

char *
safeguard_cell_place_to_text (const SafeguardCellPlace *self)
{
  if (self->file == NULL)
    return NULL;

  GString *text = g_string_new (self->file);

  if (self->sheet != NULL)
    g_string_append_printf (text, ", sheet %s", self->sheet);
  if (self->row == 0)
    return g_string_free (text, FALSE);
  g_string_append (text, self->column != 0 ? ", cell " : ", row ");

  gssize at = (gssize)text->len;

  for (guint left = self->column; left > 0; left = (left - 1) / LETTERS)
    g_string_insert_c (text, at, (char)('A' + (left - 1) % LETTERS));
  g_string_append_printf (text, "%u", self->row);

  return g_string_free (text, FALSE);
}
