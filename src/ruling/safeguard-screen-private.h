/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The wording of summaries, from `first-screens` in a module's section of the packs: the steps, the
 * advice about the family and the reason. The module says which of its rules are met, and the first
 * matching entry is shown. */
#pragma once

#include "safeguard-facts-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-timescales-private.h"

typedef struct
{
  const SafeguardNode *said; /* the words of the step; or the id of a rule that has them */
  char **fits;               /* the module's rules, one of which must be met; NULL for any */
  char *clock;               /* gives the due date; the step is left out if there is none */
  gboolean if_open;          /* only while it is not known whether the clock runs */
  gboolean contacts;         /* children's social care is contacted for it */
} SafeguardScreenStep;

typedef struct
{
  char **fits; /* the module's rules, one of which must be met */
  char *clock; /* which must be open; or NULL */
  gboolean late;
  gboolean recent;           /* the clock started in the last few days */
  SafeguardUrgency urgency;  /* if unknown, the clock's is used */
  const SafeguardNode *said; /* the words of the screen */
  GPtrArray *steps;          /* of SafeguardScreenStep */
  GListModel *citations;
} SafeguardScreen;

/* The result to summarise, as its module describes it. */
typedef struct
{
  gpointer ruling;
  const SafeguardLayers *layers;
  SafeguardTimescales *timescales;
  const SafeguardMoment *at;
  const GPtrArray *clocks; /* of SafeguardClock */
  const GPtrArray *open;   /* the clocks that may yet apply; or NULL */
  gboolean (*holds) (gpointer ruling, const char *rule);
  /* Adds a rule's step, if the rule is met. */
  void (*add_rule) (gpointer ruling, const char *rule, SafeguardSummaryParts *out);
  const SafeguardFacts *facts; /* for `if-known`; or NULL */
  gboolean steps_only;         /* the headline and the reason are not wanted */
} SafeguardScreenSubject;

/* The SafeguardScreens of @room, such as "reviews", from the highest layer down. (transfer full) */
GPtrArray *safeguard_screens_compile (SafeguardLayers *layers,
                                      const char *room,
                                      SafeguardTimescales *timescales,
                                      SafeguardIssueLog *log);
/* Adds a rule's wording as a step. Elsewhere it follows a colon, but here it starts a sentence. */
void safeguard_screen_add_rule (SafeguardSummaryParts *out,
                                const char *act,
                                const char *who,
                                const char *by,
                                SafeguardDayNumber due,
                                const char *contact);
/* Fills in @out from the first that fits, and returns it; NULL if none does. */
const SafeguardScreen *safeguard_screens_show (const GPtrArray *screens,
                                               const SafeguardScreenSubject *subject,
                                               SafeguardSummaryParts *out);
/* The advice for a child in danger, from that duty's wording. NULL if no layer has it.
 * (transfer full) */
SafeguardScreen *safeguard_screen_read_danger (const SafeguardLayers *layers);
void safeguard_screen_free (SafeguardScreen *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardScreen, safeguard_screen_free)
/* Fills in @out with that. */
void safeguard_screen_show_danger (const SafeguardScreenSubject *subject,
                                   SafeguardSummaryParts *out);
