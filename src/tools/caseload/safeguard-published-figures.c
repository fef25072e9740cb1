/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Looks up the published figures for a council, a region or England, and child populations. */
#include "safeguard-published-figures-private.h"

#include <gio/gio.h>
#include <string.h>

#include "safeguard-ledger-private.h"

#include "safeguard-authorities-private.h"
#include "safeguard-packs.h"

#define FIGURES "/org/safeguard/published/children-in-need.csv"
#define POPULATION "/org/safeguard/published/population.csv"

/* The first columns. A region has its ONS code as its number, and England has no number. Rows are
 * sorted by number and then by year. */
#define NUMBER 1
#define AREA 2
#define NAME 3
#define REGION 4
#define N_NAMES 5

/* Splits a line into cells. No cell contains a comma. */
static char **
split (const char *line, const char *end)
{
  g_autofree char *text = g_strndup (line, (gsize)(end - line));

  return g_strsplit (text, ",", -1);
}

/* Whether the cell at @from equals @text. Moves @from to the next cell. */
static gboolean
match_cell (const char **from, const char *text)
{
  gsize length = strcspn (*from, ",\n");
  gboolean same = strlen (text) == length && strncmp (*from, text, length) == 0;

  *from += length + 1;

  return same;
}

static gboolean
line_matches (const char *line, const char *authority, gint year)
{
  char *next;

  /* The table names a year by its end, and @year is its start. */
  if (g_ascii_strtoll (line, &next, 10) - 1 > year || *next != ',')
    return FALSE;

  const char *cell = next + 1;

  return authority == NULL ? match_cell (&cell, "")
                           : match_cell (&cell, authority) || match_cell (&cell, authority);
}

/* Each line starts with its year. @other may be NULL. */
static gboolean
is_later (const char *line, const char *other)
{
  return other == NULL || strncmp (line, other, 4) > 0;
}

static SafeguardMeasureKind
kind_of (const char *id)
{
  guint kind = 0;

  while (kind < SAFEGUARD_MEASURE_N && strcmp (safeguard_measure_entries[kind].id, id) != 0)
    kind++;

  return (SafeguardMeasureKind)kind;
}

static SafeguardPublished *
published_new (char **header, char **cells)
{
  SafeguardPublished *self = g_new0 (SafeguardPublished, 1);

  self->year = (gint)g_ascii_strtoll (cells[0], NULL, 10) - 1;
  self->name = g_strdelimit (g_strdup (cells[NAME]), ";", ',');
  self->region = g_strdup (cells[REGION]);
  for (guint i = N_NAMES; header[i] != NULL && cells[i] != NULL; i++)
    {
      const char *of = strchr (cells[i], '/');
      SafeguardMeasureKind kind = kind_of (header[i]);

      if (of == NULL || kind == SAFEGUARD_MEASURE_N)
        continue;
      self->tally.numerators[kind] = (guint32)g_ascii_strtoull (cells[i], NULL, 10);
      self->tally.denominators[kind] = (guint32)g_ascii_strtoull (of + 1, NULL, 10);
    }

  return self;
}

SafeguardPublished *
safeguard_published_find (const char *authority, gint year)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), FIGURES,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_auto (GStrv) header = NULL;
  gsize length;
  const char *line = g_bytes_get_data (bytes, &length), *end = line + length, *feed;
  const char *latest = NULL;

  for (; (feed = memchr (line, '\n', (gsize)(end - line))) != NULL; line = feed + 1)
    {
      if (header == NULL)
        header = split (line, feed);
      else if (line_matches (line, authority, year) && is_later (line, latest))
        latest = line;
    }
  if (latest == NULL)
    return NULL;

  g_auto (GStrv) cells = split (latest, memchr (latest, '\n', (gsize)(end - latest)));

  return published_new (header, cells);
}

SafeguardPublished *
safeguard_published_find_region (const char *authority, gint year)
{
  /* A new authority has a region even in a year before its first figures. */
  SafeguardPublished *latest = safeguard_published_find (authority, G_MAXINT);
  SafeguardPublished *region = latest != NULL && *latest->region != '\0'
                                   ? safeguard_published_find (latest->region, year)
                                   : NULL;

  safeguard_published_free (latest);

  return region;
}

char *
safeguard_published_find_authority (const char *said)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), FIGURES,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_auto (GStrv) spellings = safeguard_area_spellings (said);
  const SafeguardAuthority *wanted = NULL;
  gsize length;
  const char *line = g_bytes_get_data (bytes, &length), *end = line + length, *feed;
  const char *latest = NULL;
  char *number = NULL;

  if (strlen (said) == 3 && strspn (said, "0123456789") == 3)
    return g_strdup (said);
  for (guint i = 0; wanted == NULL && spellings[i] != NULL; i++)
    wanted = safeguard_authorities_find (spellings[i]);
  /* An authority's number can change, so use the latest. */
  for (; wanted != NULL && (feed = memchr (line, '\n', (gsize)(end - line))) != NULL;
       line = feed + 1)
    {
      g_auto (GStrv) cells = split (line, feed);

      if (strcmp (cells[AREA], wanted->id) != 0 || !is_later (line, latest))
        continue;
      latest = line;
      g_free (number);
      number = g_strdup (cells[NUMBER]);
    }

  return number;
}

guint
safeguard_published_find_population (const char *authority, gint *year)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), POPULATION,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  const char *text = g_bytes_get_data (bytes, NULL); /* a resource ends in NUL */
  g_autofree char *start = g_strconcat ("\n", authority, ",", NULL);
  const char *line = strstr (text, start);

  if (line == NULL)
    return 0;

  g_auto (GStrv) years = split (text, strchr (text, '\n'));
  g_auto (GStrv) cells = split (line + 1, strchr (line + 1, '\n'));

  for (guint i = MIN (g_strv_length (years), g_strv_length (cells)) - 1; i > 0; i--)
    if (*cells[i] != '\0' && g_ascii_strtoll (years[i], NULL, 10) <= *year)
      {
        *year = (gint)g_ascii_strtoll (years[i], NULL, 10);
        return (guint)g_ascii_strtoull (cells[i], NULL, 10);
      }

  return 0;
}

void
safeguard_published_free (SafeguardPublished *self)
{
  if (self == NULL)
    return;
  g_free (self->name);
  g_free (self->region);
  g_free (self);
}

char *
safeguard_published_to_name (const SafeguardPublished *self)
{
  g_autofree char *year = safeguard_financial_year_to_text (self->year);

  return g_strdup_printf ("%s %s", self->name, year);
}
