/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns about danger that is described in the free text of an event. */
#include "safeguard-text-danger-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-words-private.h"

gboolean
safeguard_text_describes_danger (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      if (one->said == SAFEGUARD_SAID_PRESENT
          && one->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER)
        return TRUE;
    }

  return FALSE;
}

/* The name of the first field of @event that describes danger, or NULL. */
static const char *
find_field (SafeguardEvent *event)
{
  static const char *const fields[] = {"challenge", "wanted", "response", "outcome", "summary",
                                       "comment",   "about",  "reason",   "what",    "action"};

  /* This event confirms the danger, and a later one ends it. */
  if (g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_IMMEDIATE_RISK))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      const char *text = safeguard_event_peek_particular (event, fields[i]);

      if (text != NULL && safeguard_text_describes_danger (text))
        return fields[i];
    }

  return NULL;
}

void
safeguard_text_danger_add_notice (const SafeguardContext *context, SafeguardSummaryParts *parts)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);

  if (parts->danger && !parts->provisional)
    return;
  for (guint i = events->len; i-- > 0;)
    {
      const char *field = find_field (events->pdata[i]);

      if (field == NULL)
        continue;

      g_autofree char *day
          = safeguard_day_number_to_text (safeguard_event_peek_moment (events->pdata[i])->day);

      g_ptr_array_insert (
          parts->notices, 0,
          g_strdup_printf ("An entry dated %s may describe immediate danger, in its '%s' field. "
                           "If a child is in danger now, call 999.",
                           day, field));
      return;
    }
}
