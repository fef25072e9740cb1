/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-timescales-private.h"
#include "safeguard-sign-advice-private.h"
#include "safeguard-signs-private.h"
#include "safeguard-table-private.h"

/* The duties towards a child in every area, whatever its levels. They come from the sections
 * `duties` and `harm`, starting with England's layer. Immutable. */
typedef struct _SafeguardDuties SafeguardDuties;

/* The duties that the code refers to: the highest, the lowest, and those that no condition alone
 * brings. */
#define SAFEGUARD_DUTY_PROTECTION "immediate-protection"
#define SAFEGUARD_DUTY_ENQUIRIES "section-47"
#define SAFEGUARD_DUTY_SUSPECTED_HARM "suspected-harm" /* a sign that is enough alone */
#define SAFEGUARD_DUTY_POSSIBLE_HARM "possible-harm"   /* a sign that nobody has considered */
#define SAFEGUARD_DUTY_CHILD_IN_NEED "section-17"
#define SAFEGUARD_DUTY_EARLY_HELP "early-help"
#define SAFEGUARD_DUTY_UNIVERSAL "universal"

/* Never returns NULL. It is empty if there is no `duties` section. Errors go in @log. */
SafeguardDuties *safeguard_duties_compile (SafeguardLayers *layers,
                                           SafeguardVocabulary *vocabulary,
                                           SafeguardTimescales *timescales,
                                           SafeguardIssueLog *log);
void safeguard_duties_free (SafeguardDuties *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDuties, safeguard_duties_free)

/* Converts @facts to the national vocabulary, leaving out those that have ended. The result is
 * called @in_law below. Returns NULL if no layer has facts. (transfer full) */
SafeguardFacts *safeguard_duties_project (const SafeguardDuties *self, const SafeguardFacts *facts);
/* The most serious duty that the known facts definitely bring, or NULL. @staying, unless NULL, gets
 * the duties that still apply alongside a more serious one. All are borrowed. */
SafeguardDuty *safeguard_duties_match (const SafeguardDuties *self,
                                       const SafeguardFacts *in_law,
                                       GSList **staying);
/* An empty list of duties. */
GListModel *safeguard_duties_peek_none (const SafeguardDuties *self);
/* Borrowed, or NULL. */
SafeguardDuty *safeguard_duties_find (const SafeguardDuties *self, const char *id);
/* The duty's rank, where 0 is the most serious. NULL ranks last. */
guint safeguard_duties_find_place (const SafeguardDuties *self, SafeguardDuty *duty);
/* Finds a duty by its id or everyday name. Borrowed, or NULL with SAFEGUARD_ERROR_WRONG_VALUE. */
SafeguardDuty *
safeguard_duties_understand (const SafeguardDuties *self, const char *said, GError **error);
/* The more serious duty. Either may be NULL. */
SafeguardDuty *
safeguard_duties_pick (const SafeguardDuties *self, SafeguardDuty *one, SafeguardDuty *other);
/* The response that @duty calls for, by its rank and its urgency. */
SafeguardAction safeguard_duties_get_action (const SafeguardDuties *self, SafeguardDuty *duty);
/* Whether the law places the duty on the council or the police: protection, section 47 or section
 * 17. */
gboolean safeguard_duties_is_statutory (const char *id);
/* Which facts ask about harm, and which are signs of it. Borrowed. */
const SafeguardSigns *safeguard_duties_peek_signs (const SafeguardDuties *self);
/* The packed case must use the vocabulary that the duties were compiled with. For @decided, see
 * safeguard_signs_judge(). */
SafeguardHarm safeguard_duties_get_harm (const SafeguardDuties *self,
                                         const guint64 *words,
                                         const guint64 *decided);
/* Whether the fact is a sign of harm, or brings a statutory duty by itself. */
gboolean safeguard_duties_is_grave (const SafeguardDuties *self, guint fact);
/* Whether the fact is a sign of harm, or is enough by itself for protection or enquiries. */
gboolean safeguard_duties_is_about_harm (const SafeguardDuties *self, guint fact);
/* Whether people volunteer this fact, so that it is asked only as a follow-up. */
gboolean safeguard_duties_is_told (const SafeguardDuties *self, const char *id);
/* The ids of the known facts that bring the duty, ending in NULL. It is empty if the duty has
 * another cause, such as an area's level. (transfer full) */
char **safeguard_duties_list_reasons (const SafeguardDuties *self,
                                      const SafeguardFacts *in_law,
                                      const SafeguardDuty *duty);
/* A SafeguardQuestion for each unknown fact on which the duty depends. */
void safeguard_duties_add_questions (const SafeguardDuties *self,
                                     const SafeguardFacts *in_law,
                                     GPtrArray *out);

/* Who a duty's wording is for. */
typedef enum
{
  SAFEGUARD_DUTY_VARIANT_GENERAL,  /* anyone who knows about the child */
  SAFEGUARD_DUTY_VARIANT_REFERRED, /* children's social care, after a contact */
} SafeguardDutyVariant;

/* Adds the signs' own advice to that of the main duty. See safeguard_sign_advice_give(). */
void safeguard_duties_advise (const SafeguardDuties *self,
                              const SafeguardFacts *in_law,
                              SafeguardFindClock find,
                              gpointer of,
                              const char *contact,
                              gboolean acts,
                              SafeguardSummaryParts *out);

/* The ids of the timescales in that advice. (transfer container) */
GPtrArray *safeguard_duties_list_clocks_beside (const SafeguardDuties *self,
                                                const SafeguardFacts *in_law);

/* A duty's wording. Any member may be NULL. */
typedef struct
{
  const char *headline; /* "Tell children's social care today" */
  const char *brief;    /* a short form, for lists */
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
/* Copies the duty with the wording in @texts. NULL texts, an unknown @urgency and NULL @steps keep
 * the originals. (transfer full) */
SafeguardDuty *safeguard_duty_new_reworded (SafeguardDuty *self,
                                            SafeguardUrgency urgency,
                                            const SafeguardDutyTexts *texts,
                                            GPtrArray *steps);
void safeguard_duty_take_citations (SafeguardDuty *self, GListModel *citations);
void safeguard_duty_take_clocks (SafeguardDuty *self, char **clocks);
/* Borrowed; ends in NULL, or is NULL. */
const char *const *safeguard_duty_peek_clocks (SafeguardDuty *self);
/* Whether it still applies alongside a more serious duty. */
gboolean safeguard_duty_stays (SafeguardDuty *self);
void safeguard_duty_set_stays (SafeguardDuty *self, gboolean stays);
/* Sets the wording for one audience. Takes @told, which is NULL for the usual wording. */
void
safeguard_duty_take_variant (SafeguardDuty *self, SafeguardDutyVariant how, SafeguardDuty *told);
/* The wording for one audience. Borrowed, or NULL. */
SafeguardDuty *safeguard_duty_peek_variant (SafeguardDuty *self, SafeguardDutyVariant how);
/* Adds a wording to use if the one-row table @when is met, and takes both. The most urgent match is
 * used, and the first wins a tie. */
void
safeguard_duty_take_case (SafeguardDuty *self, SafeguardDecisionTable *when, SafeguardDuty *told);
/* The duty with the wording that fits @known, which uses the national vocabulary. Borrowed. */
SafeguardDuty *safeguard_duty_choose_variant (SafeguardDuty *self,
                                              const SafeguardFacts *known,
                                              SafeguardDutyVariant how);
/* Only one wording is used, but several may fit. Replaces *@told, which the caller owns, with a
 * copy that also has the urgent steps of each wording of @duty that fits. @duty may be NULL. */
void safeguard_duty_keep_urgent_steps (SafeguardDuty **told,
                                       SafeguardDuty *duty,
                                       const SafeguardFacts *known,
                                       SafeguardDutyVariant how);
const SafeguardDutyTexts *safeguard_duty_peek_texts (SafeguardDuty *self);
SafeguardUrgency safeguard_duty_peek_urgency (SafeguardDuty *self);
/* The SafeguardDutyStep list, or NULL if the duty is its own only step. */
const GPtrArray *safeguard_duty_peek_steps (SafeguardDuty *self);
