/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The one rule for turning bytes into text. */
#include "safeguard-encoding-private.h"

#include <safeguard/safeguard-input.h>
#include <string.h>

#define BYTES(text) text, sizeof text - 1

static void
assert_text (GBytes *found, const char *expected)
{
  g_assert_nonnull (found);
  g_assert_cmpmem (g_bytes_get_data (found, NULL), g_bytes_get_size (found), expected,
                   strlen (expected));
}

static void
test_text (void)
{
  static const struct
  {
    const char *bytes;
    gsize length;
    const char *text;
  } rows[] = {
      {BYTES (""), ""},
      {BYTES ("\357\273\277"), ""},
      {BYTES ("\357\273\277Łukasz 🌳"), "Łukasz 🌳"},
      {BYTES ("Amount (\243)"), "Amount (£)"},
      {BYTES ("Mum said \223no.\224"), "Mum said “no.”"},
      {BYTES ("2025\22626\240\200"), "2025–26\302\240€"},
      {BYTES ("caf\351"), "café"},
      {BYTES ("Łukasz\222s \342\200 🌳"), "Łukasz’s â€ 🌳"},
      {BYTES ("\357\273\277\243"), "£"},
      {BYTES ("a\201"), "a\357\277\275"},
      {BYTES ("\377\376\243\0\031\040"), "£’"},
      {BYTES ("\376\377\0\243\040\031"), "£’"},
      {BYTES ("a\0b\0\074\330\063\337"), "ab🌳"},
      {BYTES ("\0a\0b\330\074\337\063"), "ab🌳"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GBytes) bytes = g_bytes_new (rows[i].bytes, rows[i].length);
      g_autoptr (GBytes) decoded = safeguard_encoding_decode_bytes ("a", bytes, NULL);
      g_autofree char *salvaged = safeguard_encoding_salvage (rows[i].bytes, rows[i].length);

      assert_text (decoded, rows[i].text);
      g_assert_cmpstr (salvaged, ==, rows[i].text);
    }
}

static void
test_damaged (void)
{
  static const struct
  {
    const char *bytes;
    gsize length;
    SafeguardError code;
    guint line, column;
    const char *salvaged;
  } rows[] = {
      {BYTES ("a\n\243\0\0b\0"), SAFEGUARD_ERROR_CONTAINS_NUL, 2, 2, "a\n£b"},
      {BYTES ("\0\0\0\0"), SAFEGUARD_ERROR_CONTAINS_NUL, 1, 1, ""},
      {BYTES ("\377\376a\0\0\0\031\040"), SAFEGUARD_ERROR_CONTAINS_NUL, 1, 2, "a’"},
      {BYTES ("\377\376a\0\074\330b\0"), SAFEGUARD_ERROR_NOT_UTF8, 1, 2, "a\357\277\275b"},
      {BYTES ("\377\376a\0b"), SAFEGUARD_ERROR_NOT_UTF8, 1, 2, "a\357\277\275"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (GBytes) bytes = g_bytes_new (rows[i].bytes, rows[i].length);
      g_autofree char *salvaged = safeguard_encoding_salvage (rows[i].bytes, rows[i].length);

      g_assert_null (safeguard_encoding_decode_bytes ("a", bytes, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)rows[i].code);
      g_assert_cmpuint (safeguard_issue_get_line (safeguard_error_peek_issue (error)), ==,
                        rows[i].line);
      g_assert_cmpuint (safeguard_issue_get_column (safeguard_error_peek_issue (error)), ==,
                        rows[i].column);
      g_assert_cmpstr (salvaged, ==, rows[i].salvaged);
    }
}

static void
test_declared (void)
{
  static const char *const rows[][3] = {
      {"ISO-8859-2", "\243ukasz", "Łukasz"},   {"ISO-8859-2", "Łukasz", "Łukasz"},
      {"ISO-8859-2", "\357\273\277\243", "£"}, {"windows-1252", "CAF\311\222S \243", "CAFÉ’S £"},
      {"iso-8859-1", "isn\222t", "isn’t"},     {"us-ascii", "isn\222t", "isn’t"},
      {"utf-16", "isn\222t", "isn’t"},         {"x-none", "isn\222t", "isn’t"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GBytes) bytes = g_bytes_new (rows[i][1], strlen (rows[i][1]));
      g_autoptr (GBytes) text = safeguard_encoding_salvage_bytes (bytes, rows[i][0]);

      assert_text (text, rows[i][2]);
    }
}

/* The fast check of ASCII must agree with GLib, wherever a character or a NUL is. */
static void
test_valid_length (void)
{
  static const char *const parts[] = {"é", "’", "🌳", "\222", "\342\200", ""};

  for (guint round = 0; round < 5000; round++)
    {
      g_autoptr (GString) text = g_string_new (NULL);
      const char *end;

      for (gint n = g_test_rand_int_range (0, 200); n > 0; n--)
        {
          gint pick = g_test_rand_int_range (0, 300);
          const char *part = pick < 6 ? parts[pick] : pick < 12 ? parts[pick % 3] : "a";

          g_string_append_len (text, part, (gssize)MAX (strlen (part), 1));
        }
      g_utf8_validate_len (text->str, text->len, &end);
      g_assert_cmpuint (safeguard_encoding_measure_utf8 (text->str, text->len), ==,
                        (gsize)(end - text->str));
    }
}

static void
test_public (void)
{
  g_autoptr (GBytes) wide = g_bytes_new_static ("\xff\xfe\xa3\0", 4);
  g_autoptr (GBytes) empty = g_bytes_new (NULL, 0);
  g_autoptr (GBytes) padded = g_bytes_new_static ("fare\0", 5);
  g_autofree char *pound = safeguard_decode_text (wide, NULL);
  g_autofree char *nothing = safeguard_decode_text (empty, NULL);
  g_autoptr (GError) error = NULL;

  g_assert_cmpstr (pound, ==, "£");
  g_assert_cmpstr (nothing, ==, "");
  g_assert_null (safeguard_decode_text (padded, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_CONTAINS_NUL);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/encoding/text", test_text);
  g_test_add_func ("/encoding/damaged", test_damaged);
  g_test_add_func ("/encoding/declared", test_declared);
  g_test_add_func ("/encoding/public", test_public);
  g_test_add_func ("/encoding/valid-length", test_valid_length);

  return g_test_run ();
}
