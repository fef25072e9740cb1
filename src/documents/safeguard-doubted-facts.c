/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells a document's reader which facts depend on a note that was withdrawn or corrected. */
#include "safeguard-documents-internal.h"

#include "kinds/common/safeguard-stored-note-private.h"

static void
add_warning (SafeguardComposer *self, gboolean is_retracted, const char *id)
{
  g_autofree char *facts = safeguard_confirmations_dup_open_facts (self->result, is_retracted);

  if (facts != NULL)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, id, "facts", facts, (char *)NULL));
}

void
safeguard_composer_add_doubted_facts (SafeguardComposer *self)
{
  add_warning (self, TRUE, "note-withdrawn");
  add_warning (self, FALSE, "note-corrected");
}
