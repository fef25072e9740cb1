/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "area/safeguard-area-private.h"

/* One invented case, kept under two policies at once. tests/histories/case.py explains the moves.
 */
typedef struct
{
  SafeguardAreaRecord *records[2];
  SafeguardResult *results[2]; /* after the last move */
  SafeguardMoment now;
} SafeguardReplay;

/* Each history is a GPtrArray of moves. (transfer full) */
GPtrArray *safeguard_replay_load_histories (void);
void safeguard_replay_init (SafeguardReplay *self,
                            SafeguardCatalogue *catalogue,
                            SafeguardPolicy *const policies[2]);
/* Returns FALSE if the history cannot continue, because a policy lacks something that @move needs.
 */
gboolean safeguard_replay_move (SafeguardReplay *self, const char *move);
void safeguard_replay_clear (SafeguardReplay *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardReplay, safeguard_replay_clear)
