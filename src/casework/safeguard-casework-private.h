/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-casework-rules-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-event-private.h"

/* Follows one child's record in one pass. The rules name every fact, event, stage and step, and
 * doc/cases.md explains them. */
typedef struct _SafeguardCasework SafeguardCasework;
typedef struct _SafeguardCaseEntry SafeguardCaseEntry;
typedef struct _SafeguardCaseTask SafeguardCaseTask;

/* The caller owns its entries, which must outlive the case. */
struct _SafeguardCaseEntry
{
  SafeguardEvent *event; /* NULL for the start of an empty record */
  const char *type;      /* NULL if only time has passed */
  SafeguardMoment at;
  guint entered;                   /* higher for a later entry */
  const char *strand;              /* which of several open stages it is about, or NULL for all */
  const char *tick;                /* the id of an item that it marks as done, or NULL */
  SafeguardTimescales *timescales; /* of the council that entered it */

  /* The engine sets these. */
  const SafeguardCaseworkEvent *rule;
  const SafeguardCaseworkStage *stage; /* the most serious that was open, or NULL */
  guint position;                      /* in the order of reading */
  guint n_waits;
  gboolean has_effect;
};

/* A fact or an indicator in a report. */
typedef struct
{
  const char *id;
  SafeguardSeverity severity;
  const SafeguardCaseworkRule *kind; /* or NULL. The engine sets it */
} SafeguardCaseSign;

/* What a report means, given what is known about it. */
typedef struct
{
  SafeguardFirstAnswer *answer;
  SafeguardSeverity severity;
  SafeguardReportFlags flags;
} SafeguardReportMeaning;

typedef struct
{
  const SafeguardCaseEntry *entry;
  guint entered; /* later than its entry if a correction added to it */
  GArray *signs; /* of SafeguardCaseSign, or NULL */
  SafeguardReportMeaning meaning;
  /* It starts only the steps that these would not. They are its earlier meaning, or those of the
   * reports that it combines. Either may have no answer. */
  SafeguardReportMeaning already[2];
  const SafeguardCaseEntry *left_out_by; /* a decision that is only about other signs */

  /* The engine sets these. */
  SafeguardCaseTask *tasks;
  guint n_responses; /* that are open */
  const SafeguardCaseEntry *named_by, *revised_by, *closed_by;
  gboolean had_response, is_decided, is_lifted;
} SafeguardCaseReport;

/* One period in a stage. */
typedef struct
{
  const SafeguardCaseworkStage *rule;
  const SafeguardCaseEntry *entry, *closed_by;
  guint64 remembered;
  SafeguardCaseTask *tasks;
  GList link;
} SafeguardCasePeriod;

/* The open tasks whose items have the same id, apart from their entries. */
typedef struct _SafeguardCaseQueue SafeguardCaseQueue;

struct _SafeguardCaseQueue
{
  const SafeguardCaseworkStep *step;
  char *item;
  GQueue tasks;
  SafeguardWordSet asked_endings; /* the events that their first answers name */
  const SafeguardCaseTask *last;  /* the latest to start, even if it has ended */
  SafeguardCaseQueue *next;       /* of the same step */
};

struct _SafeguardCaseTask
{
  const SafeguardCaseworkStep *step;
  SafeguardCaseQueue *queue;
  const SafeguardCaseEntry *entry, *ended_by;
  gboolean is_done;
  SafeguardCaseReport *report;                     /* or NULL */
  const SafeguardAskedStep *asked;                 /* or NULL */
  SafeguardCasePeriod *period;                     /* or NULL */
  const char *text, *who, *act, *limit, *suggests; /* each may be NULL */
  SafeguardUrgency urgency;
  SafeguardTimescaleRule *timescale; /* or NULL */
  SafeguardMoment from;              /* the start of that timescale */
  gboolean is_repeat;
  SafeguardClock *clock; /* made at the end of the pass, if it has a timescale */
  gint64 runs_out;       /* only if a rule waits for that time */
  guint64 remembered;
  SafeguardCaseTask *next_of_report, *next_of_period;
  GList link;
};

typedef struct
{
  guint n, entered;
  SafeguardDayNumber *days; /* a ring of the latest `at-least` days */
  const SafeguardCaseEntry *set_by;
} SafeguardCaseStateValue;

/* How the engine learns what the entries say. */
typedef struct
{
  /* Calls safeguard_casework_say() for the entry's fields. */
  void (*describe) (SafeguardCasework *casework, SafeguardCaseEntry *entry, gpointer data);
  /* Adds, revises and names reports, once the entry has opened and closed its stages. */
  void (*report) (SafeguardCasework *casework, SafeguardCaseEntry *entry, gpointer data);
  /* The youngest that the child can be, or -1 if that is not known. */
  int (*find_age) (SafeguardDayNumber day, gpointer data);
} SafeguardCaseworkReader;

struct _SafeguardCasework
{
  const SafeguardCaseworkRules *rules;
  const SafeguardCaseworkReader *reader;
  gpointer data;
  SafeguardMoment at; /* of the entry being read, and then of the result */
  int age;

  GPtrArray *entries; /* in the order of reading */
  GPtrArray *reports, *tasks, *queues;
  GQueue *periods;                  /* the open ones, for each stage */
  SafeguardCaseQueue **step_queues; /* for each step */
  SafeguardCaseStateValue *states;
  const SafeguardCaseEntry *closure;  /* NULL if a stage has opened since */
  SafeguardDayNumber last_step;       /* when a stage last opened or a timescale was last met */
  const SafeguardCaseReport *warning; /* the strictest about the family, at the end of the pass */

  /* The entry being read, or NULL. */
  SafeguardCaseEntry *entry;
  SafeguardWordSet said;
  guint16 words[SAFEGUARD_MAX_WORDS];
  guint n_words;
  GPtrArray *changed; /* the reports that it adds or revises */
  GPtrArray *touched; /* the tasks whose report or stage it changes */

  GPtrArray *undecided, *unclosed, *unlifted; /* of reports */
  GHashTable *known; /* from a kind or a sign to when each severity was first entered */
  GHashTable *ticks;
  GPtrArray *timers; /* the tasks that can run out */
  gint64 next_timer;
  GPtrArray *blocks;
};

/* --- safeguard-casework.c */

SafeguardCasework *safeguard_casework_new (const SafeguardCaseworkRules *rules,
                                           const SafeguardCaseworkReader *reader,
                                           gpointer data);
void safeguard_casework_free (SafeguardCasework *self);
/* Reads the SafeguardCaseEntry in @entries, which it takes, and then lets time pass until @at. */
void safeguard_casework_follow (SafeguardCasework *self, GPtrArray *entries, SafeguardMoment at);
/* Adds a word to the entry being read. It may be SAFEGUARD_NO_WORD. */
void safeguard_casework_say (SafeguardCasework *self, guint word);
/* Zeroed memory that lasts as long as the case. */
gpointer safeguard_casework_allocate (SafeguardCasework *self, gsize size);
/* Whether @entry can end work in @period, which it cannot if it names another strand. */
gboolean safeguard_case_entry_is_about (const SafeguardCaseEntry *entry,
                                        const SafeguardCasePeriod *period);
/* The most serious stage that is open, or NULL. */
const SafeguardCaseworkStage *safeguard_casework_find_stage (const SafeguardCasework *self);

/* --- safeguard-casework-reports.c. The caller keeps each report and its answers alive. */

void safeguard_casework_add_report (SafeguardCasework *self, SafeguardCaseReport *report);
/* @is_news is FALSE if the report only passes to someone else, so that nothing is withdrawn. */
void safeguard_casework_revise_report (SafeguardCasework *self,
                                       SafeguardCaseReport *report,
                                       SafeguardReportMeaning meaning,
                                       gboolean is_news);
void safeguard_casework_name_report (SafeguardCasework *self, SafeguardCaseReport *report);
/* Whether @entry was entered after @report, and is not dated before it. */
gboolean safeguard_case_entry_covers (const SafeguardCaseEntry *entry,
                                      const SafeguardCaseReport *report);
gboolean safeguard_case_report_is_history (const SafeguardCaseReport *self);
/* Whether it has an open task that is not quiet. */
gboolean safeguard_casework_has_work (const SafeguardCasework *self,
                                      const SafeguardCaseReport *report);
void safeguard_casework_settle_reports (SafeguardCasework *self);
void safeguard_casework_find_warning (SafeguardCasework *self);

/* --- safeguard-casework-tasks.c */

/* A tick is the id of an item, such as "step@entry". These give its entry, or NULL, and its step.
 */
const char *safeguard_case_tick_get_start (const char *tick);
char *safeguard_case_tick_dup_step (const char *tick);
void safeguard_casework_end_tasks (SafeguardCasework *self);
void safeguard_casework_start_tasks (SafeguardCasework *self);

/* --- safeguard-casework-holds.c */

/* What a condition is about. Any member may be NULL. */
typedef struct
{
  const SafeguardCaseReport *report;
  const SafeguardReportMeaning *meaning;
  const SafeguardAskedStep *asked;
  const SafeguardCaseTask *task;
  guint64 remembered;
} SafeguardWhenSubject;

/* @when and @subject may be NULL. */
gboolean safeguard_casework_holds (const SafeguardCasework *self,
                                   const SafeguardWhen *when,
                                   const SafeguardWhenSubject *subject);
gboolean safeguard_casework_holds_for (const SafeguardCasework *self,
                                       const SafeguardWhen *when,
                                       const SafeguardCaseTask *task);
gboolean safeguard_casework_is (const SafeguardCasework *self, SafeguardCaseworkTerm term);
gboolean safeguard_casework_has_state (const SafeguardCasework *self,
                                       const SafeguardCaseworkState *state);
gboolean safeguard_casework_said_event (const SafeguardCasework *self, const char *type);
guint64 safeguard_casework_remember (const SafeguardCasework *self,
                                     const SafeguardWhenSubject *subject);

static inline gboolean
safeguard_casework_said_any (const SafeguardCasework *self, const SafeguardWordSet *words)
{
  for (guint i = 0; i < self->n_words; i++)
    if (safeguard_word_set_has (words, self->words[i]))
      return TRUE;
  return FALSE;
}

/* A quick test that rules out most conditions for most entries. */
static inline gboolean
safeguard_casework_may_hold (const SafeguardCasework *self, const SafeguardWhen *when)
{
  return when != NULL && (when->needs == NULL || safeguard_casework_said_any (self, when->needs));
}

/* Whether the entry being read meets a condition that is not about one task or report. */
static inline gboolean
safeguard_casework_meets (const SafeguardCasework *self, const SafeguardWhen *when)
{
  return safeguard_casework_may_hold (self, when) && safeguard_casework_holds (self, when, NULL);
}

/* --- safeguard-casework-clocks.c */

/* (transfer full) */
SafeguardClock *safeguard_casework_make_clock (const SafeguardCasework *self,
                                               const SafeguardCaseTask *task,
                                               gboolean can_be_late);
/* The first instant after the task's due date, or 0 if it has none. */
gint64 safeguard_casework_find_end (const SafeguardCasework *self, const SafeguardCaseTask *task);
/* The task's suggested date, or 0. */
SafeguardDayNumber safeguard_case_task_suggest_day (const SafeguardCaseTask *task);
SafeguardDayNumber safeguard_casework_add_months (SafeguardDayNumber day, guint months);
