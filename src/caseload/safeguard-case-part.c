/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-part-private.h"

#include "safeguard-case-workbook-private.h"
#include "safeguard-error-private.h"

typedef struct
{
  GInputStream parent_instance;
  const char *name;
  zip_file_t *file;
  SafeguardCaseUnpacking *unpacking;
  gboolean is_over; /* whoever reads in pieces asks once more, and would get what comes behind */
} SafeguardCasePart;

typedef GInputStreamClass SafeguardCasePartClass;

GType safeguard_case_part_get_type (void);
G_DEFINE_TYPE (SafeguardCasePart, safeguard_case_part, G_TYPE_INPUT_STREAM)

static gssize
safeguard_case_part_read (
    GInputStream *stream, void *buffer, gsize count, GCancellable *cancellable, GError **error)
{
  SafeguardCasePart *self = (SafeguardCasePart *)stream;
  zip_int64_t n = zip_fread (self->file, buffer, count);
  SafeguardCaseUnpacking *all = self->unpacking;
  SafeguardPlace place = {self->name, 0, 0, NULL};

  self->is_over = self->is_over || (n >= 0 && (guint64)n > all->left);
  if (n >= 0 && !self->is_over)
    {
      gsize read = (gsize)((guint64)n * all->packed / MAX (all->unpacked, 1));

      all->left -= (guint64)n;
      return safeguard_case_rows_go_on (all->rows, read, error) ? (gssize)n : -1;
    }
  if (!self->is_over)
    safeguard_error_set (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL,
                         "a part of the workbook cannot be unpacked");
  else
    safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, &place, NULL,
                         "the workbook has more than %d bytes when it is unpacked",
                         SAFEGUARD_WORKBOOK_MAX_BYTES);

  return -1;
}

static void
safeguard_case_part_finalize (GObject *object)
{
  SafeguardCasePart *self = (SafeguardCasePart *)object;

  zip_fclose (self->file);

  G_OBJECT_CLASS (safeguard_case_part_parent_class)->finalize (object);
}

static void
safeguard_case_part_class_init (SafeguardCasePartClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_case_part_finalize;
  klass->read_fn = safeguard_case_part_read;
}

static void
safeguard_case_part_init (SafeguardCasePart *self)
{
}

GInputStream *
safeguard_case_part_new (const char *name, zip_file_t *file, SafeguardCaseUnpacking *unpacking)
{
  SafeguardCasePart *self = g_object_new (safeguard_case_part_get_type (), NULL);

  self->name = name;
  self->file = file;
  self->unpacking = unpacking;

  return G_INPUT_STREAM (self);
}
