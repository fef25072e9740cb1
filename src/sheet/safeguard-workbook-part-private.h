/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A part of a zip, unpacked while it is read. */
#pragma once

#include <gio/gio.h>
#include <zip.h>

#include "safeguard-workbook-private.h"

/* How far all parts of a zip have been unpacked. */
typedef struct
{
  guint64 left;                 /* bytes that may still be unpacked */
  guint64 unpacked;             /* that the parts come to, as the zip says; ... */
  gsize packed;                 /* ... and the zip itself */
  SafeguardWorkbookWatch watch; /* or NULL */
  gpointer data;
} SafeguardUnpacking;

/* Takes @file, from the workbook @name. @unpacking and @name must outlive the stream. Reading can
 * fail with TOO_LARGE, STOPPED, or MALFORMED_TEXT for a damaged zip. */
GInputStream *
safeguard_workbook_part_new (const char *name, zip_file_t *file, SafeguardUnpacking *unpacking);
/* NULL if it is damaged. @bytes have to outlive it; zip_discard() ends it. */
zip_t *safeguard_zip_open (GBytes *bytes);
