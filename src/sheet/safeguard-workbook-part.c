/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-workbook-part-private.h"

#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-phrase-private.h"

typedef struct
{
  GInputStream parent_instance;
  const char *name;
  zip_file_t *file;
  SafeguardUnpacking *unpacking;
  gboolean is_over; /* the size limit was exceeded, so later reads must fail too */
} SafeguardWorkbookPart;

typedef GInputStreamClass SafeguardWorkbookPartClass;

GType safeguard_workbook_part_get_type (void);
G_DEFINE_TYPE (SafeguardWorkbookPart, safeguard_workbook_part, G_TYPE_INPUT_STREAM)

static gssize
safeguard_workbook_part_read (
    GInputStream *stream, void *buffer, gsize count, GCancellable *cancellable, GError **error)
{
  SafeguardWorkbookPart *self = (SafeguardWorkbookPart *)stream;
  zip_int64_t n = zip_fread (self->file, buffer, count);
  SafeguardUnpacking *all = self->unpacking;
  SafeguardPlace place = {self->name, 0, 0, NULL};

  self->is_over = self->is_over || (n >= 0 && (guint64)n > all->left);
  if (n >= 0 && !self->is_over)
    {
      gsize read = (gsize)((guint64)n * all->packed / MAX (all->unpacked, 1));

      all->left -= (guint64)n;
      return all->watch == NULL || all->watch (read, all->data, error) ? (gssize)n : -1;
    }
  if (!self->is_over)
    safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place,
                                     safeguard_phrase ("file-damaged-remedy"),
                                     "part of the workbook is damaged and cannot be unpacked");
  else
    safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, &place, NULL,
                         "the workbook is larger than the limit of %d bytes when unpacked",
                         SAFEGUARD_WORKBOOK_MAX_BYTES);

  return -1;
}

static void
safeguard_workbook_part_finalize (GObject *object)
{
  SafeguardWorkbookPart *self = (SafeguardWorkbookPart *)object;

  zip_fclose (self->file);

  G_OBJECT_CLASS (safeguard_workbook_part_parent_class)->finalize (object);
}

static void
safeguard_workbook_part_class_init (SafeguardWorkbookPartClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_workbook_part_finalize;
  klass->read_fn = safeguard_workbook_part_read;
}

static void
safeguard_workbook_part_init (SafeguardWorkbookPart *self)
{
}

GInputStream *
safeguard_workbook_part_new (const char *name, zip_file_t *file, SafeguardUnpacking *unpacking)
{
  SafeguardWorkbookPart *self = g_object_new (safeguard_workbook_part_get_type (), NULL);

  self->name = name;
  self->file = file;
  self->unpacking = unpacking;

  return G_INPUT_STREAM (self);
}

zip_t *
safeguard_zip_open (GBytes *bytes)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  zip_source_t *source = zip_source_buffer_create (text, length, 0, NULL);
  zip_t *zip = source != NULL ? zip_open_from_source (source, ZIP_RDONLY, NULL) : NULL;

  if (zip == NULL && source != NULL)
    zip_source_free (source);

  return zip;
}
