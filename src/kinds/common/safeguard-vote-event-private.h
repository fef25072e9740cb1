/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event "vote", which meetings and incidents share. */
#pragma once

#include "safeguard-kind-private.h"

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
