/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-private.h"

/* What follows the subject of a total that may be published without the sheets' rows. */
#define SAFEGUARD_WITHOUT_ROWS " without its rows"

/* The start of a total's line, such as "money spent in 2025-26". (transfer full) */
char *safeguard_finance_total_name (SafeguardFundPart part, guint year);
/* NULL if there is none. */
SafeguardFinanceTotal *
safeguard_finance_totals_find (const GArray *totals, SafeguardFundPart part, guint year);

/* Reads the line "money @subject = @value" as a total. Returns what is wrong with it, or NULL. */
const char *safeguard_office_read_finance_total (SafeguardOffice *self,
                                                 SafeguardCellPlace at,
                                                 const char *subject,
                                                 const char *value);
/* Leaves one total for each year and part. Call it after every mapping has been read. */
void safeguard_office_merge_finance_totals (SafeguardOffice *self);

/* Lets finance's totals for @parts in @year end @question. Call it each time that the question is
 * asked, because several rows can share it. */
void safeguard_question_add_parts (SafeguardYearQuestion *question,
                                   SafeguardFundParts parts,
                                   guint year);
/* The same, for the year of a row. */
void safeguard_question_add_row (SafeguardYearQuestion *question,
                                 SafeguardFundParts parts,
                                 const SafeguardOfficeLine *line);
