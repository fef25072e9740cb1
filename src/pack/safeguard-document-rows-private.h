/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-private.h"

/* Reads a feed's rows. A character that text cannot have becomes U+FFFD, so that it stops no other
 * row. (transfer full) */
SafeguardDocument *safeguard_document_read_rows (const char *json, GError **error);
