/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-private.h"
#include "safeguard-explanation-private.h"
#include "safeguard-ruling-private.h"

/* One test of a set; a table of one row. */
typedef struct
{
  char *id;
  char *ask;
  SafeguardDecisionTable *table;
  gboolean is_advised; /* a "should", which does not decide the answer */
  GListModel *citations;
} SafeguardChecklistTest;

struct _SafeguardChecklist
{
  GObject parent_instance;

  SafeguardLayers *layers;
  SafeguardVocabulary *vocabulary;
  const SafeguardGaps *gaps;
  char *id;
  char *name;
  char *where; /* "governance/checklists/lay-member": where its gaps are declared */
  GListModel *citations;
  GPtrArray *tests; /* of SafeguardChecklistTest */
  char **posts;     /* whose holders must pass it; or NULL */
  /* All the tests in one row. Two may depend on the same fact, so together they can decide more
   * than separately. NULL if one has disputed readings, or is a "should". */
  SafeguardDecisionTable *together;
  SafeguardChecklist *whole; /* another date's checklist that owns the tests; or NULL */
};

struct _SafeguardCheck
{
  SafeguardCase parent_instance;

  SafeguardChecklist *checklist;
};

struct _SafeguardCheckClass
{
  SafeguardCaseClass parent_class;
};

/* Compiles the checklists in a section such as "governance.checklists", and reports errors in @log.
 * The format is {id: {name, tests: [{id, ask, when, readings, gap, cite}], cite}}. @where is the
 * section's name in gaps. Returns SafeguardChecklists. (transfer full) */
GPtrArray *safeguard_checklists_compile (SafeguardLayers *layers,
                                         const char *section,
                                         const char *where,
                                         SafeguardVocabulary *vocabulary,
                                         SafeguardIssueLog *log);
/* The same checklists on the date of @layers. (transfer full) */
GPtrArray *safeguard_checklists_on (const GPtrArray *checklists, SafeguardLayers *layers);
/* Borrowed. Fails with UNKNOWN_CHECKLIST, and suggests the nearest name. */
SafeguardChecklist *
safeguard_checklists_find (GPtrArray *checklists, const char *id, GError **error);

/* Reports tests that nobody can pass, alone or together, and tests that the others imply. */
void safeguard_checklist_check (const SafeguardChecklist *self, SafeguardIssueLog *log);

/* Takes @facts. */
SafeguardCheckRuling *safeguard_check_ruling_new (SafeguardChecklist *checklist,
                                                  SafeguardCase *check,
                                                  SafeguardFacts *facts,
                                                  SafeguardMoment at);

/* @needs: (transfer full), a list of SafeguardNeed. */
SafeguardCheckTest *safeguard_check_test_new (const SafeguardChecklistTest *test,
                                              SafeguardAnswer answer,
                                              GListModel *needs);
void safeguard_check_test_write (gpointer test, SafeguardJson *builder);
