/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-subjects-private.h"

#include "safeguard-markup-writer-private.h"
#include "safeguard-printed-page-private.h"

static void
add_summary (const SafeguardYearAsked *asked, GString *page)
{
  g_autoptr (GPtrArray) lines = safeguard_year_summarise (asked);

  safeguard_markup_add_element (page, "p", lines->pdata[1]);
  safeguard_markup_add_element (page, "h2", lines->pdata[0]);
  if (lines->len <= 2)
    return;
  g_string_append (page, "<ul>\n");
  for (guint i = 2; i < lines->len; i++)
    safeguard_markup_add_element (page, "li", lines->pdata[i]);
  g_string_append (page, "</ul>\n");
}

char *
safeguard_year_write_page (const SafeguardYearAsked *asked)
{
  const char *whose = asked->group != NULL ? asked->group : asked->owner;
  g_autofree char *day = safeguard_year_say_day (asked->on);
  g_autofree char *title = g_strdup_printf (
      "%s: %s",
      safeguard_year_name (whose,
                           safeguard_year_name (asked->records->partnership, "The partnership")),
      day);
  GString *page = safeguard_printed_page_begin (title);

  add_summary (asked, page);
  for (const SafeguardYearSubject *subject = safeguard_year_get_subjects (); subject->name != NULL;
       subject++)
    {
      g_autoptr (SafeguardListing) listing
          = subject->is_on_page ? safeguard_year_list_briefly (asked, subject) : NULL;

      if (listing == NULL || safeguard_listing_get_n_rows (listing) == 0)
        continue;
      /* It would say the same in every row. */
      if (asked->group != NULL)
        safeguard_listing_leave_out (listing, "group");
      safeguard_printed_page_add_listing (page, listing);
    }

  return safeguard_printed_page_end (
      page, FALSE,
      "Worked out from the partnership's own records, as things stood at the end of the day.");
}
