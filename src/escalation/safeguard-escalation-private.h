/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-index-private.h"
#include "safeguard-names-private.h"
#include "safeguard-policy-difference-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-screen-private.h"
#include "safeguard-words-dispute-private.h"

#define SAFEGUARD_MATTER_REVIEWING_OFFICER "reviewing-officer-challenge"

/* The rule for one kind of disagreement: an escalation process, or where to take it instead. */
typedef struct
{
  char *kind;
  SafeguardProcedure *procedure;
  char *goes_to;       /* NULL if it has a process */
  gboolean to_officer; /* it goes to the designated officer, so show their number */
  GListModel *citations;
  char **covers;                /* the subjects that it covers, or NULL if not stated */
  gboolean otherwise;           /* it covers every other subject */
  SafeguardDecisionTable *when; /* a condition on the parties, or NULL */
  const SafeguardNode *node;    /* its node in the pack, or NULL */
  gboolean faulty;              /* compiling it found an error */
} SafeguardLadder;

void safeguard_ladder_free (SafeguardLadder *self);

/* Advice that applies whichever process an area has. Its strings belong to the pack. */
typedef struct
{
  const char *id, *name, *act, *who;
  const char **covers;
  const char **after;    /* the outcomes that start it. NULL for advice on an open disagreement */
  SafeguardLimit within; /* counted from that outcome */
  gboolean is_last_resort;
  GListModel *citations;
} SafeguardFurtherStep;

struct _SafeguardEscalation
{
  GObject parent_instance;

  SafeguardLayers *layers;
  GPtrArray *ladders; /* of SafeguardLadder */
  GPtrArray *kinds;   /* borrowed; ends in NULL */
  GPtrArray *screens; /* of SafeguardScreen */
  GPtrArray *further; /* of SafeguardFurtherStep */
  SafeguardIndex *by_kind;
  SafeguardNames *names;      /* what people call the kinds */
  SafeguardNames *matters;    /* likewise the matters that are covered, or go elsewhere */
  SafeguardLadder *no_ladder; /* the rule for subjects that nothing covers, or NULL */
  SafeguardEscalation *whole; /* the owner of the shared rules, for another date; or NULL */
};

struct _SafeguardDispute
{
  SafeguardProceeding parent_instance;

  SafeguardEscalation *escalation;
  char *about;                            /* a matter that the policy knows; or NULL */
  gboolean was_found;                     /* the kind was inferred */
  char *reading;                          /* what was read from a note; NULL without one */
  const SafeguardDisputeSubject *subject; /* guessed from words; or NULL */
  gboolean events_from_note;
};

struct _SafeguardDisputeClass
{
  SafeguardProceedingClass parent_class;
};

struct _SafeguardDisputeRuling
{
  SafeguardProceedingRuling parent_instance;

  SafeguardEscalation *escalation;
  const SafeguardLadder *ladder;
  char *about;
  gboolean was_found;
  char *reading;
  const SafeguardDisputeSubject *subject;
  gboolean events_from_note;
  const SafeguardFurtherStep *referral; /* to the Secretary of State, once it is made; or NULL */
  SafeguardDayNumber adopted_from; /* when the area's adopted rules start, if that is later; or 0 */
  /* A SafeguardProceedingRuling for the events before each reopening, in order; or NULL. */
  GPtrArray *before_reopenings;
};

struct _SafeguardDisputeRulingClass
{
  SafeguardProceedingRulingClass parent_class;
};

/* Never returns NULL. Errors go in @log. */
SafeguardEscalation *safeguard_escalation_compile (SafeguardLayers *layers,
                                                   SafeguardTimescales *timescales,
                                                   SafeguardActors *actors,
                                                   SafeguardIssueLog *log);
/* The same rules for the date of @layers. (transfer full) */
SafeguardEscalation *safeguard_escalation_on (SafeguardEscalation *self, SafeguardLayers *layers);
void safeguard_escalation_check (SafeguardEscalation *self, SafeguardIssueLog *log);
/* Compares two policies' escalation processes. */
void safeguard_escalation_diff (SafeguardEscalation *first,
                                SafeguardEscalation *second,
                                SafeguardDifferences *out);
/* NULL with UNKNOWN_KIND, naming the nearest. */
const SafeguardLadder *
safeguard_escalation_find (SafeguardEscalation *self, const char *kind, GError **error);

/* The matter that @about means, borrowed; NULL if no pack has it. Money and a partner's
 * commitments are matters in every area. */
const char *safeguard_escalation_understand_matter (SafeguardEscalation *self, const char *about);
/* The ladder that a disagreement between @parties about @matter belongs to, which may be that for
 * what nothing covers. @is_said: it is known what it is about, though @matter may be NULL. NULL
 * with UNKNOWN_KIND if several could be and none can be assumed. */
const SafeguardLadder *safeguard_escalation_choose (SafeguardEscalation *self,
                                                    const char *matter,
                                                    gboolean is_said,
                                                    const SafeguardParties *parties,
                                                    GError **error);
/* Whether a disagreement belongs in @ladder. If not, @better is the right process, or NULL if
 * several could be. */
gboolean safeguard_escalation_is_for (SafeguardEscalation *self,
                                      const SafeguardLadder *ladder,
                                      const char *matter,
                                      const SafeguardParties *parties,
                                      const SafeguardLadder **better);
/* Another process that may apply, if @ladder was assumed or is for everything else; or NULL. */
const SafeguardLadder *safeguard_escalation_find_passed_over (SafeguardEscalation *self,
                                                              const SafeguardLadder *ladder,
                                                              const char *matter,
                                                              const SafeguardParties *parties);
/* The matters that ladders cover, as people read them. (transfer full) */
char *safeguard_escalation_list_covered (SafeguardEscalation *self);

/* An empty record on @ladder. Errors are as for safeguard_dispute_new(). */
SafeguardDispute *safeguard_dispute_new_on (SafeguardEscalation *escalation,
                                            const SafeguardLadder *ladder,
                                            const char *id,
                                            const char *const *parties,
                                            GError **error);
/* An empty record whose subject, parties and ladder are guessed from @note. */
SafeguardDispute *safeguard_dispute_new_from_note (SafeguardEscalation *escalation,
                                                   const char *id,
                                                   const char *note,
                                                   GError **error);

SafeguardDisputeRuling *safeguard_dispute_ruling_new (SafeguardEscalation *escalation,
                                                      SafeguardDispute *dispute,
                                                      SafeguardMoment at);
/* The step of going to the Secretary of State, if that applies to this dispute; or NULL. */
const SafeguardFurtherStep *safeguard_dispute_ruling_find_referral (SafeguardDisputeRuling *self);
/* Fills in the summary with the packs' wording. */
void safeguard_dispute_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
/* The document that has the area's process, if we do not include it; or NULL. The model's stages
 * do not replace a named local document. */
const char *safeguard_dispute_ruling_find_reference (SafeguardDisputeRuling *self);
/* Whether the summary leads with the stage and its date, which is suggested or overdue. */
gboolean safeguard_dispute_has_position (SafeguardProceedingRuling *self);
/* Whether the stage depends on the words of a note. */
gboolean safeguard_dispute_is_guessed (SafeguardDisputeRuling *self);
/* Sets that headline, and adds the steps that follow from it. @action, unless it is NULL, starts
 * the headline. */
void safeguard_dispute_tell_position (SafeguardDisputeRuling *self,
                                      const char *action,
                                      SafeguardSummaryParts *out);
/* "the senior managers", or "stage 3 (Heads of service)" if the stage at @position does not name
 * who is responsible. (transfer full) */
char *safeguard_dispute_name_stage (SafeguardProceedingRuling *self, int position);
/* Says whose stage and date the summary uses. */
void safeguard_dispute_tell_rule (SafeguardDisputeRuling *self, SafeguardSummaryParts *out);
/* The current stage's limit, such as "1 day", if its document does not say when it starts. */
const char *safeguard_dispute_find_limit_without_start (SafeguardProceedingRuling *self);

/* As safeguard_dispute_new_about(). */
SafeguardDispute *safeguard_dispute_make_about (SafeguardEscalation *escalation,
                                                const char *id,
                                                const char *kind,
                                                const char *about,
                                                const char *const *parties,
                                                gboolean accepts_any_name,
                                                GError **error);
