/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Converts a simple file to the events of a record. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-note-private.h"

/* --- simple file */

/* Requests and safeguard_area_load() convert a simple file with the same functions. A request first
 * checks it against the rules, because it must reject an unknown name with its line and column.
 * Loading must keep that entry, so that a change to the packs never stops a file from opening. */

/* Reads @text as an object with only @keys, and gives its `id` to @record. (transfer full) */
SafeguardDocument *safeguard_acts_read_file (SafeguardAreaRecord *record,
                                             const char *text,
                                             const char *const *keys,
                                             GError **error);
/* Imports an event that has only a date. If @date is NULL, it does nothing. */
gboolean safeguard_file_import_date (SafeguardAreaRecord *record,
                                     const char *type,
                                     const SafeguardNode *date,
                                     GError **error);
/* Imports one of a concern's `judgements`, without the member @ignored, which may be NULL. */
gboolean safeguard_file_import_judgement (SafeguardAreaRecord *record,
                                          const SafeguardNode *judgement,
                                          const char *ignored,
                                          GError **error);

/* The file of a review or a dispute. */
typedef struct
{
  const SafeguardNode *root, *events;
  GHashTable *skipped; /* the nodes of events to leave out, or NULL */
  const char *origin;  /* the first event's field `converted`, or NULL */
} SafeguardActsFile;

/* The first event of @type, or of any type if that is NULL. (nullable) */
const SafeguardNode *safeguard_acts_find_first (const SafeguardActsFile *file, const char *type);
/* Imports the events. The members @head of the file become fields of the first event of the type
 * @first, or otherwise of the first event. */
gboolean safeguard_acts_convert (SafeguardAreaRecord *record,
                                 const SafeguardActsFile *file,
                                 const char *const *head,
                                 const char *first,
                                 GError **error);
/* If the file has a note, @risk and @harm receive what safeguard_note_find_risk() found, and the
 * caller frees them. */
gboolean safeguard_dispute_import (SafeguardAreaRecord *record,
                                   SafeguardActsFile file,
                                   SafeguardNote **risk,
                                   GPtrArray **harm,
                                   GError **error);

/* Reads the simple file of a meeting or a vote. A request checks it against the rules.
 * safeguard_area_load() checks only its structure, and sets only @log. */
typedef struct
{
  SafeguardIssueLog *log;
  SafeguardGovernance *governance;
  /* The rules rejected @node. To leave it out, clear @error and return TRUE. @name is NULL if it
   * cannot be left out. */
  gboolean (*recover) (gpointer data, const SafeguardNode *node, const char *name, GError **error);
  gpointer data;
  GHashTable *skipped; /* receives the nodes that a meeting leaves out. May be NULL */
  gpointer checked;    /* receives the SafeguardMeeting or SafeguardVote, which the caller frees */
} SafeguardFileReader;

/* These do not read `events`. With rules, @error is required. */
gboolean
safeguard_vote_read_file (SafeguardFileReader *self, const SafeguardNode *file, GError **error);
gboolean
safeguard_meeting_read_file (SafeguardFileReader *self, const SafeguardNode *file, GError **error);
gboolean
safeguard_meeting_read_items (SafeguardFileReader *self, const SafeguardNode *file, GError **error);

/* The events that an incident's file can give outside `events`. */
#define SAFEGUARD_N_INCIDENT_DATES 3
extern const char *const safeguard_incident_date_types[SAFEGUARD_N_INCIDENT_DATES];

/* Sets @dates to the node of each one, or NULL. Returns FALSE if it logs an error. */
gboolean safeguard_incident_read_dates (const SafeguardNode *file,
                                        SafeguardIssueLog *log,
                                        const SafeguardNode **dates);

/* --- safeguard-vote-event.c */

#define SAFEGUARD_EVENT_VOTE "vote"

/* The fields `decision` and `conflicts`, and one for each voter. Fails if the policy has no
 * governance. (transfer full) */
SafeguardFields *safeguard_vote_event_describe (const SafeguardContext *context, GError **error);
/* The same for a meeting, whose form also asks for the agenda item. */
SafeguardFields *safeguard_vote_event_describe_with_item (const SafeguardContext *context,
                                                          GError **error);
/* The vote that @event records. An error has the field as its path. (transfer full) */
SafeguardVote *
safeguard_vote_event_read (SafeguardPolicy *policy, SafeguardEvent *event, GError **error);
/* Checks @event for add(). */
gboolean
safeguard_vote_event_check (SafeguardPolicy *policy, SafeguardEvent *event, GError **error);
/* The result of a vote outside a meeting. (transfer full) */
SafeguardVoteRuling *safeguard_vote_event_assess (SafeguardPolicy *policy,
                                                  SafeguardEvent *event,
                                                  SafeguardDayNumber aware,
                                                  GError **error);
/* Stores the vote in a simple @file, apart from its `events`. @checked is NULL unless a request has
 * read it. A vote with no date gets @otherwise, from which no due date is counted. */
gboolean safeguard_vote_event_import (SafeguardAreaRecord *record,
                                      const SafeguardNode *file,
                                      SafeguardVote *checked,
                                      SafeguardDayNumber otherwise,
                                      GError **error);
