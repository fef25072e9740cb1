/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What several entries said under one heading. A later account adds to an earlier one. */
#include "safeguard-documents-internal.h"

typedef struct
{
  SafeguardDayNumber day;
  const char *about, *text;
} Account;

struct _SafeguardAccounts
{
  SafeguardComposer *composer;
  GArray *accounts;
  GHashTable *seen;
};

SafeguardAccounts *
safeguard_accounts_new (SafeguardComposer *composer)
{
  SafeguardAccounts *self = g_new (SafeguardAccounts, 1);

  *self = (SafeguardAccounts){composer, g_array_new (FALSE, FALSE, sizeof (Account)),
                              g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL)};

  return self;
}

void
safeguard_accounts_free (SafeguardAccounts *self)
{
  g_array_unref (self->accounts);
  g_hash_table_unref (self->seen);
  g_free (self);
}

void
safeguard_accounts_add (SafeguardAccounts *self,
                        SafeguardDayNumber day,
                        const char *about,
                        const char *text)
{
  if (text != NULL && *text != '\0'
      && g_hash_table_add (self->seen, g_strconcat (about != NULL ? about : "", "\n", text, NULL)))
    g_array_append_vals (self->accounts, &(Account){day, about, text}, 1);
}

const char *
safeguard_accounts_join (const SafeguardAccounts *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->accounts->len; i++)
    {
      const Account *one = &g_array_index (self->accounts, Account, i);

      if (i > 0)
        g_string_append_c (text, '\n');
      if (self->accounts->len == 1 && one->about == NULL)
        g_string_append (text, one->text);
      else
        g_string_append (
            text, safeguard_composer_fill (
                      self->composer, one->about != NULL ? "dated-account-of" : "dated-account",
                      "who", one->about, "date", safeguard_composer_date (self->composer, one->day),
                      "text", one->text, (char *)NULL));
    }

  return safeguard_composer_take (self->composer, g_string_free (text, text->len == 0));
}
