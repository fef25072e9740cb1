/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names the kinds of harm that a text describes, so that it can be compared with known harm. */
#include "safeguard-area-internal.h"

#include "safeguard-plain-words-private.h"
#include "safeguard-words-news-private.h"

/* Adds the signs of harm that @text has as @said. Danger is left out if it @has_own_check. */
static void
add_facts (GPtrArray *facts, const char *text, SafeguardSaid said, gboolean has_own_check)
{
  SafeguardNoteTraits traits;
  g_autoptr (GPtrArray) taken = safeguard_words_read_as (text, SAFEGUARD_READ_FIELD, &traits, NULL);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];
      const char *fact = one->meaning->fact;

      if (one->said == said && fact != NULL && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
          && !(has_own_check && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_DANGER)
          && !g_ptr_array_find_with_equal_func (facts, fact, g_str_equal, NULL))
        g_ptr_array_add (facts, (gpointer)fact);
    }
}

#define PATTERN(name, pattern) static SafeguardPattern PATTERN_##name = NORMALISED (pattern);
#include "words/lists/blows.def"
#include "words/lists/findings.def"
PATTERN (MOTHER_IS_SUBJECT,
         "(mother|mum) (said|says|told|reported|reports|disclosed|alleged)|"
         "(?<=^ )(the |her |his )?(mother|mum) (was|is|has been|had been)(?! (\\w+ )?\\w+ing )")
PATTERN (BLOW_BEFORE_MOTHER, "(" STRIKES "|physical(ly)?)( \\S+){0,40} (mother|mum)")
PATTERN (NAMES_A_CHILD, "him|them|" CHILD "|belt|cane|slipper")
PATTERN (EXPLOITING, "exploit\\w++(?! (his|her|their|the) trust)")

/* Words that the reader takes for abuse, but that do not say what was done. */
static SafeguardPattern general_words
    = {"abus\\w+|(sexual|indecent)(ly)?[-\\s]+assault\\w*|harm\\w*|hurts?|"
       "(mis|mal|ill[-\\s]+)treat\\w*|hit\\s+the\\s+family\\s+hard|"
       "(badly|visibly)\\s+shaken(?!\\s+by)"};

/* The rest of a clause, in text that has not been normalised. It ends at punctuation, a joining
 * word, or the next thing that is done to someone. */
#define REST_OF_CLAUSE                                                                             \
  "(\\s+(?!(and|but|or|so|then|also|plus|as|who|while|whilst|when|where|before|after|until|"       \
  "because)\\b|"                                                                                   \
  "\\w+(ed|s|ing)\\s+(him|her|them|me|us|the)\\b)\\w[\\w'’-]*)*"
static SafeguardPattern attack_clause
    = {"(" STRIKES "|" ASSAULTS "|shaken|physical(ly)?\\s+(abus|assault|chastis|punish)\\w+|"
       "belt|cane|slipper)" REST_OF_CLAUSE};
static SafeguardPattern cruelty_clause
    = {"((lock|shut|chain|starv)\\w*|tie[sd]|tying|gagged|caged?)" REST_OF_CLAUSE};
static SafeguardPattern fear_clause = {"(scared|afraid|frightened|terrified)" REST_OF_CLAUSE};
/* Something that was done to a parent, such as "locked her mum in the flat". */
static SafeguardPattern parent_clause
    = {"((" STRIKES "|threw|throws|locks|attacks|assaults|\\w+ed)\\s+((her|his|their|the|my)\\s+)?"
       "(mum|mother|partner|wife)(?!['’])|"
       "(mum|mother)\\s+(was|is|ha[sd]\\s+been|being)\\s+(\\w+ly\\s+)?(" STRUCK
       "|\\w+ed))" REST_OF_CLAUSE};

static gboolean
has_fact (GPtrArray *facts, const char *fact)
{
  return g_ptr_array_find_with_equal_func (facts, fact, g_str_equal, NULL);
}

/* How many of @facts are in the rules' @list. */
static guint
count_listed (const GPtrArray *facts, const char *list)
{
  guint n = 0;

  for (guint i = 0; i < facts->len; i++)
    n += safeguard_reason_rules_have (list, facts->pdata[i]) ? 1 : 0;

  return n;
}

static gboolean
states (const char *text, SafeguardSaid said, const char *fact)
{
  g_autoptr (GPtrArray) facts = g_ptr_array_new ();

  add_facts (facts, text, said, FALSE);

  return has_fact (facts, fact);
}

/* Domestic abuse gets its own check, so harm to the mother needs no other. */
static gboolean
is_about_mother (const char *sentence, const GPtrArray *facts)
{
  return count_listed (facts, "between-adults") > 0 && says (sentence, &PATTERN_MOTHER_IS_SUBJECT)
         && !says (sentence, &PATTERN_BLOW_BEFORE_MOTHER)
         && !says (sentence, &PATTERN_NAMES_A_CHILD);
}

static void
leave_out (char **text, SafeguardPattern *pattern)
{
  g_autofree char *whole = *text;

  *text = safeguard_pattern_replace (pattern, whole, "");
}

static void
add_once (GPtrArray *facts, const char *fact)
{
  if (!has_fact (facts, fact))
    g_ptr_array_add (facts, (gpointer)fact);
}

/* Adds what @sentence says was done to a child. No list could hold every such act. So there is
 * other abuse if the reader still finds abuse without the words that are accounted for. */
static void
add_acts_in_sentence (GPtrArray *acts, const char *sentence, SafeguardSaid said)
{
  g_autoptr (GPtrArray) facts = g_ptr_array_new ();

  add_facts (facts, sentence, said, FALSE);
  if (!has_fact (facts, "abuse") || is_about_mother (sentence, facts))
    return;

  gboolean is_between_adults = count_listed (facts, "between-adults") > 0;
  g_autofree char *rest = g_strdup (sentence);

  if (is_between_adults)
    leave_out (&rest, &parent_clause);

  g_autofree char *specific = safeguard_pattern_replace (&general_words, rest, "");
  const char *attack = says (sentence, &PATTERN_BLOW)      ? "blow"
                       : says (specific, &PATTERN_ASSAULT) ? "assault"
                                                           : NULL;
  gboolean is_cruel = says (specific, &PATTERN_CRUELTY);
  /* Beside domestic abuse, "locked her in" may be about the mother or the child. */
  gboolean is_to_child = !is_between_adults || says (sentence, &PATTERN_NAMES_A_CHILD);

  if (attack != NULL)
    {
      add_once (acts, attack);
      leave_out (&rest, &attack_clause);
    }
  if (is_cruel)
    {
      add_once (acts, is_to_child ? "cruelty" : "cruelty-to-someone");
      leave_out (&rest, &cruelty_clause);
    }
  leave_out (&rest, &general_words);

  g_autofree char *without_fear = safeguard_pattern_replace (&fear_clause, rest, "");

  if (says (rest, &PATTERN_ROUGH_HANDLING) || states (without_fear, said, "abuse"))
    add_once (acts, "other-abuse");
  /* Beside harm that is named, fear is part of that harm. */
  else if (attack == NULL && !is_cruel && !is_between_adults && states (rest, said, "abuse"))
    add_once (acts, "fear");
}

/* (transfer container) */
static GPtrArray *
list_acts (const char *text, SafeguardSaid said)
{
  g_auto (GStrv) sentences = g_strsplit_set (text, SAFEGUARD_SENTENCE_ENDS, -1);
  GPtrArray *acts = g_ptr_array_new ();

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    add_acts_in_sentence (acts, *sentence, said);

  return acts;
}

GPtrArray *
safeguard_harm_list_acts (const char *text)
{
  return list_acts (text, SAFEGUARD_SAID_PRESENT);
}

static gboolean
describes_exploiting (const char *text)
{
  g_auto (GStrv) sentences = g_strsplit_set (text, SAFEGUARD_SENTENCE_ENDS, -1);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    if (says (*sentence, &PATTERN_EXPLOITING)
        && states (*sentence, SAFEGUARD_SAID_PRESENT, "exploitation"))
      return TRUE;

  return FALSE;
}

char *
safeguard_harm_name_facts (const char *text, gboolean has_own_check)
{
  g_autoptr (GPtrArray) facts = g_ptr_array_new_null_terminated (0, NULL, TRUE);

  add_facts (facts, text, SAFEGUARD_SAID_PRESENT, has_own_check);
  if (has_fact (facts, "abuse"))
    g_ptr_array_extend_and_steal (facts, safeguard_harm_list_acts (text));
  if (has_fact (facts, "exploitation") && describes_exploiting (text))
    g_ptr_array_add (facts, (gpointer) "exploiting");

  return facts->len > 0 ? g_strjoinv (" ", (char **)facts->pdata) : g_strdup (SAFEGUARD_NO_FACTS);
}

/* --- comparing text with a record's first account */

/* The facts that best say which harm @text has as @said. A general fact counts only if there is no
 * specific one, because "abuse" is also found in "sexual abuse". (transfer container) */
static GPtrArray *
list_harm (const char *text, SafeguardSaid said)
{
  GPtrArray *facts = g_ptr_array_new ();

  add_facts (facts, text, said, FALSE);

  const char *vague = count_listed (facts, "general") < facts->len ? "general" : "names-no-harm";
  g_autoptr (GPtrArray) acts
      = has_fact (facts, "abuse") ? list_acts (text, said) : g_ptr_array_new ();
  gboolean has_specific_act = count_listed (acts, "unspecific") < acts->len;
  gboolean has_injury = count_listed (facts, "blow") > 0;

  for (guint i = facts->len; i-- > 0;)
    if (safeguard_reason_rules_have (vague, facts->pdata[i])
        || (has_specific_act && g_str_equal (facts->pdata[i], "abuse")))
      g_ptr_array_remove_index (facts, i);
  /* The injury stands for the blow that caused it. */
  for (guint i = 0; i < acts->len; i++)
    if (!has_injury || !g_str_equal (acts->pdata[i], "blow"))
      g_ptr_array_add (facts, acts->pdata[i]);

  return facts;
}

void
safeguard_harm_add_account (GPtrArray *known, const char *text)
{
  g_ptr_array_extend_and_steal (known, list_harm (text, SAFEGUARD_SAID_PRESENT));
  g_ptr_array_extend_and_steal (known, list_harm (text, SAFEGUARD_SAID_PAST));
  /* A later text may give the blow without its injury. */
  g_ptr_array_extend_and_steal (known, safeguard_harm_list_acts (text));
}

gboolean
safeguard_harm_has_injury (const GPtrArray *known)
{
  return count_listed (known, "injuries") > 0;
}

/* Whether @fact, from @text, is harm that is @known in more general or more specific words. */
static gboolean
is_known_in_other_words (GPtrArray *known, const char *text, const char *fact)
{
  if (g_str_equal (fact, "exploitation"))
    return count_listed (known, "exploiting") > 0;
  if (safeguard_reason_rules_have ("described", fact))
    return has_fact (known, "abuse")
           || (safeguard_reason_rules_have ("goes-with-a-blow", fact) && has_fact (known, "blow"));
  if (!g_str_equal (fact, "abuse"))
    return FALSE;
  if (says (text, &PATTERN_BLOW))
    return has_fact (known, "blow");

  return count_listed (known, "described") + count_listed (known, "called-abuse") > 0;
}

gboolean
safeguard_harm_repeats_account (GPtrArray *known, const char *text)
{
  g_autoptr (GPtrArray) stated = list_harm (text, SAFEGUARD_SAID_PRESENT);

  for (guint i = 0; i < stated->len; i++)
    if (!has_fact (known, stated->pdata[i])
        && !is_known_in_other_words (known, text, stated->pdata[i]))
      return FALSE;

  return stated->len > 0;
}

gboolean
safeguard_harm_is_finding (const char *sentence)
{
  if (!says (sentence, &PATTERN_CLINICIAN_SAID))
    return FALSE;

  g_autofree char *rest = blank_out (normalise (sentence), &PATTERN_CLINICIAN_SAID);
  g_autoptr (GPtrArray) facts = g_ptr_array_new ();

  add_facts (facts, sentence, SAFEGUARD_SAID_PRESENT, FALSE);

  return has (rest, &PATTERN_FINDING) && !has (rest, &PATTERN_MORE_THAN_A_FINDING)
         && count_listed (facts, "injuries") + count_listed (facts, "causes-of-injury")
                == facts->len;
}
