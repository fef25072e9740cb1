/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives the command the current date and time, and resolves options such as `--on yesterday`. */
#include "safeguard-cli-day-private.h"

#include <string.h>

#include "safeguard-london-private.h"

static char *
write_now (const char *format, int years)
{
  g_autoptr (GDateTime) now = safeguard_london_clock (g_get_real_time () / G_USEC_PER_SEC);
  g_autoptr (GDateTime) then = g_date_time_add_years (now, years);

  return g_date_time_format (then, format);
}

char *
safeguard_cli_today (void)
{
  return write_now ("%Y-%m-%d", 0);
}

SafeguardMoment
safeguard_cli_this_minute (void)
{
  g_autofree char *text = safeguard_cli_now ();
  SafeguardMoment now;

  return safeguard_moment_parse (text, NULL, &now, NULL) ? now : SAFEGUARD_MOMENT_NONE;
}

SafeguardDayNumber
safeguard_cli_today_number (void)
{
  return safeguard_cli_this_minute ().day;
}

char *
safeguard_cli_in_years (int years)
{
  return write_now ("%Y-%m-%d", years);
}

char *
safeguard_cli_now (void)
{
  return write_now ("%Y-%m-%dT%H:%M%:z", 0);
}

/* So that a wrong guess is seen: "Monday" is taken as Mon 21 Dec 2026. */
static void
note_guess (SafeguardCommand *self, const char *typed, SafeguardDayNumber day)
{
  g_autofree char *text = safeguard_day_number_to_text (day);

  if (self->guesses == NULL)
    self->guesses = g_string_new (NULL);
  g_string_append_printf (self->guesses, "%s'%s' was read as %s",
                          self->guesses->len > 0 ? "; " : "", typed, text);
}

void
safeguard_command_take_day (SafeguardCommand *self,
                            char **typed,
                            SafeguardDateFlags kind,
                            const char *beside)
{
  if (*typed == NULL)
    return;

  SafeguardMoment now = safeguard_cli_this_minute ();
  SafeguardDayNumber from = 0, guessed = 0;

  if (beside != NULL)
    safeguard_day_number_parse (beside, NULL, &from, NULL);

  char *filled = safeguard_relative_date_resolve (*typed, &now, kind, from, &guessed);

  if (filled == NULL)
    return;
  if (guessed != 0)
    note_guess (self, *typed, guessed);
  g_free (*typed);
  *typed = filled;
}

void
safeguard_command_take_days (SafeguardCommand *self)
{
  safeguard_command_take_day (self, &self->on, SAFEGUARD_DATE_NO_TIME, NULL);
  safeguard_command_take_day (self, &self->at, SAFEGUARD_DATE_NEAREST, NULL);
  safeguard_command_take_day (self, &self->known_on, SAFEGUARD_DATE_PAST, NULL);
  /* A caseload's year may end on a date, but "11/12" could be a financial year. */
  if (self->year != NULL && strchr (self->year, '/') == NULL)
    safeguard_command_take_day (self, &self->year, SAFEGUARD_DATE_PAST | SAFEGUARD_DATE_NO_TIME,
                                NULL);
}
