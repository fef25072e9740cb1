/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-private.h"
#include "safeguard-json-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-moment-private.h"
#include "safeguard-summary-private.h"

/* The sealed base class of every module's result. Each subclass is final, keeps the packed facts
 * and the matches, and works out the rest on demand. */
struct _SafeguardRuling
{
  GObject parent_instance;

  SafeguardLayers *layers;
  SafeguardMoment at; /* its day is 0 if no time was given */
  char **places;      /* replaces the class's sections if only some of their rules count */
  char *by_newest;  /* set before it is shared: a warning that newer packs require more; or NULL */
  gboolean is_past; /* set before it is shared: a person asked about a date before today */
  SafeguardDayNumber assumed_day; /* that date, if they gave no time; otherwise 0 */
  GPtrArray *matched;    /* findings that say what the names of events were taken for; or NULL */
  SafeguardNotes *notes; /* settled; NULL if the record has no note */
  gboolean assumes;      /* the whole result assumes that the notes were read correctly */
  SafeguardFacts *confirmed; /* the facts before safeguard_ruling_assume_notes() added to them */
  SafeguardRuling *baseline; /* the result of those facts alone; NULL if there is none */
  gboolean keeps_confirmed_headline; /* if a note only adds later steps */

  /* These are set before it is shared. Each may be NULL. */
  char *left_out;          /* a notice about the due dates that a subject handle does not give */
  char *unreadable;        /* a notice about the events whose payloads could not be read */
  char *unreadable_danger; /* a warning that one of them may describe danger */
  SafeguardSummaryParts *checked_summary; /* a handle's, once a record has added to it */
  SafeguardClock *borrowed_clock; /* another part's. It is listed, but no advice depends on it */

  /* A result that combines others has their findings, questions and gaps as its own. */
  GPtrArray *parts;      /* of SafeguardRuling; NULL if it combines none */
  SafeguardRuling *lead; /* the part whose summary and notes it uses; borrowed; or NULL */

  /* Each list is NULL until it is needed. Threads that ask at once each make the same list and the
   * first is kept, so there is no lock. */
  GListModel *clocks;
  GListModel *own_findings; /* the module's, before the common findings */
  GListModel *findings;
  GListModel *questions;
  GListModel *gaps; /* decided or not */
  GListModel *undecided;
  GListModel *decided;
};

/* All that another module reads from a result that it takes as an argument, apart from the policy's
 * digest. */
typedef struct
{
  const char *subject; /* the id of its subject; borrowed */
  SafeguardAnswer answer;
  SafeguardMoment moment; /* its day is 0 if it has no date */
} SafeguardConclusion;

/* A result's outcome, for comparing it with another policy's. */
typedef struct _SafeguardStance SafeguardStance;

struct _SafeguardRulingClass
{
  GObjectClass parent_class;

  /* Each adds owned objects to @out, most important first, and may be NULL. The base class adds the
   * clocks' duties and breaches, missing layers and unverified rules. */
  void (*add_findings) (SafeguardRuling *self, GPtrArray *out);
  void (*add_clocks) (SafeguardRuling *self, GPtrArray *out);
  void (*add_questions) (SafeguardRuling *self, GPtrArray *out);
  void (*add_undecided) (SafeguardRuling *self, GPtrArray *out);
  /* The sections whose rules all affect the result, whether or not they are met, such as
   * "governance/risks". It ends in NULL. It is NULL if only the cited rules count. */
  const char *const *sections;
  /* Writes the module's own answer as one JSON object. */
  void (*write_result) (SafeguardRuling *self, SafeguardJson *builder);
  /* Fills in the summary. Anything that it leaves empty comes from the findings and clocks. May be
   * NULL. */
  void (*summarise) (SafeguardRuling *self, SafeguardSummaryParts *out);
  /* Unless the record has notes, summarise() reports any danger itself, and add_findings() adds at
   * least one finding but no caveats. So a summary seldom needs to make the findings. */
  gboolean has_own_summary;

  /* If this is set, it writes the whole summary instead. @out is not initialised. */
  gboolean (*write_summary) (SafeguardRuling *self, SafeguardSummaryParts *out);
  /* Fills in the subject and the answer, and the time if that differs from the result's. NULL if
   * the result has no yes or no answer. */
  void (*conclude) (SafeguardRuling *self, SafeguardConclusion *out);
  /* Such as "vote". Only results of the same kind can be compared. NULL if it cannot be
   * compared. */
  const char *kind;
  /* Fills in the empty @out for a comparison. Set it together with the kind. */
  void (*take_stance) (SafeguardRuling *self, SafeguardStance *out);
};

#define SAFEGUARD_RULING_CLASS(klass)                                                              \
  (G_TYPE_CHECK_CLASS_CAST ((klass), SAFEGUARD_TYPE_RULING, SafeguardRulingClass))
#define SAFEGUARD_RULING_GET_CLASS(self)                                                           \
  (G_TYPE_INSTANCE_GET_CLASS ((self), SAFEGUARD_TYPE_RULING, SafeguardRulingClass))

/* For a subclass's constructor. It takes a reference to @layers. */
void safeguard_ruling_set_up (SafeguardRuling *self, SafeguardLayers *layers, SafeguardMoment at);
gboolean safeguard_ruling_is_filled (gpointer ruling);
/* Adds its answer, steps and notices to @parts, which must be newly initialised. */
void safeguard_ruling_fill_summary (SafeguardRuling *self, SafeguardSummaryParts *parts);
/* Writes its own summary, without the questions. @parts is not initialised. */
void safeguard_ruling_write_summary (SafeguardRuling *self, SafeguardSummaryParts *parts);
/* Before @self is shared: replaces its clocks, and drops each list that was made from them. */
void safeguard_ruling_set_clocks (SafeguardRuling *self, GListModel *clocks);
/* Its clocks, without `borrowed_clock`. (transfer full) */
GListModel *safeguard_ruling_dup_own_clocks (SafeguardRuling *self);
/* FALSE if it gives no yes or no. */
gboolean safeguard_ruling_conclude (SafeguardRuling *self, SafeguardConclusion *out);
/* @with_days: each clock explains its date day by day. */
void safeguard_ruling_write (SafeguardRuling *self, SafeguardJson *builder, gboolean with_days);
/* Writes only the policy, the time, the summary, the breaches and any warning that the rules were
 * read long ago. */
void safeguard_ruling_write_first_screen (SafeguardRuling *self, SafeguardJson *builder);

/* Before the result is shared: records that the event called @said was taken for the event @id. */
void safeguard_ruling_match_event (SafeguardRuling *self, const char *said, const char *id);
/* Adds a finding for each such event. */
void safeguard_ruling_add_matched_events (SafeguardRuling *self, GPtrArray *out);
/* Says that @out is the advice as at @day, unless that is 0. */
void safeguard_summary_word_as_past (SafeguardSummaryParts *out, SafeguardDayNumber day);

/* --- results that depend on notes */

/* For a result that is worked out once, cautiously: settles the notes of @record, and adds what
 * they suggest to @facts. The findings and the summary then say that they are not confirmed. */
void
safeguard_ruling_assume_notes (SafeguardRuling *self, SafeguardCase *record, SafeguardFacts *facts);
/* Marks each of @findings that the @confirmed facts do not give as provisional, and adds the
 * confirmed duties and breaches that a suggestion has hidden. @confirmed may be NULL. */
void safeguard_findings_mark_unconfirmed (GPtrArray *findings, const GPtrArray *confirmed);
/* Rewords the summary of a result that assumes its notes. */
void safeguard_ruling_summarise_assumed (SafeguardRuling *self, SafeguardSummaryParts *out);
/* Adds the headline of the confirmed facts below a conditional one, if it has a date. */
void safeguard_summary_add_in_any_case (SafeguardSummaryParts *self,
                                        const char *headline,
                                        SafeguardUrgency urgency);
/* Writes the member "suggested", if the record has a note. */
void safeguard_ruling_write_suggestions (SafeguardRuling *self, SafeguardJson *builder);
/* Adds a question for each suggestion that is waiting to be checked, unless @out has one. */
void safeguard_ruling_ask_to_confirm (SafeguardRuling *self, GPtrArray *out);
/* Rewords a summary whose advice depends on @notes, so that it states no guess as a fact. @advice
 * follows "If so,"; NULL means the summary's own headline. */
void safeguard_summary_depend_on_notes (SafeguardSummaryParts *self,
                                        const SafeguardNotes *notes,
                                        const char *advice);
/* Words the headline of an emergency from what @notes say. It is conditional unless the danger
 * @is_certain. */
void safeguard_summary_word_emergency (SafeguardSummaryParts *self,
                                       const SafeguardNotes *notes,
                                       gboolean is_certain);
