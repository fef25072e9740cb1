/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How each sheet and column was read, and what was not read. */
#include "safeguard-year-subjects-private.h"

static void
put_sheet (SafeguardListing *listing, const SafeguardCellPlace *at)
{
  g_autofree char *sheet
      = safeguard_cell_place_to_text (&(SafeguardCellPlace){at->file, at->sheet});

  safeguard_listing_put_text (listing, sheet);
}

static void
put_column (SafeguardListing *listing, const SafeguardYearColumn *column)
{
  static const char *const certainties[] = {
      [SAFEGUARD_YEAR_CERTAIN] = "certain",
      [SAFEGUARD_YEAR_GUESSED] = "guessed",
      [SAFEGUARD_YEAR_CONFIRMED] = "confirmed",
  };
  gboolean is_used = column->field != NULL || column->is_series;
  g_autofree char *samples = g_strjoinv (" | ", (char **)column->samples);

  put_sheet (listing, &column->at);
  safeguard_listing_put_text (listing, column->kind);
  safeguard_listing_put_text (listing, column->heading);
  safeguard_listing_put_text (listing, column->field);
  safeguard_listing_put_text (listing,
                              column->is_series ? "the entries for this heading" : column->meaning);
  safeguard_listing_put_text (listing, is_used || column->certainty != SAFEGUARD_YEAR_CERTAIN
                                           ? certainties[column->certainty]
                                           : "not used");
  safeguard_listing_put_text (listing, column->reason);
  safeguard_listing_put_text (listing, samples[0] != '\0' ? samples : NULL);
  safeguard_year_put_place (listing, &column->at);
}

static void
put_omission (SafeguardListing *listing, const SafeguardYearOmission *omission)
{
  put_sheet (listing, &omission->at);
  /* The kind, heading, field and meaning. */
  for (guint i = 0; i < 4; i++)
    safeguard_listing_put_text (listing, NULL);
  safeguard_listing_put_text (listing, "not read");
  safeguard_listing_put_text (listing, omission->reason);
  safeguard_listing_put_text (listing, NULL);
  safeguard_year_put_place (listing, &omission->at);
}

SafeguardListing *
safeguard_year_list_check (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"sheet", "Sheet"},     {"kind", "Table"},
      {"heading", "Heading"}, {"field", "Field"},
      {"meaning", "Read as"}, {"certainty", "Certainty"},
      {"reason", "Reason"},   {"samples", "Sample values"},
      SAFEGUARD_YEAR_PLACE,   {NULL},
  };
  const SafeguardYearRecords *records = asked->records;
  SafeguardListing *listing = safeguard_listing_new ("check", "How the files were read", columns);

  for (guint i = 0; i < records->columns->len; i++)
    put_column (listing, &g_array_index (records->columns, SafeguardYearColumn, i));
  for (guint i = 0; i < records->omissions->len; i++)
    put_omission (listing, &g_array_index (records->omissions, SafeguardYearOmission, i));

  return listing;
}
