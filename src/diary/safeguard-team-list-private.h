/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Each team's morning list, which is a view of the list of what is due. */
#pragma once

#include "area/safeguard-plan-private.h"
#include "safeguard-allocation-private.h"
#include "safeguard-due-list-private.h"

/* --- safeguard-team-cases.c: what the view needs from each record, besides its rows */

/* Work that ended because the source lost a row or an answer.
 * Each string belongs to the SafeguardTeamCases. */
typedef struct
{
  SafeguardAllocation allocation; /* when it was lost */
  const char *text;
  const char *checklist_id; /* NULL for a stage */
  gboolean is_danger;       /* it was a report of immediate danger */
  gboolean is_kept;         /* it has not ended, because the loss waits for a person */
} SafeguardGoneWork;

/* An item of a record's `x-may-be-due`. Each string belongs to the SafeguardTeamCases. */
typedef struct
{
  const char *what;
  GPtrArray *steps;   /* the ids of the steps whose tasks depend on an unknown value */
  gboolean is_always; /* the child is named even without such a task */
  guint most;         /* a list names only this many children; or 0 for all */
} SafeguardDoubt;

typedef struct
{
  SafeguardDueRecord record; /* it has no path */
  const char *shown_id;      /* the id that workers know */
  SafeguardAllocation allocation;
  GArray *others; /* the SafeguardAllocations of any other teams that have the child; or NULL */
  SafeguardDayNumber last_seen; /* or 0 */
  SafeguardDayNumber week_end;  /* the fourth working day after today */
  guint n_unchecked_tasks;
  gboolean is_open, is_fed, is_child;
  gboolean has_moved; /* from another team, since the last working day */
  /* Each is NULL if it would be empty. The first two are sets of checklist ids. */
  GHashTable *new_tasks, *queries;
  GArray *gone;         /* of SafeguardGoneWork */
  GPtrArray *unchecked; /* a phrase for each of its duties that the source does not record */
  GArray *doubts;       /* of SafeguardDoubt */
} SafeguardTeamCase;

/* How many teams have the child. "No team" counts as one. */
static inline guint
safeguard_team_case_count_holders (const SafeguardTeamCase *self)
{
  return 1 + (self->others != NULL ? self->others->len : 0);
}

static inline const SafeguardAllocation *
safeguard_team_case_get_holder (const SafeguardTeamCase *self, guint i)
{
  return i == 0 ? &self->allocation : &g_array_index (self->others, SafeguardAllocation, i - 1);
}

struct _SafeguardTeamCases
{
  GStringChunk *texts;
  GPtrArray *all; /* of SafeguardTeamCase */
  GHashTable *by_name;
  GHashTable *fed_by_id;  /* has NULL for an id that several fed records share */
  GHashTable *team_names; /* from a team's key to the first spelling of its name */
  /* Whether any typed record, and any fed one, already existed on the last working day. */
  gboolean had_typed, had_fed;
};

SafeguardTeamCases *safeguard_team_cases_new (void);
void safeguard_team_cases_free (SafeguardTeamCases *self);
/* @record is a stored one that still has its result. */
void safeguard_team_cases_add (SafeguardTeamCases *self, const SafeguardKeptRecord *record);
/* Returns NULL if no such record was read. */
const SafeguardTeamCase *safeguard_team_cases_find (const SafeguardTeamCases *self,
                                                    const SafeguardDueRecord *record);
/* The same, but a @name with no kind finds the only fed record that has its id. */
SafeguardTeamCase *safeguard_team_cases_find_fed (SafeguardTeamCases *self,
                                                  const SafeguardFedName *name);
/* Whether there was a list to compare @one with. Nothing is new on the first morning. */
gboolean safeguard_team_cases_can_compare (const SafeguardTeamCases *self,
                                           const SafeguardTeamCase *one);
/* These copy strings into @self. Each may be NULL. One team always gets the same string. */
const char *safeguard_team_cases_keep (SafeguardTeamCases *self, const char *text);
SafeguardAllocation safeguard_team_cases_keep_allocation (SafeguardTeamCases *self,
                                                          SafeguardAllocation allocation);
/* Whether @item is overdue, or is for now or today. */
gboolean safeguard_item_needs_action (const SafeguardItemParts *item);

/* --- safeguard-team-gone.c */

/* Whether the source lost a row or an answer in the week up to @result. If so, the search for gone
 * work needs its whole checklist. */
gboolean safeguard_gone_work_is_possible (const SafeguardAreaRecord *record,
                                          const SafeguardResult *result);
/* The SafeguardGoneWork of the week up to @result, or NULL if there is none. (transfer full) */
GArray *safeguard_gone_work_list (SafeguardTeamCases *cases,
                                  SafeguardAreaRecord *record,
                                  SafeguardResult *result);
/* Adds a line of kept work to each open case in @names, unless it has that line. */
void safeguard_gone_work_add_omitted (SafeguardTeamCases *cases, const GPtrArray *names);

/* --- safeguard-team-list.c */

typedef enum
{
  SAFEGUARD_TEAM_CHANGE_NONE,
  SAFEGUARD_TEAM_CHANGE_MOVED,
  SAFEGUARD_TEAM_CHANGE_NEW,
} SafeguardTeamChange;

typedef struct
{
  const SafeguardDueRow *row;
  const SafeguardDueRow *details; /* @row, or the task that @row is a warning about */
  SafeguardTeamChange change;
  gboolean has_own_words; /* @row says something that the task in @details does not */
} SafeguardTeamTask;

/* One child, or any other record. */
typedef struct
{
  SafeguardDueRecord record;
  const SafeguardTeamCase *from; /* NULL if the record was not read */
  const char *team, *worker;
  SafeguardTeamChange change;
  GArray *tasks; /* of SafeguardTeamTask, with the worst first */
} SafeguardTeamEntry;

typedef struct
{
  const SafeguardTeamCase *from;
  const SafeguardGoneWork *work;
} SafeguardTeamGone;

/* A task that a list mentions, although it does not ask for action today. */
typedef struct
{
  const SafeguardTeamCase *from;
  const char *worker;
  const SafeguardDueRow *row; /* it can be NULL only for a doubt */
} SafeguardTeamMention;

/* One kind of work that may be due. */
typedef struct
{
  const SafeguardDoubt *doubt;
  GArray *mentions; /* of SafeguardTeamMention, with the latest due date first */
} SafeguardTeamDoubt;

typedef struct
{
  const char *name;            /* NULL for "No team" */
  GPtrArray *entries;          /* of SafeguardTeamEntry, with the worst first */
  GArray *gone;                /* of SafeguardTeamGone, with danger first and kept work last */
  GArray *deadlines;           /* of SafeguardTeamMention, with the earliest first */
  SafeguardDayNumber week_end; /* or 0 if there are none */
  GArray *doubts;              /* of SafeguardTeamDoubt */
  GPtrArray *unchecked;        /* the phrases of its cases, each once */
  guint n_unchecked_tasks;
  guint n_queries; /* about its open cases */
  gboolean has_other_kinds;
} SafeguardTeam;

/* It borrows from the list and the records that it was made from. */
typedef struct
{
  const SafeguardDueRecords *gathered;
  GPtrArray *teams;             /* of SafeguardTeam, in order of name, and then "No team" */
  GPtrArray *stale;             /* the SafeguardDueRows about folders that are out of date */
  guint n_queries;              /* the queries about a feed, which no team is given */
  gboolean has_unplaced_danger; /* in a record that was not read, and whose team is not known */
} SafeguardTeamList;

/* @gathered must have `team_cases`. */
SafeguardTeamList *safeguard_team_list_new (SafeguardDueList *list,
                                            const SafeguardDueRecords *gathered);
void safeguard_team_list_free (SafeguardTeamList *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardTeamList, safeguard_team_list_free)

/* --- safeguard-team-doubts.c */

/* The SafeguardDoubts of @record, or NULL if it has none. (transfer full) */
GArray *safeguard_doubts_read (SafeguardTeamCases *cases, const SafeguardAreaRecord *record);
/* The doubt that @row depends on, or NULL. Urgent work is never in doubt. */
const SafeguardDoubt *safeguard_doubts_find (const GArray *doubts, const SafeguardDueRow *row);
/* An empty array of SafeguardTeamDoubt. */
GArray *safeguard_team_doubts_new (void);
/* A mention with no row is not added if the child already has one. */
void safeguard_team_doubts_add (GArray *doubts,
                                const SafeguardDoubt *doubt,
                                SafeguardTeamMention mention);
void safeguard_team_doubts_sort (GArray *doubts);
/* Such as "Health assessment: P10044, P10391". (transfer full) */
char *safeguard_team_doubt_describe (const SafeguardTeamDoubt *self);
/* Each SafeguardTeamCase once, in the order of the mentions. (transfer container) */
GPtrArray *safeguard_team_doubt_list_cases (const SafeguardTeamDoubt *self);

/* --- safeguard-team-words.c. Each string is (transfer full). */

#define SAFEGUARD_NO_TEAM "No team"

char *safeguard_team_task_make_name (const SafeguardTeamTask *self);
/* Such as "Visit the child (15 days late)". */
char *safeguard_team_task_describe (const SafeguardTeamTask *self);
/* Such as "Hold the review (Thu 12 Nov 2026)". */
char *safeguard_team_deadline_describe (const SafeguardTeamMention *self);
char *safeguard_team_make_headline (const SafeguardTeam *self, gboolean is_incomplete);
/* A sentence that names the team's unchecked duties, or NULL if it has none. */
char *safeguard_team_describe_unchecked (const SafeguardTeam *self);

/* --- safeguard-team-output.c */

/* Adds the `input` of each row's record to @inputs, as a guint. (transfer full) */
SafeguardListing *safeguard_team_list_to_listing (const SafeguardTeamList *self, GArray *inputs);
/* Adds the members `teams` and `n_queries`. */
void safeguard_team_list_write (const SafeguardTeamList *self, SafeguardJson *json);
