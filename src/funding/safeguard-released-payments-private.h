/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-book-private.h"

/* Finds the payments in @source that the releases of @year account for, and has the forecast of
 * the statement's book count them once. */
void safeguard_book_match_releases (SafeguardBook *self, const SafeguardBook *source, gint year);
