/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out how a spreadsheet shows a number: with extra zeros, in thousands or in another
 * currency. */
#include "safeguard-sheet-display-private.h"

#include "safeguard-money-unit-private.h"

#include <string.h>

#define DIGITS "0123456789"
#define MAX_WIDTH 32
#define MAX_THOUSANDS 3

static void
set_padding (SafeguardNumberStyle *self, gsize width, gsize decimals)
{
  self->width = width > 1 && width <= MAX_WIDTH ? (guint8)width : 0;
  self->decimals = decimals <= MAX_WIDTH ? (guint8)decimals : 0;
}

static void
read_padding (SafeguardNumberStyle *self, const char *code)
{
  const char *start = code + strspn (code, "#");
  gsize width = strspn (start, "0#");
  gsize decimals = start[width] == '.' ? strspn (start + width + 1, "0") : 0;
  char next = start[width + (decimals > 0 ? decimals + 1 : 0)];

  if (next == '\0' || next == ';')
    set_padding (self, width, decimals);
}

/* The unit in the @text that a format puts around a number. */
static SafeguardMoneyUnit
read_unit (const char *text)
{
  static const struct
  {
    const char *letters;
    SafeguardMoneyUnit unit;
  } suffixes[] = {{"k", SAFEGUARD_UNIT_THOUSANDS},
                  {"m", SAFEGUARD_UNIT_MILLIONS},
                  {"mn", SAFEGUARD_UNIT_MILLIONS},
                  {"million", SAFEGUARD_UNIT_MILLIONS},
                  {"p", SAFEGUARD_UNIT_PENCE}};
  const char *word = text + strspn (text, DIGITS "£,.-( ");
  gsize length = strcspn (word, ") ");

  if (safeguard_names_other_currency (text))
    return SAFEGUARD_UNIT_FOREIGN;
  /* "£12.50p" is in pounds. */
  for (guint i = 0; i < G_N_ELEMENTS (suffixes); i++)
    if (length == strlen (suffixes[i].letters)
        && g_ascii_strncasecmp (word, suffixes[i].letters, length) == 0
        && (suffixes[i].unit != SAFEGUARD_UNIT_PENCE || strstr (text, "£") == NULL))
      return suffixes[i].unit;

  return SAFEGUARD_UNIT_POUNDS;
}

SafeguardNumberStyle
safeguard_number_style_from_code (const char *code)
{
  SafeguardNumberStyle self = {0};
  g_autoptr (GString) literals = g_string_new (NULL);

  read_padding (&self, code);
  /* The first section is for positive numbers, and the others have the same unit. */
  for (const char *c = code; *c != '\0' && *c != ';'; c++)
    if (*c == '"' || *c == '[')
      {
        const char *end = strchr (c + 1, *c == '"' ? '"' : ']');

        if (end == NULL)
          break;
        /* In "[$£-809]", the dollar sign only says that a currency follows. */
        if (*c == '"')
          g_string_append_len (literals, c + 1, end - c - 1);
        else if (c[1] == '$')
          g_string_append_len (literals, c + 2, (gssize)strcspn (c + 2, "-]"));
        c = end;
      }
    /* These take the width of the next character, or repeat it. */
    else if ((*c == '_' || *c == '*') && c[1] != '\0')
      for (c++; ((guchar)c[1] & 0xc0) == 0x80; c++)
        ;
    /* Each comma after the last digit divides by 1,000. */
    else if (strchr ("0#?", *c) != NULL)
      self.thousands = (guint8)MIN (strspn (c + 1, ","), MAX_THOUSANDS);
    else if (*c != '\\')
      g_string_append_c (literals, *c);
  self.unit = (guint8)read_unit (literals->str);

  return self;
}

/* The size of a number as it is shown. @precision gets the value of its last digit. */
static double
read_shown (const char *shown, double *precision)
{
  double size = 0;
  gboolean has_point = FALSE;

  *precision = 1;
  for (const char *c = shown; *c != '\0'; c++)
    if (g_ascii_isdigit (*c))
      {
        size = size * 10 + (*c - '0');
        *precision /= has_point ? 10 : 1;
      }
    else
      has_point |= *c == '.';

  return size * *precision;
}

SafeguardNumberStyle
safeguard_number_style_from_shown (const char *value, const char *shown)
{
  SafeguardNumberStyle self = {0};

  if (strcmp (value, shown) == 0 || strpbrk (shown, DIGITS) == NULL)
    return self;

  gsize width = strspn (shown, DIGITS);
  gsize decimals = shown[width] == '.' ? strspn (shown + width + 1, DIGITS) : 0;
  double precision, size = read_shown (shown, &precision), stored = g_ascii_strtod (value, NULL);

  stored = ABS (stored);
  for (guint8 n = 0; n <= MAX_THOUSANDS; n++, stored /= 1000)
    if (ABS (stored - size) <= precision * 0.501)
      {
        self.thousands = n;
        break;
      }
  if (self.thousands == 0 && shown[width + (decimals > 0 ? decimals + 1 : 0)] == '\0')
    set_padding (&self, *shown == '0' ? width : 0, decimals);
  self.unit = (guint8)read_unit (shown);

  return self;
}

char *
safeguard_number_style_dup_padded (SafeguardNumberStyle self, const char *digits)
{
  gsize width = strspn (digits, DIGITS);
  gsize decimals = digits[width] == '.' ? strspn (digits + width + 1, DIGITS) : 0;
  gboolean is_number = width > 0 && digits[width + (decimals > 0 ? decimals + 1 : 0)] == '\0';

  if (!is_number || (width >= self.width && decimals >= self.decimals))
    return NULL;

  GString *padded = g_string_new (digits);

  for (; width < self.width; width++)
    g_string_prepend_c (padded, '0');
  for (; decimals < self.decimals; decimals++)
    g_string_append (padded, decimals == 0 ? ".0" : "0");

  return g_string_free (padded, FALSE);
}
