/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fields-private.h"

/* Headings for a long list of choices. */

typedef struct
{
  char *id, *title;
  char *group;    /* a heading for several topics, or NULL */
  guint from, to; /* its choices, up to but not including @to */
} SafeguardChoiceTopic;

/* Makes a topic of the choices that were added since the last one. @group may be NULL. */
void safeguard_field_end_topic (SafeguardField *self,
                                const char *id,
                                const char *title,
                                const char *group);
/* An array of SafeguardChoiceTopic, or NULL if the field has no topics. */
const GArray *safeguard_field_get_topics (const SafeguardField *self);
