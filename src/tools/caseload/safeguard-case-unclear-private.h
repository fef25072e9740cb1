/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-rows-private.h"

/* Referrals whose "no further action" answer cannot be read, and enquiries whose "conference not
 * required" answer cannot. It is not known whether an assessment or a conference is due. */

/* Notes @row if its answer in @frame could not be read. */
void safeguard_case_rows_note_unclear (SafeguardCaseRows *self,
                                       const SafeguardCaseRow *row,
                                       const SafeguardCaseFrame *frame);
/* Forgets those that another record answers. Call it after the last file. */
void safeguard_case_rows_settle_unclear (SafeguardCaseRows *self);
gboolean safeguard_case_rows_is_unclear (const SafeguardCaseRows *self,
                                         const SafeguardCaseRow *row);
