/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Files that are recognised but not used for any duty or measure. */
#pragma once

#include "safeguard-case-rows-private.h"
#include "safeguard-extract-private.h"

/* Records that @file was recognised, but is of a kind that is not read. */
void safeguard_case_file_set_unsupported (SafeguardCaseFile *file);

/* Returns the type of table that has these headings, or NULL. */
const char *safeguard_case_unsupported_find_table (const SafeguardExtractRow *headings);
/* Returns the place of the headings of such a table and sets @kind, or returns -1. */
int safeguard_case_unsupported_find_headings (const SafeguardExtract *extract, const char **kind);
/* Returns the type of XML return that has this element, or NULL. */
const char *safeguard_case_unsupported_find_return (const char *element);
/* Adds sentences that name the files that were not read and the XML blocks that were ignored. */
void safeguard_case_rows_describe_unread (const SafeguardCaseRows *self, GPtrArray *sentences);
/* Sets @error and returns FALSE if some files were not read and the others have no events. */
gboolean safeguard_case_rows_check_supported (const SafeguardCaseRows *self, GError **error);
