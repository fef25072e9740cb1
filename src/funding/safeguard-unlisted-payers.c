/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-unlisted-payers-private.h"

#include <string.h>

#include "safeguard-issue-remedy-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-short-private.h"

/* Marks a copy of the rules. Later copies lead back to it through @whole. */
#define ALLOWS_UNLISTED "safeguard-allows-unlisted-payers"
/* A word this short may be a partner's initials, such as "GMP" or "MBC". */
#define MAX_INITIALS 4

/* Words that suggest a safeguarding partner, whatever else is in the name. */
#define PARTNER_WORDS "council borough police constable constabulary commissioning director"
/* Words that do not tell one organisation from another. */
#define GENERAL_WORDS                                                                              \
  "authority board children childrens county department district metropolitan service services "   \
  "social"

SafeguardFunding *
safeguard_funding_allow_unlisted_payers (SafeguardFunding *self)
{
  gboolean is_decided = self->accepts_any
                        || safeguard_layers_get (self->layers, "funding.accepts-any", NULL) != NULL;

  if (is_decided || !safeguard_funding_section_is_included (self->layers, "funding.contributors"))
    return g_object_ref (self);

  SafeguardFunding *copy = safeguard_funding_on (self, self->layers);

  g_object_set_data (G_OBJECT (copy), ALLOWS_UNLISTED, GINT_TO_POINTER (TRUE));

  return copy;
}

static gboolean
allows_unlisted (const SafeguardFunding *self)
{
  while (self != NULL && g_object_get_data (G_OBJECT (self), ALLOWS_UNLISTED) == NULL)
    self = self->whole;

  return self != NULL;
}

/* (transfer full) */
static GStrv
split_words (const char *name)
{
  g_autofree char *id = safeguard_short_make_id (name != NULL ? name : "");

  return g_strsplit (id, "-", -1);
}

static gboolean
has_word_like (const char *name, const char *word)
{
  g_auto (GStrv) words = split_words (name);

  for (char **other = words; *other != NULL; other++)
    if (g_str_equal (word, *other) || safeguard_nearly_alike (word, *other))
      return TRUE;

  return FALSE;
}

/* Whether @word could be part of a listed contributor's name. */
static gboolean
may_be_listed_word (const SafeguardFunding *self, const char *word)
{
  const SafeguardFunding *listed = self->n_added > 0 ? self->whole : self;

  if (strlen (word) <= MAX_INITIALS || has_word_like (GENERAL_WORDS, word))
    return TRUE;
  if (has_word_like (safeguard_layers_get_called (self->layers), word))
    return TRUE;
  for (guint i = 0; i < listed->contributors->len; i++)
    {
      const SafeguardContributor *one = safeguard_funding_get_contributor (listed, i);

      if (has_word_like (one->id, word) || has_word_like (one->name, word))
        return TRUE;
    }

  return FALSE;
}

/* Whether @who may be a listed contributor under another name, or a typo for one. */
static gboolean
is_near_miss (const SafeguardFunding *self, const SafeguardOrganisation *who)
{
  gboolean works_for_partner
      = who->agency != NULL && safeguard_actors_is_partner (self->actors, who->agency);
  g_auto (GStrv) words = split_words (who->name);
  gboolean has_own_word = who->is_listed || who->is_general || who->kind != NULL;

  if (works_for_partner || safeguard_organisation_is_kind (who, SAFEGUARD_ROLE_COUNCIL))
    return TRUE;
  for (char **word = words; *word != NULL; word++)
    {
      if (has_word_like (PARTNER_WORDS, *word))
        return TRUE;
      has_own_word |= !may_be_listed_word (self, *word);
    }

  return !has_own_word;
}

gboolean
safeguard_funding_check_unlisted_payer (const SafeguardFunding *self,
                                        const SafeguardOrganisation *who,
                                        const char *typed,
                                        GError **error)
{
  gboolean is_allowed = allows_unlisted (self);

  if (is_allowed && !is_near_miss (self, who))
    return TRUE;
  safeguard_funding_find_contributor (self, typed, error);
  if (is_allowed)
    safeguard_error_set_remedy (
        error,
        "If you mean one of the fund's contributors, use its id. If this is a different payer, "
        "give its full name, or add it to an overlay under 'funding.add.contributors'.");

  return FALSE;
}
