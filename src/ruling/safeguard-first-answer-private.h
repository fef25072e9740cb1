/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-duty-step-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-summary-step-private.h"

/* How serious a report is. */
typedef enum
{
  SAFEGUARD_SEVERITY_NONE,
  SAFEGUARD_SEVERITY_EARLY_HELP,
  SAFEGUARD_SEVERITY_NEED,
  SAFEGUARD_SEVERITY_POSSIBLE_HARM,
  SAFEGUARD_SEVERITY_SUSPECTED_HARM,
  SAFEGUARD_SEVERITY_SIGNIFICANT_HARM,
  SAFEGUARD_N_SEVERITIES,
} SafeguardSeverity;

/* Their names in a pack, ending in NULL. */
extern const char *const safeguard_severity_ids[];

/* One step that a report asks for. */
typedef struct
{
  SafeguardSummaryStep *step; /* its id, wording and the event that completes it */
  char *subject;              /* tells apart the items of one step, or NULL */
  char *name, *why;           /* or NULL */
  const char *like;           /* the id of a step that does the same job, or NULL */
  char **ended_by;            /* types of event, or NULL */
  SafeguardUrgency urgency;
  gboolean is_emergency;
  gboolean is_part_of_response; /* it responds to harm in general, and not to one sign */
} SafeguardAskedStep;

/* What a report would call for in an empty record, whatever the time. It is reference counted, and
 * immutable once shared. */
typedef struct
{
  SafeguardSeverity severity;
  SafeguardAction action;
  SafeguardUrgency urgency;
  GArray *steps;         /* of SafeguardAskedStep */
  GListModel *citations; /* of the duty, or NULL */
  char *family;
  SafeguardTellFamily tell_family;
  gboolean names_warning; /* a particular sign gives that advice, rather than what is unknown */
  gboolean is_set_aside;  /* a note read as serious, but a person rejected that */
} SafeguardFirstAnswer;

SafeguardFirstAnswer *safeguard_first_answer_new (void);
SafeguardFirstAnswer *safeguard_first_answer_ref (SafeguardFirstAnswer *self);
void safeguard_first_answer_unref (gpointer self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardFirstAnswer, safeguard_first_answer_unref)

/* Whether two answers, or two of their steps, say the same in every way. */
gboolean safeguard_first_answer_equal (const SafeguardFirstAnswer *a,
                                       const SafeguardFirstAnswer *b);
gboolean safeguard_asked_step_equal (const SafeguardAskedStep *a, const SafeguardAskedStep *b);
/* The step @id, or one that does the same job. Returns NULL if there is none. */
const SafeguardAskedStep *safeguard_first_answer_find (const SafeguardFirstAnswer *self,
                                                       const char *id);
/* Whether @step is due only once an event, such as a referral, starts its timescale. */
gboolean safeguard_summary_step_waits (const SafeguardSummaryStep *step);
