/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The Word and HTML writers, and every document through the C API. */
#include <math.h>
#include <string.h>

#include "safeguard-paper-writers-private.h"
#include "safeguard-seal-private.h"
#include "safeguard-workbook-part-private.h"

typedef struct
{
  GString *text;     /* with "\n" for a line break and "|" after each paragraph */
  GString *elements; /* the names of all but the runs, in order */
  GArray *widths;    /* of int: the columns of every table */
} Body;

static void
body_clear (Body *self)
{
  g_string_free (self->text, TRUE);
  g_string_free (self->elements, TRUE);
  g_array_unref (self->widths);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Body, body_clear)

static void
on_start (GMarkupParseContext *context,
          const char *name,
          const char **keys,
          const char **values,
          gpointer data,
          GError **error)
{
  Body *self = data;

  if (g_str_equal (name, "w:br"))
    g_string_append_c (self->text, '\n');
  else if (!g_str_equal (name, "w:r") && !g_str_equal (name, "w:t"))
    g_string_append_printf (self->elements, "%s ", name);
  if (g_str_equal (name, "w:gridCol"))
    g_array_append_vals (self->widths, &(int){(int)g_ascii_strtoll (values[0], NULL, 10)}, 1);
}

static void
on_end (GMarkupParseContext *context, const char *name, gpointer data, GError **error)
{
  if (g_str_equal (name, "w:p"))
    g_string_append_c (((Body *)data)->text, '|');
}

static void
on_text (
    GMarkupParseContext *context, const char *text, gsize length, gpointer data, GError **error)
{
  g_string_append_len (((Body *)data)->text, text, (gssize)length);
}

static Body
read_part (GBytes *file, const char *name)
{
  static const GMarkupParser parser = {on_start, on_end, on_text, NULL, NULL};
  Body self = {g_string_new (NULL), g_string_new (NULL), g_array_new (FALSE, FALSE, sizeof (int))};
  g_autoptr (GMarkupParseContext) context = g_markup_parse_context_new (&parser, 0, &self, NULL);
  g_autoptr (GString) xml = g_string_new (NULL);
  g_autoptr (GError) error = NULL;
  zip_t *zip = safeguard_zip_open (file);
  zip_file_t *part = zip_fopen (zip, name, 0);
  char chunk[4096];

  for (zip_int64_t n; (n = zip_fread (part, chunk, sizeof chunk)) > 0;)
    g_string_append_len (xml, chunk, (gssize)n);
  zip_fclose (part);
  zip_discard (zip);
  g_assert_true (g_utf8_validate (xml->str, (gssize)xml->len, NULL));
  g_markup_parse_context_parse (context, xml->str, (gssize)xml->len, &error);
  g_assert_no_error (error);
  g_markup_parse_context_end_parse (context, &error);
  g_assert_no_error (error);

  return self;
}

static Body
read_body (GBytes *file)
{
  return read_part (file, "word/document.xml");
}

static Body
write_and_read (SafeguardPaper *paper)
{
  g_autoptr (GBytes) file = safeguard_paper_to_docx (paper, FALSE, NULL);

  g_assert_cmpint (safeguard_seal_verify (file), ==, SAFEGUARD_SEAL_ZIP);

  return read_body (file);
}

static guint
count (const char *text, const char *part)
{
  guint n = 0;

  for (const char *at = strstr (text, part); at != NULL; at = strstr (at + 1, part))
    n++;

  return n;
}

static char *
write_html (SafeguardPaper *paper)
{
  g_autoptr (GBytes) file = safeguard_paper_to_html (paper, FALSE);

  return g_strndup (g_bytes_get_data (file, NULL), g_bytes_get_size (file));
}

/* Puts @text in each of the 9 places that show text. */
static SafeguardPaper *
make_paper (const char *text)
{
  const SafeguardListingColumn columns[] = {{"a", text, SAFEGUARD_COLUMN_TEXT, FALSE}, {0}};
  SafeguardListing *table = safeguard_listing_new ("table", "Table", columns);
  SafeguardPaper *paper = safeguard_paper_new ();

  safeguard_listing_put_text (table, text);
  safeguard_paper_set_title (paper, text);
  safeguard_paper_add_heading (paper, 2, text);
  safeguard_paper_take_table (paper, table);
  safeguard_paper_add_paragraph (paper, text);
  safeguard_paper_add_field (paper, "Label", text);
  safeguard_paper_add_page_break (paper);
  safeguard_paper_add_notice (paper, text);
  safeguard_paper_add_bullet (paper, text);
  safeguard_paper_add_answer_box (paper, text, 2);

  return paper;
}

/* Whatever people type is shown, and adds no element other than a line break. */
static void
test_text_stays_text (void)
{
  static const char *const pieces[][2] = {
      {"</w:t>", "</w:t>"},
      {"<w:fldSimple w:instr='PAGE'/>", "<w:fldSimple w:instr='PAGE'/>"},
      {"<script>", "<script>"},
      {"&amp;", "&amp;"},
      {"]]>", "]]>"},
      {"\"", "\""},
      {"{name}", "{name}"},
      {"[gap]", "[gap]"},
      {"%s", "%s"},
      {"=1+1", "=1+1"},
      {"  ", "  "},
      {"é😀", "é😀"},
      {"a\nb", "a\nb"},
      {"a\r\nb", "a\nb"},
      {"a\rb", "a\nb"},
      {"\t", " "},
      {"\x01", "?"},
      {"\x1b", "?"},
      {"\xe2\x80\xae", ""},
      {"\xef\xbf\xbf", "\xef\xbf\xbd"},
      {"\xc3 ", "\xef\xbf\xbd "},
  };
  g_autoptr (GRand) random = g_rand_new_with_seed (48);
  g_autoptr (SafeguardPaper) plain = make_paper ("x");
  g_autofree char *plain_page = write_html (plain);
  g_auto (Body) expected = write_and_read (plain);

  for (guint round = 0; round < 100; round++)
    {
      g_autoptr (GString) typed = g_string_new ("(");
      g_autoptr (GString) shown = g_string_new ("(");

      for (int n = g_rand_int_range (random, 1, 12); n > 0; n--)
        {
          const char *const *piece = pieces[g_rand_int_range (random, 0, G_N_ELEMENTS (pieces))];

          g_string_append (typed, piece[0]);
          g_string_append (shown, piece[1]);
        }
      g_string_append (typed, ")");
      g_string_append (shown, ")|");

      g_autoptr (SafeguardPaper) paper = make_paper (typed->str);
      g_auto (Body) body = write_and_read (paper);
      g_autofree char *page = write_html (paper);

      g_assert_cmpuint (count (body.text->str, shown->str), ==, 9);
      g_assert_cmpstr (body.elements->str, ==, expected.elements->str);
      g_assert_true (g_utf8_validate (page, -1, NULL));
      g_assert_cmpuint (count (page, "<") - count (page, "<br>"), ==, count (plain_page, "<"));
    }
}

static void
test_prompts (void)
{
  g_autoptr (SafeguardPaper) paper
      = make_paper ("By " SAFEGUARD_PROMPT_START "date" SAFEGUARD_PROMPT_END ".");
  g_auto (Body) body = write_and_read (paper);
  g_autofree char *page = write_html (paper);

  g_assert_cmpuint (count (body.text->str, "By [date].|"), ==, 9);
  g_assert_cmpuint (count (body.elements->str, "w:highlight"), ==, 9);
  g_assert_cmpuint (count (page, "By <mark>[date]</mark>."), ==, 9);
}

/* An A4 page is 11906 twips wide, and each margin is 1134. */
static void
test_widths (void)
{
  for (guint n_columns = 2; n_columns <= 60; n_columns += 29)
    {
      g_autofree SafeguardListingColumn *columns = g_new0 (SafeguardListingColumn, n_columns + 1);
      g_autoptr (SafeguardPaper) paper = safeguard_paper_new ();
      int total = 0;

      for (guint i = 0; i < n_columns; i++)
        columns[i] = (SafeguardListingColumn){"id", "Head", SAFEGUARD_COLUMN_TEXT, FALSE};

      SafeguardListing *table = safeguard_listing_new ("table", "Table", columns);

      for (guint i = 0; i < n_columns; i++)
        safeguard_listing_put_text (table, i == 1 ? "A considerably longer description" : "Yes");
      safeguard_paper_take_table_with_total (paper, table);

      g_auto (Body) body = write_and_read (paper);

      for (guint i = 0; i < n_columns; i++)
        total += g_array_index (body.widths, int, i);
      g_assert_cmpint (total, <=, 11906 - 2 * 1134);
      g_assert_cmpint (total, >=, 11906 - 2 * 1134 - (int)n_columns);
      g_assert_cmpint (g_array_index (body.widths, int, 1), >, g_array_index (body.widths, int, 0));
    }
}

static SafeguardAreaRecord *
load_sample (const char *name)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "samples", name, NULL);
  g_autoptr (GDateTime) now = g_date_time_new_utc (2027, 3, 1, 12, 0, 0);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

  g_auto (GStrv) parts = g_regex_split_simple ("\"area\": *\"([a-z-]+)\"", text, 0, 0);
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full (parts[1], catalogue, now, &error);
  SafeguardAreaRecord *record = safeguard_area_load (area, text, NULL, &error);

  g_assert_no_error (error);

  return record;
}

static void
check_documents (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);
  GListModel *documents = safeguard_result_get_documents (result);

  g_assert_true (safeguard_result_get_documents (result) == documents);
  for (guint i = 0; i < g_list_model_get_n_items (documents); i++)
    {
      g_autoptr (SafeguardDocumentInfo) info = g_list_model_get_item (documents, i);
      const char *name = safeguard_document_info_get_name (info);
      const char *to_name = safeguard_document_info_get_to_name (info);
      g_autoptr (GError) error = NULL;
      g_autoptr (GBytes) file = safeguard_area_record_document (
          record, name, NULL, safeguard_document_info_get_to (info), NULL, &error);

      g_assert_no_error (error);
      g_assert_cmpint (safeguard_seal_verify (file), ==,
                       safeguard_document_info_is_confidential (info) ? SAFEGUARD_SEAL_ZIP
                                                                      : SAFEGUARD_SEAL_PUBLIC_ZIP);

      g_auto (Body) body = read_body (file);
      g_autoptr (GBytes) by_name
          = safeguard_area_record_document (record, name, "docx", to_name, NULL, &error);

      g_assert_no_error (error);
      g_assert_true (g_bytes_equal (file, by_name));
      g_assert_cmpstr (safeguard_document_info_get_title (info), !=, NULL);
      /* A prompt that was cut or copied as UTF-8 would leave this character. */
      g_assert_null (strstr (body.text->str, "\xef\xbf\xbd"));
    }
}

/* Each sample, and an empty record of its kind, gives every document that it offers. */
static void
test_samples (void)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "samples", NULL);
  g_autoptr (GDir) folder = g_dir_open (path, 0, NULL);

  for (const char *name; (name = g_dir_read_name (folder)) != NULL;)
    {
      g_autoptr (SafeguardAreaRecord) record = load_sample (name);
      g_autoptr (SafeguardAreaRecord) empty
          = safeguard_area_create (safeguard_area_record_get_area (record),
                                   safeguard_area_record_get_kind (record), "r-1", NULL);

      g_test_message ("%s", name);
      check_documents (record);
      check_documents (empty);
    }
}

static void
test_errors (void)
{
  static const struct
  {
    const char *name, *format, *to;
    SafeguardError code;
  } cases[] = {
      {"minute", NULL, NULL, SAFEGUARD_ERROR_WRONG_VALUE},
      {"minutes", "pdf", NULL, SAFEGUARD_ERROR_WRONG_VALUE},
      {"minutes", NULL, "police", SAFEGUARD_ERROR_WRONG_VALUE},
  };
  g_autoptr (SafeguardAreaRecord) record = load_sample ("minutes.json");

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (safeguard_area_record_document (record, cases[i].name, cases[i].format,
                                                     cases[i].to, NULL, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
    }
}

static SafeguardPaper *
make_report (void)
{
  static const char *const years[] = {"2022/23", "2023/24", "2024/25", "<A & B>", NULL};
  static const SafeguardColumnType formats[]
      = {SAFEGUARD_COLUMN_PENCE, SAFEGUARD_COLUMN_PERCENT, SAFEGUARD_COLUMN_COUNT};
  const SafeguardListingColumn columns[] = {{"a", "Agency", SAFEGUARD_COLUMN_TEXT, FALSE}, {0}};
  SafeguardListing *table = safeguard_listing_new ("table", "Table", columns);
  SafeguardPaper *paper = safeguard_paper_new ();
  SafeguardChart *empty = safeguard_chart_new ("Empty", NULL, SAFEGUARD_COLUMN_COUNT, years);

  safeguard_paper_set_title (paper, "Report");
  safeguard_paper_set_footer (paper, "Report", "Page", "of");
  safeguard_paper_set_cover (paper, "2024/25\nDraft");
  safeguard_paper_add_contents (paper, "Contents", 1);
  safeguard_paper_add_heading (paper, 1, "First");
  safeguard_paper_add_numbered_title (paper, "One");
  safeguard_paper_add_numbered (paper, 2, "One point one\nLead: Police");
  safeguard_listing_put_text (table, "Police");
  safeguard_paper_take_captioned_table (paper, "No rows",
                                        safeguard_listing_new ("none", "None", columns), FALSE);
  safeguard_paper_take_captioned_table (paper, "Agencies", table, FALSE);
  safeguard_paper_add_numbered (paper, 1, "Two");
  safeguard_paper_add_heading (paper, 2, "Inner");
  safeguard_paper_add_numbered (paper, 1, "One again");
  safeguard_paper_add_heading (paper, 1, "Second");
  safeguard_chart_add_series (empty, "None", (const double[]){NAN, NAN, NAN, NAN});
  safeguard_paper_take_chart (paper, empty);
  for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
    {
      SafeguardChart *chart = safeguard_chart_new ("Title", "\"Alt\"", formats[i], years);

      safeguard_chart_add_series (chart, "Here", (const double[]){50, NAN, 0, 75});
      safeguard_chart_add_series (chart, "England", (const double[]){20, 30, -10, 60});
      safeguard_paper_take_chart (paper, chart);
    }

  return paper;
}

/* A missing value has no point, and 0 has one. Word's units are pounds and fractions. */
static void
test_charts (void)
{
  static const char *const values[] = {"0.500.75", "0.500.75", "50075"};
  g_autoptr (SafeguardPaper) paper = make_report ();
  g_autoptr (GBytes) file = safeguard_paper_to_docx (paper, FALSE, NULL);
  g_auto (Body) body = read_body (file);
  g_autofree char *html = write_html (paper);

  g_assert_cmpuint (count (body.elements->str, "c:chart "), ==, 3);
  for (guint i = 0; i < 3; i++)
    {
      g_autofree char *name = g_strdup_printf ("word/charts/chart%u.xml", i + 1);
      g_autofree char *cache = g_strconcat ("$B$5General", values[i], "Sheet1!$C$1", (char *)NULL);
      g_auto (Body) chart = read_part (file, name);

      g_assert_nonnull (strstr (chart.text->str, cache));
      g_assert_cmpuint (count (chart.text->str, "<A & B>"), ==, 2);
      g_assert_cmpuint (count (chart.elements->str, "c:pt "), ==, 2 * (1 + 4) + 3 + 4);
    }
  g_assert_cmpuint (count (html, "<figure"), ==, 3);
  g_assert_cmpuint (count (html, ">Not shown<"), ==, 3);
  g_assert_cmpuint (count (html, "<rect"), ==, 3 * (3 + 4));
  g_assert_null (strstr (html, "<A & B>"));
}

static void
test_report_structure (void)
{
  g_autoptr (SafeguardPaper) paper = make_report ();
  g_auto (Body) body = write_and_read (paper);
  g_autofree char *html = write_html (paper);

  g_assert_true (g_str_has_prefix (body.text->str, "Report|2024/25\nDraft|Contents|"));
  g_assert_nonnull (strstr (body.text->str, "First|Second|First|One|"));
  g_assert_nonnull (strstr (body.text->str, "|Table 1: Agencies|"));
  g_assert_cmpuint (count (body.elements->str, "w:hyperlink "), ==, 2);
  g_assert_cmpuint (count (body.elements->str, "w:fldChar "), ==, 3);
  g_assert_cmpuint (count (body.elements->str, "w:numPr "), ==, 4);
  g_assert_cmpuint (count (body.elements->str, "w:titlePg "), ==, 1);
  g_assert_cmpuint (count (html, "<ol start=\"1\""), ==, 2);
  g_assert_cmpuint (count (html, "<ol start=\"2\""), ==, 1);
  g_assert_cmpuint (count (html, "href=\"#section-1\""), ==, count (html, "id=\"section-1\""));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/documents/text-stays-text", test_text_stays_text);
  g_test_add_func ("/documents/prompts", test_prompts);
  g_test_add_func ("/documents/widths", test_widths);
  g_test_add_func ("/documents/charts", test_charts);
  g_test_add_func ("/documents/report-structure", test_report_structure);
  g_test_add_func ("/documents/samples", test_samples);
  g_test_add_func ("/documents/errors", test_errors);

  return g_test_run ();
}
