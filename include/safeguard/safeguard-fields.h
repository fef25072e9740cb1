/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds the fields of an event from pairs of strings. */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

SAFEGUARD_AVAILABLE_IN_1_9
GVariant *safeguard_fields_new (const char *const *pairs,
                                gsize n_strings) G_GNUC_WARN_UNUSED_RESULT;

G_END_DECLS

/**
 * SAFEGUARD_FIELDS:
 * @...: the name and then the value of each field, all as strings
 *
 * Calls safeguard_fields_new() with its arguments. It needs no final %NULL, and the compiler checks
 * that each argument is a string. It works in C, and in C++11 or later.
 *
 * ```c
 * safeguard_area_record_add (record, "facts", SAFEGUARD_FIELDS ("neglect", "yes"), &error);
 * ```
 *
 * Write "no", and never %FALSE. That is a null pointer, so the field would not be given.
 *
 * Since: 1.9
 */
#ifndef __cplusplus
#define SAFEGUARD_FIELDS(...)                                                                      \
  safeguard_fields_new ((const char *const[]){__VA_ARGS__},                                        \
                        sizeof ((const char *const[]){__VA_ARGS__}) / sizeof (const char *))
#elif __cplusplus >= 201103L || defined(_MSC_VER)
/* A program may include this header inside extern "C". */
extern "C++"
{
#include <initializer_list>
}
#define SAFEGUARD_FIELDS(...)                                                                      \
  ([] (std::initializer_list<const char *> safeguard_pairs)                                        \
     { return safeguard_fields_new (safeguard_pairs.begin (), safeguard_pairs.size ()); }(         \
         {__VA_ARGS__}))
#endif
