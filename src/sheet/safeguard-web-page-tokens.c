/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the tags, attributes and character references of an HTML page. */
#include "safeguard-web-page-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"

#define BLANKS SAFEGUARD_HTML_BLANKS

/* --- character references */

typedef struct
{
  const char *name;
  gunichar character;
} Entity;

/* These, and the Latin-1 names, need no semicolon. */
static const Entity basic[] = {
    {"amp", '&'}, {"lt", '<'}, {"gt", '>'}, {"quot", '"'},
    {"AMP", '&'}, {"LT", '<'}, {"GT", '>'}, {"QUOT", '"'},
};

/* In order from U+00A0. */
static const char *const latin_1[] = {
    "nbsp",   "iexcl",  "cent",   "pound",  "curren", "yen",    "brvbar", "sect",   "uml",
    "copy",   "ordf",   "laquo",  "not",    "shy",    "reg",    "macr",   "deg",    "plusmn",
    "sup2",   "sup3",   "acute",  "micro",  "para",   "middot", "cedil",  "sup1",   "ordm",
    "raquo",  "frac14", "frac12", "frac34", "iquest", "Agrave", "Aacute", "Acirc",  "Atilde",
    "Auml",   "Aring",  "AElig",  "Ccedil", "Egrave", "Eacute", "Ecirc",  "Euml",   "Igrave",
    "Iacute", "Icirc",  "Iuml",   "ETH",    "Ntilde", "Ograve", "Oacute", "Ocirc",  "Otilde",
    "Ouml",   "times",  "Oslash", "Ugrave", "Uacute", "Ucirc",  "Uuml",   "Yacute", "THORN",
    "szlig",  "agrave", "aacute", "acirc",  "atilde", "auml",   "aring",  "aelig",  "ccedil",
    "egrave", "eacute", "ecirc",  "euml",   "igrave", "iacute", "icirc",  "iuml",   "eth",
    "ntilde", "ograve", "oacute", "ocirc",  "otilde", "ouml",   "divide", "oslash", "ugrave",
    "uacute", "ucirc",  "uuml",   "yacute", "thorn",  "yuml",
};

/* The punctuation, spaces, arrows and signs that occur in tables of figures. */
static const Entity others[] = {
    {"Tab", 0x9},
    {"NewLine", 0xa},
    {"excl", 0x21},
    {"num", 0x23},
    {"dollar", 0x24},
    {"percnt", 0x25},
    {"apos", 0x27},
    {"lpar", 0x28},
    {"rpar", 0x29},
    {"ast", 0x2a},
    {"midast", 0x2a},
    {"plus", 0x2b},
    {"comma", 0x2c},
    {"period", 0x2e},
    {"sol", 0x2f},
    {"colon", 0x3a},
    {"semi", 0x3b},
    {"equals", 0x3d},
    {"quest", 0x3f},
    {"commat", 0x40},
    {"lsqb", 0x5b},
    {"lbrack", 0x5b},
    {"rsqb", 0x5d},
    {"rbrack", 0x5d},
    {"lowbar", 0x5f},
    {"vert", 0x7c},
    {"verbar", 0x7c},
    {"NonBreakingSpace", 0xa0},
    {"pm", 0xb1},
    {"half", 0xbd},
    {"centerdot", 0xb7},
    {"ensp", 0x2002},
    {"emsp", 0x2003},
    {"emsp13", 0x2004},
    {"emsp14", 0x2005},
    {"numsp", 0x2007},
    {"puncsp", 0x2008},
    {"thinsp", 0x2009},
    {"ThinSpace", 0x2009},
    {"hairsp", 0x200a},
    {"VeryThinSpace", 0x200a},
    {"ZeroWidthSpace", 0x200b},
    {"zwnj", 0x200c},
    {"zwj", 0x200d},
    {"lrm", 0x200e},
    {"rlm", 0x200f},
    {"hyphen", 0x2010},
    {"dash", 0x2010},
    {"ndash", 0x2013},
    {"mdash", 0x2014},
    {"horbar", 0x2015},
    {"lsquo", 0x2018},
    {"rsquo", 0x2019},
    {"sbquo", 0x201a},
    {"ldquo", 0x201c},
    {"rdquo", 0x201d},
    {"bdquo", 0x201e},
    {"dagger", 0x2020},
    {"Dagger", 0x2021},
    {"ddagger", 0x2021},
    {"bull", 0x2022},
    {"bullet", 0x2022},
    {"hellip", 0x2026},
    {"permil", 0x2030},
    {"prime", 0x2032},
    {"Prime", 0x2033},
    {"lsaquo", 0x2039},
    {"rsaquo", 0x203a},
    {"frasl", 0x2044},
    {"MediumSpace", 0x205f},
    {"NoBreak", 0x2060},
    {"euro", 0x20ac},
    {"trade", 0x2122},
    {"larr", 0x2190},
    {"uarr", 0x2191},
    {"uparrow", 0x2191},
    {"UpArrow", 0x2191},
    {"rarr", 0x2192},
    {"darr", 0x2193},
    {"downarrow", 0x2193},
    {"DownArrow", 0x2193},
    {"harr", 0x2194},
    {"nearr", 0x2197},
    {"searr", 0x2198},
    {"uArr", 0x21d1},
    {"dArr", 0x21d3},
    {"Delta", 0x394},
    {"sum", 0x2211},
    {"minus", 0x2212},
    {"lowast", 0x2217},
    {"infin", 0x221e},
    {"sim", 0x223c},
    {"asymp", 0x2248},
    {"approx", 0x2248},
    {"ne", 0x2260},
    {"le", 0x2264},
    {"leq", 0x2264},
    {"ge", 0x2265},
    {"geq", 0x2265},
    {"utrif", 0x25b4},
    {"blacktriangle", 0x25b4},
    {"dtrif", 0x25be},
    {"blacktriangledown", 0x25be},
    {"utri", 0x25b5},
    {"dtri", 0x25bf},
    {"check", 0x2713},
    {"cross", 0x2717},
    {"OElig", 0x152},
    {"oelig", 0x153},
    {"Scaron", 0x160},
    {"scaron", 0x161},
    {"Wcirc", 0x174},
    {"wcirc", 0x175},
    {"Ycirc", 0x176},
    {"ycirc", 0x177},
};

static const char *
read_number (const char *at, gunichar *character)
{
  gboolean is_hex = g_ascii_tolower (at[1]) == 'x';
  const char *start = at + 1 + is_hex, *end = start;
  gunichar number = 0;

  for (; is_hex ? g_ascii_isxdigit (*end) : g_ascii_isdigit (*end); end++)
    number = MIN (number * (is_hex ? 16 : 10) + (gunichar)g_ascii_xdigit_value (*end), 0x110000);
  if (end == start)
    return at;
  /* Browsers read the numbers of these control characters as Windows-1252. */
  if (number >= 0x80 && number < 0xa0)
    number = safeguard_encoding_windows_1252 ((guint8)number);
  *character = number != 0 && g_unichar_validate (number) ? number : 0xfffd;

  return end + (*end == ';');
}

/* Returns the length of @name if the text starts with it, and otherwise 0. */
static gsize
match (const char *at, const char *name)
{
  return *at == *name && strncmp (at, name, strlen (name)) == 0 ? strlen (name) : 0;
}

const char *
safeguard_html_read_reference (const char *at, gunichar *character)
{
  gsize length = 0;

  *character = '&';
  if (*at == '#')
    return read_number (at, character);
  if (!g_ascii_isalpha (*at))
    return at;
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if ((length = match (at, others[i].name)) > 0 && at[length] == ';')
      {
        *character = others[i].character;
        return at + length + 1;
      }
  length = 0;
  for (guint i = 0; i < G_N_ELEMENTS (basic) && length == 0; i++)
    if ((length = match (at, basic[i].name)) > 0)
      *character = basic[i].character;
  for (guint i = 0; i < G_N_ELEMENTS (latin_1) && length == 0; i++)
    if ((length = match (at, latin_1[i])) > 0)
      *character = 0xa0 + i;

  return at + length + (length > 0 && at[length] == ';');
}

/* --- tags */

void
safeguard_html_tag_clear (SafeguardHtmlTag *self)
{
  g_free (self->classes);
  g_free (self->colspan);
  g_free (self->hidden);
  g_free (self->id);
  g_free (self->media);
  g_free (self->open);
  g_free (self->rowspan);
  g_free (self->style);
}

/* Returns where the value of an attribute is kept, or NULL if it is not needed. */
static char **
find_attribute (SafeguardHtmlTag *tag, const char *name, gsize length)
{
  const struct
  {
    const char *name;
    char **value;
  } known[] = {
      {"class", &tag->classes},   {"colspan", &tag->colspan}, {"hidden", &tag->hidden},
      {"id", &tag->id},           {"media", &tag->media},     {"open", &tag->open},
      {"rowspan", &tag->rowspan}, {"style", &tag->style},
  };

  for (guint i = 0; i < G_N_ELEMENTS (known); i++)
    if (strlen (known[i].name) == length && g_ascii_strncasecmp (name, known[i].name, length) == 0)
      return known[i].value;

  return NULL;
}

/* (transfer full) */
static char *
decode (const char *text, gsize length)
{
  GString *decoded = g_string_sized_new (length);

  for (const char *at = text; at < text + length;)
    if (*at++ == '&')
      {
        gunichar character;

        at = safeguard_html_read_reference (at, &character);
        g_string_append_unichar (decoded, character);
      }
    else
      g_string_append_c (decoded, at[-1]);

  return g_string_free (decoded, FALSE);
}

static const char *
read_attribute (const char *at, SafeguardHtmlTag *tag)
{
  gsize length = 1 + strcspn (at + 1, BLANKS "/=>");
  char **kept = find_attribute (tag, at, length);
  const char *value = "";

  at += length + strspn (at + length, BLANKS);
  length = 0;
  if (*at == '=')
    {
      at += 1 + strspn (at + 1, BLANKS);

      gboolean is_quoted = *at == '"' || *at == '\'';

      value = at + is_quoted;
      length = strcspn (value, !is_quoted ? BLANKS ">" : *at == '"' ? "\"" : "'");
      at = value + length + (is_quoted && value[length] != '\0');
    }
  /* If an attribute is repeated, the first one counts. */
  if (kept != NULL && *kept == NULL)
    *kept = decode (value, length);

  return at;
}

static const char *
skip_comment (const char *at)
{
  /* The dashes that open a comment can also close it, as in "<!-->". */
  for (const char *end = at + 1; *end != '\0'; end++)
    if (*end == '-'
        && (strncmp (end, "-->", 3) == 0 || (end > at + 2 && strncmp (end, "--!>", 4) == 0)))
      return end + (end[2] == '>' ? 3 : 4);

  return at + strlen (at);
}

const char *
safeguard_html_read_tag (const char *at, SafeguardHtmlTag *tag)
{
  if (strncmp (at, "!--", 3) == 0)
    return skip_comment (at);
  tag->is_end = *at == '/';
  at += tag->is_end;
  if (!g_ascii_isalpha (*at))
    {
      at += strcspn (at, ">");
      return at + (*at != '\0');
    }

  gsize length = strcspn (at, BLANKS "/>");

  for (gsize i = 0; i < MIN (length, sizeof tag->name - 1); i++)
    tag->name[i] = g_ascii_tolower (at[i]);
  for (at += length; *at != '\0' && *at != '>';)
    {
      tag->is_self_closing = *at == '/';
      at = strchr (BLANKS "/", *at) != NULL ? at + 1 : read_attribute (at, tag);
    }

  return at + (*at != '\0');
}

const char *
safeguard_html_find_end_tag (const char *at, const char *name)
{
  gsize length = strlen (name);

  for (; *at != '\0'; at++)
    if (at[0] == '<' && at[1] == '/' && g_ascii_strncasecmp (at + 2, name, length) == 0
        && strchr (BLANKS "/>", at[2 + length]) != NULL)
      break;

  return at;
}
