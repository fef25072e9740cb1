/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib.h>

#if defined(_WIN32) && !defined(SAFEGUARD_COMPILATION)
#define SAFEGUARD_EXTERN __declspec(dllimport) extern
#elif defined(_WIN32)
#define SAFEGUARD_EXTERN __declspec(dllexport) extern
#elif defined(__GNUC__)
#define SAFEGUARD_EXTERN __attribute__ ((visibility ("default"))) extern
#else
#define SAFEGUARD_EXTERN extern
#endif

/**
 * SAFEGUARD_AVAILABLE_IN_1_0:
 *
 * Marks a symbol that exists since version 1.0 of the library. It stands on the
 * line above each prototype, and is what exports the symbol.
 *
 * Since: 1.0
 */
#define SAFEGUARD_AVAILABLE_IN_1_0 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_1:
 *
 * Marks a symbol that exists since version 1.1 of the library.
 *
 * Since: 1.1
 */
#define SAFEGUARD_AVAILABLE_IN_1_1 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_2:
 *
 * Marks a symbol that exists since version 1.2 of the library.
 *
 * Since: 1.2
 */
#define SAFEGUARD_AVAILABLE_IN_1_2 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_3:
 *
 * Marks a symbol that was added in version 1.3 of the library.
 *
 * Since: 1.3
 */
#define SAFEGUARD_AVAILABLE_IN_1_3 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_4:
 *
 * Marks a symbol that was added in version 1.4 of the library.
 *
 * Since: 1.4
 */
#define SAFEGUARD_AVAILABLE_IN_1_4 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_5:
 *
 * Marks a symbol that was added in version 1.5 of the library.
 *
 * Since: 1.5
 */
#define SAFEGUARD_AVAILABLE_IN_1_5 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_6:
 *
 * Marks a symbol that was added in version 1.6 of the library.
 *
 * Since: 1.6
 */
#define SAFEGUARD_AVAILABLE_IN_1_6 SAFEGUARD_EXTERN

/**
 * SAFEGUARD_AVAILABLE_IN_1_7:
 *
 * Marks a symbol that was added in version 1.7 of the library.
 *
 * Since: 1.7
 */
#define SAFEGUARD_AVAILABLE_IN_1_7 SAFEGUARD_EXTERN
