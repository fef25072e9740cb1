/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-links-private.h"

/* A link passes entries from a source record to a target. */

#define SAFEGUARD_EVENT_REVIEW_STARTED "review-started"
/* This event names no action, so it is indexed with its own type as the subject. */
#define SAFEGUARD_LINK_PLAN_COMPLETED                                                              \
  (safeguard_link_rules_get ("review", "completes-actions")->text)

/* --- safeguard-linked-record.c */

typedef struct _SafeguardLinkedEntry SafeguardLinkedEntry;

/* An event, with its corrections. */
struct _SafeguardLinkedEntry
{
  const char *id;
  char *origin;        /* the same in every record that the entry reaches */
  char *name;          /* the part of the origin that stays the same if its record is rebuilt */
  guint first_version; /* the version that arrived, or 0 */
  guint version;       /* goes up with each change */
  guint position;      /* of its last correction, among the stored events */
  guint erased_at;     /* the position of its last erasure, if it has one */
  GPtrArray *forms;    /* the stored event and its corrections */
  gboolean is_copy;
  gboolean is_erased;            /* wholly or partly */
  gboolean is_withdrawn;         /* an update retracted it */
  SafeguardLinkedEntry *earlier; /* with the same name, or NULL */
};

typedef struct _SafeguardLinkedDecisions SafeguardLinkedDecisions;

/* A record that no other thread has, with indexes that are made on demand. */
typedef struct
{
  SafeguardAreaRecord *record;
  SafeguardDayNumber start; /* of its earliest event, or 0 */
  GPtrArray *entries;
  GHashTable *by_id, *by_origin, *by_name, *by_subject;
  guint n_indexed;
  GHashTable *applied; /* the origins of the entries that it has been offered */
  GHashTable *settles; /* from the id of an entry to an array of SafeguardSettlement, or NULL */
  SafeguardResult *result;
  GError *failure; /* why there is no result */
  /* These borrow from @result. */
  GHashTable *terms;                   /* a partnership's terms of office, by person */
  SafeguardLinkedDecisions *decisions; /* a meeting's */
} SafeguardLinkedRecord;

SafeguardLinkedRecord *safeguard_linked_record_new (SafeguardAreaRecord *record);
void safeguard_linked_record_free (SafeguardLinkedRecord *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardLinkedRecord, safeguard_linked_record_free)

/* Adds @value to the GPtrArray that @index has under @key, which it borrows. */
void safeguard_link_index_add (GHashTable *index, const char *key, gpointer value);
/* A copy with at most the first @n_events stored events. (transfer full) */
SafeguardAreaRecord *safeguard_area_record_copy (SafeguardAreaRecord *self, guint n_events);
const GPtrArray *safeguard_linked_record_get_events (SafeguardLinkedRecord *self);
const GPtrArray *safeguard_linked_record_get_entries (SafeguardLinkedRecord *self);
/* Returns NULL if there is none. */
SafeguardLinkedEntry *safeguard_linked_record_find (SafeguardLinkedRecord *self, const char *id);
/* The entries that may be the same as @entry, which is in another record. The latest is first.
 * Only their content can confirm those that have another origin. (transfer container) */
GPtrArray *safeguard_linked_record_list_copies (SafeguardLinkedRecord *self,
                                                const SafeguardLinkedEntry *entry);
gboolean safeguard_linked_entry_shares_origin (const SafeguardLinkedEntry *self,
                                               const SafeguardLinkedEntry *other);
SafeguardEvent *safeguard_linked_record_get_current (SafeguardLinkedRecord *self,
                                                     const SafeguardLinkedEntry *entry);
/* The current events of @type that name @subject as their action, review, duty or reviewed note.
 * (transfer container) */
GPtrArray *safeguard_linked_record_list_about (SafeguardLinkedRecord *self,
                                               const char *type,
                                               const char *subject);
/* An unused id that records where @entry came from. (transfer full) */
char *safeguard_linked_record_make_id (SafeguardLinkedRecord *self,
                                       const SafeguardLinkedEntry *entry);
/* The result after its last event, which is kept until someone clears it. Returns NULL on failure.
 */
SafeguardResult *safeguard_linked_record_evaluate (SafeguardLinkedRecord *self);
/* Drops that result, and the indexes that were made from it. */
void safeguard_linked_record_clear_result (SafeguardLinkedRecord *self);
/* Whether the agenda must leave out the words of its actions. */
gboolean safeguard_linked_record_is_private (SafeguardLinkedRecord *self);

/* --- safeguard-link-offers.c */

typedef enum
{
  SAFEGUARD_LINK_ADDED,
  SAFEGUARD_LINK_CHANGED,
  SAFEGUARD_LINK_LEFT,
  SAFEGUARD_LINK_TO_DECIDE,
} SafeguardLinkOutcome;

/* Any string may be NULL. */
typedef struct
{
  SafeguardLinkOutcome outcome;
  const char *why;
  const char *source_event, *event;
  const char *problem; /* for the year's faults. The other record's id follows it */
} SafeguardLinkRow;

typedef struct
{
  SafeguardLinkedRecord *target, *source;
  SafeguardMoment now;   /* not used if the link is automatic */
  gboolean is_automatic; /* the target will not be saved */
  const char *recorded_by;
  GHashTable *accepted; /* a set of the source's entries, or NULL */
  GArray *rows;         /* of SafeguardLinkRow */
  GError *error;        /* once this is set, nothing more is stored */
} SafeguardLink;

/* An event that the target could have. */
typedef struct
{
  const SafeguardLinkedEntry *entry; /* in the source */
  const char *type;
  SafeguardMoment at;
  SafeguardJson *json; /* write its fields here, before anything else is done with it */
  SafeguardDocument *fields;
  const char *doubt, *problem; /* why a person must accept it, or NULL */
  gboolean is_redundant;       /* the target does not need it, but can keep a copy */

  /* Only between concerns. */
  const char *ending;    /* the fact or event, if it could end work */
  SafeguardEvent *event; /* as the target would store it */
  gboolean is_withheld;
} SafeguardOffer;

/* A member of src/packs/defaults/record-links.yaml, or NULL. */
const SafeguardNode *safeguard_link_rules_get (const char *section, const char *key);
/* Whether that list matches @id, which may be NULL. */
gboolean safeguard_link_rules_have (const char *section, const char *key, const char *id);

GPtrArray *safeguard_offers_new (void);
/* The offer has the date of @entry, which must be current. */
SafeguardOffer *safeguard_link_offer (SafeguardLink *self,
                                      const SafeguardLinkedEntry *entry,
                                      const char *type,
                                      GPtrArray *offers);
/* Returns NULL if they are too large to read. The target then rejects the offer. */
const SafeguardNode *safeguard_offer_get_fields (SafeguardOffer *self);
/* Whether @event says everything that the offer does. */
gboolean safeguard_offer_is_in (SafeguardOffer *self, SafeguardEvent *event);

void safeguard_link_add_row (SafeguardLink *self, SafeguardLinkRow row);
/* Adds a row to decide, about an entry of the source. */
void safeguard_link_ask (SafeguardLink *self,
                         const SafeguardLinkedEntry *entry,
                         const char *why,
                         const char *problem);
gboolean safeguard_link_is_accepted (SafeguardLink *self, const SafeguardLinkedEntry *entry);
/* Whether a person has said that @entry is not the one whose @copy was erased. They can do so only
 * if the two share nothing but their ids. */
gboolean safeguard_link_is_other_entry (SafeguardLink *self,
                                        const SafeguardLinkedEntry *entry,
                                        const SafeguardLinkedEntry *copy);
/* "corrected", "retracted" or "erased", for an entry of the source. */
const char *safeguard_link_name_change (SafeguardLink *self, const SafeguardLinkedEntry *entry);
/* These change the target. They return the stored event, or NULL if its rules reject the change. */
SafeguardEvent *safeguard_link_store (SafeguardLink *self, SafeguardOffer *offer);
SafeguardEvent *safeguard_link_withdraw (SafeguardLink *self,
                                         const SafeguardLinkedEntry *copy,
                                         const SafeguardLinkedEntry *entry);
SafeguardEvent *safeguard_link_fill (SafeguardLink *self,
                                     SafeguardEvent *event,
                                     const char *field,
                                     const char *value);

/* --- safeguard-link-concerns.c */

/* Returns the events to append to the target, which is left with others too. Returns NULL and sets
 * the link's error on failure. (transfer container) */
GPtrArray *safeguard_link_concerns (SafeguardLink *self, gboolean is_sibling);

/* --- safeguard-link-ages.c. Both records must be concerns, with a result. */

/* Says why the two records cannot be about one child, or returns NULL. */
const char *safeguard_link_compare_ages (SafeguardLink *self);
/* The event that gives the child's age most exactly, or NULL. */
SafeguardEvent *safeguard_linked_record_find_age (SafeguardLinkedRecord *self);
void safeguard_link_offer_age (SafeguardLink *self,
                               const SafeguardLinkedEntry *entry,
                               GPtrArray *offers);

/* --- safeguard-link-reports.c. Both records must have a result. */

/* Whether @entry is an event in that list of the rules, or says yes to a fact in it. @entry may be
 * NULL. */
gboolean safeguard_link_entry_matches (SafeguardLink *self,
                                       const SafeguardLinkedEntry *entry,
                                       const char *section,
                                       const char *key);
/* Whether the source's @entry confirms @fact, which a later review of its note has rejected. */
gboolean safeguard_link_was_rejected (SafeguardLink *self,
                                      const SafeguardLinkedEntry *entry,
                                      const char *fact);
/* Returns NULL if @entry reports nothing. */
SafeguardOffer *safeguard_link_offer_report (SafeguardLink *self,
                                             const SafeguardLinkedEntry *entry,
                                             GPtrArray *offers);
SafeguardOffer *safeguard_link_offer_to_sibling (SafeguardLink *self,
                                                 const SafeguardLinkedEntry *entry,
                                                 GPtrArray *offers);
void safeguard_link_offer_endings (SafeguardLink *self,
                                   const SafeguardLinkedEntry *entry,
                                   GPtrArray *offers);
/* Offers as much of @report as the target's rules understand. */
SafeguardOffer *
safeguard_link_offer_known_part (SafeguardLink *self, SafeguardOffer *report, GPtrArray *offers);

/* --- safeguard-link-endings.c */

/* The steps and warnings that are open in a concern, as a set of strings. (transfer full) */
GHashTable *safeguard_concern_list_work (SafeguardResult *result);
/* Withholds those of @arrivals that would end work in the target's result. Returns the result with
 * the rest, or NULL and sets the link's error. (transfer full) */
SafeguardResult *safeguard_link_withhold_endings (SafeguardLink *self, const GPtrArray *arrivals);

/* --- safeguard-link-progress.c. Follow every entry's changes before adding any progress. */

void safeguard_link_follow_changes (SafeguardLink *self, const SafeguardLinkedEntry *entry);
void safeguard_link_add_progress (SafeguardLink *self, const SafeguardLinkedEntry *entry);

/* --- safeguard-link-duties.c. The target is a partnership's record. */

/* Whether @event, in a record of @kind, can show that a duty was done. */
gboolean safeguard_event_may_complete_duty (SafeguardEvent *event, const SafeguardKind *kind);
void safeguard_link_offer_duty (SafeguardLink *self,
                                const SafeguardLinkedEntry *entry,
                                GPtrArray *offers);

/* --- safeguard-link-matters-arising.c */

void safeguard_linked_decisions_free (SafeguardLinkedDecisions *self);
/* Whether @record had started, and has the action if there is one. Its id is not checked. */
gboolean safeguard_matter_fits (SafeguardEvent *event, SafeguardLinkedRecord *record);
/* Returns the problem if the matter cannot be counted, and otherwise NULL. */
const char *safeguard_link_offer_matter (SafeguardLink *self,
                                         const SafeguardLinkedEntry *entry,
                                         GPtrArray *offers);

/* --- safeguard-link-decisions.c */

/* A step of an earlier meeting that a vote or decision completes. */
typedef struct
{
  SafeguardLinkedRecord *target;
  char *step;
  gboolean is_needed, is_inferred;
} SafeguardSettlement;

/* Sets `settles` in each of one partnership's @records that is a meeting. */
void safeguard_linked_records_find_settlements (const GPtrArray *records);
/* Those of the entry @id, or NULL. */
const GPtrArray *safeguard_linked_record_get_settlements (SafeguardLinkedRecord *self,
                                                          const char *id);
void safeguard_link_offer_settlements (SafeguardLink *self,
                                       const SafeguardLinkedEntry *entry,
                                       GPtrArray *offers);

/* --- safeguard-link-recommendations.c. @entry is in the source. */

/* Offers a response if @entry agrees an action for one of the target's recommendations. */
void safeguard_link_offer_action (SafeguardLink *self,
                                  const SafeguardLinkedEntry *entry,
                                  GPtrArray *offers);
/* Brings that response up to date with the action's progress. */
void safeguard_link_follow_action (SafeguardLink *self, const SafeguardLinkedEntry *entry);

/* --- safeguard-link-missing-fields.c */

void safeguard_link_fill_posts (SafeguardLink *self);
/* @entry is in the target. */
void safeguard_link_fill_action (SafeguardLink *self, const SafeguardLinkedEntry *entry);
