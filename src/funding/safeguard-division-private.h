/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-funding-private.h"

/* How a sum is divided, as a pack or a request has it: {pence, flat, for-each, proportions, caps,
 * floors}. */
typedef struct _SafeguardDivision
{
  gint64 pence;      /* -1: no sum is named */
  GArray *rules;     /* of SafeguardShareRule */
  gboolean is_short; /* written as amounts, percentages and "the rest" */
} SafeguardDivision;

/* Reads each key from @year, which may be NULL, or otherwise from @node. With @funding, only its
 * contributors are allowed. Errors go in @log. */
SafeguardDivision *safeguard_division_read (const SafeguardNode *node,
                                            const SafeguardNode *year,
                                            const SafeguardFunding *funding,
                                            SafeguardIssueLog *log);
SafeguardDivision *safeguard_division_new (void);
/* Whether @node is written in the short form: {total: £240,000, health: 30%, police: the rest}. */
gboolean safeguard_division_is_short (const SafeguardNode *node);
/* Reads the short form. @total may be NULL. @funding may be NULL, and gains the contributors that
 * it accepts but does not list. */
SafeguardDivision *safeguard_division_read_short (const SafeguardNode *total,
                                                  const SafeguardNode *shares,
                                                  SafeguardFunding *funding,
                                                  SafeguardIssueLog *log);
/* Reads an amount such as "£240,000" into @pence. */
gboolean
safeguard_division_read_pounds (const SafeguardNode *node, SafeguardIssueLog *log, gint64 *pence);
/* "33.5%" gives 3350. Returns -1 if @text is not a percentage from 0 to 100. */
gint64 safeguard_percent_parse (const char *text);
/* Whether @node names any contributor. */
gboolean safeguard_division_has_short_shares (const SafeguardNode *node);
/* The rules of a short form, with the amounts that they give for a total of @pence. Their names
 * are borrowed. (transfer full) */
GArray *safeguard_division_apply_short (const SafeguardDivision *self, gint64 pence);
/* Fails with OUT_OF_RANGE if the shares of a short form cannot add up to @pence. @funding may be
 * NULL. */
gboolean safeguard_division_check_total (const SafeguardDivision *self,
                                         const SafeguardFunding *funding,
                                         gint64 pence,
                                         GError **error);
/* What to call the contributor @who in a sentence. @funding may be NULL. Borrowed. */
const char *safeguard_division_name_contributor (const SafeguardFunding *funding, const char *who);
void safeguard_division_free (SafeguardDivision *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDivision, safeguard_division_free)
/* A copy with the flat sums raised, in hundredths of a per cent. Returns NULL if they become too
 * large. */
SafeguardDivision *
safeguard_division_uplift (const SafeguardDivision *self, gint64 basis_points, GError **error);
/* The stated total, or otherwise the total of the flat sums. Returns -1 with MISSING_KEY if the
 * shares need a stated total, or with OUT_OF_RANGE if the sums are too large. */
gint64 safeguard_division_get_total (const SafeguardDivision *self, GError **error);
SafeguardShares *safeguard_division_make_shares (const SafeguardDivision *self, gint64 pence);

/* The documents' division for a financial year, or their general one. Borrowed, or NULL with
 * SECTION_ABSENT if they give none. */
const SafeguardDivision *
safeguard_funding_get_division (const SafeguardFunding *self, gint year, GError **error);
/* The same, but the result may have no rules or total. */
const SafeguardDivision *safeguard_funding_peek_division (const SafeguardFunding *self, gint year);
/* A sentence for each way in which @shares breaks the documents' rules. It is a list of
 * SafeguardShare that divides @pence in @year, where 0 means any year. (transfer full) */
char **safeguard_funding_list_ruled_out (const SafeguardFunding *self,
                                         gint year,
                                         gint64 pence,
                                         GListModel *shares);
/* The contributors that the division omits, ending in NULL. (transfer container) */
const char **safeguard_funding_list_without_share (const SafeguardFunding *self,
                                                   const SafeguardDivision *division);
/* The gaps in the documents' division. (transfer full) */
GListModel *safeguard_funding_get_share_gaps (const SafeguardFunding *self);
