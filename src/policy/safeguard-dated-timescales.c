/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-dated-timescales-private.h"

#include "safeguard-duties-ruling-private.h"

#define KEY "safeguard-dated-timescales"

/* The last timescales that were dated, with everything that they depend on. */
typedef struct
{
  SafeguardTimescales *compiled, *current;
  gboolean is_assumed;
  char **ended;
  SafeguardTimescales *dated;
} Kept;

static void
free_kept (gpointer data)
{
  Kept *self = data;

  safeguard_timescales_unref (self->compiled);
  safeguard_timescales_unref (self->current);
  g_strfreev (self->ended);
  safeguard_timescales_unref (self->dated);
  g_free (self);
}

static gboolean
have_same_rules (SafeguardTimescales *a, SafeguardTimescales *b)
{
  guint n = safeguard_timescales_get_n (a);

  if (n != safeguard_timescales_get_n (b))
    return FALSE;
  for (guint i = 0; i < n; i++)
    if (safeguard_timescales_peek_nth (a, i) != safeguard_timescales_peek_nth (b, i))
      return FALSE;

  return TRUE;
}

/* GLib calls this while no other thread can replace @data. (transfer full) (nullable) */
static gpointer
dup_if_same (gpointer data, gpointer asked)
{
  const Kept *kept = data, *wanted = asked;

  if (kept == NULL || kept->compiled != wanted->compiled || kept->is_assumed != wanted->is_assumed
      || !g_strv_equal ((const char *const *)kept->ended, (const char *const *)wanted->ended)
      || !have_same_rules (kept->current, wanted->current))
    return NULL;

  return safeguard_timescales_ref (kept->dated);
}

SafeguardTimescales *
safeguard_policy_date_timescales (SafeguardPolicy *self,
                                  SafeguardTimescales *current,
                                  gboolean is_assumed,
                                  const char *const *ended)
{
  GObject *owner = G_OBJECT (safeguard_policy_peek_whole (self));
  SafeguardTimescales *compiled = safeguard_policy_peek_timescales (self);
  Kept wanted = {compiled, current, is_assumed, (char **)ended};
  SafeguardTimescales *dated = g_object_dup_data (owner, KEY, dup_if_same, &wanted);

  if (dated != NULL)
    return dated;

  g_autoptr (SafeguardPlanner) planner = safeguard_timescales_read_planner (compiled, NULL, NULL);
  Kept *kept = g_new (Kept, 1);

  dated = safeguard_timescales_of_partnership (current, planner, SAFEGUARD_EVENT_IN_FORCE,
                                               is_assumed, ended);
  *kept = (Kept){safeguard_timescales_ref (compiled), safeguard_timescales_ref (current),
                 is_assumed, g_strdupv ((char **)ended), safeguard_timescales_ref (dated)};
  g_object_set_data_full (owner, KEY, kept, free_kept);

  return dated;
}
