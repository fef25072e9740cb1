/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Normalises a field. A spreadsheet that saves an extract reformats dates, numbers and some
 * references, and its encoding may lose a dash or an accent. */
#include "safeguard-mapped-private.h"

#include <string.h>

/* A spreadsheet shortens a longer number to six digits, as in 2.01704E+13. */
#define MAX_SHOWN 11
/* A spreadsheet stores only this many digits. */
#define MAX_KEPT 15

static void
take_part (GPtrArray *parts, const char *kind, char *what)
{
  g_ptr_array_add (parts, g_strconcat (kind, " ", what, "\n", NULL));
  g_free (what);
}

/* --- numbers */

/* Both formats give the short form. Only the full number also gives the exact form. */
static gboolean
add_long_number (const char *text, GPtrArray *parts)
{
  gsize n = strlen (text), n_digits = strspn (text, "0123456789");
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  if (n_digits == 0 || strspn (text, "0123456789.eE+-") != n || n > 40
      || (n_digits == n ? n <= MAX_SHOWN : strpbrk (text, "eE") == NULL))
    return FALSE;

  char *end;
  double value = g_ascii_strtod (text, &end);
  if (*end != '\0')
    return FALSE;
  take_part (parts, "number", g_strdup (g_ascii_formatd (number, sizeof number, "%.5e", value)));
  if (n_digits < n)
    return TRUE;

  char *kept = g_strdup (text);
  for (gsize i = MAX_KEPT; i < n; i++)
    kept[i] = '0';
  take_part (parts, SAFEGUARD_PART_EXACT, kept);

  return TRUE;
}

/* --- days */

void
safeguard_mapped_add_day_part (SafeguardDayNumber day, GPtrArray *parts)
{
  take_part (parts, "day", g_strdup_printf ("%u", day));
}

static gboolean
read_day (const SafeguardMappedColumns *columns, const char *text, SafeguardDayNumber *day)
{
  return safeguard_date_format_read (columns->mapping->date_format, text, day)
         || safeguard_date_format_read ("DD MMM YYYY", text, day)
         || safeguard_date_format_read ("YYYY-MM-DD", text, day);
}

/* "3-4" and "MAR17" are references until a spreadsheet takes them for days, and writes 03-Apr and
 * 17-Mar; "3-17" becomes Mar-17. */
static gboolean
read_part_of_day (const char *text, SafeguardDayNumber *day)
{
  gsize n = strcspn (text, "0123456789");
  gboolean joined = n > 0 && g_ascii_isalpha (text[n - 1]);
  g_autofree char *with_year = joined ? g_strdup_printf ("%s %.*s 2000", text + n, (int)n, text)
                                      : g_strdup_printf ("%s 2000", text);
  g_autofree char *with_day = joined ? g_strdup_printf ("1 %.*s %s", (int)n, text, text + n)
                                     : g_strdup_printf ("1 %s", text);
  const char *const texts[] = {with_year, with_day};

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (safeguard_date_format_read ("DD/MM/YYYY", texts[i], day)
        || safeguard_date_format_read ("DD MMM YYYY", texts[i], day))
      return TRUE;

  return FALSE;
}

/* 03-Apr, Mar-17. */
static gboolean
is_of_spreadsheet (const char *text)
{
  return strchr (text, '-') != NULL && strspn (text, "0123456789-/. ") < strlen (text);
}

/* --- words */

/* Keeps only letters and digits, because saving can change dashes, quotation marks and accents.
 * (transfer full) */
static char *
words_of (const char *text)
{
  g_autofree char *folded = safeguard_text_fold (text);
  GString *out = g_string_new (NULL);

  for (const char *c = folded; *c != '\0'; c++)
    if (g_ascii_isalnum (*c))
      g_string_append_c (out, *c);
    else if (out->len > 0 && out->str[out->len - 1] != ' ')
      g_string_append_c (out, ' ');
  g_strchomp (out->str);
  if (*out->str != '\0')
    return g_string_free (out, FALSE);
  g_string_free (out, TRUE);

  return g_steal_pointer (&folded);
}

/* --- any field */

void
safeguard_mapped_columns_add_parts (const SafeguardMappedColumns *self,
                                    const char *text,
                                    GPtrArray *parts)
{
  SafeguardDayNumber day;
  SafeguardPounds pounds;
  g_autofree char *bare = g_strstrip (g_strdup (text));

  if (*bare == '\0')
    return;
  if (read_day (self, bare, &day))
    safeguard_mapped_add_day_part (day, parts);
  else if (add_long_number (bare + strspn (bare, "0"), parts))
    return;
  else if (strpbrk (bare, "0123456789-") != NULL && safeguard_pounds_parse (bare, &pounds, NULL))
    {
      if (pounds.pence != 0)
        take_part (parts, "pence",
                   g_strdup_printf ("%" G_GINT64_FORMAT " %d", pounds.pence, (int)pounds.money));
    }
  else if (strpbrk (bare, "0123456789") != NULL && read_part_of_day (bare, &day))
    {
      safeguard_mapped_add_day_part (day, parts);
      if (!is_of_spreadsheet (bare))
        take_part (parts, SAFEGUARD_PART_EXACT, words_of (bare));
    }
  else
    take_part (parts, "text", words_of (bare));
}
