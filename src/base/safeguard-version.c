/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the version of the library at run time. */
#include <safeguard/safeguard-version.h>

#include "safeguard-library-version.h"

/**
 * safeguard_get_version:
 *
 * Gets the version of the library in use, which may be newer than the
 * one that a program was built with. Each answer of a [class@Door] has it as
 * `library_version`.
 *
 * Returns: (transfer none): the version, such as "1.2.0"
 *
 * Since: 1.2
 */
const char *
safeguard_get_version (void)
{
  return SAFEGUARD_LIBRARY_VERSION;
}
