/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>
#include <zip.h>

#include "safeguard-workbook-private.h"

/* A part of a zip, unpacked while it is read. */

/* How far all parts of a zip have been unpacked. */
typedef struct
{
  guint64 left;                 /* bytes that may still be unpacked */
  guint64 unpacked;             /* that the parts come to, as the zip says; ... */
  gsize packed;                 /* ... and the zip itself */
  SafeguardWorkbookWatch watch; /* or NULL */
  gpointer data;
} SafeguardUnpacking;

/* Takes @file, of the workbook @name. @unpacking outlives the stream, as the name does. It fails
 * with TOO_LARGE where nothing is left, with STOPPED, and with MALFORMED_TEXT where the zip is
 * damaged. */
GInputStream *
safeguard_workbook_part_new (const char *name, zip_file_t *file, SafeguardUnpacking *unpacking);
/* NULL if it is damaged. @bytes have to outlive it; zip_discard() ends it. */
zip_t *safeguard_zip_open (GBytes *bytes);
