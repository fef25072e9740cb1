/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-private.h"
#include "safeguard-ruling-private.h"
#include "safeguard-started-clocks-private.h"
#include "safeguard-whom-to-ring-private.h"

/* The highest of the professionals' judgements that still count. All zero if there is none. */
typedef struct
{
  SafeguardJudgement *judgement; /* borrowed */
  SafeguardDuty *duty;           /* borrowed */
  gboolean is_social_care;
  gboolean has_later_report;
  gboolean leads;               /* the facts bring no higher duty */
  gboolean raises;              /* and they bring a lower one, or none */
  gboolean is_with_social_care; /* so nobody needs to refer the child */
} SafeguardJudgementEffect;

struct _SafeguardLevelRuling
{
  SafeguardRuling parent_instance;

  SafeguardThresholds *thresholds;
  SafeguardFacts *facts;
  SafeguardFacts *in_law; /* see safeguard_duties_project() */
  SafeguardMatch *match;
  GListModel *judgements; /* NULL: none */
  SafeguardJudgementEffect judged;
  guint64 *decided; /* the signs that a decision ended, as a set of flags; or NULL */
  SafeguardStartedClocks clocks;
  SafeguardDayNumber reported; /* as in SafeguardConcernHistory */
  SafeguardReportDates of_signs, of_notes;
  SafeguardHarm harm;
  SafeguardDuty *duty;       /* worded for this case, or NULL if none is certain */
  GListModel *also_owed;     /* of SafeguardDuty: others that still apply */
  GSList *ended;             /* of SafeguardJudgement that ended all their signs, latest first */
  char **not_understood;     /* unrecognised input, as it is shown to users */
  SafeguardLevel *points_to; /* borrowed, or NULL if the facts suggest no level */
  gboolean held_back;        /* a low level is withheld until harm has been asked about */
  gboolean raised_by_level;  /* the area's level calls for more than the national rules do */
  const char *reporter;      /* as in SafeguardConcern */
  SafeguardAction action;    /* the response that the duty calls for */

  /* For a subject handle's answer from facts alone, or NULL. See SafeguardRulingClass. */
  gboolean (*write_summary) (SafeguardLevelRuling *self, SafeguardSummaryParts *out);

  /* Only a stored record knows these. */
  SafeguardLevel *suggested_level; /* or NULL */
  gboolean raised_by_suggestion;   /* it calls for more than the facts do */
  gboolean nothing_fits;           /* as in SafeguardConcernHistory */
  gboolean is_answered; /* a referral, an enquiry, a conference or a closure covers every report */
  gboolean is_judgement_overtaken; /* by a later referral, enquiry or conference */
  gboolean is_referred;            /* children's social care has the case open, or a referral */
  gboolean has_moved_on;           /* work on a later date has followed the last report */

  /* A concern with a note is assessed twice. This result uses only confirmed facts, and gives the
   * level and the harm. The cautious one also assumes what the note suggests, and gives the advice.
   */
  SafeguardLevelRuling *cautious; /* NULL if there is no note, or if this is the cautious one */
  const SafeguardNotes *assumed;  /* only in the cautious one; borrowed from the other */
};

struct _SafeguardLevelRulingClass
{
  SafeguardRulingClass parent_class;
};

/* Takes @facts. */
SafeguardLevelRuling *safeguard_level_ruling_new (SafeguardThresholds *thresholds,
                                                  SafeguardConcern *concern,
                                                  SafeguardFacts *facts,
                                                  SafeguardMoment at);
/* The result that gives the advice: the cautious one if there is one, otherwise @self. Borrowed. */
SafeguardLevelRuling *safeguard_level_ruling_peek_advice (SafeguardLevelRuling *self);
SafeguardAudience safeguard_level_ruling_get_audience (SafeguardLevelRuling *self);
/* The winning row. Borrowed, or NULL. */
const SafeguardLevelRow *safeguard_level_ruling_peek_row (SafeguardLevelRuling *self);
/* The row at that position, if it is met and has the winning level. Borrowed, or NULL. */
const SafeguardLevelRow *safeguard_level_ruling_peek_met (SafeguardLevelRuling *self,
                                                          guint position);
/* Who the reporter should call at the time of the result. (transfer full) */
SafeguardWhomToRing *safeguard_level_ruling_find_ring (SafeguardLevelRuling *self);
/* The route to children's social care, or to 999, whatever the level. */
const SafeguardRoute *safeguard_level_ruling_peek_front_door (SafeguardLevelRuling *self);
/* The level's own route once harm is ruled out, otherwise the front door. */
const SafeguardRoute *safeguard_level_ruling_peek_route (SafeguardLevelRuling *self);
/* Turns the record's dated signs into facts. */
void safeguard_level_ruling_add_dated_signs (SafeguardLevelRuling *self, SafeguardConcern *concern);
/* Works out the danger, harm and duty, and whether the table's level can be shown. */
void safeguard_level_ruling_judge_safety (SafeguardLevelRuling *self, SafeguardConcern *concern);
/* Whether a decision settled every sign that it names. */
gboolean safeguard_level_ruling_is_ended (SafeguardLevelRuling *self,
                                          SafeguardJudgement *judgement);
/* Whether harm, or anything else that brings a statutory duty, was reported after @judgement. */
gboolean safeguard_level_ruling_has_later_report (SafeguardLevelRuling *self,
                                                  SafeguardConcern *concern,
                                                  SafeguardJudgement *judgement);
/* Whether a decision ended the sign @fact. */
gboolean safeguard_level_ruling_is_decided (SafeguardLevelRuling *self, guint fact);
/* Whether the duty is low, so the questions about danger and harm must come first. */
gboolean safeguard_level_ruling_asks_before_low (SafeguardLevelRuling *self);
/* Whether the record has unrecognised input that could be a sign of harm. */
gboolean safeguard_level_ruling_is_unclear (SafeguardLevelRuling *self);
/* Whether danger and harm are both ruled out. */
gboolean safeguard_level_ruling_is_safe (SafeguardLevelRuling *self);
/* Whether an unanswered question about danger or harm must come before a low response. */
gboolean safeguard_level_ruling_is_open (SafeguardLevelRuling *self);
/* Whether there is a sign of harm, and it is not known yet whether the child is harmed. */
gboolean safeguard_level_ruling_asks_harm_first (SafeguardLevelRuling *self);
/* Adds the open questions about danger, then those about harm. */
void
safeguard_level_ruling_ask_of_safety (SafeguardLevelRuling *self, const char *from, GPtrArray *out);
/* The facts with the changes that are needed before that level could be shown. A low level needs
 * harm to be ruled out. Each change is added to @steps as a SafeguardTableChange.
 * (transfer full) */
SafeguardFacts *
safeguard_level_ruling_make_safe (SafeguardLevelRuling *self, int level, GArray *steps);
SafeguardExplained safeguard_level_ruling_explain (SafeguardLevelRuling *self);
void safeguard_level_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out);
void safeguard_level_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
/* A summary for a list. Only its danger, urgency and headline are meaningful. (transfer full) */
SafeguardSummary *safeguard_level_ruling_get_headline (SafeguardLevelRuling *self);
void safeguard_level_ruling_take_stance (SafeguardRuling *ruling, SafeguardStance *out);
/* The code of the finding that gives the level, or NULL if no level is shown. */
const char *safeguard_level_ruling_peek_level_code (SafeguardLevelRuling *self);
void safeguard_level_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder);
/* Writes only the members needed to show the result in one line, and to sort it. */
void safeguard_level_ruling_write_headline (SafeguardRuling *ruling, SafeguardJson *builder);
#define SAFEGUARD_NOTICE_STILL_WORRIED "still-worried"

/* Such as " on Mon 2 Mar 2026". It is empty if there are no dates. (transfer full) */
char *safeguard_report_dates_to_text (SafeguardReportDates dates);
/* "Reported: neglect", from the facts behind the duty; NULL if there are none. (transfer full) */
char *safeguard_level_ruling_name_known (SafeguardLevelRuling *self);

/* --- safeguard-level-judgements.c */

/* Sets `judged`, and the danger if that is what was decided. Adds additional duties to @staying. */
void safeguard_level_ruling_take_judgements (SafeguardLevelRuling *self,
                                             SafeguardConcern *concern,
                                             GSList **staying);
/* The higher of the judged duty and @of_facts, which may be NULL. */
SafeguardDuty *safeguard_level_ruling_raise_duty (SafeguardLevelRuling *self,
                                                  SafeguardDuty *of_facts);
/* Says that a judgement is the reason for the advice, or that the facts call for more. */
void safeguard_level_ruling_summarise_judgement (SafeguardLevelRuling *self,
                                                 SafeguardSummaryParts *out);

/* --- safeguard-level-unknowns.c */

/* Whether harm is suspected, but too little is known to say that the parents can be told. */
gboolean safeguard_level_ruling_lacks_kind_of_harm (SafeguardLevelRuling *self);
void safeguard_level_ruling_ask_what_could_raise (SafeguardLevelRuling *self,
                                                  const char *from,
                                                  GPtrArray *out);

/* --- safeguard-level-row.c */

/* The route of the level that the summary names, if the child needs no referral; or NULL. */
const SafeguardRoute *safeguard_level_ruling_peek_level_route (SafeguardLevelRuling *self);
/* The words that the row "level" starts with, such as "At least level 2: Additional Support".
 * (transfer full); NULL if it names no numbered level. */
char *safeguard_level_ruling_name_level (SafeguardLevelRuling *self);
/* The level for a display that cannot say "at least". It is NULL if the advice is a referral, the
 * facts reach only a lower level, and the area's level for a referral is not included. */
SafeguardLevel *safeguard_level_ruling_peek_brief_level (SafeguardLevelRuling *self);
/* The row "level" as a heading and the @detail under it. (transfer full); either may be NULL. */
char *safeguard_level_ruling_make_heading (SafeguardLevelRuling *self, char **detail);
/* "Level 3: Intensive Support". (transfer full) */
char *safeguard_level_ruling_name_one_level (SafeguardLevelRuling *self, SafeguardLevel *level);
/* Adds the row "level", and the line that says whose rule decided the advice. */
void safeguard_level_ruling_summarise_level (SafeguardLevelRuling *self,
                                             SafeguardSummaryParts *out);

/* --- safeguard-level-notes.c */

/* Raises the harm of the cautious result to what its notes hint at. Returns the least duty that the
 * hint calls for; borrowed, or NULL. */
SafeguardDuty *safeguard_level_ruling_take_hint (SafeguardLevelRuling *self);
/* Whether the notes leave a question about harm open, so that "no concerns" cannot be the answer.
 */
gboolean safeguard_level_ruling_has_doubts (SafeguardLevelRuling *self);
void safeguard_level_ruling_ask_about_notes (SafeguardLevelRuling *self, GPtrArray *out);
/* Rewords @out, which the cautious result filled in, to say what is not confirmed. */
void safeguard_level_ruling_summarise_notes (SafeguardLevelRuling *self,
                                             SafeguardSummaryParts *out);

/* --- safeguard-level-audience.c. @contact is how to reach children's social care. */

/* Fills in the lowest answer to a note: write it down and tell someone. If part of the record
 * @is_left_out, it may be a sign of harm, so this is for today. */
void safeguard_summary_advise_record (SafeguardSummaryParts *out,
                                      const SafeguardLayers *layers,
                                      const char *contact,
                                      gboolean is_left_out,
                                      gboolean has_no_lead);
/* Whether the reporter has no safeguarding lead to tell. */
gboolean safeguard_level_ruling_has_no_lead (SafeguardLevelRuling *self);
/* Whether harm was ruled out despite a sign, with no record of who decided. */
gboolean safeguard_level_ruling_lacks_decider (SafeguardLevelRuling *self);
/* Adds a second opinion today, for a serious note whose suggestions were rejected. */
void safeguard_summary_advise_second_opinion (SafeguardSummaryParts *out, gboolean has_no_lead);
/* Adds what the person who asks has to do. @duty is the id of the duty, or NULL. */
void safeguard_summary_address_audience (SafeguardSummaryParts *out,
                                         const SafeguardLayers *layers,
                                         const char *duty,
                                         const char *contact);

static inline gboolean
safeguard_level_ruling_has_duty (const SafeguardLevelRuling *self, const char *id)
{
  return self->duty != NULL && strcmp (safeguard_duty_get_id (self->duty), id) == 0;
}
