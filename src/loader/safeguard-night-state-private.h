/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a folder stores about its last sync, so that a list can say that it is out of date. */
#pragma once

#include "safeguard-node-private.h"

/* The hidden subfolder. It has one file for each area and kind of record that is fed. */
#define SAFEGUARD_NIGHT_STATE_FOLDER ".last-night"

/* Something in the last night's rows that no record has. */
typedef struct
{
  char *record; /* its id, or the place of a line that names no record */
  char *task;   /* urgent work that the rows call for; or NULL */
  gboolean has_danger;
  char *task_id, *team, *worker; /* that work's checklist id, and whose it is. Each may be NULL */
} SafeguardUnstoredRows;

typedef struct
{
  char *failure;                 /* why the last night was not stored, with no full stop; or NULL */
  GArray *unstored;              /* of SafeguardUnstoredRows */
  SafeguardDocument *unreported; /* what a killed night may not have reported; or NULL */

  /* The rest is about the last night that was accepted. */
  SafeguardMoment as_at;           /* when its rows first arrived. It may have no day */
  SafeguardDayNumber stale_from;   /* the first date when they are too old; or 0 */
  SafeguardDocument *measurements; /* what the next night is compared with; or NULL */
} SafeguardNightState;

/* An empty @text gives the state of a folder that has never been fed. Returns FALSE, and that same
 * state, if @text is damaged. */
gboolean safeguard_night_state_read (SafeguardNightState *self, const char *text);
/* (transfer full) */
char *safeguard_night_state_to_json (const SafeguardNightState *self);
void safeguard_night_state_clear (SafeguardNightState *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardNightState, safeguard_night_state_clear)

/* Copies the strings. Returns the new element, so that the caller can set its other members. */
SafeguardUnstoredRows *safeguard_night_state_add_unstored (SafeguardNightState *self,
                                                           const char *record,
                                                           const char *task,
                                                           gboolean has_danger);
/* Why a list for @day is out of date, with no full stop. Returns NULL if it is not.
 * (transfer full) */
char *safeguard_night_state_explain (const SafeguardNightState *self, SafeguardDayNumber day);

/* The text of the state at @path. It is empty if there is no file, and damaged if the file cannot
 * be read. (transfer full) */
char *safeguard_night_state_load (const char *path);
