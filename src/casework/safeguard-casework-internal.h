/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "safeguard-casework-private.h"
#include "safeguard-clock-private.h"

/* --- words */

#define SAFEGUARD_MAX_WORDS 2048
/* These come after the other words, and stay said for as long as a stage is open or a state is set.
 * Stages and states that get no such word are slower to test. */
#define SAFEGUARD_MAX_LASTING_WORDS 256

typedef struct _SafeguardWordSet
{
  guint64 bits[(SAFEGUARD_MAX_WORDS + SAFEGUARD_MAX_LASTING_WORDS) / 64];
} SafeguardWordSet;

static inline gboolean
safeguard_word_set_has (const SafeguardWordSet *self, guint word)
{
  return (self->bits[word / 64] >> (word % 64) & 1) != 0;
}

static inline void
safeguard_word_set_add (SafeguardWordSet *self, guint word)
{
  self->bits[word / 64] |= G_GUINT64_CONSTANT (1) << (word % 64);
}

#define SAFEGUARD_RULE_SET_SIZE 256

/* A bit for each state and step. Any that do not fit count as being in every set. */
typedef struct
{
  guint64 states[SAFEGUARD_RULE_SET_SIZE / 64], steps[SAFEGUARD_RULE_SET_SIZE / 64];
} SafeguardRuleSet;

/* The first rule in @bits from number @from on. The caller checks that it exists. */
static inline guint
safeguard_rule_bits_find (const guint64 *bits, guint from)
{
  for (; from < SAFEGUARD_RULE_SET_SIZE; from += 64 - from % 64)
    if (bits[from / 64] >> (from % 64) != 0)
      return from + (guint)__builtin_ctzll (bits[from / 64] >> (from % 64));
  return from;
}

static inline void
safeguard_word_set_remove (SafeguardWordSet *self, guint word)
{
  self->bits[word / 64] &= ~(G_GUINT64_CONSTANT (1) << (word % 64));
}

/* Several words share each bit. */
static inline guint64
safeguard_word_get_bit (guint word)
{
  return G_GUINT64_CONSTANT (1) << (word % 64);
}

static inline void
safeguard_rule_bits_add (guint64 *bits, guint rule)
{
  if (rule < SAFEGUARD_RULE_SET_SIZE)
    bits[rule / 64] |= G_GUINT64_CONSTANT (1) << (rule % 64);
}

/* The words of the entry that a case is reading, and the rules that those can affect. */
typedef struct _SafeguardCaseWords
{
  SafeguardWordSet said; /* the entry's own, and the lasting ones */
  guint64 bits;
  guint16 *own;
  guint n_own;
  SafeguardWordSet revising;      /* those with which a revision can matter to a steady report */
  SafeguardRuleSet always_tested; /* the rules that any entry can affect */
  SafeguardRuleSet tested;        /* those, and the rules that the entry's words affect */
} SafeguardCaseWords;

/* A word that each entry says from the date when a law began. */
typedef struct
{
  guint word;
  SafeguardDayNumber from;
} SafeguardCaseworkLaw;

/* --- compiled conditions */

/* doc/reference/casework-format.md says what each one means. */
typedef enum
{
  SAFEGUARD_WHEN_ALL,
  SAFEGUARD_WHEN_ANY,
  SAFEGUARD_WHEN_NONE,
  SAFEGUARD_WHEN_WORD,
  /* About the case. */
  SAFEGUARD_WHEN_IN,
  SAFEGUARD_WHEN_IS,
  SAFEGUARD_WHEN_OPEN,
  SAFEGUARD_WHEN_UNANSWERED,
  SAFEGUARD_WHEN_AGE_FROM,
  SAFEGUARD_WHEN_AGE_UNDER,
  SAFEGUARD_WHEN_BIRTH_IS_DISTANT,
  SAFEGUARD_WHEN_CLOSED,
  SAFEGUARD_WHEN_WARNED,
  SAFEGUARD_WHEN_DRIFTING,
  SAFEGUARD_WHEN_SOCIAL_CARE_HAS_WORK,
  /* About a task or a stage. A condition that depends on its subject must come after the first of
   * these, or safeguard_casework_find_extent() would test it only once for a whole queue. */
  SAFEGUARD_WHEN_STARTED_WITH,
  SAFEGUARD_WHEN_STARTED_LATE,
  SAFEGUARD_WHEN_STARTED_WITHIN,
  SAFEGUARD_WHEN_TASK,
  SAFEGUARD_WHEN_STAGE_CLOSED,
  SAFEGUARD_WHEN_FOLLOWED,
  SAFEGUARD_WHEN_OVERDUE,
  SAFEGUARD_WHEN_ASKED,
  SAFEGUARD_WHEN_URGENCY,
  SAFEGUARD_WHEN_PART_OF_RESPONSE,
  SAFEGUARD_WHEN_OUTLASTS_CLOSURE,
  SAFEGUARD_WHEN_OVERTAKEN,
  /* About a report. */
  SAFEGUARD_WHEN_CONSIDERED,
  SAFEGUARD_WHEN_FLAG,
  SAFEGUARD_WHEN_SEVERITY,
  SAFEGUARD_WHEN_KIND,
  SAFEGUARD_WHEN_ONLY,
  SAFEGUARD_WHEN_SIGN,
  SAFEGUARD_WHEN_STEP_FOR,
  SAFEGUARD_WHEN_ASKS,
  SAFEGUARD_WHEN_AWAITS,
  SAFEGUARD_WHEN_COMPLETED,
  SAFEGUARD_WHEN_ANSWERED,
  SAFEGUARD_WHEN_WITH_REFERRAL,
  SAFEGUARD_WHEN_NAMED,
  SAFEGUARD_WHEN_REVISED,
  SAFEGUARD_WHEN_WITHDRAWN,
} SafeguardWhenType;

/* Tests up to 64 words at once. Of those in @mask, exactly those in @wanted must be said. */
typedef struct
{
  guint64 mask, wanted;
  guint block; /* in a SafeguardWordSet */
} SafeguardWordTest;

typedef struct
{
  const SafeguardWhen *when;
  gboolean wanted;
} SafeguardPartTest;

struct _SafeguardWhen
{
  SafeguardWhenType type;
  guint value;
  const char *id;
  SafeguardWhen *first, *next;
  guint64 remembers; /* the conditions under `started-with` that it uses */
  guint size, depth; /* with its terms written out */
  /* An entry needs one of these words to meet a whole rule. If it is NULL, any entry might. */
  SafeguardWordSet *needs;
  /* It can hold only if the entry has a word with one of these bits. 0 rules nothing out. */
  guint64 word_bits;
  /* A list with the lists inside it written out. `all` and `none` hold if every test passes, and
   * `any` holds if one fails. Each array ends in zeros. */
  const SafeguardWordTest *word_tests;
  const SafeguardPartTest *part_tests;
  const SafeguardWordTest *need_tests; /* one fails if a word in @needs is said */
};

/* One of a key's values. The first that holds is used, and one with no condition always holds. */
struct _SafeguardWhenValue
{
  SafeguardWhen *when;
  const char *text;
  const SafeguardLimit *wait; /* if the text is a length of time; otherwise NULL */
  SafeguardWhenValue *next;
};

/* --- compiled rules */

typedef struct
{
  const SafeguardCaseworkRule *kind;
  GPatternSpec *spec;
  char initial; /* or NUL if it starts with a wildcard */
} SafeguardSignPattern;

struct _SafeguardCaseworkRules
{
  SafeguardLayers *layers;
  SafeguardVocabulary *vocabulary;
  SafeguardPack *pack;
  const SafeguardNode *defaults; /* its section `casework` */
  GPtrArray *parts[SAFEGUARD_CASEWORK_N_PARTS];
  GHashTable *by_id[SAFEGUARD_CASEWORK_N_PARTS]; /* an event is also under its other names */
  /* An older pack's own states and terms, whose names the default rules have since taken. */
  GHashTable *namesakes[SAFEGUARD_CASEWORK_N_PARTS];
  /* The ids of the default events, steps and states that an older pack uses for something else.
   * Records store the ids of events and steps, so the pack's replaces ours. */
  GHashTable *taken[SAFEGUARD_CASEWORK_N_PARTS];
  GHashTable *words;
  guint n_words;
  GHashTable *stopped; /* the ids of the steps that the term `stopped` ends */
  SafeguardWhen *terms[SAFEGUARD_N_TERMS];
  GPtrArray *remembered;              /* of SafeguardWhen: the conditions under `started-with` */
  const SafeguardCaseworkStep *other; /* for a step of a first answer that has no rule */
  guint64 always_remembered;          /* those that rules for every task use */
  guint reports[SAFEGUARD_N_SEVERITIES];
  GPtrArray *implied_events; /* those that another entry can count as */
  GPtrArray *fact_states;    /* those that keep a fact true */
  GPtrArray *unasked_steps;  /* those that a report can start without its first answer asking */
  GArray *sign_patterns;     /* of SafeguardSignPattern, in the order of their kinds */
  GPtrArray *blocks, *objects, *timescales; /* what the rules own */
  SafeguardArena memory;
  /* For each word, the states and steps that it can affect. SAFEGUARD_NO_WORD has those that any
   * entry can. */
  SafeguardRuleSet *affected;
  GPtrArray *lists; /* every `all`, `any` and `none` in the conditions */
  /* The engine says these words for most entries, so they are looked up once. */
  guint approval_offered, old_entry, fed_row, before_go_live, near_go_live;
  GArray *laws; /* of SafeguardCaseworkLaw */
};

/* --- safeguard-casework-new-names.c */

/* Whether an older pack may have its own meaning for @name. */
gboolean safeguard_casework_rules_is_new_name (const SafeguardCaseworkRules *self,
                                               const char *name);
/* Whether the pack that has @node is for a library that did not yet use @name. */
gboolean safeguard_casework_predates_name (const SafeguardCaseworkRules *self,
                                           const SafeguardNode *node,
                                           const char *name);
/* Fills `taken`. Call it before adding any layer. */
void safeguard_casework_find_taken_names (SafeguardCaseworkRules *self, const char *section);
/* Whether @node is in the default rules, and must be ignored because @name is an older pack's. */
gboolean safeguard_casework_gives_way (const SafeguardCaseworkRules *self,
                                       SafeguardCaseworkPart part,
                                       const SafeguardNode *node,
                                       const char *name);

/* --- safeguard-casework-rules.c */

/* The rule that the name in @node means to its own pack, or NULL. */
gpointer safeguard_casework_rules_resolve (const SafeguardCaseworkRules *self,
                                           SafeguardCaseworkPart part,
                                           const SafeguardNode *node);

/* --- safeguard-casework-conditions.c */

/* Only for compiling. The rules own what these return. */
gpointer safeguard_casework_rules_allocate (SafeguardCaseworkRules *self, gsize size);
guint
safeguard_casework_rules_add_word (SafeguardCaseworkRules *self, const char *key, const char *name);
/* Reads a list of alternatives. @node may be NULL. */
SafeguardWhen *safeguard_when_read (SafeguardCaseworkRules *rules,
                                    const SafeguardNode *node,
                                    SafeguardIssueLog *log);
SafeguardWhen *safeguard_when_read_term (SafeguardCaseworkRules *rules,
                                         SafeguardCaseworkRule *term,
                                         SafeguardIssueLog *log);
/* Adds the word @name to the alternatives in *@when, which may be NULL. */
void safeguard_when_add_word (SafeguardCaseworkRules *rules,
                              SafeguardWhen **when,
                              const char *key,
                              const char *name);

/* --- safeguard-casework-steps.c */

void safeguard_casework_step_compile (SafeguardCaseworkRules *rules,
                                      SafeguardCaseworkStep *step,
                                      SafeguardIssueLog *log);
/* The citations of a rule's @node, or NULL. The rules own them. */
GListModel *safeguard_casework_rules_cite (SafeguardCaseworkRules *self,
                                           const SafeguardNode *node,
                                           SafeguardIssueLog *log);

/* --- safeguard-casework-condition-plan.c */

/* Gives the stages and states their lasting words, and each list its tests. */
void safeguard_casework_rules_plan_tests (SafeguardCaseworkRules *self);

/* --- safeguard-casework-index.c */

/* Works out what lets the engine skip most rules. Call it once every condition has been read. */
void safeguard_casework_rules_index (SafeguardCaseworkRules *self);

/* --- safeguard-casework.c */

/* Zeroed memory that lasts as long as the case. */
gpointer safeguard_casework_allocate (SafeguardCasework *self, gsize size);
/* Whether @entry can end work in @period, which it cannot if it names another strand. */
gboolean safeguard_case_entry_is_about (const SafeguardCaseEntry *entry,
                                        const SafeguardCasePeriod *period);

/* --- safeguard-casework-reports.c. The caller keeps each report and its answers alive. */

void safeguard_casework_settle_reports (SafeguardCasework *self);
/* Adds @change, which is 1 or -1, to the report's open responses. */
void safeguard_casework_count_response (SafeguardCasework *self,
                                        SafeguardCaseReport *report,
                                        int change);
/* Call this once @task has ended. */
void safeguard_casework_note_ending (SafeguardCasework *self, SafeguardCaseTask *task);

/* --- safeguard-casework-warnings.c */

/* Lifts or restores warnings about the family, for the entry being read. */
void safeguard_casework_update_warnings (SafeguardCasework *self);
void safeguard_casework_restore_warning (SafeguardCasework *self, SafeguardCaseReport *report);
/* Takes @report, which `shares_warning`, out of the case's `returned`. */
void safeguard_casework_separate_warning (SafeguardCasework *self, SafeguardCaseReport *report);
/* The report with the strictest warning, or NULL. */
const SafeguardCaseReport *safeguard_casework_find_warning (const SafeguardCasework *self);
/* The strictest warning of any report or open task. */
SafeguardTellFamily safeguard_casework_rate_warning (const SafeguardCasework *self);

/* --- safeguard-casework-endings.c */

/* Whether the rules' term `stopped` has ended the step with this @item for good. */
gboolean safeguard_casework_is_stopped (const SafeguardCasework *self, const char *item);
void safeguard_casework_end_tasks (SafeguardCasework *self);

/* --- safeguard-casework-history.c */

/* Says whether the entry being read came from a feed, and how it stands to `live-from`. */
void safeguard_casework_say_origin (SafeguardCasework *self);
/* If @entry has just closed an episode before `live-from`, settles its reports and returns TRUE. */
gboolean safeguard_casework_settle_old_reports (SafeguardCasework *self,
                                                const SafeguardCaseEntry *entry);
/* Whether there is an `old_closure`, and it ends @task. */
gboolean safeguard_casework_is_history (const SafeguardCasework *self,
                                        const SafeguardCaseTask *task);

/* --- safeguard-casework-own-reports.c */

/* Whether the entry's `covers` has the entry that opened @period, or a report that came with it. */
gboolean safeguard_casework_names_period (const SafeguardCasework *self,
                                          const SafeguardCasePeriod *period);
/* Marks the tasks that the entry's `covers` leaves open. Call it before any stage closes. */
void safeguard_casework_mark_other_work (SafeguardCasework *self);

/* --- safeguard-casework-backlog.c */

/* For how many tasks or reports a condition holds. */
typedef enum
{
  SAFEGUARD_FOR_NONE,
  SAFEGUARD_FOR_SOME, /* or it cannot be known without trying them */
  SAFEGUARD_FOR_ALL,
} SafeguardExtent;

/* Tests @when, which may be NULL, for the tasks of @sample. With no sample, it is about any task or
 * report. */
SafeguardExtent safeguard_casework_find_extent (const SafeguardCasework *self,
                                                const SafeguardWhen *when,
                                                const SafeguardTaskSample *sample);
/* The first of the queue's open tasks that the entry being read may end, apart from those that it
 * has touched. May be NULL. */
GList *safeguard_casework_skip_backlog (SafeguardCasework *self, SafeguardCaseQueue *queue);
/* Call these when a task ends, or when anything that a sample has changes. */
void safeguard_case_task_forget_sample (SafeguardCaseTask *self);
void safeguard_case_report_forget_samples (const SafeguardCaseReport *self);

/* --- safeguard-casework-tasks.c */

void safeguard_casework_start_tasks (SafeguardCasework *self);
/* The urgency that a step calls @name, or else that of @asked. Either may be NULL. */
SafeguardUrgency safeguard_casework_read_urgency (const char *name,
                                                  const SafeguardAskedStep *asked);
/* Whether @task is the one that @asked would start. */
gboolean safeguard_casework_is_task_for (const SafeguardCasework *self,
                                         const SafeguardCaseTask *task,
                                         const SafeguardAskedStep *asked);

/* --- safeguard-casework-imports.c */

void safeguard_casework_say_not_held (SafeguardCasework *self);
/* Whether nobody could have recorded @task as done by the day being read. */
gboolean safeguard_casework_is_not_held (const SafeguardCasework *self,
                                         const SafeguardCaseTask *task);
/* If a new task is unknown, gives it a suggested date in place of its timescale. */
void safeguard_casework_mark_unknown (const SafeguardCasework *self, SafeguardCaseTask *task);

/* --- safeguard-casework-source-gaps.c */

void safeguard_casework_say_gaps (SafeguardCasework *self);
/* After the pass, marks those tasks and ends any that are open. */
void safeguard_casework_end_unchecked (SafeguardCasework *self);

/* --- safeguard-casework-reopening.c */

/* Brings back the tasks of the item that the entry being read names. */
void safeguard_casework_reopen_tasks (SafeguardCasework *self);
/* Whether a reopening that was entered later, but dated earlier, undoes the ending of @task. */
gboolean safeguard_casework_keep_reopened (SafeguardCasework *self, SafeguardCaseTask *task);

/* --- safeguard-casework-drift.c */

/* Marks the tasks that have now waited too long. Returns the first to do so, or NULL. */
const SafeguardCaseTask *safeguard_casework_mark_drift (SafeguardCasework *self);
/* Starts every task's wait again. */
void safeguard_casework_reset_drift (SafeguardCasework *self);

/* --- safeguard-casework-old-tasks.c */

/* Sets each queue's `has_given_way`. */
void safeguard_casework_mark_old_tasks (SafeguardCasework *self);

/* --- safeguard-casework-condition-test.c */

/* The first value whose condition holds, or NULL. */
const SafeguardWhenValue *safeguard_casework_choose_value (const SafeguardCasework *self,
                                                           const SafeguardWhenValue *value,
                                                           const SafeguardWhenSubject *subject);
const SafeguardWhenValue *safeguard_casework_choose_for (const SafeguardCasework *self,
                                                         const SafeguardWhenValue *value,
                                                         const SafeguardCaseTask *task);
/* The text of that value. */
const char *safeguard_casework_choose (const SafeguardCasework *self,
                                       const SafeguardWhenValue *value,
                                       const SafeguardWhenSubject *subject);
/* Which of the @wanted conditions under `started-with` hold, as one bit each. */
guint64 safeguard_casework_remember (const SafeguardCasework *self,
                                     guint64 wanted,
                                     const SafeguardWhenSubject *subject);

static inline gboolean
safeguard_casework_passes (const SafeguardCasework *self, const SafeguardWordTest *tests)
{
  for (; tests->mask != 0; tests++)
    if ((self->words->said.bits[tests->block] & tests->mask) != tests->wanted)
      return FALSE;
  return TRUE;
}

static inline gboolean
safeguard_casework_lacks_words (const SafeguardCasework *self, const SafeguardWhen *when)
{
  return when->word_bits != 0 && (when->word_bits & self->words->bits) == 0;
}

/* A quick test that rules out most conditions for most entries. */
static inline gboolean
safeguard_casework_may_hold (const SafeguardCasework *self, const SafeguardWhen *when)
{
  return when != NULL && !safeguard_casework_lacks_words (self, when)
         && (when->needs == NULL || !safeguard_casework_passes (self, when->need_tests));
}

/* Whether the entry being read meets a condition that is not about one task or report. */
static inline gboolean
safeguard_casework_meets (const SafeguardCasework *self, const SafeguardWhen *when)
{
  return safeguard_casework_may_hold (self, when) && safeguard_casework_holds (self, when, NULL);
}

static inline gboolean
safeguard_casework_said_any (const SafeguardCasework *self, const SafeguardWordSet *words)
{
  for (guint i = 0; i < self->words->n_own; i++)
    if (safeguard_word_set_has (words, self->words->own[i]))
      return TRUE;
  return FALSE;
}

/* --- safeguard-casework-clocks.c */

/* Gives a clock to each task that has a timescale. */
void safeguard_casework_make_clocks (SafeguardCasework *self);
/* The first instant after the task's due date, or 0 if it has none. */
gint64 safeguard_casework_find_end (const SafeguardCasework *self, const SafeguardCaseTask *task);
/* Whether its due date was before the day being read, or before that import was entered. */
gboolean safeguard_casework_is_overdue (const SafeguardCasework *self,
                                        const SafeguardCaseTask *task);
/* Counts @wait, such as "2 weeks", in the task's calendar. Returns 0 if it is NULL, or the
 * calendar lacks the year. */
SafeguardDayNumber safeguard_case_task_count (const SafeguardCaseTask *task,
                                              SafeguardMoment from,
                                              const SafeguardWhenValue *wait);

/* Sorts an array of SafeguardCaseEntry into the order of reading. */
void safeguard_casework_sort (const SafeguardCaseworkRules *rules, GPtrArray *entries);

/* --- safeguard-casework-additions.c */

/* Returns @node, a layer's version of a rule, with each `{add: ...}` joined to what the lower
 * layers have. The rules own the result. */
const SafeguardNode *safeguard_casework_join_additions (SafeguardCaseworkRules *rules,
                                                        SafeguardCaseworkPart part,
                                                        const SafeguardNode *node);
