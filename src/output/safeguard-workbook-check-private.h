/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks on workbooks that libsafeguard has written. */
#pragma once

#include <glib.h>

/* The document properties of each workbook. Version 1.2 wrote the author and no description. */
#define SAFEGUARD_WORKBOOK_AUTHOR "libsafeguard"
#define SAFEGUARD_WORKBOOK_DESCRIPTION "Made with libsafeguard"

/* Whether every part of @book closes all its tags, and exactly @n_values cells have a value. */
gboolean safeguard_workbook_is_complete (GBytes *book, guint64 n_values);
/* Whether version 1.2, which added no seal, wrote @book and no other program has saved it since. */
gboolean safeguard_workbook_is_from_1_2 (GBytes *book);
