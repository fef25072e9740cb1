/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a file into memory, after checking its size. */
#pragma once

#include <glib.h>

/* Reads all of a file. A NUL follows the bytes, so they can be used as a string without a copy.
 *
 * Returns NULL with FILE_UNREADABLE, or with TOO_LARGE if the file has more than @most bytes. Then
 * @ends, which may be NULL, gets its start and its end as UTF-8, to be searched for danger. */
GBytes *safeguard_file_read_whole (const char *path, gsize most, GBytes **ends, GError **error);
/* The same, for an open descriptor. @path is for messages. */
GBytes *safeguard_descriptor_read_whole (
    const char *path, int file, gsize most, GBytes **ends, GError **error);

/* Whether @path is a regular file of more than @most bytes. */
gboolean safeguard_file_is_larger (const char *path, gsize most);
/* Returns exactly @size bytes of a longer file: its start, a line feed and its last 256 KiB.
 * Returns NULL if it cannot be read. */
GBytes *safeguard_file_peek_ends (const char *path, gsize size);

/* Opens a file for reading. Returns -1 with FILE_UNREADABLE. */
int safeguard_descriptor_open (const char *path, GError **error);
/* Reads up to @most bytes from the current position. Returns NULL with FILE_UNREADABLE. */
GBytes *safeguard_descriptor_read (const char *path, int file, gsize most, GError **error);
