/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A course's record is for one session, so the year would not count a second. */
#include "safeguard-kind-process-private.h"

static gboolean
gives_attendance (const SafeguardTypedEvent *type)
{
  for (guint i = 0; type != NULL && i < type->n_fields; i++)
    if (type->fields[i].use == SAFEGUARD_USE_COURSE_ATTENDED)
      return TRUE;

  return FALSE;
}

static gboolean
is_same_session (const SafeguardTypedEvent *type, SafeguardEvent *one, SafeguardEvent *other)
{
  for (guint i = 0; i < type->n_fields; i++)
    if (g_strcmp0 (safeguard_event_peek_particular (one, type->fields[i].id),
                   safeguard_event_peek_particular (other, type->fields[i].id))
        != 0)
      return FALSE;

  return safeguard_moment_compare (safeguard_event_peek_moment (one),
                                   safeguard_event_peek_moment (other))
         == 0;
}

SafeguardEvent *
safeguard_course_find_other_session (SafeguardHistory *history,
                                     const SafeguardTypedEvent *type,
                                     SafeguardEvent *event)
{
  const GPtrArray *events = gives_attendance (type) ? safeguard_history_get_events (history) : NULL;

  for (guint i = 0; events != NULL && i < events->len; i++)
    if (g_str_equal (safeguard_event_get_event_type (events->pdata[i]), type->id)
        && !is_same_session (type, events->pdata[i], event))
      return events->pdata[i];

  return NULL;
}
