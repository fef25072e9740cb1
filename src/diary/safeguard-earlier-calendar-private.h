/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* An event in a calendar file that this library wrote. */
typedef struct
{
  char *uid;
  SafeguardDayNumber day;
  GString *lines; /* all of them, each ending in CRLF */
} SafeguardEarlierEvent;

/* The SafeguardEarlierEvents of @file, in order. (transfer full) */
GPtrArray *safeguard_earlier_calendar_read (const char *file);
