/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all, as a list of bank holidays: taken or refused; and what was taken once is
 * nothing new. */
#include "fuzz.h"

#include "safeguard-calendar-private.h"

static SafeguardCalendar *
the_calendar (void)
{
  static SafeguardCalendar *calendar = NULL;

  if (calendar == NULL)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (GDate) on = g_date_new_dmy (1, G_DATE_APRIL, 2020);
      g_autoptr (SafeguardPolicy) policy = safeguard_policy_load ("england", on, &error);

      g_assert_no_error (error);
      /* Before two holidays that a seed moves were moved. */
      calendar = safeguard_calendar_as_known_at (safeguard_policy_get_calendar (policy, NULL),
                                                 G_GINT64_CONSTANT (1559347200) * G_USEC_PER_SEC);
    }

  return calendar;
}

/* The other reader of calendar files. */
static void
update_diary (const uint8_t *data, size_t size)
{
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (GDateTime) stamp = g_date_time_new_utc (2020, 4, 1, 9, 0, 0);
  g_autofree char *lines = g_strndup ((const char *)data, size);
  g_autofree char *file = g_strconcat ("\nPRODID:-//libsafeguard//\nEND:VCALENDAR\n"
                                       "UID:1352862e-72d9-5624-9516-113549be4bd7\n",
                                       lines, NULL);
  g_autofree char *text = safeguard_diary_update_icalendar (diary, file, NULL, NULL, stamp, NULL);

  g_assert_true (g_str_is_ascii (text));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = g_bytes_new (data, size);
  g_autoptr (SafeguardHolidayList) list = safeguard_holiday_list_read ("fuzz", bytes, &error);
  g_autoptr (SafeguardCalendar) calendar
      = list != NULL ? safeguard_calendar_with_list (the_calendar (), list, &error) : NULL;

  update_diary (data, size);
  if (calendar == NULL)
    {
      g_assert_nonnull (error);
      g_assert_true (error->domain == SAFEGUARD_ERROR);
      g_assert_true (g_utf8_validate (error->message, -1, NULL));
      return 0;
    }

  g_autoptr (SafeguardHolidayList) again = safeguard_holiday_list_read ("fuzz", bytes, NULL);
  g_autoptr (SafeguardCalendar) same = safeguard_calendar_with_list (calendar, again, &error);
  g_assert_no_error (error);
  for (guint i = 0; i < again->holidays->len; i++)
    g_assert_false (g_array_index (again->holidays, SafeguardListedHoliday, i).is_new);

  return 0;
}
