/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-workbook-check-private.h"

#include <string.h>

#include "safeguard-workbook-part-private.h"

/* Follows the tags of one part. A full XML parser would nearly double the time that a workbook
 * takes. It is not needed, because libxlsxwriter escapes "<" and ">" everywhere else. */
typedef struct
{
  gboolean in_tag;
  gsize length;  /* of the tag so far, without "<" */
  char start[2]; /* of the tag */
  char last;
  guint depth;
  gboolean has_ended; /* the root element */
  guint64 n_values;
} Scanner;

static gboolean
end_tag (Scanner *self)
{
  if (self->length == 0 || self->has_ended)
    return FALSE;
  if (self->start[0] == '?')
    return TRUE;
  if (self->start[0] != '/')
    self->depth++;
  if (self->start[0] == '/' || self->last == '/')
    {
      if (self->depth == 0)
        return FALSE;
      self->has_ended = --self->depth == 0;
    }
  /* A number is in <v>, and a string is in <is>. */
  self->n_values += (self->length == 1 && self->start[0] == 'v')
                    || (self->length == 2 && self->start[0] == 'i' && self->start[1] == 's');

  return TRUE;
}

static void
extend_tag (Scanner *self, const char *text, gsize length)
{
  for (gsize i = 0; i < length && self->length + i < sizeof self->start; i++)
    self->start[self->length + i] = text[i];
  self->length += length;
  self->last = text[length - 1];
}

/* Adds a NUL after the @length bytes of @text. */
static gboolean
scan (Scanner *self, char *text, gsize length)
{
  const char *c = text;

  text[length] = '\0';
  while (*c != '\0')
    if (*c == '<' || *c == '>')
      {
        if (self->in_tag != (*c++ == '>') || (self->in_tag && !end_tag (self)))
          return FALSE;
        self->in_tag = !self->in_tag;
        self->length = 0;
      }
    else
      {
        gsize n = strcspn (c, "<>");

        if (self->in_tag)
          extend_tag (self, c, n);
        c += n;
      }

  return c == text + length;
}

/* libzip checks the CRC when it reaches the end of the part. */
static gboolean
read_part (zip_t *zip, zip_uint64_t index, guint64 *n_values)
{
  zip_file_t *part = zip_fopen_index (zip, index, 0);
  Scanner scanner = {0};
  char buffer[16384];
  zip_int64_t n;

  if (part == NULL)
    return FALSE;
  do
    n = zip_fread (part, buffer, sizeof buffer - 1);
  while (n > 0 && scan (&scanner, buffer, (gsize)n));
  zip_fclose (part);
  *n_values += scanner.n_values;

  return n == 0 && scanner.has_ended && !scanner.in_tag;
}

gboolean
safeguard_workbook_is_complete (GBytes *book, guint64 n_values)
{
  zip_t *zip = safeguard_zip_open (book);
  zip_int64_t n_parts = zip != NULL ? zip_get_num_entries (zip, 0) : 0;
  gboolean is_whole = n_parts > 0;
  guint64 n_found = 0;

  for (zip_int64_t i = 0; is_whole && i < n_parts; i++)
    is_whole = read_part (zip, (zip_uint64_t)i, &n_found);
  g_clear_pointer (&zip, zip_discard);

  return is_whole && n_found == n_values;
}
