/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* It belongs to @texts; the same pointer for the same text. */
__attribute__ ((format (printf, 2, 3))) const char *
safeguard_texts_print (GStringChunk *texts, const char *format, ...);
