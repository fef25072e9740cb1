/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* One thing that happened on a child's way, from contact to closure, as a few numbers. */
typedef enum
{
  SAFEGUARD_CASE_REFERRAL, /* to the closure of the case */
  SAFEGUARD_CASE_ASSESSMENT,
  SAFEGUARD_CASE_NEED_PLAN,
  SAFEGUARD_CASE_ENQUIRY,  /* to the conference */
  SAFEGUARD_CASE_MOVED_IN, /* a conference for a child who moved in with a plan */
  SAFEGUARD_CASE_PLAN,
  SAFEGUARD_CASE_PLAN_REVIEW,
  SAFEGUARD_CASE_CARE,         /* from the day on which a child became looked after */
  SAFEGUARD_CASE_CARE_EPISODE, /* a part of it, as the looked-after return has it */
  SAFEGUARD_CASE_CARE_REVIEW,
  SAFEGUARD_CASE_PLACEMENT,
  SAFEGUARD_CASE_VISIT,
} SafeguardCaseKind;

/* What a row says beside its days. */
enum
{
  SAFEGUARD_CASE_NO_FURTHER_ACTION = 1 << 0,
  SAFEGUARD_CASE_SHORT_BREAKS = 1 << 0, /* of care and its episodes: an agreed series of them */
  SAFEGUARD_CASE_NOT_REQUIRED = 1 << 1, /* of an enquiry: no conference */
  SAFEGUARD_CASE_NOT_REVIEWED = 1 << 1, /* of care: the place for its latest review is empty */
  /* There may have been others before, and of a referral or care it began by then. */
  SAFEGUARD_CASE_LATEST = 1 << 2,
  SAFEGUARD_CASE_BEGINS_CARE = 1 << 3, /* of an episode of care */
  /* Of a referral: its assessment has a place in the same row, and that is empty. */
  SAFEGUARD_CASE_NOT_ASSESSED = 1 << 3,
  SAFEGUARD_CASE_ENDS_CARE = 1 << 4,
  SAFEGUARD_CASE_MOVES = 1 << 5,        /* to another placement */
  SAFEGUARD_CASE_LOST = 1 << 5,         /* of any other row: no file shows its outcome */
  SAFEGUARD_CASE_COUNTED = 1 << 6,      /* how many came before is known */
  SAFEGUARD_CASE_VISITS_KNOWN = 1 << 7, /* of care: the file has a column for the latest visit */
  /* Of a referral: it is the start of a case in a list of children in need. */
  SAFEGUARD_CASE_NOT_A_REFERRAL = 1 << 1,
  /* Of a referral or its enquiry: a later case shows that this one has closed. */
  SAFEGUARD_CASE_CLOSED_LATER = 1 << 4,
  /* Of a referral: the files have the number of earlier referrals only for a later one. */
  SAFEGUARD_CASE_MAY_BE_REPEAT = 1 << 7,
  SAFEGUARD_CASE_LED_TO_PLAN = 1 << 3,   /* of an enquiry with no conference date */
  SAFEGUARD_CASE_MAY_HAVE_PLAN = 1 << 7, /* of an enquiry: an earlier plan may have ended */
};

typedef struct
{
  guint32 child;   /* its place among the children */
  guint16 episode; /* of the census, from 1 for each child; 0: the file does not say */
  guint8 kind;
  guint8 says;
  SafeguardDayNumber from, to; /* 0: not recorded */
  guint16 earlier;             /* how many of its kind came before */
  guint16 strand; /* which plan, or period of care, of several at once; 0: the days alone say */
} SafeguardCaseRow;

static inline gboolean
safeguard_case_row_is_referral (const SafeguardCaseRow *row)
{
  return row->kind == SAFEGUARD_CASE_REFERRAL && (row->says & SAFEGUARD_CASE_NOT_A_REFERRAL) == 0;
}

/* What is recorded of a child at all. Of what is not, nobody is late. */
typedef enum
{
  SAFEGUARD_CASE_KNOWS_ASSESSMENTS,
  SAFEGUARD_CASE_KNOWS_COMPLETIONS,
  SAFEGUARD_CASE_KNOWS_CONFERENCES,
  SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS,
  SAFEGUARD_CASE_KNOWS_CARE_REVIEWS,
  SAFEGUARD_CASE_KNOWS_EVERY_VISIT, /* to looked-after children: not only the latest one */
  SAFEGUARD_CASE_KNOWS_N,
} SafeguardCaseKnows;
