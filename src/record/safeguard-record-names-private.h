/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The built-in events that a pack can add fields to, in a record of @kind. (transfer full) */
char **safeguard_record_names_list_events (const char *kind);
/* The built-in tables of @kind, or of every kind if that is NULL. (transfer full) */
char **safeguard_record_names_list_tables (const char *kind);
