/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-composer-private.h"
#include "safeguard-next-budget-private.h"

/* Gives one of the result's tables the document's headings, and takes out its details. Each of the
 * @n pairs in @wording is the id of a column and the id of its heading. */
void safeguard_composer_reword_table (SafeguardComposer *self,
                                      SafeguardListing *table,
                                      const char *const (*wording)[2],
                                      guint n);

/* Sections of the fund's statement. */
void safeguard_composer_add_income (SafeguardComposer *self, const SafeguardOutlook *outlook);
void safeguard_composer_add_contributions (SafeguardComposer *self,
                                           const SafeguardOutlook *outlook);
/* Adds nothing if next year has no budget and no promise. */
void safeguard_composer_add_next_budget (SafeguardComposer *self,
                                         const SafeguardOutlook *outlook,
                                         const SafeguardNextBudget *next);
/* A sentence that compares the budget with the promises, or NULL unless both are recorded. */
const char *safeguard_composer_describe_gap (SafeguardComposer *self,
                                             const SafeguardNextBudget *next);
