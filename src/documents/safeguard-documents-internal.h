/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-plan-private.h"
#include "kinds/incident/safeguard-kind-incident-private.h"
#include "safeguard-documents-private.h"
#include "safeguard-next-budget-private.h"
#include "safeguard-paper-private.h"
#include "safeguard-vote-private.h"

/* --- safeguard-documents.c */

SafeguardDocumentInfo *safeguard_document_info_new (const char *name,
                                                    const char *title,
                                                    const char *to,
                                                    const char *to_name,
                                                    gboolean confidential);

/* --- safeguard-audit-trail.c */

typedef enum
{
  SAFEGUARD_AMENDMENT_CORRECTED,
  SAFEGUARD_AMENDMENT_WITHDRAWN,
  SAFEGUARD_AMENDMENT_PARTLY_ERASED,
  SAFEGUARD_AMENDMENT_ERASED,
} SafeguardAmendmentType;

typedef struct
{
  SafeguardEvent *first;  /* for an entry that was erased, only the marker that took its place */
  SafeguardEvent *latest; /* the last version, even if it was withdrawn */
  SafeguardEvent *last_correction; /* or NULL */
} SafeguardEntryVersions;

typedef struct
{
  SafeguardAmendmentType type;
  SafeguardEvent *event; /* it has the time, the author and the reason */
  const SafeguardEntryVersions *entry;
} SafeguardAmendment;

/* It borrows the result's events. */
typedef struct
{
  GArray *amendments; /* of SafeguardAmendment, in the order in which they were made */

  /*< private >*/
  GPtrArray *entries;
  GHashTable *by_id;
} SafeguardAuditTrail;

SafeguardAuditTrail *safeguard_audit_trail_new (SafeguardResult *result);
void safeguard_audit_trail_free (SafeguardAuditTrail *self);

/* @id is that of any version. Returns NULL if nothing has it. */
const SafeguardEntryVersions *safeguard_audit_trail_find (const SafeguardAuditTrail *self,
                                                          const char *id);
/* Whether the type of @entry is itself a report about a child, such as `sexual-abuse`. */
gboolean safeguard_entry_is_named_after_sign (SafeguardResult *result, SafeguardEvent *entry);

/* --- safeguard-composer.c */

/* What a document is written from. safeguard-documents.def explains how to add a document. */
typedef struct
{
  SafeguardResult *result;
  const SafeguardContext *context; /* the result's area, id, policy, time and history */
  const char *to, *to_name;        /* the party that it is addressed to; otherwise NULL */
  SafeguardPaper *paper;           /* it already has a footer, and the wording "name" as title */

  /*< private >*/
  GHashTable *wording;
  GStringChunk *texts;
  const SafeguardNode *layout;
  GHashTable *entries;        /* the result's entries, by id */
  SafeguardAuditTrail *trail; /* NULL until it is needed */
} SafeguardComposer;

/* The agencies or partners that a document can be addressed to. */
typedef struct _SafeguardAddressees SafeguardAddressees;

/* Copies both strings. An @id that is already listed is ignored. */
void safeguard_addressees_add (SafeguardAddressees *self, const char *id, const char *name);

typedef struct
{
  const char *name; /* such as "rapid-review" */
  const char *kind; /* of record; NULL for any */
  gboolean is_about_case;
  /* Lists who it can be addressed to. NULL unless it is addressed to one party. */
  void (*list_addressees) (SafeguardResult *result, SafeguardAddressees *out);
  /* Whether to list the letter to @to, which can be made either way. NULL lists them all. */
  gboolean (*is_offered) (SafeguardResult *result, const char *to);
  /* Fills in the paper. It must work for any record of its kind, even one with no events. */
  void (*compose) (SafeguardComposer *composer);
  const SafeguardNode *layout; /* if it is from `record-documents`; otherwise NULL */
} SafeguardDocumentType;

#define DOCUMENT(id) extern const SafeguardDocumentType safeguard_document_type_##id;
#include "safeguard-documents.def"
#undef DOCUMENT

/* The wording of @type, by id. (transfer container) */
GHashTable *safeguard_document_type_collect_wording (const SafeguardDocumentType *type,
                                                     SafeguardResult *result);
/* Returns the paper for @result. @to and @to_name may be NULL. (transfer full) */
SafeguardPaper *safeguard_compose (const SafeguardDocumentType *type,
                                   SafeguardResult *result,
                                   const char *to,
                                   const char *to_name);

const SafeguardAuditTrail *safeguard_composer_peek_trail (SafeguardComposer *self);

/* --- Strings for the paper. The composer owns them. They can contain prompts, which are not UTF-8,
 * so join them only with safeguard_composer_fill() or functions that work on bytes. */

/* The wording with @id, from the document's own or the common wording. */
const char *safeguard_composer_text (SafeguardComposer *self, const char *id);
/* The same with its {placeholders} filled in, from pairs of a name and a value. A NULL value
 * becomes a prompt: {due-date} becomes [due date]. */
#define safeguard_composer_fill(self, id, ...)                                                     \
  safeguard_composer_fill_from (self, id, (const char *const[]){__VA_ARGS__, NULL})
const char *
safeguard_composer_fill_from (SafeguardComposer *self, const char *id, const char *const *pairs);
/* @value, or the wording with @id if @value is NULL or empty. */
const char *safeguard_composer_or (SafeguardComposer *self, const char *value, const char *id);
/* Takes @text, which may be NULL, and returns it. */
const char *safeguard_composer_take (SafeguardComposer *self, char *text);
/* @text with a capital letter at the start. NULL stays NULL. */
const char *safeguard_composer_capitalise (SafeguardComposer *self, const char *text);
/* "Child seen" for "child-seen". */
const char *safeguard_composer_spell_id (SafeguardComposer *self, const char *id);
/* "7 October 2019", or NULL if @day is 0. */
const char *safeguard_composer_date (SafeguardComposer *self, SafeguardDayNumber day);
/* The date that was entered for @event, or 0 if @event is NULL. The rules count some reports from
 * another date, such as danger that is dated in the future. */
SafeguardDayNumber safeguard_composer_get_entered_day (SafeguardComposer *self,
                                                       SafeguardEvent *event);
/* "£1,240.00" */
const char *safeguard_composer_pounds (SafeguardComposer *self, gint64 pence);

/* --- Shortcuts that add the wording with @id to the paper */

void safeguard_composer_add_heading (SafeguardComposer *self, guint level, const char *id);
void safeguard_composer_add_paragraph (SafeguardComposer *self, const char *id);
/* Says which facts were confirmed from a note that has since been withdrawn or corrected, until
 * someone says whether they are still true. A document that states a child's facts must call it. */
void safeguard_composer_add_doubted_facts (SafeguardComposer *self);
/* @id is the label. If @value is NULL, it is the prompt "not-recorded". */
void safeguard_composer_add_field (SafeguardComposer *self, const char *id, const char *value);
/* A table to fill and give to the paper. @id and each column's `heading` are ids of wording.
 * (transfer full) */
SafeguardListing *safeguard_composer_new_table (SafeguardComposer *self,
                                                const char *id,
                                                const SafeguardListingColumn *columns);
/* Gives @table to the paper, and returns whether it has any rows. */
gboolean safeguard_composer_take_table (SafeguardComposer *self, SafeguardListing *table);

/* --- safeguard-accounts.c */

typedef struct _SafeguardAccounts SafeguardAccounts;

SafeguardAccounts *safeguard_accounts_new (SafeguardComposer *composer);
void safeguard_accounts_free (SafeguardAccounts *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardAccounts, safeguard_accounts_free)

/* Add them in date order. @about says whose account it is, or is NULL. The strings are borrowed.
 * @text is ignored if it is NULL or empty, or repeats an account with the same @about. */
void safeguard_accounts_add (SafeguardAccounts *self,
                             SafeguardDayNumber day,
                             const char *about,
                             const char *text);
/* Each account on its own line, under its date if there are several. Returns NULL if there are
 * none. The composer owns the string. */
const char *safeguard_accounts_join (const SafeguardAccounts *self);

/* --- fund papers */

/* Gives one of the result's tables the document's headings, and takes out its details. Each of the
 * @n pairs in @wording is the id of a column and the id of its heading. */
void safeguard_composer_reword_table (SafeguardComposer *self,
                                      SafeguardListing *table,
                                      const char *const (*wording)[2],
                                      guint n);

/* Sections of the fund's statement. */
void safeguard_composer_add_income (SafeguardComposer *self, const SafeguardOutlook *outlook);
void safeguard_composer_add_contributions (SafeguardComposer *self,
                                           const SafeguardOutlook *outlook);
/* Adds nothing if next year has no budget and no promise. */
void safeguard_composer_add_next_budget (SafeguardComposer *self,
                                         const SafeguardOutlook *outlook,
                                         const SafeguardNextBudget *next);
/* A sentence that compares the budget with the promises, or NULL unless both are recorded. */
const char *safeguard_composer_describe_gap (SafeguardComposer *self,
                                             const SafeguardNextBudget *next);

/* --- safeguard-incident-sections.c */

/* The local authority's name, or NULL if the record is for no particular area. */
const char *safeguard_incident_get_authority (SafeguardComposer *self);
/* The date of the first event of the act @id, or NULL. */
const char *safeguard_incident_get_date (SafeguardComposer *self,
                                         const SafeguardRapidReview *review,
                                         const char *id);
/* The due date of @item, which says if it is assumed. NULL if there is no item or no deadline. */
const char *safeguard_incident_describe_due (SafeguardComposer *self,
                                             const SafeguardItemParts *item);
/* The same for the timescale @id. */
const char *safeguard_incident_get_due_date (SafeguardComposer *self, const char *id);
/* The name of the actor @said, or @said itself if it is not an id. NULL stays NULL. */
const char *safeguard_incident_name_actor (SafeguardComposer *self,
                                           const SafeguardRapidReview *review,
                                           const char *said);

/* Every date, place or account of the incident, as it is printed; or NULL. */
const char *safeguard_incident_get_detail (SafeguardComposer *self, const char *field);
/* The sex, ethnicity and disability of each child, one child on a line; or NULL. */
const char *safeguard_incident_describe_children (SafeguardComposer *self);
/* Adds a notice if a child is in danger. */
void safeguard_incident_add_danger (SafeguardComposer *self);
/* Each of these adds its own heading. */
void safeguard_incident_add_child (SafeguardComposer *self);
/* @with_unknown also lists the criteria that nobody has answered. */
void safeguard_incident_add_facts (SafeguardComposer *self, gboolean with_unknown);
void safeguard_incident_add_actions (SafeguardComposer *self, const SafeguardRapidReview *review);
/* Adds the outcome of each vote on notifying, or of each other vote. Returns how many there are. */
guint safeguard_incident_add_votes (SafeguardComposer *self, gboolean on_notifying);
/* The checklist item for @timescale, or NULL. */
const SafeguardItemParts *safeguard_incident_get_item (SafeguardComposer *self,
                                                       const char *timescale);
/* The checklist item that the event @act completes for @subject, or NULL. An open one comes first.
 */
const SafeguardItemParts *
safeguard_incident_get_item_for (SafeguardComposer *self, const char *act, const char *subject);
/* Whether the facts and the details describe no more than one child. */
gboolean safeguard_incident_is_about_one_child (SafeguardComposer *self);

/* --- minutes */

/* The parts of a meeting's minutes. */

/* "14:30", or NULL if the time is not known. */
const char *safeguard_minutes_format_time (SafeguardComposer *self, const SafeguardMoment *moment);
/* Adds @name to @table with a capital letter, or a prompt if it is NULL. */
void
safeguard_minutes_put_name (SafeguardComposer *self, SafeguardListing *table, const char *name);
/* @ruling is NULL if the meeting has not been opened. */
void safeguard_minutes_add_attendance (SafeguardComposer *self, SafeguardMeetingRuling *ruling);
void safeguard_minutes_add_quorum (SafeguardComposer *self, SafeguardMeetingRuling *ruling);
/* @level is that of its heading. @done has the ids of the checklist's items that are done. */
void safeguard_minutes_add_vote (SafeguardComposer *self,
                                 SafeguardVoteRuling *ruling,
                                 guint level,
                                 SafeguardEvent *event,
                                 GHashTable *done);

/* --- the parts of the document `record`, which a pack's documents can also have */

/* Sets the title to @name and what the record is about, and shows any danger. */
void safeguard_record_sections_begin (SafeguardComposer *self, const char *name);
/* Each returns whether the record has anything to show. */
gboolean safeguard_record_sections_add_history (SafeguardComposer *self);
gboolean safeguard_record_sections_add_notes (SafeguardComposer *self);
gboolean safeguard_record_sections_add_next_steps (SafeguardComposer *self);
/* @columns are ids, or NULL for the main ones. Empty columns are left out. */
gboolean safeguard_record_sections_add_table (SafeguardComposer *self,
                                              SafeguardTable *table,
                                              const char *const *columns);

/* Adds a heading and a table of the corrections, withdrawals and erasures, if there are any. It
 * never gives the words that they removed. */
void safeguard_record_sections_add_amendments (SafeguardComposer *self);

/* --- the documents under `record-documents` */

/* Adds a SafeguardDocumentType to @out for each that @result offers. */
void safeguard_pack_documents_list (SafeguardResult *result, GArray *out);
void safeguard_pack_document_list_subjects (const SafeguardNode *layout,
                                            SafeguardResult *result,
                                            SafeguardAddressees *out);
/* Logs each field of @layout that the record's events and tables do not have. */
void safeguard_pack_document_check (const SafeguardNode *layout,
                                    SafeguardResult *result,
                                    SafeguardIssueLog *log);
/* Fails if @name is a pack's document that has a wrong name in it, or needs a table that the record
 * lacks. */
gboolean
safeguard_pack_document_check_ready (const char *name, SafeguardResult *result, GError **error);
