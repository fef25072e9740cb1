/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a telephone number or a section number as one word, however it is written. */
#include "safeguard-search-index-private.h"

#include <string.h>

#define DIGITS "0123456789"
#define MIN_TELEPHONE 10
#define MAX_TELEPHONE 11
/* As in "section 16E" and "(iii)". */
#define MAX_SECTION_LETTERS 2
#define MAX_SUBSECTION 4

static const char *
read_telephone (const char *at, GPtrArray *words)
{
  char number[MAX_TELEPHONE];
  gsize length = 0;

  for (gsize n; (n = strspn (at, DIGITS)) > 0 && length + n <= MAX_TELEPHONE; at += n + 1)
    {
      memcpy (number + length, at, n);
      length += n;
      if (length >= MIN_TELEPHONE && !g_ascii_isalpha (at[n]))
        {
          g_ptr_array_add (words, g_strndup (number, length));
          return at + n;
        }
      if (at[n] != ' ' && at[n] != '-')
        break;
    }

  return NULL;
}

/* The length of "(6)" or ".1" at @at; otherwise 0. */
static gsize
measure_subsection (const char *at)
{
  gsize n = 0;

  if (at[0] == '.' && g_ascii_isdigit (at[1]))
    return 1 + strspn (at + 1, DIGITS);
  while (at[0] == '(' && n < MAX_SUBSECTION && g_ascii_isalnum (at[1 + n]))
    n++;

  return n > 0 && at[1 + n] == ')' ? n + 2 : 0;
}

/* "47(6)" gives "section 47" and "section 47(6)". */
static const char *
read_section (const char *at, GPtrArray *words)
{
  gsize length = strspn (at, DIGITS);

  for (guint i = 0; length > 0 && i < MAX_SECTION_LETTERS && g_ascii_isalpha (at[length]); i++)
    length++;
  if (length == 0 || g_ascii_isalnum (at[length]))
    return NULL;
  for (gsize more = 1; more > 0; length += more)
    {
      g_autofree char *number = g_ascii_strdown (at, (gssize)length);

      g_ptr_array_add (words, g_strconcat (SAFEGUARD_SEARCH_SECTION, number, NULL));
      more = measure_subsection (at + length);
    }

  return at + length;
}

/* What follows the first of @prefixes that @at starts with; NULL if none fits. */
static const char *
skip_prefix (const char *at, const char *const *prefixes)
{
  for (; *prefixes != NULL; prefixes++)
    if (g_ascii_strncasecmp (at, *prefixes, strlen (*prefixes)) == 0)
      return at + strlen (*prefixes);

  return NULL;
}

/* "sections 44, 45(1) and 45(2)" */
static const char *
read_sections (const char *at, GPtrArray *words)
{
  static const char *const joins[] = {", ", " and ", " or ", " to ", NULL};
  const char *end = NULL;

  while (at != NULL && (at = read_section (at, words)) != NULL)
    {
      end = at;
      at = skip_prefix (at, joins);
    }

  return end;
}

const char *
safeguard_search_read_number (const char *at, GPtrArray *words)
{
  static const char *const plural[] = {"sections ", NULL};
  static const char *const singular[] = {"section", "sect", "sec", "s", NULL};
  const char *rest;

  if (*at == '0')
    return read_telephone (at, words);
  if (g_ascii_isdigit (*at))
    {
      rest = at + strspn (at, DIGITS);

      return *rest == '(' && measure_subsection (rest) > 0 ? read_section (at, words) : NULL;
    }
  if (g_ascii_tolower (*at) != 's')
    return NULL;
  if ((rest = skip_prefix (at, plural)) != NULL)
    return read_sections (rest, words);
  rest = skip_prefix (at, singular);

  return read_section (rest + strspn (rest, " .-"), words);
}
