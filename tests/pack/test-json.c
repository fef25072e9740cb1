/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-node-private.h"

#include <string.h>

#include "safeguard-json-private.h"

/* JSON is read as RFC 8259 has it, with the place of each value; the encodings that files come in.
 */

static SafeguardDocument *
read_text (const char *text)
{
  g_autoptr (GError) error = NULL;
  SafeguardDocument *document = safeguard_document_read ("r.json", text, strlen (text), &error);

  g_assert_no_error (error);

  return document;
}

/* All that the grammar allows, though YAML does not. */
static void
test_what_yaml_forbids (void)
{
  g_autofree char *long_key = g_strnfill (5000, 'k');
  g_autofree char *text = g_strdup_printf ("\t{\"%s\"\n\t:\r\n\t1,\t\"a\":\"\x7f\xc2\x80\xc2\x9f"
                                           "\xe2\x80\xa8 #x: y\"\t}\n\t",
                                           long_key);
  g_autoptr (SafeguardDocument) document = read_text (text);
  const SafeguardNode *root = safeguard_document_get_root (document);

  g_assert_cmpstr (safeguard_node_get (root, long_key)->text, ==, "1");
  g_assert_cmpuint (safeguard_node_get (root, long_key)->line, ==, 3);
  g_assert_cmpuint (safeguard_node_get (root, long_key)->column, ==, 2);
  g_assert_cmpstr (safeguard_node_get (root, "a")->text, ==,
                   "\x7f\xc2\x80\xc2\x9f\xe2\x80\xa8 #x: y");
}

static void
test_escapes (void)
{
  g_autoptr (SafeguardDocument) document
      = read_text ("[\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u001F\\u007f\\u00e9\\ud83d\\ude00\\\\ud83d\"]");

  g_assert_cmpstr (safeguard_document_get_root (document)->first->text, ==,
                   "\"\\/\b\f\n\r\t\x1f\x7f\u00e9\U0001F600\\ud83d");
}

/* An id of 64 bits and more, a fraction and an exponent are what somebody wrote. */
static void
test_numbers_stay_as_written (void)
{
  static const char *const numbers[]
      = {"9007199254740993", "18446744073709551617", "-0", "1.10", "1E+2", "0.5e-7", NULL};
  g_autofree char *list = g_strjoinv (", ", (char **)numbers);
  g_autofree char *text = g_strdup_printf ("[%s]", list);
  g_autoptr (SafeguardDocument) document = read_text (text);
  guint i = 0;

  SAFEGUARD_NODE_FOREACH (child, safeguard_document_get_root (document))
    {
      g_assert_cmpstr (child->text, ==, numbers[i++]);
      g_assert_false (child->quoted);
    }
  g_assert_cmpuint (i, ==, 6);
}

/* Wherever in one line its only letter of two bytes stands, up to the last few. */
static void
test_places_in_a_line (void)
{
  for (guint n = 0; n < 20; n++)
    {
      g_autofree char *text = g_strdup_printf ("[\"%*s\xc3\xa9\",1]", (int)n, "");
      g_autoptr (SafeguardDocument) document = read_text (text);

      g_assert_cmpuint (safeguard_document_get_root (document)->first->next->column, ==, n + 6);
    }
}

/* Columns count characters; a line ends with any of the three marks. */
static void
test_places (void)
{
  g_autoptr (SafeguardDocument) document = read_text (
      "\xef\xbb\xbf{\"\u00e9\": \"\\ud83d\\ude00\", \"b\":\r\n [1,\r 2,\n{\"c\":null}]}");
  const SafeguardNode *root = safeguard_document_get_root (document);
  const SafeguardNode *b = safeguard_node_get (root, "b");
  static const guint places[][2] = {{2, 3}, {3, 2}, {4, 1}};
  guint i = 0;

  g_assert_cmpuint (root->column, ==, 1);
  g_assert_cmpuint (root->first->column, ==, 7);
  g_assert_cmpuint (b->key_line, ==, 1);
  g_assert_cmpuint (b->key_column, ==, 23);
  g_assert_cmpuint (b->column, ==, 2);
  SAFEGUARD_NODE_FOREACH (child, b)
    {
      g_assert_cmpuint (child->line, ==, places[i][0]);
      g_assert_cmpuint (child->column, ==, places[i++][1]);
    }
  g_assert_cmpuint (i, ==, 3);
}

/* What is nearly JSON is YAML, as it always was. */
static void
test_nearly_json (void)
{
  static const char *const texts[] = {
      "{present: [danger]}",
      "{\"present\": [\"danger\",],}",
      "{\"present\": # why\n [\"danger\"]}",
      "{'present': ['danger']}",
      "{\"present\": [\"dan\\\n  ger\"]}",
      "{\"present\": [danger], \"x\": 007, \"y\": .5, \"z\": +1}",
      "# why\n{\"present\": [\"danger\"]}",
      "{\"present\": [\"danger\"], \"x\": \"\\ud83d\\ude00\", }",
      "{\"present\": [\"\\x64anger\"]}",
  };

  for (gsize i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_test_message ("%s", texts[i]);
      g_autoptr (SafeguardDocument) document = read_text (texts[i]);
      const SafeguardNode *root = safeguard_document_get_root (document);

      g_assert_cmpstr (safeguard_node_get (root, "present")->first->text, ==, "danger");
    }
}

typedef struct
{
  const char *text;
  guint line;
  guint column;
  const char *message;
} Malformed;

/* The error is of what the text was meant to be, at the place that is mended. */
static void
test_malformed (void)
{
  static const Malformed rows[] = {
      {"{\"present\": [\"danger\"", 1, 13, "no closing ']'"},
      {"{\"a\": 1,\n \"b\": \"danger}", 2, 7, "no closing quotation mark"},
      {"{\"a\": 1\n \"b\": 2}", 2, 2, "a comma"},
      {"{\"a\": \"x\\ude00\"}", 1, 11, "half of a surrogate pair"},
      {"{\"a\": \"\\ud83d\\u0041\"}", 1, 10, "half of a surrogate pair"},
      {"{\"a\": \"\\q\"}", 1, 9, "a backslash"},
      {"{a: [danger, {b: ]}", 1, 18, "a value is missing"},
      {"a: 1\nb\nc: 2\n", 3, 1, "a colon is missing"},
      {"a: b: c\n", 1, 5, "unexpected colon"},
      {"a: @home\n", 1, 4, "starts with this character"},
      {"a: *\n", 1, 5, "starts with *"},
      {"a:\n\tb: 1\n", 2, 1, "a tab"},
      {"```json\n{}\n```\n", 1, 1, "Markdown"},
      {"// why\n{\"a\": 1}\n", 2, 5, "start with #"},
      {"a:\xc2\xa0x\nb: 1\n", 2, 2, "non-breaking space"},
  };

  for (gsize i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardDocument) document
          = safeguard_document_read ("r.json", rows[i].text, strlen (rows[i].text), &error);
      SafeguardIssue *issue = safeguard_error_peek_issue (error);

      g_assert_null (document);
      g_test_message ("%s", error->message);
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MALFORMED_TEXT);
      g_assert_cmpuint (safeguard_issue_get_line (issue), ==, rows[i].line);
      g_assert_cmpuint (safeguard_issue_get_column (issue), ==, rows[i].column);
      g_assert_nonnull (strstr (error->message, rows[i].message));
    }
}

/* --- encodings */

#define AREA "{\"area\": \"Ynys M\u00f4n\", \"note\": \"the child\u2019s aunt \u2013 \u00a35\"}"

static void
test_encodings (void)
{
  static const struct
  {
    const char *encoding;
    const char *mark;
  } rows[] = {{"UTF-8", "\xef\xbb\xbf"}, {"UTF-16LE", "\xff\xfe"}, {"UTF-16BE", "\xfe\xff"},
              {"UTF-16LE", ""},          {"UTF-16BE", ""},         {"WINDOWS-1252", ""}};

  for (gsize i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      gsize length = 0;
      g_autofree char *bytes = g_convert (AREA, -1, rows[i].encoding, "UTF-8", NULL, &length, NULL);
      g_autoptr (GByteArray) file = g_byte_array_new ();
      g_autoptr (GError) error = NULL;

      g_byte_array_append (file, (const guint8 *)rows[i].mark, (guint)strlen (rows[i].mark));
      g_byte_array_append (file, (const guint8 *)bytes, (guint)length);
      g_autoptr (SafeguardDocument) document
          = safeguard_document_read ("r.json", (const char *)file->data, file->len, &error);
      g_assert_no_error (error);
      const SafeguardNode *area
          = safeguard_node_get (safeguard_document_get_root (document), "area");
      g_assert_cmpstr (area->text, ==, "Ynys M\u00f4n");
      g_assert_cmpuint (area->column, ==, 10);
    }
}

/* --- nothing */

static void
test_nothing_is_left_out (void)
{
  const char *text = "a:\nb: ~\nc: null\nd: NULL\ne: 'null'\nf: [x, {g: null}]\n";
  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record ("r.yaml", text, strlen (text), NULL);
  const SafeguardNode *root = safeguard_document_get_root (document);
  const SafeguardNode *f = safeguard_node_get (root, "f");
  g_autofree char *path = safeguard_node_get_path (safeguard_node_get_nth (f, 1));

  g_assert_cmpuint (root->n_children, ==, 2);
  g_assert_cmpstr (safeguard_node_get (root, "e")->text, ==, "null");
  g_assert_cmpuint (f->n_children, ==, 2);
  g_assert_cmpuint (safeguard_node_get_nth (f, 1)->n_children, ==, 0);
  g_assert_cmpstr (path, ==, "f[1]");
}

/* --- what is written */

/* Whatever a caller in C gave: half a surrogate pair and half a character are no UTF-8. */
static void
test_written_json_is_valid (void)
{
  static const char *const texts[][2] = {{"\x1f\x01\x7f\n\t\"\\", "\x1f\x01\x7f\n\t\"\\"},
                                         {"\xc2\x85\xe2\x80\xa8", "\xc2\x85\xe2\x80\xa8"},
                                         {"a\xff", "a\xef\xbf\xbd"},
                                         {"caf\xc3", "caf\xef\xbf\xbd"}};

  for (gsize i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (SafeguardJson) builder = safeguard_json_new ();

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "a", texts[i][0]);
      safeguard_json_end_object (builder);
      g_autofree char *written = safeguard_json_to_text (builder);
      g_assert_true (g_utf8_validate (written, -1, NULL));
      g_autoptr (SafeguardDocument) document = read_text (written);
      g_assert_cmpstr (safeguard_document_get_root (document)->first->text, ==, texts[i][1]);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/json/what-yaml-forbids", test_what_yaml_forbids);
  g_test_add_func ("/json/escapes", test_escapes);
  g_test_add_func ("/json/numbers-stay-as-written", test_numbers_stay_as_written);
  g_test_add_func ("/json/places", test_places);
  g_test_add_func ("/json/places-in-a-line", test_places_in_a_line);
  g_test_add_func ("/json/nearly-json", test_nearly_json);
  g_test_add_func ("/json/malformed", test_malformed);
  g_test_add_func ("/json/encodings", test_encodings);
  g_test_add_func ("/json/nothing-is-left-out", test_nothing_is_left_out);

  g_test_add_func ("/json/written-json-is-valid", test_written_json_is_valid);

  return g_test_run ();
}
