/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-duties-private.h"
#include "safeguard-journey-steps-private.h"
#include "safeguard-record-private.h"
#include "safeguard-way-harm-private.h"

/* A pathway ("way" in variable and file names) is a child's chronology, worked out from a record's
 * events. Each "strand" is one episode, such as a referral or a plan. The pathway also has rows, so
 * that the caseload's rules can find its duties. */

typedef enum
{
  SAFEGUARD_STRAND_CONTACT,
  SAFEGUARD_STRAND_EARLY_HELP,
  SAFEGUARD_STRAND_REFERRAL,
  SAFEGUARD_STRAND_MOVED_IN,
  SAFEGUARD_STRAND_NEED_PLAN,
  SAFEGUARD_STRAND_ENQUIRY,
  SAFEGUARD_STRAND_PLAN,
  SAFEGUARD_STRAND_CARE,
  SAFEGUARD_STRAND_PLACEMENT,
  SAFEGUARD_STRAND_POLICE_PROTECTION,
  SAFEGUARD_STRAND_PROTECTION_ORDER,
  SAFEGUARD_STRAND_N,
} SafeguardStrandKind;

typedef struct
{
  SafeguardStrandKind kind;
  char *label;    /* the name that events use for it */
  guint16 number; /* identifies it in its rows */
  guint row;      /* its own row's index plus 1, or 0 for none */
  guint parent;   /* index of its referral, or of a placement's care, or SAFEGUARD_NO_STRAND */
  SafeguardDayNumber from, to; /* @to is 0 while it is open */
  const char *ended_by;        /* the event, or NULL */
  SafeguardDayNumber assessed; /* referral: when its first assessment was completed */
  gboolean in_need;         /* referral: only the start of a case in a list of children in need */
  gboolean enquired;        /* enquiry: completed, and waiting for its conference */
  gboolean implied;         /* plan: assumed because a conference was held */
  gboolean dropped;         /* a later event showed that it never existed */
  gboolean elsewhere;       /* it began in the area that the child came from */
  SafeguardDayNumber moved; /* when the child moved away while it stayed open, or 0 */
  gboolean decided;         /* referral: its decision is recorded */
  guint first_event;        /* index of the event that began it */
  guint last_event;         /* index of the event that ended or dropped it, or SAFEGUARD_NO_EVENT */
  GList link;               /* in the pathway's `open`, with its own index as the data */
} SafeguardStrand;

#define SAFEGUARD_NO_STRAND G_MAXUINT
#define SAFEGUARD_NO_EVENT G_MAXUINT
#define SAFEGUARD_EVENTS_PER_BLOCK 64
/* One member of a set of steps. */
#define SAFEGUARD_STEP_BIT(name) (G_GUINT64_CONSTANT (1) << SAFEGUARD_STEP_##name)

/* An event, in the form that timescales use. */
typedef struct
{
  const char *type; /* the step's id, or otherwise the same as @said */
  const char *said; /* the recorded type, which a local timescale may use */
  SafeguardStep step;
  SafeguardMoment at;
  guint strand;    /* an index, or SAFEGUARD_NO_STRAND */
  gboolean closes; /* it closed the case, and left no statutory work open */
} SafeguardPathwayEvent;

typedef struct
{
  GPtrArray *strands;                /* of SafeguardStrand, in order of their start */
  GQueue open[SAFEGUARD_STRAND_N];   /* by kind, the strands that no event has ended or dropped */
  GArray *ended[SAFEGUARD_STRAND_N]; /* by kind, those that ended on the latest date, or NULL */
  guint numbers[SAFEGUARD_STRAND_N]; /* how many of each kind began */
  GHashTable *referrals;             /* from a label to its first referral's index plus 1 */
  guint latest_referral;             /* SAFEGUARD_NO_STRAND: none */
  GArray *assessing;                 /* row indexes of assessments that may be open */
  GArray *rows;                      /* of SafeguardCaseRow */
  GArray *events;          /* of SafeguardPathwayEvent, in the order in which they happened */
  GPtrArray *kept;         /* of SafeguardEvent, which @events borrow from */
  GArray *lasting;         /* of SafeguardDayNumber: first anniversaries of long-term placements */
  GArray *gone;            /* indexes of the strands that were open at the last move away */
  guint begun_by_move;     /* how many strands had begun by then */
  SafeguardDayNumber away; /* when the child moved away, or 0 if they live here */
  SafeguardDayNumber left; /* since when open work has waited for the new area to accept it */
  SafeguardMoment told_elsewhere; /* when that area was informed, if recorded */
  GPtrArray *told;                /* of SafeguardFinding, about events that do not fit */
  SafeguardMoment danger;         /* when the current danger was reported, if any */
  SafeguardMoment harm;           /* the first sign of harm that nobody has answered yet */
  const char *harm_name;          /* that sign's name */
  GArray *signs;                  /* of SafeguardHarmSign: all that nobody has answered yet */
  GArray *dangers;                /* the same for dangers */
  SafeguardDayNumber last;        /* the last event's date */
  guint64 *block_steps;           /* the set of steps in each block of events */
} SafeguardPathway;

/* Uses the events up to @at, in microseconds since 1970. G_MAXINT64 means all events. */
SafeguardPathway *safeguard_pathway_new (SafeguardRecord *record, gint64 at);
void safeguard_pathway_free (SafeguardPathway *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPathway, safeguard_pathway_free)
const SafeguardStrand *safeguard_pathway_get_strand (const SafeguardPathway *self, guint place);
/* The index of the first event on or after @day, or the number of events. */
guint safeguard_pathway_find_day (const SafeguardPathway *self, SafeguardDayNumber day);
/* The index of the first event at or after @from that is in @steps, or SAFEGUARD_NO_EVENT. */
guint safeguard_pathway_find_step (const SafeguardPathway *self, guint from, guint64 steps);
/* The latest strand of @kind that has not ended, or NULL. */
const SafeguardStrand *safeguard_pathway_find_lasting (const SafeguardPathway *self,
                                                       SafeguardStrandKind kind);
/* The strand whose rows have that number; SAFEGUARD_NO_STRAND if none does. */
guint safeguard_pathway_find_strand (const SafeguardPathway *self, guint16 number);
/* The referral that a strand belongs to. For a referral, that is the strand itself. */
guint safeguard_pathway_find_referral (const SafeguardPathway *self, guint place);
/* Whether a child who moved in has a plan from their previous area. */
gboolean safeguard_pathway_has_plan_elsewhere (const SafeguardPathway *self);
/* "Child protection plan" */
const char *safeguard_strand_kind_get_name (SafeguardStrandKind kind);
