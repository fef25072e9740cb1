/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Reads a saved fund: one event per line, a JSON list, or a map with that list under "entries" or
 * "events". A fund grows with use, so it is read in parts and the size limit applies to each
 * event. */
typedef struct _SafeguardFundText SafeguardFundText;

/* A part's position in the text. */
typedef struct
{
  gsize from;
  gsize length;
} SafeguardTextPart;

/* The length of the text, without any incomplete character at its end. */
gsize safeguard_fund_text_without_cut_letter (const char *text, gsize length);
/* @bytes are as they were saved. NULL with NOT_UTF8 or CONTAINS_NUL. */
SafeguardFundText *safeguard_fund_text_new (const char *name, GBytes *bytes, GError **error);
void safeguard_fund_text_free (SafeguardFundText *self);
/* Parses the next event, or list or map of events. Returns NULL at the end, or with an error. */
SafeguardDocument *
safeguard_fund_text_next (SafeguardFundText *self, SafeguardTextPart *part, GError **error);
/* All of it as one part. */
SafeguardTextPart safeguard_fund_text_get_whole (const SafeguardFundText *self);
/* A part again. */
SafeguardDocument *safeguard_fund_text_read (const SafeguardFundText *self,
                                             const SafeguardTextPart *part,
                                             GError **error);
/* Converts the position of @error from within a part to within the whole text. */
void safeguard_fund_text_place (const SafeguardFundText *self,
                                const SafeguardTextPart *part,
                                GError **error);
/* A SafeguardIssue for each incomplete line that was skipped. Borrowed. */
const GPtrArray *safeguard_fund_text_get_cut (const SafeguardFundText *self);
/* The list of events that @node is or contains, or NULL if it is one event. */
const SafeguardNode *safeguard_fund_find_list (const SafeguardNode *node);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardFundText, safeguard_fund_text_free)

/* A fund of this size can be read within 2 GB. */
#define SAFEGUARD_FUND_MAX_BYTES (832 * 1024 * 1024)
/* Returns FALSE with TOO_LARGE if the text and @n_events read from it are above that limit. */
gboolean
safeguard_fund_text_check_size (const SafeguardFundText *self, guint n_events, GError **error);
