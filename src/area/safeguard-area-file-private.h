/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Reads the file of a record, and converts it to UTF-8. A NUL follows the bytes. If the file is too
 * large or is not text, @salvaged gets the text to search for danger. */
GBytes *safeguard_area_file_read (const char *path, GBytes **salvaged, GError **error);
