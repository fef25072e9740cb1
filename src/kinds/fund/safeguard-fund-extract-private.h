/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the rows of a bank or finance extract to a fund's record. */
#pragma once

#include "safeguard-mapped-private.h"

/* Adds each row that passes the checks that any other event gets. @record must not have been
 * shared. (transfer full) */
SafeguardFundImport *safeguard_fund_record_take_extract (SafeguardAreaRecord *record,
                                                         const SafeguardMappedExtract *extract,
                                                         GDateTime *recorded,
                                                         GError **error);
/* Returns the first date of @extract that has rules, and rejects any earlier rows, which probably
 * have a mistyped year. @begun is the date of the fund's first event, or 0. If neither gives a date
 * with rules, it returns the last date that it tried. */
SafeguardDayNumber safeguard_fund_extract_find_first_day (
    SafeguardMappedExtract *extract,
    SafeguardDayNumber begun,
    gboolean (*lacks_rules) (SafeguardDayNumber day, gpointer data),
    gpointer data);
