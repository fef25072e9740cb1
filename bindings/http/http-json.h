/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds values in JSON without building a tree, so that a record is passed on byte for byte and
 * only the library pays to parse it. Every text must end in a NUL. */
#pragma once

#include <glib.h>

/* One value, borrowed from its text. A missing value has no @start. */
typedef struct
{
  const char *start;
  gsize length;
} HttpJson;

/* The value in @text. It is missing unless all of @text is strict JSON in UTF-8. */
HttpJson http_json_parse (const char *text, gsize length);
/* Finds the first character that stops @text being one JSON object. Both numbers start at 1. */
void http_json_locate_error (const char *text, gsize length, guint *line, guint *column);
/* Moves @value to the next child of @parent, or to the first if it is missing. An object needs
 * @key. Returns FALSE at the end. */
gboolean http_json_next (HttpJson parent, HttpJson *key, HttpJson *value);
/* A member that is null counts as missing. */
HttpJson http_json_get (HttpJson object, const char *name);
/* Whether @value is the string @text, written without escapes. */
gboolean http_json_is (HttpJson value, const char *text);
/* NULL unless @value is a string. (transfer full) */
char *http_json_dup_string (HttpJson value);
/* Adds a member to an open object. A missing @value is written as null. */
void http_json_add (GString *object, const char *name, HttpJson value);
/* @text may be NULL. */
void http_json_add_string (GString *object, const char *name, const char *text);
