/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-sum-private.h"

#include <stdckdint.h>
#include <string.h>

#include "safeguard-cell-private.h"

/* Amounts as banks, finance systems and spreadsheets write them. Nothing is guessed: what
 * could be read in two ways is refused. */

/* --- which way */

static const struct
{
  const char *word; /* folded */
  SafeguardMoney money;
  gboolean behind; /* an amount, as in "50.00 DR" */
} ways[] = {
    {"cr", SAFEGUARD_MONEY_IN, TRUE},        {"dr", SAFEGUARD_MONEY_OUT, TRUE},
    {"credit", SAFEGUARD_MONEY_IN, FALSE},   {"debit", SAFEGUARD_MONEY_OUT, FALSE},
    {"c", SAFEGUARD_MONEY_IN, FALSE},        {"d", SAFEGUARD_MONEY_OUT, FALSE},
    {"in", SAFEGUARD_MONEY_IN, FALSE},       {"out", SAFEGUARD_MONEY_OUT, FALSE},
    {"paid in", SAFEGUARD_MONEY_IN, FALSE},  {"paid out", SAFEGUARD_MONEY_OUT, FALSE},
    {"money in", SAFEGUARD_MONEY_IN, FALSE}, {"money out", SAFEGUARD_MONEY_OUT, FALSE},
    {"income", SAFEGUARD_MONEY_IN, FALSE},   {"expenditure", SAFEGUARD_MONEY_OUT, FALSE},
    {"+", SAFEGUARD_MONEY_IN, FALSE},        {"-", SAFEGUARD_MONEY_OUT, FALSE},
};

SafeguardMoney
safeguard_money_read (const char *text)
{
  g_autofree char *folded = safeguard_text_fold (text);

  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    if (strcmp (folded, ways[i].word) == 0)
      return ways[i].money;

  return SAFEGUARD_MONEY_EITHER;
}

/* --- amounts */

static gboolean
refuse_amount (SafeguardError code, const char *message, GError **error)
{
  /* Many a field is only asked whether it is an amount. */
  if (error == NULL)
    return FALSE;

  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      code, NULL, message,
      "Give the amount in pounds with two decimal places, and import the file again.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

/* With one kind of minus and one of spaces, and none of these at the ends. (transfer full) */
static char *
plain_signs (const char *text)
{
  /* Most amounts are only figures. */
  if (text[strspn (text, "0123456789,.-")] == '\0')
    return g_strdup (text);

  GString *out = g_string_sized_new (strlen (text));

  for (const char *c = text; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar character = g_utf8_get_char (c);

      if (character == 0x2212 || character == 0x2013)
        g_string_append_c (out, '-');
      else if (g_unichar_isspace (character))
        g_string_append_c (out, ' ');
      else
        g_string_append_unichar (out, character);
    }

  return g_strstrip (g_string_free (out, FALSE));
}

/* What stands around the figures of an amount. */
typedef struct
{
  guint n_signs;
  guint n_pounds;
  gboolean negative;
  SafeguardMoney money;
} Marks;

/* Takes @word off either end of @bare. */
static gboolean
take_word (char *bare, const char *word, gboolean in_front)
{
  gsize n = strlen (word), length = strlen (bare);

  if (length >= n && in_front && g_ascii_strncasecmp (bare, word, n) == 0)
    memmove (bare, bare + n, length - n + 1);
  else if (length >= n && g_ascii_strcasecmp (bare + length - n, word) == 0)
    bare[length - n] = '\0';
  else
    return FALSE;
  g_strstrip (bare);

  return TRUE;
}

static gboolean
take_sign (char *bare, Marks *marks)
{
  gsize n = strlen (bare);

  if (n >= 2 && bare[0] == '(' && bare[n - 1] == ')')
    {
      bare[0] = bare[n - 1] = ' ';
      g_strstrip (bare);
      marks->negative = TRUE;
    }
  else if (take_word (bare, "-", TRUE))
    marks->negative = TRUE;
  else if (!take_word (bare, "+", TRUE))
    return FALSE;
  marks->n_signs++;

  return TRUE;
}

static gboolean
take_mark (char *bare, Marks *marks)
{
  if (take_sign (bare, marks))
    return TRUE;
  if (take_word (bare, "£", TRUE) || take_word (bare, "GBP", TRUE))
    {
      marks->n_pounds++;
      return TRUE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (ways) && marks->money == SAFEGUARD_MONEY_EITHER; i++)
    if (ways[i].behind && take_word (bare, ways[i].word, FALSE))
      {
        marks->money = ways[i].money;
        return TRUE;
      }

  return FALSE;
}

static gboolean
add_digit (gint64 *sum, char digit)
{
  return !ckd_mul (sum, *sum, G_GINT64_CONSTANT (10))
         && !ckd_add (sum, *sum, (gint64)(digit - '0'));
}

/* A comma, or a space, has to stand before three digits, and not before any: "1,234.56" is pounds,
 * "12,34" is not. */
static gboolean
divides_thousands (const char *at, const char *begin)
{
  return at > begin && g_ascii_isdigit (at[1]) && g_ascii_isdigit (at[2]) && g_ascii_isdigit (at[3])
         && !g_ascii_isdigit (at[4]);
}

/* Where whole pounds are read to; NULL if they are written in another way. */
static const char *
read_pounds (const char *text, gint64 *pounds, gboolean *fits)
{
  const char *c = text;
  char divider = '\0';

  for (*pounds = 0; g_ascii_isdigit (*c) || *c == ',' || *c == ' '; c++)
    if (g_ascii_isdigit (*c))
      *fits = *fits && add_digit (pounds, *c);
    else if (!divides_thousands (c, text) || (divider == '\0' && c - text > 3)
             || (divider != '\0' && divider != *c))
      return NULL;
    else
      divider = *c;

  return c;
}

/* The figures alone. Noughts behind the pence say nothing; ".50" is fifty pence. */
static gboolean
read_figures (const char *text, gint64 *pence, GError **error)
{
  static const char expected[] = "the amount is not in pounds and pence, such as 1,234.50";
  gboolean fits = TRUE;
  const char *c = read_pounds (text, pence, &fits);
  guint n_places = 0;

  if (c == NULL || (c == text && (*c != '.' || !g_ascii_isdigit (c[1]))))
    return refuse_amount (SAFEGUARD_ERROR_NOT_PENCE, expected, error);
  if (*c == '.')
    for (c++; g_ascii_isdigit (*c) && n_places < 2; c++, n_places++)
      fits = fits && add_digit (pence, *c);
  c += n_places == 2 ? strspn (c, "0") : 0;
  if (g_ascii_isdigit (*c))
    return refuse_amount (SAFEGUARD_ERROR_NOT_PENCE, "the amount includes a fraction of a penny",
                          error);
  if (*c != '\0')
    return refuse_amount (SAFEGUARD_ERROR_NOT_PENCE, expected, error);
  for (; n_places < 2; n_places++)
    fits = fits && add_digit (pence, '0');

  return fits ? TRUE
              : refuse_amount (SAFEGUARD_ERROR_OUT_OF_RANGE, "the amount is too large", error);
}

gboolean
safeguard_pounds_parse (const char *text, SafeguardPounds *out, GError **error)
{
  g_autofree char *bare = plain_signs (text);
  Marks marks = {.money = SAFEGUARD_MONEY_EITHER};

  *out = (SafeguardPounds){0, SAFEGUARD_MONEY_EITHER};
  while (take_mark (bare, &marks))
    ;
  if (marks.n_signs > 1 || marks.n_pounds > 1)
    return refuse_amount (SAFEGUARD_ERROR_NOT_PENCE,
                          "the amount has more than one sign or currency symbol", error);
  /* A dash by itself is how accounts write nothing. */
  if (*bare == '\0' && marks.negative && marks.money == SAFEGUARD_MONEY_EITHER)
    return TRUE;
  if (!read_figures (bare, &out->pence, error))
    return FALSE;
  out->pence = marks.negative ? -out->pence : out->pence;
  out->money = marks.money;

  return TRUE;
}
