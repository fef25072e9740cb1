/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* A record that a door holds between requests, so that a long one is not read again for each event.
 * It is only a cache: the caller has the record's text, and sends it if the token is not known. */
typedef struct
{
  SafeguardAreaRecord *record;
  char *token;       /* names this revision of the record; NULL until it is first held */
  gboolean is_brief; /* only the latest few short records and results are held */

  /* The last result of this revision, and what it was evaluated for; or NULL. */
  SafeguardResult *result;
  gint64 at, known;
  gboolean is_now;

  /* Only the cache uses these. */
  guint n_events; /* when it was last held */
  guint64 last_used, longest_absence;
  GList link;           /* among the latest records, unless it has a @place */
  GSequenceIter *place; /* among the older ones; or NULL */
} SafeguardHeldRecord;

void safeguard_held_record_free (SafeguardHeldRecord *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHeldRecord, safeguard_held_record_free)

/* Gives @held a token, unless it has one. */
void safeguard_door_ensure_token (SafeguardDoor *door, SafeguardHeldRecord *held);
/* Removes the record with @token from @door, so that only one thread uses it. Returns NULL if there
 * is none. (transfer full) */
SafeguardHeldRecord *safeguard_door_take_held (SafeguardDoor *door, const char *token);
/* Drops every held revision of the record with @id. */
void safeguard_door_drop_held (SafeguardDoor *door, const char *id);
/* Takes @held, which has a token. Other records may be dropped. */
void safeguard_door_hold (SafeguardDoor *door, SafeguardHeldRecord *held);
