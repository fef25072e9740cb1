/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the code in this folder works out about a result, whatever its kind. */
#pragma once

#include "safeguard-entry-order-private.h"
#include "safeguard-fact-answers-private.h"
#include "safeguard-result-private.h"

/* The harm that a record reviews. Text is read against it, to tell that harm from a new concern.
 * The events are borrowed from the history. */
typedef struct
{
  SafeguardDayNumber day;  /* the date by which it was known */
  gboolean is_recorded;    /* a death or serious harm is recorded */
  gboolean is_cause_known; /* abuse or neglect is recorded, so a mention of it is nothing new */
  /* The notes that are entered after this event are read for what is new, as on an open case. It is
   * NULL if there is no such event. */
  SafeguardEvent *opened;
  const char *const *never_routine; /* a static list of the facts that are always news in a note */
  /* A note that mentions another child is never routine, unless it follows this event. It may be
   * NULL. */
  SafeguardEvent *watch_end;
} SafeguardHarmUnderReview;

/* A kind's state struct starts with this one. A kind that needs nothing more uses it alone. Each
 * member is NULL if the record has no use for it. */
typedef struct
{
  SafeguardEntryOrder *entry_order; /* made on request, by safeguard_entry_order_peek() */
  SafeguardStatements *statements;
  GPtrArray *note_reviews;    /* the fields of the reviews that its notes need */
  GHashTable *doubtful_notes; /* the ids of the notes that may describe an emergency */
  GPtrArray *confirmations;   /* the checks in safeguard-confirmations.c */
  GArray *imports;            /* the stages in safeguard-imported.c */
  GListModel *all_clocks;     /* before those of unrecorded steps were removed */

  /* These are borrowed from the rest of the kind's state. */
  const SafeguardHarmUnderReview *under_review;
  const SafeguardStatements *asked_statements; /* of the child that the questions are about */
} SafeguardCommonState;

static inline SafeguardCommonState *
safeguard_common_state (const SafeguardResult *result)
{
  return result->state;
}

void safeguard_common_state_clear (gpointer state);
/* It is all zeros for a kind of record that reviews no harm. */
const SafeguardHarmUnderReview *safeguard_harm_under_review_peek (const SafeguardResult *result);
