/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"
#include "safeguard-year-subjects-private.h"

/* The records of @paths. With @may_ask, somebody at a terminal is asked what cannot be told from
 * them, and the answers are kept in their mapping. (transfer full) */
SafeguardYearRecords *
safeguard_cli_year_read (const char *const *paths, gboolean may_ask, GError **error);
/* What is still open, @most of it, each with the lines that would answer it. */
void safeguard_cli_year_print_questions (SafeguardPage *page,
                                         const SafeguardYearRecords *records,
                                         const char *const *paths,
                                         guint most);

/* Whether the table of that subject was asked for, and how many were. */
gboolean safeguard_cli_year_asks_for (guint subject);
guint safeguard_cli_year_count_tables (void);

/* Whether --output names a folder: one that is there, or a name without an ending. */
gboolean safeguard_cli_year_is_folder (const char *path);
/* FALSE if @path is one of @inputs, or would be read with them next time. */
gboolean safeguard_cli_year_check_apart (const char *path, char **inputs, GError **error);
/* Writes the page, workbook or folder at @path. */
gboolean safeguard_cli_year_save (const SafeguardCommand *command,
                                  const char *path,
                                  const SafeguardYearAsked *asked,
                                  GError **error);
/* Writes the empty workbook of the year of @on to @path. */
gboolean safeguard_cli_year_save_new (const SafeguardCommand *command,
                                      const char *path,
                                      SafeguardDayNumber on,
                                      GError **error);
