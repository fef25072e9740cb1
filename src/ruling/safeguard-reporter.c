/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-reporter-private.h"

#include <string.h>

#include "safeguard-reporter-jobs-private.h"

#define MAX_OTHER_NAMES 12

/* In the order of a form. */
static const struct
{
  const char *value;
  const char *title;
  SafeguardAudience audience;
  const char *also[MAX_OTHER_NAMES];
} reporters[] = {
    {"teacher",
     "Teacher or other school, college or nursery staff",
     SAFEGUARD_AUDIENCE_STAFF,
     {"school", "school-staff", "teaching-assistant", "nursery", "college", "education",
      "headteacher", "head-teacher"}},
    {"safeguarding-lead",
     "Designated safeguarding lead",
     SAFEGUARD_AUDIENCE_ANYONE,
     {"dsl", "designated-safeguarding-lead"}},
    /* A childminder usually works alone, and has no separate lead to tell. */
    {"childminder", "Childminder", SAFEGUARD_AUDIENCE_ANYONE, {"child-minder"}},
    {"social-worker",
     "Social worker in children's social care",
     SAFEGUARD_AUDIENCE_SOCIAL_WORKER,
     {"duty-social-worker", "social-care"}},
    {"nurse",
     "Health staff",
     SAFEGUARD_AUDIENCE_STAFF,
     {"health", "health-staff", "doctor", "gp", "midwife", "health-visitor", "school-nurse",
      "dentist", "paramedic"}},
    {"police-officer", "Police", SAFEGUARD_AUDIENCE_ANYONE, {"police", "pcso"}},
    {"professional",
     "Another professional or a volunteer",
     SAFEGUARD_AUDIENCE_STAFF,
     {"staff", "youth-worker", "volunteer", "coach"}},
    {"parent", "Parent or carer", SAFEGUARD_AUDIENCE_PUBLIC, {"mother", "father", "carer"}},
    {"public",
     "Relative, neighbour or member of the public",
     SAFEGUARD_AUDIENCE_PUBLIC,
     {"member-of-the-public", "neighbour", "relative", "grandparent", "friend"}},
};

const char *
safeguard_reporter_get_nth (guint n, const char **title)
{
  if (n >= G_N_ELEMENTS (reporters))
    return NULL;
  *title = reporters[n].title;

  return reporters[n].value;
}

SafeguardAudience
safeguard_reporter_get_audience (const char *reporter)
{
  for (guint i = 0; reporter != NULL && i < G_N_ELEMENTS (reporters); i++)
    if (reporters[i].value[0] == reporter[0] && strcmp (reporters[i].value, reporter) == 0)
      return reporters[i].audience;

  return SAFEGUARD_AUDIENCE_ANYONE;
}

const char *
safeguard_reporter_understand (const char *role)
{
  g_autofree char *id = g_strdelimit (g_strstrip (g_ascii_strdown (role, -1)), " _", '-');

  for (guint i = 0; i < G_N_ELEMENTS (reporters); i++)
    if (strcmp (reporters[i].value, id) == 0 || g_strv_contains (reporters[i].also, id))
      return reporters[i].value;

  const char *of_job = safeguard_reporter_find_role_of_job (role);

  return of_job != NULL ? safeguard_reporter_understand (of_job) : role;
}

gboolean
safeguard_reporter_is_known (const char *role)
{
  const char *value = safeguard_reporter_understand (role);

  for (guint i = 0; i < G_N_ELEMENTS (reporters); i++)
    if (value == reporters[i].value)
      return TRUE;

  return FALSE;
}

SafeguardAudience
safeguard_step_read_not_for (const SafeguardNode *step, SafeguardIssueLog *log)
{
  static const char *const names[] = {"public", "social-worker", NULL};
  const SafeguardNode *node = safeguard_node_get (step, "not-for");
  int choice = node != NULL ? safeguard_node_as_choice (node, names, log) : -1;

  return safeguard_reporter_get_audience (choice >= 0 ? names[choice] : NULL);
}

gboolean
safeguard_reporter_is_own_lead (const char *reporter)
{
  return g_strcmp0 (reporter, "childminder") == 0 || g_strcmp0 (reporter, "safeguarding-lead") == 0;
}
