/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-harm-private.h"

#include "safeguard-pattern-private.h"
#include "safeguard-words-dispute-private.h"
#include "safeguard-words-private.h"

/* clang-format off */
static SafeguardPattern work = {
    "(sub-?)?groups?|boards?|panels?|partners(hips?)?|(multi-?)?agenc(y|ies)|authorit(y|ies)|services|teams?|hub|"
    "meetings?|training|trained|courses?|audits?|reviews?|evaluation|inspections?|strateg(y|ies|ic)|polic(y|ies)|"
    "procedures?|guidance|tool(kit)?s?|pathways?|campaigns?|briefings?|programmes?|models?|approach|operation|plans?|"
    "priorit(y|ies)|figures|data|rates?|numbers?|cases|incidents|referrals|quarter|budget|funding|awareness|practice"};
/* A particular person, or something that was done to one. */
static SafeguardPattern person = {
    "s?he|hi[ms]|her|(him|her)self|me|my|baby|infant|toddler|boys?|girls?|pupils?|students?|sons?|daughters?|"
    "siblings?|brothers?|sisters?|(step-?)?(mum|dad|mother|father)|young person|teenager|"
    "child(?! (sexual|criminal|exploitation|abuse|neglect|protection|death|safeguarding))|"
    "(two|three|four|both|these|the|their) (children|kids)(?!\\S*s\\b)|(a|one) (parent|carer|teacher|family)|"
    "(year|month|week)s?[- ]old|\\d+ ?yo|y\\d+|(?-i:[A-Z][a-z]*), \\d\\d?|disclosed|alleged|told|said|"
    "at home|hits?|hurts?|bruise[ds]?|abused|neglected|assaulted|raped|groomed|exploited|"
    "beat(s|en)|(punch|kick|slapp|smack|whipp|strangl|starv|scald|molest)ed|shaken|bitten|burn(s|t|ed)|welts"};
/* clang-format on */

static gboolean
mentions (const char *text, SafeguardPattern *pattern)
{
  g_autofree char *words = safeguard_pattern_find (pattern, text);

  return words != NULL;
}

/* Leaves out each sentence about the partnership's work. (transfer full) */
static char *
remove_topics (const char *text)
{
  g_auto (GStrv) sentences = g_strsplit (text, ".", -1);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    if (mentions (*sentence, &work))
      **sentence = '\0';

  return g_strjoinv (".", sentences);
}

/* The note reader assumes that its text is about a child. But a partnership often names harm as a
 * topic, as in "the exploitation subgroup met". So text that mentions nobody must name a sign, and
 * not as a topic. */
gboolean
safeguard_words_suggest_harm (const char *text)
{
  g_autofree char *rest = mentions (text, &person) ? NULL : remove_topics (text);

  if (rest != NULL && !safeguard_words_name_a_concern (rest))
    return FALSE;

  g_autoptr (GPtrArray) taken = safeguard_words_read (rest != NULL ? rest : text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      if (one->said == SAFEGUARD_SAID_PRESENT && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
        return TRUE;
    }

  return FALSE;
}
