/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whether a text names a single incident, however its reference is spaced or punctuated. */
#include <string.h>

#include "safeguard-report-public-private.h"

/* A shorter reference may be a word, if its case is not heeded. */
#define SHORTEST_IN_ANY_CASE 3

struct _SafeguardIncidentNames
{
  GHashTable *keys;
  gsize longest;
};

static char *
make_key (const GString *letters)
{
  return letters->len < SHORTEST_IN_ANY_CASE ? g_strdup (letters->str)
                                             : g_ascii_strdown (letters->str, -1);
}

/* By its Latin letters and digits. A number alone names nothing. */
static void
add_name (SafeguardIncidentNames *self, const char *name, gsize length)
{
  g_autoptr (GString) letters = g_string_new (NULL);

  for (gsize i = 0; i < length; i++)
    if (g_ascii_isalnum (name[i]))
      g_string_append_c (letters, name[i]);
  if (strspn (letters->str, "0123456789") == letters->len)
    return;
  g_hash_table_add (self->keys, make_key (letters));
  self->longest = MAX (self->longest, letters->len);
}

SafeguardIncidentNames *
safeguard_incident_names_new (const SafeguardYearRecords *records)
{
  SafeguardIncidentNames *self = g_new0 (SafeguardIncidentNames, 1);

  self->keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; records != NULL && i < records->incidents->len; i++)
    {
      const char *ref = g_array_index (records->incidents, SafeguardYearIncident, i).ref;
      const char *bracket = ref != NULL ? strchr (ref, '(') : NULL;

      if (ref != NULL)
        add_name (self, ref, strlen (ref));
      if (bracket == NULL)
        continue;
      /* "Baby L (SI2)" has two names, "SI2 (neglect)" one. */
      add_name (self, ref, (gsize)(bracket - ref));
      if (strpbrk (bracket, "0123456789") != NULL || strchr (bracket, ' ') != NULL)
        add_name (self, bracket, strlen (bracket));
    }

  return self;
}

void
safeguard_incident_names_free (SafeguardIncidentNames *self)
{
  g_hash_table_unref (self->keys);
  g_free (self);
}

static gboolean
begins_with_name (const SafeguardIncidentNames *self, const char *text, GString *letters)
{
  g_string_truncate (letters, 0);
  for (const char *at = text; *at != '\0' && letters->len < self->longest; at++)
    {
      if (!g_ascii_isalnum (*at))
        continue;
      g_string_append_c (letters, *at);

      g_autofree char *key = g_ascii_isalnum (at[1]) ? NULL : make_key (letters);

      if (key != NULL && g_hash_table_contains (self->keys, key))
        return TRUE;
    }

  return FALSE;
}

/* A ledger may give "Review SI1/SI 2" or "Child A's review" as the purpose of a payment. */
gboolean
safeguard_incident_names_are_in (const SafeguardIncidentNames *self, const char *text)
{
  g_autoptr (GString) letters = g_string_new (NULL);

  for (const char *at = text; at != NULL && *at != '\0'; at++)
    if (g_ascii_isalnum (*at) && (at == text || !g_ascii_isalnum (at[-1]))
        && begins_with_name (self, at, letters))
      return TRUE;

  return FALSE;
}
