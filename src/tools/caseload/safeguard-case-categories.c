/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The category of abuse for a child protection plan. */
#include "safeguard-case-rows-private.h"

#include <string.h>

#define MULTIPLE (SAFEGUARD_CASE_N_CATEGORIES - 1)

guint
safeguard_case_category_read (const char *text)
{
  /* The census's code, and Annex A's word. */
  static const char *const called[MULTIPLE][2] = {{"neg", "neglect"},
                                                  {"phy", "physical"},
                                                  {"sab", "sexual"},
                                                  {"emo", "emotional"},
                                                  {"mul", "multiple"}};
  guint found = 0;

  for (const char *word = text; *word != '\0';)
    {
      gsize length = 0;

      while (g_ascii_isalpha (word[length]))
        length++;
      for (guint i = 0; i < 2 * MULTIPLE; i++)
        if (strlen (called[i / 2][i % 2]) == length
            && g_ascii_strncasecmp (word, called[i / 2][i % 2], length) == 0)
          found = found == 0 || found == i / 2 + 1 ? i / 2 + 1 : MULTIPLE;
      word += MAX (length, 1);
    }

  return found;
}

void
safeguard_case_rows_take_categories (SafeguardCaseRows *self, const SafeguardCaseFrame *frame)
{
  guint initial = safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_INITIAL_CATEGORY);
  guint latest = safeguard_case_frame_get (frame, SAFEGUARD_CASE_FIELD_LATEST_CATEGORY);
  guint both = (initial != 0 ? initial : latest) | (latest != 0 ? latest : initial) << 8;

  if (both != 0)
    g_hash_table_insert (self->categories, GUINT_TO_POINTER (self->rows->len - 1),
                         GUINT_TO_POINTER (both));
}

guint
safeguard_case_rows_get_category (const SafeguardCaseRows *self, guint place, gboolean latest)
{
  guint both = GPOINTER_TO_UINT (g_hash_table_lookup (self->categories, GUINT_TO_POINTER (place)));

  return latest ? both >> 8 : both & 0xff;
}
