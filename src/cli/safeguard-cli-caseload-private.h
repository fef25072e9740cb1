/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* The start of a request about a council's files. (transfer full) */
SafeguardJson *safeguard_cli_caseload_begin_request (const SafeguardCommand *command);

/* Which tables of the response to show. */
typedef struct
{
  guint n_periods;
  gboolean measures, activity, trend, overdue, counted;
  gboolean publish;
  gboolean grouped; /* the request has "by" */
  gboolean explain;
} SafeguardCliCaseloadView;

/* Returns FALSE if a write failed. */
gboolean safeguard_cli_caseload_print (SafeguardResponse *response,
                                       const SafeguardCliCaseloadView *view);
/* Prints the note on @topic to standard error, if the table @id has one. */
void safeguard_cli_caseload_print_warning (SafeguardResponse *response,
                                           const char *id,
                                           const char *topic);
gboolean
safeguard_cli_caseload_has_note (SafeguardResponse *response, const char *id, const char *topic);
