/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* The text that a fund is kept in, however its owner saved it: one event a line, one JSON list, or
 * a map that has the list under "entries" or "events". It is read part by part, so that what grows
 * with use has no limit on the whole: each event has its own. */
typedef struct _SafeguardFundText SafeguardFundText;

/* Where a part stands in the text. */
typedef struct
{
  gsize from;
  gsize length;
} SafeguardTextPart;

/* How long the text is without the beginning of a letter that its last line was cut in. */
gsize safeguard_fund_text_without_cut_letter (const char *text, gsize length);
/* @bytes are as they were saved. NULL with NOT_UTF8 or CONTAINS_NUL. */
SafeguardFundText *safeguard_fund_text_new (const char *name, GBytes *bytes, GError **error);
void safeguard_fund_text_free (SafeguardFundText *self);
/* The next part, read: an event, or a list or a map of them. NULL at the end, or with an error at
 * its place. */
SafeguardDocument *
safeguard_fund_text_next (SafeguardFundText *self, SafeguardTextPart *part, GError **error);
/* All of it as one part. */
SafeguardTextPart safeguard_fund_text_get_whole (const SafeguardFundText *self);
/* A part again. */
SafeguardDocument *safeguard_fund_text_read (const SafeguardFundText *self,
                                             const SafeguardTextPart *part,
                                             GError **error);
/* @error, whose place is one within a part, at its place in the text. */
void safeguard_fund_text_place (const SafeguardFundText *self,
                                const SafeguardTextPart *part,
                                GError **error);
/* What to tell of lines that a program was stopped in while it wrote, and that are left out: of
 * SafeguardIssue. Borrowed. */
const GPtrArray *safeguard_fund_text_get_cut (const SafeguardFundText *self);
/* The list of events that @node is, or has; NULL: it is one event. */
const SafeguardNode *safeguard_fund_find_list (const SafeguardNode *node);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardFundText, safeguard_fund_text_free)

/* A fund of this size can be read within 2 GB. */
#define SAFEGUARD_FUND_MAX_BYTES (832 * 1024 * 1024)
/* Returns FALSE with TOO_LARGE if the text and @n_events read from it are above that limit. */
gboolean
safeguard_fund_text_check_size (const SafeguardFundText *self, guint n_events, GError **error);
