/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* The short form of a result, and the values in it that two results are compared by. */

typedef struct
{
  const char *id, *name, *state, *urgency;
  SafeguardMoment due;
  gboolean suggested;
  gboolean ignores_due;                /* when it is compared with a later item */
  const char *section, *subject, *who; /* or NULL */
} SafeguardBriefItem;

/* The strings are borrowed from the result or the node that was read. */
typedef struct
{
  const char *kind, *id, *status, *urgency, *level, *level_name, *duty, *duty_name;
  const char *suggested_level, *suggested_level_name, *tell_family, *library_version;
  gboolean danger;
  GArray *items; /* of SafeguardBriefItem */
} SafeguardBrief;

void safeguard_brief_init (SafeguardBrief *self, SafeguardResult *result);
/* Reads what safeguard_result_write_brief() wrote. Clear @self even if this fails. */
gboolean safeguard_brief_read (SafeguardBrief *self, const SafeguardNode *root, GError **error);
void safeguard_brief_clear (SafeguardBrief *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardBrief, safeguard_brief_clear)

void safeguard_result_write_brief (SafeguardResult *self, SafeguardJson *json);
/* Lists SafeguardResultChanges. Fails if @earlier is about another record. (transfer full) */
GListModel *
safeguard_result_compare (SafeguardResult *self, const SafeguardBrief *earlier, GError **error);
