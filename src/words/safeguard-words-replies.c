/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The reader takes "not responding" to mean unconscious. In case notes, it more often means that
 * someone has not replied to a message. That is an emergency only if something else suggests one.
 */
#include "safeguard-words-replies-private.h"

#include "safeguard-pattern-private.h"

/* clang-format off */
#define NOT "(?:not|\\w+n(?:'|’)?t|never|stopped|no longer)(?: been| always| really)?"
#define SILENT "(?:" NOT " (?:respond(?:s|ed|ing)?|responsive|answer(?:s|ed|ing)?)|unresponsive|non[- ]?responsive)"
#define MESSAGE "(?:texts?|messages?|msgs?|calls?|phonecalls?|e-?mails?|voicemails?|letters?|whatsapps?|(?:tele)?phone|mobile|" \
                "correspondence|referrals?|requests?|invit(?:es?|ations?)|attempts (?:to|at) (?:contact|call|reach))"
#define DESCRIPTION "(?:(?!(?:and|or|but|when|since|so|after|anything|please)\\b)[\\w'’]+ ){0,4}"
#define OTHER_MESSAGES "(?:(?:,| or| and)(?: to| by)? " MESSAGE "){0,3}"
#define TRIED "(?:texted|messaged|e-?mailed|written to|left (?:\\w+ ){1,2}(?:messages?|voicemails?))"
#define ADULT "(?<!\\bat |\\bin |\\bafter |\\bfrom |\\bnear |\\bwith )(?:(?:step-?|grand)?(?:mum|mom|mother|dad|father|parents?)|" \
              "gran|nan|grandma|aunt|uncle|carers?|family|teacher|landlord|school|gp|surgery|police|housing|agency|worker|social care|health visitor|camhs)"
#define IS "(?:(?:'|’)(?:s|re))?(?: (?:is|are|was|were|has|have|still|now))* "
/* In "I texted mum but he is not responding", "he" is somebody else. */
#define SAME_PERSON "(?!.{0,20}\\b(?:(?:mum|mom|mother|gran|nan|grandma|aunt),? (?:but|and) he|" \
                    "(?:dad|father|uncle),? (?:but|and) she)\\b)"

static SafeguardPattern no_reply = {"(?|"
    "(?:" ADULT IS ")?(?<blank>" SILENT " (?:to |on |by |via |(?<=answer |answers |answered |answering ))" DESCRIPTION MESSAGE OTHER_MESSAGES ")|"
    "(?<blank>" TRIED SAME_PERSON " (?:[\\w'’]+,? ){0,3}(?:but|and)(?: (?:(?:the|his|her|their) )?" ADULT "| s?he| they)?" IS SILENT ")"
    "(?= *(?:[.;!?\\n]|$)))"};

/* A call or a request can also be spoken to a child who is there. So each phrase must name a way of
 * getting in touch, or an adult or agency as the one who is silent. */
static SafeguardPattern at_a_distance = {
    "text(?:s|ed)?|messag(?:es?|ed)|msgs?|e-?mail\\w*|voicemails?|letters?|written to|whatsapps?|(?:tele)?phone\\w*|mobile|"
    "correspondence|referrals?|invit\\w*|attempts (?:to|at) (?:contact|reach)|" ADULT IS SILENT};

/* No list has every goodbye or threat, so anything that someone else has said or written counts. */
static SafeguardPattern reported_words = {
    "said|says?|saying|told|tells?|telling|texted|messaged|posted|wrote|written|sent|rang|phoned|warned|promised|swore|"
    "left (?:\\w+ ){0,3}(?:note|letter|message|voicemail)s?"};

/* These would match the other patterns, but suggest nothing. */
static SafeguardPattern everyday_words = {"(?<blank>"
    "(?:i|we)(?:'ve|’ve| have| had)?(?: also)? (?:texted|messaged|wrote|written|sent|rang|phoned|left)|"
    "(?:seen|saw \\w+|spoken to|spoke to \\w+) alone|no (?:signs? of )?harm|ground floor|\\w+ floor flat)"};

/* A goodbye, a threat or an overdose. */
static SafeguardPattern fear_for_life = {
    "good ?byes?|bye|farewell|sorry for everything|love you all|look after (?:my|the)|last (?:message|text|time)|"
    "threat\\w*|kill\\w*|suicid\\w*|die|dies|dying|dead|death|jump\\w*|hang\\w*|rope|noose|bridge|cliff|river|railway|tracks|"
    "end (?:it|things|everything|(?:his|her|my|their) (?:own )?life)|(?:his|her|my|their) own life|better off|"
    "can(?:'|’|no)?t (?:go on|carry on|cope|do this|take)|had enough|(?:be|being) (?:here|around|alive)|(?:see|hear from) \\w+ again|be sorry|regret|"
    "harm\\w*|hurt\\w*|cutting|knife|knives|weapon|gun|petrol|fire|"
    "overdos\\w*|od|tablets|pills|paracetamol|(?:took|taken) (?:\\w+ ){0,3}(?:medication|insulin)|swallow\\w*|bleach"};

/* Someone who is there, and may be unconscious. Or a child who cannot be reached. */
static SafeguardPattern fear_for_health = {
    "(?:to|or|and) (?:\\w+ )?(?:voices?|touch|pain|treatment)|touch(?:ed|ing)|shak\\w*|shout\\w*|(?:his|her|their) name|"
    "floor|ground|lying|slumped|collaps\\w*|floppy|limp|blue|pale|breath\\w*|wake|waking|asleep|" NOT " moving|conscious|unconscious|"
    "seizure|fitting|blood|bleeding|scream\\w*|crying|locked|alone|missing|"
    "bab(?:y|ies)|infant|toddler|diabet\\w*|epilep\\w*|asthma\\w*|bath\\w*|bedroom|upstairs|door"};
/* clang-format on */

static gboolean
matches (SafeguardPattern *pattern, const char *text)
{
  g_autoptr (GMatchInfo) match = safeguard_pattern_match (pattern, text);

  return g_match_info_matches (match);
}

static gboolean
is_about_messages (const char *text)
{
  gboolean is_found = FALSE;

  SAFEGUARD_MATCH_FOREACH (match, &no_reply, text)
    {
      g_autofree char *phrase = g_match_info_fetch (match, 0);

      if (!matches (&at_a_distance, phrase))
        return FALSE;
      is_found = TRUE;
    }
  return is_found;
}

char *
safeguard_words_blank_no_reply (const char *text)
{
  if (!is_about_messages (text))
    return NULL;

  g_autofree char *rest = safeguard_pattern_blank (&everyday_words, text);

  if (matches (&reported_words, rest) || matches (&fear_for_life, rest)
      || matches (&fear_for_health, rest))
    return NULL;

  return safeguard_pattern_blank (&no_reply, text);
}
