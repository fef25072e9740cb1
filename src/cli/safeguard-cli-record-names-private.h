/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps a file's name out of its record's id, and shows it only in the printed list. */
#pragma once

#include "safeguard-cli-private.h"

/* Whether a new record of @kind can have @stem, its file's name without ".json", as its id. */
gboolean safeguard_cli_can_be_id (const char *kind, const char *stem);
/* The table for SafeguardAside's `record_files`, or NULL if the answer must not name files.
 * (transfer none) */
GHashTable *safeguard_cli_collect_record_files (const SafeguardCommand *command);
/* Copies @text, which starts with a record's id. A random id is shortened, and gets the name of its
 * file. Returns NULL if @text is NULL. (transfer full) */
char *safeguard_cli_name_record (const char *text);
