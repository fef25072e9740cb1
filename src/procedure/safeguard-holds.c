/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tracks when a process is put on hold, and when each hold is reviewed or ended. */
#include "safeguard-holds-private.h"

static void
free_hold (gpointer data)
{
  SafeguardProcessHold *hold = data;

  g_ptr_array_unref (hold->events);
  g_clear_object (&hold->ended);
  g_free (hold);
}

void
safeguard_holds_init (SafeguardHolds *self)
{
  self->all = g_ptr_array_new_with_free_func (free_hold);
  self->open = g_ptr_array_new ();
}

void
safeguard_holds_clear (SafeguardHolds *self)
{
  g_ptr_array_unref (self->open);
  g_ptr_array_unref (self->all);
}

/* A trial and an inquest can overlap, so each has its own hold. An event that names neither is
 * about every open hold. Repeating a hold counts as reviewing it. */
gboolean
safeguard_holds_apply (SafeguardHolds *self, const char *act, SafeguardEvent *event)
{
  gboolean begins = g_str_equal (act, SAFEGUARD_EVENT_PUT_ON_HOLD);
  gboolean ends = g_str_equal (act, SAFEGUARD_EVENT_HOLD_ENDED);
  gboolean is_found = FALSE;
  SafeguardProcessHold *hold;

  if (!begins && !ends && !g_str_equal (act, SAFEGUARD_EVENT_HOLD_REVIEWED))
    return TRUE;

  const char *waiting_for = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_WAITING_FOR);

  for (guint i = self->open->len; i-- > 0;)
    {
      hold = self->open->pdata[i];
      if (waiting_for != NULL && g_strcmp0 (waiting_for, hold->waiting_for) != 0)
        continue;
      is_found = TRUE;
      if (ends)
        {
          hold->ended = g_object_ref (event);
          g_ptr_array_remove_index (self->open, i);
        }
      else
        g_ptr_array_add (hold->events, g_object_ref (event));
    }
  if (is_found || !begins)
    return is_found;

  hold = g_new0 (SafeguardProcessHold, 1);
  hold->waiting_for = waiting_for;
  hold->events = g_ptr_array_new_with_free_func (g_object_unref);
  g_ptr_array_add (hold->events, g_object_ref (event));
  g_ptr_array_add (self->all, hold);
  g_ptr_array_add (self->open, hold);

  return TRUE;
}
