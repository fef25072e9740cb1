/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells apart the sessions of a course that runs more than once in a day. */
#include "safeguard-office-copies-private.h"

#include <string.h>

#define MINUTES_IN_HALF_DAY (12 * 60)

static const char slot_words[] = "session-heading";

/* Each is a key, or NULL if the row does not give it. */
typedef struct
{
  gconstpointer time, place;
} Slot;

/* "13:30" and "1.30pm" give the same number, which is never 0. Returns 0 for any other text. */
static guint
read_start_time (const char *text)
{
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);
  if (tokens.len < 2 || tokens.data->digits == 0 || tokens.data->number > 23)
    return 0;

  const SafeguardToken *hour = tokens.data, *next = hour + 1;
  gboolean has_minutes = next->digits == 2 && (next->mark == ':' || next->mark == '.');
  gboolean is_whole_hour = g_str_equal (next->word, "am") || g_str_equal (next->word, "pm");

  if (!has_minutes && !is_whole_hour)
    return 0;

  return 1 + (hour->number * 60 + (has_minutes ? next->number : 0)) % MINUTES_IN_HALF_DAY;
}

/* A form's "Completion time" has a date too, and is not when the session began. */
static gboolean
is_timestamp (const SafeguardOfficeLine *line, const char *text)
{
  return safeguard_office_get_held_day (line->days.held, text) != 0
         || (strlen (text) >= strlen ("DD/MM/YYYY") && safeguard_office_is_day (NULL, text));
}

static Slot
read_slot (const SafeguardOfficeLine *line)
{
  g_autoptr (GString) place = g_string_new (NULL);
  guint start = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);
      gboolean is_unused = column->field == NULL || safeguard_office_column_is (column, "other");

      if (!is_unused || *text == '\0' || !safeguard_office_mentions (slot_words, column->heading)
          || is_timestamp (line, text))
        continue;

      guint minutes = read_start_time (text);

      if (minutes == 0)
        g_string_append (place, safeguard_office_key (line->office, text));
      else if (start == 0)
        start = minutes;
    }

  return (Slot){GUINT_TO_POINTER (start),
                place->len > 0 ? safeguard_office_print (line->office, "%s", place->str) : NULL};
}

/* Tables with the same headings for a time and place number their sessions together. Other tables
 * may describe the same session in another way. */
static gconstpointer
name_layout (const SafeguardOfficeLine *line)
{
  SafeguardOffice *self = line->office;
  gconstpointer *layout
      = safeguard_office_find_entry (self, (gconstpointer[]){slot_words, line->table}, 2);

  if (*layout != NULL)
    return *layout;

  guint64 headings = 0;

  /* Addition makes the order of the columns irrelevant. */
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    if (safeguard_office_mentions (slot_words, column->heading))
      headings += safeguard_hash_text (safeguard_office_key (self, column->heading));

  return *layout = safeguard_office_print (self, "%s %" G_GUINT64_FORMAT, slot_words, headings);
}

/* Where the number of the session in a slot is kept. The numbers start at 1. */
static gconstpointer *
find_number (const SafeguardOfficeLine *line,
             gconstpointer course,
             gconstpointer time,
             gconstpointer place)
{
  const gconstpointer key[] = {name_layout (line), course, time, place};

  return safeguard_office_find_entry (line->office, key, G_N_ELEMENTS (key));
}

/* An empty cell does not show that a time or place differs. So a row with both completes a session
 * that has only one of them, and a row with only one matches any session that has it. */
guint
safeguard_office_find_session (const SafeguardOfficeLine *line, const char *course)
{
  static const char any[] = "any";
  Slot slot = read_slot (line);

  if (slot.time == NULL && slot.place == NULL)
    return 0;

  gconstpointer *own = find_number (line, course, slot.time != NULL ? slot.time : any,
                                    slot.place != NULL ? slot.place : any);
  gconstpointer *n_sessions = find_number (line, course, any, any);
  gconstpointer *with_only_time = find_number (line, course, slot.time, NULL);
  gconstpointer *with_only_place = find_number (line, course, NULL, slot.place);
  /* A time alone and a place alone have nothing to compare. */
  gconstpointer *lacks_time = find_number (line, course, NULL, any);
  gconstpointer *lacks_place = find_number (line, course, any, NULL);

  if (*own != NULL)
    return GPOINTER_TO_UINT (*own) - 1;
  if (*with_only_time != NULL)
    *own = g_steal_pointer (with_only_time);
  else if (*with_only_place != NULL)
    *own = g_steal_pointer (with_only_place);
  else if (slot.place == NULL && *lacks_time != NULL)
    *own = *lacks_time;
  else if (slot.time == NULL && *lacks_place != NULL)
    *own = *lacks_place;
  else
    *own = *n_sessions = GUINT_TO_POINTER (GPOINTER_TO_UINT (*n_sessions) + 1);

  if (*lacks_time == *own || *lacks_place == *own)
    *lacks_time = *lacks_place = NULL;
  else if (slot.place == NULL)
    *with_only_time = *lacks_place = *own;
  else if (slot.time == NULL)
    *with_only_place = *lacks_time = *own;
  if (slot.time != NULL && slot.place != NULL)
    *find_number (line, course, slot.time, any) = *find_number (line, course, any, slot.place)
        = *own;

  return GPOINTER_TO_UINT (*own) - 1;
}
