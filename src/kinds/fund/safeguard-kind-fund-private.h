/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call for a fund's record. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-mapped-private.h"

/* --- safeguard-kind-fund.c */

/* The policies of a date, the start and end of its financial year, and the first event. */
#define SAFEGUARD_FUND_N_POLICIES 4

/* The one at @position, or NULL if it has no fund. (transfer full) */
SafeguardPolicy *safeguard_fund_get_policy (const SafeguardContext *context,
                                            SafeguardDayNumber day,
                                            guint position,
                                            SafeguardDayNumber first_day);
/* Posts the events under the first candidate that they fit, unless another lists more of their
 * headings. @chosen and @choice may both be NULL. (transfer full) */
SafeguardFund *safeguard_fund_post (const SafeguardContext *context,
                                    SafeguardPolicy **chosen,
                                    guint *choice,
                                    GError **error);

/* The fields of @type. Financial years are offered around @day. (transfer full) */
SafeguardFields *safeguard_fund_fields_new (const SafeguardFunding *funding,
                                            SafeguardFundType type,
                                            SafeguardDayNumber day);

/* --- safeguard-fund-extract.c */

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
