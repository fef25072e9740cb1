/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-timescales-private.h"

/* The words of first screens, as a room's section of the packs has them under `first-screens`: what
 * to do, by whom and by when, what the family is told, and why. The room says which of its rules
 * hold, and the first that fits is shown. */

typedef struct
{
  const SafeguardNode *said; /* the words of the step; or the id of a rule that has them */
  char **fits;               /* rules of the room, one of which has to hold; NULL: it is for all */
  char *clock;               /* by its day; without one the step is left out */
  gboolean if_open;          /* only while it is not known whether the clock runs */
  gboolean contacts;         /* children's social care is contacted for it */
} SafeguardScreenStep;

typedef struct
{
  char **fits; /* rules of the room, one of which has to hold */
  char *clock; /* which has to be owed; or NULL */
  gboolean late;
  gboolean recent;           /* the clock began within the last days */
  SafeguardUrgency urgency;  /* unknown: that of the clock */
  const SafeguardNode *said; /* the words of the screen */
  GPtrArray *steps;          /* of SafeguardScreenStep */
  GListModel *citations;
} SafeguardScreen;

/* A ruling that is summed up, as its room knows it. */
typedef struct
{
  gpointer ruling;
  const SafeguardLayers *layers;
  SafeguardTimescales *timescales;
  const SafeguardMoment *at;
  const GPtrArray *clocks; /* of SafeguardClock */
  const GPtrArray *open;   /* those that may still turn out to run; or NULL */
  gboolean (*holds) (gpointer ruling, const char *rule);
  /* Adds the step that a rule says, if it holds. */
  void (*add_rule) (gpointer ruling, const char *rule, SafeguardSummaryParts *out);
} SafeguardScreenSubject;

/* Those of @room, such as "reviews", a higher layer's first. (transfer full): of SafeguardScreen.
 */
GPtrArray *safeguard_screens_compile (SafeguardLayers *layers,
                                      const char *room,
                                      SafeguardTimescales *timescales,
                                      SafeguardIssueLog *log);
/* Adds a step in the words of a rule, which go on after a colon elsewhere, and begin a line here.
 */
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
/* What is done for a child in danger, in the words of that duty. (transfer full); NULL if no layer
 * has them. */
SafeguardScreen *safeguard_screen_read_danger (const SafeguardLayers *layers);
void safeguard_screen_free (SafeguardScreen *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardScreen, safeguard_screen_free)
/* Fills in @out with that. */
void safeguard_screen_show_danger (const SafeguardScreenSubject *subject,
                                   SafeguardSummaryParts *out);
