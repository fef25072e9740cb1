/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Adds the paths of the records in @folder and its subfolders to @files, in order of name. It
 * follows links, and reads each folder once. A folder that cannot be listed is added itself, so
 * that reading it gives the error. */
void safeguard_record_files_add_folder (GPtrArray *files, const char *folder);
