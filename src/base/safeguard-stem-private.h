/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Removes the ending of a plural or a verb from a word in lower case. "charge", "charges" and
 * "charging" all give "charg". */
void safeguard_stem_cut_inflection (GString *word);
