/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* What @write writes of @item, as a document that never was a text: as safeguard_document_read() of
 * that text, but for the places, and without what is null in an object. @name is copied. NULL
 * with an error past a limit of the reader. */
SafeguardDocument *safeguard_document_write (const char *name,
                                             SafeguardWriteItem write,
                                             gpointer item,
                                             GError **error);
/* The same with what is null in an object. */
SafeguardDocument *safeguard_document_write_with_nulls (const char *name,
                                                        SafeguardWriteItem write,
                                                        gpointer item,
                                                        GError **error);
/* As safeguard_document_read_request() of the text that safeguard_json_new() lays out, with the
 * places in that: answers name them. */
SafeguardDocument *
safeguard_document_write_request (SafeguardWriteItem write, gpointer item, GError **error);
/* As safeguard_document_write(), of an object that tells what happened, in as little
 * memory as safeguard_document_excerpt() takes; @name has to outlive it. */
SafeguardDocument *safeguard_document_write_record (const char *name,
                                                    SafeguardWriteItem write,
                                                    gpointer item,
                                                    GError **error);
