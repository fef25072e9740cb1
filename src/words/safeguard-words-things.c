/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stops danger to a thing from being read as danger to a person. The patterns list what is safe to
 * leave out, so any other wording still counts as danger. */
#include "safeguard-words-things-private.h"

#include <string.h>

#include "safeguard-pattern-private.h"

/* clang-format off */
#define OWNER "(?:the|this|our|their|her|his|my|its) (?:\\w+(?:'|’)s )?"
/* The thing must be the whole subject, unlike in "the child in the project is in danger". */
#define SUBJECT_START \
  "(?:(?:^|(?<=[.!?]\\s)(?=(?-i:[A-Z]))|(?:because|but) )(?:" OWNER ")?" \
  "|(?:(?<=[.!?;:,]\\s)|(?:that|so|says?|said|thinks?) )" OWNER ")" \
  "(?:(?:current|new|whole|foster|adoptive|kinship|residential|school|training|support|care" \
  "|partnership|early help|long[ -]term) ){0,2}"
/* A building, a vehicle or a group has people in it, so none is listed. Grant and Job are also
 * names. */
#define THING \
  "(?:funding|budget|contract|project|programme|tenancy|plan|package|arrangement" \
  "|agreement|deadline|timescale|timetable|reputation|apprenticeship" \
  "|(?:school|college|nursery) place|(?<=the )grant|(?<=her |his )job)s?"
/* These words can stand for people, so the note must also say what may happen. */
#define ARRANGEMENT "(?:placement|adoption|relationship|marriage|service|meeting|review|case)s?"
#define IS " (?:is|are|remains?|seems?|(?:may|could|will|would) be)(?: now| still)? "
#define DEGREE "(?:immediate|imminent|serious|grave|great|real) "
#define IN_DANGER "(?:in (?:" DEGREE ")?danger|(?:at|under) " DEGREE "(?:risk|threat))"
#define OF_ENDING \
  " of (?:breaking down|break ?down|disruption|ending|failing|closing|closure|drift(?:ing)?" \
  "|slipping|running out|falling (?:apart|through)|being (?:closed|cancelled|withdrawn|delayed))"
/* These can happen to a person too. */
#define OF_LOSS " of (?:collapse|collapsing|being (?:cut|lost|missed|overspent))"
#define END "(?=\\s*$|[.!;]| (?:because|unless|if|due to|(?:this|next) (?:week|month|term|year))\\b)"
#define END_OR_MORE "(?:" END "|(?=,| (?:and|but|so|as|after)\\b))"

static SafeguardPattern thing = {
    SUBJECT_START THING IS "\\K" IN_DANGER "(?:(?:" OF_ENDING "|" OF_LOSS ")" END_OR_MORE "|" END ")",
    NULL};

static SafeguardPattern arrangement = {
    SUBJECT_START ARRANGEMENT IS "\\K" IN_DANGER "(?=" OF_ENDING END_OR_MORE ")"
    "|(?:" IN_DANGER "|" DEGREE "risk)(?= of (?:placement|adoption) (?:breakdown|disruption)" END ")",
    NULL};

/* "Funding is in danger. So is the child." */
static SafeguardPattern shared_danger = {
    "(?:so|as) (?:is|are|am|may|might|could|will|would)|too|also|as well|likewise|the same|with it"
    "|more so|life|lives",
    NULL};
/* clang-format on */

/* A quick test, so that most notes need no pattern to be compiled. */
static gboolean
may_match (const char *text)
{
  g_autofree char *lower = g_ascii_strdown (text, -1);

  return strstr (lower, " danger") != NULL || strstr (lower, " risk") != NULL
         || strstr (lower, " threat") != NULL;
}

static void
leave_out (char *phrase, gsize length)
{
  memset (phrase, ' ', length);
}

/* Writes "at risk", because a placement that may break down is still a concern. The two words start
 * where the phrase's first and last words did. */
static void
soften (char *phrase, gsize length)
{
  char *last = g_strrstr_len (phrase, (gssize)length, " ") + 1;

  leave_out (phrase, length);
  memcpy (phrase, "at", 2);
  memcpy (last, "risk", 4);
}

/* Finds each match in @text, and changes the same bytes of @copy. */
static void
change_matches (SafeguardPattern *pattern,
                const char *text,
                char *copy,
                void (*change) (char *, gsize))
{
  g_autoptr (GMatchInfo) match = NULL;
  int from, to;

  g_regex_match (safeguard_pattern_compile (pattern), text, 0, &match);
  while (g_match_info_matches (match) && g_match_info_fetch_pos (match, 0, &from, &to))
    {
      change (copy + from, (gsize)(to - from));
      g_match_info_next (match, NULL);
    }
}

/* Returns a text of the same length, or NULL if nothing needs to change. (transfer full) */
static char *
reword (const char *text)
{
  if (!may_match (text))
    return NULL;

  g_autofree char *copy = g_strdup (text);

  change_matches (&thing, text, copy, leave_out);
  change_matches (&arrangement, text, copy, soften);
  if (strcmp (copy, text) == 0
      || g_regex_match (safeguard_pattern_compile (&shared_danger), text, 0, NULL))
    return NULL;

  return g_steal_pointer (&copy);
}

void
safeguard_words_init_about_people (SafeguardWords *self, const char *text)
{
  g_autofree char *reworded = reword (text);

  safeguard_words_init (self, reworded != NULL ? reworded : text);
  self->text = text;
  /* A word may be shorter than the one that it replaced. */
  for (guint i = 0; reworded != NULL && i < self->words->len; i++)
    {
      SafeguardWord *word = &g_array_index (self->words, SafeguardWord, i);

      while (g_ascii_isalpha (text[word->to]))
        word->to++;
    }
}
