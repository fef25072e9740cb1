/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Passes the contents of a Word document or a web page to a draft. */
#include "safeguard-draft-private.h"

#include "safeguard-text-document-private.h"

static void
begin_table (gpointer self)
{
  safeguard_drafting_begin_table (self);
}

static void
begin_row (gpointer self)
{
  safeguard_drafting_begin_row (self);
}

static void
drop_row (gpointer self)
{
  safeguard_drafting_drop_row (self);
}

static void
end_rows (gpointer self, SafeguardTablePart part)
{
  safeguard_drafting_end_rows (self, part);
}

static void
begin_cell (gpointer self)
{
  safeguard_drafting_begin_cell (self);
}

static void
span (gpointer self, guint64 columns, guint64 rows)
{
  safeguard_drafting_span (self, columns, rows);
}

static void
add_text (gpointer self, const char *text, gsize length)
{
  safeguard_drafting_add_text (self, text, length);
}

static void
end_paragraph (gpointer self)
{
  safeguard_drafting_end_paragraph (self);
}

static void
end_table (gpointer self)
{
  safeguard_drafting_end_table (self);
}

static SafeguardTextDocument
make_document (SafeguardDrafting *self)
{
  static const SafeguardTextDocumentReader reader = {
      begin_table, begin_row, drop_row,      end_rows,  begin_cell,
      span,        add_text,  end_paragraph, end_table,
  };

  return (SafeguardTextDocument){&reader, self, self->name, &self->is_too_large,
                                 self->prose != NULL};
}

gboolean
safeguard_drafting_read_word (SafeguardDrafting *self,
                              GBytes *bytes,
                              gboolean *is_word,
                              GError **error)
{
  SafeguardTextDocument document = make_document (self);
  gboolean is_read = safeguard_text_document_read_word (&document, bytes, is_word, error);

  if (self->prose != NULL && document.is_template)
    g_string_truncate (self->prose, 0);

  return is_read;
}

void
safeguard_drafting_read_html (SafeguardDrafting *self, const char *html)
{
  SafeguardTextDocument document = make_document (self);

  safeguard_text_document_read_html (&document, html);
}
