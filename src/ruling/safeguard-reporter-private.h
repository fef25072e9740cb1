/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Who reports a concern: the values of the fact `reporter`, and whose advice each one gets. */
#pragma once

#include "safeguard-document-private.h"

#define SAFEGUARD_FACT_REPORTER "reporter"

typedef enum
{
  SAFEGUARD_AUDIENCE_ANYONE, /* not known, the police, or a safeguarding lead */
  SAFEGUARD_AUDIENCE_STAFF,  /* professionals who have a safeguarding lead */
  SAFEGUARD_AUDIENCE_PUBLIC, /* parents too */
  SAFEGUARD_AUDIENCE_SOCIAL_WORKER,
} SafeguardAudience;

/* The value of role @n, with its @title for a form. Returns NULL after the last role. */
const char *safeguard_reporter_get_nth (guint n, const char **title);
/* @reporter is a value of the fact, or NULL. */
SafeguardAudience safeguard_reporter_get_audience (const char *reporter);
/* The value of the fact for a role as people write it, such as "GP" or "duty social worker".
 * Returns @role itself if it is not a role that we know, because a pack may add values. */
const char *safeguard_reporter_understand (const char *role);
gboolean safeguard_reporter_is_known (const char *role);
/* The audience that a pack's @step is not for, or SAFEGUARD_AUDIENCE_ANYONE if it is for all. */
SafeguardAudience safeguard_step_read_not_for (const SafeguardNode *step, SafeguardIssueLog *log);
/* Whether @reporter, which may be NULL, is the safeguarding lead for their own setting. */
gboolean safeguard_reporter_is_own_lead (const char *reporter);
