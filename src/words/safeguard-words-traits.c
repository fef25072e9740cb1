/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out how to act on an urgent note: which emergency service to ask for, whether the danger is
 * plain, and whether the family can be told first. The numbers are in points. */
#include "safeguard-points-private.h"

/* A service needs this many points, or fewer if the note has one of the service's own words. */
#define SERVICE_LIMIT 20
#define SERVICE_LIMIT_WITH_WORD (-5)
/* It must also be this far ahead of the other services. */
#define SERVICE_LEAD 30
/* This is below even odds, because telling the family wrongly is the worse error. */
#define FAMILY_LIMIT (-24)
/* The score for danger that makes it plain, with and without a frame that states it. */
#define PLAIN_WITH_A_FRAME 5
#define PLAIN_WITHOUT_A_FRAME 25

static const struct
{
  SafeguardEmergencyService service;
  SafeguardColumn column;
  SafeguardWordClass words;
} services[] = {
    {SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE, SAFEGUARD_COLUMN_AMBULANCE,
     SAFEGUARD_CLASS_FOR_AMBULANCE},
    {SAFEGUARD_EMERGENCY_SERVICE_POLICE, SAFEGUARD_COLUMN_POLICE, SAFEGUARD_CLASS_FOR_POLICE},
    {SAFEGUARD_EMERGENCY_SERVICE_FIRE, SAFEGUARD_COLUMN_FIRE, SAFEGUARD_CLASS_FOR_FIRE},
};

static gboolean
has_class (const SafeguardWords *words, SafeguardWordClass class)
{
  for (guint i = 0; i < words->words->len; i++)
    if (safeguard_words_measure (words, i, class) > 0)
      return TRUE;

  return FALSE;
}

/* Returns whether the evidence is all on the side of the service at place @n in the table. */
static gboolean
is_clear (const SafeguardWords *words, const SafeguardPoints *points, guint n)
{
  gboolean has_word = has_class (words, services[n].words);
  int own = points->of[services[n].column];

  for (guint i = 0; i < G_N_ELEMENTS (services); i++)
    {
      /* A hurt child needs the ambulance first, even if someone caused the injury. */
      gboolean comes_first = has_word
                             && services[n].service == SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE
                             && services[i].service == SAFEGUARD_EMERGENCY_SERVICE_POLICE;

      if (i != n
          && (own < points->of[services[i].column] + SERVICE_LEAD
              || (!comes_first && has_class (words, services[i].words))))
        return FALSE;
    }

  return own >= (has_word ? SERVICE_LIMIT_WITH_WORD : SERVICE_LIMIT);
}

/* Naming the wrong service is dangerous, and naming none is always safe. */
static SafeguardEmergencyService
get_service (const SafeguardWords *words, const SafeguardPoints *points)
{
  for (guint i = 0; i < G_N_ELEMENTS (services); i++)
    if (is_clear (words, points, i))
      return services[i].service;

  return SAFEGUARD_EMERGENCY_SERVICE_NONE;
}

static gboolean
is_plain_danger (const GArray *found, const SafeguardTriage *triage)
{
  int score = triage->score[SAFEGUARD_COLUMN_DANGER];

  if (safeguard_found_get_highest (found) == SAFEGUARD_LEADS_TO_DANGER
      || safeguard_found_get_highest (triage->in_sentences) == SAFEGUARD_LEADS_TO_DANGER)
    return triage->is_phrase || score >= PLAIN_WITH_A_FRAME;

  return score >= PLAIN_WITHOUT_A_FRAME;
}

void
safeguard_words_get_traits (const SafeguardWords *words,
                            const SafeguardTriage *triage,
                            SafeguardNoteTraits *traits)
{
  if (triage->level < SAFEGUARD_LEADS_TO_SIGN)
    return;

  SafeguardPoints whole
      = safeguard_words_weigh (words, (SafeguardSpan){0, words->words->len}, SAFEGUARD_SIGNS_IN);
  SafeguardPoints worst
      = safeguard_words_weigh (words, triage->source[SAFEGUARD_COLUMN_HARM], SAFEGUARD_SIGNS_IN);

  /* After a death, who speaks to the family has to be agreed first. */
  traits->implicates_family
      = safeguard_found_states_death (words->found)
        || MAX (whole.of[SAFEGUARD_COLUMN_FAMILY], worst.of[SAFEGUARD_COLUMN_FAMILY])
               > FAMILY_LIMIT;
  if (triage->level < SAFEGUARD_LEADS_TO_DANGER)
    return;
  traits->service = get_service (words, &whole);
  traits->is_plain_danger = is_plain_danger (words->found, triage);
}
