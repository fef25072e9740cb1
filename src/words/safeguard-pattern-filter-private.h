/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A quick test that rules out most texts before a regular expression is compiled or run.
 *
 * It is worked out from the expression itself, so there is no second list of words to keep up to
 * date. For "(?:not|never) respond\\w*", the text needs each three letters in a row of " respond",
 * and those of either "not" or "never". Letter case is ignored. */
typedef struct SafeguardPatternFilter SafeguardPatternFilter;

/* If @pattern has syntax that is not known here, every text passes. Free it with g_free(). */
SafeguardPatternFilter *safeguard_pattern_filter_new (const char *pattern);
/* Returns FALSE only if the pattern cannot match anywhere in @text. */
gboolean safeguard_pattern_filter_passes (const SafeguardPatternFilter *self, const char *text);
