/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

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
