/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Numbers, sums, lengths of time, hours and pages, as people copy them out of a document. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-limit-private.h"
#include "safeguard-sum-private.h"
#include "safeguard-time-of-day-private.h"

#define MAX_POUNDS 1000000000
#define DIGITS "0123456789"

void
safeguard_reply_read_text (const SafeguardInterview *interview,
                           SafeguardReply *reply,
                           const char *text)
{
  safeguard_reply_take (reply, text, text);
}

/* Returns the index of the word at @at in @words and advances @at, or returns -1. */
static int
take_word (const char **at, const char *const *words)
{
  for (int i = 0; words[i] != NULL; i++)
    if (safeguard_written_take (at, words[i]))
      return i;

  return -1;
}

/* Reads "5", "five" or "twenty-one" and advances @at, or returns -1. */
static int
take_number (const char **at)
{
  static const char *const ones[]
      = {"none",     "one",     "two",     "three",     "four",     "five",     "six",
         "seven",    "eight",   "nine",    "ten",       "eleven",   "twelve",   "thirteen",
         "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen", NULL};
  static const char *const tens[]
      = {"twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety", NULL};
  const char *from = *at + strspn (*at, " ");
  gsize n = strspn (from, DIGITS);

  if (n >= 1 && n <= 6)
    {
      *at = from + n;
      return (int)g_ascii_strtoll (from, NULL, 10);
    }

  int ten = take_word (at, tens);

  if (ten < 0)
    return take_word (at, ones);
  *at += **at == '-' ? 1 : 0;

  int one = take_word (at, ones);

  return one > 9 ? -1 : 20 + 10 * ten + MAX (one, 0);
}

/* "half", "50%", "two thirds", "2/3" */
static gboolean
is_share (const char *text)
{
  static const char *const signs[]
      = {"%", "/", "½", "⅓", "⅔", "cent", "half", "third", "quarter", "fifth", "majority"};
  g_autofree char *small = g_ascii_strdown (text, -1);

  for (guint i = 0; i < G_N_ELEMENTS (signs); i++)
    if (strstr (small, signs[i]) != NULL)
      return TRUE;

  return FALSE;
}

void
safeguard_reply_read_number (const SafeguardInterview *interview,
                             SafeguardReply *reply,
                             const char *text)
{
  const char *of = safeguard_node_say (reply->question, "of");
  gint64 least = 0, most = of != NULL ? safeguard_interview_count (interview, of) : 0;
  const char *share = is_share (text) ? safeguard_node_say (reply->question, "if-share") : NULL;
  int number = take_number (&text);

  safeguard_node_as_integer (safeguard_node_get (reply->question, "least"), 0, 100, NULL, &least);
  safeguard_node_as_integer (safeguard_node_get (reply->question, "most"), 0, 100, NULL, &most);
  if (*text != '\0' || number < least || number > most)
    {
      safeguard_reply_refuse (reply, "%s%sType a number from %d to %d.", share != NULL ? share : "",
                              share != NULL ? " " : "", (int)least, (int)most);
      return;
    }

  g_autofree char *figures = g_strdup_printf ("%d", number);

  reply->number = number;
  reply->sort = number > 0 ? "some" : NULL;
  safeguard_reply_take (reply, figures, figures);
}

/* Takes @word, in lower case, off the end of @text if it is there. */
static gboolean
cut_off (char *text, const char *word)
{
  if (!g_str_has_suffix (text, word))
    return FALSE;
  text[strlen (text) - strlen (word)] = '\0';
  g_strchomp (text);

  return TRUE;
}

void
safeguard_reply_read_money (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  static const char *const beside[] = {"a year", "per year", "per annum", "p.a.", "pa", "pounds"};
  g_autofree char *sum = g_ascii_strdown (text, -1);
  gboolean is_nothing = strcmp (sum, "nothing") == 0 || strcmp (sum, "none") == 0;
  SafeguardPounds pounds;

  for (guint i = 0; i < G_N_ELEMENTS (beside); i++)
    cut_off (sum, beside[i]);

  gint64 times = cut_off (sum, "k") || cut_off (sum, "thousand")  ? 1000
                 : cut_off (sum, "m") || cut_off (sum, "million") ? 1000000
                                                                  : 1;

  const char *point = strchr (sum, '.');

  /* "20.000" may mean twenty thousand, but "1.250m" is unambiguous. */
  if (times == 1 && point != NULL && strspn (point + 1, DIGITS) > 2)
    {
      safeguard_reply_refuse (
          reply, "Use two digits for pence, and a comma for thousands, such as £20,000.");
      return;
    }
  if (!safeguard_pounds_parse (is_nothing ? "0" : sum, &pounds, NULL) || pounds.pence < 0
      || pounds.pence > (gint64)MAX_POUNDS * 100 / times)
    {
      safeguard_reply_refuse (
          reply,
          "Type an amount in pounds, such as £20,000 or 20k. The maximum is £1,000,000,000.");
      return;
    }
  reply->number = pounds.pence * times;

  g_autofree char *said = safeguard_pence_to_text (reply->number);

  safeguard_reply_take (reply, said, said);
}

/* Fills @limit using the unit that @word names. Returns FALSE if it is not a unit. */
static gboolean
count_units (guint count, const char *word, SafeguardLimit *limit)
{
  static const struct
  {
    const char *word;
    SafeguardLimit one;
  } others[] = {
      {"", {SAFEGUARD_UNIT_DAYS, 1}},
      {"calendar day", {SAFEGUARD_UNIT_DAYS, 1}},
      {"calendar days", {SAFEGUARD_UNIT_DAYS, 1}},
      {"h", {SAFEGUARD_UNIT_HOURS, 1}},
      {"hr", {SAFEGUARD_UNIT_HOURS, 1}},
      {"hrs", {SAFEGUARD_UNIT_HOURS, 1}},
      {"clock hour", {SAFEGUARD_UNIT_HOURS, 1}},
      {"clock hours", {SAFEGUARD_UNIT_HOURS, 1}},
      {"wks", {SAFEGUARD_UNIT_WEEKS, 1}},
      {"fortnight", {SAFEGUARD_UNIT_WEEKS, 2}},
      {"wd", {SAFEGUARD_UNIT_WORKING_DAYS, 1}},
      {"working", {SAFEGUARD_UNIT_WORKING_DAYS, 1}},
      {"business day", {SAFEGUARD_UNIT_WORKING_DAYS, 1}},
      {"business days", {SAFEGUARD_UNIT_WORKING_DAYS, 1}},
      {"working week", {SAFEGUARD_UNIT_WORKING_DAYS, 5}},
      {"working weeks", {SAFEGUARD_UNIT_WORKING_DAYS, 5}},
  };

  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (strcmp (word, others[i].word) == 0)
      {
        *limit = (SafeguardLimit){others[i].one.unit, count * others[i].one.count};
        return TRUE;
      }
  for (SafeguardUnit unit = SAFEGUARD_UNIT_HOURS; unit <= SAFEGUARD_UNIT_YEARS; unit++)
    if (strcmp (word, safeguard_unit_to_text (unit, 1)) == 0
        || strcmp (word, safeguard_unit_to_text (unit, 2)) == 0)
      {
        *limit = (SafeguardLimit){unit, count};
        return TRUE;
      }

  return FALSE;
}

/* Reads "five working days", "48hrs" or "a fortnight". Returns FALSE for anything else. */
static gboolean
read_length (const char *text, SafeguardLimit *limit, gboolean *is_bare)
{
  static const char *const bare[] = {"", "day", "days", NULL};

  if (safeguard_written_take (&text, "immediately") || strcmp (text, "at once") == 0)
    {
      *limit = (SafeguardLimit){SAFEGUARD_UNIT_AT_ONCE, 0};
      return *text == '\0' || strcmp (text, "at once") == 0;
    }

  int count = safeguard_written_take (&text, "a") || safeguard_written_take (&text, "an")
                      || safeguard_written_take (&text, "next")
                  ? 1
                  : take_number (&text);
  const char *unit = text + strspn (text, " ");

  *is_bare = g_strv_contains (bare, unit);

  return count > 0 && count_units ((guint)count, unit, limit);
}

/* Removes surrounding words such as "within" from @text. */
static const char *
strip_limit (char *text)
{
  static const char *const before[] = {"within",
                                       "no later than",
                                       "not later than",
                                       "no more than",
                                       "not more than",
                                       "no longer than",
                                       "up to",
                                       "at most",
                                       "a maximum of",
                                       "maximum of",
                                       "maximum",
                                       "in",
                                       "by",
                                       "on",
                                       "the",
                                       NULL};
  static const char *const after[] = {".", " at most", " at the latest", " or less", " maximum"};
  const char *at = text;

  for (guint i = 0; i < G_N_ELEMENTS (after); i++)
    cut_off (text, after[i]);
  while (take_word (&at, before) >= 0)
    ;

  return at + strspn (at, " ");
}

void
safeguard_reply_read_limit (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  static const char *const same_day[] = {"same day",
                                         "same-day",
                                         "same working day",
                                         "end of the day",
                                         "end of the same day",
                                         "end of the working day",
                                         NULL};
  g_autofree char *small = g_ascii_strdown (text, -1);
  const char *length = strip_limit (small);
  gboolean is_bare = FALSE;
  SafeguardLimit limit;

  /* Every other limit that a pack can hold would run into the next day. */
  if (g_strv_contains (same_day, length))
    {
      safeguard_reply_take (reply, "at once",
                            "at once, which is met until the end of the same day");
      return;
    }
  if (!read_length (length, &limit, &is_bare) || safeguard_limit_estimate_hours (&limit) > 366 * 24)
    {
      safeguard_reply_refuse (reply,
                              "Type a timescale of up to a year, such as 5 working days, two "
                              "weeks, 48 hours or at once.");
      return;
    }

  g_autofree char *said = safeguard_limit_to_text (&limit);

  /* For "5" or "5 days", the next question asks for the unit. */
  reply->sort = is_bare ? "days" : NULL;
  reply->number = limit.count;
  safeguard_reply_take (reply, said, said);
}

/* Minutes since midnight, or -1. In office hours, "8.30" is in the morning and "5" is in the
 * afternoon. */
static int
read_time (const char *said)
{
  g_autofree char *text = g_strstrip (g_strdup (said));
  g_autofree char *with_half
      = g_strconcat (text, g_ascii_strtoll (text, NULL, 10) % 12 < 7 ? "pm" : "am", NULL);
  const char *tries[] = {text, with_half};

  for (guint i = 0; i < G_N_ELEMENTS (tries); i++)
    {
      const char *at = tries[i], *fault = NULL;
      SafeguardTimeOfDay time;

      if (safeguard_time_of_day_read (&at, TRUE, &time, &fault) && *at == '\0' && !time.has_end)
        return (int)(time.hour * 60 + time.minute);
    }

  return -1;
}

/* The closing time in "8-8" is in the evening, but "08:00" and "8am" are not. */
static int
read_closing (const char *said, int opens)
{
  g_autofree char *text = g_strstrip (g_strdup (said));
  g_autofree char *later = g_strconcat (text, "pm", NULL);
  int closes = read_time (text);

  return closes <= opens && opens < 12 * 60 && *text != '0' ? read_time (later) : closes;
}

/* Office hours apply on working days, so words that say so are removed. Other days stay, and are
 * rejected. */
static void
strip_weekdays (GString *text)
{
  static const char *const days[]
      = {"mondays to fridays", "monday to friday", "monday - friday", "monday-friday",
         "mon to fri",         "mon - fri",        "mon-fri",         "on weekdays",
         "weekdays",           "on working days",  "working days"};

  for (guint i = 0; i < G_N_ELEMENTS (days); i++)
    g_string_replace (text, days[i], "", 1);
  g_strdelimit (text->str, ",()", ' ');
  g_string_erase (text, 0, (gssize)strspn (text->str, ": "));
}

void
safeguard_reply_read_hours (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  g_autoptr (GString) plain = g_string_ascii_down (g_string_new (text));

  g_string_replace (plain, "from", "", 1);
  g_string_replace (plain, "–", "-", 0);
  g_string_replace (plain, "—", "-", 0);
  strip_weekdays (plain);
  g_string_replace (plain, "until", "-", 1);
  g_string_replace (plain, "to", "-", 1);

  g_auto (GStrv) ends = g_strsplit (plain->str, "-", -1);
  int opens = g_strv_length (ends) == 2 ? read_time (ends[0]) : -1;
  int closes = opens >= 0 ? read_closing (ends[1], opens) : -1;

  if (closes <= opens)
    {
      safeguard_reply_refuse (reply, "Type the opening and closing times on a working day, such as "
                                     "8.30am to 5pm. If they vary, give the shortest day.");
      return;
    }

  g_autofree char *hours
      = g_strdup_printf ("%02d:%02d-%02d:%02d", opens / 60, opens % 60, closes / 60, closes % 60);

  safeguard_reply_take (reply, hours, hours);
}

void
safeguard_reply_read_full_telephone (const SafeguardInterview *interview,
                                     SafeguardReply *reply,
                                     const char *text)
{
  guint digits = 0;

  for (const char *c = text; *c != '\0'; c++)
    digits += g_ascii_isdigit (*c) ? 1 : 0;
  if (digits >= 10)
    safeguard_reply_take (reply, text, text);
  else
    safeguard_reply_refuse (reply, "Type the full telephone number, including the area code.");
}

/* For a contact that may be the police or the NHS. Answers already give 999 for an emergency. */
void
safeguard_reply_read_telephone (const SafeguardInterview *interview,
                                SafeguardReply *reply,
                                const char *text)
{
  if (g_str_equal (text, "101") || g_str_equal (text, "111"))
    safeguard_reply_take (reply, text, text);
  else
    safeguard_reply_read_full_telephone (interview, reply, text);
}

void
safeguard_reply_read_page (const SafeguardInterview *interview,
                           SafeguardReply *reply,
                           const char *text)
{
  static const char *const before[] = {"pages", "page", "pp", "p"};
  const char *at = text;

  for (guint i = 0; i < G_N_ELEMENTS (before) && at == text; i++)
    if (g_ascii_strncasecmp (text, before[i], strlen (before[i])) == 0)
      at += strlen (before[i]);
  at += strspn (at, ". ");

  gboolean is_page = g_ascii_isdigit (*at) && strchr (at, '.') == NULL;
  g_autofree char *said = is_page ? g_strconcat ("page ", at, NULL) : g_strdup (text);

  reply->sort = is_page ? "page" : "section";
  safeguard_reply_take (reply, is_page ? at : text, said);
}
