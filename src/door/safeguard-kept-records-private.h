/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-batch-private.h"
#include "safeguard-record-kinds-private.h"
#include "safeguard-statistics-private.h"

/* Evaluates each of the request's records at the requested time. Different records with one id are
 * an error. Returns SafeguardKeptRecords, or NULL on error. (transfer full) */
GPtrArray *safeguard_request_judge_records (SafeguardRequest *request, GError **error);
/* The same, calling @keep for each record once it is evaluated. Linked records come last.
 * If any input is a stored record, @unused gets each that fails, and the rest are still used. It
 * may be NULL. The thread's current GCancellable stops the work. */
GPtrArray *safeguard_request_judge_each (SafeguardRequest *request,
                                         SafeguardKeepFunc keep,
                                         gpointer data,
                                         SafeguardUnused *unused,
                                         GError **error);
/* (transfer full) */
SafeguardDiary *safeguard_kept_records_make_diary (const GPtrArray *records, GError **error);
/* The moment that is asked for, or the end of today; NULL if the request has neither. (transfer
 * full) */
GDateTime *safeguard_request_get_moment (SafeguardRequest *request);
