/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Errors end up in logs and with helpdesks, so a message must not repeat a record's contents, such
 * as a name, an id or a date of birth. A word that is close to one of the policy's is shown,
 * because that helps to find a typo. Anything else becomes "…", and is identified by its
 * position. */
typedef enum
{
  SAFEGUARD_TELLS_SLIPS, /* in an error */
  SAFEGUARD_TELLS_WORDS, /* in an answer, whose reader has the record: plain words too */
} SafeguardTells;

/* Removes personal data from @message, which is about @node. *@path gets the node's path, unless
 * @path is NULL. The caller owns both. */
char *safeguard_discreet_message (const SafeguardNode *node,
                                  SafeguardError code,
                                  const char *nearest,
                                  const char *message,
                                  SafeguardTells tells,
                                  char **path);
/* Whether a node's key is safe to show in a path. */
gboolean safeguard_discreet_key (const SafeguardNode *node);
/* Whether a key could only be a word of a format, or of a policy. */
gboolean safeguard_is_plain_key (const char *key);
/* Whether a request's @key has settings for reading a record, rather than a record. */
gboolean safeguard_is_settings (const char *key);
