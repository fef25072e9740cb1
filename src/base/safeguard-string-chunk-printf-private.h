/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Interns a string in @texts, which owns it. */
__attribute__ ((format (printf, 2, 3))) const char *
safeguard_texts_print (GStringChunk *texts, const char *format, ...);
