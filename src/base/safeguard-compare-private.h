/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Comparisons for sorting and searching. For an array, each argument points to an element. */
#pragma once

#include "safeguard-moment-private.h"

/* By bytes, so that the order does not depend on the locale. NULL comes first. */
static inline int
safeguard_compare_strings (gconstpointer a, gconstpointer b)
{
  return g_strcmp0 (*(const char *const *)a, *(const char *const *)b);
}

static inline int
safeguard_compare_days (gconstpointer a, gconstpointer b)
{
  const SafeguardDayNumber *one = a, *other = b;

  return (*one > *other) - (*one < *other);
}

/* For a GTree whose keys are strings, in the order of safeguard_compare_strings(). */
static inline int
safeguard_compare_string_keys (gconstpointer a, gconstpointer b, gpointer unused)
{
  return g_strcmp0 (a, b);
}

/* For a GList of numbers that are not negative, stored with GINT_TO_POINTER(). */
static inline int
safeguard_compare_int_pointers (gconstpointer a, gconstpointer b)
{
  return GPOINTER_TO_INT (a) - GPOINTER_TO_INT (b);
}
