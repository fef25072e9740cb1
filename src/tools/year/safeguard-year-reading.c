/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tables about how the files were read, for a program that displays a year. */
#include "safeguard-year-subjects-private.h"

SafeguardListing *
safeguard_year_list_about (const SafeguardYearAsked *asked, const char *mapping)
{
  static const SafeguardListingColumn columns[]
      = {{"scope", "Scope"}, {"mapping", "Mapping"}, {NULL}};
  SafeguardListing *listing = safeguard_listing_new ("about", "About this answer", columns);
  g_autofree char *scope = safeguard_year_say_scope (asked);

  safeguard_listing_put_text (listing, scope);
  safeguard_listing_put_text (listing, mapping);

  return listing;
}

SafeguardListing *
safeguard_year_list_sources (const SafeguardYearRecords *records)
{
  static const SafeguardListingColumn columns[] = {{"kind", "Type"},
                                                   {"records", "Records", SAFEGUARD_COLUMN_COUNT},
                                                   {"place", "Location"},
                                                   {NULL}};
  SafeguardListing *listing = safeguard_listing_new ("sources", "Tables read", columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSource, source, records->sources)
    {
      safeguard_listing_put_text (listing, source->kind);
      safeguard_listing_put_count (listing, source->n_records);
      safeguard_year_put_place (listing, &source->at);
    }

  return listing;
}

SafeguardListing *
safeguard_year_list_questions (const SafeguardYearRecords *records)
{
  static const SafeguardListingColumn columns[] = {{"number", "Number", SAFEGUARD_COLUMN_COUNT},
                                                   {"place", "Location"},
                                                   {"asks", "Question"},
                                                   {"choice", "Choice"},
                                                   {"line", "Line for your saved answers"},
                                                   {NULL}};
  SafeguardListing *listing = safeguard_listing_new ("questions", "Questions", columns);

  for (guint i = 0; i < records->questions->len; i++)
    {
      const SafeguardYearQuestion *question
          = &g_array_index (records->questions, SafeguardYearQuestion, i);

      for (guint j = 0; question->lines[j] != NULL; j++)
        {
          safeguard_listing_put_count (listing, i + 1);
          safeguard_year_put_place (listing, &question->at);
          safeguard_listing_put_text (listing, question->asks);
          safeguard_listing_put_text (listing, question->choices[j]);
          safeguard_listing_put_text (listing, question->lines[j]);
        }
    }

  return listing;
}
