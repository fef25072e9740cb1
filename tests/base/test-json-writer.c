/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-issue-private.h"
#include "safeguard-json-large-private.h"

#include <json-glib/json-glib.h>
#include <string.h>

/* What is written is JSON, and says what was said: read back by another library. */

static void
write_sample (SafeguardJson *json)
{
  const char *const texts[] = {"a", "\"[{", NULL};

  safeguard_json_begin_object (json);
  safeguard_json_add_integer (json, "least", G_MININT64);
  safeguard_json_set_name (json, "half");
  safeguard_json_put_number (json, 2.5);
  safeguard_json_begin_list (json, "none");
  safeguard_json_end_array (json);
  safeguard_json_add_texts (json, "texts", texts);
  safeguard_json_set_name (json, "one");
  safeguard_json_begin_object (json);
  safeguard_json_end_object (json);
  safeguard_json_end_object (json);
  /* The outermost takes more. */
  safeguard_json_add_boolean (json, "late", TRUE);
  safeguard_json_add_text (json, "nobody", NULL);
}

static void
test_layout (void)
{
  g_autoptr (SafeguardJson) laid_out = safeguard_json_new ();
  g_autoptr (SafeguardJson) line = safeguard_json_new_line ();

  write_sample (laid_out);
  write_sample (line);
  g_autofree char *first = safeguard_json_to_text (laid_out);
  g_autofree char *second = safeguard_json_to_text (line);

  g_assert_cmpstr (first, ==,
                   "{\n"
                   "  \"least\" : -9223372036854775808,\n"
                   "  \"half\" : 2.5,\n"
                   "  \"none\" : [],\n"
                   "  \"texts\" : [\n"
                   "    \"a\",\n"
                   "    \"\\\"[{\"\n"
                   "  ],\n"
                   "  \"one\" : {},\n"
                   "  \"late\" : true,\n"
                   "  \"nobody\" : null\n"
                   "}");
  g_assert_cmpstr (second, ==,
                   "{\"least\":-9223372036854775808,\"half\":2.5,\"none\":[],"
                   "\"texts\":[\"a\",\"\\\"[{\"],\"one\":{},\"late\":true,\"nobody\":null}");
}

static void
test_depth (void)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new ();
  guint depth = 40;

  for (guint i = 0; i < depth; i++)
    safeguard_json_begin_array (json);
  safeguard_json_put_integer (json, 1);
  for (guint i = 0; i < depth; i++)
    safeguard_json_end_array (json);
  g_autofree char *text = safeguard_json_to_text (json);
  const char *inmost = strchr (text, '1');

  g_assert_cmpuint (strspn (inmost - 2 * depth, " "), ==, 2 * depth);
  g_assert_true (g_str_has_suffix (text, "\n  ]\n]"));
}

/* Any text at all; what is no UTF-8 is mended. */
static void
test_texts (void)
{
  const char *const letters[]
      = {"\"",   "\\",  "/", "\n", "\t",       "\x01",         "\x1f",
         "\x7f", "{",   "[", ",",  "\xc5\xb7", "\xe2\x80\xa8", "\xf0\x9f\x8f\xa0",
         "a",    "\xff"};
  g_autoptr (GRand) draw = g_rand_new_with_seed (20261223);

  for (guint i = 0; i < 2000; i++)
    {
      g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
      g_autoptr (GString) text = g_string_new (NULL);
      g_autoptr (GError) error = NULL;

      for (gint n = g_rand_int_range (draw, 0, 12); n > 0; n--)
        g_string_append (text, letters[g_rand_int_range (draw, 0, G_N_ELEMENTS (letters))]);
      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, text->str, text->str);
      g_autofree char *written = safeguard_json_to_text (json);
      g_autofree char *said = g_utf8_make_valid (text->str, -1);
      g_autoptr (JsonNode) root = json_from_string (written, &error);

      g_assert_no_error (error);
      g_assert_cmpstr (json_object_get_string_member (json_node_get_object (root), said), ==, said);
      for (const char *c = written; *c != '\0'; c++)
        g_assert_true ((guint8)*c >= 0x20 && *c != 0x7f);
    }
}

/* Plain texts are written eight characters at a time: one that is not is found wherever it stands.
 */
static void
test_one_letter (void)
{
  for (guint letter = 1; letter <= 0xff; letter++)
    for (guint length = 1; length <= 17; length++)
      for (guint at = 0; at < length; at++)
        {
          g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
          char text[18] = "";

          memset (text, 'a', length);
          text[at] = (char)letter;
          safeguard_json_begin_array (json);
          safeguard_json_put_text (json, text);
          g_autofree char *written = safeguard_json_to_text (json);
          g_autofree char *said = g_utf8_make_valid (text, -1);
          g_autoptr (JsonNode) root = json_from_string (written, NULL);

          g_assert_nonnull (root);
          g_assert_cmpstr (json_array_get_string_element (json_node_get_array (root), 0), ==, said);
          for (const char *c = written; *c != '\0'; c++)
            g_assert_true ((guint8)*c >= 0x20 && *c != 0x7f);
        }
}

/* The same, a character at a time. */
static void
append_slowly (GString *out, const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);

  g_string_append_c (out, '"');
  for (const char *c = valid; *c != '\0'; c++)
    if (*c == '"' || *c == '\\')
      g_string_append_printf (out, "\\%c", *c);
    else if (*c >= '\b' && *c <= '\r' && *c != '\v')
      g_string_append_printf (out, "\\%c", "btn fr"[*c - '\b']);
    else if ((guint8)*c < 0x20 || *c == 0x7f)
      g_string_append_printf (out, "\\u%04x", (guint)*c);
    else
      g_string_append_c (out, *c);
  g_string_append_c (out, '"');
}

/* Printable, but for some bytes of any kind; now and then longer than the writer has room for. */
static char *
draw_text (GRand *draw)
{
  gint length = g_rand_int_range (draw, 0, g_rand_int_range (draw, 0, 500) == 0 ? 100000 : 30);
  char *text = g_malloc0 ((gsize)length + 1);

  for (gint i = 0; i < length; i++)
    text[i] = (char)g_rand_int_range (draw, ' ', '~' + 1);
  for (gint n = g_rand_int_range (draw, 0, 3); n > 0 && length > 0; n--)
    text[g_rand_int_range (draw, 0, length)] = (char)g_rand_int_range (draw, 1, 0x100);

  return text;
}

/* Byte for byte, at any depth, and wherever the room for the text ends. */
static void
test_any_bytes (void)
{
  g_autoptr (GRand) draw = g_rand_new_with_seed (20261226);

  for (guint round = 0; round < 300; round++)
    {
      g_autoptr (SafeguardJson) json = safeguard_json_new ();
      g_autoptr (GString) expected = g_string_new (NULL);
      gint depth = g_rand_int_range (draw, 1, 12);

      for (gint i = 1; i < depth; i++)
        {
          safeguard_json_begin_array (json);
          g_string_append_printf (expected, "[\n%*s", 2 * i, "");
        }
      safeguard_json_begin_object (json);
      for (guint i = 0; i < 60; i++)
        {
          g_autofree char *name = draw_text (draw);
          g_autofree char *text = draw_text (draw);

          safeguard_json_add_text (json, name, text);
          g_string_append_printf (expected, "%c\n%*s", i == 0 ? '{' : ',', 2 * depth, "");
          append_slowly (expected, name);
          g_string_append (expected, " : ");
          append_slowly (expected, text);
        }
      safeguard_json_end_object (json);
      g_string_append_printf (expected, "\n%*s}", 2 * (depth - 1), "");
      for (gint i = depth - 2; i >= 0; i--)
        {
          safeguard_json_end_array (json);
          g_string_append_printf (expected, "\n%*s]", 2 * i, "");
        }
      g_autofree char *written = safeguard_json_to_text (json);

      g_assert_cmpstr (written, ==, expected->str);
    }
}

/* About 400 KB, with members at the depth of those of a table's rows. */
static void
write_long (SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_begin_list (json, "deep");
  safeguard_json_begin_array (json);
  safeguard_json_begin_array (json);
  for (guint i = 0; i < 4000; i++)
    {
      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "text", &"a \"quoted\" {\n[ \303\251"[i % 9]);
      safeguard_json_add_texts (json, "empty", (const char *const[]){NULL});
      safeguard_json_end_object (json);
    }
  for (guint i = 0; i < 3; i++)
    safeguard_json_end_array (json);
  safeguard_json_end_object (json);
}

static char *
make_long (void)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new ();

  write_long (json);

  return safeguard_json_to_text (json);
}

static void
test_stream (void)
{
  g_autofree char *whole = make_long ();
  gsize length = strlen (whole);
  g_autofree char *written = g_malloc (length + 2);
  FILE *file = tmpfile ();
  g_autoptr (SafeguardJson) json = safeguard_json_new_stream (file);

  g_assert_nonnull (file);
  write_long (json);
  g_assert_cmpint (ftell (file), >, (long)length / 2);
  g_assert_true (safeguard_json_end_stream (json));
  rewind (file);
  g_assert_cmpuint (fread (written, 1, length + 2, file), ==, length + 1);
  g_assert_cmpmem (written, length, whole, length);
  fclose (file);
}

static void
test_limit (void)
{
  g_autofree char *whole = make_long ();
  g_autoptr (SafeguardJson) fits = safeguard_json_new_limited (strlen (whole) - 1);
  g_autoptr (SafeguardJson) too_long = safeguard_json_new_limited (50000);
  g_autoptr (GError) error = NULL;

  write_long (fits);
  write_long (too_long);

  g_autofree char *shorter = safeguard_json_end_limited (fits, &error);

  g_assert_no_error (error);

  g_autoptr (JsonNode) one = json_from_string (whole, NULL);
  g_autoptr (JsonNode) other = json_from_string (shorter, NULL);

  g_assert_true (json_node_equal (one, other));
  g_assert_null (safeguard_json_end_limited (too_long, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/json/layout", test_layout);
  g_test_add_func ("/json/depth", test_depth);
  g_test_add_func ("/json/texts", test_texts);
  g_test_add_func ("/json/one-letter", test_one_letter);
  g_test_add_func ("/json/any-bytes", test_any_bytes);
  g_test_add_func ("/json/stream", test_stream);
  g_test_add_func ("/json/limit", test_limit);

  return g_test_run ();
}
