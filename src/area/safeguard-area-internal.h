/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "safeguard-area-private.h"
#include "safeguard-area-record-private.h"
#include "safeguard-event-recorded-private.h"
#include "safeguard-pack-fields-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-result-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-typed-pounds-private.h"

/* --- safeguard-record-text.c */

/* Reads the event at @next, and moves on. (transfer full) */
SafeguardDocument *safeguard_record_text_read_event (SafeguardRecordText *self, GError **error);

/* --- safeguard-error-danger.c */

/* For a record that could not be saved. */
void safeguard_error_add_unsaved_danger (GError **error, SafeguardAreaRecord *record);

/* --- safeguard-fields.c */

/* What is stored for the choice with this id. */
const char *safeguard_field_get_stored_choice (const SafeguardField *self, const char *id);

/* Checks @value and writes it in its stored form. An error has the field's name as its path. */
gboolean safeguard_field_store (const SafeguardField *self,
                                const SafeguardNode *value,
                                SafeguardJson *json,
                                GError **error);
/* Whether @text is the id, the words or the title of one of the field's choices. */
gboolean safeguard_field_has_choice (const SafeguardField *self, const char *text);

/* --- choice topics */

/* Headings for a long list of choices. */

typedef struct
{
  char *id, *title;
  char *group;    /* a heading for several topics, or NULL */
  guint from, to; /* its choices, up to but not including @to */
} SafeguardChoiceTopic;

/* An array of SafeguardChoiceTopic, or NULL if the field has no topics. */
const GArray *safeguard_field_get_topics (const SafeguardField *self);

/* --- safeguard-pounds-field.c */

/* Whether `pounds` can be given instead of @field. */
gboolean safeguard_field_takes_pounds (const SafeguardField *field);
/* The field for which `pounds` can be given, or NULL. A pack's own `pounds` has priority. */
const SafeguardField *safeguard_fields_find_pence (const SafeguardFields *fields);
/* The amount other than `pence` that the unknown @name seems to mean, as "forecast-pounds" does, or
 * NULL. */
const SafeguardField *safeguard_fields_find_other_amount (const SafeguardFields *fields,
                                                          const char *name);
/* Whether @name means `pounds`, and @fields takes it. */
gboolean safeguard_fields_name_is_pounds (const SafeguardFields *fields, const char *name);
/* Checks the pounds in @value, and writes them as the pence of @field. */
gboolean safeguard_field_store_pounds (const SafeguardField *field,
                                       const SafeguardNode *value,
                                       SafeguardJson *json,
                                       GError **error);

/* --- safeguard-variant-fields.c */

/* Reads as much as it can of fields that were rejected, to search them for danger. Returns NULL if
 * they have no structure. (transfer full) */
SafeguardDocument *safeguard_fields_salvage_variant (GVariant *fields);

/* safeguard_fields_new() cannot fail, so it leaves the problem in the fields for the reader. A
 * value that is not UTF-8 is a byte string. Any other problem is a value of this type, which has a
 * SafeguardPairProblem and the string that caused it. */
#define SAFEGUARD_PAIR_PROBLEM_FORMAT "(h^ay)"
#define SAFEGUARD_PAIR_PROBLEM_TYPE G_VARIANT_TYPE ("(hay)")

typedef enum
{
  SAFEGUARD_PAIR_NO_VALUE,
  SAFEGUARD_PAIR_NO_NAME,
  SAFEGUARD_PAIR_NAME_NOT_UTF8,
} SafeguardPairProblem;

/* --- safeguard-replaced-version.c */

/* Writes the fields of @version as an object, without the text that is no longer in @current.
 * @fields describes their type. */
void safeguard_replaced_version_write (SafeguardEvent *version,
                                       SafeguardEvent *current,
                                       const SafeguardFields *fields,
                                       SafeguardJson *json);
/* Writes the fields of @review as an object. If it reviewed an earlier version of @note, the
 * checksum is erased, because someone could use it to test guesses at the erased words. */
void safeguard_replaced_version_write_review (SafeguardEvent *review,
                                              SafeguardEvent *note,
                                              SafeguardJson *json);

/* --- missing field */

/* Says what a missing field is for, because a name such as 'action' may not. */

/* If @error is for a missing field of @fields, adds that field's label. @fields and the event's @id
 * may be NULL. */
void
safeguard_error_label_missing_field (GError **error, const SafeguardFields *fields, const char *id);

/* --- safeguard-likely-entries.c */

/* The most that an error suggests. */
#define SAFEGUARD_MAX_SUGGESTIONS 8

typedef struct
{
  const char *kind;           /* of the record */
  const char *type;           /* as it was typed */
  const SafeguardNode *given; /* its fields, or NULL */
} SafeguardTypedEntry;

/* Each list has the best first. (transfer container) */

/* Some of the SafeguardFields in @all: the matches, then the usual events, then a note. @first is
 * the type to start with, and @guess is another that the kind thinks likely. Both may be NULL. */
GPtrArray *safeguard_likely_events (const SafeguardTypedEntry *entry,
                                    const GPtrArray *all,
                                    const char *first,
                                    const char *guess);
/* The SafeguardField values to show with the event @fields, in their own order. */
GPtrArray *safeguard_likely_main_fields (const SafeguardTypedEntry *entry,
                                         const SafeguardFields *fields);
/* The SafeguardField values for an entry whose fields are @given, of which some are unknown. */
GPtrArray *safeguard_likely_fields (const SafeguardFields *fields, const SafeguardNode *given);
/* The ids of some of the choices of @field. @first may be NULL. */
GPtrArray *
safeguard_likely_choices (const SafeguardField *field, const char *typed, const char *first);

/* The SafeguardFields in @events that has @type, or NULL. @type may be NULL. */
SafeguardFields *safeguard_likely_find_event (const GPtrArray *events, const char *type);
/* Whether @type records an accepted referral, but @entry has words of refusal. */
gboolean safeguard_likely_is_refused (const SafeguardTypedEntry *entry, const char *type);

/* How many fields a form for the event has. */
guint safeguard_fields_count_shown (const SafeguardFields *fields);

/* --- safeguard-entry-lists.c */

/* @events has SafeguardFields. */
void safeguard_entry_list_append_events (GString *text,
                                         const SafeguardTypedEntry *entry,
                                         const GPtrArray *events);
/* @fields has SafeguardField values. */
void safeguard_entry_list_append_fields (GString *text, const GPtrArray *fields);
/* @ids are some of the choices of @field. */
void safeguard_entry_list_append_choices (GString *text,
                                          const SafeguardField *field,
                                          const GPtrArray *ids);
/* Whether the labels of the choices say more than their ids do. */
gboolean safeguard_field_has_choice_labels (const SafeguardField *field);
/* Starts another sentence after a list. */
void safeguard_entry_list_continue (GString *text);

/* --- safeguard-unknown-names.c */

/* Sets the error for @typed, which is not one of the choices of @field. Returns FALSE. */
gboolean
safeguard_unknown_choice_reject (const SafeguardField *field, const char *typed, GError **error);
/* Sets the error for @value, a member of an event whose name is not in @fields. Returns FALSE. */
gboolean safeguard_unknown_field_reject (const SafeguardFields *fields,
                                         const SafeguardNode *value,
                                         GError **error);
/* Adds the fix to @error, which rejects the type of @entry. @all has the SafeguardFields of every
 * type that the record accepts. */
void safeguard_unknown_type_advise (GError **error,
                                    const SafeguardTypedEntry *entry,
                                    const GPtrArray *all);
/* Puts @other first in the remedy of @error, which rejects the fields of @entry. */
void safeguard_mistaken_type_advise (GError **error,
                                     const SafeguardTypedEntry *entry,
                                     const SafeguardFields *other);
/* If @type is one of the facts in @facts, makes @error give the entry that records it, and returns
 * TRUE. @all is as above. */
gboolean safeguard_unknown_type_offer_fact (GError **error,
                                            const char *type,
                                            const SafeguardVocabulary *facts,
                                            const GPtrArray *all);
/* If @error rejects a value of @event that is not one of its field's choices, makes it name the
 * field and list them. @corrects is the id of the event that it corrects, or NULL. */
void safeguard_unknown_choice_advise (GError **error,
                                      const SafeguardFields *fields,
                                      SafeguardEvent *event,
                                      const char *corrects);

/* --- safeguard-typed-names.c */

/* A section of src/packs/defaults/entry-names.yaml. */
const SafeguardNode *safeguard_entry_names_get (const char *section);

/* The first few words of @text, in lower case. (transfer full) */
char **safeguard_name_split (const char *text);
/* The same without words such as "the" and "not", unless there are no others. (transfer full) */
char **safeguard_name_list_keywords (const char *text);

/* How well the typed @word matches one of the words of our @id or its @label, from 0 to 1. @label
 * may be NULL. */
double safeguard_word_match (const char *word, char *const *id, char *const *label);
/* The mean of that for the keywords of @typed. */
double safeguard_name_match (const char *typed, const char *id, const char *label);

/* Whether @id would record the opposite of @typed, or a different sort of act. @label may be NULL.
 */
gboolean safeguard_name_is_opposite (const char *typed, const char *id, const char *label);
/* Whether @id says that something did not happen or has stopped, and @typed does not. */
gboolean safeguard_name_adds_negative (const char *typed, const char *id);
/* Whether @typed is @id with a typing mistake, and not with a different word. */
gboolean safeguard_name_is_typo (const char *typed, const char *id);
/* Whether each has all the other's words, in any order and with any ending. */
gboolean safeguard_name_has_same_words (const char *typed, const char *id);

/* --- safeguard-history.c */

/* The events that had happened by @at, as a history that threads can share and nobody changes. The
 * others are added to @later, which gets a reference. If @at is NULL, it has all the events. */
SafeguardHistory *
safeguard_history_until (SafeguardHistory *self, const SafeguardMoment *at, GPtrArray *later);

/* The event that takes the place of @old once @correction is applied. Returns NULL if that is a
 * retraction. (transfer full) */
SafeguardEvent *safeguard_event_correct (SafeguardEvent *old, SafeguardEvent *correction);

/* --- history index */

/* The same, for the recommendation that @event names. */
gboolean safeguard_history_is_recommended (SafeguardHistory *self,
                                           SafeguardEvent *event,
                                           SafeguardEvent *except);

/* --- history steal */

/* The same, but the events from @position move up. An id still finds the first event that has it.
 */
void safeguard_history_insert (SafeguardHistory *self, guint position, SafeguardEvent *event);

/* As safeguard_history_steal_type(), for the events that @matches accepts. (transfer full) */
GPtrArray *safeguard_history_steal (SafeguardHistory *self, gboolean (*matches) (SafeguardEvent *));

/* --- safeguard-fields-schema.c */

/* Writes the fields as JSON Schema. @choices is from safeguard_record_choices_find(), and may be
 * NULL. If @context has stored events, the schema also allows the values that those of this type
 * have. Otherwise it is for a next step, and leaves out an optional id if there is none to choose.
 */
void safeguard_fields_write_schema (const SafeguardFields *self,
                                    const SafeguardKind *kind,
                                    const SafeguardContext *context,
                                    GHashTable *choices,
                                    SafeguardJson *json);
/* Whether a form has the field. */
gboolean safeguard_field_is_shown (const SafeguardField *field);

/* --- safeguard-other-names.c */

/* The choice of @field for which @value is another name, or NULL. */
const char *safeguard_other_names_find_choice (const SafeguardField *field,
                                               const SafeguardNode *value);
/* The doubtful name that an entry uses for its type or for a choice, or NULL. @type is as it was
 * typed, and @given has the entry's fields. Both may be NULL, and so may @kind. (transfer full) */
char *safeguard_other_names_find_doubtful (const SafeguardKind *kind,
                                           const SafeguardContext *context,
                                           const SafeguardFields *fields,
                                           const char *type,
                                           const SafeguardNode *given);
/* Fails with UNKNOWN_EVENT if a new entry cannot have that doubtful @name, which may be NULL. */
gboolean safeguard_other_names_check_new (const char *name, GError **error);
/* The doubtful name of a choice in @replaced, if a correction with @given leaves that choice alone.
 * Otherwise NULL. */
const char *safeguard_other_names_find_kept (const SafeguardFields *fields,
                                             const SafeguardNode *given,
                                             SafeguardEvent *replaced);
/* Explains those names in the last entry, and in any that was made on the date of the result. */
void safeguard_other_names_add_notices (const SafeguardContext *context,
                                        SafeguardSummaryParts *parts);
/* A copy of @given in which each choice that was typed as its words has its id instead. Returns
 * NULL if there is none. (transfer full) */
SafeguardDocument *safeguard_other_names_respell (const SafeguardFields *fields,
                                                  const SafeguardNode *given);

/* --- safeguard-harm.c */

#define SAFEGUARD_SENTENCE_ENDS ".;!?\n"
#define SAFEGUARD_NO_FACTS "-"

/* The signs of harm that @text states, with spaces between them, or SAFEGUARD_NO_FACTS. Danger is
 * left out if it @has_own_check. (transfer full) */
char *safeguard_harm_name_facts (const char *text, gboolean has_own_check);
/* Adds the harm in a record's first account to @known, which holds static strings. */
void safeguard_harm_add_account (GPtrArray *known, const char *text);
gboolean safeguard_harm_has_injury (const GPtrArray *known);
/* Whether all the harm that @text states is @known. Harm that cannot be named is never known. */
gboolean safeguard_harm_repeats_account (GPtrArray *known, const char *text);
/* Whether @sentence is only a clinician's own finding about an injury. */
gboolean safeguard_harm_is_finding (const char *sentence);

/* --- safeguard-text-reading.c */

/* Text is read if its field is for prose, the rules cover that field of this @type of event, and
 * the text is not just a reference or an id. */
gboolean safeguard_field_is_prose (const SafeguardField *field);
gboolean
safeguard_text_reading_covers (const SafeguardKind *kind, const char *type, const char *field);
gboolean safeguard_text_reading_is_reference (const SafeguardNode *value);
/* Reads @value, from an event on @day that follows the history of @context. Adds the result to an
 * open `text-read`. */
void safeguard_text_reading_add (const SafeguardKind *kind,
                                 const SafeguardContext *context,
                                 const char *type,
                                 const SafeguardNode *value,
                                 SafeguardDayNumber day,
                                 SafeguardJson *json);
/* Adds whatever reading @event has for @field to an open `text-read`. */
void safeguard_text_reading_copy (SafeguardEvent *event, const char *field, SafeguardJson *json);
/* Whether the fields that are @given include any text to read. */
gboolean safeguard_text_reading_applies (const SafeguardKind *kind,
                                         const SafeguardFields *fields,
                                         const SafeguardNode *given);
/* Writes `text-read` for an event on @day. Text that is the same in @replaced, which may be NULL,
 * keeps its reading. */
void safeguard_text_reading_write (const SafeguardKind *kind,
                                   const SafeguardContext *context,
                                   const SafeguardFields *fields,
                                   const SafeguardNode *given,
                                   SafeguardDayNumber day,
                                   SafeguardEvent *replaced,
                                   SafeguardJson *json);

/* --- safeguard-typed-list.c */

/* The notice about a guess in the field @name of @event. It is NULL if that is not a list.
 * (transfer full) */
char *safeguard_typed_list_explain (SafeguardEvent *event, const char *name);

/* --- safeguard-area-record.c */

/* An id that no event of the record has. (transfer full) */
char *safeguard_area_record_make_event_id (SafeguardAreaRecord *self);

/* The implementation of safeguard_record_append(). */
gboolean
safeguard_area_record_append (SafeguardRecord *record, SafeguardEvent *event, GError **error);

/* --- area request */

SafeguardDayNumber safeguard_area_get_today (SafeguardArea *self);

/* --- safeguard-area-import.c */

/* Where an event that is being loaded comes from. */
typedef enum
{
  SAFEGUARD_FROM_TYPED_RECORD,
  SAFEGUARD_FROM_FED_RECORD,
  SAFEGUARD_FROM_SIMPLE_FILE,
} SafeguardEventOrigin;

/* An error names the event. */
gboolean safeguard_area_record_store_node (SafeguardAreaRecord *self,
                                           const SafeguardNode *event,
                                           SafeguardEventOrigin origin,
                                           GError **error);

/* --- safeguard-area-transfer.c */

/* The council that had @record at @at, as known at @known, or when @entry was added. @at and @entry
 * may be NULL. Returns @current if the packs lack that council. (transfer full) */
SafeguardArea *safeguard_transfer_find_area (SafeguardAreaRecord *record,
                                             SafeguardArea *current,
                                             const SafeguardMoment *at,
                                             gint64 known,
                                             SafeguardEvent *entry);
/* Fails unless @fields, which may be NULL, has a value for "at". */
gboolean safeguard_import_require_date (const SafeguardNode *fields, GError **error);

/* --- safeguard-erasure.c */

/* Whether @erasure removed only some fields, and whether @name is one of them. */
gboolean safeguard_erasure_has_fields (SafeguardEvent *erasure);

/* Hold the record's lock for these functions. */

/* Returns the erasure, borrowed from the record. A new one gets @id. */
SafeguardEvent *safeguard_erasure_apply (SafeguardAreaRecord *record,
                                         const SafeguardEventChange *change,
                                         const char *id,
                                         GError **error);
/* A full record still has room to erase each of its events. */
gboolean safeguard_erasure_check_room (SafeguardAreaRecord *record, GError **error);
/* Checks that the rules accept the record without @event, which is in its history. */
gboolean safeguard_area_record_check_removal (SafeguardAreaRecord *self,
                                              SafeguardEvent *event,
                                              SafeguardMoment now,
                                              GError **error);

/* --- copies of one record, which have not been shared */

/* Whether @record starts with the entries of @copy, once its later erasures are applied to them.
 * Only the first @n_shared entries can have been erased, because an erased entry no longer shows
 * whether it was the same as the one in @copy. */
gboolean safeguard_area_record_continues (SafeguardAreaRecord *record,
                                          SafeguardAreaRecord *copy,
                                          guint n_shared);

/* --- safeguard-blanks.c */

/* Fails if a blank among the @given fields would withdraw something that @replaced reports. */
gboolean safeguard_blanks_check_reports (const SafeguardFields *fields,
                                         const SafeguardNode *given,
                                         SafeguardEvent *replaced,
                                         GError **error);
/* Fails if @correction, which @change asked for, blanks a field of @replaced that keeps
 * protection. */
gboolean safeguard_blanks_check (SafeguardAreaRecord *record,
                                 const SafeguardFields *fields,
                                 const SafeguardEventChange *change,
                                 SafeguardEvent *replaced,
                                 SafeguardEvent *correction,
                                 GError **error);

/* --- safeguard-event-draft.c */

/* Makes the event that @change asks for, with the id @id. It checks the fields against @fields, but
 * does not call the kind's check(). @replaced is the event to correct, or NULL. @kind is NULL for a
 * retraction. (transfer full) */
SafeguardEvent *safeguard_event_draft (const SafeguardKind *kind,
                                       const SafeguardContext *context,
                                       const SafeguardFields *fields,
                                       const SafeguardEventChange *change,
                                       SafeguardEvent *replaced,
                                       const char *id,
                                       GError **error);
/* The date and time of that event. */
gboolean safeguard_event_change_get_time (const SafeguardEventChange *change,
                                          SafeguardEvent *replaced,
                                          SafeguardMoment *out,
                                          GError **error);

/* --- safeguard-feed-log.c */

#define SAFEGUARD_FEED_FORMAT 3

/* --- safeguard-future-events.c */

/* One evaluation of a record. Everything is borrowed. */
typedef struct
{
  SafeguardAreaRecord *record;
  SafeguardArea *area;
  SafeguardMoment at;
  gint64 known;
  gboolean is_now;
  const GPtrArray *stored; /* the events that were known when it began, as the rules read them */
  gboolean is_untimed;     /* nobody gave a time, so @at is that of the last event */
  GPtrArray *log;          /* the same events as they were stored */
} SafeguardEvaluation;

/* Applies the rules to the events of @history that had happened by the time of @self. */
typedef SafeguardResult *(*SafeguardEvaluateFunc) (const SafeguardEvaluation *self,
                                                   SafeguardHistory *history,
                                                   GError **error);

/* Calls @evaluate, more than once if a wrong clock or date may have put an event of @history in the
 * future. The result has a notice for each event that is moved or left out. (transfer full) */
SafeguardResult *safeguard_future_events_evaluate (SafeguardEvaluation evaluation,
                                                   SafeguardHistory *history,
                                                   SafeguardEvaluateFunc evaluate,
                                                   GError **error);

/* --- safeguard-retries.c */

/* A caller that gives its events ids treats SAFEGUARD_ERROR_DUPLICATE_EVENT as success. So that
 * code must not hide a new event. */

/* Sets the error for @change, whose @id the record already has. The lock must be held. */
void safeguard_retry_reject (SafeguardAreaRecord *record,
                             const SafeguardEventChange *change,
                             const char *id,
                             GError **error);
/* Finds the members of the list @events that are already stored. Returns a set of their nodes, or
 * NULL if an id is used for two events, or if only some of a retry has ids. (transfer container) */
GHashTable *safeguard_retry_find_stored (SafeguardAreaRecord *record,
                                         const SafeguardNode *events,
                                         GError **error);
/* One of @events was rejected. Changes the code of @error if the caller would take it for a retry,
 * and so lose the other new events. */
void safeguard_retry_rule_out (const SafeguardNode *events, guint n_stored, GError **error);

/* --- safeguard-row-roles.c */

/* Whether a row or an event only says who the child is. */
gboolean safeguard_row_is_identity (const SafeguardKind *kind,
                                    const char *type,
                                    const SafeguardNode *fields);

/* --- stored fields */

/* Gives the fields that add() would have checked a stored event against. */

/* The record must be locked for both. */

/* The policy that would check a new event, if @day were today. (transfer full) */
SafeguardPolicy *safeguard_area_record_find_policy (SafeguardAreaRecord *self,
                                                    SafeguardDayNumber day,
                                                    GError **error);
/* Returns NULL if @policy does not have the type of @event. (transfer full) */
SafeguardFields *safeguard_area_record_describe_stored (SafeguardAreaRecord *self,
                                                        SafeguardPolicy *policy,
                                                        SafeguardMoment now,
                                                        SafeguardEvent *event);

/* --- safeguard-unread-notes.c */

/* Fails with TOO_LARGE if @events, from @record, have too many such notes. The error reports any
 * danger that a quick search finds. */
gboolean safeguard_unread_notes_check (SafeguardAreaRecord *record,
                                       SafeguardPolicy *policy,
                                       const GPtrArray *events,
                                       GError **error);

/* --- safeguard-unread-text.c */

/* If any of the @entries of @record has such text, replaces the array with one that has a copy of
 * that entry, with its readings. The entry keeps the copy, so its text is read only once. @at is
 * the time of the evaluation, and the record must be locked. */
gboolean safeguard_unread_text_read (SafeguardAreaRecord *record,
                                     GPtrArray **entries,
                                     SafeguardMoment at,
                                     GError **error);
/* The set of texts in those @entries that had no stored reading. (transfer container) */
GHashTable *safeguard_unread_text_list (const GPtrArray *entries);

/* --- safeguard-result.c */

/* A result with no parts. It takes @history. */
SafeguardResult *safeguard_result_new (const SafeguardKind *kind,
                                       SafeguardArea *area,
                                       const char *id,
                                       SafeguardPolicy *policy,
                                       SafeguardMoment at,
                                       SafeguardHistory *history);

/* --- for the kinds */

/* The same, for a warning that must be read before the first step. */
void safeguard_result_take_safety_warning (SafeguardResult *self, char *warning);

/* --- safeguard-record-overlays.c */

/* Earlier versions keep a member that starts with "x-", and reject any other new one. */
#define SAFEGUARD_RECORD_OVERLAYS_KEY "x-safeguard-overlays"

/* Reads them from a stored record. NULL unless the member is a list of ids. (transfer full) */
char **safeguard_record_overlays_read (const SafeguardNode *root);
/* A warning that one is not loaded, or NULL. (transfer full) */
char *safeguard_record_overlays_describe_missing (SafeguardAreaRecord *record);
/* Gives @result a warning if one is not loaded. */
void safeguard_record_overlays_warn (SafeguardAreaRecord *record, SafeguardResult *result);

/* --- safeguard-added-fields.c */

/* A table with the fields of @base, which it shares. More can be added to it. (transfer full) */
SafeguardFields *safeguard_fields_extend (const SafeguardFields *base);
/* Lists the added fields among the @given ones. @replaced is NULL for a new event. */
void safeguard_added_fields_write_names (const SafeguardFields *fields,
                                         const SafeguardNode *given,
                                         SafeguardEvent *replaced,
                                         SafeguardJson *json);
/* Gives a new @result their tables, and checks the text of any field that the packs no longer have.
 * Call it while its history still has the notes and actions. */
void safeguard_added_fields_read (SafeguardResult *result);

/* --- safeguard-brief.c */

/* The short form of a result, and the values in it that two results are compared by. */

typedef struct
{
  const char *id, *name, *state, *urgency;
  SafeguardMoment due;
  gboolean suggested;
  gboolean ignores_due;                /* when it is compared with a later item */
  const char *section, *subject, *who; /* or NULL */
} SafeguardBriefItem;

void safeguard_brief_init (SafeguardBrief *self, SafeguardResult *result);

/* --- safeguard-free-text.c */

/* The check that a record needs if its text may describe harm or danger. `step-done` ends it. A
 * record with an event that rules out danger uses safeguard-text-danger.c for danger. */

/* Finds the readings that need a check. Call it while the history has all its events. */
void safeguard_free_text_read (SafeguardResult *result);
/* Warns about unchecked danger. Call it when all the text has been found. @stored has the entries
 * that the history was made from. */
void safeguard_free_text_finish (SafeguardResult *result, const GPtrArray *stored);
/* Adds the checks that are done, and one item for the rest. */
void safeguard_free_text_propose (SafeguardPlan *plan);

/* --- safeguard-placeholder-dates.c */

/* Fails if @day, the value of @field in a new event, is a placeholder. */
gboolean safeguard_placeholder_check (const char *field, SafeguardDayNumber day, GError **error);
/* Whether the event's own date is a placeholder. */
gboolean safeguard_event_is_undated (SafeguardEvent *event);
/* Removes such events from a history that has not been shared, and removes placeholders from the
 * fields of the others. Adds a warning to @warnings for each field. */
void safeguard_placeholders_remove (SafeguardHistory *history, GPtrArray *warnings);

/* --- safeguard-plain-notes.c */

/* Whether an event of @type would be such a note. */
gboolean safeguard_plain_notes_include (const SafeguardKind *kind,
                                        const SafeguardContext *context,
                                        const char *type);
/* (transfer full) */
SafeguardFields *safeguard_plain_notes_describe (void);
/* Moves the notes of a new @result from its history to its context. */
void safeguard_plain_notes_read (SafeguardResult *result);
void safeguard_plain_notes_add_table (SafeguardResult *result, GPtrArray *out);

/* --- safeguard-record-choices.c */

/* What a form offers for a field that refers to something in the record. */
typedef struct
{
  GPtrArray *ids, *titles; /* of char *; they can be empty */
  guint n_listed;          /* the others are valid, but are not offered */
  gboolean is_open;        /* they are names, and any other name is valid too */
  GHashTable *seen;
} SafeguardRecordChoices;

/* Finds the choices for the fields that have none of their own, from the record's @events and its
 * @result. The choices in the forms of the next @steps come first. @steps may be NULL.
 * Returns a table from a field's name to its SafeguardRecordChoices, or NULL. (transfer full) */
GHashTable *safeguard_record_choices_find (const SafeguardFields *fields,
                                           const GPtrArray *events,
                                           SafeguardResult *result,
                                           const GPtrArray *steps);
/* The form of one of a result's next steps. */
const SafeguardFields *safeguard_next_step_peek_fields (SafeguardNextStep *step);

/* --- safeguard-step-done.c */

/* A copy of one of the warnings of @result. If it is the one above, the copy also lists the open
 * steps, which were not known when it was made. (transfer full) */
char *safeguard_step_done_complete_warning (SafeguardResult *result, const char *warning);

/* --- safeguard-typed-entries.c */

/* The same, for the acts of each procedure that @result follows. */
void safeguard_typed_entries_read_acts (SafeguardResult *result);
void safeguard_typed_entries_add_tables (SafeguardResult *result, GPtrArray *out);

/* --- safeguard-unused-events.c */

/* Text that is too long to read. */
void safeguard_unused_events_check_text (SafeguardResult *result);

/* --- safeguard-double-entries.c */

/* Adds a notice if the same payment or referral was entered twice in a row. */
void safeguard_double_entries_add_notice (const SafeguardContext *context,
                                          SafeguardSummaryParts *parts);

/* --- safeguard-doubtful-dates.c */

void safeguard_doubtful_dates_add_findings (SafeguardResult *result, GPtrArray *out);
/* Only for the entries of the last four weeks, because a true date cannot be confirmed. */
void safeguard_doubtful_dates_add_notices (SafeguardResult *result, SafeguardSummaryParts *parts);

/* --- safeguard-checklist-item.c */

void safeguard_checklist_item_write (gpointer item, SafeguardJson *json);
/* Threads may race to do this, and the first list is kept. */
void safeguard_checklist_item_take_outcomes (SafeguardChecklistItem *self, GListModel *outcomes);

/* Writes the member `fields`, which says what the item's event is about. */
void safeguard_item_parts_write_fields (const SafeguardItemParts *parts, SafeguardJson *json);

/* --- for the views */

/* @summary starts as a copy of the answer. */
void safeguard_plan_summarise (const SafeguardPlan *self, SafeguardSummaryParts *summary);
/* (transfer full) */
GPtrArray *safeguard_plan_list_due (SafeguardResult *result);
GPtrArray *safeguard_plan_list_steps (SafeguardResult *result);

/* Suits the ranked checklist and the answer to a place outside England, or to a past date. */
void safeguard_plan_fit_setting (SafeguardPlan *self);

/* --- the event "step-done" */

/* With @plan, the field "step" offers the open items. (transfer full) */
SafeguardFields *safeguard_step_done_describe (const SafeguardPlan *plan);
/* Completes the items that the record's events name. */
void safeguard_step_done_apply (SafeguardPlan *plan);

/* --- actions */

/* Takes the events out of the history of a new @result, and sets its actions. */
void safeguard_actions_read (SafeguardResult *result);

/* --- safeguard-feed-notices.c */

/* Finds those rows among @stored, which are the events that the result was made from. */
void safeguard_feed_notices_read (SafeguardResult *result, const GPtrArray *stored);
void safeguard_feed_notices_propose (SafeguardPlan *plan);
void safeguard_feed_notices_add_findings (SafeguardResult *result, GPtrArray *out);

/* --- plan deadlines */

/* What both the ranking and the summary need to know about an item's timing. */

gboolean safeguard_item_has_deadline (const SafeguardItemParts *item);
/* An area's own timescale counts if it shortens or replaces a national one. */
gboolean safeguard_item_has_national_deadline (const SafeguardItemParts *item);
/* Whether its due date has passed, and nobody has put the work off. */
gboolean safeguard_item_is_late (const SafeguardItemParts *item);
gboolean safeguard_item_has_missed_national_deadline (const SafeguardItemParts *item);
/* Whether it is for now, but is a standing rule or may not apply. */
gboolean safeguard_plan_is_precaution (const SafeguardPlan *self, const SafeguardItemParts *item);
gboolean safeguard_plan_is_delay_review (const SafeguardPlan *self, const SafeguardItemParts *item);

/* --- safeguard-plan-lateness.c */

/* For an item that is late: "overdue since Mon 2 Nov 2026", for its step, and "today (overdue
 * since Mon 2 Nov 2026)", to go in a sentence. (transfer full) */
char *safeguard_item_say_overdue (const SafeguardItemParts *item);
char *safeguard_item_say_overdue_in_sentence (const SafeguardItemParts *item);
/* Gives @step its age if @item is old. *@said is the date that an earlier step gave, or 0. */
void safeguard_plan_date_old_task (const SafeguardPlan *plan,
                                   const SafeguardItemParts *item,
                                   SafeguardSummaryStep *step,
                                   SafeguardDayNumber *said);
/* Ends the headline with overdue work. The headline already asks for @first and @also, which may
 * be NULL. @says_overdue is whether it calls either of them overdue. */
void safeguard_plan_add_overdue_work (const SafeguardPlan *plan,
                                      const SafeguardItemParts *first,
                                      const SafeguardItemParts *also,
                                      gboolean says_overdue,
                                      SafeguardSummaryParts *summary);

/* --- safeguard-plan-outcomes.c */

/* Links each of the next @steps that has no task to the most urgent task that it is an outcome of.
 */
void safeguard_plan_link_outcomes (const SafeguardPlan *plan, GPtrArray *steps);
/* Gives each open item its outcomes, unless that has been done. */
void safeguard_result_add_outcomes (SafeguardResult *result);
/* The first of the @steps that is listed under @item, or NULL. */
SafeguardNextStep *safeguard_steps_find_for_item (const GPtrArray *steps,
                                                  const SafeguardItemParts *item);

/* --- safeguard-plan-ranking.c */

/* Fills the plan's `ranked`. Each item must already have its urgency. */
void safeguard_plan_rank (SafeguardPlan *self);

/* --- safeguard-recommendations.c */

void safeguard_recommendations_add_types (const SafeguardKind *kind, GStrvBuilder *out);
gboolean safeguard_recommendations_check (const SafeguardContext *context,
                                          SafeguardEvent *event,
                                          SafeguardEvent *replaced,
                                          GError **error);
/* Call this on a new @result, after its actions are read. */
void safeguard_recommendations_read (SafeguardResult *result);
void safeguard_recommendations_propose (SafeguardPlan *plan);
/* Offers a response, if any recommendation is waiting for one. */
void safeguard_recommendations_add_steps (SafeguardResult *result, GPtrArray *out);
void safeguard_recommendations_add_table (SafeguardResult *result, GPtrArray *out);
