/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-phrase-private.h"

#include "safeguard-index-private.h"

#include <string.h>

static const struct
{
  const char *id;
  const char *text;
} registry[] = {
#define PHRASE(id, text) {id, text},
#include "safeguard-phrase-registry.def"
#undef PHRASE
};

const char *
safeguard_phrase (const char *id)
{
  static gsize index;
  int place
      = safeguard_index_find_in (&index, registry, sizeof registry[0], G_N_ELEMENTS (registry), id);

  g_return_val_if_fail (place != SAFEGUARD_NOWHERE, id);

  return registry[place].text;
}

/* How many names and texts there are. */
static guint
count_arguments (const char *name, va_list rest)
{
  va_list copy;
  guint n = 0;

  va_copy (copy, rest);
  for (; name != NULL; name = va_arg (copy, const char *), n += 2)
    (void)va_arg (copy, const char *);
  va_end (copy);

  return n;
}

/* Puts them into @arguments as they are, and NULL after them. */
static void
list_arguments (const char *name, va_list rest, const char **arguments)
{
  for (; name != NULL; name = va_arg (rest, const char *))
    {
      const char *value = va_arg (rest, const char *);

      *arguments++ = name;
      *arguments++ = value != NULL ? value : "";
    }
  *arguments = NULL;
}

/* The result is one block. Free it with g_free(), not g_strfreev(). */
char **
safeguard_template_arguments (const char *name, va_list rest)
{
  const char **arguments = g_newa (const char *, count_arguments (name, rest) + 1);

  list_arguments (name, rest, arguments);

  gsize n = 0, length = 0;

  for (; arguments[n] != NULL; n++)
    length += strlen (arguments[n]) + 1;

  /* The strings follow the pointers in the same block. */
  char **copy = g_malloc ((n + 1) * sizeof *copy + length);
  char *at = (char *)(copy + n + 1);

  for (gsize i = 0; i < n; i++)
    {
      copy[i] = at;
      at = g_stpcpy (at, arguments[i]) + 1;
    }
  copy[n] = NULL;

  return copy;
}

static const char *
find_argument (const char *const *arguments, const char *name, gsize length)
{
  for (; *arguments != NULL; arguments += 2)
    if (strncmp (arguments[0], name, length) == 0 && arguments[0][length] == '\0')
      return arguments[1];

  g_return_val_if_reached ("");
}

char *
safeguard_template_fill (const char *template_text, const char *const *arguments)
{
  const char *rest = template_text, *open, *close;
  gsize size = strlen (template_text);

  /* Enough, unless an argument is used twice. */
  for (const char *const *argument = arguments; *argument != NULL; argument += 2)
    size += argument[1] != NULL ? strlen (argument[1]) : 0;

  GString *text = g_string_sized_new (size);

  while ((open = strchr (rest, '{')) != NULL && (close = strchr (open, '}')) != NULL)
    {
      g_string_append_len (text, rest, open - rest);
      g_string_append (text, find_argument (arguments, open + 1, (gsize)(close - open - 1)));
      rest = close + 1;
    }
  g_string_append (text, rest);

  return g_string_free (text, FALSE);
}

char *
safeguard_phrase_fill (const char *id, ...)
{
  va_list args;
  const char *first;

  va_start (args, id);
  first = va_arg (args, const char *);
  const char **arguments = g_newa (const char *, count_arguments (first, args) + 1);
  list_arguments (first, args, arguments);
  va_end (args);

  return safeguard_template_fill (safeguard_phrase (id), arguments);
}
