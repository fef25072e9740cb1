/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The ids of the steps that can follow a vote, apart from its sign-off. */
#define SAFEGUARD_VOTE_STEP_NOTIFY "notify-panel"
#define SAFEGUARD_VOTE_STEP_ASK_COUNCIL "ask-council"
#define SAFEGUARD_VOTE_STEP_CHALLENGE "challenge-decision"
#define SAFEGUARD_VOTE_STEP_REASONS "record-reasons"
#define SAFEGUARD_VOTE_STEP_CONFIRM "confirm-decision"
#define SAFEGUARD_VOTE_STEP_REFER "refer-decision"
#define SAFEGUARD_VOTE_STEP_DUTY "vote-duty"
