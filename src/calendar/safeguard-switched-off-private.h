/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* A timescale that a layer switches off, and no higher layer restores. Rules that name it apply
 * without it, and are listed so that users can be warned. */
typedef struct
{
  char *id;
  char *reason;
  SafeguardPack *pack;
  const SafeguardNode *off; /* its node in @pack */
  GPtrArray *named_by;      /* places in words, owned */
} SafeguardOffTimescale;

/* Lists SafeguardOffTimescale items. @sections has the remaining SafeguardRule items.
 * (transfer full) */
GPtrArray *safeguard_switched_off_list (const SafeguardLayers *layers, const GArray *sections);
/* Borrowed; NULL if it is not switched off. */
SafeguardOffTimescale *safeguard_switched_off_find (const GPtrArray *off, const char *id);
/* Records that a rule's @node names it. Call this only while compiling. */
void safeguard_switched_off_note (SafeguardOffTimescale *self, const SafeguardNode *node);
/* Warns about the rules that name it, at the place where it is switched off. */
void safeguard_switched_off_tell (const GPtrArray *off, SafeguardIssueLog *log);
