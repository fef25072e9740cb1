/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-journey-notes-private.h"
#include "safeguard-sign-advice-private.h"
#include "safeguard-ruling-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-timescales-private.h"
#include "safeguard-way-private.h"

/* Kinds of work that a record can cover but councils' files cannot. These bits follow those of
 * SafeguardCaseKnows. */
enum
{
  SAFEGUARD_HELD_EARLIER_REVIEWS = 1 << 16, /* care reviews before the record starts */
  SAFEGUARD_HELD_LATEST_VISIT = 1 << 17,
  SAFEGUARD_HELD_DECISIONS = 1 << 18,
  SAFEGUARD_HELD_ENQUIRIES = 1 << 19,
  SAFEGUARD_HELD_CORE_GROUPS = 1 << 20,
};

/* The packs' compiled rules about signs of harm. */
typedef struct _SafeguardSignRules SafeguardSignRules;

void safeguard_sign_rules_free (SafeguardSignRules *self);

struct _SafeguardJourneys
{
  GObject parent_instance;

  SafeguardLayers *layers;
  SafeguardTimescales *timescales;
  SafeguardCaseRules *rules;
  GHashTable *standing;      /* ids of signs that are enough alone to suspect harm */
  GArray *duties;            /* of SafeguardRule: the national duties */
  SafeguardSignRules *signs; /* NULL until a ruling first needs them */
};

/* Returns NULL if the policy lacks a timescale that every journey needs. */
SafeguardJourneys *
safeguard_journeys_new (SafeguardLayers *layers, SafeguardTimescales *timescales, GError **error);

struct _SafeguardJourney
{
  SafeguardRecord parent_instance;

  SafeguardJourneys *journeys;
  char *id;
  guint32 held;                 /* the kinds of work that the record covers. 0 means all */
  SafeguardDayNumber since;     /* 0: from the beginning */
  GPtrArray *unread;            /* of SafeguardFinding, about unreadable events */
  gboolean has_undated;         /* a sign of harm without a date has been reported */
  SafeguardJourneyNotes *notes; /* NULL until it is needed */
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
/* The policy's facts; borrowed. */
SafeguardVocabulary *safeguard_journeys_peek_vocabulary (SafeguardJourneys *self);

/* --- duties */

/* Timescales that need special handling, because the law sets more than their start. */
#define SAFEGUARD_TIMESCALE_PROTECTED "enquiries-in-protection"
#define SAFEGUARD_TIMESCALE_ORDER "emergency-protection-order"
#define SAFEGUARD_TIMESCALE_ORDER_EXTENDED "emergency-protection-order-extension"
#define SAFEGUARD_TIMESCALE_MOVED_IN "transfer-in-conference"
#define SAFEGUARD_TIMESCALE_MOVED_OUT "conference-elsewhere"

typedef struct
{
  SafeguardClock *clock;
  guint strand;        /* an index, or SAFEGUARD_NO_STRAND */
  guint place;         /* its index among the known duties */
  gboolean missed;     /* it was not done in time, and no longer applies */
  gboolean unknown;    /* the record passes its due date without mentioning it */
  gboolean unrecorded; /* it is unknown, and overdue unless another record shows it done */
} SafeguardJourneyDuty;

/* Lists each SafeguardJourneyDuty in order of its start. Problems are added to the findings of
 * @way. (transfer full) */
GArray *safeguard_journey_list_duties (const SafeguardJourney *self,
                                       const SafeguardPathway *way,
                                       const SafeguardMoment *at);

/* How far apart visits to a looked-after child may be. */
typedef enum
{
  SAFEGUARD_VISIT_INTERVAL_SHORT,
  SAFEGUARD_VISIT_INTERVAL_LONG,    /* covered by another timescale */
  SAFEGUARD_VISIT_INTERVAL_UNKNOWN, /* late only if the short interval applies */
} SafeguardVisitInterval;

/* Finds which interval applies to a visit. @until is when the visit was made or stopped being
 * needed, or otherwise the date of the result. */
SafeguardVisitInterval safeguard_journey_find_interval (const SafeguardJourney *self,
                                                        const SafeguardPathway *way,
                                                        const SafeguardCaseRow *care,
                                                        const SafeguardCaseDuty *duty,
                                                        SafeguardDayNumber until);
/* Reports how many visits have an unknown interval, and when the latest was due under the short
 * one. */
void safeguard_journey_tell_intervals (const SafeguardJourney *self,
                                       const SafeguardPathway *way,
                                       guint n,
                                       SafeguardDayNumber latest);

/* --- emergency protection */

/* The latest police protection or emergency protection order. Its date is an expiry, not a deadline
 * for anyone. */
typedef struct
{
  guint strand;          /* an index, or SAFEGUARD_NO_STRAND if there was none */
  SafeguardClock *clock; /* its expiry. Borrowed, or NULL if no source gives one */
  SafeguardMoment ended; /* has no day while the protection lasts */
  gboolean lost;         /* it is over, and nothing on record says where the child has been since */
} SafeguardProtection;

/* Finds the latest protection. Also ends any in @way that has expired with no recorded end. */
SafeguardProtection safeguard_journey_find_protection (SafeguardPathway *way, const GArray *owed);
/* @unasked means that no enquiry is recorded. */
void safeguard_protection_add_findings (const SafeguardProtection *self,
                                        const SafeguardPathway *way,
                                        gboolean unasked,
                                        GPtrArray *out);
void safeguard_protection_write (const SafeguardProtection *self,
                                 const SafeguardPathway *way,
                                 SafeguardJson *builder);

/* --- episodes and levels */

SafeguardJourneyEpisode *safeguard_journey_episode_new (const char *id,
                                                        const char *name,
                                                        const char *strand,
                                                        SafeguardDayNumber from,
                                                        SafeguardDayNumber to,
                                                        SafeguardDayNumber today,
                                                        GPtrArray *clocks);
void safeguard_journey_episode_write (gpointer episode, SafeguardJson *builder);
/* Each strand from its first day to its last, with the clocks of @owed. (transfer full) */
GPtrArray *safeguard_journey_make_episodes (const SafeguardPathway *way,
                                            const GArray *owed,
                                            SafeguardDayNumber today);
/* Divides the journey into periods, by the highest level that applied on each date. @unanswered is
 * the date of the first harm that nobody has investigated, or 0. (transfer full) */
GPtrArray *safeguard_journey_make_levels (const SafeguardPathway *way,
                                          SafeguardDayNumber unanswered,
                                          SafeguardDayNumber today);

struct _SafeguardJourneyRuling
{
  SafeguardRuling parent_instance;

  SafeguardJourneys *journeys;
  char *id;
  SafeguardPathway *way;
  GArray *owed; /* of SafeguardJourneyDuty */
  SafeguardProtection protection;
  GPtrArray *unread;
  GPtrArray *episodes, *levels; /* of SafeguardJourneyEpisode */
  SafeguardJourneyHarm harm;
  SafeguardJourneyRuling *confirmed; /* the result without open suggestions, if harm.assumes */
};

struct _SafeguardJourneyRulingClass
{
  SafeguardRulingClass parent_class;
};

/* The caller must hold the journey's lock. */
SafeguardJourneyRuling *safeguard_journey_ruling_new (SafeguardJourney *journey,
                                                      SafeguardMoment at);
/* The outstanding SafeguardJourneyDuty, most urgent first. (transfer container) */
GPtrArray *safeguard_journey_ruling_pick_next (const SafeguardJourneyRuling *self);
/* Whether the duty is to investigate immediately. */
gboolean safeguard_journey_duty_is_immediate (const SafeguardJourneyDuty *self);
void safeguard_journey_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);

/* --- results that depend on words */

void safeguard_journey_ruling_ask_about_notes (SafeguardRuling *ruling, GPtrArray *out);
/* The reason for advice that assumes a suggestion. (transfer full) */
char *safeguard_journey_ruling_name_assumed (const SafeguardJourneyRuling *self);
void safeguard_journey_ruling_summarise_notes (const SafeguardJourneyRuling *self,
                                               SafeguardSummaryParts *out);

/* --- signs of harm that nobody has answered */

/* The ids of the signs that are enough alone to suspect harm. (transfer container) */
GHashTable *safeguard_journeys_find_standing (const SafeguardLayers *layers);
/* Returns NULL if no duty has that id. */
const SafeguardRule *safeguard_journeys_find_duty (const SafeguardJourneys *self, const char *id);
/* The duty that a sign brings whatever is decided about harm, or NULL. */
const SafeguardRule *safeguard_journeys_find_duty_of_sign (const SafeguardJourneys *self,
                                                           const char *sign);
/* Finds a duty's key in the highest layer that has it, or returns NULL. */
const SafeguardNode *safeguard_duty_rule_say (const SafeguardRule *duty, const char *key);
gboolean safeguard_duty_rule_is_urgent (const SafeguardRule *duty);
/* Adds the signs' own advice to the main advice. See safeguard_sign_advice_give(). */
void safeguard_journey_ruling_advise (const SafeguardJourneyRuling *self,
                                      const char *contact,
                                      const char *told,
                                      SafeguardSummaryParts *out);
/* (transfer full) */
GListModel *safeguard_journeys_cite (const SafeguardRule *duty);

/* A duty that cannot wait for a discussion, such as medical help, or NULL. */
const SafeguardRule *safeguard_journey_ruling_find_urgent (const SafeguardJourneyRuling *self);
/* The first sign that is enough alone for a strategy discussion, or NULL. */
const SafeguardHarmSign *
safeguard_journey_ruling_find_standing (const SafeguardJourneyRuling *self);
/* Whether children's social care has the child's case already. */
gboolean safeguard_journey_ruling_is_open (const SafeguardJourneyRuling *self);
/* Lists either the urgent duties that the signs bring, or the others, as SafeguardRule.
 * (transfer container) */
GPtrArray *safeguard_journey_ruling_list_duties (const SafeguardJourneyRuling *self,
                                                 gboolean urgent);
/* The duty's wording that fits the known danger and harm, or NULL for its usual wording. */
const SafeguardNode *safeguard_journey_ruling_find_case (const SafeguardJourneyRuling *self,
                                                         const SafeguardRule *duty);
/* Adds findings for those duties. */
void safeguard_journey_ruling_add_duties (const SafeguardJourneyRuling *self,
                                          gboolean urgent,
                                          GPtrArray *out);
void safeguard_journey_ruling_add_standing (const SafeguardJourneyRuling *self, GPtrArray *out);
