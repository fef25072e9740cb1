/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A table that we write: made once, and shown as text, JSON, CSV, HTML or a sheet. Whatever a text
 * holds, it becomes neither markup nor a formula. */
#pragma once

#include <safeguard/safeguard.h>
#include <stdbool.h>

#include "safeguard-json-private.h"

typedef struct
{
  const char *id;      /* such as "days_late". NULL ends the list */
  const char *heading; /* for people: "Days late" */
  SafeguardColumnType type;
  gboolean is_detail; /* a narrow display may leave it out */
} SafeguardListingColumn;

/* Neither: it is empty. A text in a column of numbers stands in place of one: "<5", "*". It is
 * packed because a table can have 25 million cells. */
typedef struct __attribute__ ((packed))
{
  const char *text;
  bool has_number;
  double number; /* for a date, its SafeguardDayNumber */
} SafeguardListingCell;

/* A string in the cell must last as long as @data. Several threads may call it at once. */
typedef SafeguardListingCell (*SafeguardComputeCell) (gconstpointer data, guint row, guint column);

typedef struct
{
  const char *id, *title;
  GArray *columns; /* of SafeguardListingColumn */
  GArray *cells;   /* of SafeguardListingCell, row after row */
  GStringChunk *texts;
  /* Only in a table that computes its cells. */
  SafeguardComputeCell compute;
  guint n_computed_rows;
  /* For @compute, or otherwise for the maker of the table. */
  gpointer data;
  GDestroyNotify free_data;
} SafeguardListing;

/* Every text that it is given is copied. */
SafeguardListing *
safeguard_listing_new (const char *id, const char *title, const SafeguardListingColumn *columns);
/* A read-only table that stores no cells, for rows that are already in memory. Takes @data. */
SafeguardListing *safeguard_listing_new_computed (const char *id,
                                                  const char *title,
                                                  const SafeguardListingColumn *columns,
                                                  guint n_rows,
                                                  SafeguardComputeCell compute,
                                                  gpointer data,
                                                  GDestroyNotify free_data);
void safeguard_listing_free (SafeguardListing *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardListing, safeguard_listing_free)

/* Adds the next cell, and starts a new row after the last column. NULL, day 0 and a negative count
 * are empty. */
void safeguard_listing_put_text (SafeguardListing *self, const char *text);
void safeguard_listing_put_day (SafeguardListing *self, SafeguardDayNumber day);
void safeguard_listing_put_count (SafeguardListing *self, gint64 count);
void safeguard_listing_put_number (SafeguardListing *self, gboolean is_known, double number);
void safeguard_listing_put_pence (SafeguardListing *self, gboolean is_known, gint64 pence);

guint safeguard_listing_get_n_rows (const SafeguardListing *self);
SafeguardListingCell
safeguard_listing_read_cell (const SafeguardListing *self, guint row, guint column);
/* A stored cell, which may be changed. Not for a computed table. */
SafeguardListingCell *
safeguard_listing_get_cell (const SafeguardListing *self, guint row, guint column);
/* Adds a last column that has @text in every row. */
void safeguard_listing_add_column (SafeguardListing *self,
                                   SafeguardListingColumn column,
                                   const char *text);
/* Takes the column with that id away, if there is one. */
void safeguard_listing_leave_out (SafeguardListing *self, const char *id);
/* As people read it: "31 Dec 2025", "£1,240.00", "82.1%"; "" if it is empty. (transfer full) */
char *safeguard_listing_say_cell (const SafeguardListing *self, guint row, guint column);
/* The same for a number in a sentence. (transfer full) */
char *safeguard_listing_say_number (double number, SafeguardColumnType type);

/* {"id", "title", "columns": [{"id", "heading", "type"}], "rows": [{COLUMN-ID: VALUE}]}; types are
 * "text", "day", "count", "number", "percent" and "pence". */
void safeguard_listing_write (const SafeguardListing *self, SafeguardJson *builder);
/* Only the rows, as the member @name. */
void safeguard_listing_write_rows (const SafeguardListing *self,
                                   const char *name,
                                   SafeguardJson *builder);
/* Adds the same "columns" member to a table whose rows the caller writes. */
void safeguard_listing_write_columns (const SafeguardListingColumn *columns,
                                      guint n_columns,
                                      SafeguardJson *builder);
/* With the headings for people, days as 2025-12-31 and pounds. (transfer full) */
char *safeguard_listing_to_csv (const SafeguardListing *self);
/* A <table> with its caption. */
void safeguard_listing_append_html (const SafeguardListing *self, GString *html);
/* Returns the next table of a workbook, or NULL after the last. (transfer full) */
typedef SafeguardListing *(*SafeguardNextListing) (gpointer data);
/* A sheet for each table, with only one table in memory at a time. (transfer full) */
GBytes *safeguard_listings_make_workbook (SafeguardNextListing next, gpointer data, GError **error);
/* A sheet for each SafeguardListing. (transfer full) */
GBytes *safeguard_listings_to_workbook (const GPtrArray *listings, GError **error);
