/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a year's tables by name, and writes the whole year as JSON. */
#include "safeguard-year-missed-private.h"
#include "safeguard-year-overview-private.h"
#include "safeguard-year-rules-private.h"

#include <string.h>

#include "safeguard-ledger-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-summary-lines-private.h"
#include "safeguard-json-strings-private.h"

static const SafeguardYearSubject subjects[] = {
#define TABLE(name, id, description, write, tell, details, is_on_page, rows, totals)               \
  {name, safeguard_year_list_##id, write, tell, details, is_on_page, rows, totals},
#define TABLE_OF_GROUP TABLE
#include "safeguard-year-tables.def"
    {NULL},
};

const SafeguardYearSubject *
safeguard_year_get_subjects (void)
{
  return subjects;
}

const char *const *
safeguard_year_get_table_names (void)
{
  static const char *names[G_N_ELEMENTS (subjects)];
  static gsize is_filled = 0;

  if (g_once_init_enter (&is_filled))
    {
      for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
        names[i] = subjects[i].name;
      g_once_init_leave (&is_filled, 1);
    }

  return names;
}

const SafeguardYearSubject *
safeguard_year_find_subject (const char *name, GError **error)
{
  for (const SafeguardYearSubject *subject = subjects; subject->name != NULL; subject++)
    if (g_ascii_strcasecmp (subject->name, name) == 0)
      return subject;

  g_autofree char *all = g_strjoinv (", ", (char **)safeguard_year_get_table_names ());

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_KEY, NULL,
                       safeguard_nearest (name, safeguard_year_get_table_names ()),
                       "there is no table with that name. The tables are %s", all);

  return NULL;
}

SafeguardListing *
safeguard_year_list (const SafeguardYearAsked *asked, const char *name, GError **error)
{
  const SafeguardYearSubject *subject = safeguard_year_find_subject (name, error);

  return subject != NULL ? safeguard_year_make_table (asked, subject) : NULL;
}

SafeguardListing *
safeguard_year_list_briefly (const SafeguardYearAsked *asked, const SafeguardYearSubject *subject)
{
  SafeguardListing *listing = safeguard_year_make_table (asked, subject);

  for (guint i = listing->columns->len; i-- > 0;)
    {
      const char *id = g_array_index (listing->columns, SafeguardListingColumn, i).id;

      if (safeguard_year_is_detail (subject, id))
        safeguard_listing_leave_out (listing, id);
    }

  return listing;
}

void
safeguard_year_write (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_autofree char *year = asked->records->year != 0
                              ? safeguard_financial_year_to_text ((gint)asked->records->year)
                              : NULL;
  g_autoptr (SafeguardSummary) summary = safeguard_year_make_summary (asked);
  g_autoptr (GPtrArray) provisional = g_ptr_array_new ();

  safeguard_json_neutralise (builder);
  safeguard_summary_add_with_lines (summary, builder);
  safeguard_year_write_overview (asked, builder);
  safeguard_json_add_text (builder, "partnership", asked->records->partnership);
  safeguard_json_add_text (builder, "year", year);
  safeguard_json_add_day (builder, "on", asked->on);
  safeguard_json_add_text (builder, "owner", asked->owner);
  safeguard_json_add_text (builder, "group", asked->group);
  for (const SafeguardYearSubject *subject = subjects; subject->name != NULL; subject++)
    if (subject->write != NULL)
      subject->write (asked, builder);
  safeguard_json_set_name (builder, "tables");
  safeguard_json_begin_object (builder);
  for (const SafeguardYearSubject *subject = subjects; subject->name != NULL; subject++)
    {
      g_autoptr (SafeguardListing) listing = safeguard_year_make_table (asked, subject);

      safeguard_json_set_name (builder, subject->name);
      safeguard_listing_write (listing, builder);
      if (safeguard_year_table_is_provisional (listing, subject, asked->records))
        g_ptr_array_add (provisional, (gpointer)subject->name);
    }
  safeguard_json_end_object (builder);
  safeguard_json_add_strings (builder, "provisional_tables", provisional);
}
