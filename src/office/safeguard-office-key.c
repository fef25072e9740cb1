/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A sheet's own key, such as "X = present", which outranks the usual meaning of a mark. */
#include "safeguard-office-private.h"

#include <string.h>

void
safeguard_office_add_note (SafeguardOffice *self, SafeguardOfficeSheet *sheet, const char *text)
{
  g_ptr_array_add (sheet->notes, (gpointer)text);
  if (strchr (text, '=') == NULL)
    return;

  /* "Y = attended  D = deputy": the last word before a sign is explained by what follows it. */
  g_auto (GStrv) parts = g_strsplit (text, "=", 64);
  const char *word = NULL;

  for (guint i = 0; parts[i] != NULL; i++)
    {
      char *part = g_strstrip (parts[i]);
      char *last = part + strlen (part);

      while (parts[i + 1] != NULL && last > part && strchr (" ,;\n(", last[-1]) == NULL)
        last--;

      const char *next = safeguard_office_key (self, last);

      while (last > part && strchr (" ,;.\n", last[-1]) != NULL)
        last--;
      *last = '\0';
      if (word != NULL && *word != '\0' && *part != '\0')
        g_hash_table_insert (sheet->legend, (gpointer)word,
                             (gpointer)safeguard_office_print (self, "%s", part));
      word = next;
    }
}

const char *
safeguard_office_explain (SafeguardOffice *self,
                          const SafeguardOfficeSheet *sheet,
                          const char *text)
{
  const char *meaning = g_hash_table_size (sheet->legend) > 0
                            ? g_hash_table_lookup (sheet->legend, safeguard_office_key (self, text))
                            : NULL;

  return meaning != NULL ? meaning : text;
}
