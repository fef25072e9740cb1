/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints a date without any time that nobody gave. */
#pragma once

#include <json-glib/json-glib.h>

/* Whether the due date of @clock is a range, because its hours started at an unknown time. */
gboolean safeguard_cli_has_due_range (JsonObject *clock);
/* Each is like safeguard_json_moment(). This gives only the date of a range. (transfer full) */
char *safeguard_cli_describe_due (JsonObject *clock, const char *member);
/* This gives only the date if @answer is for the end of a day. (transfer full) */
char *safeguard_cli_describe_at (JsonObject *answer);
