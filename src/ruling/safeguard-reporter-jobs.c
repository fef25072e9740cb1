/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-reporter-jobs-private.h"

/* Do not add a job that children's social care also has, such as team manager or family support
 * worker. A record that they keep would lose social care's tasks. */

static const char *const professionals[]
    = {"housing-officer",  "tenancy-officer", "probation-officer",
       "prison-officer",   "firefighter",     "fire-officer",
       "counsellor",       "librarian",       "sports-coach",
       "faith-leader",     "refuge-worker",   "domestic-abuse-worker",
       "benefits-adviser", "solicitor",       NULL};

/* These have a role of their own, with its own advice. */
static const char *const health_staff[]
    = {"paediatrician", "psychiatrist", "pharmacist", "practice-nurse", "physiotherapist", NULL};
static const char *const school_staff[] = {"senco", "lecturer", "nursery-worker", NULL};

const char *
safeguard_reporter_find_role_of_job (const char *job)
{
  g_autofree char *id = g_strdelimit (g_strstrip (g_ascii_strdown (job, -1)), " _", '-');

  if (g_strv_contains (professionals, id))
    return "professional";
  if (g_strv_contains (health_staff, id))
    return "nurse";

  return g_strv_contains (school_staff, id) ? "teacher" : NULL;
}
