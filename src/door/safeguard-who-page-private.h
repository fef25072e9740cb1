/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Writes an answer to `who` as HTML, with a printed page for each group. @notice goes above each to
 * say that the arrangements have expired, and may be NULL. (transfer full) */
char *safeguard_who_page_write (const SafeguardNode *answer, const char *notice);
