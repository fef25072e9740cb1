/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-heading-private.h"

#include <string.h>

static guint
fit_at (const SafeguardExtract *extract, guint place, SafeguardHeadingFit fit, gpointer data)
{
  const SafeguardExtractRow *row = place < safeguard_extract_get_n_rows (extract)
                                       ? safeguard_extract_get_row (extract, place)
                                       : NULL;

  return row != NULL && row->fault == NULL ? fit (row, data) : 0;
}

int
safeguard_heading_find (const SafeguardExtract *extract,
                        guint from,
                        SafeguardHeadingFit fit,
                        gpointer data)
{
  for (guint i = from; i - from < SAFEGUARD_HEADING_MAX_ABOVE; i++)
    {
      guint n = fit_at (extract, i, fit, data), below;

      if (n == 0)
        continue;
      if (n == SAFEGUARD_HEADING_FITS_WHOLLY)
        return (int)i;
      for (; (below = fit_at (extract, i + 1, fit, data)) > n; i++)
        n = below;
      fit_at (extract, i, fit, data);
      return (int)i;
    }

  return -1;
}

char
safeguard_delimiter_find (const char *text, gsize length, SafeguardDelimiterFit fit, gpointer data)
{
  static const char delimiters[] = ",;\t|";
  char best = '\0';
  guint most = 0;
  gboolean has_tried_absent = FALSE;

  for (const char *c = delimiters; *c != '\0'; c++)
    {
      gboolean is_absent = length == 0 || memchr (text, *c, length) == NULL;

      /* Each delimiter that is not in the text gives the same single column. */
      if (is_absent && has_tried_absent)
        continue;
      has_tried_absent |= is_absent;

      /* The real read will report any error. */
      g_autoptr (SafeguardExtract) extract
          = safeguard_extract_read ("", text, length, "UTF-8", *c, NULL);
      guint n = extract != NULL ? fit (extract, data) : 0;

      if (n > most)
        {
          most = n;
          best = *c;
        }
    }

  return best;
}
