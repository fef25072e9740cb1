/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Collects the sheets and columns that were not used, and names them in one sentence. */
#include "safeguard-not-used-private.h"

#include "safeguard-shown-private.h"

/* The most sheets and columns that are named. Any others are only counted. */
#define MAX_NAMED 8
/* A longer heading is probably a sentence, so its column is given by number. */
#define MAX_HEADING_LENGTH 60

typedef struct
{
  char *sheet;
  char *column; /* NULL for the whole sheet */
} Part;

struct _SafeguardNotUsed
{
  GArray *parts; /* those with figures come first */
  guint n_with_figures;
  GHashTable *seen;
};

static void
clear_part (gpointer part)
{
  g_free (((Part *)part)->sheet);
  g_free (((Part *)part)->column);
}

SafeguardNotUsed *
safeguard_not_used_new (void)
{
  SafeguardNotUsed self = {g_array_new (FALSE, FALSE, sizeof (Part)), 0,
                           g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL)};

  g_array_set_clear_func (self.parts, clear_part);

  return g_memdup2 (&self, sizeof self);
}

void
safeguard_not_used_free (SafeguardNotUsed *self)
{
  g_array_unref (self->parts);
  g_hash_table_unref (self->seen);
  g_free (self);
}

static void
add (SafeguardNotUsed *self, const char *sheet, const char *column, gboolean has_figures)
{
  if (!g_hash_table_add (self->seen, g_strjoin ("\n", sheet, column, NULL)))
    return;
  g_array_insert_vals (self->parts, has_figures ? self->n_with_figures++ : self->parts->len,
                       &(Part){g_strdup (sheet), g_strdup (column)}, 1);
  g_array_set_size (self->parts, MIN (self->parts->len, MAX_NAMED));
  self->n_with_figures = MIN (self->n_with_figures, MAX_NAMED);
}

void
safeguard_not_used_add_sheet (SafeguardNotUsed *self, const char *sheet, gboolean has_figures)
{
  add (self, sheet, NULL, has_figures);
}

void
safeguard_not_used_add_column (SafeguardNotUsed *self,
                               const char *sheet,
                               const char *heading,
                               guint index,
                               gboolean has_figures)
{
  g_autofree char *line
      = g_strstrip (g_strdelimit (g_utf8_make_valid (heading, -1), "\r\n\t", ' '));
  g_autofree char *column = *line != '\0' && g_utf8_strlen (line, -1) <= MAX_HEADING_LENGTH
                                ? g_strdup_printf ("'%s'", line)
                                : g_strdup_printf ("column %u", index + 1);

  add (self, sheet, column, has_figures);
}

char *
safeguard_not_used_describe (const SafeguardNotUsed *self)
{
  guint n = self->parts->len, n_more = g_hash_table_size (self->seen) - n;

  if (n == 0)
    return NULL;

  g_autoptr (GString) text = g_string_new ("Not used: ");

  for (guint i = 0; i < n; i++)
    {
      const Part *part = &g_array_index (self->parts, Part, i);

      if (part->column == NULL)
        g_string_append_printf (text, "%s; ", part->sheet);
      else if (i + 1 < n && part[1].column != NULL && g_str_equal (part[1].sheet, part->sheet))
        g_string_append_printf (text, "%s, ", part->column);
      else
        g_string_append_printf (text, "%s in %s; ", part->column, part->sheet);
    }
  if (n_more > 0)
    g_string_append_printf (text, "and %u more", n_more);
  else
    g_string_truncate (text, text->len - 2);

  return safeguard_shown_text (g_string_append_c (text, '.')->str);
}
