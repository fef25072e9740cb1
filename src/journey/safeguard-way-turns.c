/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-way-turns-private.h"

#include <string.h>

enum
{
  STARTS = 1 << 0,
  MEETS = 1 << 1,
  ENDS = 1 << 2,
};

struct _SafeguardEventIndex
{
  const SafeguardPathway *way;
  guint n;
  guint *referrals;   /* for each event, or SAFEGUARD_NO_STRAND */
  guint *alike;       /* for each event, its index in @kinds */
  GArray *kinds;      /* of guint: one event of each kind */
  guint8 *marks;      /* for each kind, its effect on the timescale */
  guint *met, *ends;  /* for each event, the next that meets or ends the timescale */
  guint *latest;      /* for each strand, used during a search */
  guint8 *further;    /* for each event */
  guint8 *went_on;    /* for each strand */
  GArray *placements; /* of guint: events */
  guint64 steps;      /* a bit for each step that happened */
};

G_STATIC_ASSERT (SAFEGUARD_STEP_CLOSED < 64);

static const SafeguardPathwayEvent *
event_at (const SafeguardEventIndex *self, guint i)
{
  return &g_array_index (self->way->events, SafeguardPathwayEvent, i);
}

/* --- data shared by all timescales */

static void
number_kinds (SafeguardEventIndex *self)
{
  g_autoptr (GHashTable) known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < self->n; i++)
    {
      const SafeguardPathwayEvent *event = event_at (self, i);
      char *key = g_strconcat (event->type, "\n", event->said, NULL);
      guint kind = GPOINTER_TO_UINT (g_hash_table_lookup (known, key));

      if (kind == 0)
        {
          g_array_append_val (self->kinds, i);
          kind = self->kinds->len;
          g_hash_table_insert (known, g_steal_pointer (&key), GUINT_TO_POINTER (kind));
        }
      self->alike[i] = kind - 1;
      g_free (key);
    }
}

static void
look_at_steps (SafeguardEventIndex *self)
{
  /* The last entry is for discussions that have no enquiry. */
  g_autofree guint8 *discussed = g_new0 (guint8, self->way->strands->len + 1);

  for (guint i = 0; i < self->n; i++)
    {
      const SafeguardPathwayEvent *event = event_at (self, i);
      guint referral = safeguard_pathway_find_referral (self->way, event->strand);

      self->referrals[i] = referral;
      self->steps |= G_GUINT64_CONSTANT (1) << event->step;
      if (event->step > SAFEGUARD_STEP_DECISION && referral != SAFEGUARD_NO_STRAND)
        self->went_on[referral] = TRUE;
      if (event->step == SAFEGUARD_STEP_PLACEMENT)
        g_array_append_val (self->placements, i);
      if (event->step == SAFEGUARD_STEP_ENQUIRY || event->step == SAFEGUARD_STEP_POLICE_PROTECTION)
        {
          guint8 *before = &discussed[MIN (event->strand, self->way->strands->len)];

          self->further[i] = *before;
          *before = TRUE;
        }
    }
}

SafeguardEventIndex *
safeguard_event_index_new (const SafeguardPathway *way)
{
  SafeguardEventIndex *self = g_new0 (SafeguardEventIndex, 1);

  self->way = way;
  self->n = way->events->len;
  self->referrals = g_new0 (guint, self->n + 1);
  self->alike = g_new0 (guint, self->n + 1);
  self->kinds = g_array_new (FALSE, FALSE, sizeof (guint));
  self->met = g_new0 (guint, self->n + 1);
  self->ends = g_new0 (guint, self->n + 1);
  self->latest = g_new0 (guint, way->strands->len + 1);
  self->further = g_new0 (guint8, self->n + 1);
  self->went_on = g_new0 (guint8, way->strands->len + 1);
  self->placements = g_array_new (FALSE, FALSE, sizeof (guint));
  number_kinds (self);
  self->marks = g_new0 (guint8, self->kinds->len + 1);
  look_at_steps (self);

  return self;
}

void
safeguard_event_index_free (SafeguardEventIndex *self)
{
  if (self == NULL)
    return;

  g_free (self->referrals);
  g_free (self->alike);
  g_array_unref (self->kinds);
  g_free (self->marks);
  g_free (self->met);
  g_free (self->ends);
  g_free (self->latest);
  g_free (self->further);
  g_free (self->went_on);
  g_array_unref (self->placements);
  g_free (self);
}

gboolean
safeguard_event_index_has_step (const SafeguardEventIndex *self, SafeguardStep step)
{
  return (self->steps & (G_GUINT64_CONSTANT (1) << step)) != 0;
}

gboolean
safeguard_event_index_went_on (const SafeguardEventIndex *self, guint strand)
{
  return strand != SAFEGUARD_NO_STRAND && self->went_on[strand];
}

gboolean
safeguard_event_index_is_repeat (const SafeguardEventIndex *self, guint event)
{
  return self->further[event];
}

const SafeguardPathwayEvent *
safeguard_event_index_find_placement (const SafeguardEventIndex *self,
                                      guint care,
                                      SafeguardDayNumber day)
{
  guint from = 0, to = self->placements->len;

  while (from < to)
    {
      guint middle = from + (to - from) / 2;

      if (event_at (self, g_array_index (self->placements, guint, middle))->at.day <= day)
        from = middle + 1;
      else
        to = middle;
    }
  for (; from < self->placements->len; from++)
    {
      const SafeguardPathwayEvent *event
          = event_at (self, g_array_index (self->placements, guint, from));

      if (event->strand == care)
        return event;
    }

  return NULL;
}

/* --- one limit */

/* Also matches an event's other names, and an outcome that implies a decision. */
static gboolean
means (const SafeguardPathwayEvent *event, char **types)
{
  for (guint i = 0; types[i] != NULL; i++)
    {
      const SafeguardStepEntry *entry = safeguard_step_find_id (types[i]);

      if (strcmp (types[i], event->type) == 0 || strcmp (types[i], event->said) == 0
          || (entry != NULL && entry->step != SAFEGUARD_STEP_SIGN_OF_HARM
              && entry->step != SAFEGUARD_STEP_OTHER
              && (entry->step == event->step
                  || (entry->step == SAFEGUARD_STEP_DECISION
                      && event->step == SAFEGUARD_STEP_NO_FURTHER_ACTION))))
        return TRUE;
    }

  return FALSE;
}

static gboolean
does (const SafeguardEventIndex *self, guint event, guint8 what)
{
  return (self->marks[self->alike[event]] & what) != 0;
}

/* Works backwards from the last event, remembering the nearest match for each referral. */
static void
find_next (SafeguardEventIndex *self, guint8 what, guint *next)
{
  guint of_none = self->n;
  guint of_any = of_none;

  for (guint i = 0; i < self->way->strands->len; i++)
    self->latest[i] = self->n;
  for (guint i = self->n; i > 0; i--)
    {
      guint referral = self->referrals[i - 1];

      /* A strategy discussion is about the child, whichever referral the suspicion came under. */
      gboolean takes_any
          = referral == SAFEGUARD_NO_STRAND
            || (what == MEETS && event_at (self, i - 1)->step == SAFEGUARD_STEP_HARM_SUSPECTED);

      next[i - 1] = takes_any ? of_any : MIN (self->latest[referral], of_none);
      if (!does (self, i - 1, what))
        continue;
      /* No further action on a contact decides nothing about a referral. */
      if (referral == SAFEGUARD_NO_STRAND
          && event_at (self, i - 1)->step == SAFEGUARD_STEP_NO_FURTHER_ACTION)
        continue;
      of_any = i - 1;
      if (referral == SAFEGUARD_NO_STRAND)
        of_none = i - 1;
      else
        self->latest[referral] = i - 1;
    }
}

gboolean
safeguard_event_index_take_rule (SafeguardEventIndex *self, const SafeguardTimescaleRule *rule)
{
  guint8 all = 0;

  for (guint i = 0; i < self->kinds->len; i++)
    {
      guint first = g_array_index (self->kinds, guint, i);
      const SafeguardPathwayEvent *event = event_at (self, first);
      gboolean starts = means (event, rule->start.events);

      self->marks[i] = (guint8)((starts ? STARTS : 0) | (means (event, rule->met_by) ? MEETS : 0)
                                | (means (event, rule->falls_away) ? ENDS : 0));
      all |= self->marks[i];
    }
  if ((all & STARTS) == 0)
    return FALSE;
  /* A duty that starts again before it is done is met by the same event both times. */
  find_next (self, rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY ? MEETS : STARTS | MEETS, self->met);
  find_next (self, ENDS, self->ends);

  return TRUE;
}

gboolean
safeguard_event_index_starts (const SafeguardEventIndex *self, guint event)
{
  return does (self, event, STARTS);
}

gboolean
safeguard_event_index_meets (const SafeguardEventIndex *self, guint event)
{
  return does (self, event, MEETS);
}

guint
safeguard_event_index_find_met (const SafeguardEventIndex *self, guint from)
{
  guint next = self->met[from];

  return next < self->n && does (self, next, MEETS) ? next : self->n;
}

const SafeguardPathwayEvent *
safeguard_event_index_find_cancelling (const SafeguardEventIndex *self, guint from)
{
  return self->ends[from] < self->n ? event_at (self, self->ends[from]) : NULL;
}
