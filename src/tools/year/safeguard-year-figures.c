/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reports the quarterly performance figures, how they changed and which are missing. */
#include "safeguard-year-subjects-private.h"

#include <math.h>

#include "safeguard-compare-private.h"

#define LAST_QUARTER 1
#define LAST_YEAR 4

/* (transfer container) */
static GPtrArray *
select_indicators (const SafeguardYearAsked *asked)
{
  GPtrArray *indicators = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIndicator, indicator, asked->records->indicators)
    if (safeguard_year_asks_owner (asked, indicator->agency))
      g_ptr_array_add (indicators, indicator);

  return indicators;
}

static const char *
get_name (const SafeguardYearIndicator *indicator)
{
  return safeguard_year_name (indicator->ref, indicator->title);
}

/* Finds the indicators with no figure for @quarter, grouped by who needs to provide them.
 * (transfer full) */
static SafeguardYearGrouped *
find_missing (const GPtrArray *indicators, SafeguardQuarter quarter)
{
  SafeguardYearGrouped *missing = safeguard_year_grouped_new ();

  for (guint i = 0; i < indicators->len; i++)
    {
      const SafeguardYearIndicator *indicator = indicators->pdata[i];

      if (safeguard_year_indicator_get_figure (indicator, quarter).state
          == SAFEGUARD_FIGURE_MISSING)
        safeguard_year_grouped_add (
            missing, safeguard_year_name (indicator->agency, SAFEGUARD_YEAR_NO_OWNER),
            get_name (indicator));
    }

  return missing;
}

/* --- the table */

static void
put_figure (SafeguardListing *listing, SafeguardYearFigure figure)
{
  static const char *const words[] = {[SAFEGUARD_FIGURE_MISSING] = "missing",
                                      [SAFEGUARD_FIGURE_NOT_COLLECTED] = "not collected",
                                      [SAFEGUARD_FIGURE_TOO_SMALL] = "too small to show"};

  if (figure.state == SAFEGUARD_FIGURE_GIVEN)
    safeguard_listing_put_number (listing, TRUE, figure.value);
  else
    safeguard_listing_put_text (listing, figure.has_yearly_total ? "yearly total only"
                                                                 : words[figure.state]);
}

/* "up 12 (3.4%), worse", "down 1.5 points"; (transfer full) */
static char *
format_change (const SafeguardYearIndicator *indicator, const SafeguardYearChange *change)
{
  g_autofree char *by
      = safeguard_listing_say_number (fabs (change->change), SAFEGUARD_COLUMN_NUMBER);
  g_autofree char *percent
      = safeguard_listing_say_number (fabs (change->percent), SAFEGUARD_COLUMN_PERCENT);
  GString *said = g_string_new (change->direction);

  if (change->change == 0)
    return g_string_free (said, FALSE);
  g_string_append_printf (said, " %s", by);
  if (change->has_percent)
    g_string_append_printf (said, " (%s)", percent);
  if (indicator->kind == SAFEGUARD_INDICATOR_PERCENT)
    g_string_append (said, fabs (change->change) == 1 ? " point" : " points");
  if (change->judged != NULL)
    g_string_append_printf (said, ", %s", change->judged);

  return g_string_free (said, FALSE);
}

char *
safeguard_year_indicator_describe_change (const SafeguardYearIndicator *self,
                                          SafeguardQuarter quarter,
                                          int quarters_before)
{
  SafeguardYearChange change;

  return safeguard_year_indicator_find_change (self, quarter, quarters_before, &change)
             ? format_change (self, &change)
             : NULL;
}

static void
put_change (SafeguardListing *listing,
            const SafeguardYearIndicator *indicator,
            SafeguardQuarter quarter,
            int before)
{
  SafeguardYearFigure then = safeguard_year_indicator_get_figure (
      indicator, safeguard_quarter_from_count (safeguard_quarter_to_count (quarter) - before));
  g_autofree char *said = safeguard_year_indicator_describe_change (indicator, quarter, before);

  safeguard_listing_put_number (listing, then.state == SAFEGUARD_FIGURE_GIVEN, then.value);
  safeguard_listing_put_text (listing, said);
}

SafeguardListing *
safeguard_year_list_figures (const SafeguardYearAsked *asked)
{
  static const char *const kinds[] = {"number", "number on the day", "percent", "rate"};
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref"},
      {"indicator", "Indicator"},
      {"agency", "Agency"},
      {"quarter", "Quarter"},
      {"kind", "Type"},
      {"value", "Figure", SAFEGUARD_COLUMN_NUMBER},
      {"last_quarter", "Last quarter", SAFEGUARD_COLUMN_NUMBER},
      {"on_last_quarter", "Change on last quarter"},
      {"last_year", "Last year", SAFEGUARD_COLUMN_NUMBER},
      {"on_last_year", "Change on last year"},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardQuarter quarter;

  if (!safeguard_year_find_quarter (asked->records, asked->on, &quarter))
    return safeguard_listing_new ("figures", "Figures", columns);

  g_autofree char *name = safeguard_quarter_to_text (quarter);
  g_autofree char *title = g_strconcat ("Figures for ", name, NULL);
  SafeguardListing *listing = safeguard_listing_new ("figures", title, columns);
  g_autoptr (GPtrArray) indicators = select_indicators (asked);

  for (guint i = 0; i < indicators->len; i++)
    {
      const SafeguardYearIndicator *indicator = indicators->pdata[i];
      SafeguardYearFigure figure = safeguard_year_indicator_get_figure (indicator, quarter);

      safeguard_listing_put_text (listing, indicator->ref);
      safeguard_listing_put_text (listing, indicator->title);
      safeguard_listing_put_text (listing, indicator->agency);
      safeguard_listing_put_text (listing, name);
      safeguard_listing_put_text (listing, kinds[indicator->kind]);
      put_figure (listing, figure);
      put_change (listing, indicator, quarter, LAST_QUARTER);
      put_change (listing, indicator, quarter, LAST_YEAR);
      safeguard_year_put_place (listing, &figure.at);
    }

  return listing;
}

/* --- JSON */

/* Writes a number with the digits that were typed: 0.1, and not 0.10000000000000001. */
static void
add_decimal (SafeguardJson *builder, const char *name, gboolean is_known, double number)
{
  char written[G_ASCII_DTOSTR_BUF_SIZE];

  safeguard_json_set_name (builder, name);
  safeguard_json_put_plain (
      builder, is_known ? g_ascii_formatd (written, sizeof written, "%.15g", number) : "null");
}

static void
write_change (const SafeguardYearChange *change, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  add_decimal (builder, "from", TRUE, change->from);
  add_decimal (builder, "to", TRUE, change->to);
  add_decimal (builder, "change", TRUE, change->change);
  add_decimal (builder, "percent", change->has_percent, change->percent);
  safeguard_json_add_text (builder, "direction", change->direction);
  safeguard_json_add_text (builder, "judged", change->judged);
  safeguard_json_end_object (builder);
}

static void
write_changes (const GPtrArray *indicators,
               SafeguardQuarter quarter,
               int before,
               SafeguardJson *builder)
{
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);

  safeguard_json_set_name (builder, before == LAST_YEAR ? "on_last_year" : "on_last_quarter");
  safeguard_json_begin_object (builder);
  for (guint i = 0; i < indicators->len; i++)
    {
      SafeguardYearChange change;

      if (!g_hash_table_add (named, (char *)get_name (indicators->pdata[i])))
        continue;
      safeguard_json_set_name (builder, get_name (indicators->pdata[i]));
      if (safeguard_year_indicator_find_change (indicators->pdata[i], quarter, before, &change))
        write_change (&change, builder);
      else
        safeguard_json_put_null (builder);
    }
  safeguard_json_end_object (builder);
}

/* Writes the missing figures for each quarter in the files. */
static void
write_every_quarter (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) indicators = select_indicators (asked);
  g_autoptr (GHashTable) named = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < asked->records->indicators->len; i++)
    {
      const GArray *figures
          = g_array_index (asked->records->indicators, SafeguardYearIndicator, i).figures;

      for (guint j = 0; figures != NULL && j < figures->len; j++)
        g_hash_table_add (named, GINT_TO_POINTER (safeguard_quarter_to_count (
                                     g_array_index (figures, SafeguardYearFigure, j).quarter)));
    }

  g_autoptr (GList) counts
      = g_list_sort (g_hash_table_get_keys (named), safeguard_compare_int_pointers);

  safeguard_json_set_name (builder, "missing_in_every_quarter");
  safeguard_json_begin_object (builder);
  for (const GList *count = counts; count != NULL; count = count->next)
    {
      SafeguardQuarter quarter = safeguard_quarter_from_count (GPOINTER_TO_INT (count->data));
      g_autofree char *name = safeguard_quarter_to_text (quarter);
      g_autoptr (GTree) missing = find_missing (indicators, quarter);

      safeguard_year_add_grouped (builder, name, missing);
    }
  safeguard_json_end_object (builder);
}

/* The requested indicators. There are none until a quarter has ended. (transfer container) */
static GPtrArray *
select_owed (const SafeguardYearAsked *asked, SafeguardQuarter *quarter)
{
  return safeguard_year_find_quarter (asked->records, asked->on, quarter)
             ? select_indicators (asked)
             : g_ptr_array_new ();
}

void
safeguard_year_write_missing_figures (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  SafeguardQuarter quarter;
  g_autofree char *name = safeguard_year_find_quarter (asked->records, asked->on, &quarter)
                              ? safeguard_quarter_to_text (quarter)
                              : NULL;
  g_autoptr (GPtrArray) indicators = select_owed (asked, &quarter);
  g_autoptr (GTree) missing = find_missing (indicators, quarter);

  safeguard_json_add_text (builder, "quarter", name);
  safeguard_year_add_grouped (builder, "missing_from", missing);
}

void
safeguard_year_write_figures (const SafeguardYearAsked *asked, SafeguardJson *builder)
{
  SafeguardQuarter quarter;
  g_autoptr (GPtrArray) indicators = select_owed (asked, &quarter);
  guint given = 0;

  for (guint i = 0; i < indicators->len; i++)
    given += safeguard_year_indicator_get_figure (indicators->pdata[i], quarter).state
             >= SAFEGUARD_FIGURE_TOO_SMALL;
  safeguard_json_set_name (builder, "figures");
  safeguard_json_begin_object (builder);
  safeguard_year_write_missing_figures (asked, builder);
  safeguard_json_add_integer (builder, "given", given);
  write_changes (indicators, quarter, LAST_QUARTER, builder);
  write_changes (indicators, quarter, LAST_YEAR, builder);
  write_every_quarter (asked, builder);
  safeguard_json_end_object (builder);
}

static gboolean
describe_missing (gpointer agency, gpointer refs, gpointer said)
{
  g_autofree char *some = safeguard_year_say_some (refs, 28);

  g_ptr_array_add (said, g_strdup_printf ("%s (%s)", (const char *)agency, some));

  return FALSE;
}

void
safeguard_year_report_figures (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  SafeguardQuarter quarter;
  g_autoptr (GPtrArray) indicators = select_owed (asked, &quarter);
  g_autoptr (GTree) missing = find_missing (indicators, quarter);
  g_autoptr (GPtrArray) said = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *name = safeguard_quarter_to_text (quarter);
  g_autofree char *before = g_strdup_printf ("Figures for %s are missing from", name);

  g_tree_foreach (missing, describe_missing, said);
  safeguard_year_report_some (lines, before, said);
  if (indicators->len > 0 && said->len == 0)
    g_ptr_array_add (lines, g_strdup_printf ("No figures are missing for %s.", name));
}
