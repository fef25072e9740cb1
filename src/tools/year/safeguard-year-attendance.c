/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes each agency's attendance at each group's meetings, as a table and as JSON. */
#include "safeguard-year-subjects-private.h"

SafeguardListing *
safeguard_year_list_attendance (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"agency", "Agency"},
      {"group", "Group"},
      {"present", "Present", SAFEGUARD_COLUMN_COUNT},
      {"expected", "Expected", SAFEGUARD_COLUMN_COUNT},
      {"percent", "Percentage", SAFEGUARD_COLUMN_PERCENT},
      {"deputies", "Deputy attended", SAFEGUARD_COLUMN_COUNT},
      {"apologies", "Apologies", SAFEGUARD_COLUMN_COUNT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardDayNumber start = safeguard_year_find_start (asked->records, asked->on);
  g_autofree char *day = safeguard_year_say_day (start);
  g_autofree char *title = g_strconcat ("Attendance since ", day, NULL);
  SafeguardListing *listing = safeguard_listing_new ("attendance", title, columns);
  g_autoptr (GArray) all
      = safeguard_year_count_attendance (asked->records, asked->group, start, asked->on);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearTurnout, turnout, all)
    {
      if (!safeguard_year_asks_owner (asked, turnout->agency)
          || !safeguard_year_asks_group (asked, turnout->group))
        continue;
      safeguard_listing_put_text (listing, safeguard_year_name (turnout->agency, "All agencies"));
      safeguard_listing_put_text (listing, safeguard_year_name (turnout->group, "All groups"));
      safeguard_listing_put_count (listing, turnout->present);
      safeguard_listing_put_count (listing, turnout->expected);
      safeguard_listing_put_count (
          listing, safeguard_year_find_percent (turnout->present, turnout->expected));
      safeguard_listing_put_count (listing, turnout->deputies);
      safeguard_listing_put_count (listing, turnout->apologies);
      /* A total has no single location. */
      if (turnout->agency != NULL && turnout->group != NULL)
        safeguard_year_put_place (listing, &turnout->at);
      else
        safeguard_listing_put_text (listing, NULL);
    }

  return listing;
}

void
safeguard_year_write_attendance (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_autoptr (GArray) all = safeguard_year_count_attendance (
      asked->records, asked->group, safeguard_year_find_start (asked->records, asked->on),
      asked->on);
  gboolean begins_agency = TRUE;

  safeguard_json_set_name (builder, "attendance");
  safeguard_json_begin_object (builder);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearTurnout, turnout, all)
    {
      if (!safeguard_year_asks_owner (asked, turnout->agency))
        continue;
      if (begins_agency)
        {
          safeguard_json_set_name (builder, safeguard_year_key_or_total (turnout->agency));
          safeguard_json_begin_object (builder);
        }
      safeguard_json_set_name (builder, safeguard_year_key_or_total (turnout->group));
      safeguard_json_begin_object (builder);
      safeguard_json_add_integer (builder, "present", turnout->present);
      safeguard_json_add_integer (builder, "expected", turnout->expected);
      safeguard_json_add_integer (
          builder, "percent", safeguard_year_find_percent (turnout->present, turnout->expected));
      safeguard_json_end_object (builder);
      /* An agency's total is its last entry. */
      begins_agency = turnout->group == NULL;
      if (begins_agency)
        safeguard_json_end_object (builder);
    }
  safeguard_json_end_object (builder);
}
