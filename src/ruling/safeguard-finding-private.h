/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-citation-private.h"

typedef struct
{
  const char *code;
  SafeguardFindingSeverity severity;
  const char *template_text;
} SafeguardFindingEntry;

const SafeguardFindingEntry *safeguard_finding_registry (gsize *n_entries);

/* A finding of the registry. @citations is a list of SafeguardCitation or NULL, @facts a vector of
 * fact ids or NULL; then come pairs of argument name and text, and NULL. */
SafeguardFinding *safeguard_finding_new (const char *code,
                                         GListModel *citations,
                                         const char *const *facts,
                                         ...) G_GNUC_NULL_TERMINATED;
/* Says which event a new finding is about, and returns the finding. @event is an id, or NULL. The
 * template must have the form "subject: detail". */
SafeguardFinding *safeguard_finding_about (const char *event, SafeguardFinding *self);
void safeguard_finding_write (gpointer finding, SafeguardJson *builder);
/* Marks a new finding as depending on a note that nobody has confirmed. It is then not verified. */
void safeguard_finding_make_provisional (SafeguardFinding *self);
