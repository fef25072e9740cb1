/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks on workbooks that libsafeguard has written. */
#pragma once

#include <glib.h>

/* Whether every part of @book closes all its tags, and exactly @n_values cells have a value. */
gboolean safeguard_workbook_is_complete (GBytes *book, guint64 n_values);
