/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a year's summary and tables as a web page, and names the file for each group's page. */
#include "safeguard-year-subjects-private.h"

#include "safeguard-markup-writer-private.h"
#include "safeguard-printed-page-private.h"

#include <string.h>

/* The longest name of a page, in bytes. */
#define MAX_NAME_BYTES 80

/* Windows keeps these names for itself. */
static gboolean
is_device (const char *stem)
{
  static const char *const devices[] = {"con", "prn", "aux", "nul", NULL};

  return g_strv_contains (devices, stem)
         || ((g_str_has_prefix (stem, "com") || g_str_has_prefix (stem, "lpt"))
             && strlen (stem) == 4 && g_ascii_isdigit (stem[3]));
}

/* "quality-and-performance-group": only letters and digits, whatever the cell contains. */
static char *
make_stem (const char *group)
{
  g_autofree char *plain = g_str_to_ascii (group, "C");
  GString *stem = g_string_new (NULL);

  for (const char *letter = plain; *letter != '\0' && stem->len < MAX_NAME_BYTES; letter++)
    if (g_ascii_isalnum (*letter))
      {
        if (stem->len > 0 && !g_ascii_isalnum (letter[-1]))
          g_string_append_c (stem, '-');
        g_string_append_c (stem, g_ascii_tolower (*letter));
      }
  if (stem->len == 0 || is_device (stem->str))
    g_string_append (stem, stem->len > 0 ? "-group" : "group");

  return g_string_free (stem, FALSE);
}

GPtrArray *
safeguard_year_name_pages (const GPtrArray *groups)
{
  g_autoptr (GHashTable) stems = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < groups->len; i++)
    {
      char *stem = make_stem (groups->pdata[i]);

      g_ptr_array_add (names, g_hash_table_contains (stems, stem)
                                  ? g_strdup_printf ("%s_%u.html", stem, i + 1)
                                  : g_strconcat (stem, ".html", NULL));
      g_hash_table_add (stems, stem);
    }

  return names;
}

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
      /* On one group's page, this column would be the same in every row. */
      if (asked->group != NULL)
        safeguard_listing_leave_out (listing, "group");
      safeguard_printed_page_add_listing (page, listing);
    }

  return safeguard_printed_page_end (page, FALSE,
                                     "Based on the partnership's own records. It shows the "
                                     "position at the end of the date above.");
}
