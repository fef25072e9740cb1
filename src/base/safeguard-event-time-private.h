/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* Databases, spreadsheets and date pickers write a date as midnight. So an event that is added at
 * midnight in London has only a date. A subject handle needs a time for a limit in hours, so it
 * keeps midnight. So do a loaded record and the time of a result. */
SafeguardMoment safeguard_moment_for_event (SafeguardMoment given);
/* Fails with IMPOSSIBLE_TIME if @text is such as "2026-07-02 22:00-02:00", which may be a night's
 * range or a time with an offset. Only new input is checked, so what is stored keeps its offset. */
gboolean
safeguard_moment_check_unambiguous (const char *text, const SafeguardPlace *place, GError **error);
/* Why safeguard_moment_parse() rejects @text, without repeating it. Returns a static string, or
 * NULL if there is no more to say than the error's code does. */
const char *safeguard_moment_find_problem (const char *text);
