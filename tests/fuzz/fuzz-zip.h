/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <zip.h>

/* A change to a zip breaks its checksum, so XML is fuzzed unpacked. This makes a zip in which every
 * one of @parts contains @data. (transfer full) */
static inline GBytes *
fuzz_make_zip (const void *data, gsize size, const char *const *parts)
{
  zip_source_t *packed = zip_source_buffer_create (NULL, 0, 0, NULL);
  zip_t *zip = zip_open_from_source (packed, ZIP_TRUNCATE, NULL);
  zip_stat_t about;

  zip_source_keep (packed);
  for (guint i = 0; parts[i] != NULL; i++)
    {
      zip_file_add (zip, parts[i], zip_source_buffer (zip, data, size, 0), 0);
      zip_set_file_compression (zip, i, ZIP_CM_STORE, 0);
    }
  g_assert_cmpint (zip_close (zip), ==, 0);
  g_assert_cmpint (zip_source_stat (packed, &about), ==, 0);

  char *bytes = g_malloc (about.size);

  zip_source_open (packed);
  g_assert_cmpint (zip_source_read (packed, bytes, about.size), ==, (zip_int64_t)about.size);
  zip_source_close (packed);
  zip_source_free (packed);

  return g_bytes_new_take (bytes, about.size);
}
