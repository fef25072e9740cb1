/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-way-harm-private.h"

#include <string.h>

struct _SafeguardHarmWatch
{
  GArray *dangers, *signs; /* of SafeguardHarmSign */
};

SafeguardHarmWatch *
safeguard_harm_watch_new (void)
{
  SafeguardHarmWatch *self = g_new0 (SafeguardHarmWatch, 1);

  self->dangers = g_array_new (FALSE, FALSE, sizeof (SafeguardHarmSign));
  self->signs = g_array_new (FALSE, FALSE, sizeof (SafeguardHarmSign));

  return self;
}

void
safeguard_harm_watch_free (SafeguardHarmWatch *self)
{
  if (self == NULL)
    return;

  g_array_unref (self->dangers);
  g_array_unref (self->signs);
  g_free (self);
}

static gboolean
came_before (const SafeguardMoment *sign, const SafeguardMoment *answer)
{
  return sign->day < answer->day
         || (sign->day == answer->day && sign->has_time && answer->has_time
             && sign->instant < answer->instant);
}

/* Removes the signs that were known by @begun and before @at. If @about is not NULL, it removes
 * only that sign. */
static void
answer (GArray *signs, const SafeguardMoment *at, SafeguardDayNumber begun, const char *about)
{
  guint n = 0;

  for (guint i = 0; i < signs->len; i++)
    {
      SafeguardHarmSign sign = g_array_index (signs, SafeguardHarmSign, i);

      if (!came_before (&sign.at, at) || sign.at.day > begun
          || (about != NULL && strcmp (sign.id, about) != 0))
        g_array_index (signs, SafeguardHarmSign, n++) = sign;
    }
  g_array_set_size (signs, n);
}

/* A decision about an unrecognised sign answers none. */
static void
decide (SafeguardHarmWatch *self, const SafeguardMoment *at, const char *about)
{
  const SafeguardStepEntry *sign = about != NULL ? safeguard_step_find (about) : NULL;

  if (about == NULL || sign != NULL)
    answer (self->signs, at, at->day, sign != NULL ? sign->id : NULL);
}

/* If only one danger is recorded, that must be the one that ended, even on the same day. */
static void
end_danger (SafeguardHarmWatch *self, const SafeguardMoment *at)
{
  if (self->dangers->len == 1)
    g_array_set_size (self->dangers, 0);
  else
    answer (self->dangers, at, at->day, NULL);
}

/* A strategy discussion or a decision answers a sign of harm. Finishing work that began before the
 * sign does not. That includes an older assessment, enquiry or referral, and a conference or review
 * of an older plan. */
void
safeguard_harm_watch_take (SafeguardHarmWatch *self,
                           const SafeguardStepEntry *entry,
                           const SafeguardMoment *at,
                           SafeguardDayNumber begun,
                           const char *about)
{
  SafeguardHarmSign sign = {*at, entry->id, entry->name};

  switch (entry->step)
    {
    case SAFEGUARD_STEP_DANGER:
    case SAFEGUARD_STEP_OVERDOSE:
      g_array_append_val (self->dangers, sign);
      g_array_append_val (self->signs, sign);
      break;
    case SAFEGUARD_STEP_DANGER_ENDED:
      end_danger (self, at);
      break;
    case SAFEGUARD_STEP_SIGN_OF_HARM:
      g_array_append_val (self->signs, sign);
      break;
    case SAFEGUARD_STEP_ENQUIRY:
      answer (self->signs, at, at->day, NULL);
      break;
    case SAFEGUARD_STEP_SIGNS_DECIDED:
      decide (self, at, about);
      break;
    case SAFEGUARD_STEP_DECISION:
    case SAFEGUARD_STEP_ASSESSMENT_COMPLETED:
      answer (self->signs, at, begun, NULL);
      break;
    default:
      break;
    }
}

static const SafeguardHarmSign *
get_first (const GArray *signs)
{
  return signs->len > 0 ? &g_array_index (signs, SafeguardHarmSign, 0) : NULL;
}

const SafeguardHarmSign *
safeguard_harm_watch_get_danger (const SafeguardHarmWatch *self)
{
  return get_first (self->dangers);
}

/* Danger becomes a sign of harm once it has ended, because its cause is still unexplained. */
static gboolean
is_current_danger (const SafeguardHarmWatch *self, const SafeguardHarmSign *sign)
{
  return self->dangers->len > 0 && strcmp (sign->id, "immediate-danger") == 0;
}

const SafeguardHarmSign *
safeguard_harm_watch_get_sign (const SafeguardHarmWatch *self)
{
  for (guint i = 0; i < self->signs->len; i++)
    if (!is_current_danger (self, &g_array_index (self->signs, SafeguardHarmSign, i)))
      return &g_array_index (self->signs, SafeguardHarmSign, i);

  return NULL;
}

static void
add_all (GArray *out, const GArray *signs)
{
  if (signs->len > 0)
    g_array_append_vals (out, signs->data, signs->len);
}

void
safeguard_harm_watch_list_signs (const SafeguardHarmWatch *self, GArray *out)
{
  for (guint i = 0; i < self->signs->len; i++)
    if (!is_current_danger (self, &g_array_index (self->signs, SafeguardHarmSign, i)))
      g_array_append_val (out, g_array_index (self->signs, SafeguardHarmSign, i));
}

void
safeguard_harm_watch_list_dangers (const SafeguardHarmWatch *self, GArray *out)
{
  add_all (out, self->dangers);
}
