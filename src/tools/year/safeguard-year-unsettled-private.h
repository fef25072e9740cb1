/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The decisions and votes that the partners must still settle, for the year and the board paper. */
#pragma once

#include "safeguard-year-rules-private.h"

typedef enum
{
  SAFEGUARD_UNSETTLED_UNCONFIRMED, /* it was agreed, but may have lacked a quorum */
  SAFEGUARD_UNSETTLED_SPLIT,       /* someone voted against it */
  SAFEGUARD_UNSETTLED_NO_OUTCOME, /* it was not carried for another reason, such as an abstention */
  SAFEGUARD_UNSETTLED_NOT_JUDGED, /* a sheet has votes against it, and no rule gives the outcome */
} SafeguardUnsettledReason;

/* Anything but the partnership's own business must not be dated in a paper. */
typedef enum
{
  SAFEGUARD_ABOUT_PARTNERSHIP,
  SAFEGUARD_ABOUT_RAPID_REVIEW,
  SAFEGUARD_ABOUT_CHILD, /* its group is `about: child`, or reviews deaths */
  SAFEGUARD_ABOUT_CASE,  /* it is a vote that may be about an incident or a review */
  SAFEGUARD_N_ABOUTS,
} SafeguardUnsettledAbout;

typedef struct
{
  SafeguardUnsettledReason reason;
  SafeguardUnsettledAbout about;
  SafeguardDayNumber day;
  const char *ref, *group; /* either may be NULL */
  gboolean lacks_quorum;   /* for certain */
  char *vote;              /* the packs' name for it, or NULL if its words were typed */
  char **against;          /* the agencies' names, or NULL */
} SafeguardYearUnsettled;

/* Oldest first. A child protection conference is left out, because it is not the partners' to
 * settle.
 * (transfer full): of SafeguardYearUnsettled */
GArray *safeguard_year_find_unsettled (const SafeguardYearAsked *asked);
/* What the meeting in @result is about. It is never SAFEGUARD_ABOUT_CASE. */
SafeguardUnsettledAbout safeguard_year_classify_meeting (SafeguardResult *result);

/* --- safeguard-year-rules-decisions.c */

/* Evaluates a row of a sheet as a meeting with one vote, on @motion. @partners voted for it if the
 * row has no votes but says that they all agreed. (transfer full) */
SafeguardResult *safeguard_year_evaluate_vote (const SafeguardYearAsked *asked,
                                               const SafeguardYearDecision *decision,
                                               const char *motion,
                                               const char **partners,
                                               GError **error);
