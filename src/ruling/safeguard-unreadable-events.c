/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-unreadable-events-private.h"

#include "safeguard-reading-switch-private.h"
#include "safeguard-text-private.h"
#include "safeguard-unreadable-payload-private.h"
#include "safeguard-words-prose-private.h"

#define MAX_NAMED 3

/* (transfer container) (nullable) */
static GPtrArray *
list_unreadable (const SafeguardRecord *input)
{
  GPtrArray *found = NULL;

  for (guint i = 0; i < input->events->len; i++)
    if (safeguard_event_has_unreadable_payload (input->events->pdata[i]))
      {
        found = found != NULL ? found : g_ptr_array_new ();
        g_ptr_array_add (found, input->events->pdata[i]);
      }

  return found;
}

/* The payload may have personal data, so this gives only the type and the date. (transfer full) */
static char *
name_event (SafeguardEvent *event)
{
  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_get_day_number (event));

  return g_strdup_printf ("'%.80s' on %s", safeguard_event_get_event_type (event), date);
}

gboolean
safeguard_event_may_describe_danger (SafeguardEvent *event)
{
  if (safeguard_event_get_payload (event) == NULL)
    return FALSE;

  g_autofree char *text = safeguard_event_recover_text (event);

  return safeguard_words_read_prose (text, SAFEGUARD_PROSE_FOR_DANGER) >= SAFEGUARD_PROSE_TOO_LONG;
}

void
safeguard_ruling_name_unreadable (gpointer ruling, gpointer input)
{
  g_autoptr (GPtrArray) events = list_unreadable (input);

  if (events == NULL)
    return;

  GString *notice = g_string_new ("This answer leaves out the details of ");

  for (guint i = 0; i < MIN (events->len, MAX_NAMED); i++)
    {
      g_autofree char *name = name_event (events->pdata[i]);

      g_string_append_printf (notice, "%s%s", i > 0 ? ", " : "", name);
    }
  if (events->len > MAX_NAMED)
    g_string_append_printf (notice, " and %u more", events->len - MAX_NAMED);
  g_string_append (notice, ", because they could not be read. Read them yourself. An event's "
                           "payload must be a whole JSON object.");
  safeguard_text_take (&SAFEGUARD_RULING (ruling)->unreadable, g_string_free (notice, FALSE));
}

void
safeguard_ruling_check_unreadable (gpointer ruling, gpointer input)
{
  SafeguardRuling *self = ruling;

  safeguard_ruling_name_unreadable (self, input);
  if (self->unreadable == NULL || !safeguard_layers_allow_reading (self->layers))
    return;

  g_autoptr (GPtrArray) events = list_unreadable (input);

  for (guint i = events->len; self->unreadable_danger == NULL && i-- > 0;)
    {
      if (!safeguard_event_may_describe_danger (events->pdata[i]))
        continue;

      g_autofree char *name = name_event (events->pdata[i]);

      self->unreadable_danger = g_strdup_printf (
          "The details of %s may describe immediate danger. If a child is in danger now, call 999.",
          name);
    }
}
