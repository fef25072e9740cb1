/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-request-private.h"

/* What stands beside the request. */
typedef struct
{
  GBytes *const *bytes; /* of each file; ends in NULL */
  guint n;
  SafeguardCaseWatch watch; /* or NULL */
  gpointer watch_data;
} SafeguardCaseFiles;

/* As safeguard_door_answer(), of a request whose verb is "caseload". (transfer full) */
char *safeguard_door_answer_caseload (SafeguardDoor *door,
                                      const char *request,
                                      const SafeguardCaseFiles *files);

/* The member "deadlines" of such an answer: every deadline of every child, met ones too. */
void safeguard_door_write_all_deadlines (SafeguardCaseload *caseload, SafeguardJson *builder);
