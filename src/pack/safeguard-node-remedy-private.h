/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Like safeguard_node_complain(), for a problem that the usual remedy of @code would not fix.
 * @remedy must not repeat any input, because personal data is only removed from the message. */
void safeguard_node_complain_with_remedy (const SafeguardNode *node,
                                          SafeguardIssueLog *log,
                                          SafeguardError code,
                                          const char *remedy,
                                          const char *format,
                                          ...) G_GNUC_PRINTF (5, 6);

typedef struct
{
  SafeguardError code;
  const char *remedy;
  const char *nearest;
  gboolean at_key; /* the position is the key's, not the value's */
  gboolean is_warning;
} SafeguardComplaint;

/* The same with more choices. The usual severity of the code does not apply. */
void safeguard_node_complain_full (const SafeguardNode *node,
                                   SafeguardIssueLog *log,
                                   const SafeguardComplaint *complaint,
                                   const char *format,
                                   ...) G_GNUC_PRINTF (4, 5);
