/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

#include <safeguard/safeguard.h>

/* NULL fields are left out. @document is the title, @source the key in the pack's source list. */
typedef struct
{
  const char *edition;
  const char *source;
  const char *document;
  const char *section;
  const char *paragraph;
  const char *page;
  const char *url;
  const char *decides;  /* the gap that the cited overlay decides */
  const char *replaces; /* the rule that the cited one replaces */
  gboolean verified;
  SafeguardBasis basis;
} SafeguardCitationFields;

SafeguardCitation *safeguard_citation_new (const SafeguardCitationFields *fields);
/* Borrowed. It is NULL unless the citation is an overlay's. */
const char *safeguard_citation_peek_decides (SafeguardCitation *self);
const char *safeguard_citation_peek_replaces (SafeguardCitation *self);
/* Writes one JSON object. */
void safeguard_citation_write (gpointer citation, SafeguardJson *builder);
/* The basis of a rule is that of its first citation. @citations may be NULL or empty. */
SafeguardBasis safeguard_citations_get_basis (GListModel *citations, SafeguardBasis otherwise);
void safeguard_basis_write (SafeguardBasis basis, SafeguardJson *builder);
