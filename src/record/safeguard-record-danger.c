/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the advice to call 999 to a subject handle's error, if its input reports danger. */
#include "safeguard-record-private.h"

#include "safeguard-error-parts-private.h"

static void
read_new_events (SafeguardRecord *self, SafeguardRecordClass *klass)
{
  while (self->n_read_for_danger < self->events->len)
    {
      SafeguardEvent *event = self->events->pdata[self->n_read_for_danger++];
      const SafeguardMoment *when = safeguard_event_peek_moment (event);
      SafeguardAnswer danger = klass->read_danger (self, safeguard_event_get_event_type (event));

      /* A backdated ending does not end a later report. */
      if (self->danger_reported.day != 0
          && safeguard_moment_compare (when, &self->danger_reported) < 0)
        continue;
      if (danger == SAFEGUARD_ANSWER_YES)
        self->danger_reported = *when;
      else if (danger == SAFEGUARD_ANSWER_NO)
        self->danger_reported = SAFEGUARD_MOMENT_NONE;
    }
}

gboolean
safeguard_record_fail (gpointer record, const char *rejected, GError **error)
{
  SafeguardRecord *self = record;
  SafeguardRecordClass *klass
      = G_TYPE_INSTANCE_GET_CLASS (self, SAFEGUARD_TYPE_RECORD, SafeguardRecordClass);

  if (error == NULL || *error == NULL || klass->read_danger == NULL)
    return FALSE;

  SAFEGUARD_HOLD_RECORD (self);
  g_autofree char *text = rejected != NULL ? g_utf8_make_valid (rejected, -1) : NULL;

  read_new_events (self, klass);
  if (self->danger_reported.day != 0 || klass->read_danger (self, text) == SAFEGUARD_ANSWER_YES)
    safeguard_error_add_danger (*error);

  return FALSE;
}
