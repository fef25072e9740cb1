/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Dates that databases and spreadsheets use to mean "no date", such as 1 January 1900. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-holidays-private.h"

/* SQL Server, Access and Excel count from dates between 1753 and this year. */
#define LAST_EPOCH_YEAR 1904

/* Other old dates can be real, because abuse may be reported decades later. */
gboolean
safeguard_day_is_placeholder (SafeguardDayNumber number)
{
  guint year, month, day;

  /* A time zone can move 1 January to the day before. */
  safeguard_day_number_to_ymd (number + 1, &year, &month, &day);

  return year <= LAST_EPOCH_YEAR
         || (month == 1 && day <= 2 && (year == 1970 || year > SAFEGUARD_CALENDAR_LAST_YEAR + 1));
}

gboolean
safeguard_placeholder_check (const char *field, SafeguardDayNumber day, GError **error)
{
  return !safeguard_day_is_placeholder (day)
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_OUTSIDE_CALENDAR, field,
             g_str_equal (field, "at")
                 ? "Give the real date. If the event has not happened, do not add it."
                 : "Give the real date, or leave out the field.",
             "the date looks like a typo or a placeholder for an empty date");
}

gboolean
safeguard_event_is_undated (SafeguardEvent *event)
{
  return safeguard_day_is_placeholder (safeguard_event_peek_moment (event)->day);
}

/* Dates are stored in ISO format, so few values need to be parsed. */
static gboolean
may_be_date_in_other_century (const char *text)
{
  if (!g_ascii_isdigit (*text))
    return FALSE;

  gboolean is_this_century = text[0] == '2' && text[1] == '0';

  return !is_this_century && strcspn (text, "-") == 4 && text[4] == '-';
}

static gboolean
has_placeholder (const SafeguardNode *field)
{
  SafeguardMoment moment;

  if (field->kind != SAFEGUARD_NODE_SCALAR || !may_be_date_in_other_century (field->text))
    return FALSE;

  /* An application's own fields are left as they are. */
  if (g_str_has_prefix (field->key, "x-"))
    return FALSE;
  if (!safeguard_moment_parse (field->text, NULL, &moment, NULL))
    return FALSE;

  return safeguard_day_is_placeholder (moment.day);
}

/* Returns a copy of @event without such fields, or NULL if it has none. (transfer full) */
static SafeguardEvent *
remove_fields (SafeguardEvent *event, GPtrArray *warnings)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (event, NULL);
  g_autofree const char **names = NULL;
  guint n = 0;

  if (fields == NULL)
    return NULL;
  SAFEGUARD_NODE_FOREACH (field, fields)
    if (has_placeholder (field))
      {
        g_autofree char *date = safeguard_moment_to_text (safeguard_event_peek_moment (event));

        if (names == NULL)
          names = g_new0 (const char *, fields->n_children + 1);
        names[n++] = field->key;
        g_ptr_array_add (
            warnings, g_strdup_printf ("In the event '%s' on %s, '%s' looks like an empty date, so "
                                       "this result does not use it. Correct the date.",
                                       safeguard_event_get_event_type (event), date, field->key));
      }

  return n > 0 ? safeguard_event_without (event, names) : NULL;
}

void
safeguard_placeholders_remove (SafeguardHistory *history, GPtrArray *warnings)
{
  const GPtrArray *events = safeguard_history_get_events (history);
  gboolean has_undated = FALSE;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *shorter;

      if (safeguard_event_is_undated (events->pdata[i]))
        has_undated = TRUE;
      else if ((shorter = remove_fields (events->pdata[i], warnings)) != NULL)
        safeguard_history_replace (history, i, shorter);
    }
  if (has_undated)
    g_ptr_array_unref (safeguard_history_steal (history, safeguard_event_is_undated));
}
