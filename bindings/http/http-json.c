/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http-json.h"

#include <json-glib/json-glib.h>
#include <string.h>

#include "safeguard-json-scan-private.h"

/* Above the library's own limit, so that it gives the error for a record. */
#define MAX_DEPTH 100

/* --- checking a body. If a check fails, @at is left at the first character that is not valid. */

typedef struct
{
  const char *at, *end;
} Check;

static gboolean
take (Check *self, char letter)
{
  gboolean is_next = *self->at == letter;

  self->at += is_next;

  return is_next;
}

static gboolean
take_after_space (Check *self, char letter)
{
  self->at = safeguard_json_skip_space (self->at, self->end);

  return take (self, letter);
}

static gboolean
take_word (Check *self, const char *word)
{
  gboolean is_next = strncmp (self->at, word, strlen (word)) == 0;

  self->at += is_next ? strlen (word) : 0;

  return is_next;
}

static gboolean
take_digits (Check *self)
{
  gsize n = strspn (self->at, "0123456789");

  self->at += n;

  return n > 0;
}

/* After the opening quotation mark. */
static gboolean
check_string (Check *self)
{
  for (; *(self->at = safeguard_json_skip_letters (self->at, self->end)) == '\\'; self->at++)
    {
      if (*++self->at == '\0' || strchr ("\"\\/bfnrtu", *self->at) == NULL)
        return FALSE;
      for (int n = *self->at == 'u' ? 4 : 0; n > 0; n--)
        if (!g_ascii_isxdigit (*++self->at))
          return FALSE;
    }

  return take (self, '"');
}

static gboolean
check_number (Check *self)
{
  take (self, '-');
  if ((!take (self, '0') && !take_digits (self)) || (take (self, '.') && !take_digits (self)))
    return FALSE;
  if (!take (self, 'e') && !take (self, 'E'))
    return TRUE;
  if (!take (self, '+'))
    take (self, '-');

  return take_digits (self);
}

static gboolean
check_value (Check *self, guint depth)
{
  if (take_after_space (self, '"'))
    return check_string (self);

  gboolean is_object = take (self, '{');

  if (!is_object && !take (self, '['))
    return take_word (self, "true") || take_word (self, "false") || take_word (self, "null")
           || check_number (self);
  if (take_after_space (self, is_object ? '}' : ']'))
    return TRUE;
  do
    if (depth == MAX_DEPTH
        || (is_object
            && !(take_after_space (self, '"') && check_string (self)
                 && take_after_space (self, ':')))
        || !check_value (self, depth + 1))
      return FALSE;
  while (take_after_space (self, ','));

  return take (self, is_object ? '}' : ']');
}

/* Windows programs often write a byte order mark. */
static const char *
skip_mark (const char *text)
{
  return strncmp (text, "\xef\xbb\xbf", 3) == 0 ? text + 3 : text;
}

void
http_json_locate_error (const char *text, gsize length, guint *line, guint *column)
{
  const char *end = text + length, *valid_end;
  Check check = {safeguard_json_skip_space (skip_mark (text), end), end};

  if (*check.at == '{' && check_value (&check, 0))
    check.at = safeguard_json_skip_space (check.at, end);
  g_utf8_validate_len (text, length, &valid_end);
  *line = *column = 1;
  for (const char *at = skip_mark (text); at < MIN (check.at, valid_end);
       at = g_utf8_next_char (at))
    {
      *line += *at == '\n';
      *column = *at == '\n' ? 1 : *column + 1;
    }
}

HttpJson
http_json_parse (const char *text, gsize length)
{
  const char *end = text + length, *start = safeguard_json_skip_space (skip_mark (text), end);
  Check check = {start, end};

  return check_value (&check, 0) && safeguard_json_skip_space (check.at, end) == end
                 && g_utf8_validate_len (text, length, NULL)
             ? (HttpJson){start, (gsize)(check.at - start)}
             : (HttpJson){NULL, 0};
}

/* --- finding values in valid JSON */

gboolean
http_json_next (HttpJson parent, HttpJson *key, HttpJson *value)
{
  if (parent.start == NULL || *parent.start != (key != NULL ? '{' : '['))
    return FALSE;

  const char *end = parent.start + parent.length;
  const char *at = value->start != NULL
                       ? safeguard_json_skip_space (value->start + value->length, end)
                       : parent.start;

  if (at == end || *at == '}' || *at == ']')
    return FALSE;
  at = safeguard_json_skip_space (at + 1, end);
  if (key != NULL)
    {
      *key = (HttpJson){at, 0};
      if ((at = safeguard_json_skip_key (at, end, &key->length)) == NULL)
        return FALSE;
    }

  const char *after = safeguard_json_skip_value (at, end);

  while (after > at && g_ascii_isspace (after[-1]))
    after--;
  *value = (HttpJson){after > at ? at : NULL, (gsize)(after - at)};

  return value->start != NULL;
}

HttpJson
http_json_get (HttpJson object, const char *name)
{
  for (HttpJson key = {0}, value = {0}; http_json_next (object, &key, &value);)
    if (http_json_is (key, name) && *value.start != 'n')
      return value;

  return (HttpJson){NULL, 0};
}

gboolean
http_json_is (HttpJson value, const char *text)
{
  return value.length == strlen (text) + 2 && *value.start == '"'
         && memcmp (value.start + 1, text, value.length - 2) == 0;
}

char *
http_json_dup_string (HttpJson value)
{
  if (value.start == NULL || *value.start != '"')
    return NULL;
  if (memchr (value.start, '\\', value.length) == NULL)
    return g_strndup (value.start + 1, value.length - 2);

  g_autofree char *text = g_strndup (value.start, value.length);
  g_autoptr (JsonNode) node = json_from_string (text, NULL);

  return node != NULL ? json_node_dup_string (node) : NULL;
}

static void
add_name (GString *object, const char *name)
{
  g_string_append (object, object->str[object->len - 1] == '{' ? "\"" : ",\"");
  g_string_append (object, name);
  g_string_append (object, "\":");
}

void
http_json_add (GString *object, const char *name, HttpJson value)
{
  add_name (object, name);
  if (value.start != NULL)
    g_string_append_len (object, value.start, (gssize)value.length);
  else
    g_string_append (object, "null");
}

void
http_json_add_string (GString *object, const char *name, const char *text)
{
  add_name (object, name);
  g_string_append (object, text != NULL ? "\"" : "null");
  if (text == NULL)
    return;
  for (; *text != '\0'; text++)
    if ((guchar)*text < ' ' || *text == '"' || *text == '\\')
      g_string_append_printf (object, "\\u%04x", (guint)*text);
    else
      g_string_append_c (object, *text);
  g_string_append_c (object, '"');
}
