/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-timescales-private.h"
#include "safeguard-sign-advice-private.h"
#include "safeguard-signs-private.h"
#include "safeguard-table-private.h"

/* What is owed to a child in any area, whatever its own levels are: sections `duties` and `harm` of
 * the layers, which England's layer brings. Immutable. */
typedef struct _SafeguardDuties SafeguardDuties;

/* The duties that the code knows by name: those that no condition alone brings, and the ends of the
 * scale. */
#define SAFEGUARD_DUTY_PROTECTION "immediate-protection"
#define SAFEGUARD_DUTY_ENQUIRIES "section-47"
#define SAFEGUARD_DUTY_SUSPECTED_HARM "suspected-harm" /* a sign that is reason by itself */
#define SAFEGUARD_DUTY_POSSIBLE_HARM "possible-harm"   /* a sign that nobody has weighed */
#define SAFEGUARD_DUTY_CHILD_IN_NEED "section-17"
#define SAFEGUARD_DUTY_EARLY_HELP "early-help"
#define SAFEGUARD_DUTY_UNIVERSAL "universal"

/* Never NULL; without a section `duties` it holds none. Duties that cannot be read are told in
 * @log.
 */
SafeguardDuties *safeguard_duties_compile (SafeguardLayers *layers,
                                           SafeguardVocabulary *vocabulary,
                                           SafeguardTimescales *timescales,
                                           SafeguardIssueLog *log);
void safeguard_duties_free (SafeguardDuties *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDuties, safeguard_duties_free)

/* The policy's @facts as the law means them, without what is over: what is called @in_law below.
 * (transfer full); NULL where no layer has facts. */
SafeguardFacts *safeguard_duties_project (const SafeguardDuties *self, const SafeguardFacts *facts);
/* The most serious duty that the known facts bring for certain; borrowed, or NULL. @staying, unless
 * NULL, gets those of all that they bring which stay owed beside a more serious one; borrowed too.
 */
SafeguardDuty *safeguard_duties_match (const SafeguardDuties *self,
                                       const SafeguardFacts *in_law,
                                       GSList **staying);
/* An empty list of duties. */
GListModel *safeguard_duties_peek_none (const SafeguardDuties *self);
/* Borrowed, or NULL. */
SafeguardDuty *safeguard_duties_find (const SafeguardDuties *self, const char *id);
/* Where the duty stands, from 0, the most serious first; behind them all for NULL. */
guint safeguard_duties_find_place (const SafeguardDuties *self, SafeguardDuty *duty);
/* By its id, or as people call it; borrowed, or NULL with SAFEGUARD_ERROR_WRONG_VALUE. */
SafeguardDuty *
safeguard_duties_understand (const SafeguardDuties *self, const char *said, GError **error);
/* The one that comes first, being the more serious; either may be NULL. */
SafeguardDuty *
safeguard_duties_pick (const SafeguardDuties *self, SafeguardDuty *one, SafeguardDuty *other);
/* The response that @duty calls for, by its rank and its urgency. */
SafeguardAction safeguard_duties_get_action (const SafeguardDuties *self, SafeguardDuty *duty);
/* Whether the law itself lays it on the authority or the police: protection, section 47,
 * section 17.
 */
gboolean safeguard_duties_is_statutory (const char *id);
/* Which facts ask about harm, and which are signs of it. Borrowed. */
const SafeguardSigns *safeguard_duties_peek_signs (const SafeguardDuties *self);
/* Of a packed case over the vocabulary that the duties were compiled with; @decided as for
 * safeguard_signs_judge(). */
SafeguardHarm safeguard_duties_get_harm (const SafeguardDuties *self,
                                         const guint64 *words,
                                         const guint64 *decided);
/* Whether the fact is a sign of harm, or brings a statutory duty by itself. */
gboolean safeguard_duties_is_grave (const SafeguardDuties *self, guint fact);
/* Whether the fact is a sign of harm, or is enough by itself for protection or enquiries. */
gboolean safeguard_duties_is_about_harm (const SafeguardDuties *self, guint fact);
/* Whether the fact is told by whoever knows of it, and asked about only after what leads to it. */
gboolean safeguard_duties_is_told (const SafeguardDuties *self, const char *id);
/* (transfer full): the ids of the known facts that bring the duty, ending in NULL; none if it rests
 * on something else, such as an area's level. */
char **safeguard_duties_list_reasons (const SafeguardDuties *self,
                                      const SafeguardFacts *in_law,
                                      const SafeguardDuty *duty);
/* A SafeguardQuestion for each unknown fact on which the duty depends. */
void safeguard_duties_add_questions (const SafeguardDuties *self,
                                     const SafeguardFacts *in_law,
                                     GPtrArray *out);

/* How a duty is told. */
typedef enum
{
  SAFEGUARD_TOLD_TO_ALL,        /* to whoever knows of the child */
  SAFEGUARD_TOLD_ONCE_REFERRED, /* to children's social care, which has the contact */
} SafeguardTold;

/* Adds what signs ask for beside whatever duty comes first; see safeguard_sign_advice_give(). */
void safeguard_duties_advise (const SafeguardDuties *self,
                              const SafeguardFacts *in_law,
                              SafeguardFindClock find,
                              gpointer of,
                              const char *contact,
                              gboolean acts,
                              SafeguardSummaryParts *out);

/* The ids of the time limits of what is asked for there; borrowed. (transfer container) */
GPtrArray *safeguard_duties_list_clocks_beside (const SafeguardDuties *self,
                                                const SafeguardFacts *in_law);

/* What a duty says; NULL stays unsaid. */
typedef struct
{
  const char *headline; /* "Tell children's social care today" */
  const char *brief;    /* the same for a line of a list */
  const char *act;
  const char *who;
  const char *by;
  const char *agreement;
  const char *family; /* what the family is told, or asked */
  const char *why;
  SafeguardTellFamily tell_family;
  SafeguardEmergencyService service;
} SafeguardDutyTexts;

/* The texts are copied; @steps, of SafeguardDutyStep, is referenced, and may be NULL. */
SafeguardDuty *safeguard_duty_new (const char *id,
                                   const char *name,
                                   SafeguardUrgency urgency,
                                   const SafeguardDutyTexts *texts,
                                   GPtrArray *steps);
/* The same duty in other words, where @texts has them; @urgency unknown and @steps NULL stay as
 * they are. (transfer full) */
SafeguardDuty *safeguard_duty_new_reworded (SafeguardDuty *self,
                                            SafeguardUrgency urgency,
                                            const SafeguardDutyTexts *texts,
                                            GPtrArray *steps);
void safeguard_duty_take_citations (SafeguardDuty *self, GListModel *citations);
void safeguard_duty_take_clocks (SafeguardDuty *self, char **clocks);
/* Borrowed; ends in NULL, or is NULL. */
const char *const *safeguard_duty_peek_clocks (SafeguardDuty *self);
/* Whether it stays owed beside a more serious one. */
gboolean safeguard_duty_stays (SafeguardDuty *self);
void safeguard_duty_set_stays (SafeguardDuty *self, gboolean stays);
/* How it is told in one way; takes @told, which may be NULL: as ever. */
void safeguard_duty_take_told (SafeguardDuty *self, SafeguardTold how, SafeguardDuty *told);
/* As told in one way; borrowed, or NULL. */
SafeguardDuty *safeguard_duty_peek_told (SafeguardDuty *self, SafeguardTold how);
/* How it is told where @when, of one row, is met; takes both. Of those that are the most urgent
 * counts, and then the first. */
void
safeguard_duty_take_case (SafeguardDuty *self, SafeguardDecisionTable *when, SafeguardDuty *told);
/* The duty in the words that fit what is @known, as the law means it. Borrowed. */
SafeguardDuty *
safeguard_duty_tell (SafeguardDuty *self, const SafeguardFacts *known, SafeguardTold how);
/* Only one wording is used, but several may fit. Replaces *@told, which the caller owns, with a
 * copy that also has the urgent steps of each wording of @duty that fits. @duty may be NULL. */
void safeguard_duty_keep_urgent_steps (SafeguardDuty **told,
                                       SafeguardDuty *duty,
                                       const SafeguardFacts *known,
                                       SafeguardTold how);
const SafeguardDutyTexts *safeguard_duty_peek_texts (SafeguardDuty *self);
SafeguardUrgency safeguard_duty_peek_urgency (SafeguardDuty *self);
/* Of SafeguardDutyStep; NULL: it has none but what it says itself. */
const GPtrArray *safeguard_duty_peek_steps (SafeguardDuty *self);
