/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-day-private.h"

#include "safeguard-london-private.h"
#include "safeguard-written-day-private.h"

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
  SafeguardMoment now = safeguard_moment_from_instant (g_get_real_time () / G_TIME_SPAN_MINUTE
                                                       * G_TIME_SPAN_MINUTE);

  return safeguard_day_number_check (now.day, NULL) ? now : SAFEGUARD_MOMENT_NONE;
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

/* Whether @day is what was written without its year, or a weekday alone. */
static gboolean
fits (const SafeguardWrittenDay *written, SafeguardDayNumber day)
{
  guint year, month, day_of_month;

  if (written->by == SAFEGUARD_WRITTEN_WEEKDAY)
    return safeguard_day_number_weekday (day) == written->weekday;
  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);

  return month == written->month && day_of_month == written->day;
}

/* How many days away it is, @step by @step; 29 February may be eight years off. G_MAXINT if there
 * is no such day. */
static int
days_until (const SafeguardWrittenDay *written, SafeguardDayNumber from, int step)
{
  for (int days = 0; ABS (days) <= 8 * 366; days += step)
    if (fits (written, (SafeguardDayNumber)((int)from + days)))
      return days;

  return G_MAXINT;
}

static int
nearest (const SafeguardWrittenDay *written, SafeguardDayNumber from, SafeguardCliDay kind)
{
  int before = (kind & SAFEGUARD_CLI_DAY_NEXT) == 0 ? days_until (written, from, -1) : G_MAXINT;
  int after = (kind & SAFEGUARD_CLI_DAY_LAST) == 0 ? days_until (written, from, 1) : G_MAXINT;

  return before != G_MAXINT && -before <= after ? before : after;
}

/* As the library reads it, which holds a weekday against its date. */
static char *
write_out (const SafeguardWrittenDay *written, SafeguardDayNumber day)
{
  g_autofree char *iso = safeguard_day_number_to_iso (day);
  g_autofree char *time = written->has_time
                              ? g_strdup_printf (" %02u:%02u:%02u", written->time.hour,
                                                 written->time.minute, written->time.second)
                              : g_strdup ("");

  return written->weekday != 0
             ? g_strdup_printf ("%s %s%s", safeguard_weekday_get_name (written->weekday), iso, time)
             : g_strconcat (iso, time, NULL);
}

/* So that a wrong guess is seen: "Monday" is taken as Mon 21 Dec 2026. */
static void
note_guess (SafeguardCommand *self, const char *typed, SafeguardDayNumber day)
{
  g_autofree char *text = safeguard_day_number_to_text (day);

  if (self->guesses == NULL)
    self->guesses = g_string_new (NULL);
  g_string_append_printf (self->guesses, "%s'%s' is taken as %s",
                          self->guesses->len > 0 ? "; " : "", typed, text);
}

/* (transfer full) (nullable): NULL if it stays as it is typed */
static char *
fill_in (SafeguardCommand *self, const char *typed, SafeguardCliDay kind, const char *beside)
{
  SafeguardWrittenDay written;

  if (!safeguard_written_day_read (typed, &written) || written.by == SAFEGUARD_WRITTEN_DATE
      || written.time.has_offset)
    return NULL;

  SafeguardDayNumber today = safeguard_cli_today_number (), from = 0;
  if (today == 0)
    return NULL;
  if (written.by == SAFEGUARD_WRITTEN_NOW)
    return (kind & SAFEGUARD_CLI_DAY_ALONE) != 0 ? safeguard_cli_today () : safeguard_cli_now ();
  if (written.by == SAFEGUARD_WRITTEN_TODAY)
    return write_out (&written, (SafeguardDayNumber)((int)today + written.from_today));

  if (beside == NULL || !safeguard_day_number_parse (beside, NULL, &from, NULL))
    from = today;
  int days = nearest (&written, from, kind);
  if (days == G_MAXINT)
    return NULL;
  from = (SafeguardDayNumber)((int)from + days);
  note_guess (self, typed, from);

  return write_out (&written, from);
}

void
safeguard_command_take_day (SafeguardCommand *self,
                            char **typed,
                            SafeguardCliDay kind,
                            const char *beside)
{
  char *filled = *typed != NULL ? fill_in (self, *typed, kind, beside) : NULL;

  if (filled == NULL)
    return;
  g_free (*typed);
  *typed = filled;
}

void
safeguard_command_take_days (SafeguardCommand *self)
{
  safeguard_command_take_day (self, &self->on, SAFEGUARD_CLI_DAY_ALONE, NULL);
  safeguard_command_take_day (self, &self->at, SAFEGUARD_CLI_DAY_NEAREST, NULL);
  safeguard_command_take_day (self, &self->known_on, SAFEGUARD_CLI_DAY_LAST, NULL);
  /* That of a caseload may end on a day. */
  safeguard_command_take_day (self, &self->year, SAFEGUARD_CLI_DAY_LAST | SAFEGUARD_CLI_DAY_ALONE,
                              NULL);
}
