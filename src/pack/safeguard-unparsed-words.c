/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Splits text that cannot be parsed into its likely keys and values. */
#include "safeguard-unparsed-words-private.h"
#include "safeguard-text-private.h"

#include <string.h>

void
safeguard_scraps_begin (SafeguardScraps *self, const char *text, gsize length)
{
  *self = (SafeguardScraps){.text = text, .end = text + length, .next = text, .place = text};
}

/* In UTF-16 that cannot be decoded, every other byte is 0. */
static gboolean
is_blank (char c)
{
  return c == ' ' || c == '\t' || c == '\0';
}

static gboolean
is_mark (char c)
{
  return c != '\0' && strchr ("\"{}[],:\r\n", c) != NULL;
}

/* Reads the escape at @at, and finds its end. Returns 0 for a separator such as a line break. A
 * string inside a string has doubled backslashes. */
static char
read_escape (const char **at, const char *end)
{
  const char *c = *at;
  guint code = 0, n = 0;

  while (c < end && *c == '\\')
    c++;
  if (c < end && *c == 'u')
    {
      for (c++; c < end && n < 4 && g_ascii_isxdigit (*c); c++, n++)
        code = code * 16 + (guint)g_ascii_xdigit_value (*c);
      *at = c;
      return code > 0 && code < 0x80 && !is_mark ((char)code) ? (char)code : '\0';
    }
  *at = c < end && strchr ("bfnrt", *c) != NULL && *c != '\0' ? c + 1 : c;

  return '\0';
}

static void
skip_marks (SafeguardScraps *self)
{
  while (self->next < self->end)
    {
      const char *escape = self->next;

      if (*escape == '\\' && read_escape (&escape, self->end) != '\0')
        return;
      if (*self->next == '\\')
        self->next = escape;
      else if (is_blank (*self->next) || is_mark (*self->next))
        self->next++;
      else
        return;
    }
}

/* Whether the next character is a colon, ignoring spaces, quotation marks and backslashes. */
static gboolean
is_before_colon (const char *at, const char *end)
{
  while (at < end && (is_blank (*at) || *at == '"' || *at == '\\' || *at == '\''))
    at++;

  return at < end && *at == ':';
}

gboolean
safeguard_scraps_next (SafeguardScraps *self)
{
  gsize length = 0;

  skip_marks (self);
  self->place = self->next;
  while (self->next < self->end && !is_mark (*self->next))
    {
      char letter = *self->next;

      if (letter != '\\')
        self->next++;
      else if ((letter = read_escape (&self->next, self->end)) == '\0')
        break;
      if (letter != '\0' && length < SAFEGUARD_SCRAP_MAX_LENGTH)
        self->scrap[length++] = letter;
    }
  while (length > 0 && self->scrap[length - 1] == ' ')
    length--;
  self->scrap[length] = '\0';
  self->is_key = is_before_colon (self->next, self->end);

  return self->place < self->end;
}

void
safeguard_unparsed_unescape (char *text)
{
  for (const char *at = text; (*text = *at) != '\0';)
    {
      if (*at++ != '\\')
        {
          text++;
          continue;
        }

      char kind = *at != '\0' ? *at++ : ' ';
      gunichar letter = kind == 'n' ? '\n' : strchr ("\"\\/", kind) != NULL ? (gunichar)kind : 0;
      guint n = 0;

      at -= (guchar)kind >= 0x80; /* the first byte of a character, which stays whole */
      for (; kind == 'u' && n < 4 && g_ascii_isxdigit (*at); n++)
        letter = letter * 16 + (gunichar)g_ascii_xdigit_value (*at++);
      text += g_unichar_to_utf8 (
          letter != 0 && g_unichar_validate (letter) && (kind != 'u' || n == 4) ? letter : ' ',
          text);
    }
}

/* Skips an id, a number or a word such as "false". */
static const char *
skip_word (const char *at)
{
  while (g_ascii_isalnum (*at) || *at == '-' || *at == '_' || *at == '.')
    at++;

  return at;
}

/* Skips a value with no quotation marks, such as "false". */
static const char *
skip_literal (const char *at)
{
  const char *end = safeguard_text_skip_spaces (skip_word (safeguard_text_skip_spaces (at)));

  return *end == ',' || *end == '}' || *end == '\0' ? end : at;
}

/* How far a text's quotation marks can be trusted. */
typedef struct
{
  char mark;         /* the kind that comes first */
  const char *stray; /* the first one that cannot end a key or a value, or the end of the text */
} Quoting;

static Quoting
read_quoting (const char *text)
{
  Quoting quoting = {text[strcspn (text, "\"'")], text};
  gboolean is_inside = FALSE;

  for (const char *at = text; *at != '\0'; quoting.stray = ++at)
    if (*at == '\\' && at[1] != '\0')
      at++;
    else if (*at == quoting.mark)
      {
        if (is_inside && strchr (":,}]", *safeguard_text_skip_spaces (at + 1)) == NULL)
          break;
        is_inside = !is_inside;
      }

  return quoting;
}

/* Whether @at starts words in quotation marks that have a colon after them. */
static gboolean
starts_quoted_key (const char *at)
{
  const char *end = *at == '"' || *at == '\'' ? strchr (at + 1, *at) : NULL;

  return end != NULL && *safeguard_text_skip_spaces (end + 1) == ':';
}

/* Whether @at starts a value in JSON or Python, and not more of a sentence. */
static gboolean
starts_value (const char *at)
{
  static const char *const literals[] = {"true", "false", "null", "none"};
  const char *end = skip_word (at);
  const char *next = safeguard_text_skip_spaces (end);
  gboolean is_literal = g_ascii_isdigit (at[*at == '-']) && at + strspn (at, "0123456789.-") == end;

  for (guint i = 0; i < G_N_ELEMENTS (literals); i++)
    is_literal |= at + strlen (literals[i]) == end
                  && g_ascii_strncasecmp (at, literals[i], strlen (literals[i])) == 0;

  if (is_literal)
    return *next == ',' || *next == '}' || *next == '\0' || starts_quoted_key (next);

  return *at != '\0' && strchr ("\"'[{", *at) != NULL;
}

/* Whether the quoted words at @at may be speech inside a value, which could describe danger. They
 * are not if @rest, which comes after them, is a colon and a value. */
static gboolean
may_be_speech (const Quoting *quoting, const char *at, const char *rest)
{
  gboolean has_value = starts_value (safeguard_text_skip_spaces (rest + (*rest == ':')));

  return !has_value && (at >= quoting->stray || *at != quoting->mark);
}

/* The end of the key that starts at @at, or NULL if there is no key. Text that is cut off is a key
 * only if it is one word, outside any list or value. */
static const char *
skip_key (const Quoting *quoting, const char *at, gboolean is_in_list)
{
  gboolean is_quoted = *at == '"' || *at == '\'';
  const char *end
      = is_quoted ? at + 1 + strcspn (at + 1, *at == '"' ? "\"{}[]," : "'{}[],") : skip_word (at);
  gboolean is_quoted_word = is_quoted && skip_word (at + 1) == end;

  end = safeguard_text_skip_spaces (end + (is_quoted && *end == *at));

  gboolean is_cut_off_word = *end == '\0' && is_quoted_word && !is_in_list;

  if ((*end != ':' && !is_cut_off_word) || (is_quoted && may_be_speech (quoting, at, end)))
    return NULL;

  return end + (*end == ':');
}

/* The end of one word in quotation marks and its colon, or NULL. It is a key even if the comma
 * before it is missing. */
static const char *
skip_quoted_word_key (const Quoting *quoting, const char *at)
{
  const char *end = *at == '"' ? skip_word (at + 1) : at;
  gboolean looks_like_key = end > at + 1 && end[0] == '"' && end[1] == ':';

  return looks_like_key && !may_be_speech (quoting, at, end + 1) ? end + 2 : NULL;
}

static void
end_line (GString *values)
{
  while (values->len > 0 && g_ascii_isspace (values->str[values->len - 1]))
    g_string_truncate (values, values->len - 1);
  if (values->len > 0)
    g_string_append_c (values, '\n');
}

/* A stray quotation mark would turn the rest of the text inside out, so this knows a key by the
 * marks around it. */
char *
safeguard_unparsed_dup_values (const char *text)
{
  GString *values = g_string_new (NULL);
  g_autofree char *json = g_strchug (g_strdup (text));
  gboolean is_in_list = FALSE;

  /* Some programs encode their JSON twice. */
  if (json[0] == '"' && (json[1] == '{' || json[1] == '['))
    safeguard_unparsed_unescape (json);

  const Quoting quoting = read_quoting (json);

  for (const char *at = json; *at != '\0';)
    {
      const char *after_word_key = skip_quoted_word_key (&quoting, at);

      if (after_word_key != NULL)
        {
          at = skip_literal (after_word_key);
          end_line (values);
          continue;
        }

      char mark = *at++;

      if (strchr ("{}[]", mark) != NULL)
        is_in_list = mark == '[';

      const char *next = mark == '{' || mark == ',' ? safeguard_text_skip_spaces (at) : NULL;
      /* In a sentence, a comma can come before a word and a colon. */
      gboolean may_be_key = next != NULL && (mark == '{' || *next == '"' || *next == '\'');
      const char *after_key = may_be_key ? skip_key (&quoting, next, is_in_list) : NULL;

      if (after_key != NULL)
        at = skip_literal (after_key);
      if (may_be_key || strchr ("}[]", mark) != NULL)
        end_line (values);
      else if (mark == '\\' && *at != '\0')
        g_string_append_c (g_string_append_c (values, mark), *at++);
      else if (mark != '"')
        g_string_append_c (values, mark);
    }
  safeguard_unparsed_unescape (values->str);

  return g_strstrip (g_string_free (values, FALSE));
}
