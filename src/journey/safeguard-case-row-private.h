/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* A compact record of one thing that happened between contact and closure. */
typedef enum
{
  SAFEGUARD_CASE_REFERRAL, /* ends when the case closes */
  SAFEGUARD_CASE_ASSESSMENT,
  SAFEGUARD_CASE_NEED_PLAN,
  SAFEGUARD_CASE_ENQUIRY,  /* ends at the conference */
  SAFEGUARD_CASE_MOVED_IN, /* a conference for a child who moved in with a plan */
  SAFEGUARD_CASE_PLAN,
  SAFEGUARD_CASE_PLAN_REVIEW,
  SAFEGUARD_CASE_CARE,         /* starts when the child becomes looked after */
  SAFEGUARD_CASE_CARE_EPISODE, /* part of that, from the looked-after return */
  SAFEGUARD_CASE_CARE_REVIEW,
  SAFEGUARD_CASE_PLACEMENT,
  SAFEGUARD_CASE_VISIT,
} SafeguardCaseKind;

/* Flags for a row. Their meaning depends on its kind. */
enum
{
  SAFEGUARD_CASE_NO_FURTHER_ACTION = 1 << 0,
  SAFEGUARD_CASE_SHORT_BREAKS = 1 << 0, /* care or episode: an agreed series */
  SAFEGUARD_CASE_NOT_REQUIRED = 1 << 1, /* enquiry: needs no conference */
  SAFEGUARD_CASE_NOT_REVIEWED = 1 << 1, /* care: the latest review's cell is empty */
  /* There may have been earlier ones. For a referral or care, the real start may be earlier. */
  SAFEGUARD_CASE_LATEST = 1 << 2,
  SAFEGUARD_CASE_BEGINS_CARE = 1 << 3, /* of an episode of care */
  /* Referral: the assessment's cell in the same row is empty. */
  SAFEGUARD_CASE_NOT_ASSESSED = 1 << 3,
  SAFEGUARD_CASE_ENDS_CARE = 1 << 4,
  SAFEGUARD_CASE_CARE_GOES_ON = 1 << 1, /* episode: it ended only because another began */
  SAFEGUARD_CASE_MOVES = 1 << 5,        /* to another placement */
  SAFEGUARD_CASE_LOST = 1 << 5,         /* other rows: no file shows the outcome */
  SAFEGUARD_CASE_COUNTED = 1 << 6,      /* the number of earlier ones is known */
  SAFEGUARD_CASE_CONTINUES = 1 << 6,    /* episode: it began with a change during care */
  SAFEGUARD_CASE_VISITS_KNOWN = 1 << 7, /* care: the file has a column for the latest visit */
  /* Referral: this is only the start of a case in a list of children in need. */
  SAFEGUARD_CASE_NOT_A_REFERRAL = 1 << 1,
  /* Referral or its enquiry: a later case shows that this one has closed. */
  SAFEGUARD_CASE_CLOSED_LATER = 1 << 4,
  /* Referral: the files count earlier referrals only for a later one. */
  SAFEGUARD_CASE_MAY_BE_REPEAT = 1 << 7,
  SAFEGUARD_CASE_LED_TO_PLAN = 1 << 3,   /* enquiry with no conference date */
  SAFEGUARD_CASE_MAY_HAVE_PLAN = 1 << 7, /* enquiry: an earlier plan may have ended */
};

/* The types of placement that a council's files can show to have their own interval for visits. */
typedef enum
{
  SAFEGUARD_CASE_PLACED_AS_USUAL,
  SAFEGUARD_CASE_PLACED_LONG_TERM,
  SAFEGUARD_CASE_PLACED_WITH_PARENT, /* under an interim care order */
} SafeguardCasePlacement;

typedef struct
{
  guint32 child;   /* the child's index */
  guint16 episode; /* the census's referral number, from 1, or 0 if unknown */
  guint8 kind;
  guint8 says;
  SafeguardDayNumber from, to; /* 0: not recorded */
  guint16 earlier;             /* how many of its kind came before */
  guint8 placement;            /* a SafeguardCasePlacement */
} SafeguardCaseRow;

static inline SafeguardCaseRow *
safeguard_case_row_at (GArray *rows, guint i)
{
  return &g_array_index (rows, SafeguardCaseRow, i);
}

static inline gboolean
safeguard_case_row_is_referral (const SafeguardCaseRow *row)
{
  return row->kind == SAFEGUARD_CASE_REFERRAL && (row->says & SAFEGUARD_CASE_NOT_A_REFERRAL) == 0;
}

/* Whether the episode @next is coded as the start of care, although @last ended with the code for
 * care that goes on. A change to or from short breaks does start a new period. */
static inline gboolean
safeguard_case_episode_is_false_start (const SafeguardCaseRow *last, const SafeguardCaseRow *next)
{
  return last->kind == SAFEGUARD_CASE_CARE_EPISODE
         && (last->says & SAFEGUARD_CASE_CARE_GOES_ON) != 0
         && (next->says & SAFEGUARD_CASE_BEGINS_CARE) != 0
         && ((last->says ^ next->says) & SAFEGUARD_CASE_SHORT_BREAKS) == 0;
}

/* Whether the episode @last is coded as the end of care, although @next began with a change during
 * care. */
static inline gboolean
safeguard_case_episode_is_false_end (const SafeguardCaseRow *last, const SafeguardCaseRow *next)
{
  return last->kind == SAFEGUARD_CASE_CARE_EPISODE && (last->says & SAFEGUARD_CASE_ENDS_CARE) != 0
         && (next->says & SAFEGUARD_CASE_CONTINUES) != 0;
}

/* If the codes disagree and no day is missing, care is taken to have gone on. That keeps an overdue
 * review on the list. */
static inline gboolean
safeguard_case_episodes_are_rejoined (const SafeguardCaseRow *last, const SafeguardCaseRow *next)
{
  return last->to == next->from && ((last->says ^ next->says) & SAFEGUARD_CASE_SHORT_BREAKS) == 0
         && (safeguard_case_episode_is_false_start (last, next)
             || safeguard_case_episode_is_false_end (last, next));
}

/* The kinds of work that the files record. Other kinds are never reported as late. */
typedef enum
{
  SAFEGUARD_CASE_KNOWS_ASSESSMENTS,
  SAFEGUARD_CASE_KNOWS_COMPLETIONS,
  SAFEGUARD_CASE_KNOWS_CONFERENCES,
  SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS,
  SAFEGUARD_CASE_KNOWS_CARE_REVIEWS,
  SAFEGUARD_CASE_KNOWS_EVERY_VISIT, /* all visits in care, not only the latest */
  SAFEGUARD_CASE_KNOWS_N,
} SafeguardCaseKnows;
