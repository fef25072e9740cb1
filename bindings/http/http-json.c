/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http-json.h"

#include <json-glib/json-glib.h>
#include <string.h>

/* Above the library's own limit, so that it gives the error for a record. */
#define MAX_DEPTH 100

/* Each skip function returns the position after its value, or NULL if the value is not valid. */

/* Where this thread last found an error. */
static GPrivate error_position;

static const char *
fail (const char *at)
{
  g_private_set (&error_position, (gpointer)at);

  return NULL;
}

static const char *
skip_space (const char *at)
{
  while (*at == ' ' || *at == '\n' || *at == '\r' || *at == '\t')
    at++;

  return at;
}

static const char *
skip_string (const char *at)
{
  if (*at++ != '"')
    return fail (at - 1);
  for (; *at != '"'; at++)
    {
      if ((guchar)*at < ' ')
        return fail (at);
      if (*at != '\\')
        continue;
      if (*++at == '\0' || strchr ("\"\\/bfnrtu", *at) == NULL)
        return fail (at);
      for (int n = *at == 'u' ? 4 : 0; n > 0; n--)
        if (!g_ascii_isxdigit (*++at))
          return fail (at);
    }

  return at + 1;
}

static const char *
skip_digits (const char *at)
{
  return g_ascii_isdigit (*at) ? at + strspn (at, "0123456789") : fail (at);
}

static const char *
skip_number (const char *at)
{
  at += *at == '-';
  at = *at == '0' ? at + 1 : skip_digits (at);
  if (at != NULL && *at == '.')
    at = skip_digits (at + 1);
  if (at != NULL && (*at == 'e' || *at == 'E'))
    at = skip_digits (at + (at[1] == '+' || at[1] == '-' ? 2 : 1));

  return at;
}

static const char *skip_value (const char *at, guint depth);

static const char *
skip_children (const char *at, char end, guint depth)
{
  at = skip_space (at + 1);
  if (*at == end)
    return at + 1;
  while (depth < MAX_DEPTH)
    {
      if (end == '}')
        {
          if ((at = skip_string (at)) == NULL)
            return NULL;
          if (*(at = skip_space (at)) != ':')
            return fail (at);
          at = skip_space (at + 1);
        }
      if ((at = skip_value (at, depth + 1)) == NULL)
        return NULL;
      at = skip_space (at);
      if (*at != ',')
        return *at == end ? at + 1 : fail (at);
      at = skip_space (at + 1);
    }

  return fail (at);
}

static const char *
skip_value (const char *at, guint depth)
{
  if (*at == '"')
    return skip_string (at);
  if (*at == '{' || *at == '[')
    return skip_children (at, *at == '{' ? '}' : ']', depth);
  if (strncmp (at, "true", 4) == 0 || strncmp (at, "null", 4) == 0)
    return at + 4;

  return strncmp (at, "false", 5) == 0 ? at + 5 : skip_number (at);
}

static HttpJson
read_value (const char *at)
{
  const char *start = skip_space (at), *end = skip_value (start, 0);

  return end != NULL ? (HttpJson){start, (gsize)(end - start)} : (HttpJson){NULL, 0};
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
  const char *start = skip_space (skip_mark (text)), *valid_end;
  const char *end = *start == '{' ? skip_value (start, 0) : start;
  const char *error = end != NULL ? skip_space (end) : g_private_get (&error_position);

  g_utf8_validate_len (text, length, &valid_end);
  *line = *column = 1;
  for (const char *at = skip_mark (text); at < MIN (error, valid_end); at = g_utf8_next_char (at))
    {
      *line += *at == '\n';
      *column = *at == '\n' ? 1 : *column + 1;
    }
}

HttpJson
http_json_parse (const char *text, gsize length)
{
  HttpJson value = read_value (skip_mark (text));

  return value.start != NULL && skip_space (value.start + value.length) == text + length
                 && g_utf8_validate_len (text, length, NULL)
             ? value
             : (HttpJson){NULL, 0};
}

gboolean
http_json_next (HttpJson parent, HttpJson *key, HttpJson *value)
{
  if (parent.start == NULL || *parent.start != (key != NULL ? '{' : '['))
    return FALSE;

  const char *at = value->start != NULL ? skip_space (value->start + value->length) : parent.start;

  if (*at == '}' || *at == ']')
    return FALSE;
  *value = read_value (at + 1);
  if (key != NULL && value->start != NULL)
    {
      *key = *value;
      *value = read_value (skip_space (key->start + key->length) + 1);
    }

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
