/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Sets the response to a note that only gives a child's carer, an absence from school, occasional
 * lateness or routine news of a baby.
 *
 * The points mistake these for harm, because serious notes often begin in the same way. So they are
 * matched against lists of neutral words. If a note has any other word, the points decide as
 * usual. */
#include "safeguard-points-private.h"

#include "safeguard-list-private.h"
#include "safeguard-plain-words-private.h"

/* clang-format off */
/* A higher number could be an adult's age or a long absence. */
#define SMALL_NUMBER "(?:1[0-7]|\\d)[a-z]{0,3}|[12]\\d(?= (?:school )?days)|\\d\\d(?:st|nd|rd|th)"
/* The pupil's name in a note about absence, as in "Sam has" or "Sam, 12,". In a note about care, the
 * first word could describe the carer, as in "Boyfriend is". */
#define FIRST_NAME "^(?-i:[A-Z][a-z]+)(?= (?:has|hasn|is|lives|in year|aged?)\\b|,? \\(?\\d)"
#define NEUTRAL \
  SMALL_NUMBER "|" \
  "one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|thirteen|fourteen|" \
  "fifteen|twenty(?= days)|several|few|couple|(?:day|week|month|year|yr|term)s?|fortnight|half|old|aged?|yo|" \
  "january|february|march|april|may|june|july|august|september|october|november|december|" \
  "christmas|easter|summer|(?<!had a |has a |with |her |his )child|" \
  "pupil|student|(?:boy|girl)(?![ -]friend)|teenager|he|she|his|her|their|our|my|we|i|" \
  "a|an|the|is|are|was|has|have|had|been|being|be|for|since|from|of|in|at|to|with|and|as|now|over|" \
  "about|nearly|more|than|last|past|this|that|it|what|do|does|should|s"
#define CLOSE_RELATIVE \
  "(?:grand(?:mother|father|parents?|ma|pa|d?ad)|gran(?:ny)?|nan(?:n?a)?|aunt(?:ie|y)?|uncle|" \
  "sister|brother|step-? ?(?:mother|father|mum|dad|parent))"
#define SCHOOL "(?:school|college|lessons)"
/* Matches any word that is not listed. */
#define OTHER_THAN(words) "(?!(?:" NEUTRAL "|" words ")\\b)\\w+"

static SafeguardPattern absence = {
    "(?<!not |never |not been |never been |n't been |no )"
    "(?:(?:absent from|absence from|been off|off) " SCHOOL "|unauthori[sz]ed absences?"
    "|(?:not|\\w+n(?:'|’)?t) (?:attended|attending|been (?:to|in|at)) " SCHOOL
    "|missed \\w+ (?:days|weeks) of " SCHOOL ")", NULL};
/* An absence of over a month is not routine. Nor is being "with" someone, or "she is 12 weeks". */
static SafeguardPattern beyond_absence = {
  "months|terms|since|years?(?![ -]old| \\d)|with(?! no )|"
  "(?:[5-9]|\\d\\d|five|six|seven|eight|nine|ten|eleven|twelve|\\w+teen) ?(?:weeks|wks)|"
  "(?:is|s) (?:\\w+ ){1,2}weeks|" OTHER_THAN (
  FIRST_NAME "|"
  "(?:phoned|called|rang)(?= home)|(?<=phoned |called |rang )home|left(?= (?:a )?message)|"
  "messages?|sent(?= (?:a )?letter)|letters?|unexplained(?= absence)|running(?=[.,]|$)|"
    SCHOOL "|absent|absences?|off|missed|attend\\w*|unauthori[sz]ed|consecutive|continuous\\w*|row|"
    "all|not|hasnt?|t|no|without|reason|explanation|given|permission|authori[sz]\\w+"), NULL};
/* Lateness "every day" or "for weeks" may show a need. So may coming home late. */
static SafeguardPattern lateness = {"(?:was|were|been|is|arrived|came in) (?:\\w+ minutes )?late", NULL};
static SafeguardPattern beyond_lateness = {
    "months|terms|since|weeks|years?(?![ -]old| \\d)|with|(?:[4-9]|\\d\\d|four|five|six|seven|eight|nine|ten|several) (?:times|days|mornings)|"
    OTHER_THAN (FIRST_NAME "|^(?-i:[A-Z][a-z]+)(?= (?:was|arrived|came)\\b)|" SCHOOL "|late|were|arrived|came|minutes|once|twice|times|on|today|"
                "yesterday|mornings?|registration|class|(?:mon|tues|wednes|thurs|fri)day"), NULL};
static SafeguardPattern unauthorised = {"unauthori[sz]ed", NULL};
static SafeguardPattern beyond_living = {OTHER_THAN (
    CLOSE_RELATIVE "|liv(?:es?|ed|ing)|stay(?:s|ed|ing)?|cared|looked|after|by|family|friends?|best|"
    "neighbours?|god(?:mother|father|parents)|host|great|cousin|[mp]aternal|mother|father|mum|dad|"
    "parents?|while|whilst|because|stud(?:y|ies|ying)|abroad|overseas|away|"
    "(?<=ther |mum |dad |parents |ther is |mum is |dad is |parents are )work(?:s|ing)?|"
    "seems|happy|settled|doing(?= well)|well|(?<=attends |attending )school|attend(?:s|ing)|"
  "private(?:ly)?|foster(?:ing|ed)|arrange(?:d|ment)|agree(?:d|ment)|counts?"), NULL};
static SafeguardPattern with_relative = {
    "(?:(?:liv|stay)\\w+ with|(?:cared for|looked after) by) (?:(?:his|her|their|an?) )?"
    "(?:(?:[mp]aternal|adult|older) )?" CLOSE_RELATIVE "(?!'|’)", NULL};
static SafeguardPattern other_carer = {
    "friends?|neighbours?|god\\w+|host|great|cousins?|unrelated|related|really|calls?|someone|"
    "man|woman|couple|lady|not|but|until|moved|now|then", NULL};
static SafeguardPattern babys_age = {
    "(?<![\\w,] )(?:q+|s?he|(?:the )?baby)(?: is|'s|’s) (?:now )?(?:an? )?\\w+[ -](?:day|week|month)s?[ -]old"
    "(?: baby)?(?: boy| girl)?(?=[.;\\n]|$)", NULL};
/* Low points do not show that a sentence is safe for a baby: "He feeds once a day". */
static SafeguardPattern baby_news = {
    "(?:(?:(?:q+|s?he|(?:the |mum and )?baby) (?:is|are) )?(?:(?:feeding|doing|growing) well|gaining weight|thriving)|"
    "(?:dentist|jabs|immunisations|vaccinations)(?: is| are)? (?:booked|up to date)|"
    "(?:q+|s?he|(?:the )?baby) had (?:his|her) (?:jabs|immunisations|vaccinations)|"
    "(?:the )?(?:health visitor|midwife) (?:came|visited)|(?:mum|dad) registered the birth|no concerns)"
    "(?: today| yesterday)?(?=[.;\\n]|$)", NULL};
/* clang-format on */

gboolean
safeguard_found_states_fostering (const GArray *found)
{
  return safeguard_found_states (found, "privately-fostered");
}

/* Care by a close relative is not private fostering (Children Act 1989, sections 66 and 105). The
 * carer may only be called an aunt, so this leaves a question. */
static void
doubt_fostering (GArray *found)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, found)
    if (one->said == SAFEGUARD_SAID_PRESENT && g_str_equal (one->meaning->id, "privately-fostered"))
      one->said = SAFEGUARD_SAID_DOUBTFUL;
}

/* Whether @text only gives a baby's age and routine news. */
static gboolean
is_routine_baby_note (const char *text)
{
  if (!has (text, &babys_age))
    return FALSE;

  g_autofree char *news = safeguard_pattern_replace (&babys_age, text, "");
  g_autofree char *rest = safeguard_pattern_replace (&baby_news, news, "");

  return rest[strspn (rest, " .;\r\n")] == '\0';
}

static gboolean
is_occasional_lateness (const char *text)
{
  return has (text, &lateness) && !has (text, &beyond_lateness);
}

char *
safeguard_triage_limit_routine (SafeguardTriage *self, SafeguardWords *words, const char *text)
{
  GArray *found = words->found;
  gboolean is_fostered = safeguard_found_states_fostering (found);
  gboolean is_with_relative
      = is_fostered && has (text, &with_relative) && !has (text, &other_carer);
  char *absent = NULL;

  if (is_with_relative)
    {
      doubt_fostering (found);
      doubt_fostering (self->in_sentences);
    }

  SafeguardLeadsTo stated
      = MAX (safeguard_found_get_highest (found), safeguard_found_get_highest (self->in_sentences));

  if (stated >= SAFEGUARD_LEADS_TO_SIGN)
    return NULL;
  if (stated == SAFEGUARD_LEADS_TO_NONE && self->level > stated
      && self->level < SAFEGUARD_LEADS_TO_DANGER && is_routine_baby_note (text))
    {
      self->may_be_harm |= self->level >= SAFEGUARD_LEADS_TO_SIGN;
      self->level = stated;
      return NULL;
    }
  if (stated == SAFEGUARD_LEADS_TO_NONE && self->level == SAFEGUARD_LEADS_TO_HELP
      && is_occasional_lateness (text))
    {
      self->may_be_harm = FALSE;
      self->level = stated;
      return NULL;
    }
  /* The search for other words is slow, so it runs only if there is an absence. */
  if (is_fostered ? has (text, &beyond_living)
                  : (self->level == SAFEGUARD_LEADS_TO_NONE && !has (text, &unauthorised))
                        || !has (text, &absence) || has (text, &beyond_absence)
                        || (absent = safeguard_pattern_find (&absence, text)) == NULL)
    return NULL;
  self->may_be_harm
      = !is_with_relative && (self->may_be_harm || self->level >= SAFEGUARD_LEADS_TO_SIGN);
  self->level = MAX (stated, absent != NULL ? SAFEGUARD_LEADS_TO_HELP : SAFEGUARD_LEADS_TO_NONE);
  if (safeguard_found_states (found, "missing-from-education"))
    g_clear_pointer (&absent, g_free);

  return absent;
}
