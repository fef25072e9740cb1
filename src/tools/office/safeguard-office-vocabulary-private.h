/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

typedef enum
{
  SAFEGUARD_LABEL_PROSE, /* is published only if it is approved */
  SAFEGUARD_LABEL_OWN,   /* libsafeguard wrote it */
  SAFEGUARD_LABEL_AGENCY,
  SAFEGUARD_LABEL_GROUP,
  SAFEGUARD_LABEL_TOPIC,
  SAFEGUARD_LABEL_PURPOSE,
  SAFEGUARD_LABEL_SOURCE,
  SAFEGUARD_LABEL_METHOD,
  SAFEGUARD_LABEL_CATEGORY, /* of children: a team, a need or an ethnic group */
} SafeguardLabelKind;

/* Whether @text consists only of terms that lists/labels.txt has for @kind. */
gboolean safeguard_vocabulary_covers (SafeguardLabelKind kind, const char *text);
