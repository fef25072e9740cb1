/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps the field and the danger of an error in its message, which is all that a binding keeps. */
#pragma once

#include "safeguard-error-private.h"

/* The message of a GError for @issue. (transfer full) */
char *safeguard_error_write_message (SafeguardIssue *issue);
/* Puts the advice to call 999 on a line of its own, at the start of the message of @error. */
void safeguard_error_add_danger (GError *error);
/* Whether that has been done. */
gboolean safeguard_error_has_danger (const GError *error);
/* Removes the tags from the message, so that it can be quoted in an answer. Returns the message. */
char *safeguard_error_remove_tags (const GError *error);
