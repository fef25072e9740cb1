/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* What @write writes of @item, as a document that never was a text: as safeguard_document_read() of
 * that text, but for the places, and without what is null in an object. @name is a constant. NULL
 * with an error past a limit of the reader. */
SafeguardDocument *safeguard_document_write (const char *name,
                                             SafeguardWriteItem write,
                                             gpointer item,
                                             GError **error);
