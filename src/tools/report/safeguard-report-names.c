/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the reference of an incident in a text, however it is spaced, punctuated or wrapped. */
#include <string.h>

#include "safeguard-office-words-private.h"
#include "safeguard-report-labels-private.h"

/* If case is ignored, a shorter reference could match an ordinary word. */
#define SHORTEST_IN_ANY_CASE 3
/* A number with fewer digits is usually a count. It is a reference only after a word such as
 * "case", or if it is divided in the same way, as 25/3 is. */
#define MIN_DIGITS_ALONE 4
#define MAX_CASE_WORD 16

#define LEFT_OUT "[Text about an individual review has been removed.]"

struct _SafeguardIncidentNames
{
  GHashTable *keys;
  gsize longest;
};

/* The Latin letters and digits of a text, with a slash wherever something divides them. */
static void
append_character (GString *divided, const char *at)
{
  if (divided->len > 0 && !g_ascii_isalnum (at[-1]))
    g_string_append_c (divided, '/');
  g_string_append_c (divided, *at);
}

/* Returns the letters and digits alone, or for a short number "#12" or "25/3". (transfer full) */
static char *
make_key (const GString *divided)
{
  GString *key = g_string_sized_new (divided->len + 1);

  for (const char *at = divided->str; *at != '\0'; at++)
    if (*at != '/')
      g_string_append_c (key, *at);
  if (key->len < MIN_DIGITS_ALONE && strspn (key->str, "0123456789") == key->len)
    {
      if (key->len < divided->len)
        g_string_assign (key, divided->str);
      else
        g_string_prepend_c (g_string_erase (key, 0, (gssize)strspn (key->str, "0")), '#');
    }
  else if (key->len >= SHORTEST_IN_ANY_CASE)
    g_string_ascii_down (key);

  return g_string_free (key, FALSE);
}

static void
add_name (SafeguardIncidentNames *self, const char *name, gsize length)
{
  g_autoptr (GString) divided = g_string_new (NULL);
  gsize n = 0;

  for (const char *at = name; at < name + length; at++)
    if (g_ascii_isalnum (*at))
      {
        append_character (divided, at);
        n++;
      }
  if (n == 0)
    return;
  g_hash_table_add (self->keys, make_key (divided));
  self->longest = MAX (self->longest, MAX (n, MIN_DIGITS_ALONE - 1));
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

/* Whether a word or a number ends between these two characters. */
static gboolean
is_boundary (char before, char after)
{
  return !g_ascii_isalnum (before) || !g_ascii_isalnum (after)
         || g_ascii_isdigit (before) != g_ascii_isdigit (after);
}

/* In the same sentence. The full stop in "no. 7" does not end one. */
static gboolean
follows_case_word (const char *text, const char *at)
{
  const char *end = at, *start;

  while (end > text && !g_ascii_isalnum (end[-1])
         && !(end[-1] == '.' && end - text > 3 && g_ascii_isalpha (end[-4])
              && g_ascii_isalpha (end[-3])))
    end--;
  for (start = end; start > text && end - start < MAX_CASE_WORD && g_ascii_isalpha (start[-1]);)
    start--;

  g_autofree char *word = g_strndup (start, (gsize)(end - start));

  return (at > text && at[-1] == '#') || safeguard_office_says ("case-word", word);
}

/* Returns the end of the reference that begins at @start in @text, or NULL if none does. */
static const char *
match_name (const SafeguardIncidentNames *self,
            const char *text,
            const char *start,
            GString *divided)
{
  gsize n = 0;

  if (!g_ascii_isalnum (*start) || (start > text && !is_boundary (start[-1], *start)))
    return NULL;
  g_string_truncate (divided, 0);
  for (const char *at = start; *at != '\0' && n < self->longest; at++)
    {
      if (!g_ascii_isalnum (*at))
        continue;
      append_character (divided, at);
      n++;

      g_autofree char *key = is_boundary (at[0], at[1]) ? make_key (divided) : NULL;

      if (key != NULL && g_hash_table_contains (self->keys, key)
          && (*key != '#' || follows_case_word (text, start)))
        return at + 1;
    }

  return NULL;
}

/* A ledger may give "Review SI1/SI 2" or "Child A's review" as the purpose of a payment. */
gboolean
safeguard_incident_names_are_in (const SafeguardIncidentNames *self, const char *text)
{
  if (self == NULL || self->longest == 0 || text == NULL)
    return FALSE;

  g_autoptr (GString) divided = g_string_new (NULL);

  for (const char *at = text; *at != '\0'; at++)
    if (match_name (self, text, at, divided) != NULL)
      return TRUE;

  return FALSE;
}

/* A passage is a line and the lines that its sentences run on to. Returns the line break that ends
 * the passage, or the end of the text. */
static const char *
find_passage_end (const char *at)
{
  for (char last = '.'; *at != '\0'; at++)
    if (*at == '\n' && (strchr (".!?", last) != NULL || at[1 + strspn (at + 1, " \t")] == '\n'))
      break;
    else if (g_ascii_isalnum (*at) || strchr (".!?", *at) != NULL)
      last = *at;

  return at;
}

char *
safeguard_incident_names_remove (const SafeguardIncidentNames *self, const char *text)
{
  g_autoptr (GString) divided = g_string_new (NULL);
  GString *kept = g_string_new (NULL);

  for (const char *start = text; *start != '\0';)
    {
      const char *end = find_passage_end (start);
      gboolean names_one = FALSE;

      for (const char *at = start; self != NULL && at < end; at++)
        {
          const char *after = match_name (self, text, at, divided);

          names_one |= after != NULL;
          if (after != NULL && after > end)
            end = find_passage_end (after - 1);
        }
      if (names_one)
        g_string_append (kept, LEFT_OUT);
      else
        g_string_append_len (kept, start, end - start);
      if (*end != '\0')
        g_string_append_c (kept, *end++);
      start = end;
    }

  return g_string_free (kept, FALSE);
}
