/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* A local rule is unconfirmed if we read only part of its source and the partnership has not
 * adopted it. Like the model's rules, it is a suggestion and has SAFEGUARD_BASIS_MODEL. */

/* Call this before @self is shared. @published is the source's year, month or date, or NULL. */
void safeguard_citation_set_unconfirmed (SafeguardCitation *self, const char *published);
/* The source of an unconfirmed rule, with its year. NULL for any other rule. */
const char *safeguard_citations_peek_unconfirmed (GListModel *citations);
/* Makes @self the citation of our own step, for work that its source only mentions. That is a
 * suggestion too. Call this before @self is shared. */
void safeguard_citation_set_outline (SafeguardCitation *self);
gboolean safeguard_citations_are_outline (GListModel *citations);
/* Whether the rule is a suggestion from the model arrangements, and not from a local source. */
gboolean safeguard_citations_are_from_model (GListModel *citations);
