/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-note-private.h"

#include <string.h>

#include "safeguard-issue-private.h"
#include "safeguard-relative-date-private.h"
#include "safeguard-written-day-private.h"

/* "Mon 8 January 2024 at 2.30 pm" */
#define MAX_DATE_WORDS 7
/* A date without a year is in the future if it is this near, and would otherwise be out of order.
 */
#define MAX_DAYS_AHEAD 92
/* A part can have its date in a clause of its own, before or after it. */
#define MAX_CLAUSES (3 * SAFEGUARD_NOTE_MAX_PARTS)

static void
free_event (gpointer data)
{
  SafeguardNoteEvent *event = data;

  g_free (event->type);
  g_free (event->suggested_by);
  g_free (event->words);
  g_free (event->meaning);
  g_free (event);
}

static void
free_part (gpointer data)
{
  SafeguardNotePart *part = data;

  g_free (part->typed);
  g_strfreev (part->words);
  g_free (part);
}

/* --- the date of a part */

static char **
split_words (const char *text)
{
  g_autofree char *lower = g_ascii_strdown (text, -1);
  g_auto (GStrv) all = g_strsplit_set (lower, " \t\r()\"?!", -1);
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();

  for (guint i = 0; all[i] != NULL; i++)
    {
      gsize length = strlen (all[i]);

      while (length > 0 && strchr (":.-", all[i][length - 1]) != NULL)
        all[i][--length] = '\0';
      if (length > 0)
        g_strv_builder_add (words, all[i]);
    }

  return g_strv_builder_end (words);
}

/* "3 days ago", "this morning": how many days before today that is, or -1 for other words. */
static int
count_days_back (const char *text)
{
  static const char *const of_today[] = {"this morning", "this afternoon", "this evening", NULL};
  static const char *const numbers[] = {"a ", "one ", "two ", "three ", "four ", "five ", "six "};
  char *unit;
  guint64 n = g_ascii_strtoull (text, &unit, 10);

  if (g_strv_contains (of_today, text) || strcmp (text, "last night") == 0)
    return text[0] == 'l';
  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    if (g_str_has_prefix (text, numbers[i]))
      {
        n = MAX (i, 1);
        unit = strchr (text, ' ');
      }
  if (n == 0 || n > 999)
    return -1;
  if (strcmp (unit, " day ago") == 0 || strcmp (unit, " days ago") == 0)
    return (int)n;

  return strcmp (unit, " week ago") == 0 || strcmp (unit, " weeks ago") == 0 ? 7 * (int)n : -1;
}

static SafeguardMoment
parse_date (const SafeguardNote *note, const char *text, SafeguardDateFlags flags)
{
  SafeguardMoment now
      = note->now.day == note->today ? note->now : safeguard_moment_from_day (note->today);
  g_autofree char *resolved = safeguard_relative_date_resolve (text, &now, flags, 0, NULL);
  SafeguardMoment moment;

  return safeguard_moment_parse (resolved != NULL ? resolved : text, NULL, &moment, NULL)
             ? moment
             : SAFEGUARD_MOMENT_NONE;
}

/* @is_last says whether the word before @text is "last". */
static gboolean
read_date (const SafeguardNote *note, const char *text, gboolean is_last, SafeguardMoment *out)
{
  int back = is_last && strcmp (text, "night") == 0  ? 1
             : is_last && strcmp (text, "week") == 0 ? 7
                                                     : count_days_back (text);
  SafeguardWrittenDay written;

  if (back >= 0)
    {
      *out = safeguard_moment_from_day (note->today - (SafeguardDayNumber)back);
      return TRUE;
    }
  if (!safeguard_written_day_read (text, &written) || written.by == SAFEGUARD_WRITTEN_NOTHING)
    return FALSE;
  *out = parse_date (note, text, SAFEGUARD_DATE_PAST);
  if (is_last && written.by == SAFEGUARD_WRITTEN_WEEKDAY && out->day == note->today)
    *out = safeguard_moment_from_day (note->today - 7);
  if (written.by == SAFEGUARD_WRITTEN_YEARLESS && out->day < note->last.day)
    {
      SafeguardMoment next = parse_date (note, text, SAFEGUARD_DATE_FUTURE);

      if (next.day != 0 && next.day <= note->today + MAX_DAYS_AHEAD)
        *out = next;
    }

  return TRUE;
}

static void
remove_words (char **words, guint from, guint to)
{
  for (guint i = from; i < to; i++)
    g_free (words[i]);
  memmove (words + from, words + to, (g_strv_length (words + to) + 1) * sizeof *words);
}

/* Takes the longest run of words that is a date. */
static void
take_date (const SafeguardNote *note, SafeguardNotePart *part)
{
  static const char *const leading[] = {"on", "last", "since", "from", "dated", "the", NULL};
  guint n = g_strv_length (part->words);

  for (guint length = MIN (n, MAX_DATE_WORDS); length > 0; length--)
    for (guint from = 0; from + length <= n; from++)
      {
        g_autoptr (GString) text = g_string_new (part->words[from]);
        guint first = from;

        for (guint i = from + 1; i < from + length; i++)
          g_string_append_printf (text, " %s", part->words[i]);
        if (!read_date (note, text->str, from > 0 && strcmp (part->words[from - 1], "last") == 0,
                        &part->moment))
          continue;
        while (first > 0 && g_strv_contains (leading, part->words[first - 1]))
          first--;
        remove_words (part->words, first, from + length);
        part->is_dated = TRUE;
        return;
      }
}

/* --- the parts of a note */

static SafeguardNotePart *
read_part (const SafeguardNote *self, const char *text)
{
  SafeguardNotePart *part = g_new0 (SafeguardNotePart, 1);

  part->typed = g_strstrip (g_strdup (text));
  part->words = split_words (text);
  take_date (self, part);
  part->is_future = part->moment.day > self->now.day;

  return part;
}

/* A date on its own belongs to the previous part if that has none, otherwise to the next. */
static void
join_dates (GPtrArray *parts)
{
  for (guint i = 0; i < parts->len;)
    {
      const SafeguardNotePart *day = g_ptr_array_index (parts, i);
      SafeguardNotePart *other = i > 0 ? g_ptr_array_index (parts, i - 1) : NULL;

      if (day->words[0] != NULL)
        {
          i++;
          continue;
        }
      if ((other == NULL || other->is_dated) && i + 1 < parts->len)
        other = g_ptr_array_index (parts, i + 1);
      if (other != NULL && !other->is_dated)
        {
          other->moment = day->moment;
          other->is_dated = day->is_dated;
          other->is_future = day->is_future;
        }
      g_ptr_array_remove_index (parts, i);
    }
}

static void
add_part (SafeguardNote *self, SafeguardNotePart *part)
{
  if (part->moment.day != 0 && !part->is_future)
    self->last = part->moment;
  g_ptr_array_add (self->parts, part);
}

/* "and" only ends a part after a date, because "child and family assessment" is one step. */
static void
add_clause (SafeguardNote *self, const char *clause)
{
  const char *next = strstr (clause, " and ");

  for (guint tried = 0; next != NULL && tried < 3 && self->parts->len <= MAX_CLAUSES;
       next = strstr (next + 1, " and "))
    {
      g_autofree char *text = g_strndup (clause, (gsize)(next - clause));
      SafeguardNotePart *part = read_part (self, text);

      tried = part->is_dated ? 0 : tried + 1;
      if (part->is_dated)
        {
          add_part (self, part);
          clause = next + strlen (" and ");
          next = clause - 1;
        }
      else
        free_part (part);
    }
  add_part (self, read_part (self, clause));
}

SafeguardNote *
safeguard_note_new (const char *text, const SafeguardMoment *now, SafeguardDayNumber today)
{
  SafeguardNote *self = g_new0 (SafeguardNote, 1);
  g_auto (GStrv) clauses
      = g_regex_split_simple ("[;\\n]|,(?! *\\d{4} *(?:[,;.]|$))|[.!?] |\\b(?:and )?then\\b| but ",
                              text, G_REGEX_RAW | G_REGEX_CASELESS, 0);

  self->text = g_strdup (text);
  self->now = *now;
  self->today = today != 0 ? MIN (today, now->day) : now->day;
  self->parts = g_ptr_array_new_with_free_func (free_part);
  self->events = g_ptr_array_new_with_free_func (free_event);
  self->readings
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
  self->left_out = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; clauses[i] != NULL && self->parts->len <= MAX_CLAUSES; i++)
    if (clauses[i][strspn (clauses[i], " \t\r")] != '\0')
      add_clause (self, clauses[i]);
  if (self->parts->len <= MAX_CLAUSES)
    join_dates (self->parts);
  self->has_too_many_parts = self->parts->len > SAFEGUARD_NOTE_MAX_PARTS;
  if (self->has_too_many_parts)
    g_ptr_array_set_size (self->parts, 0);
  self->last = SAFEGUARD_MOMENT_NONE;

  return self;
}

void
safeguard_note_free (SafeguardNote *self)
{
  g_free (self->text);
  g_ptr_array_unref (self->parts);
  g_ptr_array_unref (self->events);
  g_ptr_array_unref (self->left_out);
  g_hash_table_unref (self->readings);
  g_free (self);
}

gboolean
safeguard_note_word_is_open (char *const *words, guint at)
{
  static const char *const open[]
      = {"no",      "not",       "never",     "nobody",   "nothing",   "without",   "yet",
         "cannot",  "cant",      "wont",      "hasnt",    "havent",    "didnt",     "isnt",
         "wasnt",   "will",      "should",    "could",    "might",     "may",       "if",
         "whether", "booked",    "planned",   "arranged", "scheduled", "due",       "overdue",
         "next",    "cancelled", "postponed", "awaited",  "awaiting",  "waiting",   "pending",
         "need",    "needs",     "needed",    "want",     "wants",     "requested", "refused",
         "be",      NULL};

  /* "child in need" */
  if (at > 0 && strcmp (words[at - 1], "in") == 0)
    return FALSE;

  return g_strv_contains (open, words[at]) || g_str_has_suffix (words[at], "n't")
         || g_str_has_suffix (words[at], "n’t");
}

gboolean
safeguard_note_part_is_open (const SafeguardNotePart *part)
{
  for (guint i = 0; part->words[i] != NULL; i++)
    if (safeguard_note_word_is_open (part->words, i))
      return TRUE;

  return FALSE;
}

const GPtrArray *
safeguard_note_read_words (const SafeguardNote *self, const char *text)
{
  g_autofree char *key = g_strstrip (g_strdup (text));
  GPtrArray *taken = g_hash_table_lookup (self->readings, key);

  if (taken == NULL)
    {
      taken = safeguard_words_read (text);
      g_hash_table_insert (self->readings, g_steal_pointer (&key), taken);
    }

  return taken;
}

SafeguardLeadsTo
safeguard_note_get_severity (const SafeguardNote *self, const char *text)
{
  const GPtrArray *taken = safeguard_note_read_words (self, text);
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      /* Nobody can be asked here, so a doubt counts. */
      if (one->said == SAFEGUARD_SAID_PRESENT || one->said == SAFEGUARD_SAID_DOUBTED)
        highest = MAX (highest, one->meaning->leads_to);
    }

  return highest;
}

/* --- events */

SafeguardNoteEvent *
safeguard_note_add_event (SafeguardNote *self,
                          const char *type,
                          const SafeguardMoment *at,
                          const char *suggested_by)
{
  SafeguardNoteEvent *event = g_new0 (SafeguardNoteEvent, 1);

  event->type = g_strdup (type);
  event->at = *at;
  event->suggested_by = g_strdup (suggested_by);
  g_ptr_array_add (self->events, event);

  return event;
}

void
safeguard_note_leave_out (SafeguardNote *self, guint part, const char *why)
{
  g_autofree char *message = self->has_too_many_parts
                                 ? g_strconcat ("the note ", why, NULL)
                                 : g_strdup_printf ("part %u of the note %s", part + 1, why);

  g_ptr_array_add (self->left_out,
                   safeguard_issue_new (SAFEGUARD_ERROR_UNKNOWN_EVENT,
                                        SAFEGUARD_ISSUE_SEVERITY_WARNING, NULL, NULL, message));
}

SafeguardNoteEvent *
safeguard_note_add_part_event (SafeguardNote *self, guint part, const char *type, const char *name)
{
  const SafeguardNotePart *one = g_ptr_array_index (self->parts, part);

  if (one->is_future || (one->is_dated && one->moment.day == 0))
    {
      safeguard_note_leave_out (
          self, part, one->is_future ? "gives a date in the future" : "gives an invalid date");
      return NULL;
    }
  if (one->is_dated || self->last.day == 0)
    self->last = one->is_dated ? one->moment : self->now;

  g_autofree char *day = safeguard_day_number_to_text (self->last.day);
  SafeguardNoteEvent *event = safeguard_note_add_event (self, type, &self->last, NULL);

  event->words = g_strdup (one->typed);
  event->meaning = g_strdup_printf (
      one->is_dated ? "%s, %s" : "%s (no date given, so %s is assumed)", name, day);

  return event;
}
