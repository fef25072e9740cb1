/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notices about events that were accepted, but have no effect. */
#include "safeguard-area-internal.h"

#include <string.h>

#include "safeguard-words-private.h"

void
safeguard_unused_events_add_type (SafeguardResult *result,
                                  const char *type,
                                  const SafeguardMoment *at,
                                  const char *reason)
{
  g_autofree char *date = safeguard_moment_to_text (at);
  g_autofree char *name = g_strdelimit (g_strdup (type), "-", ' ');

  safeguard_result_take_warning (
      result,
      g_strdup_printf ("The event '%s' on %s has no effect, because %s.", name, date, reason));
}

void
safeguard_unused_events_add (SafeguardResult *result, SafeguardEvent *event, const char *reason)
{
  safeguard_unused_events_add_type (result, safeguard_event_get_event_type (event),
                                    safeguard_event_peek_moment (event), reason);
}

void
safeguard_unused_events_add_again (SafeguardResult *result, SafeguardDayNumber day)
{
  g_autofree char *date = safeguard_day_number_to_text (day);

  safeguard_result_take_warning (
      result, g_strdup_printf ("The answer to '" SAFEGUARD_ASK_AGAIN "' dated %s has no effect, "
                               "because it follows no repeated report about the same child. If "
                               "something has happened, record what it was.",
                               date));
}

/* Text whose reading says that it is too long has a check, with its own warning. */
void
safeguard_unused_events_check_text (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = 0; result->kind->is_about_child && i < events->len; i++)
    SAFEGUARD_NODE_FOREACH (field, safeguard_event_peek_payload (events->pdata[i], NULL))
      if (field->kind == SAFEGUARD_NODE_SCALAR && strlen (field->text) > SAFEGUARD_WORDS_MAX_LENGTH
          && !g_str_has_prefix (field->key, "x-")
          && safeguard_text_reading_get (events->pdata[i], field->key) != SAFEGUARD_PROSE_TOO_LONG)
        {
          g_autofree char *date
              = safeguard_moment_to_text (safeguard_event_peek_moment (events->pdata[i]));

          safeguard_result_take_safety_warning (
              result,
              g_strdup_printf ("The text in the event '%s' on %s is too long, so it was not read. "
                               "Read it yourself, and call 999 if a child is in danger.",
                               safeguard_event_get_event_type (events->pdata[i]), date));
          break;
        }
}
