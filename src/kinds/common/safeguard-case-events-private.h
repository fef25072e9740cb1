/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The facts about a child, which concerns and incidents share. */
#pragma once

#include "area/safeguard-result-private.h"
#include "safeguard-entry-order-private.h"

/* --- safeguard-fact-answers.c */

/* What the entries of an incident say about its yes-or-no facts. The latest answer counts, and
 * reassurance covers only the reports that came before it. */
typedef struct _SafeguardStatements SafeguardStatements;

/* The statements of one entry are read in this order. */
typedef enum
{
  SAFEGUARD_SAYS_YES,
  SAFEGUARD_SAYS_CONFIRMED, /* "yes" to a note, which was itself the report */
  SAFEGUARD_SAYS_SUGGESTED, /* a note states it */
  SAFEGUARD_SAYS_DOUBTED,   /* a note may mean it */
  SAFEGUARD_SAYS_WITHDRAWN, /* a person rejected it, or said that it had not happened again */
  SAFEGUARD_SAYS_NO,
  SAFEGUARD_SAYS_UNKNOWN,

  /* The answers to "Has it happened again?", which have no fact. */
  SAFEGUARD_SAYS_AGAIN,
  SAFEGUARD_SAYS_NOT_AGAIN,
} SafeguardSays;

typedef struct
{
  SafeguardEntry entry;
  SafeguardSays says;
  int fact;
  gboolean is_repeat; /* of a known sign, and nobody has said whether it happened again */
  gboolean is_again;  /* someone has said that it did */
  gboolean is_first;  /* for its child. Only safeguard_statements_join() sets this */
} SafeguardFactEntry;

/* Whether it says that the fact may be true, and has not been withdrawn. */
static inline gboolean
safeguard_fact_entry_is_report (const SafeguardFactEntry *self)
{
  return self->says < SAFEGUARD_SAYS_WITHDRAWN;
}

void safeguard_statements_free (SafeguardStatements *self);
/* The statements about facts, in the order of entry. (transfer container) */
GPtrArray *safeguard_statements_list (const SafeguardStatements *self);
/* The repeats in the last entry that has any. (transfer container) */
GPtrArray *safeguard_statements_list_repeats (const SafeguardStatements *self);
/* The event with the latest answer about @fact, or NULL. */
SafeguardEvent *safeguard_statements_find_answer (const SafeguardStatements *self, guint fact);
/* Whether the latest answer about @fact covers @event. */
gboolean
safeguard_statements_is_answered (const SafeguardStatements *self, SafeguardEvent *event, int fact);
/* Whether the answer @says would be out of date, if @event had given it. */
gboolean safeguard_statements_would_expire (const SafeguardStatements *self,
                                            SafeguardEvent *event,
                                            SafeguardSays says,
                                            guint fact);

/* --- safeguard-common-state.c */

/* The harm that a record reviews. Text is read against it, to tell that harm from a new concern.
 * The events are borrowed from the history. */
typedef struct
{
  SafeguardDayNumber day;  /* the date by which it was known */
  gboolean is_recorded;    /* a death or serious harm is recorded */
  gboolean is_cause_known; /* abuse or neglect is recorded, so a mention of it is nothing new */
  /* The notes that are entered after this event are read for what is new, as on an open case. It is
   * NULL if there is no such event. */
  SafeguardEvent *opened;
  const char *const *never_routine; /* a static list of the facts that are always news in a note */
  /* A note that mentions another child is never routine, unless it follows this event. It may be
   * NULL. */
  SafeguardEvent *watch_end;
} SafeguardHarmUnderReview;

/* A kind's state struct starts with this one. A kind that needs nothing more uses it alone. Each
 * member is NULL if the record has no use for it. */
typedef struct
{
  SafeguardEntryOrder *entry_order; /* made on request, by safeguard_entry_order_peek() */
  SafeguardStatements *statements;
  GPtrArray *note_reviews;    /* the fields of the reviews that its notes need */
  GHashTable *doubtful_notes; /* the ids of the notes that may describe an emergency */
  GPtrArray *confirmations;   /* the checks in safeguard-confirmations.c */
  GArray *imports;            /* the stages in safeguard-imported.c */
  GListModel *all_clocks;     /* before those of unrecorded steps were removed */

  /* These are borrowed from the rest of the kind's state. */
  const SafeguardHarmUnderReview *under_review;
  const SafeguardStatements *asked_statements; /* of the child that the questions are about */
} SafeguardCommonState;

static inline SafeguardCommonState *
safeguard_common_state (const SafeguardResult *result)
{
  return result->state;
}

void safeguard_common_state_clear (gpointer state);

/* --- safeguard-case-events.c */

/* Whether @type is one of those three. */
gboolean safeguard_is_case_event (const char *type);
void safeguard_case_events_add_types (GStrvBuilder *out);
/* The fields of @type, which must be one of them. (transfer full) */
SafeguardFields *safeguard_case_events_describe (const SafeguardContext *context, const char *type);
/* A kind's complete() and check(). They do nothing for other types, or for a retraction. */
gboolean safeguard_case_events_complete (const SafeguardContext *context,
                                         const SafeguardFields *fields,
                                         const SafeguardNode *given,
                                         SafeguardJson *json,
                                         GError **error);
gboolean safeguard_case_events_check (const SafeguardContext *context,
                                      SafeguardEvent *event,
                                      SafeguardEvent *replaced,
                                      GError **error);
/* Puts the facts and notes of the result's history into @record, which is new. What the policy does
 * not know becomes a warning. */
void safeguard_case_events_fill (SafeguardResult *result, SafeguardCase *record);
/* What that found, or NULL if the result has no facts. Borrowed. */
const SafeguardStatements *safeguard_case_events_peek_statements (SafeguardResult *result);
/* Says which signs were reported again, or returns NULL if there is nothing to ask.
 * (transfer full) */
char *safeguard_case_events_describe_repeats (SafeguardResult *result);
/* Warns that @event has no answers. */
void safeguard_case_events_warn_of_empty (SafeguardResult *result, SafeguardEvent *event);
/* Whether a note of the result needs a review. */
gboolean safeguard_case_events_need_review (SafeguardResult *result);
/* Adds `note-reviewed` for each such note, `facts` with the result's questions, and `note`. */
void safeguard_case_events_add_steps (SafeguardResult *result, GPtrArray *out);
/* Imports `present`, `absent`, `facts`, `reporter` and `rejected` from @file, one of the command's
 * older files, as events at @at. */
gboolean safeguard_case_events_convert (SafeguardAreaRecord *record,
                                        const SafeguardNode *file,
                                        SafeguardMoment at,
                                        GError **error);

/* --- safeguard-case-facts.c */

/* The event `facts`. */

/* A table with every fact of @policy. (transfer full) */
SafeguardFields *safeguard_facts_event_describe (SafeguardPolicy *policy);
void safeguard_fields_add_facts (SafeguardFields *fields, SafeguardPolicy *policy);
/* Fails if @field has a role that is not known. */
gboolean safeguard_event_check_role (SafeguardPolicy *policy,
                                     SafeguardEvent *event,
                                     const char *field,
                                     GError **error);
/* Warns that the field @name is left out, and returns how to refer to it. (transfer full) */
char *
safeguard_facts_warn_of_unread (SafeguardResult *result, SafeguardEvent *event, const char *name);
/* A table with the open questions of @result. (transfer full) */
SafeguardFields *safeguard_facts_event_describe_step (SafeguardResult *result);
/* The question that asks for @fact, or its name if it has none. (transfer full) */
char *safeguard_fact_make_title (const SafeguardVocabulary *vocabulary, guint fact);

/* --- safeguard-case-notes.c */

/* Whether @note follows the harm under review, and so is read only for what is new. */
gboolean safeguard_case_notes_is_on_open_case (SafeguardResult *result, SafeguardEvent *note);

/* --- case parts */

/* Reads a case in parts, with one part for each child. */

#define SAFEGUARD_FIELD_CHILD "child"

/* The fields of `facts`, in a table that the caller may change. (transfer full) */
SafeguardFields *safeguard_facts_event_make_fields (SafeguardPolicy *policy);
/* Adds the field `child`, and returns it. */
SafeguardField *safeguard_fields_add_child (SafeguardFields *fields);
/* Puts @events, which are in order, into @record. Adds the reviews that their notes need to those
 * of @result. (transfer full) */
SafeguardStatements *safeguard_case_events_fill_part (SafeguardResult *result,
                                                      SafeguardCase *record,
                                                      const GPtrArray *events);
/* Fills in @record from the whole history, but leaves warnings and reviews to the parts. */
void safeguard_case_events_fill_quietly (SafeguardResult *result, SafeguardCase *record);
/* Gives @result the statements of all the @parts. */
void safeguard_case_events_join_parts (SafeguardResult *result, const GPtrArray *parts);
/* As safeguard_case_events_add_steps(), with the field `child`. @asked may be NULL. */
void
safeguard_case_events_add_child_steps (SafeguardResult *result, const char *asked, GPtrArray *out);

/* --- safeguard-case-file.c */

/* Reads the facts and notes in the simple file of a concern or an incident. Requests and
 * safeguard_area_load() share this reader. They differ in what they do with an unreadable entry. */
typedef struct _SafeguardCaseReader SafeguardCaseReader;

struct _SafeguardCaseReader
{
  SafeguardCase *record;
  gboolean is_lenient;     /* accept misspelt words, and several facts in one string */
  SafeguardIssueLog **log; /* for values of the wrong type. The functions below may replace it */
  /* Returns FALSE if something in the log ends the reading. */
  gboolean (*check) (const SafeguardCaseReader *self, GError **error);
  /* @error says why the entry @name at @node was not read. To continue, clear it and return TRUE.
   */
  gboolean (*recover) (const SafeguardCaseReader *self,
                       const SafeguardNode *node,
                       const char *name,
                       GError **error);
  /* Receives the SafeguardTaken of each note. May be NULL. */
  void (*report) (const SafeguardCaseReader *self, GPtrArray *taken);
  gpointer data;
  /* Accept a string for any list, and pass an unknown field that is not ticked to recover(). */
  gboolean is_loading;
};

/* Reads `present`, `absent`, `rejected` and `facts`. */
gboolean safeguard_case_reader_read (const SafeguardCaseReader *self,
                                     const SafeguardNode *file,
                                     GError **error);
/* Reads a form's field that is not named after a fact: its heading if it is ticked, and otherwise
 * its text. Returns FALSE if nothing is understood. */
gboolean safeguard_case_reader_take_box (const SafeguardCaseReader *self, const SafeguardNode *box);
/* Records who reports the concern, from a role as people write it. */
gboolean safeguard_case_file_set_reporter (SafeguardCase *record, const char *role, GError **error);

/* --- safeguard-case-convert.c */

/* Stores the facts and notes that were read from @file into @read, as events at @at. */
gboolean safeguard_case_file_import (SafeguardAreaRecord *record,
                                     SafeguardCase *read,
                                     const SafeguardNode *file,
                                     SafeguardMoment at,
                                     GError **error);
