/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes random UUIDs that do not repeat in a forked process. */
#include "safeguard-area-private.h"

#ifdef __linux__
#include <sys/random.h>
#endif

#define N_NUMBERS 4

/* Forked processes share the state of GLib's global generator, but the system seeds each new one.
 * Where the system has no random source, that seed is the time, so both generators are used. */
static void
fill_randomly (guint32 *numbers)
{
#ifdef __linux__
  if (getrandom (numbers, N_NUMBERS * sizeof *numbers, GRND_NONBLOCK)
      == N_NUMBERS * sizeof *numbers)
    return;
#endif

  g_autoptr (GRand) fresh = g_rand_new ();

  /* The generators may have the same seed, so one must not cancel the other. */
  for (guint i = 0; i < N_NUMBERS; i++)
    numbers[i] = g_rand_int (fresh) + 2 * g_random_int ();
}

char *
safeguard_make_random_id (void)
{
  char *id = g_strdup ("xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx");
  guint32 numbers[N_NUMBERS];

  fill_randomly (numbers);
  for (guint i = 0, n = 0; id[i] != '\0'; i++)
    if (id[i] == 'x' || id[i] == 'y')
      {
        guint digit = (numbers[n / 8] >> (n % 8 * 4)) & 15;

        id[i] = "0123456789abcdef"[id[i] == 'x' ? digit : 8 + digit % 4];
        n++;
      }

  return id;
}
