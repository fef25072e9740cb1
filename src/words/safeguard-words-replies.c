/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises when "not responding" only means that someone has not replied.
 *
 * The reader takes "not responding" to mean unconscious. In case notes, it more often means that
 * someone has not replied to a message. The words must make that plain, because a word list cannot
 * tell who "he" or "she" is. */
#include "safeguard-words-replies-private.h"

#include <string.h>

#include "safeguard-pattern-private.h"

/* clang-format off */
#define NOT "(?:not|\\w+n(?:'|’)?t|never|stopped|no longer)(?: been| always| really)?"
#define SILENT "(?:" NOT " (?:respond(?:s|ed|ing)?|responsive|answer(?:s|ed|ing)?)|unresponsive|non[- ]?responsive)"
#define MESSAGE "(?:texts?|messages?|msgs?|calls?|phonecalls?|e-?mails?|voicemails?|letters?|whatsapps?|(?:tele)?phone|mobile|" \
                "correspondence|referrals?|requests?|invit(?:es?|ations?)|attempts (?:to|at) (?:contact|call|reach))"
#define DESCRIPTION "(?:(?!(?:and|or|but|when|since|so|after|anything|please)\\b)[\\w'’]+ ){0,4}"
#define OTHER_MESSAGES "(?:(?:,| or| and)(?: to| by)? " MESSAGE "){0,3}"
#define AGENCY "(?:teacher|landlord|school|gp|surgery|police|housing|agency|(?:social |support |key )?worker|" \
               "(?:children(?:'|’)?s )?social (?:care|services)|health visitor|midwife|probation|council|camhs)"
#define ADULT "(?:(?:step-?|grand)?(?:mum|mom|mother|dad|father|parents?)|gran|nan|grandma|aunt|uncle|carers?|family|" AGENCY ")"
#define THE "(?:(?:the|an?|his|her|their|our) )?"
#define IS "(?:(?:'|’)(?:s|re))?(?: (?:is|are|was|were|has|have|been|still|now))* "
/* In "found by his teacher unresponsive to calls", the adult is not the one who is silent. */
#define BYSTANDER "(?:at|in|after|from|near|with|by|to|beside|outside) " THE "(?:(?:[\\w'’]+ ){1,2}" ADULT "(?= " SILENT ")|" ADULT ")"

/* A call or a request can be spoken to a child who is there, but an email or a letter cannot. */
static SafeguardPattern no_reply = {"(?|" BYSTANDER "(*SKIP)(*FAIL)|"
    ADULT IS "(?<blank>" SILENT " (?:to |on |by |via |(?<=answer |answers |answered |answering ))" DESCRIPTION MESSAGE OTHER_MESSAGES ")|"
    "(?<blank>" SILENT " to (?:e-?mails|letters)" OTHER_MESSAGES "))"};

/* The whole note, such as "GP not responding." In a longer one, a nurse or a doctor may have been
 * called to an emergency. */
static SafeguardPattern silent_agency = {
    THE "(?:" AGENCY "|gp (?:surgery|practice)|(?:school )?nurse|doctor|paediatrician|hospital|nursery|college)"
    IS "(?<blank>" SILENT ")(?=[.\\s]*$)"};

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

gboolean
safeguard_words_only_name_silent_agency (const char *text)
{
  const char *start = text + strspn (text, " \t\r\n");

  return safeguard_pattern_occurs (&silent_agency, start)
         && g_regex_match (safeguard_pattern_compile (&silent_agency), start,
                           G_REGEX_MATCH_ANCHORED, NULL);
}

char *
safeguard_words_blank_no_reply (const char *text)
{
  SafeguardPattern *silence
      = safeguard_words_only_name_silent_agency (text) ? &silent_agency : &no_reply;

  if (!safeguard_pattern_occurs (silence, text))
    return NULL;

  g_autofree char *rest = safeguard_pattern_blank (&everyday_words, text);

  if (safeguard_pattern_occurs (&reported_words, rest)
      || safeguard_pattern_occurs (&fear_for_life, rest)
      || safeguard_pattern_occurs (&fear_for_health, rest))
    return NULL;

  return safeguard_pattern_blank (silence, text);
}
