/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-money-unit-private.h"

#include <string.h>

#define POUND_SIGN "(£|\\bgbp)[\\s,'‘’`(]*"

static const struct
{
  const char *name, *pattern;
} units[] = {
    [SAFEGUARD_UNIT_POUNDS] = {"pounds", "£|\\b(gbp|pounds|sterling)\\b"},
    /* Not the "K" in "K Smith", or the "000" in "£250 000" or in a code such as "HC000". */
    [SAFEGUARD_UNIT_THOUSANDS]
    = {"thousands of pounds",
       POUND_SIGN "(k|thousand)\\b|(^|[£('‘’`]|\\bgbp|\\pL[.,]?\\s)[\\s,.-]*000(?!\\d|-\\d)"
                  "|[\\s\\pL]000['’]?s\\b"
                  "|\\bthousands\\b|\\(k\\)|(^|[^\\d\\s]\\s+)(?-i)k$"},
    [SAFEGUARD_UNIT_MILLIONS]
    = {"millions of pounds", POUND_SIGN "(m|mn|million)\\b|\\bmillions\\b|\\(m\\)"},
    [SAFEGUARD_UNIT_PENCE] = {"pence", "(\\bin |\\(|^|\\bamount[ _])pence\\b|\\(p\\)"},
    [SAFEGUARD_UNIT_FOREIGN]
    = {"another currency", "[€$¥]|\\b(eur|euros|usd|dollars)\\b|\\(euro\\)"},
};

static gboolean
names (SafeguardMoneyUnit unit, const char *text)
{
  static GRegex *patterns[G_N_ELEMENTS (units)];

  if (g_once_init_enter (&patterns[unit]))
    g_once_init_leave (&patterns[unit],
                       g_regex_new (units[unit].pattern, G_REGEX_CASELESS, 0, NULL));

  return g_regex_match (patterns[unit], text, 0, NULL);
}

gboolean
safeguard_names_other_currency (const char *text)
{
  /* Most texts are only a number. */
  return text[strspn (text, "0123456789,.-() ")] != '\0' && g_utf8_validate (text, -1, NULL)
         && names (SAFEGUARD_UNIT_FOREIGN, text) && !names (SAFEGUARD_UNIT_POUNDS, text);
}

SafeguardMoneyUnit
safeguard_money_unit_read (const char *text)
{
  if (safeguard_names_other_currency (text))
    return SAFEGUARD_UNIT_FOREIGN;
  for (SafeguardMoneyUnit unit = SAFEGUARD_UNIT_THOUSANDS; unit <= SAFEGUARD_UNIT_PENCE; unit++)
    if (names (unit, text))
      return unit;

  return SAFEGUARD_UNIT_POUNDS;
}

SafeguardMoneyUnit
safeguard_money_unit_of_cell (SafeguardMoneyUnit self, SafeguardNumberStyle style)
{
  if (style.unit != SAFEGUARD_UNIT_POUNDS && self != SAFEGUARD_UNIT_FOREIGN)
    self = style.unit;
  if (style.thousands == 0 || (self != SAFEGUARD_UNIT_THOUSANDS && self != SAFEGUARD_UNIT_MILLIONS))
    return self;

  return self == SAFEGUARD_UNIT_MILLIONS && style.thousands == 1 ? SAFEGUARD_UNIT_THOUSANDS
                                                                 : SAFEGUARD_UNIT_POUNDS;
}

const char *
safeguard_money_unit_get_name (SafeguardMoneyUnit self)
{
  return units[self].name;
}
