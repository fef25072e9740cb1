/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises the stored readings of an event's text, which the fund's rules ignore. */
#pragma once

#include "safeguard-event-private.h"

/* Whether @value is a `text-read` as the library writes it, which is an object of strings. */
static inline gboolean
safeguard_fund_ignores_text_read (const SafeguardNode *value)
{
  SAFEGUARD_NODE_FOREACH (reading, value)
    if (reading->kind != SAFEGUARD_NODE_SCALAR || !reading->quoted)
      return FALSE;

  return value->kind == SAFEGUARD_NODE_MAP;
}
