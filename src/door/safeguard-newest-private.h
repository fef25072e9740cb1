/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

/* The newest packs' advice about the same child, if older packs are pinned. */
struct _SafeguardNewest
{
  char *headline; /* NULL: they were not asked, or gave no ruling */
  char *duty;     /* its id, or NULL */
  SafeguardUrgency urgency;
  gboolean misses_danger; /* they find danger that the pinned packs have not reported */
  char *differs;          /* says that they require more than the pinned packs; or NULL */
  char *set_aside;        /* says why they are used instead; or NULL */
};

void safeguard_newest_clear (SafeguardNewest *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardNewest, safeguard_newest_clear)
/* Evaluates the request in @aside under the newest packs, if older ones are pinned and it is about
 * one child. */
void safeguard_newest_ask (SafeguardNewest *self, SafeguardDoor *door, const SafeguardAside *aside);
/* Compares the result with their advice, and adds any warning to its summary. */
void safeguard_newest_compare (SafeguardNewest *self, SafeguardRuling *ruling);
/* Sets the notice that the newest packs are used instead of @pinned. */
void safeguard_newest_take_over (SafeguardNewest *self, SafeguardCatalogue *pinned);
/* Writes "pinned" if older packs are pinned. @self may be NULL. */
void safeguard_newest_write (const SafeguardNewest *self,
                             SafeguardCatalogue *catalogue,
                             SafeguardJson *builder);
