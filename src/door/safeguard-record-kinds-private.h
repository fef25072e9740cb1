/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-read-private.h"

/* A record, and the policy to evaluate it under. */
typedef struct
{
  SafeguardRequest *request;
  const SafeguardNode *record;   /* NULL if the request needs none */
  const SafeguardNode *question; /* the options, such as a checklist */
  SafeguardPolicy *policy;
  GDateTime *at; /* the moment that is asked for; NULL: none */
} SafeguardSubject;

/* A ruling on the subject; NULL with an error. (transfer full) */
typedef SafeguardRuling *(*SafeguardSubjectFunc) (const SafeguardSubject *subject, GError **error);

/* Where a kind of record is accepted, apart from its own request type. */
typedef enum
{
  SAFEGUARD_TAKEN_TO_COMPARE = 1 << 0, /* under two policies */
  SAFEGUARD_TAKEN_BY_DIARY = 1 << 1,   /* and by statistics; the record gives its "kind" */
} SafeguardTakenBy;

/* Describes one kind of record for the JSON interface. */
typedef struct
{
  const char *name; /* of its request type */
  SafeguardTakenBy taken;
  const char *const *keys; /* that a record has */
  /* The date that selects the editions, or 0 if the record has none. */
  SafeguardDayNumber (*find_day) (SafeguardRequest *request, const SafeguardNode *record);
  /* Adds the events that the record's `note` describes; NULL if it cannot have a note. */
  const SafeguardNode *(*read_note) (SafeguardRequest *request,
                                     const SafeguardNode *record,
                                     GError **error);
  SafeguardSubjectFunc judge;
  SafeguardError no_rule; /* the error if a policy has no rules for it */
  gboolean has_facts;     /* as a concern has them */
  /* It is about one child. If the area is unknown or has no rule for it, a request that accepts a
   * fallback gets the national rules. */
  gboolean is_of_child;
  gboolean is_urgent; /* its advice may be to act today, so an answer for a past date says so */
  gboolean has_local_facts; /* a fact may be known to only one of two policies */
  gboolean spares;          /* unreadable parts can be left out */
  const char *signs[2];     /* keys that no other kind has */
  const char *alone;        /* a key that makes the record optional; or NULL */
  /* The answer's member for a list of such records. NULL if a list is not accepted. */
  const char *register_name;
  /* Writes only the members that the headline needs. If it is NULL, everything is written. */
  void (*write_headline) (SafeguardRuling *ruling, SafeguardJson *builder);
  /* Removes the parts of a result that a simple file's answer leaves out. May be NULL. */
  void (*trim) (SafeguardRuling *result);
} SafeguardRecordKind;

/* The kind with that name, which must exist. */
const SafeguardRecordKind *safeguard_record_kind_get (const char *name);
/* The kind with that name, if it has one of the flags in @taken. Otherwise NULL. */
const SafeguardRecordKind *safeguard_record_kind_find (const char *name, SafeguardTakenBy taken);
/* Adds the names of the kinds that have one of the flags in @taken. */
void safeguard_record_kind_add_names (GPtrArray *names, SafeguardTakenBy taken);
/* Recognises the kind of a record to compare, from its keys. */
const SafeguardRecordKind *safeguard_record_kind_recognise (const SafeguardNode *record);
/* Evaluates the record under the policy for its date, which is stored in @subject.
 * (transfer full) */
SafeguardRuling *safeguard_subject_judge (SafeguardSubject *subject,
                                          const SafeguardRecordKind *kind,
                                          GError **error);
/* Answers a request that evaluates one record. @day_key is the key that gives its date. */
gboolean safeguard_door_judge (SafeguardRequest *request,
                               const SafeguardRecordKind *kind,
                               const char *day_key,
                               SafeguardJson *builder,
                               GError **error);

/* --- evaluating each kind */

SafeguardRuling *safeguard_judge_assurance (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_attendance (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_check (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_concern (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_decisions (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_dispute (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_duties (const SafeguardSubject *subject, GError **error);
/* The same, but ignores events that meet no duty. */
SafeguardRuling *safeguard_judge_what_was_done (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_fund (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_incident (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_information (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_journey (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_meeting (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_partnership (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_review (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_risk (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_vote (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_workstream (const SafeguardSubject *subject, GError **error);
