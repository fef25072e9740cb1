/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether text from a partnership reports harm to a child, or only names it as a topic. */
#include "safeguard-words-harm-private.h"

#include "safeguard-plain-words-private.h"
#include "safeguard-words-danger-private.h"
#include "safeguard-words-news-private.h"

/* clang-format off */
#define WORK \
    "(sub-?)?groups?|boards?|panels?|partners(hips?)?|(multi-?)?agenc(y|ies)|authorit(y|ies)|services|teams?|hub|" \
    "meetings?|training|trained|courses?|audits?|reviews?|evaluation|inspections?|strateg(y|ies|ic)|polic(y|ies)|" \
    "procedures?|guidance|tool(kit)?s?|pathways?|campaigns?|briefings?|programmes?|models?|approach|operation|plans?|" \
    "priorit(y|ies)|figures|data|rates?|numbers?|cases|incidents|referrals|quarter|budget|funding|awareness|practice"
#define WORKERS \
    "staff|practitioners|professionals|(social )?workers|managers|leaders|teachers|officers|midwives|nurses|gps|" \
    "health visitors|schools|police|auditors?|inspectors?|scrutineer|reviewer|chair|delegates|attendees|participants"
#define A_CHILD "(child|young person|baby)"
#define POINT_OF_VIEW "voices?|views?|wishes( and feelings)?|lived experiences?|journey|identity"
/* Words for a child that stand for any child. */
#define ANY_CHILD \
    "(" POINT_OF_VIEW "|needs|experiences?) of (the|a) " A_CHILD "|" A_CHILD "('|’)?s (" POINT_OF_VIEW ")|(every|each|any) " A_CHILD "|" \
    "child[- ](focus+ed|cent(e?red|ric)|friendly)|focus on the " A_CHILD
#define COUNT "(\\d+|two|three|four|five|six|seven|eight|nine|ten|twelve|fifteen|twenty)"
#define PROPORTION \
    "(" COUNT " (out )?of (the )?" COUNT "|(most|many|all|half|few|several|majority|quarters?|thirds?)( of)?( the)?) " \
    "(\\w+ )?(cases|files|records|visits|assessments|plans|referrals|audits)"
/* The name of a kind of harm. */
#define HARM \
    "(child |parental )?((domestic|sexual|physical|emotional|criminal|online|honour[- ]based|adolescent|familial) ){0,2}" \
    "(abuse|violence|neglect|exploitation|grooming)|self[- ]harm|suicide|radicalisation|fgm|female genital mutilation|cs[ae]|cce|" \
    "forced marriage|modern slavery|trafficking|county lines|coercive control|(parental )?(substance|drug|alcohol) (mis)?use|" \
    "harmful sexual behaviour|non-accidental injur(y|ies)|(bruising|injuries) (in|to) (non-mobile )?(babies|infants)|" \
    "missing (children|episodes)|(significant|serious) harm"
#define HARMS "(" HARM ")((,| and| or) (" HARM ")){0,4}"
#define GROUP "(children|young people|girls|boys|pupils|students|babies|families)"
/* Harm as a subject of the work. The words beside it must show this: "attendance fell because of neglect"
 * reports harm. */
#define TOPIC \
    "((?<!no )(responses?|respond(s|ed|ing)?( \\w+ly| well)?) to|" \
    "(recognition|identification|understanding|awareness|recording|prevention|oversight|victims|survivors|perpetrators) of|" \
    "(confiden(ce|t)|skill(s|ed)|expertise) (in|with|around)( \\w+ing( about| to| with)?)?|" \
    "(curiosity|learning|messages|information[- ]sharing|routinely ask) (about|around|on)|(thresholds|screening|provision) for|" \
    "(" WORKERS ") (\\w+ ){0,2}(understand|recognise|identify|ask about|know how to \\w+)|" \
    "(for|to|with|of) " GROUP " (at risk of|affected by|experiencing))" \
    "( (the )?(signs|indicators|reports|risks?|impact) of)? " HARMS "|" \
    "(for|to|with|of) " GROUP " who (go missing|self[- ]harm)|" \
    HARMS " (work|prevention|provision|(is|was|are|were|remains?) (an? (\\w+ )?(strength|theme|priority)|" \
    "(well|poorly|not always|consistently) (understood|recogni[sz]ed|identified|recorded))|" \
    "(featured|(was|were) (an? (\\w+ )?(feature|factor)|identified|present))(?= in " PROPORTION "))"

static SafeguardPattern work = {WORK};
static SafeguardPattern practice = {TOPIC "|" ANY_CHILD "|" PROPORTION};
static SafeguardPattern harm = {HARM};
/* A particular person, or something that was done to one. */
static SafeguardPattern person = {
    "s?he|hi[ms]|her|(him|her)self|me|my|baby|infant|toddler|boys?|girls?|pupils?|students?|sons?|daughters?|"
    "siblings?|brothers?|sisters?|(step-?)?(mum|dad|mother|father)|young person|teenager|"
    "child(?! (sexual|criminal|exploitation|abuse|neglect|protection|death|safeguarding))|"
    "(two|three|four|both|these|the|their) (children|kids)(?!\\S*s\\b)|(a|one) (parent|carer|teacher|family)|"
    "(year|month|week)s?[- ]old|\\d+ ?yo|y\\d+|(?-i:[A-Z][a-z]*), \\d\\d?|disclosed|alleged|told|said|"
    "at home|hits?|hurts?|bruise[ds]?|abused|neglected|assaulted|raped|groomed|exploited|"
    "beat(s|en)|(punch|kick|slapp|smack|whipp|strangl|starv|scald|molest)ed|shaken|bitten|burn(s|t|ed)|welts"};
/* In a sentence about practice, these are not a particular person. */
static SafeguardPattern anybody = {
    ANY_CHILD "|(" WORKERS ") (said|told)|(for|of|with|among|to) (teenage |young )?(girls|boys|pupils|students)( and (girls|boys))?|"
    "the " A_CHILD "(?= (was|had been) (seen|spoken to|heard|involved|consulted|listened to|visited)\\b)"};
static SafeguardPattern one_case = {
    "(case|family|file) (\\d+|(?-i:[A-Z]))|(one|1|this|that|another) (\\w+ )?(case|file|family|household|address)|"
    "(one|1) (out )?of (the )?" COUNT};
/* These may mean one family, or harm that is going on. */
static SafeguardPattern particulars = {
    "(the|a) (family|home|household|house|flat|address|parents?|carers?)|parents|uncle|aunt|lodger|boyfriend|i|"
    "(" HARM ") (by|from|at|in) (an?|the|their)(?! (partnership|area|borough|county|city|workforce))|"
    "(is|are|remains?) (still |now |currently )?(at (\\w+ )?risk|unsafe|not safe|living with|experiencing|suffering)|"
    "(?<!who )(is|are|was|were) (a )?victims? of|(heard|know|told) of|"
    "ongoing|happening|going on|getting worse|disclos\\w+|today|tonight|yesterday|last night|this (morning|afternoon|week)"};
/* Words that often have a capital letter, and are not a person's name. */
static SafeguardPattern not_a_name = {
    "(?=(?-i:[A-Z]))(" WORK "|" WORKERS "|" HARM "|\\w+(tion|sion|ment|ship|ness)s?|\\w{3,}ing|responses?|confidence|voices?|thresholds|"
    "the|there|this|these|it|we|our|some|most|many|more|all|both|good|strong|clear|poor|early|overall|however|work|"
    "child(ren)?|social|care|health|housing|education|help|support|risks?|records|files|quality|use|"
    "january|february|march|july|september|october|november|december)"};
/* A capital letter in the middle of a sentence, or on a subject at its start. It may also be a place or a project. */
static SafeguardPattern possible_name = {
    "(?-i:(?<=[a-z,] )[A-Z][a-z]+|[A-Z][a-z]+(?=['’,]| (had|and|who|will|may|can|did|\\w+s|\\w+ed)\\b))"};
static SafeguardPattern named_person = {
    "(?-i:[A-Z][a-z]+)(,? who)? ((is|was|has been|may be) (still |now )?(being(?! (inspected|reviewed|audited))|at (\\w+ )?risk|a victim|self[- ]harming|suicidal|"
    "missing|living with|left|going missing)|self[- ]harm(s|ed)|lives with|goes missing)"};
/* clang-format on */

static gboolean
names_concern (const char *text)
{
  SafeguardNoteTraits traits;
  g_autoptr (GPtrArray) taken = safeguard_words_read_as (text, SAFEGUARD_READ_OLDER, &traits, NULL);

  return safeguard_taken_names_concern (taken);
}

static gboolean
mentions_name (const char *text, SafeguardPattern *pattern)
{
  g_autofree char *names = safeguard_pattern_replace (&not_a_name, text, "it");

  return has (names, pattern);
}

/* Whether @sentence is about practice in general, and names harm only as a topic. */
static gboolean
is_general (const char *sentence)
{
  if (!has (sentence, &practice))
    return FALSE;

  g_autofree char *people = safeguard_pattern_replace (&anybody, sentence, "them");
  g_autofree char *plain = safeguard_pattern_replace (&practice, sentence, "it");
  g_autofree char *rest = safeguard_pattern_replace (&anybody, plain, "it");

  return !has (people, &person) && !has (rest, &harm) && !names_concern (rest)
         && !safeguard_words_state (rest, SAFEGUARD_LEADS_TO_ENQUIRIES, FALSE);
}

static gboolean
may_be_about_a_case (const char *text)
{
  return has (text, &one_case) || has (text, &particulars) || mentions_name (text, &possible_name);
}

static gboolean
is_about_work (const char *sentence)
{
  return has (sentence, &work) && !has (sentence, &one_case)
         && !mentions_name (sentence, &named_person);
}

/* (transfer full) */
static char *
remove_sentences (const char *text, gboolean (*is_unwanted) (const char *))
{
  g_auto (GStrv) sentences = g_strsplit (text, ".", -1);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    if (is_unwanted (*sentence))
      **sentence = '\0';

  return g_strjoinv (".", sentences);
}

/* The note reader assumes that its text is about a child. But a partnership often names harm as a
 * topic, as in "the exploitation subgroup met". So text that mentions nobody must name a sign, and
 * not as a topic. If it mentions somebody, any sentence may be about them. */
gboolean
safeguard_words_suggest_harm (const char *text)
{
  g_autofree char *particular
      = may_be_about_a_case (text) ? g_strdup (text) : remove_sentences (text, is_general);

  if (has (particular, &person))
    return safeguard_words_state (text, SAFEGUARD_LEADS_TO_SIGN, FALSE);

  g_autofree char *rest = remove_sentences (particular, is_about_work);

  return names_concern (rest) && safeguard_words_state (rest, SAFEGUARD_LEADS_TO_SIGN, FALSE);
}
