/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps the names of people in an attendance register from becoming groups or agencies. */
#include "safeguard-office-organisations-private.h"

#include <string.h>

#define MAX_NAME_LENGTH 120

/* "Jo Tarn", "Supt A. Reed" or "Mo Vale-Jones", but not "Public Health". */
static gboolean
looks_like_person (const char *text)
{
  if (strlen (text) > MAX_NAME_LENGTH / 2 || strpbrk (text, "0123456789&/") != NULL)
    return FALSE;

  g_autoptr (GArray) tokens = safeguard_office_split (text);

  if (tokens->len < 2 || tokens->len > 5)
    return FALSE;
  if (safeguard_office_begins ("personal-title", text))
    return TRUE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardToken, token, tokens)
    if (!g_unichar_isupper (g_utf8_get_char (text + token->start))
        || safeguard_office_match ("organisation-word", token) > 0
        || safeguard_office_match ("partner-word", token) > 0
        || safeguard_office_match ("group-word", token) > 0)
      return FALSE;

  return tokens->len <= 4;
}

/* "Police" from "Jo Tarn (Police)", "" from "Jo Tarn", and @text itself if it names no person. */
static const char *
remove_person (SafeguardOffice *self, const char *text)
{
  if (strlen (text) > MAX_NAME_LENGTH)
    return text;

  g_autoptr (GString) divided = g_string_new (text);
  const char *agency = "";
  gboolean has_person = FALSE;

  g_string_replace (divided, " - ", ",", 0);
  g_string_replace (divided, " – ", ",", 0);

  g_auto (GStrv) parts = g_strsplit_set (divided->str, "(),\n", -1);

  for (char **part = parts; *part != NULL; part++)
    if (looks_like_person (g_strstrip (*part)) && (!has_person || *agency != '\0'))
      has_person = TRUE;
    else if (**part != '\0' && !safeguard_office_says ("meeting-role", *part))
      agency = safeguard_office_print (self, "%s", *part);

  return has_person ? agency : text;
}

static gboolean
lists_people (SafeguardOffice *self,
              const SafeguardOfficeTable *table,
              const SafeguardOfficeColumn *column)
{
  guint n = 0, n_people = 0;

  for (guint r = 0; r < MIN (table->rows->len, 200); r++)
    {
      const char *text = safeguard_office_cell (&g_array_index (table->rows, SafeguardOfficeRow, r),
                                                column->index);

      n += *text != '\0' ? 1 : 0;
      n_people += remove_person (self, text) != text ? 1 : 0;
    }

  return n_people * 3 > n * 2;
}

static void
set_field (const SafeguardOfficeTable *table, SafeguardOfficeColumn *column, const char *field)
{
  column->field = safeguard_office_find_field (table->kind, field);
}

/* "Police" from "Superintendent, Police"; otherwise "". */
static const char *
find_agency_in_role (SafeguardOffice *self, const char *role)
{
  const char *comma = strrchr (role, ',');

  return comma != NULL && safeguard_office_mentions ("partner-word", comma)
             ? safeguard_office_print (self, "%s", comma + 1 + strspn (comma + 1, " "))
             : "";
}

/* Initials, or a first name alone, are a person's if a role is beside them. */
static gboolean
has_roles_but_no_agencies (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (safeguard_office_mentions ("partner-word", safeguard_office_cell (row, column->index)))
      return FALSE;

  return safeguard_office_find_column (table, "role") != NULL;
}

/* With no column for the agency, it is beside the person's name or above it. */
static void
replace_people (SafeguardOffice *self, SafeguardOfficeTable *table, SafeguardOfficeColumn *column)
{
  guint n_unknown = 0;

  set_field (table, column, "agency");
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index);
      const char *agency = remove_person (self, text);

      /* A name that does not look like the others is still a person's, unless it says otherwise. */
      if (agency == text && !safeguard_office_mentions ("organisation-word", text)
          && !safeguard_office_mentions ("partner-word", text))
        agency = "";
      if (*agency == '\0')
        agency = find_agency_in_role (
            self, safeguard_office_get (&(SafeguardOfficeLine){self, table, row}, "role"));
      if (*agency == '\0' && safeguard_office_mentions ("partner-word", row->section)
          && !safeguard_office_mentions ("group-word", row->section))
        agency = row->section;
      if (*text != '\0')
        row->cells[column->index] = agency;
      n_unknown += *text != '\0' && *agency == '\0' ? 1 : 0;
    }
  if (n_unknown > 0)
    safeguard_office_omit (
        self, safeguard_office_table_place (table, column), FALSE,
        safeguard_office_print (self,
                                "the register does not give the agency of %u of its people, so "
                                "their attendance is not counted",
                                n_unknown));
}

/* A group has several members, so a column in which each row has its own value lists something
 * else. */
static void
check_groups (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SafeguardOfficeColumn *column = safeguard_office_find_column (table, "group");
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  guint n_groups = 0;

  if (column == NULL || column->is_mapped || table->shape != SAFEGUARD_SHAPE_DAYS_ACROSS)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (*safeguard_office_cell (row, column->index) != '\0'
        && g_hash_table_add (seen, (gpointer)row->cells[column->index]))
      n_groups += safeguard_office_mentions ("group-word", row->cells[column->index]) ? 1 : 0;
  if (n_groups > 0 || g_hash_table_size (seen) * 3 < table->rows->len * 2)
    return;
  if (lists_people (self, table, column))
    {
      set_field (table, column, "person");
      safeguard_office_doubt_column (self, column,
                                     "each group would have one member, who is a person");
    }
  else if (table->rows->len > 2)
    safeguard_office_doubt_column (self, column, "each group would have only one member");
}

static void
replace_people_across (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  guint n = 0, n_people = 0, n_unknown = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      n += column->is_series ? 1 : 0;
      n_people += column->is_series && remove_person (self, column->heading) != column->heading;
    }
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (column->is_series && n_people * 3 > n * 2)
      {
        column->heading = remove_person (self, column->heading);
        if (*column->heading == '\0' && !looks_like_person (column->top))
          column->heading = column->top;
        n_unknown += *column->heading == '\0' ? 1 : 0;
      }
  if (n_unknown > 0)
    safeguard_office_omit (self, safeguard_office_table_place (table, NULL), FALSE,
                           "some columns name a person but no agency, so their attendance is not "
                           "counted");
}

/* The agencies in "Jo Tarn (Council); Al Reed, Police". It adds to both counts. */
static const char *
list_agencies (SafeguardOffice *self, const char *text, guint *n_people, guint *n_agencies)
{
  g_auto (GStrv) names = g_strsplit_set (text, ";,\n", -1);
  g_autoptr (GString) agencies = g_string_new (NULL);

  for (char **name = names; *name != NULL; name++)
    {
      const char *agency = remove_person (self, g_strstrip (*name));

      *n_people += agency != *name ? 1 : 0;
      *n_agencies += *agency != '\0' ? 1 : 0;
      if (*agency != '\0')
        g_string_append_printf (agencies, "%s%s", agencies->len > 0 ? "; " : "", agency);
    }

  return safeguard_office_print (self, "%s", agencies->str);
}

static void
replace_people_in_lists (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  static const char *const fields[] = {"came", "deputy", "apologies", "absent", NULL};
  guint n_people = 0, n_agencies = 0;

  /* The first pass only counts, because an agency such as "Turning Point" looks like a person. */
  for (int replaces = FALSE; replaces <= TRUE; replaces++)
    {
      if (replaces && n_people * 3 <= n_agencies * 2)
        return;
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
        for (guint r = 0; column->field != NULL && g_strv_contains (fields, column->field->name)
                          && r < (replaces ? table->rows->len : MIN (table->rows->len, 200));
             r++)
          {
            SafeguardOfficeRow *row = &g_array_index (table->rows, SafeguardOfficeRow, r);
            const char *text = safeguard_office_cell (row, column->index);
            const char *agencies = list_agencies (self, text, &n_people, &n_agencies);

            if (replaces && *text != '\0')
              row->cells[column->index] = agencies;
          }
    }
  if (n_people > n_agencies)
    safeguard_office_omit (
        self, safeguard_office_table_place (table, NULL), FALSE,
        "some people are listed without their agency, so their attendance is not counted");
}

/* An independent member has no agency, and must not be given the one in the row above. */
static void
name_independent_members (SafeguardOffice *self,
                          SafeguardOfficeTable *table,
                          const SafeguardOfficeColumn *agency)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (agency->index < row->n_cells && *row->cells[agency->index] == '\0'
        && safeguard_office_is_independent_post (
            safeguard_office_get (&(SafeguardOfficeLine){self, table, row}, "role")))
      row->cells[agency->index] = "Independent members";
}

void
safeguard_office_find_people (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  if (!safeguard_office_table_is (table, "attendance"))
    return;
  if (table->shape == SAFEGUARD_SHAPE_NAMES_ACROSS)
    {
      replace_people_across (self, table);
      return;
    }
  check_groups (self, table);

  SafeguardOfficeColumn *agency = safeguard_office_find_column (table, "agency");
  SafeguardOfficeColumn *person = safeguard_office_find_column (table, "person");

  /* The first column of a register may have no heading, or the name of the group. */
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (person == NULL && table->shape == SAFEGUARD_SHAPE_DAYS_ACROSS && column->field == NULL
        && !column->is_series && !column->is_mapped && lists_people (self, table, column))
      set_field (table, person = column, "person");
  if (agency != NULL && !agency->is_mapped && person == NULL
      && !safeguard_office_mentions ("agency-heading", agency->heading)
      && lists_people (self, table, agency))
    set_field (table, person = g_steal_pointer (&agency), "person");
  if (agency == NULL && person == NULL && table->shape == SAFEGUARD_SHAPE_LIST)
    replace_people_in_lists (self, table);
  if (agency != NULL)
    name_independent_members (self, table, agency);
  if (agency != NULL || person == NULL)
    return;
  if (!person->is_mapped && !lists_people (self, table, person)
      && !has_roles_but_no_agencies (table, person))
    {
      set_field (table, person, "agency");
      return;
    }
  /* Beside a person, "Representing" is their agency, and not a list of deputies. */
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if ((column->field == NULL || strcmp (column->field->name, "deputy") == 0) && !column->is_series
        && !column->is_mapped)
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
        if (safeguard_office_mentions ("partner-word", safeguard_office_cell (row, column->index)))
          {
            set_field (table, column, "agency");
            if (safeguard_office_match_column (self, table, column, column->field, NULL)
                != SAFEGUARD_HEADING_KNOWN)
              safeguard_office_doubt_column (self, column, "its heading is not a known name");
            return;
          }
  replace_people (self, table, person);
}
