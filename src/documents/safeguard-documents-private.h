/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call to write a document from a record. */
#pragma once

#include "safeguard-json-private.h"

/* Which document to make. */
typedef struct
{
  const char *name;
  const char *format; /* "docx" or "html"; NULL for "docx" */
  const char *to;     /* NULL unless the document is addressed to one party */
} SafeguardDocumentChoice;

/* The kind of record that the document @name is made from, or NULL unless it needs one kind. */
const char *safeguard_documents_find_kind (const char *name);
/* Returns the file. @made may be NULL, and gets its description (transfer full). (transfer full) */
GBytes *safeguard_documents_make (SafeguardResult *result,
                                  const SafeguardDocumentChoice *choice,
                                  SafeguardDocumentInfo **made,
                                  GError **error);

/* A SafeguardWriteItem. */
void safeguard_document_info_write (gpointer info, SafeguardJson *json);
