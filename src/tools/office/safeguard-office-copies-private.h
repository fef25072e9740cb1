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
  int is_called_old;        /* 2 if both its file and its sheet are */
  gboolean is_said_earlier; /* by a person */
  SafeguardDayNumber latest;
  SafeguardDayNumber named; /* the date in its name, if every table of its kind has one */
  gboolean is_named_by_day; /* and not only by a month or a quarter, whose year is a guess */
  GArray *facts;            /* of SafeguardTableFact */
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

/* safeguard-office-copies.c */
/* The table's name in a line of the mapping. */
const char *safeguard_table_copy_get_subject (SafeguardOffice *self,
                                              const SafeguardTableCopy *copy);
/* What that line says, or NULL. */
const char *safeguard_table_copy_get_answer (SafeguardOffice *self, const SafeguardTableCopy *copy);
/* Its file and sheet, for a message. */
const char *safeguard_table_copy_get_place (SafeguardOffice *self, const SafeguardTableCopy *copy);
/* Whether nothing shows which is newer. */
gboolean safeguard_table_copies_are_unordered (const SafeguardTableCopy *one,
                                               const SafeguardTableCopy *other);
/* Leaves out @copy, or some of its rows, if it repeats a table that comes before it in @copies. */
void safeguard_table_copy_compare (SafeguardOffice *self,
                                   const GArray *copies,
                                   const SafeguardTableCopy *copy);
void safeguard_office_remove_rows (GArray *rows, const gboolean *is_removed);

/* safeguard-office-repeated-rows.c */
/* A log of incidents or disputes may number each year from 1. Returns which of those with its
 * reference the row is about, from 0, by its dates. 0 in any other table. */
guint safeguard_office_find_matter (const SafeguardOfficeLine *line);

/* safeguard-office-table-dates.c */
/* Finds the date that each of @copies is named after. */
void safeguard_table_copies_find_dates (GArray *copies);

/* safeguard-office-carried-items.c */
/* Whether items of this kind may be carried from one meeting's table to the next, and updated. */
gboolean safeguard_office_kind_is_carried (const SafeguardOfficeKind *kind);
/* Removes each item that a later table also has, and leaves out copies. The latest of @copies must
 * come first. */
void safeguard_office_merge_carried_items (SafeguardOffice *self, GArray *copies);
/* A hash of the review or meeting that an action came from, or 0 if the row does not say. */
guint64 safeguard_office_hash_source (const SafeguardOfficeLine *line);
