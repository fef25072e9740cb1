/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What tables and fields mean in plain words, from lists/meanings.txt. */
#include "safeguard-office-private.h"

#include <string.h>

static char **
split_line (const char *text)
{
  char **parts = g_strsplit (text, "|", -1);

  for (char **part = parts; *part != NULL; part++)
    g_strstrip (*part);

  return parts;
}

/* Makes a pair from each "HEADING = FIELD" or "HEADING". */
static const char *const *
list_ambiguous (char *const *parts)
{
  GPtrArray *pairs = g_ptr_array_new ();

  for (; *parts != NULL; parts++)
    {
      g_auto (GStrv) sides = g_strsplit (*parts, "=", 2);

      g_ptr_array_add (pairs, safeguard_office_fold (sides[0]));
      g_ptr_array_add (pairs, g_strdup (sides[1] != NULL ? g_strstrip (sides[1]) : ""));
    }
  g_ptr_array_add (pairs, NULL);

  return (const char *const *)g_ptr_array_free (pairs, FALSE);
}

static void
describe_field (const SafeguardOfficeKind *kind, const char *line)
{
  g_auto (GStrv) sides = g_strsplit (line, ":", 2);
  g_auto (GStrv) words = g_strsplit (sides[0], " ", -1);
  SafeguardOfficeField *field
      = (SafeguardOfficeField *)safeguard_office_find_field (kind, words[0]);
  const char *const *flags = (const char *const *)words + 1;

  g_return_if_fail (field != NULL);

  g_auto (GStrv) parts = split_line (sides[1]);

  field->meaning = g_strdup (parts[0]);
  field->ambiguous = list_ambiguous (parts + 1);
  field->importance = g_strv_contains (flags, "decides")    ? SAFEGUARD_FIELD_DECIDES
                      : g_strv_contains (flags, "harmless") ? SAFEGUARD_FIELD_HARMLESS
                                                            : SAFEGUARD_FIELD_MATTERS;
}

static void
describe_by_default (SafeguardOfficeField *field)
{
  static const char *const none[] = {NULL};
  gboolean is_other = strcmp (field->name, "other") == 0;

  field->meaning = is_other ? "other information, which is not used"
                            : g_strdup_printf ("the '%s' column", field->usual);
  field->ambiguous = none;
  field->importance
      = field->type == SAFEGUARD_OFFICE_FIELD_DAY || field->type == SAFEGUARD_OFFICE_FIELD_NUMBER
            ? SAFEGUARD_FIELD_DECIDES
        : field->is_asked ? SAFEGUARD_FIELD_MATTERS
                          : SAFEGUARD_FIELD_HARMLESS;
}

static SafeguardOfficeKind *
describe_kind (const GPtrArray *kinds, const char *line)
{
  gsize end = strcspn (line, "]");
  g_autofree char *name = g_strndup (line + 1, end - 1);
  g_auto (GStrv) parts = split_line (line + end + 1);

  for (guint i = 0; i < kinds->len; i++)
    {
      SafeguardOfficeKind *kind = kinds->pdata[i];

      if (strcmp (kind->name, name) != 0)
        continue;
      kind->meaning = g_strdup (parts[0]);
      kind->neutral_words = g_strsplit (parts[1] != NULL ? parts[1] : "", " ", -1);
      return kind;
    }
  g_return_val_if_reached (NULL);
}

void
safeguard_office_add_meanings (const GPtrArray *kinds)
{
  const SafeguardOfficeKind *current = NULL;

  for (const char *const *line = safeguard_office_meanings_list; *line != NULL; line++)
    if (**line == '[')
      current = describe_kind (kinds, *line);
    else if (current != NULL)
      describe_field (current, *line);
  for (guint i = 0; i < kinds->len; i++)
    {
      SafeguardOfficeKind *kind = kinds->pdata[i];

      if (kind->meaning == NULL)
        {
          kind->meaning = g_strdup_printf ("a %s table", kind->name);
          kind->neutral_words = g_new0 (char *, 1);
        }
      for (guint f = 0; f < kind->fields->len; f++)
        if (((SafeguardOfficeField *)kind->fields->pdata[f])->meaning == NULL)
          describe_by_default (kind->fields->pdata[f]);
    }
}
