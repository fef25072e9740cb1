/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-started-clocks-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-ids-private.h"

void
safeguard_started_clocks_init (SafeguardStartedClocks *self)
{
  self->clocks = g_ptr_array_new_with_free_func (g_object_unref);
  self->failures = g_ptr_array_new_with_free_func (g_object_unref);
}

void
safeguard_started_clocks_clear (SafeguardStartedClocks *self)
{
  g_clear_pointer (&self->clocks, g_ptr_array_unref);
  g_clear_pointer (&self->failures, g_ptr_array_unref);
}

gboolean
safeguard_started_clocks_has (const SafeguardStartedClocks *self, const char *id)
{
  for (guint i = 0; i < self->clocks->len; i++)
    if (safeguard_id_equal (((SafeguardClock *)self->clocks->pdata[i])->rule->id, id))
      return TRUE;

  return FALSE;
}

static SafeguardFinding *
make_failure (const char *id, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  return safeguard_finding_new (
      "clock-not-worked-out", NULL, NULL, "clock", id, "reason",
      issue != NULL ? safeguard_issue_get_message (issue) : error->message, NULL);
}

/* The circumstances of the latest clock if they still apply, and otherwise NULL. */
static SafeguardCircumstances *
find_circumstances (const SafeguardStartedClocks *self,
                    SafeguardTimescales *timescales,
                    SafeguardRecord *record,
                    gint64 at)
{
  const SafeguardClock *latest
      = self->clocks->len > 0 ? self->clocks->pdata[self->clocks->len - 1] : NULL;
  SafeguardCircumstances *found = latest != NULL ? latest->circumstances : NULL;

  if (found == NULL || record == NULL || found->set != timescales || found->at != at
      || found->given != NULL || found->events->len != safeguard_record_get_n_events (record))
    return NULL;
  for (guint i = 0; i < found->events->len; i++)
    if (found->events->pdata[i] != safeguard_record_peek_event (record, i))
      return NULL;

  return found;
}

/* @only_begun: one that nothing has started is left out. */
static void
start (SafeguardStartedClocks *self,
       SafeguardTimescales *timescales,
       const char *id,
       SafeguardRecord *record,
       gint64 at,
       gboolean only_begun)
{
  g_autoptr (GError) error = NULL;
  SafeguardCircumstances *shared = find_circumstances (self, timescales, record, at);
  SafeguardTimescaleRule *rule
      = shared != NULL ? safeguard_timescales_find (timescales, id, NULL) : NULL;
  SafeguardMoment started, began;

  if (only_begun && rule != NULL && rule->national == NULL
      && !safeguard_circumstances_find_start (shared, rule, NULL, &started, &began, NULL)
      && !safeguard_circumstances_find_second_start (shared, rule, &started))
    return;

  g_autoptr (SafeguardClock) clock
      = rule != NULL ? safeguard_clock_new (shared, rule, rule, &error)
                     : safeguard_timescales_start (timescales, id, record, at, &error);

  if (clock == NULL)
    clock = safeguard_timescales_start_unreckoned (timescales, id, record, at);
  if (only_begun && clock != NULL && !safeguard_clock_has_begun (clock))
    return;
  if (error != NULL)
    g_ptr_array_add (self->failures, make_failure (id, error));
  if (clock != NULL)
    g_ptr_array_add (self->clocks, g_steal_pointer (&clock));
}

void
safeguard_started_clocks_start (SafeguardStartedClocks *self,
                                SafeguardTimescales *timescales,
                                const char *const *ids,
                                SafeguardRecord *record,
                                const SafeguardMoment *at)
{
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    if (!safeguard_started_clocks_has (self, ids[i]))
      start (self, timescales, ids[i], record, at->has_time ? at->instant : G_MININT64, FALSE);
}

void
safeguard_started_clocks_start_begun (SafeguardStartedClocks *self,
                                      SafeguardTimescales *timescales,
                                      const char *id,
                                      SafeguardRecord *record,
                                      const SafeguardMoment *at)
{
  if (!safeguard_started_clocks_has (self, id))
    start (self, timescales, id, record, at->has_time ? at->instant : G_MININT64, TRUE);
}

static void
add_all (GPtrArray *from, GPtrArray *out)
{
  for (guint i = 0; i < from->len; i++)
    g_ptr_array_add (out, g_object_ref (g_ptr_array_index (from, i)));
}

void
safeguard_started_clocks_add_clocks (const SafeguardStartedClocks *self, GPtrArray *out)
{
  add_all (self->clocks, out);
}

void
safeguard_started_clocks_add_failures (const SafeguardStartedClocks *self, GPtrArray *out)
{
  add_all (self->failures, out);
}
