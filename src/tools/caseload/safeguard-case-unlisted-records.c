/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds and ends the open records that a later list leaves out. */
#include "safeguard-case-gaps-private.h"

#include "safeguard-case-sources-private.h"
#include "safeguard-ledger-private.h"

/* A record can be open in an older file and absent from a later list. It has probably ended, but no
 * file says when. safeguard-case-untracked-work.c does the same for the census. */

static const struct
{
  SafeguardCaseSource list;
  SafeguardCaseKind kind;
} lists[] = {
    {SAFEGUARD_CASE_SOURCE_LIST_4, SAFEGUARD_CASE_ASSESSMENT},
    {SAFEGUARD_CASE_SOURCE_LIST_5, SAFEGUARD_CASE_ENQUIRY},
    {SAFEGUARD_CASE_SOURCE_LIST_7, SAFEGUARD_CASE_PLAN},
    {SAFEGUARD_CASE_SOURCE_LIST_8, SAFEGUARD_CASE_CARE},
};

/* Identifies a record in any file. Care is identified by the child alone, because SSDA903 has the
 * dates of episodes and list 8 has the start of care. */
static SafeguardCaseRow
make_key (const SafeguardCaseRow *row)
{
  if (row->kind == SAFEGUARD_CASE_CARE || row->kind == SAFEGUARD_CASE_CARE_EPISODE)
    return (SafeguardCaseRow){.child = row->child, .kind = SAFEGUARD_CASE_CARE};

  return (SafeguardCaseRow){.child = row->child, .kind = row->kind, .from = row->from};
}

static guint
hash_key (gconstpointer key)
{
  const SafeguardCaseRow *row = key;

  return (row->child * 31 + row->kind) * 8191 + row->from;
}

static gboolean
keys_equal (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseRow *one = a, *two = b;

  return one->child == two->child && one->kind == two->kind && one->from == two->from;
}

static const SafeguardCaseFile *
find_newest (const SafeguardCaseRows *self, SafeguardCaseSource list)
{
  const SafeguardCaseFile *newest = NULL;

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (file->source == list && !safeguard_case_file_is_empty (file)
          && (newest == NULL || file->last_day > newest->last_day))
        newest = file;
    }

  return newest;
}

/* The date of @file if @newest replaces it, otherwise 0. */
static SafeguardDayNumber
find_replaced_date (const SafeguardCaseFile *file, const SafeguardCaseFile *newest)
{
  if (file->source == newest->source)
    return file->is_older && !newest->is_older ? file->last_day : 0;
  if (file->source != SAFEGUARD_CASE_SOURCE_SSDA903 || file->year == 0
      || newest->source != SAFEGUARD_CASE_SOURCE_LIST_8)
    return 0;

  SafeguardDayNumber end = safeguard_financial_year_end ((gint)file->year);

  return end < newest->last_day ? end : 0;
}

/* Each key's `to` is the last date on which the record's status is known. */
static void
add_records (SafeguardCaseRows *self,
             const SafeguardCaseFile *file,
             SafeguardCaseKind kind,
             SafeguardDayNumber known_until)
{
  if (self->dropped == NULL)
    self->dropped = g_hash_table_new_full (hash_key, keys_equal, g_free, NULL);
  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);
      SafeguardCaseRow key = make_key (row);

      if (key.kind != kind)
        continue;

      SafeguardCaseRow *found = g_hash_table_lookup (self->dropped, &key);

      if (found == NULL)
        g_hash_table_add (self->dropped, found = g_memdup2 (&key, sizeof key));
      found->to = MAX (found->to, MAX (known_until, row->to));
    }
}

static void
remove_records (SafeguardCaseRows *self, const SafeguardCaseFile *file, SafeguardCaseKind kind)
{
  for (guint i = file->first_row; i < file->end_row; i++)
    {
      SafeguardCaseRow key = make_key (&g_array_index (self->rows, SafeguardCaseRow, i));

      if (key.kind == kind)
        g_hash_table_remove (self->dropped, &key);
    }
}

void
safeguard_case_rows_find_dropped (SafeguardCaseRows *self)
{
  /* One authority's list says nothing about another's children. */
  for (guint i = 0; !self->mixed && i < G_N_ELEMENTS (lists); i++)
    {
      const SafeguardCaseFile *newest = find_newest (self, lists[i].list);

      for (guint j = 0; newest != NULL && j < self->files->len; j++)
        {
          SafeguardDayNumber date = find_replaced_date (self->files->pdata[j], newest);

          if (date != 0)
            add_records (self, self->files->pdata[j], lists[i].kind, date);
        }
      for (guint j = 0; newest != NULL && self->dropped != NULL && j < self->files->len; j++)
        {
          const SafeguardCaseFile *file = self->files->pdata[j];

          if (find_replaced_date (file, newest) == 0)
            remove_records (self, file, lists[i].kind);
        }
    }
}

gboolean
safeguard_case_rows_end_dropped (const SafeguardCaseRows *self,
                                 GArray *rows,
                                 SafeguardDayNumber until)
{
  gboolean any = FALSE;

  for (guint i = 0; self->dropped != NULL && i < rows->len; i++)
    {
      SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, i);
      SafeguardCaseRow key = make_key (row);

      if (row->to != 0 || row->kind == SAFEGUARD_CASE_CARE_EPISODE
          || (row->kind == SAFEGUARD_CASE_ENQUIRY
              && (row->says & SAFEGUARD_CASE_NOT_REQUIRED) != 0))
        continue;

      const SafeguardCaseRow *found = g_hash_table_lookup (self->dropped, &key);

      if (found == NULL || found->to >= until)
        continue;
      row->says |= SAFEGUARD_CASE_LOST;
      if (row->kind == SAFEGUARD_CASE_PLAN || row->kind == SAFEGUARD_CASE_CARE)
        row->to = found->to + 1;
      any = TRUE;
    }

  return any;
}
