/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary's sentences about files, sheets and rows that were not read. */
#include "safeguard-year-subjects-private.h"

/* The omissions that share a key, such as their file. The groups keep the order of the files. */
typedef char *(*MakeKey) (const SafeguardYearOmission *omission);

static char *
key_by_file (const SafeguardYearOmission *omission)
{
  return g_strdup (safeguard_year_name (omission->at.file, NULL));
}

static char *
key_by_sheet (const SafeguardYearOmission *omission)
{
  return g_strdup (safeguard_year_name (omission->at.sheet, ""));
}

static char *
key_by_reason (const SafeguardYearOmission *omission)
{
  return g_strdup (omission->reason);
}

/* Returns an array of arrays of omissions. (transfer full) */
static GPtrArray *
group (const GPtrArray *omissions, MakeKey make_key)
{
  g_autoptr (GHashTable) by_key = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GPtrArray *groups = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);

  for (guint i = 0; i < omissions->len; i++)
    {
      g_autofree char *key = make_key (omissions->pdata[i]);
      GPtrArray *members = g_hash_table_lookup (by_key, key);

      if (members == NULL)
        {
          members = g_ptr_array_new ();
          g_ptr_array_add (groups, members);
          g_hash_table_insert (by_key, g_steal_pointer (&key), members);
        }
      g_ptr_array_add (members, omissions->pdata[i]);
    }

  return groups;
}

static const SafeguardYearOmission *
get_first (const GPtrArray *omissions)
{
  return omissions->pdata[0];
}

typedef enum
{
  DETAIL_FILES,
  DETAIL_SHEETS,
  DETAIL_PARTS, /* sheets, and what is left out of each */
} Detail;

/* "2 struck-out rows, a copy"; NULL unless each omission has such a name. (transfer full) */
static char *
describe_parts (const GPtrArray *omissions)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < omissions->len; i++)
    {
      const SafeguardYearOmission *omission = omissions->pdata[i];

      if (omission->brief == NULL)
        return NULL;
      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", omission->brief);
    }

  return g_strdup (text->str);
}

/* "sheet Old", "sheet Log, row 4" or "3 places"; "" for a whole file. (transfer full) */
static char *
describe_sheet (const GPtrArray *omissions, Detail detail)
{
  const SafeguardCellPlace *at = &get_first (omissions)->at;
  g_autofree char *parts = detail == DETAIL_PARTS ? describe_parts (omissions) : NULL;

  if (parts != NULL)
    return at->sheet != NULL ? g_strdup_printf ("sheet %s: %s", at->sheet, parts)
                             : g_steal_pointer (&parts);

  GString *text = g_string_new (NULL);

  if (at->sheet != NULL)
    g_string_append_printf (text, "sheet %s%s", at->sheet, at->row != 0 ? " " : "");
  if (at->row != 0)
    g_string_append_printf (text, "at row %u", at->row);
  if (at->row != 0 && omissions->len > 1)
    g_string_append_printf (text, " and %u more", omissions->len - 1);

  return g_string_free (text, FALSE);
}

/* "a.xlsx (sheet Old, sheet Log at row 4)", or only how many sheets. (transfer full) */
static char *
describe_file (const GPtrArray *omissions, Detail detail)
{
  g_autoptr (GPtrArray) sheets = group (omissions, key_by_sheet);
  GString *text = g_string_new (get_first (omissions)->at.file);
  guint n = 0;

  if (detail == DETAIL_FILES && sheets->len > 1)
    {
      g_string_append_printf (text, " (all or part of %u sheets)", sheets->len);
      return g_string_free (text, FALSE);
    }
  for (guint i = 0; i < sheets->len; i++)
    {
      g_autofree char *sheet
          = describe_sheet (sheets->pdata[i], detail == DETAIL_SHEETS ? detail : DETAIL_PARTS);

      if (sheet[0] != '\0')
        g_string_append_printf (text, "%s%s", n++ == 0 ? " (" : ", ", sheet);
    }

  return g_string_free (g_string_append (text, n > 0 ? ")" : ""), FALSE);
}

/* In about @room characters. (transfer full) */
static char *
list_files (const GPtrArray *omissions, Detail detail, gsize room)
{
  g_autoptr (GPtrArray) files = group (omissions, key_by_file);
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < files->len; i++)
    g_ptr_array_add (texts, describe_file (files->pdata[i], detail));

  return safeguard_year_say_some (texts, room);
}

static GPtrArray *
list_with_reasons (const GPtrArray *omissions)
{
  g_autoptr (GPtrArray) reasons = group (omissions, key_by_reason);
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < reasons->len; i++)
    {
      g_autofree char *files = list_files (reasons->pdata[i], DETAIL_SHEETS, G_MAXINT);

      g_ptr_array_add (lines, g_strdup_printf ("Not read: %s: %s.", files,
                                               get_first (reasons->pdata[i])->reason));
    }

  return lines;
}

/* One sentence that fits in @rows: with the sheets, without them, or with as many files as fit.
 * (transfer full) */
static char *
list_briefly (const GPtrArray *omissions, guint rows)
{
  g_autoptr (GPtrArray) files = group (omissions, key_by_file);

  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *names
          = list_files (omissions, i == 0 ? DETAIL_PARTS : DETAIL_FILES, G_MAXINT);
      g_autofree char *line = g_strdup_printf ("Not read: %s.", names);

      if (safeguard_year_count_rows (line) <= rows)
        return g_steal_pointer (&line);
    }
  for (gsize room = (gsize)rows * 70 + 20;; room -= 10)
    {
      g_autofree char *names = list_files (omissions, DETAIL_FILES, room);
      g_autofree char *line = g_strdup_printf ("Not read, from %u file%s: %s.", files->len,
                                               files->len > 1 ? "s" : "", names);

      if (safeguard_year_count_rows (line) <= rows || room <= 20)
        return g_steal_pointer (&line);
    }
}

GPtrArray *
safeguard_year_describe_omissions (const SafeguardYearRecords *records, guint rows)
{
  g_autoptr (GPtrArray) omissions = g_ptr_array_new ();
  guint needed = 0;

  for (guint i = 0; i < records->omissions->len; i++)
    g_ptr_array_add (omissions, &g_array_index (records->omissions, SafeguardYearOmission, i));

  GPtrArray *lines = list_with_reasons (omissions);

  for (guint i = 0; i < lines->len; i++)
    needed += safeguard_year_count_rows (lines->pdata[i]);
  if (needed > rows)
    {
      g_ptr_array_set_size (lines, 0);
      g_ptr_array_add (lines, list_briefly (omissions, rows));
    }

  return lines;
}
