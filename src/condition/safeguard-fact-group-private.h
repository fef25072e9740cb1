/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The heading for a group of facts, such as "Harmful practices". An area's own group is named from
 * its id. (transfer full) */
char *safeguard_fact_group_get_name (const char *group);
/* "needs-unclear" as the beginning of a sentence: "Needs unclear". (transfer full) */
char *safeguard_fact_id_to_words (const char *id);
