/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the text that a spreadsheet shows for a percentage, from its number and format. */
#include "safeguard-percent-private.h"

#include <math.h>
#include <string.h>

#define DIGITS "0123456789"
#define MAX_DECIMALS 12

/* FALSE unless @text is a number that is small enough to print in full. */
static gboolean
read_number (const char *text, double *number)
{
  char *end;

  *number = g_ascii_strtod (text, &end);

  return end != text && *end == '\0' && fabs (*number) < 1e15;
}

/* Spreadsheets keep 15 digits and round a half away from zero, so 0.285 is shown as 29%. */
static double
round_to_units (double percent, guint decimals)
{
  char digits[G_ASCII_DTOSTR_BUF_SIZE];

  g_ascii_formatd (digits, sizeof digits, "%.15g", percent * pow (10, decimals));

  return round (g_ascii_strtod (digits, NULL));
}

/* (transfer full) */
static char *
print_percent (double percent, guint min_decimals, guint max_decimals)
{
  double units = round_to_units (percent, max_decimals);
  guint decimals = max_decimals;
  char digits[G_ASCII_DTOSTR_BUF_SIZE], format[8];

  for (; decimals > min_decimals && fmod (units, 10) == 0; decimals--)
    units /= 10;
  g_snprintf (format, sizeof format, "%%.%uf", decimals);
  g_ascii_formatd (digits, sizeof digits, format, units != 0 ? units / pow (10, decimals) : 0);

  return g_strconcat (digits, "%", NULL);
}

/* --- Excel: ECMA-376 part 1, 18.8.31 */

/* Reads what is between square brackets: a condition, a colour or a currency symbol. */
static void
read_brackets (SafeguardPercentSection *section, const char *text)
{
  gsize length = strspn (text, "<>=");

  if (length > 0 && length < sizeof section->comparison)
    {
      g_strlcpy (section->comparison, text, length + 1);
      section->limit = g_ascii_strtod (text + length, NULL);
    }
  section->has_sign |= text[0] == '$' && text[1] == '%';
}

/* Returns the end of the section. */
static const char *
read_section (SafeguardPercentSection *section, const char *at)
{
  gboolean has_point = FALSE;

  for (; *at != '\0' && *at != ';'; at++)
    if (*at == '"' || *at == '[')
      {
        gsize length = strcspn (at + 1, *at == '"' ? "\"" : "]");

        if (*at == '[')
          read_brackets (section, at + 1);
        else
          section->has_sign |= memchr (at + 1, '%', length) != NULL;
        at += length + (at[length + 1] != '\0');
      }
    /* A backslash shows the next character. The other two only use it for spacing. */
    else if (strchr ("\\_*", *at) != NULL && at[1] != '\0')
      {
        section->has_sign |= at[0] == '\\' && at[1] == '%';
        at++;
      }
    else if (*at == '%')
      section->has_sign = section->is_scaled = TRUE;
    else if (*at == '.')
      has_point = TRUE;
    else if (strchr ("0#?", *at) != NULL)
      {
        section->has_digits = TRUE;
        if (has_point && section->max_decimals < MAX_DECIMALS)
          section->max_decimals++;
        if (has_point && *at == '0')
          section->min_decimals = section->max_decimals;
      }
    /* "General", scientific notation and fractions have no fixed number of decimals. */
    else if (strchr ("GgEe/", *at) != NULL)
      {
        section->has_digits |= g_ascii_tolower (*at) == 'g';
        section->max_decimals = MAX_DECIMALS;
        has_point = FALSE;
      }

  return at;
}

SafeguardPercentFormat *
safeguard_percent_format_new (const char *code)
{
  SafeguardPercentFormat format = {0};
  gboolean has_sign = FALSE;

  for (const char *at = code; format.n_sections < G_N_ELEMENTS (format.sections); at++)
    {
      SafeguardPercentSection *section = &format.sections[format.n_sections];

      at = read_section (section, at);
      has_sign |= section->has_sign;
      format.n_sections++;
      if (*at == '\0')
        break;
    }
  if (!has_sign)
    return NULL;

  SafeguardPercentFormat *self = g_new (SafeguardPercentFormat, 1);

  *self = format;

  return self;
}

/* Without conditions, the sections are for positive numbers, negative numbers and zero. */
static gboolean
applies (const SafeguardPercentFormat *self, guint index, double number)
{
  const SafeguardPercentSection *section = &self->sections[index];

  if (*section->comparison == '\0')
    return index == 0 ? number > 0 || (number == 0 && self->n_sections == 2) : number < 0;

  return strchr (section->comparison, number < section->limit   ? '<'
                                      : number > section->limit ? '>'
                                                                : '=')
         != NULL;
}

char *
safeguard_percent_format_apply (const SafeguardPercentFormat *self, const char *number)
{
  double value;
  guint index = 0;

  if (!read_number (number, &value))
    return NULL;
  while (index + 1 < self->n_sections && !applies (self, index, value))
    index++;

  /* A section that shows only a dash or a word still stands for a percentage. */
  const SafeguardPercentSection *section = &self->sections[index];

  for (guint i = 0; i < self->n_sections && !section->has_digits; i++)
    section = &self->sections[i];
  if (!section->has_sign || !section->has_digits)
    return NULL;

  return print_percent (section->is_scaled ? value * 100 : value, section->min_decimals,
                        section->max_decimals);
}

/* --- OpenDocument */

char *
safeguard_percent_from_shown (const char *number, const char *shown, gboolean is_percentage)
{
  gboolean has_sign = strchr (shown, '%') != NULL;
  double value, units = 0;
  guint decimals = 0;

  if ((!has_sign && !is_percentage) || !read_number (number, &value))
    return NULL;
  for (const char *at = shown; *at != '\0'; at++)
    if (g_ascii_isdigit (*at))
      units = units * 10 + (*at - '0');
    else if ((*at == '.' || *at == ',') && g_ascii_isdigit (at[1]))
      decimals = (guint)MIN (strspn (at + 1, DIGITS), MAX_DECIMALS);

  /* The text depends on the author's locale: "1,040%" may have three decimals or none. Use the
   * reading that agrees with the stored number. */
  for (guint i = 0; i < 4 && has_sign && strpbrk (shown, DIGITS) != NULL; i++)
    {
      double percent = i < 2 ? value * 100 : value;
      guint places = i % 2 == 0 ? decimals : 0;

      if (fabs (round_to_units (percent, places)) == units)
        return print_percent (percent, places, places);
    }

  return print_percent (is_percentage ? value * 100 : value, 0, MAX_DECIMALS);
}
