/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-refusal-words-private.h"

#include "safeguard-camel-case-private.h"
#include "safeguard-step-wording-private.h"

/* This limits the work for a very long name. */
#define MAX_BYTES 120

static const SafeguardNode *
get_refusals (void)
{
  static SafeguardDocument *defaults;

  return safeguard_node_get (
      safeguard_step_defaults_load ("/org/safeguard/defaults/journey.yaml", &defaults), "refusals");
}

static gboolean
is_listed (const char *list, const char *word)
{
  return safeguard_node_list_has (safeguard_node_get (get_refusals (), list), word);
}

/* The word that makes the first of @words a refusal, or NULL. It is "declined" itself, or "down" in
 * "turned it down". */
static const char *
find_refusal (char **words)
{
  const SafeguardNode *endings
      = safeguard_node_get (safeguard_node_get (get_refusals (), "phrases"), words[0]);

  for (char **word = words + 1; endings != NULL && *word != NULL; word++)
    {
      gboolean follows_object = is_listed ("objects", word[-1]) || is_listed ("referral", word[-1]);

      if (is_listed ("joins", *word))
        break;
      if (safeguard_node_list_has (endings, *word) && (word == words + 1 || follows_object))
        return *word;
    }

  return is_listed ("refused", words[0]) ? words[0] : NULL;
}

/* (transfer full) */
static char **
list_words (const char *name)
{
  g_autofree char *start = g_strndup (name, MAX_BYTES);
  g_autofree char *id = safeguard_camel_case_to_id (start);
  g_autofree char *lower = g_ascii_strdown (id != NULL ? id : start, -1);

  return g_strsplit_set (lower, " -_", -1);
}

SafeguardRefusal
safeguard_refusal_read (const char *name)
{
  g_auto (GStrv) words = list_words (name);
  gboolean is_refused = FALSE, is_clear = FALSE, follows_negative = FALSE;
  gboolean names_referral = FALSE, names_other = FALSE, has_more_words = FALSE;

  for (char **word = words; *word != NULL; word++)
    {
      gboolean is_negative = is_listed ("negatives", *word);
      const char *refusal = find_refusal (word);
      gboolean refuses = refusal != NULL;
      gboolean accepts = is_listed ("accepted", *word);
      gboolean is_about_referral
          = is_listed ("referral", *word) || (names_referral && is_listed ("continues", *word));
      gboolean is_last_word = word[1] == NULL;
      /* "Not refused" says that it was accepted. */
      gboolean says_refused
          = (follows_negative ? accepts : refuses) || (is_negative && is_last_word);
      gboolean is_expected = is_negative || refuses || says_refused || is_about_referral
                             || is_listed ("ignored", *word);

      is_refused |= says_refused;
      is_clear |= says_refused && !is_listed ("vague", refuses ? refusal : *word);
      has_more_words |= !is_expected;
      follows_negative |= is_negative;
      names_referral |= is_about_referral;
      names_other |= is_listed ("others", *word);
    }
  if (!is_refused)
    return SAFEGUARD_REFUSAL_NONE;
  if (names_referral && names_other)
    return SAFEGUARD_REFUSAL_OF_OTHER_REFERRAL;

  /* Any two of these show that it was the referral that was refused. */
  return is_clear + names_referral + !has_more_words >= 2 ? SAFEGUARD_REFUSAL_OF_REFERRAL
                                                          : SAFEGUARD_REFUSAL_OF_SOMETHING_ELSE;
}

const char *
safeguard_refusal_get_event (gboolean was_accepted)
{
  return safeguard_node_say (get_refusals (), was_accepted ? "if-accepted" : "if-refused");
}
