/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-join-private.h"

GString *
safeguard_join_separate (GString *text, guint index, gboolean is_last, const char *conjunction)
{
  return index > 0 ? g_string_append (text, is_last ? conjunction : ", ") : text;
}

void
safeguard_join_append (GString *text, guint index, gboolean is_last, const char *item)
{
  g_string_append (safeguard_join_separate (text, index, is_last, " and "), item);
}

char *
safeguard_join (const GPtrArray *items, const char *conjunction)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < items->len; i++)
    g_string_append (safeguard_join_separate (text, i, i + 1 == items->len, conjunction),
                     items->pdata[i]);

  return g_string_free (text, FALSE);
}
