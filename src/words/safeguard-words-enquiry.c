/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-enquiry-private.h"

#include <string.h>

#include "safeguard-pattern-private.h"

/* Up to 4 more words in the same clause. */
#define GAP "(?: (?!but |and )[\\w'’]+){0,4}? "
#define NOT "(?:\\w+n(?:'|’)t|(?:wo|ca|did|does|do|is|are|would|could|was|were)nt|cannot|not|never)"
#define WILL_NOT "(?:" NOT "|refus\\w+|declin\\w+)(?: to| been| being)?"
#define WORKER                                                                                     \
  "(?:us|me|anyone|anybody|social workers?|sw|workers?|police|officers?|social care|"              \
  "social services|health visitor|professionals|staff|council)"
#define CHILD "(?:child|children|kids?|baby|boy|girl|son|daughter|him|her|them)"
#define NOT_DENIED "(?<!not |never |not been |n't |n’t |nobody |no one |nobody has )"
#define ENTRY "(?:access|entry|sight)"
#define REFUSED "(?:refus\\w+|den(?:y|ies|ied|ying)|block\\w*|prevent\\w*|obstruct\\w*)"
#define RELATIVE                                                                                   \
  "(?:mum|mother|dad|father|step-?\\w+|parents?|grand\\w+|aunt|uncle|boyfriend|partner|ex)"
#define TRADE                                                                                      \
  "(?:engineer|plumber|electrician|builder|contractor|landlord|bailiff|courier|meter reader)s?"
#define BE "(?: (?:is|are|am|was|were|has|have|had|been|being|got|keeps?|getting|now|ever|also))"
/* Ends a pattern for words that are not a match. The search continues after them. */
#define IGNORE "\\b(*SKIP)(*FAIL)"
#define OTHER_AREA                                                                                 \
  "(?:another|a different|a neighbouring) (?:council|local authority|authority|borough|county|"    \
  "area|la)"

/* clang-format off */
/* An enquiry that is over does not count, unless the note says why it stopped or that it goes on. */
static SafeguardPattern enquiry = {
    "(?<!'|’|previous |historic |historical )"
    "(?:(?:section|sec|s)[. -]{0,2}47|(?:child protection|cp) (?:[ei]nquir(?:y|ies)|investigations?))"
    "(?!(?: [ei]nquir\\w+| investigations?)?[,:]?" BE "{0,3}"
    " (?:ended|closed|concluded|finished|last year|\\w+ years? ago)\\b"
    "(?! (?:when|because|as|after|early)\\b|.{0,80}\\b(?:re-?opened|still open|ongoing|new one|another one)))",
    NULL};

static SafeguardPattern refused_access = {
    /* Nobody was refused. */
    "(?:no|if) " ENTRY BE "{0,3} " REFUSED IGNORE
    "|(?:no|never|nobody|no[ -]one|neither parent)" BE "{0,3} (?:refusal|refused|denied|turned)" IGNORE
    "|at no (?:point|time|stage)" GAP "(?:" REFUSED "|turned)" IGNORE
    /* The person who was refused is not making the enquiry. */
    "|" RELATIVE BE "{0,2} (?:was|were|been|being) (?:refused|denied|turned away)" IGNORE
    "|" REFUSED " " ENTRY " (?:to|for) (?:the|an?|their|her|his) (?:\\w+ )?" TRADE "\\b(?!,| and | or )" IGNORE
    "|" REFUSED " " ENTRY GAP "by (?:the|a) (?:family )?(?:court|judge)" IGNORE
    "|"
    WILL_NOT " (?:let|allow|permit)\\w*" GAP WORKER "(?: to)? (?:see|in|inside|into|near|visit|enter|speak|talk)"
    "|" WILL_NOT " (?:let|allow|permit)\\w*" GAP "(?:be seen|" ENTRY "|visits?)"
    "|" WILL_NOT " (?:allowed|let) (?:in|inside|into|to see|to speak to|to enter)"
    "|" WILL_NOT " (?:give|giving|given|grant\\w*)" GAP ENTRY
    "|" NOT_DENIED REFUSED GAP ENTRY
    "|" ENTRY "(?: to the \\w+| to \\w+)?(?: is| was| has been)?(?: being)? (?:refused|denied|blocked|prevented)"
    "|" WILL_NOT " (?:say|tell|disclos|reveal|giv)\\w*" GAP "(?:whereabouts|location|where" GAP "(?:is|are|lives?)|where(?=[.,;]| ?$))"
    "|" NOT_DENIED "(?:withh[eo]ld|conceal|hid)\\w*" GAP "(?:whereabouts|location)"
    "|whereabouts(?: of the \\w+)?(?: is| are| was| were)?(?: being)? (?:withheld|concealed)"
    "|" NOT_DENIED "(?:hiding|concealing|hidden) (?:the|their) " CHILD
    "|" NOT_DENIED "(?:prevent|stop|block|barr)\\w* (?:the )?" WORKER "(?: from)? (?:seeing|entering|visiting|speaking)"
    "|" WILL_NOT " open\\w* the door"
    "|" NOT_DENIED "turned (?:the )?" WORKER " away"
    "|(?:we|i|" WORKER ")(?:(?:'|’)(?:ve|re|m))?" BE "{1,3} turned away"
    "|" NOT_DENIED "turned away (?:at|from) the (?:front )?(?:door|doorstep|house|home|address)",
    NULL};

static SafeguardPattern other_area = {
    "(?:" CHILD "|he|she|family|who)(?: is)?(?: usually| normally| ordinarily)? (?:lives?|resides?|resident) in " OTHER_AREA
    "|(?<!not )ordinarily resident (?:elsewhere|in " OTHER_AREA ")",
    NULL};
/* clang-format on */

/* A quick test, so that most notes need no pattern to be compiled. */
static gboolean
contains_any (const char *text, const char *const *parts)
{
  g_autofree char *lower = g_ascii_strdown (text, -1);

  for (guint i = 0; parts[i] != NULL; i++)
    if (strstr (lower, parts[i]) != NULL)
      return TRUE;

  return FALSE;
}

/* Replaces each run of spaces and line breaks with one space. */
static char *
join_lines (const char *text)
{
  GString *joined = g_string_new (NULL);

  for (const char *c = text; *c != '\0'; c++)
    if (!g_ascii_isspace (*c))
      g_string_append_c (joined, *c);
    else if (!g_ascii_isspace (c[1]))
      g_string_append_c (joined, ' ');

  return g_string_free (joined, FALSE);
}

char *
safeguard_words_find_refused_access (const char *text)
{
  static const char *const parts[] = {"47", "nquir", "investigation", NULL};

  if (!contains_any (text, parts))
    return NULL;

  g_autofree char *joined = join_lines (text);
  g_autofree char *named = safeguard_pattern_find (&enquiry, joined);

  return named != NULL ? safeguard_pattern_find (&refused_access, joined) : NULL;
}

char *
safeguard_words_find_other_area (const char *text)
{
  static const char *const parts[] = {"another", "different", "neighbouring", "ordinarily", NULL};

  if (!contains_any (text, parts))
    return NULL;

  g_autofree char *joined = join_lines (text);

  return safeguard_pattern_find (&other_area, joined);
}
