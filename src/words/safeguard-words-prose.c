/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses which parts of a text field the reader sees. Only the reader judges them. */
#include "safeguard-words-prose-private.h"

#include "safeguard-plain-words-private.h"
#include "safeguard-words-dispute-private.h"
#include "safeguard-words-neutral-private.h"
#include "safeguard-words-news-private.h"
#include "safeguard-words-replies-private.h"
#include "safeguard-words-told-private.h"

#define PATTERN(name, pattern) static SafeguardPattern PATTERN_##name = NORMALISED (pattern);
#include "lists/times.def"

/* A record has only the date when the incident became known. An older date is background. */
#define MAX_DAYS_UNKNOWN 7

typedef struct
{
  SafeguardNoteNews news;
  SafeguardLeadsTo stated, past; /* as a first concern */
  gboolean is_plain_danger;
  gboolean names_harm; /* other than danger */
} Reading;

static Reading
read_text (const char *text)
{
  SafeguardNoteTraits traits;
  Reading reading = {0};
  g_autoptr (GPtrArray) taken
      = safeguard_words_read_as (text, SAFEGUARD_READ_FIELD, &traits, &reading.news);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      reading.names_harm |= one->said == SAFEGUARD_SAID_PRESENT
                            && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
                            && one->meaning->leads_to < SAFEGUARD_LEADS_TO_DANGER;
    }
  reading.stated = safeguard_taken_get_highest (taken, SAFEGUARD_SAID_PRESENT);
  reading.past = safeguard_taken_get_highest (taken, SAFEGUARD_SAID_PAST);
  reading.is_plain_danger
      = traits.is_plain_danger && reading.news >= SAFEGUARD_NEWS_POSSIBLE_EMERGENCY;

  return reading;
}

static SafeguardProse
judge (Reading reading)
{
  if (reading.news >= SAFEGUARD_NEWS_POSSIBLE_EMERGENCY)
    return SAFEGUARD_PROSE_DANGER;

  return reading.news >= SAFEGUARD_NEWS_CONCERN ? SAFEGUARD_PROSE_HARM : SAFEGUARD_PROSE_ROUTINE;
}

/* --- the present */

/* With a capital letter, these would be taken for names, and the date would be lost. */
static SafeguardPattern short_month = {"jan|feb|mar|apr|jun|jul|aug|sept?|oct|nov|dec"};

/* (transfer full) */
static char **
split_sentences (const char *text)
{
  g_autofree char *dated
      = g_regex_replace (safeguard_pattern_compile (&short_month), text, -1, 0, "\\L\\0", 0, NULL);
  g_autofree char *whole = safeguard_words_dup_neutral (dated != NULL ? dated : text);

  /* A full stop inside a date or a time does not end the sentence. */
  for (char *c = whole; *c != '\0'; c++)
    if (g_ascii_isdigit (c[0]) && c[1] == '.' && g_ascii_isdigit (c[2]))
      c[1] = '/';

  return g_strsplit_set (whole, ".;!?\n", -1);
}

/* Adds the clauses that are not about the past, or about what might happen. If @recounts, the past
 * tense is enough to show that something is over. */
static void
append_present (GString *out, const char *sentence, gboolean recounts)
{
  g_autofree char *plain = blank_out (normalise (sentence), &PATTERN_BACKGROUND);

  if (!has (plain, &PATTERN_PAST) && !has (plain, &PATTERN_POSSIBLE)
      && !has (plain, recounts ? &PATTERN_PAST_TENSE : &PATTERN_ACCOUNT))
    {
      g_string_append (out, plain);
      return;
    }
  plain = blank_out (plain, &PATTERN_CONJUNCTION);

  g_auto (GStrv) clauses = g_strsplit (plain, ",", -1);

  for (char **clause = clauses; *clause != NULL; clause++)
    if ((!recounts && has (*clause, &PATTERN_JUST_NOW))
        || (!has (*clause, &PATTERN_POSSIBLE)
            && (has (*clause, &PATTERN_PAST) ? has (*clause, &PATTERN_GOING_ON)
                                             : has (*clause, &PATTERN_PRESENT_TENSE)
                                                   || !has (*clause, &PATTERN_PAST_TENSE))))
      g_string_append_printf (out, "%s,", *clause);
}

static SafeguardProse
read_present (const char *text, gboolean recounts)
{
  g_auto (GStrv) sentences = split_sentences (text);
  g_autoptr (GString) present = g_string_new (NULL);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    {
      append_present (present, *sentence, recounts);
      g_string_append (present, ". ");
    }

  Reading reading = read_text (present->str);

  /* In an account, words with no tense may be about the past. */
  if (reading.is_plain_danger
      && (!recounts || says (present->str, &PATTERN_PRESENT_TENSE)
          || says (present->str, &PATTERN_JUST_NOW)))
    return SAFEGUARD_PROSE_PRESENT_DANGER;

  return present->len > SAFEGUARD_WORDS_MAX_LENGTH || judge (reading) == SAFEGUARD_PROSE_DANGER
             ? SAFEGUARD_PROSE_DANGER
             : SAFEGUARD_PROSE_ROUTINE;
}

SafeguardProse
safeguard_words_read_prose (const char *text, SafeguardProseCheck check)
{
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    return SAFEGUARD_PROSE_TOO_LONG;

  g_autofree char *masked = safeguard_words_mask_unanswered (text);
  SafeguardNoteNews least = check == SAFEGUARD_PROSE_FOR_ALL ? SAFEGUARD_NEWS_CONCERN
                                                             : SAFEGUARD_NEWS_POSSIBLE_EMERGENCY;
  SafeguardProse whole = judge ((Reading){.news = safeguard_words_read_field (masked, least)});

  if (whole < SAFEGUARD_PROSE_DANGER)
    return whole;

  SafeguardProse present = read_present (masked, check != SAFEGUARD_PROSE_FOR_DANGER);

  return check == SAFEGUARD_PROSE_FOR_PRESENT_DANGER ? present : MAX (whole, present);
}

gboolean
safeguard_words_state_fact (const char *text, const char *fact)
{
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    return FALSE;

  SafeguardNoteTraits traits;
  SafeguardNoteNews news;
  g_autoptr (GPtrArray) taken
      = safeguard_words_read_as (text, SAFEGUARD_READ_FIELD, &traits, &news);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = taken->pdata[i];

      if (one->said == SAFEGUARD_SAID_PRESENT && g_strcmp0 (one->meaning->fact, fact) == 0)
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_words_describe_harm_too (const char *text)
{
  g_auto (GStrv) sentences = split_sentences (text);
  gboolean has_harm = read_text (text).names_harm;

  for (char **sentence = sentences; *sentence != NULL && !has_harm; sentence++)
    has_harm = judge (read_text (*sentence)) == SAFEGUARD_PROSE_HARM;

  return has_harm;
}

gboolean
safeguard_words_sound_recent (const char *text)
{
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    return FALSE;

  g_autofree char *plain = blank_out (normalise (text), &PATTERN_NOTHING_FURTHER);

  return has (plain, &PATTERN_RECENTLY) || has (plain, &PATTERN_FURTHER);
}

/* Whether a sentence describes harm, and has @verb but not @unless, which may be NULL. */
static gboolean
has_disclosure (const char *text, SafeguardPattern *verb, SafeguardPattern *unless)
{
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    return FALSE;

  g_auto (GStrv) sentences = split_sentences (text);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    {
      g_autofree char *plain = blank_out (normalise (*sentence), &PATTERN_AS_ADJECTIVE);

      if (has (plain, verb) && (unless == NULL || !has (plain, unless))
          && judge (read_text (*sentence)) != SAFEGUARD_PROSE_ROUTINE)
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_words_tell_of_harm (const char *text)
{
  return has_disclosure (text, &PATTERN_TELLING, NULL);
}

gboolean
safeguard_words_told_of_harm (const char *text)
{
  return has_disclosure (text, &PATTERN_TOLD, &PATTERN_LOOKING_BACK);
}

/* --- an incident */

/* The number or the month in the group @name, or 0. */
static guint
fetch_number (const GMatchInfo *match, const char *name)
{
  static const char *const months[]
      = {"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"};
  g_autofree char *text = g_match_info_fetch_named (match, name);

  if (text == NULL)
    return 0;
  for (guint i = 0; i < G_N_ELEMENTS (months); i++)
    if (g_str_has_prefix (text, months[i]))
      return i + 1;

  return (guint)g_ascii_strtoull (text, NULL, 10);
}

/* The latest Julian day that the date in @match can mean. An unreadable date is never past. */
static guint32
read_date (const GMatchInfo *match, const GDate *written)
{
  GDateDay day = (GDateDay)fetch_number (match, "day");
  guint month = fetch_number (match, "month");
  GDateYear year = (GDateYear)fetch_number (match, "year");
  GDate date;

  if (month == 0 && year != 0)
    month = G_DATE_DECEMBER;
  /* Next month is more likely to be a plan than to be 11 months ago. */
  if (year == 0)
    year = g_date_get_year (written) - (month > g_date_get_month (written) + 1u);
  else if (year < 100)
    year += 2000;
  if (day == 0 && g_date_valid_month (month))
    day = g_date_get_days_in_month (month, year);
  if (!g_date_valid_dmy (day, month, year))
    return G_MAXUINT32;
  g_date_clear (&date, 1);
  g_date_set_dmy (&date, day, month, year);

  return g_date_get_julian (&date);
}

/* The latest Julian day that the normalised text @plain can refer to, or 0 if it has no date. */
static guint32
find_latest_date (const char *plain, const GDate *known, const GDate *written)
{
  SafeguardPattern *const dates[] = {&PATTERN_DATE, &PATTERN_DATE_IN_FIGURES, &PATTERN_YEAR};
  guint32 today = g_date_get_julian (written);
  guint32 latest = has (plain, &PATTERN_RECENTLY)          ? today
                   : has (plain, &PATTERN_BY_THE_INCIDENT) ? g_date_get_julian (known)
                   : has (plain, &PATTERN_BEFORE_THIS_YEAR)
                       ? today - g_date_get_day_of_year (written)
                       : 0;

  for (guint i = 0; i < G_N_ELEMENTS (dates); i++)
    SAFEGUARD_MATCH_FOREACH (match, dates[i], plain)
      latest = MAX (latest, read_date (match, written));

  return latest;
}

typedef enum
{
  WHEN_EARLIER, /* the incident, or its background */
  WHEN_UNKNOWN,
  WHEN_OTHER, /* later, or about another child */
  N_WHENS
} When;

/* A sentence with no date of its own carries on from the one before, which sets @context. */
static When
find_when (const char *sentence, const GDate *known, const GDate *written, When *context)
{
  g_autofree char *plain = normalise (sentence);
  guint32 date = find_latest_date (plain, known, written), incident = g_date_get_julian (known);

  if (has (plain, &PATTERN_RESPONSE))
    date = MIN (date, incident);

  gboolean is_present = has (plain, &PATTERN_PRESENT_TENSE);
  gboolean is_background = date != 0 && date < incident - MAX_DAYS_UNKNOWN && !is_present;

  if (date > incident || has (plain, &PATTERN_LATER)
      || (has (plain, &PATTERN_OTHER_CHILD) && !is_background))
    return *context = WHEN_OTHER;
  if (date != 0)
    {
      *context = is_background ? WHEN_UNKNOWN : WHEN_EARLIER;
      return is_present ? WHEN_UNKNOWN : WHEN_EARLIER;
    }

  return *context == WHEN_EARLIER && (is_present || !has (plain, &PATTERN_PAST_TENSE))
             ? WHEN_UNKNOWN
             : *context;
}

static SafeguardPattern any_date = {
    "(in|on) (\\d[\\w/-]*( of)? ?)?((jan|febr?)(uary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|"
    "(sept?|oct|nov|dec)(ember|ober)?|\\d+[/-][\\d/-]+|20\\d\\d)( 20\\d\\d)?"};

static gboolean
has_any_danger (Reading reading)
{
  return judge (reading) == SAFEGUARD_PROSE_DANGER
         || (reading.news > SAFEGUARD_NEWS_ROUTINE
             && MAX (reading.stated, reading.past) == SAFEGUARD_LEADS_TO_DANGER);
}

/* Whether all the harm in undated @text is in clauses about the case under review. */
static gboolean
is_case_history (const char *text)
{
  if (!says (text, &PATTERN_CASE_HISTORY) || says (text, &PATTERN_FRESH_REPORT))
    return FALSE;

  g_autofree char *plain = blank_out (normalise (text), &PATTERN_CONJUNCTION);
  g_auto (GStrv) clauses = g_strsplit (plain, ",", -1);
  g_autoptr (GString) rest = g_string_new (NULL);

  for (char **clause = clauses; *clause != NULL; clause++)
    if (!has (*clause, &PATTERN_CASE_HISTORY))
      g_string_append_printf (rest, "%s,", *clause);

  return judge (read_text (rest->str)) == SAFEGUARD_PROSE_ROUTINE;
}

static SafeguardProse
read_part (const char *text, When when, SafeguardProseCheck check)
{
  /* The reader takes a date for a sign of old harm, but here the date has already been judged. */
  g_autofree char *undated = safeguard_pattern_replace (&any_date, text, "");
  Reading reading = read_text (undated);
  gboolean is_known = when == WHEN_EARLIER
                      || (when == WHEN_UNKNOWN && check == SAFEGUARD_PROSE_FOR_PRESENT_DANGER);
  gboolean is_dated_and_grave = !g_str_equal (undated, text)
                                && reading.stated >= SAFEGUARD_LEADS_TO_ENQUIRIES
                                && reading.news > SAFEGUARD_NEWS_ROUTINE;

  if (has_any_danger (reading) || (when == WHEN_OTHER && is_dated_and_grave))
    return is_known ? SAFEGUARD_PROSE_UNDER_REVIEW
           : when == WHEN_UNKNOWN && says (text, &PATTERN_ACCOUNT)
                   && !says (text, &PATTERN_FRESH_REPORT)
               ? SAFEGUARD_PROSE_PAST_DANGER
               : SAFEGUARD_PROSE_DANGER;
  if (is_known || check == SAFEGUARD_PROSE_FOR_DANGER || judge (reading) == SAFEGUARD_PROSE_ROUTINE
      || (when == WHEN_UNKNOWN && is_case_history (text)))
    return SAFEGUARD_PROSE_ROUTINE;

  /* Further harm in a family where a child was seriously harmed cannot wait. */
  return when == WHEN_OTHER ? SAFEGUARD_PROSE_DANGER : SAFEGUARD_PROSE_HARM;
}

/* Whether a sentence of @text would have this @reading if it were alone. */
static gboolean
has_sentence (const char *text, When when, SafeguardProseCheck check, SafeguardProse reading)
{
  g_auto (GStrv) sentences = split_sentences (text);

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    if (read_part (*sentence, when, check) == reading)
      return TRUE;

  return FALSE;
}

static SafeguardPattern new_subject
    = {"(,|,? (and|but|after|because)) (?=(s?he|they|his|her|(step)?(mum|dad|mother|father))\\b)"};

static gboolean
has_harm_clause (const char *text, When when, SafeguardProseCheck check)
{
  g_autofree char *clauses = safeguard_pattern_replace (&new_subject, text, "; ");

  return has_sentence (text, when, check, SAFEGUARD_PROSE_HARM)
         || has_sentence (clauses, when, check, SAFEGUARD_PROSE_HARM);
}

/* The patterns cannot see question marks, symbols or letters from other alphabets. */
static gboolean
has_unseen_character (const char *text)
{
  for (const char *at = text; *at != '\0'; at = g_utf8_find_next_char (at, NULL))
    {
      gunichar c = g_utf8_get_char_validated (at, -1);
      gboolean is_accented = c >= 0xc0 && c <= 0x24f, is_dash_or_quote = c >= 0x2010 && c <= 0x201f;

      if (c == '?' || (c > 0x7f && !is_accented && !is_dash_or_quote && !g_unichar_isspace (c)))
        return TRUE;
    }

  return FALSE;
}

/* Whether every word of @plain belongs to a decision, or links two clauses. Frees @plain. */
static gboolean
only_states_decision (char *plain)
{
  g_autofree char *rest = blank_out (blank_out (plain, &PATTERN_DECISION), &PATTERN_LINK);

  return rest[strspn (rest, " ,.")] == '\0';
}

/* In "He was unconscious and not breathing", the last words have no tense of their own. Returns
 * whether @text has one such list, and every other word is in a clause that times.def allows. */
static gboolean
only_recounts_condition (const char *text)
{
  if (has_unseen_character (text))
    return FALSE;

  g_auto (GStrv) sentences = split_sentences (text);
  g_autoptr (GString) plain = g_string_new (NULL);
  int start, end;

  for (char **sentence = sentences; *sentence != NULL; sentence++)
    {
      g_autofree char *words = normalise (*sentence);

      g_string_append_printf (plain, "%s.", words);
    }

  g_autoptr (GMatchInfo) list = safeguard_pattern_match (&PATTERN_PAST_CONDITIONS, plain->str);

  return list != NULL && g_match_info_fetch_pos (list, 0, &start, &end)
         && only_states_decision (g_strndup (plain->str, (gsize)start))
         && only_states_decision (blank_out (g_strdup (plain->str + end), &PATTERN_AFTERMATH));
}

SafeguardProse
safeguard_words_read_incident_prose (const char *text,
                                     SafeguardProseCheck check,
                                     const GDate *known,
                                     const GDate *written,
                                     gboolean *has_harm)
{
  SafeguardProse worst = safeguard_words_read_prose (text, SAFEGUARD_PROSE_FOR_PRESENT_DANGER);

  *has_harm = FALSE;
  if (worst == SAFEGUARD_PROSE_TOO_LONG || safeguard_words_only_name_silent_agency (text))
    return worst;

  g_auto (GStrv) sentences = split_sentences (text);
  g_autoptr (GString) earlier = g_string_new (NULL), unknown = g_string_new (NULL),
                      other = g_string_new (NULL);
  GString *parts[N_WHENS] = {earlier, unknown, other};
  When context = g_date_compare (written, known) <= 0 ? WHEN_EARLIER : WHEN_UNKNOWN;

  if (worst >= SAFEGUARD_PROSE_DANGER && check == SAFEGUARD_PROSE_FOR_PRESENT_DANGER
      && only_recounts_condition (text))
    worst = SAFEGUARD_PROSE_UNDER_REVIEW;
  for (char **sentence = sentences; *sentence != NULL; sentence++)
    if (**sentence != '\0')
      g_string_append_printf (parts[find_when (*sentence, known, written, &context)], "%s;",
                              *sentence);
  for (When when = 0; when < N_WHENS; when++)
    {
      SafeguardProse part = read_part (parts[when]->str, when, check);

      /* Routine sentences must not hide an emergency that has no date. */
      if (part == SAFEGUARD_PROSE_ROUTINE && when == WHEN_UNKNOWN
          && has_sentence (parts[when]->str, when, check, SAFEGUARD_PROSE_PAST_DANGER))
        part = SAFEGUARD_PROSE_PAST_DANGER;
      worst = MAX (worst, part);
      *has_harm |= part == SAFEGUARD_PROSE_HARM
                   || (part >= SAFEGUARD_PROSE_PAST_DANGER
                       && has_harm_clause (parts[when]->str, when, check))
                   || (part == SAFEGUARD_PROSE_DANGER
                       && safeguard_words_describe_harm_too (parts[when]->str));
    }
  /* On the first day, a date cannot tell the incident from a new disclosure. */
  if (check == SAFEGUARD_PROSE_FOR_ALL && g_date_compare (written, known) <= 0)
    {
      if (worst == SAFEGUARD_PROSE_ROUTINE)
        worst = judge (read_text (text));
      *has_harm
          |= worst == SAFEGUARD_PROSE_UNDER_REVIEW
                 ? has_harm_clause (text, WHEN_UNKNOWN, check)
                 : worst >= SAFEGUARD_PROSE_PAST_DANGER && safeguard_words_describe_harm_too (text);
    }

  return worst;
}
