/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Each child's work that may be overdue, but whose status the files cannot show. */
#pragma once

#include "safeguard-case-duties-private.h"

typedef enum
{
  SAFEGUARD_UNKNOWN_START,       /* the date that starts it cannot be used */
  SAFEGUARD_UNKNOWN_NOT_COVERED, /* the files do not show whether it was done */
  SAFEGUARD_UNKNOWN_LOST,        /* it was open in an earlier file, and is not in a later one */
  SAFEGUARD_UNKNOWN_DOUBTED,     /* it depends on a code or an earlier date */
  SAFEGUARD_UNKNOWN_RECORD,      /* a record has tasks that cannot be checked */
  SAFEGUARD_UNKNOWN_TOO_LARGE,   /* the ID has too many rows for a record */
} SafeguardUnknownReason;

typedef struct
{
  guint32 child;
  guint8 duty;   /* SAFEGUARD_CASE_DUTY_N if that is not known either */
  guint8 reason; /* a SafeguardUnknownReason */
} SafeguardUnknownWork;

/* Appends a SafeguardUnknownWork to @list, unless that is NULL. */
void safeguard_unknown_work_add (GArray *list,
                                 guint32 child,
                                 SafeguardCaseDutyKind duty,
                                 SafeguardUnknownReason reason);
/* Sorts @list by child, and removes repeats. */
void safeguard_unknown_work_sort (GArray *list);
/* One sentence, which does not name the child. (transfer full) */
char *safeguard_unknown_work_describe (const SafeguardUnknownWork *self);
