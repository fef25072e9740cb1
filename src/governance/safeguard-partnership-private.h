/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-meeting-private.h"

typedef enum
{
  SAFEGUARD_TERM_ORGANISATION,
  SAFEGUARD_TERM_HOLDS,
  SAFEGUARD_TERM_DELEGATE,
  SAFEGUARD_TERM_SUBSTITUTE,
} SafeguardTenureKind;

/* A person's or organisation's term in a role. Both dates are included. */
typedef struct
{
  SafeguardTenureKind kind;
  char *place; /* the id of a seat, or of an agency */
  char *who;
  SafeguardDayNumber from;  /* 0: always */
  SafeguardDayNumber until; /* 0: no end */
  char *succeeds;           /* the organisation whose place it took; or NULL */
} SafeguardTenure;

struct _SafeguardPartnership
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  GPtrArray *terms;          /* of SafeguardTenure */
  GHashTable *places;        /* owned place -> owned GPtrArray of the terms in it, borrowed */
  GHashTable *organisations; /* the same for each organisation */
  GPtrArray *meetings;       /* of SafeguardMeeting */
};

struct _SafeguardPartnershipClass
{
  SafeguardRecordClass parent_class;
};

/* Adds a term without any check. Borrowed. */
SafeguardTenure *safeguard_partnership_add_term (SafeguardPartnership *self,
                                                 SafeguardTenureKind kind,
                                                 const char *place,
                                                 const char *who,
                                                 SafeguardDayNumber from,
                                                 SafeguardDayNumber until);
gboolean safeguard_term_covers (const SafeguardTenure *self, SafeguardDayNumber day);
/* Borrowed terms of @kind in that place on that day; NULL for every place. (transfer container) */
GPtrArray *safeguard_partnership_list_terms (SafeguardPartnership *self,
                                             SafeguardTenureKind kind,
                                             const char *place,
                                             SafeguardDayNumber day);
/* Sorts an array of meetings by when they began. */
int safeguard_meetings_compare (gconstpointer a, gconstpointer b);
/* An unchanging copy, with copies of the meetings. (transfer full) */
SafeguardPartnership *safeguard_partnership_copy (SafeguardPartnership *self);

struct _SafeguardPartnershipRuling
{
  SafeguardRuling parent_instance;

  SafeguardPartnership *partnership; /* a copy */
  SafeguardDayNumber day;
};

struct _SafeguardPartnershipRulingClass
{
  SafeguardRulingClass parent_class;
};

/* Whether a body exists on a day. */
gboolean safeguard_body_exists (const SafeguardBody *body, SafeguardDayNumber day);
/* Whether any of a member's groups exists on a date. */
gboolean safeguard_seat_exists (const SafeguardSeat *seat,
                                SafeguardGovernance *governance,
                                SafeguardDayNumber day);
/* The meetings up to the date of the result, earliest first. (transfer container) */
GPtrArray *safeguard_partnership_ruling_list_meetings (SafeguardPartnershipRuling *self);
/* Whether a meeting was under another edition, or of a group that has been replaced. */
gboolean safeguard_partnership_ruling_is_carried_over (SafeguardPartnershipRuling *self,
                                                       const SafeguardMeeting *meeting);
void safeguard_partnership_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out);
