/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-draft-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-markup-private.h"
#include "safeguard-workbook-part-private.h"

/* The tables of a document of Word, as it stands once its tracked changes are accepted. */

typedef struct
{
  SafeguardMarkup markup;
  SafeguardDrafting *drafting;
  guint skips_to; /* the depth of the element that is passed over; 0: none is */
  guint depth;
  gboolean in_text, in_row_properties, is_raised, is_hidden, is_row_deleted;
} Word;

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Word *self = (Word *)markup;
  const char *value = safeguard_attributes_get (attributes, ":val");
  guint64 number = value != NULL ? g_ascii_strtoull (value, NULL, 10) : 0;

  self->depth++;
  if (self->skips_to != 0)
    return;
  self->in_text = strcmp (name, "t") == 0;
  self->is_hidden &= strcmp (name, "r") != 0;
  /* A text box stands there twice, and what was moved or reformatted also as it was before. */
  if (strcmp (name, "Fallback") == 0 || strcmp (name, "moveFrom") == 0
      || g_str_has_suffix (name, "PrChange"))
    self->skips_to = self->depth;
  else if (strcmp (name, "tbl") == 0)
    safeguard_drafting_begin_table (self->drafting);
  else if (strcmp (name, "tr") == 0)
    safeguard_drafting_begin_row (self->drafting);
  else if (strcmp (name, "trPr") == 0)
    self->in_row_properties = TRUE;
  else if (strcmp (name, "del") == 0 && self->in_row_properties)
    self->is_row_deleted = TRUE;
  else if (strcmp (name, "tc") == 0)
    safeguard_drafting_begin_cell (self->drafting);
  else if (strcmp (name, "gridSpan") == 0)
    safeguard_drafting_span (self->drafting, number, 1);
  else if (strcmp (name, "gridBefore") == 0 && number > 0)
    {
      safeguard_drafting_begin_cell (self->drafting);
      safeguard_drafting_span (self->drafting, number, 1);
    }
  else if (strcmp (name, "r") == 0 || strcmp (name, "vertAlign") == 0)
    self->is_raised = g_strcmp0 (value, "superscript") == 0;
  else if (strcmp (name, "br") == 0 || strcmp (name, "tab") == 0)
    safeguard_drafting_add_text (self->drafting, *name == 'b' ? "\n" : " ", 1);
  else if (strcmp (name, "vanish") == 0)
    self->is_hidden = g_strcmp0 (value, "0") != 0 && g_strcmp0 (value, "false") != 0;
  else if (strcmp (name, "numId") == 0 && number > 0 && self->drafting->prose != NULL)
    safeguard_drafting_add_text (self->drafting, "• ", strlen ("• "));
  else if (strcmp (name, "noBreakHyphen") == 0)
    safeguard_drafting_add_text (self->drafting, "-", 1);
}

/* What is raised is the mark of a note, and no digit of a figure; in prose it is the "st" of "1st".
 */
static void
on_text (SafeguardMarkup *markup, const char *text, gsize length)
{
  const Word *self = (const Word *)markup;

  if (self->in_text && !self->is_hidden && (!self->is_raised || self->drafting->prose != NULL))
    safeguard_drafting_add_text (self->drafting, text, length);
}

static void
on_end (SafeguardMarkup *markup, const char *name)
{
  Word *self = (Word *)markup;

  self->in_text = FALSE;
  if (self->skips_to != 0)
    self->skips_to = self->skips_to == self->depth ? 0 : self->skips_to;
  else if (strcmp (name, "p") == 0)
    safeguard_drafting_end_paragraph (self->drafting);
  else if (strcmp (name, "trPr") == 0)
    self->in_row_properties = FALSE;
  else if (strcmp (name, "tr") == 0 && self->is_row_deleted)
    {
      safeguard_drafting_drop_row (self->drafting);
      self->is_row_deleted = FALSE;
    }
  else if (strcmp (name, "tbl") == 0)
    safeguard_drafting_end_table (self->drafting);
  self->depth--;
}

static gboolean
refuse_damaged (const SafeguardDrafting *self, GError **error)
{
  SafeguardPlace place = {self->name, 0, 0, NULL};

  safeguard_error_set (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL,
                       "the file is damaged, or was not copied whole");

  return FALSE;
}

static gboolean
read_document (SafeguardDrafting *self, zip_file_t *file, gsize packed, GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, on_text, on_end, NULL};
  SafeguardUnpacking unpacking = {.left = SAFEGUARD_DRAFT_MAX_BYTES, .packed = packed};
  Word word = {{.reader = &reader, .name = self->name}, self};
  g_autoptr (GError) found = NULL;

  if (file == NULL)
    return refuse_damaged (self, error);

  g_autoptr (GInputStream) stream = safeguard_workbook_part_new (self->name, file, &unpacking);

  if (safeguard_markup_read (&word.markup, stream, &found))
    return TRUE;
  self->is_too_large |= g_error_matches (found, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE);

  return self->is_too_large || refuse_damaged (self, error);
}

gboolean
safeguard_drafting_read_word (SafeguardDrafting *self,
                              GBytes *bytes,
                              gboolean *is_word,
                              GError **error)
{
  zip_t *zip = safeguard_zip_open (bytes);

  if (zip == NULL)
    return refuse_damaged (self, error);

  zip_int64_t place = zip_name_locate (zip, "word/document.xml", ZIP_FL_NOCASE);

  /* As Word in a browser names it. */
  if (place < 0)
    place = zip_name_locate (zip, "word/document2.xml", ZIP_FL_NOCASE);
  *is_word = place >= 0;

  gboolean is_read = place < 0
                     || read_document (self, zip_fopen_index (zip, (zip_uint64_t)place, 0),
                                       g_bytes_get_size (bytes), error);

  zip_discard (zip);

  return is_read;
}
