/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the advice to call 999 to a subject handle's error, if its input reports danger. */
#include "safeguard-record-danger-private.h"

#include "safeguard-error-parts-private.h"
#include "safeguard-unreadable-payload-private.h"

/* More than a whole form has. Each field needs an evaluation, and an error must be quick. */
#define MAX_FIELDS_READ 500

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

gboolean
safeguard_record_reject_event (SafeguardRecord *self, SafeguardEvent *event, GError **error)
{
  guint n_read = 0;

  if (error != NULL && safeguard_event_has_unreadable_payload (event))
    {
      g_autofree char *text = safeguard_event_recover_text (event);

      safeguard_record_fail (self, text, error);
    }
  SAFEGUARD_NODE_FOREACH (field, safeguard_event_peek_payload (event, NULL))
    {
      if (field->kind != SAFEGUARD_NODE_SCALAR)
        continue;

      int answer = safeguard_word_to_answer (field->text);

      /* A "yes" reports the fact that the field is named after. Any other text may be a note. */
      if (answer != 0)
        safeguard_record_fail (self, answer == 1 ? field->key : field->text, error);
      n_read++;
      if (n_read == MAX_FIELDS_READ)
        break;
    }

  return safeguard_record_fail (self, safeguard_event_get_event_type (event), error);
}
