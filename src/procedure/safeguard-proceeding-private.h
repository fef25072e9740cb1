/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-progress-private.h"
#include "safeguard-returns-private.h"
#include "safeguard-ruling-private.h"
#include "safeguard-started-clocks-private.h"

/* A module's record embeds this as its first member. */
struct _SafeguardProceeding
{
  SafeguardRecord parent_instance;

  SafeguardProcedure *procedure;
  char *id;
  char *kind;
  char **parties; /* ids of actors, or the names of others; ends in NULL */
  gboolean parties_known;
  gboolean parties_guessed;
  guint n_other_parties; /* those in a note that the policy has no id for */
};

struct _SafeguardProceedingClass
{
  SafeguardRecordClass parent_class;
};

/* Fills in a new record. @parties may be NULL: then nobody is named. FALSE with WRONG_VALUE for an
 * empty id or a party that is named twice, NOT_UTF8, or UNKNOWN_ACTOR. */
gboolean safeguard_proceeding_set_up (SafeguardProceeding *self,
                                      SafeguardProcedure *procedure,
                                      const char *id,
                                      const char *kind,
                                      const char *const *parties,
                                      GError **error);
/* Fails with OTHER_POLICY unless the record was made for these layers' rules. */
gboolean safeguard_proceeding_check_policy (SafeguardProceeding *self,
                                            SafeguardLayers *layers,
                                            GError **error);
/* For copy_as_known: everything but the events. */
void safeguard_proceeding_copy (SafeguardProceeding *self, SafeguardProceeding *from);

/* A module's result embeds this as its first member. */
struct _SafeguardProceedingRuling
{
  SafeguardRuling parent_instance;

  SafeguardProcedure *procedure;
  char *id;
  char *kind;
  char **party_ids;
  SafeguardParties parties; /* its ids are party_ids */
  SafeguardProgress *progress;
  SafeguardReturns *returns;
  SafeguardStartedClocks clocks;
};

struct _SafeguardProceedingRulingClass
{
  SafeguardRulingClass parent_class;

  /* The module whose differences can explain a changed result, such as "escalation". */
  const char *room;
  /* Add the module's own findings before and after the common ones. Either may be NULL. */
  void (*add_first) (SafeguardProceedingRuling *self, GPtrArray *out);
  void (*add_last) (SafeguardProceedingRuling *self, GPtrArray *out);
  /* Further members of the result. */
  void (*write_more) (SafeguardProceedingRuling *self, SafeguardJson *builder);
};

/* @procedure must match the one that the record was made for, but may use another calendar. If @at
 * has no day, every event counts. */
void safeguard_proceeding_ruling_set_up (SafeguardProceedingRuling *self,
                                         SafeguardProcedure *procedure,
                                         SafeguardProceeding *proceeding,
                                         SafeguardMoment at);
/* The date of the result, or otherwise of the last act, or otherwise of the editions. */
SafeguardDayNumber safeguard_proceeding_ruling_get_day (SafeguardProceedingRuling *self);
/* The base class's implementation. Each module supplies the kind. */
void safeguard_proceeding_ruling_take_stance (SafeguardRuling *ruling, SafeguardStance *out);
void safeguard_proceeding_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out);
/* The holders of the current stage. It is empty if there is no stage. (transfer container) */
const char **safeguard_proceeding_ruling_list_holders (SafeguardProceedingRuling *self,
                                                       const char **gap);
/* Adds the step that the stage asks for, which is due by its clock, or else @by, which may be NULL.
 * Returns that clock, borrowed; NULL if no day is set. */
SafeguardClock *safeguard_proceeding_ruling_add_stage (SafeguardProceedingRuling *self,
                                                       const char *by,
                                                       SafeguardSummaryParts *out);
/* Makes the earliest dated duty the headline. Returns FALSE if there is none. */
gboolean safeguard_proceeding_ruling_tell_day (SafeguardProceedingRuling *self,
                                               SafeguardSummaryParts *out);
/* The matter's earliest dated duty, which need not be the current stage's own. Borrowed, or
 * NULL. */
SafeguardClock *safeguard_proceeding_ruling_find_soonest (SafeguardProceedingRuling *self);
/* Summarises the stage and any other dated duties. @by, which may be NULL, is used if the stage has
 * no timescale. */
void safeguard_proceeding_ruling_tell_stage (SafeguardProceedingRuling *self,
                                             const char *by,
                                             SafeguardSummaryParts *out);
/* The open timescale of the current stage: a binding one if there is one, otherwise a suggested
 * one. Borrowed, or NULL. */
SafeguardClock *safeguard_proceeding_ruling_find_stage_clock (SafeguardProceedingRuling *self);

/* The current stage, or NULL. */
static inline const SafeguardStageRule *
safeguard_proceeding_ruling_peek_stage (const SafeguardProceedingRuling *self)
{
  return self->progress->stage != SAFEGUARD_NO_STAGE
             ? safeguard_procedure_get_stage (self->procedure, (guint)self->progress->stage)
             : NULL;
}
