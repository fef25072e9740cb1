/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a note mentions another child, such as a brother or sister. */
#include "safeguard-words-other-child-private.h"

#include "safeguard-plain-words-private.h"

/* "Children" alone is left out, because it is in the names of services, groups and Acts. */
static SafeguardPattern other_child = NORMALISED (
    "(step|half)?(sib|sibling|brother|sister)s?|(twin|cousin|niece|nephew|classmate)s?|"
    "(another|other|second|third|new|younger|older|youngest|eldest|oldest|surviving|remaining|"
    "neighbours) "
    "(\\w+ )?(child(?! (protection|death review|safeguarding) )|childs|children|kids?|"
    "bab(y|ys|ies)|boys?|girls?|sons?|daughters?|pupils?|young (person|people))|"
    "other childrens|the (youngest|eldest|oldest)|"
    "(the|both|her|his|their|two|three|four) (children|kids|boys|girls)(?! (act|and families|and "
    "young) )");

gboolean
safeguard_words_mention_other_child (const char *text)
{
  return says (text, &other_child);
}
