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
  SAFEGUARD_NODE_FOREACH (item, safeguard_node_get (get_refusals (), list))
    if (g_str_equal (item->text, word))
      return TRUE;

  return FALSE;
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
  gboolean is_refused = FALSE, follows_negative = FALSE;
  gboolean names_referral = FALSE, names_other = FALSE, has_more_words = FALSE;

  for (char **word = words; *word != NULL; word++)
    {
      gboolean is_negative = is_listed ("negatives", *word);
      gboolean refuses = is_listed ("refused", *word);
      gboolean accepts = is_listed ("accepted", *word);
      gboolean is_last_word = word[1] == NULL;
      gboolean only_refuses = is_negative || (refuses && !is_listed ("vague", *word))
                              || (accepts && follows_negative);

      /* "Not refused" says that it was accepted. */
      is_refused |= (follows_negative ? accepts : refuses) || (is_negative && is_last_word);
      has_more_words |= !only_refuses && !is_listed ("ignored", *word);
      follows_negative |= is_negative;
      names_referral |= is_listed ("referral", *word);
      names_other |= is_listed ("others", *word);
    }
  if (!is_refused)
    return SAFEGUARD_REFUSAL_NONE;
  if (!names_referral)
    return has_more_words ? SAFEGUARD_REFUSAL_OF_SOMETHING_ELSE : SAFEGUARD_REFUSAL_OF_REFERRAL;

  return names_other ? SAFEGUARD_REFUSAL_OF_OTHER_REFERRAL : SAFEGUARD_REFUSAL_OF_REFERRAL;
}

const char *
safeguard_refusal_get_event (gboolean was_accepted)
{
  return safeguard_node_say (get_refusals (), was_accepted ? "if-accepted" : "if-refused");
}
