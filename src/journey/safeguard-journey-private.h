/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-case-duties-private.h"
#include "safeguard-journey-notes-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-record-private.h"

/* Kinds of work that a record can cover but councils' files cannot. These bits follow those of
 * SafeguardCaseKnows. */
enum
{
  SAFEGUARD_HELD_EARLIER_REVIEWS = 1 << 16, /* care reviews before the record starts */
  SAFEGUARD_HELD_LATEST_VISIT = 1 << 17,
  SAFEGUARD_HELD_DECISIONS = 1 << 18,
  SAFEGUARD_HELD_ENQUIRIES = 1 << 19,
  SAFEGUARD_HELD_CORE_GROUPS = 1 << 20,
  SAFEGUARD_HELD_NO_PLAN_VISITS = 1 << 21, /* unlike the others, these are covered by default */
};

struct _SafeguardJourneys
{
  GObject parent_instance;

  SafeguardLayers *layers;
  SafeguardTimescales *timescales;
  SafeguardCaseRules *rules;
  GArray *duties;          /* of SafeguardRule: the national duties */
  SafeguardPolicy *policy; /* for its concerns. It is a copy, because the real one owns this */
  SafeguardVocabulary *vocabulary; /* borrowed from that policy */
};

/* Returns NULL if the policy lacks a timescale that every journey needs. */
SafeguardJourneys *
safeguard_journeys_new (SafeguardLayers *layers, SafeguardTimescales *timescales, GError **error);

/* A note, or a fact that is not a step. A concern has its own events for these. */
typedef struct
{
  guint first, end; /* the journey's events that it replaces. A note replaces none */
  SafeguardMoment at;
  gboolean is_fact;
  char *text;
} SafeguardJourneyReport;

struct _SafeguardJourney
{
  SafeguardRecord parent_instance;

  SafeguardJourneys *journeys;
  char *id;
  guint32 held;                  /* the kinds of work that the record covers. 0 means all */
  SafeguardDayNumber since;      /* 0: from the beginning */
  GPtrArray *unread;             /* of SafeguardFinding, about unreadable events */
  gboolean has_undated;          /* a sign of harm without a date has been reported */
  SafeguardJourneyNotes *notes;  /* NULL until it is needed */
  GArray *reports;               /* of SafeguardJourneyReport */
  guint n_copied;                /* its first events are a stored concern's, and keep their types */
  SafeguardCatalogue *catalogue; /* that concern's, or NULL */
};

struct _SafeguardJourneyClass
{
  SafeguardRecordClass parent_class;
};

/* Reports an invalid event at @place. The other events are still used. */
void safeguard_journey_add_unread (SafeguardJourney *self, const char *place, const char *message);
/* Reports that a sign of harm counts from @day. @place and @message say what is wrong with its own
 * date, and are NULL if it has none. */
void safeguard_journey_add_undated (SafeguardJourney *self,
                                    SafeguardDayNumber day,
                                    const char *place,
                                    const char *message);
/* Returns FALSE with TOO_LARGE if the journey cannot have another event or note. */
gboolean safeguard_journey_check_size (SafeguardJourney *self, GError **error);
guint safeguard_journey_count_notes (const SafeguardJourney *self);
