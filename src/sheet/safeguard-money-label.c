/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises the words for a total or a balance in a row of money. */
#include "safeguard-money-rows-private.h"

#include <string.h>

/* These match "Balance b/f" or "Brought forward", but not "Conference brought forward to May". */
#define SUBJECT                                                                                    \
  "(^[\\W\\d]*|\\b(bal|balances?|surplus|deficit|underspend|overspend|reserves?|total"             \
  "|amount|funds?|cash|year)[\\W\\d]+)"
#define BROUGHT "(br?ought\\W+(forward|fwd|down)|b/(f|fwd|d)|bfwd)\\b"
#define CARRIED "((carried|carry)\\W+(forward|fwd|down|over)|c/(f|fwd|d)|cfwd)\\b"
#define BALANCE "\\bbal(ance)?\\b"
#define MONEY "(spend|spending|spent|expenditure|costs?|income)"
#define GROSS                                                                                      \
  "^\\W*gross\\W+(spend|spending|spent|expenditure|expenses|costs?|payments|outgoings)[\\W\\d]*$"
#define SO_FAR "((year\\W+)?to\\W+date|ytd|cumulative)"

/* The first pattern that matches decides. */
static const struct
{
  SafeguardMoneyLabel label;
  const char *pattern;
} labels[] = {
    {SAFEGUARD_LABEL_OPENING, SUBJECT "(" BROUGHT "|" CARRIED "\\W+from\\b)|\\bopening\\W+" BALANCE
                                      "|" BALANCE "\\W+(bf|b\\W+f(wd)?|forward|fwd)\\b"},
    {SAFEGUARD_LABEL_CLOSING,
     SUBJECT CARRIED "|\\bclosing\\W+" BALANCE "(?!\\W+of\\b)|" BALANCE "\\W+(cf|c\\W+f(wd)?)\\b"},
    {SAFEGUARD_LABEL_TOTAL, "^\\W*((grand|sub)\\W*)?totals?\\W*$|^(sum|overall)$"},
    {SAFEGUARD_LABEL_BALANCE,
     "^\\W*" BALANCE "\\W*($|(at|as at|as of|remaining|left|in hand)\\b)"
     "|^\\W*((surplus|deficit|underspend|overspend)\\W*)+(for the year)?$"},
    {SAFEGUARD_LABEL_NAMED_TOTAL, "(?<!\\bin )\\b(sub)?totals?\\b|^\\W*(" MONEY "\\W+)?" SO_FAR
                                  "(\\W+" MONEY ")?(\\W+to\\W+date)?\\W*$|" GROSS},
};

/* Every cell of a ledger is tried, and few have a word that starts as one in the patterns does. */
static gboolean
may_match (const char *text)
{
  static const char *const starts[]
      = {"total",      "subtotal", "grandtotal", "sum",     "over",       "year", "ytd",
         "cumulative", "bal",      "brought",    "bought",  "carr",       "b/",   "c/",
         "bfwd",       "cfwd",     "surplus",    "deficit", "underspend", "date", "gross"};

  for (const char *c = text; *c != '\0'; c++)
    {
      if (!g_ascii_isalpha (*c) || (c > text && g_ascii_isalpha (c[-1])))
        continue;
      for (guint i = 0; i < G_N_ELEMENTS (starts); i++)
        if ((*c | 0x20) == *starts[i]
            && g_ascii_strncasecmp (c, starts[i], strlen (starts[i])) == 0)
          return TRUE;
    }

  return FALSE;
}

SafeguardMoneyLabel
safeguard_money_label_read (const char *text)
{
  static GRegex *patterns[G_N_ELEMENTS (labels)];

  if (!may_match (text))
    return SAFEGUARD_LABEL_ORDINARY;
  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    {
      if (g_once_init_enter (&patterns[i]))
        g_once_init_leave (&patterns[i],
                           g_regex_new (labels[i].pattern, G_REGEX_CASELESS, 0, NULL));
      if (g_regex_match (patterns[i], text, 0, NULL))
        return labels[i].label;
    }

  return SAFEGUARD_LABEL_ORDINARY;
}
