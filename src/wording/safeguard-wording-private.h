/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fixed wording of documents, and an overlay's changes to it. The default wording is in
 * safeguard-wording.def. */
#pragma once

#include "safeguard-layers-private.h"

/* The wording that every document shares. */
#define SAFEGUARD_WORDING_COMMON "common"

typedef struct
{
  const char *id;
  const char *text;
} SafeguardWording;

/* The default wording of @document. It ends with a NULL id. Returns NULL for an unknown name. */
const SafeguardWording *safeguard_wording_list (const char *document);
/* Maps each id to its text, for @document and the common wording. @layers must outlive it.
 * (transfer container) */
GHashTable *safeguard_wording_collect (const SafeguardLayers *layers, const char *document);
/* Reports wording in @layers that has an unknown document, id or placeholder. */
void safeguard_wording_check (const SafeguardLayers *layers, SafeguardIssueLog *log);
/* The default wording of @document as the YAML of an overlay. Fails with WRONG_VALUE, and lists the
 * names. (transfer full) */
char *safeguard_wording_to_yaml (const char *document, GError **error);
