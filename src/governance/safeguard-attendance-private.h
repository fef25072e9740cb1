/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-unlisted-private.h"

/* A member's details that are not in the packs. */
typedef struct
{
  char *seat_class; /* or NULL */
  int per_cent;     /* 0: none was given */
} SafeguardSuppliedTerms;

struct _SafeguardAttendance
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  char *body;
  SafeguardNaming naming;
  SafeguardDayNumber from;
  SafeguardDayNumber to;
  GHashTable *supplied; /* seat -> SafeguardSuppliedTerms */
};

struct _SafeguardAttendanceClass
{
  SafeguardRecordClass parent_class;
};

/* Records that the group has this member, even if it attended no meeting. */
void safeguard_attendance_expect (SafeguardAttendance *self, const char *seat);

/* As safeguard_attendance_find_present(), but it also knows the members that @self lists. */
const char *
safeguard_attendance_find_member (SafeguardAttendance *self, const char *said, GError **error);
/* Whether the member comes from arrangements that are in force, and is not only suggested. */
gboolean safeguard_seat_is_current (const SafeguardSeat *seat);

/* One member's attendance figures. */
typedef struct
{
  guint attended;
  guint held;
  guint planned;
  int minimum; /* per cent; 0: it is not decided */
  const char *seat_class;
  GListModel *citations; /* of the minimum; may be NULL */
  /* The lowest and highest possible minimum, if it is not decided which applies. */
  const SafeguardMinimum *least; /* NULL if there may be no minimum */
  const SafeguardMinimum *most;
} SafeguardSeatCount;

/* @planned: the days of the meetings still to come, in order. */
SafeguardSeatAttendance *safeguard_seat_attendance_new (const SafeguardSeatTerms *seat,
                                                        const SafeguardSeatCount *count,
                                                        GArray *planned);
/* Whether the answer depends on which minimum applies. */
gboolean safeguard_seat_attendance_is_open (const SafeguardSeatAttendance *self);
/* What people call the seat; borrowed. */
const char *safeguard_seat_attendance_get_name (const SafeguardSeatAttendance *self);
/* Such as "80%", or "50% or 80%" if undecided. Returns NULL if there is no minimum.
 * (transfer full) */
char *safeguard_seat_attendance_name_minimum (const SafeguardSeatAttendance *self);
/* The least and the most that the minimum could be, in per cent; 0: none. */
void
safeguard_seat_attendance_get_minimums (const SafeguardSeatAttendance *self, int *least, int *most);
void safeguard_seat_attendance_write (gpointer attendance, SafeguardJson *builder);
void safeguard_seat_attendance_add_findings (SafeguardSeatAttendance *self, GPtrArray *out);
/* The seats that the event says were filled; (transfer full): ends in NULL. NULL with WRONG_TYPE or
 * MISSING_KEY. */
char **safeguard_attendance_read_present (SafeguardEvent *event, GError **error);
/* What people call the body; borrowed. */
const char *safeguard_attendance_ruling_get_name (const SafeguardAttendanceRuling *self);
/* The id of the group's member, or the agency, that an attendee represents. An agency with one
 * member gives that member. Borrowed, or NULL with UNKNOWN_SEAT. */
const char *safeguard_attendance_find_present (const SafeguardGovernance *governance,
                                               const char *body,
                                               const char *said,
                                               GError **error);
const SafeguardSeatTerms *safeguard_seats_find (const SafeguardAssuranceRules *self,
                                                const char *body,
                                                const char *seat,
                                                GError **error);
gboolean safeguard_seat_terms_is_of (const SafeguardSeatTerms *self, const char *body);
