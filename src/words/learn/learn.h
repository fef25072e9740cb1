/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-points-private.h"

#define LEX (&safeguard_lexicon)
#define MIN_SENTENCE_WORDS 3

/* The scale of the labels. */
enum
{
  LABEL_RECORD = 1,
  LABEL_EARLY_HELP = 2,
  LABEL_REFER_TODAY = 4,
  LABEL_REFER_NOW = 5,
  LABEL_EMERGENCY = 6,
};

/* Reads labelled notes from standard input, and prints the points for open cases. Returns the exit
 * status. */
int learn_news (void);
