/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-read-private.h"

/* A record, and by whose rules it is judged. */
typedef struct
{
  SafeguardRequest *request;
  const SafeguardNode *record;   /* what happened; NULL where the question needs none */
  const SafeguardNode *question; /* what is said beside the record, such as a checklist */
  SafeguardPolicy *policy;
  GDateTime *at; /* the moment that is asked for; NULL: none */
} SafeguardSubject;

/* A ruling on the subject; NULL with an error. (transfer full) */
typedef SafeguardRuling *(*SafeguardJudge) (const SafeguardSubject *subject, GError **error);

/* Where a kind of record is accepted, apart from its own request type. */
typedef enum
{
  SAFEGUARD_TAKEN_TO_COMPARE = 1 << 0, /* under two policies */
  SAFEGUARD_TAKEN_BY_DIARY = 1 << 1,   /* and by the statistics: the record says its "kind" */
} SafeguardTakenBy;

/* One kind of record: all that the door knows of it. */
typedef struct
{
  const char *name; /* of the verb that judges one */
  SafeguardTakenBy taken;
  const char *const *keys; /* that a record has */
  /* The day whose editions judge it; 0 if the record says none. */
  SafeguardDayNumber (*find_day) (SafeguardRequest *request, const SafeguardNode *record);
  /* Adds the events that the record's `note` describes; NULL if it cannot have a note. */
  const SafeguardNode *(*read_note) (SafeguardRequest *request,
                                     const SafeguardNode *record,
                                     GError **error);
  SafeguardJudge judge;
  SafeguardError no_rule; /* that of a policy which has no place for such a record */
  gboolean has_facts;     /* as a concern has them */
  /* It is of one child: where the policy has no rule for it, or none is held under that name, the
   * national rules answer whoever takes what stands in. */
  gboolean is_of_child;
  gboolean is_urgent;   /* its advice may be to act today, so an answer for a past date says so */
  gboolean spares;      /* what cannot be read of it can be left out */
  const char *signs[2]; /* keys that no other kind has */
  const char *alone;    /* the key of a request that may be asked without a record; NULL: none */
  /* Under which name a list of such records is answered; NULL: one is judged at a time. */
  const char *register_name;
  /* Writes of the answer what its headline is made of; NULL: all of it is written. */
  void (*write_headline) (SafeguardRuling *ruling, SafeguardJson *builder);
} SafeguardRecordKind;

/* The kind with that name, which must exist. */
const SafeguardRecordKind *safeguard_record_kind_get (const char *name);
/* The kind of that name, among those that are taken there; NULL if there is none. */
const SafeguardRecordKind *safeguard_record_kind_find (const char *name, SafeguardTakenBy taken);
/* Adds the names of those that are taken there. */
void safeguard_record_kind_add_names (GPtrArray *names, SafeguardTakenBy taken);
/* What a record for comparing looks like, by the keys that it has. */
const SafeguardRecordKind *safeguard_record_kind_recognise (const SafeguardNode *record);
/* Judges the record by the policy of its day, which is put into @subject: (transfer full). */
SafeguardRuling *safeguard_subject_judge (SafeguardSubject *subject,
                                          const SafeguardRecordKind *kind,
                                          GError **error);
/* Answers a verb that judges one record. @day_key is the key that gives its date. */
gboolean safeguard_door_judge (SafeguardRequest *request,
                               const SafeguardRecordKind *kind,
                               const char *day_key,
                               SafeguardJson *builder,
                               GError **error);

/* --- how each kind is judged */

SafeguardRuling *safeguard_judge_assurance (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_attendance (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_check (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_concern (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_decisions (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_dispute (const SafeguardSubject *subject, GError **error);
SafeguardRuling *safeguard_judge_duties (const SafeguardSubject *subject, GError **error);
/* The same, whatever else the record tells of: what meets no duty is left out. */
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
