/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Builds a document directly from what @write writes for @item. It is like
 * safeguard_document_read() of that JSON, without positions or null members. @name is copied. Fails
 * if it exceeds the reader's limits. */
SafeguardDocument *safeguard_document_write (const char *name,
                                             SafeguardWriteItem write,
                                             gpointer item,
                                             GError **error);
/* The same, but keeps null members. */
SafeguardDocument *safeguard_document_write_with_nulls (const char *name,
                                                        SafeguardWriteItem write,
                                                        gpointer item,
                                                        GError **error);
/* As safeguard_document_read_request() of the text from safeguard_json_new(). It has that text's
 * positions, because answers show them. */
SafeguardDocument *
safeguard_document_write_request (SafeguardWriteItem write, gpointer item, GError **error);
/* As safeguard_document_write(), for a record's object. It uses as little memory as
 * safeguard_document_excerpt(). @name must outlive it. */
SafeguardDocument *safeguard_document_write_record (const char *name,
                                                    SafeguardWriteItem write,
                                                    gpointer item,
                                                    GError **error);
