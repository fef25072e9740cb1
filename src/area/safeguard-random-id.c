/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-random-id-private.h"

/* Forked processes share the state of GLib's global generator, but the system seeds each new one.
 * Where the system has no random source, that seed is the time, so both generators are used. */
char *
safeguard_make_random_id (void)
{
  g_autoptr (GRand) fresh = g_rand_new ();
  guint32 numbers[8];

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    numbers[i] = i % 2 == 0 ? g_rand_int (fresh) : g_random_int ();

  g_autofree char *hex
      = g_compute_checksum_for_data (G_CHECKSUM_SHA256, (const guchar *)numbers, sizeof numbers);

  return g_strdup_printf ("%.8s-%.4s-4%.3s-%x%.3s-%.12s", hex, hex + 8, hex + 12,
                          8 + (guint)g_ascii_xdigit_value (hex[15]) % 4, hex + 16, hex + 19);
}
