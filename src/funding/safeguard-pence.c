/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-funding-private.h"

#include <string.h>

/* Thousands are divided by commas. */
static void
append_pounds (GString *text, guint64 pounds)
{
  g_autofree char *digits = g_strdup_printf ("%" G_GUINT64_FORMAT, pounds);
  gsize n = strlen (digits);

  for (gsize i = 0; i < n; i++)
    {
      if (i > 0 && (n - i) % 3 == 0)
        g_string_append_c (text, ',');
      g_string_append_c (text, digits[i]);
    }
}

char *
safeguard_pence_to_text (gint64 pence)
{
  GString *text = g_string_new (pence < 0 ? "-£" : "£");
  guint64 size = pence < 0 ? 0 - (guint64)pence : (guint64)pence;

  append_pounds (text, size / 100);
  if (size % 100 != 0)
    g_string_append_printf (text, ".%02u", (guint)(size % 100));

  return g_string_free (text, FALSE);
}

char *
safeguard_percent_to_text (gint64 hundredths)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%" G_GINT64_FORMAT, hundredths / 100);
  if (hundredths % 100 != 0)
    g_string_append_printf (text, ".%d", (int)(hundredths % 100 / 10));
  if (hundredths % 10 != 0)
    g_string_append_printf (text, "%d", (int)(hundredths % 10));

  return g_string_free (g_string_append_c (text, '%'), FALSE);
}

/* By hand, since 32-bit systems have no integers of 128 bits. */
guint64
safeguard_multiply_divide (guint64 a, guint64 b, guint64 over, guint64 *rest)
{
  const guint64 mask = G_MAXUINT32;
  guint64 low = (a & mask) * (b & mask), cross = (a >> 32) * (b & mask) + (low >> 32);
  guint64 other = (a & mask) * (b >> 32) + (cross & mask);
  guint64 high = (a >> 32) * (b >> 32) + (cross >> 32) + (other >> 32), whole = 0;

  low = (other << 32) | (low & mask);
  *rest = high;
  if (high >= over)
    return G_MAXUINT64;
  for (guint bit = 64; bit > 0; bit--)
    {
      gboolean carry = *rest >> 63 != 0;

      *rest = *rest << 1 | (low >> (bit - 1) & 1);
      whole <<= 1;
      if (carry || *rest >= over)
        {
          *rest -= over;
          whole |= 1;
        }
    }

  return whole;
}

static guint64
size_of (gint64 number)
{
  return number < 0 ? 0 - (guint64)number : (guint64)number;
}

gboolean
safeguard_pence_scale (gint64 pence, gint64 by, gint64 over, gint64 *out)
{
  guint64 limit = (guint64)over, rest;
  guint64 whole = safeguard_multiply_divide (size_of (pence), size_of (by), limit, &rest);

  if (whole <= G_MAXINT64 && (rest > limit - rest || (rest == limit - rest && whole % 2 != 0)))
    whole++;
  if (whole > G_MAXINT64)
    return FALSE;
  *out = (pence < 0) != (by < 0) ? -(gint64)whole : (gint64)whole;

  return TRUE;
}
