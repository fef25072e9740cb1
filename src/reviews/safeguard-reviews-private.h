/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-private.h"
#include "safeguard-explanation-private.h"
#include "safeguard-policy-difference-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-ruling-private.h"
#include "safeguard-screen-private.h"
#include "safeguard-silences-private.h"
#include "safeguard-started-clocks-private.h"
#include "safeguard-timescales-private.h"

/* One reason to notify. Several can apply at once, each with its own recipients. Each has a
 * separate table, so that none hides another. */
typedef struct
{
  char *id;
  SafeguardDecisionTable *table;
  char *by;
  char **to;
  char **clocks;
  gboolean rapid_review;
  gboolean is_advised; /* the source says "should", not "must" */
  GListModel *citations;
} SafeguardCriterion;

/* A fact in the criteria, and another that implies it. For example, signs of neglect imply that
 * neglect is suspected. */
typedef struct
{
  guint fact;
  guint sign;
} SafeguardShownFact;

/* Who counts as an adult, and the rules that do not apply to one. */
typedef struct
{
  gint64 from_age;
  const char **unless_all, **only_with_risk, **risks; /* or NULL */
  char **excludes; /* the ids of criteria and immediate actions */
  const char *says, *ask;
  GListModel *citations;
} SafeguardAdultRule;

/* An immediate action, which applies whether or not the incident is notified. */
typedef struct
{
  char *id;
  char *done_event;                 /* the type of the event that says it has been done */
  SafeguardDecisionTable *when;     /* one row */
  SafeguardDecisionTable *unless;   /* one row, which must be known to apply; or NULL */
  const char **even_if;             /* facts that override @unless; or NULL */
  const SafeguardAdultRule *adults; /* or NULL */
  const char **asks;                /* facts to ask about if a "yes" would call for it; or NULL */
  gboolean is_routine;              /* it does not make the answer urgent */
  char *act;
  char *by;          /* in words */
  char *notifies;    /* who notifies instead of this authority, or NULL */
  gboolean anywhere; /* it applies outside England too */
  GListModel *citations;
} SafeguardIncidentAct;

/* The keys under `reviews`, ending in NULL. */
extern const char *const *const safeguard_reviews_sections;
/* The paths by which gaps refer to the criteria, ending in NULL. */
extern const char *const safeguard_reviews_places[];

struct _SafeguardReviews
{
  GObject parent_instance;

  SafeguardLayers *layers;
  SafeguardTimescales *timescales;
  SafeguardSilences *silences;
  SafeguardVocabulary *vocabulary;
  const SafeguardGaps *gaps;
  GPtrArray *criteria;             /* of SafeguardCriterion */
  GPtrArray *acts;                 /* of SafeguardIncidentAct */
  SafeguardAdultRule *adults;      /* or NULL */
  GPtrArray *screens;              /* of SafeguardScreen */
  GArray *shown;                   /* of SafeguardShownFact */
  GHashTable *names;               /* from an id to its display name */
  GListModel *otherwise_citations; /* NULL unless a document says that nothing is needed */
  GListModel *after_citations;     /* of the rule that a rapid review follows a notification */
  char *together;                  /* how the partners consult beforehand, or NULL */
  GListModel *together_citations;
  SafeguardProcedure *procedure; /* the review process, or NULL if no layer has one */
  SafeguardReviews *whole;       /* the owner of the shared rules, for another date; or NULL */
};

struct _SafeguardIncident
{
  SafeguardCase parent_instance;

  GPtrArray *children; /* of SafeguardIncident, one for each child; or NULL */
  SafeguardReviews *reviews;
};

struct _SafeguardIncidentClass
{
  SafeguardCaseClass parent_class;
};

struct _SafeguardIncidentRuling
{
  SafeguardRuling parent_instance;

  SafeguardReviews *reviews;
  SafeguardFacts *facts;
  GPtrArray *children;       /* of SafeguardIncidentRuling, one for each child; or NULL */
  SafeguardRowState *states; /* one per criterion */
  SafeguardStartedClocks clocks;
  SafeguardStartedClocks conditional; /* for criteria that may yet be met */
  SafeguardRecord *chronology;        /* the events that started the clocks */
  /* Whether the events have opened a clock for each duty, whatever the facts say. */
  gboolean awaits_notification, awaits_rapid_review;
};

struct _SafeguardIncidentRulingClass
{
  SafeguardRulingClass parent_class;
};

struct _SafeguardReview
{
  SafeguardProceeding parent_instance;
};

struct _SafeguardReviewClass
{
  SafeguardProceedingClass parent_class;
};

typedef struct _SafeguardLocalReview SafeguardLocalReview;

struct _SafeguardReviewRuling
{
  SafeguardProceedingRuling parent_instance;

  SafeguardRuling *view; /* the partners' decision on notifying, or NULL */

  /* NULL if the record has none of its events. */
  SafeguardLocalReview *local;
  /* The dates that people set for returns and immediate actions, or NULL. */
  GPtrArray *agreed_clocks;
};

struct _SafeguardReviewRulingClass
{
  SafeguardProceedingRulingClass parent_class;
};

/* Returns NULL with SAFEGUARD_ERROR_SECTION_ABSENT, or with an error in @log. */
SafeguardReviews *safeguard_reviews_compile (SafeguardLayers *layers,
                                             SafeguardVocabulary *vocabulary,
                                             SafeguardTimescales *timescales,
                                             SafeguardActors *actors,
                                             SafeguardIssueLog *log);
/* The same rules for the date of @layers. (transfer full) */
SafeguardReviews *safeguard_reviews_on (SafeguardReviews *self, SafeguardLayers *layers);
/* Reports criteria that can never be met, incidents that no criterion covers, and problems in the
 * review process. */
void safeguard_reviews_check (SafeguardReviews *self, SafeguardIssueLog *log);
/* Compares two policies' outcomes for incidents, and their review processes. */
void safeguard_reviews_diff (const SafeguardReviews *first,
                             const SafeguardReviews *second,
                             SafeguardDifferences *out);
const char *safeguard_reviews_name (SafeguardReviews *self, const char *id);

/* The id of the event of an incident that @said means. NULL with UNKNOWN_EVENT. (transfer full) */
char *safeguard_reviews_understand_event (SafeguardReviews *self, const char *said, GError **error);

/* Takes @facts. */
SafeguardIncidentRuling *safeguard_incident_ruling_new (SafeguardReviews *reviews,
                                                        SafeguardIncident *incident,
                                                        SafeguardFacts *facts,
                                                        SafeguardMoment at);
/* The same with no chronology or clocks. Use it only to read the facts and the criteria. */
SafeguardIncidentRuling *safeguard_incident_ruling_new_untimed (SafeguardReviews *reviews,
                                                                SafeguardIncident *incident,
                                                                SafeguardFacts *facts,
                                                                SafeguardMoment at);
void safeguard_incident_ruling_take_stance (SafeguardRuling *ruling, SafeguardStance *out);
void safeguard_incident_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out);
void safeguard_incident_ruling_write_notifications (SafeguardIncidentRuling *self,
                                                    SafeguardJson *builder);
/* NULL if no layer has the rule. */
SafeguardAdultRule *safeguard_adult_rule_compile (SafeguardLayers *layers,
                                                  SafeguardVocabulary *vocabulary,
                                                  SafeguardIssueLog *log);
void safeguard_adult_rule_free (SafeguardAdultRule *self);
/* Whether the person is known to be an adult, and the rule @id is only for children. With an @id of
 * NULL, it checks only the person. @self may be NULL. */
gboolean safeguard_adult_rule_excludes (const SafeguardAdultRule *self,
                                        const char *id,
                                        const SafeguardFacts *facts);
void safeguard_incident_ruling_ask_for_acts (SafeguardIncidentRuling *self, GPtrArray *out);
void safeguard_incident_act_free (SafeguardIncidentAct *self);
/* (transfer full): of SafeguardIncidentAct. */
GPtrArray *safeguard_incident_acts_compile (SafeguardLayers *layers,
                                            const SafeguardAdultRule *adults,
                                            SafeguardVocabulary *vocabulary,
                                            SafeguardIssueLog *log);
gboolean safeguard_incident_act_holds (const SafeguardIncidentAct *self,
                                       const SafeguardFacts *facts);
/* The action that makes someone else responsible for notifying, or NULL. */
const SafeguardIncidentAct *safeguard_incident_ruling_find_notifier (SafeguardIncidentRuling *self);
void safeguard_incident_ruling_add_acts (SafeguardIncidentRuling *self,
                                         gboolean routine,
                                         GPtrArray *out);
/* The question about another child's danger comes before those about notifying. */
void safeguard_incident_ruling_ask_of_danger (SafeguardIncidentRuling *self, GPtrArray *out);
/* Whether a child is in danger right now. */
SafeguardTruth safeguard_incident_ruling_get_danger (SafeguardIncidentRuling *self);
/* Fills in the summary with the packs' wording. */
void safeguard_incident_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
void safeguard_incident_ruling_write_acts (SafeguardIncidentRuling *self, SafeguardJson *builder);
/* Whether abuse and neglect are known to be absent. They are not ruled out if the question is
 * unanswered, or a sign contradicts the answer. */
gboolean safeguard_incident_ruling_is_harm_ruled_out (SafeguardIncidentRuling *self);
void safeguard_review_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
/* The acts that every review accepts, even if no pack lists them. */
const SafeguardCommonAct *safeguard_review_common_acts (guint *n_acts);
/* Adds any implied facts to @facts. One that was recorded as absent becomes unknown instead. */
void safeguard_reviews_add_shown (const SafeguardReviews *self, SafeguardFacts *facts);
/* Adds the missing returns, the steps that come before the due date of @binding, and whose rule
 * each is. @binding may be NULL. */
void safeguard_review_tell_steps (SafeguardProceedingRuling *self,
                                  SafeguardClock *binding,
                                  SafeguardSummaryParts *out);
/* Adds whatever must be done a set time before another duty. Returns its timescale if that now
 * leads the summary, otherwise NULL. (transfer full) */
SafeguardClock *safeguard_review_tell_counted_back (SafeguardProceedingRuling *self,
                                                    SafeguardSummaryParts *out);
/* Whether any criterion for notifying depends on @fact. */
gboolean safeguard_reviews_criteria_use (const SafeguardReviews *reviews, guint fact);
