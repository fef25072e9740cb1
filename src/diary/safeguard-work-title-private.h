/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The kind of work that the timescale or task @id is, such as "Visit". It is a static string. */
const char *safeguard_work_title_find (const char *id);
