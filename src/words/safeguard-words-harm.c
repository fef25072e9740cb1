/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-harm-private.h"

#include "safeguard-pattern-private.h"
#include "safeguard-words-private.h"

static SafeguardPattern work = {"(sub-?)?groups?|training|courses?|audits?|strateg(y|ies)|polic(y|"
                                "ies)|procedures?|guidance|toolkits?|pathways?|campaigns?|"
                                "briefings?|priorit(y|ies)|figures|data|quarter|budget|awareness"};
static SafeguardPattern person
    = {"s?he|hi[ms]|her|i|me|my|baby|toddler|boys?|girls?|pupils?|students?|sons?|daughters?|mum|"
       "dad|mother|father|young person|children|child(?! "
       "(sexual|criminal|exploitation|abuse|neglect|protection|death))|aged|years?[- "
       "]old|disclos\\w+|alleg\\w+|told|sa(id|ys)|being|been|by"};

static gboolean
mentions (const char *text, SafeguardPattern *pattern)
{
  g_autofree char *words = safeguard_pattern_find (pattern, text);

  return words != NULL;
}

/* A partnership often names a type of harm as a topic, as in "the exploitation subgroup met". So
 * this leaves out each sentence that is about its work and about no person. (transfer full) */
static char *
remove_topics (const char *text)
{
  g_auto (GStrv) sentences = g_strsplit (text, ".", -1);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    if (mentions (*sentence, &work) && !mentions (*sentence, &person))
      **sentence = '\0';

  return g_strjoinv (".", sentences);
}

gboolean
safeguard_words_suggest_harm (const char *text)
{
  g_autofree char *rest = remove_topics (text);
  g_autoptr (GPtrArray) taken = safeguard_words_read (rest);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      if (one->said == SAFEGUARD_SAID_PRESENT && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
        return TRUE;
    }

  return FALSE;
}
