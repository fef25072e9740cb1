/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A name that is split into words once, to be compared with many others. */
typedef struct _SafeguardNameWords SafeguardNameWords;

SafeguardNameWords *safeguard_name_words_new (const char *name);
void safeguard_name_words_free (SafeguardNameWords *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNameWords, safeguard_name_words_free)

/* Whether safeguard_likeness() gives SAFEGUARD_LIKENESS_SAME for the two names. */
gboolean safeguard_name_words_are_same (const SafeguardNameWords *said,
                                        const SafeguardNameWords *name);
/* Whether @name has the words "to be". Names match without them, so "notification to be sent" is
 * read as "notification sent". */
gboolean safeguard_name_is_future (const char *name);
