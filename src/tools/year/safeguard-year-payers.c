/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the payer in a ledger's description of a contribution. */
#include "safeguard-year-rules-private.h"

#include "safeguard-office-words-private.h"
#include "safeguard-organisation-private.h"

/* Only these are dropped, because "Mental Health contribution" is not from Health. */
static gboolean
is_filler (const SafeguardToken *token)
{
  static const char *const words[]
      = {"from", "of", "by", "for", "annual", "q", "quarter", "partner", "partners", NULL};

  return token->digits > 0 || g_strv_contains (words, token->word)
         || safeguard_office_match ("refund", token) == 1
         || safeguard_office_match ("unpaid-mark", token) == 1;
}

/* The organisation that the tokens from @first to before @end name, or NULL. (transfer full) */
static SafeguardOrganisation *
read_name (const char *text, const SafeguardToken *first, const SafeguardToken *end)
{
  while (first < end && is_filler (first))
    first++;
  while (first < end && is_filler (end - 1))
    end--;
  if (first == end)
    return NULL;

  g_autofree char *name = g_strndup (text + first->start, (end - 1)->end - first->start);
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (NULL, name);

  return who->kind != NULL ? g_steal_pointer (&who) : NULL;
}

SafeguardOrganisation *
safeguard_year_find_payer (const char *text)
{
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);
  for (const SafeguardToken *at = tokens.data; at < tokens.data + tokens.len; at++)
    {
      guint n = safeguard_office_match ("contribution", at);

      if (n == 0)
        continue;

      SafeguardOrganisation *before = read_name (text, tokens.data, at);

      return before != NULL ? before : read_name (text, at + n, tokens.data + tokens.len);
    }

  return g_str_equal (text, SAFEGUARD_YEAR_NOT_SAID) ? NULL
                                                     : safeguard_organisation_resolve (NULL, text);
}
