/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-finance-totals-private.h"

/* What a cell's text no longer shows once it has been trimmed. @column counts from 0. */
typedef enum
{
  SAFEGUARD_TRAIT_UNREADABLE,
  SAFEGUARD_TRAIT_INDENT,
} SafeguardOfficeTrait;

void safeguard_office_set_trait (SafeguardOffice *self,
                                 const SafeguardOfficeSheet *sheet,
                                 guint row,
                                 guint column,
                                 SafeguardOfficeTrait trait,
                                 guint value);
guint safeguard_office_get_trait (SafeguardOffice *self,
                                  const SafeguardOfficeSheet *sheet,
                                  guint row,
                                  guint column,
                                  SafeguardOfficeTrait trait);

/* Whether @text is an empty cell of an .xls file, where a formula looks the same. */
gboolean safeguard_office_may_be_formula (const SafeguardOfficeSheet *sheet, const char *text);
/* For a cell that gave no amount: whether it may have one. @may_be_empty is TRUE if an empty cell
 * is expected here, as under "Money in" beside a payment. */
gboolean safeguard_office_hides_amount (SafeguardOffice *self,
                                        const SafeguardOfficeSheet *sheet,
                                        const SafeguardOfficeRow *row,
                                        guint column,
                                        gboolean may_be_empty);
/* Whether @column has money that was received or spent. */
gboolean safeguard_office_has_actuals (const SafeguardOfficeColumn *column);

/* Reports a cell that cannot be read, which makes the tables that use it provisional. @may_hide is
 * TRUE if the cell could make something overdue. */
void safeguard_office_report_lost_cell (SafeguardOffice *self,
                                        SafeguardCellPlace at,
                                        gboolean may_hide,
                                        const char *says);

typedef struct
{
  const SafeguardOfficeRow *row;
  const SafeguardOfficeColumn *column;
  SafeguardFundParts parts; /* that its amount could change */
} SafeguardUnreadableCell;

/* Makes the fund provisional if there are any @cells, which are SafeguardUnreadableCell. */
void safeguard_office_ask_unreadable (SafeguardOffice *self,
                                      SafeguardOfficeTable *table,
                                      const GArray *cells);
/* Asks a question that keeps the fund out of the public report until it is answered. Returns it, as
 * safeguard_office_ask() does. */
SafeguardYearQuestion *safeguard_office_ask_about_money (SafeguardOffice *self,
                                                         SafeguardCellPlace at,
                                                         const char *asks,
                                                         const GPtrArray *answers);
