/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

/* Where older packs are pinned: what the newest ones say of the same child. */
struct _SafeguardNewest
{
  char *headline; /* NULL: they were not asked, or gave no ruling */
  char *duty;     /* its id, or NULL */
  SafeguardUrgency urgency;
  gboolean misses_danger; /* they see danger that no ruling by the pinned packs has told of */
  char *differs;          /* the sentence that tells of more than the pinned packs ask; or NULL */
  char *set_aside;        /* the sentence that tells why they answer themselves; or NULL */
};

void safeguard_newest_clear (SafeguardNewest *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardNewest, safeguard_newest_clear)
/* Asks them, if the door has older packs pinned and the request of @aside is of one child. */
void safeguard_newest_ask (SafeguardNewest *self, SafeguardDoor *door, const SafeguardAside *aside);
/* Holds the ruling that is to be the answer against what they said, and has its summary tell. */
void safeguard_newest_compare (SafeguardNewest *self, SafeguardRuling *ruling);
/* From now on they answer in the place of @pinned. */
void safeguard_newest_take_over (SafeguardNewest *self, SafeguardCatalogue *pinned);
/* "pinned", where older packs are; @self may be NULL. */
void safeguard_newest_write (const SafeguardNewest *self,
                             SafeguardCatalogue *catalogue,
                             SafeguardJson *builder);
