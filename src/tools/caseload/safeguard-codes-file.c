/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and drafts a council's codes file. */
#include "safeguard-table-codes-private.h"

#include <string.h>

#include "safeguard-cell-private.h"
#include "safeguard-csv-writer-private.h"
#include "safeguard-file-whole-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-issue-remedy-private.h"

enum
{
  COLUMN,
  VALUE,
  MEANS,
  CODE, /* a file need not have it */
  N_HEADINGS,
};

static constexpr gsize SAMPLE_BYTES = 64 * 1024;

gboolean
safeguard_codes_file_has_name (const char *name)
{
  g_autofree char *base = g_path_get_basename (name);

  return g_ascii_strcasecmp (base, SAFEGUARD_CODES_FILE) == 0;
}

/* Such as "conference or other". (transfer full) */
static char *
list_choices (const SafeguardCodedColumn *column)
{
  GString *text = g_string_new (NULL);

  SAFEGUARD_NODE_FOREACH (meaning, safeguard_node_get (column->rules, "values"))
    g_string_append_printf (text, "%s%s", text->len > 0 ? " or " : "", meaning->key);

  return g_string_free (text, FALSE);
}

/* --- reading */

/* @data gets the place of each heading, or -1. */
static guint
fit_headings (const SafeguardExtractRow *row, gpointer data)
{
  static const char *const names[N_HEADINGS] = {"column", "value", "means", "code"};
  int *places = data;

  for (guint i = 0; i < N_HEADINGS; i++)
    places[i] = -1;
  for (guint place = 0; place < row->n_held; place++)
    {
      g_autofree char *name = safeguard_case_name_strip (row->held[place]);

      for (guint i = 0; i < N_HEADINGS; i++)
        if (places[i] < 0 && g_str_equal (name, names[i]))
          places[i] = (int)place;
    }

  return places[COLUMN] >= 0 && places[VALUE] >= 0 && places[MEANS] >= 0
             ? SAFEGUARD_HEADING_FITS_WHOLLY
             : 0;
}

static guint
fit_delimiter (const SafeguardExtract *extract, gpointer places)
{
  return safeguard_heading_find (extract, 0, fit_headings, places) >= 0;
}

/* (transfer full) */
static char *
read_cell (const SafeguardExtractRow *row, int place)
{
  SafeguardCell cell
      = safeguard_cell_read (place >= 0 ? safeguard_extract_field (row, (guint)place) : "");

  return g_strndup (cell.text, cell.length);
}

static gboolean
is_code (const char *text)
{
  return strlen (text) == SAFEGUARD_CODE_LENGTH && g_ascii_tolower (*text) == 'c'
         && strspn (text, "0123456789abcdefABCDEF") == SAFEGUARD_CODE_LENGTH;
}

/* Returns what is wrong with the line, or NULL. It never quotes the line. (transfer full) */
static char *
read_answer (SafeguardTableCodes *self, const SafeguardExtractRow *row, const int *places)
{
  g_autofree char *written = read_cell (row, places[COLUMN]);
  g_autofree char *heading = g_ascii_strdown (written, -1);
  g_autofree char *text = read_cell (row, places[VALUE]), *code = read_cell (row, places[CODE]);
  g_autofree char *means = read_cell (row, places[MEANS]);
  SafeguardCodedColumn *column = g_hash_table_lookup (self->columns, heading);

  if (row->fault != NULL)
    return g_strdup ("Check its quotation marks");
  if (*means == '\0')
    return NULL;
  if (column == NULL)
    return g_strdup ("In 'column', give the heading of a coded column, such as lega_legal_status");

  const char *meaning = safeguard_coded_column_find_known (column, means);
  g_autofree char *choices = list_choices (column);

  if (meaning == NULL)
    return g_strdup_printf ("In 'means', give %s", choices);
  if (*code != '\0' && !is_code (code))
    return g_strdup ("Restore its 'code' from the draft, or leave that cell empty");
  if (*code == '\0' && *text == '\0' && !column->is_setting)
    return g_strdup ("Give its 'value'");

  SafeguardCodedValue *value
      = safeguard_table_codes_get_value (self, column, column->is_setting ? "" : text,
                                         *code != '\0' && !column->is_setting ? code : NULL);

  /* The order of the lines must not decide. */
  if (value->is_answered && value->meaning != meaning)
    {
      value->meaning = NULL;
      return g_strdup ("Another line has a different meaning for the same value or code, so "
                       "neither is used. Delete one of them");
    }
  value->is_answered = TRUE;
  value->meaning = meaning;

  return NULL;
}

gboolean
safeguard_case_rows_read_codes (SafeguardCaseRows *rows,
                                const char *name,
                                GBytes *bytes,
                                GError **error)
{
  SafeguardTableCodes *self = safeguard_case_rows_get_codes (rows);
  int places[N_HEADINGS];
  gsize length;
  const char *text = g_bytes_get_size (bytes) > 0 ? g_bytes_get_data (bytes, NULL) : "";

  length = g_bytes_get_size (bytes);

  char delimiter
      = safeguard_delimiter_find (text, MIN (length, SAMPLE_BYTES), fit_delimiter, places);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read (
      name, text, length, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  if (extract == NULL)
    return FALSE;

  int headings = safeguard_heading_find (extract, 0, fit_headings, places);

  if (headings < 0)
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_MISSING_KEY,
                                       &(SafeguardPlace){name, 1},
                                       "Restore them, or draft the file again with --draft-codes.",
                                       "the codes file lacks the headings column, value and means");
      return FALSE;
    }
  self->has_file = TRUE;
  for (guint i = (guint)headings + 1; i < safeguard_extract_get_n_rows (extract); i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);
      g_autofree char *remedy = read_answer (self, row, places);

      if (remedy == NULL)
        continue;

      g_autofree char *message
          = g_strconcat ("a line of the codes file is ignored. ", remedy, NULL);

      safeguard_case_rows_report (rows, &(SafeguardCaseSpot){name, row->line, row->line},
                                  SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_VALUE,
                                  SAFEGUARD_ERROR_WRONG_VALUE, message);
    }

  return TRUE;
}

gboolean
safeguard_case_rows_read_codes_beside (SafeguardCaseRows *rows, const char *path, GError **error)
{
  g_autofree char *folder = g_path_get_dirname (path);
  g_autofree char *own = g_build_filename (folder, SAFEGUARD_CODES_FILE, NULL);

  if (safeguard_case_rows_get_codes (rows)->has_file || !g_file_test (own, G_FILE_TEST_EXISTS))
    return TRUE;

  g_autoptr (GBytes) bytes
      = safeguard_file_read_whole (own, SAFEGUARD_EXTRACT_MAX_BYTES, NULL, error);

  return bytes != NULL && safeguard_case_rows_read_codes (rows, SAFEGUARD_CODES_FILE, bytes, error);
}

/* --- the draft */

static void
add_line (GString *csv, const SafeguardCodedValue *value, GHashTable *open)
{
  g_autofree char *choices = list_choices (value->column);

  safeguard_csv_add_cell (csv, value->column->rules->key);
  safeguard_csv_add_cell (csv, value->text);
  safeguard_csv_add_cell (csv, value->meaning);
  safeguard_csv_add_cell (csv, choices);
  g_string_append_printf (csv, ",%u,%u", value->n_rows,
                          safeguard_coded_value_count_open (value, open));
  safeguard_csv_add_cell (csv, safeguard_node_say (value->column->rules, "affects"));
  safeguard_csv_add_cell (csv, value->code);
  g_string_append (csv, "\r\n");
}

char *
safeguard_table_codes_draft (const SafeguardTableCodes *self, GHashTable *open)
{
  g_autoptr (GPtrArray) unknown = safeguard_table_codes_list_unknown (self, open);
  GString *csv = g_string_new ("column,value,means,choices,rows,open_cases,affects,code\r\n");

  for (guint i = 0; i < unknown->len; i++)
    add_line (csv, unknown->pdata[i], open);
  for (guint i = 0; i < self->values->len; i++)
    {
      const SafeguardCodedValue *value = self->values->pdata[i];

      if (value->is_answered && (value->meaning != NULL || value->n_rows == 0))
        add_line (csv, value, open);
    }

  return g_string_free (csv, FALSE);
}
