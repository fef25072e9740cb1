/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-dispute-private.h"

#include <string.h>

#include "safeguard-plain-words-private.h"
#include "safeguard-words-private.h"

/* How many bytes around an escalation are searched for its subject, its object and a denial. */
#define MAX_BEFORE 80
#define MAX_AFTER 30

typedef struct
{
  SafeguardDisputeSubject subject;
  SafeguardPattern pattern;
} Subject;

typedef struct
{
  const char *stages;
  SafeguardPattern name, recipient, meeting, failure;
} Rank;

/* clang-format off */
#define SUBJECT(id, name, topic, pattern) {{id, name, SAFEGUARD_TOPIC_##topic}, NORMALISED (pattern)},
#define RANK(stages, pattern)
#define PATTERN(name, pattern)
#define AS_TYPED(name, pattern)
static Subject subjects[] = {
#include "lists/disputes.def"
};
#undef SUBJECT
#undef RANK

#define SUBJECT(id, name, topic, pattern)
#define RANK(stages, pattern) \
  {stages, NORMALISED (pattern), NORMALISED (TAKEN_TO " (" pattern ")"), \
   NORMALISED ("(" pattern ") " HAVE_TALKED), NORMALISED ("(" pattern ") " HAVE_FAILED)},
static Rank ranks[] = {
#include "lists/disputes.def"
};
#undef RANK
#undef PATTERN
#undef AS_TYPED

#define RANK(stages, pattern)
#define PATTERN(name, pattern) static SafeguardPattern PATTERN_##name = NORMALISED (pattern);
#define AS_TYPED(name, pattern) static SafeguardPattern PATTERN_##name = {pattern, NULL, FALSE};
#include "lists/disputes.def"
/* clang-format on */

/* --- escalation */

typedef enum
{
  ANY_MENTION,
  NOT_DENIED,    /* it is not denied or only planned */
  BY_THE_PARTIES /* the same, and a practitioner or an agency did it */
} Check;

static gboolean
passes (const char *plain, int start, Check check)
{
  if (check == ANY_MENTION)
    return TRUE;

  int length = MIN (start, MAX_BEFORE);
  g_autofree char *before = g_strndup (plain + start - length, (gsize)length);
  g_autofree char *after = g_strndup (plain + start, MAX_AFTER);
  g_autofree char *around = g_strconcat (length == start ? " ," : "", before, "# ", after, NULL);

  return !has (around, &PATTERN_NOT_ESCALATED)
         && (check == NOT_DENIED || has (around, &PATTERN_ESCALATED_BY));
}

static gboolean
has_happened (const char *plain, SafeguardPattern *pattern, Check check)
{
  int start;

  SAFEGUARD_MATCH_FOREACH (match, pattern, plain)
    if (g_match_info_fetch_pos (match, 0, &start, NULL) && passes (plain, start, check))
      return TRUE;

  return FALSE;
}

static guint
parse_number (const char *number)
{
  static const char *const numbers[] = {"one", "two", "three", "four", "five"};

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    if (strcmp (number, numbers[i]) == 0)
      return i + 1;

  return (guint)g_ascii_digit_value (*number);
}

/* The highest stage number in the matches of @pattern, or 0. */
static guint
find_number (const char *plain, SafeguardPattern *pattern, Check check)
{
  guint highest = 0;
  int start;

  SAFEGUARD_MATCH_FOREACH (match, pattern, plain)
    {
      g_autofree char *number = g_match_info_fetch_named (match, "number");

      if (g_match_info_fetch_pos (match, 0, &start, NULL) && passes (plain, start, check))
        highest = MAX (highest, parse_number (number));
    }

  return highest;
}

/* Where an escalation went. */
static SafeguardStageWords
find_destination (const char *plain)
{
  guint number = find_number (plain, &PATTERN_TO_STAGE, BY_THE_PARTIES);
  SafeguardStageWords stage = {number > 1 ? number : 0, NULL, FALSE};

  for (guint i = 0; stage.ids == NULL && i < G_N_ELEMENTS (ranks); i++)
    if (has (plain, &ranks[i].name)
        && (has_happened (plain, &ranks[i].recipient, BY_THE_PARTIES)
            || (has_happened (plain, &ranks[i].meeting, NOT_DENIED)
                && !has (plain, &ranks[i].failure))))
      stage.ids = ranks[i].stages;

  return stage;
}

static SafeguardStageWords
find_failure (const char *plain)
{
  SafeguardStageWords stage = {MAX (find_number (plain, &PATTERN_STAGE_FAILED, NOT_DENIED),
                                    find_number (plain, &PATTERN_STAGE_TRIED, BY_THE_PARTIES)),
                               NULL, FALSE};

  for (guint i = 0; stage.ids == NULL && i < G_N_ELEMENTS (ranks); i++)
    if (has (plain, &ranks[i].name) && has_happened (plain, &ranks[i].failure, NOT_DENIED))
      stage.ids = ranks[i].stages;
  stage.has_failed = stage.number > 0 || stage.ids != NULL
                     || has_happened (plain, &PATTERN_MEETING_FAILED, BY_THE_PARTIES);

  return stage;
}

static gboolean
names_stage (const SafeguardStageWords *stage)
{
  return stage->number > 0 || stage->ids != NULL;
}

gboolean
safeguard_words_say_escalated (const char *text)
{
  g_autofree char *plain = normalise (text);
  SafeguardStageWords stage = find_destination (plain);

  return names_stage (&stage) || has_happened (plain, &PATTERN_ESCALATED, BY_THE_PARTIES);
}

gboolean
safeguard_words_say_escalated_twice (const char *text)
{
  return says (text, &PATTERN_ESCALATED_TWICE);
}

gboolean
safeguard_words_say_stage_failed (const char *text)
{
  g_autofree char *plain = normalise (text);

  return find_failure (plain).has_failed;
}

SafeguardStageWords
safeguard_words_read_stage (const char *text)
{
  g_autofree char *plain = normalise (text);
  SafeguardStageWords stage = find_destination (plain), failure = find_failure (plain);

  /* "went to the managers, who could not agree" */
  if (failure.has_failed && failure.number >= stage.number
      && (stage.ids == NULL || stage.ids == failure.ids))
    return failure;
  if (names_stage (&stage) || has (plain, &PATTERN_ESCALATED))
    return stage;
  stage.number = find_number (plain, &PATTERN_STAGE, ANY_MENTION);
  for (guint i = 0; stage.ids == NULL && i < G_N_ELEMENTS (ranks); i++)
    if (has (plain, &ranks[i].name))
      stage.ids = ranks[i].stages;

  return stage;
}

gboolean
safeguard_stage_words_name_lead_partners (const SafeguardStageWords *stage)
{
  return stage->ids == ranks[0].stages;
}

/* Those who received an escalation are neither its subject nor its parties. */
static char *
normalise_without_recipients (const char *text)
{
  char *plain = normalise (text);

  for (guint i = 0; i < G_N_ELEMENTS (ranks); i++)
    if (has (plain, &ranks[i].name))
      plain = blank_out (plain, &ranks[i].recipient);

  return plain;
}

/* --- the child */

gboolean
safeguard_words_name_a_concern (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  return safeguard_taken_names_concern (taken);
}

char *
safeguard_words_find_at_risk (const char *text)
{
  return safeguard_pattern_find (&PATTERN_AT_RISK, text);
}

char *
safeguard_words_mask_unanswered (const char *text)
{
  return safeguard_pattern_blank (&PATTERN_UNANSWERED, text);
}

/* @text without the ordinary words of a disagreement. (transfer full) */
static char *
remove_business (const char *text)
{
  g_autofree char *plain = blank_out (normalise_without_recipients (text), &PATTERN_BUSINESS);

  return g_strdup (g_strstrip (g_strdelimit (plain, ",", ' ')));
}

gboolean
safeguard_words_are_only_business (const char *text)
{
  g_autofree char *rest = remove_business (text);

  return *rest == '\0' && !safeguard_words_name_a_concern (text);
}

/* Whether @plain names somebody's needs, or suggests harm, apart from @subject. The words of that
 * subject would suggest needs by themselves: "cannot afford". */
static gboolean
describes_needs (const char *plain, SafeguardPattern *subject)
{
  g_auto (GStrv) clauses = g_strsplit (plain, ",", -1);
  g_autoptr (GString) rest = g_string_new (NULL);

  for (guint i = 0; clauses[i] != NULL; i++)
    {
      g_autofree char *other = remove_business (clauses[i]);

      if (*other != '\0')
        g_string_append_printf (rest, "%s. ", has (clauses[i], subject) ? other : clauses[i]);
    }

  g_autoptr (GPtrArray) taken = safeguard_words_read (rest->str);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->said == SAFEGUARD_SAID_PRESENT
          && one->meaning->leads_to >= (one->meaning->fact != NULL ? SAFEGUARD_LEADS_TO_HELP
                                                                   : SAFEGUARD_LEADS_TO_SIGN))
        return TRUE;
    }

  return FALSE;
}

/* The reader of concerns does not know every need, so these patterns add to it. */
static gboolean
is_about_a_person (const char *text, const char *plain)
{
  return has (plain, &PATTERN_PERSONAL_NEED) || has (plain, &PATTERN_PERSON_LACKS)
         || has (text, &PATTERN_PAYS_FOR_PERSON);
}

/* --- subject and parties */

void
safeguard_words_list_subjects (GPtrArray *ids)
{
  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    if (subjects[i].subject.id != NULL)
      g_ptr_array_add (ids, (char *)subjects[i].subject.id);
}

const SafeguardDisputeSubject *
safeguard_words_read_subject (const char *text)
{
  g_autofree char *plain = blank_out (normalise_without_recipients (text), &PATTERN_NOT_A_CHILD);
  const SafeguardDisputeSubject *child = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    {
      const SafeguardDisputeSubject *subject = &subjects[i].subject;

      if (has (plain, &subjects[i].pattern))
        return child != NULL
                       && (is_about_a_person (text, plain)
                           || describes_needs (plain, &subjects[i].pattern))
                   ? child
                   : subject;
      if (subject->id == NULL && subject->topic == SAFEGUARD_TOPIC_CHILD)
        child = subject;
    }

  return NULL;
}

gboolean
safeguard_words_name_all_partners (const char *text)
{
  g_autofree char *plain = normalise_without_recipients (text);

  return has (plain, &PATTERN_ALL_PARTNERS);
}

gboolean
safeguard_words_say_many_agencies (const char *text)
{
  return says (text, &PATTERN_MANY_AGENCIES);
}

char **
safeguard_words_list_party_words (const char *text)
{
  g_autofree char *plain = blank_out (normalise_without_recipients (text), &PATTERN_NOT_A_PARTY);

  return g_strsplit (g_strstrip (plain), " ", -1);
}
