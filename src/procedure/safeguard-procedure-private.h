/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-actors-private.h"
#include "safeguard-explanation-private.h"
#include "safeguard-json-private.h"
#include "safeguard-timescales-private.h"

/* A compiled procedure: stages with timescales, and the acts that move a matter between them. A
 * matter's state depends only on its events. Immutable, reference counted and thread-safe. */
typedef struct _SafeguardProcedure SafeguardProcedure;

#define SAFEGUARD_NO_STAGE (-1)
#define SAFEGUARD_NO_ACT (-1)

/* Who is responsible for a stage, and between which dates. */
typedef struct
{
  char *id;
  char *or_id;              /* an alternative holder, or NULL */
  SafeguardDayNumber from;  /* 0: from the first */
  SafeguardDayNumber until; /* 0: without end */
  char *gap;                /* the gap about this term, or NULL */
} SafeguardHolderTerm;

typedef struct
{
  char *id;
  char *name;
  GArray *holders;                    /* of SafeguardHolderTerm */
  GArray *leads_to;                   /* of guint: positions of stages, the preferred first */
  GArray *clocks;                     /* of const char *: borrowed ids of timescales */
  SafeguardDecisionTable *when;       /* NULL: it may always be entered */
  SafeguardDecisionTable *first_when; /* a matter starts here if this is met; or NULL */
  gboolean optional;                  /* entered only by naming it */
  gboolean final;                     /* what is decided here ends the matter */
  char *gap;                          /* what the document leaves open about it, or NULL */
  GListModel *citations;
  const SafeguardNode *node; /* its "do" key has the stage's instruction */
} SafeguardStageRule;

/* An act's effect. */
typedef enum
{
  SAFEGUARD_ACT_PLAIN,
  SAFEGUARD_ACT_BEGINS,    /* enters the first stage that may be entered */
  SAFEGUARD_ACT_ESCALATES, /* moves on to the next stage, or to the one that it names */
  SAFEGUARD_ACT_RISK,      /* a child is at immediate risk */
  SAFEGUARD_ACT_RISK_ENDS,
  SAFEGUARD_ACT_CIRCUMSTANCE, /* something that conditions may ask about */
  SAFEGUARD_ACT_REMARK,       /* changes nothing: paused, resumed, redated */
  SAFEGUARD_ACT_REOPENS,      /* returns a closed matter to its last stage */
} SafeguardActRole;

typedef struct
{
  char *id;
  char *name;
  char **also;            /* other words for it; NULL: none */
  char *task;             /* the instruction after it, or NULL for the stage's */
  char **by;              /* who may do it; empty: anybody */
  GArray *after;          /* of guint: acts that come before */
  gboolean any;           /* one of them is enough */
  GArray *stages;         /* of guint: stages that offer it as a next step. Empty means all */
  GArray *in;             /* of guint: the stages that it belongs in; empty: any */
  GArray *expects;        /* of guint: acts that should have happened by then */
  GArray *implies;        /* of guint: acts that whoever does this one has done too */
  GArray *replaces;       /* of guint: earlier decisions that no longer apply after this one */
  GArray *replaces_until; /* of guint: acts after which it is too late for that */
  char **particulars;     /* its event's required fields */
  int enters;             /* the stage that it moves the matter into, or NO_STAGE */
  SafeguardDecisionTable *when;
  char *closes; /* the outcome with which the matter is closed, or NULL */
  gboolean reopens;
  gboolean repeats;
  gboolean provided;   /* FALSE for a common act that this procedure does not use */
  gboolean undeclared; /* only an event for one of the stages' timescales */
  SafeguardActRole role;
  GListModel *citations;
  const SafeguardNode *node; /* NULL: no pack says anything of it */
} SafeguardActRule;

/* An act that all of a module's procedures have, whatever the packs say. The first in a list starts
 * the procedure, and the others must follow it. */
typedef struct
{
  const char *id;
  const char *name;
  SafeguardActRole role;
  const char *closes;
  gboolean repeats;
  gboolean waits;   /* available only if a pack names it */
  const char *also; /* another word for it; NULL: none */
} SafeguardCommonAct;

typedef struct
{
  const char *section;     /* "escalation.ladders.between-partners" */
  const char *id;          /* "between-partners" */
  const char *const *keys; /* the section's allowed keys, ending in NULL */
  const SafeguardCommonAct *acts;
  guint n_acts;
  SafeguardActors *actors;
} SafeguardProcedureSource;

/* Never returns NULL. Errors go in @log. */
SafeguardProcedure *safeguard_procedure_compile (const SafeguardProcedureSource *source,
                                                 SafeguardLayers *layers,
                                                 SafeguardTimescales *timescales,
                                                 SafeguardIssueLog *log);
SafeguardProcedure *safeguard_procedure_ref (SafeguardProcedure *self);
void safeguard_procedure_unref (SafeguardProcedure *self);
/* The same procedure for the date of @layers. */
SafeguardProcedure *safeguard_procedure_on (SafeguardProcedure *self, SafeguardLayers *layers);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardProcedure, safeguard_procedure_unref)
/* Reports stages that are unreachable, circular or have no holder, timescales that cannot start,
 * acts that wait for each other, and impossible conditions. */
void safeguard_procedure_check (const SafeguardProcedure *self, SafeguardIssueLog *log);
/* Writes the members "stages" and "acts", leaving out unused acts. */
void safeguard_procedure_write (const SafeguardProcedure *self, SafeguardJson *builder);
/* As the member "actors"; @self may be NULL. */
void safeguard_actors_write (const SafeguardActors *self, SafeguardJson *builder);

const char *safeguard_procedure_get_id (const SafeguardProcedure *self);
const char *safeguard_procedure_get_name (const SafeguardProcedure *self);
GListModel *safeguard_procedure_get_citations (const SafeguardProcedure *self);
SafeguardLayers *safeguard_procedure_peek_layers (const SafeguardProcedure *self);
SafeguardTimescales *safeguard_procedure_peek_timescales (const SafeguardProcedure *self);
const SafeguardActors *safeguard_procedure_peek_actors (const SafeguardProcedure *self);
/* The path that gaps use for it, such as "escalation/ladders/between-partners". */
const char *safeguard_procedure_get_place (const SafeguardProcedure *self);
const SafeguardGaps *safeguard_procedure_peek_gaps (const SafeguardProcedure *self);
guint safeguard_procedure_get_n_stages (const SafeguardProcedure *self);
const SafeguardStageRule *safeguard_procedure_get_stage (const SafeguardProcedure *self, guint n);
guint safeguard_procedure_get_n_acts (const SafeguardProcedure *self);
const SafeguardActRule *safeguard_procedure_get_act (const SafeguardProcedure *self, guint n);
/* NO_ACT with UNKNOWN_EVENT, NO_STAGE with UNKNOWN_STAGE; both name the nearest. */
int safeguard_procedure_find_act (const SafeguardProcedure *self, const char *id, GError **error);
int safeguard_procedure_find_stage (const SafeguardProcedure *self, const char *id, GError **error);
/* The id of the only act with a name that contains every word of @said, or a word with the same
 * meaning. @said must include the act's verb. Only the acts in @among count, unless it is NULL.
 * Borrowed; NULL if there is no such act, or more than one. */
const char *safeguard_procedure_match_act (const SafeguardProcedure *self,
                                           const char *said,
                                           const char *const *among);
/* The id of the act to suggest for the unknown name @said, or NULL. @among is as above. @record has
 * the events so far, and may be NULL. */
const char *safeguard_procedure_suggest_act (const SafeguardProcedure *self,
                                             const char *said,
                                             const char *const *among,
                                             SafeguardRecord *record);
/* Sets the error for the unknown name @said, with that suggestion. */
void safeguard_procedure_reject_act (const SafeguardProcedure *self,
                                     const char *said,
                                     SafeguardRecord *record,
                                     GError **error);
/* Whether @said is the id of an act, or one of the names that the packs give it. */
gboolean safeguard_procedure_lists_act (const SafeguardProcedure *self, const char *said);
/* The same for everyday words, such as "rapid review done". */
int safeguard_procedure_understand_act (const SafeguardProcedure *self,
                                        const char *said,
                                        GError **error);
int safeguard_procedure_understand_stage (const SafeguardProcedure *self,
                                          const char *said,
                                          GError **error);

/* Appends to @chronology each act that @record implies by @until but lacks, if it can start a
 * timescale. */
void safeguard_procedure_append_implied (const SafeguardProcedure *self,
                                         SafeguardRecord *record,
                                         SafeguardRecord *chronology,
                                         gint64 until);

/* A text that the pack gives, with its source; @says is NULL where no pack gives one. */
typedef struct
{
  char *name;
  char *says;
  GListModel *citations;
} SafeguardStatement;

/* The document that has the stages, if it is not included. Otherwise its name is NULL. */
const SafeguardStatement *safeguard_procedure_get_reference (const SafeguardProcedure *self);
const SafeguardStatement *safeguard_procedure_get_whistleblowing (const SafeguardProcedure *self);
const SafeguardStatement *safeguard_procedure_get_emergency (const SafeguardProcedure *self);
/* Adds the findings about danger, which come first because a child must not wait for a procedure.
 * @facts, which may be NULL, are the evidence. Without @procedure, there is no local route to
 * name. */
void safeguard_procedure_add_danger (const SafeguardProcedure *procedure,
                                     const char *const *facts,
                                     GPtrArray *out);

/* Whether the stage is only a suggestion of the model arrangements. */
gboolean safeguard_stage_rule_is_suggested (const SafeguardStageRule *self);
/* Whether the whole process is such a suggestion. */
gboolean safeguard_procedure_is_suggested (const SafeguardProcedure *self);

/* The ids of a stage's holders on a date, ending in NULL. @gap gets the gap of any undecided term,
 * or NULL. (transfer container) */
const char **safeguard_stage_rule_list_holders (const SafeguardStageRule *self,
                                                SafeguardDayNumber day,
                                                const char **gap);

/* The same as people call them, "the Leader or the Chief Executive, and the Chief Constable".
 * (transfer full) */
char *safeguard_stage_rule_name_holders (const SafeguardStageRule *self,
                                         const SafeguardActors *actors,
                                         SafeguardDayNumber day);

/* The parties, in the form that conditions use. */
typedef struct
{
  gboolean known;         /* FALSE: nobody is named, so how many there are is unknown */
  const char *const *ids; /* borrowed; ends in NULL */
  guint n;                /* includes any that have no id */
  guint n_partners;
  gboolean is_guessed; /* they come from a note, so conditions treat them as unknown */
} SafeguardParties;

/* Evaluates a condition, given how often each act has happened in @counts. A NULL condition is met.
 * NULL @counts means that nothing has happened. */
SafeguardRowState safeguard_procedure_judge (const SafeguardProcedure *self,
                                             const SafeguardDecisionTable *when,
                                             const guint *counts,
                                             const SafeguardParties *parties);
/* Counts the parties in @ids, which ends in NULL. @known means that the list is complete. */
void safeguard_parties_count (SafeguardParties *self,
                              const SafeguardActors *actors,
                              const char *const *ids,
                              gboolean known);
/* A condition over the acts and the parties; NULL if @node is, or has an error. */
SafeguardDecisionTable *safeguard_procedure_read_when (const SafeguardProcedure *self,
                                                       const char *id,
                                                       const SafeguardNode *node,
                                                       SafeguardIssueLog *log);
/* The facts that conditions of a procedure with these acts may name. */
SafeguardVocabulary *safeguard_procedure_make_vocabulary (const GPtrArray *acts,
                                                          const SafeguardActors *actors);
/* Whether @actor is responsible for any stage. */
gboolean safeguard_procedure_has_holder (const SafeguardProcedure *procedure, const char *actor);
/* The act that an event's @type means, or NULL. */
const SafeguardActRule *safeguard_procedure_peek_meant_act (const SafeguardProcedure *self,
                                                            const char *type);
