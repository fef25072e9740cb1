/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-read-private.h"

/* What happened to a fund, read before it is known whose rules are to judge it. */
typedef struct _SafeguardFundEntries SafeguardFundEntries;

void safeguard_fund_entries_free (SafeguardFundEntries *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardFundEntries, safeguard_fund_entries_free)
/* Whether nothing happened before. */
gboolean safeguard_fund_entries_is_empty (const SafeguardFundEntries *self);
/* On which anything happened; 0 without one. */
SafeguardDayNumber safeguard_fund_entries_get_first_day (const SafeguardFundEntries *self,
                                                         SafeguardRequest *request);

/* The fund that the request holds, with the rules of @day or, if that is 0, of its first day.
 * (transfer full) */
SafeguardFund *safeguard_fund_read (SafeguardRequest *request,
                                    SafeguardDayNumber day,
                                    SafeguardFunding **funding,
                                    SafeguardPolicy **policy,
                                    GError **error);
/* What is on the record beside what is asked about: the next text beside the request, or its
 * "entries", of which there may be none. NULL with an error. (transfer full) */
SafeguardFundEntries *safeguard_fund_read_record (SafeguardRequest *request, GError **error);
/* As safeguard_fund_read(), of @entries, and with the rules of @day if nothing happened before. */
SafeguardFund *safeguard_fund_read_entries (SafeguardRequest *request,
                                            const SafeguardFundEntries *entries,
                                            SafeguardDayNumber day,
                                            SafeguardPolicy **policy,
                                            GError **error);
/* The policy by which a financial year is held: that of the arrangements which the year ends with,
 * or has come to at the moment that is asked for. Contributions are agreed for the year as a whole,
 * and a document that begins in it says what they are. NULL if the area has none of its own then,
 * or the request names a day. (transfer full) */
SafeguardPolicy *safeguard_fund_get_policy_of_year (SafeguardRequest *request,
                                                    SafeguardDayNumber first_day_of_year);
/* A fund's records can begin before the model does. If the model was asked for and @policy has no
 * fund, replaces it with the policy of a @later date (0 for the request's own) that has one. */
void safeguard_fund_try_model (SafeguardRequest *request,
                               SafeguardDayNumber later,
                               SafeguardPolicy **policy);
