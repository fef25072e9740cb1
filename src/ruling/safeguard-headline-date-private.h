/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* The date that a summary's headline is about. The step that leads the summary has it, even if that
 * step only prepares for the work that is due then. */
typedef struct
{
  SafeguardDayNumber day; /* 0 if there is none */
  gboolean is_suggested;
  gboolean has_passed;
  gboolean is_near;
  char *left; /* "2 working days left", or NULL */
} SafeguardHeadlineDate;

/* Call it once, after the steps are added. @clock may be NULL, and gives the time that is left only
 * if it is due on @day. */
void safeguard_headline_date_set (SafeguardSummaryParts *summary,
                                  SafeguardDayNumber day,
                                  gboolean is_suggested,
                                  const SafeguardClock *clock,
                                  SafeguardDayNumber today);
/* Writes the member `due` of the summary that has @steps, unless its headline has no date. */
void safeguard_headline_date_write (GListModel *steps, SafeguardJson *json);
