/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Amounts, scales, references and marks as people type them. */
#include "safeguard-office-words-private.h"

#include "safeguard-sum-private.h"

#include <string.h>

#define DIGITS "0123456789"
#define HIGHEST_ON_A_SCALE 5

/* A minus sign or a pair of brackets makes a number negative. Returns FALSE if its sign is not
 * clear, as in "(+120)". */
static gboolean
read_signed (const char *text, double *number)
{
  if (!safeguard_office_is_number (text))
    return FALSE;

  const char *digits = strpbrk (text, DIGITS);
  double size;
  const char *end = safeguard_office_scan_number (digits, &size);
  g_autoptr (GString) marks = g_string_new (NULL);

  for (const char *c = text; *c != '\0'; c++)
    {
      /* A workbook stores 0.07 as 7.0000000000000007E-2, where the minus is not its sign. */
      gboolean is_in_number = c >= digits && c < end;

      if (!is_in_number && strchr ("()<>-+", *c) != NULL)
        g_string_append_c (marks, *c);
    }

  gboolean is_negative = g_str_equal (marks->str, "-") || g_str_equal (marks->str, "()");

  if (!is_negative && strpbrk (marks->str, "()-") != NULL)
    return FALSE;
  *number = is_negative ? -size : size;

  return TRUE;
}

/* A comma can be a decimal point, as in "1250,50", but not in "£12,50". */
static gboolean
has_misplaced_comma (const char *text)
{
  return safeguard_office_has_stray_comma (strpbrk (text, DIGITS))
         || (safeguard_office_has_unclear_comma (text) && strstr (text, "£") != NULL);
}

gboolean
safeguard_office_read_pounds (const char *text, double *pounds)
{
  if (strpbrk (text, DIGITS) == NULL || strpbrk (text, "%/<>") != NULL)
    return FALSE;

  gsize length = strlen (text);
  gboolean is_thousands = g_ascii_tolower (text[length - 1]) == 'k';
  g_autofree char *number = g_strndup (text, length - (is_thousands ? 1 : 0));
  SafeguardPounds exact;

  if (safeguard_pounds_parse (number, &exact, NULL))
    *pounds = (double)exact.pence / 100;
  else if (has_misplaced_comma (number) || !read_signed (number, pounds))
    return FALSE;
  *pounds *= is_thousands ? 1000 : 1;

  return TRUE;
}

gboolean
safeguard_office_read_pence (const char *text, gint64 *pence)
{
  SafeguardPounds exact;
  double pounds;

  if (strpbrk (text, DIGITS) == NULL)
    return FALSE;
  if (safeguard_pounds_parse (text, &exact, NULL))
    *pence = exact.pence;
  /* A workbook stores 9279.14 as 9279.139999999999. */
  else if (safeguard_office_read_pounds (text, &pounds) && ABS (pounds) < 1e12)
    *pence = (gint64)(pounds * 100 + (pounds < 0 ? -0.5 : 0.5));
  else
    return FALSE;

  return *pence > -SAFEGUARD_OFFICE_MAX_PENCE && *pence < SAFEGUARD_OFFICE_MAX_PENCE;
}

gsize
safeguard_office_measure_ref (const char *text)
{
  const gsize longest = 20;
  gsize n = 0, letters = 0;
  gboolean has_digit = FALSE;

  for (;
       g_ascii_isalnum (text[n])
       || (n > 0 && text[n] != '\0' && strchr ("-/._&", text[n]) && g_ascii_isalnum (text[n + 1]));
       n++)
    {
      has_digit |= g_ascii_isdigit (text[n]);
      letters += g_ascii_isalpha (text[n]) ? 1 : 0;
    }

  return has_digit && n <= longest && letters <= 8 ? n : 0;
}

int
safeguard_office_read_scale (const char *scale, const char *text)
{
  int count = safeguard_office_read_rank (text);

  for (int i = 1; count == SAFEGUARD_NOT_COUNTED && i <= HIGHEST_ON_A_SCALE; i++)
    {
      char list[32];

      g_snprintf (list, sizeof list, "%s-%d", scale, i);
      if (safeguard_office_says (list, text))
        return i;
    }

  return count >= 1 && count <= 10 ? count : SAFEGUARD_NOT_COUNTED;
}

/* Whether @next continues the number before it, as in "3.5" or "3O". */
static gboolean
continues_number (const SafeguardToken *next)
{
  if (next->digits > 0)
    return next->mark == '\0' || (!next->is_spaced && strchr (".,", next->mark) != NULL);

  return *next->word != '\0' && next->start == next[-1].end;
}

gboolean
safeguard_office_read_product (const char *text, int *first, int *second)
{
  g_auto (SafeguardTokens) split;

  safeguard_office_split_into (text, &split);

  for (guint i = 0; i + 1 < split.len; i++)
    {
      const SafeguardToken *t = split.data + i;
      const SafeguardToken *next = t + 1;

      if (t->digits != 1)
        continue;
      if (strcmp (next->word, "x") == 0 || strcmp (next->word, "×") == 0)
        next += next[1].digits == 0 && strlen (next[1].word) == 1 ? 2 : 1;
      else if (next->mark != '*')
        continue;
      *first = (int)t->number;
      *second = (int)next->number;
      return next->digits == 1 && !continues_number (next + 1)
             && !(i > 0 && t[-1].digits > 0 && !t->is_spaced && continues_number (t));
    }

  return FALSE;
}

int
safeguard_office_read_mark (const char *text)
{
  /* "No apologies" is absent and "deputy attended" a deputy, so the order counts. */
  static const struct
  {
    const char *list;
    int mark;
  } marks[] = {
      {"no-member", SAFEGUARD_MARK_NO_MEMBER},    {"deputy", SAFEGUARD_YEAR_PRESENCE_DEPUTY},
      {"absent", SAFEGUARD_YEAR_PRESENCE_ABSENT}, {"apologies", SAFEGUARD_YEAR_PRESENCE_APOLOGIES},
      {"came", SAFEGUARD_YEAR_PRESENCE_CAME},
  };
  g_auto (SafeguardTokens) split;

  safeguard_office_split_into (text, &split);

  const SafeguardToken *tokens = split.data;

  if (split.len == 0)
    return strchr (text, '?') != NULL ? SAFEGUARD_MARK_UNKNOWN : SAFEGUARD_MARK_NO_MEMBER;
  for (guint k = 0; k < G_N_ELEMENTS (marks); k++)
    if (safeguard_office_match (marks[k].list, tokens) == split.len)
      return marks[k].mark;
  for (guint k = 0; k < G_N_ELEMENTS (marks) && split.len <= 6; k++)
    for (guint i = 0; i < split.len; i++)
      {
        guint n = tokens[i].digits == 0 ? safeguard_office_match (marks[k].list, tokens + i) : 0;
        gboolean stands_apart
            = (i == 0 || tokens[i].mark == '(')
              && (i + n == split.len || (tokens[i + n].mark == '(' && tokens[i + n].digits == 0));

        if (n > 0
            && (stands_apart
                || (tokens[i + n - 1].end - tokens[i].start > 4 && split.len - n <= 3)))
          return marks[k].mark;
      }

  return SAFEGUARD_MARK_UNKNOWN;
}

const char *
safeguard_office_read_purpose (const char *text)
{
  static const char *const purposes[][2] = {{"for-decision", "Decision"},
                                            {"for-assurance", "Assurance"},
                                            {"for-discussion", "Discussion"},
                                            {"for-information", "Information"}};

  for (guint i = 0; i < G_N_ELEMENTS (purposes) && strlen (text) < 32; i++)
    if (safeguard_office_mentions (purposes[i][0], text))
      return purposes[i][1];

  return NULL;
}
