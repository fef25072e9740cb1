/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Sets the `x-` members that a team's list reads from a record of mapped tables. */
#include "safeguard-night-internal.h"

/* Returns NULL if @text is. (transfer full) */
static char *
quote (const char *text)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_json_put_text (json, text);

  return text != NULL ? safeguard_json_to_text (json) : NULL;
}

typedef struct
{
  SafeguardAreaRecord *record;
  gboolean is_changed;
  GError *error;
} Members;

/* @value is JSON, or NULL to remove the member. Returns TRUE if that changes it. */
static gboolean
set_json (Members *self, const char *name, const char *value)
{
  g_autofree char *old = safeguard_area_record_find_extra (self->record, name);

  if (self->error != NULL || g_strcmp0 (old, value) == 0)
    return FALSE;
  self->is_changed = TRUE;

  return safeguard_area_record_set_extra (self->record, name, value, &self->error);
}

static gboolean
set_text (Members *self, const char *name, const char *text)
{
  g_autofree char *value = quote (text);

  return set_json (self, name, value);
}

/* Only a row that the record once had can seem to be lost. (transfer full) */
static char *
list_settled (const SafeguardSourceRecord *given, const SafeguardFeedLog *before)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  guint n = 0;

  safeguard_json_begin_array (json);
  for (guint i = 0; given->settled != NULL && i < given->settled->len; i++)
    if (g_hash_table_contains (before->by_id, given->settled->pdata[i]))
      {
        safeguard_json_put_text (json, given->settled->pdata[i]);
        n++;
      }
  safeguard_json_end_array (json);

  return n > 0 ? safeguard_json_to_text (json) : NULL;
}

/* A blank is not a move. But a new case is not the old team's work. */
static gboolean
keeps_team (const SafeguardSourceRecord *given, const SafeguardFeedLog *before)
{
  if (given->team != NULL)
    return FALSE;
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, before)
  {
    if (safeguard_event_get_day_number (row->version) >= given->team_from)
      return TRUE;
  }

  return FALSE;
}

static void
set_holder (Members *self,
            const SafeguardNight *night,
            const SafeguardPlannedRecord *planned,
            const SafeguardSourceRecord *given,
            const SafeguardFeedLog *before)
{
  g_autofree char *old_team = safeguard_area_record_find_extra (self->record, "x-team");
  g_autofree char *seen
      = given->last_seen != 0 ? safeguard_day_number_to_iso (given->last_seen) : NULL;

  set_text (self, "x-last-seen", seen);
  set_text (self, "x-worker", given->worker);
  set_text (self, "x-shown-id", given->shown_id);
  set_json (self, "x-also-with", given->also_with);
  set_json (self, "x-may-be-due", given->may_be_due);
  if (keeps_team (given, before) || !set_text (self, "x-team", given->team) || planned->is_new)
    return;

  g_autofree char *since = safeguard_moment_to_iso (&night->now);

  set_text (self, "x-team-since", since);
  set_json (self, "x-team-before", old_team);
}

gboolean
safeguard_night_set_members (const SafeguardNight *self,
                             const SafeguardPlannedRecord *planned,
                             SafeguardAreaRecord *record,
                             const SafeguardFeedLog *before,
                             gboolean *is_changed,
                             GError **error)
{
  const SafeguardSourceRecord *given = g_hash_table_lookup (self->source.by_id, planned->id);
  g_autofree char *settled = given != NULL ? list_settled (given, before) : NULL;
  Members members = {record};

  /* A deleted child keeps the team that had the work. */
  if (given != NULL)
    set_holder (&members, self, planned, given, before);
  set_json (&members, "x-settled", settled);
  set_text (&members, "x-merged-into", planned->merged_into);
  *is_changed |= members.is_changed;
  if (members.error != NULL)
    g_propagate_error (error, members.error);

  return members.error == NULL;
}
