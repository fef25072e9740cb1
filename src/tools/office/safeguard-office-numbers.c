/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the numbers in a cell, which is read whole or not at all. */
#include "safeguard-office-words-private.h"

#include <math.h>
#include <string.h>

#define DIGITS "0123456789"
#define MAX_COUNT 1000000
/* No cell is read as more numbers than "20 / 6 / 4" has. */
#define MAX_NUMBERS 3
/* A shorter run of letters that touches a number may be a slip, as in "45O", or a scale. */
#define MIN_JOINED_LETTERS 3

const char *
safeguard_office_scan_number (const char *at, double *number)
{
  char plain[32];
  gsize n = 0;
  gboolean has_point = FALSE;

  for (;; at++)
    {
      gsize behind = *at == ',' || *at == '.' ? strspn (at + 1, DIGITS) : 0;

      if (*at == ',' && behind == 3 && !has_point)
        continue;
      if (!g_ascii_isdigit (*at) && (behind == 0 || has_point))
        break;
      has_point |= behind > 0;
      if (n < sizeof plain - 8)
        plain[n++] = behind > 0 ? '.' : *at;
    }
  if ((*at == 'E' || *at == 'e') && (at[1] == '-' || at[1] == '+') && g_ascii_isdigit (at[2]))
    {
      gsize length = 2 + MIN (strspn (at + 2, DIGITS), 2);

      memcpy (plain + n, at, length);
      n += length;
      at += length;
    }
  plain[n] = '\0';
  if (number != NULL)
    *number = g_ascii_strtod (plain, NULL);

  return at;
}

guint
safeguard_office_find_numbers (const char *text, double *numbers, guint most)
{
  guint n = 0;

  for (const char *at = strpbrk (text, DIGITS); at != NULL && n < most; at = strpbrk (at, DIGITS))
    {
      gboolean is_negative = at == text + 1 && *text == '-';

      at = safeguard_office_scan_number (at, numbers + n);
      numbers[n++] *= is_negative ? -1 : 1;
    }

  return n;
}

gboolean
safeguard_office_is_number (const char *text)
{
  const char *at = text + strspn (text, "£(<>-+ ");

  if (!g_ascii_isdigit (*at))
    return FALSE;
  at = safeguard_office_scan_number (at, NULL);

  return at[strspn (at, "%)* ")] == '\0';
}

/* --- the digits */

gboolean
safeguard_office_has_stray_comma (const char *digits)
{
  gsize n = strspn (digits, DIGITS);
  gboolean has_groups = FALSE;

  for (const char *at = digits + n; *at == ',' && g_ascii_isdigit (at[1]); at += 4)
    {
      gsize n_after = strspn (at + 1, DIGITS);

      if (n_after != 3)
        return has_groups || (n_after == 4 && n <= 3) || at[1 + n_after] == ',';
      if (n > 3 || *digits == '0')
        return TRUE;
      has_groups = TRUE;
    }

  return FALSE;
}

/* The number of digits after @mark, if it follows 1 to 3 digits and so could separate thousands. */
static gsize
count_digits_after (const char *text, char mark)
{
  const char *digits = strpbrk (text, DIGITS);
  gsize n = digits != NULL ? strspn (digits, DIGITS) : 0;

  return n > 0 && n <= 3 && *digits != '0' && digits[n] == mark ? strspn (digits + n + 1, DIGITS)
                                                                : 0;
}

gboolean
safeguard_office_has_unclear_comma (const char *text)
{
  gsize n = count_digits_after (text, ',');

  return n == 1 || n == 2;
}

gboolean
safeguard_office_has_unclear_point (const char *text)
{
  return count_digits_after (text, '.') == 3;
}

/* --- the text around them */

/* The text before, between or after a cell's numbers. */
typedef struct
{
  const char *start, *end;
} Gap;

typedef struct
{
  guint n;
  double numbers[MAX_NUMBERS];
  Gap gaps[MAX_NUMBERS + 1];
} Cell;

static gboolean
has_any (Gap gap, const char *characters)
{
  for (const char *c = gap.start; c < gap.end; c = g_utf8_next_char (c))
    if (g_utf8_strchr (characters, -1, g_utf8_get_char (c)) != NULL)
      return TRUE;

  return FALSE;
}

static gboolean
has_letters (Gap gap)
{
  for (const char *c = gap.start; c < gap.end; c = g_utf8_next_char (c))
    if (g_unichar_isalpha (g_utf8_get_char (c)))
      return TRUE;

  return FALSE;
}

/* Whether @gap has only spaces, @marks, and signs such as arrows and coloured dots. */
static gboolean
has_only_marks (Gap gap, const char *marks)
{
  for (const char *at = gap.start; at < gap.end; at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char (at);
      gboolean is_arrow = c >= 0x2190 && c <= 0x21ff;

      if (!g_unichar_isspace (c) && !is_arrow && !g_unichar_iszerowidth (c)
          && g_unichar_type (c) != G_UNICODE_OTHER_SYMBOL && g_utf8_strchr (marks, -1, c) == NULL)
        return FALSE;
    }

  return TRUE;
}

/* @match is safeguard_office_mentions() or one like it. */
static gboolean
has_phrase (Gap gap, gboolean (*match) (const char *, const char *), const char *list)
{
  g_autofree char *text = g_strndup (gap.start, (gsize)(gap.end - gap.start));

  return match (list, text);
}

/* Whether the letters that touch a number, going by @step from @at, are none or a whole word. */
static gboolean
is_apart (Gap gap, const char *at, int step)
{
  guint n = 0, n_like_digits = 0;

  for (; at >= gap.start && at < gap.end && g_ascii_isalpha (*at); at += step, n++)
    n_like_digits += strchr ("oOlI", *at) != NULL;

  return n == 0 || (n >= MIN_JOINED_LETTERS && n_like_digits < n);
}

static gboolean
is_plain_before (Gap gap)
{
  if (!has_letters (gap))
    return has_only_marks (gap, "£+'") || (gap.end == gap.start + 1 && *gap.start == '-');

  char last = gap.end[-1], before = gap.end - gap.start > 1 ? gap.end[-2] : ' ';
  gboolean starts_number = strchr (".,-", last) != NULL && !g_ascii_isalpha (before);

  return !starts_number && is_apart (gap, gap.end - 1, -1) && !has_any (gap, "<>≤≥~?±−")
         && !has_phrase (gap, safeguard_office_mentions, "before-inexact");
}

static gboolean
is_plain_after (Gap gap, gboolean is_in_brackets)
{
  if (!has_letters (gap))
    return has_only_marks (gap, is_in_brackets ? "%*.)" : "%*.");

  return is_apart (gap, gap.start, 1) && !has_any (gap, "<>≤≥~?±+")
         && !has_phrase (gap, safeguard_office_begins, "after-inexact");
}

/* Splits @text, up to @end, into its numbers and the gaps around them. Returns FALSE unless each
 * number is exact, and nothing beside it could be a part of it. */
static gboolean
read_cell (const char *text, const char *end, Cell *cell)
{
  const char *at = text;

  for (cell->n = 0;; cell->n++)
    {
      const char *digits = strpbrk (at, DIGITS);
      gboolean is_last = digits == NULL || digits >= end;

      cell->gaps[cell->n] = (Gap){at, is_last ? end : digits};
      if (is_last)
        break;
      if (cell->n == MAX_NUMBERS || safeguard_office_has_stray_comma (digits))
        return FALSE;
      at = safeguard_office_scan_number (digits, &cell->numbers[cell->n]);
    }
  if (cell->n == 0)
    return FALSE;

  gboolean is_in_brackets = has_any ((Gap){text, cell->gaps[cell->n].start}, "(");

  for (guint i = 1; i < cell->n; i++)
    {
      Gap gap = cell->gaps[i];

      if (has_only_marks (gap, "") || (gap.end == gap.start + 1 && has_any (gap, ".,'"))
          || !is_apart (gap, gap.start, 1) || !is_apart (gap, gap.end - 1, -1))
        return FALSE;
    }
  if (*text == '-')
    cell->numbers[0] = -cell->numbers[0];

  return is_plain_before (cell->gaps[0]) && is_plain_after (cell->gaps[cell->n], is_in_brackets);
}

/* Where a remark begins after the first number, as in "12 (3 online)" or "4 - likely in 2027". It
 * is the end of @text if there is none. */
static const char *
find_remark (const char *text)
{
  const char *at = text + strcspn (text, DIGITS);

  for (; *at != '\0'; at = g_utf8_next_char (at))
    {
      const char *next = g_utf8_next_char (at);
      gboolean is_dash = g_unichar_type (g_utf8_get_char (at)) == G_UNICODE_DASH_PUNCTUATION;

      if (*at == '(' ? strchr (at, ')') != NULL && (at[-1] == ' ' || g_ascii_isalpha (*next))
                     : is_dash && *next == ' ' && g_ascii_isalpha (next[1]))
        break;
    }

  return at;
}

/* --- whole cells */

guint
safeguard_office_read_numbers (const char *text, double *numbers, guint most)
{
  Cell cell;

  if (!read_cell (text, text + strlen (text), &cell) || cell.n > most)
    return 0;
  memcpy (numbers, cell.numbers, cell.n * sizeof *numbers);

  return cell.n;
}

gboolean
safeguard_office_read_part (const char *text, double *part, double *whole)
{
  Cell cell;

  /* The whole can be in brackets, as in "14 (of 15)". */
  if (!(read_cell (text, find_remark (text), &cell) && cell.n == 2)
      && !(read_cell (text, text + strlen (text), &cell) && cell.n == 2))
    return FALSE;

  Gap between = cell.gaps[1];
  gboolean is_stroke = has_any (between, "/") && has_only_marks (between, "/");

  *part = cell.numbers[0];
  *whole = cell.numbers[1];

  return (is_stroke || has_phrase (between, safeguard_office_mentions, "out-of"))
         && *between.end != '0' && *part >= 0 && *part <= *whole;
}

gboolean
safeguard_office_read_number (const char *text, double *number)
{
  Cell cell;
  double whole;

  if (!read_cell (text, find_remark (text), &cell))
    return FALSE;
  *number = cell.numbers[0];

  return cell.n == 1 || safeguard_office_read_part (text, number, &whole);
}

int
safeguard_office_to_count (double number)
{
  return number >= 0 && number <= MAX_COUNT && number - floor (number) < 1e-9
             ? (int)number
             : SAFEGUARD_NOT_COUNTED;
}

int
safeguard_office_read_count (const char *text)
{
  double number;

  return safeguard_office_read_number (text, &number) && !safeguard_office_has_unclear_point (text)
                 && !safeguard_office_has_unclear_comma (text)
             ? safeguard_office_to_count (number)
             : SAFEGUARD_NOT_COUNTED;
}

int
safeguard_office_read_rank (const char *text)
{
  static GRegex *lettered;
  int count = safeguard_office_read_count (text);

  if (count != SAFEGUARD_NOT_COUNTED || strpbrk (text, DIGITS) == NULL)
    return count;
  if (g_once_init_enter (&lettered))
    g_once_init_leave (&lettered, g_regex_new ("^[LIST](?=\\d\\b)|(?<=\\d)(st|nd|rd|th)\\b"
                                               "|(?<=\\b\\d)[a-d]\\b|(?<=\\d) ?[LMH]$",
                                               0, 0, NULL));

  g_autofree char *bare = g_regex_replace_literal (lettered, text, -1, 0, "", 0, NULL);

  return bare != NULL ? safeguard_office_read_count (bare) : SAFEGUARD_NOT_COUNTED;
}
