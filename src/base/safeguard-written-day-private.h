/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-time-of-day-private.h"

/* How the date is given. */
typedef enum
{
  SAFEGUARD_WRITTEN_NOTHING,
  SAFEGUARD_WRITTEN_DATE,     /* "24 Dec 2026" */
  SAFEGUARD_WRITTEN_YEARLESS, /* "24 Dec" */
  SAFEGUARD_WRITTEN_WEEKDAY,  /* "Thursday" */
  SAFEGUARD_WRITTEN_TODAY,    /* "yesterday": so many days from today */
  SAFEGUARD_WRITTEN_NOW
} SafeguardWrittenBy;

/* A day, and perhaps a time, as people write it. */
typedef struct
{
  SafeguardWrittenBy by;
  guint year, month, day; /* 0: not written */
  guint weekday;          /* 1 Monday ... 7 Sunday; 0: not written */
  int from_today;
  gboolean has_time;
  SafeguardTimeOfDay time;
  const char *fault; /* why the text is ambiguous, if known */
  gboolean time_is_at_fault;
} SafeguardWrittenDay;

/* Reads dates such as "8/1/2024", "08.01.24", "January 8th, 2024 at 2.30pm", "yesterday 23:30" and
 * "Monday". In numbers, the day comes first. On failure, @out has the parts read so far. It does
 * not check that the date exists, or matches its weekday. */
gboolean safeguard_written_day_read (const char *written, SafeguardWrittenDay *out);
/* 1: "Monday" */
const char *safeguard_weekday_get_name (guint weekday);
