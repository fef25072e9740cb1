/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The jobs outside children's social care that are accepted as roles. */
#pragma once

#include <glib.h>

/* The value of the fact `reporter` for a job such as "Housing officer", or NULL. */
const char *safeguard_reporter_find_role_of_job (const char *job);
