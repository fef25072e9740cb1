/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-table-private.h"

/* The first fact at or after @from that a row uses, or G_MAXUINT. @self may be NULL. */
guint safeguard_table_find_used (const SafeguardDecisionTable *self, guint from);
