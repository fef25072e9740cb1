/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call for a concern's record. */
#pragma once

#include "casework/safeguard-casework-private.h"
#include "kinds/common/safeguard-case-events-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-journey-steps-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-report-answer-private.h"
#include "safeguard-topics-private.h"

/* --- safeguard-concern-observed.c */

/* One dated indicator, or one pattern that the record shows. Every member is borrowed. */
typedef struct
{
  SafeguardEntry entry; /* for a pattern, the entry that completed it */
  const char *id, *says;
  SafeguardGrade grade; /* NONE for a pattern that only asks for a review */
  GListModel *citations;
  const SafeguardTopicRow *row; /* NULL for a pattern */
  gboolean needs_review;
} SafeguardObservation;

/* --- safeguard-concern-observed.c */

/* The indicators in the order of entry, then the patterns. @result owns it. Never NULL.
 * (element-type SafeguardObservation) */
GArray *safeguard_observed_peek (SafeguardResult *result);

/* --- safeguard-concern-file.c */

/* A concern's events as the casework engine reads them, and what it made of them. */

#define SAFEGUARD_FIELD_KEEPER "record-keeper"
#define SAFEGUARD_FIELD_BIRTH "date-of-birth"
#define SAFEGUARD_FIELD_EXPECTED_BIRTH "expected-birth"
#define SAFEGUARD_FIELD_SERVICE "service"
#define SAFEGUARD_FIELD_AGE "age"
#define SAFEGUARD_ROLE_SOCIAL_WORKER "social-worker"

typedef struct _SafeguardConcernEntry SafeguardConcernEntry;
typedef struct _SafeguardWorry SafeguardWorry;
typedef struct _SafeguardWorryGroup SafeguardWorryGroup;
typedef struct _SafeguardWorryGroups SafeguardWorryGroups;

struct _SafeguardConcernEntry
{
  SafeguardCaseEntry entry;
  SafeguardThresholds *rules; /* of the council that entered it, or of @earlier */
  SafeguardPolicy *earlier; /* of its own date, if the current rules lack one of its facts; owned */
  guint reported;           /* when its latest sign was entered */
  SafeguardFacts *facts;    /* its answers, or NULL */
  GArray *unknown;          /* of guint: the facts that it says are not known; or NULL */
  SafeguardNotes *note;     /* or NULL */
  char *not_understood;     /* or NULL */
  GArray *seen; /* of SafeguardObservation: its indicators, and the patterns that it completes; or
                   NULL */
  SafeguardConcernEntry *reviews; /* the note that it reviews, or NULL */
  SafeguardWorry *worries, *of_note;
  gboolean is_first, follows_note;
  gboolean has_birth, has_due_date; /* that can be used */
  gboolean has_wrong_age;
  gboolean has_indicators; /* it is a note, and they were on the same form */
};

/* A report, with the details that give it its meaning. */
struct _SafeguardWorry
{
  SafeguardCaseReport report;
  SafeguardReportDetails details; /* it has no facts if it only prompts a step */
  GArray *seen;                   /* of SafeguardObservation, or NULL */
  SafeguardFacts *considered;     /* the signs that decisions have named, or NULL */
  SafeguardFacts *unused;         /* each "no" to its questions that did not count, or NULL */
  SafeguardConcernEntry *entry;
  guint position;                       /* in the file's worries */
  SafeguardWorry *next;                 /* of the same entry */
  SafeguardWorry *confirmation;         /* the next report that came from reviewing the same note */
  const SafeguardCaseEntry *changed_by; /* the last entry to add or change it */
  guint first_change;                   /* which of that entry's answers first changed it */
  SafeguardWorryGroup *group;           /* or NULL */
  GSequenceIter *place;                 /* in that group */
  gboolean is_combined, is_during_help, is_reviewed, has_implied_sign, is_changed, seeks_group;
  gboolean keeps_implied_sign; /* a "no" to that sign came too late, so another cannot count */
  gboolean is_pooled;
  gboolean is_parked; /* it is pooled, but the last of its group stands for it in the pool */
};

typedef struct _SafeguardWorrySearch SafeguardWorrySearch;

/* Both are NULL until the first search, and after the entries have been read. */
typedef struct
{
  SafeguardWorrySearch **by_fact;
  GArray *retests; /* of guint: the position of each worry as it is added or changes */
} SafeguardWorrySearches;

typedef struct
{
  SafeguardResult *result; /* which owns the file */
  SafeguardThresholds *thresholds;
  const SafeguardCaseworkRules *rules;
  SafeguardCaseworkRules *own_rules; /* only after a transfer */
  SafeguardCasework *casework;
  SafeguardConcernEntry *entries; /* in the order of entry */
  guint n_entries;
  GHashTable *by_id;
  GArray *births;             /* of SafeguardBirth, by date */
  SafeguardDayNumber born_by; /* going by the oldest age on the record, even an unused one; or 0 */
  GPtrArray *worries, *answers;
  GHashTable *pattern_reviews;      /* from a pattern's id to its answer in @answers; or NULL */
  int danger, any_sign;             /* facts */
  GPtrArray *actions, *acceptances; /* of entries, in the order of entry; or NULL */

  /* These change as the entries are read. */
  SafeguardFacts *latest; /* the last answer to each question */
  guint *n_denied; /* for each outcome, how many of the first worries have had its latest "no" */
  /* From a fact to the positions of the entries that said "no" to it since the last "unknown". It
   * is NULL until a "no" follows a report. */
  GHashTable *denials;
  GPtrArray *pool; /* the unanswered worries that a new one is read with */
  GPtrArray *unsent, *unattributed, *indicated, *challenges; /* of worries */
  GHashTable *judgements;   /* from a role to the worry for its last judgement */
  SafeguardFacts *reported; /* every sign so far */
  SafeguardWorry *repeat;   /* the last one that repeated a sign, or NULL */
  SafeguardFacts *before_repeat;
  SafeguardFacts *signs;        /* every fact that has been present in a worry */
  GPtrArray *changed;           /* the worries that the current entry's answers have changed */
  guint n_visits;               /* how many times an answer has looked at a worry */
  SafeguardWorryGroups *groups; /* or NULL */
  SafeguardWorrySearches searches;
  const char *keeper, *reporter;
  guint first_report;                    /* when a need or harm was first entered, or 0 */
  SafeguardDayNumber empty_referral;     /* the date of a referral that came with no report, or 0 */
  const SafeguardCaseEntry *last_answer; /* of social care to a referral, or NULL */

  SafeguardLevelRuling *current;     /* of the reports that are not history yet, or NULL */
  SafeguardLevelRuling *own_current; /* the same, unless it is the result's part */
  gboolean is_helped;
  gboolean has_found_no_harm; /* and no need above universal */
  gboolean is_only_status;    /* social care has entered a lasting status, and no report */
  gboolean is_referred;       /* so its advice is for children's social care */
} SafeguardConcernFile;

typedef struct _SafeguardMoves SafeguardMoves;

/* What the evaluation of a concern works out. The result owns it. */
typedef struct
{
  SafeguardCommonState common;
  SafeguardMoves *moves; /* NULL unless the record has been transferred */
  SafeguardConcernFile *file;
  GArray *observed; /* of SafeguardObservation. It is made while the file is read */
} SafeguardConcernState;

static inline SafeguardConcernState *
safeguard_concern_state (const SafeguardResult *result)
{
  g_assert (result->kind == &safeguard_kind_concern);

  return result->state;
}

/* Returns NULL for another kind of record. */
static inline SafeguardConcernFile *
safeguard_concern_peek_file (SafeguardResult *result)
{
  return result->kind == &safeguard_kind_concern ? safeguard_concern_state (result)->file : NULL;
}

static inline gboolean
safeguard_worry_is (const SafeguardWorry *self, SafeguardReportFlags flags)
{
  return (self->report.meaning.flags & flags) != 0;
}

static inline const char *
safeguard_case_entry_get_id (const SafeguardCaseEntry *entry)
{
  return entry != NULL && entry->event != NULL ? safeguard_event_get_id (entry->event) : NULL;
}

#define SAFEGUARD_FACTS_FOREACH(fact, facts)                                                       \
  for (guint fact = safeguard_facts_find_known (facts, 0);                                         \
       fact < safeguard_vocabulary_get_n_facts (safeguard_facts_get_vocabulary (facts));           \
       fact = safeguard_facts_find_known (facts, fact + 1))

/* --- safeguard-concern-facts.c. A fact may be SAFEGUARD_NO_FACT, and @facts may be NULL. */

SafeguardTruth safeguard_concern_get_truth (const SafeguardFacts *facts, int fact);
/* Whether @fact says how a sign ended, as a hospital visit does. */
gboolean safeguard_concern_is_outcome (const SafeguardConcernFile *file, guint fact);
/* The role in a field of @event, or NULL. */
const char *safeguard_concern_read_role (const SafeguardConcernFile *file,
                                         SafeguardEvent *event,
                                         const char *field);

/* --- safeguard-concern-ages.c */

/* The youngest that the child can be on @day, or -1. */
int safeguard_concern_find_age (SafeguardDayNumber day, gpointer file);
/* The same, going by @event alone. If that gives an age, @entered is set to when it was entered. */
int safeguard_concern_read_age (const SafeguardConcernFile *file,
                                SafeguardEvent *event,
                                SafeguardDayNumber day,
                                guint *entered);

/* --- safeguard-concern-answers.c */

/* Whether the worry, or its note, has the sign that the outcome @fact is about. */
gboolean
safeguard_worry_awaits (const SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact);

/* --- safeguard-concern-assess.c */

gboolean safeguard_concern_shows_clock (const SafeguardCaseTask *task);

/* --- safeguard-concern-wording.c */

/* What was reported, in a few words. (transfer full) */
char *safeguard_worry_describe (const SafeguardConcernFile *file, const SafeguardWorry *worry);

/* --- the kind's functions */

/* Unless @has_every_entry, it leaves out answers that report nothing. (transfer full) */
SafeguardListing *safeguard_concern_make_chronology (SafeguardResult *result,
                                                     gboolean has_every_entry);

/* --- safeguard-concern-entry-words.c */

/* The name that the choice in @field had when it was made, or NULL if @event does not store it. A
 * level's number can mean something else in another council, or under later rules. */
const char *safeguard_concern_peek_chosen_name (SafeguardEvent *event, const char *field);

/* --- safeguard-concern-events.c */

/* Whether this is a journey's event that the thresholds do not accept. */
gboolean safeguard_concern_owns_event (SafeguardThresholds *thresholds, const char *type);

/* --- safeguard-concern-form.c */

/* Writes the member "form", which is null unless @result is the result of a concern. */
void safeguard_concern_form_write (SafeguardResult *result, SafeguardJson *json);

/* --- safeguard-concern-not-checked.c */

/* Plain phrases, such as "core groups". They depend on the source, and not on the child's tasks.
 * Returns NULL if there are none, or if @result is not a concern's. (transfer full) */
GStrv safeguard_concern_list_not_checked (SafeguardResult *result);
/* The same, but only for the case's open stages and its unchecked tasks. (transfer full) */
GStrv safeguard_concern_list_unchecked_duties (SafeguardResult *result);
/* How many of the child's tasks would be open now, but cannot be checked. It is 0 if @result is not
 * a concern's. */
guint safeguard_concern_count_unchecked_tasks (SafeguardResult *result);

/* --- safeguard-concern-stages.c */

/* The table "stages". (transfer full) */
SafeguardListing *safeguard_concern_make_stages (SafeguardResult *result);
/* The date of the last visit that the summary gives, or 0. */
SafeguardDayNumber safeguard_concern_find_last_visit (SafeguardResult *result);

/* --- safeguard-concern-strands.c */

#define SAFEGUARD_TIMESCALE_MOVED_IN "transfer-in-conference"

typedef enum
{
  SAFEGUARD_STRAND_CONTACT,
  SAFEGUARD_STRAND_EARLY_HELP,
  SAFEGUARD_STRAND_PRIVATE_FOSTERING,
  SAFEGUARD_STRAND_MOVED_IN,
  SAFEGUARD_STRAND_REFERRAL, /* lasts until the case closes. It and the next four keep a case open
                              */
  SAFEGUARD_STRAND_NEED_PLAN,
  SAFEGUARD_STRAND_ENQUIRY, /* lasts until its conference */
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
  char *label;
  guint16 number; /* among those of its kind, from 1 */
  const SafeguardCaseEntry *entry, *ended_by;
  SafeguardDayNumber from, to;       /* @to is 0 while it is open */
  SafeguardDayNumber assessed;       /* referral: when the first assessment was over, or 0 */
  gboolean in_need;                  /* referral: the child was already in need */
  const SafeguardCasePeriod *period; /* referral: the last stage that its entry opened, or NULL */
} SafeguardStrand;

typedef struct
{
  const SafeguardCasework *casework;
  GPtrArray *all; /* of SafeguardStrand, in the order in which they began */
  SafeguardStrand *latest[SAFEGUARD_STRAND_N];
  GHashTable *by_period;
  SafeguardStrand **referrals;    /* the one for the entry at each position, or NULL */
  const SafeguardCaseEntry *away; /* the move to another area, unless the child has come back */
} SafeguardStrands;

/* @is_partial means that the record covers only part of the case, so a closure that names its
 * referral is believed even if the end of some work is missing. */
SafeguardStrands *safeguard_strands_new (const SafeguardCasework *casework, gboolean is_partial);
void safeguard_strands_free (SafeguardStrands *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardStrands, safeguard_strands_free)

/* The latest strand of @kind if it is open, and otherwise NULL. */
SafeguardStrand *safeguard_strands_find_open (const SafeguardStrands *self,
                                              SafeguardStrandKind kind);
/* "Child protection plan" */
const char *safeguard_strand_kind_get_name (SafeguardStrandKind kind);

/* These two accept NULL for the entry. */
SafeguardStep safeguard_case_entry_get_step (const SafeguardCaseEntry *entry);
const char *safeguard_case_entry_get_field (const SafeguardCaseEntry *entry, const char *name);
/* The earliest open task of a step, or NULL. */
const SafeguardCaseTask *safeguard_casework_find_open (const SafeguardCasework *casework,
                                                       const char *step);

/* --- safeguard-concern-rows.c */

/* The case as a council's returns would have it. (transfer full) (element-type SafeguardCaseRow) */
GArray *safeguard_strands_list_rows (const SafeguardStrands *self);

/* --- safeguard-kind-concern.c */

/* Whether @item has ended undone, and never had a clock. It is FALSE for another kind of record. */
gboolean safeguard_concern_item_had_no_clock (const SafeguardResult *result,
                                              const struct _SafeguardItemParts *item);
