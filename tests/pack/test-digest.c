/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-digest-private.h"

/* The examples of FIPS 180-2, appendix B. */
#define OF_ABC "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
#define OF_A_MILLION "sha256:cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"

static void
test_published_examples (void)
{
  g_autofree char *million = g_strnfill (1000000, 'a');
  g_autofree char *of_million = safeguard_digest_of (million, 1000000);
  g_autofree char *of_abc = safeguard_digest_of ("abc", 3);

  g_assert_cmpstr (of_million, ==, OF_A_MILLION);
  g_assert_cmpstr (of_abc, ==, OF_ABC);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/digest/published-examples", test_published_examples);

  return g_test_run ();
}
