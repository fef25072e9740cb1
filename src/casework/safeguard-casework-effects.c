/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out what one event can cause, in a case that may be in any state. */
#include "safeguard-casework-internal.h"

/* What an entry with that event can say. */
struct _SafeguardEventEffects
{
  const SafeguardCaseworkRules *rules;
  SafeguardWordSet decided; /* the words that follow from the event alone, unlike a field or fact */
  SafeguardWordSet possible, certain;
};

static gboolean can_hold (const SafeguardEventEffects *self, const SafeguardWhen *when);

static gboolean
must_hold (const SafeguardEventEffects *self, const SafeguardWhen *when)
{
  gboolean is_any = when->type == SAFEGUARD_WHEN_ANY;

  if (when->type == SAFEGUARD_WHEN_WORD)
    return safeguard_word_set_has (&self->certain, when->value);
  if (!is_any && when->type != SAFEGUARD_WHEN_ALL && when->type != SAFEGUARD_WHEN_NONE)
    return FALSE;
  for (const SafeguardWhen *part = when->first; part != NULL; part = part->next)
    if ((when->type == SAFEGUARD_WHEN_NONE ? !can_hold (self, part) : must_hold (self, part))
        == is_any)
      return is_any;

  return !is_any;
}

static gboolean
can_hold (const SafeguardEventEffects *self, const SafeguardWhen *when)
{
  gboolean is_any = when->type == SAFEGUARD_WHEN_ANY;

  if (when->type == SAFEGUARD_WHEN_WORD)
    return safeguard_word_set_has (&self->possible, when->value)
           || !safeguard_word_set_has (&self->decided, when->value);
  if (!is_any && when->type != SAFEGUARD_WHEN_ALL && when->type != SAFEGUARD_WHEN_NONE)
    return TRUE;
  for (const SafeguardWhen *part = when->first; part != NULL; part = part->next)
    if ((when->type == SAFEGUARD_WHEN_NONE ? !must_hold (self, part) : can_hold (self, part))
        == is_any)
      return is_any;

  return !is_any;
}

/* Whether @when can hold because of the event, and not just at the same time. */
static gboolean
can_cause (const SafeguardEventEffects *self, const SafeguardWhen *when)
{
  if (when == NULL)
    return FALSE;
  if (when->type == SAFEGUARD_WHEN_WORD)
    return safeguard_word_set_has (&self->possible, when->value);
  if (when->type != SAFEGUARD_WHEN_ANY && when->type != SAFEGUARD_WHEN_ALL)
    return FALSE;
  for (const SafeguardWhen *part = when->first; part != NULL; part = part->next)
    if (can_cause (self, part))
      return when->type == SAFEGUARD_WHEN_ANY || can_hold (self, when);

  return FALSE;
}

/* Notes that only an event can say @word. Returns whether it has just become possible. */
static gboolean
say (SafeguardEventEffects *self, guint word, gboolean is_possible)
{
  if (word == SAFEGUARD_NO_WORD)
    return FALSE;
  safeguard_word_set_add (&self->decided, word);
  if (!is_possible || safeguard_word_set_has (&self->possible, word))
    return FALSE;
  safeguard_word_set_add (&self->possible, word);

  return TRUE;
}

static gboolean
can_end (const SafeguardEventEffects *self, const SafeguardCaseworkStep *step)
{
  return can_cause (self, step->done_by) || can_cause (self, step->ended_by)
         || (step->stage != NULL && safeguard_word_set_has (&self->possible, step->stage->closed));
}

/* Adds the events, stages and endings that follow directly. Returns whether there were any. */
static gboolean
follow (SafeguardEventEffects *self)
{
  GPtrArray *const *parts = self->rules->parts;
  gboolean is_more = FALSE;

  for (guint i = 0; i < parts[SAFEGUARD_CASEWORK_EVENTS]->len; i++)
    {
      const SafeguardCaseworkEvent *event = parts[SAFEGUARD_CASEWORK_EVENTS]->pdata[i];

      is_more |= say (self, event->word, can_cause (self, event->rule.when));
      if (event->rule.when != NULL && must_hold (self, event->rule.when))
        safeguard_word_set_add (&self->certain, event->word);
    }
  for (guint i = 0; i < parts[SAFEGUARD_CASEWORK_STAGES]->len; i++)
    {
      const SafeguardCaseworkStage *stage = parts[SAFEGUARD_CASEWORK_STAGES]->pdata[i];

      is_more |= say (self, stage->opened, can_cause (self, stage->opens));
      is_more |= say (self, stage->closed,
                      can_cause (self, stage->closes) || can_cause (self, stage->closes_latest));
    }
  for (guint i = 0; i < parts[SAFEGUARD_CASEWORK_STEPS]->len; i++)
    {
      const SafeguardCaseworkStep *step = parts[SAFEGUARD_CASEWORK_STEPS]->pdata[i];

      is_more |= say (self, step->done, can_cause (self, step->done_by));
      is_more |= say (self, step->ended, can_end (self, step));
    }

  return is_more;
}

SafeguardEventEffects *
safeguard_event_effects_new (const SafeguardCaseworkRules *rules,
                             const SafeguardCaseworkEvent *event)
{
  SafeguardEventEffects *self = g_new0 (SafeguardEventEffects, 1);

  self->rules = rules;
  /* With no event yet, this only finds the words that an event decides. */
  follow (self);
  say (self, event->word, TRUE);
  safeguard_word_set_add (&self->certain, event->word);
  while (follow (self))
    continue;

  return self;
}

gboolean
safeguard_event_effects_can_end (const SafeguardEventEffects *self,
                                 const SafeguardCaseworkStep *step)
{
  return step != self->rules->other && can_end (self, step);
}

gboolean
safeguard_event_effects_can_count_as (const SafeguardEventEffects *self,
                                      const SafeguardCaseworkEvent *event)
{
  return safeguard_word_set_has (&self->possible, event->word);
}

/* Whether one of @words can help to meet @when, which may be NULL. */
static gboolean
uses_word (const SafeguardWhen *when, const SafeguardWordSet *words)
{
  if (when == NULL || when->type == SAFEGUARD_WHEN_NONE)
    return FALSE;
  for (const SafeguardWhen *part = when->first; part != NULL; part = part->next)
    if (uses_word (part, words))
      return TRUE;
  return when->type == SAFEGUARD_WHEN_WORD && safeguard_word_set_has (words, when->value);
}

gboolean
safeguard_casework_event_can_imply (const SafeguardCaseworkRules *rules,
                                    const SafeguardCaseworkEvent *event,
                                    gboolean (*is_wanted) (const SafeguardCaseworkEvent *other))
{
  SafeguardWordSet words = {0};

  safeguard_word_set_add (&words, event->word);
  for (gboolean has_grown = TRUE; has_grown;)
    {
      has_grown = FALSE;
      for (guint i = 0; i < rules->implied_events->len; i++)
        {
          const SafeguardCaseworkEvent *other = rules->implied_events->pdata[i];

          if (safeguard_word_set_has (&words, other->word) || !uses_word (other->rule.when, &words))
            continue;
          if (is_wanted (other))
            return TRUE;
          safeguard_word_set_add (&words, other->word);
          has_grown = TRUE;
        }
    }
  return FALSE;
}
