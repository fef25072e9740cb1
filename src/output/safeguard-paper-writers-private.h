/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-paper-private.h"

/* The same paper always gives the same bytes. Both formats end in a seal, which records
 * @is_public. (transfer full) */

GBytes *safeguard_paper_to_docx (const SafeguardPaper *self, gboolean is_public, GError **error);
GBytes *safeguard_paper_to_html (const SafeguardPaper *self, gboolean is_public);
