/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads agency names, including the business unit's abbreviations and cells with several names. */
#include "safeguard-office-budget-private.h"

#include <string.h>

#include "safeguard-name-key-private.h"
#include "safeguard-office-vocabulary-private.h"

#define ALL_PARTNERS "All partners"
#define LONGEST_NAME 120

/* A second key for @text, which every spelling of it has. An owner can be a person, so the "A" in
 * "A Lee" is kept. */
static const char *
make_name_key (SafeguardOffice *self, const char *text)
{
  gboolean has_initial = g_str_has_prefix (safeguard_office_key (self, text), "a ");
  g_autofree char *key = safeguard_name_make_key (text, has_initial ? SAFEGUARD_NAME_OF_PERSON
                                                                    : SAFEGUARD_NAME_OF_AGENCY);

  return g_string_chunk_insert_const (self->texts, key);
}

static const char *
look_up (SafeguardOffice *self, const char *text)
{
  const char *known = g_hash_table_lookup (self->agencies, safeguard_office_key (self, text));

  return known != NULL || strlen (text) > LONGEST_NAME
             ? known
             : g_hash_table_lookup (self->agencies, make_name_key (self, text));
}

static void
add_name (SafeguardOffice *self, const char *text, const char *full)
{
  const char *keys[] = {safeguard_office_key (self, text), make_name_key (self, text)};

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (*keys[0] != '\0' && full != NULL && !g_hash_table_contains (self->agencies, keys[i]))
      g_hash_table_insert (self->agencies, (gpointer)keys[i], (gpointer)full);
}

const char *
safeguard_office_find_agency (SafeguardOffice *self, const char *text)
{
  if (safeguard_office_says ("all-partners", text))
    return ALL_PARTNERS;

  const char *known = look_up (self, text), *open = strchr (text, '(');

  if (known != NULL || open == NULL || strlen (text) > LONGEST_NAME)
    return known;

  /* "Chair (Police)", "Police (deputy)" */
  g_autofree char *inside = g_strndup (open + 1, strcspn (open + 1, ")"));
  g_autofree char *before = g_strndup (text, (gsize)(open - text));

  known = look_up (self, inside);

  return known != NULL ? known : look_up (self, before);
}

const char *
safeguard_office_name_agency (SafeguardOffice *self, const char *text)
{
  const char *known = safeguard_office_find_agency (self, text);

  if (known != NULL || *safeguard_office_key (self, text) == '\0'
      || safeguard_office_says ("nobody", text))
    return known;

  g_autofree char *name = g_strstrip (g_strdelimit (g_strdup (text), "\r\n", ' '));

  known = safeguard_office_keep (self, name);
  add_name (self, text, known);

  return known;
}

/* "Police and CSC" are two, "Schools and Education" is one. */
static gboolean
split_at_word (SafeguardOffice *self, const char *text, GPtrArray *out)
{
  static const char *const joins[] = {"&", " and ", " with ", " v ", " vs ", " v. "};

  for (guint i = 0; i < G_N_ELEMENTS (joins) && strlen (text) <= LONGEST_NAME; i++)
    for (const char *at = strstr (text, joins[i]); at != NULL; at = strstr (at + 1, joins[i]))
      {
        g_autofree char *left = g_strstrip (g_strndup (text, (gsize)(at - text)));
        g_autofree char *right = g_strstrip (g_strdup (at + strlen (joins[i])));
        guint n_known = (safeguard_office_find_agency (self, left) != NULL)
                        + (safeguard_office_find_agency (self, right) != NULL);

        if (*left == '\0' || *right == '\0' || (joins[i][1] != 'v' && n_known < (i == 0 ? 1 : 2)))
          continue;
        g_ptr_array_add (out, (gpointer)safeguard_office_print (self, "%s", left));
        if (safeguard_office_find_agency (self, right) != NULL || !split_at_word (self, right, out))
          g_ptr_array_add (out, (gpointer)safeguard_office_print (self, "%s", right));
        return TRUE;
      }

  return FALSE;
}

/* Whether it names an organisation or a job. */
static gboolean
is_agency_or_role (SafeguardOffice *self, const char *text)
{
  return *text == '(' || safeguard_office_mentions ("role", text)
         || safeguard_vocabulary_covers (SAFEGUARD_LABEL_AGENCY, text)
         || (safeguard_office_find_agency (self, text) != NULL && strchr (text, ' ') == NULL);
}

/* "Jane Smith", "J. Smith", "DCI Smith" */
static gboolean
is_person (SafeguardOffice *self, const char *text)
{
  if (strchr (text, ' ') == NULL || strpbrk (text, "(/&,0123456789") != NULL)
    return FALSE;

  g_autoptr (GArray) words = safeguard_office_split (text);

  SAFEGUARD_ARRAY_FOREACH (SafeguardToken, word, words)
    if (!g_unichar_isupper (g_utf8_get_char (text + word->start)))
      return FALSE;

  return words->len <= 4
         && (safeguard_office_begins ("rank", text) || !is_agency_or_role (self, text));
}

static gboolean
ends_unfinished (const char *text)
{
  const char *last = strrchr (text, ' ');

  return safeguard_office_says ("continues", last != NULL ? last : text);
}

/* How many of @parts, from the first, are one owner: a person with their role and agency, or a name
 * that is wrapped. If that is more than one, it adds the owner to @out. */
static guint
join_parts (SafeguardOffice *self, char **parts, GPtrArray *out)
{
  if (parts[1] == NULL || *parts[1] == '\0' || strlen (parts[0]) + strlen (parts[1]) > LONGEST_NAME)
    return 1;
  if (ends_unfinished (parts[0]) || *parts[1] == '(')
    {
      g_ptr_array_add (out, (gpointer)safeguard_office_print (self, "%s %s", parts[0], parts[1]));
      return 2;
    }
  if (!is_person (self, parts[0]) || is_person (self, parts[1]) || strchr (parts[1], '(') != NULL
      || !is_agency_or_role (self, parts[1]) || safeguard_office_says ("all-partners", parts[1]))
    return 1;

  gboolean has_both = parts[2] != NULL
                      && !safeguard_vocabulary_covers (SAFEGUARD_LABEL_AGENCY, parts[1])
                      && safeguard_office_mentions ("role", parts[1])
                      && safeguard_vocabulary_covers (SAFEGUARD_LABEL_AGENCY, parts[2]);

  g_ptr_array_add (
      out, (gpointer)safeguard_office_print (self, "%s (%s)", parts[0], parts[has_both ? 2 : 1]));

  return has_both ? 3 : 2;
}

/* Splits at the strongest of @dividers first, so that "Children, Families; Police" can be two
 * names. */
static void
split (SafeguardOffice *self, const char *text, const char *const *dividers, GPtrArray *out)
{
  if (*safeguard_office_key (self, text) == '\0' || safeguard_office_says ("nobody", text))
    return;
  if (look_up (self, text) != NULL || (*dividers == NULL && !split_at_word (self, text, out)))
    g_ptr_array_add (out, (gpointer)safeguard_office_print (self, "%s", text));
  else if (*dividers != NULL)
    {
      g_auto (GStrv) parts = g_strsplit_set (text, *dividers, -1);

      gboolean may_join = strpbrk (*dividers, "\n,") != NULL;

      for (char **part = parts; *part != NULL; part++)
        g_strstrip (*part);
      for (char **part = parts; *part != NULL;)
        {
          guint n = may_join ? join_parts (self, part, out) : 1;

          if (n == 1)
            split (self, *part, dividers + 1, out);
          part += n;
        }
    }
}

GPtrArray *
safeguard_office_split_agencies (SafeguardOffice *self, const char *text)
{
  static const char *const dividers[] = {";|", "\n", "/+", ",", NULL};
  GPtrArray *names = g_ptr_array_new ();

  split (self, text, dividers, names);

  return names;
}

const char **
safeguard_office_name_agencies (SafeguardOffice *self, const char *text)
{
  g_autoptr (GPtrArray) typed = safeguard_office_split_agencies (self, text);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < typed->len; i++)
    {
      const char *name = safeguard_office_name_agency (self, typed->pdata[i]);

      if (name != NULL && g_hash_table_add (seen, (gpointer)name))
        g_ptr_array_add (names, (gpointer)name);
    }

  return safeguard_office_keep_list (self, names);
}

static void
add_short_name (SafeguardOffice *self, const char *brief, const char *full)
{
  add_name (self, brief, safeguard_office_name_agency (self, full));
}

static gboolean
read_short_name (SafeguardOfficeLine *line, gpointer data)
{
  const char *brief = safeguard_office_get (line, "short"),
             *full = safeguard_office_get (line, "full");

  if (*brief == '\0' || *full == '\0')
    return FALSE;
  if (safeguard_office_says ("colour", brief) || safeguard_office_says ("done", full)
      || safeguard_office_says ("open", full) || safeguard_office_says ("dropped", full)
      || safeguard_office_read_mark (full) != SAFEGUARD_MARK_UNKNOWN)
    for (guint i = 0; i < line->office->sheets->len; i++)
      safeguard_office_add_note (line->office, line->office->sheets->pdata[i],
                                 safeguard_office_print (line->office, "%s = %s", brief, full));
  else if (strlen (brief) > strlen (full) + 2)
    add_short_name (line->office, full, brief);
  else
    add_short_name (line->office, brief, full);

  return TRUE;
}

/* The column headed with @year, or otherwise the one for @field. */
static const SafeguardOfficeColumn *
find_contribution (const SafeguardOfficeLine *line, const char *field, guint year)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    if (column->is_series && safeguard_office_find_year (column->heading) == year)
      return column;

  return safeguard_office_find_column (line->table, field);
}

static void
check_contribution_units (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const SafeguardOfficeLine line = {self, table};
  const SafeguardOfficeColumn *columns[]
      = {find_contribution (&line, "before", self->records->year - 1),
         find_contribution (&line, "agreed", self->records->year)};

  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    if (columns[i] != NULL)
      {
        safeguard_office_check_unit (self, table, columns[i], SAFEGUARD_UNIT_POUNDS);
        safeguard_office_check_points (self, table, columns[i]);
      }
}

static gboolean
read_agency (SafeguardOfficeLine *line, gpointer places)
{
  SafeguardOffice *self = line->office;
  GArray *agencies = self->records->agencies;
  const char *name = safeguard_office_get_agency (line, "name"),
             *statutory = safeguard_office_get (line, "statutory");

  if (name == NULL)
    return safeguard_office_lacks (line, "name", "agency");
  add_name (self, safeguard_office_get (line, "short"), name);
  if (!g_hash_table_contains (places, name))
    {
      g_hash_table_insert (places, (gpointer)name, GUINT_TO_POINTER (agencies->len));
      g_array_append_vals (agencies,
                           &(SafeguardYearAgency){safeguard_office_place (line, NULL), name}, 1);
    }

  SafeguardYearAgency *agency = &g_array_index (
      agencies, SafeguardYearAgency, GPOINTER_TO_UINT (g_hash_table_lookup (places, name)));

  agency->is_statutory |= safeguard_office_says ("yes", statutory)
                          || safeguard_office_begins ("statutory", statutory);
  agency->has_last_year |= safeguard_office_get_pence (
      line, find_contribution (line, "before", self->records->year - 1), &agency->last_year);
  agency->has_agreed |= safeguard_office_get_pence (
      line, find_contribution (line, "agreed", self->records->year), &agency->agreed);

  return TRUE;
}

/* "CSC = Children's Services" beside a table. */
static void
read_legend (SafeguardOffice *self, const SafeguardOfficeSheet *sheet)
{
  GHashTableIter each;
  gpointer word, meaning;

  g_hash_table_iter_init (&each, sheet->legend);
  while (g_hash_table_iter_next (&each, &word, &meaning))
    if (strlen (word) > 1 && g_ascii_isalpha (*(char *)word) && g_ascii_isupper (*(char *)meaning)
        && strlen (meaning) > strlen (word) && !safeguard_office_says ("colour", word)
        && safeguard_office_read_mark (meaning) == SAFEGUARD_MARK_UNKNOWN)
      add_short_name (self, word, meaning);
}

void
safeguard_office_read_agencies (SafeguardOffice *self)
{
  g_autoptr (GPtrArray) mapped = safeguard_office_list_mapped (self, "name");
  g_autoptr (GHashTable) places = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < mapped->len; i += 2)
    add_short_name (self, mapped->pdata[i], mapped->pdata[i + 1]);
  safeguard_office_each (self, "names", read_short_name, NULL);
  for (guint i = 0; i < self->sheets->len; i++)
    read_legend (self, self->sheets->pdata[i]);
  for (guint i = 0; i < self->tables->len; i++)
    if (safeguard_office_table_is (self->tables->pdata[i], "agencies"))
      check_contribution_units (self, self->tables->pdata[i]);
  safeguard_office_each (self, "agencies", read_agency, places);
}

/* An attendee or a source of figures is one agency, even if its name has separators. */
static gboolean
learn_agency (SafeguardOfficeLine *line, gpointer data)
{
  const char *text = safeguard_office_get (line, "agency");

  if (strpbrk (text, ";/\n") == NULL)
    safeguard_office_name_agency (line->office, text);

  return FALSE;
}

void
safeguard_office_learn_agencies (SafeguardOffice *self)
{
  safeguard_office_each (self, "attendance", learn_agency, NULL);
  safeguard_office_each (self, "figures", learn_agency, NULL);
}
