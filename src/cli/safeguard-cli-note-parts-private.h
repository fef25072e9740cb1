/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-note-private.h"
#include "safeguard-moment-private.h"
#include "safeguard-words-private.h"

/* A note of what has happened, "referral 1 Dec, strat held yesterday", as the events of a record.
 */

typedef struct
{
  char *typed;
  char **words;           /* in small letters, without signs and without those of its day */
  SafeguardMoment moment; /* of day 0 if it names none that can be */
  gboolean is_dated;
  gboolean is_to_come;
} SafeguardNotePart;

typedef struct
{
  char *text;
  GPtrArray *parts; /* of SafeguardNotePart */
  SafeguardMoment now;
  SafeguardMoment last; /* of the last event */
  GArray *events;
  JsonArray *taken, *harm, *left_out;
  SafeguardMoment latest_harm; /* when the latest suggested harm happened */
} SafeguardNote;

/* FALSE, and it is said why, if the arguments of @command cannot be read as a note. */
gboolean safeguard_note_read (SafeguardNote *self, SafeguardCommand *command);
void safeguard_note_clear (SafeguardNote *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardNote, safeguard_note_clear)

/* Whether its words deny, plan or ask for something: "no strat yet", "ICPC booked". */
gboolean safeguard_note_part_is_open (const SafeguardNotePart *part);
gboolean safeguard_note_word_is_open (char *const *words, guint at);
/* How far what @text says to be so leads. */
SafeguardLeadsTo safeguard_note_weigh (const char *text);

/* The event has no date if @at has no day. */
void safeguard_note_add_event (SafeguardNote *self, const char *type, const SafeguardMoment *at);
/* Adds an event that @words only suggest. */
void safeguard_note_suggest_event (SafeguardNote *self,
                                   const char *type,
                                   const SafeguardMoment *at,
                                   const char *words);
/* Marks the event that was added last as a guess from @words. */
void safeguard_note_mark_suggested (SafeguardNote *self, const char *words);
/* That @part is the event @type, called @name. Without a day it has that of the event before it,
 * or else today: a time limit is then too early rather than too late. FALSE, and it is left out,
 * if its day cannot be or is still to come. */
gboolean
safeguard_note_take_part (SafeguardNote *self, guint part, const char *type, const char *name);
/* Tells that @words were taken for @meant. */
void safeguard_note_tell (SafeguardNote *self, const char *words, const char *meant);
/* Tells of the harm and the danger in @text. */
void safeguard_note_tell_harm (SafeguardNote *self, const char *text);
void safeguard_note_leave_out (SafeguardNote *self, guint part, const char *why);

/* A request whose record has the events, and is open for more members. */
SafeguardJson *safeguard_note_begin_request (const SafeguardNote *self, SafeguardCommand *command);
/* Prints @answer with what was understood and what was left out; the exit status. */
int safeguard_note_print (SafeguardNote *self,
                          SafeguardCommand *command,
                          JsonNode *answer,
                          SafeguardCliPrint print);

/* Lists the parts of a note that were read as events. */
void safeguard_cli_print_events (JsonObject *answer, SafeguardPage *page);

int safeguard_cli_ask_journey_note (SafeguardCommand *command, SafeguardCliPrint print);
int safeguard_cli_ask_dispute_note (SafeguardCommand *command, SafeguardCliPrint print);
