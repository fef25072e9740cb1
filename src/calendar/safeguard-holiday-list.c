/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a user's list of bank holidays in any format, and keeps those for England and Wales. */
#include "safeguard-holiday-list-private.h"

#include "safeguard-encoding-private.h"

#include "safeguard-extract-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-text-private.h"
#include "safeguard-workbook-private.h"

#include <string.h>

static void
clear_listed (gpointer item)
{
  SafeguardListedHoliday *listed = item;

  g_free (listed->name);
  g_free (listed->holiday);
}

SafeguardHolidayList *
safeguard_holiday_list_new (const char *source)
{
  SafeguardHolidayList *self = g_new0 (SafeguardHolidayList, 1);

  self->source = g_strdup (source);
  self->holidays = g_array_new (FALSE, TRUE, sizeof (SafeguardListedHoliday));
  self->lacking = g_array_new (FALSE, TRUE, sizeof (SafeguardListedHoliday));
  self->not_ours = g_ptr_array_new ();
  g_array_set_clear_func (self->holidays, clear_listed);
  g_array_set_clear_func (self->lacking, clear_listed);

  return self;
}

void
safeguard_holiday_list_free (SafeguardHolidayList *self)
{
  g_free (self->source);
  g_array_unref (self->holidays);
  g_array_unref (self->lacking);
  g_ptr_array_unref (self->not_ours);
  g_free (self);
}

/* --- which nation a holiday belongs to */

static const struct
{
  const char *word;
  const char *nation; /* NULL if the word covers England or Wales */
} nations[] = {
    {"england", NULL},
    {"wales", NULL},
    {"lloegr", NULL},
    {"united kingdom", NULL},
    {"gb-eng", NULL},
    {"gb-wls", NULL},
    {"scotland", "Scotland"},
    {"yr alban", "Scotland"},
    {"yr-alban", "Scotland"},
    {"gb-sct", "Scotland"},
    {"northern ireland", "Northern Ireland"},
    {"northern-ireland", "Northern Ireland"},
    {"iwerddon", "Northern Ireland"},
    {"gb-nir", "Northern Ireland"},
};

gboolean
safeguard_holiday_list_find_nation (const char *text, const char **other)
{
  g_autofree char *folded = g_utf8_strdown (text, -1);

  *other = NULL;
  for (guint i = 0; i < G_N_ELEMENTS (nations); i++)
    if (strstr (folded, nations[i].word) != NULL)
      {
        *other = nations[i].nation;
        return TRUE;
      }

  return FALSE;
}

/* How the names of other nations' holidays start, without apostrophes. */
static const struct
{
  const char *name;
  const char *nation;
} days_of_others[] = {
    {"2nd january", "Scotland"},
    {"2 january", "Scotland"},
    {"st andrew", "Scotland"},
    {"st. andrew", "Scotland"},
    {"saint andrew", "Scotland"},
    {"st patrick", "Northern Ireland"},
    {"st. patrick", "Northern Ireland"},
    {"saint patrick", "Northern Ireland"},
    {"battle of the boyne", "Northern Ireland"},
    {"orangemen", "Northern Ireland"},
};

/* The other nation that a holiday implies, or NULL if it could be ours. */
static const char *
find_owner (const char *name, SafeguardDayNumber day)
{
  guint year, month, day_of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);
  /* Scotland's summer holiday is the first Monday in August. Ours is the last. */
  if (g_ascii_strncasecmp (name, "summer", strlen ("summer")) == 0 && month == 8
      && day_of_month <= 7 && safeguard_day_number_weekday (day) == 1)
    return "Scotland";
  for (guint i = 0; i < G_N_ELEMENTS (days_of_others); i++)
    if (g_ascii_strncasecmp (name, days_of_others[i].name, strlen (days_of_others[i].name)) == 0)
      return days_of_others[i].nation;

  return NULL;
}

/* Collapses all white space, so that a name fits on one line. */
static char *
clean_name (const char *name)
{
  g_autofree char *line = safeguard_text_make_line (name);

  return g_strdup (*line != '\0' ? line : "Bank holiday");
}

void
safeguard_holiday_list_add (SafeguardHolidayList *self, const SafeguardHolidayLine *line)
{
  const char *nation = NULL, *named = NULL;
  SafeguardListedHoliday listed = {
      .day = line->day,
      .month_first = line->month_first,
      .from = line->from,
      .published = line->published,
      .line = line->line,
  };

  if (line->nation != NULL)
    safeguard_holiday_list_find_nation (line->nation, &nation);
  if (line->name != NULL)
    safeguard_holiday_list_find_nation (line->name, &named);
  if (nation == NULL)
    nation = named;
  if (nation != NULL)
    {
      if (!g_ptr_array_find (self->not_ours, nation, NULL))
        g_ptr_array_add (self->not_ours, (gpointer)nation);
      return;
    }
  listed.name = clean_name (line->name != NULL ? line->name : "");
  g_array_append_val (self->holidays, listed);
}

gboolean
safeguard_holiday_list_check (SafeguardHolidayList *self, GError **error)
{
  SafeguardPlace place = {self->source, 0, 0, NULL};

  if (self->holidays->len == 0 && self->not_ours->len > 0)
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, &place,
                                       "Use a list for England and Wales.",
                                       "the list only has bank holidays for %s",
                                       (const char *)g_ptr_array_index (self->not_ours, 0));
      return FALSE;
    }
  for (guint i = 0; i < self->holidays->len; i++)
    {
      const SafeguardListedHoliday *listed
          = &g_array_index (self->holidays, SafeguardListedHoliday, i);
      const char *nation = listed->name != NULL ? find_owner (listed->name, listed->day) : NULL;

      place.line = listed->line;
      if (nation == NULL)
        continue;
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, &place,
                                       "Use a list for England and Wales only.",
                                       "'%.60s' is a bank holiday in %s, and the list does not say "
                                       "which dates apply to England and Wales",
                                       listed->name, nation);
      return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_holiday_list_covers (SafeguardDayNumber day, const SafeguardPlace *place, GError **error)
{
  guint year, month, day_of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);
  if (year >= SAFEGUARD_CALENDAR_FIRST_YEAR && year <= SAFEGUARD_CALENDAR_LAST_YEAR)
    return TRUE;

  safeguard_error_set (error, SAFEGUARD_ERROR_OUTSIDE_CALENDAR, place, NULL,
                       "the date is outside the years that the calendar covers, %d to %d",
                       SAFEGUARD_CALENDAR_FIRST_YEAR, SAFEGUARD_CALENDAR_LAST_YEAR);
  return FALSE;
}

/* --- which form a text has */

static const char *
skip_blank (const char *text)
{
  text += safeguard_encoding_measure_mark (text, strlen (text));
  while (g_ascii_isspace (*text))
    text++;

  return text;
}

/* Parses JSON or YAML. Returns NULL with an error unless it is a list or a map. */
static SafeguardHolidayList *
read_document (const char *source, const char *text, gsize length, GError **error)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_read (source, text, length, error);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (SafeguardHolidayList) list = NULL;

  if (document == NULL)
    return NULL;
  list = safeguard_holiday_list_read_node (safeguard_document_get_root (document), log, error);
  if (list != NULL && !safeguard_issue_log_check (log, error))
    return NULL;
  if (list == NULL && (error == NULL || *error == NULL))
    safeguard_issue_log_check (log, error);

  return g_steal_pointer (&list);
}

/* Unlike a table, YAML has a key or a list item on its first line. */
static gboolean
looks_like_yaml (const char *text)
{
  gsize n = strcspn (text, ":\r\n,;\t|\"");

  return *text == '#' || g_str_has_prefix (text, "---") || g_str_has_prefix (text, "- ")
         || (text[n] == ':' && memchr (text, ' ', n) == NULL);
}

static SafeguardHolidayList *
read_other (const char *source, const char *text, gsize length, GError **error)
{
  g_autoptr (SafeguardHolidayList) list = safeguard_holiday_list_new (source);
  const char *start = skip_blank (text);
  gboolean good;

  if (g_ascii_strncasecmp (start, "BEGIN:VCALENDAR", strlen ("BEGIN:VCALENDAR")) == 0)
    good = safeguard_holiday_list_read_icalendar (list, start, error);
  else
    good = safeguard_holiday_list_read_table (list, text, length, error);

  return good && safeguard_holiday_list_check (list, error) ? g_steal_pointer (&list) : NULL;
}

/* The title of a table, "Holidays: 2020", may look like the key of a map. */
static SafeguardHolidayList *
read_yaml_or_table (const char *source, const char *text, gsize length, GError **error)
{
  GError *failure = NULL;
  SafeguardHolidayList *list = read_document (source, text, length, &failure);

  if (list == NULL)
    list = read_other (source, text, length, NULL);
  if (list != NULL)
    g_clear_error (&failure);
  else
    g_propagate_error (error, failure);

  return list;
}

static gboolean
check_length (const char *source, gsize length, GError **error)
{
  SafeguardPlace place = {source, 0, 0, NULL};

  if (length <= SAFEGUARD_DOCUMENT_MAX_BYTES)
    return TRUE;
  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE, &place,
                                   "Use a file that lists only bank holidays.",
                                   "the list has %" G_GSIZE_FORMAT " bytes, but the limit is %d",
                                   length, SAFEGUARD_DOCUMENT_MAX_BYTES);

  return FALSE;
}

/* Reads the only sheet that has content. It does not choose between several, which may be for other
 * years or nations. (transfer full) */
static SafeguardExtract *
read_sheet (const char *source, GBytes *bytes, GError **error)
{
  SafeguardPlace place = {source, 0, 0, NULL};
  g_autoptr (GError) failure = NULL;
  g_autoptr (SafeguardWorkbook) workbook
      = safeguard_workbook_open (source, bytes, NULL, NULL, &failure);
  const GPtrArray *sheets = workbook != NULL ? safeguard_workbook_get_sheets (workbook) : NULL;
  g_autoptr (GBytes) found = NULL;
  guint n = 0;

  for (guint i = 0; sheets != NULL && failure == NULL && i < sheets->len; i++)
    {
      g_autoptr (GBytes) cells
          = safeguard_workbook_read_sheet (workbook, sheets->pdata[i], &failure);
      g_autoptr (SafeguardExtract) first
          = cells != NULL ? safeguard_extract_read_sheet (source, cells, TRUE, &failure) : NULL;

      if (first != NULL && safeguard_extract_get_n_rows (first) > 0 && n++ == 0)
        found = g_steal_pointer (&cells);
    }
  if (failure == NULL && n == 1)
    return check_length (source, g_bytes_get_size (found), error)
               ? safeguard_extract_read_sheet (source, found, FALSE, error)
               : NULL;
  if (failure == NULL)
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_WRONG_VALUE, &place,
        "Save the sheet of bank holidays as CSV, and use that file.",
        "the workbook has %u sheets with data, but only one can be read", n);
  else if (g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MALFORMED_TEXT))
    safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place,
                                     "Get a new copy, or save the sheet as CSV.",
                                     "the workbook is damaged");
  else
    g_propagate_error (error, g_steal_pointer (&failure));

  return NULL;
}

static SafeguardHolidayList *
read_workbook (const char *source, GBytes *bytes, GError **error)
{
  g_autoptr (SafeguardExtract) sheet = read_sheet (source, bytes, error);
  g_autoptr (SafeguardHolidayList) list = safeguard_holiday_list_new (source);

  return sheet != NULL && safeguard_holiday_list_read_rows (list, sheet, error)
                 && safeguard_holiday_list_check (list, error)
             ? g_steal_pointer (&list)
             : NULL;
}

/* A calendar file may fold a line inside a character, so that fold is moved after it. */
static void
move_folds (char *text, gsize length)
{
  for (gsize i = 1; i < length; i++)
    {
      gsize end = i + (text[i] == '\r' ? 1 : 0);
      char next = text[end] == '\n' && (text[end + 1] == ' ' || text[end + 1] == '\t')
                      ? text[end + 2]
                      : '\0';

      if ((guchar)text[i - 1] < 0x80 || ((guchar)next & 0xc0) != 0x80)
        continue;
      memmove (text + i + 1, text + i, end + 2 - i);
      text[i] = next;
    }
}

/* The result ends in a NUL, unlike the file's bytes. (transfer full) */
static char *
decode (const char *source, const char *bytes, gsize length, GError **error)
{
  g_autofree char *decoded = NULL;
  g_autoptr (GString) copy = g_string_new_len (bytes, (gssize)length);
  const char *text = copy->str;

  if (safeguard_extract_is_encrypted (bytes, length))
    {
      safeguard_extract_refuse_encrypted (source, error);
      return NULL;
    }
  if (g_ascii_strncasecmp (skip_blank (text), "BEGIN:", strlen ("BEGIN:")) == 0)
    move_folds (copy->str, length);

  return safeguard_encoding_decode (source, &text, &length, &decoded, error)
             ? g_strndup (text, length)
             : NULL;
}

SafeguardHolidayList *
safeguard_holiday_list_read (const char *source, GBytes *bytes, GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  if (!check_length (source, length, error))
    return NULL;
  if (safeguard_workbook_may_be (bytes))
    return read_workbook (source, bytes, error);

  g_autofree char *whole = decode (source, text != NULL ? text : "", length, error);

  if (whole == NULL)
    return NULL;

  const char *start = skip_blank (whole);

  length = strlen (whole);
  /* JSON with other text above it is still JSON, so report the JSON error. */
  if (*start == '{' || *start == '[' || *start == '\0' || strstr (start, "\":") != NULL)
    return read_document (source, whole, length, error);
  if (g_ascii_strncasecmp (start, "BEGIN:", strlen ("BEGIN:")) != 0 && looks_like_yaml (start))
    return read_yaml_or_table (source, whole, length, error);

  return read_other (source, whole, length, error);
}
