/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-known-times-private.h"

#include "safeguard-cli-page-private.h"
#include "safeguard-moment-private.h"

static gboolean
read_moment (JsonObject *object, const char *member, SafeguardMoment *moment)
{
  const char *text = safeguard_json_text (object, member);

  return text != NULL && safeguard_moment_parse (text, NULL, moment, NULL);
}

gboolean
safeguard_cli_has_due_range (JsonObject *clock)
{
  return safeguard_json_text (clock, "due_at_latest") != NULL;
}

char *
safeguard_cli_describe_due (JsonObject *clock, const char *member)
{
  SafeguardMoment due;

  return safeguard_cli_has_due_range (clock) && read_moment (clock, member, &due)
             ? safeguard_day_number_to_text (due.day)
             : safeguard_json_moment (clock, member);
}

char *
safeguard_cli_describe_at (JsonObject *answer)
{
  SafeguardMoment at;
  g_autoptr (GDateTime) time
      = read_moment (answer, "at", &at)
            ? g_date_time_new_from_iso8601 (safeguard_json_text (answer, "at"), NULL)
            : NULL;
  gboolean is_end_of_day = time != NULL && g_date_time_get_hour (time) == 23
                           && g_date_time_get_minute (time) == 59
                           && g_date_time_get_second (time) == 59;

  return is_end_of_day ? safeguard_day_number_to_text (at.day)
                       : safeguard_json_moment (answer, "at");
}
