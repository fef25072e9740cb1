/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cell-private.h"

#include "safeguard-cell-time-private.h"

#include <string.h>

/* --- texts */

/* Spaces that g_ascii_isspace() misses: non-breaking, zero-width and a stray byte order mark. */
static const char *const blanks[] = {"\302\240", "\342\200\213", "\357\273\277"};

static gsize
measure_blank (const char *text, gsize length)
{
  if (length > 0 && g_ascii_isspace (*text))
    return 1;
  if (length == 0 || (guchar)*text < 0x80)
    return 0;
  for (guint i = 0; i < G_N_ELEMENTS (blanks); i++)
    if (length >= strlen (blanks[i]) && memcmp (text, blanks[i], strlen (blanks[i])) == 0)
      return strlen (blanks[i]);

  return 0;
}

static void
trim (SafeguardCell *self)
{
  gsize n;

  while ((n = measure_blank (self->text, self->length)) > 0)
    {
      self->text += n;
      self->length -= n;
    }
  while (self->length > 0)
    {
      const char *last = self->text + self->length - 1;

      while (last > self->text && ((guchar)*last & 0xc0) == 0x80)
        last--;
      n = (gsize)(self->text + self->length - last);
      if (measure_blank (last, n) != n)
        return;
      self->length -= n;
    }
}

static gboolean
is_one_of (const SafeguardCell *self, const char *const *words)
{
  /* Capital and small letters differ in one bit, so this rules out most words without a call. */
  for (guint i = 0; words[i] != NULL; i++)
    if ((words[i][0] | 0x20) == (self->text[0] | 0x20) && strlen (words[i]) == self->length
        && g_ascii_strncasecmp (words[i], self->text, self->length) == 0)
      return TRUE;

  return FALSE;
}

/* How databases, pandas and people write a missing value. #N/A is a failed lookup. */
static const char *const nothings[] = {"#N/A", "NULL", "<NULL>", "(null)", "N/A", "NaN", "NaT",
                                       "<NA>", "None", "-",      "--",     "\\N", NULL};
static const char *const errors[]
    = {"#REF!",  "#VALUE!", "#NAME?", "#DIV/0!",   "#NUM!",         "#NULL!",  "#SPILL!",
       "#CALC!", "#FIELD!", "#BUSY!", "#BLOCKED!", "#GETTING_DATA", "#ERROR!", NULL};

SafeguardCell
safeguard_cell_read (const char *field)
{
  SafeguardCell self = {SAFEGUARD_CELL_SAYS, field, *field != '\0' ? strlen (field) : 0};

  /* Most cells are empty, or are ids or dates with nothing around them. */
  if (self.length == 0 || (g_ascii_isdigit (field[0]) && g_ascii_isdigit (field[self.length - 1])))
    return self;
  trim (&self);
  if (self.length >= 3 && self.text[0] == '=' && self.text[1] == '"'
      && self.text[self.length - 1] == '"')
    {
      self.text += 2;
      self.length -= 3;
      trim (&self);
    }
  else if (self.length > 0 && self.text[0] == '=')
    self.kind = SAFEGUARD_CELL_NOT_CALCULATED;
  else if (self.length > 1 && self.text[0] == '\'' && self.text[self.length - 1] != '\'')
    {
      self.text++;
      self.length--;
    }
  if (self.length == 0 || g_ascii_isdigit (self.text[0]))
    return self;
  if (is_one_of (&self, nothings))
    self.length = 0;
  else if (self.length > 0 && self.text[0] == '#' && is_one_of (&self, errors))
    self.kind = SAFEGUARD_CELL_IS_ERROR;

  return self;
}

char *
safeguard_text_fold (const char *text)
{
  g_autofree char *composed
      = g_str_is_ascii (text) ? NULL : g_utf8_normalize (text, -1, G_NORMALIZE_ALL_COMPOSE);

  return safeguard_text_fold_spaces (composed != NULL ? composed : text);
}

char *
safeguard_text_fold_spaces (const char *text)
{
  g_autofree char *folded
      = g_str_is_ascii (text) ? g_ascii_strdown (text, -1) : g_utf8_casefold (text, -1);
  GString *out = g_string_new (NULL);

  for (const char *c = folded; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar character = g_utf8_get_char (c);

      if (!g_unichar_isspace (character))
        g_string_append_unichar (out, character);
      else if (out->len > 0 && out->str[out->len - 1] != ' ')
        g_string_append_c (out, ' ');
    }
  if (out->len > 0 && out->str[out->len - 1] == ' ')
    g_string_truncate (out, out->len - 1);

  return g_string_free (out, FALSE);
}

gboolean
safeguard_cell_read_yes (const char *text, gboolean *yes)
{
  static const char *const yeses[] = {"yes", "y", "1", "true", "t", NULL};
  static const char *const noes[] = {"no", "n", "0", "false", "f", NULL};
  const char *word = text[0] != '\0' && text[1] == ')' ? text + 2 : text; /* "a) Yes" */
  SafeguardCell cell = safeguard_cell_read (word);

  cell.length = safeguard_cell_measure_whole (cell.text, cell.length);
  *yes = is_one_of (&cell, yeses);

  return *yes || is_one_of (&cell, noes);
}

/* --- numbers */

static gsize
count_digits (const char *text, gsize length)
{
  gsize n = 0;

  while (n < length && g_ascii_isdigit (text[n]))
    n++;

  return n;
}

gsize
safeguard_cell_measure_whole (const char *text, gsize length)
{
  gsize n = count_digits (text, length);

  if (n == 0 || n + 1 >= length || text[n] != '.')
    return length;
  for (gsize i = n + 1; i < length; i++)
    if (text[i] != '0')
      return length;

  return n;
}

gboolean
safeguard_cell_read_count (const char *text, gsize length, guint most, guint *out)
{
  gsize n = count_digits (text, length);
  guint64 number = n > 0 && n < 10 ? g_ascii_strtoull (text, NULL, 10) : G_MAXUINT64;

  if (number > most || n != safeguard_cell_measure_whole (text, length))
    return FALSE;
  *out = (guint)number;

  return TRUE;
}

/* The digits of "100,001", or with blanks between; NULL if it is no such number. (transfer full) */
static char *
join_thousands (const char *text, gsize length)
{
  gsize n = count_digits (text, length), at = n;

  if (n == 0 || n > 3 || n == length)
    return NULL;

  g_autoptr (GString) digits = g_string_new_len (text, (gssize)n);

  while (at < length)
    {
      at += text[at] == ',' ? 1 : measure_blank (text + at, length - at);
      n = count_digits (text + at, length - at);
      if (n != 3 || g_ascii_isdigit (text[at - 1]))
        return NULL;
      g_string_append_len (digits, text + at, 3);
      at += 3;
    }

  return g_string_free (g_steal_pointer (&digits), FALSE);
}

/* The whole number of "1.00001E+05"; NULL if it is none. (transfer full) */
static char *
write_out (const char *text, gsize length, gboolean *is_shortened)
{
  gsize n = count_digits (text, length), n_behind = 0;
  guint64 power;

  if (n != 1)
    return NULL;
  if (n < length && text[n] == '.')
    n += 1 + (n_behind = count_digits (text + n + 1, length - n - 1));
  if (n + 2 >= length || (text[n] != 'E' && text[n] != 'e') || text[n + 1] != '+'
      || n + 2 + count_digits (text + n + 2, length - n - 2) != length)
    return NULL;
  power = g_ascii_strtoull (text + n + 2, NULL, 10);
  *is_shortened = power > n_behind;

  return *is_shortened || power < n_behind || power > 15
             ? NULL
             : g_strdup_printf ("%.1s%.*s", text, (int)n_behind, text + 2);
}

char *
safeguard_cell_to_id (const SafeguardCell *self, gboolean *is_shortened)
{
  char *id = join_thousands (self->text, self->length);

  *is_shortened = FALSE;
  if (id == NULL)
    id = write_out (self->text, self->length, is_shortened);

  return id != NULL
             ? id
             : g_strndup (self->text, safeguard_cell_measure_whole (self->text, self->length));
}

/* --- days */

SafeguardDayNumber
safeguard_cell_find_day_0 (gboolean from_1904)
{
  SafeguardDayNumber day = 0;

  /* 1 January 1900 is day 1, and spreadsheets wrongly count 29 February 1900. */
  if (from_1904)
    safeguard_day_number_from_ymd (1904, 1, 1, &day);
  else
    safeguard_day_number_from_ymd (1899, 12, 30, &day);

  return day;
}

/* A numeric date, such as "2023-09-11", "11/09/2023" or "9/11/23". */
typedef struct
{
  guint numbers[3];
  gsize digits[3];
  char mark;
} Numbers;

static gboolean
read_numbers (const char *text, gsize length, Numbers *out)
{
  gsize at = 0;

  for (guint i = 0; i < 3; i++)
    {
      if (i > 0
          && (at >= length || (text[at] != '/' && text[at] != '-' && text[at] != '.')
              || (i == 2 && text[at] != out->mark)))
        return FALSE;
      if (i > 0)
        out->mark = text[at++];
      out->digits[i] = count_digits (text + at, length - at);
      if (out->digits[i] == 0 || out->digits[i] > 4)
        return FALSE;
      out->numbers[i] = 0;
      for (gsize end = at + out->digits[i]; at < end; at++)
        out->numbers[i] = out->numbers[i] * 10 + (guint)(text[at] - '0');
    }

  return at == length;
}

/* A day alone. */
static gboolean
read_date (const char *text, gsize length, gboolean month_first, SafeguardDayNumber *out)
{
  Numbers said;
  g_autofree char *written = NULL;

  if (read_numbers (text, length, &said))
    {
      const guint *n = said.numbers;

      if (said.digits[0] == 4 && said.digits[1] <= 2 && said.digits[2] <= 2)
        return safeguard_day_number_from_ymd (n[0], n[1], n[2], out);
      if (said.digits[0] > 2 || said.digits[1] > 2)
        return FALSE;
      if (said.digits[2] == 4)
        return month_first ? safeguard_day_number_from_ymd (n[2], n[0], n[1], out)
                           : safeguard_day_number_from_ymd (n[2], n[1], n[0], out);
      if (month_first)
        written = g_strdup_printf ("%u%c%u%c%02u", n[1], said.mark, n[0], said.mark, n[2]);
    }
  else if (count_digits (text, length) == 8 && safeguard_cell_measure_whole (text, length) == 8)
    {
      guint n = (guint)g_ascii_strtoull (text, NULL, 10); /* 20230911 */

      return safeguard_day_number_from_ymd (n / 10000, n / 100 % 100, n % 100, out)
             && safeguard_day_number_check (*out, NULL);
    }
  else if (length >= 10 && count_digits (text, length) == 4 && g_ascii_isalpha (text[5]))
    written = g_strdup_printf ("%.*s %.4s", (int)length - 5, text + 5, text); /* 2023-Sep-11 */
  if (written == NULL)
    written = g_strndup (text, length);

  return safeguard_day_number_parse (written, NULL, out, NULL);
}

/* "00:00:00.000", "12:00:00 AM", "12.00.00.000000 AM", "23:00:00Z" */
static gboolean
is_time (const char *text, gsize length)
{
  guint64 hour = g_ascii_strtoull (text, NULL, 10);

  for (gsize i = 0; i < length; i++)
    if (strchr ("0123456789:. +-AaPpMmZUTCGBS", text[i]) == NULL)
      return FALSE;

  return hour <= 24;
}

/* The length of an XML date without its zone, as in "2023-09-11Z" or "2023-09-11+01:00". */
static gsize
measure_day_of_zone (const char *text, gsize length)
{
  if (length > 10 && text[4] == '-' && text[7] == '-'
      && ((length == 11 && text[10] == 'Z')
          || (length == 16 && (text[10] == '+' || text[10] == '-') && text[13] == ':')))
    return 10;

  return length;
}

/* Whether a date of ten characters is followed by a time with no zone, such as " 10:45:00.000". */
static gboolean
has_plain_time (const char *text, gsize length)
{
  if (length < strlen ("2023-09-11 10:45") || text[10] != ' ' || text[13] != ':'
      || count_digits (text + 11, 2) != 2 || memcmp (text + 11, "24", 2) > 0)
    return FALSE;
  for (gsize i = 14; i < length; i++)
    if (!g_ascii_isdigit (text[i]) && text[i] != ':' && text[i] != '.')
      return FALSE;

  return TRUE;
}

static gboolean
read_day_and_time (const char *text, gsize length, gboolean month_first, SafeguardDayNumber *out)
{
  gsize time = safeguard_cell_find_time (text, length), end = time;

  while (end > 0 && end < length && strchr (" T,:", text[end - 1]) != NULL)
    end--;
  if (time < length && !is_time (text + time, length - time))
    return FALSE;
  if (!read_date (text, measure_day_of_zone (text, end), month_first, out))
    return FALSE;
  if (time < length)
    *out = safeguard_cell_apply_zone (text, length, *out);

  return TRUE;
}

/* Leaves out the name of London's zone, which is the default. */
static gsize
measure_without_london (const char *text, gsize length)
{
  static const char *const names[] = {"[Europe/London]", " Europe/London"};

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (length > strlen (names[i])
        && memcmp (text + length - strlen (names[i]), names[i], strlen (names[i])) == 0)
      return length - strlen (names[i]);

  return length;
}

/* Java puts the year after the time: "Mon Sep 11 00:00:00 BST 2023". */
static gboolean
read_year_last (const char *text, gsize length, gsize time, SafeguardDayNumber *out)
{
  if (length < time + 10 || !g_ascii_isalpha (*text) || text[length - 5] != ' '
      || count_digits (text + length - 4, 4) != 4)
    return FALSE;

  g_autofree char *turned = g_strdup_printf ("%.*s%.4s %.*s", (int)time, text, text + length - 4,
                                             (int)(length - 5 - time), text + time);

  return is_time (text + time, length - 5 - time)
         && read_day_and_time (turned, strlen (turned), FALSE, out);
}

gboolean
safeguard_cell_read_day (const char *text,
                         gsize length,
                         gboolean month_first,
                         SafeguardDayNumber *out)
{
  /* Most are written as 2023-09-11 or 11/09/2023, and a database adds a time. */
  if ((length == 10 || has_plain_time (text, length))
      && ((text[4] == '-' && text[7] == '-') || (text[2] == '/' && text[5] == '/'))
      && g_ascii_isdigit (text[9]) && read_date (text, 10, month_first, out))
    return TRUE;
  length = measure_without_london (text, length);

  return read_day_and_time (text, length, month_first, out)
         || read_year_last (text, length, safeguard_cell_find_time (text, length), out);
}

gboolean
safeguard_cell_read_number_of_day (const char *text,
                                   gsize length,
                                   SafeguardDayNumber day_0,
                                   SafeguardDayNumber *out)
{
  gsize n = count_digits (text, length);

  if (n != 5 || (length > n && text[n] != '.' && text[n] != ',')
      || (length > n && count_digits (text + n + 1, length - n - 1) != length - n - 1))
    return FALSE;
  *out = day_0 + (SafeguardDayNumber)g_ascii_strtoull (text, NULL, 10);
  /* Rounding can put a calculated midnight just before midnight. */
  if (length > n + 5 && memcmp (text + n, ".99999", 6) == 0)
    (*out)++;

  return TRUE;
}

guint
safeguard_cell_find_day (const char *text, gsize length)
{
  Numbers said;
  gsize end = 0;

  while (end < length && strchr (" T,", text[end]) == NULL)
    end++;
  if (!read_numbers (text, end, &said) || said.digits[0] > 2 || said.digits[1] > 2
      || (said.digits[2] != 4 && (said.digits[2] != 2 || said.mark != '/')) || said.numbers[0] > 31
      || said.numbers[1] > 31)
    return 0;

  return said.numbers[0] > 12 && said.numbers[1] <= 12   ? 1
         : said.numbers[1] > 12 && said.numbers[0] <= 12 ? 2
                                                         : 0;
}
