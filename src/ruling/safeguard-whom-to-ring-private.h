/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-calendar-private.h"
#include "safeguard-json-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-reporter-private.h"

typedef enum
{
  SAFEGUARD_HOURS_NOT_KNOWN = 0, /* a working day without a time, or no moment at all */
  SAFEGUARD_HOURS_OFFICE = 1,
  SAFEGUARD_HOURS_OUT_OF_OFFICE = 2,
} SafeguardHours;

/* Who to call about a child's safety at a given time. There is always someone. */
typedef struct
{
  SafeguardHours hours;
  char *says;                          /* who it is, with the number or where to find it */
  char *telephone;                     /* NULL if no number is included */
  gboolean is_from_page;               /* the number is from a public page, and not from a pack */
  char *no_answer;                     /* what to do if nobody answers */
  const char *helpline;                /* for the public; otherwise NULL */
  const char *office_id, *office_name; /* of the daytime contact; borrowed, or NULL */
  GListModel *citations;
} SafeguardWhomToRing;

/* The values that say when a contact takes concerns. It ends in NULL. */
extern const char *const safeguard_concerns_hours[];

/* @calendar may be NULL: then every Monday to Friday is a working day. (transfer full) */
SafeguardWhomToRing *safeguard_whom_to_ring (const SafeguardLayers *layers,
                                             SafeguardCalendar *calendar,
                                             const SafeguardMoment *at);
/* The same for a @reporter, which is a value of the fact `reporter`, or NULL. */
SafeguardWhomToRing *safeguard_whom_to_ring_for (const SafeguardLayers *layers,
                                                 SafeguardCalendar *calendar,
                                                 const SafeguardMoment *at,
                                                 const char *reporter);
/* The same for work that waits until the office is open. */
SafeguardWhomToRing *safeguard_whom_to_ring_in_office_hours (const SafeguardLayers *layers,
                                                             const SafeguardMoment *at,
                                                             const char *reporter);
void safeguard_whom_to_ring_free (SafeguardWhomToRing *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardWhomToRing, safeguard_whom_to_ring_free)

/* The date until which a child must be safe if nobody calls. That is today if the office has yet to
 * open, or the next working day if it is closed now or tomorrow. Otherwise it is 0. */
SafeguardDayNumber safeguard_whom_to_ring_find_return (const SafeguardWhomToRing *self,
                                                       SafeguardCalendar *calendar,
                                                       const SafeguardMoment *at);
/* "Tue 29 Dec 2026", or that the office opens this morning. (transfer full) */
char *safeguard_whom_to_ring_say_return (SafeguardDayNumber until, const SafeguardMoment *at);
/* How a contact says that it takes allegations against people who work with children. */
#define SAFEGUARD_ALLEGATIONS "allegations"
/* Whether their number is included. */
gboolean safeguard_has_designated_officer (const SafeguardLayers *layers);
/* "the designated officer, 0161 496 0000"; there is always one. (transfer full) */
char *safeguard_tell_designated_officer (const SafeguardLayers *layers, const SafeguardMoment *at);
/* Reads "08:30-17:00" as minutes since midnight. Returns FALSE if it is not valid. */
gboolean safeguard_contact_read_hours (const char *text, int *opens, int *closes);
/* Writes a member that is one JSON object. */
void safeguard_whom_to_ring_write (const SafeguardWhomToRing *self,
                                   const char *member,
                                   SafeguardJson *builder);
