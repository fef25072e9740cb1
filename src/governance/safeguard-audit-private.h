/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-audit-scheme-private.h"
#include "safeguard-ratings-private.h"

/* The position of a section 11 or section 175 audit on one date. */

#define SAFEGUARD_AUDIT_MAX_AGENCIES 20000

typedef enum
{
  SAFEGUARD_AUDIT_OPENED,
  SAFEGUARD_AUDIT_RETURN_REQUESTED,
  SAFEGUARD_AUDIT_REMINDER_SENT,
  SAFEGUARD_AUDIT_EXCUSED,
  SAFEGUARD_AUDIT_RETURN_RECEIVED,
  SAFEGUARD_AUDIT_EVIDENCE_REQUESTED,
  SAFEGUARD_AUDIT_EVIDENCE_RECEIVED,
  SAFEGUARD_AUDIT_MODERATED,
  SAFEGUARD_AUDIT_SIGNED_OFF,
  SAFEGUARD_AUDIT_UNKNOWN_EVENT,
} SafeguardAuditEventType;

/* In the same order. It ends in NULL. */
extern const char *const safeguard_audit_event_types[];

SafeguardAuditEventType safeguard_audit_find_event_type (const char *id);
SafeguardAuditEventType safeguard_audit_event_get_type_of (SafeguardEvent *event);
/* The field that names the agencies in this type of event, or NULL. */
const char *safeguard_audit_get_agency_field (SafeguardAuditEventType type);
/* The names in that field. Borrowed. (transfer container) */
GPtrArray *safeguard_audit_event_list_agencies (SafeguardEvent *event);

typedef enum
{
  SAFEGUARD_AUDIT_REQUEST_WAITING,
  SAFEGUARD_AUDIT_REQUEST_OVERDUE,
  SAFEGUARD_AUDIT_REQUEST_LAPSED, /* the audit was signed off without it */
  SAFEGUARD_AUDIT_REQUEST_RECEIVED,
  SAFEGUARD_AUDIT_REQUEST_RECEIVED_LATE,
  SAFEGUARD_AUDIT_REQUEST_EXCUSED,
} SafeguardAuditRequestState;

typedef struct _SafeguardAuditAgency SafeguardAuditAgency;

/* A request to one agency, for its return or for more evidence. */
typedef struct
{
  SafeguardAuditAgency *agency;
  const SafeguardAuditStandard *standard; /* that the evidence is for, or NULL */
  SafeguardEvent *asked;                  /* NULL for a return that nobody asked for */
  SafeguardEvent *received;               /* or NULL */
  SafeguardEvent *excused;                /* or NULL */
  guint last_asked;                       /* the position of the latest request among the events */
  SafeguardDayNumber due;                 /* or 0 */
  SafeguardAuditRequestState state;
} SafeguardAuditRequest;

struct _SafeguardAuditAgency
{
  char *key;
  const char *given; /* the name or id in the first event that names it */
  const char *name;
  SafeguardAuditRequest request; /* for its return */
  GPtrArray *open_evidence;      /* of borrowed requests that it has not answered */
  gboolean has_sent_evidence;
  guint n_reminders;
  SafeguardDayNumber reminded;
  SafeguardEvent *moderation; /* the latest, or NULL */
  gboolean is_moderated;      /* in full */
  guint n_met, n_not_met;     /* standards */
};

typedef struct
{
  SafeguardAuditScheme *scheme;
  GPtrArray *events;   /* in the order in which they happened; the rest borrows from them */
  GPtrArray *agencies; /* of SafeguardAuditAgency, in the order in which they were asked */
  GPtrArray *returns;  /* their requests, borrowed */
  GPtrArray *evidence; /* of SafeguardAuditRequest */
  GHashTable *by_key;
  SafeguardRoster *asked;
  SafeguardRatings *ratings;  /* by the key of the agency */
  SafeguardEvent *signed_off; /* the latest, or NULL */
} SafeguardAudit;

/* Is told why all or part of @event is not counted. It takes @error. */
typedef void (*SafeguardAuditSkip) (SafeguardEvent *event, GError *error, gpointer data);

/* Takes @scheme. @events are in the order in which they happened. Fails with TOO_LARGE. */
SafeguardAudit *safeguard_audit_new (SafeguardAuditScheme *scheme,
                                     const GPtrArray *events,
                                     SafeguardDayNumber today,
                                     SafeguardAuditSkip skip,
                                     gpointer data,
                                     GError **error);
void safeguard_audit_free (SafeguardAudit *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardAudit, safeguard_audit_free)

/* Checks that each standard and grade in @event is in @scheme. */
gboolean safeguard_audit_check_grades (const SafeguardAuditScheme *scheme,
                                       SafeguardEvent *event,
                                       GError **error);
/* Each sets the error and returns FALSE. */
gboolean safeguard_audit_reject_size (GError **error);
gboolean safeguard_audit_reject_second_opening (GError **error);
gboolean safeguard_audit_reject_unasked (const char *field, const char *nearest, GError **error);

/* Each returns NULL if the agency has no grade for the standard. */
const SafeguardRating *safeguard_audit_find_rating (const SafeguardAudit *self,
                                                    const SafeguardAuditAgency *agency,
                                                    guint standard);
/* The moderated grade, or else the agency's own. If the agency has changed its own since, this is
 * the lower of the two. */
const SafeguardAuditGrade *safeguard_audit_find_grade (const SafeguardAudit *self,
                                                       const SafeguardAuditAgency *agency,
                                                       guint standard);

/* Whether the agency still has to answer. */
gboolean safeguard_audit_request_is_open (const SafeguardAuditRequest *self);
/* The open requests in @requests, by due date. (transfer container) */
GPtrArray *safeguard_audit_list_open (const GPtrArray *requests);
/* Whether its return has come and is not moderated in full. */
gboolean safeguard_audit_agency_needs_moderation (const SafeguardAuditAgency *self);
/* The agencies of @requests: "A, B and C", or "A, B, C and 12 more". (transfer full) */
char *safeguard_audit_name_agencies (const GPtrArray *requests);
/* Whether only the sign-off remains. */
gboolean safeguard_audit_is_ready (const SafeguardAudit *self);

/* Adds the SafeguardListings to @out. */
void safeguard_audit_add_tables (const SafeguardAudit *self, GPtrArray *out);
void safeguard_audit_summarise (const SafeguardAudit *self,
                                const SafeguardLayers *layers,
                                SafeguardSummaryParts *parts);
/* Adds a SafeguardClock for each due date to @out. */
void safeguard_audit_add_clocks (const SafeguardAudit *self,
                                 SafeguardTimescales *timescales,
                                 SafeguardMoment at,
                                 GPtrArray *out);

/* Its result. The type is private, because the checklist and the tables have all the details. */
#define SAFEGUARD_TYPE_AUDIT_RULING (safeguard_audit_ruling_get_type ())
GType safeguard_audit_ruling_get_type (void);
/* Takes @audit. */
SafeguardRuling *safeguard_audit_ruling_new (SafeguardAudit *audit,
                                             const char *id,
                                             SafeguardLayers *layers,
                                             SafeguardTimescales *timescales,
                                             SafeguardMoment at);
const SafeguardAudit *safeguard_audit_ruling_peek_audit (SafeguardRuling *ruling);
