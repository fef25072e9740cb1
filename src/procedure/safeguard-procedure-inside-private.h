/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-index-private.h"
#include "safeguard-names-private.h"
#include "safeguard-procedure-private.h"

/* A longer name that matches no act is not remembered. */
#define SAFEGUARD_MAX_NAME_KEPT 80

struct _SafeguardProcedure
{
  gatomicrefcount ref_count;
  char *id;
  char *name;
  char *place; /* its path for gaps, such as "escalation/ladders/between-partners" */
  GListModel *citations;
  SafeguardLayers *layers;
  SafeguardTimescales *timescales;
  SafeguardActors *actors;
  const SafeguardGaps *gaps;
  SafeguardVocabulary *vocabulary;
  GPtrArray *stages;       /* of SafeguardStageRule */
  GPtrArray *acts;         /* of SafeguardActRule */
  GPtrArray *typed_events; /* of SafeguardTypedEvent */
  SafeguardIndex *act_by_id;
  SafeguardIndex *stage_by_id;
  GPtrArray *act_ids;        /* borrowed; ends in NULL */
  GPtrArray *stage_ids;      /* likewise */
  SafeguardNames *act_names; /* what records call acts and stages */
  /* The same without `at-risk` and the model's acts, which must not make a stored name unclear. */
  SafeguardNames *main_act_names;
  SafeguardUnderstood *matched_acts; /* the act that each name in a record was taken for */
  SafeguardUnderstood *listed_acts;  /* the act that lists each of those names */
  SafeguardNames *stage_names;
  int *only_starts; /* atomic, for each act: see safeguard-procedure-implied.c */
  SafeguardStatement reference;
  SafeguardStatement whistleblowing;
  SafeguardStatement emergency;
  SafeguardProcedure
      *whole; /* the owner of the shared stages and acts, for another date; or NULL */
};

SafeguardProcedure *safeguard_procedure_new (const char *id);
void safeguard_procedure_take_stage (SafeguardProcedure *self, SafeguardStageRule *stage);
void safeguard_procedure_take_act (SafeguardProcedure *self, SafeguardActRule *act);
SafeguardStageRule *safeguard_stage_rule_new (const char *id);
SafeguardActRule *safeguard_act_rule_new (const char *id);
/* Lets records use the names of acts and stages. Call it after reading them. */
void safeguard_procedure_add_names (SafeguardProcedure *self,
                                    const SafeguardProcedureSource *source);
/* Adds the events that the timescales under @stages use but that are not acts. Call it before
 * reading conditions. */
void
safeguard_procedure_name_events (SafeguardProcedure *self, const char *section, GArray *stages);
/* Reads what the packs say of the acts and stages, once all their names are known. */
void
safeguard_procedure_read_stages (SafeguardProcedure *self, GArray *rules, SafeguardIssueLog *log);
void
safeguard_procedure_read_acts (SafeguardProcedure *self, GArray *rules, SafeguardIssueLog *log);
/* Whether @rule, or a timescale that it replaces, names @stage as its `stage`. */
gboolean safeguard_procedure_is_step_of (const SafeguardTimescaleRule *rule, const char *stage);

/* Whether taking @said for the act @id would claim that someone was informed, although @said lacks
 * the verb, or would reverse its meaning. Other partial names, such as "final decision", are in
 * stored records and are safe. */
gboolean safeguard_procedure_is_unsafe_match (const SafeguardProcedure *self,
                                              const char *said,
                                              const char *id);
