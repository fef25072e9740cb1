/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-funding-private.h"

/* A total that has been divided. Everything is borrowed. */
typedef struct
{
  const SafeguardFunding *funding; /* may be NULL if @is_proposed */
  const char *year;                /* may be NULL */
  gint64 pence;
  GListModel *shares;   /* of SafeguardShare; empty if none are recorded */
  gboolean is_proposed; /* the shares come from the request and not from the policy */
} SafeguardDivided;

/* (transfer full) */
SafeguardSummary *safeguard_divided_summarise (const SafeguardDivided *divided);
