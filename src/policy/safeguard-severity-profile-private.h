/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* How a profile treats the issues with one code. */
typedef struct
{
  SafeguardError code;
  SafeguardIssueSeverity severity;
  gboolean off;
  char *reason; /* why it is off */
} SafeguardWeight;

/* @weights is a borrowed list of SafeguardWeight. With NULL, each issue keeps its severity. */
SafeguardPackReport *safeguard_pack_report_new (GListModel *issues, GArray *weights);
/* As new, by the weights of the profile, which may be NULL. */
SafeguardPackReport *safeguard_severity_profile_weigh (SafeguardSeverityProfile *self,
                                                       GListModel *issues);
