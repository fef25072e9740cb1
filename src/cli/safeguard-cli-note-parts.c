/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-note-parts-private.h"

#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-written-day-private.h"

/* "Mon 8 January 2024 at 2.30 pm" */
#define MOST_OF_A_DAY 7
/* A day without its year that is so near, and would else be before all that was told, is to come.
 */
#define DAYS_AHEAD 92
/* Each is held against the names of all steps, slips included. */
#define MOST_PARTS 300

typedef struct
{
  char *type;
  SafeguardMoment at;
  char *suggested_by; /* NULL if the note names the event */
} Event;

static void
clear_event (gpointer event)
{
  g_free (((Event *)event)->type);
  g_free (((Event *)event)->suggested_by);
}

static void
free_part (gpointer data)
{
  SafeguardNotePart *part = data;

  g_free (part->typed);
  g_strfreev (part->words);
  g_free (part);
}

/* --- the day of a part */

static char **
divide_words (const char *text)
{
  g_autofree char *small = g_ascii_strdown (text, -1);
  g_auto (GStrv) all = g_strsplit_set (small, " \t\r()\"?!", -1);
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

/* "3 days ago", "this morning": how many days before today that is; -1: it is no such day. */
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
fill_in (const char *text, SafeguardCliDay kind, SafeguardDayNumber today)
{
  SafeguardCommand apart = {0}; /* what is guessed is told among what was understood */
  g_autofree char *day = g_strdup (text);
  g_autofree char *from = today != 0 ? safeguard_day_number_to_iso (today) : NULL;
  SafeguardMoment moment;

  safeguard_command_take_day (&apart, &day, kind, from);
  if (apart.guesses != NULL)
    g_string_free (apart.guesses, TRUE);

  return safeguard_moment_parse (day, NULL, &moment, NULL) ? moment : SAFEGUARD_MOMENT_NONE;
}

/* If the answer is for a past date, "yesterday" and "Monday" are counted from that date. */
static gboolean
read_day (const SafeguardNote *note, const char *text, gboolean is_last, SafeguardMoment *out)
{
  SafeguardDayNumber today = MIN (safeguard_cli_today_number (), note->now.day);
  int back = is_last && strcmp (text, "night") == 0  ? 1
             : is_last && strcmp (text, "week") == 0 ? 7
                                                     : count_days_back (text);
  SafeguardWrittenDay written;

  if (back >= 0)
    {
      *out = safeguard_moment_from_day (today - (SafeguardDayNumber)back);
      return TRUE;
    }
  if (!safeguard_written_day_read (text, &written) || written.by == SAFEGUARD_WRITTEN_NOTHING)
    return FALSE;
  *out = fill_in (text, SAFEGUARD_CLI_DAY_LAST, today);
  if (written.by == SAFEGUARD_WRITTEN_TODAY && today < safeguard_cli_today_number ())
    {
      g_autofree char *day
          = safeguard_day_number_to_iso ((SafeguardDayNumber)((int)today + written.from_today));
      g_autofree char *time = written.has_time ? g_strdup_printf (" %02u:%02u", written.time.hour,
                                                                  written.time.minute)
                                               : NULL;
      g_autofree char *moved = g_strconcat (day, time, NULL);

      *out = fill_in (moved, SAFEGUARD_CLI_DAY_LAST, today);
    }
  if (is_last && written.by == SAFEGUARD_WRITTEN_WEEKDAY && out->day == today)
    *out = safeguard_moment_from_day (today - 7);
  if (written.by == SAFEGUARD_WRITTEN_YEARLESS && out->day < note->last.day)
    {
      SafeguardMoment next = fill_in (text, SAFEGUARD_CLI_DAY_NEXT, today);

      if (next.day != 0 && next.day <= today + DAYS_AHEAD)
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

/* The longest run of words that is a day. */
static void
take_day (const SafeguardNote *note, SafeguardNotePart *part)
{
  static const char *const leading[] = {"on", "last", "since", "from", "dated", "the", NULL};
  guint n = g_strv_length (part->words);

  for (guint length = MIN (n, MOST_OF_A_DAY); length > 0; length--)
    for (guint from = 0; from + length <= n; from++)
      {
        g_autoptr (GString) text = g_string_new (part->words[from]);
        guint first = from;

        for (guint i = from + 1; i < from + length; i++)
          g_string_append_printf (text, " %s", part->words[i]);
        if (!read_day (note, text->str, from > 0 && strcmp (part->words[from - 1], "last") == 0,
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
  part->words = divide_words (text);
  take_day (self, part);
  part->is_to_come = part->moment.day > self->now.day;

  return part;
}

/* A day by itself is that of the part before it, if that has none, or else of the next. */
static void
join_days (GPtrArray *parts)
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
          other->is_to_come = day->is_to_come;
        }
      g_ptr_array_remove_index (parts, i);
    }
}

static void
add_part (SafeguardNote *self, SafeguardNotePart *part)
{
  if (part->moment.day != 0 && !part->is_to_come)
    self->last = part->moment;
  g_ptr_array_add (self->parts, part);
}

/* "and" divides behind a day only: "child and family assessment" is one thing. */
static void
add_clause (SafeguardNote *self, const char *clause)
{
  const char *next = strstr (clause, " and ");

  for (guint tried = 0; next != NULL && tried < 3; next = strstr (next + 1, " and "))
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

gboolean
safeguard_note_read (SafeguardNote *self, SafeguardCommand *command)
{
  g_autofree char *joined = g_strjoinv (" ", command->rest);

  if (!safeguard_command_check_policy (command, 1, G_MAXUINT))
    return FALSE;
  if (strlen (joined) > SAFEGUARD_WORDS_MAX_LENGTH)
    {
      safeguard_command_misuse (
          command,
          "this note is too long to be read: %d bytes are the most. In immediate danger ring 999",
          SAFEGUARD_WORDS_MAX_LENGTH);
      return FALSE;
    }
  *self = (SafeguardNote){.text = g_utf8_make_valid (joined, -1),
                          .parts = g_ptr_array_new_with_free_func (free_part),
                          .events = g_array_new (FALSE, FALSE, sizeof (Event)),
                          .taken = json_array_new (),
                          .harm = json_array_new (),
                          .left_out = json_array_new ()};
  g_array_set_clear_func (self->events, clear_event);
  /* A moment that cannot be is refused by the door, which tells of danger too. */
  if (command->at == NULL || !safeguard_moment_parse (command->at, NULL, &self->now, NULL))
    self->now = safeguard_cli_this_minute ();

  g_auto (GStrv) clauses
      = g_regex_split_simple ("[;\\n]|,(?! *\\d{4} *(?:[,;.]|$))|[.!?] |\\b(?:and )?then\\b| but ",
                              self->text, G_REGEX_RAW | G_REGEX_CASELESS, 0);

  for (guint i = 0; clauses[i] != NULL; i++)
    add_clause (self, clauses[i]);
  join_days (self->parts);
  if (self->parts->len > MOST_PARTS)
    {
      safeguard_command_misuse (
          command, "this note has more than %d parts: give so many events in a file. %s",
          MOST_PARTS,
          safeguard_note_weigh (self->text) == SAFEGUARD_LEADS_TO_DANGER
              ? "It tells of immediate danger: ring 999 now"
              : "In immediate danger ring 999");
      return FALSE;
    }
  self->last = SAFEGUARD_MOMENT_NONE;

  return TRUE;
}

void
safeguard_note_clear (SafeguardNote *self)
{
  g_clear_pointer (&self->text, g_free);
  g_clear_pointer (&self->parts, g_ptr_array_unref);
  g_clear_pointer (&self->events, g_array_unref);
  g_clear_pointer (&self->taken, json_array_unref);
  g_clear_pointer (&self->harm, json_array_unref);
  g_clear_pointer (&self->left_out, json_array_unref);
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

SafeguardLeadsTo
safeguard_note_weigh (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      /* Nobody is asked here, so that what is doubted counts. */
      if (one->said == SAFEGUARD_SAID_PRESENT || one->said == SAFEGUARD_SAID_DOUBTED)
        highest = MAX (highest, one->meaning->leads_to);
    }

  return highest;
}

/* --- what is made of them */

void
safeguard_note_suggest_event (SafeguardNote *self,
                              const char *type,
                              const SafeguardMoment *at,
                              const char *words)
{
  Event event = {g_strdup (type), *at, g_strdup (words)};

  g_array_append_val (self->events, event);
}

void
safeguard_note_add_event (SafeguardNote *self, const char *type, const SafeguardMoment *at)
{
  safeguard_note_suggest_event (self, type, at, NULL);
}

void
safeguard_note_mark_suggested (SafeguardNote *self, const char *words)
{
  g_array_index (self->events, Event, self->events->len - 1).suggested_by = g_strdup (words);
}

static void
tell (JsonArray *list, const char *words, const char *meant, const char *fact)
{
  JsonObject *taken = json_object_new ();

  json_object_set_string_member (taken, "words", words);
  json_object_set_string_member (taken, "for", meant);
  json_object_set_string_member (taken, "fact", fact);
  json_object_set_string_member (taken, "said", "present");
  json_array_add_object_element (list, taken);
}

void
safeguard_note_tell (SafeguardNote *self, const char *words, const char *meant)
{
  tell (self->taken, words, meant, NULL);
}

void
safeguard_note_tell_harm (SafeguardNote *self, const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if ((one->said == SAFEGUARD_SAID_PRESENT || one->said == SAFEGUARD_SAID_DOUBTED)
          && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
        tell (self->harm, one->words, one->meaning->name, one->meaning->fact);
    }
}

void
safeguard_note_leave_out (SafeguardNote *self, guint part, const char *why)
{
  JsonObject *issue = json_object_new ();
  g_autofree char *message = g_strdup_printf ("part %u of the note %s", part + 1, why);

  json_object_set_string_member (issue, "code", "unknown-event");
  json_object_set_string_member (issue, "severity", "warning");
  json_object_set_string_member (issue, "message", message);
  json_object_set_null_member (issue, "source");
  json_object_set_null_member (issue, "at");
  json_array_add_object_element (self->left_out, issue);
}

gboolean
safeguard_note_take_part (SafeguardNote *self, guint part, const char *type, const char *name)
{
  const SafeguardNotePart *one = g_ptr_array_index (self->parts, part);

  if (one->is_to_come || (one->is_dated && one->moment.day == 0))
    {
      safeguard_note_leave_out (self, part,
                                one->is_to_come ? "names a day that is still to come"
                                                : "names a day that cannot be");
      return FALSE;
    }
  if (one->is_dated || self->last.day == 0)
    self->last = one->is_dated ? one->moment : self->now;

  g_autofree char *day = safeguard_day_number_to_text (self->last.day);
  g_autofree char *meant = g_strdup_printf (
      one->is_dated ? "%s, %s" : "%s; no day is named, so %s is taken", name, day);

  safeguard_note_add_event (self, type, &self->last);
  safeguard_note_tell (self, one->typed, meant);

  return TRUE;
}

SafeguardJson *
safeguard_note_begin_request (const SafeguardNote *self, SafeguardCommand *command)
{
  SafeguardJson *request = safeguard_command_begin (command);

  safeguard_json_set_name (request, "input");
  safeguard_json_begin_object (request);
  safeguard_json_add_text (request, "id", "note");
  safeguard_json_begin_list (request, "events");
  for (guint i = 0; i < self->events->len; i++)
    {
      const Event *event = &g_array_index (self->events, Event, i);
      g_autofree char *at = event->at.day != 0 ? safeguard_moment_to_iso (&event->at) : NULL;

      safeguard_json_begin_object (request);
      safeguard_json_add_text (request, "type", event->type);
      safeguard_command_add (request, "at", at);
      safeguard_command_add (request, "suggested-by", event->suggested_by);
      safeguard_json_end_object (request);
    }
  safeguard_json_end_array (request);

  return request;
}

void
safeguard_cli_print_events (JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, "taken"); i++)
    {
      JsonObject *taken = safeguard_json_element (answer, "taken", i);
      g_autofree char *text = g_strdup_printf ("'%s': %s", safeguard_json_text (taken, "words"),
                                               safeguard_json_text (taken, "for"));

      if (i == 0)
        safeguard_page_heading (page, "Events in the note");
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", text);
    }
}

int
safeguard_note_print (SafeguardNote *self,
                      SafeguardCommand *command,
                      JsonNode *answer,
                      SafeguardCliPrint print)
{
  JsonObject *object = json_node_get_object (answer);

  if (!json_object_has_member (object, "error"))
    {
      /* People see the harm in the list of suggestions. */
      for (guint i = 0; command->json && i < json_array_get_length (self->harm); i++)
        json_array_add_element (self->taken, json_array_dup_element (self->harm, i));
      if (json_array_get_length (self->taken) > 0)
        json_object_set_array_member (object, "taken", json_array_ref (self->taken));
      else
        json_object_remove_member (object, "taken");
      if (json_array_get_length (self->left_out) > 0)
        json_object_set_array_member (object, "left_out", json_array_ref (self->left_out));
    }

  return safeguard_command_print (command, answer, print);
}
