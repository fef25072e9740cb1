/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps the names of people in an attendance register from becoming groups or agencies. */
#include "safeguard-office-private.h"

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
  SAFEGUARD_OFFICE_FOREACH (SafeguardToken, token, tokens)
    if (!g_unichar_isupper (g_utf8_get_char (text + token->start))
        || safeguard_office_match ("organisation-word", token) > 0
        || safeguard_office_match ("partner-word", token) > 0
        || safeguard_office_match ("group-word", token) > 0)
      return FALSE;

  return tokens->len <= 4;
}

const char *
safeguard_office_remove_person (SafeguardOffice *self, const char *text)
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
      n_people += safeguard_office_remove_person (self, text) != text ? 1 : 0;
    }

  return n_people * 3 > n * 2;
}

static void
set_field (const SafeguardOfficeTable *table, SafeguardOfficeColumn *column, const char *field)
{
  column->field = safeguard_office_find_field (table->kind, field);
}

/* With no column for the agency, it is beside the person's name or above it. */
static void
replace_people (SafeguardOffice *self, SafeguardOfficeTable *table, SafeguardOfficeColumn *column)
{
  guint n_unknown = 0;

  set_field (table, column, "agency");
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index);
      const char *agency = safeguard_office_remove_person (self, text);

      /* A name that does not look like the others is still a person's, unless it says otherwise. */
      if (agency == text && !safeguard_office_mentions ("organisation-word", text)
          && !safeguard_office_mentions ("partner-word", text))
        agency = "";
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
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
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

  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      n += column->is_series ? 1 : 0;
      n_people += column->is_series
                  && safeguard_office_remove_person (self, column->heading) != column->heading;
    }
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (column->is_series && n_people * 3 > n * 2)
      {
        column->heading = safeguard_office_remove_person (self, column->heading);
        if (*column->heading == '\0' && !looks_like_person (column->top))
          column->heading = column->top;
        n_unknown += *column->heading == '\0' ? 1 : 0;
      }
  if (n_unknown > 0)
    safeguard_office_omit (self, safeguard_office_table_place (table, NULL), FALSE,
                           "some columns name a person but no agency, so their attendance is not "
                           "counted");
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
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (person == NULL && table->shape == SAFEGUARD_SHAPE_DAYS_ACROSS && column->field == NULL
        && !column->is_series && !column->is_mapped && lists_people (self, table, column))
      set_field (table, person = column, "person");
  if (agency != NULL && !agency->is_mapped && person == NULL
      && !safeguard_office_mentions ("agency-heading", agency->heading)
      && lists_people (self, table, agency))
    set_field (table, person = g_steal_pointer (&agency), "person");
  if (agency != NULL || person == NULL)
    return;
  if (!person->is_mapped && !lists_people (self, table, person))
    {
      set_field (table, person, "agency");
      return;
    }
  /* Beside a person, "Representing" is their agency, and not a list of deputies. */
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if ((column->field == NULL || strcmp (column->field->name, "deputy") == 0) && !column->is_series
        && !column->is_mapped)
      SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
        if (safeguard_office_mentions ("partner-word", safeguard_office_cell (row, column->index)))
          {
            set_field (table, column, "agency");
            safeguard_office_doubt_column (self, column, "its heading is not one that I know");
            return;
          }
  replace_people (self, table, person);
}
