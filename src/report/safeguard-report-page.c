/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <math.h>
#include <string.h>

#include "safeguard-ledger-private.h"
#include "safeguard-markup-writer-private.h"
#include "safeguard-printed-page-private.h"
#include "safeguard-report-public-private.h"
#include "safeguard-texts-private.h"
#include "safeguard-year-subjects-private.h"

/* The report as the public reads it. Every number on it comes from the public tables. */

#define MOST_BARS 24
#define BAR_LENGTH 480 /* of 600 */
#define BAR_STEP 38
#define MOST_PAIRS 14
#define PAIR_LENGTH 440
#define PAIR_STEP 56
#define LONGEST_LABEL 70

/* The column that a table's picture shows: the first of these ids that it has. */
static const char *const drawn[] = {"percent", "paid", "spent", "came", "done", NULL};

static int
find_drawn_column (const SafeguardListing *listing)
{
  for (const char *const *id = drawn; *id != NULL; id++)
    for (guint i = 1; i < listing->columns->len; i++)
      if (g_str_equal (g_array_index (listing->columns, SafeguardListingColumn, i).id, *id))
        return (int)i;

  return -1;
}

static void
begin_chart (GString *page, const char *title, guint height)
{
  g_string_append (page,
                   "<figure style=\"margin:1.2em 0\">\n<figcaption style=\"margin-bottom:.5em\">");
  safeguard_markup_add_element (page, "strong", title);
  g_string_append (page, "</figcaption>\n");
  g_string_append_printf (page,
                          "<svg role=\"img\" width=\"600\" viewBox=\"0 0 600 %u\" font-size=\"13\" "
                          "aria-label=\"Bar chart of the table above. ",
                          height);
  safeguard_markup_add_text (page, title);
  g_string_append (page, "\">\n");
}

static void
add_label (GString *page, const SafeguardListing *listing, guint row, guint top)
{
  g_autofree char *label = safeguard_listing_say_cell (listing, row, 0);
  g_autofree char *short_label
      = g_utf8_substring (label, 0, MIN (g_utf8_strlen (label, -1), LONGEST_LABEL));

  g_string_append_printf (page, "<text y=\"%u\">", top + 13);
  safeguard_markup_add_text (page, short_label);
  g_string_append_printf (page, "%s</text>", strlen (short_label) < strlen (label) ? "…" : "");
}

static void
add_bar (GString *page, const SafeguardListing *listing, guint row, guint column, double largest)
{
  const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, column);
  g_autofree char *said = safeguard_listing_say_cell (listing, row, column);
  long length = cell->has_number ? lround (MAX (cell->number, 0) / largest * BAR_LENGTH) : 0;
  guint top = row * BAR_STEP;

  add_label (page, listing, row, top);
  g_string_append_printf (page,
                          "<rect y=\"%u\" width=\"%ld\" height=\"14\" fill=\"#1d70b8\"/>"
                          "<text x=\"%ld\" y=\"%u\">",
                          top + 18, length, length + 6, top + 30);
  safeguard_markup_add_text (page, said);
  g_string_append (page, "</text>\n");
}

static void
add_chart (GString *page, const SafeguardListing *listing, gboolean ends_in_total)
{
  int column = find_drawn_column (listing);
  guint n = safeguard_listing_get_n_rows (listing);
  double largest = 0;

  n -= ends_in_total && n > 0 ? 1 : 0;
  if (column < 0 || n < 2 || n > MOST_BARS)
    return;
  for (guint row = 0; row < n; row++)
    largest = MAX (largest, safeguard_listing_get_cell (listing, row, column)->number);
  if (largest <= 0)
    return;

  const SafeguardListingColumn *shown
      = &g_array_index (listing->columns, SafeguardListingColumn, column);
  g_autofree char *title = g_strdup_printf ("%s: %s", listing->title, shown->heading);

  begin_chart (page, title, n * BAR_STEP);
  for (guint row = 0; row < n; row++)
    add_bar (page, listing, row, column,
             shown->type == SAFEGUARD_COLUMN_PERCENT ? MAX (largest, 100) : largest);
  g_string_append (page, "</svg>\n</figure>\n");
}

/* Last year's bar above this year's, on the scale of the longer. */
static void
add_pair (GString *page, const SafeguardListing *listing, guint row, guint top)
{
  double largest = MAX (safeguard_listing_get_cell (listing, row, 1)->number,
                        safeguard_listing_get_cell (listing, row, 2)->number);

  add_label (page, listing, row, top);
  for (guint i = 1; i <= 2; i++)
    {
      double number = safeguard_listing_get_cell (listing, row, i)->number;
      long length = number > 0 ? lround (number / largest * PAIR_LENGTH) : 0;
      g_autofree char *said = safeguard_listing_say_cell (listing, row, i);

      g_string_append_printf (page,
                              "<rect y=\"%u\" width=\"%ld\" height=\"13\" fill=\"%s\"/>"
                              "<text x=\"%ld\" y=\"%u\">",
                              top + 3 + 15 * i, length, i == 1 ? "#8a9196" : "#1d70b8", length + 6,
                              top + 14 + 15 * i);
      safeguard_markup_add_text (
          page, g_array_index (listing->columns, SafeguardListingColumn, i).heading);
      g_string_append (page, ": ");
      safeguard_markup_add_text (page, said);
      g_string_append (page, "</text>\n");
    }
}

/* Of the rows that show both years; so many to a picture as fit on a sheet of paper. */
static void
add_years_chart (GString *page, const SafeguardListing *listing)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree char *title
      = g_strconcat (listing->title, " (each pair of bars has its own scale)", NULL);

  for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
    if (safeguard_listing_get_cell (listing, row, 1)->has_number
        && safeguard_listing_get_cell (listing, row, 2)->has_number)
      g_array_append_val (rows, row);
  for (guint first = 0; first < rows->len; first += MOST_PAIRS)
    {
      guint n = MIN (rows->len - first, MOST_PAIRS);

      begin_chart (page, title, n * PAIR_STEP);
      for (guint i = 0; i < n; i++)
        add_pair (page, listing, g_array_index (rows, guint, first + i), i * PAIR_STEP);
      g_string_append (page, "</svg>\n</figure>\n");
    }
}

/* An empty line ends a paragraph; other lines stay lines. */
static void
add_written (GString *page, const char *written, const SafeguardIncidentNames *incidents)
{
  g_autofree char *text = safeguard_incident_names_remove (incidents, written);
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  gboolean is_open = FALSE;

  for (char **line = lines; *line != NULL; line++)
    {
      gboolean is_empty = g_strstrip (*line)[0] == '\0';

      if (!is_empty)
        g_string_append (page, is_open ? "<br>\n" : "<p>");
      else if (is_open)
        g_string_append (page, "</p>\n");
      safeguard_markup_add_text (page, *line);
      is_open = !is_empty;
    }
  if (is_open)
    g_string_append (page, "</p>\n");
}

static gboolean
is_shown (const SafeguardReportSection *section)
{
  for (guint i = 0; section->tables != NULL && i < section->tables->len; i++)
    if (!g_array_index (section->tables, SafeguardReportTable, i).is_internal)
      return TRUE;

  return section->written != NULL || section->missing != NULL || section->asked_by != NULL;
}

#define OTHER_AGENCY "another agency"

/* (transfer full) */
static char *
say_owing (const SafeguardYearlyReport *self, const GPtrArray *agencies)
{
  GString *said = g_string_new (NULL);
  gboolean has_others = FALSE;

  for (guint i = 0; i < agencies->len; i++)
    {
      const char *name
          = safeguard_report_decide_label (self, SAFEGUARD_LABEL_AGENCY, agencies->pdata[i]).text;

      has_others |= name == NULL;
      if (name != NULL)
        g_string_append_printf (said, "%s%s", said->len > 0 ? "; " : "", name);
    }
  if (has_others)
    g_string_append_printf (said, "%s" OTHER_AGENCY, said->len > 0 ? "; " : "");

  return g_string_free (said, FALSE);
}

/* Copies of the sections, in which every name of an agency may be published. They borrow from @self
 * and @texts. (transfer container) */
static GArray *
copy_sections (const SafeguardYearlyReport *self, GStringChunk *texts)
{
  GArray *copies = g_array_new (FALSE, FALSE, sizeof (SafeguardReportSection));

  for (guint i = 0; i < self->sections->len; i++)
    {
      SafeguardReportSection copy = g_array_index (self->sections, SafeguardReportSection, i);
      const char *name
          = safeguard_report_decide_label (self, SAFEGUARD_LABEL_AGENCY, copy.agency).text;

      if (name != copy.agency)
        {
          copy.id = safeguard_texts_print (texts, "part-%u", i + 1);
          copy.owed_by = name != NULL ? name : OTHER_AGENCY;
          copy.title = safeguard_texts_print (texts, "From %s", copy.owed_by);
          copy.missing = copy.missing != NULL ? "the text of this section" : NULL;
        }
      if (copy.owing != NULL)
        {
          g_autofree char *said = say_owing (self, copy.owing);

          copy.owed_by = g_string_chunk_insert (texts, said);
        }
      g_array_append_val (copies, copy);
    }

  return copies;
}

static void
add_contents (GString *page, const GArray *sections)
{
  g_string_append (page,
                   "<nav class=\"table\" "
                   "aria-label=\"Contents\">\n<table>\n<caption>Contents</caption>\n<thead><tr><th "
                   "scope=\"col\">Section</th><th scope=\"col\">Status</th><th "
                   "scope=\"col\">Required by</th></tr></thead>\n<tbody>\n");
  for (guint i = 0; i < sections->len; i++)
    {
      const SafeguardReportSection *section = &g_array_index (sections, SafeguardReportSection, i);

      if (!is_shown (section))
        continue;
      g_string_append (page, "<tr><th scope=\"row\"><a href=\"#");
      safeguard_markup_add_text (page, section->id);
      g_string_append (page, "\">");
      safeguard_markup_add_text (page, section->title);
      g_string_append_printf (page, "</a></th><td>%s</td><td>",
                              section->missing != NULL ? "<strong>missing</strong>" : "complete");
      safeguard_markup_add_text (page, section->asked_by);
      g_string_append (page, "</td></tr>\n");
    }
  g_string_append (page, "</tbody>\n</table>\n</nav>\n");
}

static gboolean
has_suppressed (const SafeguardListing *listing)
{
  for (guint i = 0; i < listing->cells->len; i++)
    if (g_strcmp0 (g_array_index (listing->cells, SafeguardListingCell, i).text,
                   SAFEGUARD_REPORT_SUPPRESSED)
        == 0)
      return TRUE;

  return FALSE;
}

static gboolean
lacks_number (const SafeguardListing *listing, guint n_rows)
{
  for (guint i = 0; i < n_rows * listing->columns->len; i++)
    {
      const SafeguardListingCell *cell = &g_array_index (listing->cells, SafeguardListingCell, i);
      SafeguardColumnType type
          = g_array_index (listing->columns, SafeguardListingColumn, i % listing->columns->len)
                .type;

      if (type != SAFEGUARD_COLUMN_TEXT && type != SAFEGUARD_COLUMN_DAY && !cell->has_number
          && cell->text == NULL)
        return TRUE;
    }

  return FALSE;
}

/* On paper it stays together with its notes. */
static void
add_table (GString *page, const SafeguardListing *listing, gboolean ends_in_total)
{
  guint n_rows = safeguard_listing_get_n_rows (listing);

  if (n_rows == 0)
    return;
  g_string_append (page, "<div style=\"break-inside:avoid\">\n");
  safeguard_printed_page_add_listing (page, listing);
  if (has_suppressed (listing))
    safeguard_markup_add_element (
        page, "p",
        SAFEGUARD_REPORT_SUPPRESSED
        " Numbers from 1 to 5 are not shown, nor is any figure that would reveal them.");
  if (lacks_number (listing, n_rows - ends_in_total))
    safeguard_markup_add_element (
        page, "p",
        ends_in_total ? "A blank cell means that no figure was recorded. It does not mean zero, "
                        "and it is not included in the total."
                      : "A blank cell means that no figure was recorded. It does not mean zero.");
  g_string_append (page, "</div>\n");
  if (listing->columns->len == 3
      && g_str_equal (g_array_index (listing->columns, SafeguardListingColumn, 2).id, "this_year"))
    add_years_chart (page, listing);
  else
    add_chart (page, listing, ends_in_total);
}

/* The CSV files keep their first headings, by which an earlier draft's files are recognised, and
 * "Not said" is also a name in the JSON. The page has clearer words for them. */
static void
reword_for_page (SafeguardListing *listing)
{
  static const char *const headings[][2]
      = {{"source", "Source"}, {"purpose", "Purpose"}, {"what", "Measure"}};
  SafeguardListingColumn *first = &g_array_index (listing->columns, SafeguardListingColumn, 0);

  for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
    if (g_str_equal (first->id, headings[i][0]))
      first->heading = headings[i][1];
  for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
    if (g_strcmp0 (safeguard_listing_get_cell (listing, row, 0)->text, SAFEGUARD_YEAR_NOT_SAID)
        == 0)
      safeguard_listing_get_cell (listing, row, 0)->text = "Not recorded";
}

/* @next: the place in @listings of its first public table, and then of the next section's. */
static void
add_section (GString *page,
             const SafeguardReportSection *section,
             const GPtrArray *listings,
             guint *next,
             const SafeguardIncidentNames *incidents)
{
  g_string_append (page, "<h2 style=\"font-size:1.45em;border-top:1px solid #333;"
                         "padding-top:.5em\" id=\"");
  safeguard_markup_add_text (page, section->id);
  g_string_append (page, "\">");
  safeguard_markup_add_text (page, section->title);
  g_string_append (page, "</h2>\n");
  if (section->missing != NULL)
    {
      g_string_append (page, "<p><strong>Missing:</strong> ");
      safeguard_markup_add_text (page, section->missing);
      if (section->owed_by != NULL)
        g_string_append (page, "<br>\n<strong>To be provided by:</strong> ");
      safeguard_markup_add_text (page, section->owed_by);
      g_string_append (page, "</p>\n");
    }
  if (section->written != NULL)
    add_written (page, section->written, incidents);
  for (guint i = 0; section->tables != NULL && i < section->tables->len; i++)
    {
      const SafeguardReportTable *table = &g_array_index (section->tables, SafeguardReportTable, i);

      if (table->is_internal)
        continue;

      SafeguardListing *listing = g_ptr_array_index (listings, (*next)++);

      reword_for_page (listing);
      add_table (page, listing, table->ends_in_total);
      if (safeguard_report_omits_private_rows (listing)
          && safeguard_listing_get_n_rows (listing) < safeguard_listing_get_n_rows (table->listing))
        {
          g_autofree char *note = g_strdup_printf (
              "%s: entries that have not been approved for publication are not shown.",
              listing->title);

          safeguard_markup_add_element (page, "p", note);
        }
    }
}

char *
safeguard_report_write_page (const SafeguardYearlyReport *self)
{
  g_autoptr (GPtrArray) listings = safeguard_report_list_public (self);
  const char *name
      = safeguard_report_decide_label (self, SAFEGUARD_LABEL_GROUP,
                                       self->records != NULL ? self->records->partnership : NULL)
            .text;
  g_autofree char *title
      = g_strdup_printf ("%s%s %u-%02u", name != NULL ? name : "",
                         name != NULL ? ": yearly (annual) report" : "Yearly (annual) report",
                         self->year, (self->year + 1) % 100);
  GString *page = safeguard_printed_page_begin (title);
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  g_autoptr (GArray) sections = copy_sections (self, texts);
  guint next = 0;

  g_string_append_printf (page, "<p>1 April %u to 31 March %u</p>\n", self->year, self->year + 1);
  if (self->today <= safeguard_financial_year_end ((gint)self->year))
    g_string_append (page, "<p><strong>" SAFEGUARD_REPORT_NOT_ENDED "</strong></p>\n");
  add_contents (page, sections);
  for (guint i = 0; i < sections->len; i++)
    if (is_shown (&g_array_index (sections, SafeguardReportSection, i)))
      add_section (page, &g_array_index (sections, SafeguardReportSection, i), listings, &next,
                   self->incident_names);

  return safeguard_printed_page_end (page, TRUE, NULL);
}
