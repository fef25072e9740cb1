/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* One cell of a table, for what several entries said. A later account adds to an earlier one. */
#pragma once

#include "safeguard-moment-private.h"

/* It starts as all zeros. */
typedef struct
{
  GString *text;              /* NULL until something is added */
  SafeguardDayNumber undated; /* the date of the only account so far, or 0 */
  gsize last;                 /* where the words of the latest account begin */
} SafeguardDatedText;

/* Ignores @account if it is NULL or empty, or repeats the last one. Once there are several, each
 * has its own line and date. */
void
safeguard_dated_text_add (SafeguardDatedText *self, SafeguardDayNumber day, const char *account);
/* Borrowed until the next change. NULL if nothing was added. */
const char *safeguard_dated_text_get (const SafeguardDatedText *self);
void safeguard_dated_text_clear (SafeguardDatedText *self);
