/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* Whether the command's only argument is a stored record. If so, the record's area replaces the
 * default policy. */
gboolean safeguard_command_take_stored (SafeguardCommand *self);
/* For a command whose request always rejects a stored record. If that is its only argument, prints
 * the error with @remedy and returns TRUE. */
gboolean safeguard_command_reject_stored (SafeguardCommand *self, const char *remedy);
/* As safeguard_command_ask_files() with the arguments, which may be folders. It needs --policy only
 * for files that are not stored records. */
int safeguard_command_ask_records (SafeguardCommand *self,
                                   SafeguardJson *request,
                                   SafeguardCliPrint print);

/* Whether the command's only file is a list of stored records, or has one on each line. */
gboolean safeguard_command_has_file_of_many (const SafeguardCommand *self);
