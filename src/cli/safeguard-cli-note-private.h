/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-page-private.h"
#include "safeguard-cli-private.h"

/* Whether the arguments of a verb are a note in somebody's own words: none of them names a file. */
gboolean safeguard_cli_is_note (char *const *rest);
/* Judges a note as the record of the verb. What somebody writes of a child is never refused. */
int safeguard_cli_ask_note (SafeguardCommand *command, SafeguardCliPrint print);
/* 'marks on his arm': an injury that needs explaining */
void safeguard_cli_print_taken (JsonObject *answer, SafeguardPage *page);
