/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* A source may list its sections in order, each as a name or as {section: name, not-a-rule:
 * reason}. A section may list its paragraphs in the same way. This reports a citation of one that
 * is not listed, as an error in a strict log and otherwise as a warning. A strict log also gets
 * those that nothing cites and that give no reason. */
void safeguard_sections_check (const SafeguardNode *root, SafeguardIssueLog *log);
