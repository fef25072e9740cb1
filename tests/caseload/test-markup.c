/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <safeguard/safeguard.h>
#include <string.h>

/* A return in XML, as whoever saved it left it: the same children whatever its encoding, the
 * prefixes of its names and the way in which its text is written. */

/* The closure on line 5 cannot be read. */
#define RETURN_OF(child)                                                                           \
  "<Message>\n<ReferenceDate>2024-03-31</ReferenceDate>\n<Children>\n<Child><LAchildID>" child     \
  "</LAchildID><CINdetails>\n<CINreferralDate>2024-02-05</CINreferralDate><CINclosureDate>"        \
  "2024-02-30</CINclosureDate></CINdetails></Child>\n</Children>\n</Message>\n"

#define TWENTY "12345678901234567890"
#define LONG_ID TWENTY TWENTY TWENTY TWENTY

/* The children, and the lines of the faults; or the code of the error. */
static char *
read_return (const char *text, gsize length)
{
  g_autoptr (GBytes) bytes = g_bytes_new (text, length);
  GBytes *const files[] = {bytes, NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCaseload) caseload
      = safeguard_caseload_read_bytes (files, NULL, NULL, NULL, NULL, &error);

  if (caseload == NULL)
    {
      g_autoptr (GEnumClass) codes = g_type_class_ref (SAFEGUARD_TYPE_ERROR);

      g_assert_true (error->domain == SAFEGUARD_ERROR);
      return g_strdup (g_enum_get_value (codes, error->code)->value_nick);
    }

  g_auto (GStrv) children = safeguard_caseload_get_children (caseload);
  g_autoptr (GListModel) issues = safeguard_caseload_get_issues (caseload);
  g_autofree char *joined = g_strjoinv (" ", children);
  GString *found = g_string_new (joined);

  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      g_autoptr (SafeguardIssue) issue = g_list_model_get_item (issues, i);

      g_string_append_printf (found, " :%u", safeguard_issue_get_line (issue));
    }

  return g_string_free (found, FALSE);
}

/* --- how the text is written */

typedef struct
{
  const char *test;
  const char *text;
  const char *found;
} Written;

static const Written written[] = {
    {"plain", RETURN_OF ("A-1"), "A-1 :5"},
    {"a section of characters", RETURN_OF ("A<![CDATA[<&-]]>1"), "A<&-1 :5"},
    {"characters by name and number", RETURN_OF ("&lt;A&amp;&#45;&#x31;"), "<A&-1 :5"},
    {"a comment and an instruction between", RETURN_OF ("A<!--\n-->-<?a b?>1"), "A-1 :6"},
    {"many blanks before a text",
     RETURN_OF (
         "\t\t\t\t\t\t\t\t\t\t\t\t\t\t\t\t                                                  A-1 "),
     "A-1 :5"},
    {"ids that are alike for long",
     "<Message><ReferenceDate>2024-03-31</ReferenceDate><Child><LAchildID>" LONG_ID
     "1</LAchildID></Child><Child><LAchildID>" LONG_ID "2</LAchildID></Child></Message>",
     LONG_ID "1 " LONG_ID "2"},
    {"blanks around the root", "\n  " RETURN_OF ("A-1") "\n\n", "A-1 :6"},
    {"blanks before the declaration", "\n<?xml version=\"1.0\"?>" RETURN_OF ("A-1"), "A-1 :6"},
    {"something behind the root", RETURN_OF ("A-1") "x", "malformed-text"},
    {"two roots", RETURN_OF ("A-1") RETURN_OF ("A-2"), "malformed-text"},
    {"names with a prefix",
     "<c:Message xmlns:c=\"urn:census\"><c:ReferenceDate>2024-03-31</c:ReferenceDate><c:Child>"
     "<c:LAchildID>A-1</c:LAchildID></c:Child></c:Message>",
     "A-1"},
    {"names with a prefix that nothing declares",
     "<Message><c:ReferenceDate>2024-03-31</c:ReferenceDate><c:Child c:a=\"1\">"
     "<c:LAchildID>A-1</c:LAchildID></c:Child></Message>",
     "A-1"},
    {"a namespace for all",
     "<Message xmlns=\"urn:census\"><ReferenceDate>2024-03-31</ReferenceDate><Child><LAchildID>A-1"
     "</LAchildID></Child></Message>",
     "A-1"},
    {"empty elements",
     "<Message><ReferenceDate>2024-03-31</ReferenceDate><Child><LAchildID>A-1</LAchildID><Team/>"
     "<CINdetails/></Child>\n<Child/></Message>",
     "A-1 :2"},
    {"an element that is closed by another",
     "<Message><Child><LAchildID>A-1</LAchildID></Message></Child>", "malformed-text"},
    {"cut within an attribute", "<Message><Child a=\"", "malformed-text"},
    {"an ampersand alone", RETURN_OF ("A & 1"), "malformed-text"},
    {"an entity that nothing declares", RETURN_OF ("A&nbsp;1"), "malformed-text"},
    {"a control character", RETURN_OF ("A\x01-&#27;1"), "A - 1 :5"},
    {"a document type alone", "<!DOCTYPE Message>\n" RETURN_OF ("A-1"), "wrong-value"},
    {"a document type elsewhere",
     "<?xml version=\"1.0\"?>\n<!DOCTYPE Message SYSTEM \"return.dtd\">\n" RETURN_OF ("A-1"),
     "wrong-value"},
    {"a document type with declarations",
     "<!DOCTYPE Message [\n<!ENTITY a \"b\">\n]>\n" RETURN_OF ("&a;"), "wrong-value"},
    {"an encoding that nobody knows",
     "<?xml version=\"1.0\" encoding=\"x-none\"?>" RETURN_OF ("A-1"), "not-utf8"},
    {"Notepad's name for an encoding",
     "<?xml version=\"1.0\" encoding=\"ANSI\"?>" RETURN_OF ("A-1"), "not-utf8"},
    {"a letter of another encoding",
     "<?xml version=\"1.0\" encoding=\"UTF-8\"?>" RETURN_OF ("Zo\xeb\x96"
                                                             "1"),
     "Zo\xc3\xab\xe2\x80\x93"
     "1 :5"},
    {"a letter of another encoding in a name",
     "<Message><\x9f\xc1"
     "AchildID>A-1</AchildID></Message>",
     "malformed-text"},
    {"a letter that is cut", "<Message>\xe2\x82", "not-utf8"},
    {"no element", "<?xml version=\"1.0\"?>\n", "malformed-text"},
};

static void
test_written (gconstpointer data)
{
  const Written *one = data;
  g_autofree char *found = read_return (one->text, strlen (one->text));

  g_assert_cmpstr (found, ==, one->found);
}

/* --- encodings */

/* Declared under a name that iconv knows too; NULL: under none. */
typedef struct
{
  const char *encoding;
  const char *declared;
  const char *mark;
  const char *child;
} Saved;

static const Saved saved[] = {
    {"UTF-8", NULL, "", "Zo\xc3\xab"},
    {"UTF-8", "utf-8", "\xef\xbb\xbf", "Zo\xc3\xab"},
    {"UTF-16LE", "UTF-16", "\xff\xfe", "Zo\xc3\xab"},
    {"UTF-16BE", "UTF-16", "\xfe\xff", "Zo\xc3\xab"},
    {"UTF-16LE", "UTF-16", "", "Zo\xc3\xab"},
    {"UTF-16BE", "UTF-16", "", "Zo\xc3\xab"},
    {"UTF-16LE", NULL, "\xff\xfe", "Zo\xc3\xab"},
    {"UTF-16LE", "UTF-8", "\xff\xfe", "Zo\xc3\xab"},
    {"UTF-8", "UTF-16", "", "Zo\xc3\xab"},
    {"UTF-8", "utf16", "", "Zo\xc3\xab"},
    {"UTF-8", "unicode", "", "Zo\xc3\xab"},
    {"UTF-8", "ISO-8859-1", "\xef\xbb\xbf", "Zo\xc3\xab"},
    {"ISO-8859-1", "ISO-8859-1", "", "Zo\xc3\xab"},
    {"ISO-8859-15", "iso-8859-15", "", "\xe2\x82\xac"},
    {"WINDOWS-1252", "windows-1252", "", "\xe2\x80\x98Zo\xc3\xab\xe2\x80\x99"},
    {"WINDOWS-1250", "Windows-1250", "", "\xc5\x81"},
    {"CP850", "cp850", "", "Zo\xc3\xab"},
    {"US-ASCII", "US-ASCII", "", "Zoe"},
    {"SHIFT_JIS", "Shift_JIS", "", "\xe6\x97\xa5\xe6\x9c\xac"},
    {"GB18030", "GB18030", "", "\xe4\xb8\xad\xe6\x96\x87"},
};

static GString *
save (const Saved *as)
{
  g_autofree char *declaration
      = as->declared != NULL ? g_strdup_printf ("<?xml version='1.0' encoding='%s'?>", as->declared)
                             : g_strdup ("");
  g_autoptr (GError) error = NULL;
  GString *text = g_string_new (declaration);
  gsize length;

  g_string_append_printf (text, RETURN_OF ("%s"), as->child);

  g_autofree char *bytes
      = g_convert (text->str, (gssize)text->len, as->encoding, "UTF-8", NULL, &length, &error);

  g_assert_no_error (error);
  g_string_assign (text, as->mark);
  g_string_append_len (text, bytes, (gssize)length);

  return text;
}

static void
test_encodings (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (saved); i++)
    {
      g_autoptr (GString) text = save (&saved[i]);
      g_autofree char *expected = g_strconcat (saved[i].child, " :5", NULL);
      g_autofree char *found = read_return (text->str, text->len);

      g_test_message ("%s, declared as %s", saved[i].encoding, saved[i].declared);
      g_assert_cmpstr (found, ==, expected);
    }
}

/* Text is checked many bytes at a time: wherever among them a letter or a NUL stands. */
static void
test_each_place (void)
{
  static const char *const letters[][2]
      = {{"\xf0\x9f\x8c\xb3", "\xf0\x9f\x8c\xb3"}, {"\xeb", "\xc3\xab"}, {"\x80", "\xe2\x82\xac"}};

  for (gsize n = 0; n < 140; n++)
    for (guint i = 0; i < G_N_ELEMENTS (letters); i++)
      {
        g_autofree char *between = g_strnfill (n, 'a');
        g_autofree char *text
            = g_strdup_printf (RETURN_OF ("\xc3\xa9%s%s1"), between, letters[i][0]);
        g_autofree char *expected = g_strdup_printf ("\xc3\xa9%s%s1 :5", between, letters[i][1]);
        gsize length = strlen (text);
        g_autofree char *found = read_return (text, length);

        g_assert_cmpstr (found, ==, expected);
        *strstr (text, letters[i][0]) = '\0';

        g_autofree char *refused = read_return (text, length);

        g_assert_cmpstr (refused, ==, "malformed-text");
      }
}

/* --- size */

/* A return that has @n times @part before its child, between @before and @behind. */
static char *
read_long (const char *before, const char *part, gsize n, const char *behind)
{
  g_autoptr (GString) text = g_string_new ("<Message>");

  g_string_append (text, before);
  for (gsize i = 0; i < n; i++)
    g_string_append (text, part);
  g_string_append (text, behind);
  g_string_append (text, "<ReferenceDate>2024-03-31</ReferenceDate><Child><LAchildID>A-1"
                         "</LAchildID></Child></Message>");

  return read_return (text->str, text->len);
}

/* Ten times what any return has is read, and what is longer refused at once; many elements are no
 * burden. */
static void
test_long (void)
{
  static const struct
  {
    const char *before, *part, *behind, *most;
  } places[] = {
      {"<Notes>", "0123456789", "</Notes>", "too-large"},
      {"<Notes><![CDATA[", "0123456789", "]]></Notes>", "too-large"},
      {"<Notes a=\"", "0123456789", "\"/>", "too-large"},
      {"<!--", "0123456789", "-->", "too-large"},
      {"<!-- ", "<a> -- >\n", "-->", "too-large"},
      {"", "<a></a>\n", "", "A-1"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      g_autofree char *read
          = read_long (places[i].before, places[i].part, 100 * 1000, places[i].behind);
      g_autofree char *most
          = read_long (places[i].before, places[i].part, 4 * 1000 * 1000, places[i].behind);

      g_assert_cmpstr (read, ==, "A-1");
      g_assert_cmpstr (most, ==, places[i].most);
    }
}

static void
test_deep (void)
{
  g_autofree char *read = read_long ("<a>", "<a><a></a></a>", 1000, "</a>");
  g_autofree char *deep = read_long ("", "<a>", 200, "");
  g_autofree char *most = read_long ("", "<a>", 1000 * 1000, "");

  g_assert_cmpstr (read, ==, "A-1");
  g_assert_cmpstr (deep, ==, "malformed-text");
  g_assert_cmpstr (most, ==, "too-deep");
}

/* Wherever the file is cut to be read: this one has a line each two bytes, and is longer than what
 * is read at once. */
static void
test_lines (void)
{
  for (guint i = 0; i < 4; i++)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      for (guint j = 0; j < i; j++)
        g_string_append_c (text, ' ');
      g_string_append (text, "<Message>");
      for (guint j = 0; j < 400 * 1000; j++)
        g_string_append (text, " \n");
      g_string_append (text, "<ReferenceDate>2024-03-31</ReferenceDate><Child><LAchildID>A-1"
                             "</LAchildID></Child>\n<Child>\n</Child></Message>");

      g_autofree char *found = read_return (text->str, text->len);

      g_assert_cmpstr (found, ==, "A-1 :400002");
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (written); i++)
    {
      g_autofree char *name = g_strdup_printf ("/caseload/markup/%s", written[i].test);

      g_test_add_data_func (name, &written[i], test_written);
    }
  g_test_add_func ("/caseload/markup/encodings", test_encodings);
  g_test_add_func ("/caseload/markup/each-place", test_each_place);
  g_test_add_func ("/caseload/markup/long", test_long);
  g_test_add_func ("/caseload/markup/deep", test_deep);
  g_test_add_func ("/caseload/markup/lines", test_lines);

  return g_test_run ();
}
