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

char **
safeguard_template_arguments (const char *name, va_list rest)
{
  GPtrArray *arguments = g_ptr_array_new ();

  for (; name != NULL; name = va_arg (rest, const char *))
    {
      const char *value = va_arg (rest, const char *);

      g_ptr_array_add (arguments, g_strdup (name));
      g_ptr_array_add (arguments, g_strdup (value != NULL ? value : ""));
    }
  g_ptr_array_add (arguments, NULL);

  return (char **)g_ptr_array_free (arguments, FALSE);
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
  GString *text = g_string_new (NULL);

  for (const char *c = template_text; *c != '\0'; c++)
    {
      const char *end = *c == '{' ? strchr (c, '}') : NULL;

      if (end == NULL)
        {
          g_string_append_c (text, *c);
          continue;
        }
      g_string_append (text, find_argument (arguments, c + 1, (gsize)(end - c - 1)));
      c = end;
    }

  return g_string_free (text, FALSE);
}

char *
safeguard_phrase_fill (const char *id, ...)
{
  va_list args;
  const char *first;

  va_start (args, id);
  first = va_arg (args, const char *);
  g_auto (GStrv) arguments = safeguard_template_arguments (first, args);
  va_end (args);

  return safeguard_template_fill (safeguard_phrase (id), (const char *const *)arguments);
}
