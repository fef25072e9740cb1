/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-danger-private.h"

#include "safeguard-plain-words-private.h"
#include "safeguard-words-news-private.h"
#include "safeguard-words-dispute-private.h"
#include "safeguard-words-harm-private.h"
#include "safeguard-words-prose-private.h"

#define PATTERN(name, pattern) static SafeguardPattern PATTERN_##name = NORMALISED (pattern);
#include "lists/dangers.def"

gboolean
safeguard_words_state (const char *text, SafeguardLeadsTo severity, gboolean includes_past)
{
  SafeguardNoteTraits traits;
  g_autoptr (GPtrArray) taken = safeguard_words_read_as (text, SAFEGUARD_READ_OLDER, &traits, NULL);

  return safeguard_taken_get_highest (taken, SAFEGUARD_SAID_PRESENT) >= severity
         || (includes_past && safeguard_taken_get_highest (taken, SAFEGUARD_SAID_PAST) >= severity);
}

gboolean
safeguard_words_suggest_danger (const char *text)
{
  return safeguard_words_state (text, SAFEGUARD_LEADS_TO_DANGER, FALSE)
         || says (text, &PATTERN_IN_DANGER_OF);
}

static gboolean
is_plain_danger (const char *text)
{
  SafeguardNoteTraits traits = {0};

  g_ptr_array_unref (safeguard_words_read_as (text, SAFEGUARD_READ_OLDER, &traits, NULL));

  return traits.is_plain_danger;
}

static gboolean
is_about_now (const char *clause, gboolean is_history)
{
  if (has (clause, &PATTERN_JUST_NOW))
    return TRUE;
  if (has (clause, &PATTERN_POSSIBLE))
    return FALSE;
  if (has (clause, &PATTERN_PAST))
    return has (clause, &PATTERN_EMERGENCY);

  return has (clause, &PATTERN_PRESENT_TENSE)
         || (!is_history && !has (clause, &PATTERN_PAST_TENSE));
}

/* A challenge argues from what has happened and what might happen. The danger must still be plain
 * without the clauses that do so. */
gboolean
safeguard_words_state_present_danger (const char *text, gboolean is_history)
{
  if (!safeguard_words_suggest_danger (text) || says (text, &PATTERN_ONLY_NO_RESPONSE))
    return FALSE;

  g_autofree char *masked = safeguard_words_mask_unanswered (text);
  g_auto (GStrv) sentences = g_strsplit_set (masked, ".;!?\n", -1);
  g_autoptr (GString) present = g_string_new (NULL);

  for (guint i = 0; sentences[i] != NULL; i++)
    {
      g_autofree char *plain = blank_out (
          blank_out (normalise (sentences[i]), &PATTERN_FIGURE_OF_SPEECH), &PATTERN_BACKGROUND);
      gboolean is_mixed
          = is_history || has (plain, &PATTERN_PAST) || has (plain, &PATTERN_POSSIBLE);

      if (!is_mixed)
        {
          g_string_append_printf (present, "%s. ", plain);
          continue;
        }
      plain = blank_out (plain, &PATTERN_CONJUNCTION);

      g_auto (GStrv) clauses = g_strsplit (plain, ",", -1);

      for (guint j = 0; clauses[j] != NULL; j++)
        if (is_about_now (clauses[j], is_history))
          g_string_append_printf (present, "%s, ", clauses[j]);
    }

  return is_plain_danger (present->str);
}

static gboolean
is_news (const char *plain)
{
  return has (plain, &PATTERN_STILL_NEWS) || has (plain, &PATTERN_OTHER_CHILD);
}

/* Whether @text says that something at least this serious is happening, or has happened. */
static gboolean
reports (const char *text, SafeguardLeadsTo severity)
{
  return safeguard_words_state (text, severity, TRUE) || says (text, &PATTERN_IN_DANGER_OF)
         || says (text, &PATTERN_PAST_EMERGENCY);
}

/* If @past is given, the clauses before its first match count as the present too. */
static void
append_present_clauses (GString *out, const char *sentence, SafeguardPattern *past)
{
  g_autofree char *plain = blank_out (normalise (sentence), &PATTERN_CONJUNCTION);
  g_auto (GStrv) clauses = g_strsplit (plain, ",", -1);
  gboolean is_past = past == NULL;

  for (guint i = 0; clauses[i] != NULL; i++)
    {
      is_past = is_past || has (clauses[i], past);
      if (!is_past || has (clauses[i], &PATTERN_PRESENT_TENSE))
        g_string_append_printf (out, "%s. ", clauses[i]);
    }
}

/* Whether the danger in @sentences had all happened by @known. A sentence with no date counts as
 * earlier if it has @past, which may be NULL. */
static gboolean
is_all_earlier (char **sentences, const GDate *known, const GDate *written, SafeguardPattern *past)
{
  g_autoptr (GString) rest = g_string_new (NULL);
  gboolean has_history = FALSE;

  for (; *sentences != NULL; sentences++)
    {
      g_autofree char *plain = normalise (*sentences);
      guint32 date = safeguard_words_find_latest_date (plain, known, written);

      if (is_news (plain)
          || (date != 0 ? date > g_date_get_julian (known) : past == NULL || !has (plain, past)))
        g_string_append_printf (rest, "%s. ", *sentences);
      else
        {
          has_history = TRUE;
          append_present_clauses (rest, *sentences, date == 0 ? past : NULL);
        }
    }

  return has_history && !reports (rest->str, SAFEGUARD_LEADS_TO_DANGER);
}

static gboolean
has_later_harm (char **sentences, const GDate *known, const GDate *written)
{
  g_autoptr (GString) later = g_string_new (NULL);

  for (; *sentences != NULL; sentences++)
    {
      g_autofree char *plain = normalise (*sentences);

      if (safeguard_words_find_latest_date (plain, known, written) > g_date_get_julian (known)
          && !has (plain, &PATTERN_RESPONSE))
        g_string_append_printf (later, "%s. ", *sentences);
    }

  return later->len > 0 && reports (later->str, SAFEGUARD_LEADS_TO_SIGN);
}

/* A record has only the date when the incident became known. An older date is background. */
#define MAX_DAYS_UNKNOWN 7

/* How @text would be read as a note on an open case. */
static SafeguardNoteNews
read_news (const char *text)
{
  SafeguardNoteTraits traits;
  SafeguardNoteNews news;

  g_ptr_array_unref (safeguard_words_read_as (text, SAFEGUARD_READ_OLDER, &traits, &news));

  return news;
}

/* Whether @sentence reports harm that is going on, rather than the injuries under review. A clause
 * with no tense takes it from the clause before. */
static gboolean
has_current_harm (const char *sentence, gboolean is_earlier)
{
  g_autofree char *plain = blank_out (normalise (sentence), &PATTERN_CONJUNCTION);
  g_auto (GStrv) clauses = g_strsplit (plain, ",", -1);
  g_autoptr (GString) current = g_string_new (NULL);
  gboolean is_current = FALSE;

  for (guint i = 0; clauses[i] != NULL; i++)
    {
      if (!is_earlier && has (clauses[i], &PATTERN_NEW_HARM))
        is_current = TRUE;
      else if (has (clauses[i], &PATTERN_FINDING))
        is_current = FALSE;
      else if (has (clauses[i], &PATTERN_PRESENT_TENSE) || has (clauses[i], &PATTERN_HABIT))
        is_current = TRUE;
      else if (has (clauses[i], &PATTERN_PAST_TENSE))
        is_current = FALSE;
      if (is_current)
        g_string_append_printf (current, "%s,", clauses[i]);
    }

  return current->len > 0 && read_news (current->str) != SAFEGUARD_NEWS_ROUTINE
         && safeguard_words_suggest_harm (current->str) && safeguard_words_suggest_harm (sentence);
}

/* Whether @text reports a threat, harm to another child or harm that is going on. None of these
 * needs a later date to show that it is not the harm under review. */
static gboolean
has_other_harm (const char *text, char **sentences, const GDate *known, const GDate *written)
{
  gboolean may_be_new = read_news (text) != SAFEGUARD_NEWS_ROUTINE;
  gboolean is_other_child = FALSE;

  for (; *sentences != NULL; sentences++)
    {
      g_autofree char *plain = normalise (*sentences);

      /* A child's year of birth does not date what is true of them now. */
      if (has (plain, &PATTERN_PRESENT_TENSE))
        plain = blank_out (plain, &PATTERN_BIRTH);

      guint32 date = safeguard_words_find_latest_date (plain, known, written);
      gboolean is_background = date != 0 && date + MAX_DAYS_UNKNOWN < g_date_get_julian (known)
                               && !has (plain, &PATTERN_NEW_HARM);
      gboolean is_earlier = date != 0 && date <= g_date_get_julian (known);
      /* "We saw her brother. He has bruises." */
      gboolean is_same_child
          = is_other_child && may_be_new && !is_earlier && !has (plain, &PATTERN_THE_CHILD);

      is_other_child = is_same_child || has (plain, &PATTERN_ANOTHER_CHILD)
                       || (may_be_new && has (plain, &PATTERN_THE_CHILDREN));
      if (has (plain, &PATTERN_THREAT) || (may_be_new && has_current_harm (*sentences, is_earlier))
          || (is_other_child && !is_background
              && (reports (*sentences, SAFEGUARD_LEADS_TO_SIGN)
                  || read_news (*sentences) >= SAFEGUARD_NEWS_INCIDENT)))
        return TRUE;
    }

  return FALSE;
}

static gboolean
threatens_another_child (const char *text)
{
  g_autofree char *plain = normalise (text);

  return has (plain, &PATTERN_THREAT)
         && (has (plain, &PATTERN_ANOTHER_CHILD) || has (plain, &PATTERN_THE_CHILDREN));
}

SafeguardDangerDate
safeguard_words_date_danger (const char *text,
                             const GDate *known,
                             const GDate *written,
                             SafeguardEntryText kind)
{
  gboolean has_danger = reports (text, SAFEGUARD_LEADS_TO_DANGER);

  if (kind == SAFEGUARD_ENTRY_TEXT_DECISION && threatens_another_child (text))
    return SAFEGUARD_DANGER_DATE_NEW;
  if (!has_danger && kind != SAFEGUARD_ENTRY_TEXT_RETURN)
    return SAFEGUARD_DANGER_DATE_NONE;
  if (has_danger && safeguard_words_state_present_danger (text, TRUE))
    return SAFEGUARD_DANGER_DATE_NEW;

  g_autofree char *whole = g_strdup (text);

  /* A full stop inside a date or a time does not end the sentence. */
  for (char *c = whole; *c != '\0'; c++)
    if (g_ascii_isdigit (c[0]) && c[1] == '.' && g_ascii_isdigit (c[2]))
      c[1] = '/';

  g_auto (GStrv) sentences = g_strsplit_set (whole, ".;!?\n", -1);

  if (has_later_harm (sentences, known, written)
      || (kind == SAFEGUARD_ENTRY_TEXT_RETURN && has_other_harm (text, sentences, known, written)))
    return SAFEGUARD_DANGER_DATE_NEW;
  if (!has_danger)
    return SAFEGUARD_DANGER_DATE_NONE;

  /* A sentence with no date can take its time, or its child, from another. */
  g_autofree char *all = normalise (whole);
  guint32 latest = safeguard_words_find_latest_date (all, known, written),
          incident = g_date_get_julian (known);
  gboolean has_news = is_news (all) || latest > incident;
  gboolean is_about_incident
      = !has_news
        && (g_date_compare (written, known) <= 0 || latest + MAX_DAYS_UNKNOWN >= incident);

  if (is_all_earlier (sentences, known, written, is_about_incident ? &PATTERN_PAST_TENSE : NULL))
    return SAFEGUARD_DANGER_DATE_EARLIER;

  SafeguardPattern *account
      = kind == SAFEGUARD_ENTRY_TEXT_DECISION ? &PATTERN_ACCOUNT_IN_A_DECISION : &PATTERN_ACCOUNT;

  return !has_news && !has (all, &PATTERN_FRESH_REPORT)
                 && is_all_earlier (sentences, known, written, account)
             ? SAFEGUARD_DANGER_DATE_UNDATED
             : SAFEGUARD_DANGER_DATE_NEW;
}
