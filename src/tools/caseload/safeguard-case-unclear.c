/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tracks the referrals and enquiries whose outcome cannot be read from the files. */
#include "safeguard-case-unclear-private.h"

/* Returns the bit of the field that has the answer for @row, or 0. */
static guint64
get_question (const SafeguardCaseRow *row)
{
  return row->kind == SAFEGUARD_CASE_REFERRAL
             ? SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_NO_FURTHER_ACTION)
         : row->kind == SAFEGUARD_CASE_ENQUIRY
             ? SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CONFERENCE_NOT_REQUIRED)
             : 0;
}

typedef struct
{
  guint64 key;   /* the child, the date and the kind */
  int n_records; /* with an answer that cannot be read */
} Unclear;

static guint64
make_key (const SafeguardCaseRow *row)
{
  return (guint64)row->child << 32 | (guint64)row->from << 1
         | (row->kind == SAFEGUARD_CASE_ENQUIRY ? 1 : 0);
}

static Unclear *
find (const SafeguardCaseRows *self, const SafeguardCaseRow *row)
{
  if (self->unclear == NULL || get_question (row) == 0)
    return NULL;

  guint64 key = make_key (row);

  return g_hash_table_lookup (self->unclear, &key);
}

/* In older versions of GLib, g_int64_hash() ignores the upper half. */
static guint
hash_key (gconstpointer data)
{
  guint64 key = *(const guint64 *)data;

  return (guint)(key >> 32) * 40503u + (guint)key;
}

void
safeguard_case_rows_note_unclear (SafeguardCaseRows *self,
                                  const SafeguardCaseRow *row,
                                  const SafeguardCaseFrame *frame)
{
  if ((frame->unread & get_question (row)) == 0)
    return;
  if (self->unclear == NULL)
    self->unclear = g_hash_table_new_full (hash_key, g_int64_equal, g_free, NULL);

  Unclear *unclear = find (self, row);

  if (unclear == NULL)
    {
      unclear = g_new0 (Unclear, 1);
      unclear->key = make_key (row);
      g_hash_table_add (self->unclear, unclear);
    }
  unclear->n_records++;
}

void
safeguard_case_rows_settle_unclear (SafeguardCaseRows *self)
{
  for (guint i = 0; self->unclear != NULL && i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      for (guint j = file->first_row; j < file->end_row; j++)
        {
          const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, j);
          Unclear *unclear = (file->fields & get_question (row)) != 0 ? find (self, row) : NULL;

          if (unclear != NULL && --unclear->n_records < 0)
            g_hash_table_remove (self->unclear, unclear);
        }
    }
}

gboolean
safeguard_case_rows_is_unclear (const SafeguardCaseRows *self, const SafeguardCaseRow *row)
{
  return find (self, row) != NULL;
}
