/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-private.h"

typedef struct
{
  guint64 id;      /* a hash of what identifies it */
  guint64 content; /* a hash of all its values */
  guint row;       /* the index in the table's rows */
} SafeguardTableFact;

/* A table that may be a copy of another. */
typedef struct
{
  SafeguardOfficeTable *table;
  SafeguardDayContext dates;
  gboolean is_log;
  int is_called_old; /* 2 if both its file and its sheet are */
  SafeguardDayNumber latest;
  GArray *facts; /* of SafeguardTableFact */
  GHashTable
      *counts; /* SafeguardTableFact.id and SafeguardTableFact.content: how many facts have it */
} SafeguardTableCopy;

/* safeguard-office-table-facts.c */
guint64 safeguard_hash_mix (guint64 hash, guint64 value);
/* Ignores letter case and punctuation. */
guint64 safeguard_hash_text (const char *text);
/* How many times @hash has been counted. The second function counts it once more, and keeps the
 * pointer. */
guint safeguard_hash_count (GHashTable *counts, const guint64 *hash);
guint safeguard_hash_count_up (GHashTable *counts, guint64 *hash);
/* The same for a value however it is formatted. An export may round money to whole pounds, and
 * may show only the month of a date. 0 for an empty cell. */
guint64 safeguard_table_copy_hash_cell (SafeguardTableCopy *copy,
                                        const SafeguardOfficeColumn *column,
                                        const char *text,
                                        gboolean is_rough);
/* Fills in @copy from @rows, which have the columns of its table. */
void
safeguard_table_copy_describe (SafeguardOffice *self, SafeguardTableCopy *copy, const GArray *rows);
void safeguard_table_copy_clear (gpointer data);
