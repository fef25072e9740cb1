/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <zip.h>

#include "safeguard-case-rows-private.h"

/* A part of a zip, unpacked while it is read. */

/* How far all parts of a zip have been unpacked. */
typedef struct
{
  guint64 left;            /* bytes that may still be unpacked */
  guint64 unpacked;        /* that the parts come to, as the zip says; ... */
  gsize packed;            /* ... and the zip itself */
  SafeguardCaseRows *rows; /* for whom it is read, and who may have it stopped */
} SafeguardCaseUnpacking;

/* Takes @file, of the workbook @name. @unpacking outlives the stream, as the name does. It fails
 * with TOO_LARGE where nothing is left, with STOPPED, and with MALFORMED_TEXT where the zip is
 * damaged. */
GInputStream *
safeguard_case_part_new (const char *name, zip_file_t *file, SafeguardCaseUnpacking *unpacking);
