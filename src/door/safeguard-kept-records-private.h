/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-kinds-private.h"
#include "safeguard-statistics-private.h"

/* One record of those that a diary keeps, judged by its own policy. */
typedef struct
{
  const char *id;          /* borrowed from the request */
  SafeguardPolicy *policy; /* of the day of the first thing that happened */
  SafeguardRuling *ruling; /* NULL once the answer has all that it needs of it */
} SafeguardKeptRecord;

/* Judges each of the records that the request gives, for its moment. Two records of one id are
 * refused. (transfer full): of SafeguardKeptRecord; NULL with an error. */
GPtrArray *safeguard_request_judge_records (SafeguardRequest *request, GError **error);
/* (transfer full) */
SafeguardDiary *safeguard_kept_records_make_diary (const GPtrArray *records, GError **error);
/* The moment that is asked for, or the end of today; NULL if the request has neither. (transfer
 * full) */
GDateTime *safeguard_request_get_moment (SafeguardRequest *request);
