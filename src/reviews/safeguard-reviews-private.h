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

/* One reason for a notification. Several can hold at once, and each brings its own recipients, so
 * each is a table of its own: no reason hides another. */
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

/* A fact of the criteria, and another that shows it: signs of neglect, and that neglect is
 * suspected. */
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

/* What is done at once after such an incident, whether or not it is notified. */
typedef struct
{
  char *id;
  char *done_event;                 /* the type of the event that says it has been done */
  SafeguardDecisionTable *when;     /* one row */
  SafeguardDecisionTable *unless;   /* one row, which has to be known; or NULL */
  const char **even_if;             /* facts that override @unless; or NULL */
  const SafeguardAdultRule *adults; /* or NULL */
  const char **asks;                /* facts to ask about if a "yes" would call for it; or NULL */
  gboolean is_routine;              /* it does not make the answer urgent */
  char *act;
  char *by;          /* in words */
  char *notifies;    /* who notifies in the place of this authority, or NULL */
  gboolean anywhere; /* it applies outside England too */
  GListModel *citations;
} SafeguardIncidentAct;

/* What stands under `reviews`; ends in NULL. */
extern const char *const *const safeguard_reviews_sections;
/* What gaps call the criteria; ends in NULL. */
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
  GHashTable *names;               /* id -> what people call it */
  GListModel *otherwise_citations; /* NULL: the documents do not say that there is nothing to do */
  GListModel *after_citations;     /* of the rule that a rapid review follows a notification */
  char *together;                  /* how the partners confer before it, or NULL */
  GListModel *together_citations;
  SafeguardProcedure *procedure; /* the life of a review; NULL: no layer has it */
  SafeguardReviews *whole;       /* whose rules these are, on another day; or NULL */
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
  SafeguardRowState *states; /* one a criterion */
  SafeguardStartedClocks clocks;
  SafeguardStartedClocks conditional; /* of criteria that may still turn out to be met */
  SafeguardRecord *chronology;        /* what they were started from */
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

  SafeguardRuling *view; /* of the partners, whether it is notified; NULL: none was given */

  /* NULL if the record has none of its events. */
  SafeguardLocalReview *local;
  /* The dates that people set for returns and immediate actions, or NULL. */
  GPtrArray *agreed_clocks;
};

struct _SafeguardReviewRulingClass
{
  SafeguardProceedingRulingClass parent_class;
};

/* NULL with SAFEGUARD_ERROR_SECTION_ABSENT, or with a complaint in @log. */
SafeguardReviews *safeguard_reviews_compile (SafeguardLayers *layers,
                                             SafeguardVocabulary *vocabulary,
                                             SafeguardTimescales *timescales,
                                             SafeguardActors *actors,
                                             SafeguardIssueLog *log);
/* The same on the day of @layers; (transfer full). */
SafeguardReviews *safeguard_reviews_on (SafeguardReviews *self, SafeguardLayers *layers);
/* What the criteria's analysis finds wrong: those that can never hold. */
void safeguard_reviews_check (SafeguardReviews *self, SafeguardIssueLog *log);
/* The incidents from which something else follows, and what differs in the life of a review. */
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
/* The act that leaves the notification to somebody else; NULL if it is this authority's own, or
 * nobody's. */
const SafeguardIncidentAct *safeguard_incident_ruling_find_notifier (SafeguardIncidentRuling *self);
void safeguard_incident_ruling_add_acts (SafeguardIncidentRuling *self,
                                         gboolean routine,
                                         GPtrArray *out);
/* Whether another child is in danger comes before what the notification hangs on. */
void safeguard_incident_ruling_ask_of_danger (SafeguardIncidentRuling *self, GPtrArray *out);
/* Whether a child is in danger right now. */
SafeguardTruth safeguard_incident_ruling_get_danger (SafeguardIncidentRuling *self);
/* Its first screen, in the words of the packs. */
void safeguard_incident_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
void safeguard_incident_ruling_write_acts (SafeguardIncidentRuling *self, SafeguardJson *builder);
/* Whether it is known that there is no abuse or neglect: what is unanswered, or contradicted by a
 * sign, is not ruled out. */
gboolean safeguard_incident_ruling_is_harm_ruled_out (SafeguardIncidentRuling *self);
void safeguard_review_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
/* What may happen in any review without a pack saying so. */
const SafeguardCommonAct *safeguard_review_common_acts (guint *n_acts);
/* Adds to @facts those that other facts show. */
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
