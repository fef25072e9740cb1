/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The id of the process that @result follows, or NULL. */
const char *safeguard_stored_process_get_id (SafeguardResult *result);
/* Whether its rules say that it is `about` @subject, such as "child" or "partnership". */
gboolean safeguard_stored_process_is_about (SafeguardResult *result, const char *subject);
